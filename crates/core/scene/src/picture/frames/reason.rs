//! Finds the comparison for which an actor refuses a message during a sentence.
//! `web/player/panels/rule_view.js` finds it in other runs.
//!
//! A picture has no program text. So it draws a comparison only between two numbers, of which the
//! actor's card shows at least one, and it names only what the card shows, by the label there:
//! `1 < promised 2`. The player gets these names from [`name_operands`], too.

use crate::Picture;
use crate::cast::Actor;
use crate::diagram::DiagramKind;
use crate::picture::frames::beats::{PlayedEvent, is_awaited};
use crate::picture::frames::resting::is_named_in;
use crate::play::Play;
use crate::pseudocode::code::with_spaces;
use crate::pseudocode::group::list_rows;
use crate::pseudocode::line::RuleRow;
use crate::pseudocode::relation::ValueRelation;
use crate::pseudocode::trace::Trace;
use crate::pseudocode::values::abbreviate;
use protocol::ast::Operator;
use protocol::program::{Expr, Function, RoleId, TextPart};
use protocol::value::Value;
use simulation::timeline::Event;
use simulation::world::EnvelopeId;
use story::Beat;

/// The sign with which a rule begins its sentence about a refusal.
const REFUSAL_SIGN: char = '✕';

/// Why an actor has refused a message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RefusalReason {
    /// The actor.
    pub actor: Actor,
    /// The names of its registers that have decided.
    pub registers: Vec<String>,
    /// The comparison: `1 < promised 2`.
    pub text: String,
    /// What it has sent in reply, and last the message that it has refused.
    pub messages: Vec<EnvelopeId>,
}

/// Returns whether an event may turn out to need a reason.
pub(super) fn may_need_reason(picture: &Picture, play: &Play, beat: &Beat, event: &Event) -> bool {
    let outcome = &event.outcome;
    if outcome.envelope.is_none() {
        return false;
    }
    if outcome.sentence.starts_with(REFUSAL_SIGN) {
        return true;
    }

    if outcome.sent.is_empty() {
        is_pointed_out(play, beat, event)
    } else {
        !picture.options().refusals.is_empty()
    }
}

/// Returns the reason for the last refusal that a beat is about, or for a message without any
/// effect that it points out.
pub(super) fn find_reason(
    picture: &Picture,
    play: &Play,
    beat: &Beat,
    events: &[PlayedEvent<'_>],
    subject: Option<&PlayedEvent<'_>>,
) -> Option<RefusalReason> {
    let arrivals = events.iter().filter(|played| played.arrival().is_some());
    for played in arrivals.rev() {
        let Some(trace) = &played.trace else {
            continue;
        };

        let needs_reason = if is_refusal(picture, played, trace) {
            is_about_refusal(play, beat, events, subject, played)
        } else {
            played.is_same_as(subject)
                && has_no_effect(played)
                && is_pointed_out(play, beat, played.event)
        };
        if needs_reason && let Some(reason) = explain(picture, play, played.event, trace) {
            return Some(reason);
        }
    }
    None
}

fn is_refusal(picture: &Picture, played: &PlayedEvent<'_>, trace: &Trace) -> bool {
    let refusals = &picture.options().refusals;
    if played
        .sent
        .iter()
        .any(|reply| refusals.contains(&reply.message.name))
    {
        return true;
    }

    // An actor that merely learns of a refusal uses the sign, too.
    let has_sign = played.event.outcome.sentence.starts_with(REFUSAL_SIGN);
    has_sign && (!played.sent.is_empty() || trace.tried.len() > 1)
}

/// Returns whether a beat is about a refusal among its events: about the event itself, about its
/// reply, or about its actor, if that does nothing afterwards.
fn is_about_refusal(
    play: &Play,
    beat: &Beat,
    events: &[PlayedEvent<'_>],
    subject: Option<&PlayedEvent<'_>>,
    refusal: &PlayedEvent<'_>,
) -> bool {
    if refusal.is_same_as(subject) || is_awaited(play, beat, refusal.event) {
        return true;
    }

    let subject_message = subject.and_then(PlayedEvent::arrival);
    for reply in &refusal.sent {
        let is_subject = subject_message.is_some_and(|message| message.id == reply.id);
        if is_subject || is_named_in(&beat.text, play, reply) {
            return true;
        }
    }

    let actor = refusal.event.outcome.actor;
    let last_of_actor = events
        .iter()
        .rfind(|played| played.event.outcome.actor == actor);
    beat.look.contains(&actor) && refusal.is_same_as(last_of_actor)
}

fn has_no_effect(played: &PlayedEvent<'_>) -> bool {
    played.sent.is_empty() && played.event.outcome.resets.is_empty() && played.changed.is_empty()
}

/// Returns whether the `look` of a beat names the actor of an event, or its `until` the event.
fn is_pointed_out(play: &Play, beat: &Beat, event: &Event) -> bool {
    beat.look.contains(&event.outcome.actor) || is_awaited(play, beat, event)
}

/// Puts the comparison that has decided an event into words, if there is one to draw.
fn explain(picture: &Picture, play: &Play, event: &Event, trace: &Trace) -> Option<RefusalReason> {
    let outcome = &event.outcome;
    let condition = trace.deciding_condition()?;
    let (row, comparison) = trace.deciding_comparison(condition)?;
    let (Value::Number(left), Value::Number(right)) = (&comparison.left, &comparison.right) else {
        return None;
    };

    let role = play.cluster().role_of(outcome.actor);
    let rows = list_rows(play, role, condition.offset);
    let names_in = |row: usize| name_operands(picture, play, role, rows.get(row)?);
    let names = names_in(row)?;
    let is_vague = match comparison.relation {
        ValueRelation::LessOrEqual | ValueRelation::GreaterOrEqual => true,
        // After `a > b or a = b`, it says more that a is less than that they differ.
        ValueRelation::Unequal => row > 0 && names_in(row - 1).as_ref() == Some(&names),
        _ => false,
    };
    let relation = if is_vague {
        left.cmp(right).into()
    } else {
        comparison.relation
    };
    let left = describe_operand(play, &names[0], &comparison.left);
    let right = describe_operand(play, &names[1], &comparison.right);

    let mut messages = outcome.sent.to_vec();
    if let Some(refused) = &outcome.envelope {
        messages.push(refused.id);
    }

    let registers = &play.rules().role(outcome.actor).registers;
    Some(RefusalReason {
        actor: play.roster().actor(outcome.actor),
        registers: comparison
            .registers
            .iter()
            .map(|id| registers[*id].name.clone())
            .collect(),
        messages,
        text: format!("{left} {} {right}", relation.sign()),
    })
}

/// Returns the labels under which the cards of a role show both sides of a comparison. A side that
/// they do not show has an empty one. Returns `None` if they show neither.
pub fn name_operands(
    picture: &Picture,
    play: &Play,
    role: RoleId,
    row: &RuleRow,
) -> Option<[String; 2]> {
    let labels = row
        .operands
        .each_ref()
        .map(|operand| find_label(picture, play, role, operand.as_ref()?));
    let is_shown = labels.iter().any(Option::is_some);
    is_shown.then(|| labels.map(Option::unwrap_or_default))
}

/// Returns the label beside which the cards of a role show a register, or the count of one.
fn find_label(picture: &Picture, play: &Play, role: RoleId, operand: &Expr) -> Option<String> {
    let (read, is_count) = match operand {
        Expr::Function(Function::Count, counted) => (&**counted, true),
        _ => (operand, false),
    };
    let Expr::Register(id) = read else {
        return None;
    };
    let register = &play.program().roles[role].registers[*id];

    // The first actor stands for its role.
    let actor = play
        .roster()
        .actor(play.cluster().actors_of_role(role).next()?);
    let mut displayed = picture.registers(actor).iter().enumerate();
    let (index, display) = displayed.find(|(_, display)| display.register == register.name)?;
    if !is_visible(picture, actor, index) {
        return None;
    }

    let shows_operand = match register.shown.as_ref()?.value.as_slice() {
        // A set is a tally, but "log 2" would not read as the length of a list.
        [] => !is_count || display.is_set,
        parts => parts
            .iter()
            .any(|part| matches!(part, TextPart::Value(expr) if passes_on(expr, operand))),
    };
    register
        .picture_label()
        .filter(|_| shows_operand)
        .map(with_spaces)
}

/// Returns whether the register with this index is on an actor's card, or in its row of a grid.
fn is_visible(picture: &Picture, actor: Actor, index: usize) -> bool {
    if let Some(DiagramKind::Grid(grid)) = picture.diagram().map(|diagram| &*diagram.kind)
        && grid.role == actor.role
        && grid.columns.iter().any(|column| column.displayed == index)
    {
        return true;
    }
    let mut visible = picture.visible_registers(actor);
    !picture.hides_role(actor.role) && visible.any(|(other, _)| other == index)
}

/// Returns whether an expression in a label shows an operand as it is, and not a number that is
/// computed from it: `promised if promised >= 0 else none`, or `price + 0`.
fn passes_on(expr: &Expr, operand: &Expr) -> bool {
    match expr {
        Expr::Conditional(_, then, otherwise) => {
            passes_on(then, operand) || passes_on(otherwise, operand)
        }
        Expr::Binary(Operator::Plus, left, right) if **right == Expr::Value(Value::Number(0)) => {
            passes_on(left, operand)
        }
        _ => expr == operand,
    }
}

/// Returns a value after its name, which may be empty: `promised 2`.
fn describe_operand(play: &Play, name: &str, value: &Value) -> String {
    let text = format!("{name} {}", abbreviate(play, value));
    text.trim().to_string()
}
