//! Reports claims and rules that are too expensive to evaluate.
//!
//! A claim about six of nine actors inspects half a million combinations per evaluation. A search
//! evaluates it in thousands of states, and a page many times per second.

use crate::diagnostic::{Diagnostic, Diagnostics, Place};
use crate::protocol::claim::ClaimKind;
use crate::protocol::cluster::Cluster;
use crate::protocol::program::{Claim, Program};
use crate::scene::play::Play;
use crate::simulation::claims;

/// The maximum number of values that one evaluation of a claim may inspect in a search.
const SEARCHED_MAX: u64 = 20_000_000;
/// The same limit for what a page evaluates: rules, and the claims that it displays.
const SHOWN_MAX: u64 = 500_000;

/// Reports the claims and rules that are too expensive with this cast, and returns whether there
/// are any. `cast_span` points to the search or scene that sets the cast.
pub fn are_too_large(
    program: &Program,
    cluster: &Cluster,
    cast_span: &Place,
    diagnostics: &mut Diagnostics,
) -> bool {
    let claims = program.searched_claims();
    let has_expensive_claims = report(claims, cluster, SEARCHED_MAX, cast_span, diagnostics);
    let has_expensive_rules = rules_are_too_large(program, cluster, cast_span, diagnostics);
    has_expensive_claims || has_expensive_rules
}

/// Reports the rules that do too much in one step, for example in three nested loops, and returns
/// whether there are any.
fn rules_are_too_large(
    program: &Program,
    cluster: &Cluster,
    cast_span: &Place,
    diagnostics: &mut Diagnostics,
) -> bool {
    let before = diagnostics.len();

    for rule in program.roles.iter().flat_map(|role| &role.rules) {
        let cost = claims::cost_of_block(&rule.body, cluster);
        if cost > SHOWN_MAX {
            let message = format!("this rule may look at {cost} values in a single step");
            let help = format!(
                "loop over fewer values, or use a smaller cast; the maximum is {SHOWN_MAX}"
            );

            let span = program.source.place(rule.range.clone());
            let error = Diagnostic::mistake(span, message);
            diagnostics.push(error.also(cast_span.clone(), "with this cast").help(help));
        }
    }
    diagnostics.len() > before
}

/// Reports the claims that are too expensive for a page to evaluate while the scene plays, and
/// returns whether there are any.
pub fn of_judges_are_too_large(play: &Play, diagnostics: &mut Diagnostics) -> bool {
    let displayed = play.judges().map(|(claim, ..)| claim);
    let requested = play
        .find
        .iter()
        .map(|find| &play.program.claims[find.claim])
        .filter(|claim_to_find| {
            claim_to_find.kind != ClaimKind::Eventually && claim_to_find.register.is_none()
        });
    let claims = displayed.chain(requested);
    report(claims, &play.cluster, SHOWN_MAX, &play.place, diagnostics)
}

/// Reports the claims that inspect more than `cost_max` values, and returns whether there are any.
fn report<'c>(
    claims: impl Iterator<Item = &'c Claim>,
    cluster: &Cluster,
    cost_max: u64,
    cast_span: &Place,
    diagnostics: &mut Diagnostics,
) -> bool {
    let before = diagnostics.len();
    for claim in claims {
        let cost = claims::cost_of(claim, cluster);
        if cost > cost_max {
            let message = format!("`{}` looks at {cost} values in a single state", claim.name);
            let help = format!(
                "refer to fewer actors in it, or use a smaller cast; the maximum is {cost_max}"
            );

            let error = Diagnostic::mistake(claim.place.clone(), message);
            diagnostics.push(error.also(cast_span.clone(), "with this cast").help(help));
        }
    }
    diagnostics.len() > before
}
