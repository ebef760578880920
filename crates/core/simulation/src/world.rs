//! The state of a run, and the steps that change it.
//!
//! Stories, timed runs and counterexamples all need to agree on what a delivery or a crash does. So
//! they only choose the next [`Step`], and leave its effect to [`World::apply`]. A world has no
//! clock and makes no random choices.
//!
//! # Example
//!
//! In Paxos, suppose that a proposer has a request, and that there is one acceptor:
//!
//! 1. `Step::Act(proposer)` runs the action `prepare`, which puts an [`Envelope`] in flight.
//! 2. `Step::Deliver(id)` lets it arrive. The acceptor's rule for it is declared `queued`, so the
//!    message waits in the inbox. Otherwise, the rule would run at once.
//! 3. `Step::Act(acceptor)` handles it. The register `promised` changes, and a promise is in
//!    flight.
//!
//! Had the acceptor crashed before step 2, that step would lose the message, and step 3 would be
//! impossible. Each step returns a [`StepOutcome`], from which sentences and pictures are made.
//!
//! # What always holds
//!
//! - The same steps from the same world lead to the same world. An impossible step changes nothing.
//! - A step that takes a message out of flight counts it as either arrived or lost.
//! - Messages in flight are in the order of sending. They need not arrive in that order: where
//!   channels keep order, it is up to the caller to deliver the oldest first.
//! - An actor that is down has an empty inbox.
//!
//! [`crate::timeline`] decides when steps happen. `web/player/simulation/world.js` is the same
//! state machine for the page, so a change here needs the same change there.

use crate::fault::Fault;
use protocol::ablation;
use protocol::cluster::Cluster;
use protocol::eval_expr::RegisterLookup;
use protocol::evaluate::{
    ActionChoice, Channel, Effect, EvalResult, Message, OutgoingMessage, Registers, RuleEvaluator,
    initial_registers,
};
use protocol::format;
use protocol::program::{Program, RegisterId, Role, Rule, Trigger};
use protocol::step_sentence::{TakenStep, describe_step};
use protocol::value::{ActorId, Value};
use serde::{Serialize, Serializer};

/// The parts of a run that never change: the protocol and the cast.
#[derive(Clone, Copy, Debug, Serialize)]
pub struct Rules<'a> {
    /// The protocol. It is serialized without its texts, because they cannot affect a search, and
    /// editing one should not invalidate cached results.
    #[serde(serialize_with = "serialize_without_texts")]
    pub program: &'a Program,
    /// The cast.
    pub cluster: &'a Cluster,
}

fn serialize_without_texts<S: Serializer>(
    program: &Program,
    serializer: S,
) -> Result<S::Ok, S::Error> {
    ablation::without_display_texts(program).serialize(serializer)
}

impl<'a> Rules<'a> {
    /// Returns the role of an actor.
    pub fn role(self, actor: ActorId) -> &'a Role {
        &self.program.roles[self.cluster.role_of(actor)]
    }

    /// Returns every actor with its name as authors write it.
    pub fn actor_names(self) -> impl Iterator<Item = (ActorId, String)> + use<'a> {
        let Rules { program, cluster } = self;
        cluster
            .actors()
            .map(move |actor| (actor, format::actor_source_name(program, cluster, actor)))
    }
}

/// Identifies a message in a run. Messages are numbered in the order of sending.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct EnvelopeId(pub u32);

/// A message that is in flight or waits at its receiver.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Envelope {
    /// The id of the message.
    pub id: EnvelopeId,
    /// The sender.
    pub from: ActorId,
    /// The receiver.
    pub to: ActorId,
    /// The sequence number: how many messages the sender sent to this receiver before.
    pub nth: u32,
    /// The message itself.
    pub message: Message,
    /// The label in the picture; empty if the picture shows everything that the message carries.
    pub shown: String,
    /// Whether a `hold` fault delays it. Not part of a cache key: searches try every order anyway.
    #[serde(skip)]
    pub is_held: bool,
}

impl Envelope {
    /// The channel on which it travels.
    pub fn channel(&self, rules: Rules<'_>) -> Channel {
        self.message.channel(rules.program, self.from, self.to)
    }
}

/// The state of one actor.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ActorState {
    /// Whether it is up.
    pub alive: bool,
    /// Which actors it can reach.
    pub network: Connectivity,
    /// Its registers. A crashed actor keeps the values from before the crash.
    pub registers: Registers,
    /// Messages that wait until it acts, oldest first.
    pub inbox: Vec<Envelope>,
    /// The registers whose initial value can still be chosen, because the actor has not acted yet.
    /// A protocol may allow several initial values, and picking one is a step of its own.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub open: Vec<RegisterId>,
}

impl ActorState {
    /// Returns the registers whose initial value can still be chosen, each with the index of the
    /// rule that chooses it.
    pub fn undecided_initial_values<'a>(
        &'a self,
        rules: Rules<'a>,
        actor: ActorId,
    ) -> impl Iterator<Item = (RegisterId, usize)> + 'a {
        rules
            .role(actor)
            .rules
            .iter()
            .enumerate()
            .filter_map(|(index, rule)| Some((rule.register_chosen_at_start()?, index)))
            .filter(|(register, _)| self.open.contains(register))
    }

    /// Makes the choice of a register's initial value final.
    pub fn finalize_initial_value(&mut self, register: RegisterId) {
        self.open.retain(|open| *open != register);
    }

    /// Whether it is isolated or split off.
    pub fn is_disconnected(&self) -> bool {
        self.network != Connectivity::Connected
    }
}

/// Which actors an actor can reach. A message is lost if its sender cannot reach its receiver when
/// it would arrive.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize)]
pub enum Connectivity {
    /// All others that are connected.
    #[default]
    Connected,
    /// None.
    Isolated,
    /// All others that are split off, and all that are outside the service.
    SplitOff,
}

/// The state of a run at one moment. Its serialized form is part of the key under which search
/// results are cached, so changing that form invalidates the caches of all decks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct World {
    /// The actors, by their number.
    pub actors: Vec<ActorState>,
    /// The messages in flight, in the order in which they were sent.
    pub flying: Vec<Envelope>,
    /// Message statistics. Every message sent has arrived, is lost, or is in flight.
    pub counts: MessageCounts,
    /// How many messages each actor has sent to each other.
    carried: SequenceNumbers,
    /// Whether steps skip building their sentences, because nobody would read them.
    #[serde(skip)]
    pub is_silent: bool,
}

/// The number of messages that were sent, arrived and got lost.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[allow(missing_docs, reason = "the names say it")]
pub struct MessageCounts {
    pub sent: u32,
    pub arrived: u32,
    pub lost: u32,
}

/// Numbers the messages from each actor to each other one. Latencies and clicks refer to a message
/// by this number, because unlike its id, it does not depend on what other actors have sent.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(transparent)]
struct SequenceNumbers {
    /// A square matrix with a row for each sender.
    next: Vec<u32>,
    #[serde(skip)]
    n_actors: usize,
}

impl SequenceNumbers {
    fn new(n_actors: usize) -> SequenceNumbers {
        SequenceNumbers {
            next: vec![0; n_actors * n_actors],
            n_actors,
        }
    }

    fn has_any_from(&self, from: ActorId) -> bool {
        let row = self.next.chunks(self.n_actors).nth(usize::from(from.0));
        row.is_some_and(|row| row.iter().any(|next| *next > 0))
    }

    fn take_next(&mut self, from: ActorId, to: ActorId) -> u32 {
        let index = usize::from(from.0) * self.n_actors + usize::from(to.0);
        let number = self.next[index];
        self.next[index] += 1;
        number
    }
}

/// A single change to a world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Step {
    /// A message arrives.
    Deliver(EnvelopeId),
    /// A fault happens to a message in flight.
    MessageFault(Fault, EnvelopeId),
    /// An actor handles the message that has waited longest, or else does its first enabled action.
    Act(ActorId),
    /// An actor performs this action.
    Do(ActorId, ActionChoice),
    /// A fault happens to an actor.
    ActorFault(Fault, ActorId),
}

/// The outcome of a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StepOutcome {
    /// The actor that took the step, or that it affected.
    pub actor: ActorId,
    /// The message that was delivered, handled or hit by a fault.
    pub envelope: Option<Envelope>,
    /// The index of the rule that ran, among those of the actor's role.
    pub rule: Option<usize>,
    /// The argument, if that rule is an action with a parameter.
    pub argument: Option<Value>,
    /// The sentence that describes the step.
    pub sentence: String,
    /// If its rule has said nothing: a short list of its changes, which may be empty.
    pub summary: Option<String>,
    /// The messages that it sent.
    pub sent: Vec<EnvelopeId>,
    /// The rule indices of the timed actions whose timers restart.
    pub resets: Vec<usize>,
    /// Whether the message was dropped, or its receiver was down or unreachable.
    pub lost: bool,
    /// The isolated or partitioned actor that caused the loss, if any.
    pub cut_off_actor: Option<ActorId>,
}

impl StepOutcome {
    /// Returns the outcome of a step in which no rule has run and nothing was sent.
    fn empty(actor: ActorId, envelope: Option<Envelope>) -> StepOutcome {
        StepOutcome {
            actor,
            envelope,
            rule: None,
            argument: None,
            sentence: String::new(),
            summary: None,
            sent: Vec::new(),
            resets: Vec::new(),
            lost: false,
            cut_off_actor: None,
        }
    }

    /// Returns the register whose initial value this step chose, if that is all it did. Step
    /// invariants ignore such steps, because the run could have started with that value.
    pub fn initialized_register(&self, rules: Rules<'_>) -> Option<RegisterId> {
        let role = rules.role(self.actor);
        self.rule
            .and_then(|rule| role.rules[rule].register_chosen_at_start())
    }
}

impl World {
    /// Creates the world in which every actor is up and every register has its initial value.
    pub fn initial(rules: Rules<'_>) -> EvalResult<World> {
        let mut actors = Vec::new();
        for actor in rules.cluster.actors() {
            let registers = initial_registers(rules.program, rules.cluster, actor, None)?;

            let rules = &rules.role(actor).rules;

            actors.push(ActorState {
                alive: true,
                network: Connectivity::Connected,
                registers,
                inbox: Vec::new(),
                open: rules
                    .iter()
                    .filter_map(Rule::register_chosen_at_start)
                    .collect(),
            });
        }

        Ok(World {
            carried: SequenceNumbers::new(actors.len()),
            actors,
            flying: Vec::new(),
            counts: MessageCounts::default(),
            is_silent: false,
        })
    }

    /// Returns whether an actor has ever sent a message.
    pub fn has_sent(&self, actor: ActorId) -> bool {
        self.carried.has_any_from(actor)
    }

    /// Applies a step. Returns `None` if it is impossible: the message is not in flight, or the
    /// actor has crashed or has nothing to do.
    ///
    /// # Errors
    ///
    /// Fails if a rule causes a runtime error. The step may then be half done.
    pub fn apply(&mut self, rules: Rules<'_>, step: Step) -> EvalResult<Option<StepOutcome>> {
        match step {
            Step::Deliver(envelope) => self.deliver_message(rules, envelope),
            Step::Act(actor) => self.perform_next_activity(rules, actor),
            Step::Do(actor, choice) => self.perform_action(rules, actor, choice),
            Step::ActorFault(Fault::Kill, actor) => Ok(self.crash_actor(rules, actor)),
            Step::ActorFault(Fault::Restart, actor) => self.restart_actor(rules, actor),
            Step::ActorFault(Fault::Isolate, actor) => {
                Ok(self.set_connectivity(actor, Connectivity::Isolated))
            }
            Step::ActorFault(Fault::Split, actor) => {
                Ok(self.set_connectivity(actor, Connectivity::SplitOff))
            }
            Step::ActorFault(Fault::Heal, actor) => {
                Ok(self.set_connectivity(actor, Connectivity::Connected))
            }
            Step::MessageFault(Fault::Drop, envelope) => Ok(self.drop_message(envelope)),
            Step::MessageFault(Fault::Duplicate, envelope) => Ok(self.duplicate_message(envelope)),
            Step::MessageFault(Fault::Hold, envelope) => Ok(self.hold_message(envelope)),
            // The table of faults says which ones happen to actors, and which to messages.
            Step::ActorFault(..) | Step::MessageFault(..) => Ok(None),
        }
    }

    /// Returns what an actor would do if it acted now: handle the message that has waited longest,
    /// or else perform its first enabled action whose trigger `is_allowed`.
    pub fn next_activity(
        &self,
        rules: Rules<'_>,
        actor: ActorId,
        is_allowed: impl Fn(&Trigger) -> bool,
    ) -> EvalResult<Option<Activity>> {
        if !self.actors[actor].alive {
            return Ok(None);
        }
        if self.oldest_ready_inbox_index(rules, actor)?.is_some() {
            return Ok(Some(Activity::Handle));
        }

        let actions = &rules.role(actor).rules;
        let mut enabled = self
            .rule_evaluator(rules, actor)
            .enabled_actions()?
            .into_iter();
        Ok(enabled
            .find(|choice| is_allowed(&actions[choice.rule].trigger))
            .map(Activity::Action))
    }

    /// Returns the choices that would give an actor other initial values. Empty if it is down.
    pub fn other_initial_value_choices(
        &self,
        rules: Rules<'_>,
        actor: ActorId,
    ) -> EvalResult<Vec<ActionChoice>> {
        let state = &self.actors[actor];
        if !state.alive {
            return Ok(Vec::new());
        }

        let mut choices = Vec::new();
        for (register, rule) in state.undecided_initial_values(rules, actor) {
            let current = Some(&state.registers[register]);
            let values = self
                .rule_evaluator(rules, actor)
                .possible_action_arguments(rule)?;
            let others = (0..values.len()).filter(|index| values[*index].first() != current);
            choices.extend(others.map(|index| ActionChoice {
                rule,
                parameter_index: index,
            }));
        }

        Ok(choices)
    }

    /// Returns the options that a reader has for an actor that would do `next`: `next` with every
    /// possible argument, every other manual action, and other initial values.
    pub fn activities_offered_to_reader(
        &self,
        rules: Rules<'_>,
        actor: ActorId,
        next: Option<Activity>,
    ) -> EvalResult<Vec<Activity>> {
        let mut options = match next {
            Some(next) => self.next_and_manual_actions(rules, actor, next)?,
            None => Vec::new(),
        };

        let initial_values = self.other_initial_value_choices(rules, actor)?;
        options.extend(initial_values.into_iter().map(Activity::Action));
        Ok(options)
    }

    /// Returns `next` and the enabled actions that a click could choose instead.
    fn next_and_manual_actions(
        &self,
        rules: Rules<'_>,
        actor: ActorId,
        next: Activity,
    ) -> EvalResult<Vec<Activity>> {
        let role = rules.role(actor);
        if next != Activity::Handle && !role.has_click_choices() {
            return Ok(vec![next]);
        }

        // An action that comes next can be chosen with every parameter.
        let is_next = |it: &ActionChoice| matches!(next, Activity::Action(a) if a.rule == it.rule);
        let mut choices = self.rule_evaluator(rules, actor).enabled_actions()?;
        choices.retain(|choice| is_next(choice) || role.rules[choice.rule].is_click_action());

        let mut options: Vec<Activity> = choices.into_iter().map(Activity::Action).collect();
        if next == Activity::Handle {
            options.insert(0, next);
        }
        Ok(options)
    }

    /// Returns the inbox index of the oldest message that the actor can handle. A message for which
    /// no guards hold keeps waiting, and does not block those behind it.
    fn oldest_ready_inbox_index(
        &self,
        rules: Rules<'_>,
        actor: ActorId,
    ) -> EvalResult<Option<usize>> {
        let context = self.rule_evaluator(rules, actor);
        let inbox = &self.actors[actor].inbox;

        for (index, envelope) in inbox.iter().enumerate() {
            if context.accepts_message(&envelope.message, envelope.from)? {
                return Ok(Some(index));
            }
        }

        Ok(None)
    }

    /// Whether the role of an actor is declared `outside`, as clients usually are. Such an actor
    /// uses the service that the others provide, and neither crashes nor is isolated.
    pub fn is_outside_service(rules: Rules<'_>, actor: ActorId) -> bool {
        rules.role(actor).outside
    }

    /// Returns the context in which the rules of an actor are evaluated.
    pub fn rule_evaluator<'a>(&'a self, rules: Rules<'a>, actor: ActorId) -> RuleEvaluator<'a> {
        RuleEvaluator {
            program: rules.program,
            cluster: rules.cluster,
            actor,
            registers: &self.actors[actor].registers,
            others: Some(self),
            needs_sentences: !self.is_silent,
            needs_labels: true,
        }
    }

    /// Lets a message arrive, whereupon it is lost, queued or handled.
    fn deliver_message(
        &mut self,
        rules: Rules<'_>,
        id: EnvelopeId,
    ) -> EvalResult<Option<StepOutcome>> {
        let Some(envelope) = self.remove_in_flight(id) else {
            return Ok(None);
        };

        // Crashes and partitions count at the moment of arrival, not of sending.
        let to = envelope.to;
        let cut = self.find_disconnected_endpoint(rules, envelope.from, to);
        let is_up = self.actors[to].alive;
        if !is_up || cut.is_some() {
            self.counts.lost += 1;
            return Ok(Some(StepOutcome {
                lost: true,
                // A crash is the better explanation if the receiver is both down and cut off.
                cut_off_actor: cut.filter(|_| is_up),
                ..StepOutcome::empty(to, Some(envelope))
            }));
        }

        self.counts.arrived += 1;

        if is_queued_on_arrival(rules, to, &envelope.message) {
            self.actors[to].inbox.push(envelope.clone());
            return Ok(Some(StepOutcome::empty(to, Some(envelope))));
        }

        self.handle_message(rules, envelope).map(Some)
    }

    /// Runs the receiver's rule for a message. If no guards hold, the message is just consumed.
    fn handle_message(&mut self, rules: Rules<'_>, envelope: Envelope) -> EvalResult<StepOutcome> {
        let to = envelope.to;
        let effect = self
            .rule_evaluator(rules, to)
            .receive_message(&envelope.message, envelope.from)?;

        let base = StepOutcome::empty(to, Some(envelope));
        Ok(match effect {
            Some(effect) => self.apply_and_describe_effect(rules, to, effect, base),
            None => base,
        })
    }

    fn perform_next_activity(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
    ) -> EvalResult<Option<StepOutcome>> {
        match self.next_activity(rules, actor, |_| true)? {
            None => Ok(None),
            Some(Activity::Handle) => {
                let index = self
                    .oldest_ready_inbox_index(rules, actor)?
                    .expect("`next_activity` has found a ready message");
                let envelope = self.actors[actor].inbox.remove(index);
                self.handle_message(rules, envelope).map(Some)
            }
            Some(Activity::Action(choice)) => self.perform_action(rules, actor, choice),
        }
    }

    /// Runs an action if it is enabled. The choice may have been made in another state, so it is
    /// checked again.
    fn perform_action(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
        choice: ActionChoice,
    ) -> EvalResult<Option<StepOutcome>> {
        let state = &self.actors[actor];
        let context = self.rule_evaluator(rules, actor);
        // Initial values are chosen by index among all possible ones, without regard to guards.
        let is_possible = if state
            .undecided_initial_values(rules, actor)
            .any(|(_, rule)| rule == choice.rule)
        {
            choice.parameter_index < context.possible_action_arguments(choice.rule)?.len()
        } else {
            state.alive && context.enabled_actions()?.contains(&choice)
        };
        if !is_possible {
            return Ok(None);
        }

        let effect = context.run_action(choice)?;
        Ok(Some(self.apply_and_describe_effect(
            rules,
            actor,
            effect,
            StepOutcome::empty(actor, None),
        )))
    }

    /// Applies the effect of a rule. If the rule has no sentence, describes the step instead.
    fn apply_and_describe_effect(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
        mut effect: Effect,
        mut base: StepOutcome,
    ) -> StepOutcome {
        if effect.sentence.is_empty() && !self.is_silent {
            let Rules { program, cluster } = rules;
            let (before, after) = (&self.actors[actor].registers, &effect.registers);
            base.summary = Some(format::summarize_changes(
                program, cluster, actor, before, after,
            ));
            let envelope = base.envelope.as_ref();
            let step = TakenStep {
                actor,
                received: envelope.map(|it| (it.message.name, it.shown.as_str(), it.from)),
                before,
                effect: &effect,
            };
            effect.sentence = describe_step(program, cluster, &step);
        }
        self.apply_effect(rules, actor, effect, base)
    }

    fn crash_actor(&mut self, rules: Rules<'_>, actor: ActorId) -> Option<StepOutcome> {
        let state = &mut self.actors[actor];
        if !state.alive {
            return None;
        }

        state.alive = false;
        // Queued messages are lost. The registers stay, because a restart keeps the durable ones.
        state.inbox.clear();

        // Each actor gets its notification from itself, not from the actor that has crashed.
        let sent = crash_notifications(rules, actor)
            .into_iter()
            .map(|sent| self.send_message(sent.to, sent))
            .collect();
        Some(StepOutcome {
            sent,
            ..StepOutcome::empty(actor, None)
        })
    }

    fn set_connectivity(&mut self, actor: ActorId, network: Connectivity) -> Option<StepOutcome> {
        let previous = std::mem::replace(&mut self.actors[actor].network, network);
        (previous != network).then(|| StepOutcome::empty(actor, None))
    }

    /// Returns the isolated or partitioned actor that keeps `from` from reaching `to`, if any.
    pub fn find_disconnected_endpoint(
        &self,
        rules: Rules<'_>,
        from: ActorId,
        to: ActorId,
    ) -> Option<ActorId> {
        let has_connectivity = |actor: &ActorId, network| self.actors[*actor].network == network;
        // The receiver comes first, so that it is blamed if both are isolated.
        let ends = [to, from];
        let isolated = ends
            .iter()
            .find(|end| has_connectivity(end, Connectivity::Isolated));
        if isolated.is_some() {
            return isolated.copied();
        }

        // A split separates only actors of the service.
        if ends
            .iter()
            .any(|end| World::is_outside_service(rules, *end))
        {
            return None;
        }
        // Two actors that are both split off are on the same side.
        match ends.map(|end| has_connectivity(&end, Connectivity::SplitOff)) {
            [true, false] => Some(to),
            [false, true] => Some(from),
            _ => None,
        }
    }

    fn restart_actor(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
    ) -> EvalResult<Option<StepOutcome>> {
        let state = &mut self.actors[actor];
        if state.alive {
            return Ok(None);
        }

        assert!(state.inbox.is_empty(), "nothing reaches a crashed actor");

        // Durable registers survive; all others return to their initial values.
        state.registers =
            initial_registers(rules.program, rules.cluster, actor, Some(&state.registers))?;
        state.alive = true;

        let effect = self.rule_evaluator(rules, actor).run_restart_rule()?;
        let base = StepOutcome::empty(actor, None);
        Ok(Some(match effect {
            Some(effect) => self.apply_effect(rules, actor, effect, base),
            None => base,
        }))
    }

    /// Stores the registers that a rule has computed, sends its messages, and adds both the rule
    /// and the messages to the outcome `base`.
    fn apply_effect(
        &mut self,
        rules: Rules<'_>,
        actor: ActorId,
        effect: Effect,
        base: StepOutcome,
    ) -> StepOutcome {
        let state = &mut self.actors[actor];
        state.registers = effect.registers;

        // Once an actor has done anything else, its initial values are final.
        if rules.role(actor).rules[effect.rule]
            .register_chosen_at_start()
            .is_none()
        {
            state.open.clear();
        }

        let sends = effect.sends.into_iter();
        StepOutcome {
            rule: Some(effect.rule),
            argument: effect.parameter,
            sentence: effect.sentence,
            sent: sends.map(|sent| self.send_message(actor, sent)).collect(),
            resets: effect.resets,
            ..base
        }
    }

    fn send_message(
        &mut self,
        from: ActorId,
        OutgoingMessage {
            message,
            to,
            label: shown,
        }: OutgoingMessage,
    ) -> EnvelopeId {
        let id = EnvelopeId(self.counts.sent);
        let is_newest = self.flying.last().is_none_or(|last| last.id < id);
        assert!(is_newest, "messages stay in the order of sending");
        self.counts.sent += 1;
        let nth = self.carried.take_next(from, to);

        self.flying.push(Envelope {
            id,
            from,
            to,
            nth,
            message,
            shown,
            is_held: false,
        });
        id
    }

    /// Looks up a message in flight.
    pub fn find_in_flight(&self, id: EnvelopeId) -> Option<&Envelope> {
        self.flying.iter().find(|envelope| envelope.id == id)
    }

    fn drop_message(&mut self, id: EnvelopeId) -> Option<StepOutcome> {
        let envelope = self.remove_in_flight(id)?;
        self.counts.lost += 1;
        Some(StepOutcome {
            lost: true,
            ..StepOutcome::empty(envelope.to, Some(envelope))
        })
    }

    /// Sends a message again. The copy has its own id, so it can be delayed or lost separately.
    fn duplicate_message(&mut self, id: EnvelopeId) -> Option<StepOutcome> {
        let original = self.find_in_flight(id)?.clone();
        let copy = OutgoingMessage {
            message: original.message.clone(),
            to: original.to,
            label: original.shown.clone(),
        };

        Some(StepOutcome {
            sent: vec![self.send_message(original.from, copy)],
            ..StepOutcome::empty(original.to, Some(original))
        })
    }

    /// Marks a message as held back. It can still be delivered: the delay is up to the caller.
    fn hold_message(&mut self, id: EnvelopeId) -> Option<StepOutcome> {
        let held = self
            .flying
            .iter_mut()
            .find(|envelope| envelope.id == id && !envelope.is_held)?;
        held.is_held = true;
        Some(StepOutcome::empty(held.to, Some(held.clone())))
    }

    fn remove_in_flight(&mut self, id: EnvelopeId) -> Option<Envelope> {
        let index = self.flying.iter().position(|envelope| envelope.id == id)?;
        // Not `swap_remove`: messages must stay in the order in which they were sent.
        Some(self.flying.remove(index))
    }
}

impl RegisterLookup for World {
    fn registers(&self, actor: ActorId) -> &[Value] {
        &self.actors[actor].registers
    }
}

/// The next thing that an actor does.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Activity {
    /// It handles the message that has waited longest among those that it can handle.
    Handle,
    /// It performs this action.
    Action(ActionChoice),
}

impl Activity {
    /// Returns the step in which `actor` does this.
    pub fn to_step(self, actor: ActorId) -> Step {
        match self {
            Activity::Handle => Step::Act(actor),
            Activity::Action(choice) => Step::Do(actor, choice),
        }
    }
}

/// Returns the failure detector's messages about a crash: one for every other actor that has a rule
/// for it. Each actor receives its message from itself.
pub fn crash_notifications(rules: Rules<'_>, crashed: ActorId) -> Vec<OutgoingMessage> {
    let Some(name) = rules.program.crash else {
        return Vec::new();
    };

    let has_handler =
        |to: &ActorId| *to != crashed && rules.role(*to).rules_for_message(name).next().is_some();
    let notification = |to| OutgoingMessage {
        message: Message {
            name,
            carries: vec![Value::Actor(crashed)],
        },
        to,
        label: String::new(),
    };
    rules
        .cluster
        .actors()
        .filter(has_handler)
        .map(notification)
        .collect()
}

/// Whether a message waits in its receiver's inbox instead of being handled on arrival.
pub fn is_queued_on_arrival(rules: Rules<'_>, to: ActorId, message: &Message) -> bool {
    let mut rules = rules.role(to).rules_for_message(message.name);
    rules.any(Rule::is_queued)
}
