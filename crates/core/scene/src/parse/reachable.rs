//! Turns the opening of a scene into a superset of what its actors can ever do and send.
//!
//! Each actor is explored by itself, as if every message that is ever sent to it could arrive in
//! each of its states. That covers all orders, losses and duplicates without combining the states
//! of several actors, so it is cheap. Whatever it does not reach cannot happen in any run.
//!
//! An actor with too many states is given up, and so is everybody who can hear from it. For these,
//! only the text of the rules counts.

use protocol::evaluate::{
    ActionChoice, Effect, EvalResult, Message, Registers, RuleEvaluator, initial_registers,
};
use protocol::program::{MessageId, Program};
use protocol::value::{ActorId, Value};
use protocol::visit::walk_sends;
use simulation::world::{Rules, World, crash_notifications};
use std::collections::BTreeSet;
use story::MessageFilter;
use story::clicks::parameter_matches_text;

/// The number of states and sent messages above which an actor is given up.
const SIZE_MAX: usize = 100;
/// The number of deliveries after which all actors that still change are given up.
const DELIVERIES_MAX: usize = 20_000;

/// What may happen in a scene. An answer of `false` is certain.
pub(super) struct Reachable<'a> {
    rules: Rules<'a>,
    /// The protocol with all lines that readers may switch on.
    full: &'a Program,
    /// What each actor can reach, or `None` if that is unknown.
    actors: Vec<Option<Reached>>,
}

/// What one actor can reach.
#[derive(Default)]
struct Reached {
    states: BTreeSet<Registers>,
    /// Its messages, each with the receiver.
    sent: BTreeSet<(ActorId, Message)>,
    /// The indices of the actions that are enabled in some state, each with its parameter.
    actions: BTreeSet<(usize, Option<Value>)>,
}

impl<'a> Reachable<'a> {
    /// Knows only the text of the rules.
    pub fn unexplored(rules: Rules<'a>, full: &'a Program) -> Self {
        let actors = rules.cluster.actors().map(|_| None).collect();
        Reachable {
            rules,
            full,
            actors,
        }
    }

    pub fn explore(rules: Rules<'a>, opening: &World, may_restart: bool) -> Self {
        let mut all = Reachable::unexplored(rules, rules.program);
        for actor in rules.cluster.actors() {
            let reached = Reached::at_opening(rules, opening, actor);
            let is_local = !rules.role(actor).reads_other_actors();
            all.actors[usize::from(actor.0)] = is_local.then_some(reached);
        }

        let mut n_deliveries = 0;
        // An actor needs another turn only once it has more states or more mail.
        let mut explored = vec![(0, 0); all.actors.len()];
        loop {
            let mut has_changed = false;
            for (index, actor) in rules.cluster.actors().enumerate() {
                let mail = all.mail_for(actor);
                let Some(reached) = &mut all.actors[index] else {
                    continue;
                };
                let size = mail.as_ref().map(|mail| (reached.states.len(), mail.len()));
                if size == Some(explored[index]) {
                    continue;
                }

                has_changed = true;
                explored[index] = size.unwrap_or_default();
                n_deliveries += explored[index].0 * explored[index].1;
                let is_known = mail.is_some_and(|mail| {
                    n_deliveries <= DELIVERIES_MAX
                        && reached.extend(rules, actor, &mail, may_restart) == Ok(true)
                });
                if !is_known {
                    all.actors[index] = None;
                }
            }
            if !has_changed {
                return all;
            }
        }
    }

    /// Whether an action is ever enabled, with this parameter unless that is empty.
    pub fn may_perform(&self, actor: ActorId, rule: usize, parameter: &str) -> bool {
        let is_meant = |value: &Value| parameter_matches_text(self.rules, value, parameter);
        self.reached(actor).is_none_or(|reached| {
            let mut choices = reached.actions.iter().filter(|it| it.0 == rule);
            choices.any(|(_, value)| parameter.is_empty() || value.as_ref().is_some_and(is_meant))
        })
    }

    /// Whether such a message is ever in flight.
    pub fn may_send(&self, filter: &MessageFilter) -> bool {
        let is_named = |name| filter.pattern.as_ref().is_none_or(|it| it.name == name);
        filter.from.iter().any(|&from| match self.reached(from) {
            Some(reached) => (reached.sent.iter())
                .any(|(to, message)| filter.matches(self.rules, from, *to, message)),
            None => filter.to.iter().any(|&to| {
                let is_notice = from == to && self.full.crash.is_some_and(is_named);
                is_notice || self.has_rule_that_sends(from, to, is_named)
            }),
        })
    }

    /// Whether a register of any actor ever holds this word.
    pub fn may_hold(&self, word: &str) -> bool {
        let words = &self.rules.program.words;
        let is_word = |it: &Value| matches!(it, Value::Word(id) if words[usize::from(*id)] == word);
        let holds = |reached: &Reached| reached.states.iter().flatten().any(is_word);
        self.actors.iter().any(|it| it.as_ref().is_none_or(holds))
    }

    fn reached(&self, actor: ActorId) -> Option<&Reached> {
        self.actors[usize::from(actor.0)].as_ref()
    }

    /// The messages for an actor so far, with their senders, or `None` if some are unknown.
    fn mail_for(&self, actor: ActorId) -> Option<Vec<(ActorId, Message)>> {
        self.reached(actor)?;
        let mut mail = Vec::new();
        for from in self.rules.cluster.actors() {
            match self.reached(from) {
                Some(reached) => {
                    let sent = reached.sent.iter().filter(|(to, _)| *to == actor);
                    mail.extend(sent.map(|(_, message)| (from, message.clone())));
                }
                None if self.has_rule_that_sends(from, actor, |_| true) => return None,
                None => {}
            }
        }
        Some(mail)
    }

    /// Whether one actor's role sends such a message, and the other's has a rule for it.
    fn has_rule_that_sends(
        &self,
        from: ActorId,
        to: ActorId,
        is_meant: impl Fn(MessageId) -> bool,
    ) -> bool {
        let role = |actor| &self.full.roles[self.rules.cluster.role_of(actor)];
        let mut sends = false;
        for rule in &role(from).rules {
            walk_sends(&rule.body, &mut |name, _, _| {
                sends |= is_meant(name) && role(to).rules_for_message(name).next().is_some();
            });
        }
        sends
    }
}

impl Reached {
    fn at_opening(rules: Rules<'_>, opening: &World, actor: ActorId) -> Reached {
        let queued = opening.actors.iter().flat_map(|state| &state.inbox);
        let sent = (opening.flying.iter().chain(queued))
            .filter(|envelope| envelope.from == actor)
            .map(|envelope| (envelope.to, envelope.message.clone()));
        // Anybody may crash, and an actor gets that news from itself.
        let notices = (rules.cluster.actors())
            .flat_map(|crashed| crash_notifications(rules, crashed))
            .filter(|notice| notice.to == actor)
            .map(|notice| (actor, notice.message));
        Reached {
            states: BTreeSet::from([opening.actors[actor].registers.clone()]),
            sent: sent.chain(notices).collect(),
            actions: BTreeSet::new(),
        }
    }

    /// Takes every step from each state. Returns whether the result is still small enough.
    fn extend(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
        mail: &[(ActorId, Message)],
        may_restart: bool,
    ) -> EvalResult<bool> {
        let Rules { program, cluster } = rules;
        for registers in &self.states.clone() {
            let evaluator = RuleEvaluator {
                program,
                cluster,
                actor,
                registers,
                others: None,
                needs_sentences: false,
                needs_labels: false,
            };

            let mut choices = evaluator.enabled_actions()?;
            for (rule, action) in rules.role(actor).rules.iter().enumerate() {
                if action.register_chosen_at_start().is_some() {
                    let indices = 0..evaluator.possible_action_arguments(rule)?.len();
                    choices.extend(indices.map(|parameter_index| ActionChoice {
                        rule,
                        parameter_index,
                    }));
                }
            }
            for choice in choices {
                let effect = evaluator.run_action(choice)?;
                self.actions.insert((choice.rule, effect.parameter.clone()));
                self.add(Some(effect));
            }

            for (from, message) in mail {
                self.add(evaluator.receive_message(message, *from)?);
            }

            if may_restart {
                let registers = initial_registers(program, cluster, actor, Some(registers))?;
                let restarted = RuleEvaluator {
                    registers: &registers,
                    ..evaluator
                };
                self.add(restarted.run_restart_rule()?);
                self.states.insert(registers);
            }

            if self.states.len() + self.sent.len() > SIZE_MAX {
                return Ok(false);
            }
        }
        Ok(true)
    }

    fn add(&mut self, effect: Option<Effect>) {
        let Some(effect) = effect else { return };
        self.states.insert(effect.registers);
        let sent = effect.sends.into_iter();
        self.sent.extend(sent.map(|it| (it.to, it.message)));
    }
}
