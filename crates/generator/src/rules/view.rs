//! Turns the rules of a scene into the HTML of the rule view: all of them for the player, which
//! marks the one that ran, or the marked rule of each beat for paper and exports.
//!
//! `web/player/simulation/subject.js` and `web/player/rule_card.js` choose and mark likewise.

use crate::deck::code::highlight::escape_html;
use crate::moment::beats::{find_subject, play_events};
use crate::protocol::program::{Program, RoleId, Rule, Trigger};
use crate::protocol::value::Value;
use crate::protocol::visit;
use crate::pseudocode::code::with_spaces;
use crate::pseudocode::group::{
    Alternative, LineKind, RuleGroup, RuleLine, RuleRow, absent_labels, printer, source_lines_of,
};
use crate::pseudocode::trace::{RowMark, Trace, abbreviate};
use crate::scene::Scene;
use crate::scene::algorithm::Algorithm;
use crate::scene::picture::palette::Palette;
use crate::scene::play::Play;
use crate::scene::run::Run;
use crate::simulation::timeline::Event;
use crate::words::fill_placeholders;

/// Rows are indented no further than this.
pub(super) const DEPTH_MAX: usize = 4;

/// Renders all groups of rules that the actors of a scene have.
pub fn render_rules(run: &Run) -> String {
    let play = &run.play;
    let absent = absent_labels(play);
    let writer = ViewWriter {
        play,
        algorithm: run.algorithm.as_deref(),
        event: None,
        switches: play.switchable_labels().map(String::as_str).collect(),
    };
    let roles = play.program.role_ids();
    let mut html = String::new();
    for role in roles.filter(|it| play.cluster.actors_of_role(*it).next().is_some()) {
        for group in printer(play, &absent).groups(role) {
            let names: Vec<String> = group.parameters.iter().map(|it| with_spaces(it)).collect();
            html += &format!(
                "<div hidden data-role='{}' data-names='{}'><h2><i>{}:</i> {}</h2>{}</div>",
                role.0,
                names.join(","),
                escape_html(play.program.roles[role].display_name()),
                group.heading.to_html(None),
                writer.alternatives(role, &group)
            );
        }
    }
    html
}

/// Renders the rule of each beat of the story, if the slide opens with the rule view.
pub fn render_rule_of_each_beat(scene: &Scene) -> Vec<String> {
    let Some(run) = scene.run.as_ref().filter(|it| it.play.controls.opens_rule) else {
        return Vec::new();
    };
    let (play, palette) = (&run.play, &*scene.picture.palette);
    let mut world = play.opening.clone();
    let mut views: Vec<String> = Vec::new();
    for index in 0..play.story.beats.len() {
        let events = play_events(play, index, &mut world, |_| true);
        let subject = find_subject(play, index, &events);
        let subject = subject.and_then(|it| Some((it.event, it.trace.as_ref()?)));
        views.push(match (subject, views.last()) {
            (Some((event, trace)), _) => render_event(run, palette, event, trace),
            // A sentence during which nothing happens comments on the one before.
            (None, Some(previous)) if events.is_empty() => previous.clone(),
            _ => format!("<p>{}</p>", escape_html(play.words.text("rule_none"))),
        });
    }
    let framed = views
        .iter()
        .map(|it| format!("<div class='rule' dir='ltr'>{it}</div>"));
    framed.collect()
}

fn render_event(run: &Run, palette: &Palette, event: &Event, trace: &Trace) -> String {
    let play = &run.play;
    let absent = absent_labels(play);
    let role = play.cluster.role_of(event.outcome.actor);
    let groups = printer(play, &absent).groups(role);
    let was_tried = |it: &Alternative<'_>| trace.tried.contains(&it.rule);
    let Some(group) = (groups.iter()).find(|it| it.alternatives.iter().any(was_tried)) else {
        return format!("<p>{}</p>", escape_html(play.words.text("rule_none")));
    };
    let writer = ViewWriter {
        play,
        algorithm: run.algorithm.as_deref(),
        event: Some((event, trace)),
        switches: Vec::new(),
    };
    let heading = render_heading(play, palette, event, trace, group);
    let alternatives = writer.alternatives(role, group);
    format!("<div class='traced'><h2>{heading}</h2>{alternatives}</div>")
}

/// Says what has happened: `A2 gets accept(serial 1, request add 10) from P1`.
fn render_heading(
    play: &Play,
    palette: &Palette,
    event: &Event,
    trace: &Trace,
    group: &RuleGroup<'_>,
) -> String {
    let name = |actor| escape_html(&abbreviate(play, &Value::Actor(actor)));
    let named = group.parameters.iter().zip(&trace.arguments);
    let arguments: Vec<String> = named
        .map(|(name, value)| {
            let text = abbreviate(play, value);
            let fill = palette
                .fill_of_value(&text)
                .filter(|_| matches!(value, Value::Word(_)));
            let text = escape_html(&text);
            let fill = fill.map_or(String::new(), |it| format!(" data-fill='{}'", it.name()));
            // `n 1` would not read as a name and a value.
            let sign = if name.chars().count() < 3 {
                "=\u{a0}"
            } else {
                ""
            };
            format!(
                "{}\u{a0}{sign}<strong{fill}>{text}</strong>",
                with_spaces(name)
            )
        })
        .collect();
    let call = |name: &str| match arguments.as_slice() {
        [] => with_spaces(name),
        all => format!("{}<span>({})</span>", with_spaces(name), all.join(", ")),
    };

    let program = &play.program;
    let (word, what) = match &play.rules().role(event.outcome.actor).rules[trace.tried[0]].trigger {
        Trigger::Message { message, .. } if program.crash == Some(*message) => (
            "rule_crash",
            escape_html(&abbreviate(play, &trace.arguments[0])),
        ),
        Trigger::Message { message, .. } => ("rule_gets", call(&program.messages[*message])),
        Trigger::Action { name, after, .. } if after.is_some() => ("rule_timer", call(name)),
        Trigger::Action { name, .. } => ("rule_does", call(name)),
        Trigger::Restart => ("rule_restarts", String::new()),
    };
    let from = (event.outcome.envelope.as_ref()).map_or(String::new(), |it| name(it.from));
    let who = name(event.outcome.actor);
    let parts = [("who", who.as_str()), ("what", &what), ("from", &from)];
    fill_placeholders(&escape_html(play.words.text(word)), &parts)
}

/// Writes the rules of a group.
struct ViewWriter<'a> {
    play: &'a Play,
    /// The figure of its protocol, if the deck has one.
    algorithm: Option<&'a Algorithm>,
    /// The event to mark. Without one, rows get the attributes that the player needs to do so.
    event: Option<(&'a Event, &'a Trace)>,
    /// The labels that readers may switch.
    switches: Vec<&'a str>,
}

impl ViewWriter<'_> {
    fn alternatives(&self, role: RoleId, group: &RuleGroup<'_>) -> String {
        let all = group.alternatives.iter();
        let mut html: String = all.map(|it| self.alternative(role, it)).collect();

        // What happens if no guard holds is not written anywhere.
        let rules = &self.play.program.roles[role].rules;
        let mut own = group.alternatives.iter().map(|it| &rules[it.rule]);
        let is_message = matches!(
            rules[group.alternatives[0].rule].trigger,
            Trigger::Message { .. }
        );
        let fallback = match own.any(Rule::is_queued) {
            true => "rule_wait",
            false if is_message => "rule_ignore",
            false => "rule_idle",
        };
        let (attribute, state) = match self.event {
            None => ("hidden", ""),
            Some((_, trace)) if trace.ran.is_none() => ("data-is='ran'", " data-is='ran'"),
            Some(_) => return html,
        };
        if rules[group.alternatives[0].rule].action_name().is_none() {
            html += &format!(
                "<div {attribute}><p class='else'><span><b>otherwise</b></span></p>\
                 <p class='idle' data-depth='1'{state}><span>{}</span></p></div>",
                escape_html(self.play.words.text(fallback))
            );
        }
        html
    }

    fn alternative(&self, role: RoleId, alternative: &Alternative<'_>) -> String {
        let Alternative { rule, node, lines } = alternative;
        let attributes = match self.event {
            Some((_, trace)) if trace.ran == Some(*rule) => "data-is='ran'".to_string(),
            Some((_, trace)) if trace.tried.contains(rule) => "data-is='failed'".to_string(),
            Some(_) => "data-is='untried'".to_string(),
            None => {
                let ranges = source_lines_of(node)
                    .into_iter()
                    .chain([node.range.clone()]);
                let end = ranges.map(|it| it.start).max().unwrap_or_default();
                let [first, last] = [node.range.start, end].map(|it| {
                    self.play
                        .full_program
                        .source
                        .span(it..it)
                        .line_and_column()
                        .0
                });
                format!("data-rule='{rule}' data-source='{first} {last}'")
            }
        };

        // If a rule is folded, the line that says most about it stays.
        let is_statement = |it: &RuleLine<'_>| !matches!(it.kind, LineKind::Guard | LineKind::Else);
        let is_plain_send = |it: &RuleLine<'_>| it.kind == LineKind::Send && it.rows[0].depth <= 1;
        let gist = (lines.iter().rposition(is_plain_send)).or(lines.iter().position(is_statement));

        let offsets = offsets_in_player(&self.play.switchable_program, role, *rule);
        let rows = lines.iter().enumerate().map(|(index, line)| {
            let node = offsets.iter().position(|it| Some(*it) == line.offset);
            self.line(*rule, line, node, gist == Some(index))
        });
        format!("<div {attributes}>{}</div>", rows.collect::<String>())
    }

    /// Whether the figure of the protocol leaves out a condition, which can go without a gap.
    fn is_bookkeeping(&self, row: &RuleRow) -> bool {
        let names = self.algorithm.iter().flat_map(|it| &it.bookkeeping);
        let names: Vec<&str> = names.map(String::as_str).collect();
        let mut ranges = row.further_condition.iter();
        ranges.any(|it| printer(self.play, &[]).mentions(it.clone(), &names))
    }

    /// Writes the rows of a line. `node` is the index by which the player knows it.
    fn line(&self, rule: usize, line: &RuleLine<'_>, node: Option<usize>, is_gist: bool) -> String {
        let play = self.play;
        let is_struck = (line.labels.iter()).any(|it| play.omits_labelled_lines(&it.to_string()));
        let trace = self.event.map(|(_, trace)| trace);
        let is_failed =
            trace.is_some_and(|it| line.offset.is_some_and(|offset| it.is_failed_guard(offset)));
        let classes = [
            ("guard", line.kind == LineKind::Guard),
            ("else", line.kind == LineKind::Else),
            ("assignment", line.kind == LineKind::Assignment),
            ("internal", line.is_internal),
            ("gist", is_gist),
            ("struck", is_struck),
            ("idle", line.kind == LineKind::Idle),
        ];
        let classes: Vec<&str> = classes.iter().filter(|it| it.1).map(|it| it.0).collect();
        let switches = (line.labels.iter().copied()).filter(|it| self.switches.contains(it));
        let switches = switches.collect::<Vec<_>>().join(" ");
        // A line that the scene itself lacks stays struck out, whatever readers switch.
        let is_switched = |label: &&str| {
            self.switches.contains(label) || !play.omits_labelled_lines(&label.to_string())
        };
        let switches = Some(switches).filter(|_| line.labels.iter().all(is_switched));

        let envelope = self
            .event
            .and_then(|(event, _)| event.outcome.envelope.as_ref());
        let sender = envelope.map(|it| abbreviate(play, &Value::Actor(it.from)));
        let rows = line.rows.iter().enumerate().map(|(nth, row)| {
            let mark = trace.and_then(|it| mark_of_row(it, rule, line, nth));
            let has_switch =
                nth == 0 && line.has_own_label && self.switches.contains(&line.labels[0]);
            let operands = row.operands.as_ref().filter(|_| trace.is_none());
            let class = self.is_bookkeeping(row).then_some("bookkeeping");
            let classes: Vec<&str> = classes.iter().copied().chain(class).collect();
            let attributes = [
                ("class", Some(classes.join(" "))),
                (
                    "data-depth",
                    (row.depth > 0).then(|| row.depth.min(DEPTH_MAX).to_string()),
                ),
                (
                    "data-node",
                    node.filter(|_| trace.is_none()).map(|it| it.to_string()),
                ),
                ("data-of", operands.map(|it| it.join("|"))),
                ("data-failed", is_failed.then(|| "true".to_string())),
                ("data-line", switches.clone()),
                (
                    "data-switch",
                    has_switch.then(|| line.labels[0].to_string()),
                ),
                ("data-is", mark.as_ref().map(|it| state_of(it).to_string())),
            ];
            let note = mark.filter(|it| !it.note.is_empty());
            format!(
                "<p{}><span>{}</span>{}</p>",
                render_attributes(&attributes),
                row.code.to_html(sender.as_deref()),
                note.map_or(String::new(), |it| format!(
                    "<small>{}</small>",
                    escape_html(&it.note)
                ))
            )
        });
        rows.collect()
    }
}

fn mark_of_row(trace: &Trace, rule: usize, line: &RuleLine<'_>, nth: usize) -> Option<RowMark> {
    match line.offset {
        Some(offset) => trace.marks.get(&offset)?.get(nth)?.clone(),
        None => (trace.ran == Some(rule) && line.kind == LineKind::Idle).then(|| RowMark {
            holds: None,
            note: String::new(),
            comparison: None,
        }),
    }
}

fn state_of(mark: &RowMark) -> &'static str {
    match mark.holds {
        Some(true) => "yes",
        Some(false) => "no",
        None => "ran",
    }
}

/// Writes the attributes that have a value.
fn render_attributes(attributes: &[(&str, Option<String>)]) -> String {
    let set = attributes.iter().filter_map(|(name, value)| {
        let value = value.as_ref().filter(|it| !it.is_empty())?;
        Some(format!(
            " {name}='{}'",
            escape_html(value).replace('\'', "&#39;")
        ))
    });
    set.collect()
}

/// Returns the offsets of the guards and then of all statements of a rule, in the order in which
/// the player counts them.
fn offsets_in_player(program: &Program, role: RoleId, rule: usize) -> Vec<usize> {
    let rule = &program.roles[role].rules[rule];
    let mut offsets: Vec<usize> = rule.guards.iter().map(|it| it.range.start).collect();
    visit::walk_statements(&rule.body, &mut |it| offsets.push(it.range.start));
    offsets
}
