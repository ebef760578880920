//! Reconstructs the run that leads to a visited state, and minimizes runs.
//!
//! The search stores states in which interchangeable actors are sorted, but a run is reported with
//! the names that actors had at the start. So the permutations that sorted the actors along the
//! path are composed, and each step is translated back to the original names.

use crate::finding::Violation;
use crate::interchangeable::{permute_message, permute_value};
use crate::model::Model;
use crate::spec::SearchSpec;
use crate::state_space::{StateId, StateSpace};
use protocol::claim::ClaimScope;
use protocol::evaluate::Channel;
use protocol::program::{Claim, ClaimId};
use protocol::value::ActorId;
use simulation::claims;
use simulation::moves::{Move, apply_move, replay_moves};
use simulation::world::{Rules, World};
use std::collections::BTreeSet;

/// Returns the moves that lead to a state, with the names that actors had at the start.
pub fn moves_to_state(space: &StateSpace<'_>, state: StateId) -> Vec<Move> {
    reconstruct_moves_and_actor_names(space, state).0
}

/// Returns the moves that lead to a state, followed by one of its edges.
pub fn moves_through_edge(space: &StateSpace<'_>, state: StateId, edge_index: usize) -> Vec<Move> {
    let (mut moves, names) = reconstruct_moves_and_actor_names(space, state);
    let mut edges = Vec::new();
    space
        .model
        .collect_edges(space.row(state), &mut edges)
        .expect(ALREADY_EXPANDED);
    moves.push(rename_actors(
        space.model.edge_to_move(edges[edge_index]),
        &names,
    ));
    moves
}

const ALREADY_EXPANDED: &str = "this state was expanded before, so all that it asks for is known";

/// Returns the moves that lead to a state, and the original name of each of its actors.
fn reconstruct_moves_and_actor_names(
    space: &StateSpace<'_>,
    state: StateId,
) -> (Vec<Move>, Vec<u8>) {
    let mut states = vec![state];
    let mut first = state;
    while space.parent(first) != first {
        first = space.parent(first);
        states.push(first);
    }

    // `names` maps each position in the current row to the actor that was there at the start. The
    // initial row is sorted already, so that permutation has to be undone.
    let (permutation, initial_moves) = &space.initial_states[&first];
    let mut names = invert_permutation(space.model.permutation(*permutation));
    let mut moves = initial_moves.clone();

    // `states` runs backwards, so `pair[1]` is the parent of `pair[0]`.
    for pair in states.windows(2).rev() {
        let (mv, permutation) = find_move_and_permutation(space, pair[1], pair[0]);
        moves.push(rename_actors(mv, &names));

        // The permutation moves each actor to a new position, and its original name goes with it.
        let mut next = vec![0; names.len()];
        for (old_position, new_position) in space.model.permutation(permutation).iter().enumerate()
        {
            next[usize::from(*new_position)] = names[old_position];
        }
        names = next;
    }
    (moves, names)
}

/// Finds the first step from one state to another. Returns it with the actor names of the former,
/// and the permutation that sorts the actors of the latter. Only parents are stored, so the step
/// has to be recomputed.
fn find_move_and_permutation(space: &StateSpace<'_>, from: StateId, to: StateId) -> (Move, usize) {
    let model = &space.model;
    let mut edges = Vec::new();
    model
        .collect_edges(space.row(from), &mut edges)
        .expect(ALREADY_EXPANDED);

    for edge in edges {
        let mut row = space.row(from).to_vec();
        let permutation = model
            .apply_edge_and_canonicalize(&mut row, edge, &mut Default::default())
            .expect(ALREADY_EXPANDED);

        if row == space.row(to) {
            return (model.edge_to_move(edge), permutation);
        }
    }
    unreachable!("a state was found by a step from its parent")
}

fn invert_permutation(permutation: &[u8]) -> Vec<u8> {
    let mut inverse = vec![0; permutation.len()];
    (0u8..)
        .zip(permutation)
        .for_each(|(source, target)| inverse[usize::from(*target)] = source);
    inverse
}

/// Replaces the actors in a move by their original names.
fn rename_actors(mut mv: Move, original_ids: &[u8]) -> Move {
    let rename = |actor: &mut ActorId| *actor = ActorId(original_ids[usize::from(actor.0)]);
    match &mut mv {
        Move::Receive {
            from, to, message, ..
        }
        | Move::Lose {
            from, to, message, ..
        } => {
            rename(from);
            rename(to);
            *message = permute_message(message, original_ids);
        }

        Move::Act(actor, _, argument) => {
            rename(actor);
            *argument = argument
                .take()
                .map(|argument| permute_value(&argument, original_ids));
        }

        Move::Handle(actor)
        | Move::Crash(actor)
        | Move::Restart(actor)
        | Move::CrashAndRestart(actor) => rename(actor),
    }
    mv
}

/// Whether a move chooses the initial value of a register.
fn chooses_initial_value(rules: Rules<'_>, mv: &Move) -> bool {
    let Move::Act(actor, rule_indices, _) = mv else {
        return false;
    };
    rule_indices
        .first()
        .and_then(|rule| rules.role(*actor).rules[usize::from(*rule)].register_chosen_at_start())
        .is_some()
}

/// Removes every part of a run that is not needed for `still_reproduces` to hold. The choices of
/// initial values stay; the predicate gets the other moves, and a specification that starts after
/// those choices.
pub fn minimize_run(
    spec: &SearchSpec<'_>,
    mut moves: Vec<Move>,
    still_reproduces: &dyn Fn(&SearchSpec<'_>, &[Move]) -> bool,
) -> Vec<Move> {
    let choices = moves
        .iter()
        .take_while(|mv| chooses_initial_value(spec.rules, mv))
        .count();
    let rest = moves.split_off(choices);

    let mut start = spec.start.clone();
    if replay_moves(spec.rules, &mut start, &moves, spec.drive).is_ok() {
        let spec = SearchSpec {
            start,
            ..spec.clone()
        };
        moves.extend(remove_redundant_moves(rest, &|fewer| {
            still_reproduces(&spec, fewer)
        }));
    }
    moves
}

/// Removes moves until no single one can be removed. As in delta debugging, it tries large chunks
/// first and halves their size.
fn remove_redundant_moves(
    mut moves: Vec<Move>,
    still_reproduces: &dyn Fn(&[Move]) -> bool,
) -> Vec<Move> {
    loop {
        let before = moves.len();
        let mut size = (moves.len() / 2).max(1);
        while size > 0 {
            let mut start = 0;
            while start < moves.len() {
                let mut fewer = moves.clone();
                fewer.drain(start..(start + size).min(moves.len()));
                // After a removal, the next chunk has moved to `start`.
                if still_reproduces(&fewer) {
                    moves = fewer;
                } else {
                    start += size;
                }
            }
            size /= 2;
        }

        // A move that was needed only by one that has been removed can go now, so try again.
        if moves.len() == before {
            return moves;
        }
    }
}

/// Whether a claim holds at the end of a run. `None` if the run cannot be replayed.
pub fn claim_holds_after(spec: &SearchSpec<'_>, claim: ClaimId, moves: &[Move]) -> Option<bool> {
    let mut world = spec.start.clone();
    for mv in moves {
        let before = world.clone();
        apply_move(spec.rules, &mut world, mv, spec.drive).ok()?;
        respects_channel_capacity(spec, &before, &world).then_some(())?;
    }

    let claim = &spec.rules.program.claims[claim];
    claims::condition_holds_in_world(spec.rules, &claim.condition, &world).ok()
}

/// Whether a run ends in this violation: with its last move or, for a runtime error, with a step
/// that can happen next.
pub fn reproduces_violation(spec: &SearchSpec<'_>, violation: &Violation, moves: &[Move]) -> bool {
    let mut world = spec.start.clone();
    // The initial state may show the violation by itself.
    let mut reproduces = moves.is_empty() && step_shows_violation(spec, violation, &world, &world);

    for (move_number, mv) in (1..).zip(moves) {
        let mut before = world.clone();
        let Ok(steps) = apply_move(spec.rules, &mut world, mv, spec.drive) else {
            return false;
        };
        if !respects_channel_capacity(spec, &before, &world) {
            return false;
        }

        // The last move may consist of several steps, and any of them may be the violation.
        for step in steps.into_iter().filter(|_| move_number == moves.len()) {
            let previous = before.clone();
            before
                .apply(spec.rules, step)
                .expect("it was taken a moment ago");
            reproduces |= step_shows_violation(spec, violation, &previous, &before);
        }
    }

    reproduces
        || (matches!(violation, Violation::Error(_)) && can_next_step_raise_error(spec, world))
}

/// Whether a step respects the capacity of channels. One that is overfull already must not grow.
pub fn respects_channel_capacity(spec: &SearchSpec<'_>, before: &World, after: &World) -> bool {
    let Some(capacity) = spec.within.per_channel else {
        return true;
    };

    let occupancy = |world: &World, channel: &Channel| {
        let on_channel = world
            .flying
            .iter()
            .filter(|envelope| envelope.channel(spec.rules) == *channel);
        // With duplicates, the search merges identical messages, so they count once.
        if spec.faults.duplicates {
            on_channel
                .map(|envelope| &envelope.message)
                .collect::<BTreeSet<_>>()
                .len()
        } else {
            on_channel.count()
        }
    };

    let mut channels = after
        .flying
        .iter()
        .map(|envelope| envelope.channel(spec.rules));
    channels.all(|channel| {
        occupancy(after, &channel) <= occupancy(before, &channel).max(usize::from(capacity))
    })
}

/// Whether a step that is possible in `start` causes a runtime error.
fn can_next_step_raise_error(spec: &SearchSpec<'_>, start: World) -> bool {
    let spec = SearchSpec {
        start,
        reduced: false,
        ..spec.clone()
    };
    let Ok(mut model) = Model::new(&spec) else {
        return true;
    };

    // Rules run only when a cache miss is resolved, so that is where an error shows.
    let mut edges = Vec::new();
    while let Err(miss) = model.collect_edges(&model.start, &mut edges) {
        if model.resolve_miss(miss).is_err() {
            return true;
        }
    }
    false
}

fn step_shows_violation(
    spec: &SearchSpec<'_>,
    violation: &Violation,
    before: &World,
    after: &World,
) -> bool {
    let rules = spec.rules;
    let holds = |claim: &Claim, before: &World| match claim.kind.evaluation_scope() {
        ClaimScope::Nothing | ClaimScope::States => {
            claims::condition_holds_in_world(rules, &claim.condition, after)
        }
        ClaimScope::Steps => claims::step_invariant_holds(rules, claim, before, after),
        // One step cannot refute a claim about the future.
        ClaimScope::Futures => Ok(true),
    };

    match violation {
        Violation::Error(_) => rules
            .program
            .claims
            .iter()
            .any(|any_claim| holds(any_claim, after).is_err()),
        Violation::Claim(claim) => holds(&rules.program.claims[*claim], before) == Ok(false),
    }
}
