//! Writes the texts that have no room in the picture below it, each with the actors it is about.

use crate::frame::occupied::ItemKind;
use crate::frame::placer::{Layer, Note, NoteTone, Placer};
use crate::geometry::point;
use crate::layout::bounds::used_bounds;
use crate::layout::note::{Plate, list_forms};
use crate::parts::badge::initial_of;
use scene::appearance::flight::Flight;
use scene::cast::Actor;
use svg::node::element::Group;

/// The gap between two notes.
const GAP: i32 = 10;

/// A note with its plate, which is still at the origin.
struct MeasuredNote<'a> {
    note: &'a Note,
    plate: Plate<'a>,
}

impl Placer<'_> {
    /// Adds a note that begins with the initials of its actors.
    pub(super) fn add_note(&mut self, actors: &[Actor], text: &str, tone: NoteTone) {
        let names = self.join_initials(actors.iter().copied());
        let text = if names.is_empty() {
            text.to_string()
        } else {
            format!("{names}: {text}")
        };
        let x = self.bounds_of(actors).map_or(0, |cards| cards.x);
        self.notes.push(Note { text, tone, x });
    }

    /// Adds a note in place of the label that some messages share.
    pub(super) fn add_message_note(&mut self, copies: &[&Flight], label: &str) {
        let senders = self.join_initials(copies.iter().map(|flight| flight.from));
        let receivers = self.join_initials(copies.iter().map(|flight| flight.to));
        let text = format!("{senders} → {receivers}: {label}");
        self.add_note(&[], &text, NoteTone::Quiet);
    }

    /// Draws the notes in rows below everything else, in the order of their actors.
    pub(super) fn place_notes(&mut self) {
        if self.notes.is_empty() {
            return;
        }
        let mut notes = std::mem::take(&mut self.notes);
        notes.sort_by_key(|note| note.x);

        let mut top = self.occupied.extent(used_bounds(self.layout)).bottom();
        for row in self.break_into_rows(&notes) {
            let heights = row.iter().map(|note| note.plate.area.height);
            let height = heights.max().unwrap_or(0);
            self.place_row(row, top + height / 2);
            top += height;
        }
    }

    /// Fills each row with as many notes as fit.
    fn break_into_rows<'n>(&self, notes: &'n [Note]) -> Vec<Vec<MeasuredNote<'n>>> {
        let font_size = self.layout.font().label_font_size();
        let width_max = self.layout.size().width;

        let mut rows: Vec<Vec<MeasuredNote<'n>>> = Vec::new();
        for note in notes {
            // A note takes a second line only if it is wider than the picture.
            let forms = list_forms(&note.text).into_iter();
            let plates = forms.map(|lines| Plate::pill(lines, font_size));
            let overflow = |plate: &Plate<'_>| (plate.area.width - width_max).max(0);
            let Some(plate) = plates.min_by_key(overflow) else {
                continue;
            };

            let width = plate.area.width;
            let measured = MeasuredNote { note, plate };
            match rows.last_mut() {
                Some(row) if row_width(row) + width <= width_max => row.push(measured),
                _ => rows.push(vec![measured]),
            }
        }
        rows
    }

    fn place_row(&mut self, row: Vec<MeasuredNote<'_>>, y: i32) {
        let mut left = (GAP - row_width(&row)) / 2;
        // A single note moves to its actors. Below another one, it would seem to be about that.
        if let [MeasuredNote { note, plate }] = &row[..] {
            let leeway = (self.layout.size().width - plate.area.width).max(0) / 2;
            left += note.x.clamp(-leeway, leeway);
        }

        for MeasuredNote { note, mut plate } in row {
            plate.area = plate.area.shifted(point(left + plate.area.width / 2, y));
            left += plate.area.width + GAP;

            self.occupied.add(plate.area, ItemKind::Plate, &note.text);
            let group = Group::new().set("class", note.tone.class());
            self.add(Layer::Notes, plate.draw(group));
        }
    }

    pub(super) fn join_initials(&self, actors: impl Iterator<Item = Actor>) -> String {
        let initial = |actor| initial_of(self.picture, actor, self.layout.card(actor)).text;
        let mut initials: Vec<String> = actors.map(initial).collect();
        initials.dedup();
        initials.join(", ")
    }
}

/// Returns the width of a row, with a gap after each note.
fn row_width(row: &[MeasuredNote<'_>]) -> i32 {
    row.iter().map(|note| note.plate.area.width + GAP).sum()
}
