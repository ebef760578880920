//! Turns one role of the pictures that share a layout into what its lane needs room for: its
//! actors, its name and its notes.

use crate::geometry::{Rect, Size};
use crate::layout::card::{self, FontMetrics};
use crate::layout::contents::{RoleContents, role_name};
use crate::layout::figure::{self, Figure, Form};
use crate::layout::note;
use crate::layout::scale::Scale;
use crate::number::Percent;
use scene::Picture;
use scene::cast::RoleIndex;
use std::cell::RefCell;
use std::collections::BTreeSet;

/// The actors of one role.
pub(super) struct Lane<'a> {
    /// Its index in the cast.
    pub role: RoleIndex,
    pub n_actors: i32,
    /// What they show in each picture.
    pub contents: Vec<RoleContents>,
    /// The width of the role's name, in percent of its font size; 0 if it has none.
    name_width: Percent,
    /// The words that stand beside them at some time.
    notes: BTreeSet<&'a str>,
    /// Whether some of those words are the names of bands.
    pub has_bands: bool,
    /// How far the halos of sets reach out from them, if they stand in a circle.
    pub halo_width: i32,
    /// Whether the scene hides them. They are then points at the edge of the picture.
    pub is_hidden: bool,
    /// Whether their rows continue in the diagram.
    pub is_continued: bool,
    /// The results of [`Lane::measure_cell`]. The search for a plan asks for each many times.
    cells: RefCell<Vec<(Form, Scale, Cell)>>,
}

/// The room for one actor that is enough in every picture.
#[derive(Clone, Copy)]
struct Cell {
    /// Relative to the centre of its shape.
    area: Rect,
    tab_rise: i32,
}

impl<'a> Lane<'a> {
    /// Measures a role in all pictures. The first is the one that is being arranged.
    pub fn measure(pictures: &[&'a Picture], role: RoleIndex, is_continued: bool) -> Lane<'a> {
        let n_actors = pictures[0].cast().role_size(role);
        let mut lane = Lane {
            role,
            n_actors: i32::from(n_actors),
            contents: pictures
                .iter()
                .map(|picture| RoleContents::measure(picture, role))
                .collect(),
            name_width: Percent::bold_width(&role_name(pictures[0], role)),
            notes: BTreeSet::new(),
            has_bands: false,
            halo_width: 0,
            is_hidden: pictures[0].options().hidden_roles.contains(&role),
            is_continued,
            cells: RefCell::default(),
        };
        for picture in pictures {
            lane.add_callouts(picture);
            lane.add_outlines(picture);
            lane.add_verdict(picture);
        }
        lane
    }

    /// Returns the most values that one of its actors shows.
    pub fn n_values(&self) -> usize {
        self.contents
            .iter()
            .map(|contents| contents.values.len())
            .max()
            .unwrap_or(0)
    }

    /// Returns the size of the role's name, with the space around it.
    pub fn name_size(&self, font: FontMetrics) -> Size {
        if self.name_width == Percent::ZERO {
            return Size::ZERO;
        }
        Size {
            width: self.name_width.of(font.label_font_size()),
            height: font.heading_height(),
        }
    }

    /// Returns the room that its largest note needs beside or below it.
    pub fn notes_size(&self, font: FontMetrics, font_size: i32, n_lines: usize) -> Size {
        let sizes = self
            .notes
            .iter()
            .map(|text| note::measure(text, font_size, n_lines));
        let Some(largest) = sizes.reduce(Size::max) else {
            return Size::ZERO;
        };
        let before = note::pointer_length(font) + note::GAP;
        Size {
            width: before + largest.width,
            height: before + largest.height,
        }
    }

    /// Lays out its actors in each picture.
    pub fn figures(&self, form: Form, scale: Scale) -> impl Iterator<Item = Figure> {
        self.contents.iter().map(move |contents| {
            if self.is_hidden {
                return Figure::plain(card::badge_only_card(1));
            }
            figure::lay_out(contents, form, scale, self.name_size(scale.font).width)
        })
    }

    /// Returns the room around the shape of an actor that is enough in every picture.
    pub fn cell(&self, form: Form, scale: Scale) -> Rect {
        self.measure_cell(form, scale).area
    }

    /// Returns how far a tab may reach above that.
    pub fn tab_rise(&self, form: Form, scale: Scale) -> i32 {
        self.measure_cell(form, scale).tab_rise
    }

    /// Returns the least gap above a card, if that is `usual` without tabs.
    pub fn gap_with_tab(&self, form: Form, scale: Scale, usual: i32) -> i32 {
        match self.tab_rise(form, scale) {
            0 => usual,
            rise => usual.max(rise + note::GAP),
        }
    }

    /// Returns how far a band may reach above the first card.
    pub fn band_rise(&self, scale: Scale) -> i32 {
        i32::from(self.has_bands) * note::band_padding(scale.font)
    }

    fn measure_cell(&self, form: Form, scale: Scale) -> Cell {
        let mut known = self.cells.borrow_mut();
        if let Some((.., cell)) = known.iter().find(|it| (it.0, it.1) == (form, scale)) {
            return *cell;
        }

        let figures = Vec::from_iter(self.figures(form, scale));
        let bounds = figures.iter().map(Figure::bounds);
        let mut area = bounds.reduce(Rect::union).expect("there is a picture");
        // The values of a mirrored card borrow their room from the lane before.
        if form == Form::Mirrored {
            area.width = 2 * area.right();
            area.x = 0;
        }
        let tops = figures.iter().map(|it| it.body().top() - it.tab_rise);
        let tab_rise = area.top() - tops.fold(area.top(), i32::min);
        let cell = Cell { area, tab_rise };
        known.push((form, scale, cell));
        cell
    }

    /// Records the callouts about its actors. One that is about several of them names a band.
    fn add_callouts(&mut self, picture: &'a Picture) {
        let by_moment = picture.options().callouts.by_moment();
        for callout in by_moment.into_iter().flatten().flatten() {
            let actors = callout.actors.iter();
            let n_own_actors = actors.filter(|actor| actor.role == self.role).count();
            if n_own_actors > 0 {
                self.notes.insert(&callout.text);
            }
            self.has_bands |= n_own_actors > 1;
        }
    }

    /// Records the verdict that names a band when its actors disagree.
    fn add_verdict(&mut self, picture: &'a Picture) {
        let comparison = picture.traffic().comparison.as_ref();
        if let Some(comparison) = comparison
            && comparison.role == self.role
            && comparison.ends_story
        {
            self.notes.insert(&comparison.verdict);
            self.has_bands = true;
        }
    }

    /// Records the halos and the names of the outlined sets of its actors.
    fn add_outlines(&mut self, picture: &'a Picture) {
        let options = picture.options();
        if !options.outlined_roles.contains(&self.role) {
            return;
        }

        // A still picture has one set, and in a run two may overlap.
        let n_sets = if options.outlines.is_empty() { 1 } else { 2 };
        self.has_bands = true;
        self.halo_width = self.halo_width.max(n_sets * note::HALO_WIDTH);

        for name in &picture.traffic().outline_names {
            self.notes.insert(name);
        }
        if let Some(cluster) = picture.cluster() {
            self.notes.insert(&cluster.title);
        }
    }
}
