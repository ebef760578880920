//! Turns a pose into the name that screen readers give its actor.
//!
//! Users of voice control say what they see, so the name must contain the visible text without a
//! break. Words that come in between are in parentheses. Voice control skips these, and screen
//! readers speak them like any others: `A2 (acceptor, promised) 1, (voted for) add 10`.
//! `web/player/draw/figure.js` builds the same names where a page simulates.

use crate::layout::Layout;
use crate::layout::state_tag::{current_state, list_tags};
use crate::parts::badge::initial_of;
use crate::parts::figure::draw_register_value;
use crate::stage::poses::{Pose, list_texts};
use scene::picture::describe::role_display_name;

/// A few words of a name.
struct Phrase {
    text: String,
    /// Whether the picture shows the same words.
    is_visible: bool,
}

/// Phrases that belong together. A comma separates them from the next.
type Clause = Vec<Phrase>;

/// Returns the name of an actor. Its `layout` decides which labels are visible. Their words are the
/// same in all layouts, because the figure is `drawn` only once.
pub(super) fn spoken_name(pose: &Pose, drawn: &Layout, layout: &Layout) -> String {
    let Pose { picture, actor, .. } = pose;
    let words = picture.words();
    let initial = initial_of(picture, *actor, drawn.card(*actor)).text;
    let role = role_display_name(picture, picture.cast().role_name(*actor), 1);
    let mut clauses = vec![vec![phrase(&initial, true), phrase(&role, false)]];

    let state = current_state(picture, *actor);
    let tags = list_tags(picture, actor.role);
    let tag = tags.iter().find(|tag| Some(tag.state) == state);
    let tag = tag.filter(|_| layout.card(*actor).is_shape);
    if picture.is_dead(*actor) {
        clauses[0].push(phrase(words.text("crashed"), tag.is_some()));
    } else if let Some(tag) = tag {
        clauses.push(vec![phrase(tag.text, true)]);
    } else if picture.is_isolated(*actor) {
        clauses.push(vec![phrase(words.text("isolated"), false)]);
    }

    for index in 0..picture.registers(*actor).len() {
        let mut clause = describe_register(pose, index, drawn, layout);
        if pose
            .highlights
            .blamed
            .iter()
            .flatten()
            .any(|blamed| *blamed == index)
        {
            clause.push(phrase(words.text("breaks_claim"), false));
        }
        clauses.push(clause);
    }
    join_clauses(&clauses)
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
        let text = format!("{} {}", register.name, register.value);
        return Vec::from_iter(is_seen.then(|| phrase(&text, false)));
    };

    // Dots, dashes and shortened lists say less than the words.
    let card = drawn.card(*actor);
    let value = draw_register_value(picture, *actor, slot, index, card, drawn.font());
    let mut written = list_texts(&value);
    written.retain(|text| text != "–");
    let words = register.placeholder().unwrap_or(register.value.clone());
    let is_written = written.join(", ") == words;

    let mut clause = vec![
        phrase(
            &register.name,
            layout.card(*actor).slots[slot].name.is_some(),
        ),
        phrase(&words, is_written),
    ];
    if !is_written {
        clause.push(phrase(&written.join(" "), true));
    }
    clause
}

fn phrase(text: &str, is_visible: bool) -> Phrase {
    Phrase {
        text: text.to_string(),
        is_visible,
    }
}

/// Joins clauses, and puts parentheses around whatever interrupts the visible text.
fn join_clauses(clauses: &[Clause]) -> String {
    let mut phrases = Vec::new();
    for clause in clauses {
        let spoken = clause.iter().filter(|phrase| !phrase.text.is_empty());
        for (position, phrase) in spoken.enumerate() {
            phrases.push((if position == 0 { ", " } else { " " }, phrase));
        }
    }
    let last_visible = phrases.iter().rposition(|(_, phrase)| phrase.is_visible);

    let mut name = String::new();
    let mut is_in_parentheses = false;
    for (position, (separator, phrase)) in phrases.into_iter().enumerate() {
        let is_aside = !phrase.is_visible && Some(position) < last_visible;
        if is_in_parentheses && !is_aside {
            name.push(')');
        }
        if position > 0 {
            name.push_str(separator);
        }
        if is_aside && !is_in_parentheses {
            name.push('(');
        }
        name.push_str(&phrase.text);
        is_in_parentheses = is_aside;
    }
    name
}
