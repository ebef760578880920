//! Turns the key `guess` into the answers from which readers choose before a story.
//!
//! An answer is about the end of the story (`when`), or about every run of the scene (`always` and
//! `breaks`), which a search decides. If the question is about an idea, its author says which
//! answer is `right`. An answer that says nothing of this is wrong.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::{Diagnostic, Place, suggest};
use crate::protocol::claim::{ClaimKind, DecidedBy};
use crate::protocol::conditions;
use crate::protocol::program::{Claim, ClaimId, Condition, Program};
use crate::table::keyed::{Keys, Placed};

/// How many answers a reader can choose from.
const ANSWERS: std::ops::RangeInclusive<usize> = 2..=4;
/// The maximum number of characters in an answer.
const ANSWER_MAX: usize = 60;

/// An answer as written.
#[derive(Clone, Debug)]
pub struct WrittenAnswer {
    say: Placed<String>,
    /// The key that makes it right (`when`, `always`, `breaks` or `right`) and its value, which is
    /// empty for `right`.
    right: Option<(&'static str, Placed<String>)>,
}

/// An answer that readers can choose.
#[derive(Clone, Debug)]
pub struct Answer {
    /// The answer in Markdown.
    pub say: Placed<String>,
    /// The same as sanitized HTML.
    pub html: String,
    /// The condition under which it is right.
    pub right_if: RightIf,
    /// Whether it is right. `None` until a search has decided it.
    pub is_right: Option<bool>,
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
    Said(bool),
}

impl Answer {
    /// Returns the claim that a search has to decide for this answer, if any.
    pub fn asks_search(&self) -> Option<ClaimId> {
        match self.right_if {
            RightIf::Holds(_) | RightIf::Said(_) => None,
            RightIf::Always(claim) | RightIf::Breaks(claim) => Some(claim),
        }
    }
}

/// Parses the table of one answer.
pub(super) fn written(mut keys: Keys<'_>) -> Option<WrittenAnswer> {
    let reader = keys.reader;
    let place = keys.place().clone();
    let say = keys.string("say");
    let (said, _) = keys.true_or_strings("right");
    let said = said.map(|place| {
        let value = String::new();
        ("right", Placed { value, place })
    });
    let right = ["when", "always", "breaks"].map(|key| Some((key, keys.string(key)?)));
    keys.finish();

    let Some(say) = say else {
        let help = "write the answer: `{ say = \"The logs differ\", when = \"…\" }`";
        return reader
            .mistake(&place, "this answer has no text", help)
            .none();
    };

    let mut right = right.into_iter().chain([said]).flatten();
    let first = right.next();
    if let (Some((first, _)), Some((key, again))) = (&first, right.next()) {
        let message = format!("this answer has both `{first}` and `{key}`");
        return reader
            .mistake(&again.place, message, "remove one of them")
            .none();
    }

    Some(WrittenAnswer { say, right: first })
}

/// Resolves the claims and conditions of answers against the protocol. Returns `None` after errors,
/// which go to `reader`.
pub(super) fn read(
    written: &[WrittenAnswer],
    program: &Program,
    reader: &Reader,
) -> Option<Vec<Answer>> {
    let mut is_right = true;
    if !ANSWERS.contains(&written.len())
        && let Some(first) = written.first()
    {
        let message = format!(
            "a guess has {} to {} answers",
            ANSWERS.start(),
            ANSWERS.end()
        );
        reader.report(Diagnostic::mistake(first.say.place.clone(), message));
        is_right = false;
    }

    if is_right
        && let [first, ..] = written
        && written.iter().all(|it| it.right.is_none())
    {
        let help = "add `right = true` to one of them, or better `when`, a condition at the end of \
                    the story, or `always` or `breaks`, the name of a claim about every run";
        let message = "nothing says which of these answers is right";
        reader.mistake(&first.say.place, message, help);
        is_right = false;
    }

    for WrittenAnswer { say, .. } in written {
        if say.value.chars().count() > ANSWER_MAX {
            let help = format!("use at most {ANSWER_MAX} characters, and explain it in the story");
            reader.mistake(&say.place, "this answer is too long for a button", help);
            is_right = false;
        }
    }

    // New conditions are parsed together after the loop, because the program must know all of them.
    let mut texts: Vec<(&str, Place)> = Vec::new();
    let mut known = Vec::new();
    for WrittenAnswer { right, .. } in written {
        let Some((key, text)) = right.as_ref().filter(|(key, _)| *key != "right") else {
            known.push(Some(RightIf::Said(right.is_some())));
            continue;
        };
        if *key != "when" {
            let claim = claim_of(key, text, program, reader);
            is_right &= claim.is_some();
            known.push(claim);
        } else if let Some(claim) = program.claim(text.value.trim()) {
            let condition = program.claims[claim].condition.clone();
            known.push(Some(RightIf::Holds(Box::new(condition))));
        } else {
            texts.push((&text.value, text.place.clone()));
            known.push(None);
        }
    }

    let mut conditions = conditions(program, &texts)
        .map_err(|mistakes| reader.report_all(mistakes))
        .ok()
        .filter(|_| is_right)?
        .into_iter();

    let mut answers = Vec::new();

    for (written, right_if) in written.iter().zip(known) {
        let right_if = match right_if {
            Some(right_if) => right_if,
            None => RightIf::Holds(Box::new(conditions.next()?.condition)),
        };
        answers.push(Answer {
            say: written.say.clone(),
            html: String::new(),
            right_if,
            is_right: None,
        });
    }

    Some(answers)
}

/// Returns a phrase for the subject of a claim that no single state or step can break.
fn about(kind: &ClaimKind) -> &'static str {
    match kind {
        ClaimKind::Eventually => "happens sooner or later",
        ClaimKind::Possible => "can still happen",
        ClaimKind::Goal => "some run reaches",
        _ => "the picture shows",
    }
}

/// Whether a search of all states and steps can find out that a claim is broken.
fn can_break(claim: &Claim) -> bool {
    claim.is_invariant() || matches!(claim.kind.decided_by(), DecidedBy::Steps)
}

/// Resolves the value of `always` or `breaks` to a claim that a search can decide.
fn claim_of(
    key: &str,
    name: &Placed<String>,
    program: &Program,
    reader: &Reader,
) -> Option<RightIf> {
    let claim = program.claim(name.value.trim());
    if let Some(claim) = claim.filter(|claim| can_break(&program.claims[*claim])) {
        return Some(match key {
            "always" => RightIf::Always(claim),
            _ => RightIf::Breaks(claim),
        });
    }

    if let Some(other) = claim.map(|claim| &program.claims[claim]) {
        let message = format!(
            "`{key}` is for what holds in every state, but `{}` is about what {}",
            name.value,
            about(&other.kind)
        );
        let help = "write `when = …`, a condition at the end of the story, or name an `invariant`";
        return reader.mistake(&name.place, message, help).none();
    }

    let all = program.claims.iter().filter(|claim| can_break(claim));
    let remedy = suggest::remedy(&name.value, all.map(|claim| claim.name.as_str()));
    let message = format!("the protocol has no invariant `{}`", name.value);
    reader.mistake(&name.place, message, remedy).none()
}
