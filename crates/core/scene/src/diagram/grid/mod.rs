//! Turns a story into the rows of a [`Grid`]: one list for each actor of a role, aligned by index.
//! `resolve` reads its settings from the key `grid`.
//!
//! `web/player/diagram/grid.js` reads the same rows from the runs that readers play.

mod resolve;

use crate::appearance::fill::Fill;
use crate::cast::{Cast, RoleIndex};
use crate::diagram::replay::replay_story;
use crate::labels::cell_text;
use crate::play::Play;
use protocol::format;
use protocol::program::RoleId;
use protocol::value::{ActorId, Value};
use serde_json::json;
use simulation::world::World;
use std::collections::{BTreeMap, BTreeSet};

/// The fewest cells in a row: one says how many entries are hidden, and one shows the newest.
pub const CELLS_MIN: usize = 2;

/// A grid of lists, with its story.
#[derive(Clone, Debug)]
pub struct Grid {
    /// The index in the cast of the role that has the lists.
    pub role: RoleIndex,
    /// The list, and the list whose entries are solid, if there is one.
    pub lists: Vec<LabelledRegister>,
    /// The registers in front of each list.
    pub columns: Vec<LabelledRegister>,
    /// The index in `columns` of the one that has the colours of the entries.
    pub coloured_column: Option<usize>,
    /// The registers that point at entries: their indices in the role, and their names.
    pub pointers: Vec<(usize, String)>,
    /// The number of cells that the author asks for.
    pub cells: Option<usize>,
    /// The text above the lists.
    pub title: String,
    /// What solid entries are, and what the others are.
    pub legend: Vec<String>,
    /// The name of the first field, if entries are pairs of a number and something else.
    pub number_name: Option<String>,
    /// The short name of each actor.
    pub names: Vec<String>,
    /// The short name of every actor in the scene, by its full name.
    short_names: BTreeMap<String, String>,
    role_id: RoleId,
    /// The position in a record of the field that colours it.
    field: Option<usize>,
    /// The register that says which entries are solid: its index in the role, and its name.
    solid: Option<(usize, String)>,
    /// The rows at the opening, and after each change, with its time in milliseconds.
    history: Vec<(u32, Vec<Row>)>,
}

/// A register that has a label.
#[derive(Clone, Copy, Debug)]
pub struct LabelledRegister {
    /// Its index in [`crate::ParsedScene::registers`].
    pub displayed: usize,
    /// Its index in its role.
    index: usize,
}

/// The list of one actor.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// Its entries. `None` is a gap.
    pub entries: Vec<Option<Entry>>,
    /// For each pointer, the indices at which it points, counted from 1.
    pub pointed_at: Vec<BTreeSet<usize>>,
    /// The name and the value of the register that says which entries are solid.
    pub solid_text: Option<String>,
}

/// An entry of a list.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Entry {
    /// What its cell says.
    pub text: String,
    /// If it is such a pair, the other part and the named number: "x" and "term 1".
    pub lines: Option<[String; 2]>,
    /// What its colour depends on.
    pub colour: EntryColour,
    /// Whether it is final.
    pub is_solid: bool,
}

/// The value that colours an entry.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum EntryColour {
    /// A number, or the number of an actor.
    Number(i32),
    /// A text, which has the colour of the word in it.
    Text(String),
}

/// Returns the colour of a number. Colours repeat after six, and counting begins at 1.
pub fn fill_of_number(number: i32) -> Option<Fill> {
    let index = usize::try_from(number).ok()?.checked_sub(1)?;
    Some(Fill::ALL[index % Fill::ALL.len()])
}

impl Grid {
    /// Returns the rows at a time of the story, or at the opening.
    pub fn rows_at(&self, time_ms: Option<u32>) -> &[Row] {
        let n_past = match time_ms {
            Some(now) => self.history.partition_point(|(time, _)| *time <= now),
            None => 0,
        };
        let current = self.history.get(n_past.saturating_sub(1));
        current.map_or(&[], |(_, rows)| rows)
    }

    /// Returns what a column shows of a text: actors have the names of their rows.
    pub fn shorten(&self, text: &str) -> String {
        let short = self.short_names.get(text).cloned();
        short.unwrap_or_else(|| format::replace_none_with_dash(text))
    }

    /// Returns the entries that occur in the story.
    pub fn entries_in_story(&self) -> impl Iterator<Item = &Entry> {
        let rows = self.history.iter().flat_map(|(_, rows)| rows);
        rows.flat_map(|row| row.entries.iter().flatten())
    }

    /// Returns the length of the longest list in the story.
    pub fn longest_in_story(&self) -> usize {
        let rows = self.history.iter().flat_map(|(_, rows)| rows);
        rows.map(|row| row.entries.len()).max().unwrap_or(0)
    }

    pub(super) fn record_story(&mut self, play: &Play, _: &Cast) {
        let program = play.program();
        let cluster = play.cluster();
        let short = |id| format::actor_abbreviation(program, cluster, id);
        let full = |id| format::actor_display_name(program, cluster, id);
        self.names = cluster.actors_of_role(self.role_id).map(short).collect();
        self.short_names = cluster.actors().map(|id| (full(id), short(id))).collect();

        let mut history: Vec<(u32, Vec<Row>)> = Vec::new();
        replay_story(play, |event, world| {
            let rows = self.read_rows(play, world);
            if history.last().is_none_or(|(_, last)| *last != rows) {
                history.push((event.map_or(0, |event| event.time_ms), rows));
            }
        });
        self.history = history;
    }

    pub(super) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        for text in self.legend.iter_mut().chain([&mut self.title]) {
            *text = translate_text(text);
        }
    }

    pub(super) fn to_wire(&self) -> serde_json::Value {
        json!({
            "role": self.role_id,
            "list": self.lists[0].index,
            "field": self.field,
            "solid": self.solid,
            "columns": self.columns.iter().map(|column| column.index).collect::<Vec<_>>(),
            "coloured": self.coloured_column,
            "pointers": self.pointers,
            "title": self.title,
            "numberName": self.number_name,
            "fills": Fill::ALL.map(Fill::name),
        })
    }

    fn read_rows(&self, play: &Play, world: &World) -> Vec<Row> {
        let actors = play.cluster().actors_of_role(self.role_id);
        actors.map(|id| self.read_row(play, world, id)).collect()
    }

    fn read_row(&self, play: &Play, world: &World, id: ActorId) -> Row {
        let registers: &[Value] = &world.actors[id].registers;
        let pointed_at = self
            .pointers
            .iter()
            .map(|(register, _)| self.read_pointer(play, world, *register, id))
            .collect();
        let solid_text = self.solid.as_ref().map(|(index, name)| {
            let value = format::format_value(play.program(), play.cluster(), &registers[*index]);
            format!("{name} {value}")
        });
        Row {
            entries: self.read_entries(play, registers, world.actors[id].alive),
            pointed_at,
            solid_text,
        }
    }

    /// Returns the indices in the row of `owner` at which this register of any live actor points.
    fn read_pointer(
        &self,
        play: &Play,
        world: &World,
        register: usize,
        owner: ActorId,
    ) -> BTreeSet<usize> {
        let row = usize::from(play.cluster().number_in_role(owner)) - 1;
        let mut indices = BTreeSet::new();
        for holder in play.cluster().actors_of_role(self.role_id) {
            let state = &world.actors[holder];
            if !state.alive {
                continue;
            }

            // A table points into the rows of others, and a number into that of its holder.
            let index = match &state.registers[register] {
                Value::Table(_, values) if holder != owner => values.get(row).and_then(as_index),
                value if holder == owner => as_index(value),
                _ => None,
            };
            indices.extend(index);
        }
        indices
    }

    fn read_entries(&self, play: &Play, registers: &[Value], is_alive: bool) -> Vec<Option<Entry>> {
        // A run resets registers at the restart, but what is not durable is gone with the crash.
        let declared = &play.program().roles[self.role_id].registers;
        let read_list = |list: &LabelledRegister| match &registers[list.index] {
            Value::List(entries) if is_alive || declared[list.index].durable => &entries[..],
            _ => &[],
        };
        let list = read_list(&self.lists[0]);
        let final_entries = self.lists.get(1).map_or(&[][..], read_list);
        let n_solid = match &self.solid {
            Some((index, _)) => as_index(&registers[*index]).unwrap_or(0),
            None => usize::MAX,
        };

        // An entry of the solid list replaces the one at the same index.
        let mut entries = Vec::new();
        for index in 0..list.len().max(final_entries.len()) {
            let replacement = value_at(final_entries, index);
            let is_solid = replacement.is_some() || index < n_solid;
            let value = replacement.or(value_at(list, index));
            entries.push(value.map(|value| self.to_entry(play, value, is_solid)));
        }
        entries
    }

    fn to_entry(&self, play: &Play, value: &Value, is_solid: bool) -> Entry {
        let colour_key = match (value, self.field) {
            (Value::Record(fields), Some(field)) => fields.get(field).unwrap_or(value),
            _ => value,
        };
        let colour = match colour_key {
            Value::Number(number) => EntryColour::Number(*number),
            Value::Actor(id) => EntryColour::Number(play.cluster().number_in_role(*id).into()),
            other => EntryColour::Text(cell_text(play, other)),
        };

        let mut lines = None;
        if let Some(name) = &self.number_name
            && let Value::Record(fields) = value
            && let [Value::Number(number), other] = &fields[..]
        {
            lines = Some([cell_text(play, other), format!("{name} {number}")]);
        }

        Entry {
            text: cell_text(play, value),
            lines,
            colour,
            is_solid,
        }
    }
}

/// Returns an entry of a list, unless it is a gap or past the end.
fn value_at(list: &[Value], index: usize) -> Option<&Value> {
    list.get(index).filter(|value| **value != Value::None)
}

/// Returns a value as an index into a list, counted from 1.
fn as_index(value: &Value) -> Option<usize> {
    match value {
        Value::Number(number) => usize::try_from(*number).ok().filter(|index| *index > 0),
        _ => None,
    }
}
