//! Reconstructs the run that leads to a visited state, and minimizes runs.
//!
//! The search stores states in which interchangeable actors are sorted, but a run is reported with
//! the names that actors had at the start. So the permutations that sorted the actors along the
//! path are composed, and each step is translated back to the original names.

use crate::explored::{Explored, StateId};
use crate::finding::Violation;
use crate::interchangeable::{permuted, permuted_message};
use crate::model::Model;
use crate::question::Question;
use protocol::claim::DecidedBy;
use protocol::evaluate::Channel;
use protocol::program::{Claim, ClaimId};
use protocol::value::ActorId;
use simulation::claims;
use simulation::moves::{Move, replay, steps};
use simulation::world::{Rules, World};
use std::collections::BTreeSet;

/// Returns the moves that lead to a state, with the names that actors had at the start.
pub fn moves_to(search: &Explored<'_>, state: StateId) -> Vec<Move> {
    way_to(search, state).0
}

/// Returns the moves that lead to a state, followed by one of its edges.
pub fn moves_past(search: &Explored<'_>, state: StateId, nth: usize) -> Vec<Move> {
    let (mut moves, names) = way_to(search, state);
    let mut edges = Vec::new();
    search
        .model
        .edges(search.row(state), &mut edges)
        .expect(EXPANDED);
    moves.push(renamed(search.model.named(edges[nth]), &names));
    moves
}

const EXPANDED: &str = "this state was expanded before, so all that it asks for is known";

/// Returns the moves that lead to a state, and the original name of each of its actors.
fn way_to(search: &Explored<'_>, state: StateId) -> (Vec<Move>, Vec<u8>) {
    let mut states = vec![state];
    let mut first = state;
    while search.parent(first) != first {
        first = search.parent(first);
        states.push(first);
    }

    let (permutation, begun) = &search.first[&first];
    let mut names = inverse(search.model.who(*permutation));
    let mut moves = begun.clone();

    for pair in states.windows(2).rev() {
        let (one, permutation) = step_to(search, pair[1], pair[0]);
        moves.push(renamed(one, &names));

        // The permutation moves each actor to a new position, and its original name goes with it.
        let mut next = vec![0; names.len()];
        for (nth, place) in search.model.who(permutation).iter().enumerate() {
            next[usize::from(*place)] = names[nth];
        }
        names = next;
    }
    (moves, names)
}

/// Finds the first step from one state to another. Returns it with the actor names of the former,
/// and the permutation that sorts the actors of the latter. Only parents are stored, so the step
/// has to be recomputed.
fn step_to(search: &Explored<'_>, from: StateId, to: StateId) -> (Move, usize) {
    let model = &search.model;
    let mut edges = Vec::new();
    model.edges(search.row(from), &mut edges).expect(EXPANDED);

    for edge in edges {
        let mut row = search.row(from).to_vec();
        let permutation = model
            .follow(&mut row, edge, &mut Default::default())
            .expect(EXPANDED);

        if row == search.row(to) {
            return (model.named(edge), permutation);
        }
    }
    unreachable!("a state was found by a step from its parent")
}

fn inverse(who: &[u8]) -> Vec<u8> {
    let mut inverse = vec![0; who.len()];
    (0u8..)
        .zip(who)
        .for_each(|(nth, place)| inverse[usize::from(*place)] = nth);
    inverse
}

/// Replaces the actors in a move by their original names.
fn renamed(mut one: Move, names: &[u8]) -> Move {
    let rename = |actor: &mut ActorId| *actor = ActorId(names[usize::from(actor.0)]);
    match &mut one {
        Move::Receive {
            from, to, message, ..
        }
        | Move::Lose {
            from, to, message, ..
        } => {
            rename(from);
            rename(to);
            *message = permuted_message(message, names);
        }

        Move::Act(actor, _, chosen) => {
            rename(actor);
            *chosen = chosen.take().map(|chosen| permuted(&chosen, names));
        }

        Move::Handle(actor)
        | Move::Crash(actor)
        | Move::Restart(actor)
        | Move::CrashAndRestart(actor) => rename(actor),
    }
    one
}

/// Whether a move chooses the initial value of a register.
fn begins(rules: Rules<'_>, one: &Move) -> bool {
    let Move::Act(actor, ran, _) = one else {
        return false;
    };
    ran.first()
        .and_then(|rule| rules.role(*actor).rules[usize::from(*rule)].begins())
        .is_some()
}

/// Removes every part of a run that is not needed for `still_reproduces` to hold. The choices of
/// initial values stay; the predicate gets the other moves, and a specification that starts after
/// those choices.
pub fn shortened(
    question: &Question<'_>,
    mut moves: Vec<Move>,
    ends: &dyn Fn(&Question<'_>, &[Move]) -> bool,
) -> Vec<Move> {
    let choices = moves
        .iter()
        .take_while(|one| begins(question.rules, one))
        .count();
    let rest = moves.split_off(choices);

    let mut start = question.start.clone();
    if replay(question.rules, &mut start, &moves, question.drive).is_ok() {
        let question = Question {
            start,
            ..question.clone()
        };
        moves.extend(without_needless(rest, &|fewer| ends(&question, fewer)));
    }
    moves
}

/// Removes moves until no single one can be removed. As in delta debugging, it tries large chunks
/// first and halves their size.
fn without_needless(mut moves: Vec<Move>, ends: &dyn Fn(&[Move]) -> bool) -> Vec<Move> {
    loop {
        let before = moves.len();
        let mut size = (moves.len() / 2).max(1);
        while size > 0 {
            let mut at = 0;
            while at < moves.len() {
                let mut fewer = moves.clone();
                fewer.drain(at..(at + size).min(moves.len()));
                if ends(&fewer) {
                    moves = fewer;
                } else {
                    at += size;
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
pub fn holds_after(question: &Question<'_>, claim: ClaimId, moves: &[Move]) -> Option<bool> {
    let mut world = question.start.clone();
    for one in moves {
        let before = world.clone();
        steps(question.rules, &mut world, one, question.drive).ok()?;
        has_room(question, &before, &world).then_some(())?;
    }

    let claim = &question.rules.program.claims[claim];
    claims::holds_in(question.rules, &claim.condition, &world).ok()
}

/// Whether a run ends in this violation: with its last move or, for a runtime error, with a step
/// that can happen next.
pub fn goes_wrong(question: &Question<'_>, wrong: &Violation, moves: &[Move]) -> bool {
    let mut world = question.start.clone();
    let mut does = moves.is_empty() && is_wrong(question, wrong, &world, &world);

    for (nth, one) in (1..).zip(moves) {
        let mut before = world.clone();
        let Ok(steps) = steps(question.rules, &mut world, one, question.drive) else {
            return false;
        };
        if !has_room(question, &before, &world) {
            return false;
        }

        // The last move may consist of several steps, and any of them may be the violation.
        for step in steps.into_iter().filter(|_| nth == moves.len()) {
            let previous = before.clone();
            before
                .apply(question.rules, step)
                .expect("it was taken a moment ago");
            does |= is_wrong(question, wrong, &previous, &before);
        }
    }

    does || (matches!(wrong, Violation::Error(_)) && asks_in_vain(question, world))
}

/// Whether a step respects the capacity of channels. One that is overfull already must not grow.
pub fn has_room(question: &Question<'_>, before: &World, after: &World) -> bool {
    let Some(most) = question.within.per_channel else {
        return true;
    };

    let held = |world: &World, channel: &Channel| {
        let on = world
            .flying
            .iter()
            .filter(|it| it.channel(question.rules) == *channel);
        // With duplicates, the search merges identical messages, so they count once.
        if question.faults.duplicates {
            on.map(|it| &it.message).collect::<BTreeSet<_>>().len()
        } else {
            on.count()
        }
    };

    let mut channels = after.flying.iter().map(|it| it.channel(question.rules));
    channels.all(|channel| held(after, &channel) <= held(before, &channel).max(usize::from(most)))
}

/// Whether a step that is possible in `start` causes a runtime error.
fn asks_in_vain(question: &Question<'_>, start: World) -> bool {
    let question = Question {
        start,
        reduced: false,
        ..question.clone()
    };
    let Ok(mut model) = Model::new(&question) else {
        return true;
    };

    let mut edges = Vec::new();
    while let Err(miss) = model.edges(&model.start, &mut edges) {
        if model.fill(miss).is_err() {
            return true;
        }
    }
    false
}

fn is_wrong(question: &Question<'_>, wrong: &Violation, before: &World, after: &World) -> bool {
    let rules = question.rules;
    let holds = |claim: &Claim, before: &World| match claim.kind.decided_by() {
        DecidedBy::Nothing | DecidedBy::States => claims::holds_in(rules, &claim.condition, after),
        DecidedBy::Steps => claims::keeps_in(rules, claim, before, after),
        DecidedBy::Futures => Ok(true),
    };

    match wrong {
        Violation::Error(_) => rules
            .program
            .claims
            .iter()
            .any(|it| holds(it, after).is_err()),
        Violation::Claim(claim) => holds(&rules.program.claims[*claim], before) == Ok(false),
    }
}
