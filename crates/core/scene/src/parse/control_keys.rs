//! Turns the keys of a scene that only affect its page into its [`Controls`].

use crate::controls::Controls;
use crate::parse::buttons::{ButtonResolver, explore_for_buttons};
use crate::schema::RawScene;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use protocol::claim::ClaimKind;
use protocol::program::{Program, Role};
use protocol::value::ActorId;
use simulation::fault::{FAULTS, FaultSet};
use simulation::settle::Drive;
use simulation::timeline::Timeline;
use simulation::world::Rules;
use story::clicks;
use table::toml_reader::Spanned;

/// Resolves the names in `raw` for a scene that opens after `opening`. Errors go to `reader`.
/// `full` is the protocol with all lines that readers may switch on.
pub(super) fn resolve_controls(
    raw: &RawScene,
    rules: Rules<'_>,
    full: &Program,
    opening: &Timeline,
    drive: Drive,
    mut faults: FaultSet,
    reader: &Reader,
) -> Controls {
    // Readers may also undo the faults of a story, which are not known yet.
    if !raw.story.is_empty() {
        for undo in FAULTS.iter().filter_map(|info| info.undone_by) {
            faults.insert(undo);
        }
    }
    let buttons = ButtonResolver {
        rules,
        opening,
        drive,
        faults,
        reachable: &explore_for_buttons(raw, rules, full, opening, faults),
        reader,
    };
    let reveal = raw.reveal.as_ref();
    Controls {
        reveal: reveal.and_then(|reveal| resolve_register_to_reveal(reveal, rules, reader)),
        buttons: raw
            .buttons
            .iter()
            .map(|button| buttons.resolve(button))
            .collect(),
        values: resolve_value_table_registers(&raw.values, rules.program, reader),
        opens_values: !raw.values.is_empty(),
        opens_rule: raw.code,
        never: raw.never.clone(),
        is_guided: raw.guided,
        guide: Vec::new(),
        is_endless: raw.endless,
        meanwhile: resolve_judges(&raw.meanwhile, rules.program, reader),
        teaser: raw.teaser.clone(),
    }
}

/// Resolves names to positions among the judges that have a sentence, in the protocol's order.
fn resolve_judges(names: &[Spanned<String>], program: &Program, reader: &Reader) -> Vec<usize> {
    let judges: Vec<&str> = program
        .claims
        .iter()
        .filter(|claim| matches!(claim.kind, ClaimKind::Judge { .. }) && !claim.say.is_empty())
        .map(|claim| claim.name.as_str())
        .collect();

    for name in names
        .iter()
        .filter(|name| !judges.contains(&name.value.as_str()))
    {
        let message = format!("the protocol has no judge `{}` with a sentence", name.value);
        let help = match suggest::closest_match(&name.value, judges.iter().copied()) {
            Some(similar) => format!("did you mean `{similar}`?"),
            None => "name a `judge` that ends with `say \"…\"`".to_string(),
        };
        reader.error(&name.span, message, help);
    }
    let is_named = |index: &usize| names.iter().any(|name| name.value == judges[*index]);
    (0..judges.len()).filter(is_named).collect()
}

/// Resolves `"proposer 1: phase"` to an actor and the index of its register.
fn resolve_register_to_reveal(
    reveal: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<(ActorId, usize)> {
    let Some((actor_name, register)) = reveal.value.split_once(": ") else {
        let message = format!("`{}` does not name an actor and a register", reveal.value);
        let help = "write both, like \"proposer 1: phase\"";
        return reader.error(&reveal.span, message, help).into_none();
    };

    let actor = clicks::resolve_actor(actor_name, reveal, rules, reader)?;
    let role = &rules.program.roles[rules.cluster.role_of(actor)];
    let index = register_index(role, register);

    if index.is_none() {
        let names = role.registers.iter().map(|known| known.name.as_str());
        let message = format!("{actor_name} has no register `{register}`");
        let help = suggest::unknown_name_help(register, names);
        reader.error(&reveal.span, message, help);
    }

    Some((actor, index?))
}

/// Resolves each name to the registers of that name in all roles.
fn resolve_value_table_registers(
    names: &[Spanned<String>],
    program: &Program,
    reader: &Reader,
) -> Vec<(usize, usize)> {
    let mut values = Vec::new();

    for name in names {
        let roles = program.roles.iter().enumerate();
        let found =
            roles.filter_map(|(index, role)| Some((index, register_index(role, &name.value)?)));
        let n_before = values.len();
        values.extend(found);

        if values.len() == n_before {
            let message = format!("no role has a register `{}`", name.value);
            let all = program.roles.iter().flat_map(|role| &role.registers);
            let help =
                suggest::unknown_name_help(&name.value, all.map(|register| register.name.as_str()));
            reader.error(&name.span, message, help);
        }
    }
    values
}

fn register_index(role: &Role, name: &str) -> Option<usize> {
    let mut registers = role.registers.iter();
    registers.position(|register| register.name == name)
}
