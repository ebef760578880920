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

use crate::draw::arrangement::{Arrangement, Connection};
use crate::draw::card::{CARD_FORMS, Card, CardContents, CardForm, FontMetrics, lay_out_card};
use crate::draw::connection::{self, CLEARANCE, Routing, Tracks};
use crate::draw::figure::RING_GAP;
use crate::draw::geometry::{EllipseStart, Point, Rect, Size, point, points_on_ellipse};
use crate::draw::measure;
use crate::draw::viewport::{LEGIBLE_FONT_PX, Viewport};
use crate::draw::{diagram, sequence_diagram, shapes};
use crate::scene::cast::Actor;
use crate::scene::picture::describe;
use crate::scene::{Scene, View};
use rustc_hash::FxHashMap;
use std::cell::{Cell, OnceCell, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::rc::Rc;
use std::sync::{Arc, Mutex, OnceLock, PoisonError};

/// The margin at the edges of a picture, in units.
const MARGIN: i32 = 9;
/// The minimum distance between two cards, so that the rings around them do not touch.
const CARD_GAP_MIN: i32 = 2 * RING_GAP + 2;
/// The maximum number of rows of messages for which a gap between rows of actors has room.
const MESSAGE_ROWS_MAX: i32 = 3;
/// The distances that a message may travel in a gap, with their costs: a long way, enough to see it
/// move, and the bare minimum.
const TRAVEL_OPTIONS: [(i32, i32); 3] = [(80, 0), (44, 8), (16, 26)];
/// The same between rows, which are closer together.
const TRAVEL_OPTIONS_TALL: [(i32, i32); 3] = [(44, 0), (24, 8), (12, 22)];

/// The options for the maximum number of lines in a message, with their costs. With 0 lines, a gap
/// may be narrower than a text, and a message that does not fit there is drawn as a dot.
const MESSAGE_LINE_OPTIONS: [(usize, i32); 3] = [(1, 0), (2, 8), (0, 60)];

/// The cost of peers that stand in a line with their messages beside it, instead of on an ellipse.
const RAIL_COST: i32 = 24;
/// The cost of two roles in one column.
const SHARED_COLUMN_COST: i32 = 8;

/// The number of font sizes in a row that may fail to fit before larger ones are skipped.
const FAILURES_MAX: usize = 3;

/// The cost of having any detours.
const DETOUR_COST: i32 = 10;

/// Two roles, in the order of the cast.
type RolePair = (usize, usize);
/// Pairs of roles.
type RolePairs = BTreeSet<RolePair>;

/// One point in the search space: every layout decision except the forms of the cards.
#[derive(Clone, Copy, Debug)]
struct LayoutChoice {
    cost: i32,
    font: FontMetrics,
    height: i32,
    message_lines: usize,
    travel: i32,
    /// Whether peers stand on an ellipse rather than in a line with their messages beside it.
    peers_on_ellipse: bool,
    /// An index into [`LayoutSolver::assignments`].
    assignment_index: usize,
}

impl LayoutChoice {
    /// Returns the fields that determine how much space cards need. The height is not among them.
    fn space_cache_key(&self) -> (i32, usize, i32, bool, usize) {
        let LayoutChoice {
            font,
            message_lines: lines,
            travel,
            peers_on_ellipse,
            assignment_index,
            ..
        } = *self;
        (
            font.value_size,
            lines,
            travel,
            peers_on_ellipse,
            assignment_index,
        )
    }
}

/// The space that cards need, whatever the height of the picture. Most candidates are too large,
/// and this rejects them once for all heights.
struct SpaceRequirements {
    /// The space that messages need in each gap between columns.
    message_gaps: Vec<i32>,
    /// The main size with the smallest card of each role, which is a lower bound.
    main_size_min: i32,
    /// The main and cross size for each of the [`LayoutSolver::cheapest_card_combinations`].
    by_combination: Vec<OnceCell<(i32, i32)>>,
}

impl SpaceRequirements {
    /// Whether `cards`, the combination at `index`, fit into the picture without detours.
    fn cards_fit(
        &self,
        layout: &LayoutSolver<'_>,
        choice: &LayoutChoice,
        index: usize,
        cards: &Cards,
    ) -> bool {
        let (main, cross) = layout.to_main_and_cross(layout.picture_size(choice));
        // If the smallest cards are too large together, there is no need to measure all others.
        if self.main_size_min > main {
            return false;
        }
        let needed = || layout.required_main_and_cross_size(choice, cards, &self.message_gaps);
        let (needed_main, needed_cross) = *self.by_combination[index].get_or_init(needed);
        needed_main <= main && needed_cross <= cross
    }
}

/// An assignment of roles to columns.
struct ColumnAssignment {
    columns: Vec<Vec<usize>>,
    /// The column of each role.
    column_of: Vec<usize>,
}

impl ColumnAssignment {
    fn from_columns(columns: Vec<Vec<usize>>) -> ColumnAssignment {
        let mut column_of = vec![0; columns.iter().map(Vec::len).sum()];
        for (index, column) in columns.iter().enumerate() {
            for role in column {
                column_of[*role] = index;
            }
        }
        ColumnAssignment { columns, column_of }
    }
}

/// The arrangements so far, because a deck shows each of its casts many times. The key contains
/// everything that an arrangement depends on.
static CACHE: Mutex<BTreeMap<String, Arc<OnceLock<Arrangement>>>> = Mutex::new(BTreeMap::new());
/// The number of arrangements at which the cache is cleared.
const CACHE_CAPACITY: usize = 1_000;

/// Returns a key that is equal for scenes with the same arrangement of cards.
fn cards_cache_key(scene: &Scene, viewport: Viewport) -> String {
    let LayoutSolver {
        contents, names, ..
    } = LayoutSolver::new(scene, viewport);
    let sent = (
        &scene.connections,
        &scene.widest_messages,
        &scene.self_sending_roles,
    );

    let cluster = scene.cluster.as_ref();
    let cluster = cluster.map(|cluster| (&cluster.title, &cluster.roles));
    let inputs = (
        contents,
        names,
        &scene.cast.roles,
        sent,
        &scene.bubbles,
        cluster,
    );

    format!("{} {} {inputs:?}", viewport.width, viewport.height)
}

/// Returns the arrangement that is cached under `key`, or computes it.
fn cached_arrangement(key: String, compute: impl FnOnce() -> Arrangement) -> Arrangement {
    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() == CACHE_CAPACITY {
        cache.clear();
    }
    let arrangement = Arc::clone(cache.entry(key).or_default());
    drop(cache);

    // The lock is released, so only threads that need this same arrangement wait for it.
    arrangement.get_or_init(compute).clone()
}

/// Arranges a scene for a viewport, in its own view.
pub fn arrange_scene(scene: &Scene, viewport: Viewport) -> Arrangement {
    if let Some(history) = &scene.sequence_diagram {
        return sequence_diagram::arrange_lifelines(scene, history, viewport);
    }
    if let Some(diagram) = &scene.diagram {
        return diagram::arrange(scene, diagram, viewport);
    }
    match scene.view {
        View::Shapes => cached_arrangement(shapes::layout::cache_key(scene, viewport), || {
            shapes::layout::arrange_shapes(scene, viewport, None)
        }),
        View::Cards => cached_arrangement(cards_cache_key(scene, viewport), || {
            if viewport.is_tall {
                arrange_preferring_rows(scene, viewport)
            } else {
                arrange_preferring_columns(scene, viewport)
            }
        }),
    }
}

/// Arranges cards in rows, or in columns if that is cheaper.
fn arrange_preferring_rows(scene: &Scene, viewport: Viewport) -> Arrangement {
    let columns = Viewport {
        is_tall: false,
        ..viewport
    };
    cheapest_arrangement(scene, &[viewport, columns])
}

/// Arranges cards in columns, or in a single row if there is only one role and it has no
/// connections or at most two actors.
fn arrange_preferring_columns(scene: &Scene, viewport: Viewport) -> Arrangement {
    let [(_, count)] = scene.cast.roles[..] else {
        return cheapest_arrangement(scene, &[viewport]);
    };
    if count > 2 && !scene.connections.is_empty() {
        return cheapest_arrangement(scene, &[viewport]);
    }

    let row = Viewport {
        is_tall: true,
        ..viewport
    };
    cheapest_arrangement(scene, &[row, viewport])
}

/// Returns the cheapest arrangement in any of these viewports; ties go to the earlier one. If
/// nothing fits, the picture overflows the first.
fn cheapest_arrangement(scene: &Scene, viewports: &[Viewport]) -> Arrangement {
    let best = viewports.iter().fold(None, |best, viewport| {
        search_cheaper_arrangement(scene, *viewport, best)
    });
    best.map_or_else(
        || LayoutSolver::new(scene, viewports[0]).arrange_oversized(),
        |(_, best)| best,
    )
}

/// An arrangement with its cost.
type CostedArrangement = (i32, Arrangement);

/// Searches for an arrangement that fits into `viewport` and is cheaper than `best`. Returns `best`
/// if there is none.
fn search_cheaper_arrangement(
    scene: &Scene,
    viewport: Viewport,
    mut best: Option<CostedArrangement>,
) -> Option<CostedArrangement> {
    let layout = LayoutSolver::new(scene, viewport);
    let (mut combinations, mut needs) = (FxHashMap::default(), FxHashMap::default());

    for plan in layout.fontless_choices_by_cost() {
        // From small fonts to large ones: if the smallest that would be cheaper do not fit, larger
        // ones hardly ever do.
        let mut failures = 0;
        for &(value, row, font_cost) in viewport.fonts.iter().rev() {
            let cost = plan.cost + font_cost + layout.scrolling_cost(plan.height, value);
            let is_cheaper =
                |cost: i32| best.as_ref().is_none_or(|(best_cost, _)| cost < *best_cost);
            if !is_cheaper(cost) {
                continue;
            }

            let font = FontMetrics {
                value_size: value,
                row_height: value * row / 100,
            };
            let choice = LayoutChoice { font, ..plan };

            // Many plans share these results: the cards depend only on the font, and the space that
            // they need does not depend on the height.
            let combinations = &*combinations
                .entry(value)
                .or_insert_with(|| layout.cheapest_card_combinations(font));
            let needs = needs
                .entry(choice.space_cache_key())
                .or_insert_with(|| layout.space_requirements(&choice, combinations));

            let mut cheaper = combinations
                .iter()
                .enumerate()
                .take_while(|(_, (cards_cost, _))| is_cheaper(cost + cards_cost));
            let found = cheaper.find_map(|(index, (cards_cost, cards))| {
                // Sizes are checked first, because that is much cheaper than routing the lines.
                if !needs.cards_fit(&layout, &choice, index, cards) {
                    return None;
                }
                let (detour_cost, arrangement) = layout.try_place_and_route(&choice, cards)?;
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
    routing: Routing<'a>,
}

/// Lays out one scene in one viewport.
struct LayoutSolver<'a> {
    scene: &'a Scene,
    viewport: Viewport,
    contents: Vec<CardContents>,
    /// The number of actors of each role.
    actor_counts: Vec<i32>,
    /// The pairs of roles that send to each other, each in the order of the cast.
    pairs: RolePairs,
    /// The same pairs, each with its number of connections.
    connection_counts: Vec<(RolePair, i32)>,
    /// The pairs that exchange messages, even if no connection is drawn.
    messaging_pairs: Vec<RolePair>,
    /// Whether the actors of each role send to each other.
    are_peers: Vec<bool>,
    /// The candidate assignments of roles to columns. In the first, no column is shared.
    assignments: Vec<ColumnAssignment>,
    /// The lines beside the actors of each role of peers, if these do not stand on an ellipse.
    tracks: BTreeMap<usize, Tracks>,
    /// The names of the roles.
    names: Vec<String>,
    /// Cached measurements, because many candidates have the same parts.
    size_cache: RefCell<SizeCache>,
    /// The connection that made the last candidate fail.
    last_obstructed: Cell<Option<(Actor, Actor)>>,
}

/// The measurements of the parts of a picture.
#[derive(Default)]
struct SizeCache {
    /// The card of a role.
    cards: FxHashMap<CardKey, Rc<Card>>,
    /// The width of the name of a role.
    names: FxHashMap<(usize, i32), i32>,
    /// The size of the widest message between two roles.
    messages: FxHashMap<MessageKey, Size>,
}

/// A role, the form of its card, the font size and the row height.
type CardKey = (usize, CardForm, i32, i32);
/// Two roles, the font size and the number of lines.
type MessageKey = (RolePair, i32, usize);

/// The space that the actors of a role take up.
struct RoleBlock {
    card: Rc<Card>,
    /// The size of the whole block on the main axis.
    main_size: i32,
    /// The size of one actor on the cross axis.
    actor_cross_size: i32,
    formation: Formation,
    /// The distance from one actor to the next, if they stand in a line.
    pitch: i32,
    /// Where the block begins on the main axis.
    main_start: i32,
    /// The interval that it may use on the cross axis.
    cross_extent: CrossExtent,
}

/// An interval on the cross axis.
#[derive(Clone, Copy)]
struct CrossExtent {
    middle: i32,
    length: i32,
}

/// The space that the box around a cluster needs: beside its roles, and above them for its title.
#[derive(Clone, Copy, Default)]
struct ClusterPadding {
    beside: i32,
    title: i32,
}

/// How the actors of a role are positioned.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Formation {
    /// A line along the cross axis.
    Line,
    /// A line of actors that send to each other beside it.
    Rail,
    /// On a phone, a line of peers along the main axis. Neighbours send to each other directly.
    Chain,
    Ellipse,
}

impl Formation {
    /// Whether the actors stand in a line along the cross axis.
    fn is_line_along_cross_axis(self) -> bool {
        matches!(self, Formation::Line | Formation::Rail)
    }
}

impl<'a> LayoutSolver<'a> {
    fn new(scene: &'a Scene, viewport: Viewport) -> LayoutSolver<'a> {
        let roles = &scene.cast.roles;

        let mut lines: BTreeMap<RolePair, i32> = BTreeMap::new();
        for (one, other) in &scene.connections {
            *lines.entry((one.role, other.role)).or_default() += 1;
        }
        let pairs: RolePairs = lines.keys().copied().collect();
        let are_peers = (0..roles.len()).map(|role| pairs.contains(&(role, role)));

        let peers = pairs.iter().filter(|(one, other)| one == other);
        let tracks = peers.map(|(role, _)| {
            let tracks = connection::assign_tracks_to_connections(scene, *role, viewport.is_tall);
            (*role, tracks)
        });

        let contents =
            (0..roles.len()).map(|role| CardContents::measure(scene, role, viewport.is_tall));
        let names = roles
            .iter()
            .map(|(name, count)| describe::role_display_name(scene, name, *count));

        let mut layout = LayoutSolver {
            scene,
            viewport,
            contents: contents.collect(),
            actor_counts: roles.iter().map(|(_, count)| i32::from(*count)).collect(),
            tracks: tracks.collect(),
            connection_counts: lines.into_iter().collect(),
            messaging_pairs: scene.widest_messages.keys().copied().collect(),
            are_peers: are_peers.collect(),
            pairs,
            assignments: Vec::new(),
            names: names.collect(),
            size_cache: RefCell::default(),
            last_obstructed: Cell::new(None),
        };
        layout.assignments = layout.candidate_column_assignments();
        layout
    }

    /// Lists the assignments to try: one role per column, or the last role below the one before it,
    /// or below the first one, which closes a circle. No message may pass behind an actor of the
    /// same column.
    fn candidate_column_assignments(&self) -> Vec<ColumnAssignment> {
        let last = self.actor_counts.len() - 1;
        let alone: Vec<Vec<usize>> = (0..=last).map(|role| vec![role]).collect();
        let mut all = vec![ColumnAssignment::from_columns(alone.clone())];
        // With only two roles, sharing would leave a single column. A cluster rules it out because
        // `column_gap_size` finds the edges of its box by taking column `i` for role `i`.
        let has_bubble = self.scene.bubbles.keys().any(|actor| actor.role == last);
        if last < 2 || has_bubble || self.sends_to_own_role(last) || self.scene.cluster.is_some() {
            return all;
        }

        for role in [last - 1, 0] {
            // A message between two single actors of a column has nobody to pass behind.
            let are_single = self.actor_counts[role] == 1 && self.actor_counts[last] == 1;
            if !self.sends_to_own_role(role)
                && (are_single || !self.roles_exchange_messages((role, last)))
            {
                let mut columns = alone.clone();
                columns.pop();
                columns[role].push(last);
                all.push(ColumnAssignment::from_columns(columns));
            }
        }

        all
    }

    /// Whether messages pass between two roles. The author may have left out the lines.
    fn roles_exchange_messages(&self, pair: RolePair) -> bool {
        self.pairs.contains(&pair) || self.messaging_pairs.contains(&pair)
    }

    /// Whether the actors of a role send to each other.
    fn sends_to_own_role(&self, role: usize) -> bool {
        self.are_peers[role]
    }

    /// Returns all combinations of choices, cheapest first. Their font is still a placeholder.
    fn fontless_choices_by_cost(&self) -> Vec<LayoutChoice> {
        let has_peers = (0..self.actor_counts.len()).any(|role| self.sends_to_own_role(role));
        let peer_options = if has_peers {
            &[(true, 0), (false, RAIL_COST)][..]
        } else {
            &[(true, 0)][..]
        };

        let is_tall = self.viewport.is_tall;
        let travels = if is_tall {
            TRAVEL_OPTIONS_TALL
        } else {
            TRAVEL_OPTIONS
        };

        // Messages that readers choose among must be legible, so dots then cost five times as much:
        // 300, which is more than any font but the smallest.
        let play = self.scene.play.as_ref();
        let is_network = play.is_some_and(|play| play.drive.has_manual_delivery());
        let mut plans = Vec::new();
        for (lines, lines_cost) in MESSAGE_LINE_OPTIONS {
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
                    for assignment_index in 0..self.assignments.len() {
                        let sharing_cost = if assignment_index > 0 {
                            SHARED_COLUMN_COST
                        } else {
                            0
                        };
                        plans.extend(self.viewport.heights.iter().map(|&(height, height_cost)| {
                            LayoutChoice {
                                cost: lines_cost
                                    + travel_cost
                                    + rail_cost
                                    + sharing_cost
                                    + height_cost,
                                font: FontMetrics {
                                    value_size: 0,
                                    row_height: 0,
                                },
                                height: self.viewport.height * height / 100,
                                message_lines: lines,
                                travel,
                                peers_on_ellipse,
                                assignment_index,
                            }
                        }));
                    }
                }
            }
        }

        plans.sort_by_key(|plan| plan.cost);
        plans
    }

    /// Returns the cost of a picture that needs scrolling even when it is scaled down to the
    /// smallest legible text: 1 for every two hidden pixels.
    fn scrolling_cost(&self, height: i32, font_size: i32) -> i32 {
        let font = FontMetrics {
            value_size: font_size,
            row_height: 0,
        };
        // The height in pixels when the picture is scaled so that its labels are just legible.
        let height_min = height * LEGIBLE_FONT_PX / font.label_font_size();
        self.viewport
            .visible_height
            .map_or(0, |visible| (height_min - visible).max(0) / 2)
    }

    /// Returns the cheapest combinations of cards, one card per role, sorted by cost.
    fn cheapest_card_combinations(&self, font: FontMetrics) -> Vec<(i32, Cards)> {
        let mut all: Vec<(i32, Vec<CardForm>)> = vec![(0, Vec::new())];
        for role in 0..self.contents.len() {
            let useful = self.viable_card_forms(role, font);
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
                let cards = forms.map(|(role, form)| self.cached_card(role, form, font));
                (cost, cards.collect())
            })
            .collect()
    }

    /// Returns the forms worth trying for the cards of a role, with their costs. A form is left out
    /// if the actors do not all fit on the cross axis, or if another form is both smaller and
    /// cheaper. If no form fits, the shortest one is kept, for a picture that overflows.
    fn viable_card_forms(&self, role: usize, font: FontMetrics) -> Vec<(CardForm, i32)> {
        let (_, cross) = self.to_main_and_cross(self.viewport.size());
        let count = self.actor_counts[role];
        // On an ellipse, actors do not all stand in one line, so their total length sets no limit.
        let may_be_ellipse = self.sends_to_own_role(role) && count > 2;
        let length = |card: &Card| self.to_main_and_cross(card.size()).1;
        let fits = |card: &Card| may_be_ellipse || length(card) * count <= cross - 2 * MARGIN;

        let sized = CARD_FORMS.map(|(form, cost)| (form, cost, self.cached_card(role, form, font)));
        let mut useful = Vec::new();

        for (index, (form, cost, card)) in sized.iter().enumerate() {
            // `CARD_FORMS` is sorted by cost, so the forms before this one cost no more.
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
    fn smallest_card_per_role(&self, combinations: &[(i32, Cards)]) -> Cards {
        let mut smallest = Vec::new();
        for role in 0..self.actor_counts.len() {
            let cards = combinations.iter().map(|(_, cards)| &cards[role]);
            let flattest = cards.min_by_key(|card| self.to_main_and_cross(card.size()).0);
            smallest.extend(flattest.map(Rc::clone));
        }
        smallest
    }

    /// Returns the size of the widest message between two roles, or zero if there is none.
    fn widest_message_size(&self, pair: RolePair, choice: &LayoutChoice) -> Size {
        let measured = || match self.scene.widest_messages.get(&pair) {
            Some(text) if !text.is_empty() => {
                connection::measure_message_pill(text, choice.font, choice.message_lines)
            }
            _ => Size {
                width: 0,
                height: 0,
            },
        };

        let key = (pair, choice.font.value_size, choice.message_lines);
        let messages = &mut self.size_cache.borrow_mut().messages;
        *messages.entry(key).or_insert_with(measured)
    }

    /// Returns the card of a role in this form and font.
    fn cached_card(&self, role: usize, form: CardForm, font: FontMetrics) -> Rc<Card> {
        let key = (role, form, font.value_size, font.row_height);
        let cards = &mut self.size_cache.borrow_mut().cards;
        let made = || Rc::new(lay_out_card(&self.contents[role], form, font));
        Rc::clone(cards.entry(key).or_insert_with(made))
    }

    /// Converts a size to its extents on the main and the cross axis.
    #[inline]
    fn to_main_and_cross(&self, Size { width, height }: Size) -> (i32, i32) {
        if self.viewport.is_tall {
            (height, width)
        } else {
            (width, height)
        }
    }

    /// Returns the height reserved for role names. A single role has no name.
    fn role_name_height(&self, choice: &LayoutChoice) -> i32 {
        if self.actor_counts.len() > 1 {
            // One line of text, 3 units clear of the ring around the actor below it.
            choice.font.value_size + RING_GAP + 3
        } else {
            0
        }
    }

    /// Returns the width of a role's name, which `stage.css` sets at 0.9em.
    fn role_name_width(&self, role: usize, font: FontMetrics) -> i32 {
        let names = &mut self.size_cache.borrow_mut().names;
        *names.entry((role, font.value_size)).or_insert_with(|| {
            measure::bold_text_width(&self.names[role], font.percent_of_value_size(90))
        })
    }

    /// Returns how far the name of a role extends beyond its actors on each side; negative if it is
    /// narrower.
    fn role_name_overhang(&self, role: usize, card: &Card, choice: &LayoutChoice) -> i32 {
        (self.role_name_width(role, choice.font) - card.width) / 2 + card.body_offset_x.abs()
    }

    /// Returns the padding for the box around a cluster; zero if there is none.
    fn cluster_padding(&self, blocks: &[RoleBlock], choice: &LayoutChoice) -> ClusterPadding {
        let Some(cluster) = &self.scene.cluster else {
            return ClusterPadding::default();
        };

        // The box must also enclose role names that are wider than their cards, with 0.4em to
        // spare.
        let overhang = cluster
            .roles
            .iter()
            .map(|role| self.role_name_overhang(*role, &blocks[*role].card, choice))
            .max()
            .unwrap_or(0)
            + choice.font.percent_of_value_size(40);

        ClusterPadding {
            beside: choice.font.value_size.max(overhang),
            title: choice.font.percent_of_value_size(200),
        }
    }

    fn measure_role_blocks(&self, choice: &LayoutChoice, cards: &Cards) -> Vec<RoleBlock> {
        cards
            .iter()
            .enumerate()
            .map(|(role, card)| self.measure_role_block(role, card, choice))
            .collect()
    }

    /// Picks the formation of a role and measures it. The block is not positioned yet.
    fn measure_role_block(&self, role: usize, card: &Rc<Card>, choice: &LayoutChoice) -> RoleBlock {
        let count = self.actor_counts[role];
        let is_tall = self.viewport.is_tall;
        let (depth, length) = self.to_main_and_cross(card.size());
        let is_peer = self.sends_to_own_role(role) && count > 1;

        // Two peers need no special formation: their line runs straight between them.
        let formation = match (is_peer && count > 2, choice.peers_on_ellipse) {
            (true, true) => Formation::Ellipse,
            (true, false) if is_tall => Formation::Chain,
            (true, false) => Formation::Rail,
            _ => Formation::Line,
        };

        let message = self.to_main_and_cross(self.widest_message_size((role, role), choice));
        let tracks_width =
            || connection::track_spacing_and_width(&self.tracks[&role], message.0, is_tall).1;
        let gap = if is_tall {
            CARD_GAP_MIN
        } else {
            choice.font.percent_of_value_size(50).max(CARD_GAP_MIN)
        };
        let pitch = match formation {
            // The messages between two peers travel in the gap between their cards.
            Formation::Line if is_peer => length + message.1 + choice.travel,
            Formation::Chain => {
                // Neighbours may send to each other and to themselves at the same time.
                let is_alone = !self.scene.self_sending_roles.contains(&role);
                let rows = if is_alone { 2 } else { 3 };
                // A message of one line is 1.7 times as high as its font (see
                // `measure_message_pill`).
                depth + rows * (choice.font.label_font_size() * 17 / 10 + CLEARANCE) + CLEARANCE
            }
            _ => length + gap,
        };

        let (depth, length) = match formation {
            Formation::Line => (depth, length),
            Formation::Rail => (depth + tracks_width(), length),
            // A chain may have tracks on both sides.
            Formation::Chain => (pitch * (count - 1) + depth, length + 2 * tracks_width()),
            // At its smallest, two cards face each other with room for a message between them.
            Formation::Ellipse => (2 * depth + message.0 + choice.travel, length),
        };

        RoleBlock {
            card: Rc::clone(card),
            main_size: depth,
            actor_cross_size: length,
            formation,
            pitch,
            main_start: 0,
            cross_extent: CrossExtent {
                middle: 0,
                length: 0,
            },
        }
    }

    /// Returns the cross size of all actors of a role, unless they stand on an ellipse.
    fn role_cross_size(&self, blocks: &[RoleBlock], role: usize) -> i32 {
        let RoleBlock {
            formation,
            pitch,
            actor_cross_size: length,
            ..
        } = blocks[role];
        if formation == Formation::Chain {
            length
        } else {
            pitch * (self.actor_counts[role] - 1) + length
        }
    }

    /// Returns the gap between two roles in the same column, and the space that the name of the
    /// second needs below it. That name is above its actors, unless messages pass there.
    fn shared_column_gap_and_name_space(
        &self,
        upper_role: usize,
        lower_role: usize,
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
    ) -> (i32, i32) {
        let font = choice.font;
        let message = self
            .to_main_and_cross(self.widest_message_size((upper_role, lower_role), choice))
            .1;
        let is_crossed = self.roles_exchange_messages((upper_role, lower_role));
        let message_gap = if is_crossed {
            message + 2 * CLEARANCE + choice.travel
        } else {
            0
        };

        if self.viewport.is_tall {
            // In a row, names begin at their first actor, so a long name must end half an em before
            // the next role begins.
            let overhang =
                self.role_name_width(upper_role, font) - self.role_cross_size(blocks, upper_role);
            return (
                message_gap
                    .max(overhang + font.percent_of_value_size(50))
                    .max(2 * CARD_GAP_MIN),
                0,
            );
        }

        let name = self.role_name_height(choice);
        if is_crossed {
            (message_gap, name)
        } else {
            (name + font.percent_of_value_size(60), 0)
        }
    }

    /// Returns the minimum cross size of a column.
    fn column_cross_size(
        &self,
        column: &[usize],
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
    ) -> i32 {
        match *column {
            [first, second] => {
                let (between, name) =
                    self.shared_column_gap_and_name_space(first, second, blocks, choice);
                self.role_cross_size(blocks, first)
                    + between
                    + name
                    + self.role_cross_size(blocks, second)
            }
            // An ellipse can be as flat as it has to be.
            _ if blocks[column[0]].formation == Formation::Ellipse => 0,
            _ => self.role_cross_size(blocks, column[0]),
        }
    }

    /// Gives each block its interval on the cross axis. Returns whether all columns fit.
    fn try_allocate_cross_axis(
        &self,
        blocks: &mut [RoleBlock],
        available: CrossExtent,
        choice: &LayoutChoice,
    ) -> bool {
        self.assignments[choice.assignment_index]
            .columns
            .iter()
            .all(|column| {
                let &[first, second] = column.as_slice() else {
                    blocks[column[0]].cross_extent = available;
                    return self.column_cross_size(column, blocks, choice) <= available.length;
                };

                let (between, name) =
                    self.shared_column_gap_and_name_space(first, second, blocks, choice);
                let lengths = [first, second].map(|role| self.role_cross_size(blocks, role));
                let spare = available.length - self.column_cross_size(column, blocks, choice);

                // Up to 2em of the spare space goes between them.
                let between = between + spare.min(choice.font.percent_of_value_size(200)).max(0);
                let top = available.middle - (lengths[0] + between + lengths[1] + name) / 2;
                let tops = [top, top + lengths[0] + between];
                for (role, (top, length)) in [first, second]
                    .into_iter()
                    .zip(tops.into_iter().zip(lengths))
                {
                    blocks[role].cross_extent = CrossExtent {
                        middle: top + length / 2,
                        length,
                    };
                }
                spare >= 0
            })
    }

    /// Gives cards the same height in roles with the same number of actors, so that rows align.
    /// Also spreads actors as far apart as possible, all at the same distance if that works.
    fn equalize_and_space_cards(
        &self,
        blocks: &mut [RoleBlock],
        available: i32,
        choice: &LayoutChoice,
    ) {
        // Roles that share a column already have their exact interval, and ellipses and chains are
        // not spaced along the cross axis.
        let columns = &self.assignments[choice.assignment_index].columns;
        let mut roles: Vec<usize> = (0..blocks.len()).collect();
        roles.retain(|role| {
            let is_alone = columns.iter().any(|column| column[..] == [*role]);
            is_alone && blocks[*role].formation.is_line_along_cross_axis()
        });

        let cards = roles
            .iter()
            .filter(|role| !self.contents[**role].has_no_registers());
        for role in cards.clone().copied() {
            // In rows, this would only make a card that is alone in its row wider.
            let count = self.actor_counts[role];
            if self.viewport.is_tall && count == 1 {
                continue;
            }

            let alike = cards
                .clone()
                .filter(|other| self.actor_counts[**other] == count);
            let target = alike
                .map(|other| blocks[*other].actor_cross_size)
                .max()
                .unwrap_or(0);
            let block = &mut blocks[role];
            let grown = target - block.actor_cross_size;
            let fits = (block.pitch + grown) * (count - 1) + target <= available;

            // A card grows only by less than two fifths of its new size.
            if 5 * grown < 2 * target && fits {
                block.actor_cross_size = target;
                block.pitch += grown;
                let card = Rc::make_mut(&mut block.card);
                if self.viewport.is_tall {
                    card.width = target;
                    card.body_width += grown;
                } else {
                    card.height = target;
                }
            }
        }

        // A single actor has no pitch, and `max_actor_spacing` would divide by zero.
        roles.retain(|role| self.actor_counts[*role] > 1);
        let all = roles.iter().map(|role| (*role, &blocks[*role]));
        let longest = all
            .clone()
            .map(|(_, block)| block.actor_cross_size)
            .max()
            .unwrap_or(0);

        // The common pitch leaves at most 3em between cards in a row, and 2.5em in a column,
        // however much room there is.
        let gap_max_percent = if self.viewport.is_tall { 300 } else { 250 };
        let common = all
            .map(|(role, block)| self.max_actor_spacing(role, block, available))
            .min()
            .unwrap_or(0)
            .min(longest + choice.font.percent_of_value_size(gap_max_percent));

        for role in roles {
            let block = &mut blocks[role];
            block.pitch = block
                .pitch
                .max(common)
                .min(self.max_actor_spacing(role, block, available));
        }
    }

    /// Returns the largest pitch at which the actors of a role fit into `available`.
    fn max_actor_spacing(&self, role: usize, block: &RoleBlock, available: i32) -> i32 {
        (available - block.actor_cross_size) / (self.actor_counts[role] - 1)
    }

    /// Returns the gaps that the messages between two roles cross. Gap `i` follows column `i`.
    fn gap_indices_between_roles(
        &self,
        (one, other): RolePair,
        choice: &LayoutChoice,
    ) -> Range<usize> {
        let column_of = &self.assignments[choice.assignment_index].column_of;
        let (one, other) = (column_of[one], column_of[other]);
        one.min(other)..one.max(other)
    }

    /// Returns the pairs of connected roles that have other columns between them.
    fn non_adjacent_connected_roles(&self, choice: &LayoutChoice) -> RolePairs {
        let pairs = self.pairs.iter().copied();
        pairs
            .filter(|pair| self.gap_indices_between_roles(*pair, choice).len() > 1)
            .collect()
    }

    /// Whether messages cross a gap in a straight line.
    fn is_gap_crossed_by_messages(
        &self,
        gap_index: usize,
        choice: &LayoutChoice,
        detours: &RolePairs,
    ) -> bool {
        self.messaging_pairs.iter().any(|pair| {
            self.gap_indices_between_roles(*pair, choice)
                .contains(&gap_index)
                && !detours.contains(pair)
        })
    }

    /// Returns the size of the gap after each column except the last, given the space that messages
    /// need in each.
    fn column_gap_sizes(
        &self,
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
        message_gaps: &[i32],
    ) -> Vec<i32> {
        let padding = self.cluster_padding(blocks, choice);
        message_gaps
            .iter()
            .enumerate()
            .map(|(gap_index, message_gap)| {
                self.column_gap_size(gap_index, blocks, choice, *message_gap, padding)
            })
            .collect()
    }

    /// Returns the space that messages need in each gap, if the pairs in `detours` take a detour.
    fn message_space_per_gap(&self, choice: &LayoutChoice, detours: &RolePairs) -> Vec<i32> {
        let columns = self.assignments[choice.assignment_index].columns.len();
        (0..columns - 1)
            .map(|gap_index| self.message_space_in_gap(gap_index, choice, detours))
            .collect()
    }

    /// Returns the space that messages need in one gap. A message that crosses several gaps counts
    /// only in its first and its last.
    fn message_space_in_gap(
        &self,
        gap_index: usize,
        choice: &LayoutChoice,
        detours: &RolePairs,
    ) -> i32 {
        let is_tall = self.viewport.is_tall;
        let crossing = self.messaging_pairs.iter().filter(|pair| {
            let gaps = self.gap_indices_between_roles(**pair, choice);
            // In rows, messages on a detour are dots.
            let is_dot = is_tall && detours.contains(*pair);
            let ends_here = gaps.start == gap_index || gaps.end == gap_index + 1;
            !is_dot && ends_here && gaps.contains(&gap_index)
        });
        crossing
            .map(|pair| {
                self.to_main_and_cross(self.widest_message_size(*pair, choice))
                    .0
            })
            .max()
            .map_or(0, |widest| {
                widest * self.message_rows_in_gap(gap_index, choice, detours)
                    + 2 * CLEARANCE
                    + choice.travel
            })
    }

    /// Returns the size of one gap, with room for its messages, for role names, and for the edge of
    /// a cluster.
    fn column_gap_size(
        &self,
        gap_index: usize,
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
        message_gap: i32,
        padding: ClusterPadding,
    ) -> i32 {
        let is_tall = self.viewport.is_tall;
        // Even a gap without messages is 0.9em between rows and 1.6em between columns, where it
        // must also keep the names on both sides half an em apart.
        let minimum = if is_tall {
            choice.font.percent_of_value_size(90)
        } else {
            let names = [gap_index, gap_index + 1]
                .map(|column| self.column_name_overhang(column, blocks, choice));
            let names = names[0] + names[1] + choice.font.percent_of_value_size(50);
            names.max(choice.font.percent_of_value_size(160))
        };
        let mut gap = message_gap.max(minimum);

        // Names and titles are above rows.
        if is_tall {
            gap += self.role_name_height(choice);
        }

        // In a scene with a cluster no column is shared, so the index of a column is that of its
        // role.
        let is_edge = self.scene.cluster.as_ref().is_some_and(|cluster| {
            cluster.roles.contains(&gap_index) != cluster.roles.contains(&(gap_index + 1))
        });
        if is_edge {
            gap += 2 * padding.beside + if is_tall { padding.title } else { 0 };
        }

        gap
    }

    /// Returns how far the names of the roles in a column extend beyond it on each side.
    fn column_name_overhang(
        &self,
        column: usize,
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
    ) -> i32 {
        let column = &self.assignments[choice.assignment_index].columns[column];
        column
            .iter()
            .map(|role| {
                let narrower = self.column_main_size(column, blocks) - blocks[*role].main_size;
                self.role_name_overhang(*role, &blocks[*role].card, choice) - narrower / 2
            })
            .max()
            .unwrap_or(0)
            .max(0)
    }

    /// Returns how many rows of messages a gap between rows of actors needs if one message rests on
    /// each connection. Between columns, it is 1.
    fn message_rows_in_gap(
        &self,
        gap_index: usize,
        choice: &LayoutChoice,
        detours: &RolePairs,
    ) -> i32 {
        if !self.viewport.is_tall {
            return 1;
        }

        let crossing = self.connection_counts.iter().filter(|(pair, _)| {
            self.gap_indices_between_roles(*pair, choice)
                .contains(&gap_index)
                && !detours.contains(pair)
        });
        let widths: i32 = crossing
            .map(|(pair, count)| count * self.widest_message_size(*pair, choice).width)
            .sum();
        // The total width divided by that of the viewport, rounded to the nearest integer.
        ((2 * widths + self.viewport.width) / (2 * self.viewport.width)).clamp(1, MESSAGE_ROWS_MAX)
    }

    /// Distributes spare space among the gaps that messages cross, or among all gaps if no messages
    /// cross any. Returns how much it used.
    fn distribute_spare_to_gaps(
        &self,
        gaps: &mut [i32],
        spare: i32,
        choice: &LayoutChoice,
        detours: &RolePairs,
    ) -> i32 {
        let mut wider: Vec<usize> = (0..gaps.len()).collect();
        wider.retain(|gap_index| self.is_gap_crossed_by_messages(*gap_index, choice, detours));
        if wider.is_empty() {
            wider = (0..gaps.len()).collect();
        }

        let share = spare / i32::try_from(wider.len().max(1)).expect("a cast has few roles");
        let mut given = 0;

        for gap_index in wider {
            let gap = &mut gaps[gap_index];
            // The limit keeps a small cast from being pulled to the edges. A gap between rows may
            // double. One between columns may grow to 2.5 times its size, kept within 260 to 480
            // units, and never shrinks.
            let limit = if self.viewport.is_tall {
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
    fn try_place_and_route(
        &self,
        choice: &LayoutChoice,
        cards: &Cards,
    ) -> Option<(i32, Arrangement)> {
        let size = self.picture_size(choice);

        // Obstructed lines take a detour. That moves the actors and may obstruct other lines, so
        // this repeats until there are no new ones.
        let mut straight = self.non_adjacent_connected_roles(choice);
        let mut detours = RolePairs::new();
        let draft = loop {
            let draft = self.place_actors(choice, cards, size, &detours)?;
            let obstructed = self.pairs_with_obstructed_connection(&straight, &draft, choice);
            if obstructed.is_empty() {
                break draft;
            }
            straight.retain(|pair| !obstructed.contains(pair));
            detours.extend(obstructed);
        };

        if any_cards_touch(&draft.arrangement)
            || self.cluster_box_touches_outsider(&draft.arrangement)
        {
            return None;
        }

        let connections = self.route_all_if_unobstructed(&draft, choice)?;
        let detour_cost = if detours.is_empty() { 0 } else { DETOUR_COST };
        let arrangement = Arrangement {
            connections,
            ..draft.arrangement
        };
        Some((detour_cost, arrangement))
    }

    /// Returns those of `pairs` that have an obstructed connection.
    fn pairs_with_obstructed_connection(
        &self,
        pairs: &RolePairs,
        draft: &Draft<'_>,
        choice: &LayoutChoice,
    ) -> RolePairs {
        let mut obstructed = RolePairs::new();
        for &(one, other) in &self.scene.connections {
            let pair = (one.role, other.role);
            if pairs.contains(&pair)
                && !obstructed.contains(&pair)
                && !self
                    .route_between_actors(one, other, draft, choice)
                    .is_clear
            {
                obstructed.insert(pair);
            }
        }
        obstructed
    }

    /// Routes all connections, or returns `None` as soon as one is obstructed.
    fn route_all_if_unobstructed(
        &self,
        draft: &Draft<'_>,
        choice: &LayoutChoice,
    ) -> Option<Vec<Connection>> {
        // Most candidates fail because of a single line, usually the same one, so that is tried
        // first.
        if let Some((one, other)) = self.last_obstructed.get()
            && !self
                .route_between_actors(one, other, draft, choice)
                .is_clear
        {
            return None;
        }

        let mut lines = Vec::new();
        for &(one, other) in &self.scene.connections {
            let line = self.route_between_actors(one, other, draft, choice);
            if !line.is_clear {
                self.last_obstructed.set(Some((one, other)));
                return None;
            }
            lines.push(line);
        }
        Some(lines)
    }

    /// Routes all connections, obstructed or not.
    fn route_all_connections(
        &self,
        draft: &Draft<'_>,
        choice: &LayoutChoice,
    ) -> impl Iterator<Item = Connection> {
        self.scene
            .connections
            .iter()
            .map(|(one, other)| self.route_between_actors(*one, *other, draft, choice))
    }

    /// Routes the connection between two actors.
    fn route_between_actors(
        &self,
        one: Actor,
        other: Actor,
        draft: &Draft<'_>,
        choice: &LayoutChoice,
    ) -> Connection {
        let message = self.widest_message_size((one.role, other.role), choice);
        connection::route_connection(&draft.arrangement, one, other, message, &draft.routing)
    }

    fn picture_size(&self, choice: &LayoutChoice) -> Size {
        Size {
            width: self.viewport.width,
            height: choice.height,
        }
    }

    /// Prepares the space requirements of these combinations, which are then measured on demand.
    fn space_requirements(
        &self,
        choice: &LayoutChoice,
        combinations: &[(i32, Cards)],
    ) -> SpaceRequirements {
        let message_gaps = self.message_space_per_gap(choice, &RolePairs::new());
        SpaceRequirements {
            main_size_min: self
                .required_main_and_cross_size(
                    choice,
                    &self.smallest_card_per_role(combinations),
                    &message_gaps,
                )
                .0,
            message_gaps,
            by_combination: vec![OnceCell::new(); combinations.len()],
        }
    }

    /// Returns the main and the cross size that these cards need.
    fn required_main_and_cross_size(
        &self,
        choice: &LayoutChoice,
        cards: &Cards,
        message_gaps: &[i32],
    ) -> (i32, i32) {
        let blocks = self.measure_role_blocks(choice, cards);
        let gaps = self.column_gap_sizes(&blocks, choice, message_gaps);

        // In a picture of size 0, the spare space is the negative of what is needed.
        let (_, main_spare) = self.main_axis_start_and_spare_space(0, choice, &blocks, &gaps);
        let cross_spare = self.available_cross_extent(0, choice, &blocks, 0).length;

        let widest_column = self.assignments[choice.assignment_index]
            .columns
            .iter()
            .map(|column| self.column_cross_size(column, &blocks, choice))
            .max();
        (-main_spare, widest_column.unwrap_or(0) - cross_spare)
    }

    /// Returns the size of a column on the main axis.
    fn column_main_size(&self, column: &[usize], blocks: &[RoleBlock]) -> i32 {
        column
            .iter()
            .map(|role| blocks[*role].main_size)
            .max()
            .unwrap_or(0)
    }

    /// Returns where the first column begins, and the spare space on the main axis, which is
    /// negative if the columns do not fit.
    fn main_axis_start_and_spare_space(
        &self,
        main_size: i32,
        choice: &LayoutChoice,
        blocks: &[RoleBlock],
        gaps: &[i32],
    ) -> (i32, i32) {
        let ClusterPadding { beside, title } = self.cluster_padding(blocks, choice);
        // `end` is kept free at both ends of the axis, and `top` only at its start, where rows have
        // the first role's name and the cluster's title.
        let (end, top) = if !self.viewport.is_tall {
            (beside, 0)
        } else if title > 0 {
            (
                choice.font.value_size,
                self.role_name_height(choice) + title,
            )
        } else {
            (0, self.role_name_height(choice))
        };

        let columns_size: i32 = self.assignments[choice.assignment_index]
            .columns
            .iter()
            .map(|column| self.column_main_size(column, blocks))
            .sum();
        let gaps: i32 = gaps.iter().sum();
        let spare = main_size - 2 * MARGIN - top - 2 * end - gaps - columns_size;
        (MARGIN + top + end, spare)
    }

    /// Returns the interval of the cross axis that is left for columns after margins, names, the
    /// cluster's box and the lane for detours.
    fn available_cross_extent(
        &self,
        cross_size: i32,
        choice: &LayoutChoice,
        blocks: &[RoleBlock],
        lane_width: i32,
    ) -> CrossExtent {
        let ClusterPadding { beside, title } = self.cluster_padding(blocks, choice);
        let (before, after) = if self.viewport.is_tall {
            (beside, beside)
        } else if title > 0 {
            (
                self.role_name_height(choice) + title,
                choice.font.value_size,
            )
        } else {
            (self.role_name_height(choice), 0)
        };
        let free = cross_size - 2 * MARGIN - before - after - lane_width;
        // Coordinates count from the centre of the picture. The lane lies after the interval.
        CrossExtent {
            middle: MARGIN + before + free / 2 - cross_size / 2,
            length: free,
        }
    }

    /// Places all actors in a picture of this size, with a lane for the pairs in `detours`. `None`
    /// if they do not fit.
    fn place_actors(
        &self,
        choice: &LayoutChoice,
        cards: &Cards,
        size: Size,
        detours: &RolePairs,
    ) -> Option<Draft<'_>> {
        let (main_size, cross_size) = self.to_main_and_cross(size);
        let is_tall = self.viewport.is_tall;

        let mut blocks = self.measure_role_blocks(choice, cards);
        let mut gaps = self.column_gap_sizes(
            &blocks,
            choice,
            &self.message_space_per_gap(choice, detours),
        );
        let (start, mut spare) =
            self.main_axis_start_and_spare_space(main_size, choice, &blocks, &gaps);
        if spare < 0 {
            return None;
        }

        // The lane for detours takes space from the cross axis, so it is measured before that is
        // allocated. On a phone, its messages are dots and need only 1em.
        let message_thickness = detours
            .iter()
            .map(|pair| {
                if is_tall {
                    choice.font.value_size
                } else {
                    self.widest_message_size(*pair, choice).height.max(1)
                }
            })
            .max()
            .unwrap_or(0);

        let detour_lines = connection::detours_innermost_first(self.scene, detours);
        let lane_width = connection::detour_lane_width(&detour_lines, message_thickness);
        let free = self.available_cross_extent(cross_size, choice, &blocks, lane_width);

        if !self.try_allocate_cross_axis(&mut blocks, free, choice) {
            return None;
        }
        self.equalize_and_space_cards(&mut blocks, free.length, choice);

        // Spare space goes to peers first, to make their connections long, and then to the gaps.
        // In a landscape picture, an ellipse gets at most 2.25 times as wide as it is high.
        let deepest = if is_tall {
            main_size
        } else {
            free.length * 9 / 4
        };
        spare -= self.distribute_spare_to_ellipses(&mut blocks, spare, deepest);
        spare -= self.distribute_spare_to_gaps(&mut gaps, spare, choice, detours);

        // On a slide that scrolls, a picture is no taller than it needs to be.
        let may_shrink = is_tall && self.viewport.heights.len() > 1;
        let size = Size {
            height: if may_shrink {
                main_size - spare
            } else {
                size.height
            },
            ..size
        };

        // The space that is still spare is split between both ends, which centres the columns.
        let mut position = start + spare / 2 - main_size / 2;

        for (index, column) in self.assignments[choice.assignment_index]
            .columns
            .iter()
            .enumerate()
        {
            let column_size = self.column_main_size(column, &blocks);
            for role in column {
                blocks[*role].main_start = position + (column_size - blocks[*role].main_size) / 2;
            }
            position += column_size + gaps.get(index).unwrap_or(&0);
        }

        let tracks = self.tracks.iter();
        let tracks = tracks.filter(|(role, _)| {
            matches!(blocks[**role].formation, Formation::Rail | Formation::Chain)
        });
        Some(Draft {
            arrangement: self.build_arrangement(choice, &blocks, size),
            routing: Routing {
                detours: detour_lines,
                message_thickness,
                tracks: tracks.map(|(role, tracks)| (*role, tracks)).collect(),
                is_tall,
            },
        })
    }

    /// Stretches ellipses along the main axis, each up to `size_max`. Returns how much space that
    /// takes.
    fn distribute_spare_to_ellipses(
        &self,
        blocks: &mut [RoleBlock],
        spare: i32,
        size_max: i32,
    ) -> i32 {
        let is_alone = blocks.len() == 1;
        let ellipses: Vec<&mut RoleBlock> = blocks
            .iter_mut()
            .filter(|block| block.formation == Formation::Ellipse)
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
            let more = share.min((size_max - block.main_size).max(0));
            block.main_size += more;
            given += more;
        }
        given
    }

    /// Turns positioned blocks into an arrangement, still without connections.
    fn build_arrangement(
        &self,
        choice: &LayoutChoice,
        blocks: &[RoleBlock],
        size: Size,
    ) -> Arrangement {
        let mut actor_rects = BTreeMap::new();
        for (role, block) in blocks.iter().enumerate() {
            let actors = self.scene.cast.actors_of_role(role);
            for (actor, centre) in actors.zip(self.actor_centres(role, block)) {
                actor_rects.insert(actor, Rect::from_centre(centre, block.card.size()));
            }
        }

        let cards = blocks.iter().map(|block| Card::clone(&block.card));
        let mut arrangement = Arrangement {
            font: choice.font,
            cards: cards.collect(),
            actor_rects,
            connections: Vec::new(),
            name_positions: Vec::new(),
            cluster: None,
            shapes: None,
            diagram_area: None,
            // Gaps that were sized for dots still show a text wherever it fits, and it may wrap.
            message_lines_max: if choice.message_lines == 0 {
                2
            } else {
                choice.message_lines
            },
            size,
            is_tall: self.viewport.is_tall,
        };

        self.place_role_names(&mut arrangement, choice);
        self.place_cluster_box(&mut arrangement, blocks, choice);
        arrangement
    }

    /// Returns the centres of a role's actors.
    fn actor_centres(&self, role: usize, block: &RoleBlock) -> Vec<Point> {
        let CrossExtent { middle, length } = block.cross_extent;
        let count = self.actor_counts[role];
        let (depth, _) = self.to_main_and_cross(block.card.size());

        // Coordinates on the main and the cross axis.
        let positions: Vec<(i32, i32)> = match block.formation {
            Formation::Ellipse => {
                let first = match (self.viewport.is_tall, self.actor_counts.len()) {
                    // In a narrow picture, pairs of actors need the fewest rows.
                    (true, _) if count % 2 == 0 => EllipseStart::TopLeft,
                    (true, _) | (_, 1) => EllipseStart::Top,
                    _ => EllipseStart::Left,
                };

                let centre = block.main_start + block.main_size / 2;
                let main_radius = (block.main_size - depth) / 2;
                let cross_radius = (length - block.actor_cross_size) / 2;

                let unit_points = points_on_ellipse(count, first).into_iter().map(|(x, y)| {
                    if self.viewport.is_tall {
                        (y, x)
                    } else {
                        (x, y)
                    }
                });
                unit_points
                    .map(|(main, cross)| {
                        (
                            centre + main * main_radius / 1000,
                            middle + cross * cross_radius / 1000,
                        )
                    })
                    .collect()
            }
            Formation::Chain => (0..count)
                .map(|index| (block.main_start + depth / 2 + index * block.pitch, middle))
                .collect(),
            _ => {
                // The tracks of a rail lie after the actors, except for the first of several roles.
                let is_before = role == 0 && self.actor_counts.len() > 1;
                let before = if is_before {
                    block.main_size - depth
                } else {
                    0
                };
                let main = block.main_start + before + depth / 2;

                // Actors with a speech bubble above them stay level with the other roles if
                // there is room.
                let above = if self.viewport.is_tall {
                    0
                } else {
                    block.card.bubble_height / 2
                };
                let highest = middle - (length - block.actor_cross_size) / 2;
                let first = (middle - block.pitch * (count - 1) / 2 - above).max(highest);
                (0..count)
                    .map(|index| (main, first + index * block.pitch))
                    .collect()
            }
        };

        let is_tall = self.viewport.is_tall;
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
    fn place_role_names(&self, arrangement: &mut Arrangement, choice: &LayoutChoice) {
        let font = arrangement.font;
        // From the edge of the actors to the middle of the name: a little over half a line, plus
        // the same distance from the ring as in `role_name_height`.
        let offset = font.percent_of_value_size(55) + RING_GAP + 3;
        let edge = arrangement.size.width / 2;
        for role in 0..self.actor_counts.len() {
            let actors = self.scene.cast.actors_of_role(role);
            let bounds = actors
                .map(|actor| arrangement.actor_rects[&actor])
                .reduce(Rect::union)
                .expect("a role has an actor");

            // Messages pass between two roles in one column, so the second name is below.
            let is_crossed = self.assignments[choice.assignment_index]
                .columns
                .iter()
                .any(|column| {
                    column[0] != role
                        && column.contains(&role)
                        && self.pairs.contains(&(column[0], role))
                });
            let y = if is_crossed && !self.viewport.is_tall {
                bounds.bottom() + offset
            } else {
                bounds.top() - offset
            };

            let width = self.role_name_width(role, font);
            let x = if self.viewport.is_tall {
                // Above a row, a name begins where the first actor does.
                bounds.left().min(edge - width).max(-edge)
            } else {
                // Above a column, a name is centred on the actors, but stays inside the picture.
                let x_max = (edge - width / 2).abs();
                (bounds.x + arrangement.cards[role].body_offset_x).clamp(-x_max, x_max)
            };
            arrangement.name_positions.push(point(x, y));
        }
    }

    /// Adds the box around the roles of a cluster, with space for its title.
    fn place_cluster_box(
        &self,
        arrangement: &mut Arrangement,
        blocks: &[RoleBlock],
        choice: &LayoutChoice,
    ) {
        let Some(cluster) = &self.scene.cluster else {
            return;
        };
        let inside = arrangement
            .actor_rects
            .iter()
            .filter(|(actor, _)| cluster.roles.contains(&actor.role));
        let Some(bounds) = inside.map(|(_, area)| *area).reduce(Rect::union) else {
            return;
        };

        let ClusterPadding { beside, title } = self.cluster_padding(blocks, choice);
        // The box is at least as wide as its title, with half an em on each side.
        let width = measure::bold_text_width(&cluster.title, choice.font.value_size)
            + choice.font.value_size;
        let wider = (width - bounds.width - 2 * beside).max(0) / 2;
        let left = bounds.left() - beside - wider;
        let right = bounds.right() + beside + wider;

        // A box that would come within 2 units of one edge of the picture is shifted towards the
        // other.
        let edge = arrangement.size.width / 2 - 2;
        let (left, right) = (left - (right - edge).max(0), right + (-edge - left).max(0));

        let top = bounds.top() - self.role_name_height(choice) - title;
        let bottom = bounds.bottom() + choice.font.percent_of_value_size(75);
        arrangement.cluster = Some(Rect::from_corners(
            point(left.max(-edge), top),
            point(right.min(edge), bottom),
        ));
    }

    /// Whether the box around a cluster touches an actor of a role before or after it, which can
    /// happen if its title is long.
    fn cluster_box_touches_outsider(&self, arrangement: &Arrangement) -> bool {
        let cluster = self.scene.cluster.as_ref().zip(arrangement.cluster);
        cluster.is_some_and(|(cluster, area)| {
            let [first, last] = [cluster.roles.first(), cluster.roles.last()];
            let is_outside = |role| Some(role) < first || Some(role) > last;
            arrangement
                .actor_rects
                .iter()
                .any(|(actor, rect)| is_outside(&actor.role) && area.overlaps(*rect, 2))
        })
    }

    /// Arranges a cast that does not fit, in a picture larger than the viewport, which is then
    /// scaled down. No card covers another, and no message covers a card unless avoiding that would
    /// make the text tiny.
    fn arrange_oversized(&self) -> Arrangement {
        let &(value, row, _) = self.viewport.fonts.last().expect("there are letters");
        let font = FontMetrics {
            value_size: value,
            row_height: value * row / 100,
        };

        // Only the font is the smallest. All other choices are the cheapest, since the picture
        // grows until they fit.
        let smallest = &LayoutChoice {
            font,
            ..self.fontless_choices_by_cost()[0]
        };
        let combinations = self.cheapest_card_combinations(font);
        let (_, cards) = combinations.first().expect("there is a form for each role");
        let detours = self.non_adjacent_connected_roles(smallest);

        let sizes = std::iter::successors(
            enlarge_by_quarter(&self.viewport.size()),
            enlarge_by_quarter,
        );
        let mut candidates = sizes
            .filter_map(|size| self.place_actors(smallest, cards, size, &detours))
            .filter(|draft| !any_cards_touch(&draft.arrangement))
            .map(|draft| Arrangement {
                connections: self.route_all_connections(&draft, smallest).collect(),
                ..draft.arrangement
            });
        let first = candidates
            .next()
            .expect("in a large picture, everybody has a place");

        if connection::are_connections_unobstructed(&first) {
            return first;
        }
        // Three more sizes nearly double the picture, which halves its text.
        candidates
            .take(3)
            .find(connection::are_connections_unobstructed)
            .unwrap_or(first)
    }
}

/// Returns the next size to try for a picture that overflows. Never `None`; the `Option` is for
/// `iter::successors`.
fn enlarge_by_quarter(size: &Size) -> Option<Size> {
    Some(Size {
        width: size.width * 5 / 4,
        height: size.height * 5 / 4,
    })
}

/// Whether any two cards touch, which can happen with many peers on an ellipse.
fn any_cards_touch(arrangement: &Arrangement) -> bool {
    let cards: Vec<Rect> = arrangement.actor_rects.values().copied().collect();
    cards.iter().enumerate().any(|(index, card)| {
        cards[..index]
            .iter()
            .any(|earlier| earlier.overlaps(*card, 2))
    })
}
