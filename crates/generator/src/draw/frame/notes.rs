//! Writes the texts that have no room in the picture below it, each with the actors it is about.

use crate::draw::frame::occupied::ItemKind;
use crate::draw::frame::placer::{Layer, Note, Placer};
use crate::draw::geometry::{Rect, point};
use crate::draw::layout::bounds::used_bounds;
use crate::draw::parts::figure::initial_of;
use crate::draw::parts::note::{Plate, list_forms};
use crate::scene::cast::Actor;
use crate::scene::picture::flight::Flight;
use svg::node::element::Group;

/// The gap between two notes.
const GAP: i32 = 10;

impl Placer<'_> {
    fn list_names(&self, actors: impl IntoIterator<Item = Actor>) -> String {
        let name = |it| initial_of(self.picture, it, self.layout.card(it)).0;
        let mut names: Vec<String> = actors.into_iter().map(name).collect();
        names.dedup();
        names.join(", ")
    }

    pub(super) fn add_note(&mut self, actors: &[Actor], text: &str, class: &'static str) {
        let text = match self.list_names(actors.iter().copied()) {
            names if names.is_empty() => text.to_string(),
            names => format!("{names}: {text}"),
        };
        let cards = actors.iter().map(|actor| self.layout.whole_rect(*actor));
        let x = cards.reduce(Rect::union).map_or(0, |cards| cards.x);
        self.notes.push(Note { text, class, x });
    }

    pub(super) fn add_message_note(&mut self, copies: &[&Flight], text: &str) {
        let senders = self.list_names(copies.iter().map(|it| it.from));
        let receivers = self.list_names(copies.iter().map(|it| it.to));
        self.add_note(
            &[],
            &format!("{senders} → {receivers}: {text}"),
            "callout quiet",
        );
    }

    /// Fills rows below everything else.
    pub(super) fn place_notes(&mut self) {
        let mut notes = std::mem::take(&mut self.notes);
        notes.sort_by_key(|note| note.x);
        if notes.is_empty() {
            return;
        }
        let (font_size, width) = (self.layout.font.label_font_size(), self.layout.size.width);
        let mut rows: Vec<Vec<(Plate<'_>, &Note)>> = Vec::new();
        let width_of =
            |row: &[(Plate<'_>, &Note)]| row.iter().map(|it| it.0.area.width + GAP).sum::<i32>();
        for note in &notes {
            let forms = list_forms(&note.text).into_iter();
            let forms = forms.map(|it| Plate::new(it, font_size));
            let Some(plate) = forms.min_by_key(|it| (it.area.width - width).max(0)) else {
                continue;
            };
            match rows.last_mut() {
                Some(row) if width_of(row) + plate.area.width <= width => row.push((plate, note)),
                _ => rows.push(vec![(plate, note)]),
            }
        }

        let mut top = self.occupied.extent(used_bounds(self.layout)).bottom();
        for row in rows {
            let mut left = (GAP - width_of(&row)) / 2;
            // Below another actor, it would seem to be about that one.
            if let [(plate, note)] = &row[..] {
                let spare = (width - plate.area.width).max(0) / 2;
                left += note.x.clamp(-spare, spare);
            }
            let height = row.iter().map(|it| it.0.area.height).max().unwrap_or(0);
            for (mut plate, note) in row {
                plate.area =
                    (plate.area).shifted(point(left + plate.area.width / 2, top + height / 2));
                left += plate.area.width + GAP;
                self.occupied.add(plate.area, ItemKind::Plate, &note.text);
                self.add(
                    Layer::Notes,
                    plate.draw(Group::new().set("class", note.class)),
                );
            }
            top += height;
        }
    }
}
