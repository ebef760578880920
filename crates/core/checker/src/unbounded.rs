//! Detects infinite state spaces: finds steps of a run that can be pumped, that is, repeated
//! forever, while a register keeps counting or messages pile up.
//!
//! A run to one of the deepest visited states is scanned for two points at which all actors have
//! the same state, apart from numbers and the contents of lists. The steps between them are then
//! repeated until the counters have passed every number that the protocol mentions. If that works,
//! and each round ends in a new state, no guard will stop it: nothing in a protocol could tell the
//! next round from this one.
//!
//! So a protocol that only counts far is never mistaken for one that counts forever. One that does
//! may be missed: then a search continues until it reaches its own limit.

use crate::counterexample::{moves_to_state, respects_channel_capacity};
use crate::growth::{Grows, Unbounded};
use crate::model::Model;
use crate::spec::SearchSpec;
use crate::state_space::StateSpace;
use crate::transitions::LOCALS_MAX;
use protocol::evaluate::{Message, Registers};
use protocol::program::{Expr, Instruction, MessageId, Program, RegisterId};
use protocol::value::{ActorId, LIST_MAX, Value};
use protocol::visit;
use simulation::moves::{Move, apply_move, messages_ahead_on_channel};
use simulation::world::{Envelope, Rules, StepOutcome, World};
use std::collections::BTreeSet;
use std::ops::Range;

/// How many of the deepest states are sampled.
const SAMPLES: usize = 12;
/// The minimum number of times that a segment is repeated.
const ROUNDS_MIN: usize = 60;
/// How many segments of one run are tried.
const SEGMENTS_MAX: usize = 200;
/// The budget of steps for one check, after which the search continues. A step in a large world
/// counts as several.
const STEPS_MAX: usize = 150_000;
/// A step costs one more for every so many messages in flight, and so many bytes in registers.
const MESSAGES_PER_COST: usize = 32;
const BYTES_PER_COST: usize = 1 << 10;

/// The state of an actor without its numbers and the contents of its lists.
#[derive(PartialEq)]
struct ActorShape {
    alive: bool,
    registers: Registers,
    inbox: Vec<(ActorId, MessageId)>,
    open: Vec<RegisterId>,
}

/// Returns the cause of an infinite state space, if a run to one of the deepest states shows one.
pub fn find_unbounded_growth(space: &StateSpace<'_>) -> Option<Unbounded> {
    let spec = space.model.spec;
    let deepest = space.states_at_depth(space.n_levels() - 1);
    let stride = deepest.len().div_ceil(SAMPLES).max(1);
    let mut samples = deepest.iter().rev().step_by(stride);
    // Pumping interns new states, so it gets a model of its own and leaves the search unchanged.
    let mut model = Model::new(spec).ok()?;
    let mut budget = STEPS_MAX;
    samples.find_map(|state| {
        ReplayedRun::new(spec, moves_to_state(space, *state), &mut budget)?
            .find_unbounded_segment(&mut model, &mut budget)
    })
}

/// A run, with the world before each move and the one at its end.
struct ReplayedRun<'a> {
    spec: &'a SearchSpec<'a>,
    moves: Vec<Move>,
    worlds: Vec<World>,
}

impl<'a> ReplayedRun<'a> {
    /// Replays a run, and deducts its steps from `budget`.
    fn new(
        spec: &'a SearchSpec<'a>,
        moves: Vec<Move>,
        budget: &mut usize,
    ) -> Option<ReplayedRun<'a>> {
        let mut world = spec.start.clone();
        let mut worlds = vec![world.clone()];
        for mv in &moves {
            *budget = budget.checked_sub(step_cost_by_world_size(&world))?;
            apply_move(spec.rules, &mut world, mv, spec.drive).ok()?;
            worlds.push(world.clone());
        }

        Some(ReplayedRun {
            spec,
            moves,
            worlds,
        })
    }

    /// Tries to pump segments of the run, shortest first, and returns what grows. The steps are
    /// deducted from `budget`.
    fn find_unbounded_segment(
        &self,
        model: &mut Model<'_>,
        budget: &mut usize,
    ) -> Option<Unbounded> {
        let shapes: Vec<Vec<ActorShape>> = self
            .worlds
            .iter()
            .map(actors_without_numbers_and_lists)
            .collect();
        // Among segments of one length, those near the end of the run come first.
        let segments = (1..shapes.len()).flat_map(|length| {
            let last = shapes.len() - length;
            (0..last).rev().map(move |from| from..from + length)
        });
        let alike = segments.filter(|segment| shapes[segment.start] == shapes[segment.end]);
        alike
            .take(SEGMENTS_MAX)
            .find_map(|segment| self.repeat_segment_to_find_growth(segment, model, budget))
    }

    /// Repeats a segment of the run, and returns what grows. `None` if it cannot be repeated
    /// forever, or nothing grows.
    fn repeat_segment_to_find_growth(
        &self,
        segment: Range<usize>,
        model: &mut Model<'_>,
        budget: &mut usize,
    ) -> Option<Unbounded> {
        let rules = self.spec.rules;
        let first = &self.worlds[segment.start];
        let mut world = self.worlds[segment.end].clone();
        let moves: Vec<RepeatedMove<'_>> = self.moves[segment.clone()]
            .iter()
            .zip(&self.worlds[segment])
            .map(|(mv, world)| RepeatedMove::new(mv, rules, world))
            .collect();

        // If clicks are bounded, none can be repeated forever.
        if self.spec.within.clicks.is_some()
            && moves
                .iter()
                .any(|candidate| candidate.is_manual_action(rules))
        {
            return None;
        }

        let mut seen = BTreeSet::new();
        for round in 0..rounds_to_pass_all_constants(self.spec, first, &world) {
            let before = world.clone();
            let cost = step_cost_by_world_size(&before);
            for mv in &moves {
                *budget = budget.checked_sub(cost)?;
                let next = mv.adapt_to_world(rules, &world);
                if !next.is_some_and(|candidate| self.try_apply_move(&mut world, &candidate)) {
                    return self.find_overflowing_list(&moves, first, &before);
                }
            }
            // If more than numbers and lists has changed, the next round need not behave like this
            // one.
            if actors_without_numbers_and_lists(&world) != actors_without_numbers_and_lists(&before)
            {
                return None;
            }

            // Each round has to end in a state that the search would regard as new.
            if round < ROUNDS_MIN {
                let world = merge_identical_messages(self.spec, &world);
                let (mut row, _) = model.canonical_row(&world).ok()?;
                // Rows get wider as messages are interned, so compare them without trailing zeros.
                let zeros = row.iter().rev().take_while(|word| **word == 0).count();
                row.truncate(row.len() - zeros);
                seen.insert(row).then_some(())?;
            }
        }
        self.identify_growth_cause(&moves, world)
    }

    /// Applies a move. Returns `false` if it is impossible or overfills a channel.
    fn try_apply_move(&self, world: &mut World, mv: &Move) -> bool {
        let before = self.spec.within.per_channel.map(|_| world.clone());
        apply_move(self.spec.rules, world, mv, self.spec.drive).is_ok()
            && before.is_none_or(|before| respects_channel_capacity(self.spec, &before, world))
    }

    /// Called when pumping gets stuck. If a list has grown to three quarters of its maximum length
    /// since `first`, blames that limit and returns the register that grows.
    fn find_overflowing_list(
        &self,
        moves: &[RepeatedMove<'_>],
        first: &World,
        full: &World,
    ) -> Option<Unbounded> {
        let mut lengths = register_list_lengths(first).zip(register_list_lengths(full));
        if !lengths.any(|(before, after)| before < after && after * 4 >= LIST_MAX * 3) {
            return None;
        }

        self.identify_growth_cause(moves, full.clone())
            .filter(|growth| matches!(growth.what, Grows::Register(..)))
    }

    /// Plays one more round to find out which register or message grows, and which rule causes it.
    fn identify_growth_cause(
        &self,
        moves: &[RepeatedMove<'_>],
        mut world: World,
    ) -> Option<Unbounded> {
        let SearchSpec { rules, drive, .. } = *self.spec;
        let first = world.clone();
        let mut changes = Vec::new();
        let mut sends = Vec::new();
        let mut clicks = false;
        for mv in moves {
            let mut now = world.clone();
            let Some(next) = mv.adapt_to_world(rules, &world) else {
                break;
            };
            let Ok(taken) = apply_move(rules, &mut world, &next, drive) else {
                break;
            };

            // A move may run several rules. Replay them one by one, to attribute each change to its
            // rule.
            for step in taken {
                let before = now.clone();
                let Ok(Some(StepOutcome {
                    actor,
                    rule: Some(rule),
                    sent,
                    ..
                })) = now.apply(rules, step)
                else {
                    continue;
                };
                let cause = (usize::from(rules.cluster.role_of(actor).0), rule);
                clicks |= rules.role(actor).rules[rule].is_click_action();

                let before = &before.actors[actor].registers;
                for (register, value) in now.actors[actor].registers.iter().enumerate() {
                    if before[register] != *value {
                        changes.push(RegisterChange {
                            actor,
                            cause,
                            register,
                        });
                    }
                }
                let sent = now.flying.iter().filter(|item| sent.contains(&item.id));
                sends.extend(sent.map(|item| (cause, item.message.name)));
            }
        }

        // A counter is a better explanation than a register that only copies it.
        changes.retain(|item| item.value_in(&first) != item.value_in(&world));
        let is_counter = |item: &&RegisterChange| {
            rule_updates_register_from_itself(rules.program, item.cause, item.register)
        };
        if let Some(change) = changes.iter().find(is_counter).or(changes.first()) {
            return Some(Unbounded {
                what: Grows::Register(change.cause.0, change.register),
                by: change.cause,
                clicks,
            });
        }

        // No register grows, so blame the message of which the most are in flight.
        let flying = |name| {
            world
                .flying
                .iter()
                .filter(|item| item.message.name == name)
                .count()
        };
        // `max_by_key` returns the last of equal items, so reversing picks the earliest send.
        let sends = sends.into_iter().rev();
        let (cause, name) = sends.max_by_key(|(_, name)| flying(*name))?;
        Some(Unbounded {
            what: Grows::Messages(name),
            by: cause,
            clicks,
        })
    }
}

/// A register that a rule has changed.
struct RegisterChange {
    actor: ActorId,
    /// The role and the rule.
    cause: (usize, usize),
    register: usize,
}

impl RegisterChange {
    fn value_in<'w>(&self, world: &'w World) -> &'w Value {
        &world.actors[self.actor].registers[self.register]
    }
}

/// Returns the cost of a step in this world. It grows with the world's size, because each step
/// copies the world.
fn step_cost_by_world_size(world: &World) -> usize {
    let registers = world.actors.iter().flat_map(|actor| &actor.registers);
    let bytes: usize = registers.map(Value::size_in_bytes).sum();
    1 + world.flying.len() / MESSAGES_PER_COST + bytes / BYTES_PER_COST
}

/// Iterates over the length of each register that is a list, and 0 for each other register.
fn register_list_lengths(world: &World) -> impl Iterator<Item = usize> {
    let registers = world.actors.iter().flat_map(|actor| &actor.registers);
    registers.map(|value| match value {
        Value::List(entries) => entries.len(),
        _ => 0,
    })
}

/// Whether a rule computes the new value of a register from its old one.
fn rule_updates_register_from_itself(
    program: &Program,
    (role, rule): (usize, usize),
    register: usize,
) -> bool {
    let mut reads_itself = false;
    visit::walk_statements(&program.roles[role].rules[rule].body, &mut |statement| {
        if let Instruction::Set(set, value) = &statement.does
            && usize::from(set.0) == register
        {
            visit::walk_expressions(value, &mut |expr| {
                reads_itself |= *expr == Expr::Register(*set);
            });
        }
    });
    reads_itself
}

/// Returns how often to repeat a segment: until each counter has passed every number in the
/// protocol that it can reach before a search runs out of local states.
fn rounds_to_pass_all_constants(spec: &SearchSpec<'_>, before: &World, after: &World) -> usize {
    let mut increments = BTreeSet::new();
    for (before, after) in before.actors.iter().zip(&after.actors) {
        for (before, after) in before.registers.iter().zip(&after.registers) {
            collect_numeric_differences(before, after, &mut increments);
        }
    }

    // A guard may compare a counter with any limit or literal, so collect them all.
    let Rules { program, cluster } = spec.rules;
    let mut numbers: BTreeSet<u32> = cluster
        .limits
        .iter()
        .map(|item| item.unsigned_abs())
        .collect();
    let mut collect_numbers = |expr: &Expr| {
        visit::walk_expressions(expr, &mut |expr| {
            if let Expr::Value(Value::Number(number)) = expr {
                numbers.insert(number.unsigned_abs());
            }
        });
    };
    for rule in program.roles.iter().flat_map(|role| &role.rules) {
        rule.guards
            .iter()
            .for_each(|guard| collect_numbers(&guard.condition));
        visit::walk_statements(&rule.body, &mut |item| {
            visit::statement_operands(item)
                .into_iter()
                .for_each(&mut collect_numbers);
        });
    }

    // A counter that grows by `increment` per round passes a number after `number / increment`
    // rounds. Doubling that and adding `ROUNDS_MIN` leaves a margin.
    let rounds = increments
        .iter()
        .flat_map(|increments| numbers.iter().map(move |item| (item / increments) as usize));
    2 * rounds.filter(|item| *item < LOCALS_MAX).max().unwrap_or(0) + ROUNDS_MIN
}

/// Collects the differences between corresponding numbers in two values of the same shape.
fn collect_numeric_differences(before: &Value, after: &Value, increments: &mut BTreeSet<u32>) {
    match (before, after) {
        (Value::Number(before), Value::Number(after)) if before != after => {
            increments.insert(before.abs_diff(*after));
        }
        (Value::List(before), Value::List(after))
        | (Value::Record(before), Value::Record(after))
        | (Value::Table(_, before), Value::Table(_, after)) => {
            let pairs = before.iter().zip(after);
            pairs
                .for_each(|(before, after)| collect_numeric_differences(before, after, increments));
        }
        _ => {}
    }
}

/// Returns the state of each actor without its numbers and the contents of its lists.
fn actors_without_numbers_and_lists(world: &World) -> Vec<ActorShape> {
    let mut shapes = Vec::new();
    for actor in &world.actors {
        let inbox = actor.inbox.iter();
        shapes.push(ActorShape {
            alive: actor.alive,
            registers: actor
                .registers
                .iter()
                .map(erase_numbers_and_lists)
                .collect(),
            inbox: inbox
                .map(|envelope| (envelope.from, envelope.message.name))
                .collect(),
            open: actor.open.clone(),
        });
    }
    shapes
}

fn erase_numbers_and_lists(value: &Value) -> Value {
    match value {
        Value::Number(_) => Value::Number(0),
        Value::List(_) => Value::List(Vec::new()),
        Value::Record(entries) => {
            Value::Record(entries.iter().map(erase_numbers_and_lists).collect())
        }
        Value::Table(first, entries) => Value::Table(
            *first,
            entries.iter().map(erase_numbers_and_lists).collect(),
        ),
        value => value.clone(),
    }
}

/// A move that is repeated in each round, with whatever its message then carries.
struct RepeatedMove<'a> {
    original: &'a Move,
    /// The rule that the message runs at its receiver, if the move is about one.
    rule: Option<usize>,
}

impl<'a> RepeatedMove<'a> {
    fn new(original: &'a Move, rules: Rules<'_>, world: &World) -> RepeatedMove<'a> {
        let rule = match original {
            Move::Receive {
                from, to, message, ..
            } => rule_index_for_message(rules, world, *from, *to, message),
            _ => None,
        };
        RepeatedMove { original, rule }
    }

    fn is_manual_action(&self, rules: Rules<'_>) -> bool {
        let Move::Act(actor, rule_indices, _) = self.original else {
            return false;
        };
        let role_rules = &rules.role(*actor).rules;
        rule_indices
            .first()
            .is_some_and(|rule| role_rules[usize::from(*rule)].is_click_action())
    }

    /// Returns the corresponding move in a later world: the newest message with the same name that
    /// runs the same rule, or the same action.
    fn adapt_to_world(&self, rules: Rules<'_>, world: &World) -> Option<Move> {
        let mut next = self.original.clone();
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
        }) = &mut next
        else {
            return Some(next);
        };

        let fits = |envelope: &&Envelope| {
            let is_alike =
                (envelope.from, envelope.to, envelope.message.name) == (*from, *to, message.name);
            let is_next = !rules.program.has_fifo_channels()
                || messages_ahead_on_channel(rules, world, envelope).count() == *n_ahead;
            let runs_same_rule = || {
                self.rule.is_none()
                    || rule_index_for_message(rules, world, *from, *to, &envelope.message)
                        == self.rule
            };
            is_alike && is_next && runs_same_rule()
        };
        *message = world.flying.iter().rev().find(fits)?.message.clone();
        Some(next)
    }
}

/// Returns the index of the rule that a message would run at its receiver.
fn rule_index_for_message(
    rules: Rules<'_>,
    world: &World,
    from: ActorId,
    to: ActorId,
    message: &Message,
) -> Option<usize> {
    let effect = world
        .rule_evaluator(rules, to)
        .receive_message(message, from)
        .ok()??;
    Some(effect.rule)
}

/// Returns a world as a search sees it: with duplicates allowed, identical messages count once.
fn merge_identical_messages(spec: &SearchSpec<'_>, world: &World) -> World {
    let mut world = world.clone();
    if spec.faults.duplicates {
        let mut seen = BTreeSet::new();
        world
            .flying
            .retain(|envelope| seen.insert((envelope.from, envelope.to, envelope.message.clone())));
    }
    world
}

#[cfg(test)]
mod tests {
    use super::{ReplayedRun, STEPS_MAX};
    use crate::model::Model;
    use crate::spec::{Faults, SearchBounds, SearchSpec};
    use diagnostic::{Diagnostics, Source};
    use protocol::cluster::Cluster;
    use protocol::value::ActorId;
    use simulation::moves::Move;
    use simulation::settle::Drive;
    use simulation::world::{Rules, World};

    /// Otherwise, the search would copy gigabytes before it noticed that its own memory is full.
    #[test]
    fn fewer_steps_are_tried_where_each_copies_much() {
        let text = "record big(a, b, c, d, e, f)
role server
    n = 0
    l = []
    t[sink] = []
    action fill
        when l = []
        for i in 1 to 32
            append big(i, i, i, i, i, i) to l
        for s in sinks
            t[s] = l
    action go
        when count(l) = 32 and n < 60000
        n = n + 1
role sink
    x = 0
";
        let source = Source::from_bytes("p.protocol", text.as_bytes(), &mut Diagnostics::new());
        let program = protocol::compile(&source).expect("it has no mistakes");
        let cluster = Cluster::new(&[1, 30], Vec::new());
        let rules = Rules {
            program: &program,
            cluster: &cluster,
        };
        let spec = SearchSpec {
            rules,
            start: World::initial(rules).expect("it has first values"),
            drive: Drive::Step,
            faults: Faults::default(),
            within: SearchBounds::default(),
            possibles: false,
            reduced: true,
        };

        let act = |rule| Move::Act(ActorId(0), vec![rule], None);
        let mut budget = STEPS_MAX;
        let run =
            ReplayedRun::new(&spec, vec![act(0), act(1), act(1)], &mut budget).expect("it can run");
        let mut model = Model::new(&spec).expect("it has a start");

        // The list is full, but it does not grow.
        assert_eq!(run.find_unbounded_segment(&mut model, &mut budget), None);
        assert!(
            budget < 1_000,
            "it has counted to 60,000 with {budget} to spare"
        );
    }
}
