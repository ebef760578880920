//! Turns the place of a text in the files of a deck into the slide on which readers first see it.

use crate::diagnostic::Place;
use crate::site::content::Content;
use std::collections::BTreeMap;

/// Where readers first see a text, in the order in which people translate.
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
    /// What its scene says.
    Scene,
    /// What its protocol says.
    Protocol,
}

/// Where readers first see each part of a deck.
#[derive(Default)]
pub struct FirstSeen<'c> {
    /// The slides and the scenes, by the file and the row in which each begins.
    rows: BTreeMap<(&'c str, usize), Seen>,
    /// The protocols, by their files.
    protocols: BTreeMap<&'c str, Seen>,
}

impl<'c> FirstSeen<'c> {
    /// Finds this out for a deck.
    pub fn of(content: &'c Content) -> FirstSeen<'c> {
        let mut first = FirstSeen::default();
        let mut slides_of_scenes = BTreeMap::new();
        for slide in content.deck.iter().flat_map(|deck| &deck.slides) {
            let seen = Seen::On(slide.number, Part::Texts);
            first.rows.insert(row(&slide.place), seen);
            slides_of_scenes.entry(&slide.scene).or_insert(slide.number);
        }

        for scene in &content.scenes {
            let slide = slides_of_scenes.get(&Some(scene.name.clone()));
            let on = |part| slide.map_or(Seen::Nowhere, |number| Seen::On(*number, part));
            first.rows.insert(row(&scene.place), on(Part::Scene));

            if let Some(play) = &scene.play {
                let path = play.whole.source.path.as_str();
                let known = first.protocols.entry(path).or_insert(Seen::Nowhere);
                *known = on(Part::Protocol).min(*known);
            }
        }
        first
    }

    /// Where readers first see the text at this place. Without one, it is about the whole deck.
    pub fn at(&self, text: Option<&Place>) -> Seen {
        let Some(text) = text.filter(|text| !text.source.path.ends_with("deck.toml")) else {
            return Seen::Everywhere;
        };

        let (path, row) = row(text);
        let above = self.rows.range((path, 0)..=(path, row)).next_back();
        let seen = above.map(|(_, seen)| seen).or(self.protocols.get(path));
        seen.copied().unwrap_or(Seen::Nowhere)
    }
}

/// The file of a place, and its row in a spreadsheet, or where its line begins in a text.
fn row(place: &Place) -> (&str, usize) {
    let before = &place.source.text[..place.range.start];
    let row = match place.cell() {
        Some(cell) => cell.row as usize,
        None => before.rfind('\n').map_or(0, |end| end + 1),
    };
    (&place.source.path, row)
}
