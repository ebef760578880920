//! Turns search results into text.

use crate::checker::finding::Unit;
use crate::checker::result::SearchResult;
use crate::diagnostic::counted;
use crate::verify::session::Verdict;
use std::time::Duration;

/// Formats the result of a search: its size and duration, then what it reached and how runs end.
/// `elapsed` is `None` for a cached result.
pub fn verdict(verdict: &Verdict, took: Option<Duration>, is_new_subject: bool) -> String {
    let Verdict {
        subject,
        searched,
        facts,
        ..
    } = verdict;
    let header = if is_new_subject {
        format!("{subject}\n")
    } else {
        String::new()
    };

    let mut text = format!("{header}  {searched}\n    {}\n", seen(facts, took));
    if !facts.broken.is_empty() {
        text.push_str(&format!("    breaks: {}\n", facts.broken));
    }
    if !facts.goals.is_empty() {
        text.push_str(&format!("    reached: {}\n", facts.goals.join(", ")));
    }

    let unit = match facts.counted {
        Unit::States => "state",
        Unit::Walks => "walk",
        Unit::Runs => "run",
    };

    let end = |(name, count): (&String, &u64)| format!("{name} ({})", counted(*count, unit));
    let ends: Vec<String> = facts.outcomes.iter().map(end).collect();
    if !ends.is_empty() {
        text.push_str(&format!("    can end: {}\n", ends.join(", ")));
    }

    text
}

/// Formats the result of a search on one line.
pub fn verdict_in_short(verdict: &Verdict, took: Option<Duration>) -> String {
    let Verdict {
        subject,
        searched,
        facts,
        ..
    } = verdict;
    format!("{subject}: {searched}: {}\n", seen(facts, took))
}

fn seen(facts: &SearchResult, took: Option<Duration>) -> String {
    let took = took.map_or("kept".to_string(), |took| {
        format!("{:.1} s", took.as_secs_f64())
    });
    let (visited, depth) = (facts.states, facts.depth);
    let steps = |noun| counted(facts.transitions, noun);

    match (facts.counted, facts.complete) {
        (Unit::Walks, _) => {
            let (walks, most) = (counted(visited, "random walk"), counted(depth, "step"));
            format!("{walks} of up to {most}, {}, {took}", steps("step"))
        }
        (Unit::Runs, _) => {
            let (runs, most) = (counted(visited, "timed run"), counted(depth, "event"));
            format!("{runs} of up to {most}, {}, {took}", steps("event"))
        }
        (Unit::States, true) => {
            let states = counted(visited, "state");
            format!("{states}, {}, depth {depth}, {took}", steps("transition"))
        }
        (Unit::States, false) => format!(
            "{}, {}, {took}, incomplete: all states up to depth {depth}",
            counted(visited, "state"),
            steps("transition")
        ),
    }
}
