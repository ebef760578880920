//! Turns the moves of a student into their outcome, and trusts nothing about them.

use crate::play::Play;
use crate::play::link::is_click_allowed_for_reader;
use crate::play::verdict::find_first_violation_or_goal;
use simulation::timeline::{Click, ClickAction, Timeline};

/// What the moves of a run have come to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The goal is reached after this many of them.
    Reached(usize),
    /// All are possible, but the goal is not reached.
    NotReached,
    /// The page does not offer the move with this index.
    Impossible(usize),
}

/// Makes the moves in a version of a task, up to the first that reaches its goal.
pub fn replay(play: &Play, moves: &[ClickAction]) -> Outcome {
    let Ok(mut run) = Timeline::start(play.run_config(0)) else {
        return Outcome::Impossible(0);
    };

    // The number of events after each move.
    let mut ends = Vec::new();
    for action in moves {
        if !is_offered(play, &run, *action) {
            break;
        }
        let result = run.apply_click(play.run_config(0), *action);
        if result == Ok(false) {
            break;
        }
        ends.push(run.events.len());
        // The page offers a move that ends in an error of the protocol, but none after it.
        if result.is_err() {
            break;
        }
    }

    match find_first_violation_or_goal(play, &run.events) {
        Some(verdict) => {
            Outcome::Reached(1 + ends.partition_point(|end| *end <= verdict.event_index))
        }
        None if ends.len() < moves.len() => Outcome::Impossible(ends.len()),
        None => Outcome::NotReached,
    }
}

/// Whether the page lets a student make this move at this point of a run.
fn is_offered(play: &Play, run: &Timeline, action: ClickAction) -> bool {
    if !is_click_allowed_for_reader(play, &Click { time_ms: 0, action }) {
        return false;
    }
    let ClickAction::Do(actor, _) = action else {
        return true;
    };
    let menu = run.click_options(play.run_config(0), actor);
    menu.is_ok_and(|options| options.contains(&action))
}
