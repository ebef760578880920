//! Turns the key `bars` and a story into bars on one axis of time: operations from their call to
//! their return, the points at which they take effect, and bands for the values that they change.
//!
//! Each actor has a lane, whose index is its id. `web/player/diagram/bars.js` finds the same bars
//! in the run that a reader plays.

mod expression;
mod intervals;
mod resolve;

use crate::diagnostic::reader::Reader;
use crate::protocol::format;
use crate::protocol::program::RoleId;
use crate::protocol::value::ActorId;
use crate::scene::ParsedScene;
use crate::scene::cast::{Actor, Cast};
use crate::scene::diagram::bars::expression::{ActorExpr, BarCompiler, BarText};
use crate::scene::diagram::bars::intervals::{
    Interval, Operation, Schedule, ScheduleEntry, Subject, Trigger,
};
use crate::scene::diagram::keys::RawBars;
use crate::scene::picture::palette::Palette;
use crate::scene::play::Play;
use crate::simulation::fault::Fault;
use serde_json::json;

/// The settings of the diagram, and its story.
#[derive(Clone, Debug)]
pub struct Bars {
    /// The role that has the operations.
    role: RoleId,
    source: Source,
    /// The actor of each lane, with its name for readers.
    pub lanes: Vec<(Actor, String)>,
    /// Whether messages travel beside the actors.
    pub shows_messages: bool,
    /// The time of each event of the story, in milliseconds.
    event_times: Vec<u32>,
}

/// Where the bars come from, with what has been recorded.
#[derive(Clone, Debug)]
enum Source {
    Run(Vec<Operation>, Vec<Interval>),
    /// With the entries in the opening, and after each event.
    Registers(Box<Schedule>, Vec<Vec<ScheduleEntry>>),
}

/// An operation, or a part of a band. In a run, times count events. In registers, they are the
/// author's, multiplied by [`Bars::subdivisions`].
#[derive(Clone, Debug, Default)]
pub struct Bar {
    /// The index of its lane. The band of a shared value comes after those of the actors.
    pub lane: usize,
    /// Whether it shows a value instead of an operation.
    pub is_band: bool,
    /// When it begins.
    pub from: i64,
    /// When it ends, unless it is still going on.
    pub to: Option<i64>,
    /// Its text.
    pub label: String,
    /// What it has returned. `None` until then, and after a crash.
    pub result: Option<String>,
    /// The point at which it takes effect.
    pub effect: Option<Effect>,
}

/// The point at which an operation takes effect.
#[derive(Clone, Copy, Debug)]
pub struct Effect {
    /// Its time.
    pub at: i64,
    /// The lane in which it happens.
    pub lane: Option<usize>,
    /// Its place in the order that the registers give.
    pub order: Option<i64>,
}

impl Bars {
    /// Resolves the keys. The bars show the values, so the actors lose theirs.
    pub(crate) fn resolve(raw: &RawBars, scene: &mut ParsedScene, reader: &Reader) -> Option<Bars> {
        let play = scene.play.as_ref()?;
        if scene.cluster.is_some() || !scene.bubbles.is_empty() {
            let message = "a picture with bars has no room for `says` and `cluster`";
            return (reader.error(
                &raw.span,
                message,
                "remove `says` and `cluster`, or remove `bars`",
            ))
            .into_none();
        }
        let role = raw.find_role(&scene.cast, play, reader)?;
        let compiler = BarCompiler {
            program: &play.program,
            role,
            reader,
        };
        let source = if raw.is_from_run() {
            Source::Run(raw.operations(&scene.cast, &compiler)?, Vec::new())
        } else {
            Source::Registers(Box::new(raw.schedule(play, &compiler)?), Vec::new())
        };
        let lanes = play.cluster.actors().map(|id| {
            let name = format::actor_display_name(&play.program, &play.cluster, id);
            Some((play.actor_id_to_cast_actor(&scene.cast, id)?, name))
        });
        let faults = [Fault::Drop, Fault::Hold, Fault::Duplicate];
        let can_click_messages =
            play.drive.has_manual_delivery() || faults.iter().any(|it| play.faults.contains(*it));
        let bars = Bars {
            role,
            source,
            lanes: lanes.collect::<Option<_>>()?,
            shows_messages: raw.messages || can_click_messages,
            event_times: Vec::new(),
        };
        for register in scene.registers.values_mut().flatten() {
            register.is_hidden = true;
        }
        Some(bars)
    }

    pub(super) fn record_story(&mut self, play: &Play, _: &Cast) {
        self.event_times = play.story.events().iter().map(|it| it.time_ms).collect();
        match &mut self.source {
            Source::Run(operations, recorded) => {
                *recorded = intervals::record_intervals(play, self.role, operations);
            }
            Source::Registers(schedule, states) => {
                states.clear();
                intervals::replay_story(play, |world, _| {
                    states.push(schedule.entries(play, world, self.role));
                });
            }
        }
    }

    pub(super) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        let templates: Vec<&mut BarText> = match &mut self.source {
            Source::Run(operations, _) => (operations.iter_mut())
                .flat_map(|it| [&mut it.label, &mut it.result])
                .collect(),
            Source::Registers(schedule, _) => (schedule.band.iter_mut().flatten())
                .chain([&mut schedule.label])
                .collect(),
        };
        for template in templates {
            template.translate(translate_text);
        }
    }

    pub(super) fn to_wire(&self) -> serde_json::Value {
        let operation = |it: &Operation| {
            let effect = it.effect.as_ref().map(|trigger| match trigger {
                Trigger::Message(role, message) => json!({ "role": role, "message": message }),
                Trigger::Condition(condition) => json!({ "condition": condition.to_wire() }),
            });
            json!({
                "condition": it.condition.to_wire(),
                "label": it.label.to_wire(),
                "result": it.result.to_wire(),
                "effect": effect,
            })
        };
        match &self.source {
            Source::Run(operations, _) => json!({
                "role": self.role,
                "operations": operations.iter().map(operation).collect::<Vec<_>>(),
            }),
            Source::Registers(schedule, _) => json!({
                "role": self.role,
                "schedule": {
                    "from": schedule.from.to_wire(),
                    "to": schedule.to.to_wire(),
                    "label": schedule.label.to_wire(),
                    "order": schedule.order.as_ref().map(ActorExpr::to_wire),
                    "band": schedule.band.as_ref().map(|it| it.each_ref().map(BarText::to_wire)),
                },
            }),
        }
    }

    /// Returns into how many parts a unit of time is divided, if the times are in registers. There
    /// are enough for all operations to take effect within one unit.
    pub fn subdivisions(&self) -> Option<i64> {
        let n_actors = i64::try_from(self.lanes.len()).expect("a cast is small");
        matches!(self.source, Source::Registers(..)).then_some(n_actors + 1)
    }

    /// Returns whether there is a lane for a value that no actor holds.
    pub fn has_shared_band(&self) -> bool {
        matches!(&self.source, Source::Registers(schedule, _) if schedule.band.is_some())
    }

    /// Returns the bars at a time of the story, or in its opening.
    pub fn at(&self, now_ms: Option<u32>, palette: &Palette) -> Vec<Bar> {
        let n_events = (self.event_times).partition_point(|time| Some(*time) <= now_ms);
        match &self.source {
            Source::Run(operations, intervals) => {
                let now = i64::try_from(n_events).expect("a story is short");
                let begun = intervals.iter().filter(|it| it.from <= now);
                (begun.filter_map(|it| self.bar_of_run(it, operations, now, palette))).collect()
            }
            Source::Registers(schedule, states) => {
                self.bars_of_schedule(schedule, states.get(n_events).map_or(&[], Vec::as_slice))
            }
        }
    }

    fn bar_of_run(
        &self,
        interval: &Interval,
        operations: &[Operation],
        now: i64,
        palette: &Palette,
    ) -> Option<Bar> {
        let bar = Bar {
            lane: lane_of(interval.actor),
            from: interval.from,
            to: interval.to.filter(|to| *to <= now),
            ..Bar::default()
        };
        match interval.subject {
            Subject::Register(index) => {
                // An actor that nothing fills shows its first value.
                let source = palette.sources.get(&self.lanes[bar.lane].0.role);
                (source.map_or(0, |it| it.index) == index).then(|| Bar {
                    is_band: true,
                    label: interval.label.concat(),
                    ..bar
                })
            }
            Subject::Operation(index) => {
                let Operation { label, result, .. } = &operations[index];
                let returned = interval.result.as_ref().filter(|_| bar.to.is_some());
                let effect = interval.effect.filter(|(at, _)| *at <= now);
                Some(Bar {
                    label: label.fill_in(&interval.label),
                    result: returned.map(|values| result.fill_in(values)),
                    effect: effect.map(|(at, actor)| Effect {
                        at,
                        lane: actor.map(lane_of),
                        order: None,
                    }),
                    ..bar
                })
            }
        }
    }

    /// Each operation takes effect as early as its order allows. So the point is inside its bar if
    /// the order respects real time, and after its end otherwise.
    fn bars_of_schedule(&self, schedule: &Schedule, entries: &[ScheduleEntry]) -> Vec<Bar> {
        let unit = self.subdivisions().unwrap_or(1);
        let bar = |entry: &ScheduleEntry| Bar {
            lane: lane_of(entry.actor),
            from: entry.from * unit,
            to: Some(entry.to * unit),
            label: schedule.label.fill_in(&entry.values[0]),
            result: Some(String::new()),
            ..Bar::default()
        };
        let mut bars: Vec<Bar> = entries.iter().map(bar).collect();
        let Some(mut at) = bars.iter().map(|it| it.from).min() else {
            return bars;
        };

        let lane = self.lanes.len();
        let end = bars.iter().filter_map(|it| it.to).max();
        let band = |from: i64, label: String| Bar {
            lane,
            is_band: true,
            from,
            to: end,
            label,
            ..Bar::default()
        };
        let first = schedule
            .band
            .iter()
            .map(|it| it[0].fill_in(&entries[0].values[1]));
        let mut bands: Vec<Bar> = first.map(|label| band(at, label)).collect();

        let mut ordered: Vec<_> = entries.iter().zip(&mut bars).collect();
        ordered.retain(|(entry, _)| entry.order.is_some());
        ordered.sort_by_key(|(entry, _)| entry.order);
        // Until an operation has its place, nothing is known but the value at the start.
        if let Some(first) = bands.first_mut().filter(|_| ordered.is_empty()) {
            first.to = end.map(|end| at + (end - at + 2) / 3);
        }
        for (entry, bar) in ordered {
            at = at.max(bar.from) + 1;
            bar.effect = Some(Effect {
                at,
                lane: schedule.band.as_ref().map(|_| lane),
                order: entry.order,
            });
            if let (Some([_, after]), Some(last)) = (&schedule.band, bands.last_mut()) {
                let label = after.fill_in(&entry.values[2]);
                if label != last.label {
                    last.to = Some(at);
                    bands.push(band(at, label));
                }
            }
        }
        bars.extend(bands);
        bars
    }
}

fn lane_of(actor: ActorId) -> usize {
    usize::from(actor.0)
}
