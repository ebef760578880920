//! Turns the chosen rules of a protocol into a figure like those in papers: the state and the rules
//! of each role, in columns. On a slide, it has a step for each role, or for each part of one.

use crate::comments::shown_program;
use crate::rules::columns::{ParagraphColumn, fill_steps};
use crate::rules::paragraphs::{Paragraph, print_role};
use deck::slides::Slide;
use draw::style::look::RoleLooks;
use markup::code::highlight::escape_html;
use scene::Scene;
use scene::algorithm::Algorithm;
use scene::play::Play;
use scene::pseudocode::printer::Printer;
use words::Words;

/// The number of lines that fit in a column on a slide, with the sizes in `algorithm.css`.
const COLUMN_LINES: usize = 19;
/// The same if the slide has a caption below the figure.
const COLUMN_LINES_WITH_CAPTION: usize = 16;
/// The most lines that a column has in a figure with larger type.
const SHORT_COLUMN_LINES: usize = 8;

/// The figure, divided into steps.
pub(crate) struct AlgorithmFigure {
    steps: Vec<FigureStep>,
    /// How to read it, as HTML.
    key: String,
}

/// What a slide shows at once.
struct FigureStep {
    role: String,
    /// The role as readers know it.
    title: String,
    columns: Vec<ParagraphColumn>,
}

impl AlgorithmFigure {
    /// Returns the figure that a slide shows, if its scene is one.
    pub fn on_slide(slide: &Slide, scene: Option<&Scene>) -> Option<AlgorithmFigure> {
        let scene = scene?;
        let algorithm = scene.parsed.algorithm()?;
        let words = scene.picture.words();
        let column_lines = if slide.caption.html.is_empty() {
            COLUMN_LINES
        } else {
            COLUMN_LINES_WITH_CAPTION
        };
        Some(AlgorithmFigure::divided(algorithm, words, column_lines))
    }

    /// Prints the rules.
    pub fn new(algorithm: &Algorithm, words: &Words) -> AlgorithmFigure {
        AlgorithmFigure::divided(algorithm, words, COLUMN_LINES)
    }

    /// Prints the rules that the slide of `play` offers beside its picture.
    pub fn offered_by(play: &Play, algorithm: &Algorithm) -> AlgorithmFigure {
        let shown = Algorithm {
            program: shown_program(&algorithm.program, play).into_owned().into(),
            protocol: algorithm.protocol.clone(),
            roles: algorithm.roles.clone(),
            bookkeeping: algorithm.bookkeeping.clone(),
        };
        AlgorithmFigure::new(&shown, play.words())
    }

    fn divided(algorithm: &Algorithm, words: &Words, column_lines: usize) -> AlgorithmFigure {
        let program = &algorithm.program;
        let absent_names: Vec<&str> = algorithm.bookkeeping.iter().map(String::as_str).collect();
        let mut absent_labels = absent_names.clone();
        for &label in &program.off_labels {
            absent_labels.push(&program.labels[usize::from(label)]);
        }
        let printer = Printer {
            program,
            words,
            absent_labels: &absent_labels,
            absent_names: &absent_names,
        };

        let mut steps = Vec::new();
        for (role, rules) in &algorithm.roles {
            let paragraphs = print_role(printer, *role, rules);
            let role = &program.roles[*role];
            for columns in fill_steps(paragraphs, column_lines) {
                steps.push(FigureStep {
                    role: role.name.clone(),
                    title: role.display_name().to_string(),
                    columns,
                });
            }
        }

        AlgorithmFigure {
            steps,
            key: escape_html(words.text("algorithm_key")),
        }
    }

    /// Returns how often Next stays on its slide.
    pub fn count_later_steps(&self) -> usize {
        self.steps.len().saturating_sub(1)
    }

    /// Renders it for a slide, which shows one step at a time.
    pub fn render_in_steps(&self, looks: &RoleLooks) -> String {
        let mut steps = String::new();
        for index in 0..self.steps.len() {
            let step = self.render_step(index, looks);
            if index == 0 {
                steps += &format!("<div>{step}</div>");
            } else {
                steps += &format!("<div data-step='{index}'>{step}</div>");
            }
        }

        let class = self.class_of_steps();
        format!("<div class='{class}' dir='ltr' data-points>{steps}</div>")
    }

    /// Renders each step by itself, for the sheets of an export.
    pub fn render_each_step(&self, looks: &RoleLooks) -> Vec<String> {
        let class = self.class_of_steps();
        let to_sheet = |step| format!("<div class='{class}' dir='ltr'><div>{step}</div></div>");

        // A slide needs a sheet even if its rules do nothing.
        if self.steps.is_empty() {
            return vec![to_sheet(String::new())];
        }
        (0..self.steps.len())
            .map(|index| to_sheet(self.render_step(index, looks)))
            .collect()
    }

    /// Renders all of it as one text, which the style sheet sets in columns.
    pub fn render_whole(&self, looks: &RoleLooks) -> String {
        let mut roles = String::new();
        for steps in self.steps.chunk_by(|one, next| one.role == next.role) {
            let mut html = steps[0].render_title("", looks);
            for paragraph in steps.iter().flat_map(|step| &step.columns).flatten() {
                html += &format!("<div>{}</div>", paragraph.html);
            }
            roles += &format!("<div>{html}</div>");
        }

        let key = format!("<p dir='auto'>{}</p>", self.key);
        format!("<div class='algorithm complete' dir='ltr'>{roles}{key}</div>")
    }

    /// Short rules get larger type.
    fn class_of_steps(&self) -> &'static str {
        let mut columns = self.steps.iter().flat_map(|step| &step.columns);
        if columns.all(|column| count_lines(column) <= SHORT_COLUMN_LINES) {
            "algorithm steps short"
        } else {
            "algorithm steps"
        }
    }

    fn render_step(&self, index: usize, looks: &RoleLooks) -> String {
        let step = &self.steps[index];
        let counter = match self.steps.len() {
            1 => String::new(),
            n_steps => format!(" <small>{} / {n_steps}</small>", index + 1),
        };

        let mut html = step.render_title(&counter, looks);
        for column in &step.columns {
            html += &render_column(column);
        }
        html
    }
}

impl FigureStep {
    fn render_title(&self, counter: &str, looks: &RoleLooks) -> String {
        let class = looks.look_of_role(&self.role).class;
        let title = escape_html(&self.title);
        format!("<h2 class='{class}'>{title}{counter}</h2>")
    }
}

/// Renders a column. One that begins in the middle of a group repeats the group's heading.
fn render_column(column: &[Paragraph]) -> String {
    let mut html = String::new();
    for (index, paragraph) in column.iter().enumerate() {
        let heading = match &paragraph.repeated_heading {
            Some(heading) if index == 0 => heading.html.as_str(),
            _ => "",
        };
        html += &format!("<div>{heading}{}</div>", paragraph.html);
    }
    format!("<div class='column'>{html}</div>")
}

fn count_lines(column: &[Paragraph]) -> usize {
    column.iter().map(|paragraph| paragraph.n_lines).sum()
}
