//! Turns a cast into an arrangement: the position of every actor. The same rules serve every cast.
//!
//! Roles are placed in the order of the cast, in columns on a wide screen and in rows on a phone.
//! As in flexbox, the *main axis* is the direction in which roles follow each other, and the *cross
//! axis* that in which the actors of a role do. "Column" below also means a row on a phone.
//!
//! Peers, meaning actors that send to their own role, are placed on an ellipse. The gap between two
//! roles is wider than the widest message that crosses it, so no message ever covers a card.
//! Messages that would have to cross another role's column take a detour around it.
//!
//! Two roles may share a column, which leaves more room for everything else.
//!
//! Everything that makes a picture worse has a cost: small text, compact cards, narrow gaps. A cost
//! of 1 is about as bad as text that is 1 % smaller. All costs except that of detours are known
//! before anything is placed, so the search is branch and bound: it skips every candidate that
//! cannot beat the best arrangement so far.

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
/// The distances that a message may travel in a gap, with their costs: a long way, enough to see it
/// move, and the bare minimum.
const TRAVELS: [(i32, i32); 3] = [(80, 0), (44, 8), (16, 26)];
/// The same between rows, which are closer together.
const TRAVELS_TALL: [(i32, i32); 3] = [(44, 0), (24, 8), (12, 22)];

/// The options for the maximum number of lines in a message, with their costs. With 0 lines, a gap
/// may be narrower than a text, and a message that does not fit there is drawn as a dot.
const LINES: [(usize, i32); 3] = [(1, 0), (2, 8), (0, 60)];

/// The cost of peers that stand in a line with their messages beside it, instead of on an ellipse.
const RAIL: i32 = 24;
/// The cost of two roles in one column.
const SHARED: i32 = 8;

/// The number of font sizes in a row that may fail to fit before larger ones are skipped.
const FAILURES_MAX: usize = 3;

/// The cost of having any detours.
const LANE: i32 = 10;

/// Two roles, in the order of the cast.
type Pair = (usize, usize);
/// Pairs of roles.
type Pairs = BTreeSet<Pair>;

/// One point in the search space: every layout decision except the forms of the cards.
#[derive(Clone, Copy, Debug)]
struct Choice {
    price: i32,
    letters: Letters,
    height: i32,
    lines: usize,
    travel: i32,
    /// Whether peers stand on an ellipse rather than in a line with their messages beside it.
    are_around: bool,
    /// An index into [`LayoutSolver::assignments`].
    seating: usize,
}

impl Choice {
    /// Returns the fields that determine how much space cards need. The height is not among them.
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

/// The space that cards need, whatever the height of the picture. Most candidates are too large,
/// and this rejects them once for all heights.
struct Needs {
    /// The space that messages need in each gap between columns.
    ways: Vec<i32>,
    /// The main size with the smallest card of each role, which is a lower bound.
    least: i32,
    /// The main and cross size for each of the [`LayoutSolver::card_combinations`].
    of_forms: Vec<OnceCell<(i32, i32)>>,
}

impl Needs {
    /// Whether `cards`, the combination at `index`, fit into the picture without detours.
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

/// An assignment of roles to columns.
struct Seating {
    columns: Vec<Vec<usize>>,
    /// The column of each role.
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

/// The arrangements so far, because a deck shows each of its casts many times. The key contains
/// everything that an arrangement depends on.
static KNOWN: Mutex<BTreeMap<String, Arc<OnceLock<Arrangement>>>> = Mutex::new(BTreeMap::new());
/// The number of arrangements at which the cache is cleared.
const KNOWN_MAX: usize = 1_000;

/// Returns the cached arrangement of a scene, or computes it with `compute`.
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

    // The lock is released, so only threads that need this same arrangement wait for it.
    arrangement.get_or_init(|| arranged(scene, room)).clone()
}

/// Arranges a scene for a portrait window: in rows, or in columns if that is cheaper.
pub fn arrange_on_phone(scene: &Scene) -> Arrangement {
    if let Some(history) = &scene.history {
        return history::arrange(scene, history, TALL);
    }
    remembered(scene, TALL, in_rows)
}

/// Arranges a scene for a landscape viewport: in columns, or in a single row if there is only one
/// role and it has no connections or at most two actors.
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

/// Returns the cheapest arrangement in any of these viewports; ties go to the earlier one. If
/// nothing fits, the picture overflows the first.
fn cheapest(scene: &Scene, rooms: &[Room]) -> Arrangement {
    let best = rooms
        .iter()
        .fold(None, |best, room| place(scene, *room, best));
    best.map_or_else(|| Layout::new(scene, rooms[0]).overflow(), |(_, best)| best)
}

/// An arrangement with its cost.
type Priced = (i32, Arrangement);

/// Searches for an arrangement that fits into `viewport` and is cheaper than `best`. Returns `best`
/// if there is none.
fn place(scene: &Scene, room: Room, mut best: Option<Priced>) -> Option<Priced> {
    let layout = Layout::new(scene, room);
    let (mut forms, mut needs) = (FxHashMap::default(), FxHashMap::default());

    for plan in layout.plans() {
        // From small fonts to large ones: if the smallest that would be cheaper do not fit, larger
        // ones hardly ever do.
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

/// An arrangement whose connections are not routed yet.
struct Draft<'a> {
    arrangement: Arrangement,
    /// The routes of the lines that cannot go straight.
    lane: Lane<'a>,
}

/// Lays out one scene in one viewport.
struct Layout<'a> {
    scene: &'a Scene,
    room: Room,
    contents: Vec<Contents>,
    /// The number of actors of each role.
    counts: Vec<i32>,
    /// The pairs of roles that send to each other, each in the order of the cast.
    pairs: Pairs,
    /// The same pairs, each with its number of connections.
    lines: Vec<(Pair, i32)>,
    /// The pairs that exchange messages, even if no connection is drawn.
    talking: Vec<Pair>,
    /// Whether the actors of each role send to each other.
    are_peers: Vec<bool>,
    /// The candidate assignments of roles to columns. In the first, no column is shared.
    seatings: Vec<Seating>,
    /// The lines beside the actors of each role of peers, if these do not stand on an ellipse.
    tracks: BTreeMap<usize, Tracks>,
    /// The names of the roles.
    names: Vec<String>,
    /// Cached measurements, because many candidates have the same parts.
    measured: RefCell<Sizes>,
    /// The connection that made the last candidate fail.
    last_covered: Cell<Option<(Actor, Actor)>>,
}

/// The measurements of the parts of a picture.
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

/// The space that the actors of a role take up.
struct Block {
    card: Rc<Card>,
    /// The size of the whole block on the main axis.
    depth: i32,
    /// The size of one actor on the cross axis.
    length: i32,
    shape: Shape,
    /// The distance from one actor to the next, if they stand in a line.
    pitch: i32,
    /// Where the block begins on the main axis.
    start: i32,
    /// The interval that it may use on the cross axis.
    across: Span,
}

/// An interval on the cross axis.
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

/// How the actors of a role are positioned.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Shape {
    /// A line along the cross axis.
    Line,
    /// A line of actors that send to each other beside it.
    Rail,
    /// On a phone, a line of peers along the main axis. Neighbours send to each other directly.
    Chain,
    Ellipse,
}

impl Shape {
    /// Whether the actors stand in a line along the cross axis.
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

    /// Lists the assignments to try: one role per column, or the last role below the one before it,
    /// or below the first one, which closes a circle. No message may pass behind an actor of the
    /// same column.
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

    /// Returns all combinations of choices, cheapest first. Their font is still a placeholder.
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

    /// Returns the cost of a picture that needs scrolling even when it is scaled down to the
    /// smallest legible text: 1 for every two hidden pixels.
    fn hidden(&self, height: i32, value: i32) -> i32 {
        let letters = Letters { value, row: 0 };
        let least = height * LETTERS_MIN / letters.name();
        self.room.seen.map_or(0, |seen| (least - seen).max(0) / 2)
    }

    /// Returns the cheapest combinations of cards, one card per role, sorted by cost.
    fn forms(&self, letters: Letters) -> Vec<(i32, Cards)> {
        let mut all: Vec<(i32, Vec<Form>)> = vec![(0, Vec::new())];
        for role in 0..self.contents.len() {
            let useful = self.useful_forms(role, letters);
            let mut longer = Vec::new();
            for (price, forms) in &all {
                for (form, more) in &useful {
                    // Mixed forms look untidy, so each further form costs extra.
                    let is_new = !forms.is_empty() && !forms.contains(form);
                    let price = price + more + if is_new { 4 } else { 0 };
                    longer.push((price, [&forms[..], &[*form]].concat()));
                }
            }
            // A beam search, because the number of combinations is exponential in that of roles.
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

    /// Returns the forms worth trying for the cards of a role, with their costs. A form is left out
    /// if the actors do not all fit on the cross axis, or if another form is both smaller and
    /// cheaper. If no form fits, the shortest one is kept, for a picture that overflows.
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

    /// Returns the card of each role that is smallest on the main axis.
    fn least(&self, forms: &[(i32, Cards)]) -> Cards {
        let mut least = Vec::new();
        for role in 0..self.counts.len() {
            let cards = forms.iter().map(|(_, cards)| &cards[role]);
            let flattest = cards.min_by_key(|card| self.turned(card.size()).0);
            least.extend(flattest.map(Rc::clone));
        }
        least
    }

    /// Returns the size of the widest message between two roles, or zero if there is none.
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

    /// Returns the card of a role in this form and font.
    fn card(&self, role: usize, form: Form, letters: Letters) -> Rc<Card> {
        let key = (role, form, letters.value, letters.row);
        let cards = &mut self.measured.borrow_mut().cards;
        let made = || Rc::new(card(&self.contents[role], form, letters));
        Rc::clone(cards.entry(key).or_insert_with(made))
    }

    /// Converts a size to its extents on the main and the cross axis.
    #[inline]
    fn turned(&self, Size { width, height }: Size) -> (i32, i32) {
        if self.room.is_tall {
            (height, width)
        } else {
            (width, height)
        }
    }

    /// Returns the height reserved for role names. A single role has no name.
    fn name(&self, choice: &Choice) -> i32 {
        if self.counts.len() > 1 {
            choice.letters.value + RING + 3
        } else {
            0
        }
    }

    /// Returns the width of a role's name, which `stage.css` sets at 0.9em.
    fn name_width(&self, role: usize, letters: Letters) -> i32 {
        let names = &mut self.measured.borrow_mut().names;
        *names
            .entry((role, letters.value))
            .or_insert_with(|| measure::bold(&self.names[role], letters.part(90)))
    }

    /// Returns how far the name of a role extends beyond its actors on each side; negative if it is
    /// narrower.
    fn overhang(&self, role: usize, card: &Card, choice: &Choice) -> i32 {
        (self.name_width(role, choice.letters) - card.width) / 2 + card.aside.abs()
    }

    /// Returns the padding for the box around a cluster; zero if there is none.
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

    /// Picks the formation of a role and measures it. The block is not positioned yet.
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

    /// Returns the cross size of all actors of a role, unless they stand on an ellipse.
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

    /// Returns the gap between two roles in the same column, and the space that the name of the
    /// second needs below it. That name is above its actors, unless messages pass there.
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

    /// Returns the minimum cross size of a column.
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

    /// Gives each block its interval on the cross axis. Returns whether all columns fit.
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

            // A card grows only by less than two fifths of its new size.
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

    /// Returns the largest pitch at which the actors of a role fit into `available`.
    fn pitch_max(&self, role: usize, block: &Block, free: i32) -> i32 {
        (free - block.length) / (self.counts[role] - 1)
    }

    /// Returns the gaps that the messages between two roles cross. Gap `i` follows column `i`.
    fn columns_of(&self, (one, other): Pair, choice: &Choice) -> Range<usize> {
        let column_of = &self.seatings[choice.seating].column_of;
        let (one, other) = (column_of[one], column_of[other]);
        one.min(other)..one.max(other)
    }

    /// Returns the pairs of connected roles that have other columns between them.
    fn distant(&self, choice: &Choice) -> Pairs {
        let pairs = self.pairs.iter().copied();
        pairs
            .filter(|pair| self.columns_of(*pair, choice).len() > 1)
            .collect()
    }

    /// Whether messages cross a gap in a straight line.
    fn is_crossed(&self, before: usize, choice: &Choice, around: &Pairs) -> bool {
        self.talking
            .iter()
            .any(|pair| self.columns_of(*pair, choice).contains(&before) && !around.contains(pair))
    }

    /// Returns the size of the gap after each column except the last, given the space that messages
    /// need in each.
    fn gaps(&self, blocks: &[Block], choice: &Choice, ways: &[i32]) -> Vec<i32> {
        let frame = self.frame(blocks, choice);
        ways.iter()
            .enumerate()
            .map(|(before, way)| self.gap(before, blocks, choice, *way, frame))
            .collect()
    }

    /// Returns the space that messages need in each gap, if the pairs in `detours` take a detour.
    fn ways(&self, choice: &Choice, around: &Pairs) -> Vec<i32> {
        let columns = self.seatings[choice.seating].columns.len();
        (0..columns - 1)
            .map(|before| self.way(before, choice, around))
            .collect()
    }

    /// Returns the space that messages need in one gap. A message that crosses several gaps counts
    /// only in its first and its last.
    fn way(&self, before: usize, choice: &Choice, around: &Pairs) -> i32 {
        let is_tall = self.room.is_tall;
        let crossing = self.talking.iter().filter(|pair| {
            let gaps = self.columns_of(**pair, choice);
            // In rows, messages on a detour are dots.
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

    /// Returns the size of one gap, with room for its messages, for role names, and for the edge of
    /// a cluster.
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

    /// Returns how far the names of the roles in a column extend beyond it on each side.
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

    /// Returns how many rows of messages a gap between rows of actors needs if one message rests on
    /// each connection. Between columns, it is 1.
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
        // The total width divided by that of the viewport, rounded to the nearest integer.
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

    /// Places all actors and routes their connections, if everything fits. Also returns the cost of
    /// the detours.
    fn place(&self, choice: &Choice, cards: &Cards) -> Option<(i32, Arrangement)> {
        let size = self.size(choice);

        // Obstructed lines take a detour. That moves the actors and may obstruct other lines, so
        // this repeats until there are no new ones.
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

    /// Returns those of `pairs` that have an obstructed connection.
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

    /// Routes all connections, or returns `None` as soon as one is obstructed.
    fn clear_lines(&self, draft: &Draft<'_>, choice: &Choice) -> Option<Vec<Connection>> {
        // Most candidates fail because of a single line, usually the same one, so that is tried
        // first.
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

    /// Routes all connections, obstructed or not.
    fn lines(&self, draft: &Draft<'_>, choice: &Choice) -> impl Iterator<Item = Connection> {
        self.scene
            .connections
            .iter()
            .map(|(one, other)| self.line(*one, *other, draft, choice))
    }

    /// Routes the connection between two actors.
    fn line(&self, one: Actor, other: Actor, draft: &Draft<'_>, choice: &Choice) -> Connection {
        let message = self.message((one.role, other.role), choice);
        connection::between(&draft.arrangement, one, other, message, &draft.lane)
    }

    fn size(&self, choice: &Choice) -> Size {
        Size {
            width: self.room.width,
            height: choice.height,
        }
    }

    /// Prepares the space requirements of these combinations, which are then measured on demand.
    fn needs(&self, choice: &Choice, forms: &[(i32, Cards)]) -> Needs {
        let ways = self.ways(choice, &Pairs::new());
        Needs {
            least: self.needed(choice, &self.least(forms), &ways).0,
            ways,
            of_forms: vec![OnceCell::new(); forms.len()],
        }
    }

    /// Returns the main and the cross size that these cards need.
    fn needed(&self, choice: &Choice, cards: &Cards, ways: &[i32]) -> (i32, i32) {
        let blocks = self.blocks(choice, cards);
        let gaps = self.gaps(&blocks, choice, ways);

        // In a picture of size 0, the spare space is the negative of what is needed.
        let (_, along) = self.lengthwise(0, choice, &blocks, &gaps);
        let across = self.crosswise(0, choice, &blocks, 0).length;

        let breadth = self.seatings[choice.seating]
            .columns
            .iter()
            .map(|column| self.breadth(column, &blocks, choice))
            .max();
        (-along, breadth.unwrap_or(0) - across)
    }

    /// Returns the size of a column on the main axis.
    fn depth(&self, column: &[usize], blocks: &[Block]) -> i32 {
        column
            .iter()
            .map(|role| blocks[*role].depth)
            .max()
            .unwrap_or(0)
    }

    /// Returns where the first column begins, and the spare space on the main axis, which is
    /// negative if the columns do not fit.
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

    /// Returns the interval of the cross axis that is left for columns after margins, names, the
    /// cluster's box and the lane for detours.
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

    /// Places all actors in a picture of this size, with a lane for the pairs in `detours`. `None`
    /// if they do not fit.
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

    /// Stretches ellipses along the main axis, each up to `size_max`. Returns how much space that
    /// takes.
    fn spread(&self, blocks: &mut [Block], spare: i32, most: i32) -> i32 {
        let is_alone = blocks.len() == 1;
        let ellipses: Vec<&mut Block> = blocks
            .iter_mut()
            .filter(|block| block.shape == Shape::Ellipse)
            .collect();

        let count = i32::try_from(ellipses.len()).expect("a cast has few roles");
        // Beside other roles, ellipses leave two fifths of the spare space for the gaps.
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

    /// Turns positioned blocks into an arrangement, still without connections.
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

    /// Returns the centres of a role's actors.
    fn spots(&self, role: usize, block: &Block) -> Vec<Point> {
        let Span { middle, length } = block.across;
        let count = self.counts[role];
        let (depth, _) = self.turned(block.card.size());

        // Coordinates on the main and the cross axis.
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
                // The tracks of a rail lie after the actors, except for the first of several roles.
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

    /// Arranges a cast that does not fit, in a picture larger than the viewport, which is then
    /// scaled down. No card covers another, and no message covers a card unless avoiding that would
    /// make the text tiny.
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
        // Three more sizes nearly double the picture, which halves its text.
        placed.take(3).find(connection::are_clear).unwrap_or(first)
    }
}

/// Returns the next size to try for a picture that overflows. Never `None`; the `Option` is for
/// `iter::successors`.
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

/// The position of the first point on an ellipse.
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

/// Scales numbers to fill the range from −1000 to 1000. The last digits of a sine differ between
/// machines, and rounding removes them.
fn stretched(places: &[f64]) -> impl Iterator<Item = i32> {
    let least = places.iter().copied().fold(f64::MAX, f64::min);
    let most = places.iter().copied().fold(f64::MIN, f64::max);
    places
        .iter()
        .map(move |place| ((2.0 * place - least - most) / (most - least) * 1000.0).round() as i32)
}
