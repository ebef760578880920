//! Converts code blocks with their highlighted lines, and the cells that other programs run.

use crate::blocks::{Block, Inline, Quote};
use crate::cells::{parse_flag, split_cell_options};
use crate::convert::{Context, Converter};
use crate::dom::{Element, is_one_of};
use crate::formula::find_formula;
use crate::host::read_text;
use crate::results::{find_statements_with_results, is_timer};
use crate::source::Dialect;
use crate::style::BoxKind;
use crate::text::{
    after_last, delimited, encode_attribute, excerpt, file_name, single_spaced, strip_around,
};
use crate::yaml::Yaml;

const DIAGRAM_LANGUAGES: &str = "d2 dot graphviz mermaid plantuml puml tikz";
/// The maximum number of lines of a diagram's code that stay on the slide.
const DIAGRAM_LINES_MAX: usize = 14;
/// The maximum number of steps of highlighted lines that Synod accepts.
const HIGHLIGHT_STEPS_MAX: usize = 50;

/// A block of code, without the options and marks that are written in it.
struct Listing {
    language: String,
    code: String,
    /// The lines to highlight at each step, such as `1|2-3`, or nothing.
    highlights: String,
}

impl Listing {
    fn into_block(self) -> Block {
        let Listing {
            language,
            code,
            highlights,
        } = self;
        let info = if highlights.is_empty() {
            language
        } else {
            format!("{language} {{{highlights}}}")
        };
        Block::Code { info, code }
    }
}

impl Converter<'_> {
    pub(super) fn convert_code(&mut self, element: &Element, context: Context) -> Vec<Block> {
        let info = element.get("info").trim();
        let text = element.text();
        let code = text.trim_start_matches('\n').trim_end();
        let language = parse_language(info);

        if let Some(format) = language.strip_prefix('=') {
            return self.convert_raw_block(format, code, context);
        }
        if language == "math" {
            return vec![Block::Paragraph(self.convert_formula(element, code, true))];
        }
        let is_animated = info.split([' ', '{']).any(|word| word == "magic-move");
        if is_animated && context.can_nest() {
            return self.convert_code_stages(code, context.nested());
        }
        if info.contains("{monaco-run") {
            self.record_loss("its code no longer runs, so the result is missing");
        }

        let is_cell = is_cell(info);
        let (options, code) = if is_cell {
            split_cell_options(info, code)
        } else {
            (Yaml::default(), code.to_string())
        };
        let is_included = !is_cell || self.cell_flag(&options, "include", true) == Some(true);
        if is_one_of(&language, DIAGRAM_LANGUAGES) && is_included {
            let mut blocks = match options.get("file") {
                "" => self.convert_diagram(&language, code, context),
                path => self.convert_diagram_file(&language, path, context),
            };
            blocks.extend(self.convert_cell_caption(&options, context));
            return blocks;
        }

        let mut listing = match self.deck.dialect {
            Dialect::Remark => parse_highlight_marks(language, &code),
            _ => Listing {
                language,
                code,
                highlights: highlighted_lines(info, options.get("code-line-numbers")),
            },
        };
        if listing.highlights.split('|').count() > HIGHLIGHT_STEPS_MAX {
            listing.highlights.clear();
            self.record_loss(format!(
                "code with more than {HIGHLIGHT_STEPS_MAX} steps has no highlighted lines"
            ));
        }
        if is_cell {
            self.convert_cell(listing, &options, context)
        } else if listing.code.is_empty() {
            Vec::new()
        } else {
            vec![listing.into_block()]
        }
    }

    /// Converts a block for another output format, of which slides show only the formulas.
    fn convert_raw_block(&mut self, format: &str, code: &str, context: Context) -> Vec<Block> {
        if is_one_of(format, "tex latex") && find_formula("", code).is_some() {
            let without_fences = code.replace("```", "").replace("~~~", "");
            let tree = self.renderer.parse(&without_fences);
            return self.convert_nodes(&tree.children, context);
        }
        self.record_loss(format!("raw `{format}` is left out: `{}`", excerpt(code)));
        Vec::new()
    }

    /// Converts code that the other program runs.
    fn convert_cell(&mut self, cell: Listing, options: &Yaml, context: Context) -> Vec<Block> {
        let echo = self.cell_flag(options, "echo", false);
        let include = self.cell_flag(options, "include", true);
        let eval = self.cell_flag(options, "eval", true);
        let output = self.cell_flag(options, "output", true);
        let shows_code = include == Some(true) && echo == Some(true);
        let shows_output = include == Some(true) && eval != Some(false) && output != Some(false);

        // The result of a cell that only includes an image is known without running it.
        if shows_output
            && eval == Some(true)
            && let Some(path) = find_included_graphic(&cell.code)
        {
            let tree = self.renderer.parse(&write_figure(path, options));
            return self.convert_nodes(&tree.children, context);
        }

        let statements = find_statements_with_results(&cell.language, &cell.code);
        if shows_output && statements.iter().any(|statement| is_timer(statement)) {
            self.record_loss("a timer is left out");
        }
        let first_result = statements.iter().find(|statement| !is_timer(statement));
        let has_result = shows_output && first_result.is_some();

        let quoted = excerpt(first_result.unwrap_or(&cell.code));
        if echo.is_none() || include.is_none() {
            self.record_loss(format!(
                "`{quoted}` is in the notes, because only R can tell whether to show it"
            ));
        }
        if has_result {
            let mut loss = format!("the result of running `{quoted}` is missing");
            if !shows_code {
                loss += "; the code is in the notes";
            }
            self.record_loss(loss);
        }

        if shows_code || context.is_in_notes {
            let mut blocks = vec![cell.into_block()];
            if has_result {
                blocks.extend(self.convert_cell_caption(options, context));
            }
            return blocks;
        }
        self.notes.push(cell.into_block());
        if has_result {
            vec![placeholder("Result of code", find_caption(options))]
        } else {
            Vec::new()
        }
    }

    /// Returns an option of a cell, or else of the deck. `None` if it is an expression.
    fn cell_flag(&self, options: &Yaml, key: &str, default: bool) -> Option<bool> {
        for options in [options, &self.deck.cell_options] {
            if options.has(key) {
                return parse_flag(options.get(key));
            }
        }
        Some(default)
    }

    fn convert_cell_caption(&mut self, options: &Yaml, context: Context) -> Vec<Block> {
        let caption = single_spaced(find_caption(options));
        if caption.is_empty() {
            return Vec::new();
        }
        let tree = self
            .renderer
            .parse(&format!("<figcaption>{caption}</figcaption>"));
        self.convert_nodes(&tree.children, context)
    }

    /// Converts a diagram that Quarto reads from a file: `%%| file: order.mmd`.
    fn convert_diagram_file(&mut self, language: &str, path: &str, context: Context) -> Vec<Block> {
        let full_path = format!("{}{path}", self.folder);
        let Some(code) = read_text(self.host, &full_path, &["mmd", "mermaid", "dot", "gv"]) else {
            self.record_loss(format!(
                "the diagram `{}` cannot be read; paste its code, or add it as an SVG",
                excerpt(path)
            ));
            return vec![placeholder("Diagram", file_name(path))];
        };
        self.convert_diagram(language, code.trim_end().to_string(), context)
    }

    fn convert_diagram(&mut self, language: &str, code: String, context: Context) -> Vec<Block> {
        if language == "mermaid" && mermaid::parse(&code).is_ok() {
            return vec![Block::Code {
                info: language.to_string(),
                code,
            }];
        }

        let stays = code.lines().count() <= DIAGRAM_LINES_MAX || context.is_in_notes;
        let place = if stays {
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
        if stays {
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
    let is_name = |ch: char| ch.is_ascii_alphanumeric() || "+#=_".contains(ch);
    let info = info.trim_start_matches(['{', '.']);
    let first_word = info.split(|ch| !is_name(ch)).next().unwrap_or_default();
    if first_word.starts_with(|ch: char| ch.is_ascii_digit()) {
        return String::new();
    }
    first_word.trim_end_matches('=').to_lowercase()
}

/// Whether the text after the backticks begins a cell, as `{r}` does. `{all|2}` highlights lines.
fn is_cell(info: &str) -> bool {
    info.strip_prefix('{')
        .is_some_and(|rest| rest.starts_with(char::is_alphabetic) && !rest.starts_with("all"))
}

/// Returns the argument of `include_graphics`, if that call is the only line of a cell.
fn find_included_graphic(code: &str) -> Option<&str> {
    let call = code.trim().trim_start_matches("knitr::");
    if call.contains('\n') {
        return None;
    }
    let (path, _) = delimited(call, "include_graphics(", ")")?;
    Some(path)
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
        kind: Some(BoxKind::Note),
        title,
        blocks: Vec::new(),
    })
}

/// Finds lines such as `1|2-3` in the forms of Slidev, Marp, reveal.js and Quarto.
fn highlighted_lines(info: &str, option: &str) -> String {
    // reveal.js puts the number of the first line before a colon.
    let candidates = info
        .split(['{', '}', '[', ']', '"'])
        .skip(1)
        .filter(|part| !part.contains("startLine"))
        .map(|part| after_last(part, ':'));
    let lines = candidates
        .chain([option])
        .find(|candidate| is_line_selection(candidate))
        .unwrap_or_default();
    lines.replace("hide", "none").replace(' ', "")
}

fn is_line_selection(text: &str) -> bool {
    let is_keyword = |word: &str| matches!(word, "" | "all" | "none" | "hide" | "*");
    let mut words = text.split(['|', ',', '-', ' ']);
    text.contains(|ch: char| ch.is_ascii_digit())
        && words.all(|word| word.parse::<u16>().is_ok() || is_keyword(word))
}

/// Turns remark's `*` before lines, and xaringan's `#<<` after them, into highlights.
fn parse_highlight_marks(language: String, code: &str) -> Listing {
    let is_list = code.lines().all(|line| line.starts_with('*'));
    let mut lines = Vec::new();
    let mut numbers = Vec::new();
    for (number, line) in (1_usize..).zip(code.lines()) {
        if !is_list
            && let Some(rest) = line.strip_prefix('*')
            && !rest.starts_with(['/', '*'])
        {
            // In an indented line, the star takes the place of a space.
            let indent = if rest.starts_with(' ') { " " } else { "" };
            lines.push(format!("{indent}{}", rest.trim_end()));
            numbers.push(number.to_string());
        } else if let Some(rest) = line.strip_suffix("#<<") {
            lines.push(rest.trim_end().to_string());
            numbers.push(number.to_string());
        } else {
            lines.push(line.to_string());
        }
    }

    Listing {
        language,
        code: lines.join("\n"),
        highlights: numbers.join(","),
    }
}

/// Returns the caption of what a cell draws, in the spelling of Quarto or of knitr.
fn find_caption(options: &Yaml) -> &str {
    let mut captions = ["fig-cap", "fig.cap", "tbl-cap"]
        .into_iter()
        .map(|key| options.get(key));
    let caption = captions
        .find(|caption| !caption.is_empty())
        .unwrap_or_default();
    strip_around(caption, "\"", "\"")
        .or(strip_around(caption, "'", "'"))
        .unwrap_or(caption)
}

/// Returns the HTML of a figure that a cell includes.
fn write_figure(path: &str, options: &Yaml) -> String {
    let unquote = |text: &str| encode_attribute(text.trim_matches(['"', '\'']));
    // knitr spells this option with a dot, and Quarto with a hyphen.
    let description = unquote(options.get("fig.alt")) + &unquote(options.get("fig-alt"));
    let caption = encode_attribute(find_caption(options));

    let mut html = format!("<img src=\"{}\" alt=\"{description}\">", unquote(path));
    if !caption.is_empty() {
        html += &format!("\n\n<figcaption>{caption}</figcaption>");
    }
    html
}
