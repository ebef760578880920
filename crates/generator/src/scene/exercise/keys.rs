//! Parses the table `exercise`. Its values have the right types, but are not yet checked against
//! the protocol.

use crate::diagnostic::Span;
use crate::table::toml_reader::{Spanned, TableReader};

/// The key `exercise` as it is written.
#[derive(Clone, Debug)]
pub(crate) struct RawExercise {
    /// The span of the table.
    pub span: Span,
    pub ask: Option<Spanned<String>>,
    /// The key `for`.
    pub members: Option<Spanned<String>>,
    pub can: Option<Spanned<String>>,
    pub value: Option<Spanned<String>>,
    pub once: Option<Spanned<String>>,
    pub occur: Vec<Spanned<String>>,
    pub change: Vec<Spanned<String>>,
    pub label: Option<Spanned<String>>,
    pub why: Vec<RawReason>,
    pub because: Vec<RawReason>,
    pub steps: Vec<Spanned<u32>>,
    pub before: Option<Vec<Spanned<String>>>,
    pub after: Option<Vec<Spanned<String>>>,
    pub messages: Option<Spanned<String>>,
    pub given: Option<Spanned<String>>,
    /// The condition of the tricky case, and its answer.
    pub tricky: (Option<Spanned<String>>, Option<Spanned<String>>),
    pub variants: Option<Spanned<u32>>,
}

/// An item of `why` or `because`.
#[derive(Clone, Debug)]
pub(crate) struct RawReason {
    pub when: Option<Spanned<String>>,
    pub say: Spanned<String>,
}

impl RawExercise {
    /// Reads the keys, and reports those that it does not know.
    pub fn parse(mut keys: TableReader<'_>) -> RawExercise {
        let mut take_actions =
            |name| (keys.contains_key(name)).then_some(keys.take_string_or_strings(name));
        let (before, after) = (take_actions("before"), take_actions("after"));
        let raw = RawExercise {
            span: keys.span().clone(),
            ask: keys.take_string("ask"),
            members: keys.take_string("for"),
            can: keys.take_string("can"),
            value: keys.take_string("value"),
            once: keys.take_string("once"),
            occur: keys.take_string_or_strings("occur"),
            change: keys.take_string_or_strings("change"),
            label: keys.take_string("label"),
            why: take_reasons(&mut keys, "why"),
            because: take_reasons(&mut keys, "because"),
            steps: match keys.has_list("steps") {
                true => keys.take_integers("steps"),
                false => keys.take_integer("steps").into_iter().collect(),
            },
            before,
            after,
            messages: keys.take_string("messages"),
            given: keys.take_string("given"),
            tricky: take_tricky_case(&mut keys),
            variants: keys.take_integer("variants"),
        };
        keys.report_unknown_keys();
        raw
    }
}

fn take_reasons(keys: &mut TableReader<'_>, name: &'static str) -> Vec<RawReason> {
    if !keys.has_list(name) {
        let say = keys.take_string(name);
        return Vec::from_iter(say.map(|say| RawReason { when: None, say }));
    }
    let parse = |mut keys: TableReader<'_>| {
        let (reader, span) = (keys.reader, keys.span().clone());
        let (when, say) = (keys.take_string("when"), keys.take_string("say"));
        keys.report_unknown_keys();
        if say.is_none() {
            let help = "write `{ when = \"…\", say = \"…\" }`";
            reader.error(&span, "this reason has no text", help);
        }
        Some(RawReason { when, say: say? })
    };
    keys.take_tables(name)
        .into_iter()
        .filter_map(parse)
        .collect()
}

fn take_tricky_case(
    keys: &mut TableReader<'_>,
) -> (Option<Spanned<String>>, Option<Spanned<String>>) {
    if !keys.has_table("tricky") {
        return (keys.take_string("tricky"), None);
    }
    keys.take_table("tricky").map_or((None, None), |mut keys| {
        let case = (keys.take_string("when"), keys.take_string("answer"));
        keys.report_unknown_keys();
        case
    })
}
