//! Turns one role of the pictures that share a layout into what its lane needs room for: its
//! actors, its name and its notes.

use crate::geometry::{Rect, Size};
use crate::layout::card::{self, FontMetrics};
use crate::layout::contents::{RoleContents, role_name};
use crate::layout::figure::{self, Figure, Form};
use crate::layout::note;
use crate::layout::note::bracket_depth;
use crate::layout::scale::Scale;
use crate::layout::state_tag;
use crate::number::Percent;
use scene::Picture;
use scene::cast::RoleIndex;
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
    /// The most brackets that do so at once.
    pub n_brackets: i32,
    /// How far the halos of sets reach out from them, if they stand in a circle.
    pub halo_width: i32,
    /// Whether the scene hides them. They are then points at the edge of the picture.
    pub is_hidden: bool,
    /// Whether their rows continue in the diagram.
    pub is_continued: bool,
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
            n_brackets: 0,
            halo_width: 0,
            is_hidden: pictures[0].options().hidden_roles.contains(&role),
            is_continued,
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

    /// Returns the height of a tag that may stand above the cards in any picture, or 0.
    pub fn upper_tag_height(&self, form: Form, font: FontMetrics) -> i32 {
        let above = self.contents.iter();
        let above = above.filter(|it| form == Form::TableColumn && it.has_only_fault_tags);
        let heights = above.map(|it| state_tag::tag_size(it.tag_width, font).height);
        heights.max().unwrap_or(0)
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

    /// Returns the room that its brackets and its largest note need beside or below it.
    pub fn notes_size(&self, font: FontMetrics, font_size: i32, n_lines: usize) -> Size {
        let sizes = self
            .notes
            .iter()
            .map(|text| note::measure(text, font_size, n_lines));
        let Some(largest) = sizes.reduce(Size::max) else {
            return Size::ZERO;
        };
        let before = bracket_depth(self.n_brackets.max(1), font) + 2 * note::GAP;
        Size {
            width: before + largest.width,
            height: before + largest.height,
        }
    }

    /// Lays out its actors in each picture.
    pub fn figures(&self, form: Form, scale: Scale) -> impl Iterator<Item = Figure> {
        self.contents.iter().map(move |contents| {
            if self.is_hidden {
                return Figure {
                    card: card::badge_only_card(1),
                    headings: Vec::new(),
                };
            }
            figure::lay_out(contents, form, scale, self.name_size(scale.font).width)
        })
    }

    /// Returns the room around the shape of an actor that is enough in every picture.
    pub fn cell(&self, form: Form, scale: Scale) -> Rect {
        let bounds = self.figures(form, scale).map(|figure| figure.bounds());
        let mut cell = bounds.reduce(Rect::union).expect("there is a picture");

        // The values of a mirrored card borrow their room from the lane before.
        if form == Form::Mirrored {
            cell.width = 2 * cell.right();
            cell.x = 0;
        }
        cell
    }

    /// Returns the size of the largest tag, if that stands below the cards, with a gap that keeps
    /// it nearer to its own card than to the next.
    pub fn outer_tag_size(&self, form: Form, font: FontMetrics) -> Size {
        let with_card = self.contents.iter().filter(|contents| contents.has_card);
        match with_card.map(|contents| contents.tag_width).max() {
            Some(width) if form == Form::Bare && width > Percent::ZERO => {
                let size = state_tag::tag_size(width, font);
                Size::new(size.width, size.height + size.height / 2 + note::GAP)
            }
            _ => Size::ZERO,
        }
    }

    /// Records the callouts about its actors. One that is about several of them needs a bracket.
    fn add_callouts(&mut self, picture: &'a Picture) {
        let by_moment = picture.options().callouts.by_moment();
        for callout in by_moment.into_iter().flatten().flatten() {
            let actors = callout.actors.iter();
            let n_own_actors = actors.filter(|actor| actor.role == self.role).count();
            if n_own_actors > 0 {
                self.notes.insert(&callout.text);
            }
            if n_own_actors > 1 {
                self.n_brackets = self.n_brackets.max(1);
            }
        }
    }

    /// Records the verdict that stands at a bracket when its actors disagree.
    fn add_verdict(&mut self, picture: &'a Picture) {
        let comparison = picture.traffic().comparison.as_ref();
        if let Some(comparison) = comparison
            && comparison.role == self.role
            && comparison.ends_story
        {
            self.notes.insert(&comparison.verdict);
            self.n_brackets = self.n_brackets.max(1);
        }
    }

    /// Records the brackets and the names of the outlined sets of its actors.
    fn add_outlines(&mut self, picture: &'a Picture) {
        let options = picture.options();
        if !options.outlined_roles.contains(&self.role) {
            return;
        }

        // A still picture has one set, and in a run two may overlap.
        let n_sets = if options.outlines.is_empty() { 1 } else { 2 };
        self.n_brackets = self.n_brackets.max(n_sets);
        self.halo_width = self.halo_width.max(n_sets * note::HALO_WIDTH);

        for name in &picture.traffic().outline_names {
            self.notes.insert(name);
        }
        if let Some(cluster) = picture.cluster() {
            self.notes.insert(&cluster.title);
        }
    }
}
