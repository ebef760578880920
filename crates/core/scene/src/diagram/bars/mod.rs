//! Turns the key `bars` and a story into bars on one axis of time: operations from their call to
//! their return, the points at which they take effect, and bands for the values that they change.
//!
//! Each actor has a lane, whose index is its id. `web/player/diagram/bars.js` finds the same bars
//! in the run that a reader plays.

mod expression;
mod intervals;
mod resolve;

use crate::appearance::Appearance;
use crate::appearance::fill::FillSource;
use crate::cast::RoleIndex;
use crate::cast::{Actor, Cast};
use crate::diagram::DiagramContext;
use crate::diagram::bars::expression::{ActorExpr, BarCompiler};
use crate::diagram::bars::intervals::{
    Interval, Operation, Schedule, ScheduleEntry, Subject, Trigger,
};
use crate::diagram::replay::replay_story;
use crate::play::Play;
use crate::schema::diagram_keys::RawBars;
use diagnostic::reader::Reader;
use protocol::format;
use protocol::program::RoleId;
use protocol::value::ActorId;
use serde_json::json;
use simulation::fault::Fault;
use std::collections::BTreeMap;

/// While no operation has its place, the band covers this fraction of the axis: one third.
const OPENING_BAND_DIVISOR: i64 = 3;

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
    /// Resolves the keys. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawBars,
        scene: DiagramContext<'_>,
        reader: &Reader,
    ) -> Option<Bars> {
        let play = scene.play;
        if scene.appearance.cluster.is_some() || !scene.appearance.bubbles.is_empty() {
            let message = "a picture with bars has no room for `says` and `cluster`";
            let help = "remove `says` and `cluster`, or remove `bars`";
            return reader.error(&raw.span, message, help).into_none();
        }

        let role = raw.find_role(scene.cast, play, reader)?;
        let compiler = BarCompiler {
            program: play.program(),
            role,
            reader,
        };
        let source = if raw.is_from_run() {
            Source::Run(raw.operations(scene.cast, &compiler)?, Vec::new())
        } else {
            Source::Registers(Box::new(raw.schedule(play, &compiler)?), Vec::new())
        };

        let lanes = play.cluster().actors().map(|id| {
            let name = format::actor_display_name(play.program(), play.cluster(), id);
            (play.roster().actor(id), name)
        });
        let faults = [Fault::Drop, Fault::Hold, Fault::Duplicate];
        let can_click_messages = play.drive().has_manual_delivery()
            || faults.iter().any(|fault| play.faults().contains(*fault));
        Some(Bars {
            role,
            source,
            lanes: lanes.collect(),
            shows_messages: raw.messages || can_click_messages,
            event_times: Vec::new(),
        })
    }

    /// The bars show the values, so the actors lose theirs.
    #[allow(clippy::unused_self, reason = "every kind of diagram has this method")]
    pub(super) fn take_over(&self, _: &Play, appearance: Appearance) -> Appearance {
        appearance.with_hidden_registers()
    }

    pub(super) fn record_story(&mut self, play: &Play, _: &Cast) {
        self.event_times = play
            .story()
            .events()
            .iter()
            .map(|event| event.time_ms)
            .collect();
        match &mut self.source {
            Source::Run(operations, recorded) => {
                *recorded = intervals::record_intervals(play, self.role, operations);
            }
            Source::Registers(schedule, states) => {
                states.clear();
                replay_story(play, |_, world| {
                    states.push(schedule.entries(play, world, self.role));
                });
            }
        }
    }

    pub(super) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        match &mut self.source {
            Source::Run(operations, _) => {
                for operation in operations {
                    operation.label.translate(translate_text);
                    operation.result.translate(translate_text);
                }
            }
            Source::Registers(schedule, _) => {
                if let Some(band) = &mut schedule.band {
                    band.before.translate(translate_text);
                    band.after.translate(translate_text);
                }
                schedule.label.translate(translate_text);
            }
        }
    }

    pub(super) fn to_wire(&self) -> serde_json::Value {
        match &self.source {
            Source::Run(operations, _) => json!({
                "role": self.role,
                "operations": operations.iter().map(operation_to_wire).collect::<Vec<_>>(),
            }),
            Source::Registers(schedule, _) => json!({
                "role": self.role,
                "schedule": schedule_to_wire(schedule),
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

    /// Returns the bars at a time of the story, or in its opening. `fills` has the register that
    /// colours each role.
    pub fn at(&self, now_ms: Option<u32>, fills: &BTreeMap<RoleIndex, FillSource>) -> Vec<Bar> {
        let n_events = self
            .event_times
            .partition_point(|time| Some(*time) <= now_ms);
        match &self.source {
            Source::Run(operations, intervals) => {
                let now = i64::try_from(n_events).expect("a story is short");
                intervals
                    .iter()
                    .filter(|interval| interval.from <= now)
                    .filter_map(|interval| self.bar_of_run(interval, operations, now, fills))
                    .collect()
            }
            Source::Registers(schedule, states) => {
                self.bars_of_schedule(schedule, states.get(n_events).map_or(&[], Vec::as_slice))
            }
        }
    }

    /// Returns the part of an interval up to `now`, unless it is about a register without a band.
    fn bar_of_run(
        &self,
        interval: &Interval,
        operations: &[Operation],
        now: i64,
        fills: &BTreeMap<RoleIndex, FillSource>,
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
                let (actor, _) = &self.lanes[bar.lane];
                let fill_source = fills.get(&actor.role);
                if index != fill_source.map_or(0, |source| source.index) {
                    return None;
                }
                Some(Bar {
                    is_band: true,
                    label: interval.label.concat(),
                    ..bar
                })
            }
            Subject::Operation(index) => {
                let Operation { label, result, .. } = &operations[index];
                let result = match &interval.result {
                    Some(values) if bar.to.is_some() => Some(result.fill_in(values)),
                    _ => None,
                };
                let effect = interval.effect.filter(|effect| effect.at <= now);
                Some(Bar {
                    label: label.fill_in(&interval.label),
                    result,
                    effect: effect.map(|effect| Effect {
                        at: effect.at,
                        lane: effect.actor.map(lane_of),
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
        let mut bars = Vec::new();
        for entry in entries {
            bars.push(Bar {
                lane: lane_of(entry.actor),
                from: entry.from * unit,
                to: Some(entry.to * unit),
                label: schedule.label.fill_in(&entry.label),
                result: Some(String::new()),
                ..Bar::default()
            });
        }
        let Some(start) = bars.iter().map(|bar| bar.from).min() else {
            return bars;
        };
        let end = bars.iter().filter_map(|bar| bar.to).max();

        // The band begins with one part for the whole axis, and each new value splits the last.
        let band_lane = self.lanes.len();
        let mut bands = Vec::new();
        if let Some(texts) = &schedule.band {
            let label = texts.before.fill_in(&entries[0].before);
            bands.push(band_part(band_lane, start, end, label));
        }

        let mut ordered: Vec<_> = entries.iter().zip(&mut bars).collect();
        ordered.retain(|(entry, _)| entry.order.is_some());
        ordered.sort_by_key(|(entry, _)| entry.order);

        // Until an operation has its place, nothing is known but the value at the start.
        if ordered.is_empty()
            && let Some(first) = bands.first_mut()
            && let Some(end) = end
        {
            let length = (end - start + OPENING_BAND_DIVISOR - 1) / OPENING_BAND_DIVISOR;
            first.to = Some(start + length);
        }

        let mut at = start;
        for (entry, bar) in ordered {
            at = at.max(bar.from) + 1;
            bar.effect = Some(Effect {
                at,
                lane: schedule.band.is_some().then_some(band_lane),
                order: entry.order,
            });
            if let (Some(texts), Some(last)) = (&schedule.band, bands.last_mut()) {
                let label = texts.after.fill_in(&entry.after);
                if label != last.label {
                    last.to = Some(at);
                    bands.push(band_part(band_lane, at, end, label));
                }
            }
        }
        bars.extend(bands);
        bars
    }
}

fn band_part(lane: usize, from: i64, to: Option<i64>, label: String) -> Bar {
    Bar {
        lane,
        is_band: true,
        from,
        to,
        label,
        ..Bar::default()
    }
}

fn operation_to_wire(operation: &Operation) -> serde_json::Value {
    let effect = operation.effect.as_ref().map(|trigger| match trigger {
        Trigger::Message(role, message) => json!({ "role": role, "message": message }),
        Trigger::Condition(condition) => json!({ "condition": condition.to_wire() }),
    });
    json!({
        "condition": operation.condition.to_wire(),
        "label": operation.label.to_wire(),
        "result": operation.result.to_wire(),
        "effect": effect,
    })
}

fn schedule_to_wire(schedule: &Schedule) -> serde_json::Value {
    let band = schedule.band.as_ref();
    json!({
        "from": schedule.from.to_wire(),
        "to": schedule.to.to_wire(),
        "label": schedule.label.to_wire(),
        "order": schedule.order.as_ref().map(ActorExpr::to_wire),
        "band": band.map(|band| [band.before.to_wire(), band.after.to_wire()]),
    })
}

fn lane_of(actor: ActorId) -> usize {
    usize::from(actor.0)
}
