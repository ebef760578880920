//! Draws the tags below or beside a shape that name an actor's state: crashed, isolated, or a word
//! that has a mark, such as `leader`. The style sheet shows the one that applies.

use crate::draw::geometry::{Point, Rect, Size, point};
use crate::draw::layout::card::{ActorCard, FontMetrics};
use crate::draw::parts::shape_parts::mark_of_actor;
use crate::measure;
use crate::scene::Picture;
use crate::scene::cast::Actor;
use crate::scene::diagram::DiagramKind;
use crate::scene::picture::traffic::Tally;
use svg::node::element::{Group, Text};

/// The height of a tag, in percent of its font size.
const HEIGHT: i32 = 104;

/// Lists the tags for the faults, each with its state and its text.
fn list_faults(picture: &Picture) -> [(&'static str, &str); 2] {
    [("dead", "crashed"), ("isolated", "isolated")]
        .map(|(state, key)| (state, picture.words.text(key)))
}

/// Lists the tags for the marks of a role whose words the picture does not show anyway.
fn list_marks(picture: &Picture, role: usize) -> impl Iterator<Item = (&'static str, &str)> {
    let marks = &picture.palette.marks;
    let named = marks.iter().filter(move |(word, mark)| {
        let is_only_word = marks.iter().filter(|(_, other)| other == mark).count() == 1;
        is_only_word && picture.hidden_words.contains(&(role, word.clone()))
    });
    named.map(|(word, mark)| (mark.name(), word.as_str()))
}

fn width_percent(text: &str) -> i32 {
    measure::bold_text_width(text, 100)
}

/// Returns the width of the widest tag that an actor of a role may get, in percent of its font
/// size.
pub fn reserved_width_percent(picture: &Picture, role: usize) -> i32 {
    let faults = list_faults(picture).into_iter();
    let faults = faults.filter(|_| picture.failing_roles.contains(&role));
    let tags = (faults.chain(list_marks(picture, role))).map(|(_, text)| width_percent(text));
    // In the reader's own run, a tally takes the place of a tag.
    let tallies = picture.traffic.tallies.iter();
    let tallies = tallies
        .filter(|it| it.role == role)
        .map(tally_width_percent);
    tags.chain(tallies).max().unwrap_or(0)
}

/// Returns the area of a tag, relative to the centre of its shape.
pub fn tag_rect(width_percent: i32, radius: i32, font: FontMetrics) -> Rect {
    let font_size = font.tag_font_size();
    let size = Size {
        width: width_percent * font_size / 100,
        height: HEIGHT * font_size / 100,
    };
    Rect::from_centre(point(0, radius * 106 / 100 + size.height / 2), size)
}

/// Returns the centre of the tags of a card.
pub fn tag_position(card: &ActorCard) -> Point {
    card.badge.plus(card.tag_offset)
}

/// Lists the tags that an actor may get, each with its state and its text.
fn list_tags(picture: &Picture, actor: Actor) -> impl Iterator<Item = (&'static str, &str)> {
    // Lines and bars show a crash where it happens.
    let diagram = picture.diagram.as_ref().map(|it| &*it.kind);
    let has_tags =
        picture.sequence_diagram.is_none() && !matches!(diagram, Some(DiagramKind::Bars(_)));
    let may_fail = picture.failing_roles.contains(&actor.role);
    let faults = list_faults(picture).into_iter().filter(move |_| may_fail);
    (faults.chain(list_marks(picture, actor.role))).filter(move |_| has_tags)
}

fn current_state(picture: &Picture, actor: Actor) -> &'static str {
    match mark_of_actor(picture, actor) {
        _ if picture.dead.contains(&actor) => "dead",
        _ if picture.isolated.contains(&actor) => "isolated",
        mark => mark.map_or("", |it| it.name()),
    }
}

/// Returns the text of the tag that an actor has in this picture, if any.
pub fn current_text(picture: &Picture, actor: Actor) -> Option<&str> {
    let current = current_state(picture, actor);
    list_tags(picture, actor).find_map(|(state, text)| (state == current).then_some(text))
}

/// Returns the width of a tally, in percent of its font size. Each box takes one of its letters.
pub fn tally_width_percent(tally: &Tally) -> i32 {
    measure::regular_text_width(&tally.label, 100) + 15 + tally.needed * 100
}

/// Draws the tags of an actor. A picture that plays needs them all, even while they are hidden.
pub fn draw_tags(
    picture: &Picture,
    actor: Actor,
    card: &ActorCard,
    font: FontMetrics,
) -> Option<Group> {
    let current = current_state(picture, actor);
    let tags = list_tags(picture, actor).filter(|it| picture.plays() || it.0 == current);

    let mut group = None;
    for (state, text) in tags {
        let mut tag = Text::new(text)
            .set("dy", ".35em")
            .set("class", "tag")
            .set("data-for", state);
        if state != current {
            tag = tag.set("display", "none");
        }
        group = Some(group.unwrap_or_else(Group::new).add(tag));
    }
    let group = group?.set("class", "tags");
    let group = group.set("font-size", font.tag_font_size());
    Some(group.set("transform", tag_position(card).to_svg_translate()))
}
