//! Draws the tags below or beside a shape that name an actor's state: crashed, isolated, or a word
//! that has a mark, such as `leader`. The style sheet shows the one that applies.

use crate::geometry::{Point, Rect, Size, point};
use crate::layout::card::{ActorCard, FontMetrics};
use crate::layout::scale::SMALL;
use crate::parts::shape_parts::mark_of_actor;
use deck::measure;
use scene::Picture;
use scene::cast::Actor;
use scene::diagram::DiagramKind;
use scene::picture::colours::palette::Mark;
use scene::picture::traffic::Tally;
use svg::node::element::{Group, Text};

/// The height of a tag, in percent of its font size.
const HEIGHT_PERCENT: i32 = 104;
/// The distance from the centre of a shape to the top of its tag, in percent of its radius.
/// It clears the ring.
const OFFSET_PERCENT: i32 = 118;
/// The same in small pictures, which have no height to spare.
const TIGHT_OFFSET_PERCENT: i32 = 112;
/// The gap between the label of a tally and its boxes, in percent of its font size.
const TALLY_GAP_PERCENT: i32 = 15;

/// A state of an actor that a tag can name.
#[derive(Clone, Copy, PartialEq, Eq)]
enum TaggedState {
    Dead,
    Isolated,
    Marked(Mark),
}

/// A state with its name for readers.
struct StateTag<'a> {
    state: TaggedState,
    text: &'a str,
}

impl TaggedState {
    /// Returns its name in the attribute `data-for`.
    fn name(self) -> &'static str {
        match self {
            TaggedState::Dead => "dead",
            TaggedState::Isolated => "isolated",
            TaggedState::Marked(mark) => mark.name(),
        }
    }
}

/// Draws the tags of an actor. A picture that plays needs them all, even while they are hidden.
pub fn draw_tags(
    picture: &Picture,
    actor: Actor,
    card: &ActorCard,
    font: FontMetrics,
) -> Option<Group> {
    let current = current_state(picture, actor);
    let mut tags = list_tags(picture, actor.role);
    tags.retain(|tag| picture.plays() || Some(tag.state) == current);
    if tags.is_empty() || has_timelines(picture) {
        return None;
    }

    let mut group = Group::new()
        .set("class", "tags")
        .set("font-size", font.tag_font_size())
        .set("transform", tag_position(card).to_svg_translate());
    for tag in &tags {
        let mut text = Text::new(tag.text)
            .set("dy", ".35em")
            .set("class", "tag")
            .set("data-for", tag.state.name());
        if Some(tag.state) != current {
            text = text.set("display", "none");
        }
        group = group.add(text);
    }

    // Below a shape that stands free, an isolated leader has room for both words.
    let stands_free = !card.has_border && card.slots.is_empty() && card.tag_offset.y > 0;
    let find = |state| tags.iter().find(|tag| tag.state == state);
    if stands_free
        && picture.traffic().is_endless
        && find(TaggedState::Isolated).is_some()
        && let Some(leader) = find(TaggedState::Marked(Mark::Crown))
    {
        group = group.add(draw_second_line(leader));
    }
    Some(group)
}

/// Returns the text of the tag that an actor has in this picture, if any.
pub fn current_text(picture: &Picture, actor: Actor) -> Option<&str> {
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
pub fn reserved_width_percent(picture: &Picture, role: usize) -> i32 {
    let mut widest = 0;
    for tag in list_tags(picture, role) {
        widest = widest.max(measure::bold_text_width(tag.text, 100));
    }

    // In the reader's own run, a tally takes the place of a tag.
    for tally in &picture.traffic().tallies {
        if tally.role == role {
            widest = widest.max(tally_width_percent(tally));
        }
    }
    widest
}

/// Returns the size of a tag whose width is given in percent of its font size.
pub fn tag_size(width_percent: i32, font: FontMetrics) -> Size {
    Size::new(width_percent, HEIGHT_PERCENT).scaled(font.tag_font_size())
}

/// Returns the area of a tag, relative to the centre of its shape.
pub fn tag_rect(width_percent: i32, radius: i32, font: FontMetrics) -> Rect {
    let size = tag_size(width_percent, font);
    let offset = if font.value_size > SMALL.font.value_size {
        OFFSET_PERCENT
    } else {
        TIGHT_OFFSET_PERCENT
    };
    let top = radius * offset / 100;
    Rect::from_centre(point(0, top + size.height / 2), size)
}

/// Returns the centre of the tags of a card.
pub fn tag_position(card: &ActorCard) -> Point {
    card.badge + card.tag_offset
}

/// Draws a leader's word below "isolated". The style sheet shows the group while the actor is
/// isolated, and the text while it leads. No room is reserved, so stories with an end do without.
fn draw_second_line(leader: &StateTag<'_>) -> Group {
    let text = Text::new(leader.text)
        .set("dy", "1.35em")
        .set("class", "tag crown")
        .set("data-for", leader.state.name());
    Group::new()
        .set("data-for", TaggedState::Isolated.name())
        .set("display", "none")
        .add(text)
}

/// Returns the width of a tally, in percent of its font size. Each box is one font size wide.
fn tally_width_percent(tally: &Tally) -> i32 {
    measure::regular_text_width(&tally.label, 100) + TALLY_GAP_PERCENT + tally.needed * 100
}

/// Lists the tags that the actors of a role may get.
fn list_tags(picture: &Picture, role: usize) -> Vec<StateTag<'_>> {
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
fn has_timelines(picture: &Picture) -> bool {
    let kind = picture.diagram().map(|diagram| &*diagram.kind);
    picture.sequence_diagram().is_some() || matches!(kind, Some(DiagramKind::Bars(_)))
}

fn current_state(picture: &Picture, actor: Actor) -> Option<TaggedState> {
    if picture.is_dead(actor) {
        Some(TaggedState::Dead)
    } else if picture.is_isolated(actor) {
        Some(TaggedState::Isolated)
    } else {
        mark_of_actor(picture, actor).map(TaggedState::Marked)
    }
}
