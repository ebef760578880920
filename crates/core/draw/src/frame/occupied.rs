//! Records which areas of a picture are occupied, and answers whether another part has room.

use crate::geometry::polyline::{self, Polyline};
use crate::geometry::{Point, Rect, Size};
use scene::cast::Actor;

/// The gap between a text and the ends of a line that it interrupts.
const TEXT_GAP: i32 = 2;
/// The margin around everything in [`Occupied::extent`].
const EXTENT_MARGIN: i32 = 3;
/// The gap between the bounds and an area that has been moved inside them.
const BOUNDS_GAP: i32 = 1;
/// The gap that separates a heading from a text in its line, in heights of the heading.
const HEADING_GAP_LINES: i32 = 2;

/// Something that nothing may cover.
#[derive(Clone, Debug)]
pub struct Item {
    /// Its bounding box.
    pub area: Rect,
    /// What kind of thing it is.
    pub kind: ItemKind,
    /// Its words.
    pub text: String,
}

/// A kind of item.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ItemKind {
    /// An actor, a token or a sign.
    Shape,
    /// Something with texts of its own on it: a card, a cell or a bar.
    Surface,
    /// A text through which a line would strike.
    Text,
    /// A text on a background that interrupts lines.
    Plate,
    /// The word for a state, on the edge of its card. Arrows end before it.
    Tab,
}

impl ItemKind {
    /// Returns whether it is there to be read.
    pub fn has_words(self) -> bool {
        matches!(self, ItemKind::Text | ItemKind::Plate | ItemKind::Tab)
    }
}

/// A band behind a set of actors.
#[derive(Clone, Debug)]
pub struct PlacedBand {
    /// The actors that it joins.
    pub members: Vec<Actor>,
    /// Its bounding box, with the strip for its name.
    pub area: Rect,
}

/// A wire, a pointer or the like.
#[derive(Clone, Debug)]
pub struct Line {
    /// Its corners.
    pub points: Polyline,
    bounds: Rect,
    /// Whether it is only a part of the background, which may be covered.
    pub is_faint: bool,
}

impl Line {
    fn new(points: Polyline) -> Line {
        Line {
            bounds: polyline::bounds(&points),
            points,
            is_faint: false,
        }
    }

    /// Returns whether it passes through an area.
    pub fn crosses(&self, area: Rect) -> bool {
        self.bounds.overlaps(area, 1) && polyline::crosses(&self.points, area)
    }
}

/// Everything that has a place so far.
#[derive(Clone, Debug)]
pub struct Occupied {
    /// The room that there is.
    pub bounds: Rect,
    /// What nothing may cover.
    pub items: Vec<Item>,
    /// The lines.
    pub lines: Vec<Line>,
    /// The bands. Other things may lie on them.
    pub bands: Vec<PlacedBand>,
    /// The names of the roles, and the headers of their values.
    pub headings: Vec<Rect>,
    /// The frames that are drawn around values.
    pub value_frames: Vec<Rect>,
    /// The cells of a grid that have no entry.
    pub empty_cells: Vec<Rect>,
    /// Those whose entry is provisional.
    pub(super) dashed_cells: Vec<Rect>,
    /// What else is better left uncovered.
    pub(super) backgrounds: Vec<Rect>,
    /// The dots and surfaces of the diagram. On a time line, these are its events.
    pub(super) diagram_marks: Vec<Rect>,
    /// The panels, on whose edges nothing should lie.
    pub(super) panels: Vec<Rect>,
}

impl Occupied {
    pub(super) fn add(&mut self, area: Rect, kind: ItemKind, text: &str) {
        let text = text.to_string();
        self.items.push(Item { area, kind, text });
    }

    pub(super) fn add_line(&mut self, points: Polyline) {
        self.lines.push(Line::new(points));
    }

    pub(super) fn add_faint_line(&mut self, points: Polyline) {
        self.lines.push(Line {
            is_faint: true,
            ..Line::new(points)
        });
    }

    /// Returns the area of this size inside the bounds that is nearest to `centre`.
    pub(super) fn fit_inside(&self, centre: Point, size: Size) -> Rect {
        let possible_centres = Rect {
            width: self.bounds.width - size.width - 2 * BOUNDS_GAP,
            height: self.bounds.height - size.height - 2 * BOUNDS_GAP,
            ..self.bounds
        };
        Rect::from_centre(possible_centres.nearest_to(centre), size)
    }

    /// Returns whether an area is inside the bounds, and keeps this distance from all items.
    pub(super) fn is_free(&self, area: Rect, gap: i32) -> bool {
        self.bounds.contains(area) && !self.items.iter().any(|item| item.area.overlaps(area, gap))
    }

    /// Returns whether something in this area would hide a part of a text.
    pub(super) fn covers_text(&self, area: Rect) -> bool {
        let mut texts = self.items.iter().filter(|item| item.kind.has_words());
        texts.any(|text| text.area.overlaps(area, 0))
    }

    /// Returns whether a text in this area would read as one phrase with a heading.
    pub fn continues_heading(&self, area: Rect) -> bool {
        self.headings.iter().any(|heading| {
            let is_level = 3 * (heading.y - area.y).abs() < heading.height + area.height;
            is_level && heading.gap_to(area) < HEADING_GAP_LINES * heading.height
        })
    }

    /// Lists the areas of the texts that wires must leave a gap for.
    pub(super) fn list_bare_texts(&self) -> Vec<Rect> {
        let is_bare = |item: &&Item| matches!(item.kind, ItemKind::Text | ItemKind::Tab);
        let texts = self.items.iter().filter(is_bare);
        texts.map(|text| text.area.grown(TEXT_GAP)).collect()
    }

    /// Counts the lines that pass through an area, apart from the faint ones.
    pub(super) fn count_lines(&self, area: Rect) -> i32 {
        let lines = self.lines.iter().filter(|line| !line.is_faint);
        lines.map(|line| i32::from(line.crosses(area))).sum()
    }

    /// Counts the faint lines that pass through an area.
    pub(super) fn count_faint_lines(&self, area: Rect) -> i32 {
        let lines = self.lines.iter().filter(|line| line.is_faint);
        lines.map(|line| i32::from(line.crosses(area))).sum()
    }

    /// Returns the backgrounds and empty cells that an area overlaps.
    pub(super) fn backgrounds_under(&self, area: Rect) -> impl Iterator<Item = &Rect> {
        self.backgrounds
            .iter()
            .chain(&self.empty_cells)
            .filter(move |background| background.overlaps(area, 0))
    }

    /// Returns whether an area is partly inside a panel, and partly outside.
    pub(super) fn is_on_edge(&self, area: Rect) -> bool {
        self.panels
            .iter()
            .any(|panel| panel.overlaps(area, 0) && !panel.contains(area))
    }

    /// Returns the bounding box of all items, lines and bands, and of `least`.
    pub(crate) fn extent(&self, least: Rect) -> Rect {
        let items = self.items.iter().map(|item| item.area);
        let lines = self.lines.iter().map(|line| line.bounds);
        let bands = self.bands.iter().map(|band| band.area);
        let with_margins = items
            .chain(lines)
            .chain(bands)
            .map(|area| area.grown(EXTENT_MARGIN));
        with_margins.fold(least, Rect::union)
    }
}
