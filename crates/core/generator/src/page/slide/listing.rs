//! Turns the source of a protocol into the listing on a page.
//!
//! Roles and `channels keep order` appear as written, with one `<p>` per line and each rule in a
//! `<div>`, in the order of the wire form. Lines that the scene disables are struck out. Lines that
//! readers may toggle carry their label: `<code data-line='adopt'>`. Lines that are `off` are
//! omitted, unless the scene enables them or lets readers do so.

use draw::style::look::RoleLooks;
use markup::code::highlight::highlight_protocol_line;
use protocol::program::{LabelId, Program, Rule, Statement};
use protocol::visit;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

/// Renders the roles of `program` as HTML. Lines with a label in `disabled` are struck out, and
/// readers can toggle those with a label in `switches`.
pub(crate) fn render_protocol_listing(
    program: &Program,
    disabled: &[LabelId],
    switches: &[LabelId],
    looks: &RoleLooks,
) -> String {
    let text = &program.source.text;
    let line_ends: Vec<usize> = memchr::memchr_iter(b'\n', text.as_bytes()).collect();
    // The number of line breaks before an offset is its line, counted from 0.
    let line_of = |offset: usize| line_ends.partition_point(|end| *end < offset);

    let class_of = |word: &str| {
        let role = program
            .roles
            .iter()
            .find(|role| role.name == word || role.plural == word)?;
        Some(looks.look_of_role(&role.name).class)
    };

    let LineInfo { ends, mut labels } =
        LineInfo::from_program(program, &line_of, text.lines().count());
    let order_line = program.order.as_ref().map(|span| line_of(span.range.start));
    let is_absent = |label: &LabelId| {
        program.off_labels.contains(label) && disabled.contains(label) && !switches.contains(label)
    };

    let mut html = String::new();
    let mut in_role = false;
    let mut start = 0;
    // The last line of the open rule.
    let mut rule_end = None;
    // Whether the previous line ended an omitted rule.
    let mut is_after_absent = false;
    for (index, line) in text.lines().enumerate() {
        let range = start..start + line.trim_end().len();
        // `lines` drops a `\r` too, so the next line's start is taken from the line breaks.
        start = line_ends.get(index).map_or(text.len(), |end| end + 1);

        // An unindented line begins a top-level declaration.
        if !line.is_empty() && !line.starts_with([' ', '#']) {
            in_role = line.starts_with("role ") || order_line == Some(index);
        }
        if !in_role || line.starts_with('#') {
            continue;
        }

        let labels = labels.remove(&index).unwrap_or_default();
        let is_absent = labels.iter().any(is_absent);

        if ends[index] > 0 {
            // Scripts look up a rule by index, so an omitted rule still gets its element.
            html.push_str(if is_absent { "<div hidden>" } else { "<div>" });
            rule_end = Some(ends[index]);
        }

        // The blank line below an omitted rule is omitted with it.
        let is_omitted = is_absent || (is_after_absent && line.trim().is_empty());
        if !is_omitted {
            let coloured = highlight_protocol_line(&program.source, range, class_of);
            html.push_str(&render_listing_line(
                program, &coloured, &labels, disabled, switches,
            ));
        }

        is_after_absent = is_absent && rule_end.is_none_or(|last| last == index);
        if rule_end == Some(index) {
            html.push_str("</div>");
            rule_end = None;
        }
    }

    // Blank lines after the last role are dropped.
    while let Some(rest) = html.strip_suffix("<br>") {
        html.truncate(rest.len());
    }
    html
}

/// Renders one highlighted line, struck out if it is disabled, and with its labels if readers can
/// toggle it.
fn render_listing_line(
    program: &Program,
    highlighted: &str,
    labels: &BTreeSet<LabelId>,
    disabled: &[LabelId],
    switches: &[LabelId],
) -> String {
    let switch_names: Vec<&str> = labels
        .iter()
        .filter(|label| switches.contains(label))
        .map(|label| program.labels[usize::from(*label)].as_str())
        .collect();

    let (indent, code) = highlighted.split_at(highlighted.len() - highlighted.trim_start().len());
    let is_disabled = labels.iter().any(|label| disabled.contains(label));

    // HTML needs no `</p>` before the next paragraph or the end of its parent.
    if code.is_empty() {
        "<br>".to_string()
    } else if !switch_names.is_empty() {
        let names = switch_names.join(" ");
        let class = if is_disabled { " class='struck'" } else { "" };
        format!("<p>{indent}<code data-line='{names}'{class}>{code}</code>")
    } else if is_disabled {
        format!("<p>{indent}<s>{code}</s>")
    } else {
        format!("<p>{indent}{code}")
    }
}

/// The extent of each rule and the labels of each line, by line number.
struct LineInfo {
    /// For each line on which a rule begins, the last line of that rule; otherwise 0.
    ends: Vec<usize>,
    /// The labels of each line.
    labels: BTreeMap<usize, BTreeSet<LabelId>>,
}

impl LineInfo {
    /// Collects the information for a program of `n_lines` lines. `line_of` maps a byte offset to
    /// its line.
    fn from_program(
        program: &Program,
        line_of: &dyn Fn(usize) -> usize,
        n_lines: usize,
    ) -> LineInfo {
        let mut info = LineInfo {
            ends: vec![0; n_lines + 1],
            labels: BTreeMap::new(),
        };
        if let Some(span) = &program.order {
            let line = line_of(span.range.start);
            info.add_label(line..=line, program.order_label);
        }

        for role in &program.roles {
            for register in &role.registers {
                let line = line_of(register.range.start);
                info.add_label(line..=line, register.label);
            }
            for rule in &role.rules {
                if rule.register_chosen_at_start().is_none() {
                    info.add_rule(rule, line_of);
                }
            }
        }
        info
    }

    fn add_rule(&mut self, rule: &Rule, line_of: &dyn Fn(usize) -> usize) {
        let first = line_of(rule.range.start);
        let last = line_of(start_of_last_item_in_rule(rule));
        self.ends[first] = last;
        self.add_label(first..=last, rule.label);

        for guard in &rule.guards {
            let line = line_of(guard.range.start);
            self.add_label(line..=line, guard.label);
        }
        visit::walk_statements(&rule.body, &mut |statement| {
            let first = line_of(statement.range.start);
            let last = line_of(start_of_last_nested_statement(statement));
            self.add_label(first..=last, statement.label);
        });
    }

    fn add_label(&mut self, lines: RangeInclusive<usize>, label: Option<LabelId>) {
        let Some(label) = label else { return };
        for line in lines {
            self.labels.entry(line).or_default().insert(label);
        }
    }
}

/// Returns the offset at which the last guard or statement of a rule starts.
fn start_of_last_item_in_rule(rule: &Rule) -> usize {
    let guards = rule.guards.iter().map(|guard| guard.range.start);
    let body = rule.body.iter().map(start_of_last_nested_statement);
    let last = guards.chain(body).max().unwrap_or_default();
    last.max(rule.range.start)
}

/// Returns the offset at which the last nested statement starts, or else the statement itself.
fn start_of_last_nested_statement(statement: &Statement) -> usize {
    let mut last = 0;
    visit::walk_statements(std::slice::from_ref(statement), &mut |inner| {
        last = last.max(inner.range.start);
    });
    last
}
