//! Turns an event into the heading of the rule view, which says what has happened:
//! `A2 gets accept(serial 1, request add 10) from P1`.

use markup::code::highlight::escape_html;
use protocol::program::Trigger;
use protocol::value::Value;
use scene::picture::colours::palette::Palette;
use scene::play::Play;
use scene::pseudocode::code::{FIXED_SPACE, with_spaces};
use scene::pseudocode::group::RuleGroup;
use scene::pseudocode::trace::Trace;
use scene::pseudocode::values::abbreviate;
use simulation::timeline::Event;
use words::fill_placeholders;

/// The fewest characters of a name that needs no `=`. `n 1` would not read as a name and a value.
const BARE_NAME_LENGTH_MIN: usize = 3;

/// Renders the heading for an event that has tried the rules of `group`.
pub(super) fn render_heading(
    play: &Play,
    palette: &Palette,
    event: &Event,
    trace: &Trace,
    group: &RuleGroup<'_>,
) -> String {
    let program = play.program();
    let outcome = &event.outcome;
    let arguments: Vec<String> = group
        .parameters
        .iter()
        .zip(&trace.arguments)
        .map(|(name, value)| render_argument(play, palette, name, value))
        .collect();

    let first_rule = &play.rules().role(outcome.actor).rules[trace.tried[0]];
    let (template_key, what) = match &first_rule.trigger {
        Trigger::Message { message, .. } if program.crash == Some(*message) => {
            ("rule_crash", render_value(play, &trace.arguments[0]))
        }
        Trigger::Message { message, .. } => {
            let name = &program.messages[*message];
            ("rule_gets", render_call(name, &arguments))
        }
        Trigger::Action { name, after, .. } if after.is_some() => {
            ("rule_timer", render_call(name, &arguments))
        }
        Trigger::Action { name, .. } => ("rule_does", render_call(name, &arguments)),
        Trigger::Restart => ("rule_restarts", String::new()),
    };

    let who = render_value(play, &Value::Actor(outcome.actor));
    let from = match &outcome.envelope {
        Some(envelope) => render_value(play, &Value::Actor(envelope.from)),
        None => String::new(),
    };
    let parts = [("who", who.as_str()), ("what", &what), ("from", &from)];
    fill_placeholders(&escape_html(play.words().text(template_key)), &parts)
}

fn render_call(name: &str, arguments: &[String]) -> String {
    let name = with_spaces(name);
    if arguments.is_empty() {
        return name;
    }
    format!("{name}<span>({})</span>", arguments.join(", "))
}

/// Renders a value after the name of its parameter. A word has the colour that the picture uses.
fn render_argument(play: &Play, palette: &Palette, name: &str, value: &Value) -> String {
    let text = abbreviate(play, value);
    let mut attribute = String::new();
    if let Value::Word(_) = value
        && let Some(fill) = palette.fill_of_value(&text)
    {
        attribute = format!(" data-fill='{}'", fill.name());
    }

    let separator = if name.chars().count() < BARE_NAME_LENGTH_MIN {
        "\u{a0}=\u{a0}"
    } else {
        FIXED_SPACE
    };
    format!(
        "{}{separator}<strong{attribute}>{}</strong>",
        with_spaces(name),
        escape_html(&text)
    )
}

fn render_value(play: &Play, value: &Value) -> String {
    escape_html(&abbreviate(play, value))
}
