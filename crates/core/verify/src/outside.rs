//! Warns about roles that can crash although they are probably outside the service, like clients.

use diagnostic::{Diagnostic, Diagnostics};
use protocol::program::{Program, Role};
use scene::Scene;
use scene::play::{Play, Protocols};
use simulation::fault::Fault;
use simulation::timeline::ClickAction;

/// Warns about protocols in which actors with `by hand` actions can crash or be isolated while no
/// role is declared `outside`: the author may assume that clients never fail.
pub fn warn_about_crashing_clients(
    protocols: &Protocols,
    scenes: &[Scene],
    diagnostics: &mut Diagnostics,
) {
    for (name, program) in protocols {
        let Some(program) = program else { continue };
        let Some(role) = find_undeclared_client_role(program) else {
            continue;
        };

        let mut searches = program.searches.iter();
        let plays = scenes.iter().filter_map(Scene::play);
        let plays: Vec<&Play> = plays.filter(|play| play.protocol() == *name).collect();
        let can_crash = searches.any(|search| search.crashes || search.partitions)
            || plays.iter().any(|play| {
                let faults = play.faults();
                faults.contains(Fault::Kill) || faults.contains(Fault::Isolate)
            });
        let is_intended = plays.iter().any(|play| story_crashes(play, role));
        if !can_crash || is_intended {
            continue;
        }

        let by_hand = role.rules.iter().find(|rule| rule.is_click_action());
        let range = by_hand.map_or(0..0, |rule| rule.range.clone());
        let plural = &role.plural;
        let message = format!("{plural} can crash too, because no role is `outside` the service");
        let span = program.source.span(range);
        diagnostics
            .push(Diagnostic::warning(span, message).help(hint_to_declare_role_outside(role)));
    }
}

/// Whether a story crashes an actor of this role. Its author then knows that they can crash.
fn story_crashes(play: &Play, role: &Role) -> bool {
    let mut clicks = play.story().schedule.clicks.iter();
    clicks.any(|click| match click.action {
        ClickAction::ActorFault(Fault::Kill, actor) => play.rules().role(actor).name == role.name,
        _ => false,
    })
}

/// Returns the first role with `by hand` actions, which is probably a client. Returns `None` if
/// some role is declared `outside`, or if all roles have such actions, so that none stands out.
fn find_undeclared_client_role(program: &Program) -> Option<&Role> {
    let mut roles = program.roles.iter();
    let is_clear = program.roles.iter().any(|role| role.outside)
        || program.roles.iter().all(Role::has_click_action);
    if is_clear {
        return None;
    }
    roles.find(|role| role.has_click_action())
}

/// Returns the hint on how to declare a role `outside`.
fn hint_to_declare_role_outside(role: &Role) -> String {
    let name = &role.name;
    format!("write `role {name} outside` if they are not part of it")
}

/// Returns a help line that explains why clients crash, if there is an undeclared client role for
/// which `crashes` holds; otherwise an empty string.
pub(crate) fn client_crash_hint(
    program: &Program,
    mut crashes: impl FnMut(&Role) -> bool,
) -> String {
    let Some(role) = find_undeclared_client_role(program).filter(|role| crashes(role)) else {
        return String::new();
    };
    let remedy = hint_to_declare_role_outside(role).replace("of it", "of the service");
    format!("\n{} can crash too: {remedy}", role.plural)
}
