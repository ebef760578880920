//! Parses the `do`, `until` and `look` of each beat, and resolves their names against the protocol.

use crate::clicks::{self, ClickParser, RawClickAction, parse_message, resolve_actor_or_role};
use crate::{Intervention, MessagePattern, RawBeat, Until};
use diagnostic::Span;
use diagnostic::reader::Reader;
use protocol::claim::ClaimKind;
use protocol::format;
use protocol::program::{Claim, Expr, MessageId};
use protocol::value::{ActorId, Value};
use protocol::{compile_conditions, visit};
use simulation::fault::Fault;
use simulation::timeline::{ClickAction, RUN_MS_MAX};
use simulation::world::Rules;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;
use table::toml_reader::Spanned;

/// The maximum number of sentences in a story.
const BEATS_MAX: usize = 40;
/// The shortest and the longest `reading_time`, in milliseconds.
const READING_MS: RangeInclusive<u32> = 500..=30_000;

/// A beat whose names are resolved.
#[derive(Clone, Debug, Default)]
pub(super) struct ParsedBeat {
    /// The interventions from outside.
    pub does: Vec<Intervention>,
    /// The conditions to wait for, in order.
    pub until: Vec<Until>,
    /// The highlighted actors.
    pub look: Vec<ActorId>,
    /// Its `reading_time`, in milliseconds.
    pub reading_ms: Option<u32>,
}

/// Parses all beats of a story, and reports errors to `reader`.
///
/// A beat with an error in `do` or `look` is `None`, so that the beats before it can still be
/// played and checked. Any other error makes the whole result `None`.
pub(super) fn parse_story(
    story: &[RawBeat],
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Vec<Option<ParsedBeat>>> {
    if let Some(extra) = story.get(BEATS_MAX) {
        let message = format!("this story has more than {BEATS_MAX} sentences");
        let help = "split it across two slides";
        return reader.error(&extra.say.span, message, help).into_none();
    }

    // Parse everything before giving up, so that all errors are reported in one build.
    let until = parse_until_conditions_per_beat(story, rules, reader);
    let does: Vec<Option<Vec<Intervention>>> = story
        .iter()
        .map(|beat| {
            beat.does
                .iter()
                .map(|raw| parse_intervention(raw, rules, reader))
                .collect()
        })
        .collect();

    let looks: Vec<Option<Vec<ActorId>>> = story
        .iter()
        .map(|beat| {
            beat.look
                .iter()
                .map(|name| clicks::resolve_actor(&name.value, name, rules, reader))
                .collect()
        })
        .collect();

    let reading_times: Vec<Option<u32>> = story
        .iter()
        .map(|beat| parse_reading_time(beat.reading_time.as_ref()?, reader))
        .collect();

    let mut has_sentences = true;
    for beat in story.iter().filter(|beat| beat.say.value.trim().is_empty()) {
        let help = "describe what happens, or remove the sentence";
        reader.error(&beat.say.span, "this sentence is empty", help);
        has_sentences = false;
    }

    let until = until.filter(|_| has_sentences)?;
    check_eventually_only_in_last_beat(story, &until, reader)?;
    check_durations_and_click_times(story, &until, &does, reader)?;

    let mut parsed_beats = Vec::new();
    let keys = until.into_iter().zip(does).zip(looks).zip(reading_times);
    for (((until, does), look), reading_ms) in keys {
        let parsed = does.zip(look).map(|(does, mut look)| {
            if look.is_empty() {
                look = default_highlighted_actors(rules, &until, &does);
            }
            ParsedBeat {
                does,
                until,
                look,
                reading_ms,
            }
        });
        parsed_beats.push(parsed);
    }

    Some(parsed_beats)
}

fn parse_reading_time(raw: &Spanned<String>, reader: &Reader) -> Option<u32> {
    let ms = clicks::parse_duration_ms(raw.value.trim()).filter(|ms| READING_MS.contains(ms));
    if ms.is_none() {
        let (least, most) = READING_MS.into_inner();
        let message = format!(
            "`reading_time` must be a duration from {} to {}",
            format_seconds(least),
            format_seconds(most)
        );
        let help = "write it like `\"6.42 s\"`; `synod tell SCENE` prints that of each sentence";
        reader.error(&raw.span, message, help);
    }
    ms
}

/// Reports an `eventually` claim in any beat but the last. Nothing can follow a run that repeats
/// forever.
fn check_eventually_only_in_last_beat(
    story: &[RawBeat],
    until: &[Vec<Until>],
    reader: &Reader,
) -> Option<()> {
    let mut is_valid = true;
    for (beat, until) in story.iter().zip(until).rev().skip(1) {
        let mut conditions = until.iter().zip(&beat.until);
        let endless = conditions.find(|(condition, _)| matches!(condition, Until::Never(_)));
        let Some((_, raw)) = endless else { continue };

        let message = format!("`{}` can only end a story", raw.value);
        let help = "move it to the last sentence: nothing can follow a run that repeats forever";
        reader.error(&raw.span, message, help);
        is_valid = false;
    }
    is_valid.then_some(())
}

/// Reports a duration that is not the last condition of its beat. Warns about click times in beats
/// without a duration, where they have no effect.
fn check_durations_and_click_times(
    story: &[RawBeat],
    until: &[Vec<Until>],
    does: &[Option<Vec<Intervention>>],
    reader: &Reader,
) -> Option<()> {
    let mut is_valid = true;
    for ((beat, until), does) in story.iter().zip(until).zip(does) {
        let time = until
            .iter()
            .position(|condition| matches!(condition, Until::Time(_)));
        if let Some(time) = time.filter(|time| time + 1 < until.len()) {
            let raw = &beat.until[time];
            let message = format!(
                "the duration `{}` must be the last thing that a sentence waits for",
                raw.value
            );
            reader.error(&raw.span, message, "move it to the end of the list");
            is_valid = false;
        }

        let clicks = does.iter().flatten().zip(&beat.does);
        for (intervention, raw) in clicks.filter(|_| time.is_none()) {
            if matches!(intervention, Intervention::Click(click) if click.time_ms.is_some()) {
                let help = "remove `@ …`; the build works out the timing";
                reader.warning(
                    &raw.span,
                    "this time has no effect in a sentence without a duration",
                    help,
                );
            }
        }
    }
    is_valid.then_some(())
}

/// Parses an item of `do`: either `ACTOR gets MESSAGE` or a click.
pub fn parse_intervention(
    raw: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Intervention> {
    if let Some((who, message)) = raw.value.split_once(" gets ") {
        let who = resolve_actor_or_role(who.trim(), raw, rules, reader).ok();
        let (message, from) = parse_message_and_sender(message, raw, rules, reader)?;
        return Some(Intervention::Deliver(who?, message, from));
    }

    clicks::parse_click(raw, rules, reader).map(Intervention::Click)
}

/// Parses a message and its optional sender: `vote`, `vote 3`, or `vote from acceptor 2`. Errors
/// point at `context`, the string that contains `text`.
fn parse_message_and_sender(
    text: &str,
    context: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<(MessagePattern, Option<ActorId>)> {
    let (message, from) = match text.split_once(" from ") {
        Some((name, from)) => {
            let from = clicks::resolve_actor(from.trim(), context, rules, reader)?;
            (name.trim(), Some(from))
        }
        None => (text.trim(), None),
    };
    Some((parse_message(message, context, rules, reader).ok()?, from))
}

/// Parses the `until` lists of all beats. Expressions are compiled in one batch, because each
/// compilation needs the whole protocol.
fn parse_until_conditions_per_beat(
    story: &[RawBeat],
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Vec<Vec<Until>>> {
    let mut expressions: Vec<(&str, Span)> = Vec::new();
    let mut is_valid = true;
    let mut per_beat: Vec<Vec<Option<Until>>> = Vec::new();

    for beat in story {
        let mut slots = Vec::new();
        for until in &beat.until {
            match parse_until_condition(until, rules, reader) {
                Some(Some(known)) => slots.push(Some(known)),
                Some(None) => {
                    expressions.push((&until.value, until.span.clone()));
                    slots.push(None);
                }
                None => is_valid = false,
            }
        }

        per_beat.push(slots);
    }

    let mut conditions = compile_conditions(rules.program, &expressions)
        .map_err(|errors| reader.report_all(errors))
        .ok()?
        .into_iter();

    // Fill the empty slots with the compiled expressions, which are in the same order.
    let mut filled = Vec::new();
    for slots in per_beat {
        let slots = slots.into_iter().map(|until| match until {
            Some(known) => Some(known),
            None => Some(Until::Holds(Box::new(conditions.next()?), true)),
        });
        filled.push(slots.collect::<Option<Vec<Until>>>()?);
    }

    is_valid.then_some(filled)
}

/// Parses an item of `until`. Returns `Some(None)` for an expression in the protocol language,
/// which the caller compiles, and `None` after an error.
fn parse_until_condition(
    until: &Spanned<String>,
    rules: Rules<'_>,
    reader: &Reader,
) -> Option<Option<Until>> {
    let text = until.value.trim();
    if text == "rest" {
        if rules.program.find_claim(text).is_some() {
            let help = "to wait for the claim, rename it and use the new name here";
            let message = "this waits until no messages are in flight, not for the claim `rest`";
            reader.warning(&until.span, message, help);
        }
        return Some(Some(Until::Rest));
    }

    if let Some(ms) = clicks::parse_duration_ms(text).filter(|ms| *ms <= RUN_MS_MAX) {
        return Some(Some(Until::Time(ms)));
    }

    if let Some((who, message)) = text.split_once(" gets ") {
        let who = resolve_actor_or_role(who.trim(), until, rules, reader).ok();
        let (message, from) = parse_message_and_sender(message, until, rules, reader)?;
        let who = who?;

        if let Some(first) = who.first()
            && let Some((message, help)) = wrong_receiver_error(*first, message.name, rules)
        {
            return reader.error(&until.span, message, help).into_none();
        }
        return Some(Some(Until::Gets(who, message, from)));
    }

    if let Some((who, action)) = text.split_once(':')
        && starts_with_role_name(who, rules)
    {
        // The action is stored by name. Parsing it for each actor checks that it exists.
        let who = resolve_actor_or_role(who.trim(), until, rules, reader).ok()?;
        let mut parameter = String::new();
        let parser = ClickParser::new(until, rules, reader);
        for actor in &who {
            parameter = parser.action(*actor, action).ok()?.parameter;
        }

        let name = action.trim().split(' ').next().unwrap_or_default();
        return Some(Some(Until::Does(
            who,
            name.to_string(),
            format::with_minus_sign(&parameter),
        )));
    }

    let Some(id) = rules.program.find_claim(text) else {
        return Some(None);
    };

    let claim = &rules.program.claims[id];
    // Naming a claim means waiting for its noteworthy outcome: an invariant breaks, a goal is
    // reached.
    Some(match claim.kind {
        ClaimKind::Eventually => Some(Until::Never(id)),
        ClaimKind::Invariant => Some(Until::Holds(Box::new(claim.clone()), false)),
        ClaimKind::Goal | ClaimKind::Judge { .. } => {
            Some(Until::Holds(Box::new(claim.clone()), true))
        }
        _ => None,
    })
}

/// Returns an error message and a help text if only other roles have a rule for `message`.
fn wrong_receiver_error(
    receiver: ActorId,
    message: MessageId,
    rules: Rules<'_>,
) -> Option<(String, String)> {
    let roles = &rules.program.roles;
    let role = &roles[rules.cluster.role_of(receiver)];
    if role.rules_for_message(message).next().is_some() {
        return None;
    }

    // If no role has a rule for the message, there is no better receiver to suggest.
    let to = roles
        .iter()
        .find(|role| role.rules_for_message(message).next().is_some())?;
    let name = &rules.program.messages[message];
    let error = format!(
        "`{name}` is handled by {}, not by {}",
        to.plural, role.plural
    );
    let help = format!("write `{} gets {name}`, or choose another message", to.name);
    Some((error, help))
}

/// Returns whether `text` starts with the name of a role. This tells `node 1: help` from an
/// expression with a colon, such as `all a in acceptors: …`.
fn starts_with_role_name(text: &str, rules: Rules<'_>) -> bool {
    let role = text.trim().split(' ').next().unwrap_or_default();
    rules.program.find_role(role).is_some()
}

/// Returns the actors to highlight in a beat without `look`: those that its conditions single out,
/// or else those that act, receive, crash or restart in its `do`. A beat that runs on after these
/// is about what has come of an action, and not about who began it.
fn default_highlighted_actors(
    rules: Rules<'_>,
    until: &[Until],
    does: &[Intervention],
) -> Vec<ActorId> {
    let mut actors = BTreeSet::new();
    for until in until {
        match until {
            Until::Gets(who, ..) | Until::Does(who, ..) if who.len() == 1 => actors.extend(who),
            Until::Holds(claim, _) => actors.extend(actors_named_in_claim(rules, claim)),
            _ => {}
        }
    }

    let runs_on = !until.is_empty();
    if actors.is_empty() {
        actors.extend(does.iter().filter_map(|intervention| match intervention {
            Intervention::Deliver(who, ..) => (who.len() == 1 && !runs_on).then(|| who[0]),
            Intervention::Click(click) => match &click.action {
                RawClickAction::Do { actor: who, .. }
                | RawClickAction::Act(ClickAction::Act(who)) => (!runs_on).then_some(*who),
                RawClickAction::Act(ClickAction::ActorFault(Fault::Kill | Fault::Restart, who)) => {
                    Some(*who)
                }
                _ => None,
            },
        }));
    }
    actors.into_iter().collect()
}

/// Returns the actors that a claim names by number, as in `proposer(1).request = 1`.
fn actors_named_in_claim(rules: Rules<'_>, claim: &Claim) -> Vec<ActorId> {
    let mut actors = Vec::new();
    visit::walk_expressions(&claim.condition.body, &mut |expr| {
        if let Expr::Actor(role, number) = expr
            && let Expr::Value(Value::Number(number)) = **number
        {
            actors.extend(rules.cluster.find_actor(*role, number));
        }
    });
    actors
}

/// Formats a time as authors write it: `5 s`, `1.2 s`.
pub fn format_seconds(ms: u32) -> String {
    let number = format!("{}.{:03}", ms / 1000, ms % 1000);
    format!("{} s", number.trim_end_matches('0').trim_end_matches('.'))
}
