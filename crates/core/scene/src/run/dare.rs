//! Turns the shortest run that solves a dare into the clicks that a reader would make.

use crate::play::Play;
use crate::play::link::MOVE_MS;
use crate::run::DareSolution;
use checker::result::SearchResult;
use simulation::fault::Fault;
use simulation::moves::{self, Move};
use simulation::timeline::{Click, ClickAction, Timeline, Until};
use simulation::world::{Envelope, Step};

/// Returns the result of the search for a shortest solution.
pub(super) fn solve_dare(play: &Play, run: Option<&[Move]>, result: &SearchResult) -> DareSolution {
    DareSolution {
        run: run.and_then(|moves| moves_to_clicks(play, moves)),
        states: result.states,
        complete: result.complete,
    }
}

/// Converts moves to the clicks with which a reader makes them. Returns `None` if one of them
/// cannot be clicked.
pub(super) fn moves_to_clicks(play: &Play, moves: &[Move]) -> Option<Vec<Click>> {
    let config = play.run_config(0);
    let mut timeline = Timeline::start(config).ok()?;
    let mut clicks = Vec::new();
    let mut time_ms = MOVE_MS;
    for next_move in moves {
        timeline.advance(config, Until::Time(time_ms)).ok()?;

        // Only the first step of a move is clicked; the others follow from it.
        let mut after = timeline.world.clone();
        let first = *moves::apply_move(play.rules(), &mut after, next_move, play.drive())
            .ok()?
            .first()?;

        let in_flight = |id| {
            timeline
                .world
                .flying
                .iter()
                .find(|envelope| envelope.id == id)
        };
        let action = match first {
            Step::Deliver(id) => {
                let Envelope { from, to, nth, .. } = in_flight(id)?;
                ClickAction::Deliver(*from, *to, *nth)
            }
            Step::MessageFault(Fault::Drop, id) => {
                let Envelope { from, to, nth, .. } = in_flight(id)?;
                ClickAction::MessageFault(Fault::Drop, *from, *to, *nth)
            }
            Step::ActorFault(fault @ (Fault::Kill | Fault::Restart), actor) => {
                ClickAction::ActorFault(fault, actor)
            }
            Step::Do(actor, choice) => {
                let options = timeline.click_options(config, actor).ok()?;
                let chosen = ClickAction::Do(actor, choice);
                let rule = &play.rules().role(actor).rules[choice.rule];
                // A search chooses every initial value, even one that the actor already has.
                if rule.register_chosen_at_start().is_some() && !options.contains(&chosen) {
                    continue;
                }
                // A reader who has nothing to choose simply clicks the actor.
                match options[..] {
                    [only] => only,
                    _ => chosen,
                }
            }
            _ => return None,
        };

        timeline.apply_click(config, action).ok()?;
        clicks.push(Click { time_ms, action });
        time_ms += MOVE_MS;
    }
    Some(clicks)
}
