//! Collects the style sheets of a deck, and stands in for those of its program's themes.

use crate::css::find_imports;
use crate::dialect::reveal;
use crate::dom::{Element, is_one_of};
use crate::host::{Host, folder_of, is_relative, read_text};
use crate::source::{Dialect, SourceDeck};
use crate::text::{self, Fences, excerpt, html_tag};
use crate::yaml::Yaml;

/// The classes with which the themes and frameworks of the programs hide text or darken a slide.
const COMMON_RULES: &str = "body { background: var(--r-background-color, $body-bg) } \
    .white, .text-white { color: white } .text-transparent { color: transparent } \
    .opacity-0, .op-0, .op0 { opacity: 0 } \
    section.invert { background: #202228 }";
const REMARK_RULES: &str = ".inverse { background: #272822; color: #d6d6d6 }";
const DARK_THEMES: &str = "black black-contrast blood dark dracula league moon night";
/// The maximum number of style sheets that one imports, which also ends a cycle.
const IMPORTS_MAX: usize = 20;

/// What a `<style>` element applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    Deck,
    Slide,
}

/// Adds the style sheets that a text or its front matter names.
pub fn read_deck_styles(text: &str, is_page: bool, host: &dyn Host, deck: &mut SourceDeck) {
    let (matter, _) = Yaml::split_front_matter(text);
    let mut theme = matter.get("theme").to_string();
    let exists = |path: &str| read_text(host, path, &["css"]).is_some();

    // Quarto has several formats, each with its own list.
    let mut paths = match deck.dialect {
        Dialect::Quarto => Vec::new(),
        _ => listed_sheets(&matter),
    };
    let conventional = conventional_sheets(deck.dialect, &theme);
    paths.extend(conventional.into_iter().filter(|path| exists(path)));

    for path in linked_files(text) {
        let Some(stem) = path.strip_suffix(".css") else {
            continue;
        };
        if let Some((_, name)) = stem.rsplit_once("theme/") {
            theme = name.to_string();
        }
        // The files of the program itself are in folders, and are often not checked in.
        if !path.contains('/') || exists(&path) {
            paths.push(path);
        }
    }

    deck.css = format!("{COMMON_RULES} $body-bg: white;");
    match deck.dialect {
        Dialect::Remark => deck.css += REMARK_RULES,
        Dialect::Slidev if matter.get("colorSchema") == "dark" => theme = "dark".into(),
        Dialect::Reveal if theme.is_empty() && !is_page => theme = find_reveal_theme(&matter, host),
        _ => {}
    }
    add_theme(&theme, deck);
    for path in paths {
        add_file(&path, host, deck);
    }
}

/// Adds the style sheets that are written in a text and apply to all slides.
pub fn add_written_styles(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let css = find_written_styles(text, deck.dialect, Scope::Deck);
    add_with_imports(&css, "", host, deck);
}

/// Adds the background of a theme that comes with the program.
pub fn add_theme(name: &str, deck: &mut SourceDeck) {
    if is_one_of(name, DARK_THEMES) {
        deck.css += "$body-bg: #191919;";
    }
}

/// Adds a style sheet, or reports that it is missing.
pub fn add_file(path: &str, host: &dyn Host, deck: &mut SourceDeck) {
    match read_text(host, path, &["css", "scss"]) {
        Some(css) => add_with_imports(&css, folder_of(path), host, deck),
        None => deck.losses.push(format!(
            "the style sheet `{}` cannot be read, so any text that it hides is shown",
            excerpt(path)
        )),
    }
}

/// Returns the CSS in those `<style>` elements and `{css}` cells of a text that have this scope.
pub fn find_written_styles(text: &str, dialect: Dialect, scope: Scope) -> String {
    let mut css = String::new();
    text::rewrite(&unfence_styles(text), |_, rest| {
        let (name, length) = html_tag(rest)?;
        let (tag, after) = rest.split_at(length);
        if name == "style" && !tag.starts_with("</") && scope_of(tag, dialect) == scope {
            let (content, _) = after.split_once("</style>")?;
            css.extend([content, "\n"]);
        }
        None
    });
    css
}

fn scope_of(tag: &str, dialect: Dialect) -> Scope {
    if dialect == Dialect::Slidev || Element::parse_tag(tag).has("scoped") {
        Scope::Slide
    } else {
        Scope::Deck
    }
}

/// Returns the style sheets that front matter lists under any key `css`.
fn listed_sheets(matter: &Yaml) -> Vec<String> {
    matter
        .entries
        .iter()
        .filter(|(path, file)| path.split('.').any(|key| key == "css") && file.ends_with("css"))
        .map(|(_, file)| file.clone())
        .collect()
}

/// Returns the places where the decks of a program keep a style sheet, if they have one.
fn conventional_sheets(dialect: Dialect, theme: &str) -> Vec<String> {
    match dialect {
        Dialect::Slidev => vec!["style.css".into(), "styles/index.css".into()],
        Dialect::Marp => vec![format!("{theme}.css"), format!("themes/{theme}.css")],
        _ => Vec::new(),
    }
}

/// Returns the targets of the `<link>` elements outside code.
fn linked_files(text: &str) -> Vec<String> {
    let mut paths = Vec::new();
    text::rewrite(text, |_, rest| {
        if let Some(("link", length)) = html_tag(rest) {
            let link = Element::parse_tag(&rest[..length]);
            paths.push(link.get("href").to_string());
        }
        None
    });
    paths
}

fn find_reveal_theme(matter: &Yaml, host: &dyn Host) -> String {
    let settings = reveal::read_settings(host);
    let shared = settings["theme"].as_str().unwrap_or("black");
    let own = text::non_empty(matter.get("slideOptions.theme"));
    own.unwrap_or(shared).to_string()
}

/// The text of a style sheet, and the folder to which its imports are relative.
struct SheetFile {
    css: String,
    folder: String,
}

/// Adds a style sheet, and those that a breadth-first search of its imports finds.
fn add_with_imports(css: &str, folder: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let mut sheets = vec![SheetFile {
        css: css.to_string(),
        folder: folder.to_string(),
    }];
    let mut next = 0;
    while let Some(sheet) = sheets.get(next) {
        let paths: Vec<String> = find_imports(&sheet.css)
            .iter()
            .filter(|path| is_relative(path))
            .take(IMPORTS_MAX.saturating_sub(sheets.len()))
            .map(|path| format!("{}{path}", sheet.folder))
            .collect();
        for path in paths {
            if let Some(css) = read_text(host, &path, &["css", "scss"]) {
                let folder = folder_of(&path).to_string();
                sheets.push(SheetFile { css, folder });
            }
        }
        next += 1;
    }

    // A style sheet overrides those that it imports.
    for sheet in sheets.iter().rev() {
        deck.css.extend(["\n", &sheet.css, "\n"]);
    }
}

/// Removes the blocks of code from a text, except for the content of raw HTML and cells of CSS.
fn unfence_styles(text: &str) -> String {
    let mut output = String::new();
    let mut fences = Fences::default();
    // Inside a block whose content is kept, this is what replaces its closing fence.
    let mut closer = None;

    for line in text.split_inclusive('\n') {
        let was_in_block = fences.is_open();
        let is_cell_option = line.starts_with("#|");
        if !fences.is_code(line) {
            output += line;
        } else if !was_in_block {
            let info = line.trim().trim_start_matches(['`', '~', ' ']);
            if text::up_to(info, &[' ', ',', '}']) == "{css" {
                output += "<style>";
                closer = Some("</style>\n");
            } else if info == "{=html}" {
                closer = Some("\n");
            }
        } else if !fences.is_open() {
            output += closer.take().unwrap_or_default();
        } else if closer.is_some() && !is_cell_option {
            output += line;
        }
    }
    output
}
