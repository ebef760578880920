//! Turns the goal of homework into the table on its page. That does not give the solution away.

use markup::code::highlight::escape_html;
use protocol::ast::Operator;
use protocol::claim::ClaimKind;
use protocol::program::{Condition, Expr, Register, RegisterId, TextPart};
use protocol::value::{ActorId, Value};
use protocol::{format, visit};
use scene::play::Play;
use serde::Serialize;
use simulation::claims::Observation;
use simulation::world::World;
use std::collections::BTreeMap;

/// The values that a goal asks for. Without rows if it asks for none in particular.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct GoalTable {
    /// The names of the registers.
    pub columns: Vec<String>,
    /// A row for each actor that the goal names.
    pub rows: Vec<GoalRow>,
}

/// The values that a goal asks of one actor.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct GoalRow {
    /// The actor's ID.
    pub id: ActorId,
    /// Its name.
    pub name: String,
    /// A cell for each column.
    pub cells: Vec<GoalCell>,
}

/// A value that a goal asks for. Both fields are empty if any value will do.
#[derive(Clone, Debug, Default, Serialize)]
pub(crate) struct GoalCell {
    /// The value, unless it has entries.
    pub text: String,
    /// The entries of a list.
    pub entries: Vec<String>,
}

/// A part of a goal that reads `server(1).log = [1, 2]`.
struct GoalEquation {
    actor: ActorId,
    register: RegisterId,
    value: Value,
}

impl GoalTable {
    /// Returns the table as one paragraph of HTML, for where there is no room for rows.
    pub fn to_paragraph(&self, heading: &str) -> String {
        if self.rows.is_empty() {
            return String::new();
        }
        let rows: Vec<String> = self.rows.iter().map(|row| self.format_row(row)).collect();
        let rows = escape_html(&rows.join(" · "));
        format!("<p><b>{}</b> · {rows}</p>", escape_html(heading))
    }

    /// Formats a row without its empty cells: `server 1: term 2, log 1 2`.
    fn format_row(&self, row: &GoalRow) -> String {
        let mut cells = Vec::new();
        for (column, cell) in self.columns.iter().zip(&row.cells) {
            let value = cell.text.clone() + &cell.entries.join(" ");
            if !value.is_empty() {
                cells.push(format!("{column} {value}"));
            }
        }
        format!("{}: {}", row.name, cells.join(", "))
    }
}

/// Builds the table from the parts of the goal that read `server(1).log = [1, 2]`. Returns `None`
/// if the scene is not homework.
pub(crate) fn build_goal_table(play: &Play) -> Option<GoalTable> {
    play.homework()?;
    let goal = &play.program().claims[play.search().query()?.claim];
    let mut equations = Vec::new();
    if goal.kind == ClaimKind::Goal {
        collect_equations(play, &goal.condition, &goal.condition.body, &mut equations);
    }

    // The text of a register may depend on other registers, so all get their values first.
    let mut world = play.opening().world().clone();
    for equation in &equations {
        world.actors[equation.actor].registers[equation.register] = equation.value.clone();
    }

    let mut columns = Vec::new();
    let mut cells_by_actor: BTreeMap<ActorId, BTreeMap<String, GoalCell>> = BTreeMap::new();
    for equation in &equations {
        let column = column_name(&play.rules().role(equation.actor).registers[equation.register]);
        if !columns.contains(&column) {
            columns.push(column.clone());
        }
        let cells = cells_by_actor.entry(equation.actor).or_default();
        cells.insert(column, build_goal_cell(play, &world, equation));
    }

    let mut rows = Vec::new();
    for (id, mut cells) in cells_by_actor {
        rows.push(GoalRow {
            id,
            name: format::actor_display_name(play.program(), play.cluster(), id),
            cells: columns
                .iter()
                .map(|column| cells.remove(column).unwrap_or_default())
                .collect(),
        });
    }
    Some(GoalTable { columns, rows })
}

/// Formats the value of an equation as the picture would show it in `world`.
fn build_goal_cell(play: &Play, world: &World, equation: &GoalEquation) -> GoalCell {
    let program = play.program();
    let cluster = play.cluster();
    let to_text = |value: &Value| format::format_value(program, cluster, value);

    let mut cell = GoalCell::default();
    match &equation.value {
        Value::List(list) if !list.is_empty() => cell.entries.extend(list.iter().map(to_text)),
        value => {
            let actor = equation.actor;
            let registers = &world.actors[actor].registers;
            let shown =
                format::format_register(program, cluster, actor, registers, equation.register);
            cell.text = shown.unwrap_or_else(|| to_text(value));
        }
    }
    cell
}

/// Returns the label that the picture has for a register. One such as `is {state}` only reads well
/// beside an actor.
fn column_name(register: &Register) -> String {
    let parts = register.shown.as_ref().map(|shown| &shown.value[..]);
    let is_phrase = matches!(parts, Some([TextPart::Value(Expr::Register(_))]));
    match register.picture_label() {
        Some(label) if !is_phrase => label.replace('_', " "),
        _ => register.name.replace('_', " "),
    }
}

/// Collects the equations between a register and a constant that `expr` joins with `and`.
fn collect_equations(
    play: &Play,
    goal: &Condition,
    expr: &Expr,
    equations: &mut Vec<GoalEquation>,
) {
    match expr {
        Expr::Binary(Operator::And, left, right) => {
            collect_equations(play, goal, left, equations);
            collect_equations(play, goal, right, equations);
        }
        Expr::Binary(Operator::Equal, left, right) => {
            if let Expr::RegisterOf(actor, _, register) = &**left
                && let Some(Value::Actor(actor)) = evaluate_constant(play, goal, actor)
                && let Some(value) = evaluate_constant(play, goal, right)
            {
                equations.push(GoalEquation {
                    actor,
                    register: *register,
                    value,
                });
            }
        }
        _ => {}
    }
}

/// Evaluates a part of `goal`. Returns `None` if it depends on the state, or has no value.
fn evaluate_constant(play: &Play, goal: &Condition, expr: &Expr) -> Option<Value> {
    let mut reads_state = false;
    visit::walk_expressions(expr, &mut |inner| {
        reads_state |= matches!(inner, Expr::RegisterOf(..) | Expr::UnderWay(_));
        reads_state |= inner.queries_alive_status();
    });
    if reads_state {
        return None;
    }

    let observation = Observation::from_world(play.opening().world(), goal);
    observation.to_eval_context(play.rules()).eval(expr).ok()
}
