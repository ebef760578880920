//! Places the lifelines of a diagram, once for wide windows and once for narrow ones.

use crate::diagram::{Diagram, NotePlace, Participant, Row, RowKind};
use crate::text::{Lines, Measure, widest_word};
use std::ops::RangeInclusive;

/// The widths that fill a slide with letters of 20 px, and a phone with letters of 14 px.
const WIDE: i32 = 980;
const NARROW: i32 = 400;
/// The widths at which labels are wrapped, tried in this order until the diagram fits a slide.
const LABEL_WIDTHS: [i32; 8] = [440, 360, 300, 250, 210, 170, 140, 110];
/// Lifelines are this far apart if there is room, even with short labels.
const COMFORTABLE_GAP: i32 = 190;
/// A word that is longer, such as an address, is broken.
const WORD_WIDTH_MAX: i32 = 230;
/// The room beside a label or a name, on both sides together.
pub const PADDING: i32 = 28;
/// How far each block is inside the one around it.
pub const BLOCK_INSET: i32 = 7;

/// The horizontal positions of a diagram.
pub struct Layout {
    pub width: i32,
    /// The position of each lifeline.
    pub lifelines: Vec<i32>,
    /// The name of each participant.
    pub names: Vec<Lines>,
    /// In how many rows the names take turns, because they are wider than their columns.
    pub n_name_rows: usize,
    /// The width that any label may have, even if it then covers other lifelines.
    pub label_width_min: i32,
}

impl Layout {
    /// Moves the lifelines as far apart as the labels between them need.
    pub fn wide(diagram: &Diagram, measure: Measure) -> Layout {
        let mut layouts = LABEL_WIDTHS
            .iter()
            .map(|width| Layout::for_labels(diagram, *width, measure));
        let fitting = layouts.find(|layout| layout.width <= WIDE);
        fitting.unwrap_or_else(|| Layout::in_equal_columns(diagram, WIDE, measure))
    }

    pub fn narrow(diagram: &Diagram, measure: Measure) -> Layout {
        Layout::in_equal_columns(diagram, NARROW, measure)
    }

    fn for_labels(diagram: &Diagram, label_width: i32, measure: Measure) -> Layout {
        let wrap = |text: &str, width: i32| {
            Lines::wrap(
                text,
                width.max(widest_word(text, measure).min(WORD_WIDTH_MAX)),
                measure,
            )
        };
        let participants = diagram.participants.iter();
        let names: Vec<Lines> = participants
            .map(|one| wrap(&full_name(one), label_width * 2 / 3))
            .collect();

        // Gap 0 is the left margin, and gap `n` follows participant `n - 1`.
        let mut gaps = vec![0; names.len() + 1];
        for (index, name) in names.iter().enumerate() {
            let half = (name.width + PADDING) / 2 + 4;
            gaps[index] += half;
            gaps[index + 1] += half;
        }

        // Short arrows come first, because the room that they get also serves the longer ones.
        let mut rows: Vec<_> = diagram
            .rows
            .iter()
            .filter_map(|row| Some((gaps_below_label(row)?, row)))
            .collect();
        rows.sort_by_key(|(range, _)| range.end() - range.start());
        for (range, row) in rows {
            let spanned = &mut gaps[range];
            let missing =
                wrap(&row.text, label_width).width + PADDING - spanned.iter().sum::<i32>();
            widen_narrowest(spanned, missing);
        }

        let block_margin = BLOCK_INSET * deepest_nesting(diagram);
        gaps[0] += block_margin;
        gaps[names.len()] += block_margin;
        let spare = WIDE - gaps.iter().sum::<i32>();
        let inner = &mut gaps[1..names.len()];
        let wanted: i32 = inner.iter().map(|gap| (COMFORTABLE_GAP - gap).max(0)).sum();
        widen_narrowest(inner, wanted.min(spare));

        let side = (NARROW - gaps.iter().sum::<i32>()).max(0) / 2;
        let ends = (1..=names.len()).map(|n_gaps| side + gaps[..n_gaps].iter().sum::<i32>());
        Layout {
            width: gaps.iter().sum::<i32>() + 2 * side,
            lifelines: ends.collect(),
            names,
            n_name_rows: 1,
            label_width_min: 0,
        }
    }

    /// Lets labels cross lifelines. Only a diagram with very many participants exceeds `width`.
    fn in_equal_columns(diagram: &Diagram, width: i32, measure: Measure) -> Layout {
        const NAME_ROWS_MAX: i32 = 3;
        const NAME_PADDING: i32 = 18;
        let names: Vec<String> = diagram.participants.iter().map(full_name).collect();
        let least: Vec<i32> = (names.iter())
            .map(|name| widest_word(name, measure).min(WORD_WIDTH_MAX) + NAME_PADDING)
            .collect();
        let widest = least.iter().copied().max().unwrap_or(0);
        let n_gaps = (names.len() as i32 - 1).max(1);

        // The outer names must fit beside their lifelines, and every name into its share of a row.
        let column = width / names.len() as i32;
        let [left, right] = [least[0], least[names.len() - 1]].map(|outer| outer.max(column) / 2);
        let gap = ((width - left - right) / n_gaps).max(widest / NAME_ROWS_MAX + 1);
        let n_name_rows = if names.len() == 1 {
            1
        } else {
            (widest - 1) / gap + 1
        };
        let lifelines: Vec<i32> = (0..names.len() as i32)
            .map(|index| left + index * gap)
            .collect();
        let width = width.max(lifelines[names.len() - 1] + right);

        let names = names
            .iter()
            .zip(&lifelines)
            .zip(least)
            .map(|((name, x), least)| {
                let room = (gap * n_name_rows).min(2 * x).min(2 * (width - x));
                Lines::wrap(name, room.max(least) - NAME_PADDING, measure)
            });
        Layout {
            width,
            names: names.collect(),
            lifelines,
            n_name_rows: n_name_rows as usize,
            label_width_min: NARROW * 3 / 4,
        }
    }

    /// Returns where the room for the label of a message or a note begins and ends.
    pub fn room_for_label(&self, row: &Row) -> (i32, i32) {
        let gaps = gaps_below_label(row).unwrap_or(0..=self.lifelines.len());
        let left = gaps
            .start()
            .checked_sub(1)
            .map_or(0, |index| self.lifelines[index]);
        (
            left,
            self.lifelines
                .get(*gaps.end())
                .copied()
                .unwrap_or(self.width),
        )
    }
}

fn full_name(participant: &Participant) -> String {
    match &participant.stereotype {
        Some(stereotype) => format!("«{stereotype}»\n{}", participant.name),
        None => participant.name.clone(),
    }
}

/// Returns the gaps between lifelines that the label of a message or a note may cover.
fn gaps_below_label(row: &Row) -> Option<RangeInclusive<usize>> {
    Some(match &row.kind {
        RowKind::Message(message) if message.from == message.to => message.from..=message.from + 1,
        RowKind::Message(message) => {
            message.from.min(message.to) + 1..=message.from.max(message.to)
        }
        RowKind::Note(NotePlace::LeftOf(index)) => *index..=*index,
        RowKind::Note(NotePlace::RightOf(index)) => index + 1..=index + 1,
        RowKind::Note(NotePlace::Over(first, last)) => *first..=last + 1,
        RowKind::BlockStart(_) | RowKind::Divider(_) | RowKind::BlockEnd => return None,
    })
}

/// Adds `amount` to the gaps, so that they become as equal as possible.
fn widen_narrowest(gaps: &mut [i32], amount: i32) {
    for _ in 0..amount {
        if let Some(narrowest) = gaps.iter_mut().min() {
            *narrowest += 1;
        }
    }
}

fn deepest_nesting(diagram: &Diagram) -> i32 {
    let (mut depth, mut deepest) = (0, 0);
    for row in &diagram.rows {
        depth += i32::from(matches!(row.kind, RowKind::BlockStart(_)));
        depth -= i32::from(row.kind == RowKind::BlockEnd);
        deepest = deepest.max(depth);
    }
    deepest
}
