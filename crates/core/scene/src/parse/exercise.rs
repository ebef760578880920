//! Checks the table `exercise` against the scene and its protocol, and turns it into an
//! [`Exercise`] without variants.

use crate::exercise::formula::{Compiler, Formula};
use crate::exercise::name_of_action;
use crate::exercise::{Exercise, MessageFate, Problem, Question, Reason, TrickyCase};
use crate::parse::playing_picture::PlayingPicture;
use crate::play::Play;
use crate::schema::SceneKey;
use crate::schema::exercise_keys::{RawExercise, RawReason};
use diagnostic::reader::Reader;
use diagnostic::{Span, suggest};
use protocol::ablation;
use protocol::program::{Expr, Guard, Program, RegisterId, RoleId};
use protocol::value::Value;
use std::ops::RangeInclusive;
use std::sync::Arc;
use table::toml_reader::Spanned;

/// The number of variants if the author asks for none, and the numbers that they can ask for.
const VARIANTS_DEFAULT: u32 = 12;
const VARIANT_COUNTS: RangeInclusive<u32> = 2..=24;
/// The maximum number of random steps that lead to a state.
const STEPS_MAX: u32 = 100;

/// Reports the keys that do not go with an exercise.
pub(super) fn report_conflicting_keys(filled_keys: &[Spanned<String>], reader: &Reader) {
    for filled in filled_keys {
        let Some(key) = SceneKey::from_name(&filled.value) else {
            continue;
        };
        let is_control = matches!(key, SceneKey::Buttons | SceneKey::Values | SceneKey::Code);
        if key != SceneKey::Exercise && (!key.is_setup() || is_control) {
            let message = format!("an exercise cannot have `{}`", filled.value);
            let help = "remove it, or move the exercise to its own scene";
            reader.error(&filled.span, message, help);
        }
    }
}

/// Resolves an exercise. Returns `None` after errors, which go to `reader`.
pub(super) fn resolve_exercise(
    raw: &RawExercise,
    scene: PlayingPicture<'_>,
    reader: &Reader,
) -> Option<Exercise> {
    let play = scene.play;
    if play.drive().has_manual_delivery() {
        let message = "readers cannot deliver messages in an exercise";
        return reader
            .error(&raw.span, message, "remove `drive`")
            .into_none();
    }

    let plain = Compiler {
        program: play.program(),
        members: None,
        reader,
    };
    // An error in `for` would be repeated by every formula that uses it.
    let members = optional(&raw.members, |text| plain.compile_members(text))?;
    let per_member = Compiler {
        members: raw.members.as_ref().map(|text| text.value.as_str()),
        ..plain
    };

    // Everything is resolved before anything fails, so that all errors are reported.
    let ask = match &raw.ask {
        Some(ask) => plain.compile_template(ask),
        None => {
            let help = "add `ask = \"Which servers can win the election?\"`";
            let error = reader.error(&raw.span, "this exercise has no question", help);
            error.into_none()
        }
    };
    let label = optional(&raw.label, |text| per_member.compile_template(text));
    let why = resolve_reasons(&raw.why, per_member);
    let because = resolve_reasons(&raw.because, per_member);
    let question = resolve_question(raw, scene, per_member);
    let given = optional(&raw.given, |text| plain.compile_condition(text));
    let tricky = resolve_tricky_case(raw, per_member);
    let steps = resolve_steps(raw, reader);
    let messages = resolve_messages(raw, reader);
    let n_variants = resolve_variant_count(raw, reader);
    let actions = |names: &Vec<_>| resolve_actions(names, play.program(), reader);
    let before = optional(&raw.before, actions);
    let after = optional(&raw.after, actions);
    let setup_program = resolve_changed_program(&raw.change, play, reader);

    let problem = Problem {
        question: question?,
        members,
        steps: steps?,
        before: before?,
        messages: messages?,
        given: given?,
        tricky: tricky?,
        n_variants: n_variants?,
        // An author who asks for a number, or for a share of tricky cases, relies on it.
        n_variants_min: match (&raw.variants, &raw.tricky.when) {
            (None, None) => *VARIANT_COUNTS.start() as usize,
            _ => n_variants?,
        },
        setup_program: setup_program?,
        search_program: Arc::new(program_to_search(play.program(), after?.as_deref())),
    };
    Some(Exercise {
        span: raw.span.clone(),
        problem,
        ask: ask?,
        label: label?,
        why: why?,
        because: because?,
    })
}

/// Resolves a key that may be missing. The outer `None` stands for an error.
#[allow(clippy::option_option, reason = "`?` takes off the outer one")]
fn optional<R, T>(raw: &Option<R>, resolve: impl FnOnce(&R) -> Option<T>) -> Option<Option<T>> {
    match raw {
        Some(value) => resolve(value).map(Some),
        None => Some(None),
    }
}

fn resolve_question(
    raw: &RawExercise,
    scene: PlayingPicture<'_>,
    compiler: Compiler<'_>,
) -> Option<Question> {
    let reader = compiler.reader;
    if let (Some(once), None) = (&raw.once, &raw.value) {
        let help = "add `value`, or remove `once`";
        reader.error(&once.span, "`once` needs a `value`", help);
    }
    if let (Some(change), []) = (raw.change.first(), &raw.occur[..]) {
        let help = "add `occur`, or use `without`";
        reader.error(&change.span, "`change` needs `occur`", help);
    }

    match (&raw.can, &raw.value, &raw.occur[..]) {
        (Some(can), None, []) => Some(Question::Can(compiler.compile_condition(can)?)),
        (None, Some(value), []) => {
            let once = optional(&raw.once, |text| compiler.compile_condition(text));
            let span = &value.span;
            let value = compiler.compile_value(&value.value, value)?;
            if raw.once.is_none() && is_shown_collection(&value, scene) {
                let message = "the picture shows this list or set, which gives away the answer";
                let help =
                    "hide it by leaving it out of `show`, or ask about a later moment with `once`";
                return reader.error(span, message, help).into_none();
            }
            Some(Question::Value { value, once: once? })
        }
        (None, None, [first, ..]) => {
            check_keys_fit_occur(raw, scene, &first.span, reader)?;
            resolve_compared_registers(&raw.occur, scene, reader).map(Question::Occur)
        }
        _ => {
            let message = "an exercise needs exactly one of `can`, `value` and `occur`";
            let help = "`can` asks what can still happen, `value` what a value is, and `occur` \
                        whether a state is possible at all";
            reader.error(&raw.span, message, help).into_none()
        }
    }
}

/// Reports the first key that conflicts with `occur`, and then returns `None`.
fn check_keys_fit_occur(
    raw: &RawExercise,
    scene: PlayingPicture<'_>,
    span: &Span,
    reader: &Reader,
) -> Option<()> {
    if raw.members.is_some() {
        let message = "`occur` asks about the whole state";
        return reader.error(span, message, "remove `for`").into_none();
    }
    if raw.after.is_some() {
        let message = "`occur` asks about all runs of the protocol";
        return reader.error(span, message, "remove `after`").into_none();
    }
    if scene.depiction.shows_history() {
        let message = "`occur` compares states, but this picture shows a run";
        let help = "remove the timelines or the diagram, or use `can` instead";
        return reader.error(span, message, help).into_none();
    }
    Some(())
}

/// Whether a value is a register that the picture draws as cells or dots, which cannot be blank.
fn is_shown_collection(Formula(value): &Formula, scene: PlayingPicture<'_>) -> bool {
    let play = scene.play;
    let Expr::RegisterOf(_, role, register) = &value.body else {
        return false;
    };
    let is_collection = play.cluster().actors_of_role(*role).any(|actor| {
        let value = &play.opening().world().actors[actor].registers[*register];
        matches!(value, Value::List(_) | Value::Set(_))
    });
    if !is_collection || scene.depiction.sequence_diagram().is_some() {
        return false;
    }

    let role = &play.program().roles[*role];
    let shown = scene
        .depiction
        .shown_register_names(scene.cast, scene.appearance);
    shown.contains(&(&role.name, &role.registers[*register].name))
}

/// Returns the registers with these names, and those that the picture shows.
fn resolve_compared_registers(
    names: &[Spanned<String>],
    scene: PlayingPicture<'_>,
    reader: &Reader,
) -> Option<Vec<(RoleId, RegisterId)>> {
    let program = scene.play.program();
    let registers = program.roles.iter().flat_map(|role| &role.registers);
    let known: Vec<&str> = registers.map(|register| register.name.as_str()).collect();
    let mut is_valid = true;
    for name in names {
        if known.contains(&name.value.as_str()) {
            continue;
        }
        let message = format!("no role has a register `{}`", name.value);
        let help = suggest::unknown_name_help(&name.value, known.iter().copied());
        reader.error(&name.span, message, help);
        is_valid = false;
    }

    let shown = scene
        .depiction
        .shown_register_names(scene.cast, scene.appearance);
    let mut compared = Vec::new();
    for role_id in program.role_ids() {
        let role = &program.roles[role_id];
        for (id, register) in (0..).map(RegisterId).zip(&role.registers) {
            let is_shown = shown.contains(&(role.name.as_str(), register.name.as_str()));
            if is_shown || names.iter().any(|name| name.value == register.name) {
                compared.push((role_id, id));
            }
        }
    }
    is_valid.then_some(compared)
}

fn resolve_reasons(raw: &[RawReason], compiler: Compiler<'_>) -> Option<Vec<Reason>> {
    // All are compiled before any fails, so that all errors are reported.
    let mut reasons = Vec::new();
    for reason in raw {
        let say = compiler.compile_template(&reason.say);
        let when = optional(&reason.when, |text| compiler.compile_condition(text));
        if let (Some(when), Some(say)) = (when, say) {
            reasons.push(Reason { when, say });
        }
    }
    (reasons.len() == raw.len()).then_some(reasons)
}

#[allow(clippy::option_option, reason = "`?` takes off the outer one")]
fn resolve_tricky_case(raw: &RawExercise, compiler: Compiler<'_>) -> Option<Option<TrickyCase>> {
    let answer = optional(&raw.tricky.answer, |answer| {
        resolve_tricky_answer(answer, raw, compiler.reader)
    });
    let when = optional(&raw.tricky.when, |text| compiler.compile_condition(text))?;
    let answer = answer?;
    Some(when.map(|when| TrickyCase { when, answer }))
}

/// Returns whether the answer in the tricky case is "yes".
fn resolve_tricky_answer(
    answer: &Spanned<String>,
    raw: &RawExercise,
    reader: &Reader,
) -> Option<bool> {
    let fail = |message: &str, help: &str| reader.error(&answer.span, message, help).into_none();
    if raw.value.is_some() {
        let message = "an exercise with `value` has no yes or no answer";
        return fail(message, "remove `answer`");
    }
    if raw.tricky.when.is_none() {
        return fail("this case has no condition", "add `when`");
    }
    match answer.value.as_str() {
        "yes" => Some(true),
        "no" => Some(false),
        _ => fail("invalid `answer`", "write \"yes\" or \"no\""),
    }
}

fn resolve_steps(raw: &RawExercise, reader: &Reader) -> Option<[u32; 2]> {
    let (Some(least), Some(most)) = (raw.steps.first(), raw.steps.last()) else {
        return Some([0, 0]);
    };
    if raw.steps.len() > 2 || least.value > most.value || most.value > STEPS_MAX {
        let help = format!("write a number up to {STEPS_MAX}, or a range like `[6, 12]`");
        let error = reader.error(&most.span, "invalid number of steps", help);
        return error.into_none();
    }
    Some([least.value, most.value])
}

fn resolve_messages(raw: &RawExercise, reader: &Reader) -> Option<MessageFate> {
    // Messages are not compared, so a question about a state must not show any.
    let default = if raw.occur.is_empty() {
        MessageFate::Kept
    } else {
        MessageFate::Lost
    };
    let Some(fate) = &raw.messages else {
        return Some(default);
    };
    match fate.value.as_str() {
        "kept" => Some(default),
        "delivered" => Some(MessageFate::Delivered),
        "lost" => Some(MessageFate::Lost),
        other => {
            let help = suggest::unknown_name_help(other, ["kept", "delivered", "lost"]);
            let message = format!("`{other}` is not a valid value for `messages`");
            reader.error(&fate.span, message, help).into_none()
        }
    }
}

fn resolve_variant_count(raw: &RawExercise, reader: &Reader) -> Option<usize> {
    match &raw.variants {
        Some(count) if !VARIANT_COUNTS.contains(&count.value) => {
            let (least, most) = VARIANT_COUNTS.into_inner();
            let message = format!("an exercise must have {least} to {most} variants");
            let help =
                "choose a number in this range; exam sheets generate more variants as needed";
            reader.error(&count.span, message, help).into_none()
        }
        Some(count) => Some(count.value as usize),
        None => Some(VARIANTS_DEFAULT as usize),
    }
}

fn resolve_actions(
    names: &[Spanned<String>],
    program: &Program,
    reader: &Reader,
) -> Option<Vec<String>> {
    let known = || program.rules().filter_map(name_of_action);
    let mut is_valid = true;
    for name in names {
        if known().any(|action| action == name.value) {
            continue;
        }
        let message = format!("the protocol has no action `{}`", name.value);
        let help = suggest::unknown_name_help(&name.value, known());
        reader.error(&name.span, message, help);
        is_valid = false;
    }
    is_valid.then(|| names.iter().map(|name| name.value.clone()).collect())
}

/// Returns the scene's protocol with the lines of these labels switched.
fn resolve_changed_program(
    labels: &[Spanned<String>],
    play: &Play,
    reader: &Reader,
) -> Option<Arc<Program>> {
    if labels.is_empty() {
        return Some(play.program().clone());
    }
    let program = play.switches().full();
    let mut is_valid = true;
    for label in labels {
        if program.find_label(&label.value).is_some() {
            continue;
        }
        let message = format!("no line has the label `@{}`", label.value);
        let known = program.labels.iter().map(String::as_str);
        let help = suggest::unknown_name_help(&label.value, known);
        reader.error(&label.span, message, help);
        is_valid = false;
    }

    let is_changed = |label: &String| labels.iter().any(|changed| changed.value == *label);
    let omitted = program
        .labels
        .iter()
        .filter(|label| play.switches().omits(label) != is_changed(label))
        .filter_map(|label| program.find_label(label));
    let omitted: Vec<_> = omitted.collect();
    is_valid.then(|| Arc::new(ablation::without_labelled_lines(program, &omitted)))
}

/// Returns the protocol without its claims, and with only these actions, if there is a list.
fn program_to_search(program: &Program, actions: Option<&[String]>) -> Program {
    let mut program = program.clone();
    program.claims.clear();
    program.outcome = None;
    for role in &mut program.roles {
        for register in &mut role.registers {
            register.never_decreases = false;
        }
        for rule in &mut role.rules {
            if let Some(actions) = actions
                && let Some(name) = name_of_action(rule)
                && !actions.iter().any(|allowed| allowed == name)
            {
                // Rules keep their indices, because runs refer to them.
                rule.guards = vec![Guard {
                    condition: Expr::Value(Value::Truth(false)),
                    label: None,
                    range: rule.range.clone(),
                }];
            }
        }
    }
    program
}
