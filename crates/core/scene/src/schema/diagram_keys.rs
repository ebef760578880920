//! Parses the tables of the diagrams in `scenes.toml`. Their values have the right types, but are
//! not yet checked against the protocol.

use diagnostic::Span;
use table::toml_reader::{Spanned, TableReader};

/// The key `grid` as it is written.
#[derive(Clone, Debug)]
pub(crate) struct RawGrid {
    /// The span of the table.
    pub span: Span,
    pub list: Option<Spanned<String>>,
    pub colour: Option<Spanned<String>>,
    pub solid: Option<Spanned<String>>,
    pub columns: Vec<Spanned<String>>,
    pub pointers: Vec<Spanned<String>>,
    pub cells: Option<Spanned<u32>>,
    pub title: Option<Spanned<String>>,
    pub legend: Vec<Spanned<String>>,
}

impl RawGrid {
    /// Reads the keys, and reports those that it does not know.
    pub fn parse(mut keys: TableReader<'_>) -> RawGrid {
        let raw = RawGrid {
            span: keys.span().clone(),
            list: keys.take_string("list"),
            colour: keys.take_string("colour"),
            solid: keys.take_string("solid"),
            columns: keys.take_string_or_strings("columns"),
            pointers: keys.take_string_or_strings("pointers"),
            cells: keys.take_integer("cells"),
            title: keys.take_string("title"),
            legend: keys.take_string_or_strings("legend"),
        };
        keys.report_unknown_keys();
        raw
    }
}

/// The key `ring` as written.
#[derive(Clone, Debug)]
pub(crate) struct RawRing {
    pub span: Span,
    pub size: Option<Spanned<u32>>,
    pub first: Option<Spanned<u32>>,
    pub at: Option<Spanned<String>>,
    pub from: Option<Spanned<String>>,
    /// The first key that is needed, but not there.
    pub missing: Option<&'static str>,
}

impl RawRing {
    pub fn parse(mut keys: TableReader<'_>) -> RawRing {
        let raw = RawRing {
            span: keys.span().clone(),
            missing: ["size", "at"]
                .into_iter()
                .find(|key| !keys.contains_key(key)),
            size: keys.take_integer("size"),
            first: keys.take_integer("first"),
            at: keys.take_string("at"),
            from: keys.take_string("from"),
        };
        keys.report_unknown_keys();
        raw
    }
}

/// The table as written.
#[derive(Clone, Debug)]
pub(crate) struct RawBars {
    pub span: Span,
    pub role: Option<Spanned<String>>,
    /// The key `while`: a condition for each kind of operation.
    pub conditions: Vec<Spanned<String>>,
    pub label: Vec<Spanned<String>>,
    pub result: Vec<Spanned<String>>,
    pub effect: Vec<Spanned<String>>,
    pub from: Option<Spanned<String>>,
    pub to: Option<Spanned<String>>,
    pub order: Option<Spanned<String>>,
    pub before: Option<Spanned<String>>,
    pub after: Option<Spanned<String>>,
    pub messages: bool,
}

impl RawBars {
    pub fn parse(mut keys: TableReader<'_>) -> RawBars {
        let raw = RawBars {
            span: keys.span().clone(),
            role: keys.take_string("role"),
            conditions: keys.take_string_or_strings("while"),
            label: keys.take_string_or_strings("label"),
            result: keys.take_string_or_strings("result"),
            effect: keys.take_string_or_strings("effect"),
            from: keys.take_string("from"),
            to: keys.take_string("to"),
            order: keys.take_string("order"),
            before: keys.take_string("before"),
            after: keys.take_string("after"),
            messages: keys.take_bool("messages"),
        };
        keys.report_unknown_keys();
        raw
    }
}

/// The key `chart` as written.
#[derive(Clone, Debug)]
pub(crate) struct RawChart {
    pub span: Span,
    pub target: Option<Spanned<String>>,
    /// Titles with their expressions. There must be exactly one.
    pub series: Vec<(Spanned<String>, Spanned<String>)>,
}

impl RawChart {
    pub fn parse(mut keys: TableReader<'_>) -> RawChart {
        RawChart {
            span: keys.span().clone(),
            target: keys.take_string("target"),
            series: keys.into_string_entries(),
        }
    }
}
