//! Turns search results into text.

use checker::finding::Unit;
use checker::result::SearchResult;
use diagnostic::format_count_with_noun;
use std::time::Duration;
use verify::claims::ClaimVerdict;
use verify::session::Verdict;

/// Formats the result of a search: its size and duration, then what it reached and how runs end.
/// `elapsed` is `None` for a cached result.
pub fn format_verdict(
    verdict: &Verdict,
    elapsed: Option<Duration>,
    is_new_subject: bool,
) -> String {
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

    let mut text = format!(
        "{header}  {searched}\n    {}\n",
        format_search_statistics(facts, elapsed)
    );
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

    let end = |(name, count): (&String, &u64)| {
        format!("{name} ({})", format_count_with_noun(*count, unit))
    };
    let ends: Vec<String> = facts.outcomes.iter().map(end).collect();
    if !ends.is_empty() {
        text.push_str(&format!("    can end: {}\n", ends.join(", ")));
    }

    text
}

/// Formats the verdicts of claims, one on each line, below a heading for each protocol.
pub fn format_claim_verdicts(verdicts: &[ClaimVerdict]) -> String {
    let mut text = String::new();
    for group in verdicts.chunk_by(|one, next| one.protocol == next.protocol) {
        text += &format!("claims of {}\n", group[0].protocol);
        for verdict in group {
            text += &format!("  {verdict}\n");
        }
    }
    text
}

/// Formats the result of a search on one line.
pub fn format_verdict_line(verdict: &Verdict, elapsed: Option<Duration>) -> String {
    let Verdict {
        subject,
        searched,
        facts,
        ..
    } = verdict;
    format!(
        "{subject}: {searched}: {}\n",
        format_search_statistics(facts, elapsed)
    )
}

fn format_search_statistics(result: &SearchResult, elapsed: Option<Duration>) -> String {
    let elapsed = elapsed.map_or("kept".to_string(), |elapsed| {
        format!("{:.1} s", elapsed.as_secs_f64())
    });
    let (visited, depth) = (result.states, result.depth);
    let steps = |noun| format_count_with_noun(result.transitions, noun);

    match (result.counted, result.complete) {
        (Unit::Walks, _) => {
            let (walks, longest) = (
                format_count_with_noun(visited, "random walk"),
                format_count_with_noun(depth, "step"),
            );
            format!("{walks} of up to {longest}, {}, {elapsed}", steps("step"))
        }
        (Unit::Runs, _) => {
            let (runs, longest) = (
                format_count_with_noun(visited, "timed run"),
                format_count_with_noun(depth, "event"),
            );
            format!("{runs} of up to {longest}, {}, {elapsed}", steps("event"))
        }
        (Unit::States, true) => {
            let states = format_count_with_noun(visited, "state");
            format!(
                "{states}, {}, depth {depth}, {elapsed}",
                steps("transition")
            )
        }
        (Unit::States, false) => format!(
            "{}, {}, {elapsed}, incomplete: all states up to depth {depth}",
            format_count_with_noun(visited, "state"),
            steps("transition")
        ),
    }
}
