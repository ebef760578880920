//! Collects the style sheets of a deck, and stands in for those of its program's themes.

use crate::dialect::reveal;
use crate::dialect::sheet_files::SheetReader;
use crate::dom::{Element, is_one_of};
use crate::host::{Host, folder_of, read_text, read_yaml};
use crate::source::{Dialect, SourceDeck};
use crate::text::{self, Fences, after_last, html_tag, remove_comments, up_to};
use crate::yaml::Yaml;

/// The classes with which the themes and frameworks of the programs hide text or darken a slide.
const COMMON_RULES: &str = "body { background: var(--r-background-color, $body-bg) } \
    .white, .text-white { color: white } .text-transparent { color: transparent } \
    .opacity-0, .op-0, .op0 { opacity: 0 } \
    section.invert { background: #202228 }";
const REMARK_RULES: &str = ".inverse { background: #272822; color: #d6d6d6 }";
const DARK_THEMES: &str = "black black-contrast blood dark dracula league moon night";
/// The keys with which Quarto and R Markdown add HTML to a deck.
const INCLUDE_KEYS: &str = "include-in-header include-before-body include-after-body \
    header-includes in_header before_body after_body";

/// What a `<style>` element applies to.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    Deck,
    Slide,
}

/// Adds the style sheets that the settings of a deck name, and those that its program looks for.
pub fn read_deck_styles(text: &str, is_page: bool, host: &dyn Host, deck: &mut SourceDeck) {
    let (matter, _) = Yaml::split_front_matter(text);
    deck.css = format!("{COMMON_RULES} $body-bg: white;");
    match deck.dialect {
        // Quarto has several formats, each with its own list.
        Dialect::Quarto => return,
        Dialect::Remark => {
            deck.css += REMARK_RULES;
            let shared = read_yaml(host, "_output").unwrap_or_default();
            add_listed_sheets(&shared, host, deck);
        }
        Dialect::Slidev => add_slidev_sheets(&matter, host, deck),
        Dialect::Reveal if !is_page => add_reveal_sheets(&matter, host, deck),
        Dialect::Reveal | Dialect::Marp => {}
    }
    add_listed_sheets(&matter, host, deck);
}

/// Adds the style sheets that a text links to, and those in it that apply to all slides.
pub fn add_written_styles(text: &str, host: &dyn Host, deck: &mut SourceDeck) {
    for url in linked_sheets(text) {
        if let Some((_, file)) = url.rsplit_once("theme/") {
            add_theme(up_to(file, &['.']), host, deck);
        }
        add_file(&url, host, deck);
    }
    let css = find_written_styles(text, deck.dialect, Scope::Deck);
    add_css(&css, host, deck);
}

/// Adds a theme, which is a file or else the name of one that comes with the program.
pub fn add_theme(theme: &str, host: &dyn Host, deck: &mut SourceDeck) {
    if is_sheet(theme) {
        add_file(theme, host, deck);
    } else if is_one_of(after_last(theme, '/'), DARK_THEMES) {
        deck.css += "$body-bg: #191919;";
    }
}

/// Adds the style sheet at an address.
pub fn add_file(url: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let unread = &mut deck.unread_sheets;
    deck.css += &SheetReader { host, unread }.read(url);
}

/// Adds CSS that is written in a deck.
pub fn add_css(css: &str, host: &dyn Host, deck: &mut SourceDeck) {
    let unread = &mut deck.unread_sheets;
    deck.css += &SheetReader { host, unread }.expand(css);
}

/// Adds the styles in the HTML that settings in `folder` include, as a text or as a file.
pub fn add_included_styles(settings: &Yaml, folder: &str, host: &dyn Host, deck: &mut SourceDeck) {
    for (path, value) in &settings.entries {
        if !path.split('.').any(|key| is_one_of(key, INCLUDE_KEYS)) || is_for_other_format(path) {
            continue;
        }
        if value.contains('<') {
            add_written_styles(value, host, deck);
        } else if value.ends_with(".html") {
            match read_text(host, &format!("{folder}{value}"), &["html"]) {
                Some(html) => add_written_styles(&html, host, deck),
                None => drop(deck.unread_sheets.insert(format!("`{value}`"))),
            }
        }
    }
}

/// Returns the CSS in those `<style>` elements and `{css}` cells of a text that have this scope.
pub fn find_written_styles(text: &str, dialect: Dialect, scope: Scope) -> String {
    let mut css = String::new();
    text::rewrite(&unfence_styles(text), |_, rest| {
        let (name, length) = html_tag(rest)?;
        let (tag, after) = rest.split_at(length);
        if name.eq_ignore_ascii_case("style")
            && !tag.starts_with("</")
            && scope_of(tag, dialect) == scope
        {
            let (content, _) = after.split_once(&format!("</{name}>"))?;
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

/// Whether an address is that of a style sheet, and not the name of a theme.
pub fn is_sheet(url: &str) -> bool {
    let extension = after_last(up_to(url, &['?', '#']), '.').to_lowercase();
    url.contains("//") || (url.contains('.') && is_one_of(&extension, "css scss sass less"))
}

/// Whether a setting, such as `format.html.css`, is for something other than slides.
fn is_for_other_format(path: &str) -> bool {
    match path.strip_prefix("format.") {
        Some(rest) => !up_to(rest, &['.']).ends_with("revealjs"),
        None => path.split('.').any(|key| key.contains("_document")),
    }
}

/// Adds the style sheets that settings list under any key `css`, and those that they include.
fn add_listed_sheets(settings: &Yaml, host: &dyn Host, deck: &mut SourceDeck) {
    for (path, list) in &settings.entries {
        if path.split('.').any(|key| key == "css") && !is_for_other_format(path) {
            add_sheet_list(list, host, deck);
        }
    }
    add_included_styles(settings, "", host, deck);
}

/// Adds the style sheets in a list with commas. Any other word names a built-in theme.
fn add_sheet_list(list: &str, host: &dyn Host, deck: &mut SourceDeck) {
    for url in list.split(',').map(str::trim).filter(|url| is_sheet(url)) {
        add_file(url, host, deck);
    }
}

/// Adds the style sheets that Slidev looks for beside the deck, and in the folder of a local theme.
fn add_slidev_sheets(matter: &Yaml, host: &dyn Host, deck: &mut SourceDeck) {
    if matter.get("colorSchema") == "dark" {
        add_theme("dark", host, deck);
    }
    let theme = matter.get("theme");
    if theme.starts_with(['.', '/']) {
        let folder = format!("{}/", theme.trim_end_matches('/'));
        let has_package = host.read_file(&format!("{folder}package.json")).is_some();
        if !add_slidev_folder(&folder, host, deck) && !has_package {
            deck.unread_sheets.insert(format!("the theme `{theme}`"));
        }
    }
    add_slidev_folder("", host, deck);
}

/// Returns whether the folder has any styles.
fn add_slidev_folder(folder: &str, host: &dyn Host, deck: &mut SourceDeck) -> bool {
    let sheets = ["style.css", "styles.css", "styles/index.css"];
    let mut paths = sheets.map(|file| format!("{folder}{file}")).to_vec();
    paths.retain(|path| host.read_file(path).is_some());

    // A script may list them, as in `import './layout.css'`.
    for file in ["styles/index.ts", "styles/index.js"] {
        let path = format!("{folder}{file}");
        let script = read_text(host, &path, &["ts", "js"]).unwrap_or_default();
        let imports = script.lines().filter(|line| line.starts_with("import"));
        let urls = imports.filter_map(|line| line.split(['"', '\'']).nth(1));
        let local = urls.filter(|url| url.starts_with('.') && is_sheet(url));
        paths.extend(local.map(|url| format!("{}{url}", folder_of(&path))));
    }

    for path in &paths {
        add_file(path, host, deck);
    }
    !paths.is_empty()
}

/// Adds the theme and the shared style sheets of reveal-md or HedgeDoc.
fn add_reveal_sheets(matter: &Yaml, host: &dyn Host, deck: &mut SourceDeck) {
    let (settings, folder) = reveal::read_settings(host);
    let locate = |url: &str| {
        let folder = if url.contains("//") { "" } else { folder };
        format!("{folder}{}", url.trim())
    };
    let shared = locate(settings["theme"].as_str().unwrap_or("black"));
    let own = ["theme", "slideOptions.theme"].map(|key| matter.get(key));
    add_theme(
        own.into_iter().find_map(text::non_empty).unwrap_or(&shared),
        host,
        deck,
    );

    let lists = settings["css"].as_array().into_iter().flatten();
    for list in lists
        .chain([&settings["css"]])
        .filter_map(|list| list.as_str())
    {
        for url in list.split(',') {
            add_sheet_list(&locate(url), host, deck);
        }
    }
}

/// Returns the targets of the `<link>` elements for style sheets, outside code and comments.
fn linked_sheets(text: &str) -> Vec<String> {
    let mut urls = Vec::new();
    let (_, body) = Yaml::split_front_matter(text);
    let (html, _) = remove_comments(&unfence_styles(body));
    text::rewrite(&html, |_, rest| {
        let (name, length) = html_tag(rest)?;
        if name.eq_ignore_ascii_case("link") {
            let link = Element::parse_tag(&rest[..length]);
            let (url, relation) = (link.get("href"), link.get("rel").to_lowercase());
            let is_applied = relation == "stylesheet" || (relation.is_empty() && is_sheet(url));
            if is_applied && !url.is_empty() && link.get("media") != "print" {
                urls.push(url.to_string());
            }
        }
        None
    });
    urls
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
