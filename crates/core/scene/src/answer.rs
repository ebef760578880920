//! Turns the key `guess` into the answers from which readers choose before a story.
//!
//! An answer is about the end of the story (`when`), or about every run of the scene (`always` and
//! `breaks`), which a search decides. If the question is about an idea, its author says which
//! answer is `right`. An answer that says nothing of this is wrong.

use diagnostic::reader::Reader;
use diagnostic::{Diagnostic, Span, suggest};
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::compile_conditions;
use protocol::program::{Claim, ClaimId, Condition, Program};
use table::toml_reader::{Spanned, TableReader};

/// How many answers a reader can choose from.
const ANSWER_COUNTS: std::ops::RangeInclusive<usize> = 2..=4;
/// The maximum number of characters in an answer.
const ANSWER_CHARS_MAX: usize = 60;

/// An answer as written.
#[derive(Clone, Debug)]
pub(crate) struct RawAnswer {
    say: Spanned<String>,
    /// The key that makes it right, and its value, which is empty for `right`.
    right: Option<(RightnessKey, Spanned<String>)>,
}

/// A key that says when an answer is right.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RightnessKey {
    When,
    Always,
    Breaks,
    Right,
}

impl RightnessKey {
    fn name(self) -> &'static str {
        match self {
            RightnessKey::When => "when",
            RightnessKey::Always => "always",
            RightnessKey::Breaks => "breaks",
            RightnessKey::Right => "right",
        }
    }
}

/// An answer that readers can choose.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The answer in Markdown.
    pub say: Spanned<String>,
    /// The condition under which it is right.
    pub right_if: RightIf,
}

/// The condition under which an answer is right.
#[derive(Clone, Debug)]
pub enum RightIf {
    /// The condition holds at the end of the story.
    Holds(Box<Condition>),
    /// No run of the scene breaks the claim.
    Always(ClaimId),
    /// Some run breaks it.
    Breaks(ClaimId),
    /// Its author has declared whether it is.
    Declared(bool),
}

impl Answer {
    /// Returns the claim that a search has to decide for this answer, if any.
    pub fn claim_to_search(&self) -> Option<ClaimId> {
        match self.right_if {
            RightIf::Holds(_) | RightIf::Declared(_) => None,
            RightIf::Always(claim) | RightIf::Breaks(claim) => Some(claim),
        }
    }
}

/// Parses the table of one answer.
pub(crate) fn parse_answer(mut keys: TableReader<'_>) -> Option<RawAnswer> {
    let reader = keys.reader;
    let span = keys.span().clone();
    let say = keys.take_string("say");
    let (declared, _) = keys.take_true_or_strings(RightnessKey::Right.name());

    let mut given = Vec::new();
    for key in [
        RightnessKey::When,
        RightnessKey::Always,
        RightnessKey::Breaks,
    ] {
        if let Some(text) = keys.take_string(key.name()) {
            given.push((key, text));
        }
    }
    if let Some(span) = declared {
        let value = String::new();
        given.push((RightnessKey::Right, Spanned { value, span }));
    }
    keys.report_unknown_keys();

    let Some(say) = say else {
        let help = "write the answer: `{ say = \"The logs differ\", when = \"…\" }`";
        return reader
            .error(&span, "this answer has no text", help)
            .into_none();
    };

    if let [(first, _), (second, again), ..] = &given[..] {
        let message = format!(
            "this answer has both `{}` and `{}`",
            first.name(),
            second.name()
        );
        return reader
            .error(&again.span, message, "remove one of them")
            .into_none();
    }

    let right = given.pop();
    Some(RawAnswer { say, right })
}

/// Resolves the claims and conditions of answers against the protocol. Returns `None` after errors,
/// which go to `reader`.
pub(crate) fn resolve_answers(
    raw: &[RawAnswer],
    program: &Program,
    reader: &Reader,
) -> Option<Vec<Answer>> {
    let mut is_valid = validate_answer_list(raw, reader);

    // New conditions are parsed together after the loop, because the program must know all of them.
    let mut texts: Vec<(&str, Span)> = Vec::new();
    let mut resolved = Vec::new();
    for RawAnswer { right, .. } in raw {
        let right_if = match right {
            None => Some(RightIf::Declared(false)),
            Some((RightnessKey::Right, _)) => Some(RightIf::Declared(true)),
            Some((RightnessKey::When, text)) => match program.find_claim(text.value.trim()) {
                Some(claim) => {
                    let condition = program.claims[claim].condition.clone();
                    Some(RightIf::Holds(Box::new(condition)))
                }
                None => {
                    texts.push((&text.value, text.span.clone()));
                    None
                }
            },
            Some((key, name)) => {
                let claim = resolve_always_or_breaks(*key, name, program, reader);
                is_valid &= claim.is_some();
                claim
            }
        };
        resolved.push(right_if);
    }

    let mut conditions = match compile_conditions(program, &texts) {
        Ok(claims) => claims.into_iter(),
        Err(errors) => return reader.report_all(errors).into_none(),
    };
    if !is_valid {
        return None;
    }

    let mut answers = Vec::new();

    for (raw, right_if) in raw.iter().zip(resolved) {
        let right_if = match right_if {
            Some(right_if) => right_if,
            None => RightIf::Holds(Box::new(conditions.next()?.condition)),
        };
        answers.push(Answer {
            say: raw.say.clone(),
            right_if,
        });
    }

    Some(answers)
}

/// Checks the number and the length of the answers, and that something says which one is right.
/// Returns whether they are valid.
fn validate_answer_list(raw: &[RawAnswer], reader: &Reader) -> bool {
    let mut is_valid = true;
    if !ANSWER_COUNTS.contains(&raw.len())
        && let Some(first) = raw.first()
    {
        let message = format!(
            "a guess must have {} to {} answers",
            ANSWER_COUNTS.start(),
            ANSWER_COUNTS.end()
        );
        reader.report(Diagnostic::error(first.say.span.clone(), message));
        is_valid = false;
    }

    if is_valid
        && let [first, ..] = raw
        && raw.iter().all(|answer| answer.right.is_none())
    {
        let help = "add `right = true` to one of them; or, to have it checked, add `when` (a \
                    condition at the end of the story), or `always` or `breaks` (the name of a \
                    claim about every run)";
        let message = "no answer is marked as right";
        reader.error(&first.say.span, message, help);
        is_valid = false;
    }

    for RawAnswer { say, .. } in raw {
        if say.value.chars().count() > ANSWER_CHARS_MAX {
            let help =
                format!("use at most {ANSWER_CHARS_MAX} characters, and explain it in the story");
            reader.error(&say.span, "this answer is too long for a button", help);
            is_valid = false;
        }
    }

    is_valid
}

/// Returns a phrase for the subject of a claim that no single state or step can break.
fn phrase_for_claim_kind(kind: &ClaimKind) -> &'static str {
    match kind {
        ClaimKind::Eventually => "happens sooner or later",
        ClaimKind::Possible => "can still happen",
        ClaimKind::Goal => "some run reaches",
        _ => "the picture shows",
    }
}

/// Whether a search of all states and steps can find out that a claim is broken.
fn is_safety_claim(claim: &Claim) -> bool {
    claim.is_invariant() || matches!(claim.kind.evaluation_scope(), ClaimScope::Steps)
}

/// Resolves the value of `always` or `breaks` to a claim that a search can decide.
fn resolve_always_or_breaks(
    key: RightnessKey,
    name: &Spanned<String>,
    program: &Program,
    reader: &Reader,
) -> Option<RightIf> {
    let claim = program.find_claim(name.value.trim());
    if let Some(claim) = claim.filter(|claim| is_safety_claim(&program.claims[*claim])) {
        return Some(match key {
            RightnessKey::Always => RightIf::Always(claim),
            _ => RightIf::Breaks(claim),
        });
    }

    if let Some(other) = claim.map(|claim| &program.claims[claim]) {
        let key = key.name();
        let message = format!(
            "`{key}` needs a claim that holds in every state, but `{}` is about what {}",
            name.value,
            phrase_for_claim_kind(&other.kind)
        );
        let help = "write `when = …`, a condition at the end of the story, or name an `invariant`";
        return reader.error(&name.span, message, help).into_none();
    }

    let all = program.claims.iter().filter(|claim| is_safety_claim(claim));
    let remedy = suggest::unknown_name_help(&name.value, all.map(|claim| claim.name.as_str()));
    let message = format!("the protocol has no invariant `{}`", name.value);
    reader.error(&name.span, message, remedy).into_none()
}
