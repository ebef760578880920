//! The diagrams that a scene can show with its actors: a grid of lists, a ring, bars for
//! operations, or a chart. They know no protocol: the keys of the scene say what they show.
//!
//! A diagram records the story once, and can then be drawn at any time of it. The player draws
//! other runs from the same settings.

pub mod bars;
pub mod chart;
mod conserved_sum;
pub mod grid;
mod replay;
pub mod ring;

use crate::appearance::Appearance;
use crate::cast::{Cast, RoleIndex};
use crate::play::Play;
use crate::schema::{RawScene, SceneKey};
use diagnostic::Span;
use diagnostic::reader::Reader;
use std::sync::Arc;

/// A diagram at one time of its story.
#[derive(Clone, Debug)]
pub struct Diagram {
    /// Its settings and its data, which all snapshots of a scene share.
    pub kind: Arc<DiagramKind>,
    /// The time that is drawn, in milliseconds of the story. `None` before anything has happened.
    pub now_ms: Option<u32>,
}

/// The parts of a scene against which the keys of a diagram are resolved.
#[derive(Clone, Copy)]
pub(crate) struct DiagramContext<'a> {
    pub cast: &'a Cast,
    pub play: &'a Play,
    pub appearance: &'a Appearance,
}

/// The table of the kinds of diagrams, which it passes to a macro. Each has its type, its name, and
/// what the editor calls it. The name is that of its key, modules, script and style sheet.
#[macro_export]
macro_rules! with_kinds {
    ($use:ident) => {
        $use! {
            Grid grid "Grid of lists",
            Ring ring "Ring",
            Bars bars "Bars for operations",
            Chart chart "Chart of a number"
        }
    };
}
pub use with_kinds;

macro_rules! define_kinds {
    ($($kind:ident $name:ident $title:literal),+) => {
        /// The name of each kind of diagram, and what the editor calls it.
        pub const KINDS: &[(&str, &str)] = &[$((stringify!($name), $title)),+];

        /// The kinds of diagrams.
        #[derive(Clone, Debug)]
        pub enum DiagramKind {
            $(#[doc = $title] $kind($name::$kind)),+
        }

        /// Returns where a scene has keys that ask for a diagram.
        fn spans_of_keys(raw: &RawScene) -> Vec<&Span> {
            [$(raw.$name.as_ref().map(|table| &table.span)),+].into_iter().flatten().collect()
        }

        impl DiagramKind {
            /// Resolves the first of these keys.
            fn resolve(
                raw: &RawScene,
                scene: DiagramContext<'_>,
                reader: &Reader,
            ) -> Option<DiagramKind> {
                $(if let Some(raw) = &raw.$name {
                    return $name::$kind::resolve(raw, scene, reader).map(DiagramKind::$kind);
                })+
                None
            }
        }

        impl Diagram {
            /// Returns its key, which is also the name of its script, its style sheet and its
            /// class.
            pub fn name(&self) -> &'static str {
                match *self.kind {
                    $(DiagramKind::$kind(_) => SceneKey::$kind.name()),+
                }
            }

            /// Returns a diagram with the same settings that shows the story of `play`.
            pub(crate) fn of_story(&self, play: &Play, cast: &Cast) -> Diagram {
                let mut kind = DiagramKind::clone(&self.kind);
                match &mut kind {
                    $(DiagramKind::$kind(diagram) => diagram.record_story(play, cast)),+
                }
                Diagram { kind: Arc::new(kind), now_ms: None }
            }

            /// Returns how the actors look beside it. It may show some of their values itself.
            pub(crate) fn take_over(&self, play: &Play, appearance: Appearance) -> Appearance {
                match &*self.kind {
                    $(DiagramKind::$kind(diagram) => diagram.take_over(play, appearance)),+
                }
            }

            /// Translates the texts that its author has written.
            pub(crate) fn translate(&mut self, translate_text: &dyn Fn(&str) -> String) {
                match Arc::make_mut(&mut self.kind) {
                    $(DiagramKind::$kind(diagram) => diagram.translate(translate_text)),+
                }
            }

            /// Returns the settings that its script needs.
            pub fn to_wire(&self) -> serde_json::Value {
                match &*self.kind {
                    $(DiagramKind::$kind(diagram) => diagram.to_wire()),+
                }
            }
        }
    };
}
with_kinds!(define_kinds);

impl Diagram {
    /// Resolves the diagram that a scene asks for, or gets by default. Errors go to `reader`.
    pub(crate) fn resolve(
        raw: &RawScene,
        scene: DiagramContext<'_>,
        reader: &Reader,
    ) -> Option<Diagram> {
        let mut spans = spans_of_keys(raw);
        let has_key = !spans.is_empty();
        spans.extend(raw.picture.as_ref().map(|picture| &picture.span));
        if let Some(second) = spans.get(1) {
            let names: Vec<&str> = KINDS.iter().map(|(name, _)| *name).collect();
            let names = names.join("`, `");
            let message = format!("a scene can have only one of `{names}` and `picture`");
            let help = "remove one, or move it to a separate slide";
            return reader.error(second, message, help).into_none();
        }

        let kind = if has_key {
            DiagramKind::resolve(raw, scene, reader)?
        } else if raw.picture.is_none() && raw.exercise.is_none() {
            DiagramKind::Chart(chart::Chart::of_conserved_sum(scene)?)
        } else {
            return None;
        };
        Some(Diagram {
            kind: Arc::new(kind),
            now_ms: None,
        })
    }

    /// Returns whether messages are drawn with it.
    pub(crate) fn shows_messages(&self) -> bool {
        !matches!(&*self.kind, DiagramKind::Bars(bars) if !bars.shows_messages)
    }

    /// Returns the role whose rows it continues, by its index in the cast.
    pub fn continued_role(&self) -> Option<RoleIndex> {
        match &*self.kind {
            DiagramKind::Grid(grid) => Some(grid.role),
            _ => None,
        }
    }

    /// Returns the same diagram at another time of its story.
    pub(crate) fn at(&self, time_ms: u32) -> Diagram {
        Diagram {
            kind: self.kind.clone(),
            now_ms: Some(time_ms),
        }
    }
}
