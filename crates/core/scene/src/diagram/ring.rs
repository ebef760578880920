//! Turns the key `ring` into a ring of numbered places, and records who owns them in the story.
//!
//! As in consistent hashing, a place belongs to the next live actor clockwise. With the key `from`,
//! each actor instead owns the arcs that its registers claim, which may overlap or leave gaps.
//! `web/player/diagram/ring.js` has the same rules of ownership.

use crate::appearance::Appearance;
use crate::cast::{Cast, RoleIndex};
use crate::diagram::DiagramContext;
use crate::diagram::replay::replay_story;
use crate::play::Play;
use crate::schema::diagram_keys::RawRing;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use protocol::format;
use protocol::program::{RegisterId, RoleId};
use protocol::value::Value;
use serde_json::json;
use simulation::world::World;
use std::ops::RangeInclusive;
use table::toml_reader::Spanned;

/// How many places a ring can have.
const SIZES: RangeInclusive<u32> = 2..=64;
const EXAMPLE: &str = "write it like `ring = { size = 12, at = \"place\" }`";

/// A ring whose places belong to the actors of one role. Places are identified by their index,
/// which is 0 at the top and grows clockwise.
#[derive(Clone, Debug)]
pub struct Ring {
    /// The number of places.
    pub size: usize,
    /// The index of the role in the cast.
    pub role: RoleIndex,
    /// The actors of that role.
    pub members: Vec<Member>,
    /// Whether the place at the top is called 0, instead of having the highest number.
    is_zero_based: bool,
    role_id: RoleId,
    at: RegisterId,
    from: Option<RegisterId>,
    /// The state at the opening, which has no time, and after each change.
    history: Vec<(Option<u32>, RingState)>,
}

/// An actor on the ring.
#[derive(Clone, Debug)]
pub struct Member {
    /// Its name for readers.
    pub name: String,
    /// Its short name, for the places at which it does not stand.
    pub initials: String,
    /// The place at which it stands: the first that it has in the story, if it has any.
    pub home: Option<usize>,
}

/// The ring at one time. Actors are identified by their index in [`Ring::members`].
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct RingState {
    /// The places of each actor.
    pub places: Vec<Vec<usize>>,
    /// The actors that own each place. There may be none, or several.
    pub owners: Vec<Vec<usize>>,
}

impl Ring {
    /// Looks up the registers, and checks their values in the story. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawRing,
        scene: DiagramContext<'_>,
        reader: &Reader,
    ) -> Option<Ring> {
        if let Some(key) = raw.missing {
            let message = format!("this ring has no `{key}`");
            return reader.error(&raw.span, message, EXAMPLE).into_none();
        }
        let size = raw.size.as_ref()?;
        let at = raw.at.as_ref()?;
        validate_shape(raw, size, scene, reader)?;

        let play = scene.play;
        let RingRegister {
            role,
            role_id,
            id: at_id,
        } = find_register(at, None, scene, reader)?;
        let from = match &raw.from {
            Some(from) => Some(find_register(from, Some(role), scene, reader)?.id),
            None => None,
        };

        let mut opening_places = play
            .cluster()
            .actors_of_role(role_id)
            .flat_map(|id| entries(&play.opening().world().actors[id].registers[at_id]));
        let is_zero_based = match &raw.first {
            Some(first) => first.value == 0,
            None => opening_places.any(|place| *place == Value::Number(0)),
        };
        let ring = Ring {
            size: usize::try_from(size.value).ok()?,
            role,
            members: Vec::new(),
            is_zero_based,
            role_id,
            at: at_id,
            from,
            history: Vec::new(),
        };

        ring.validate_values(at, at_id, play, reader)?;
        if let (Some(name), Some(register)) = (&raw.from, from) {
            ring.validate_values(name, register, play, reader)?;
        }

        let has_fill = scene.appearance.chosen_fills.contains_key(&role);
        if !has_fill && ring.index_of_place_label(play).is_none() {
            let message = format!("`{}` has no label, so it cannot colour the ring", at.value);
            let help = "add a quoted label after it in the protocol, or choose another register \
                        with `fill`";
            reader.warning(&at.span, message, help);
        }
        Some(ring)
    }

    /// Colours the actors by their places, unless `fill` says otherwise. Arcs have the colour of
    /// their owner, so owners need different ones.
    pub(super) fn take_over(&self, play: &Play, mut appearance: Appearance) -> Appearance {
        if let Some(index) = self.index_of_place_label(play) {
            appearance
                .chosen_fills
                .entry(self.role)
                .or_insert(Some(index));
        }
        appearance
    }

    /// Returns the index of the register `at` among those with a label, if it has one.
    fn index_of_place_label(&self, play: &Play) -> Option<usize> {
        let registers = &play.program().roles[self.role_id].registers;
        registers[self.at].shown.as_ref()?;
        let before = registers.iter().take(usize::from(self.at.0));
        Some(before.filter(|register| register.shown.is_some()).count())
    }

    /// Checks that a register holds places throughout the story.
    fn validate_values(
        &self,
        name: &Spanned<String>,
        register: RegisterId,
        play: &Play,
        reader: &Reader,
    ) -> Option<()> {
        let size = i32::try_from(self.size).ok()?;
        let is_place = |value: &Value| match value {
            Value::Number(number) => (0..=size).contains(number),
            other => *other == Value::None,
        };
        let mut wrong = None;
        replay_story(play, |_, world| {
            let actors = play.cluster().actors_of_role(self.role_id);
            let mut values = actors.flat_map(|id| entries(&world.actors[id].registers[register]));
            if wrong.is_none() {
                wrong = values.find(|value| !is_place(value)).cloned();
            }
        });

        let Some(wrong) = wrong else { return Some(()) };
        let value = format::format_untranslated(play.program(), play.cluster(), &wrong);
        let message = format!("`{}` holds `{value}`, which is not on the ring", name.value);
        let help = format!("it must hold a number up to {size}, a list of such numbers, or `none`");
        reader.error(&name.span, message, help).into_none()
    }

    pub(super) fn record_story(&mut self, play: &Play, _: &Cast) {
        let mut history: Vec<(Option<u32>, RingState)> = Vec::new();
        replay_story(play, |event, world| {
            let state = self.state_in_world(play, world);
            if history.last().is_none_or(|(_, last)| *last != state) {
                history.push((event.map(|event| event.time_ms), state));
            }
        });

        let actors = play.cluster().actors_of_role(self.role_id).enumerate();
        let members = actors.map(|(index, id)| Member {
            name: format::actor_display_name(play.program(), play.cluster(), id),
            initials: format::actor_abbreviation(play.program(), play.cluster(), id),
            home: history
                .iter()
                .find_map(|(_, state)| state.places[index].first().copied()),
        });
        self.members = members.collect();
        self.history = history;
    }

    fn state_in_world(&self, play: &Play, world: &World) -> RingState {
        let ids = play.cluster().actors_of_role(self.role_id);
        let actors: Vec<_> = ids.map(|id| &world.actors[id]).collect();
        let places: Vec<Vec<usize>> = actors
            .iter()
            .map(|actor| self.places_in(&actor.registers[self.at]))
            .collect();
        let is_alive: Vec<bool> = actors.iter().map(|actor| actor.alive).collect();

        let mut owners = Vec::new();
        for place in 0..self.size {
            let Some(from) = self.from else {
                owners.push(self.next_members_clockwise(place, &places, &is_alive));
                continue;
            };
            let claimants = (0..actors.len()).filter(|member| {
                let registers = &actors[*member].registers;
                self.is_on_some_arc(place, &registers[from], &registers[self.at])
            });
            owners.push(claimants.collect());
        }
        RingState { places, owners }
    }

    /// Returns the live members that come first from `place` on, given the places of each.
    fn next_members_clockwise(
        &self,
        place: usize,
        places: &[Vec<usize>],
        is_alive: &[bool],
    ) -> Vec<usize> {
        let distance_to = |member: usize| {
            places[member]
                .iter()
                .map(|own| self.distance(place, *own))
                .min()
        };
        let live_members = (0..places.len()).filter(|member| is_alive[*member]);
        let Some(shortest) = live_members.clone().filter_map(distance_to).min() else {
            return Vec::new();
        };
        live_members
            .filter(|member| distance_to(*member) == Some(shortest))
            .collect()
    }

    /// Whether a place lies on an arc from one of `starts` to the matching one of `ends`.
    fn is_on_some_arc(&self, place: usize, starts: &Value, ends: &Value) -> bool {
        for (start, end) in entries(starts).iter().zip(entries(ends)) {
            if let Some(start) = self.index_of_place(start)
                && let Some(end) = self.index_of_place(end)
                && self.distance(start, place) <= self.distance(start, end)
            {
                return true;
            }
        }
        false
    }

    /// Returns the number of clockwise steps from one place to another.
    fn distance(&self, from: usize, to: usize) -> usize {
        (to + self.size - from) % self.size
    }

    /// Returns the places that the value of a register names.
    fn places_in(&self, value: &Value) -> Vec<usize> {
        entries(value)
            .iter()
            .filter_map(|entry| self.index_of_place(entry))
            .collect()
    }

    fn index_of_place(&self, value: &Value) -> Option<usize> {
        let Value::Number(number) = value else {
            return None;
        };
        let size = i32::try_from(self.size).ok()?;
        usize::try_from(number.rem_euclid(size)).ok()
    }

    /// Returns the number that readers see in the place with this index.
    pub fn number_of_place(&self, index: usize) -> usize {
        if index == 0 && !self.is_zero_based {
            self.size
        } else {
            index
        }
    }

    /// Returns the state at a time of the story, or at its opening.
    pub fn state_at(&self, now_ms: Option<u32>) -> &RingState {
        let n_past = self.history.partition_point(|(time, _)| *time <= now_ms);
        let (_, state) = &self.history[n_past - 1];
        state
    }

    /// Returns the actors that have a place in a state without standing there.
    pub fn pinned_at(&self, state: &RingState, place: usize) -> Vec<usize> {
        (0..self.members.len())
            .filter(|member| state.places[*member].contains(&place))
            .filter(|member| self.members[*member].home != Some(place))
            .collect()
    }

    /// Returns the places that have a pin at some time of the story.
    pub fn pinned_places(&self) -> impl Iterator<Item = usize> {
        (0..self.size).filter(|place| {
            let mut states = self.history.iter().map(|(_, state)| state);
            states.any(|state| !self.pinned_at(state, *place).is_empty())
        })
    }

    /// Describes a state for screen readers: `server 1: 10–12; server 2: –`.
    pub fn describe(&self, state: &RingState) -> String {
        let mut descriptions = Vec::new();
        for (index, member) in self.members.iter().enumerate() {
            let owned = (0..self.size).filter(|place| state.owners[*place].contains(&index));
            let mut numbers: Vec<usize> = owned.map(|place| self.number_of_place(place)).collect();
            numbers.sort_unstable();
            descriptions.push(format!("{}: {}", member.name, format_ranges(&numbers)));
        }
        descriptions.join("; ")
    }

    /// A ring has no texts of its own: the names of actors are translated with the protocol.
    pub(super) fn translate(&mut self, _: &dyn Fn(&str) -> String) {}

    pub(super) fn to_wire(&self) -> serde_json::Value {
        let members = self
            .members
            .iter()
            .map(|member| (&member.initials, member.home));
        json!({
            "size": self.size,
            "top": self.number_of_place(0),
            "role": self.role_id.0,
            "at": self.at.0,
            "from": self.from.map(|from| from.0),
            "members": members.collect::<Vec<_>>(),
        })
    }
}

/// Writes sorted numbers as `1, 10–12`, or as a dash if there are none.
fn format_ranges(numbers: &[usize]) -> String {
    if numbers.is_empty() {
        return "–".to_string();
    }
    let ranges: Vec<String> = numbers
        .chunk_by(|number, next| number + 1 == *next)
        .map(|range| match range {
            [first, .., last] => format!("{first}–{last}"),
            _ => range[0].to_string(),
        })
        .collect();
    ranges.join(", ")
}

/// Returns the entries of a list, or else the value itself.
fn entries(value: &Value) -> &[Value] {
    match value {
        Value::List(values) => values,
        other => std::slice::from_ref(other),
    }
}

fn validate_shape(
    raw: &RawRing,
    size: &Spanned<u32>,
    scene: DiagramContext<'_>,
    reader: &Reader,
) -> Option<()> {
    if !SIZES.contains(&size.value) {
        let message = format!("{} is not a valid ring size", size.value);
        let help = format!("use a size from {} to {}", SIZES.start(), SIZES.end());
        return reader.error(&size.span, message, help).into_none();
    }
    if let Some(first) = raw.first.as_ref().filter(|first| first.value > 1) {
        let message = format!("the positions on a ring cannot start at {}", first.value);
        let help = "write 0 or 1";
        return reader.error(&first.span, message, help).into_none();
    }
    if scene.appearance.cluster.is_some() {
        let message = "a scene with a `ring` cannot have a box around its roles";
        let help = "remove the box; the ring already groups its actors";
        return reader.error(&raw.span, message, help).into_none();
    }
    Some(())
}

/// A register that a key of `ring` names.
struct RingRegister {
    /// The index of its role in the cast.
    role: RoleIndex,
    role_id: RoleId,
    id: RegisterId,
}

/// Finds `register` or `role.register` in the first role of the cast that has it, or in this one.
fn find_register(
    name: &Spanned<String>,
    only_role: Option<RoleIndex>,
    scene: DiagramContext<'_>,
    reader: &Reader,
) -> Option<RingRegister> {
    let program = scene.play.program();
    let mut known = Vec::new();
    for (index, role) in scene.cast.named_roles() {
        if only_role.is_some_and(|only| only != index) {
            continue;
        }
        let Some(role_id) = program.find_role(role) else {
            continue;
        };
        for (id, register) in (0..).zip(&program.roles[role_id].registers) {
            if name.value == register.name || name.value == format!("{role}.{}", register.name) {
                return Some(RingRegister {
                    role: index,
                    role_id,
                    id: RegisterId(id),
                });
            }
            known.push(register.name.as_str());
        }
    }

    let owner = match only_role {
        Some(role) => format!("`{}`", scene.cast.name_of_role(role)),
        None => "this scene".to_string(),
    };
    let message = format!("{owner} has no register `{}`", name.value);
    let help = suggest::unknown_name_help(&name.value, known);
    reader.error(&name.span, message, help).into_none()
}
