//! Maps the span of a text to the slide on which readers first see it.

use crate::diagnostic::Place;
use crate::site::content::Content;
use std::collections::BTreeMap;

/// Where readers first see a text. It sorts in the order in which translators get the texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Seen {
    /// On every slide, or on the cover.
    Everywhere,
    /// On the slide with this number.
    On(u32, Part),
    /// On no slide.
    Nowhere,
}

/// A part of a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Part {
    /// Its row in the table.
    Texts,
    /// The texts of its scene.
    Scene,
    /// The texts of its protocol.
    Protocol,
}

/// The first use of each slide, scene and protocol of a deck.
#[derive(Default)]
pub struct FirstSeen<'c> {
    /// The slides and scenes, by the [`row_key`] at which each begins.
    rows: BTreeMap<(&'c str, usize), Seen>,
    /// The protocols, by file path.
    protocols: BTreeMap<&'c str, Seen>,
}

impl<'c> FirstSeen<'c> {
    /// Builds the index for a deck.
    pub fn of(content: &'c Content) -> FirstSeen<'c> {
        let mut index = FirstSeen::default();
        let mut slides_of_scenes = BTreeMap::new();
        for slide in content.deck.iter().flat_map(|deck| &deck.slides) {
            let first_use = Seen::On(slide.number, Part::Texts);
            index.rows.insert(row(&slide.place), first_use);
            slides_of_scenes.entry(&slide.scene).or_insert(slide.number);
        }

        for scene in &content.scenes {
            let slide = slides_of_scenes.get(&Some(scene.name.clone()));
            let use_as = |part| slide.map_or(Seen::Nowhere, |number| Seen::On(*number, part));
            index.rows.insert(row(&scene.place), use_as(Part::Scene));

            if let Some(play) = &scene.play {
                let path = play.whole.source.path.as_str();
                let earliest = index.protocols.entry(path).or_insert(Seen::Nowhere);
                *earliest = use_as(Part::Protocol).min(*earliest);
            }
        }
        index
    }

    /// Returns the first use of the text at `span`. A text without a span belongs to the whole
    /// deck.
    pub fn at(&self, span: Option<&Place>) -> Seen {
        let Some(span) = span.filter(|span| !span.source.path.ends_with("deck.toml")) else {
            return Seen::Everywhere;
        };

        // A text belongs to the nearest slide or scene that begins at or above it in the same file.
        let (path, row) = row(span);
        let above = self.rows.range((path, 0)..=(path, row)).next_back();
        let first_use = above
            .map(|(_, first_use)| first_use)
            .or(self.protocols.get(path));
        first_use.copied().unwrap_or(Seen::Nowhere)
    }
}

/// Returns a sort key for a span: its file, and its spreadsheet row or the offset of its line.
fn row(span: &Place) -> (&str, usize) {
    let before = &span.source.text[..span.range.start];
    let row = match span.cell() {
        Some(cell) => cell.row as usize,
        None => before.rfind('\n').map_or(0, |end| end + 1),
    };
    (&span.source.path, row)
}
