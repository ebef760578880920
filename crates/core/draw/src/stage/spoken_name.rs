//! Turns a pose into the name that screen readers give its actor.
//!
//! Users of voice control say what they see, so the name begins with the visible text, without a
//! break. What that leaves unsaid follows in parentheses. In a table, whose cards have no labels,
//! that is `A2, 1, add 10 (acceptor, promised 1, voted for add 10)`.
//! `web/player/draw/figure.js` builds the same names where a page simulates.

use crate::layout::Layout;
use crate::layout::state_tag::{current_state, list_tags};
use crate::parts::badge::initial_of;
use crate::parts::figure::draw_register_value;
use crate::stage::poses::{Pose, list_texts};
use scene::picture::describe::role_display_name;

/// One fact about an actor. Either text may be empty.
#[derive(Default)]
struct Clause {
    /// What its card shows.
    visible: String,
    /// The whole fact in words.
    spoken: String,
}

/// Returns the name of an actor. Its `layout` decides which labels are visible. Their words are the
/// same in all layouts, because the figure is `drawn` only once.
pub(super) fn spoken_name(pose: &Pose, drawn: &Layout, layout: &Layout) -> String {
    let Pose { picture, actor, .. } = pose;
    let mut clauses = vec![
        Clause {
            visible: initial_of(picture, *actor, drawn.card(*actor)).text,
            spoken: role_display_name(picture, picture.cast().role_name(*actor), 1).to_string(),
        },
        describe_state(pose, layout),
    ];

    for index in 0..picture.registers(*actor).len() {
        let mut clause = describe_register(pose, index, drawn, layout);
        let mut blamed = pose.highlights.blamed.iter().flatten();
        if blamed.any(|blamed| *blamed == index) {
            clause.spoken = join(" ", [&clause.spoken, picture.words().text("breaks_claim")]);
        }
        clauses.push(clause);
    }

    let visible = join(", ", clauses.iter().map(|clause| &*clause.visible));
    clauses.retain(|clause| clause.spoken != clause.visible);
    let unsaid = join(", ", clauses.iter().map(|clause| &*clause.spoken));
    if unsaid.is_empty() {
        return visible;
    }
    format!("{visible} ({unsaid})")
}

/// Describes the tag of an actor, or the fault that it shows without one.
fn describe_state(Pose { picture, actor, .. }: &Pose, layout: &Layout) -> Clause {
    let state = current_state(picture, *actor);
    let tags = list_tags(picture, actor.role);
    let tag = tags.iter().find(|tag| Some(tag.state) == state);
    let tag = tag.filter(|_| layout.card(*actor).is_shape);

    let spoken = if picture.is_dead(*actor) {
        picture.words().text("crashed")
    } else if picture.is_isolated(*actor) {
        picture.words().text("isolated")
    } else {
        ""
    };
    Clause {
        visible: tag.map_or("", |tag| tag.text).to_string(),
        spoken: spoken.to_string(),
    }
}

/// Describes a register if it can be seen, be it as a text, a colour or a mark.
fn describe_register(pose: &Pose, index: usize, drawn: &Layout, layout: &Layout) -> Clause {
    let Pose { picture, actor, .. } = pose;
    let register = &picture.registers(*actor)[index];
    let mut visible = picture.visible_registers(*actor);
    let Some(slot) = visible.position(|(other, _)| other == index) else {
        let palette = picture.palette();
        let source = palette.sources.get(&actor.role);
        let is_seen = if register.is_hidden {
            source.is_some_and(|source| source.index == index)
                || palette.mark_of_text(&register.value).is_some()
        } else {
            // It is a check mark, which appears with the first value.
            register.value != "none"
        };
        let spoken = is_seen.then(|| join(" ", [&*register.name, &register.value]));
        return Clause {
            spoken: spoken.unwrap_or_default(),
            ..Clause::default()
        };
    };

    // Dots, dashes and shortened lists say less than the words.
    let card = drawn.card(*actor);
    let value = draw_register_value(picture, *actor, slot, index, card, drawn.font());
    let mut written = list_texts(&value);
    written.retain(|text| text != "–");
    let words = register.placeholder().unwrap_or(register.value.clone());

    let has_label = layout.card(*actor).slots[slot].name.is_some();
    let label = if has_label { &*register.name } else { "" };
    Clause {
        visible: join(" ", [label, &written.join(", ")]),
        spoken: join(" ", [&*register.name, &words]),
    }
}

/// Joins those texts that are not empty.
fn join<'a>(separator: &str, texts: impl IntoIterator<Item = &'a str>) -> String {
    Vec::from_iter(texts.into_iter().filter(|text| !text.is_empty())).join(separator)
}
