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
            letters: font,
            lines,
            travel,
            are_around,
            seating,
            ..
        } = *self;
        (font.value, lines, travel, are_around, seating)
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
    fn fit(&self, layout: &Layout<'_>, choice: &Choice, index: usize, cards: &Cards) -> bool {
        let (main, cross) = layout.turned(layout.size(choice));
        // If the smallest cards are too large together, there is no need to measure all others.
        if self.least > main {
            return false;
        }
        let needed = || layout.needed(choice, cards, &self.ways);
        let (needed_main, needed_cross) = *self.of_forms[index].get_or_init(needed);
        needed_main <= main && needed_cross <= cross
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
        for (index, column) in columns.iter().enumerate() {
            for role in column {
                column_of[*role] = index;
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
fn remembered(
    scene: &Scene,
    viewport: Room,
    compute: fn(&Scene, Room) -> Arrangement,
) -> Arrangement {
    let Layout {
        contents, names, ..
    } = Layout::new(scene, viewport);
    let sent = (
        &scene.connections,
        &scene.widest_messages,
        &scene.soliloquists,
    );

    let cluster = scene.cluster.as_ref();
    let cluster = cluster.map(|cluster| (&cluster.title, &cluster.roles));
    let inputs = (
        contents,
        names,
        &scene.cast.roles,
        sent,
        &scene.says,
        cluster,
    );

    let key = format!("{} {} {inputs:?}", viewport.width, viewport.height);

    let mut cache = KNOWN.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() == KNOWN_MAX {
        cache.clear();
    }
    let arrangement = Arc::clone(cache.entry(key).or_default());
    drop(cache);

    // The lock is released, so only threads that need this same arrangement wait for it.
    arrangement.get_or_init(|| compute(scene, viewport)).clone()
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
pub fn arrange(scene: &Scene, viewport: Room) -> Arrangement {
    if let Some(history) = &scene.history {
        return history::arrange(scene, history, viewport);
    }
    remembered(scene, viewport, in_columns)
}

fn in_rows(scene: &Scene, viewport: Room) -> Arrangement {
    let columns = Room {
        is_tall: false,
        ..viewport
    };
    cheapest(scene, &[viewport, columns])
}

fn in_columns(scene: &Scene, viewport: Room) -> Arrangement {
    let [(_, count)] = scene.cast.roles[..] else {
        return cheapest(scene, &[viewport]);
    };
    if viewport.is_tall || (count > 2 && !scene.connections.is_empty()) {
        return cheapest(scene, &[viewport]);
    }

    let row = Room {
        is_tall: true,
        ..viewport
    };
    cheapest(scene, &[row, viewport])
}

/// Returns the cheapest arrangement in any of these viewports; ties go to the earlier one. If
/// nothing fits, the picture overflows the first.
fn cheapest(scene: &Scene, viewports: &[Room]) -> Arrangement {
    let best = viewports
        .iter()
        .fold(None, |best, viewport| place(scene, *viewport, best));
    best.map_or_else(
        || Layout::new(scene, viewports[0]).overflow(),
        |(_, best)| best,
    )
}

/// An arrangement with its cost.
type Priced = (i32, Arrangement);

/// Searches for an arrangement that fits into `viewport` and is cheaper than `best`. Returns `best`
/// if there is none.
fn place(scene: &Scene, viewport: Room, mut best: Option<Priced>) -> Option<Priced> {
    let layout = Layout::new(scene, viewport);
    let (mut combinations, mut needs) = (FxHashMap::default(), FxHashMap::default());

    for plan in layout.plans() {
        // From small fonts to large ones: if the smallest that would be cheaper do not fit, larger
        // ones hardly ever do.
        let mut failures = 0;
        for &(value, row, font_cost) in viewport.letters.iter().rev() {
            let cost = plan.price + font_cost + layout.hidden(plan.height, value);
            let is_cheaper =
                |cost: i32| best.as_ref().is_none_or(|(best_cost, _)| cost < *best_cost);
            if !is_cheaper(cost) {
                continue;
            }

            let font = Letters {
                value,
                row: value * row / 100,
            };
            let choice = Choice {
                letters: font,
                ..plan
            };

            let combinations = &*combinations
                .entry(value)
                .or_insert_with(|| layout.forms(font));
            let needs = needs
                .entry(choice.apart_from_height())
                .or_insert_with(|| layout.needs(&choice, combinations));

            let mut cheaper = combinations
                .iter()
                .enumerate()
                .take_while(|(_, (cards_cost, _))| is_cheaper(cost + cards_cost));
            let found = cheaper.find_map(|(index, (cards_cost, cards))| {
                if !needs.fit(&layout, &choice, index, cards) {
                    return None;
                }
                let (detour_cost, arrangement) = layout.place(&choice, cards)?;
                let cost = cost + cards_cost + detour_cost;
                is_cheaper(cost).then_some((cost, arrangement))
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
    fn new(scene: &'a Scene, viewport: Room) -> Layout<'a> {
        let roles = &scene.cast.roles;

        let mut lines: BTreeMap<Pair, i32> = BTreeMap::new();
        for (one, other) in &scene.connections {
            *lines.entry((one.role, other.role)).or_default() += 1;
        }
        let pairs: Pairs = lines.keys().copied().collect();
        let are_peers = (0..roles.len()).map(|role| pairs.contains(&(role, role)));

        let peers = pairs.iter().filter(|(one, other)| one == other);
        let tracks = peers.map(|(role, _)| {
            let tracks = connection::tracks(scene, *role, viewport.is_tall);
            (*role, tracks)
        });

        let contents = (0..roles.len()).map(|role| Contents::of(scene, role, viewport.is_tall));
        let names = roles
            .iter()
            .map(|(name, count)| describe::role_name(scene, name, *count));

        let mut layout = Layout {
            scene,
            room: viewport,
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
        let has_bubble = self.scene.says.keys().any(|actor| actor.role == last);
        if last < 2 || has_bubble || self.is_peer(last) || self.scene.cluster.is_some() {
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
        let peer_options = if has_peers {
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
        for (lines, lines_cost) in LINES {
            // Between rows, there is no room for a second line.
            if is_tall && lines > 1 {
                continue;
            }
            let is_dot = lines == 0;
            let lines_cost = if is_dot && is_network {
                5 * lines_cost
            } else {
                lines_cost
            };

            for (travel, travel_cost) in travels {
                for &(peers_on_ellipse, rail_cost) in peer_options {
                    for assignment_index in 0..self.seatings.len() {
                        let sharing_cost = if assignment_index > 0 { SHARED } else { 0 };
                        plans.extend(self.room.heights.iter().map(|&(height, height_cost)| {
                            Choice {
                                price: lines_cost
                                    + travel_cost
                                    + rail_cost
                                    + sharing_cost
                                    + height_cost,
                                letters: Letters { value: 0, row: 0 },
                                height: self.room.height * height / 100,
                                lines,
                                travel,
                                are_around: peers_on_ellipse,
                                seating: assignment_index,
                            }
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
    fn hidden(&self, height: i32, font_size: i32) -> i32 {
        let font = Letters {
            value: font_size,
            row: 0,
        };
        let height_min = height * LETTERS_MIN / font.name();
        self.room
            .seen
            .map_or(0, |visible| (height_min - visible).max(0) / 2)
    }

    /// Returns the cheapest combinations of cards, one card per role, sorted by cost.
    fn forms(&self, font: Letters) -> Vec<(i32, Cards)> {
        let mut all: Vec<(i32, Vec<Form>)> = vec![(0, Vec::new())];
        for role in 0..self.contents.len() {
            let useful = self.useful_forms(role, font);
            let mut extended = Vec::new();
            for (cost, forms) in &all {
                for (form, form_cost) in &useful {
                    // Mixed forms look untidy, so each further form costs extra.
                    let is_new = !forms.is_empty() && !forms.contains(form);
                    let cost = cost + form_cost + if is_new { 4 } else { 0 };
                    extended.push((cost, [&forms[..], &[*form]].concat()));
                }
            }
            // A beam search, because the number of combinations is exponential in that of roles.
            extended.sort();
            extended.truncate(64);
            all = extended;
        }

        all.into_iter()
            .map(|(cost, forms)| {
                let forms = forms.into_iter().enumerate();
                let cards = forms.map(|(role, form)| self.card(role, form, font));
                (cost, cards.collect())
            })
            .collect()
    }

    /// Returns the forms worth trying for the cards of a role, with their costs. A form is left out
    /// if the actors do not all fit on the cross axis, or if another form is both smaller and
    /// cheaper. If no form fits, the shortest one is kept, for a picture that overflows.
    fn useful_forms(&self, role: usize, font: Letters) -> Vec<(Form, i32)> {
        let (_, cross) = self.turned(self.room.size());
        let count = self.counts[role];
        let may_be_ellipse = self.is_peer(role) && count > 2;
        let length = |card: &Card| self.turned(card.size()).1;
        let fits = |card: &Card| may_be_ellipse || length(card) * count <= cross - 2 * RIM;

        let sized = FORMS.map(|(form, cost)| (form, cost, self.card(role, form, font)));
        let mut useful = Vec::new();

        for (index, (form, cost, card)) in sized.iter().enumerate() {
            let mut cheaper = sized[..index].iter().filter(|(.., other)| fits(other));
            let is_worse =
                cheaper.any(|(.., other)| other.width <= card.width && other.height <= card.height);

            if fits(card) && !is_worse {
                useful.push((*form, *cost));
            }
        }

        if useful.is_empty() {
            let shortest = sized.iter().min_by_key(|(.., card)| length(card));
            useful.extend(shortest.map(|(form, cost, _)| (*form, *cost)));
        }
        useful
    }

    /// Returns the card of each role that is smallest on the main axis.
    fn least(&self, combinations: &[(i32, Cards)]) -> Cards {
        let mut smallest = Vec::new();
        for role in 0..self.counts.len() {
            let cards = combinations.iter().map(|(_, cards)| &cards[role]);
            let flattest = cards.min_by_key(|card| self.turned(card.size()).0);
            smallest.extend(flattest.map(Rc::clone));
        }
        smallest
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
    fn card(&self, role: usize, form: Form, font: Letters) -> Rc<Card> {
        let key = (role, form, font.value, font.row);
        let cards = &mut self.measured.borrow_mut().cards;
        let made = || Rc::new(card(&self.contents[role], form, font));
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
    fn name_width(&self, role: usize, font: Letters) -> i32 {
        let names = &mut self.measured.borrow_mut().names;
        *names
            .entry((role, font.value))
            .or_insert_with(|| measure::bold(&self.names[role], font.part(90)))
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

        let overhang = cluster
            .roles
            .iter()
            .map(|role| self.overhang(*role, &blocks[*role].card, choice))
            .max()
            .unwrap_or(0)
            + choice.letters.part(40);

        Frame {
            beside: choice.letters.value.max(overhang),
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

        let formation = match (is_peer && count > 2, choice.are_around) {
            (true, true) => Shape::Ellipse,
            (true, false) if is_tall => Shape::Chain,
            (true, false) => Shape::Rail,
            _ => Shape::Line,
        };

        let message = self.turned(self.message((role, role), choice));
        let tracks_width = || connection::width(&self.tracks[&role], message.0, is_tall).1;
        let gap = if is_tall {
            AIR
        } else {
            choice.letters.part(50).max(AIR)
        };
        let pitch = match formation {
            Shape::Line if is_peer => length + message.1 + choice.travel,
            Shape::Chain => {
                // Neighbours may send to each other and to themselves at the same time.
                let is_alone = !self.scene.soliloquists.contains(&role);
                let rows = if is_alone { 2 } else { 3 };
                depth + rows * (choice.letters.name() * 17 / 10 + CLEAR) + CLEAR
            }
            _ => length + gap,
        };

        let (depth, length) = match formation {
            Shape::Line => (depth, length),
            Shape::Rail => (depth + tracks_width(), length),
            Shape::Chain => (pitch * (count - 1) + depth, length + 2 * tracks_width()),
            Shape::Ellipse => (2 * depth + message.0 + choice.travel, length),
        };

        Block {
            card: Rc::clone(card),
            depth,
            length,
            shape: formation,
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
        let font = choice.letters;
        let message = self.turned(self.message((first, second), choice)).1;
        let is_crossed = self.do_talk((first, second));
        let message_gap = if is_crossed {
            message + 2 * CLEAR + choice.travel
        } else {
            0
        };

        if self.room.is_tall {
            let overhang = self.name_width(first, font) - self.length(blocks, first);
            return (message_gap.max(overhang + font.part(50)).max(2 * AIR), 0);
        }

        let name = self.name(choice);
        if is_crossed {
            (message_gap, name)
        } else {
            (name + font.part(60), 0)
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
    fn share(&self, blocks: &mut [Block], available: Span, choice: &Choice) -> bool {
        self.seatings[choice.seating].columns.iter().all(|column| {
            let &[first, second] = column.as_slice() else {
                blocks[column[0]].across = available;
                return self.breadth(column, blocks, choice) <= available.length;
            };

            let (between, name) = self.between(first, second, blocks, choice);
            let lengths = [first, second].map(|role| self.length(blocks, role));
            let spare = available.length - self.breadth(column, blocks, choice);

            // Some of the spare space goes between them.
            let between = between + spare.min(choice.letters.part(200)).max(0);
            let top = available.middle - (lengths[0] + between + lengths[1] + name) / 2;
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
    fn align(&self, blocks: &mut [Block], available: i32, choice: &Choice) {
        let columns = &self.seatings[choice.seating].columns;
        let mut roles: Vec<usize> = (0..blocks.len()).collect();
        roles.retain(|role| {
            let is_alone = columns.iter().any(|column| column[..] == [*role]);
            is_alone && blocks[*role].shape.is_across()
        });

        let cards = roles.iter().filter(|role| !self.contents[**role].is_bare());
        for role in cards.clone().copied() {
            // In rows, this would only make a card that is alone in its row wider.
            let count = self.counts[role];
            if self.room.is_tall && count == 1 {
                continue;
            }

            let alike = cards.clone().filter(|other| self.counts[**other] == count);
            let target = alike.map(|other| blocks[*other].length).max().unwrap_or(0);
            let block = &mut blocks[role];
            let grown = target - block.length;
            let fits = (block.pitch + grown) * (count - 1) + target <= available;

            // A card grows only by less than two fifths of its new size.
            if 5 * grown < 2 * target && fits {
                block.length = target;
                block.pitch += grown;
                let card = Rc::make_mut(&mut block.card);
                if self.room.is_tall {
                    card.width = target;
                    card.body += grown;
                } else {
                    card.height = target;
                }
            }
        }

        roles.retain(|role| self.counts[*role] > 1);
        let all = roles.iter().map(|role| (*role, &blocks[*role]));
        let longest = all
            .clone()
            .map(|(_, block)| block.length)
            .max()
            .unwrap_or(0);

        let gap_max_percent = if self.room.is_tall { 300 } else { 250 };
        let common = all
            .map(|(role, block)| self.pitch_max(role, block, available))
            .min()
            .unwrap_or(0)
            .min(longest + choice.letters.part(gap_max_percent));

        for role in roles {
            let block = &mut blocks[role];
            block.pitch = block
                .pitch
                .max(common)
                .min(self.pitch_max(role, block, available));
        }
    }

    /// Returns the largest pitch at which the actors of a role fit into `available`.
    fn pitch_max(&self, role: usize, block: &Block, available: i32) -> i32 {
        (available - block.length) / (self.counts[role] - 1)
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
    fn is_crossed(&self, gap_index: usize, choice: &Choice, detours: &Pairs) -> bool {
        self.talking.iter().any(|pair| {
            self.columns_of(*pair, choice).contains(&gap_index) && !detours.contains(pair)
        })
    }

    /// Returns the size of the gap after each column except the last, given the space that messages
    /// need in each.
    fn gaps(&self, blocks: &[Block], choice: &Choice, message_gaps: &[i32]) -> Vec<i32> {
        let padding = self.frame(blocks, choice);
        message_gaps
            .iter()
            .enumerate()
            .map(|(gap_index, message_gap)| {
                self.gap(gap_index, blocks, choice, *message_gap, padding)
            })
            .collect()
    }

    /// Returns the space that messages need in each gap, if the pairs in `detours` take a detour.
    fn ways(&self, choice: &Choice, detours: &Pairs) -> Vec<i32> {
        let columns = self.seatings[choice.seating].columns.len();
        (0..columns - 1)
            .map(|gap_index| self.way(gap_index, choice, detours))
            .collect()
    }

    /// Returns the space that messages need in one gap. A message that crosses several gaps counts
    /// only in its first and its last.
    fn way(&self, gap_index: usize, choice: &Choice, detours: &Pairs) -> i32 {
        let is_tall = self.room.is_tall;
        let crossing = self.talking.iter().filter(|pair| {
            let gaps = self.columns_of(**pair, choice);
            // In rows, messages on a detour are dots.
            let is_dot = is_tall && detours.contains(*pair);
            let ends_here = gaps.start == gap_index || gaps.end == gap_index + 1;
            !is_dot && ends_here && gaps.contains(&gap_index)
        });
        crossing
            .map(|pair| self.turned(self.message(*pair, choice)).0)
            .max()
            .map_or(0, |widest| {
                widest * self.rows(gap_index, choice, detours) + 2 * CLEAR + choice.travel
            })
    }

    /// Returns the size of one gap, with room for its messages, for role names, and for the edge of
    /// a cluster.
    fn gap(
        &self,
        gap_index: usize,
        blocks: &[Block],
        choice: &Choice,
        message_gap: i32,
        padding: Frame,
    ) -> i32 {
        let is_tall = self.room.is_tall;
        let minimum = if is_tall {
            choice.letters.part(90)
        } else {
            let names =
                [gap_index, gap_index + 1].map(|column| self.name_over(column, blocks, choice));
            let names = names[0] + names[1] + choice.letters.part(50);
            names.max(choice.letters.part(160))
        };
        let mut gap = message_gap.max(minimum);

        // Names and titles are above rows.
        if is_tall {
            gap += self.name(choice);
        }

        let is_edge = self.scene.cluster.as_ref().is_some_and(|cluster| {
            cluster.roles.contains(&gap_index) != cluster.roles.contains(&(gap_index + 1))
        });
        if is_edge {
            gap += 2 * padding.beside + if is_tall { padding.title } else { 0 };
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
    fn rows(&self, gap_index: usize, choice: &Choice, detours: &Pairs) -> i32 {
        if !self.room.is_tall {
            return 1;
        }

        let crossing = self.lines.iter().filter(|(pair, _)| {
            self.columns_of(*pair, choice).contains(&gap_index) && !detours.contains(pair)
        });
        let widths: i32 = crossing
            .map(|(pair, count)| count * self.message(*pair, choice).width)
            .sum();
        // The total width divided by that of the viewport, rounded to the nearest integer.
        ((2 * widths + self.room.width) / (2 * self.room.width)).clamp(1, ROWS_MAX)
    }

    /// Distributes spare space among the gaps that messages cross, or among all gaps if no messages
    /// cross any. Returns how much it used.
    fn widen(&self, gaps: &mut [i32], spare: i32, choice: &Choice, detours: &Pairs) -> i32 {
        let mut wider: Vec<usize> = (0..gaps.len()).collect();
        wider.retain(|gap_index| self.is_crossed(*gap_index, choice, detours));
        if wider.is_empty() {
            wider = (0..gaps.len()).collect();
        }

        let share = spare / i32::try_from(wider.len().max(1)).expect("a cast has few roles");
        let mut given = 0;

        for gap_index in wider {
            let gap = &mut gaps[gap_index];
            let limit = if self.room.is_tall {
                *gap * 2
            } else {
                (*gap * 5 / 2).clamp(260, 480).max(*gap)
            };

            let more = share.min(limit - *gap);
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
        let mut detours = Pairs::new();
        let draft = loop {
            let draft = self.place_with(choice, cards, size, &detours)?;
            let obstructed = self.covered(&straight, &draft, choice);
            if obstructed.is_empty() {
                break draft;
            }
            straight.retain(|pair| !obstructed.contains(pair));
            detours.extend(obstructed);
        };

        if cards_meet(&draft.arrangement) || self.box_touches_others(&draft.arrangement) {
            return None;
        }

        let connections = self.clear_lines(&draft, choice)?;
        let detour_cost = if detours.is_empty() { 0 } else { LANE };
        let arrangement = Arrangement {
            connections,
            ..draft.arrangement
        };
        Some((detour_cost, arrangement))
    }

    /// Returns those of `pairs` that have an obstructed connection.
    fn covered(&self, pairs: &Pairs, draft: &Draft<'_>, choice: &Choice) -> Pairs {
        let mut obstructed = Pairs::new();
        for &(one, other) in &self.scene.connections {
            let pair = (one.role, other.role);
            if pairs.contains(&pair)
                && !obstructed.contains(&pair)
                && !self.line(one, other, draft, choice).is_clear
            {
                obstructed.insert(pair);
            }
        }
        obstructed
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
    fn needs(&self, choice: &Choice, combinations: &[(i32, Cards)]) -> Needs {
        let message_gaps = self.ways(choice, &Pairs::new());
        Needs {
            least: self
                .needed(choice, &self.least(combinations), &message_gaps)
                .0,
            ways: message_gaps,
            of_forms: vec![OnceCell::new(); combinations.len()],
        }
    }

    /// Returns the main and the cross size that these cards need.
    fn needed(&self, choice: &Choice, cards: &Cards, message_gaps: &[i32]) -> (i32, i32) {
        let blocks = self.blocks(choice, cards);
        let gaps = self.gaps(&blocks, choice, message_gaps);

        // In a picture of size 0, the spare space is the negative of what is needed.
        let (_, main_spare) = self.lengthwise(0, choice, &blocks, &gaps);
        let cross_spare = self.crosswise(0, choice, &blocks, 0).length;

        let widest_column = self.seatings[choice.seating]
            .columns
            .iter()
            .map(|column| self.breadth(column, &blocks, choice))
            .max();
        (-main_spare, widest_column.unwrap_or(0) - cross_spare)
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
        main_size: i32,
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

        let columns_size: i32 = self.seatings[choice.seating]
            .columns
            .iter()
            .map(|column| self.depth(column, blocks))
            .sum();
        let gaps: i32 = gaps.iter().sum();
        let spare = main_size - 2 * RIM - top - 2 * end - gaps - columns_size;
        (RIM + top + end, spare)
    }

    /// Returns the interval of the cross axis that is left for columns after margins, names, the
    /// cluster's box and the lane for detours.
    fn crosswise(
        &self,
        cross_size: i32,
        choice: &Choice,
        blocks: &[Block],
        lane_width: i32,
    ) -> Span {
        let Frame { beside, title } = self.frame(blocks, choice);
        let (before, after) = if self.room.is_tall {
            (beside, beside)
        } else if title > 0 {
            (self.name(choice) + title, choice.letters.value)
        } else {
            (self.name(choice), 0)
        };
        let free = cross_size - 2 * RIM - before - after - lane_width;
        Span {
            middle: RIM + before + free / 2 - cross_size / 2,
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
        detours: &Pairs,
    ) -> Option<Draft<'_>> {
        let (main_size, cross_size) = self.turned(size);
        let is_tall = self.room.is_tall;

        let mut blocks = self.blocks(choice, cards);
        let mut gaps = self.gaps(&blocks, choice, &self.ways(choice, detours));
        let (start, mut spare) = self.lengthwise(main_size, choice, &blocks, &gaps);
        if spare < 0 {
            return None;
        }

        let message_thickness = detours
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

        let detour_lines = connection::around_all(self.scene, detours);
        let lane_width = connection::lane_width(&detour_lines, message_thickness);
        let free = self.crosswise(cross_size, choice, &blocks, lane_width);

        if !self.share(&mut blocks, free, choice) {
            return None;
        }
        self.align(&mut blocks, free.length, choice);

        // Spare space goes to peers first, to make their connections long, and then to the gaps.
        let deepest = if is_tall {
            main_size
        } else {
            free.length * 9 / 4
        };
        spare -= self.spread(&mut blocks, spare, deepest);
        spare -= self.widen(&mut gaps, spare, choice, detours);

        // On a slide that scrolls, a picture is no taller than it needs to be.
        let may_shrink = is_tall && self.room.heights.len() > 1;
        let size = Size {
            height: if may_shrink {
                main_size - spare
            } else {
                size.height
            },
            ..size
        };

        let mut position = start + spare / 2 - main_size / 2;

        for (index, column) in self.seatings[choice.seating].columns.iter().enumerate() {
            let column_size = self.depth(column, &blocks);
            for role in column {
                blocks[*role].start = position + (column_size - blocks[*role].depth) / 2;
            }
            position += column_size + gaps.get(index).unwrap_or(&0);
        }

        let tracks = self.tracks.iter();
        let tracks =
            tracks.filter(|(role, _)| matches!(blocks[**role].shape, Shape::Rail | Shape::Chain));
        Some(Draft {
            arrangement: self.finished(choice, &blocks, size),
            lane: Lane {
                around: detour_lines,
                thick: message_thickness,
                tracks: tracks.map(|(role, tracks)| (*role, tracks)).collect(),
                is_tall,
            },
        })
    }

    /// Stretches ellipses along the main axis, each up to `size_max`. Returns how much space that
    /// takes.
    fn spread(&self, blocks: &mut [Block], spare: i32, size_max: i32) -> i32 {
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
            let more = share.min((size_max - block.depth).max(0));
            block.depth += more;
            given += more;
        }
        given
    }

    /// Turns positioned blocks into an arrangement, still without connections.
    fn finished(&self, choice: &Choice, blocks: &[Block], size: Size) -> Arrangement {
        let mut actor_rects = BTreeMap::new();
        for (role, block) in blocks.iter().enumerate() {
            let actors = self.scene.cast.actors_of(role);
            for (actor, centre) in actors.zip(self.spots(role, block)) {
                actor_rects.insert(actor, Area::around(centre, block.card.size()));
            }
        }

        let cards = blocks.iter().map(|block| Card::clone(&block.card));
        let mut arrangement = Arrangement {
            letters: choice.letters,
            cards: cards.collect(),
            at: actor_rects,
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
        let positions: Vec<(i32, i32)> = match block.shape {
            Shape::Ellipse => {
                let first = match (self.room.is_tall, self.counts.len()) {
                    // In a narrow picture, pairs of actors need the fewest rows.
                    (true, _) if count % 2 == 0 => First::TopLeft,
                    (true, _) | (_, 1) => First::Top,
                    _ => First::Left,
                };

                let centre = block.start + block.depth / 2;
                let main_radius = (block.depth - depth) / 2;
                let cross_radius = (length - block.length) / 2;

                let unit_points = ellipse(count, first)
                    .into_iter()
                    .map(|(x, y)| if self.room.is_tall { (y, x) } else { (x, y) });
                unit_points
                    .map(|(main, cross)| {
                        (
                            centre + main * main_radius / 1000,
                            middle + cross * cross_radius / 1000,
                        )
                    })
                    .collect()
            }
            Shape::Chain => (0..count)
                .map(|index| (block.start + depth / 2 + index * block.pitch, middle))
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
                    .map(|index| (main, first + index * block.pitch))
                    .collect()
            }
        };

        let is_tall = self.room.is_tall;
        positions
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
        let font = arrangement.letters;
        let offset = font.part(55) + RING + 3;
        let edge = arrangement.size.width / 2;
        for role in 0..self.counts.len() {
            let actors = self.scene.cast.actors_of(role);
            let bounds = actors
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
                bounds.bottom() + offset
            } else {
                bounds.top() - offset
            };

            let width = self.name_width(role, font);
            let x = if self.room.is_tall {
                // Above a row, a name begins where the first actor does.
                bounds.left().min(edge - width).max(-edge)
            } else {
                let x_max = (edge - width / 2).abs();
                (bounds.x + arrangement.cards[role].aside).clamp(-x_max, x_max)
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
        let Some(bounds) = inside.map(|(_, area)| *area).reduce(Area::union) else {
            return;
        };

        let Frame { beside, title } = self.frame(blocks, choice);
        let width = measure::bold(&cluster.title, choice.letters.value) + choice.letters.value;
        let wider = (width - bounds.width - 2 * beside).max(0) / 2;
        let left = bounds.left() - beside - wider;
        let right = bounds.right() + beside + wider;

        // A long title may need space on the other side.
        let edge = arrangement.size.width / 2 - 2;
        let (left, right) = (left - (right - edge).max(0), right + (-edge - left).max(0));

        let top = bounds.top() - self.name(choice) - title;
        let bottom = bounds.bottom() + choice.letters.part(75);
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
                .any(|(actor, rect)| is_outside(&actor.role) && area.meets(*rect, 2))
        })
    }

    /// Arranges a cast that does not fit, in a picture larger than the viewport, which is then
    /// scaled down. No card covers another, and no message covers a card unless avoiding that would
    /// make the text tiny.
    fn overflow(&self) -> Arrangement {
        let &(value, row, _) = self.room.letters.last().expect("there are letters");
        let font = Letters {
            value,
            row: value * row / 100,
        };

        let smallest = &Choice {
            letters: font,
            ..self.plans()[0]
        };
        let combinations = self.forms(font);
        let (_, cards) = combinations.first().expect("there is a form for each role");
        let detours = self.distant(smallest);

        let sizes = std::iter::successors(larger(&self.room.size()), larger);
        let mut candidates = sizes
            .filter_map(|size| self.place_with(smallest, cards, size, &detours))
            .filter(|draft| !cards_meet(&draft.arrangement))
            .map(|draft| Arrangement {
                connections: self.lines(&draft, smallest).collect(),
                ..draft.arrangement
            });
        let first = candidates
            .next()
            .expect("in a large picture, everybody has a place");

        if connection::are_clear(&first) {
            return first;
        }
        // Three more sizes nearly double the picture, which halves its text.
        candidates
            .take(3)
            .find(connection::are_clear)
            .unwrap_or(first)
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
        .any(|(index, card)| cards[..index].iter().any(|earlier| earlier.meets(*card, 2)))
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

    let points = (0..count).map(|index| (start + turn * f64::from(index)).sin_cos());
    let x: Vec<f64> = points.clone().map(|(_, x)| x).collect();
    let y: Vec<f64> = points.map(|(y, _)| y).collect();
    stretched(&x).zip(stretched(&y)).collect()
}

/// Scales numbers to fill the range from −1000 to 1000. The last digits of a sine differ between
/// machines, and rounding removes them.
fn stretched(values: &[f64]) -> impl Iterator<Item = i32> {
    let min = values.iter().copied().fold(f64::MAX, f64::min);
    let max = values.iter().copied().fold(f64::MIN, f64::max);
    values
        .iter()
        .map(move |value| ((2.0 * value - min - max) / (max - min) * 1000.0).round() as i32)
}
