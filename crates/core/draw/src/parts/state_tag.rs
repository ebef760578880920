//! Draws the tags that name an actor's state. The style sheet shows the one that applies.

use crate::layout::card::{ActorCard, FontMetrics};
use crate::layout::state_tag::{
    StateTag, TaggedState, current_state, has_timelines, list_tags, tag_position,
};
use scene::Picture;
use scene::cast::Actor;
use scene::picture::colours::palette::Mark;
use svg::node::element::{Group, Text};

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
pub(crate) fn draw_tags(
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
    if card.is_tag_left_aligned {
        group = group.set("text-anchor", "start");
    }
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
