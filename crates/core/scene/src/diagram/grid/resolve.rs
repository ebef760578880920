//! Turns the key `grid` into the settings of a [`Grid`], and reports names that do not fit.

use crate::ValueForm;
use crate::appearance::Appearance;
use crate::cast::{Cast, RoleIndex};
use crate::diagram::DiagramContext;
use crate::diagram::grid::{CELLS_MIN, Grid, LabelledRegister};
use crate::play::Play;
use crate::schema::diagram_keys::RawGrid;
use diagnostic::reader::Reader;
use diagnostic::suggest;
use protocol::program::{Expr, Program, Register, RoleId};
use protocol::value::{LIST_MAX, Value};
use std::collections::{BTreeMap, BTreeSet};
use table::toml_reader::Spanned;

/// The number of signs for pointers, and of the kinds of entries in the legend.
const SIGNS_MAX: usize = 2;

impl Grid {
    /// Looks up the registers. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawGrid,
        scene: DiagramContext<'_>,
        reader: &Reader,
    ) -> Option<Grid> {
        let program = scene.play.program().clone();
        let Some(list) = &raw.list else {
            let help = "name the register that holds the list: `grid = { list = \"log\" }`";
            let message = "a grid needs a `list`";
            return reader.error(&raw.span, message, help).into_none();
        };
        check_counts(raw, reader)?;

        let ListOwner {
            role,
            role_id,
            list,
        } = find_list_owner(list, scene.cast, &program, reader)?;
        let resolver = Resolver {
            scene,
            program: &program,
            role,
            role_id,
            reader,
        };

        // `solid` names either a second list, or the number of solid entries.
        let mut lists = vec![resolver.list(&list)?];
        let mut solid = None;
        if let Some(name) = &raw.solid {
            let (index, register) = resolver.register(name)?;
            if matches!(resolver.opening_value(index), Some(Value::List(_))) {
                lists.push(resolver.list(name)?);
            } else {
                resolver.check_index(name, index, IndexUse::SolidCount)?;
            }
            solid = Some((index, register.display_name().replace('_', " ")));
        }

        let columns = raw.columns.iter().map(|name| resolver.labelled(name));
        let pointers = raw.pointers.iter().map(|name| resolver.pointer(name));
        let colour = raw.colour.as_ref();
        let coloured_column = colour.and_then(|colour| {
            raw.columns
                .iter()
                .position(|column| column.value == colour.value)
        });
        let label = program.roles[role_id].registers[lists[0].index].picture_label();
        let title = raw.title.as_ref().map(|title| title.value.as_str());

        Some(Grid {
            role,
            columns: columns.collect::<Option<_>>()?,
            coloured_column,
            pointers: pointers.collect::<Option<_>>()?,
            cells: raw.cells.as_ref().map(|cells| cells.value as usize),
            title: title.or(label).unwrap_or_default().to_string(),
            legend: raw.legend.iter().map(|text| text.value.clone()).collect(),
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
        })
    }

    /// Hides what the grid shows beside the actors. These stay empty unless `fill` says otherwise,
    /// because colours by equality would clash with those of the entries.
    pub(in crate::diagram) fn take_over(
        &self,
        play: &Play,
        mut appearance: Appearance,
    ) -> Appearance {
        let actors = play.cluster().actors_of_role(self.role_id);
        for actor in actors.map(|id| play.roster().actor(id)) {
            let registers = appearance.registers.get_mut(&actor).into_iter().flatten();
            for (index, register) in registers.enumerate() {
                let mut own = self.lists.iter().chain(&self.columns);
                register.is_hidden |= own.any(|shown| shown.displayed == index);
            }
        }
        appearance.chosen_fills.entry(self.role).or_insert(None);
        appearance
    }
}

/// Returns the name of the first field, if entries are pairs. Values do not know their record, so
/// it must be the only one, or the only one with the field that colours them.
fn find_number_name(program: &Program, colour: Option<&Spanned<String>>) -> Option<String> {
    let is_only_record = program.records.len() == 1;
    let candidates: Vec<_> = program
        .records
        .iter()
        .filter(|record| {
            is_only_record || colour.is_some_and(|name| record.fields.contains(&name.value))
        })
        .collect();
    match candidates[..] {
        [record] if record.fields.len() == 2 => Some(record.fields[0].replace('_', " ")),
        _ => None,
    }
}

/// Reports keys with too many items, or too few.
fn check_counts(raw: &RawGrid, reader: &Reader) -> Option<()> {
    let reported = if let Some(cells) = &raw.cells
        && !(CELLS_MIN..=LIST_MAX).contains(&(cells.value as usize))
    {
        let message = format!("a grid cannot have {} cells per row", cells.value);
        let help = format!("use a number from {CELLS_MIN} to {LIST_MAX}");
        reader.error(&cells.span, message, help)
    } else if let Some(third) = raw.pointers.get(SIGNS_MAX) {
        let help = "remove it, or show it with `values`";
        reader.error(&third.span, "a grid can have at most two pointers", help)
    } else if let Some(third) = raw.legend.get(SIGNS_MAX) {
        let help = "write one for solid entries, and one for the others";
        reader.error(&third.span, "a legend can have at most two texts", help)
    } else if raw.solid.is_none()
        && let Some(text) = raw.legend.first()
    {
        let message = "the legend explains solid entries, but this grid has no `solid`";
        let help = "add it, as in `solid = \"commit\"`, or remove `legend`";
        reader.error(&text.span, message, help)
    } else {
        return Some(());
    };
    reported.into_none()
}

/// A role that has the list of a grid.
struct ListOwner {
    /// Its index in the cast.
    role: RoleIndex,
    role_id: RoleId,
    /// The name of the register, without that of the role.
    list: Spanned<String>,
}

/// Finds the one role that has a list, written as `register` or `role.register`.
fn find_list_owner(
    list: &Spanned<String>,
    cast: &Cast,
    program: &Program,
    reader: &Reader,
) -> Option<ListOwner> {
    let mut known = BTreeSet::new();
    let mut found = Vec::new();
    for (index, role) in cast.named_roles() {
        let Some(id) = program.find_role(role) else {
            continue;
        };
        for Register { name, .. } in &program.roles[id].registers {
            if list.value == *name || list.value == format!("{role}.{name}") {
                found.push(ListOwner {
                    role: index,
                    role_id: id,
                    list: Spanned {
                        value: name.clone(),
                        span: list.span.clone(),
                    },
                });
            }
            known.insert(name.as_str());
        }
    }

    match &found[..] {
        [_] => found.pop(),
        [] => {
            let message = format!("this scene has no register `{}`", list.value);
            let help = suggest::unknown_name_help(&list.value, known.iter().copied());
            reader.error(&list.span, message, help).into_none()
        }
        [first, second, ..] => {
            let [first, second] = [first, second]
                .map(|owner| format!("{}.{}", cast.name_of_role(owner.role), owner.list.value));
            let message = format!("several roles have a register `{}`", list.value);
            let help = format!("write `{first}` or `{second}`");
            reader.error(&list.span, message, help).into_none()
        }
    }
}

/// What a grid does with a register that holds an index.
#[derive(Clone, Copy, PartialEq, Eq)]
enum IndexUse {
    SolidCount,
    Pointer,
}

/// Looks up names in the role of a grid, and reports those that do not fit.
struct Resolver<'a> {
    scene: DiagramContext<'a>,
    program: &'a Program,
    role: RoleIndex,
    role_id: RoleId,
    reader: &'a Reader,
}

impl Resolver<'_> {
    fn registers(&self) -> &[Register] {
        &self.program.roles[self.role_id].registers
    }

    fn register(&self, name: &Spanned<String>) -> Option<(usize, &Register)> {
        let mut all = self.registers().iter().enumerate();
        all.find(|(_, register)| register.name == name.value)
            .or_else(|| {
                let role = &self.program.roles[self.role_id].name;
                let message = format!("the role `{role}` has no register `{}`", name.value);
                let known = self
                    .registers()
                    .iter()
                    .map(|register| register.name.as_str());
                let help = suggest::unknown_name_help(&name.value, known);
                self.reader.error(&name.span, message, help).into_none()
            })
    }

    fn opening_value(&self, index: usize) -> Option<&Value> {
        let play = self.scene.play;
        let first = play.cluster().actors_of_role(self.role_id).next()?;
        play.opening().world().actors[first].registers.get(index)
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
        let displayed = before.filter(|earlier| earlier.shown.is_some()).count();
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
        let form = &self
            .scene
            .appearance
            .registers
            .get(&first)?
            .get(list.displayed)?
            .form;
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

    /// Checks that a register holds a number. A pointer may hold one for each actor of the role.
    fn check_index(&self, name: &Spanned<String>, index: usize, usage: IndexUse) -> Option<()> {
        let allows_table = usage == IndexUse::Pointer;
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

        let help = match usage {
            IndexUse::Pointer => {
                "name a register that holds a number, or one number for each actor of its role"
            }
            IndexUse::SolidCount => {
                "name a register that holds the number of solid entries, or a list of them"
            }
        };
        let message = format!("`{}` does not hold an index", name.value);
        self.reader.error(&name.span, message, help).into_none()
    }

    fn pointer(&self, name: &Spanned<String>) -> Option<(usize, String)> {
        let (index, register) = self.register(name)?;
        self.check_index(name, index, IndexUse::Pointer)?;
        Some((index, register.display_name().replace('_', " ")))
    }

    /// Returns the position of a field in its record. A column needs no such field, because the
    /// entries may be plain numbers.
    fn field(&self, name: &Spanned<String>, is_column: bool) -> Option<Option<usize>> {
        let records = &self.program.records;
        let positions: BTreeSet<usize> = records
            .iter()
            .filter_map(|record| record.fields.iter().position(|field| *field == name.value))
            .collect();
        let reported = if positions.len() > 1 {
            let message = format!("several records have a field `{}`", name.value);
            let help = "rename the field in the records that this list does not hold";
            self.reader.error(&name.span, message, help)
        } else if positions.is_empty() && !is_column {
            let message = format!("no record has a field `{}`", name.value);
            let fields = records.iter().flat_map(|record| &record.fields);
            let mut help = suggest::unknown_name_help(&name.value, fields.map(String::as_str));
            help.text += " (words and numbers get their colours without this key)";
            self.reader.error(&name.span, message, help)
        } else {
            return Some(positions.first().copied());
        };
        reported.into_none()
    }
}
