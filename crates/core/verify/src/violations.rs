//! Turns violations into errors that list the run leading to them, and inconclusive searches into
//! warnings.

use crate::outside::client_crash_hint;
use crate::session::default_resource_limits;
use checker::finding::{Counterexample, Lasso, Violation};
use checker::growth::{Grows, Unbounded};
use checker::read_sets;
use checker::result::{SearchResult, describe_violated_claim};
use checker::spec::{SearchMethod, SearchSpec};
use diagnostic::{Diagnostic, Span, with_article};
use protocol::ablation::retain_claims;
use protocol::claim::{ClaimKind, ClaimScope};
use protocol::program::{
    Claim, ClaimId, Expr, Instruction, Program, RegisterId, Role, Search, Trigger,
};
use protocol::value::{ActorId, Value};
use protocol::{format, visit};
use scene::play::verdict;
use simulation::fault::Fault;
use simulation::moves::{Move, replay_moves};
use simulation::settle::Drive;
use simulation::timeline::Event;
use simulation::world::{Envelope, Rules, Step, StepOutcome, World, is_queued_on_arrival};
use std::ops::ControlFlow;

/// The maximum number of steps of a run that an error lists.
const SENTENCES_MAX: usize = 60;
/// The state limit for checking that a suggested weaker claim holds.
const SUGGESTION_STATES_MAX: usize = 100_000;

/// A counterexample as text for an error message.
struct RunDescription {
    /// The line that introduces the list of steps.
    heading: String,
    sentences: Vec<String>,
    /// The world at its end.
    end: World,
    /// The actors that crash or are isolated in it.
    crashed: Vec<ActorId>,
}

/// Returns the error for a counterexample. `search_span` points to the search or scene that found
/// it, and `is_shortest` says whether no shorter one exists.
pub(crate) fn counterexample_error(
    spec: &SearchSpec<'_>,
    counterexample: &Counterexample,
    search_span: &Span,
    is_shortest: bool,
) -> Diagnostic {
    let Counterexample {
        violation,
        moves,
        events,
        lasso,
    } = counterexample;
    // Only timed runs have events.
    let run = if events.is_empty() {
        describe_untimed_run(spec, moves, is_shortest)
    } else {
        describe_timed_run(spec, events)
    };

    let mut error = match (violation, lasso) {
        (Violation::Claim(claim), Some(lasso)) => {
            let mut error = liveness_error(spec.rules, *claim, lasso, search_span, &run);
            // A loop that starts at the end is empty: the run just stops, and nothing is put off.
            if lasso.loop_start < moves.len() {
                let help = error.help.get_or_insert_default();
                help.text.push_str(&suggest_liveness_fix(spec, *claim));
            }
            error
        }
        _ => error_for_non_liveness_violation(spec.rules, violation, search_span, &run),
    };

    if has_delayed_action(spec.rules.program) && !moves.is_empty() {
        let help = error.help.get_or_insert_default();
        help.text.push_str(
            "\nThis search ignores `after` delays, so an action can happen at any time; `search \
             10000 runs of …` respects them",
        );
    }
    error
}

/// Describes a run that consists of the checker's moves.
fn describe_untimed_run(
    spec: &SearchSpec<'_>,
    moves: &[Move],
    is_shortest: bool,
) -> RunDescription {
    let (sentences, end) = narrate_moves(spec.rules, &spec.start, moves, spec.drive);
    let count = moves.len();
    let steps = if count == 1 { "step" } else { "steps" };
    let heading = if moves.is_empty() {
        "in the initial state, before anything happens".to_string()
    } else if is_shortest {
        format!("the shortest run that breaks it has {count} {steps}:")
    } else {
        format!(
            "this run breaks it in {count} {steps}; all of them are needed, but there may be a \
             shorter run:"
        )
    };

    let crashed = moves.iter().filter_map(|next_move| match next_move {
        Move::Crash(actor) | Move::CrashAndRestart(actor) => Some(*actor),
        _ => None,
    });
    RunDescription {
        heading,
        sentences,
        end,
        crashed: crashed.collect(),
    }
}

/// Describes a timed run, with the time of each event.
fn describe_timed_run(spec: &SearchSpec<'_>, events: &[Event]) -> RunDescription {
    let rules = spec.rules;
    let mut end = spec.start.clone();
    let mut sentences = Vec::new();

    for Event {
        time_ms: at,
        step,
        outcome,
    } in events
    {
        let sentence = if outcome.sentence.is_empty() {
            default_event_sentence(rules, *step, outcome)
        } else {
            outcome.sentence.clone()
        };
        sentences.push(format!("{at} ms: {sentence}"));
        end.apply(rules, *step).expect("it was taken before");
    }

    let crashed = events.iter().filter_map(|event| match event.step {
        Step::ActorFault(Fault::Kill, actor) | Step::ActorFault(Fault::Isolate, actor) => {
            Some(actor)
        }
        _ => None,
    });
    RunDescription {
        heading: "this run breaks it; there may be a shorter one:".to_string(),
        sentences,
        end,
        crashed: crashed.collect(),
    }
}

/// Describes an event for which no rule has a sentence.
fn default_event_sentence(rules: Rules<'_>, step: Step, outcome: &StepOutcome) -> String {
    let who = |actor| actor_name(rules, actor);
    match step {
        Step::ActorFault(Fault::Kill, actor) => format!("{} crashes.", who(actor)),
        Step::ActorFault(Fault::Restart, actor) => format!("{} comes back.", who(actor)),
        Step::ActorFault(Fault::Isolate, actor) => format!("{} is isolated.", who(actor)),
        Step::ActorFault(Fault::Heal, actor) => format!("{} is no longer isolated.", who(actor)),
        Step::MessageFault(Fault::Drop, _) => "A message gets lost.".to_string(),
        _ => default_action_sentence(
            rules,
            outcome.actor,
            outcome.rule,
            outcome.argument.as_ref(),
        ),
    }
}

/// Returns the error for a violated `eventually` claim.
fn liveness_error(
    rules: Rules<'_>,
    claim: ClaimId,
    Lasso {
        binding: members,
        loop_start: repeats_from,
    }: &Lasso,
    search_span: &Span,
    RunDescription { sentences, end, .. }: &RunDescription,
) -> Diagnostic {
    let claim = &rules.program.claims[claim];
    let loop_start = *repeats_from;
    let what = if claim.lasts {
        "hold permanently"
    } else {
        "happen"
    };

    let mut message = format!("`{}` may never {what}", claim.name);
    if !members.is_empty() {
        let members = members
            .iter()
            .map(|value| format::format_value(rules.program, rules.cluster, value));
        message.push_str(&format!(" for {}", members.collect::<Vec<_>>().join(", ")));
    }

    let heading = match (loop_start < sentences.len(), sentences.is_empty()) {
        (true, _) => "this run never gets there:",
        (false, true) => "nothing has to happen at the start",
        (false, false) => "nothing more has to happen after this run:",
    };
    let mut help = format!(
        "{heading}{}",
        format_numbered_steps(sentences, Some(loop_start))
    );

    let explanation = verdict::claim_sentence_for_binding(rules, claim, end, members.clone());
    if !explanation.is_empty() {
        help.push_str(&format!("\nThen: {explanation}"));
    } else if !sentences.is_empty() {
        help.push_str("\nThen");
    }
    help.push_str(&format_claim_registers(rules, claim, end));

    // If the run ends instead of looping, explain why the steps that are still enabled do not
    // count.
    if loop_start == sentences.len() {
        let mut flying = end.flying.iter();
        if flying.any(|envelope| can_handle_message(rules, end, envelope)) {
            help.push_str("\nThe messages in transit get lost");
        }

        if rules
            .cluster
            .actors()
            .any(|actor| has_enabled_action(rules, end, actor))
        {
            help.push_str(
                "\nReaders do not have to click, so an action `by hand` may never happen",
            );
        }
    }

    Diagnostic::error(claim.span.clone(), message)
        .with_related_span(search_span.clone(), "found here")
        .help(help)
}

fn can_handle_message(rules: Rules<'_>, world: &World, envelope: &Envelope) -> bool {
    let Envelope {
        from, to, message, ..
    } = envelope;
    !is_queued_on_arrival(rules, *to, message)
        || world
            .rule_evaluator(rules, *to)
            .accepts_message(message, *from)
            == Ok(true)
}

fn has_enabled_action(rules: Rules<'_>, world: &World, actor: ActorId) -> bool {
    let enabled = world.rule_evaluator(rules, actor).enabled_actions();
    world.actors[actor].alive && enabled.is_ok_and(|all| !all.is_empty())
}

/// Suggests a fix for an `eventually` claim that is postponed forever: making actions fair, or
/// weakening the claim to `possible`. Suggests only what a small search confirms; otherwise returns
/// an empty string.
fn suggest_liveness_fix(spec: &SearchSpec<'_>, claim: ClaimId) -> String {
    let name = &spec.rules.program.claims[claim].name;
    let single_claim = retain_claims(spec.rules.program, |id, _| id == claim);

    // First try making every action fair, except those by hand: nobody has to click.
    let mut fair = single_claim.clone();
    for rule in fair.roles.iter_mut().flat_map(|role| &mut role.rules) {
        if let Trigger::Action {
            by_hand, fairly, ..
        } = &mut rule.trigger
        {
            *fairly = !*by_hand;
        }
    }

    if passes_small_search(spec, &fair, SearchMethod::Liveness { fair_losses: false }) {
        return "\nIt happens under strong fairness: add `fairly` at the end of the line of the \
                action that keeps being postponed"
            .to_string();
    }

    // Fairness is not enough, so try whether the claim at least always remains possible.
    let mut possible = single_claim;
    let claimed = &mut possible.claims[claim.0];
    claimed.kind = ClaimKind::Possible;

    if !claimed.lasts
        && claimed.condition.depth == 0
        && passes_small_search(spec, &possible, SearchMethod::Exhaustive)
    {
        return format!(
            "\nNothing forces it to happen, but it always remains possible. If that is enough, \
             write `possible {name}` instead of `eventually {name}`"
        );
    }

    String::new()
}

/// Returns whether a small search proves all claims of `program`.
fn passes_small_search(spec: &SearchSpec<'_>, program: &Program, method: SearchMethod) -> bool {
    let spec = SearchSpec {
        rules: Rules {
            program,
            ..spec.rules
        },
        possibles: true,
        ..spec.clone()
    };
    let never_cancel = &mut |_, _| ControlFlow::Continue(());
    let finding = checker::search(
        &spec,
        method,
        default_resource_limits(SUGGESTION_STATES_MAX),
        never_cancel,
    );
    finding.counterexample.is_none() && finding.complete && finding.undecided.is_empty()
}

/// The end of the sentence about a lost message, by which such steps are recognized later.
const LOST_SUFFIX: &str = "gets lost.";

/// Returns whether any action of a protocol has an `after` delay.
fn has_delayed_action(program: &Program) -> bool {
    let mut rules = program.roles.iter().flat_map(|role| &role.rules);
    rules.any(|rule| matches!(rule.trigger, Trigger::Action { after: Some(_), .. }))
}

/// Returns the error for a violation with a finite run: a runtime error, or any claim except
/// `eventually`.
fn error_for_non_liveness_violation(
    rules: Rules<'_>,
    violation: &Violation,
    search_span: &Span,
    RunDescription {
        heading,
        sentences,
        end,
        crashed,
    }: &RunDescription,
) -> Diagnostic {
    let program = rules.program;
    let mut help = format!("{heading}{}", format_numbered_steps(sentences, None));

    let (place, message) = match violation {
        // An error without a range has no line of the protocol to point to.
        Violation::Error(error) if error.range.is_empty() => {
            return Diagnostic::error(search_span.clone(), error.message.clone())
                .help("search a smaller cast, or lower a limit");
        }
        Violation::Error(error) => (
            program.source.span(error.range.clone()),
            error.message.clone(),
        ),
        Violation::Claim(id) => {
            let claim = &program.claims[*id];
            help.push_str(&explain_violation(rules, claim, end));
            let name = &claim.name;
            let message = match claim.kind {
                ClaimKind::Never(_) => describe_violated_claim(program, *id),
                ClaimKind::Possible => format!("`{name}` is no longer possible"),
                _ => format!("`{name}` does not hold"),
            };
            (claim.span.clone(), message)
        }
    };

    if sentences
        .iter()
        .any(|sentence| sentence.ends_with(LOST_SUFFIX))
    {
        help.push_str(if program.loses_nothing {
            "\nMessages get lost here because `faults` lets readers cut them off"
        } else {
            "\nIf the network never loses messages, add `channels lose nothing` to the protocol, \
             unindented"
        });
    }

    let crashed: Vec<&String> = crashed
        .iter()
        .map(|actor| rules.cluster.role_of(*actor))
        .map(|role| &program.roles[role].name)
        .collect();
    help.push_str(&client_crash_hint(program, |role| {
        crashed.contains(&&role.name)
    }));

    Diagnostic::error(place, message)
        .with_related_span(search_span.clone(), "found here")
        .help(help)
}

/// Returns the claim's own sentence and the final values that violate it. It is empty for a claim
/// about a single register, whose change is visible in the run itself.
fn explain_violation(rules: Rules<'_>, claim: &Claim, end: &World) -> String {
    let intro = match claim.kind {
        _ if claim.register.is_some() => return String::new(),
        _ if !claim.say.is_empty() => {
            let sentence = match claim.kind.evaluation_scope() {
                ClaimScope::Futures => {
                    verdict::claim_sentence_for_binding(rules, claim, end, Vec::new())
                }
                _ => verdict::interpolate_claim_sentence(rules, claim, end),
            };
            format!("\nThen: {sentence}")
        }
        ClaimKind::Possible if rules.program.loses_nothing => {
            "\nIt is unreachable from this state".to_string()
        }
        ClaimKind::Possible => {
            "\nIf all messages in transit are lost, it is unreachable from this state".to_string()
        }
        _ => "\nThen".to_string(),
    };
    intro + &format_claim_registers(rules, claim, end)
}

/// Formats the steps of a run as a numbered list, and marks where its loop begins.
fn format_numbered_steps(sentences: &[String], repeats_from: Option<usize>) -> String {
    let mut text = String::new();
    // The violation is at the end, so a long run loses its beginning.
    let skipped = sentences.len().saturating_sub(SENTENCES_MAX);
    if skipped > 0 {
        text.push_str(&format!("\n     … {skipped} earlier steps omitted"));
    }

    for (index, sentence) in sentences.iter().enumerate().skip(skipped) {
        if repeats_from == Some(index) {
            text.push_str("\n     From here on, these steps repeat forever:");
        }
        text.push_str(&format!("\n{:>3}. {sentence}", index + 1));
    }

    text
}

/// Formats the final values of the registers that a claim reads, one line per actor.
fn format_claim_registers(rules: Rules<'_>, claim: &Claim, end: &World) -> String {
    let mut text = String::new();

    for (role, registers) in read_sets::registers_read_by(claim) {
        for actor in rules.cluster.actors_of_role(role) {
            let state = &end.actors[actor];
            let values = registers.iter().map(|register| {
                let name = &rules.program.roles[role].registers[*register].name;
                let value = &state.registers[*register];
                format!(
                    "{name} {}",
                    format::format_value(rules.program, rules.cluster, value)
                )
            });

            let down = (!state.alive).then(|| "down".to_string());
            let all: Vec<String> = down.into_iter().chain(values).collect();
            text.push_str(&format!(
                "\n     {}: {}",
                actor_name(rules, actor),
                all.join(", ")
            ));
        }
    }
    text
}

/// Returns a warning if a search stopped before it had visited every state, unless it reached the
/// `states` limit of its own line.
pub(crate) fn incomplete_search_warning(
    program: &Program,
    result: &SearchResult,
    search: &Search,
) -> Option<Diagnostic> {
    let states_max = search.states;
    let reached_own_limit = states_max.is_some_and(|states_max| result.states >= states_max.into());
    if result.complete || reached_own_limit || result.unbounded.is_some() {
        return None;
    }

    let (states, depth) = (result.states, result.depth);
    let message = format!(
        "this search is incomplete: it explored {states} states, including all up to depth {depth}"
    );
    let mut help =
        String::from("search a smaller cast, lower a limit, or cap the search: `states 1000000`");

    for (values, what) in &result.largest {
        help.push_str(&format!("\n{values:>6} values: {what}"));
    }

    help.push_str(&client_crash_hint(program, |_| search.crashes));
    Some(Diagnostic::warning(search.span.clone(), message).help(help))
}

/// Returns a warning if the state space is infinite, pointing to the rule that causes the growth.
pub(crate) fn unbounded_search_warning(
    program: &Program,
    result: &SearchResult,
    search_span: &Span,
) -> Option<Diagnostic> {
    let Unbounded {
        what,
        by: (role, rule),
        clicks,
        ..
    } = result.unbounded.as_ref()?;

    let (what, effect, hint) = match what {
        Grows::Register(role, register) => {
            let role = &program.roles[*role];
            let name = &role.registers[*register].name;
            (
                format!(
                    "`{name}` of {} grows without bound",
                    with_article(&role.name)
                ),
                "this rule makes it grow",
                format!("add a guard to that rule: `when {name} < 3`"),
            )
        }
        Grows::Messages(message) => {
            let name = &program.messages[*message];
            let hint =
                "bound the channels with `3 messages per channel`, or add a guard to that rule";
            (
                format!("the number of `{name}` messages in flight grows without bound"),
                "this rule keeps sending them",
                hint.to_string(),
            )
        }
    };

    let help = if *clicks {
        format!("limit the number of clicks with `clicks 4`, or {hint}")
    } else {
        hint
    };

    let (states, depth) = (result.states, result.depth);
    let progress = format!("{states} states, including all up to depth {depth}");
    let range = program.roles[*role].rules[*rule].range.clone();
    let warning = Diagnostic::warning(
        search_span.clone(),
        format!("this search would never end: {what}"),
    )
    .with_related_span(program.source.span(range), effect);

    Some(warning.help(format!(
        "{help}\nthe search explored {progress}; to accept a partial search, add `states {states}`"
    )))
}

/// Returns a warning for each `possible` or `eventually` claim that a search could not decide.
pub(crate) fn undecided_claim_warnings(
    program: &Program,
    result: &SearchResult,
    search_span: &Span,
) -> Vec<Diagnostic> {
    let claims = program.claims_with_ids();
    let unknown = claims.filter(|(_, candidate)| result.undecided.contains(&candidate.name));
    unknown
        .map(|(id, claim)| {
            let message = format!(
                "the search could not determine whether {}",
                describe_claim_as_clause(program, id)
            );
            Diagnostic::warning(claim.span.clone(), message)
                .with_related_span(search_span.clone(), "this search has too many states")
                .help("search a smaller cast, or lower a limit")
        })
        .collect()
}

/// Describes a claim as a clause that can follow "whether".
pub(crate) fn describe_claim_as_clause(program: &Program, id: ClaimId) -> String {
    let claim = &program.claims[id];
    match claim.forbidden_change() {
        Some(_) => describe_violated_claim(program, id),
        None if claim.lasts => format!("`{}` eventually holds permanently", claim.name),
        None => format!("`{}` {}", claim.name, claim.kind.verdict_phrase()),
    }
}

/// Returns one text for each move, and the world at the end. Stops after a move that cannot be
/// replayed.
pub(super) fn narrate_moves(
    rules: Rules<'_>,
    start: &World,
    moves: &[Move],
    drive: Drive,
) -> (Vec<String>, World) {
    let mut world = start.clone();
    let mut texts = Vec::new();

    for next_move in moves {
        let before = world.clone();
        let Ok(steps) = replay_moves(rules, &mut world, std::slice::from_ref(next_move), drive)
        else {
            texts.push(default_move_sentence(rules, next_move));
            break;
        };

        // Replay the move step by step, to collect the `say` of each rule.
        let mut world = before;
        let mut said = Vec::new();

        for step in steps {
            let Ok(Some(StepOutcome {
                actor,
                rule,
                sentence: words,
                ..
            })) = world.apply(rules, step)
            else {
                continue;
            };

            let role = &rules.program.roles[rules.cluster.role_of(actor)];
            let speaks = rule.is_some_and(|rule| visit::contains_say(&role.rules[rule].body));
            if speaks && !words.is_empty() {
                said.push(words);
            }
        }

        // The rules speak only of the restart, so the crash would go unmentioned.
        if let (Move::CrashAndRestart(actor), false) = (next_move, said.is_empty()) {
            said.insert(0, format!("{} crashes.", actor_name(rules, *actor)));
        }
        texts.push(if said.is_empty() {
            default_move_sentence(rules, next_move)
        } else {
            said.join(" ")
        });
    }
    (texts, world)
}

/// Describes a move for which no rule has a sentence.
fn default_move_sentence(rules: Rules<'_>, checker_move: &Move) -> String {
    match checker_move {
        Move::Receive {
            from, to, message, ..
        }
        | Move::Lose {
            from, to, message, ..
        } => {
            let carried = message
                .carries
                .iter()
                .map(|value| format::format_value(rules.program, rules.cluster, value))
                .collect::<Vec<_>>()
                .join(", ");
            let message = format!("{}({carried})", rules.program.messages[message.name]);
            let (from, to) = (actor_name(rules, *from), actor_name(rules, *to));

            match checker_move {
                Move::Lose { .. } => format!("{message} from {from} to {to} {LOST_SUFFIX}"),
                _ => format!("{to} gets {message} from {from}."),
            }
        }
        Move::Act(actor, ran, chosen) => {
            let rule = ran.first().map(|rule| usize::from(*rule));
            default_action_sentence(rules, *actor, rule, chosen.as_ref())
        }
        Move::Handle(actor) => default_action_sentence(rules, *actor, None, None),
        Move::Crash(actor) => format!("{} crashes.", actor_name(rules, *actor)),
        Move::Restart(actor) => format!("{} comes back.", actor_name(rules, *actor)),
        Move::CrashAndRestart(actor) => {
            format!("{} crashes and comes back.", actor_name(rules, *actor))
        }
    }
}

/// Describes an action, with its parameter if it has one: `door 1 acts: push.`
fn default_action_sentence(
    rules: Rules<'_>,
    actor: ActorId,
    rule: Option<usize>,
    chosen: Option<&Value>,
) -> String {
    let role = &rules.program.roles[rules.cluster.role_of(actor)];
    let action = rule
        .and_then(|rule| role.rules[rule].action_name())
        .map(str::to_string);
    let chosen = chosen.map(|value| format::format_parameter(rules.program, rules.cluster, value));

    let mut suffix: Vec<String> = action.into_iter().chain(chosen).collect();
    if !suffix.is_empty() {
        suffix.insert(0, ":".to_string());
    }
    let suffix = suffix.join(" ");
    format!("{} acts{suffix}.", actor_name(rules, actor))
}

fn actor_name(rules: Rules<'_>, actor: ActorId) -> String {
    format::actor_display_name(rules.program, rules.cluster, actor)
}

/// Returns a warning if a restart resets every register that an invariant reads. The invariant then
/// cannot compare what happens after a crash with what has happened before.
pub(crate) fn erased_evidence_warning(program: &Program, claim: &Claim) -> Option<Diagnostic> {
    let reads = read_sets::ReadSet::from_claim(claim, program);
    // An invariant that asks who is up or what is in flight is about the present.
    if !claim.is_invariant() || program.is_crash_stop() || reads.alive || reads.messages {
        return None;
    }

    let mut names = Vec::new();
    let mut has_record = false;
    for (role, registers) in &reads.registers {
        let role = &program.roles[*role];
        // With a durable register or a rule for restarts, the author has decided what it forgets.
        let is_decided = role.registers.iter().any(|register| register.durable)
            || role
                .rules
                .iter()
                .any(|rule| rule.trigger == Trigger::Restart);
        for id in registers {
            if role.outside || is_decided {
                return None;
            }
            let register = &role.registers[*id];
            names.push(format!("`{}.{}`", role.name, register.name));
            has_record |= is_computed(role, *id);
        }
    }
    // So is one about states such as `idle` and `inside`, which a crash really does end.
    if !has_record {
        return None;
    }

    let message = format!(
        "`{}` may hold only because a crash resets all that it reads: {}",
        claim.name,
        names.join(", ")
    );
    let help = "make a register `durable` if it records what a crash cannot undo, such as a \
                payment; if the role is meant to forget it, say so in a rule `on restart`";
    Some(Diagnostic::warning(claim.span.clone(), message).help(help))
}

/// Returns whether a rule sets a register to anything but a constant.
fn is_computed(role: &Role, register: RegisterId) -> bool {
    let mut found = false;
    for rule in &role.rules {
        visit::walk_statements(&rule.body, &mut |statement| {
            if let Instruction::Set(target, value) = &statement.does {
                found |= *target == register && !matches!(value, Expr::Value(_));
            }
        });
    }
    found
}
