//! Chooses and measures the tags that name an actor's state: crashed, isolated, or a word that has
//! a mark, such as `leader`. Each is drawn as a tab on the upper edge of its card, or below a shape
//! without one. A layout has room for the widest tag that an actor may ever get.

use crate::geometry::{Point, Rect, RelativeSize, Size};
use crate::layout::card::{ActorCard, FontMetrics};
use crate::number::Percent;
use scene::Picture;
use scene::cast::{Actor, RoleIndex};
use scene::diagram::DiagramKind;
use scene::picture::colours::palette::Mark;
use scene::picture::traffic::Tally;

/// The height of a tab, and its padding at both sides together, in percent of its font size.
pub(crate) const TAB_HEIGHT: Percent = Percent(120);
const TAB_PADDING: Percent = Percent(90);
/// The gap between the label of a tally and its dots, in percent of its font size.
const TALLY_GAP_PERCENT: Percent = Percent(15);

/// A state of an actor that a tag can name.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum TaggedState {
    Dead,
    Isolated,
    Marked(Mark),
}

/// A state with its name for readers.
pub(crate) struct StateTag<'a> {
    pub state: TaggedState,
    pub text: &'a str,
}

/// Returns the text of the tag that an actor has in this picture, if any.
pub(crate) fn current_text(picture: &Picture, actor: Actor) -> Option<&str> {
    if has_timelines(picture) {
        return None;
    }
    let current = current_state(picture, actor)?;
    let tags = list_tags(picture, actor.role);
    let tag = tags.iter().find(|tag| tag.state == current)?;
    Some(tag.text)
}

/// Returns the width of the widest tag that an actor of a role may get, in percent of its font
/// size.
pub(crate) fn reserved_width_percent(picture: &Picture, role: RoleIndex) -> Percent {
    let mut widest = Percent::ZERO;
    for tag in list_tags(picture, role) {
        widest = widest.max(tab_width_percent(tag.text));
    }

    // In the reader's own run, a tally takes the place of a tag.
    for tally in &picture.traffic().tallies {
        if tally.role == role {
            widest = widest.max(tally_width_percent(tally));
        }
    }
    widest
}

/// Whether the actors of a role show a tally in the reader's own run.
pub(crate) fn has_tally(picture: &Picture, role: RoleIndex) -> bool {
    let tallies = &picture.traffic().tallies;
    tallies.iter().any(|tally| tally.role == role)
}

/// Returns whether the actors of a role may have a tag while they get messages.
pub(crate) fn has_tags_while_working(picture: &Picture, role: RoleIndex) -> bool {
    let is_mark = |tag: &StateTag<'_>| matches!(tag.state, TaggedState::Marked(_));
    has_tally(picture, role) || list_tags(picture, role).iter().any(is_mark)
}

/// Returns the width of the tab with a text, in percent of its font size.
pub(crate) fn tab_width_percent(text: &str) -> Percent {
    Percent::bold_width(text) + TAB_PADDING
}

/// Returns the size of a tag whose width is given in percent of its font size.
pub(crate) fn tag_size(width_percent: Percent, font: FontMetrics) -> Size {
    if width_percent == Percent::ZERO {
        return Size::ZERO;
    }
    RelativeSize::new(width_percent, TAB_HEIGHT).at(font.tag_font_size())
}

/// Returns the area of a tag on a card. Its width is given in percent of its font size.
pub(crate) fn tag_rect(card: &ActorCard, width_percent: Percent, font: FontMetrics) -> Rect {
    Rect::from_centre(tag_position(card), tag_size(width_percent, font))
}

/// Returns the middle of the tags of a card.
pub(crate) fn tag_position(card: &ActorCard) -> Point {
    card.badge + card.tag_offset
}

/// Returns the width of a tally, in percent of its font size. Each dot is one font size wide.
fn tally_width_percent(tally: &Tally) -> Percent {
    let dots = tally.needed * Percent::FULL;
    Percent::regular_width(&tally.label) + TALLY_GAP_PERCENT + dots + TAB_PADDING
}

/// Lists the tags that the actors of a role may get.
pub(crate) fn list_tags(picture: &Picture, role: RoleIndex) -> Vec<StateTag<'_>> {
    let mut tags = Vec::new();
    if picture.may_fail(role) {
        tags.push(StateTag {
            state: TaggedState::Dead,
            text: picture.words().text("crashed"),
        });
        tags.push(StateTag {
            state: TaggedState::Isolated,
            text: picture.words().text("isolated"),
        });
    }

    // A mark gets a tag if it stands for one word, which the picture does not show anyway.
    let marks = &picture.palette().marks;
    for (word, mark) in marks {
        let is_only_word = marks.iter().filter(|(_, other)| other == mark).count() == 1;
        if is_only_word && picture.hides_word(role, word) {
            tags.push(StateTag {
                state: TaggedState::Marked(*mark),
                text: word,
            });
        }
    }
    tags
}

/// Sequence diagrams and bars need no tags: they show a crash where it happens.
pub(crate) fn has_timelines(picture: &Picture) -> bool {
    let kind = picture.diagram().map(|diagram| &*diagram.kind);
    picture.sequence_diagram().is_some() || matches!(kind, Some(DiagramKind::Bars(_)))
}

/// Returns the state that gets a tag. A fault matters more than a mark.
pub(crate) fn current_state(picture: &Picture, actor: Actor) -> Option<TaggedState> {
    if picture.is_dead(actor) {
        Some(TaggedState::Dead)
    } else if picture.is_isolated(actor) {
        Some(TaggedState::Isolated)
    } else {
        mark_of_actor(picture, actor).map(TaggedState::Marked)
    }
}

/// Returns the mark that an actor has in this picture.
pub(crate) fn mark_of_actor(picture: &Picture, actor: Actor) -> Option<Mark> {
    picture.palette().mark_of(picture.registers(actor))
}
