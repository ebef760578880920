//! Decides whether a picture shows a system of services, and which of them share a column.
//!
//! A textbook protocol has a few roles in a row. A system has many services, and in a row most of
//! its wires would have to pass others. So each role goes into the column of its distance from the
//! first role:
//!
//! ```text
//!                        ┌─ cache
//! browser ── api ────────┤
//!                        └─ queue ── worker
//! ```
//!
//! Wires then only join roles in the same column or in neighbouring ones.

use crate::cast::{Actor, Cast, RoleIndex};
use crate::{ParsedScene, View};
use std::collections::{BTreeSet, VecDeque};

/// The most actors in a column. More would not fit side by side on a phone.
const COLUMN_ACTORS_MAX: usize = 4;
/// By how many columns a role may move, and what that costs. One column back, its wire runs within
/// a column, where labels have less room.
const MOVES: [(i32, i32); 4] = [(0, 0), (-2, 2), (-1, 3), (1, 3)];
/// How many crossings are as bad as a wire that has to pass an actor of its own column.
const SKIP_COST: usize = 100;

/// A picture whose cards have full names, and no shape or colour that nobody has chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct System {
    /// The roles in each column, from the top. `None` if they stand in lanes, as in other pictures.
    pub columns: Option<Vec<Vec<RoleIndex>>>,
}

impl System {
    /// Returns the system that a scene shows, if it shows one. `wires` has the lower actor first.
    pub(crate) fn find(scene: &ParsedScene, wires: &BTreeSet<(Actor, Actor)>) -> Option<System> {
        let has_diagram = scene.diagram.is_some() || scene.sequence_diagram.is_some();
        if scene.view == View::Cards || has_diagram || scene.exercise.is_some() {
            return None;
        }

        let graph = RoleGraph::new(scene, wires);
        let options = &scene.options;
        let needs_lanes = scene.cast.n_roles() == 1
            || !options.hidden_roles.is_empty()
            || !options.outlined_roles.is_empty();
        let columns = graph.find_columns().filter(|_| !needs_lanes);

        // The queues of a game need the height beside their actors.
        let may_share = scene
            .play
            .as_ref()
            .is_none_or(|play| graph.is_tree() && !play.drive().has_manual_delivery());
        let shares_columns = may_share && graph.needs_trunk() && columns.is_some();
        (options.is_scripted || shares_columns).then_some(System { columns })
    }
}

/// The roles of a cast, and the wires between different ones.
struct RoleGraph<'a> {
    cast: &'a Cast,
    wires: BTreeSet<(Actor, Actor)>,
    /// The pairs of roles that these join, the lower one first.
    links: BTreeSet<(RoleIndex, RoleIndex)>,
    /// The roles in the box, if there is one.
    boxed: BTreeSet<RoleIndex>,
}

/// A role in a column. That of the first role has the number 0.
#[derive(Clone, Copy)]
struct Place {
    role: RoleIndex,
    column: i32,
}

/// An order of the roles in the first few columns.
#[derive(Clone, Default)]
struct Arrangement {
    columns: Vec<Vec<RoleIndex>>,
    cost: usize,
}

impl<'a> RoleGraph<'a> {
    fn new(scene: &'a ParsedScene, wires: &BTreeSet<(Actor, Actor)>) -> RoleGraph<'a> {
        let mut wires = wires | &scene.still.series_wires;
        wires.retain(|(one, other)| one.role != other.role);
        let boxed = scene.cluster.iter().flat_map(|cluster| &cluster.roles);
        RoleGraph {
            cast: &scene.cast,
            links: wires
                .iter()
                .map(|(one, other)| (one.role, other.role))
                .collect(),
            wires,
            boxed: boxed.copied().collect(),
        }
    }

    /// Whether a wire would pass a role if they all stood in a row.
    fn needs_trunk(&self) -> bool {
        self.links
            .iter()
            .any(|(one, other)| one.roles_until(*other).len() > 0)
    }

    fn is_tree(&self) -> bool {
        let is_connected = self
            .distances_from(RoleIndex::FIRST)
            .iter()
            .all(Option::is_some);
        is_connected && self.links.len() + 1 == self.cast.n_roles()
    }

    fn neighbours(&self, role: RoleIndex) -> impl Iterator<Item = RoleIndex> {
        self.cast
            .roles()
            .filter(move |&other| self.links.contains(&(role.min(other), role.max(other))))
    }

    /// Searches breadth-first. A role that cannot be reached has no distance.
    fn distances_from(&self, root: RoleIndex) -> Vec<Option<i32>> {
        let mut distances = vec![None; self.cast.n_roles()];
        let mut queue = VecDeque::from([(root, 0)]);
        while let Some((role, distance)) = queue.pop_front() {
            if distances[role].is_none() {
                distances[role] = Some(distance);
                queue.extend(self.neighbours(role).map(|next| (next, distance + 1)));
            }
        }
        distances
    }

    /// Returns `None` if some column would have too many actors, however the roles are placed.
    fn find_columns(&self) -> Option<Vec<Vec<RoleIndex>>> {
        if !self.cast.roles().all(|role| self.has_room(&[role])) {
            return None;
        }
        if !self.needs_trunk() {
            return Some(self.cast.roles().map(|role| vec![role]).collect());
        }

        let wanted = self.place_by_distance();
        let mut best = None;
        self.search(&wanted, &mut Vec::new(), 0, &mut best);
        let (_, mut places) = best?;
        places.sort_by_key(|place| (place.column, place.role));
        let columns = places.chunk_by(|one, other| one.column == other.column);
        let roles = columns.map(|column| column.iter().map(|place| place.role).collect());
        Some(self.order(&Vec::from_iter(roles)))
    }

    /// Lists the roles from near to far. Those that the first cannot reach start again at its side.
    fn place_by_distance(&self) -> Vec<Place> {
        let mut places: Vec<Place> = Vec::new();
        for root in self.cast.roles() {
            if places.iter().any(|place| place.role == root) {
                continue;
            }
            for (role, distance) in self.cast.roles().zip(self.distances_from(root)) {
                places.extend(distance.map(|column| Place { role, column }));
            }
        }
        places.sort_by_key(|place| place.column);
        places
    }

    /// Finds the cheapest way to place the rest of the roles, by branch and bound. Unless a column
    /// is too full, that is the first attempt, in which each gets the place that it wants. If a
    /// gateway calls five services, one of them moves to its other side.
    fn search(
        &self,
        wanted: &[Place],
        placed: &mut Vec<Place>,
        cost: i32,
        best: &mut Option<(i32, Vec<Place>)>,
    ) {
        if best.as_ref().is_some_and(|(lowest, _)| *lowest <= cost) {
            return;
        }
        let Some(&Place { role, column }) = wanted.get(placed.len()) else {
            *best = Some((cost, placed.clone()));
            return;
        };

        let moves = if placed.is_empty() {
            &MOVES[..1]
        } else {
            &MOVES
        };
        for (shift, move_cost) in moves {
            let column = column + shift;
            placed.push(Place { role, column });
            let is_too_far = placed.iter().any(|other| {
                (other.column - column).abs() > 1
                    && self.neighbours(role).any(|next| next == other.role)
            });
            let together = placed.iter().filter(|other| other.column == column);
            if !is_too_far && self.has_room(&Vec::from_iter(together.map(|other| other.role))) {
                self.search(wanted, placed, cost + move_cost, best);
            }
            placed.pop();
        }
    }

    fn has_room(&self, column: &[RoleIndex]) -> bool {
        self.actors_in(column).count() <= COLUMN_ACTORS_MAX
    }

    fn actors_in(&self, column: &[RoleIndex]) -> impl Iterator<Item = Actor> {
        column
            .iter()
            .flat_map(|role| self.cast.actors_of_role(*role))
    }

    /// Finds the order with the fewest crossings. These depend only on two neighbouring columns, so
    /// it is enough to keep the best arrangement that ends in each of a column's 24 orders.
    fn order(&self, columns: &[Vec<RoleIndex>]) -> Vec<Vec<RoleIndex>> {
        let mut best = vec![Arrangement::default()];
        for column in columns {
            // The roles in the box come last, so that it can be one rectangle.
            let mut orders = permutations(column);
            orders.retain(|order| order.is_sorted_by_key(|role| self.boxed.contains(role)));
            let ending_in = |order: &Vec<RoleIndex>| {
                cheapest(best.iter().map(|before| self.extend(before, order)))
            };
            best = orders.iter().map(ending_in).collect();
        }
        cheapest(best.into_iter()).columns
    }

    fn extend(&self, before: &Arrangement, column: &[RoleIndex]) -> Arrangement {
        let mut extended = before.clone();
        let within = self.rows_of_wires(column, column);
        extended.cost += SKIP_COST * within.iter().filter(|(from, to)| from + 1 < *to).count();

        if let Some(previous) = before.columns.last() {
            let across = self.rows_of_wires(previous, column);
            for (from, to) in &across {
                let crossing = across
                    .iter()
                    .filter(|(start, end)| from < start && to > end);
                extended.cost += crossing.count();
            }
        }
        extended.columns.push(column.to_vec());
        extended
    }

    /// Lists the rows in which the wires between two columns begin and end.
    fn rows_of_wires(&self, left: &[RoleIndex], right: &[RoleIndex]) -> Vec<(usize, usize)> {
        let mut rows = Vec::new();
        for (from, one) in self.actors_in(left).enumerate() {
            for (to, other) in self.actors_in(right).enumerate() {
                if self.wires.contains(&(one.min(other), one.max(other))) {
                    rows.push((from, to));
                }
            }
        }
        rows
    }
}

/// Of equally good arrangements, the one that is closest to the order of the cast wins.
fn cheapest(arrangements: impl Iterator<Item = Arrangement>) -> Arrangement {
    arrangements
        .min_by(|one, other| (one.cost, &one.columns).cmp(&(other.cost, &other.columns)))
        .expect("every column has an order")
}

fn permutations(roles: &[RoleIndex]) -> Vec<Vec<RoleIndex>> {
    let Some((&last, others)) = roles.split_last() else {
        return vec![Vec::new()];
    };
    let mut orders = Vec::new();
    for order in permutations(others) {
        for position in 0..=order.len() {
            orders.push([&order[..position], &[last], &order[position..]].concat());
        }
    }
    orders
}
