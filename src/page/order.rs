//! Turns the order of the slides into the two lists by which every page finds any other one.
//! `web/reader/deck.js` reads them.
//!
//! Each page has both lists. If they grew with the deck, all pages together would grow with its
//! square, so whatever is regular in them is left out.

use crate::deck::slides::Slide;

/// The least number of slides for which the short form is worth it.
const REGULAR_MIN: usize = 4;

/// How the lists are written.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Form {
    /// With steps between states, and with only a count for pages that are called by their states.
    Short,
    /// Without either, because the templates and scripts of a deck may not know them.
    Long,
}

/// The states of the slides in order, as ranges that may have a step: `0-3,7,4,10-90/10`.
pub fn states(slides: &[Slide], form: Form) -> String {
    let states: Vec<u32> = slides.iter().map(|slide| slide.state).collect();
    let mut ranges = Vec::new();

    let mut rest = states.as_slice();
    while let [first, more @ ..] = rest {
        let step = more.first().map_or(0, |next| next.saturating_sub(*first));
        let may_step = step == 1 || form == Form::Short;
        let steps = rest.windows(2);
        let count = 1 + steps
            .take_while(|two| may_step && two[0] + step == two[1])
            .count();

        let last = rest[count - 1];
        let (range, count) = match step {
            1 => (format!("{first}-{last}"), count),
            2.. if count >= REGULAR_MIN => (format!("{first}-{last}/{step}"), count),
            _ => (first.to_string(), 1),
        };
        ranges.push(range);
        rest = &rest[count..];
    }

    ranges.join(",")
}

/// The names of all pages without the ending, or nothing if all but the first are called by their
/// states. `+20` stands for twenty of those.
pub fn names(slides: &[Slide], form: Form) -> String {
    let has_no_name = |slide: &Slide| slide.former_page.is_none();
    if slides.iter().all(has_no_name) {
        return String::new();
    }

    let mut names = Vec::new();
    for alike in slides.chunk_by(|one, next| has_no_name(one) && has_no_name(next)) {
        if alike.len() >= REGULAR_MIN && form == Form::Short {
            names.push(format!("+{}", alike.len()));
        } else {
            let pages = alike.iter().map(|it| it.page.trim_end_matches(".html"));
            names.extend(pages.map(str::to_string));
        }
    }
    names.join(" ")
}
