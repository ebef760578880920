//! Draws the tabs that name an actor's state. The style sheet shows the one that applies.

use crate::layout::card::{ActorCard, FontMetrics};
use crate::layout::state_tag::{
    StateTag, TAB_HEIGHT, TaggedState, current_state, has_timelines, list_tags, tab_width_percent,
    tag_position,
};
use crate::number::{Percent, format_percent_as_em};
use scene::Picture;
use scene::cast::Actor;
use scene::picture::colours::palette::Mark;
use svg::node::element::{Group, Rectangle, Text};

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

/// Draws the tabs of an actor. A picture that plays needs them all, even while they are hidden.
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
    for tag in &tags {
        group = add_tab(group, tag, Percent::ZERO, Some(tag.state) == current);
    }

    // Below a shape that stands free, an isolated leader has room for both words. The style sheet
    // shows this group while the actor is isolated, and the tab in it while it leads. No room is
    // reserved, so stories with an end do without.
    let stands_free = !card.has_border && card.slots.is_empty() && card.tag_offset.y > 0;
    let find = |state| tags.iter().find(|tag| tag.state == state);
    if stands_free
        && picture.traffic().is_endless
        && find(TaggedState::Isolated).is_some()
        && let Some(leader) = find(TaggedState::Marked(Mark::Crown))
    {
        let second_line = Group::new()
            .set("class", "second-tab")
            .set("data-for", TaggedState::Isolated.name())
            .set("display", "none");
        group = group.add(add_tab(second_line, leader, TAB_HEIGHT, true));
    }
    Some(group)
}

/// Adds a tab whose middle is `y` below the origin. Its lengths are in percent of the font size,
/// because each layout of a picture has its own.
fn add_tab(group: Group, tag: &StateTag<'_>, y: Percent, is_shown: bool) -> Group {
    let width = tab_width_percent(tag.text);
    let class = match tag.state {
        TaggedState::Dead => "tab wrong",
        _ => "tab",
    };
    let mut tab = Rectangle::new()
        .set("class", class)
        .set("data-for", tag.state.name())
        .set("x", format_percent_as_em(-width / 2))
        .set("y", format_percent_as_em(y - TAB_HEIGHT / 2))
        .set("width", format_percent_as_em(width))
        .set("height", format_percent_as_em(TAB_HEIGHT))
        .set("rx", format_percent_as_em(TAB_HEIGHT / 2));
    let mut text = Text::new(tag.text)
        .set("dy", format_percent_as_em(y + Percent(35)))
        .set("class", "tag")
        .set("data-for", tag.state.name());
    if !is_shown {
        tab = tab.set("display", "none");
        text = text.set("display", "none");
    }
    group.add(tab).add(text)
}
