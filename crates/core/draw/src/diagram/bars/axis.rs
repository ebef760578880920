//! Turns the times of bars into x coordinates, so that each bar has room for its text.
//!
//! A time first becomes an offset along the axis. Offsets are then scaled to the available width.

use crate::geometry::{ORIGIN, Rect, Size};
use crate::layout::Layout;
use crate::number::Percent;
use scene::diagram::bars::{Bar, Bars};
use std::collections::{BTreeMap, BTreeSet};

/// The largest factor by which a short run is stretched to fill the axis.
const STRETCH_MAX: i64 = 3;

// These lengths are in percent of the font size.
/// The height of the row below the lanes.
pub(crate) const AXIS_HEIGHT: Percent = Percent(130);
/// The padding around the text in a bar, both sides together.
pub(crate) const TEXT_PADDING: i64 = 75;
/// The estimated width of a character.
const CHAR_WIDTH: i64 = 65;
const BAND_HEIGHT: i64 = 140;
const BAR_HEIGHT: i64 = 190;
const BAR_HEIGHT_WITH_TWO_LINES: i64 = 280;

/// The measurements that the bars of a layout share, in units.
#[derive(Clone, Copy)]
pub(crate) struct BarMetrics {
    /// The left end of the axis.
    pub start: i64,
    /// The right end of the axis.
    pub end: i64,
    /// The middle of the row with the numbers.
    pub numbers_y: i64,
    /// The font size of the text in a bar.
    pub font_size: i64,
    /// Whether the text in a bar has two lines.
    pub is_narrow: bool,
}

impl BarMetrics {
    /// Reads the measurements from a layout.
    pub fn new(layout: &Layout) -> BarMetrics {
        let empty = Rect::from_centre(ORIGIN, Size::ZERO);
        let area = layout.diagram_area().unwrap_or(empty);
        let axis_height = layout.font().percent_of_value_size(AXIS_HEIGHT);
        BarMetrics {
            start: area.left().into(),
            end: area.right().into(),
            numbers_y: (area.bottom() - axis_height / 2).into(),
            font_size: layout.font().value_size.into(),
            is_narrow: layout.is_tall(),
        }
    }

    /// Converts a percentage of the font size to units.
    pub fn em(self, percent: i64) -> i64 {
        self.font_size * percent / 100
    }

    /// Returns the lines of text in a bar.
    pub fn lines(self, bar: &Bar) -> Vec<String> {
        let text = match &bar.result {
            Some(result) => format!("{} {result}", bar.label),
            None => bar.label.clone(),
        };
        let text = text.trim();

        if self.is_narrow
            && !bar.is_band
            && let Some(lines) = split_evenly(text)
        {
            return lines.map(String::from).into();
        }
        vec![text.to_string()]
    }

    /// Estimates the length that a bar needs for its text.
    pub fn length_needed(self, bar: &Bar) -> i64 {
        let lines = self.lines(bar);
        let longest = lines.iter().map(|line| line.chars().count()).max();
        let n_chars = i64::try_from(longest.unwrap_or(0)).unwrap_or(0);
        self.em(n_chars * CHAR_WIDTH) + self.em(TEXT_PADDING)
    }

    /// Returns how far a bar reaches to each side of its lane.
    pub fn half_height(self, bar: &Bar) -> i64 {
        let height = if bar.is_band {
            BAND_HEIGHT
        } else if self.is_narrow {
            BAR_HEIGHT_WITH_TWO_LINES
        } else {
            BAR_HEIGHT
        };
        self.em(height) / 2
    }
}

/// The mapping from times to x coordinates.
pub(crate) struct BarsAxis {
    /// The measurements that it was made for.
    pub metrics: BarMetrics,
    /// The offset of the earliest time.
    pub first: i64,
    /// The offset of the present, up to which bands and unfinished operations reach.
    pub present: i64,
    /// The length of the range of offsets that is visible.
    pub length: i64,
    /// The length that has scrolled out at the start.
    scroll: i64,
    /// The offset of each time in a run. Times from registers are their own offsets.
    offsets: BTreeMap<i64, i64>,
}

impl BarsAxis {
    /// Creates the axis for these bars. `story_length` is the offset of the end of the story. The
    /// axis is scaled for that from the start, so that nothing moves while the story plays.
    pub fn new(metrics: BarMetrics, settings: &Bars, bars: &[Bar], story_length: i64) -> BarsAxis {
        if settings.subdivisions().is_some() {
            BarsAxis::linear(metrics, bars)
        } else {
            BarsAxis::ordinal(metrics, bars, story_length)
        }
    }

    /// Returns the x coordinate of a time. Times that have scrolled out are at the start.
    pub fn x(&self, time: i64) -> i64 {
        self.x_of_offset(self.offsets.get(&time).copied().unwrap_or(time))
    }

    /// Returns the x coordinate at which a bar ends.
    pub fn right_end(&self, bar: &Bar) -> i64 {
        match bar.to {
            Some(time) => self.x(time),
            None => self.x_of_offset(self.present),
        }
    }

    /// Returns the number of earlier times on an ordinal axis.
    pub fn rank(&self, time: i64) -> usize {
        self.offsets.range(..time).count()
    }

    /// Returns whether nothing scrolls out, and each operation has room for its text.
    pub fn has_room_for(&self, bars: &[Bar]) -> bool {
        let fits = |bar| self.right_end(bar) - self.x(bar.from) >= self.metrics.length_needed(bar);
        self.scroll == 0 && bars.iter().all(|bar| bar.is_band || fits(bar))
    }

    /// Creates an axis on which times are drawn to scale.
    fn linear(metrics: BarMetrics, bars: &[Bar]) -> BarsAxis {
        let first = bars.iter().map(|bar| bar.from).min().unwrap_or(0);
        let present = bars.iter().filter_map(|bar| bar.to).max().unwrap_or(1);
        BarsAxis {
            metrics,
            first,
            present,
            length: present - first,
            scroll: 0,
            offsets: BTreeMap::new(),
        }
    }

    /// Creates an axis that keeps only the order of times. It is packed greedily: each time is 1em
    /// after the previous one, or further if a bar that ends there needs more room for its text.
    fn ordinal(metrics: BarMetrics, bars: &[Bar], story_length: i64) -> BarsAxis {
        let mut times = BTreeSet::new();
        for bar in bars {
            times.insert(bar.from);
            times.extend(bar.to);
            times.extend(bar.effect.map(|effect| effect.at));
        }

        // Time 0 is the origin. The final `None` is the present, where unfinished bars end.
        let mut offsets = BTreeMap::from([(0, 0)]);
        let mut offset: i64 = 0;
        for time in times.range(1..).copied().map(Some).chain([None]) {
            offset += metrics.font_size;
            for bar in bars.iter().filter(|bar| bar.to == time) {
                offset = offset.max(offsets[&bar.from] + metrics.length_needed(bar));
            }
            if let Some(time) = time {
                offsets.insert(time, offset);
            }
        }

        let room = metrics.end - metrics.start;
        BarsAxis {
            metrics,
            first: 0,
            present: offset,
            length: offset.max(story_length).clamp(room / STRETCH_MAX, room),
            scroll: (offset - room).max(0),
            offsets,
        }
    }

    fn x_of_offset(&self, offset: i64) -> i64 {
        let BarMetrics { start, end, .. } = self.metrics;
        let from_start = (offset - self.first - self.scroll).max(0);
        start + from_start * (end - start) / self.length
    }
}

/// Splits a text at the space that makes the longer line shortest, if it has any space.
fn split_evenly(text: &str) -> Option<[&str; 2]> {
    text.match_indices(' ')
        .map(|(index, _)| [&text[..index], &text[index + 1..]])
        .min_by_key(|[first, second]| first.chars().count().max(second.chars().count()))
}
