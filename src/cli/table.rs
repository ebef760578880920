//! Turns search results into text.

use crate::checker::finding::Unit;
use crate::checker::result::SearchResult;
use crate::diagnostic::counted;
use crate::verify::session::Verdict;
use std::time::Duration;

/// Formats the result of a search: its size and duration, then what it reached and how runs end.
/// `elapsed` is `None` for a cached result.
pub fn verdict(verdict: &Verdict, elapsed: Option<Duration>, is_new_subject: bool) -> String {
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

    let mut text = format!("{header}  {searched}\n    {}\n", seen(facts, elapsed));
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
pub fn verdict_in_short(verdict: &Verdict, elapsed: Option<Duration>) -> String {
    let Verdict {
        subject,
        searched,
        facts,
        ..
    } = verdict;
    format!("{subject}: {searched}: {}\n", seen(facts, elapsed))
}

fn seen(result: &SearchResult, elapsed: Option<Duration>) -> String {
    let elapsed = elapsed.map_or("kept".to_string(), |elapsed| {
        format!("{:.1} s", elapsed.as_secs_f64())
    });
    let (visited, depth) = (result.states, result.depth);
    let steps = |noun| counted(result.transitions, noun);

    match (result.counted, result.complete) {
        (Unit::Walks, _) => {
            let (walks, longest) = (counted(visited, "random walk"), counted(depth, "step"));
            format!("{walks} of up to {longest}, {}, {elapsed}", steps("step"))
        }
        (Unit::Runs, _) => {
            let (runs, longest) = (counted(visited, "timed run"), counted(depth, "event"));
            format!("{runs} of up to {longest}, {}, {elapsed}", steps("event"))
        }
        (Unit::States, true) => {
            let states = counted(visited, "state");
            format!(
                "{states}, {}, depth {depth}, {elapsed}",
                steps("transition")
            )
        }
        (Unit::States, false) => format!(
            "{}, {}, {elapsed}, incomplete: all states up to depth {depth}",
            counted(visited, "state"),
            steps("transition")
        ),
    }
}
