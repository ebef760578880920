//! Renders code blocks with the colours of their language, and with highlighted lines.

pub mod highlight;
pub(crate) mod pseudocode;

use crate::code::highlight::escape_html;
use std::collections::BTreeMap;
use std::ops::RangeInclusive;
use std::sync::{LazyLock, Mutex, PoisonError};
use syntect::easy::ScopeRegionIterator;
use syntect::parsing::{ParseState, Scope, ScopeStack, SyntaxReference, SyntaxSet};

/// The maximum size of a block that gets colours, in bytes. No slide has room for more.
const BYTES_MAX: usize = 8_000;
/// The same for each of its lines. The time of a grammar can grow with the square of that length.
const LINE_BYTES_MAX: usize = 400;
/// The number of blocks whose colours are remembered.
const CACHED_BLOCKS_MAX: usize = 1_000;
/// The maximum number of stages of highlighted lines.
pub(crate) const STAGES_MAX: usize = 50;

/// Languages without a grammar of this name, each with the closest one.
const ALIASES: [(&str, &[&str]); 9] = [
    ("bash", &["console", "docker", "dockerfile", "shell", "zsh"]),
    ("cs", &["csharp"]),
    ("go", &["golang"]),
    ("html", &["vue"]),
    ("java", &["proto", "protobuf"]),
    ("js", &["jsonc", "jsx", "mjs", "ts", "tsx", "typescript"]),
    ("properties", &["ini", "toml"]),
    ("rb", &["elixir"]),
    ("scala", &["kotlin", "kt", "swift"]),
];

/// The class for each scope of a grammar. The first that matches counts.
const CLASSES: [(&str, &str); 17] = [
    ("comment", "comment"),
    ("entity.name.tag", "keyword"),
    ("string", "string"),
    ("constant", "constant"),
    ("keyword.operator.word", "keyword"),
    ("keyword.operator", ""),
    ("keyword", "keyword"),
    ("storage", "keyword"),
    ("entity.name.function", "function"),
    ("support.function", "function"),
    ("variable.function", "function"),
    ("entity", "type"),
    ("support.type", "type"),
    ("support.class", "type"),
    ("variable.language", "keyword"),
    ("markup.inserted", "string"),
    ("markup.deleted", "deleted"),
];

/// A block of code that has been rendered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CodeBlock {
    /// The code as it is written.
    pub source: String,
    /// Each line as HTML.
    pub lines: Vec<String>,
    /// Whether it is set like text.
    pub is_pseudocode: bool,
    /// Whether it has the colours of a grammar, or highlighted lines.
    pub has_colours: bool,
    /// The number of stages of highlighted lines.
    pub n_stages: usize,
    /// If they change, the step of the slide at which it still has its first ones.
    pub first_stage_step: Option<usize>,
}

/// Lines of HTML, and whether anything in them has a colour.
type ColouredLines = (Vec<String>, bool);

/// The lines that are highlighted at each stage. A stage without any highlights nothing.
pub(crate) type Stages = Vec<Vec<RangeInclusive<usize>>>;

/// Splits the text after the backticks, such as `go {1|2-3}`, into the language and the stages.
/// These are `None` if they are invalid.
pub(crate) fn parse_info(info: &str) -> (String, Option<Stages>) {
    let (before, stages) = info.split_once('{').unwrap_or((info, ""));
    let language = before.split([' ', ',']).next().unwrap_or_default();
    let stages = stages.split('}').next().unwrap_or_default().trim();

    // Quarto and Pandoc put the language between the braces.
    let starts_like_language = stages.starts_with('.') || stages.starts_with(char::is_alphabetic);
    if language.is_empty() && starts_like_language && !stages.contains('|') {
        let mut words = stages.trim_start_matches('.').split([' ', ',']);
        let language = words.next().unwrap_or_default();
        return (language.to_lowercase(), Some(Vec::new()));
    }
    (language.to_lowercase(), parse_stages(stages))
}

/// Returns each line of `code` as HTML, with colours if the language is known.
pub(crate) fn colour_lines(code: &str, language: &str) -> ColouredLines {
    // Each key that is typed in the editor renders all slides again, and grammars are slow.
    static CACHE: Mutex<BTreeMap<[String; 2], ColouredLines>> = Mutex::new(BTreeMap::new());

    let mut cache = CACHE.lock().unwrap_or_else(PoisonError::into_inner);
    if cache.len() >= CACHED_BLOCKS_MAX {
        cache.clear();
    }
    let entry = cache.entry([code, language].map(String::from));
    entry
        .or_insert_with(|| colour_or_escape(code, language))
        .clone()
}

/// Wraps the lines of HTML that are highlighted at any stage. Returns whether there are any.
pub(crate) fn mark_lines(lines: &mut [String], stages: &Stages) -> bool {
    let mut has_marks = false;
    for (number, line) in (1..).zip(lines) {
        let mut marked_stages = Vec::new();
        for (stage, ranges) in stages.iter().enumerate() {
            if ranges.iter().any(|range| range.contains(&number)) {
                marked_stages.push(stage.to_string());
            }
        }
        if marked_stages.is_empty() {
            continue;
        }

        *line = if stages.len() == 1 {
            format!("<span class=\"code-line marked\">{line}</span>")
        } else {
            let marked = marked_stages.join(" ");
            format!("<span class=\"code-line\" data-marked=\"{marked}\">{line}</span>")
        };
        has_marks = true;
    }
    has_marks
}

/// Parses stages such as `1|2-4,7`.
fn parse_stages(text: &str) -> Option<Stages> {
    text.split('|').map(parse_stage).collect()
}

fn parse_stage(text: &str) -> Option<Vec<RangeInclusive<usize>>> {
    match text.trim() {
        "" | "*" | "all" | "none" => Some(Vec::new()),
        ranges => ranges.split(',').map(parse_line_range).collect(),
    }
}

fn parse_line_range(text: &str) -> Option<RangeInclusive<usize>> {
    let (first, last) = text.split_once('-').unwrap_or((text, text));
    let first = first.trim().parse().ok()?;
    let last = last.trim().parse().ok()?;
    Some(first..=last)
}

fn colour_or_escape(code: &str, language: &str) -> ColouredLines {
    // Loading takes milliseconds, which decks without code need not spend.
    static SYNTAXES: LazyLock<SyntaxSet> = LazyLock::new(SyntaxSet::load_defaults_newlines);

    let alias = ALIASES.iter().find(|(_, names)| names.contains(&language));
    let name = alias.map_or(language, |(name, _)| name);
    let is_long = code.len() > BYTES_MAX || code.lines().any(|line| line.len() > LINE_BYTES_MAX);
    let is_plain = ["", "text", "txt"].contains(&name) || is_long;
    if !is_plain
        && let Some(syntax) = SYNTAXES.find_syntax_by_token(name)
        && let Some(coloured) = colour_with_grammar(code, syntax, &SYNTAXES)
    {
        return coloured;
    }

    let lines = code.split('\n').map(|line| escape_html(line.trim_end()));
    (lines.collect(), false)
}

/// Returns `None` if the grammar fails on this code.
fn colour_with_grammar(
    code: &str,
    syntax: &SyntaxReference,
    all: &SyntaxSet,
) -> Option<ColouredLines> {
    let scopes = CLASSES.map(|(scope, class)| (Scope::new(scope).expect("it is short"), class));
    let mut state = ParseState::new(syntax);
    let mut stack = ScopeStack::new();
    let mut lines = Vec::new();
    let mut has_colours = false;

    for line in code.split('\n') {
        let line = format!("{}\n", line.trim_end());
        let changes = state.parse_line(&line, all).ok()?;

        let mut tokens: Vec<ColouredToken> = Vec::new();
        for (text, change) in ScopeRegionIterator::new(&changes, &line) {
            stack.apply(change).ok()?;
            let html = escape_html(text.trim_end_matches('\n'));
            if html.is_empty() {
                continue;
            }

            // Neighbours of the same colour share one element.
            let class = find_class(&stack, &scopes);
            match tokens.last_mut() {
                Some(last) if last.class == class => last.html.push_str(&html),
                _ => tokens.push(ColouredToken { class, html }),
            }
        }

        has_colours |= tokens.iter().any(|token| !token.class.is_empty());
        lines.push(tokens.into_iter().map(ColouredToken::into_html).collect());
    }
    Some((lines, has_colours))
}

/// Returns the class of the innermost scope that is known, or else an empty one.
fn find_class(stack: &ScopeStack, classes: &[(Scope, &'static str)]) -> &'static str {
    for scope in stack.as_slice().iter().rev() {
        for (known, class) in classes {
            if known.is_prefix_of(*scope) {
                return class;
            }
        }
    }
    ""
}

/// A part of a line that has a single colour.
struct ColouredToken {
    /// Its class from [`CLASSES`]; empty for plain text.
    class: &'static str,
    html: String,
}

impl ColouredToken {
    fn into_html(self) -> String {
        if self.class.is_empty() {
            return self.html;
        }
        format!("<i class=\"code-{}\">{}</i>", self.class, self.html)
    }
}
