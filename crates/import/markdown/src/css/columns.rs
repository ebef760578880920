//! Finds columns and their widths in the grids of CSS, and in the classes of common frameworks.

use crate::css::length::{Dimension, Length, fraction_to_percent, size};
use crate::dom::{Element, is_one_of};
use crate::text::{after_last, up_to};

const LEFT_AND_RIGHT: &str = "pull-left pull-right left-column right-column pull-left-wide \
    pull-right-wide pull-left-narrow pull-right-narrow column-left column-right col-left \
    col-right left-col right-col";
/// The prefixes of the classes that end in a number of columns.
const COUNT_PREFIXES: [&str; 4] = ["grid-cols-", "columns-", "cols-", "columns"];
/// The maximum number of equal columns in a row.
const EQUAL_COLUMNS_MAX: usize = 12;
/// Bootstrap's classes, such as `col-4`, count in twelfths of a row.
const BOOTSTRAP_UNITS: f64 = 12.0;
/// The widths of the columns that themes of remark have names for.
const SIDEBAR_PERCENT: f64 = 25.0;
const WIDE_COLUMN_PERCENT: f64 = 70.0;

/// If an element puts its children side by side, returns the width of each column in percent, as
/// far as it is known. Without any, there is one column for each child.
pub fn grid_columns(element: &Element) -> Option<Vec<Option<f64>>> {
    if let Some(count) = count_equal_columns(element) {
        return (count > 1).then(|| vec![None; count.min(EQUAL_COLUMNS_MAX)]);
    }

    let template = element.style("grid-template-columns");
    let shares = parse_shares(find_track_list(element).unwrap_or(template));
    if shares.len() > 1 && !template.contains('(') {
        // If one share is unknown, so are all the widths.
        let total: Option<f64> = shares.iter().copied().sum();
        let to_percent = |share: Option<f64>| Some(100.0 * share? / total?);
        return Some(shares.into_iter().map(to_percent).collect());
    }

    let is_vertical =
        element.has_class("flex-col flex-column") || element.style("flex-direction") == "column";
    let is_row = element.name == "x-columns"
        || element.has("layout")
        || element.has_class("columns cols row flex d-flex r-hstack two-columns two-cols")
        || element.style("display") == "flex"
        || !template.is_empty();
    (is_row && !is_vertical).then(Vec::new)
}

/// Whether an element stands beside its siblings of the same sort.
pub fn is_column(element: &Element) -> bool {
    let has_class_prefix = |prefix| element.classes().any(|class| class.starts_with(prefix));
    element.name == "x-column"
        || element.has_class("column col")
        || element.has_class(LEFT_AND_RIGHT)
        || has_class_prefix("kol-")
        || (has_class_prefix("col-") && column_width(element).is_some())
        || (element.name == "div" && is_one_of(element.style("float"), "left right"))
}

/// Returns the width of a column in percent.
pub fn column_width(element: &Element) -> Option<f64> {
    match size(element, Dimension::Width) {
        Some(Length::Percent(percent)) => Some(percent),
        _ => element.classes().find_map(width_of_class),
    }
}

/// Returns the number of equal columns that an element asks for.
fn count_equal_columns(element: &Element) -> Option<usize> {
    let from_classes = element.classes().filter_map(|class| {
        // A condition such as `md:` is ignored.
        let class = after_last(class, ':');
        COUNT_PREFIXES
            .iter()
            .find_map(|prefix| class.strip_prefix(prefix))
    });
    let from_attribute = element
        .get("grid")
        .split(' ')
        .filter_map(|word| word.strip_prefix("cols-"));
    let from_template = element
        .style("grid-template-columns")
        .strip_prefix("repeat(")
        .map(|arguments| up_to(arguments, &[',']));

    from_classes
        .chain(from_attribute)
        .chain(from_template)
        .chain([element.get("layout-ncol")])
        .find_map(|count| count.trim().parse().ok())
}

/// Returns the widths in Tailwind's `grid-cols-[1fr_2fr]`, or in Quarto's `layout="[[1, 2], [1]]"`,
/// whose first row stands for all.
fn find_track_list(element: &Element) -> Option<&str> {
    let from_class = element
        .classes()
        .find_map(|class| class.strip_prefix("grid-cols-["));
    let first_row = up_to(element.get("layout"), &[']']);
    from_class.or(first_row.starts_with('[').then_some(first_row))
}

/// Parses relative widths such as `1fr 2fr`. A width in another unit is unknown.
fn parse_shares(tracks: &str) -> Vec<Option<f64>> {
    tracks
        .trim_start_matches('[')
        .split([' ', '_', ','])
        .filter(|track| !track.is_empty())
        .map(|track| track.trim_end_matches(['f', 'r', '%', ']']).parse().ok())
        .collect()
}

/// Returns the percentage that a class such as `kol-1-3` or `col-md-4` stands for.
fn width_of_class(class: &str) -> Option<f64> {
    if let Some(fraction) = class.strip_prefix("kol-") {
        let (numerator, denominator) = fraction.split_once('-')?;
        return fraction_to_percent(numerator, denominator);
    }

    if let Some(suffix) = class.strip_prefix("col-") {
        let number: f64 = after_last(suffix, '-').parse().ok()?;
        // A number that is too large for Bootstrap is a percentage.
        if number > BOOTSTRAP_UNITS {
            return Some(number);
        }
        return Some(number * 100.0 / BOOTSTRAP_UNITS);
    }

    match class {
        "left-column" => Some(SIDEBAR_PERCENT),
        "pull-left-wide" | "pull-right-wide" => Some(WIDE_COLUMN_PERCENT),
        _ => None,
    }
}
