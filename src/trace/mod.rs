//! Turns a trace from another tool into a deck that narrates it.
//!
//! TLC, Apalache and Quint write a counterexample as a list of states. [`read`] locates the states,
//! [`guess`] and [`settings`] decide what matters in them, [`snapshot`] extracts that, [`narrate`]
//! puts the differences into words, and [`deck`] writes slides and scenes.

mod apalache;
pub mod deck;
pub mod draft;
mod drawing;
pub mod guess;
mod itf;
mod json;
pub mod message;
pub mod moment;
pub mod names;
mod parse;
mod passed_on;
pub mod plan;
mod quint;
pub mod read;
mod records;
pub mod say;
pub mod settings;
mod tlc;
pub mod value;
pub mod written;

use crate::diagnostic::{Diagnostics, any_mistake};
use crate::trace::deck::Story;
use crate::trace::plan::Plan;
use crate::trace::settings::Settings;
use crate::trace::written::{State, Written};
use std::collections::BTreeMap;

/// The maximum number of slides for steps. Of a longer trace, the deck shows the first state and
/// the last ones, because that is where it goes wrong.
const SLIDES_MAX: usize = 30;
/// The maximum number of states that are parsed. It exceeds [`SLIDES_MAX`] because states that look
/// alike share a slide.
const STATES_MAX: usize = 120;

/// A generated deck, and the guesses that it is based on.
pub struct Deck {
    /// The files of the folder `content`.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The number of states in the trace, and the number that the deck shows.
    pub states: (usize, usize),
    /// What the deck shows, and how.
    pub plan: Plan,
}

/// Generates a deck from a trace. `name` names the trace where nothing better is known. Adds errors
/// to `diagnostics`; returns `None` if there is one.
pub fn deck(
    written: &Written,
    settings: &Settings,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Deck> {
    diagnostics.extend(written.advice.iter().cloned());
    let states = told(written, settings.from, diagnostics)?;
    let plan = plan::plan(settings, &states, diagnostics);
    if any_mistake(diagnostics) {
        return None;
    }

    let mut moments = moment::moments(&plan, &states);
    if moments.len() > SLIDES_MAX && settings.from.is_none() {
        moments.drain(1..=moments.len() - SLIDES_MAX);
    }
    moments.truncate(SLIDES_MAX);
    let last = written.states[written.states.len() - 1].number;

    // If the deck stops before the last state, it shows nothing wrong, and must not claim
    // otherwise.
    let is_whole = moments.last().is_some_and(|it| it.numbers.1 == last);
    let (end, verdict) = if is_whole {
        (written.end, &written.verdict)
    } else {
        (written::End::Open, &written::Verdict::Fine)
    };

    let story = Story {
        settings,
        plan: &plan,
        moments: &moments,
        last,
        end,
        verdict,
        name,
    };
    let n_told = moments
        .iter()
        .map(|moment| moment.numbers.1 - moment.numbers.0 + 1)
        .sum();
    Some(Deck {
        files: story.files(),
        states: (written.states.len(), n_told),
        plan,
    })
}

/// Parses the states that the deck may show: those from the number `from` on, or else the first one
/// and the last ones.
fn told(
    written: &Written,
    from: Option<usize>,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<State>> {
    let all = written.states.len();
    let first = if let Some(from) = from {
        written
            .states
            .iter()
            .position(|state| state.number >= from)
            .unwrap_or(0)
    } else {
        // One of the slots is taken by the initial state.
        (all + 1).saturating_sub(STATES_MAX)
    };
    let begins = (from.is_none() && first > 0).then_some(0);

    let mut states: Vec<State> = Vec::new();

    for nth in begins.into_iter().chain((first..all).take(STATES_MAX)) {
        // Values can be shared only with the direct predecessor, so not across the gap.
        let before = states.last().filter(|_| nth > 0 && nth != first);
        match written.state(nth, before) {
            Ok(state) => states.push(state),
            Err(mistake) => {
                diagnostics.push(*mistake);
                return None;
            }
        }
    }

    Some(states)
}
