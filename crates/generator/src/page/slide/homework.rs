//! Turns the goal of homework into the table on its page. That does not give the solution away.

use crate::deck::code::highlight::escape_html;
use crate::protocol::ast::Operator;
use crate::protocol::claim::ClaimKind;
use crate::protocol::program::{Condition, Expr, Register, RegisterId, TextPart};
use crate::protocol::value::{ActorId, Value};
use crate::protocol::{format, visit};
use crate::scene::play::Play;
use crate::simulation::claims::Observation;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};

/// The values that a goal asks for. Without rows if it asks for none in particular.
#[derive(Debug, Default, Serialize)]
pub struct GoalTable {
    /// The names of the registers.
    pub columns: Vec<String>,
    /// A row for each actor that the goal names.
    pub rows: Vec<GoalRow>,
}

/// The values that a goal asks of one actor.
#[derive(Debug, Serialize)]
pub struct GoalRow {
    /// The actor's ID.
    pub id: ActorId,
    /// Its name.
    pub name: String,
    /// A cell for each column.
    pub cells: Vec<GoalCell>,
}

/// A value that a goal asks for. Both fields are empty if any value will do.
#[derive(Clone, Debug, Default, Serialize)]
pub struct GoalCell {
    /// The value, unless it has entries.
    pub text: String,
    /// The entries of a list.
    pub entries: Vec<String>,
}

impl GoalTable {
    /// Returns the table as one paragraph of HTML, for where there is no room for rows.
    pub fn to_paragraph(&self, heading: &str) -> String {
        let rows = self.rows.iter().map(|row| {
            let cells = self
                .columns
                .iter()
                .zip(&row.cells)
                .filter_map(|(name, cell)| {
                    let value = cell.text.clone() + &cell.entries.join(" ");
                    (!value.is_empty()).then(|| format!("{name} {value}"))
                });
            format!("{}: {}", row.name, cells.collect::<Vec<_>>().join(", "))
        });
        match rows.collect::<Vec<_>>().join(" · ").as_str() {
            "" => String::new(),
            rows => format!(
                "<p><b>{}</b> · {}</p>",
                escape_html(heading),
                escape_html(rows)
            ),
        }
    }
}

/// Builds the table from the parts of the goal that read `server(1).log = [1, 2]`. Returns `None`
/// if the scene is not homework.
pub fn build_goal_table(play: &Play) -> Option<GoalTable> {
    let goal = &play.program.claims[play.homework.as_ref().and(play.find.as_ref())?.claim];
    let mut equations = Vec::new();
    if goal.kind == ClaimKind::Goal {
        collect_equations(play, &goal.condition, &goal.condition.body, &mut equations);
    }

    let (program, cluster) = (&play.program, &play.cluster);
    let to_text = |value: &Value| format::format_value(program, cluster, value);
    let (mut columns, mut cells) = (Vec::new(), BTreeMap::new());
    let mut world = play.opening.clone();
    for (actor, register, value) in &equations {
        world.actors[*actor].registers[*register] = value.clone();
    }
    for (actor, register, value) in equations {
        let name = column_name(&play.rules().role(actor).registers[register]);
        let registers = &world.actors[actor].registers;
        let shown = format::format_register(program, cluster, actor, registers, register);
        let mut cell = GoalCell::default();
        match &value {
            Value::List(list) if !list.is_empty() => cell.entries.extend(list.iter().map(to_text)),
            _ => cell.text = shown.unwrap_or_else(|| to_text(&value)),
        }
        if !columns.contains(&name) {
            columns.push(name.clone());
        }
        cells.insert((actor, name), cell);
    }

    let actors: BTreeSet<ActorId> = cells.keys().map(|(actor, _)| *actor).collect();
    let rows = actors.into_iter().map(|id| GoalRow {
        id,
        name: format::actor_display_name(program, cluster, id),
        cells: (columns.iter())
            .map(|it| cells.remove(&(id, it.clone())).unwrap_or_default())
            .collect(),
    });
    let rows = rows.collect();
    Some(GoalTable { columns, rows })
}

/// Returns the label that the picture has for a register. One such as `is {state}` only reads well
/// beside an actor.
fn column_name(register: &Register) -> String {
    let parts = register.shown.as_ref().map(|it| &it.value[..]);
    let is_phrase = matches!(parts, Some([TextPart::Value(Expr::Register(_))]));
    let label = register.picture_label().filter(|_| !is_phrase);
    label.unwrap_or(&register.name).replace('_', " ")
}

/// Collects the equations between a register and a constant that `expr` joins with `and`.
fn collect_equations(
    play: &Play,
    goal: &Condition,
    expr: &Expr,
    equations: &mut Vec<(ActorId, RegisterId, Value)>,
) {
    let observation = Observation::from_world(&play.opening, goal);
    let evaluate_constant = |expr: &Expr| {
        let mut reads_state = false;
        visit::walk_expressions(expr, &mut |it| {
            reads_state |= matches!(it, Expr::RegisterOf(..) | Expr::UnderWay(_));
            reads_state |= it.queries_alive_status();
        });
        let value = observation.to_eval_context(play.rules()).eval(expr);
        value.ok().filter(|_| !reads_state)
    };
    match expr {
        Expr::Binary(Operator::And, left, right) => {
            collect_equations(play, goal, left, equations);
            collect_equations(play, goal, right, equations);
        }
        Expr::Binary(Operator::Equal, left, right) => {
            if let Expr::RegisterOf(actor, _, register) = &**left
                && let Some(Value::Actor(actor)) = evaluate_constant(actor)
                && let Some(value) = evaluate_constant(right)
            {
                equations.push((actor, *register, value));
            }
        }
        _ => {}
    }
}
