//! Turns the chosen rules of a protocol into a figure like those in papers: the state and the rules
//! of each role, in columns. On a slide, it has a step for each role, or for each part of one.

use crate::deck::code::highlight::escape_html;
use crate::deck::slides::Slide;
use crate::draw::style::look::RoleLooks;
use crate::measure::WordWidths;
use crate::protocol::ast::{RegisterNode, RuleHead};
use crate::protocol::lexer::tokenize;
use crate::protocol::program::RoleId;
use crate::pseudocode::code::{Code, Spelling, with_spaces};
use crate::pseudocode::group::{Alternative, LineKind, Printer, RuleGroup, RuleLine};
use crate::rules::view::DEPTH_MAX;
use crate::scene::Scene;
use crate::scene::algorithm::Algorithm;
use crate::words::Words;

/// The sizes on a slide of 1280 by 720 pixels, as in `algorithm.css`.
const FONT_PX: i32 = 20;
const COLUMN_PX: i32 = 516;
const INDENT_PX: i32 = 20;
/// The number of lines that fit in a column there, without a caption below it and with one.
const COLUMN_LINES: [usize; 2] = [19, 16];
/// The most lines that a column has in a figure with larger type.
const SHORT_COLUMN_LINES: usize = 8;

/// The figure, divided into steps.
pub struct AlgorithmFigure {
    steps: Vec<FigureStep>,
    /// How to read it, as HTML.
    key: String,
}

/// What a slide shows at once.
struct FigureStep {
    role: String,
    /// The role as readers know it.
    title: String,
    columns: Vec<Vec<Paragraph>>,
}

/// Lines that stay together: the state, or a rule.
#[derive(Default)]
struct Paragraph {
    html: String,
    /// The number of lines that it takes on a slide.
    height: usize,
    /// The heading that it needs at the top of a column, if it continues the block before it.
    continued: Option<Box<Paragraph>>,
}

impl AlgorithmFigure {
    /// Returns the figure that a slide shows, if its scene is one.
    pub fn on_slide(slide: &Slide, scene: Option<&Scene>) -> Option<AlgorithmFigure> {
        let (scene, has_caption) = (scene?, !slide.caption.html.is_empty());
        let column_lines = COLUMN_LINES[usize::from(has_caption)];
        Some(AlgorithmFigure::divided(
            scene.parsed.algorithm.as_ref()?,
            &scene.picture.words,
            column_lines,
        ))
    }

    /// Prints the rules.
    pub fn new(algorithm: &Algorithm, words: &Words) -> AlgorithmFigure {
        AlgorithmFigure::divided(algorithm, words, COLUMN_LINES[0])
    }

    fn divided(algorithm: &Algorithm, words: &Words, column_lines: usize) -> AlgorithmFigure {
        let program = &algorithm.program;
        let absent_names: Vec<&str> = algorithm.bookkeeping.iter().map(String::as_str).collect();
        let off = program.off_labels.iter();
        let off = off.map(|it| program.labels[usize::from(*it)].as_str());
        let absent_labels: Vec<&str> = off.chain(absent_names.clone()).collect();
        let printer = Printer {
            program,
            words,
            absent_labels: &absent_labels,
            absent_names: &absent_names,
        };

        let steps = algorithm.roles.iter().flat_map(|(role, rules)| {
            let steps = fill_steps(role_blocks(printer, *role, rules), column_lines);
            let role = &program.roles[*role];
            steps.into_iter().map(|columns| FigureStep {
                role: role.name.clone(),
                title: role.display_name().to_string(),
                columns,
            })
        });
        AlgorithmFigure {
            steps: steps.collect(),
            key: escape_html(words.text("algorithm_key")),
        }
    }

    /// Returns how often Next stays on its slide.
    pub fn count_later_steps(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }

    /// Renders it for a slide, which shows one step at a time.
    pub fn render_in_steps(&self, looks: &RoleLooks) -> String {
        let steps = (0..self.steps.len()).map(|index| match index {
            0 => format!("<div>{}</div>", self.render_step(index, looks)),
            _ => format!(
                "<div data-step='{index}'>{}</div>",
                self.render_step(index, looks)
            ),
        });
        let steps: String = steps.collect();
        format!(
            "<div class='{}' dir='ltr' data-points>{steps}</div>",
            self.class_of_steps()
        )
    }

    /// Renders each step by itself, for the sheets of an export.
    pub fn render_each_step(&self, looks: &RoleLooks) -> Vec<String> {
        let steps = (0..self.steps.len()).map(|index| self.render_step(index, looks));
        // A slide needs a sheet even if its rules do nothing.
        let steps = steps.chain(self.steps.is_empty().then(String::new));
        let class = self.class_of_steps();
        let frame = |it| format!("<div class='{class}' dir='ltr'><div>{it}</div></div>");
        steps.map(frame).collect()
    }

    /// Renders all of it as one text, which the style sheet sets in columns.
    pub fn render_whole(&self, looks: &RoleLooks) -> String {
        let mut html = String::new();
        for steps in self.steps.chunk_by(|a, b| a.role == b.role) {
            let blocks = steps.iter().flat_map(|it| it.columns.iter().flatten());
            let blocks: String = blocks.map(|it| format!("<div>{}</div>", it.html)).collect();
            html += &format!("<div>{}{blocks}</div>", steps[0].render_title("", looks));
        }
        let key = format!("<p dir='auto'>{}</p>", self.key);
        format!("<div class='algorithm complete' dir='ltr'>{html}{key}</div>")
    }

    /// Short rules get larger type.
    fn class_of_steps(&self) -> &'static str {
        let mut columns = self.steps.iter().flat_map(|it| &it.columns);
        match columns.all(|it| it.iter().map(|it| it.height).sum::<usize>() <= SHORT_COLUMN_LINES) {
            true => "algorithm steps short",
            false => "algorithm steps",
        }
    }

    fn render_step(&self, index: usize, looks: &RoleLooks) -> String {
        let step = &self.steps[index];
        let part = match self.steps.len() {
            1 => String::new(),
            all => format!(" <small>{} / {all}</small>", index + 1),
        };
        let columns = step.columns.iter().map(|blocks| {
            let heading = blocks[0].continued.as_ref().map_or("", |it| &it.html);
            let headings = [heading].into_iter().chain(std::iter::repeat(""));
            let blocks = blocks.iter().zip(headings);
            let blocks = blocks.map(|(it, heading)| format!("<div>{heading}{}</div>", it.html));
            format!("<div class='column'>{}</div>", blocks.collect::<String>())
        });
        step.render_title(&part, looks) + &columns.collect::<String>()
    }
}

impl FigureStep {
    fn render_title(&self, part: &str, looks: &RoleLooks) -> String {
        let class = looks.look_of_role(&self.role).class;
        format!(
            "<h2 class='{class}'>{}{part}</h2>",
            escape_html(&self.title)
        )
    }
}

impl Paragraph {
    fn add(&mut self, tag: &str, depth: usize, code: &Code, comment: &str) {
        let text = format!("{} {comment}", code.to_plain());
        let width = COLUMN_PX - INDENT_PX * (depth.min(DEPTH_MAX) as i32 + 1);
        // The words are measured as they wrap.
        let words = WordWidths::measure(&text.replace('\u{a0}', "."));
        self.height += words.count_regular_lines(FONT_PX, width);

        let depth = match depth {
            0 => String::new(),
            _ => format!(" data-depth='{}'", depth.min(DEPTH_MAX)),
        };
        let comment = match comment {
            "" => String::new(),
            _ => format!("\u{2003}<em>{}</em>", escape_html(comment)),
        };
        let parts = [code.to_html(None), comment].concat();
        self.html += &format!("<{tag}{depth}>{}</{tag}>", parts.trim_start());
    }
}

/// Returns the state of a role, and then the rules with these indices.
fn role_blocks(printer: Printer<'_>, role: RoleId, rules: &[usize]) -> Vec<Paragraph> {
    let mut groups = printer.groups(role);
    for group in &mut groups {
        group.alternatives.retain(|it| rules.contains(&it.rule));
        // That a message is otherwise ignored goes without saying.
        while group.alternatives.last().is_some_and(does_nothing) {
            group.alternatives.pop();
        }
    }
    groups.retain(|it| !it.alternatives.is_empty());
    // The author's order counts.
    groups.sort_by_key(|group| {
        rules
            .iter()
            .position(|it| *it == group.alternatives[0].rule)
    });

    let state = state_block(printer, role, &groups);
    let rules = groups.iter().flat_map(|it| group_blocks(printer, it));
    state.into_iter().chain(rules).collect()
}

fn does_nothing(rule: &Alternative<'_>) -> bool {
    let is_statement = |it: &RuleLine<'_>| it.offset.is_some() && it.kind != LineKind::Guard;
    !rule.lines.iter().any(is_statement)
}

/// Lists the registers that these rules use.
fn state_block(printer: Printer<'_>, role: RoleId, groups: &[RuleGroup<'_>]) -> Option<Paragraph> {
    let source = &printer.program.source;
    let lines = groups.iter().flat_map(|it| &it.alternatives);
    let offsets: Vec<usize> = lines
        .flat_map(|it| &it.lines)
        .filter_map(|it| it.offset)
        .collect();
    let is_used = |register: &&RegisterNode| {
        let name = register.name.text.as_str();
        let mentions =
            |offset: &usize| printer.mentions(*offset..end_of_line(printer, *offset), &[name]);
        !printer.absent_names.contains(&name) && offsets.iter().any(mentions)
    };
    let all = &printer.program.ast.roles[usize::from(role.0)].registers;
    let registers: Vec<&RegisterNode> = all.iter().filter(is_used).collect();

    let mut block = Paragraph::default();
    let heading = Code::default().keyword(printer.words.text("algorithm_state"));
    block.add("h3", 0, &heading, "");
    for register in &registers {
        let spelling = Spelling {
            source,
            renamed: &[],
            sender: None,
        };
        let mut code = Code::default().text(&with_spaces(&register.name.text));
        if let Some(role) = &register.table_role {
            code = code.text(&format!("[{}]", role.text));
        }
        code = code.text(" ←\u{a0}");
        code = match (&register.any_of, register.words.first()) {
            (Some(all), _) => code.text("any of ").source(spelling, all.range.clone()),
            (None, Some(word)) => code.text(&with_spaces(&word.text)),
            (None, None) => code.source(spelling, register.initial.range.clone()),
        };

        let durable = register
            .durable
            .then(|| printer.words.text("algorithm_durable"));
        let notes = durable
            .into_iter()
            .chain(comment_after(printer, register.range.start));
        block.add("p", 1, &code, &notes.collect::<Vec<_>>().join("; "));
    }
    (!registers.is_empty()).then_some(block)
}

fn group_blocks(printer: Printer<'_>, group: &RuleGroup<'_>) -> Vec<Paragraph> {
    let blocks = group.alternatives.iter().enumerate().map(|(nth, rule)| {
        let mut block = Paragraph::default();
        block.add("h3", 0, &group.heading, "");
        if nth > 0 {
            block = Paragraph {
                continued: Some(block.into()),
                ..Paragraph::default()
            };
        }
        if let RuleHead::Action {
            parameter: Some((name, domain)),
            ..
        } = &rule.node.head
        {
            let spelling = Spelling {
                source: &printer.program.source,
                renamed: &[],
                sender: None,
            };
            let code = Code::default().keyword("for any");
            let code = code.text(&format!(" {} in ", with_spaces(&name.text)));
            block.add("p", 1, &code.source(spelling, domain.range.clone()), "");
        }
        if let Some(comment) = comment_above(printer, rule.node.range.start) {
            block.add("p", 1, &Code::default(), comment);
        }

        for line in &rule.lines {
            let mut rows = line.rows.iter().map(|it| it.code.clone());
            let first = rows.next().unwrap_or_default();
            let code = rows.fold(first.unbroken(), |all, row| all.join(&row.unbroken()));
            block.add("p", line.rows[0].depth + 1, &code, "");
        }
        block
    });
    blocks.collect()
}

/// Divides blocks into steps of two columns. The rules for a message stay in one, if they fit.
fn fill_steps(mut blocks: Vec<Paragraph>, column_lines: usize) -> Vec<Vec<Vec<Paragraph>>> {
    let mut steps = Vec::new();
    while !blocks.is_empty() {
        let fits = |count: &usize| find_even_split(&blocks[..*count]).0 <= 3 * column_lines;
        let most = (2..=blocks.len()).take_while(fits).last().unwrap_or(1);
        let ends_group = |count: &usize| blocks.get(*count).is_none_or(|it| it.continued.is_none());
        let whole = (1..=most).rfind(ends_group).unwrap_or(most);
        // A group that needs two steps anyway may begin in this one.
        let end_of_next = (most..).find(ends_group).unwrap_or(most);
        let is_long = find_even_split(&blocks[whole..end_of_next]).0 > 3 * column_lines;
        let count = if is_long { most } else { whole };

        let mut left: Vec<Paragraph> = blocks.drain(..count).collect();
        let right = left.split_off(find_even_split(&left).1);
        steps.push(
            [left, right]
                .into_iter()
                .filter(|it| !it.is_empty())
                .collect(),
        );
    }
    steps
}

/// Returns the least height of the higher of two columns, and how many blocks the first then has.
/// Heights are in thirds of lines, because that is about the gap above a heading.
fn find_even_split(blocks: &[Paragraph]) -> (usize, usize) {
    let height = |column: &[Paragraph]| {
        let heading = column
            .first()
            .and_then(|it| it.continued.as_ref())
            .map_or(0, |it| it.height);
        let each = column
            .iter()
            .map(|it| 3 * it.height + usize::from(it.continued.is_none()));
        3 * heading + each.sum::<usize>()
    };
    let splits =
        (1..=blocks.len()).map(|at| (height(&blocks[..at]).max(height(&blocks[at..])), at));
    splits.min().unwrap_or_default()
}

fn end_of_line(printer: Printer<'_>, offset: usize) -> usize {
    let text = &printer.program.source.text;
    text[offset..]
        .find(['\r', '\n'])
        .map_or(text.len(), |it| offset + it)
}

/// Returns the comment at the end of the line in which `offset` is.
fn comment_after(printer: Printer<'_>, offset: usize) -> Option<&str> {
    let (source, end) = (&printer.program.source, end_of_line(printer, offset));
    let tokens = tokenize(source, offset..end);
    let rest = source.text[tokens.last()?.range.end..end].trim();
    Some(rest.strip_prefix('#')?.trim())
}

/// Returns the comment of one line above the one in which `offset` is.
fn comment_above(printer: Printer<'_>, offset: usize) -> Option<&str> {
    let mut lines = printer.program.source.text[..offset].rsplit('\n').skip(1);
    let comment = lines.next()?.trim().strip_prefix("# ")?;
    let is_longer = lines.next().is_some_and(|it| it.trim().starts_with('#'));
    (!is_longer).then_some(comment)
}
