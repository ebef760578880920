//! Checks that a role whose name stands for an actor, as in `send ask() to server`, has only one.

use crate::program::{Program, SoleActorUse};
use diagnostic::Diagnostic;

/// Returns an error for each such place whose role has several actors in `cast`, which counts them.
pub fn find_ambiguous_uses(program: &Program, cast: &[u8]) -> Vec<Diagnostic> {
    let errors = program
        .sole_actor_uses
        .iter()
        .filter_map(|SoleActorUse { role, range }| {
            let n_actors = cast
                .get(usize::from(role.0))
                .filter(|n_actors| **n_actors > 1)?;
            let (name, plural) = (&program.roles[*role].name, &program.roles[*role].plural);
            let message = format!("`{name}` could be any of {n_actors} {plural}");
            let help = format!("write `{plural}` for all of them, or `{name}(1)` for the first");
            Some(Diagnostic::error(program.source.span(range.clone()), message).help(help))
        });
    errors.collect()
}
