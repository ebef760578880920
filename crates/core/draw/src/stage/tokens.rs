//! Paints the messages that a replayer moves: a token for each, an arrow for those that the
//! sentence is about, and labels where they have room.
//!
//! The script only knows how far each message has come. So we decide here, for all messages that
//! are visible together, which get a label. As in [`crate::animation`], a label reserves the area
//! that it sweeps, and one that would enter a reserved area is left out. Of a broadcast, one copy
//! is labelled:
//!
//! ```text
//!            .---[ add 10 ]--->  replica 1
//! client 1  -+------>----------  replica 2
//!            '----------->-----  replica 3
//! ```

use crate::frame::slots::{LabelSlot, SlotFinder};
use crate::geometry::connection::smooth;
use crate::geometry::polyline::{self, Polyline, point_at};
use crate::geometry::{Point, Rect, point};
use crate::number::{Percent, count_to_i32};
use crate::parts::drawing::Drawing;
use crate::parts::messages::{Pill, TokenForm, draw_token_body, draw_trail, with_style};
use crate::stage::for_player::Parts;
use scene::appearance::flight::{Flight, FlightStatus};
use scene::cast::Actor;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use svg::node::element::Group;
use ts_rs::TS;

/// The most different messages that all get labels. The copies of a broadcast count as one.
const LABELS_MAX: usize = 3;
/// The distance of a token from the ends of its wire, and from one that waits ahead of it, in
/// percent of the font size.
const END_GAP_PERCENT: Percent = Percent(50);
const PITCH_PERCENT: Percent = Percent(90);
/// The most that the first of these takes of a short wire, in percent.
const END_GAP_OF_WIRE_MAX: i32 = 20;
/// The distance between the envelopes on one actor, in the same unit, and the most that fan out.
const PILE_PITCH_PERCENT: Percent = Percent(30);
const PILE_MAX: i32 = 3;
/// The smallest size of a label that is still worth showing.
const LABEL_SCALE_MIN: Percent = Percent(80);
/// The part of its wire after which a message is held, dropped or stopped by a wall, in percent.
const HALFWAY: i32 = 50;
/// The distance between the places that are tried for a label, in percent of its wire.
const SLOT_STEP: usize = 5;
/// Two arrows that are at most this far apart look like one line.
const SAME_LINE_GAP: i32 = 3;
/// The number of straight pieces that stand for a curved wire.
const CURVE_PIECES: i32 = 20;

/// A message that is visible while a run plays.
#[derive(Clone, Debug)]
pub struct MovingMessage {
    /// The message.
    pub flight: Flight,
    /// Whether the sentence is about it.
    pub is_meant: bool,
    /// Whether it gets only halfway.
    pub is_stopped: bool,
    /// Whether it waits while the sentence is about something else. It is then an envelope on its
    /// receiver, because on a wire it would seem to be a part of another arrow.
    pub is_in_inbox: bool,
}

/// How a message looks in one layout. Parts are given by their index in the picture's template.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, TS)]
pub struct Token {
    /// The index of its wire.
    pub wire: usize,
    /// The part of that wire on which it stays, in percent.
    pub range: (i32, i32),
    /// The part that moves. It points to the right.
    pub mark: usize,
    /// The part that lies on its wire, if it has an arrow.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub arrow: Option<usize>,
    /// The part that follows it, and the part of the wire on which that stays.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[ts(optional)]
    pub label: Option<(usize, i32, i32)>,
}

/// The messages of a picture in one layout.
#[derive(Debug)]
pub struct PaintedTraffic {
    /// The wires in use, each as points at equal distances.
    pub wires: Vec<Vec<Point>>,
    /// A token for each message of each list.
    pub lists: Vec<Vec<Token>>,
}

/// Paints lists of messages that are visible together, each in the order of sending.
pub(super) fn paint_traffic(
    drawing: Drawing<'_>,
    bounds: Rect,
    lists: &[Vec<MovingMessage>],
    parts: &mut Parts,
) -> PaintedTraffic {
    let mut painter = TokenPainter {
        drawing,
        slots: SlotFinder::new(drawing, bounds),
        wires: Vec::new(),
        painted: BTreeMap::new(),
        parts,
    };
    let lists = lists.iter().map(|list| painter.paint_list(list)).collect();
    PaintedTraffic {
        wires: painter.wires.iter().map(Wire::list_points).collect(),
        lists,
    }
}

/// The way from one actor to another.
struct Wire {
    ends: Option<(Actor, Actor)>,
    line: Polyline,
    slot: Option<LabelSlot>,
}

/// A label that has found room.
struct PlacedLabel<'m> {
    flight: &'m Flight,
    sweep: Rect,
}

/// A part, by all that decides its markup. Many lists have the same.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum PartKey {
    Mark(TokenForm),
    Arrow {
        wire: usize,
        label: String,
        status: &'static str,
    },
    Label {
        wire: usize,
        text: String,
    },
}

struct TokenPainter<'a> {
    drawing: Drawing<'a>,
    slots: SlotFinder<'a>,
    wires: Vec<Wire>,
    painted: BTreeMap<PartKey, usize>,
    parts: &'a mut Parts,
}

impl TokenPainter<'_> {
    fn paint_list(&mut self, messages: &[MovingMessage]) -> Vec<Token> {
        let mut tokens: Vec<Token> = Vec::new();
        for (index, message) in messages.iter().enumerate() {
            if message.is_in_inbox {
                let to = message.flight.to;
                let is_below = |other: &&MovingMessage| other.is_in_inbox && other.flight.to == to;
                let n_below = messages[..index].iter().filter(is_below).count();
                tokens.push(self.paint_envelope(to, count_to_i32(n_below)));
                continue;
            }
            let waits_ahead = |other: &&MovingMessage| {
                other.flight.status == FlightStatus::Waiting
                    && !other.is_in_inbox
                    && other.flight.has_same_way(&message.flight)
            };
            let n_ahead = messages[..index].iter().filter(waits_ahead).count();
            tokens.push(self.paint_token(message, n_ahead as i32));
        }

        // Those that the sentence is about choose first.
        let mut order = Vec::from_iter(0..messages.len());
        let arrows = Vec::from_iter(
            tokens
                .iter()
                .filter(|it| it.arrow.is_some())
                .map(|it| it.wire),
        );
        // Of their copies, the first gets the label, so those whose label covers an arrow come
        // late.
        order.sort_by_key(|index| {
            let is_clear = self
                .find_clear_percent(tokens[*index].wire, &arrows)
                .is_some();
            (!messages[*index].is_meant, !is_clear)
        });
        let mut placed = Vec::new();
        for index in order
            .into_iter()
            .filter(|index| wants_label(&messages[*index], messages))
        {
            tokens[index].label =
                self.paint_label(&messages[index].flight, tokens[index], &arrows, &mut placed);
        }
        tokens
    }

    /// Paints a message on the upper right corner of its receiver, on top of `n_below` others. The
    /// script knows only wires, so it gets one that is a point.
    fn paint_envelope(&mut self, receiver: Actor, n_below: i32) -> Token {
        let layout = self.drawing.layout();
        let card = layout.whole_rect(receiver);
        let pitch = PILE_PITCH_PERCENT.of(layout.font().message_font_size());
        let inset = pitch * (2 + n_below.min(PILE_MAX - 1));
        let line = vec![point(card.right() - inset, card.top() + pitch); 2];

        let known = self.wires.iter().position(|wire| wire.line == line);
        let wire = known.unwrap_or_else(|| {
            self.wires.push(Wire {
                ends: None,
                line,
                slot: None,
            });
            self.wires.len() - 1
        });
        Token {
            wire,
            range: (0, 0),
            mark: self.add_mark(TokenForm::Envelope),
            arrow: None,
            label: None,
        }
    }

    /// Paints a message without its label. `n_ahead` messages wait at the end of its wire.
    fn paint_token(&mut self, message: &MovingMessage, n_ahead: i32) -> Token {
        let flight = &message.flight;
        let font_size = self.drawing.layout().font().message_font_size();
        let wire = self.find_wire(flight.from, flight.to);
        let length = polyline::length(&self.wires[wire].line).max(1);
        let gap = END_GAP_OF_WIRE_MAX.min(100 * END_GAP_PERCENT.of(font_size) / length);
        let last = gap.max(100 - gap - 100 * n_ahead * PITCH_PERCENT.of(font_size) / length);
        let range = match flight.status {
            FlightStatus::Waiting => (last, last),
            FlightStatus::Arrived => (HALFWAY, HALFWAY),
            _ if message.is_stopped => (gap, HALFWAY),
            _ => (gap, 100 - gap),
        };

        let is_lost = flight.status == FlightStatus::Lost;
        let has_arrow = message.is_meant && !is_lost && !message.is_stopped;
        let mark = self.add_mark(if is_lost {
            TokenForm::Cross
        } else if has_arrow {
            TokenForm::Bead
        } else {
            TokenForm::Comet
        });
        let key = PartKey::Arrow {
            wire,
            label: flight.label.clone(),
            status: flight.status.name(),
        };
        let arrow =
            has_arrow.then(|| self.add_part(key, |painter| painter.draw_arrow(flight, wire)));
        Token {
            wire,
            range,
            mark,
            arrow,
            label: None,
        }
    }

    fn draw_arrow(&self, flight: &Flight, wire: usize) -> Group {
        let (picture, layout) = (self.drawing.picture(), self.drawing.layout());
        let font_size = layout.font().message_font_size();
        // Its token shows how far it has come, so all of it is solid.
        let whole = Flight {
            status: FlightStatus::Arrived,
            ..flight.clone()
        };
        let ends = [flight.from, flight.to].map(|actor| picture.cast().actor_name(actor));
        let trail = draw_trail(&self.wires[wire].line, 100, &whole, &[], font_size)
            .set("data-course", flight.status.name())
            .set("data-between", ends.join(", "));
        with_style(trail, picture, self.drawing.looks(), flight)
    }

    /// Paints the label of a token, unless it has no room, or a copy of its message has one.
    fn paint_label<'m>(
        &mut self,
        flight: &'m Flight,
        token: Token,
        arrows: &[usize],
        placed: &mut Vec<PlacedLabel<'m>>,
    ) -> Option<(usize, i32, i32)> {
        let is_copy = |other: &PlacedLabel<'_>| {
            let other = other.flight;
            other.label == flight.label && (other.from == flight.from) != (other.to == flight.to)
        };
        let Wire { line, slot, .. } = &self.wires[token.wire];
        let slot = slot.filter(|_| !placed.iter().any(is_copy))?;

        // It follows a token that has no arrow, and rests on one that has.
        let middle = (slot.start + slot.end) / 2;
        let (start, end) = if token.arrow.is_some() {
            let percent = self
                .find_clear_percent(token.wire, arrows)
                .unwrap_or(middle);
            (percent, percent)
        } else {
            token.range
        };
        let [start, end] = [start, end].map(|percent| percent.clamp(slot.start, slot.end));

        let text = flight.resting_label();
        let font = self.drawing.layout().font();
        let (pill, scale) = fit_pill(
            Pill {
                text: &text,
                n_lines: 1,
                reason: None,
                font,
            },
            slot.area,
        )?;
        let centres = [start, middle.clamp(start, end), end]
            .map(|percent| point_at(line, percent) + slot.area.centre());
        let mut sweep = polyline::bounds(&centres);
        sweep.width += scale.of(pill.size().width);
        sweep.height += scale.of(pill.size().height);
        if placed.iter().any(|other| other.sweep.overlaps(sweep, 1)) {
            return None;
        }

        placed.push(PlacedLabel { flight, sweep });
        let key = PartKey::Label {
            wire: token.wire,
            text: text.clone(),
        };
        let part = self.add_part(key, |_| {
            // The token around it is the message.
            let mut group = pill.draw(slot.area.centre(), scale);
            group.get_attributes_mut().remove("data-message");
            Group::new().add(group)
        });
        Some((part, start, end))
    }

    /// Returns the place nearest to the middle of its slot at which the label on a wire covers none
    /// of the other arrows. One that runs through the same point is a part of the same line.
    fn find_clear_percent(&self, wire: usize, arrows: &[usize]) -> Option<i32> {
        let Wire { line, slot, .. } = &self.wires[wire];
        let slot = (*slot)?;
        let clear = (slot.start..=slot.end)
            .step_by(SLOT_STEP)
            .filter(|percent| {
                let place = point_at(line, *percent);
                let spot = Rect::from_point(place).grown(SAME_LINE_GAP);
                let mut lines = arrows.iter().map(|arrow| &self.wires[*arrow].line);
                lines.all(|line| {
                    polyline::crosses(line, spot)
                        || !polyline::crosses(line, slot.area.shifted(place))
                })
            });
        clear.min_by_key(|percent| (2 * percent - slot.start - slot.end).abs())
    }

    fn add_mark(&mut self, form: TokenForm) -> usize {
        let font_size = self.drawing.layout().font().message_font_size();
        self.add_part(PartKey::Mark(form), |_| {
            let body = draw_token_body(form, point(1, 0), font_size);
            Group::new().set("class", "token-mark").add(body)
        })
    }

    fn add_part(&mut self, key: PartKey, draw: impl FnOnce(&Self) -> Group) -> usize {
        if let Some(index) = self.painted.get(&key) {
            return *index;
        }
        let part = draw(self);
        let index = self.parts.add(&part);
        self.painted.insert(key, index);
        index
    }

    /// Returns the index of the wire between two actors.
    fn find_wire(&mut self, from: Actor, to: Actor) -> usize {
        if let Some(index) = self
            .wires
            .iter()
            .position(|wire| wire.ends == Some((from, to)))
        {
            return index;
        }

        // Both directions have the same slot, which the layout knows by the order of the cast.
        let slot = self
            .slots
            .find_label_between(from.min(to), from.max(to), false);
        let reverse = |slot: LabelSlot| LabelSlot {
            start: 100 - slot.end,
            end: 100 - slot.start,
            ..slot
        };
        self.wires.push(Wire {
            ends: Some((from, to)),
            line: smooth(self.drawing.layout().route(from, to)),
            slot: if from <= to { slot } else { slot.map(reverse) },
        });
        self.wires.len() - 1
    }
}

impl Wire {
    fn list_points(&self) -> Vec<Point> {
        let n_pieces = if self.line.len() > 2 { CURVE_PIECES } else { 1 };
        (0..=n_pieces)
            .map(|piece| point_at(&self.line, 100 * piece / n_pieces))
            .collect()
    }
}

/// Those that the sentence is about get labels, and the others if they are few.
fn wants_label(message: &MovingMessage, all: &[MovingMessage]) -> bool {
    let count_kinds = |end: fn(&Flight) -> Actor| {
        let kinds = all
            .iter()
            .map(|other| (end(&other.flight), &other.flight.label));
        BTreeSet::from_iter(kinds).len()
    };
    let n_kinds = count_kinds(|flight| flight.from).min(count_kinds(|flight| flight.to));
    let mut meant = all.iter().filter(|other| other.is_meant).peekable();
    let are_few = n_kinds <= LABELS_MAX && (meant.peek().is_none() || all.len() <= LABELS_MAX);

    // On the arrow of another message, it would seem to be the label of that.
    let pair = |flight: &Flight| (flight.from.min(flight.to), flight.from.max(flight.to));
    let is_on_arrow = meant.any(|other| pair(&other.flight) == pair(&message.flight));
    message.is_meant || (are_few && !is_on_arrow && !message.is_in_inbox)
}

/// Returns the wrapping of a label that has to shrink least to fit a slot, and its scale. In a tie,
/// one line wins.
fn fit_pill(one_line: Pill<'_>, slot: Rect) -> Option<(Pill<'_>, Percent)> {
    let with_scale = |n_lines| {
        let pill = Pill {
            n_lines,
            ..one_line
        };
        let size = pill.size();
        let scale =
            Percent::ratio(slot.width, size.width).min(Percent::ratio(slot.height, size.height));
        (pill, scale.min(Percent::FULL))
    };
    let best = [2, 1]
        .map(with_scale)
        .into_iter()
        .max_by_key(|(_, scale)| *scale);
    best.filter(|(_, scale)| *scale >= LABEL_SCALE_MIN)
}
