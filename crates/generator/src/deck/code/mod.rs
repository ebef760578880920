//! Renders code blocks with the colours of their language, and with highlighted lines.

pub mod highlight;
pub(crate) mod pseudocode;

use crate::deck::code::highlight::escape_html;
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
const STAGES_MAX: usize = 50;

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
pub type Stages = Vec<Vec<RangeInclusive<usize>>>;

/// Splits the text after the backticks, such as `go {1|2-3}`, into the language and the stages.
/// These are `None` if they are invalid.
pub fn parse_info(info: &str) -> (String, Option<Stages>) {
    let (before, stages) = info.split_once('{').unwrap_or((info, ""));
    let language = before.split([' ', ',']).next().unwrap_or_default();
    let stages = stages.split('}').next().unwrap_or_default().trim();
    // Quarto and Pandoc put the language between the braces.
    if language.is_empty() && stages.starts_with(|it: char| it == '.' || it.is_alphabetic()) {
        let language = stages.trim_start_matches('.').split([' ', ',']).next();
        if !stages.contains('|') {
            return (
                language.unwrap_or_default().to_lowercase(),
                Some(Vec::new()),
            );
        }
    }

    let parse_range = |text: &str| {
        let (first, last) = text.split_once('-').unwrap_or((text, text));
        Some(first.trim().parse().ok()?..=last.trim().parse().ok()?)
    };
    let parse_stage = |text: &str| match text.trim() {
        "" | "*" | "all" | "none" => Some(Vec::new()),
        text => text.split(',').map(parse_range).collect(),
    };
    let stages: Option<Stages> = stages.split('|').map(parse_stage).collect();
    (
        language.to_lowercase(),
        stages.filter(|it| it.len() <= STAGES_MAX),
    )
}

/// Returns each line of `code` as HTML, with colours if the language is known.
pub fn colour_lines(code: &str, language: &str) -> ColouredLines {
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

fn colour_or_escape(code: &str, language: &str) -> ColouredLines {
    // Loading takes milliseconds, which decks without code need not spend.
    static SYNTAXES: LazyLock<SyntaxSet> = LazyLock::new(SyntaxSet::load_defaults_newlines);

    let alias = ALIASES.iter().find(|(_, names)| names.contains(&language));
    let name = alias.map_or(language, |(name, _)| name);
    let is_long = code.len() > BYTES_MAX || code.lines().any(|it| it.len() > LINE_BYTES_MAX);
    let is_plain = ["", "text", "txt"].contains(&name) || is_long;
    let syntax = (!is_plain)
        .then(|| SYNTAXES.find_syntax_by_token(name))
        .flatten();
    let coloured = syntax.and_then(|syntax| colour_with_grammar(code, syntax, &SYNTAXES));
    coloured.unwrap_or_else(|| {
        let lines = code.split('\n').map(|it| escape_html(it.trim_end()));
        (lines.collect(), false)
    })
}

/// Returns `None` if the grammar fails on this code.
fn colour_with_grammar(
    code: &str,
    syntax: &SyntaxReference,
    all: &SyntaxSet,
) -> Option<ColouredLines> {
    let scopes = CLASSES.map(|(scope, class)| (Scope::new(scope).expect("it is short"), class));
    let find_class = |stack: &ScopeStack| {
        let class_of = |scope: &Scope| scopes.iter().find(|(known, _)| known.is_prefix_of(*scope));
        let class = stack.as_slice().iter().rev().find_map(class_of);
        class.map_or("", |(_, class)| class)
    };

    let (mut state, mut stack) = (ParseState::new(syntax), ScopeStack::new());
    let (mut lines, mut has_colours) = (Vec::new(), false);
    for line in code.split('\n') {
        let line = format!("{}\n", line.trim_end());
        let changes = state.parse_line(&line, all).ok()?;
        let mut tokens: Vec<(&str, String)> = Vec::new();
        for (text, change) in ScopeRegionIterator::new(&changes, &line) {
            stack.apply(change).ok()?;
            let (class, text) = (find_class(&stack), escape_html(text.trim_end_matches('\n')));
            match tokens.last_mut() {
                _ if text.is_empty() => {}
                Some((same, before)) if *same == class => before.push_str(&text),
                _ => tokens.push((class, text)),
            }
        }
        has_colours |= tokens.iter().any(|(class, _)| !class.is_empty());
        let tokens = tokens.into_iter().map(|(class, text)| match class {
            "" => text,
            _ => format!("<i class=\"code-{class}\">{text}</i>"),
        });
        lines.push(tokens.collect());
    }
    Some((lines, has_colours))
}

/// Wraps the lines of HTML that are highlighted at any stage. Returns whether there are any.
pub fn mark_lines(lines: &mut [String], stages: &Stages) -> bool {
    let mut has_marks = false;
    for (number, line) in (1..).zip(lines) {
        let is_marked = |stage: &usize| stages[*stage].iter().any(|it| it.contains(&number));
        let marked: Vec<String> = (0..stages.len())
            .filter(is_marked)
            .map(|it| it.to_string())
            .collect();
        *line = match stages.len() {
            _ if marked.is_empty() => continue,
            1 => format!("<span class=\"code-line marked\">{line}</span>"),
            _ => format!(
                "<span class=\"code-line\" data-marked=\"{}\">{line}</span>",
                marked.join(" ")
            ),
        };
        has_marks = true;
    }
    has_marks
}
