//! Turns a trace from another model checker into a deck that narrates it.
//!
//! TLC, Apalache and Quint print a counterexample as a list of states, which is hard to follow. It
//! does not say who the actors are or which variable is the network, so we have to guess. Take two
//! consecutive states of a model in which servers sell a seat:
//!
//! ```text
//! /\ owner = (s1 :> NoBody @@ s2 :> NoBody)
//! /\ messages = {}
//!
//! /\ owner = (s1 :> "Ada" @@ s2 :> NoBody)
//! /\ messages = {[type |-> "sold", from |-> s1, to |-> s2]}
//! ```
//!
//! [`read`] locates the states in the tool's output. [`guess`] takes `s1` and `s2` for the actors,
//! because `owner` is a function over them, and `messages` for the network. [`snapshot`] extracts
//! both from each state, and [`narrate`] puts the difference into words: the owner at `s1` has
//! changed, and a message to `s2` is in flight. [`deck`] writes a slide and a scene for each state.
//!
//! The result is always the files of an ordinary deck, so the later stages know nothing of traces.
//! What the author writes in `trace.toml` ([`settings`]) takes precedence over our guesses. Start
//! with [`generate_deck`], and see `docs/traces.md` for the whole example.

mod apalache;
mod cleanup;
pub mod deck;
pub mod draft;
pub mod guess;
mod itf;
mod json;
pub mod message;
pub mod names;
pub mod narrate;
mod parse;
pub mod plan;
mod quint;
pub mod raw;
pub mod read;
mod records;
pub mod settings;
pub mod snapshot;
mod svg_text;
mod tlc;
pub mod value;

use crate::deck::DeckGenerator;
use crate::plan::DisplayPlan;
use crate::raw::{RawTrace, State};
use crate::settings::TraceSettings;
use diagnostic::{Diagnostics, has_errors};
use std::collections::BTreeMap;

/// The maximum number of slides for steps. Of a longer trace, the deck shows the first state and
/// the last ones, because that is where it goes wrong.
const SLIDES_MAX: usize = 30;
/// The maximum number of states that are parsed. It exceeds [`SLIDES_MAX`] because states that look
/// alike share a slide.
const STATES_MAX: usize = 120;

/// A generated deck, and the guesses that it is based on.
pub struct GeneratedDeck {
    /// The files of the folder `content`.
    pub files: BTreeMap<String, Vec<u8>>,
    /// The number of states in the trace, and the number that the deck shows.
    pub state_counts: (usize, usize),
    /// The parts of the trace that the deck shows, and their names.
    pub plan: DisplayPlan,
}

/// Generates a deck from a trace. `name` names the trace where nothing better is known. Adds errors
/// to `diagnostics`; returns `None` if there is one.
pub fn generate_deck(
    trace: &RawTrace,
    settings: &TraceSettings,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Option<GeneratedDeck> {
    diagnostics.extend(trace.diagnostics.iter().cloned());
    let states = parse_states_to_show(trace, settings.from, diagnostics)?;
    let plan = plan::build_display_plan(settings, &states, diagnostics);
    if has_errors(diagnostics) {
        return None;
    }

    let mut snapshots = snapshot::build_snapshots(&plan, &states);
    if snapshots.len() > SLIDES_MAX && settings.from.is_none() {
        snapshots.drain(1..=snapshots.len() - SLIDES_MAX);
    }
    snapshots.truncate(SLIDES_MAX);
    let last_number = trace.states[trace.states.len() - 1].number;

    // If the deck stops before the last state, it shows nothing wrong, and must not claim
    // otherwise.
    let shows_end = snapshots
        .last()
        .is_some_and(|final_snapshot| final_snapshot.state_numbers.1 == last_number);
    let (end, verdict) = if shows_end {
        (trace.end, &trace.verdict)
    } else {
        (raw::TraceEnd::Open, &raw::TraceVerdict::NoViolation)
    };

    let generator = DeckGenerator {
        settings,
        plan: &plan,
        snapshots: &snapshots,
        last_state_number: last_number,
        end,
        verdict,
        name,
    };
    let n_shown = snapshots
        .iter()
        .map(|moment| moment.state_numbers.1 - moment.state_numbers.0 + 1)
        .sum();
    Some(GeneratedDeck {
        files: generator.generate_files(),
        state_counts: (trace.states.len(), n_shown),
        plan,
    })
}

/// Parses the states that the deck may show: those from the number `from` on, or else the first one
/// and the last ones.
fn parse_states_to_show(
    trace: &RawTrace,
    from: Option<usize>,
    diagnostics: &mut Diagnostics,
) -> Option<Vec<State>> {
    let n_states = trace.states.len();
    let first = if let Some(from) = from {
        trace
            .states
            .iter()
            .position(|state| state.number >= from)
            .unwrap_or(0)
    } else {
        // One of the slots is taken by the initial state.
        (n_states + 1).saturating_sub(STATES_MAX)
    };
    let initial = (from.is_none() && first > 0).then_some(0);

    let mut states: Vec<State> = Vec::new();

    for index in initial
        .into_iter()
        .chain((first..n_states).take(STATES_MAX))
    {
        // Values can be shared only with the direct predecessor, so not across the gap.
        let previous = states.last().filter(|_| index > 0 && index != first);
        match trace.parse_state(index, previous) {
            Ok(state) => states.push(state),
            Err(error) => {
                diagnostics.push(*error);
                return None;
            }
        }
    }

    Some(states)
}
