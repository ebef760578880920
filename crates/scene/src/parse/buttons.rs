//! Turns the key `buttons` into [`Button`]s, and warns about clicks that can never work.
//!
//! A button can be pressed at any moment, so nothing here may depend on the state at the opening.

use crate::controls::{Aim, AimedClick, Button};
use crate::schema::RawButton;
use diagnostic::reader::Reader;
use protocol::program::{Expr, Instruction, Program, Rule, Trigger};
use protocol::value::ActorId;
use protocol::visit::{walk_expressions, walk_statements};
use simulation::fault::{FAULTS, Fault, FaultSet, FaultTarget};
use simulation::settle::Drive;
use simulation::timeline::{ClickAction, Timeline};
use simulation::world::{Rules, World};
use story::clicks::{self, RawClickAction};
use table::toml_reader::Spanned;

/// Resolves the buttons of one scene.
#[derive(Clone, Copy)]
pub(super) struct ButtonResolver<'a> {
    pub rules: Rules<'a>,
    pub opening: &'a Timeline,
    pub drive: Drive,
    /// The faults that readers may cause.
    pub faults: FaultSet,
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
            if let Some(aim) = self.resolve_click(click, &mut button.acts) {
                let place = button.acts.len();
                button.aimed.push(AimedClick { place, aim });
            }
        }
        button
    }

    /// Adds a click to `acts` if it always means the same. Otherwise returns how to aim it.
    fn resolve_click(self, click: &Spanned<String>, acts: &mut Vec<ClickAction>) -> Option<Aim> {
        let rules = self.rules;
        if let Some((fault, word)) = parse_fault_for_holders(&click.value, rules.program) {
            self.warn_unless_offered(fault, click);
            return Some(Aim::Holders {
                fault: fault.info().name,
                word,
            });
        }

        let parsed = clicks::parse_click(click, rules, self.reader)?;
        if parsed.time_ms.is_some() || matches!(parsed.action, RawClickAction::Wait(_)) {
            let help = "all its clicks happen at once; remove the time, or write a `story`";
            self.reader
                .warning(&click.span, "a button cannot wait", help);
        }

        match &parsed.action {
            &RawClickAction::FaultOnOldestMessage { fault, from, to } => {
                self.warn_unless_offered(fault, click);
                if !self.may_send(from, to) {
                    let help = "no rule sends such a message; the sender comes before the `>`";
                    self.warn_never_works(click, help);
                }
                return Some(Aim::Message {
                    fault: fault.info().name,
                    from: from.0,
                    to: to.0,
                });
            }
            RawClickAction::FaultOnActors(fault, named) => {
                self.warn_unless_offered(*fault, click);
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
                if domain.is_some_and(reads_registers) && !parameter.is_empty() {
                    let parameter = parameter.clone();
                    return Some(Aim::Action {
                        actor: actor.0,
                        rule: *rule,
                        parameter,
                    });
                }
            }
            RawClickAction::Act(ClickAction::ActorFault(fault, _)) => {
                self.warn_unless_offered(*fault, click);
            }
            RawClickAction::Act(ClickAction::Act(actor)) if !self.reacts_to_click(*actor) => {
                self.warn_never_works(click, "this actor has no action `by hand`");
            }
            RawClickAction::Act(_) | RawClickAction::Wait(_) => {}
        }

        let resolved = clicks::resolve_click(&parsed.action, rules, self.opening);
        if resolved.is_empty() && matches!(parsed.action, RawClickAction::Do { .. }) {
            self.warn_never_works(click, "name one of the values that the action can take");
        }
        acts.extend(resolved);
        None
    }

    fn warn_never_works(self, click: &Spanned<String>, help: &str) {
        let message = format!("`{}` can never work in this scene", click.value);
        self.reader.warning(&click.span, message, help.to_string());
    }

    /// Links may only have the faults that a scene offers, and a talk's windows exchange links.
    fn warn_unless_offered(self, fault: Fault, click: &Spanned<String>) {
        if !self.faults.contains(fault) {
            let name = fault.info().name;
            let message = format!("this button uses `{name}`, which the scene does not allow");
            let help =
                format!("add \"{name}\" to `faults`, or else links and the audience skip it");
            self.reader.warning(&click.span, message, help);
        }
    }

    /// Whether one actor's role sends a message for which the other's has a rule.
    fn may_send(self, from: ActorId, to: ActorId) -> bool {
        let receiver = self.rules.role(to);
        let handles = |message| receiver.rules_for_message(message).next().is_some();
        let mut sends = self.rules.program.crash.is_some_and(handles);
        for rule in &self.rules.role(from).rules {
            walk_statements(&rule.body, &mut |statement| {
                if let Instruction::Send(message, ..) = &statement.does {
                    sends |= handles(*message);
                }
            });
        }
        sends
    }

    /// Where actors act by themselves, a bare click only starts an action `by hand`.
    fn reacts_to_click(self, actor: ActorId) -> bool {
        let is_by_hand =
            |rule: &Rule| matches!(rule.trigger, Trigger::Action { by_hand: true, .. });
        self.drive != Drive::Auto || self.rules.role(actor).rules.iter().any(is_by_hand)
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
