//! Warns about claims that no search checks.

use crate::violations::describe_claim_as_clause;
use diagnostic::{Diagnostic, Diagnostics};
use protocol::ast::Runs;
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::cluster::Cluster;
use protocol::program::{Claim, ClaimId, Program, RoleId};
use scene::Scene;
use scene::play::{Play, Protocols};
use simulation::claims;

/// Warns about claims that no search and no scene checks.
pub fn warn_about_unchecked_claims(
    protocols: &Protocols,
    scenes: &[Scene],
    diagnostics: &mut Diagnostics,
) {
    for (name, program) in protocols {
        let Some(program) = program else { continue };
        let plays: Vec<&Play> = scenes
            .iter()
            .filter(|scene| scene.parsed.exercise().is_none())
            .filter_map(Scene::play)
            .filter(|play| play.protocol() == *name)
            .collect();

        for (id, claim) in program.claims_with_ids() {
            if !is_claim_checked(program, &plays, id) {
                let message = format!(
                    "no search checks whether {}",
                    describe_claim_as_clause(program, id)
                );
                let warning = Diagnostic::warning(claim.span.clone(), message);
                diagnostics.push(warning.help(hint_for_unchecked_claim(program, claim)));
            }
        }
    }
}

/// Returns whether a search or one of these scenes checks a claim.
///
/// A search checks everything that is observable in the runs that it covers. A scene checks
/// everything that its readers can do, with two exceptions: if it changes lines, it is allowed to
/// violate claims; and if it asks for a counterexample to one claim, it checks only that one. A
/// goal is checked only by a scene that asks for it.
fn is_claim_checked(program: &Program, plays: &[&Play], id: ClaimId) -> bool {
    let claim = &program.claims[id];
    let is_goal = |claim: ClaimId| program.claims[claim].kind == ClaimKind::Goal;

    match claim.kind.evaluation_scope() {
        ClaimScope::Nothing => true,
        ClaimScope::Futures => program.searches.iter().any(|search| {
            // A search with `duplicates` does not check `eventually` claims.
            let is_skipped = search.duplicates && claim.kind == ClaimKind::Eventually;
            search.runs == Runs::Every && !is_skipped
        }),
        ClaimScope::States | ClaimScope::Steps if !program.searches.is_empty() => true,
        ClaimScope::States | ClaimScope::Steps => plays.iter().any(|play| {
            let requested = play.search().query().map(|find| find.claim);
            if is_goal(id) {
                return requested == Some(id);
            }

            let is_applicable = play.switches().is_unmodified()
                && cast_has_roles_read_by_claim(claim, play.cluster());
            is_applicable && (requested == Some(id) || requested.is_none_or(is_goal))
        }),
    }
}

/// Returns a hint that names the search that would check a claim.
fn hint_for_unchecked_claim(program: &Program, claim: &Claim) -> String {
    match claim.kind {
        ClaimKind::Eventually => {
            "add an exhaustive search without `duplicates`: `search every order of …`".into()
        }
        _ if !program.searches.is_empty() => {
            "add an exhaustive search: `search every order of …`".into()
        }
        _ => {
            let cast = program
                .roles
                .iter()
                .map(|role| format!("1 {}", role.name))
                .collect::<Vec<_>>()
                .join(", ");
            format!("add a search: `search every order of {cast}`")
        }
    }
}

/// Returns whether the cast has an actor of every role that a claim reads.
fn cast_has_roles_read_by_claim(claim: &Claim, cluster: &Cluster) -> bool {
    // Both the roles of a claim and the actors of a role are 64-bit sets.
    let roles = claims::mask_of_roles_read_by(claim);
    (0..64).all(|role| roles >> role & 1 == 0 || cluster.actor_mask_of_role(RoleId(role)) != 0)
}
