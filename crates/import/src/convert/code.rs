//! Converts code blocks with their highlighted lines, and the cells that other programs run.

use crate::blocks::{Block, Inline, Quote};
use crate::cells::{parse_flag, split_cell_options};
use crate::convert::{Context, Converter, NESTING_MAX};
use crate::dom::{Element, is_one_of};
use crate::markup::find_formula;
use crate::results::{find_statements_with_results, is_timer};
use crate::source::Dialect;
use crate::text::{delimited, encode_attribute, excerpt};
use crate::yaml::Yaml;

const DIAGRAM_LANGUAGES: &str = "d2 dot graphviz mermaid plantuml puml tikz";
/// The maximum number of lines of a diagram's code that stay on the slide.
const DIAGRAM_LINES_MAX: usize = 14;

impl Converter<'_> {
    pub(super) fn convert_code(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let (info, text) = (element.get("info").trim(), element.text());
        let code = text.trim_start_matches('\n').trim_end();
        let language = parse_language(info);

        if let Some(format) = language.strip_prefix('=') {
            return self.convert_raw_block(format, code, context);
        }
        if language == "math" {
            return vec![Block::Paragraph(self.convert_formula(element, code, true))];
        }
        let mut words = info.split([' ', '{']);
        if words.any(|it| it == "magic-move") && context.depth < NESTING_MAX {
            return self.convert_code_stages(code, context.nested());
        }
        if info.contains("{monaco-run") {
            self.record_loss("its code no longer runs, so the result is missing");
        }
        let is_cell = info.starts_with('{')
            && info[1..].starts_with(char::is_alphabetic)
            && !info.starts_with("{all");
        let (options, code) = if is_cell {
            split_cell_options(info, code)
        } else {
            (Yaml::default(), code.to_string())
        };
        let is_included = !is_cell || self.cell_flag(&options, "include", true) == Some(true);
        if is_one_of(&language, DIAGRAM_LANGUAGES) && is_included {
            return self.convert_diagram(&language, code, context);
        }

        let (code, lines) = match self.deck.dialect {
            Dialect::Remark => strip_highlight_marks(&code),
            _ => (
                code,
                highlighted_lines(info, options.get("code-line-numbers")),
            ),
        };
        let info = if lines.is_empty() {
            language.clone()
        } else {
            format!("{language} {{{lines}}}")
        };
        let block = Block::Code {
            info,
            code: code.clone(),
        };
        if is_cell {
            return self.convert_cell(block, &language, &code, &options, context);
        }
        Vec::from_iter((!code.is_empty()).then_some(block))
    }

    /// Converts a block for another output format, of which slides show only the formulas.
    fn convert_raw_block(&mut self, format: &str, code: &str, context: Context) -> Vec<Block> {
        if is_one_of(format, "tex latex") && find_formula("", code).is_some() {
            let tree = self
                .renderer
                .parse(&code.replace("```", "").replace("~~~", ""));
            return self.convert_nodes(&tree.children, context);
        }
        self.record_loss(format!("raw `{format}` is left out: `{}`", excerpt(code)));
        Vec::new()
    }

    /// Converts code that the other program runs.
    fn convert_cell(
        &mut self,
        block: Block,
        language: &str,
        code: &str,
        options: &Yaml,
        context: Context,
    ) -> Vec<Block> {
        let [echo, include, eval, output] = [
            ("echo", false),
            ("include", true),
            ("eval", true),
            ("output", true),
        ]
        .map(|(key, default)| self.cell_flag(options, key, default));
        let has_result = include == Some(true) && eval != Some(false) && output != Some(false);
        let included = code.trim().trim_start_matches("knitr::");
        if let Some((path, _)) =
            delimited(included, "include_graphics(", ")").filter(|_| !included.contains('\n'))
            && has_result
            && eval.is_some()
        {
            let tree = self.renderer.parse(&write_figure(path, options));
            return self.convert_nodes(&tree.children, context);
        }

        let is_shown = echo == Some(true) && include == Some(true);
        let mut results = find_statements_with_results(language, code);
        if has_result && results.iter().any(|it| is_timer(it)) {
            self.record_loss("a timer is left out");
        }
        results.retain(|it| !is_timer(it));
        let has_result = has_result && !results.is_empty();
        let first = excerpt(results.first().map_or(code, String::as_str));
        if echo.is_none() || include.is_none() {
            self.record_loss(format!(
                "`{first}` is in the notes, because only R can tell whether to show it"
            ));
        }
        if has_result {
            let place = if is_shown {
                ""
            } else {
                "; the code is in the notes"
            };
            self.record_loss(format!("the result of running `{first}` is missing{place}"));
        }
        if is_shown || context.is_in_notes {
            return vec![block];
        }
        self.notes.push(block);
        Vec::from_iter(has_result.then(|| placeholder("Result of code", options.get("fig-cap"))))
    }

    /// Returns an option of a cell, or else of the deck. `None` if it is an expression.
    fn cell_flag(&self, options: &Yaml, key: &str, default: bool) -> Option<bool> {
        let setter = [options, &self.deck.cell_options]
            .into_iter()
            .find(|it| it.has(key));
        setter.map_or(Some(default), |it| parse_flag(it.get(key)))
    }

    fn convert_diagram(&mut self, language: &str, code: String, context: Context) -> Vec<Block> {
        if language == "mermaid" && mermaid::parse(&code).is_ok() {
            return vec![Block::Code {
                info: language.to_string(),
                code,
            }];
        }
        let is_short = code.lines().count() <= DIAGRAM_LINES_MAX || context.is_in_notes;
        let place = if is_short {
            "on the slide"
        } else {
            "in the notes"
        };
        self.record_loss(format!(
            "a `{language}` diagram is not rendered, and its code is {place}; add it as an SVG"
        ));
        // With its language, every build would repeat this message as a warning.
        let block = Block::Code {
            info: String::new(),
            code,
        };
        if is_short {
            return vec![block];
        }
        self.notes.push(block);
        vec![placeholder("Diagram", language)]
    }

    /// Converts Slidev's code that changes from step to step.
    fn convert_code_stages(&mut self, markdown: &str, context: Context) -> Vec<Block> {
        let mut stages = self.convert_nodes(&self.renderer.parse(markdown).children, context);
        let last = stages.pop();
        self.notes.extend(stages);
        self.record_loss(
            "animated code shows only its last step; the earlier steps are in the notes",
        );
        Vec::from_iter(last)
    }
}

/// Finds the language in the text after the backticks. That of a raw block begins with `=`.
fn parse_language(info: &str) -> String {
    let is_name = |it: char| it.is_ascii_alphanumeric() || "+#=_".contains(it);
    let language = info
        .trim_start_matches(['{', '.'])
        .split(|it| !is_name(it))
        .next();
    let language = language.filter(|it| !it.starts_with(|it: char| it.is_ascii_digit()));
    language
        .unwrap_or_default()
        .trim_end_matches('=')
        .to_lowercase()
}

/// Returns the box that marks where something is missing.
fn placeholder(title: &str, detail: &str) -> Block {
    let detail = if detail.is_empty() {
        String::new()
    } else {
        format!(" ({})", excerpt(detail))
    };
    let title = vec![Inline::Text(format!("{title}{detail}"))];
    Block::Quote(Quote {
        kind: Some("NOTE"),
        title,
        blocks: Vec::new(),
    })
}

/// Finds lines such as `1|2-3` in the forms of Slidev, Marp, reveal.js and Quarto.
fn highlighted_lines(info: &str, option: &str) -> String {
    let is_lines = |text: &&str| {
        let is_word = |it: &str| it.parse::<u16>().is_ok() || is_one_of(it, " all none hide *");
        text.contains(|it: char| it.is_ascii_digit())
            && text.split(['|', ',', '-', ' ']).all(is_word)
    };
    // reveal.js puts the number of the first line before a colon.
    let parts = info
        .split(['{', '}', '[', ']', '"'])
        .skip(1)
        .filter_map(|it| it.rsplit(':').next().filter(|_| !it.contains("startLine")));
    let lines = parts.chain([option]).find(is_lines).unwrap_or_default();
    lines.replace("hide", "none").replace(' ', "")
}

/// Removes remark's `*` before lines and xaringan's `#<<` after them. Also returns the numbers of
/// these lines.
fn strip_highlight_marks(code: &str) -> (String, String) {
    let is_list = code.lines().all(|line| line.starts_with('*'));
    let (mut lines, mut numbers) = (Vec::new(), Vec::new());
    for (line, number) in code.lines().zip(1..) {
        let starred = line
            .strip_prefix('*')
            .filter(|it| !is_list && !it.starts_with(['/', '*']));
        let unmarked = starred
            .or_else(|| line.strip_suffix("#<<"))
            .map(str::trim_end);
        numbers.extend(unmarked.map(|_| format!("{number}")));
        // A star before a space takes the place of another one.
        let indent = if starred.is_some_and(|it| it.starts_with(' ')) {
            " "
        } else {
            ""
        };
        lines.push([indent, unmarked.unwrap_or(line)].concat());
    }
    (lines.join("\n"), numbers.join(","))
}

/// Returns the HTML of a figure that a cell includes.
fn write_figure(path: &str, options: &Yaml) -> String {
    let unquote = |text: &str| encode_attribute(text.trim_matches(['"', '\'']));
    let option = |name: &str| {
        ['.', '-']
            .map(|it| unquote(options.get(&format!("fig{it}{name}"))))
            .concat()
    };
    let (path, description, caption) = (unquote(path), option("alt"), option("cap"));
    let image = format!("<img src=\"{path}\" alt=\"{description}\">");
    if caption.is_empty() {
        image
    } else {
        format!("{image}\n\n<figcaption>{caption}</figcaption>")
    }
}
