//! Turns the key `buttons` into [`Button`]s, and warns about clicks that can never work.
//!
//! A button can be pressed at any moment, so nothing here may depend on the state at the opening.

use crate::controls::{Aim, AimedClick, Button};
use crate::parse::reachable::Reachable;
use crate::schema::{RawButton, RawScene};
use diagnostic::reader::Reader;
use protocol::program::{Expr, Program, Rule, Trigger};
use protocol::value::ActorId;
use protocol::visit::walk_expressions;
use simulation::fault::{FAULTS, Fault, FaultSet, FaultTarget};
use simulation::settle::Drive;
use simulation::timeline::{ClickAction, Timeline};
use simulation::world::{Rules, World};
use story::clicks::{self, RawClick, RawClickAction};
use story::{Intervention, MessageFilter, parse_intervention};
use table::toml_reader::Spanned;

const NEVER_ENABLED_HELP: &str =
    "no run makes the action possible; check its `when` lines, and the scene's `start`";
const CANNOT_WAIT: &str = "a button cannot wait";
const CANNOT_WAIT_HELP: &str = "all its clicks happen at once; remove the time, or write a `story`";

/// Finds out what may happen in a scene, as far as its buttons need to know.
pub(super) fn explore_for_buttons<'a>(
    raw: &RawScene,
    rules: Rules<'a>,
    full: &'a Program,
    opening: &Timeline,
    faults: FaultSet,
) -> Reachable<'a> {
    // A button may be meant for other lines or numbers than those with which the slide opens.
    let has_switches = raw.switches.all.is_some() || !raw.switches.names.is_empty();
    if raw.buttons.is_empty() || has_switches || !raw.numbers.is_empty() {
        return Reachable::unexplored(rules, full);
    }

    // Demos may also cause faults that readers cannot.
    let mut verbs = raw
        .demo
        .iter()
        .filter_map(|it| it.value.split_whitespace().next());
    let restart = Fault::Restart.info();
    let may_restart = faults.contains(Fault::Restart)
        || verbs.any(|verb| verb == restart.name || restart.synonyms.contains(&verb));
    Reachable::explore(rules, &opening.world, may_restart)
}

/// Resolves the buttons of one scene.
#[derive(Clone, Copy)]
pub(super) struct ButtonResolver<'a> {
    pub rules: Rules<'a>,
    pub opening: &'a Timeline,
    pub drive: Drive,
    /// The faults that readers may cause.
    pub faults: FaultSet,
    pub reachable: &'a Reachable<'a>,
    pub reader: &'a Reader,
}

impl ButtonResolver<'_> {
    pub fn resolve(self, raw: &RawButton) -> Button {
        let mut button = Button {
            text: raw.say.clone(),
            acts: Vec::new(),
            aimed: Vec::new(),
        };
        if raw.clicks.is_empty() {
            let help = "give it a click in `do`, or remove it";
            self.reader
                .warning(&raw.say.span, "this button does nothing", help);
        }
        for click in &raw.clicks {
            for aim in self.resolve_item(click, &mut button.acts) {
                let place = button.acts.len();
                button.aimed.push(AimedClick { place, aim });
            }
        }
        button
    }

    /// Adds an item of `do` to `acts` if it always means the same. Otherwise returns how to aim it.
    fn resolve_item(self, click: &Spanned<String>, acts: &mut Vec<ClickAction>) -> Vec<Aim> {
        let rules = self.rules;
        if let Some((fault, word)) = parse_fault_for_holders(&click.value, rules.program) {
            self.require_offered(fault, click);
            if !self.reachable.may_hold(&word) {
                self.warn_never_works(click, "no actor ever has this value; name an actor instead");
            }
            let fault = fault.info().name;
            return vec![Aim::Holders { fault, word }];
        }

        match parse_intervention(click, rules, self.reader) {
            Some(Intervention::Click(parsed)) => {
                Vec::from_iter(self.resolve_click(click, &parsed, acts))
            }
            Some(Intervention::Deliver(..)) if click.value.contains('@') => {
                self.reader
                    .error(&click.span, CANNOT_WAIT, CANNOT_WAIT_HELP);
                Vec::new()
            }
            Some(Intervention::Deliver(receivers, pattern, from)) => {
                let filter = |to| MessageFilter::for_delivery(rules, to, &pattern, from);
                let filters: Vec<_> = receivers.into_iter().map(filter).collect();
                self.aim_at_messages(click, "deliver", &filters)
            }
            None => Vec::new(),
        }
    }

    fn resolve_click(
        self,
        click: &Spanned<String>,
        parsed: &RawClick,
        acts: &mut Vec<ClickAction>,
    ) -> Option<Aim> {
        let rules = self.rules;
        if parsed.time_ms.is_some() || matches!(parsed.action, RawClickAction::Wait(_)) {
            self.reader
                .error(&click.span, CANNOT_WAIT, CANNOT_WAIT_HELP);
        }

        match &parsed.action {
            RawClickAction::FaultOnOldestMessage(fault, filter) => {
                self.require_offered(*fault, click);
                let filters = std::slice::from_ref(filter);
                return self
                    .aim_at_messages(click, fault.info().name, filters)
                    .pop();
            }
            RawClickAction::FaultOnActors(fault, named) => {
                self.require_offered(*fault, click);
                // The player skips those that the fault would not change.
                let is_hit =
                    |actor: &ActorId| named.is_empty() && !World::is_outside_service(rules, *actor);
                let hit = named
                    .iter()
                    .copied()
                    .chain(rules.cluster.actors().filter(is_hit));
                acts.extend(hit.map(|actor| ClickAction::ActorFault(*fault, actor)));
                return None;
            }
            RawClickAction::Do {
                actor,
                rule,
                parameter,
            } => {
                let domain = rules.role(*actor).rules[*rule].parameter_domain();
                let is_aimed = domain.is_some_and(reads_registers) && !parameter.is_empty();
                let resolve = || clicks::resolve_click(&parsed.action, rules, self.opening);
                if !is_aimed && resolve().is_empty() {
                    self.warn_never_works(click, "name one of the values that the action can take");
                } else if !self.reachable.may_perform(*actor, *rule, parameter) {
                    self.warn_never_works(click, NEVER_ENABLED_HELP);
                }
                if is_aimed {
                    let parameter = parameter.clone();
                    return Some(Aim::Action {
                        actor: actor.0,
                        rule: *rule,
                        parameter,
                    });
                }
            }
            RawClickAction::Act(ClickAction::ActorFault(fault, _)) => {
                self.require_offered(*fault, click);
            }
            RawClickAction::Act(ClickAction::Act(actor)) => self.warn_unless_reacts(*actor, click),
            RawClickAction::Act(_) | RawClickAction::Wait(_) => {}
        }

        acts.extend(clicks::resolve_click(&parsed.action, rules, self.opening));
        None
    }

    /// Aims a fault or a delivery at one message for each filter.
    fn aim_at_messages(
        self,
        click: &Spanned<String>,
        fault: &'static str,
        filters: &[MessageFilter],
    ) -> Vec<Aim> {
        if !filters.iter().any(|filter| self.reachable.may_send(filter)) {
            let help = "no rule sends such a message in any run; check who sends what to whom";
            self.warn_never_works(click, help);
        }
        let aim = |MessageFilter { from, to, pattern }: &MessageFilter| Aim::Message {
            fault,
            from: from.iter().map(|actor| actor.0).collect(),
            to: to.iter().map(|actor| actor.0).collect(),
            name: pattern.as_ref().map(|it| it.name.0),
            values: (pattern.clone().map(|it| it.arguments)).filter(|it| !it.is_empty()),
        };
        filters.iter().map(aim).collect()
    }

    fn warn_never_works(self, click: &Spanned<String>, help: &str) {
        let message = format!("`{}` can never work in this scene", click.value);
        self.reader.warning(&click.span, message, help.to_string());
    }

    /// Links may only have the faults that a scene offers, and a talk's windows exchange links.
    fn require_offered(self, fault: Fault, click: &Spanned<String>) {
        if !self.faults.contains(fault) {
            let name = fault.info().name;
            let message = format!("this button uses `{name}`, which the scene does not allow");
            let help = format!("add \"{name}\" to `faults`");
            self.reader.error(&click.span, message, help);
        }
    }

    /// Where actors act by themselves, a bare click only starts an action `by hand`.
    fn warn_unless_reacts(self, actor: ActorId, click: &Spanned<String>) {
        let is_clicked = |rule: &Rule| match rule.trigger {
            Trigger::Action { by_hand, .. } => by_hand || self.drive != Drive::Auto,
            _ => rule.is_queued() && self.drive != Drive::Auto,
        };
        let is_possible = |(index, rule): (usize, &Rule)| {
            is_clicked(rule) && (rule.is_queued() || self.reachable.may_perform(actor, index, ""))
        };

        let rules = &self.rules.role(actor).rules;
        if !rules.iter().any(is_clicked) {
            self.warn_never_works(click, "this actor has no action `by hand`");
        } else if !rules.iter().enumerate().any(is_possible) {
            self.warn_never_works(click, NEVER_ENABLED_HELP);
        }
    }
}

fn reads_registers(expr: &Expr) -> bool {
    let mut reads = false;
    walk_expressions(expr, &mut |part| {
        reads |= matches!(part, Expr::Register(_) | Expr::RegisterOf(..));
    });
    reads
}

/// Reads a click such as `kill leader`, in which the second word is a value and not a role.
fn parse_fault_for_holders(click: &str, program: &Program) -> Option<(Fault, String)> {
    let (verb, word) = click.trim().split_once(' ')?;
    let mut faults = FAULTS
        .iter()
        .filter(|info| info.target == FaultTarget::Actor);
    let info = faults.find(|info| info.name == verb || info.synonyms.contains(&verb))?;

    let word = program.words.iter().find(|known| *known == word.trim())?;
    let mut roles = program.roles.iter();
    let is_role = roles.any(|role| role.name == *word || role.plural == *word);
    (!is_role).then(|| (info.fault, word.clone()))
}
