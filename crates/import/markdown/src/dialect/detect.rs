//! Tells from the text of a deck which program it was written for.
//!
//! The extension or the front matter often names the program. Otherwise, each program scores points
//! for the settings and the lines that are typical of it, and the highest score wins.

use crate::dialect::{page, remark_markup, reveal, slidev};
use crate::dom::is_one_of;
use crate::host::{Host, read_yaml};
use crate::source::Dialect;
use crate::text::{contains_any, lines_outside_code, starts_with_any};
use crate::yaml::Yaml;

/// The score for settings that are typical of a program.
const SETTINGS_SCORE: usize = 10;
/// The score for a line that only one program has. A line that suggests one scores 1.
const CERTAIN_SCORE: usize = 5;
/// Of two programs with the same score, the later one wins.
const CANDIDATES: [Dialect; 5] = [
    Dialect::Quarto,
    Dialect::Remark,
    Dialect::Slidev,
    Dialect::Marp,
    Dialect::Reveal,
];

/// Returns the program that shows an HTML page.
pub fn in_page(html: &str) -> Dialect {
    let has_source = html.contains("<textarea") && !html.contains("<section");
    // Outside a script, the call is only something that a slide shows.
    if has_source || page::scripts(html).any(|script| script.contains("remark.create")) {
        Dialect::Remark
    } else {
        Dialect::Reveal
    }
}

/// Returns the program whose syntax a Markdown file has most of.
pub fn in_markdown(extension: &str, text: &str, host: &dyn Host) -> Dialect {
    let (matter, body) = Yaml::split_front_matter(text);
    if is_xaringan(extension, &matter, body, host) {
        return Dialect::Remark;
    }
    if is_one_of(extension, "qmd rmd") {
        return Dialect::Quarto;
    }
    if matter.has("marp") {
        return Dialect::Marp;
    }

    let lines: Vec<&str> = lines_outside_code(body).map(str::trim_end).collect();

    // Without rules, only headings can separate the slides.
    let has_rules = lines.contains(&"---") || body.contains("\n--\n");
    let mut best = if has_rules {
        Dialect::Reveal
    } else {
        Dialect::Quarto
    };
    let mut best_score = 0;
    for dialect in CANDIDATES {
        let mut score: usize = lines.iter().map(|line| score_line(dialect, line)).sum();
        if has_typical_settings(dialect, &matter, host) {
            score += SETTINGS_SCORE;
        }
        if score > 0 && score >= best_score {
            best = dialect;
            best_score = score;
        }
    }
    best
}

/// Whether a deck names xaringan as its format, or has its syntax and names no format.
fn is_xaringan(extension: &str, matter: &Yaml, body: &str, host: &dyn Host) -> bool {
    if matter.has("output") {
        return matter
            .entries
            .iter()
            .filter(|(path, _)| path.split('.').next() == Some("output"))
            .any(|(path, value)| names_xaringan(path, value));
    }
    if extension != "rmd" {
        return false;
    }

    // R Markdown also takes the format from this file, and from the command that renders it.
    if let Some(shared) = read_yaml(host, "_output") {
        return shared
            .entries
            .iter()
            .any(|(path, value)| names_xaringan(path, value));
    }
    let score: usize = lines_outside_code(body)
        .map(|line| score_line(Dialect::Remark, line.trim_end()))
        .sum();
    score >= CERTAIN_SCORE
}

fn names_xaringan(path: &str, value: &str) -> bool {
    path.contains("xaringan") || value.contains("xaringan")
}

fn has_typical_settings(dialect: Dialect, matter: &Yaml, host: &dyn Host) -> bool {
    let has_any = |keys: &str| keys.split(' ').any(|key| matter.has(key));
    match dialect {
        Dialect::Quarto => has_any("format output bibliography institute"),
        Dialect::Remark => false,
        Dialect::Slidev => {
            let theme = matter.get("theme");
            is_one_of(theme, "seriph apple-basic")
                || theme.contains("slidev")
                || slidev::is_hidden(matter)
                || has_any("layout highlighter drawings mdc info fonts background colorSchema")
        }
        Dialect::Marp => has_any("paginate headingDivider size style backgroundColor"),
        Dialect::Reveal => {
            has_any("revealOptions separator verticalSeparator slideOptions")
                || reveal::read_settings(host).0.is_object()
        }
    }
}

fn score_line(dialect: Dialect, line: &str) -> usize {
    CERTAIN_SCORE * usize::from(is_unique_to(dialect, line)) + usize::from(suggests(dialect, line))
}

/// Whether a line has syntax that only this program has.
fn is_unique_to(dialect: Dialect, line: &str) -> bool {
    match dialect {
        Dialect::Marp => contains_any(line, &["![bg", "_class:", "paginate:", "headingDivider:"]),
        Dialect::Slidev => {
            let hides_slide = starts_with_any(line, &["hide", "disabled", "{"])
                && slidev::is_hidden(&Yaml::parse(line));
            hides_slide || contains_any(line, &["v-click", "::right::"])
        }
        Dialect::Quarto => {
            let sets_visibility = line.ends_with('}') && line.contains("visibility=");
            sets_visibility || line.starts_with(":::") || line == ". . ."
        }
        Dialect::Remark => {
            line == "???"
                || starts_with_any(line, &["layout: true", "exclude: true", "count: false"])
                || line.contains("<!-- exclude: true")
        }
        Dialect::Reveal => contains_any(line, &[".element:", ".slide:", "class=\"fragment"]),
    }
}

/// Whether a line is typical of this program, although it may also occur in others.
fn suggests(dialect: Dialect, line: &str) -> bool {
    match dialect {
        Dialect::Marp => contains_any(line, &["![w:", "![h:", "![width:"]),
        Dialect::Slidev => {
            starts_with_any(line, &["layout: ", "src: ", "transition: "])
                && !contains_any(line, &["true", "false"])
        }
        Dialect::Quarto => line.contains("{{<") || (line.starts_with('#') && line.ends_with('}')),
        Dialect::Remark => {
            starts_with_any(line, &["class:", "name: ", "template: "])
                || remark_markup::split_classes(line).is_some()
        }
        Dialect::Reveal => starts_with_any(line, &["Note:", "Notes:", "note:"]),
    }
}
