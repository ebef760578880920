//! Parses the table `exercise`. Its values have the right types, but are not yet checked against
//! the protocol.

use diagnostic::Span;
use table::toml_reader::{Spanned, TableReader};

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
    pub tricky: RawTrickyCase,
    pub variants: Option<Spanned<u32>>,
}

/// The key `tricky`: a condition, or a table with a condition and an answer.
#[derive(Clone, Debug, Default)]
pub(crate) struct RawTrickyCase {
    pub when: Option<Spanned<String>>,
    pub answer: Option<Spanned<String>>,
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
        let before = take_actions(&mut keys, "before");
        let after = take_actions(&mut keys, "after");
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
            steps: if keys.has_list("steps") {
                keys.take_integers("steps")
            } else {
                keys.take_integer("steps").into_iter().collect()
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

/// Takes a list of actions. A missing list allows all actions, and so differs from an empty one.
fn take_actions(keys: &mut TableReader<'_>, name: &'static str) -> Option<Vec<Spanned<String>>> {
    let is_present = keys.contains_key(name);
    // Even a missing key is asked for, so that it is suggested for a typo.
    let actions = keys.take_string_or_strings(name);
    is_present.then_some(actions)
}

/// Takes a single text, or a list of texts with conditions.
fn take_reasons(keys: &mut TableReader<'_>, name: &'static str) -> Vec<RawReason> {
    if !keys.has_list(name) {
        let say = keys.take_string(name);
        return Vec::from_iter(say.map(|say| RawReason { when: None, say }));
    }
    let tables = keys.take_tables(name);
    tables.into_iter().filter_map(parse_reason).collect()
}

fn parse_reason(mut keys: TableReader<'_>) -> Option<RawReason> {
    let reader = keys.reader;
    let span = keys.span().clone();
    let when = keys.take_string("when");
    let say = keys.take_string("say");
    keys.report_unknown_keys();

    if say.is_none() {
        let help = "write `{ when = \"…\", say = \"…\" }`";
        reader.error(&span, "this reason has no text", help);
    }
    Some(RawReason { when, say: say? })
}

fn take_tricky_case(keys: &mut TableReader<'_>) -> RawTrickyCase {
    if !keys.has_table("tricky") {
        let when = keys.take_string("tricky");
        return RawTrickyCase { when, answer: None };
    }
    let Some(mut table) = keys.take_table("tricky") else {
        return RawTrickyCase::default();
    };

    let when = table.take_string("when");
    let answer = table.take_string("answer");
    table.report_unknown_keys();
    RawTrickyCase { when, answer }
}
