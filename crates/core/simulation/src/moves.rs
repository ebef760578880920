//! Replays untimed runs move by move, and encodes them as numbers for the cache of search results.
//!
//! A move is encoded as `operand * 6 + kind`:
//!
//! - Kind 0 is about a message. The operand is `fate * 65,536 + index`, where the index is the
//!   message's position among those in flight. Fate 0 delivers it, 1 delivers it and leaves a copy
//!   in flight, and 2 loses it.
//! - Kind 1 is an action. The operand is `argument * 65,536 + actor * 256 + rule`: one byte each
//!   for the rule index and the actor, and the index of the argument above them.
//! - Kinds 2 to 5 are a crash, a restart, both at once, and the handling of a queued message. The
//!   operand is the actor.
//!
//! Indices refer to the world before the move, so encoding and decoding both replay the run. The
//! numbers are stored in `.checks` files, so the format must not change.

use crate::fault::Fault;
use crate::settle::{ARRIVALS_MAX, Drive, is_immediate_trigger, run_until_idle};
use crate::world::{Envelope, Rules, Step, World, is_queued_on_arrival};
use protocol::evaluate::{ActionChoice, EvalResult, Message, RuntimeError};
use protocol::value::{ActorId, Value};

/// One transition of a run, as the model checker sees it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Move {
    /// A message arrives and is handled.
    Receive {
        /// The sender.
        from: ActorId,
        /// The receiver.
        to: ActorId,
        /// The message.
        message: Message,
        /// Whether a copy stays in flight and can arrive again.
        keeps_copy: bool,
        /// How many earlier messages on its channel are lost at that moment. Always 0 unless
        /// channels keep order.
        n_ahead: usize,
    },
    /// A message gets lost. This is a move only where a claim observes the messages in flight.
    Lose {
        /// The sender.
        from: ActorId,
        /// The receiver.
        to: ActorId,
        /// The message.
        message: Message,
        /// How many messages are ahead of it on its channel. Always 0 unless channels keep order.
        n_ahead: usize,
    },
    /// An actor handles the message that has waited longest.
    Handle(ActorId),
    /// An actor performs an action: the indices of the rules that run, starting with the chosen
    /// one, and its argument, if any.
    Act(ActorId, Vec<u8>, Option<Value>),
    /// An actor crashes.
    Crash(ActorId),
    /// A crashed actor restarts.
    Restart(ActorId),
    /// An actor crashes and restarts before anything else happens.
    CrashAndRestart(ActorId),
}

/// The error for a move that cannot be made in the current world.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct ImpossibleMove;

impl From<RuntimeError> for ImpossibleMove {
    fn from(_: RuntimeError) -> ImpossibleMove {
        ImpossibleMove
    }
}

impl Move {
    /// Returns the actor that makes the move or, for a message, its receiver.
    fn actor(&self) -> ActorId {
        match self {
            Move::Receive { to, .. } | Move::Lose { to, .. } => *to,
            Move::Handle(actor)
            | Move::Act(actor, ..)
            | Move::Crash(actor)
            | Move::Restart(actor)
            | Move::CrashAndRestart(actor) => *actor,
        }
    }

    /// Finds the message in flight that this move delivers or loses.
    fn find_envelope<'w>(&self, rules: Rules<'_>, world: &'w World) -> Option<&'w Envelope> {
        let (Move::Receive {
            from,
            to,
            message,
            n_ahead,
            ..
        }
        | Move::Lose {
            from,
            to,
            message,
            n_ahead,
        }) = self
        else {
            return None;
        };

        let channel = message.channel(rules.program, *from, *to);
        let is_same_message = |envelope: &&Envelope| envelope.message == *message;

        let mut on_channel = world
            .flying
            .iter()
            .filter(|other| other.channel(rules) == channel);
        if rules.program.has_fifo_channels() {
            on_channel.nth(*n_ahead).filter(is_same_message)
        } else {
            on_channel.find(is_same_message)
        }
    }

    /// Returns the steps of this move, without those that follow automatically. `None` if the move
    /// is impossible.
    fn to_steps(&self, rules: Rules<'_>, world: &World) -> Option<Vec<Step>> {
        Some(match self {
            Move::Receive {
                to,
                message,
                keeps_copy,
                n_ahead,
                ..
            } => {
                let envelope = self.find_envelope(rules, world)?;
                let mut steps = Vec::new();
                // The copy has to be made while the original is still in flight.
                if *keeps_copy {
                    steps.push(Step::MessageFault(Fault::Duplicate, envelope.id));
                }
                if *n_ahead > 0 {
                    let lost = messages_ahead_on_channel(rules, world, envelope);
                    steps.extend(lost.map(|lost| Step::MessageFault(Fault::Drop, lost.id)));
                }

                steps.push(Step::Deliver(envelope.id));

                // Where channels keep order, a queued message arrives first and is handled in a
                // later move.
                let is_handled =
                    is_queued_on_arrival(rules, *to, message) && !rules.program.has_fifo_channels();
                if is_handled && world.actors[*to].alive {
                    steps.push(Step::Act(*to));
                }
                steps
            }
            Move::Lose { .. } => {
                let envelope = self.find_envelope(rules, world)?;
                vec![Step::MessageFault(Fault::Drop, envelope.id)]
            }
            // `Step::Act` would run an action instead if there is nothing to handle.
            Move::Handle(actor) if world.actors[*actor].inbox.is_empty() => return None,
            Move::Handle(actor) => vec![Step::Act(*actor)],
            Move::Act(actor, rule_indices, argument) => {
                let choice = find_action_choice(
                    rules,
                    world,
                    *actor,
                    *rule_indices.first()?,
                    argument.as_ref(),
                )?;
                vec![Step::Do(*actor, choice)]
            }
            Move::Crash(actor) => vec![Step::ActorFault(Fault::Kill, *actor)],
            Move::Restart(actor) => vec![Step::ActorFault(Fault::Restart, *actor)],
            Move::CrashAndRestart(actor) => vec![
                Step::ActorFault(Fault::Kill, *actor),
                Step::ActorFault(Fault::Restart, *actor),
            ],
        })
    }
}

/// Returns the messages in flight that were sent earlier on the same channel.
pub fn messages_ahead_on_channel<'w>(
    rules: Rules<'w>,
    world: &'w World,
    envelope: &Envelope,
) -> impl Iterator<Item = &'w Envelope> {
    let id = envelope.id;
    let channel = envelope.channel(rules);
    let is_before = move |other: &&Envelope| other.id < id && other.channel(rules) == channel;
    world.flying.iter().filter(is_before)
}

/// Applies moves to a world in order, and returns the steps that they consist of.
///
/// # Errors
///
/// Returns the index of the first move that is impossible.
pub fn replay_moves(
    rules: Rules<'_>,
    world: &mut World,
    moves: &[Move],
    drive: Drive,
) -> Result<Vec<Step>, usize> {
    let mut all_steps = Vec::new();
    for (index, mv) in moves.iter().enumerate() {
        all_steps.extend(apply_move(rules, world, mv, drive).map_err(|ImpossibleMove| index)?);
    }
    Ok(all_steps)
}

/// Applies one move, and returns the steps that it consists of.
///
/// # Errors
///
/// Fails if one of them is impossible.
pub fn apply_move(
    rules: Rules<'_>,
    world: &mut World,
    mv: &Move,
    drive: Drive,
) -> Result<Vec<Step>, ImpossibleMove> {
    let own_steps = mv.to_steps(rules, world).ok_or(ImpossibleMove)?;
    let mut all_steps = apply_steps_and_run_until_idle(rules, world, drive, mv.actor(), own_steps)?
        .ok_or(ImpossibleMove)?;

    // Messages that do not wait for a reader arrive instantly, in the order of sending.
    for _ in 0..ARRIVALS_MAX {
        let is_instant = |flying: &&Envelope| drive.delivers_instantly(flying.message.name);
        let Some(next) = world.flying.iter().find(is_instant) else {
            break;
        };

        let delivery = vec![Step::Deliver(next.id)];
        all_steps.extend(
            apply_steps_and_run_until_idle(rules, world, drive, next.to, delivery)?
                .ok_or(ImpossibleMove)?,
        );
    }
    Ok(all_steps)
}

/// Applies steps of an actor, and then those that it takes automatically. Returns all of them, or
/// `None` if one of the given steps is impossible.
pub(crate) fn apply_steps_and_run_until_idle(
    rules: Rules<'_>,
    world: &mut World,
    drive: Drive,
    actor: ActorId,
    mut steps: Vec<Step>,
) -> EvalResult<Option<Vec<Step>>> {
    for step in &steps {
        let Some(outcome) = world.apply(rules, *step)? else {
            return Ok(None);
        };

        if let Some(register) = outcome.initialized_register(rules) {
            world.actors[actor].finalize_initial_value(register);
        }
    }

    // An actor does not start until all its initial values have been chosen.
    if drive.is_automatic() && world.actors[actor].open.is_empty() {
        let next = |world: &World| world.next_activity(rules, actor, is_immediate_trigger);
        run_until_idle(rules, actor, world, next, |world, next| {
            steps.push(next.to_step(actor));
            world.apply(rules, next.to_step(actor)).map(drop)
        })?;
    }

    Ok(Some(steps))
}

/// Finds the choice that runs a rule with this argument. `None` if the rule does not offer it.
fn find_action_choice(
    rules: Rules<'_>,
    world: &World,
    actor: ActorId,
    rule: u8,
    argument: Option<&Value>,
) -> Option<ActionChoice> {
    let rule = usize::from(rule);
    let arguments = world
        .rule_evaluator(rules, actor)
        .possible_action_arguments(rule)
        .ok()?;
    let index = arguments
        .iter()
        .position(|locals| locals.first() == argument)?;
    Some(ActionChoice {
        rule,
        parameter_index: index,
    })
}

/// Returns the same run, but with duplicates only of those messages that do arrive again. Falls
/// back to the original run if that cannot be replayed.
pub fn remove_unused_message_duplications(
    rules: Rules<'_>,
    start: &World,
    drive: Drive,
    moves: &[Move],
) -> Vec<Move> {
    // Start without any duplicates, and restore one whenever the replay misses a message.
    let mut fewer = moves.to_vec();
    for mv in &mut fewer {
        if let Move::Receive { keeps_copy, .. } = mv {
            *keeps_copy = false;
        }
    }

    while let Err(index) = replay_moves(rules, &mut start.clone(), &fewer, drive) {
        let (before, rest) = fewer.split_at_mut(index);
        let Move::Receive {
            from, to, message, ..
        } = &rest[0]
        else {
            return moves.to_vec();
        };

        // The missing message was delivered earlier, so that delivery has to leave a copy.
        let earlier = before.iter_mut().rev().find_map(|mv| match mv {
            Move::Receive {
                from: earlier_from,
                to: earlier_to,
                message: earlier_message,
                keeps_copy,
                ..
            } if (&*earlier_from, &*earlier_to, &*earlier_message) == (from, to, message)
                && !*keeps_copy =>
            {
                Some(keeps_copy)
            }
            _ => None,
        });

        match earlier {
            Some(keeps_copy) => *keeps_copy = true,
            None => return moves.to_vec(),
        }
    }
    fewer
}

/// The factor of a message's fate in the operand, and so the limit for its index.
const FATE_FACTOR: u32 = 1 << 16;
/// The number of kinds of moves.
const MOVE_KINDS: u32 = 6;

/// Encodes moves in the format described at the top of this module. Returns `None` if they cannot
/// be replayed from `start`.
pub fn encode_moves(
    rules: Rules<'_>,
    start: &World,
    drive: Drive,
    moves: &[Move],
) -> Option<Vec<u32>> {
    let mut world = start.clone();
    let mut numbers = Vec::new();

    for mv in moves {
        let actor = mv.actor();
        let (operand, kind) = match mv {
            Move::Receive { .. } | Move::Lose { .. } => {
                let id = mv.find_envelope(rules, &world)?.id;
                let position = world.flying.iter().position(|flying| flying.id == id)?;
                let position = u32::try_from(position)
                    .ok()
                    .filter(|position| *position < FATE_FACTOR)?;

                // The fates are 0 for a delivery, 1 for one that leaves a copy, and 2 for a loss.
                let fate = match mv {
                    Move::Receive {
                        keeps_copy: again, ..
                    } => u32::from(*again),
                    _ => 2,
                };
                (position + fate * FATE_FACTOR, 0)
            }

            Move::Act(_, rule_indices, argument) => {
                // Only the chosen rule is stored. Those that follow automatically are found again
                // by replaying it.
                let rule = *rule_indices.first()?;
                let choice = find_action_choice(rules, &world, actor, rule, argument.as_ref())?;
                let argument_index = u32::try_from(choice.parameter_index).ok()?;
                // From the lowest byte up: the rule, the actor, and the index of the argument.
                (
                    (argument_index * 256 + u32::from(actor.0)) * 256 + u32::from(rule),
                    1,
                )
            }

            Move::Crash(_) => (actor.0.into(), 2),
            Move::Restart(_) => (actor.0.into(), 3),
            Move::CrashAndRestart(_) => (actor.0.into(), 4),
            Move::Handle(_) => (actor.0.into(), 5),
        };
        numbers.push(operand * MOVE_KINDS + kind);

        apply_move(rules, &mut world, mv, drive).ok()?;
    }
    Some(numbers)
}

/// Decodes the output of [`encode_moves`]. Returns `None` if the numbers are not a run from
/// `start`.
pub fn decode_moves(
    rules: Rules<'_>,
    start: &World,
    drive: Drive,
    numbers: &[u32],
) -> Option<Vec<Move>> {
    let mut world = start.clone();
    let mut moves = Vec::new();

    for number in numbers {
        let mv = decode_move(rules, &world, number / MOVE_KINDS, number % MOVE_KINDS)?;
        apply_move(rules, &mut world, &mv, drive).ok()?;
        moves.push(mv);
    }
    Some(moves)
}

/// Decodes one move. The numbers come from a file, so every index is checked against `world`.
fn decode_move(rules: Rules<'_>, world: &World, operand: u32, kind: u32) -> Option<Move> {
    let actor = |number: u32| {
        let number = u8::try_from(number).ok()?;
        (number < rules.cluster.actor_count()).then_some(ActorId(number))
    };

    Some(match kind {
        // A message: `fate * 65,536 + index`.
        0 => {
            let envelope = world.flying.get((operand % FATE_FACTOR) as usize)?;
            let n_ahead = if rules.program.has_fifo_channels() {
                messages_ahead_on_channel(rules, world, envelope).count()
            } else {
                0
            };

            let Envelope {
                from, to, message, ..
            } = envelope.clone();

            match operand / FATE_FACTOR {
                2 => Move::Lose {
                    from,
                    to,
                    message,
                    n_ahead,
                },
                fate => Move::Receive {
                    from,
                    to,
                    message,
                    keeps_copy: fate == 1,
                    n_ahead,
                },
            }
        }

        // An action: `argument * 65,536 + actor * 256 + rule`.
        1 => {
            let actor = actor(operand / 256 % 256)?;
            let rule = u8::try_from(operand % 256).ok()?;
            rules.role(actor).rules.get(usize::from(rule))?;

            let arguments = world
                .rule_evaluator(rules, actor)
                .possible_action_arguments(rule.into())
                .ok()?;
            let argument = arguments.get((operand / 65_536) as usize)?.first().cloned();
            Move::Act(actor, vec![rule], argument)
        }

        // For the remaining kinds, the operand is the actor.
        2 => Move::Crash(actor(operand)?),
        3 => Move::Restart(actor(operand)?),
        4 => Move::CrashAndRestart(actor(operand)?),
        _ => Move::Handle(actor(operand)?),
    })
}
