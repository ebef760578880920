//! Turns a cast into an arrangement: the position of every actor. The same rules serve every cast.
//!
//! Roles are placed in the order of the cast, in columns on a wide screen and in rows on a phone.
//! Peers, meaning actors that send to their own role, are placed on an ellipse. The gap between two
//! roles is wider than the widest message that crosses it, so no message ever covers a card.
//! Messages that would have to cross another role's column go around it.
//!
//! Two roles may share a column, which leaves more room for everything else.
//!
//! Everything that makes a picture worse has a price: small letters, compact cards, narrow gaps. A
//! price of 1 is about as bad as letters that are smaller by a hundredth. All prices are known
//! before anything is placed, so arrangements are tried in order of price until nothing cheaper is
//! left.

use crate::draw::area::{Area, Point, Size, point};
use crate::draw::arrangement::{Arrangement, Connection};
use crate::draw::card::{Card, Contents, FORMS, Form, Letters, card};
use crate::draw::connection::{self, CLEAR, Lane, Tracks};
use crate::draw::figure::RING;
use crate::draw::history;
use crate::draw::measure;
use crate::draw::room::{LETTERS_MIN, Room, TALL};
use crate::scene::Scene;
use crate::scene::cast::Actor;
use crate::scene::describe;
use rustc_hash::FxHashMap;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// The margin at the edges of a picture, in units.
const RIM: i32 = 9;
/// The minimum distance between two cards, so that the rings around them do not touch.
const AIR: i32 = 2 * RING + 2;
/// The maximum number of rows of messages for which a gap between rows of actors has room.
const ROWS_MAX: i32 = 3;
/// How far a message travels in a gap, with the price: a long way, enough to see it move, and the
/// bare minimum.
const TRAVELS: [(i32, i32); 3] = [(80, 0), (44, 8), (16, 26)];
/// The same between rows, which are closer together.
const TRAVELS_TALL: [(i32, i32); 3] = [(44, 0), (24, 8), (12, 22)];

/// The maximum number of lines in a message, and its price. With 0 lines, a gap may be narrower
/// than a text, and a message that does not fit there is drawn as a dot.
const LINES: [(usize, i32); 3] = [(1, 0), (2, 8), (0, 60)];

/// The price of peers that stand in a line with their messages beside it, instead of on an ellipse.
const RAIL: i32 = 24;
/// The price of two roles in one column.
const SHARED: i32 = 8;

/// The number of letter sizes that may fail to fit before we stop trying larger ones.
const FAILURES_MAX: usize = 3;

/// The price of messages that go around others.
const LANE: i32 = 10;

/// Two roles, in the order of the cast.
type Pair = (usize, usize);
/// Pairs of roles.
type Pairs = BTreeSet<Pair>;

/// Everything about a picture that is chosen, except the forms of cards. A plan has no letters yet.
#[derive(Clone, Copy, Debug)]
struct Choice {
    price: i32,
    letters: Letters,
    height: i32,
    lines: usize,
    travel: i32,
    /// Whether peers stand on an ellipse rather than in a line with their messages beside it.
    are_around: bool,
    /// The position in [`Layout::seatings`].
    seating: usize,
}

impl Choice {
    /// Everything on which it depends how much space some cards need.
    fn apart_from_height(&self) -> (i32, usize, i32, bool, usize) {
        let Choice {
            letters,
            lines,
            travel,
            are_around,
            seating,
            ..
        } = *self;
        (letters.value, lines, travel, are_around, seating)
    }
}

/// How much space cards need, whatever the height of the picture. Most cards are too large for most
/// pictures, and this is found out once for all heights.
struct Needs {
    /// What messages need in each gap between columns.
    ways: Vec<i32>,
    /// The length of the smallest cards along the sequence of roles.
    least: i32,
    /// For each of the [forms](Layout::forms), the space along the sequence of roles and across it.
    of_forms: Vec<OnceCell<(i32, i32)>>,
}

impl Needs {
    /// Whether the `nth` cards fit into the picture if no message goes around others.
    fn fit(&self, layout: &Layout<'_>, choice: &Choice, nth: usize, cards: &Cards) -> bool {
        let (along, across) = layout.turned(layout.size(choice));
        // If the smallest cards are too large together, there is no need to measure all others.
        if self.least > along {
            return false;
        }
        let needed = || layout.needed(choice, cards, &self.ways);
        let (long, wide) = *self.of_forms[nth].get_or_init(needed);
        long <= along && wide <= across
    }
}

/// The column of each role. In a room where roles are arranged in rows, these are rows.
struct Seating {
    columns: Vec<Vec<usize>>,
    /// The reverse.
    column_of: Vec<usize>,
}

impl Seating {
    fn of(columns: Vec<Vec<usize>>) -> Seating {
        let mut column_of = vec![0; columns.iter().map(Vec::len).sum()];
        for (nth, column) in columns.iter().enumerate() {
            for role in column {
                column_of[*role] = nth;
            }
        }
        Seating { columns, column_of }
    }
}

/// The arrangements that have been made: a deck shows each of its casts many times. The key
/// contains everything that an arrangement depends on.
static KNOWN: Mutex<BTreeMap<String, Arc<OnceLock<Arrangement>>>> = Mutex::new(BTreeMap::new());
/// The maximum number of arrangements to remember.
const KNOWN_MAX: usize = 1_000;

/// Arranges a scene with `arranged`, unless that has been done before.
fn remembered(scene: &Scene, room: Room, arranged: fn(&Scene, Room) -> Arrangement) -> Arrangement {
    let Layout {
        contents, names, ..
    } = Layout::new(scene, room);
    let sent = (
        &scene.connections,
        &scene.widest_messages,
        &scene.soliloquists,
    );

    let cluster = scene.cluster.as_ref();
    let cluster = cluster.map(|cluster| (&cluster.title, &cluster.roles));
    let own = (
        contents,
        names,
        &scene.cast.roles,
        sent,
        &scene.says,
        cluster,
    );

    let key = format!("{} {} {own:?}", room.width, room.height);

    let mut known = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if known.len() == KNOWN_MAX {
        known.clear();
    }
    let arrangement = Arc::clone(known.entry(key).or_default());
    drop(known);

    // If another thread is making it, this one waits.
    arrangement.get_or_init(|| arranged(scene, room)).clone()
}

/// Arranges a scene for an upright window: in rows, or in columns if that is better.
pub fn arrange_on_phone(scene: &Scene) -> Arrangement {
    if let Some(history) = &scene.history {
        return history::arrange(scene, history, TALL);
    }
    remembered(scene, TALL, in_rows)
}

/// Arranges a scene for a wide slide: in columns, or in a single row if there is only one role and
/// no messages are sent, or only between two actors.
pub fn arrange(scene: &Scene, room: Room) -> Arrangement {
    if let Some(history) = &scene.history {
        return history::arrange(scene, history, room);
    }
    remembered(scene, room, in_columns)
}

fn in_rows(scene: &Scene, room: Room) -> Arrangement {
    let columns = Room {
        is_tall: false,
        ..room
    };
    cheapest(scene, &[room, columns])
}

fn in_columns(scene: &Scene, room: Room) -> Arrangement {
    let [(_, count)] = scene.cast.roles[..] else {
        return cheapest(scene, &[room]);
    };
    if room.is_tall || (count > 2 && !scene.connections.is_empty()) {
        return cheapest(scene, &[room]);
    }

    let row = Room {
        is_tall: true,
        ..room
    };
    cheapest(scene, &[row, room])
}

/// The cheapest arrangement in any of these rooms. If two cost the same, the earlier room wins.
fn cheapest(scene: &Scene, rooms: &[Room]) -> Arrangement {
    let best = rooms
        .iter()
        .fold(None, |best, room| place(scene, *room, best));
    best.map_or_else(|| Layout::new(scene, rooms[0]).overflow(), |(_, best)| best)
}

/// An arrangement, and its price.
type Priced = (i32, Arrangement);

/// Finds the cheapest arrangement of a scene that fits into `room`. Returns the `best` one so far
/// unless that costs more.
fn place(scene: &Scene, room: Room, mut best: Option<Priced>) -> Option<Priced> {
    let layout = Layout::new(scene, room);
    let (mut forms, mut needs) = (FxHashMap::default(), FxHashMap::default());

    for plan in layout.plans() {
        // From small letters to large ones: if the smallest that would be cheaper do not fit, then
        // larger ones hardly ever do.
        let mut failures = 0;
        for &(value, row, small) in room.letters.iter().rev() {
            let price = plan.price + small + layout.hidden(plan.height, value);
            let is_cheaper = |price: i32| best.as_ref().is_none_or(|(least, _)| price < *least);
            if !is_cheaper(price) {
                continue;
            }

            let letters = Letters {
                value,
                row: value * row / 100,
            };
            let choice = Choice { letters, ..plan };

            let forms = &*forms.entry(value).or_insert_with(|| layout.forms(letters));
            let needs = needs
                .entry(choice.apart_from_height())
                .or_insert_with(|| layout.needs(&choice, forms));

            let mut cheaper = forms
                .iter()
                .enumerate()
                .take_while(|(_, (more, _))| is_cheaper(price + more));
            let found = cheaper.find_map(|(nth, (more, cards))| {
                if !needs.fit(&layout, &choice, nth, cards) {
                    return None;
                }
                let (lane, arrangement) = layout.place(&choice, cards)?;
                let price = price + more + lane;
                is_cheaper(price).then_some((price, arrangement))
            });

            failures = if found.is_some() { 0 } else { failures + 1 };
            best = found.or(best);
            if failures == FAILURES_MAX {
                break;
            }
        }
    }
    best
}

/// One card for each role.
type Cards = Vec<Rc<Card>>;

/// Actors at their places, without the lines between them.
struct Draft<'a> {
    arrangement: Arrangement,
    /// How the lines run that cannot go straight.
    lane: Lane<'a>,
}

struct Layout<'a> {
    scene: &'a Scene,
    room: Room,
    contents: Vec<Contents>,
    counts: Vec<i32>,
    /// The pairs of roles that send to each other, each in the order of the cast.
    pairs: Pairs,
    /// The same, each with the number of its lines.
    lines: Vec<(Pair, i32)>,
    /// The pairs between which messages have been seen, even if there are no lines.
    talking: Vec<Pair>,
    /// Whether the actors of each role send to each other.
    are_peers: Vec<bool>,
    /// The ways of sharing columns. In the first one, nobody does.
    seatings: Vec<Seating>,
    /// The lines beside the actors of each role of peers, if these do not stand on an ellipse.
    tracks: BTreeMap<usize, Tracks>,
    /// The names of the roles.
    names: Vec<String>,
    /// What was measured before, because many arrangements have the same parts.
    measured: RefCell<Sizes>,
    /// The ends of the line because of which an arrangement failed last.
    last_covered: Cell<Option<(Actor, Actor)>>,
}

/// The sizes of parts of a picture.
#[derive(Default)]
struct Sizes {
    /// The card of a role.
    cards: FxHashMap<CardKey, Rc<Card>>,
    /// The width of the name of a role.
    names: FxHashMap<(usize, i32), i32>,
    /// The size of the widest message between two roles.
    messages: FxHashMap<MessageKey, Size>,
}

/// A role, the form of its card, the font size and the row height.
type CardKey = (usize, Form, i32, i32);
/// Two roles, the font size and the number of lines.
type MessageKey = (Pair, i32, usize);

/// The space that the actors of a role take up, along the sequence of roles (`depth`) and across it
/// (`length`).
struct Block {
    card: Rc<Card>,
    depth: i32,
    /// The length of one actor.
    length: i32,
    shape: Shape,
    /// The distance from one actor to the next, if they stand in a line.
    pitch: i32,
    /// Where the block begins along the sequence of roles.
    start: i32,
    /// What it takes up across the sequence of roles.
    across: Span,
}

/// A part of the space across the sequence of roles.
#[derive(Clone, Copy)]
struct Span {
    middle: i32,
    length: i32,
}

/// The space that the box around a cluster needs: beside its roles, and above them for its title.
#[derive(Clone, Copy, Default)]
struct Frame {
    beside: i32,
    title: i32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    Line,
    /// A line of actors that send to each other beside it.
    Rail,
    /// On a phone, the same along the sequence of roles. Neighbours send to each other directly.
    Chain,
    Ellipse,
}

impl Shape {
    /// Whether the actors stand in a line across the sequence of roles.
    fn is_across(self) -> bool {
        matches!(self, Shape::Line | Shape::Rail)
    }
}

impl<'a> Layout<'a> {
    fn new(scene: &'a Scene, room: Room) -> Layout<'a> {
        let roles = &scene.cast.roles;

        let mut lines: BTreeMap<Pair, i32> = BTreeMap::new();
        for (one, other) in &scene.connections {
            *lines.entry((one.role, other.role)).or_default() += 1;
        }
        let pairs: Pairs = lines.keys().copied().collect();
        let are_peers = (0..roles.len()).map(|role| pairs.contains(&(role, role)));

        let peers = pairs.iter().filter(|(one, other)| one == other);
        let tracks = peers.map(|(role, _)| {
            let tracks = connection::tracks(scene, *role, room.is_tall);
            (*role, tracks)
        });

        let contents = (0..roles.len()).map(|role| Contents::of(scene, role, room.is_tall));
        let names = roles
            .iter()
            .map(|(name, count)| describe::role_name(scene, name, *count));

        let mut layout = Layout {
            scene,
            room,
            contents: contents.collect(),
            counts: roles.iter().map(|(_, count)| i32::from(*count)).collect(),
            tracks: tracks.collect(),
            lines: lines.into_iter().collect(),
            talking: scene.widest_messages.keys().copied().collect(),
            are_peers: are_peers.collect(),
            pairs,
            seatings: Vec::new(),
            names: names.collect(),
            measured: RefCell::default(),
            last_covered: Cell::new(None),
        };
        layout.seatings = layout.seatings();
        layout
    }

    /// The ways of sharing columns: nobody does, or the last role is below the one before it, or
    /// below the first one, which closes a circle. No message may pass behind an actor of the same
    /// column.
    fn seatings(&self) -> Vec<Seating> {
        let last = self.counts.len() - 1;
        let alone: Vec<Vec<usize>> = (0..=last).map(|role| vec![role]).collect();
        let mut all = vec![Seating::of(alone.clone())];
        let says = self.scene.says.keys().any(|actor| actor.role == last);
        if last < 2 || says || self.is_peer(last) || self.scene.cluster.is_some() {
            return all;
        }

        for role in [last - 1, 0] {
            let are_single = self.counts[role] == 1 && self.counts[last] == 1;
            if !self.is_peer(role) && (are_single || !self.do_talk((role, last))) {
                let mut columns = alone.clone();
                columns.pop();
                columns[role].push(last);
                all.push(Seating::of(columns));
            }
        }

        all
    }

    /// Whether messages pass between two roles. The author may have left out the lines.
    fn do_talk(&self, pair: Pair) -> bool {
        self.pairs.contains(&pair) || self.talking.contains(&pair)
    }

    /// Whether the actors of a role send to each other.
    fn is_peer(&self, role: usize) -> bool {
        self.are_peers[role]
    }

    /// All choices except that of letters, cheapest first.
    fn plans(&self) -> Vec<Choice> {
        let has_peers = (0..self.counts.len()).any(|role| self.is_peer(role));
        let around = if has_peers {
            &[(true, 0), (false, RAIL)][..]
        } else {
            &[(true, 0)][..]
        };

        let is_tall = self.room.is_tall;
        let travels = if is_tall { TRAVELS_TALL } else { TRAVELS };

        // Messages that readers choose among must be legible.
        let play = self.scene.play.as_ref();
        let is_network = play.is_some_and(|play| play.drive.is_network());
        let mut plans = Vec::new();
        for (lines, crowded) in LINES {
            // Between rows, there is no room for a second line.
            if is_tall && lines > 1 {
                continue;
            }
            let is_dot = lines == 0;
            let crowded = if is_dot && is_network {
                5 * crowded
            } else {
                crowded
            };

            for (travel, short) in travels {
                for &(are_around, rail) in around {
                    for seating in 0..self.seatings.len() {
                        let shared = if seating > 0 { SHARED } else { 0 };
                        plans.extend(self.room.heights.iter().map(|&(height, high)| Choice {
                            price: crowded + short + rail + shared + high,
                            letters: Letters { value: 0, row: 0 },
                            height: self.room.height * height / 100,
                            lines,
                            travel,
                            are_around,
                            seating,
                        }));
                    }
                }
            }
        }

        plans.sort_by_key(|plan| plan.price);
        plans
    }

    /// The price of a picture that is higher than what can be seen at once, even with the smallest
    /// letters that are legible.
    fn hidden(&self, height: i32, value: i32) -> i32 {
        let letters = Letters { value, row: 0 };
        let least = height * LETTERS_MIN / letters.name();
        self.room.seen.map_or(0, |seen| (least - seen).max(0) / 2)
    }

    /// The combinations of card forms, one form per role, with their prices.
    fn forms(&self, letters: Letters) -> Vec<(i32, Cards)> {
        let mut all: Vec<(i32, Vec<Form>)> = vec![(0, Vec::new())];
        for role in 0..self.contents.len() {
            let useful = self.useful_forms(role, letters);
            let mut longer = Vec::new();
            for (price, forms) in &all {
                for (form, more) in &useful {
                    // A picture with different forms looks restless.
                    let is_new = !forms.is_empty() && !forms.contains(form);
                    let price = price + more + if is_new { 4 } else { 0 };
                    longer.push((price, [&forms[..], &[*form]].concat()));
                }
            }
            longer.sort();
            longer.truncate(64);
            all = longer;
        }

        all.into_iter()
            .map(|(price, forms)| {
                let forms = forms.into_iter().enumerate();
                let cards = forms.map(|(role, form)| self.card(role, form, letters));
                (price, cards.collect())
            })
            .collect()
    }

    /// The forms for the cards of a role, with their prices. A form is left out if the actors do
    /// not all fit across the picture, or if another form is both smaller and cheaper. If no form
    /// fits, the shortest one is kept, for a picture that overflows.
    fn useful_forms(&self, role: usize, letters: Letters) -> Vec<(Form, i32)> {
        let (_, across) = self.turned(self.room.size());
        let count = self.counts[role];
        let is_around = self.is_peer(role) && count > 2;
        let length = |card: &Card| self.turned(card.size()).1;
        let fits = |card: &Card| is_around || length(card) * count <= across - 2 * RIM;

        let sized = FORMS.map(|(form, price)| (form, price, self.card(role, form, letters)));
        let mut useful = Vec::new();

        for (nth, (form, price, card)) in sized.iter().enumerate() {
            let mut cheaper = sized[..nth].iter().filter(|(.., other)| fits(other));
            let is_worse =
                cheaper.any(|(.., other)| other.width <= card.width && other.height <= card.height);

            if fits(card) && !is_worse {
                useful.push((*form, *price));
            }
        }

        if useful.is_empty() {
            let shortest = sized.iter().min_by_key(|(.., card)| length(card));
            useful.extend(shortest.map(|(form, price, _)| (*form, *price)));
        }
        useful
    }

    /// The card of each role that takes up the least room along the sequence of roles.
    fn least(&self, forms: &[(i32, Cards)]) -> Cards {
        let mut least = Vec::new();
        for role in 0..self.counts.len() {
            let cards = forms.iter().map(|(_, cards)| &cards[role]);
            let flattest = cards.min_by_key(|card| self.turned(card.size()).0);
            least.extend(flattest.map(Rc::clone));
        }
        least
    }

    /// The size of the widest message between two roles.
    fn message(&self, pair: Pair, choice: &Choice) -> Size {
        let measured = || match self.scene.widest_messages.get(&pair) {
            Some(text) if !text.is_empty() => connection::pill(text, choice.letters, choice.lines),
            _ => Size {
                width: 0,
                height: 0,
            },
        };

        let key = (pair, choice.letters.value, choice.lines);
        let messages = &mut self.measured.borrow_mut().messages;
        *messages.entry(key).or_insert_with(measured)
    }

    /// The card of a role.
    fn card(&self, role: usize, form: Form, letters: Letters) -> Rc<Card> {
        let key = (role, form, letters.value, letters.row);
        let cards = &mut self.measured.borrow_mut().cards;
        let made = || Rc::new(card(&self.contents[role], form, letters));
        Rc::clone(cards.entry(key).or_insert_with(made))
    }

    /// Turns a size into the extent along the sequence of roles and across it.
    #[inline]
    fn turned(&self, Size { width, height }: Size) -> (i32, i32) {
        if self.room.is_tall {
            (height, width)
        } else {
            (width, height)
        }
    }

    /// The height of the role names; a single role has none.
    fn name(&self, choice: &Choice) -> i32 {
        if self.counts.len() > 1 {
            choice.letters.value + RING + 3
        } else {
            0
        }
    }

    /// The width of the name of a role.
    fn name_width(&self, role: usize, letters: Letters) -> i32 {
        let names = &mut self.measured.borrow_mut().names;
        *names
            .entry((role, letters.value))
            .or_insert_with(|| measure::bold(&self.names[role], letters.part(90)))
    }

    /// How far the name of a role extends beyond its actors on each side; negative if it is
    /// narrower.
    fn overhang(&self, role: usize, card: &Card, choice: &Choice) -> i32 {
        (self.name_width(role, choice.letters) - card.width) / 2 + card.aside.abs()
    }

    /// The space for the box around a cluster, if there is one.
    fn frame(&self, blocks: &[Block], choice: &Choice) -> Frame {
        let Some(cluster) = &self.scene.cluster else {
            return Frame::default();
        };

        let over = cluster
            .roles
            .iter()
            .map(|role| self.overhang(*role, &blocks[*role].card, choice))
            .max()
            .unwrap_or(0)
            + choice.letters.part(40);

        Frame {
            beside: choice.letters.value.max(over),
            title: choice.letters.part(200),
        }
    }

    fn blocks(&self, choice: &Choice, cards: &Cards) -> Vec<Block> {
        cards
            .iter()
            .enumerate()
            .map(|(role, card)| self.block(role, card, choice))
            .collect()
    }

    /// The space for the actors of a role.
    fn block(&self, role: usize, card: &Rc<Card>, choice: &Choice) -> Block {
        let count = self.counts[role];
        let is_tall = self.room.is_tall;
        let (depth, length) = self.turned(card.size());
        let is_peer = self.is_peer(role) && count > 1;

        let shape = match (is_peer && count > 2, choice.are_around) {
            (true, true) => Shape::Ellipse,
            (true, false) if is_tall => Shape::Chain,
            (true, false) => Shape::Rail,
            _ => Shape::Line,
        };

        let message = self.turned(self.message((role, role), choice));
        let beside = || connection::width(&self.tracks[&role], message.0, is_tall).1;
        let air = if is_tall {
            AIR
        } else {
            choice.letters.part(50).max(AIR)
        };
        let pitch = match shape {
            Shape::Line if is_peer => length + message.1 + choice.travel,
            Shape::Chain => {
                // Neighbours may send to each other and to themselves at the same time.
                let is_alone = !self.scene.soliloquists.contains(&role);
                let rows = if is_alone { 2 } else { 3 };
                depth + rows * (choice.letters.name() * 17 / 10 + CLEAR) + CLEAR
            }
            _ => length + air,
        };

        let (depth, length) = match shape {
            Shape::Line => (depth, length),
            Shape::Rail => (depth + beside(), length),
            Shape::Chain => (pitch * (count - 1) + depth, length + 2 * beside()),
            Shape::Ellipse => (2 * depth + message.0 + choice.travel, length),
        };

        Block {
            card: Rc::clone(card),
            depth,
            length,
            shape,
            pitch,
            start: 0,
            across: Span {
                middle: 0,
                length: 0,
            },
        }
    }

    /// How far the actors of a role extend across the sequence of roles if they do not stand on an
    /// ellipse.
    fn length(&self, blocks: &[Block], role: usize) -> i32 {
        let Block {
            shape,
            pitch,
            length,
            ..
        } = blocks[role];
        if shape == Shape::Chain {
            length
        } else {
            pitch * (self.counts[role] - 1) + length
        }
    }

    /// The distance between two roles in the same column, and the room that the name of the second
    /// one needs below it. It is above its actors, unless messages pass there.
    fn between(
        &self,
        first: usize,
        second: usize,
        blocks: &[Block],
        choice: &Choice,
    ) -> (i32, i32) {
        let letters = choice.letters;
        let message = self.turned(self.message((first, second), choice)).1;
        let is_crossed = self.do_talk((first, second));
        let way = if is_crossed {
            message + 2 * CLEAR + choice.travel
        } else {
            0
        };

        if self.room.is_tall {
            let over = self.name_width(first, letters) - self.length(blocks, first);
            return (way.max(over + letters.part(50)).max(2 * AIR), 0);
        }

        let name = self.name(choice);
        if is_crossed {
            (way, name)
        } else {
            (name + letters.part(60), 0)
        }
    }

    /// The least space that a column needs across the sequence of roles.
    fn breadth(&self, column: &[usize], blocks: &[Block], choice: &Choice) -> i32 {
        match *column {
            [first, second] => {
                let (between, name) = self.between(first, second, blocks, choice);
                self.length(blocks, first) + between + name + self.length(blocks, second)
            }
            // An ellipse can be as flat as it has to be.
            _ if blocks[column[0]].shape == Shape::Ellipse => 0,
            _ => self.length(blocks, column[0]),
        }
    }

    /// Places the roles of each column one after the other. Returns whether they all fit.
    fn share(&self, blocks: &mut [Block], free: Span, choice: &Choice) -> bool {
        self.seatings[choice.seating].columns.iter().all(|column| {
            let &[first, second] = column.as_slice() else {
                blocks[column[0]].across = free;
                return self.breadth(column, blocks, choice) <= free.length;
            };

            let (between, name) = self.between(first, second, blocks, choice);
            let lengths = [first, second].map(|role| self.length(blocks, role));
            let spare = free.length - self.breadth(column, blocks, choice);

            // Some of the spare space goes between them.
            let between = between + spare.min(choice.letters.part(200)).max(0);
            let top = free.middle - (lengths[0] + between + lengths[1] + name) / 2;
            let tops = [top, top + lengths[0] + between];
            for (role, (top, length)) in [first, second]
                .into_iter()
                .zip(tops.into_iter().zip(lengths))
            {
                blocks[role].across = Span {
                    middle: top + length / 2,
                    length,
                };
            }
            spare >= 0
        })
    }

    /// Gives cards the same height in roles with the same number of actors, so that rows align.
    /// Also spreads actors as far apart as possible, all at the same distance if that works.
    fn align(&self, blocks: &mut [Block], free: i32, choice: &Choice) {
        let columns = &self.seatings[choice.seating].columns;
        let mut lines: Vec<usize> = (0..blocks.len()).collect();
        lines.retain(|role| {
            let is_alone = columns.iter().any(|column| column[..] == [*role]);
            is_alone && blocks[*role].shape.is_across()
        });

        let cards = lines.iter().filter(|role| !self.contents[**role].is_bare());
        for role in cards.clone().copied() {
            // In rows, this would only make a card that is alone in its row wider.
            let count = self.counts[role];
            if self.room.is_tall && count == 1 {
                continue;
            }

            let alike = cards.clone().filter(|other| self.counts[**other] == count);
            let to = alike.map(|other| blocks[*other].length).max().unwrap_or(0);
            let block = &mut blocks[role];
            let grown = to - block.length;
            let fits = (block.pitch + grown) * (count - 1) + to <= free;

            if 5 * grown < 2 * to && fits {
                block.length = to;
                block.pitch += grown;
                let card = Rc::make_mut(&mut block.card);
                if self.room.is_tall {
                    card.width = to;
                    card.body += grown;
                } else {
                    card.height = to;
                }
            }
        }

        lines.retain(|role| self.counts[*role] > 1);
        let all = lines.iter().map(|role| (*role, &blocks[*role]));
        let longest = all
            .clone()
            .map(|(_, block)| block.length)
            .max()
            .unwrap_or(0);

        let air = if self.room.is_tall { 300 } else { 250 };
        let common = all
            .map(|(role, block)| self.pitch_max(role, block, free))
            .min()
            .unwrap_or(0)
            .min(longest + choice.letters.part(air));

        for role in lines {
            let block = &mut blocks[role];
            block.pitch = block
                .pitch
                .max(common)
                .min(self.pitch_max(role, block, free));
        }
    }

    /// The largest distance between the actors of a role that stand in a line.
    fn pitch_max(&self, role: usize, block: &Block, free: i32) -> i32 {
        (free - block.length) / (self.counts[role] - 1)
    }

    /// The columns after which the messages between two roles cross a gap.
    fn columns_of(&self, (one, other): Pair, choice: &Choice) -> Range<usize> {
        let column_of = &self.seatings[choice.seating].column_of;
        let (one, other) = (column_of[one], column_of[other]);
        one.min(other)..one.max(other)
    }

    /// The pairs of connected roles that have other columns between them.
    fn distant(&self, choice: &Choice) -> Pairs {
        let pairs = self.pairs.iter().copied();
        pairs
            .filter(|pair| self.columns_of(*pair, choice).len() > 1)
            .collect()
    }

    /// Whether messages cross the gap after column `before` in a straight line.
    fn is_crossed(&self, before: usize, choice: &Choice, around: &Pairs) -> bool {
        self.talking
            .iter()
            .any(|pair| self.columns_of(*pair, choice).contains(&before) && !around.contains(pair))
    }

    /// The gap after each column except the last: wider than any message that crosses it.
    /// `ways` is what these need.
    fn gaps(&self, blocks: &[Block], choice: &Choice, ways: &[i32]) -> Vec<i32> {
        let frame = self.frame(blocks, choice);
        ways.iter()
            .enumerate()
            .map(|(before, way)| self.gap(before, blocks, choice, *way, frame))
            .collect()
    }

    /// What messages need in each gap if those between the pairs of roles in `around` go around
    /// others.
    fn ways(&self, choice: &Choice, around: &Pairs) -> Vec<i32> {
        let columns = self.seatings[choice.seating].columns.len();
        (0..columns - 1)
            .map(|before| self.way(before, choice, around))
            .collect()
    }

    /// What messages need in the gap after column `before`.
    fn way(&self, before: usize, choice: &Choice, around: &Pairs) -> i32 {
        let is_tall = self.room.is_tall;
        let crossing = self.talking.iter().filter(|pair| {
            let gaps = self.columns_of(**pair, choice);
            // In rows, messages that go around other roles are dots.
            let is_dot = is_tall && around.contains(*pair);
            let ends_here = gaps.start == before || gaps.end == before + 1;
            !is_dot && ends_here && gaps.contains(&before)
        });
        crossing
            .map(|pair| self.turned(self.message(*pair, choice)).0)
            .max()
            .map_or(0, |widest| {
                widest * self.rows(before, choice, around) + 2 * CLEAR + choice.travel
            })
    }

    /// The gap after column `before`, in which messages need `way`.
    fn gap(&self, before: usize, blocks: &[Block], choice: &Choice, way: i32, frame: Frame) -> i32 {
        let is_tall = self.room.is_tall;
        let least = if is_tall {
            choice.letters.part(90)
        } else {
            let names = [before, before + 1].map(|column| self.name_over(column, blocks, choice));
            let names = names[0] + names[1] + choice.letters.part(50);
            names.max(choice.letters.part(160))
        };
        let mut gap = way.max(least);

        // Names and titles are above rows.
        if is_tall {
            gap += self.name(choice);
        }

        let is_edge = self.scene.cluster.as_ref().is_some_and(|cluster| {
            cluster.roles.contains(&before) != cluster.roles.contains(&(before + 1))
        });
        if is_edge {
            gap += 2 * frame.beside + if is_tall { frame.title } else { 0 };
        }

        gap
    }

    /// How far the names of the roles in a column extend beyond it on each side.
    fn name_over(&self, column: usize, blocks: &[Block], choice: &Choice) -> i32 {
        let column = &self.seatings[choice.seating].columns[column];
        column
            .iter()
            .map(|role| {
                let narrower = self.depth(column, blocks) - blocks[*role].depth;
                self.overhang(*role, &blocks[*role].card, choice) - narrower / 2
            })
            .max()
            .unwrap_or(0)
            .max(0)
    }

    /// Between rows of actors, the number of rows that messages need in the gap after row `before`
    /// if one rests on each line.
    fn rows(&self, before: usize, choice: &Choice, around: &Pairs) -> i32 {
        if !self.room.is_tall {
            return 1;
        }

        let crossing = self.lines.iter().filter(|(pair, _)| {
            self.columns_of(*pair, choice).contains(&before) && !around.contains(pair)
        });
        let widths: i32 = crossing
            .map(|(pair, count)| count * self.message(*pair, choice).width)
            .sum();
        ((2 * widths + self.room.width) / (2 * self.room.width)).clamp(1, ROWS_MAX)
    }

    /// Distributes spare space among the gaps that messages cross, or among all gaps if no messages
    /// cross any. Returns how much it used.
    fn widen(&self, gaps: &mut [i32], spare: i32, choice: &Choice, around: &Pairs) -> i32 {
        let mut wider: Vec<usize> = (0..gaps.len()).collect();
        wider.retain(|before| self.is_crossed(*before, choice, around));
        if wider.is_empty() {
            wider = (0..gaps.len()).collect();
        }

        let share = spare / i32::try_from(wider.len().max(1)).expect("a cast has few roles");
        let mut given = 0;

        for before in wider {
            let gap = &mut gaps[before];
            let most = if self.room.is_tall {
                *gap * 2
            } else {
                (*gap * 5 / 2).clamp(260, 480).max(*gap)
            };

            let more = share.min(most - *gap);
            *gap += more;
            given += more;
        }

        given
    }

    /// Places all actors, if they fit. Also returns the price of messages that go around others.
    fn place(&self, choice: &Choice, cards: &Cards) -> Option<(i32, Arrangement)> {
        let size = self.size(choice);

        // Messages whose straight line would be covered go around, which may cover others.
        let mut straight = self.distant(choice);
        let mut around = Pairs::new();
        let draft = loop {
            let draft = self.place_with(choice, cards, size, &around)?;
            let covered = self.covered(&straight, &draft, choice);
            if covered.is_empty() {
                break draft;
            }
            straight.retain(|pair| !covered.contains(pair));
            around.extend(covered);
        };

        if cards_meet(&draft.arrangement) || self.box_touches_others(&draft.arrangement) {
            return None;
        }

        let connections = self.clear_lines(&draft, choice)?;
        let lane = if around.is_empty() { 0 } else { LANE };
        let arrangement = Arrangement {
            connections,
            ..draft.arrangement
        };
        Some((lane, arrangement))
    }

    /// Which of these pairs of roles have a line between them that would pass over another actor.
    fn covered(&self, pairs: &Pairs, draft: &Draft<'_>, choice: &Choice) -> Pairs {
        let mut covered = Pairs::new();
        for &(one, other) in &self.scene.connections {
            let pair = (one.role, other.role);
            if pairs.contains(&pair)
                && !covered.contains(&pair)
                && !self.line(one, other, draft, choice).is_clear
            {
                covered.insert(pair);
            }
        }
        covered
    }

    /// The lines along which messages travel, if none of them is covered.
    fn clear_lines(&self, draft: &Draft<'_>, choice: &Choice) -> Option<Vec<Connection>> {
        // Most arrangements fail because of a single line, and mostly it is the same one.
        if let Some((one, other)) = self.last_covered.get()
            && !self.line(one, other, draft, choice).is_clear
        {
            return None;
        }

        let mut lines = Vec::new();
        for &(one, other) in &self.scene.connections {
            let line = self.line(one, other, draft, choice);
            if !line.is_clear {
                self.last_covered.set(Some((one, other)));
                return None;
            }
            lines.push(line);
        }
        Some(lines)
    }

    /// The lines along which messages travel.
    fn lines(&self, draft: &Draft<'_>, choice: &Choice) -> impl Iterator<Item = Connection> {
        self.scene
            .connections
            .iter()
            .map(|(one, other)| self.line(*one, *other, draft, choice))
    }

    /// The line between two actors.
    fn line(&self, one: Actor, other: Actor, draft: &Draft<'_>, choice: &Choice) -> Connection {
        let message = self.message((one.role, other.role), choice);
        connection::between(&draft.arrangement, one, other, message, &draft.lane)
    }

    /// The size of the picture.
    fn size(&self, choice: &Choice) -> Size {
        Size {
            width: self.room.width,
            height: choice.height,
        }
    }

    /// How much space the cards of these forms need.
    fn needs(&self, choice: &Choice, forms: &[(i32, Cards)]) -> Needs {
        let ways = self.ways(choice, &Pairs::new());
        Needs {
            least: self.needed(choice, &self.least(forms), &ways).0,
            ways,
            of_forms: vec![OnceCell::new(); forms.len()],
        }
    }

    /// The space that these cards need along the sequence of roles and across it.
    fn needed(&self, choice: &Choice, cards: &Cards, ways: &[i32]) -> (i32, i32) {
        let blocks = self.blocks(choice, cards);
        let gaps = self.gaps(&blocks, choice, ways);

        // In a picture without any space, this is what is missing.
        let (_, along) = self.lengthwise(0, choice, &blocks, &gaps);
        let across = self.crosswise(0, choice, &blocks, 0).length;

        let breadth = self.seatings[choice.seating]
            .columns
            .iter()
            .map(|column| self.breadth(column, &blocks, choice))
            .max();
        (-along, breadth.unwrap_or(0) - across)
    }

    /// How deep a column is.
    fn depth(&self, column: &[usize], blocks: &[Block]) -> i32 {
        column
            .iter()
            .map(|role| blocks[*role].depth)
            .max()
            .unwrap_or(0)
    }

    /// Where the first column begins, and the space that is left along the sequence of roles. It is
    /// negative if there is too little.
    fn lengthwise(
        &self,
        along: i32,
        choice: &Choice,
        blocks: &[Block],
        gaps: &[i32],
    ) -> (i32, i32) {
        let Frame { beside, title } = self.frame(blocks, choice);
        let (end, top) = if !self.room.is_tall {
            (beside, 0)
        } else if title > 0 {
            (choice.letters.value, self.name(choice) + title)
        } else {
            (0, self.name(choice))
        };

        let deep: i32 = self.seatings[choice.seating]
            .columns
            .iter()
            .map(|column| self.depth(column, blocks))
            .sum();
        let gaps: i32 = gaps.iter().sum();
        let spare = along - 2 * RIM - top - 2 * end - gaps - deep;
        (RIM + top + end, spare)
    }

    /// The space for columns, which is less than `across` if messages of this thickness go around
    /// them.
    fn crosswise(&self, across: i32, choice: &Choice, blocks: &[Block], lane: i32) -> Span {
        let Frame { beside, title } = self.frame(blocks, choice);
        let (before, after) = if self.room.is_tall {
            (beside, beside)
        } else if title > 0 {
            (self.name(choice) + title, choice.letters.value)
        } else {
            (self.name(choice), 0)
        };
        let free = across - 2 * RIM - before - after - lane;
        Span {
            middle: RIM + before + free / 2 - across / 2,
            length: free,
        }
    }

    /// Does the same as `place`, with the messages between the pairs of roles in `around` going
    /// around the others.
    fn place_with(
        &self,
        choice: &Choice,
        cards: &Cards,
        size: Size,
        around: &Pairs,
    ) -> Option<Draft<'_>> {
        let (along, across) = self.turned(size);
        let is_tall = self.room.is_tall;

        let mut blocks = self.blocks(choice, cards);
        let mut gaps = self.gaps(&blocks, choice, &self.ways(choice, around));
        let (start, mut spare) = self.lengthwise(along, choice, &blocks, &gaps);
        if spare < 0 {
            return None;
        }

        let thick = around
            .iter()
            .map(|pair| {
                if is_tall {
                    choice.letters.value
                } else {
                    self.message(*pair, choice).height.max(1)
                }
            })
            .max()
            .unwrap_or(0);

        let around_all = connection::around_all(self.scene, around);
        let lane = connection::lane_width(&around_all, thick);
        let free = self.crosswise(across, choice, &blocks, lane);

        if !self.share(&mut blocks, free, choice) {
            return None;
        }
        self.align(&mut blocks, free.length, choice);

        // Spare space goes to peers first, to make their connections long, and then to the gaps.
        let deepest = if is_tall { along } else { free.length * 9 / 4 };
        spare -= self.spread(&mut blocks, spare, deepest);
        spare -= self.widen(&mut gaps, spare, choice, around);

        // On a slide that scrolls, a picture is no taller than it needs to be.
        let may_shrink = is_tall && self.room.heights.len() > 1;
        let size = Size {
            height: if may_shrink {
                along - spare
            } else {
                size.height
            },
            ..size
        };

        let mut at = start + spare / 2 - along / 2;

        for (nth, column) in self.seatings[choice.seating].columns.iter().enumerate() {
            let deep = self.depth(column, &blocks);
            for role in column {
                blocks[*role].start = at + (deep - blocks[*role].depth) / 2;
            }
            at += deep + gaps.get(nth).unwrap_or(&0);
        }

        let tracks = self.tracks.iter();
        let tracks =
            tracks.filter(|(role, _)| matches!(blocks[**role].shape, Shape::Rail | Shape::Chain));
        Some(Draft {
            arrangement: self.finished(choice, &blocks, size),
            lane: Lane {
                around: around_all,
                thick,
                tracks: tracks.map(|(role, tracks)| (*role, tracks)).collect(),
                is_tall,
            },
        })
    }

    /// Makes ellipses deeper, up to `most`. Returns how much space that takes.
    fn spread(&self, blocks: &mut [Block], spare: i32, most: i32) -> i32 {
        let is_alone = blocks.len() == 1;
        let ellipses: Vec<&mut Block> = blocks
            .iter_mut()
            .filter(|block| block.shape == Shape::Ellipse)
            .collect();

        let count = i32::try_from(ellipses.len()).expect("a cast has few roles");
        let share = if is_alone {
            spare
        } else {
            spare * 6 / 10 / count.max(1)
        };

        let mut given = 0;
        for block in ellipses {
            let more = share.min((most - block.depth).max(0));
            block.depth += more;
            given += more;
        }
        given
    }

    /// The arrangement with these blocks, still without lines.
    fn finished(&self, choice: &Choice, blocks: &[Block], size: Size) -> Arrangement {
        let mut at = BTreeMap::new();
        for (role, block) in blocks.iter().enumerate() {
            let actors = self.scene.cast.actors_of(role);
            for (actor, place) in actors.zip(self.spots(role, block)) {
                at.insert(actor, Area::around(place, block.card.size()));
            }
        }

        let cards = blocks.iter().map(|block| Card::clone(&block.card));
        let mut arrangement = Arrangement {
            letters: choice.letters,
            cards: cards.collect(),
            at,
            connections: Vec::new(),
            names: Vec::new(),
            cluster: None,
            lines: if choice.lines == 0 { 2 } else { choice.lines },
            size,
            is_tall: self.room.is_tall,
        };

        self.add_names(&mut arrangement, choice);
        self.add_frame(&mut arrangement, blocks, choice);
        arrangement
    }

    /// The positions of a role's actors.
    fn spots(&self, role: usize, block: &Block) -> Vec<Point> {
        let Span { middle, length } = block.across;
        let count = self.counts[role];
        let (depth, _) = self.turned(block.card.size());

        // Positions along the sequence of roles and across it.
        let spots: Vec<(i32, i32)> = match block.shape {
            Shape::Ellipse => {
                let first = match (self.room.is_tall, self.counts.len()) {
                    // In a narrow picture, pairs of actors need the fewest rows.
                    (true, _) if count % 2 == 0 => First::TopLeft,
                    (true, _) | (_, 1) => First::Top,
                    _ => First::Left,
                };

                let centre = block.start + block.depth / 2;
                let along = (block.depth - depth) / 2;
                let across = (length - block.length) / 2;

                let places = ellipse(count, first)
                    .into_iter()
                    .map(|(x, y)| if self.room.is_tall { (y, x) } else { (x, y) });
                places
                    .map(|(main, cross)| {
                        (centre + main * along / 1000, middle + cross * across / 1000)
                    })
                    .collect()
            }
            Shape::Chain => (0..count)
                .map(|nth| (block.start + depth / 2 + nth * block.pitch, middle))
                .collect(),
            _ => {
                // A rail lies beyond the last role, or else before the first.
                let is_before = role == 0 && self.counts.len() > 1;
                let before = if is_before { block.depth - depth } else { 0 };
                let main = block.start + before + depth / 2;

                // Actors with a speech bubble above them stay level with the other roles if
                // there is room.
                let above = if self.room.is_tall {
                    0
                } else {
                    block.card.above / 2
                };
                let highest = middle - (length - block.length) / 2;
                let first = (middle - block.pitch * (count - 1) / 2 - above).max(highest);
                (0..count)
                    .map(|nth| (main, first + nth * block.pitch))
                    .collect()
            }
        };

        let is_tall = self.room.is_tall;
        spots
            .into_iter()
            .map(|(main, cross)| {
                if is_tall {
                    point(cross, main)
                } else {
                    point(main, cross)
                }
            })
            .collect()
    }

    /// Adds the names of the roles.
    fn add_names(&self, arrangement: &mut Arrangement, choice: &Choice) {
        let letters = arrangement.letters;
        let away = letters.part(55) + RING + 3;
        let edge = arrangement.size.width / 2;
        for role in 0..self.counts.len() {
            let actors = self.scene.cast.actors_of(role);
            let all = actors
                .map(|actor| arrangement.at[&actor])
                .reduce(Area::union)
                .expect("a role has an actor");

            // Messages pass between two roles in one column, so the second name is below.
            let is_crossed = self.seatings[choice.seating].columns.iter().any(|column| {
                column[0] != role
                    && column.contains(&role)
                    && self.pairs.contains(&(column[0], role))
            });
            let y = if is_crossed && !self.room.is_tall {
                all.bottom() + away
            } else {
                all.top() - away
            };

            let width = self.name_width(role, letters);
            let x = if self.room.is_tall {
                // Above a row, a name begins where the first actor does.
                all.left().min(edge - width).max(-edge)
            } else {
                let most = (edge - width / 2).abs();
                (all.x + arrangement.cards[role].aside).clamp(-most, most)
            };
            arrangement.names.push(point(x, y));
        }
    }

    /// Adds the box around the roles of a cluster, with space for its title.
    fn add_frame(&self, arrangement: &mut Arrangement, blocks: &[Block], choice: &Choice) {
        let Some(cluster) = &self.scene.cluster else {
            return;
        };
        let inside = arrangement
            .at
            .iter()
            .filter(|(actor, _)| cluster.roles.contains(&actor.role));
        let Some(all) = inside.map(|(_, area)| *area).reduce(Area::union) else {
            return;
        };

        let Frame { beside, title } = self.frame(blocks, choice);
        let width = measure::bold(&cluster.title, choice.letters.value) + choice.letters.value;
        let wider = (width - all.width - 2 * beside).max(0) / 2;
        let left = all.left() - beside - wider;
        let right = all.right() + beside + wider;

        // A long title may need space on the other side.
        let edge = arrangement.size.width / 2 - 2;
        let (left, right) = (left - (right - edge).max(0), right + (-edge - left).max(0));

        let top = all.top() - self.name(choice) - title;
        let bottom = all.bottom() + choice.letters.part(75);
        arrangement.cluster = Some(Area::between(
            point(left.max(-edge), top),
            point(right.min(edge), bottom),
        ));
    }

    /// Whether the box around a cluster touches an actor of a role before or after it, which can
    /// happen if its title is long.
    fn box_touches_others(&self, arrangement: &Arrangement) -> bool {
        let cluster = self.scene.cluster.as_ref().zip(arrangement.cluster);
        cluster.is_some_and(|(cluster, area)| {
            let [first, last] = [cluster.roles.first(), cluster.roles.last()];
            let is_outside = |role| Some(role) < first || Some(role) > last;
            arrangement
                .at
                .iter()
                .any(|(who, at)| is_outside(&who.role) && area.meets(*at, 2))
        })
    }

    /// Arranges a cast that does not fit: in a picture larger than the room, which is then scaled
    /// down. No card covers another, and no message covers a card unless avoiding that would make
    /// the letters tiny.
    fn overflow(&self) -> Arrangement {
        let &(value, row, _) = self.room.letters.last().expect("there are letters");
        let letters = Letters {
            value,
            row: value * row / 100,
        };

        let smallest = &Choice {
            letters,
            ..self.plans()[0]
        };
        let forms = self.forms(letters);
        let (_, cards) = forms.first().expect("there is a form for each role");
        let distant = self.distant(smallest);

        let sizes = std::iter::successors(larger(&self.room.size()), larger);
        let mut placed = sizes
            .filter_map(|size| self.place_with(smallest, cards, size, &distant))
            .filter(|draft| !cards_meet(&draft.arrangement))
            .map(|draft| Arrangement {
                connections: self.lines(&draft, smallest).collect(),
                ..draft.arrangement
            });
        let first = placed
            .next()
            .expect("in a large picture, everybody has a place");

        if connection::are_clear(&first) {
            return first;
        }
        placed.take(3).find(connection::are_clear).unwrap_or(first)
    }
}

/// The next larger size for a picture that overflows.
fn larger(size: &Size) -> Option<Size> {
    Some(Size {
        width: size.width * 5 / 4,
        height: size.height * 5 / 4,
    })
}

/// Whether any two cards touch, which can happen with many peers on an ellipse.
fn cards_meet(arrangement: &Arrangement) -> bool {
    let cards: Vec<Area> = arrangement.at.values().copied().collect();
    cards
        .iter()
        .enumerate()
        .any(|(nth, card)| cards[..nth].iter().any(|one| one.meets(*card, 2)))
}

/// Where the first point of an ellipse is.
#[derive(Clone, Copy, PartialEq, Eq)]
enum First {
    Left,
    Top,
    /// Beside the last point.
    TopLeft,
}

/// Places `count` points on an ellipse stretched to fill the square from −1000 to 1000, clockwise.
fn ellipse(count: i32, first: First) -> Vec<(i32, i32)> {
    let turn = std::f64::consts::TAU / f64::from(count);
    let start = match first {
        First::Left => 0.5 * std::f64::consts::TAU,
        First::Top => -0.25 * std::f64::consts::TAU,
        First::TopLeft => -0.25 * std::f64::consts::TAU - turn / 2.0,
    };

    let places = (0..count).map(|nth| (start + turn * f64::from(nth)).sin_cos());
    let x: Vec<f64> = places.clone().map(|(_, x)| x).collect();
    let y: Vec<f64> = places.map(|(y, _)| y).collect();
    stretched(&x).zip(stretched(&y)).collect()
}

/// Stretches numbers to fill the range from −1000 to 1000. The last digits of a sine differ between
/// machines, so we round them away.
fn stretched(places: &[f64]) -> impl Iterator<Item = i32> {
    let least = places.iter().copied().fold(f64::MAX, f64::min);
    let most = places.iter().copied().fold(f64::MIN, f64::max);
    places
        .iter()
        .map(move |place| ((2.0 * place - least - most) / (most - least) * 1000.0).round() as i32)
}
