//! Turns the key `chart` into a number that is computed from the state of a run, and records its
//! values in the story. `web/player/diagram/chart.js` records them in other runs.

use crate::appearance::Appearance;
use crate::cast::Cast;
use crate::diagram::DiagramContext;
use crate::diagram::conserved_sum;
use crate::diagram::replay::replay_story;
use crate::play::Play;
use crate::schema::diagram_keys::RawChart;
use diagnostic::reader::Reader;
use protocol::ast::Operator;
use protocol::program::{Condition, Expr};
use protocol::value::Value;
use protocol::{compile_conditions, format, visit};
use serde_json::json;
use simulation::claims::Observation;
use simulation::world::World;
use table::toml_reader::Spanned;

/// The maximum number of characters in a title.
const TITLE_CHARS_MAX: usize = 60;
/// The shortest time axis, in milliseconds.
const SPAN_MS_MIN: u32 = 1_000;
/// A target gets this fraction of its value as room above it: one eighth.
const HEADROOM_DIVISOR: i32 = 8;

/// One number over the course of a run.
#[derive(Clone, Debug)]
pub struct Chart {
    /// The author's name for the number.
    pub title: String,
    /// The number that it is compared with, if any.
    pub target: Option<i32>,
    /// The words in its expression, as readers see them. They colour it if its title does not.
    pub words: String,
    /// Whether the title consists of labels, which are translated with the protocol.
    has_generated_title: bool,
    expression: Condition,
    /// The value at the opening, and each change in the story.
    history: Vec<Sample>,
}

/// A value of the number, from some time on.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Sample {
    /// The time in milliseconds; `None` for the opening.
    pub time_ms: Option<u32>,
    /// The value; `None` if it cannot be computed.
    pub value: Option<i32>,
}

impl Chart {
    /// Compiles the number and its target. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawChart,
        scene: DiagramContext<'_>,
        reader: &Reader,
    ) -> Option<Chart> {
        let play = scene.play;
        let [(title, expression)] = &raw.series[..] else {
            let span = raw
                .series
                .get(1)
                .map_or(&raw.span, |(title, _)| &title.span);
            let help = "write one title and its expression, like `chart = { \"how many know\" = \
                        \"count(p in phones: p.knows = yes)\" }`";
            let message = "a chart must show exactly one number";
            return reader.error(span, message, help).into_none();
        };
        if title.value.trim().is_empty() || title.value.chars().count() > TITLE_CHARS_MAX {
            let message = format!("a chart title must have 1 to {TITLE_CHARS_MAX} characters");
            let help = "describe the number in a few words";
            return reader.error(&title.span, message, help).into_none();
        }

        let expression = compile_number(expression, play, reader)?;
        let target = match &raw.target {
            Some(target) => Some(resolve_target(target, play, reader)?),
            None => None,
        };

        let mut words = Vec::new();
        visit::walk_expressions(&expression.body, &mut |expr| {
            if let Expr::Value(word @ Value::Word(_)) = expr {
                words.push(format::format_value(play.program(), play.cluster(), word));
            }
        });
        Some(Chart {
            title: title.value.clone(),
            target,
            words: words.join(", "),
            has_generated_title: false,
            expression,
            history: Vec::new(),
        })
    }

    /// Returns a chart of the sum that an invariant is about, if the story changes that sum.
    pub(super) fn of_conserved_sum(scene: DiagramContext<'_>) -> Option<Chart> {
        let play = scene.play;
        let found = conserved_sum::find(play.program())?;
        let role = &play.program().roles[found.role];
        let mut labels = Vec::new();
        for id in &found.registers {
            labels.push(find_label(scene, &role.name, &role.registers[*id].name)?);
        }

        let mut chart = Chart {
            title: format!("Σ {}", labels.join(" + ")),
            target: Some(evaluate(&found.target, play, play.opening().world())?),
            words: String::new(),
            has_generated_title: true,
            expression: found.sum,
            history: Vec::new(),
        };

        chart.record_story(play, scene.cast);
        let has_changed = chart.history.first()?.value != chart.history.last()?.value;
        (has_changed && chart.title.chars().count() <= TITLE_CHARS_MAX).then_some(chart)
    }

    /// A chart stands beside the actors, which keep their values.
    #[allow(clippy::unused_self, reason = "every kind of diagram has this method")]
    pub(super) fn take_over(&self, _: &Play, appearance: Appearance) -> Appearance {
        appearance
    }

    pub(super) fn record_story(&mut self, play: &Play, _: &Cast) {
        let mut history: Vec<Sample> = Vec::new();
        replay_story(play, |event, world| {
            let time_ms = event.map(|event| event.time_ms);
            // Events at the same moment become visible together.
            history.pop_if(|last| last.time_ms == time_ms);
            let value = evaluate(&self.expression, play, world);
            if history.last().is_none_or(|last| last.value != value) {
                history.push(Sample { time_ms, value });
            }
        });
        self.history = history;
    }

    /// Returns the samples up to a time of the story. The first one is that of the opening.
    pub fn samples_until(&self, now_ms: Option<u32>) -> &[Sample] {
        let n_past = self
            .history
            .partition_point(|sample| sample.time_ms <= now_ms);
        &self.history[..n_past]
    }

    /// Returns the length of the time axis: up to the last change in the story.
    pub fn span_ms(&self) -> u32 {
        let last = self.history.last().and_then(|sample| sample.time_ms);
        last.unwrap_or(0).max(SPAN_MS_MIN)
    }

    /// Returns the lowest and the highest number that have room from the start. With a target, they
    /// do not depend on the story, so that they do not give away how it ends.
    pub fn initial_range(&self) -> (i32, i32) {
        let numbers: Vec<i32> = match self.target {
            Some(target) => vec![target.saturating_add(target / HEADROOM_DIVISOR)],
            None => self
                .history
                .iter()
                .filter_map(|sample| sample.value)
                .collect(),
        };
        // The axis always includes 0 and 1.
        let lowest = numbers.iter().copied().fold(0, i32::min);
        let highest = numbers.iter().copied().fold(1, i32::max);
        (lowest, highest)
    }

    pub(super) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        if !self.has_generated_title {
            self.title = translate_text(&self.title);
        }
    }

    pub(super) fn to_wire(&self) -> serde_json::Value {
        json!({
            "title": self.title,
            "number": self.expression.body,
            "target": self.target,
            "range": self.initial_range(),
            "spanMs": self.span_ms(),
        })
    }
}

/// Returns the label of a register in the picture, unless it has none or an empty one.
fn find_label<'a>(scene: DiagramContext<'a>, role: &str, register: &str) -> Option<&'a str> {
    let shown = scene
        .appearance
        .registers
        .iter()
        .filter(|(actor, _)| scene.cast.role_name(**actor) == role)
        .flat_map(|(_, registers)| registers)
        .find(|shown| shown.register == register)?;
    if shown.name.is_empty() {
        return None;
    }
    Some(&shown.name)
}

/// Compiles an expression whose value is a number. Errors go to `reader`.
fn compile_number(text: &Spanned<String>, play: &Play, reader: &Reader) -> Option<Condition> {
    // Only conditions can be compiled on their own. This one also checks the type.
    let comparison = format!("({}) < 0", text.value);
    let claims = compile_conditions(play.program(), &[(&comparison, text.span.clone())]);
    let claim = match claims {
        Ok(mut claims) => claims.pop()?,
        Err(errors) => return reader.report_all(errors).into_none(),
    };

    let Expr::Binary(Operator::Less, number, _) = claim.condition.body else {
        let help = "write one expression, like `count(p in phones: p.knows = yes)`";
        let message = "this is not a number";
        return reader.error(&text.span, message, help).into_none();
    };
    Some(Condition {
        body: *number,
        ..claim.condition
    })
}

fn resolve_target(text: &Spanned<String>, play: &Play, reader: &Reader) -> Option<i32> {
    let expression = compile_number(text, play, reader)?;
    evaluate(&expression, play, play.opening().world()).or_else(|| {
        let message = "the target has no value when the slide opens";
        let help = "write a number, or an expression like `count(phones)`";
        reader.error(&text.span, message, help).into_none()
    })
}

fn evaluate(expression: &Condition, play: &Play, world: &World) -> Option<i32> {
    let observation = Observation::from_world(world, expression);
    let mut context = observation.to_eval_context(play.rules());
    match context.eval(&expression.body) {
        Ok(Value::Number(number)) => Some(number),
        _ => None,
    }
}
