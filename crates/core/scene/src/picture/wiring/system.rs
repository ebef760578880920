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
//! Wires then only join roles in the same column or in neighbouring ones. Within a column, roles
//! keep the order of the cast, so that authors can choose it.

use crate::cast::{Actor, Cast, RoleIndex};
use crate::picture::wiring::architecture::DeckWiring;
use crate::{ParsedScene, View};
use std::collections::{BTreeMap, BTreeSet, VecDeque};

/// The most actors in a column. More would not fit side by side on a phone.
const COLUMN_ACTORS_MAX: usize = 4;
/// By how many columns a role may move, and what that costs. One column back, its wire runs within
/// a column, where labels have less room.
const MOVES: [(i32, i32); 4] = [(0, 0), (-2, 2), (-1, 3), (1, 3)];
/// What it costs if a queue stands behind its consumers, which is more than any two moves.
const BACKWARDS_COST: i32 = 7;

/// A picture whose cards have full names, and no shape or colour that nobody has chosen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct System {
    /// The roles in each column, from the top. `None` if they stand in lanes, as in other pictures.
    pub columns: Option<Vec<Vec<RoleIndex>>>,
}

impl System {
    /// Returns the system that a scene shows, if it shows one. `wires` has the lower actor first.
    pub(crate) fn find(
        scene: &ParsedScene,
        wires: &BTreeSet<(Actor, Actor)>,
        deck: &DeckWiring,
    ) -> Option<System> {
        let has_diagram = scene.diagram().is_some() || scene.sequence_diagram().is_some();
        if scene.appearance.view == View::Cards || has_diagram || scene.exercise().is_some() {
            return None;
        }

        let graph = RoleGraph::new(scene, wires, deck);
        let options = &scene.options;
        // In these cases, the roles stand in a row, each in a lane of its own.
        let needs_lanes = scene.cast.n_roles() == 1
            || !options.hidden_roles.is_empty()
            || !options.outlined_roles.is_empty();
        // If the wires of all slides do not fit together, this one still has its own arrangement.
        let shared = RoleGraph::new(scene, &(wires | &deck.architecture.wires), deck);
        let columns = shared.find_columns().or_else(|| graph.find_columns());
        let columns = columns.filter(|_| !needs_lanes);

        // The queues of a game need the height beside their actors.
        let may_share = scene
            .play()
            .is_none_or(|play| graph.is_tree() && !play.drive().has_manual_delivery());
        let shares_columns = may_share && graph.needs_trunk() && columns.is_some();
        (options.is_scripted || shares_columns).then_some(System { columns })
    }
}

/// The roles of a cast, and the wires between different ones.
struct RoleGraph<'a> {
    cast: &'a Cast,
    /// The role from which each gets its work, as far as that is known.
    producers: &'a BTreeMap<RoleIndex, RoleIndex>,
    /// The pairs of roles that wires join, the lower one first.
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

impl<'a> RoleGraph<'a> {
    fn new(
        scene: &'a ParsedScene,
        wires: &BTreeSet<(Actor, Actor)>,
        deck: &'a DeckWiring,
    ) -> RoleGraph<'a> {
        let mut wires = wires | &deck.series_wires;
        wires.retain(|(one, other)| one.role != other.role);
        let boxed = scene
            .appearance
            .cluster
            .iter()
            .flat_map(|cluster| &cluster.roles);
        RoleGraph {
            cast: &scene.cast,
            links: wires
                .iter()
                .map(|(one, other)| (one.role, other.role))
                .collect(),
            producers: &deck.architecture.producers,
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
        // The roles in the box come last, so that it can be one rectangle.
        places.sort_by_key(|place| (place.column, self.boxed.contains(&place.role), place.role));
        let columns = places.chunk_by(|one, other| one.column == other.column);
        let roles = columns.map(|column| column.iter().map(|place| place.role).collect());
        Some(roles.collect())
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
            // Workers that also write to the database are nearer to it than their queue is. If
            // there are none such, a service only moves backwards because its column is full.
            let n_backwards = if self.count_backwards(wanted) > 0 {
                self.count_backwards(placed)
            } else {
                0
            };
            let total = cost + BACKWARDS_COST * n_backwards;
            if best.as_ref().is_none_or(|(lowest, _)| total < *lowest) {
                *best = Some((total, placed.clone()));
            }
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

    /// Counts the consumers that stand before their producer.
    fn count_backwards(&self, places: &[Place]) -> i32 {
        let column_of = |role| {
            places
                .iter()
                .find(|place| place.role == role)
                .map(|place| place.column)
        };
        let pairs = self.producers.iter();
        pairs
            .map(|(consumer, producer)| i32::from(column_of(*consumer) < column_of(*producer)))
            .sum()
    }

    fn has_room(&self, column: &[RoleIndex]) -> bool {
        self.actors_in(column).count() <= COLUMN_ACTORS_MAX
    }

    fn actors_in(&self, column: &[RoleIndex]) -> impl Iterator<Item = Actor> {
        column
            .iter()
            .flat_map(|role| self.cast.actors_of_role(*role))
    }
}
