//! Turns the key `grid` into a [`Grid`]: one list for each actor of a role, aligned by index.
//!
//! `web/player/diagram/grid.js` reads the same rows from the runs that readers play.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::suggest;
use crate::protocol::format;
use crate::protocol::program::{Expr, Program, Register, RoleId};
use crate::protocol::value::{ActorId, LIST_MAX, Value};
use crate::scene::cast::Cast;
use crate::scene::diagram::keys::RawGrid;
use crate::scene::picture::palette::Fill;
use crate::scene::play::Play;
use crate::scene::{ParsedScene, ValueForm};
use crate::simulation::world::World;
use crate::table::toml_reader::Spanned;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};

/// The fewest cells in a row: one says how many entries are hidden, and one shows the newest.
pub const CELLS_MIN: usize = 2;
/// The number of signs for pointers, and of the kinds of entries in the legend.
const SIGNS_MAX: usize = 2;

/// A grid of lists, with its story.
#[derive(Clone, Debug)]
pub struct Grid {
    /// The index in the cast of the role that has the lists.
    pub role: usize,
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
    /// Its index in [`ParsedScene::registers`].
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
    /// Looks up the registers, and hides them beside the actors. Errors go to `reader`.
    pub(crate) fn resolve(raw: &RawGrid, scene: &mut ParsedScene, reader: &Reader) -> Option<Grid> {
        let program = scene.play.as_ref()?.program.clone();
        let Some(list) = &raw.list else {
            let help = "name the register that holds the list: `grid = { list = \"log\" }`";
            return (reader.error(&raw.span, "a grid needs a `list`", help)).into_none();
        };
        check_counts(raw, reader)?;
        let (role, role_id, list) = find_role(list, &scene.cast, &program, reader)?;
        let resolver = Resolver {
            scene,
            program: &program,
            role,
            role_id,
            reader,
        };

        let mut lists = vec![resolver.list(&list)?];
        let mut solid = None;
        if let Some(name) = &raw.solid {
            let (index, register) = resolver.register(name)?;
            if matches!(resolver.opening_value(index), Some(Value::List(_))) {
                lists.push(resolver.list(name)?);
            } else {
                resolver.check_index(name, index, false)?;
            }
            solid = Some((index, register.display_name().replace('_', " ")));
        }
        let columns = raw.columns.iter().map(|name| resolver.labelled(name));
        let pointers = raw.pointers.iter().map(|name| resolver.pointer(name));
        let colour = raw.colour.as_ref();
        let coloured_column =
            colour.and_then(|colour| raw.columns.iter().position(|it| it.value == colour.value));
        let label = program.roles[role_id].registers[lists[0].index].picture_label();
        let title = raw.title.as_ref().map(|it| it.value.as_str());

        let grid = Grid {
            role,
            columns: columns.collect::<Option<_>>()?,
            coloured_column,
            pointers: pointers.collect::<Option<_>>()?,
            cells: raw.cells.as_ref().map(|it| it.value as usize),
            title: title.or(label).unwrap_or_default().to_string(),
            legend: raw.legend.iter().map(|it| it.value.clone()).collect(),
            number_name: find_number_name(&program, colour),
            names: Vec::new(),
            short_names: BTreeMap::new(),
            role_id,
            field: match colour {
                Some(name) => resolver.field(name, coloured_column.is_some())?,
                None => None,
            },
            solid,
            lists,
            history: Vec::new(),
        };
        grid.take_over_registers(scene);
        Some(grid)
    }

    /// Hides what the grid shows beside the actors. These stay empty unless `fill` says otherwise,
    /// because colours by equality would clash with those of the entries.
    fn take_over_registers(&self, scene: &mut ParsedScene) {
        for actor in scene.cast.actors_of_role(self.role) {
            let registers = scene.registers.get_mut(&actor).into_iter().flatten();
            for (index, register) in registers.enumerate() {
                let mut own = self.lists.iter().chain(&self.columns);
                register.is_hidden |= own.any(|it| it.displayed == index);
            }
        }
        scene.chosen_fills.entry(self.role).or_insert(None);
    }

    /// Returns the rows at a time of the story, or at the opening.
    pub fn rows_at(&self, time_ms: Option<u32>) -> &[Row] {
        let n_past = time_ms.map_or(0, |now| self.history.partition_point(|it| it.0 <= now));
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
        let (program, cluster) = (&play.program, &play.cluster);
        let short = |id| format::actor_abbreviation(program, cluster, id);
        let full = |id| format::actor_display_name(program, cluster, id);
        self.names = cluster.actors_of_role(self.role_id).map(short).collect();
        self.short_names = cluster.actors().map(|id| (full(id), short(id))).collect();

        let mut world = play.opening.clone();
        let mut history = vec![(0, self.read_rows(play, &world))];
        for event in play.story.events() {
            // This cannot fail: the same steps have been applied when the story was built.
            let _ = world.apply(play.rules(), event.step);
            let rows = self.read_rows(play, &world);
            if history.last().is_none_or(|(_, last)| *last != rows) {
                history.push((event.time_ms, rows));
            }
        }
        self.history = history;
    }

    fn read_rows(&self, play: &Play, world: &World) -> Vec<Row> {
        let actors = || play.cluster.actors_of_role(self.role_id);
        let read_row = |(position, id): (usize, ActorId)| {
            let registers: &[Value] = &world.actors[id].registers;
            // A table points into the rows of others, and a number into that of its holder.
            let pointed_at = |(register, _): &(usize, String)| {
                let holders = actors().filter(|holder| world.actors[*holder].alive);
                let values =
                    holders.filter_map(|holder| match &world.actors[holder].registers[*register] {
                        Value::Table(_, all) => all.get(position).filter(|_| holder != id),
                        own => Some(own).filter(|_| holder == id),
                    });
                values.filter_map(as_index).collect()
            };
            let describe = |(index, name): &(usize, String)| {
                let value = format::format_value(&play.program, &play.cluster, &registers[*index]);
                format!("{name} {value}")
            };
            Row {
                entries: self.read_entries(play, registers, world.actors[id].alive),
                pointed_at: self.pointers.iter().map(pointed_at).collect(),
                solid_text: self.solid.as_ref().map(describe),
            }
        };
        actors().enumerate().map(read_row).collect()
    }

    fn read_entries(&self, play: &Play, registers: &[Value], is_alive: bool) -> Vec<Option<Entry>> {
        // A run resets registers at the restart, but what is not durable is gone with the crash.
        let declared = &play.program.roles[self.role_id].registers;
        let read_list = |list: &LabelledRegister| match &registers[list.index] {
            Value::List(entries) if is_alive || declared[list.index].durable => &entries[..],
            _ => &[],
        };
        let list = read_list(&self.lists[0]);
        let solid = self.solid.as_ref().map(|(index, _)| &registers[*index]);
        let final_entries = self.lists.get(1).map_or(&[][..], read_list);
        let n_solid = solid.map_or(usize::MAX, |it| as_index(it).unwrap_or(0));

        let read = |index: usize| {
            let [replacement, own] =
                [final_entries, list].map(|all| all.get(index).filter(|it| **it != Value::None));
            let is_solid = replacement.is_some() || index < n_solid;
            Some(self.to_entry(play, replacement.or(own)?, is_solid))
        };
        (0..list.len().max(final_entries.len())).map(read).collect()
    }

    fn to_entry(&self, play: &Play, value: &Value, is_solid: bool) -> Entry {
        let (program, cluster) = (&play.program, &play.cluster);
        let text_of = |value: &Value| match value {
            Value::Actor(id) => format::actor_abbreviation(program, cluster, *id),
            value => format::replace_none_with_dash(&format::format_value(program, cluster, value)),
        };
        let key = match (value, self.field) {
            (Value::Record(fields), Some(field)) => fields.get(field).unwrap_or(value),
            _ => value,
        };
        let lines = match (value, &self.number_name) {
            (Value::Record(fields), Some(name)) => match &fields[..] {
                [Value::Number(number), other] => {
                    Some([text_of(other), format!("{name} {number}")])
                }
                _ => None,
            },
            _ => None,
        };
        Entry {
            text: text_of(value),
            lines,
            colour: match key {
                Value::Number(number) => EntryColour::Number(*number),
                Value::Actor(id) => EntryColour::Number(cluster.number_in_role(*id).into()),
                key => EntryColour::Text(text_of(key)),
            },
            is_solid,
        }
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
            "columns": self.columns.iter().map(|it| it.index).collect::<Vec<_>>(),
            "coloured": self.coloured_column,
            "pointers": self.pointers,
            "title": self.title,
            "numberName": self.number_name,
            "fills": Fill::ALL.map(Fill::name),
        })
    }
}

/// Returns the name of the first field, if entries are pairs. Values do not know their record, so
/// it must be the only one, or the only one with the field that colours them.
fn find_number_name(program: &Program, colour: Option<&Spanned<String>>) -> Option<String> {
    let all = &program.records;
    let records = (all.iter())
        .filter(|it| all.len() == 1 || colour.is_some_and(|name| it.fields.contains(&name.value)));
    match records.collect::<Vec<_>>()[..] {
        [record] if record.fields.len() == 2 => Some(record.fields[0].replace('_', " ")),
        _ => None,
    }
}

fn as_index(value: &Value) -> Option<usize> {
    match value {
        Value::Number(number) => usize::try_from(*number).ok().filter(|it| *it > 0),
        _ => None,
    }
}

/// Reports keys with too many items, or too few.
fn check_counts(raw: &RawGrid, reader: &Reader) -> Option<()> {
    let is_out_of_range =
        |it: &&Spanned<u32>| !(CELLS_MIN..=LIST_MAX).contains(&(it.value as usize));
    let reported = if let Some(cells) = raw.cells.as_ref().filter(is_out_of_range) {
        let message = format!("a grid cannot have {} cells per row", cells.value);
        let help = format!("use a number from {CELLS_MIN} to {LIST_MAX}");
        reader.error(&cells.span, message, help)
    } else if let Some(third) = raw.pointers.get(SIGNS_MAX) {
        let help = "remove it, or show it with `values`";
        reader.error(&third.span, "a grid can have at most two pointers", help)
    } else if let Some(third) = raw.legend.get(SIGNS_MAX) {
        let help = "write one for solid entries, and one for the others";
        reader.error(&third.span, "a legend can have at most two texts", help)
    } else if let Some(text) = raw.legend.first().filter(|_| raw.solid.is_none()) {
        let message = "the legend explains solid entries, but this grid has no `solid`";
        let help = "add it, as in `solid = \"commit\"`, or remove `legend`";
        reader.error(&text.span, message, help)
    } else {
        return Some(());
    };
    reported.into_none()
}

/// Finds the role that has a list, written as `register` or `role.register`. Returns its index in
/// the cast, its id, and the name of the register.
fn find_role(
    list: &Spanned<String>,
    cast: &Cast,
    program: &Program,
    reader: &Reader,
) -> Option<(usize, RoleId, Spanned<String>)> {
    let mut known = BTreeSet::new();
    let mut found = Vec::new();
    for (index, (role, _)) in cast.roles.iter().enumerate() {
        let Some(id) = program.find_role(role) else {
            continue;
        };
        for Register { name, .. } in &program.roles[id].registers {
            let qualified = format!("{role}.{name}");
            if list.value == *name || list.value == qualified {
                found.push((index, id, name.clone(), qualified));
            }
            known.insert(name.as_str());
        }
    }
    match &found[..] {
        [(index, id, value, _)] => {
            let (value, span) = (value.clone(), list.span.clone());
            Some((*index, *id, Spanned { value, span }))
        }
        [] => {
            let message = format!("this scene has no register `{}`", list.value);
            let help = suggest::unknown_name_help(&list.value, known.iter().copied());
            reader.error(&list.span, message, help).into_none()
        }
        [(.., first), (.., second), ..] => {
            let message = format!("several roles have a register `{}`", list.value);
            let help = format!("write `{first}` or `{second}`");
            reader.error(&list.span, message, help).into_none()
        }
    }
}

/// Looks up names in the role of a grid, and reports those that do not fit.
struct Resolver<'a> {
    scene: &'a ParsedScene,
    program: &'a Program,
    role: usize,
    role_id: RoleId,
    reader: &'a Reader,
}

impl Resolver<'_> {
    fn registers(&self) -> &[Register] {
        &self.program.roles[self.role_id].registers
    }

    fn register(&self, name: &Spanned<String>) -> Option<(usize, &Register)> {
        let mut all = self.registers().iter().enumerate();
        all.find(|(_, it)| it.name == name.value).or_else(|| {
            let role = &self.program.roles[self.role_id].name;
            let message = format!("the role `{role}` has no register `{}`", name.value);
            let known = self.registers().iter().map(|it| it.name.as_str());
            let help = suggest::unknown_name_help(&name.value, known);
            self.reader.error(&name.span, message, help).into_none()
        })
    }

    fn opening_value(&self, index: usize) -> Option<&Value> {
        let play = self.scene.play.as_ref()?;
        let first = play.cluster.actors_of_role(self.role_id).next()?;
        play.opening.actors[first].registers.get(index)
    }

    /// Only registers with a label are measured, get colours, and are read to screen readers.
    fn labelled(&self, name: &Spanned<String>) -> Option<LabelledRegister> {
        let (index, register) = self.register(name)?;
        if register.shown.is_none() {
            let message = format!("the register `{}` has no label", name.value);
            let help = format!(
                "add `\"{}\"` at the end of its line in the protocol",
                name.value
            );
            return self.reader.error(&name.span, message, help).into_none();
        }
        let before = self.registers()[..index].iter();
        let displayed = before.filter(|it| it.shown.is_some()).count();
        Some(LabelledRegister { displayed, index })
    }

    fn list(&self, name: &Spanned<String>) -> Option<LabelledRegister> {
        let (index, _) = self.register(name)?;
        if !matches!(self.opening_value(index), Some(Value::List(_))) {
            let message = format!("`{}` is not a list", name.value);
            let help = "name a register whose initial value is a list, such as `log = []`";
            return self.reader.error(&name.span, message, help).into_none();
        }
        let list = self.labelled(name)?;
        let first = self.scene.cast.actors_of_role(self.role).next()?;
        let form = &self.scene.registers.get(&first)?.get(list.displayed)?.form;
        if !matches!(form, ValueForm::Cells { .. }) {
            let message = format!(
                "the label of `{}` shows text instead of the list",
                name.value
            );
            let help = format!("in the protocol, label it with just `\"{}\"`", name.value);
            return self.reader.error(&name.span, message, help).into_none();
        }
        Some(list)
    }

    /// Checks that a register holds a number or, if allowed, one for each actor of the role.
    fn check_index(&self, name: &Spanned<String>, index: usize, allows_table: bool) -> Option<()> {
        let is_index = |value: &Value| matches!(value, Value::Number(_) | Value::None);
        let is_of_peers =
            matches!(self.registers()[index].first, Expr::Table(role, _) if role == self.role_id);
        let fits = match self.opening_value(index)? {
            Value::Table(_, all) => allows_table && is_of_peers && all.iter().all(is_index),
            value => is_index(value),
        };
        if fits {
            return Some(());
        }
        let help = match allows_table {
            true => "name a register that holds a number, or one number for each actor of its role",
            false => "name a register that holds the number of solid entries, or a list of them",
        };
        let message = format!("`{}` does not hold an index", name.value);
        self.reader.error(&name.span, message, help).into_none()
    }

    fn pointer(&self, name: &Spanned<String>) -> Option<(usize, String)> {
        let (index, register) = self.register(name)?;
        self.check_index(name, index, true)?;
        Some((index, register.display_name().replace('_', " ")))
    }

    /// Returns the position of a field in its record. A column needs no such field, because the
    /// entries may be plain numbers.
    fn field(&self, name: &Spanned<String>, is_column: bool) -> Option<Option<usize>> {
        let records = &self.program.records;
        let positions: BTreeSet<usize> = (records.iter())
            .filter_map(|record| record.fields.iter().position(|it| *it == name.value))
            .collect();
        let reported = if positions.len() > 1 {
            let message = format!("several records have a field `{}`", name.value);
            let help = "rename the field in the records that this list does not hold";
            self.reader.error(&name.span, message, help)
        } else if positions.is_empty() && !is_column {
            let message = format!("no record has a field `{}`", name.value);
            let fields = records.iter().flat_map(|it| &it.fields);
            let mut help = suggest::unknown_name_help(&name.value, fields.map(String::as_str));
            help.text += " (words and numbers get their colours without this key)";
            self.reader.error(&name.span, message, help)
        } else {
            return Some(positions.first().copied());
        };
        reported.into_none()
    }
}
