//! The diagrams that a scene can show with its actors: a grid of lists, a ring, bars for
//! operations, or a chart. They know no protocol: the keys of the scene say what they show.
//!
//! A diagram records the story once, and can then be drawn at any time of it. The player draws
//! other runs from the same settings.

pub mod bars;
pub mod chart;
mod conserved_sum;
pub mod grid;
pub(crate) mod keys;
pub mod ring;

use crate::diagnostic::reader::Reader;
use crate::scene::Scene;
use crate::scene::cast::Cast;
use crate::scene::diagram::{bars::Bars, chart::Chart, grid::Grid, ring::Ring};
use crate::scene::play::Play;
use crate::scene::schema::{RawScene, SceneKey};
use std::sync::Arc;

/// A diagram at one time of its story.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// Its settings and its data, which all snapshots of a scene share.
    pub kind: Arc<DiagramKind>,
    /// The time that is drawn, in milliseconds of the story. `None` before anything has happened.
    pub now_ms: Option<u32>,
}

/// The kinds of diagrams.
#[derive(Clone, Debug)]
#[allow(missing_docs, reason = "each module describes its own")]
pub enum DiagramKind {
    Grid(Grid),
    Ring(Ring),
    Bars(Bars),
    Chart(Chart),
}

impl Diagram {
    /// Resolves the diagram that a scene asks for, or gets by default. Errors go to `reader`.
    pub(crate) fn resolve(raw: &RawScene, scene: &mut Scene, reader: &Reader) -> Option<Diagram> {
        let spans = [
            raw.grid.as_ref().map(|it| &it.span),
            raw.ring.as_ref().map(|it| &it.span),
            raw.bars.as_ref().map(|it| &it.span),
            raw.chart.as_ref().map(|it| &it.span),
        ];
        let picture = raw.picture.as_ref().map(|picture| &picture.span);
        if let Some(second) = spans.into_iter().chain([picture]).flatten().nth(1) {
            let message =
                "a scene can have only one of `grid`, `ring`, `bars`, `chart` and `picture`";
            let help = "remove one, or move it to a separate slide";
            return reader.error(second, message, help).into_none();
        }

        let kind = if let Some(raw) = &raw.grid {
            DiagramKind::Grid(Grid::resolve(raw, scene, reader)?)
        } else if let Some(raw) = &raw.ring {
            DiagramKind::Ring(Ring::resolve(raw, scene, reader)?)
        } else if let Some(raw) = &raw.bars {
            DiagramKind::Bars(Bars::resolve(raw, scene, reader)?)
        } else if let Some(raw) = &raw.chart {
            DiagramKind::Chart(Chart::resolve(raw, scene, reader)?)
        } else if raw.picture.is_none() && raw.exercise.is_none() {
            DiagramKind::Chart(Chart::of_conserved_sum(scene)?)
        } else {
            return None;
        };
        Some(Diagram {
            kind: Arc::new(kind),
            now_ms: None,
        })
    }

    /// Returns its key, which is also the name of its script, its style sheet and its class.
    pub fn name(&self) -> &'static str {
        let key = match *self.kind {
            DiagramKind::Grid(_) => SceneKey::Grid,
            DiagramKind::Ring(_) => SceneKey::Ring,
            DiagramKind::Bars(_) => SceneKey::Bars,
            DiagramKind::Chart(_) => SceneKey::Chart,
        };
        key.name()
    }

    /// Returns the role whose rows it continues, by its index in the cast.
    pub fn continued_role(&self) -> Option<usize> {
        match &*self.kind {
            DiagramKind::Grid(grid) => Some(grid.role),
            _ => None,
        }
    }

    /// Records the story. This happens again after a search has changed it.
    pub(crate) fn record_story(&mut self, play: &Play, cast: &Cast) {
        match Arc::make_mut(&mut self.kind) {
            DiagramKind::Grid(grid) => grid.record_story(play, cast),
            DiagramKind::Ring(ring) => ring.record_story(play, cast),
            DiagramKind::Bars(bars) => bars.record_story(play, cast),
            DiagramKind::Chart(chart) => chart.record_story(play, cast),
        }
    }

    /// Translates the texts that its author has written.
    pub(crate) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
        match Arc::make_mut(&mut self.kind) {
            DiagramKind::Grid(grid) => grid.translate(translate_text),
            DiagramKind::Ring(ring) => ring.translate(translate_text),
            DiagramKind::Bars(bars) => bars.translate(translate_text),
            DiagramKind::Chart(chart) => chart.translate(translate_text),
        }
    }

    /// Returns the settings that its script needs.
    pub fn to_wire(&self) -> serde_json::Value {
        match &*self.kind {
            DiagramKind::Grid(grid) => grid.to_wire(),
            DiagramKind::Ring(ring) => ring.to_wire(),
            DiagramKind::Bars(bars) => bars.to_wire(),
            DiagramKind::Chart(chart) => chart.to_wire(),
        }
    }

    /// Returns the same diagram at another time of its story.
    pub fn at(&self, time_ms: u32) -> Diagram {
        Diagram {
            kind: self.kind.clone(),
            now_ms: Some(time_ms),
        }
    }
}
