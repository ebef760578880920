//! Encodes the order of the slides as the two lists with which a page finds any other page.
//! `web/reader/deck.js` decodes them.
//!
//! Every page contains both lists. If they grew with the deck, the total size would be quadratic,
//! so regular runs are compressed.

use deck::slides::Slide;

/// The minimum number of slides in a run that is worth compressing.
const RUN_LENGTH_MIN: usize = 4;

/// Encodes the states of the slides in order, as ranges with an optional step: `0-3,7,4,10-90/10`.
pub(crate) fn encode_slide_states_as_ranges(slides: &[Slide]) -> String {
    let states: Vec<u32> = slides.iter().map(|slide| slide.state).collect();
    let mut ranges = Vec::new();

    let mut rest = states.as_slice();
    while let [first, more @ ..] = rest {
        // The first two states set the step. If the second is lower, it is 0, and the first stands
        // alone.
        let step = more.first().map_or(0, |next| next.saturating_sub(*first));
        let steps = rest.windows(2);
        let count = 1 + steps.take_while(|pair| pair[0] + step == pair[1]).count();

        let last = rest[count - 1];
        let (range, count) = match step {
            1 => (format!("{first}-{last}"), count),
            2.. if count >= RUN_LENGTH_MIN => (format!("{first}-{last}/{step}"), count),
            _ => (first.to_string(), 1),
        };
        ranges.push(range);
        rest = &rest[count..];
    }

    ranges.join(",")
}

/// Encodes the file names of all pages without the extension. `+20` stands for twenty pages named
/// after their states. Empty if all but the first are named that way.
pub(crate) fn encode_page_names(slides: &[Slide]) -> String {
    let has_no_name = |slide: &Slide| slide.former_page.is_none();
    if slides.iter().all(has_no_name) {
        return String::new();
    }

    let mut names = Vec::new();
    // A slide with a name of its own always forms a run of one.
    for run in slides.chunk_by(|previous, next| has_no_name(previous) && has_no_name(next)) {
        if run.len() >= RUN_LENGTH_MIN {
            names.push(format!("+{}", run.len()));
        } else {
            let pages = run.iter().map(|slide| slide.page.trim_end_matches(".html"));
            names.extend(pages.map(str::to_string));
        }
    }
    names.join(" ")
}
