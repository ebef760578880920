//! Tells from the code of a cell, without running it, which of its statements may show something.
//!
//! This is a heuristic. The code is split into statements, and each is assumed to show something
//! unless it calls a function that is known to be silent, or is an assignment that does not draw.

use crate::dom::is_one_of;
use crate::text::{after_last, contains_any};

/// The functions of R and Python, and the keywords of Python, that show nothing.
const SILENT: &str = "attach class data def del from ggsave import library load options p_load \
    par require rm save saveRDS seed set set.seed setwd suppressPackageStartupMessages theme_set \
    write.csv write_csv";
/// The functions that print or draw, even if their value is assigned.
const LOUD: &str = "bar barplot boxplot cat curve display heatmap hist image imshow pie plot print \
    scatter show subplots";
/// The characters at the end of a line after which a statement continues.
const CONTINUATIONS: &str = "+-*/%>|&=~,\\";

/// Returns the statements that may have a result. In other languages, that is all of the code.
pub fn find_statements_with_results(language: &str, code: &str) -> Vec<String> {
    let language = match language {
        "r" => Language::R,
        "python" => Language::Python,
        "css" => return Vec::new(),
        _ => return vec![code.to_string()],
    };
    split_statements(code, language)
        .into_iter()
        .filter(|statement| !is_silent(statement, language))
        .map(|statement| statement.text.trim().to_string())
        .collect()
}

/// Whether a statement shows a timer of the package countdown.
pub fn is_timer(statement: &str) -> bool {
    is_one_of(called_name(statement), "countdown countdown_fullscreen")
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Language {
    R,
    Python,
}

#[derive(Default)]
struct Statement {
    /// Its code without comments.
    text: String,
    /// The same without white space, and without what is in strings and brackets.
    outline: String,
}

/// Splits code at the line ends and semicolons outside strings and brackets.
fn split_statements(code: &str, language: Language) -> Vec<Statement> {
    let mut statements = Vec::new();
    let mut current = Statement::default();
    let mut depth = 0;
    let mut quote = None;
    let mut is_escaped = false;

    let mut chars = code.chars().chain(['\n']).peekable();
    while let Some(ch) = chars.next() {
        let is_top_level = depth == 0 && quote.is_none();
        match (quote, ch) {
            (Some(open), _) if ch == open && !is_escaped => quote = None,
            (None, '#') => {
                while chars.next_if(|next| *next != '\n').is_some() {}
                continue;
            }
            (None, '"' | '\'' | '`') => quote = Some(ch),
            (None, '(' | '[' | '{') => depth += 1,
            (None, ')' | ']' | '}') => depth -= 1,
            _ => {}
        }
        is_escaped = ch == '\\' && !is_escaped;

        if is_top_level && matches!(ch, '\n' | ';') {
            let is_unfinished = current
                .outline
                .ends_with(|last| CONTINUATIONS.contains(last));
            let has_indented_body =
                language == Language::Python && matches!(chars.peek(), Some(' ' | '\t' | '\n'));
            if !is_unfinished && !has_indented_body {
                statements.push(std::mem::take(&mut current));
                continue;
            }
        }

        current.text.push(ch);
        if is_top_level && !ch.is_whitespace() {
            current.outline.push(ch);
        }
    }

    statements.push(current);
    statements.retain(|statement| !statement.text.trim().is_empty());
    statements
}

fn is_silent(statement: &Statement, language: Language) -> bool {
    let Statement { text, outline } = statement;
    let name = match language {
        Language::R => called_name(text),
        Language::Python => after_last(called_name(text), '.'),
    };

    // In R, `class(x)` shows a class, and a chain of calls has the result of its last.
    let is_exception = language == Language::R && (name == "class" || outline.contains('>'));
    if is_one_of(name, SILENT) && !is_exception {
        return true;
    }

    let is_assignment =
        has_assignment_operator(outline, language) && !is_one_of(name, "for if while with");
    let defines_function = outline.contains("function(");
    is_assignment && (defines_function || !prints_or_draws(text, language))
}

fn has_assignment_operator(outline: &str, language: Language) -> bool {
    let mut outline = outline.to_string();
    for comparison in ["==", "<=", ">=", "!="] {
        outline = outline.replace(comparison, "");
    }
    match language {
        Language::R => contains_any(&outline, &["=", "<-", "->"]),
        Language::Python => outline.contains('='),
    }
}

fn prints_or_draws(code: &str, language: Language) -> bool {
    let uses_plot_library = language == Language::Python && contains_any(code, &["sns.", "plt."]);
    let is_boundary = |ch: char| !ch.is_alphanumeric() && ch != '_';
    let mut callees = code
        .rsplit('(')
        .skip(1)
        .filter_map(|before_bracket| before_bracket.rsplit(is_boundary).next());
    uses_plot_library || callees.any(|callee| is_one_of(callee, LOUD))
}

/// Returns the name with which a statement begins, without its package.
fn called_name(statement: &str) -> &str {
    let is_name = |ch: char| ch.is_alphanumeric() || "._:$".contains(ch);
    let statement = statement.trim_start();
    let (path, rest) = statement.split_at(statement.find(|ch| !is_name(ch)).unwrap_or(0));

    // A variable can have the name of a function, such as `data`.
    let is_call = rest
        .trim_start_matches(' ')
        .starts_with(|ch: char| ch == '(' || ch.is_alphabetic());
    if !is_call {
        return "";
    }
    path.rsplit([':', '$']).next().unwrap_or_default()
}
