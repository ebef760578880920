//! Turns a seed into a state for an exercise: random initial values, followed by random steps.

use scene::exercise::name_of_action;
use scene::exercise::{MessageFate, Problem, Question};
use scene::play::Play;
use simulation::fault::Fault;
use simulation::initial_states::InitialStates;
use simulation::moves::{self, Move};
use simulation::rng::SeededRng;
use simulation::world::{Envelope, Rules, Step, World, is_queued_on_arrival};

/// The maximum number of messages that are delivered or lost after the random steps.
const FINAL_MESSAGES_MAX: usize = 100;

/// A state, and the run that leads to it.
pub(super) struct RandomState {
    pub world: World,
    pub moves: Vec<Move>,
    pub steps: Vec<Step>,
}

/// Returns a random state, or `None` if the run has a runtime error or ends too early.
pub(super) fn generate(play: &Play, problem: &Problem, rng: &mut SeededRng) -> Option<RandomState> {
    let rules = problem.setup_rules(play);
    let mut state = RandomState {
        world: play.opening().world().clone(),
        moves: Vec::new(),
        steps: Vec::new(),
    };
    state.world.is_silent = true;

    let initial = InitialStates::from_world(rules, &state.world).ok()?;
    let (choices, _) = initial.build_state(rules, play.drive(), &state.world, |n| pick(rng, n));
    for choice in choices {
        state.apply(play, rules, choice)?;
    }

    let [steps_min, steps_max] = problem.steps;
    let n_steps = steps_min + rng.next_below(steps_max - steps_min + 1);
    for n_taken in 0..n_steps {
        let mut groups = list_move_groups(play, problem, &state.world)?;
        if groups.is_empty() {
            if n_taken < steps_min {
                return None;
            }
            break;
        }
        let mut group = groups.swap_remove(pick(rng, groups.len()));
        state.apply(play, rules, group.swap_remove(pick(rng, group.len())))?;
    }

    // The exercise says what becomes of the messages that are still in flight.
    for _ in 0..FINAL_MESSAGES_MAX {
        let Some(envelope) = state.world.flying.first() else {
            return Some(state);
        };
        let next = match problem.messages {
            MessageFate::Kept => return Some(state),
            MessageFate::Lost => Move::Lose {
                from: envelope.from,
                to: envelope.to,
                message: envelope.message.clone(),
                n_ahead: 0,
            },
            MessageFate::Delivered => {
                let mut arrivals = list_arrivals(rules, &state.world);
                if arrivals.is_empty() {
                    return None;
                }
                arrivals.swap_remove(pick(rng, arrivals.len()))
            }
        };
        state.apply(play, rules, next)?;
    }
    None
}

impl RandomState {
    fn apply(&mut self, play: &Play, rules: Rules<'_>, next: Move) -> Option<()> {
        let steps = moves::apply_move(rules, &mut self.world, &next, play.drive()).ok()?;
        self.steps.extend(steps);
        self.moves.push(next);
        Some(())
    }
}

/// Returns a random index below `len`.
pub(super) fn pick(rng: &mut SeededRng, len: usize) -> usize {
    rng.next_below(u32::try_from(len).unwrap_or(u32::MAX)) as usize
}

/// Lists the possible moves, in groups that are equally likely. Otherwise, an action with many
/// arguments would crowd out the others, and most actors would soon be down.
fn list_move_groups(play: &Play, problem: &Problem, world: &World) -> Option<Vec<Vec<Move>>> {
    let rules = problem.setup_rules(play);
    let arrivals = list_arrivals(rules, world).into_iter();
    let mut groups: Vec<Vec<Move>> = arrivals.map(|arrival| vec![arrival]).collect();
    let mut faults = Vec::new();

    for actor in play.cluster().actors() {
        let state = &world.actors[actor];
        if !state.alive {
            if play.faults().contains(Fault::Restart) {
                faults.push(Move::Restart(actor));
            }
            continue;
        }
        if play.faults().contains(Fault::Kill) && !World::is_outside_service(rules, actor) {
            faults.push(Move::Crash(actor));
        }

        let evaluator = world.rule_evaluator(rules, actor);
        let mut inbox = state.inbox.iter();
        if inbox.any(|queued| evaluator.accepts_message(&queued.message, queued.from) == Ok(true)) {
            groups.push(vec![Move::Handle(actor)]);
        }

        // Each action is one group, with a move for each of its arguments.
        let enabled = evaluator.enabled_actions().ok()?;
        for choices in enabled.chunk_by(|one, other| one.rule == other.rule) {
            let rule = choices[0].rule;
            let name = name_of_action(&rules.role(actor).rules[rule]);
            if !name.is_some_and(|name| is_allowed_in_setup(problem, name)) {
                continue;
            }

            let arguments = evaluator.possible_action_arguments(rule).ok()?;
            let rule = u8::try_from(rule).ok()?;
            let mut group = Vec::with_capacity(choices.len());
            for choice in choices {
                let argument = arguments[choice.parameter_index].first().cloned();
                group.push(Move::Act(actor, vec![rule], argument));
            }
            groups.push(group);
        }
    }

    // A question about a state compares registers, and not who is up.
    if !faults.is_empty() && !matches!(problem.question, Question::Occur(_)) {
        groups.push(faults);
    }
    Some(groups)
}

/// Whether the random steps may use an action. Without a list in `before`, they may use all.
fn is_allowed_in_setup(problem: &Problem, action: &str) -> bool {
    match &problem.before {
        Some(names) => names.iter().any(|name| name == action),
        None => true,
    }
}

/// Lists the messages that can arrive next.
fn list_arrivals(rules: Rules<'_>, world: &World) -> Vec<Move> {
    let mut arrivals = Vec::new();
    for envelope in &world.flying {
        if can_arrive(rules, world, envelope) {
            arrivals.push(Move::Receive {
                from: envelope.from,
                to: envelope.to,
                message: envelope.message.clone(),
                keeps_copy: false,
                n_ahead: 0,
            });
        }
    }
    arrivals
}

fn can_arrive(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    if rules.program.has_fifo_channels() {
        let mut ahead = moves::messages_ahead_on_channel(rules, world, envelope);
        return ahead.next().is_none();
    }

    let receiver = world.rule_evaluator(rules, envelope.to);
    !is_queued_on_arrival(rules, envelope.to, &envelope.message)
        || receiver.accepts_message(&envelope.message, envelope.from) == Ok(true)
}
