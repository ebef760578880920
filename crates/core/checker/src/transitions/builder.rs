//! Runs the rules of one actor to compute a transition that the table does not have yet.
//!
//! This must agree with `simulation::world::World::apply`, which takes the same steps in a single
//! run. `tests/checker/differential.rs` replays what searches find to check that.

use super::cache::OBSERVED_ACTORS_MAX;
use super::{
    AllLocalStates, Checkpoint, DEFERRED, FlightId, LocalId, NO_EFFECT, Transition, TransitionId,
    TransitionTable, to_actor_id,
};
use crate::local_state::{InFlight, LocalState};
use protocol::eval_expr::RegisterLookup;
use protocol::evaluate::{
    Effect, EvalResult, OutgoingMessage, RuleEvaluator, RuntimeError, initial_registers,
};
use protocol::program::{ClaimId, RoleId, Rule, Trigger};
use protocol::value::{ActorId, Value};
use simulation::claims::violates_register_invariant;
use simulation::settle::{is_immediate_trigger, run_until_idle};
use simulation::world::{Rules, crash_notifications, is_queued_on_arrival};

/// Computes transitions of one actor, and interns the states and messages that they lead to.
pub(super) struct TransitionBuilder<'t, 'a> {
    table: &'t mut TransitionTable<'a>,
    actor: ActorId,
    role: RoleId,
}

/// A transition to which more rules may be appended. Its messages are not interned yet.
#[derive(Default)]
struct Draft {
    transition: Transition,
    sends: Vec<OutgoingMessage>,
}

/// The result of running one rule.
struct RuleRun {
    effect: Effect,
    /// The inbox index of the message that the rule has handled, if that is still to be removed.
    handled: Option<usize>,
}

/// The registers of all actors in an [`AllLocalStates`].
#[derive(Debug)]
struct AllRegisters<'t>(Vec<&'t [Value]>);

impl RegisterLookup for AllRegisters<'_> {
    fn registers(&self, actor: ActorId) -> &[Value] {
        self.0[usize::from(actor.0)]
    }
}

impl<'t, 'a> TransitionBuilder<'t, 'a> {
    pub fn new(table: &'t mut TransitionTable<'a>, actor: usize) -> Self {
        TransitionBuilder {
            actor: to_actor_id(actor),
            role: table.role(actor),
            table,
        }
    }

    /// Computes the effect of a message that arrives while the actor is in the state `before`.
    pub fn receive(&mut self, before: LocalId, id: FlightId) -> EvalResult<TransitionId> {
        let InFlight {
            from, to, message, ..
        } = &self.table.messages[id];
        assert_eq!(*to, self.actor, "only the receiver handles a message");
        let state = self.state(before);
        if !state.alive {
            // A message that reaches a crashed actor is lost.
            return Ok(NO_EFFECT);
        }

        let is_queued = is_queued_on_arrival(self.table.rules, *to, message);
        if is_queued && self.table.program().has_fifo_channels() {
            // The message moves to the inbox, so that it does not block its channel.
            let mut enqueued = state.clone();
            enqueued.inbox.push((*from, message.clone()));
            let enqueued = self.intern_state(&enqueued)?;
            let transition = self.build(enqueued, None)?;
            return Ok(self.store(before, transition));
        }

        // Elsewhere, a queued message stays in flight until its guards hold and it has its turn.
        let evaluator = self.evaluator(&state.registers);
        let must_wait = is_queued
            && (!evaluator.accepts_message(message, *from)?
                || self.oldest_ready_message(state)?.is_some());
        if must_wait {
            return Ok(DEFERRED);
        }
        let effect = evaluator.receive_message(message, *from)?;
        self.build_and_store(before, effect)
    }

    /// Computes the actions that depend only on the actor's own state.
    pub fn actions(&mut self, before: LocalId) -> EvalResult<Vec<TransitionId>> {
        let state = self.state(before).clone();
        let mut actions = Vec::new();
        if !state.alive {
            return Ok(actions);
        }

        // Handling a queued message counts as an action. It is stored even if its rule has no
        // effect, because the inbox changes.
        if let Some(index) = self.oldest_ready_message(&state)? {
            let mut dequeued = state.clone();
            let (from, message) = dequeued.inbox.remove(index);
            let dequeued = self.intern_state(&dequeued)?;
            let effect = self
                .evaluator(&state.registers)
                .receive_message(&message, from)?;
            let mut transition = self.build(dequeued, effect)?;
            transition.handles_inbox = true;
            actions.push(self.store(before, transition));
        }

        for choice in self.evaluator(&state.registers).enabled_actions()? {
            // With an automatic drive, immediate actions are part of the preceding transition.
            if self.table.drive.is_automatic() && self.is_immediate(choice.rule) {
                continue;
            }
            let effect = self.evaluator(&state.registers).run_action(choice)?;
            let id = self.build_and_store(before, Some(effect))?;
            if id.has_effect() {
                actions.push(id);
            }
        }
        Ok(actions)
    }

    /// Computes the actions that read the registers of other actors.
    pub fn observing_actions(&mut self, states: AllLocalStates) -> EvalResult<Vec<TransitionId>> {
        // `states` holds only the first actors of a larger cast, so it would be ambiguous.
        let n_actors = self.table.n_actors();
        if n_actors > OBSERVED_ACTORS_MAX {
            return Err(RuntimeError {
                message: format!("more than {OBSERVED_ACTORS_MAX} actors who look at each other"),
                range: 0..0,
            });
        }

        let before = states[usize::from(self.actor.0)];
        let state = self.state(before);
        if !state.alive {
            return Ok(Vec::new());
        }
        let registers_of = |actor| &self.table.state_of(actor, states[actor]).registers[..];
        let others = AllRegisters((0..n_actors).map(registers_of).collect());
        let evaluator = RuleEvaluator {
            others: Some(&others),
            ..self.evaluator(&state.registers)
        };

        // The evaluator borrows the table, so all effects are computed before any is interned.
        let mut effects = Vec::new();
        for choice in evaluator.enabled_actions()? {
            // The other actions depend on this actor alone, and are cached by its local state.
            if self.rule(choice.rule).looks {
                effects.push(evaluator.run_action(choice)?);
            }
        }

        let mut actions = Vec::new();
        for effect in effects {
            let id = self.build_and_store(before, Some(effect))?;
            if id.has_effect() {
                actions.push(id);
            }
        }
        Ok(actions)
    }

    /// Computes the effect of a crash, including the restart if both are one transition.
    pub fn crash(&mut self, before: LocalId) -> EvalResult<TransitionId> {
        let mut state = self.state(before).clone();
        if !state.alive || !self.table.may_crash(usize::from(self.actor.0)) {
            return Ok(NO_EFFECT);
        }

        // Queued messages are lost. The registers stay, because a restart may keep some of them.
        state.alive = false;
        state.inbox.clear();
        let down = self.intern_state(&state)?;

        // No claim sees the actor down, so only the change from before to after counts.
        if self.table.merges_crash_and_restart {
            let restart = self.restart(down)?;
            let both = self.table.transition(restart).clone();
            if both.changes_nothing(before) {
                return Ok(NO_EFFECT);
            }
            return Ok(self.store(before, both));
        }

        let mut crash = Transition {
            local: down,
            ..Transition::default()
        };
        for notification in crash_notifications(self.table.rules, self.actor) {
            // Each actor gets its notification from itself, not from the one that has crashed.
            crash
                .sends
                .push(self.intern_sent(notification.to, notification));
        }
        Ok(self.store(before, crash))
    }

    /// Computes the effect of a restart, which has none unless the actor is down.
    pub fn restart(&mut self, before: LocalId) -> EvalResult<TransitionId> {
        let state = self.state(before);
        if state.alive {
            return Ok(NO_EFFECT);
        }

        let Rules { program, cluster } = self.table.rules;
        let registers = initial_registers(program, cluster, self.actor, Some(&state.registers))?;
        let effect = self.evaluator(&registers).run_restart_rule()?;
        let up = self.intern_state(&LocalState {
            registers,
            alive: true,
            inbox: Vec::new(),
        })?;

        let has_rule = effect.is_some();
        let mut transition = self.build(up, effect)?;
        // The state right after the restart has to be checked too. With a restart rule, `append`
        // has recorded it.
        if !has_rule && transition.local != up {
            let restarted = Checkpoint {
                local: up,
                n_sent: 0,
            };
            transition.intermediates.insert(0, restarted);
        }
        Ok(self.store(before, transition))
    }

    /// Stores the transition that an effect causes, or returns `NO_EFFECT`.
    fn build_and_store(
        &mut self,
        before: LocalId,
        effect: Option<Effect>,
    ) -> EvalResult<TransitionId> {
        let transition = self.build(before, effect)?;
        if transition.changes_nothing(before) {
            return Ok(NO_EFFECT);
        }
        Ok(self.store(before, transition))
    }

    /// Builds the transition for an effect. With an automatic drive, it includes everything that
    /// the actor then does immediately.
    fn build(&mut self, before: LocalId, effect: Option<Effect>) -> EvalResult<Transition> {
        let mut draft = Draft::default();
        draft.transition.local = before;
        if let Some(mut effect) = effect {
            draft.transition.argument = effect.parameter.take().map(Box::new);
            self.append(
                &mut draft,
                RuleRun {
                    effect,
                    handled: None,
                },
            )?;
        }

        if self.table.drive.is_automatic() {
            run_until_idle(
                self.table.rules,
                self.actor,
                &mut (&mut *self, &mut draft),
                |(builder, draft)| builder.run_immediate_rule(draft.transition.local),
                |(builder, draft), run| builder.append(draft, run),
            )?;
        }

        let mut transition = draft.transition;
        for sent in draft.sends {
            transition.sends.push(self.intern_sent(self.actor, sent));
        }
        Ok(transition)
    }

    /// Extends a transition by one rule.
    fn append(&mut self, draft: &mut Draft, run: RuleRun) -> EvalResult<()> {
        let Draft { transition, sends } = draft;
        let mut inbox = self.state(transition.local).inbox.clone();
        if let Some(index) = run.handled {
            inbox.remove(index);
        }
        let after = self.intern_state(&LocalState {
            registers: run.effect.registers,
            alive: true,
            inbox,
        })?;

        // The state before the first rule is the source of the transition, not an intermediate one.
        if !transition.rules.is_empty() {
            transition.intermediates.push(Checkpoint {
                local: transition.local,
                n_sent: sends.len(),
            });
        }
        transition.local = after;
        sends.extend(run.effect.sends);
        let rule = u8::try_from(run.effect.rule).expect("the number of rules is limited");
        transition.rules.push(rule);
        Ok(())
    }

    /// Runs the next rule for which the actor does not have to wait. Where channels keep order,
    /// that includes handling queued messages; elsewhere, these count as in flight.
    fn run_immediate_rule(&self, state: LocalId) -> EvalResult<Option<RuleRun>> {
        let state = self.state(state);
        let evaluator = self.evaluator(&state.registers);

        if self.table.program().has_fifo_channels()
            && let Some(index) = self.oldest_ready_message(state)?
        {
            let (from, message) = &state.inbox[index];
            let effect = evaluator.receive_message(message, *from)?;
            return Ok(effect.map(|effect| RuleRun {
                effect,
                handled: Some(index),
            }));
        }

        let mut enabled = evaluator.enabled_actions()?.into_iter();
        let Some(choice) = enabled.find(|choice| self.is_immediate(choice.rule)) else {
            return Ok(None);
        };
        Ok(Some(RuleRun {
            effect: evaluator.run_action(choice)?,
            handled: None,
        }))
    }

    /// Stores a transition from the state `before`. How it affects the claims is worked out here
    /// once, so that a search need not do that each time it takes the transition.
    fn store(&mut self, before: LocalId, mut transition: Transition) -> TransitionId {
        let before = self.state(before);
        transition.violated_claim = self.violated_register_invariant(before, &transition);

        if let Some(first) = transition.rules.first() {
            let rule = self.rule(usize::from(*first));
            transition.is_timed = matches!(rule.trigger, Trigger::Action { after: Some(_), .. });
            transition.is_click = rule.is_click_action();
        }

        // Only the final state matters for groups, because intermediate states are checked against
        // all of them. Step invariants also see a change that a later rule undoes.
        let inputs = &self.table.claim_inputs;
        let after = self.state(transition.local);
        transition.affected_groups = inputs.affected_groups(self.role, before, after);
        let affects_step_invariants = transition.checkpoints().any(|point| {
            inputs.affects_step_invariants(self.role, before, self.state(point.local))
        });
        transition.affects_step_invariants = affects_step_invariants;

        self.table.cache.add(transition)
    }

    /// Returns the first step invariant about a single register that a rule of a transition breaks.
    fn violated_register_invariant(
        &self,
        source: &LocalState,
        transition: &Transition,
    ) -> Option<ClaimId> {
        let mut before = &source.registers;
        for point in transition.checkpoints() {
            let after = &self.state(point.local).registers;
            for (id, claim) in self.table.program().claims_with_ids() {
                if violates_register_invariant(claim, self.role, before, after) {
                    return Some(id);
                }
            }
            before = after;
        }
        None
    }

    /// Returns the inbox index of the oldest message that the actor can handle.
    fn oldest_ready_message(&self, state: &LocalState) -> EvalResult<Option<usize>> {
        let evaluator = self.evaluator(&state.registers);
        for (index, (from, message)) in state.inbox.iter().enumerate() {
            if evaluator.accepts_message(message, *from)? {
                return Ok(Some(index));
            }
        }
        Ok(None)
    }

    fn state(&self, id: LocalId) -> &LocalState {
        &self.table.local_states(self.role)[id]
    }

    fn intern_state(&mut self, state: &LocalState) -> EvalResult<LocalId> {
        self.table.intern_local_state(self.role, state)
    }

    /// Interns a message as its first copy. Which copy it becomes depends on what else is in
    /// flight, so the search decides that when it takes the transition.
    fn intern_sent(&mut self, from: ActorId, sent: OutgoingMessage) -> FlightId {
        self.table.intern_message(InFlight {
            from,
            to: sent.to,
            message: sent.message,
            copy: 0,
        })
    }

    fn rule(&self, index: usize) -> &'a Rule {
        &self.table.program().roles[self.role].rules[index]
    }

    fn is_immediate(&self, rule: usize) -> bool {
        is_immediate_trigger(&self.rule(rule).trigger)
    }

    fn evaluator<'b>(&'b self, registers: &'b [Value]) -> RuleEvaluator<'b> {
        let Rules { program, cluster } = self.table.rules;
        RuleEvaluator {
            program,
            cluster,
            actor: self.actor,
            registers,
            others: None,
            needs_sentences: false,
            needs_labels: false,
        }
    }
}
