//! Checks the table `exercise` against the scene and its protocol, and turns it into an
//! [`Exercise`] without variants.

use crate::diagnostic::reader::Reader;
use crate::diagnostic::suggest;
use crate::protocol::ablation;
use crate::protocol::program::{Expr, Guard, Program, RegisterId, Role, RoleId, Rule};
use crate::protocol::value::{ActorId, Value};
use crate::scene::ParsedScene;
use crate::scene::exercise::formula::{Compiler, Formula};
use crate::scene::exercise::keys::{RawExercise, RawReason};
use crate::scene::exercise::{Exercise, MessageFate, Problem, Question, Reason, TrickyCase};
use crate::scene::play::Play;
use crate::scene::schema::{Purpose, SceneKey};
use crate::table::toml_reader::Spanned;
use std::ops::RangeInclusive;
use std::sync::Arc;

const VARIANTS_DEFAULT: u32 = 12;
const VARIANT_COUNTS: RangeInclusive<u32> = 2..=24;
const STEPS_MAX: u32 = 100;

/// Reports the keys that do not go with an exercise.
pub(crate) fn report_conflicting_keys(filled_keys: &[Spanned<String>], reader: &Reader) {
    for filled in filled_keys {
        let key = SceneKey::from_name(&filled.value).filter(|key| *key != SceneKey::Exercise);
        let is_control = |key| matches!(key, SceneKey::Buttons | SceneKey::Values | SceneKey::Code);
        if key.is_some_and(|key| key.spec().purpose != Purpose::Setup || is_control(key)) {
            let message = format!("an exercise cannot have `{}`", filled.value);
            let help = "remove it, or move the exercise to its own scene";
            reader.error(&filled.span, message, help);
        }
    }
}

/// Resolves an exercise. Returns `None` after errors, which go to `reader`.
pub(crate) fn resolve_exercise(
    raw: &RawExercise,
    scene: &ParsedScene,
    reader: &Reader,
) -> Option<Exercise> {
    let play = scene.play.as_ref()?;
    if play.drive.has_manual_delivery() {
        let message = "readers cannot deliver messages in an exercise";
        return reader
            .error(&raw.span, message, "remove `drive`")
            .into_none();
    }
    let plain = Compiler {
        program: &play.program,
        members: None,
        reader,
    };
    // An error in `for` would be repeated by every formula that uses it.
    let members = optional(&raw.members, |it| plain.compile_members(it))?;
    let each = Compiler {
        members: raw.members.as_ref().map(|it| it.value.as_str()),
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
    let label = optional(&raw.label, |it| each.compile_template(it));
    let [why, because] = [&raw.why, &raw.because].map(|it| resolve_reasons(it, each));
    let question = resolve_question(raw, scene, each);
    let given = optional(&raw.given, |it| plain.compile_condition(it));
    let tricky = resolve_tricky_case(raw, each);
    let (steps, messages) = (resolve_steps(raw, reader), resolve_messages(raw, reader));
    let n_variants = resolve_variant_count(raw, reader);
    let [before, after] = [&raw.before, &raw.after]
        .map(|names| optional(names, |it| resolve_actions(it, &play.program, reader)));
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
        n_variants_min: match (&raw.variants, &raw.tricky.0) {
            (None, None) => *VARIANT_COUNTS.start() as usize,
            _ => n_variants?,
        },
        setup_program: setup_program?,
        search_program: Arc::new(program_to_search(&play.program, after?.as_deref())),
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
    raw.as_ref().map_or(Some(None), |it| resolve(it).map(Some))
}

fn resolve_question(
    raw: &RawExercise,
    scene: &ParsedScene,
    compiler: Compiler<'_>,
) -> Option<Question> {
    let reader = compiler.reader;
    if let (Some(once), None) = (&raw.once, &raw.value) {
        reader.error(
            &once.span,
            "`once` needs a `value`",
            "add `value`, or remove `once`",
        );
    }
    if let (Some(change), []) = (raw.change.first(), &raw.occur[..]) {
        reader.error(
            &change.span,
            "`change` needs `occur`",
            "add `occur`, or use `without`",
        );
    }

    match (&raw.can, &raw.value, &raw.occur[..]) {
        (Some(can), None, []) => Some(Question::Can(compiler.compile_condition(can)?)),
        (None, Some(value), []) => {
            let once = optional(&raw.once, |it| compiler.compile_condition(it));
            let (span, value) = (&value.span, compiler.compile_value(&value.value, value)?);
            if raw.once.is_none() && is_shown_collection(&value, scene) {
                let message = "the picture shows this list or set, which gives away the answer";
                let help =
                    "hide it by leaving it out of `show`, or ask about a later moment with `once`";
                return reader.error(span, message, help).into_none();
            }
            Some(Question::Value { value, once: once? })
        }
        (None, None, [first, ..]) => {
            let (message, help) = if raw.members.is_some() {
                ("`occur` asks about the whole state", "remove `for`")
            } else if raw.after.is_some() {
                (
                    "`occur` asks about all runs of the protocol",
                    "remove `after`",
                )
            } else if scene.shows_history() {
                let help = "remove the timelines or the diagram, or use `can` instead";
                (
                    "`occur` compares states, but this picture shows a run",
                    help,
                )
            } else {
                return resolve_compared_registers(&raw.occur, scene, reader).map(Question::Occur);
            };
            reader.error(&first.span, message, help).into_none()
        }
        _ => {
            let message = "an exercise needs exactly one of `can`, `value` and `occur`";
            let help = "`can` asks what can still happen, `value` what a value is, and `occur` \
                        whether a state is possible at all";
            reader.error(&raw.span, message, help).into_none()
        }
    }
}

/// Whether a value is a register that the picture draws as cells or dots, which cannot be blank.
fn is_shown_collection(value: &Formula, scene: &ParsedScene) -> bool {
    let (Expr::RegisterOf(_, role, register), Some(play)) = (&value.0.body, &scene.play) else {
        return false;
    };
    let Role {
        name, registers, ..
    } = &play.program.roles[*role];
    let is_collection = |actor: ActorId| {
        let value = &play.opening.actors[actor].registers[*register];
        matches!(value, Value::List(_) | Value::Set(_))
    };
    scene.sequence_diagram.is_none()
        && play.cluster.actors_of_role(*role).any(is_collection)
        && (scene.shown_register_names()).contains(&(name, &registers[*register].name))
}

/// Returns the registers with these names, and those that the picture shows.
fn resolve_compared_registers(
    names: &[Spanned<String>],
    scene: &ParsedScene,
    reader: &Reader,
) -> Option<Vec<(RoleId, RegisterId)>> {
    let program = &scene.play.as_ref()?.program;
    let known = || {
        let registers = program.roles.iter().flat_map(|role| &role.registers);
        registers.map(|it| it.name.as_str())
    };
    let mut is_valid = true;
    for name in names.iter().filter(|it| known().all(|k| k != it.value)) {
        let message = format!("no role has a register `{}`", name.value);
        let help = suggest::unknown_name_help(&name.value, known());
        reader.error(&name.span, message, help);
        is_valid = false;
    }

    let shown = scene.shown_register_names();
    let mut compared = Vec::new();
    for role_id in program.role_ids() {
        let role = &program.roles[role_id];
        for (id, register) in (0..).map(RegisterId).zip(&role.registers) {
            let is_shown = shown.contains(&(role.name.as_str(), register.name.as_str()));
            if is_shown || names.iter().any(|it| it.value == register.name) {
                compared.push((role_id, id));
            }
        }
    }
    is_valid.then_some(compared)
}

fn resolve_reasons(raw: &[RawReason], compiler: Compiler<'_>) -> Option<Vec<Reason>> {
    let resolve = |RawReason { when, say }: &RawReason| {
        let say = compiler.compile_template(say);
        let when = optional(when, |it| compiler.compile_condition(it))?;
        Some(Reason { when, say: say? })
    };
    let reasons: Vec<Option<Reason>> = raw.iter().map(resolve).collect();
    reasons.into_iter().collect()
}

#[allow(clippy::option_option, reason = "`?` takes off the outer one")]
fn resolve_tricky_case(raw: &RawExercise, compiler: Compiler<'_>) -> Option<Option<TrickyCase>> {
    let (when, answer) = &raw.tricky;
    let answer = optional(answer, |answer| {
        let (message, help) = match answer.value.as_str() {
            _ if raw.value.is_some() => (
                "an exercise with `value` has no yes or no answer",
                "remove `answer`",
            ),
            _ if when.is_none() => ("this case has no condition", "add `when`"),
            word @ ("yes" | "no") => return Some(word == "yes"),
            _ => ("invalid `answer`", "write \"yes\" or \"no\""),
        };
        let error = compiler.reader.error(&answer.span, message, help);
        error.into_none()
    });
    let when = optional(when, |it| compiler.compile_condition(it))?;
    let answer = answer?;
    Some(when.map(|when| TrickyCase { when, answer }))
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
    let default = match raw.occur.is_empty() {
        true => MessageFate::Kept,
        false => MessageFate::Lost,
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
        count => Some(count.as_ref().map_or(VARIANTS_DEFAULT, |it| it.value) as usize),
    }
}

/// Returns the name of an action, unless it only chooses an initial value.
pub fn name_of_action(rule: &Rule) -> Option<&str> {
    (rule.action_name()).filter(|_| rule.register_chosen_at_start().is_none())
}

fn resolve_actions(
    names: &[Spanned<String>],
    program: &Program,
    reader: &Reader,
) -> Option<Vec<String>> {
    let known = || program.rules().filter_map(name_of_action);
    let mut is_valid = true;
    for name in names.iter().filter(|it| known().all(|k| k != it.value)) {
        let message = format!("the protocol has no action `{}`", name.value);
        let help = suggest::unknown_name_help(&name.value, known());
        reader.error(&name.span, message, help);
        is_valid = false;
    }
    is_valid.then(|| names.iter().map(|it| it.value.clone()).collect())
}

/// Returns the scene's protocol with the lines of these labels switched.
fn resolve_changed_program(
    labels: &[Spanned<String>],
    play: &Play,
    reader: &Reader,
) -> Option<Arc<Program>> {
    if labels.is_empty() {
        return Some(play.program.clone());
    }
    let program = &play.full_program;
    let mut is_valid = true;
    for label in (labels.iter()).filter(|it| program.find_label(&it.value).is_none()) {
        let message = format!("no line has the label `@{}`", label.value);
        let known = program.labels.iter().map(String::as_str);
        let help = suggest::unknown_name_help(&label.value, known);
        reader.error(&label.span, message, help);
        is_valid = false;
    }

    let is_changed = |label: &String| labels.iter().any(|it| it.value == *label);
    let omitted = (program.labels.iter())
        .filter(|label| play.omits_labelled_lines(label) != is_changed(label))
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
            let name = name_of_action(rule).zip(actions);
            if name.is_some_and(|(name, actions)| actions.iter().all(|it| it != name)) {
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
