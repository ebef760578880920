//! Maps the span of a text to the slide on which readers first see it.

use crate::site::content::Content;
use diagnostic::Span;
use std::collections::BTreeMap;

/// Where readers first see a text. It sorts in the order in which translators get the texts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum FirstUse {
    /// On every slide, or on the cover.
    Everywhere,
    /// On the slide with this number.
    OnSlide(u32, SlidePart),
    /// On no slide.
    Nowhere,
}

/// A part of a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum SlidePart {
    /// Its row in the table.
    Texts,
    /// The texts of its scene.
    Scene,
    /// The texts of its protocol.
    Protocol,
}

/// The first use of each slide, scene and protocol of a deck.
#[derive(Default)]
pub(crate) struct FirstUseIndex<'c> {
    /// The slides and scenes, by the [`file_and_row_key`] at which each begins.
    rows: BTreeMap<(&'c str, usize), FirstUse>,
    /// The protocols, by file path.
    protocols: BTreeMap<&'c str, FirstUse>,
}

impl<'c> FirstUseIndex<'c> {
    /// Builds the index for a deck.
    pub fn from_content(content: &'c Content) -> FirstUseIndex<'c> {
        let mut index = FirstUseIndex::default();
        let mut slides_of_scenes = BTreeMap::new();
        for slide in content.deck.iter().flat_map(|deck| &deck.slides) {
            let first_use = FirstUse::OnSlide(slide.number, SlidePart::Texts);
            index.rows.insert(file_and_row_key(&slide.span), first_use);
            slides_of_scenes.entry(&slide.scene).or_insert(slide.number);
        }

        for scene in &content.scenes {
            let slide = slides_of_scenes.get(&Some(scene.parsed.name.clone()));
            let use_as =
                |part| slide.map_or(FirstUse::Nowhere, |number| FirstUse::OnSlide(*number, part));
            index.rows.insert(
                file_and_row_key(&scene.parsed.span),
                use_as(SlidePart::Scene),
            );

            if let Some(play) = scene.play() {
                let path = play.switches().full().source.path.as_str();
                let earliest = index.protocols.entry(path).or_insert(FirstUse::Nowhere);
                *earliest = use_as(SlidePart::Protocol).min(*earliest);
            }
        }
        index
    }

    /// Returns the first use of the text at `span`. A text without a span belongs to the whole
    /// deck.
    pub fn lookup_first_use(&self, span: Option<&Span>) -> FirstUse {
        let Some(span) = span.filter(|span| !span.source.path.ends_with("deck.toml")) else {
            return FirstUse::Everywhere;
        };

        // A text belongs to the nearest slide or scene that begins at or above it in the same file.
        let (path, row) = file_and_row_key(span);
        let above = self.rows.range((path, 0)..=(path, row)).next_back();
        let first_use = above
            .map(|(_, first_use)| first_use)
            .or(self.protocols.get(path));
        first_use.copied().unwrap_or(FirstUse::Nowhere)
    }
}

/// Returns a sort key for a span: its file, and its spreadsheet row or the offset of its line.
fn file_and_row_key(span: &Span) -> (&str, usize) {
    let before = &span.source.text[..span.range.start];
    let row = match span.cell() {
        Some(cell) => cell.row as usize,
        None => before.rfind('\n').map_or(0, |end| end + 1),
    };
    (&span.source.path, row)
}
