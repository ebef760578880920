//! Turns the rules of a scene into the HTML of the rule view: all of them for the player, which
//! marks the one that ran, or single cards with their marks for paper, exports and baked slides.
//!
//! `web/player/simulation/subject.js` and `web/player/panels/rule_card.js` do the same.

use crate::rules::heading::render_heading;
use bake::shots::RuleCard;
use markup::code::highlight::escape_html;
use protocol::ast::RuleNode;
use protocol::program::{Program, RoleId, Trigger};
use protocol::value::Value;
use protocol::visit;
use scene::algorithm::Algorithm;
use scene::picture::colours::palette::Palette;
use scene::picture::frames::beats::{find_subject, play_events};
use scene::picture::frames::reason::name_operands;
use scene::play::Play;
use scene::pseudocode::code::with_spaces;
use scene::pseudocode::group::{Alternative, RuleGroup, group_rules, source_lines_of};
use scene::pseudocode::line::{DEPTH_MAX, LineKind, RuleLine, RuleRow};
use scene::pseudocode::printer::{Printer, absent_labels};
use scene::pseudocode::trace::{RowMark, Trace};
use scene::pseudocode::values::abbreviate;
use scene::run::Run;
use scene::{Picture, Scene};
use simulation::timeline::Event;

/// Renders all groups of rules that the actors of a scene have.
pub(crate) fn render_rules(run: &Run, picture: &Picture) -> String {
    let play = &run.play;
    let absent = absent_labels(play);
    let printer = Printer::for_play(play, &absent);
    let writer = ViewWriter {
        play,
        algorithm: run.algorithm.as_deref(),
        picture: Some(picture),
        trace: None,
        chosen: None,
        sender: None,
        switches: play.switches().offered().map(String::as_str).collect(),
    };

    let has_actors = |role: &RoleId| play.cluster().actors_of_role(*role).next().is_some();
    let mut html = String::new();
    for role in play.program().role_ids().filter(has_actors) {
        for group in group_rules(printer, role) {
            html += &format!(
                "<div hidden data-role='{}' data-names='{}'>{}</div>",
                role.0,
                with_spaces(&group.parameters.join(",")),
                writer.render_as_written(role, &group)
            );
        }
    }
    html
}

/// Renders the rule of each beat of the story, if the slide opens with the rule view.
pub(crate) fn render_rule_of_each_beat(scene: &Scene) -> Vec<String> {
    let Some(run) = &scene.run else {
        return Vec::new();
    };
    let play = &run.play;
    if !play.controls().opens_rule {
        return Vec::new();
    }

    let mut world = play.opening().world().clone();
    let mut views: Vec<String> = Vec::new();
    for index in 0..play.story().beats.len() {
        let events = play_events(play, index, &mut world, |_| true);

        // A sentence during which nothing happens comments on the one before.
        if events.is_empty()
            && let Some(previous) = views.last()
        {
            views.push(previous.clone());
            continue;
        }

        let subject = find_subject(play, index, &events);
        let card = subject.and_then(|subject| Some((subject.event, subject.trace.as_ref()?)));
        let card = card.map_or(RuleCard::Empty, |(event, trace)| {
            RuleCard::Traced(event, trace)
        });
        let html = render_card(run, scene.picture.palette(), card);
        views.push(format!("<div class='rule' dir='ltr'>{html}</div>"));
    }
    views
}

/// Renders one card, for a page that has no player to mark it.
pub(crate) fn render_card(run: &Run, palette: &Palette, card: RuleCard<'_>) -> String {
    let html = match card {
        RuleCard::Empty => None,
        RuleCard::Written(role, rule) => render_chosen_rule(run, role, rule),
        RuleCard::Traced(event, trace) => render_event(run, palette, event, trace),
    };
    html.unwrap_or_else(|| format!("<p>{}</p>", escape_html(run.play.words().text("rule_none"))))
}

/// Renders the group of a rule that has not run yet. Returns `None` if it is not printed.
fn render_chosen_rule(run: &Run, role: RoleId, rule: usize) -> Option<String> {
    let play = &run.play;
    let absent = absent_labels(play);
    let groups = group_rules(Printer::for_play(play, &absent), role);
    let is_chosen = |alternative: &Alternative<'_>| alternative.rule == rule;
    let group = groups
        .iter()
        .find(|group| group.alternatives.iter().any(is_chosen))?;

    let writer = ViewWriter {
        play,
        algorithm: run.algorithm.as_deref(),
        picture: None,
        trace: None,
        chosen: Some(rule),
        sender: None,
        switches: Vec::new(),
    };
    let html = writer.render_as_written(role, group);
    Some(format!("<div class='written'>{html}</div>"))
}

/// Renders the rules that an event has tried, with its marks. Returns `None` if none is printed.
fn render_event(run: &Run, palette: &Palette, event: &Event, trace: &Trace) -> Option<String> {
    let play = &run.play;
    let outcome = &event.outcome;

    let absent = absent_labels(play);
    let role = play.cluster().role_of(outcome.actor);
    let groups = group_rules(Printer::for_play(play, &absent), role);
    let was_tried = |alternative: &Alternative<'_>| trace.tried.contains(&alternative.rule);
    let group = groups
        .iter()
        .find(|group| group.alternatives.iter().any(was_tried))?;

    let envelope = outcome.envelope.as_ref();
    let writer = ViewWriter {
        play,
        algorithm: run.algorithm.as_deref(),
        picture: None,
        trace: Some(trace),
        chosen: None,
        sender: envelope.map(|envelope| abbreviate(play, &Value::Actor(envelope.from))),
        switches: Vec::new(),
    };
    let heading = render_heading(play, palette, event, trace, group);
    let rules = writer.render_group(role, group);
    // The style sheet capitalizes the heading, which must not change a name like `pay-api`.
    let who = abbreviate(play, &Value::Actor(outcome.actor));
    let is_as_typed = who.starts_with(char::is_lowercase) && words::has_fixed_spelling(&who);
    let class = if is_as_typed { " class='as-typed'" } else { "" };
    Some(format!(
        "<div class='traced'><h2{class}>{heading}</h2>{rules}</div>"
    ))
}

/// Writes the rules of a group.
struct ViewWriter<'a> {
    play: &'a Play,
    /// The figure of its protocol, if the deck has one.
    algorithm: Option<&'a Algorithm>,
    /// The picture in which the player draws the reasons for refusals, if the rules are for it.
    picture: Option<&'a Picture>,
    /// The event to mark. Without one, rows get the attributes that the player needs to do so.
    trace: Option<&'a Trace>,
    /// The index of the rule that stands out before any has run.
    chosen: Option<usize>,
    /// The name of the actor whose message has caused that event.
    sender: Option<String>,
    /// The labels that readers may switch.
    switches: Vec<&'a str>,
}

/// A line of the view, with what all its rows have in common.
struct ViewLine<'a> {
    line: &'a RuleLine<'a>,
    role: RoleId,
    /// The index of its rule.
    rule: usize,
    /// The index by which the player knows it.
    index_in_player: Option<usize>,
    classes: Vec<&'static str>,
    /// The labels with which readers can strike it out, separated by spaces.
    switches: String,
}

impl ViewWriter<'_> {
    /// Renders a group under the heading that it has in the protocol.
    fn render_as_written(&self, role: RoleId, group: &RuleGroup<'_>) -> String {
        format!(
            "<h2><i>{}:</i> {}</h2>{}",
            escape_html(self.play.program().roles[role].display_name()),
            group.heading.to_html(None),
            self.render_group(role, group)
        )
    }

    fn render_group(&self, role: RoleId, group: &RuleGroup<'_>) -> String {
        let mut html = String::new();
        for alternative in &group.alternatives {
            html += &self.render_alternative(role, alternative);
        }
        html.extend(self.render_fallback(role, group));
        html
    }

    /// Renders what happens if no guard holds, which the protocol does not spell out.
    fn render_fallback(&self, role: RoleId, group: &RuleGroup<'_>) -> Option<String> {
        let rules = &self.play.program().roles[role].rules;
        let first_rule = &rules[group.alternatives[0].rule];
        if first_rule.action_name().is_some() {
            return None;
        }

        let (rule_attribute, row_attribute) = match self.trace {
            None => ("hidden", ""),
            Some(trace) if trace.ran.is_none() => ("data-is='ran'", " data-is='ran'"),
            Some(_) => return None,
        };

        let is_queued = group
            .alternatives
            .iter()
            .any(|alternative| rules[alternative.rule].is_queued());
        let text_key = if is_queued {
            "rule_wait"
        } else if matches!(first_rule.trigger, Trigger::Message { .. }) {
            "rule_ignore"
        } else {
            "rule_idle"
        };
        Some(format!(
            "<div {rule_attribute}><p class='else'><span><b>otherwise</b></span></p>\
             <p class='idle' data-depth='1'{row_attribute}><span>{}</span></p></div>",
            escape_html(self.play.words().text(text_key))
        ))
    }

    fn render_alternative(&self, role: RoleId, alternative: &Alternative<'_>) -> String {
        let rule = alternative.rule;
        let attributes = match self.trace {
            Some(trace) if trace.ran == Some(rule) => "data-is='ran'".to_string(),
            Some(trace) if trace.tried.contains(&rule) => "data-is='failed'".to_string(),
            Some(_) => "data-is='untried'".to_string(),
            None if self.chosen == Some(rule) => format!("data-rule='{rule}' class='chosen'"),
            None => {
                let first = self.line_number(alternative.node.range.start);
                let last = self.line_number(offset_of_last_line(alternative.node));
                format!("data-rule='{rule}' data-source='{first} {last}'")
            }
        };

        let gist = find_gist(&alternative.lines);
        let offsets = offsets_in_player(self.play.switches().switchable(), role, rule);
        let mut rows = String::new();
        for (index, line) in alternative.lines.iter().enumerate() {
            let view_line = ViewLine {
                role,
                line,
                rule,
                index_in_player: offsets
                    .iter()
                    .position(|&offset| Some(offset) == line.offset),
                classes: self.classes_of_line(line, gist == Some(index)),
                switches: self.switches_of_line(line),
            };
            for row_index in 0..line.rows.len() {
                rows += &self.render_row(&view_line, row_index);
            }
        }
        format!("<div {attributes}>{rows}</div>")
    }

    fn classes_of_line(&self, line: &RuleLine<'_>, is_gist: bool) -> Vec<&'static str> {
        let is_struck = line.labels.iter().any(|label| self.is_struck(label));
        let classes = [
            ("guard", line.kind == LineKind::Guard),
            ("else", line.kind == LineKind::Else),
            ("assignment", line.kind == LineKind::Assignment),
            ("internal", line.is_internal),
            ("gist", is_gist),
            ("struck", is_struck),
            ("idle", line.kind == LineKind::Idle),
        ];
        classes
            .into_iter()
            .filter_map(|(class, applies)| applies.then_some(class))
            .collect()
    }

    fn switches_of_line(&self, line: &RuleLine<'_>) -> String {
        let mut switches = Vec::new();
        for &label in &line.labels {
            if self.switches.contains(&label) {
                switches.push(label);
            } else if self.is_struck(label) {
                // A line that the scene itself lacks stays struck out, whatever readers switch.
                return String::new();
            }
        }
        switches.join(" ")
    }

    fn render_row(&self, view_line: &ViewLine<'_>, row_index: usize) -> String {
        let ViewLine { line, rule, .. } = *view_line;
        let mut attributes = self.attributes_of_row(view_line, row_index);

        let mut note = String::new();
        if let Some(trace) = self.trace
            && let Some(mark) = mark_of_row(trace, rule, line, row_index)
        {
            attributes += &render_attribute("data-is", state_of(&mark));
            if !mark.note.is_empty() {
                note = format!("<small>{}</small>", escape_html(&mark.note));
            }
        }

        let code = line.rows[row_index].code.to_html(self.sender.as_deref());
        format!("<p{attributes}><span>{code}</span>{note}</p>")
    }

    /// Renders the attributes of a row, except that for its mark.
    fn attributes_of_row(&self, view_line: &ViewLine<'_>, row_index: usize) -> String {
        let line = view_line.line;
        let row = &line.rows[row_index];

        let mut classes = view_line.classes.clone();
        if self.is_bookkeeping(row) {
            classes.push("bookkeeping");
        }
        let mut html = render_attribute("class", &classes.join(" "));
        if row.depth > 0 {
            html += &render_attribute("data-depth", &row.depth.min(DEPTH_MAX).to_string());
        }

        if let Some(trace) = self.trace {
            if let Some(offset) = line.offset
                && trace.is_failed_guard(offset)
            {
                html += &render_attribute("data-failed", "true");
            }
        } else {
            if let Some(index) = view_line.index_in_player {
                html += &render_attribute("data-node", &index.to_string());
            }
            if let Some(picture) = self.picture
                && let Some(names) = name_operands(picture, self.play, view_line.role, row)
            {
                html += &render_attribute("data-of", &names.join("|"));
            }
        }

        html += &render_attribute("data-line", &view_line.switches);
        if row_index == 0 && line.has_own_label && self.switches.contains(&line.labels[0]) {
            html += &render_attribute("data-switch", line.labels[0]);
        }
        html
    }

    /// Whether the figure of the protocol leaves out a condition, which can go without a gap.
    fn is_bookkeeping(&self, row: &RuleRow) -> bool {
        let Some(algorithm) = self.algorithm else {
            return false;
        };
        let Some(condition) = &row.further_condition else {
            return false;
        };
        let names: Vec<&str> = algorithm.bookkeeping.iter().map(String::as_str).collect();
        Printer::for_play(self.play, &[]).mentions(condition.clone(), &names)
    }

    fn is_struck(&self, label: &str) -> bool {
        self.play.switches().omits(label)
    }

    fn line_number(&self, offset: usize) -> usize {
        let span = self.play.switches().full().source.span(offset..offset);
        let (line, _) = span.line_and_column();
        line
    }
}

/// Returns the index of the line that says most about a rule, and stays when the rule is folded:
/// its last `send` that is indented at most once, or else its first statement.
fn find_gist(lines: &[RuleLine<'_>]) -> Option<usize> {
    let last_send = lines
        .iter()
        .rposition(|line| line.kind == LineKind::Send && line.rows[0].depth <= 1);
    let first_statement = lines
        .iter()
        .position(|line| !matches!(line.kind, LineKind::Guard | LineKind::Else));
    last_send.or(first_statement)
}

fn mark_of_row(trace: &Trace, rule: usize, line: &RuleLine<'_>, row: usize) -> Option<RowMark> {
    if let Some(offset) = line.offset {
        return trace.marks.get(&offset)?.get(row)?.clone();
    }

    // The line of a rule that does nothing is not in the source, so the trace has no mark for it.
    let has_run = line.kind == LineKind::Idle && trace.ran == Some(rule);
    has_run.then(|| RowMark::ran(String::new()))
}

fn state_of(mark: &RowMark) -> &'static str {
    match mark.holds {
        Some(true) => "yes",
        Some(false) => "no",
        None => "ran",
    }
}

/// Renders an attribute after a space, or nothing if its value is empty.
fn render_attribute(name: &str, value: &str) -> String {
    if value.is_empty() {
        return String::new();
    }
    format!(" {name}='{}'", escape_html(value).replace('\'', "&#39;"))
}

fn offset_of_last_line(rule: &RuleNode) -> usize {
    let offsets = source_lines_of(rule).into_iter().map(|line| line.start);
    offsets.fold(rule.range.start, usize::max)
}

/// Returns the offsets of the guards and then of all statements of a rule, in the order in which
/// the player counts them.
fn offsets_in_player(program: &Program, role: RoleId, rule: usize) -> Vec<usize> {
    let rule = &program.roles[role].rules[rule];
    let mut offsets: Vec<usize> = rule.guards.iter().map(|guard| guard.range.start).collect();
    visit::walk_statements(&rule.body, &mut |statement| {
        offsets.push(statement.range.start);
    });
    offsets
}
