//! Parses `deck.toml` into the settings of a deck: its title, language, author and theme, its
//! colour, logo and footer, and the names and looks of its roles.

use crate::columns::uses::SlideSchema;
use diagnostic::reader::Reader;
use diagnostic::{Diagnostics, Source, suggest, truncate_for_message};
use markup::formula::macros::Macros;
use markup::value_names::ValueSetting;
use protocol::analysis::names::default_plural;
use protocol::program::RoleName;
use std::sync::Arc;
use table::toml_reader::{self, Spanned, StringOrTable, TableReader};
use table::translation::Translation;

/// The default theme.
pub const DEFAULT_THEME: &str = "calm";

/// The maximum size of the title, the description, the author and the footer, in bytes.
const TEXT_BYTES_MAX: usize = 10_000;

/// What is known about the table for which the scenes list their `slides`. It shows whether the
/// rows of another table still have the same numbers.
#[derive(Clone, Debug, Default)]
pub struct Numbering {
    /// Its highest state.
    pub last_state: Option<Spanned<u32>>,
    /// The title of each row, from state 0.
    pub titles: Vec<Spanned<String>>,
    /// For each state from 0, the CRC-32 in hexadecimal of its caption or of some of its phrases,
    /// separated by spaces. They tell rows with one title apart.
    pub checksums: Vec<Spanned<String>>,
}

impl Numbering {
    /// The keys of its fields in `deck.toml`.
    pub const KEYS: [&str; 3] = ["last-state", "state-titles", "state-checksums"];

    fn take(keys: &mut TableReader<'_>) -> Numbering {
        let [last_state, titles, checksums] = Numbering::KEYS;
        Numbering {
            last_state: keys.take_integer(last_state),
            titles: keys.take_strings(titles),
            checksums: keys.take_strings(checksums),
        }
    }
}

/// The settings from `deck.toml`.
#[derive(Clone, Debug)]
pub struct Settings {
    /// The title of the deck. If the file has none, loading the deck takes it from the table.
    pub title: String,
    /// One or two sentences for the cover and for search engines; may be empty.
    pub description: String,
    /// The learning goals, point by point; may be empty.
    pub learn: Vec<String>,
    /// The decks to read before this one, by their names in a site.
    pub prerequisites: Vec<Spanned<String>>,
    /// The scene that represents the deck on the front page, if the author has chosen one.
    pub picture: Option<Spanned<String>>,
    /// The table for which the scenes list their `slides`.
    pub numbering: Numbering,
    /// A language tag (BCP 47), for `<html lang>`.
    pub language: String,
    /// The author; may be empty.
    pub author: String,
    /// The name of a file in `templates/theme`, without its extension.
    pub theme: String,
    /// The house colour: the name of one of the theme's accent colours, or a code.
    pub colour: Option<Spanned<String>>,
    /// The URL at which the deck will be published, with a trailing `/`; may be empty.
    pub address: String,
    /// The name of an image that is on every slide.
    pub logo: Option<Spanned<String>>,
    /// A line that is on every slide, in Markdown.
    pub footer: Option<Spanned<String>>,
    /// The deck's own commands for formulas.
    pub macros: Macros,
    /// Whether readers may change a copy of the deck.
    pub is_editable: bool,
    /// Whether slides have the stories and guesses of their scenes.
    pub has_stories: bool,
    /// Whether the build computes all runs of a scene where it can, so that its page only replays.
    pub bakes_runs: bool,
    /// The names and looks of roles, in the order written.
    pub roles: Vec<RoleSettings>,
    /// The colours and forms of values, in the order written.
    pub values: Vec<ValueSetting>,
}

/// The maximum number of characters in the name of a role, so that it fits the picture.
const NAME_MAX: usize = 24;

/// A table `[role.NAME]`: the name and the look of a role in all pictures and captions.
#[derive(Clone, Debug)]
pub struct RoleSettings {
    /// The role.
    pub role: Spanned<String>,
    /// Its display name.
    pub display_name: Option<RoleName>,
    /// The name of one of the theme's accent colours, or a code such as `#8c1515`.
    pub colour: Option<Spanned<String>>,
    /// The colours of single actors, in their order.
    pub colours: Vec<Spanned<String>>,
    /// Whether its actors keep its colour, whatever values they hold.
    pub is_solid: bool,
    /// The name of a shape.
    pub shape: Option<Spanned<String>>,
}

impl Settings {
    /// Translates all settings that readers see.
    pub fn translate(&mut self, translation: &Translation) {
        self.language.clone_from(&translation.language);
        let texts = [&mut self.title, &mut self.description].into_iter();
        for text in texts.chain(&mut self.learn) {
            *text = translation.translate(text);
        }

        let display_names = self
            .roles
            .iter_mut()
            .filter_map(|role| role.display_name.as_mut());
        for RoleName { one, many, names } in display_names {
            *one = translation.translate(one);
            *many = translation.translate(many);
            for name in names {
                *name = translation.translate_if_available(name);
            }
        }

        // A translation is in a folder of its own.
        if !self.address.is_empty() {
            self.address += &format!("{}/", translation.language);
        }
    }
}

/// Parses `deck.toml`. `themes` and `languages` list the available ones, and `is_value_style`
/// knows the colours and forms of values. Returns `None` if it is not valid TOML.
pub fn parse_deck_settings(
    source: &Arc<Source>,
    themes: &[&str],
    languages: &[&str],
    is_value_style: fn(&str) -> bool,
    diagnostics: &mut Diagnostics,
) -> Option<Settings> {
    toml_reader::parse(source, diagnostics, |keys| {
        parse_settings_table(keys, themes, languages, is_value_style)
    })
}

/// Reports a text that is too long to be on every page.
fn check_length(reader: &Reader, text: &Spanned<String>) {
    if text.value.len() > TEXT_BYTES_MAX {
        let message = format!("this text has more than {TEXT_BYTES_MAX} bytes");
        reader.error(&text.span, message, "shorten it; every page repeats it");
    }
}

fn parse_settings_table(
    mut keys: TableReader<'_>,
    themes: &[&str],
    languages: &[&str],
    is_value_style: fn(&str) -> bool,
) -> Settings {
    let reader = keys.reader;
    let title = keys.take_string("title");
    let description = keys.take_string("description");
    let learn = keys.take_string_or_strings("learn");
    let needs = keys.take_string_or_strings("needs");
    let picture = keys.take_string("picture");
    let numbering = Numbering::take(&mut keys);
    let language = keys.take_string("language");
    let author = keys.take_string("author");
    let theme = keys.take_string("theme");
    let colour = keys.take_string("colour");
    let logo = keys.take_string("logo");
    let footer = keys.take_string("footer");
    let macros = keys
        .take_string("macros")
        .map(|text| parse_macros(reader, &text));
    let change = keys.take_bool("change");
    // The key is taken even if it is missing, so that it can be suggested for a misspelt one.
    let has_stories = !keys.contains_key("stories") | keys.take_bool("stories");
    let bakes_runs = keys.take_bool("bake");
    let address = keys.take_string("address");
    let address = address.map(|address| parse_deck_url(reader, &address));

    let top_level = keys.requested_keys();
    let roles = keys.take_table("role").map(|mut table| {
        table.report_misplaced_keys(&top_level);
        table.into_table_entries()
    });
    let roles = (roles.into_iter().flatten())
        .map(|(role, keys)| parse_role_settings(role, keys, &top_level))
        .collect();
    let values = keys.take_table("value");
    let values = values.map(|table| parse_value_settings(table, &top_level, is_value_style));
    // The table is also read without valid settings, so this only checks `[columns]`.
    SlideSchema::take(&mut keys, &top_level);
    keys.report_unknown_keys();

    let repeated_texts = [&title, &description, &author, &footer];
    for text in repeated_texts.into_iter().flatten() {
        check_length(reader, text);
    }
    if let Some(language) = &language {
        check_language_supported(reader, language, languages);
    }
    if let Some(theme) = &theme {
        check_theme_exists(reader, theme, themes);
    }

    let value = |spanned: Option<Spanned<String>>| spanned.map(|spanned| spanned.value);
    Settings {
        title: value(title).unwrap_or_default(),
        description: value(description).unwrap_or_default(),
        learn: learn.into_iter().map(|point| point.value).collect(),
        prerequisites: needs,
        picture,
        numbering,
        language: value(language).unwrap_or_else(|| "en".to_string()),
        author: value(author).unwrap_or_default(),
        theme: value(theme).unwrap_or_else(|| DEFAULT_THEME.to_string()),
        colour,
        address: address.unwrap_or_default(),
        logo,
        footer,
        macros: macros.unwrap_or_default(),
        is_editable: change,
        has_stories,
        bakes_runs,
        roles,
        values: values.unwrap_or_default(),
    }
}

fn parse_value_settings(
    mut table: TableReader<'_>,
    top_level: &[&str],
    is_value_style: fn(&str) -> bool,
) -> Vec<ValueSetting> {
    // A value may be named like a setting, as in `change = "green"`. But `colour = "green"` is far
    // more likely the house colour.
    let mut misplaced = top_level.to_vec();
    misplaced
        .retain(|name| *name == "colour" || !table.peek_string(name).is_some_and(is_value_style));
    table.report_misplaced_keys(&misplaced);

    let reader = table.reader;
    let entries = table.into_string_or_table_entries().into_iter();
    entries
        .map(|(word, entry)| parse_value_setting(word, entry, top_level, reader))
        .collect()
}

fn parse_value_setting(
    word: Spanned<String>,
    entry: StringOrTable<'_>,
    top_level: &[&str],
    reader: &Reader,
) -> ValueSetting {
    let (name, style) = match entry {
        StringOrTable::String(text) if is_numbered_name(&text.value) => {
            if resembles_colour(&text.value) {
                let message = format!(
                    "`{}` is read as this value's name, not as a colour",
                    truncate_for_message(&text.value)
                );
                let help = "write a colour like `\"green\"`, or a name like `{ name = \"…\" }`";
                reader.warning(&text.span, message, help);
            }
            (Some(text), None)
        }
        StringOrTable::String(style) => (None, Some(style)),
        StringOrTable::Table(mut keys) => {
            let name = keys.take_string("name");
            let style = keys.take_string("colour");
            keys.report_misplaced_keys(top_level);
            keys.report_unknown_keys();
            (name, style)
        }
    };

    if let Some(name) = &name
        && !(1..=NAME_MAX).contains(&name.value.trim().chars().count())
    {
        let message = format!("the name of a value must have 1 to {NAME_MAX} characters");
        reader.error(&name.span, message, "use a word or two, like `Request 1`");
    }
    ValueSetting {
        word,
        style,
        name: name.map(|name| name.value),
    }
}

/// Whether a text is like `Request #1`. No colour has a digit, unless somebody tries CSS.
fn is_numbered_name(text: &str) -> bool {
    let first_word = text.split_whitespace().next().unwrap_or_default();
    text.contains(char::is_numeric) && !first_word.contains(['#', '('])
}

/// Whether a name is like `00ff00` or `green-500`.
fn resembles_colour(name: &str) -> bool {
    let is_hex = name.len() == "rrggbb".len() && name.bytes().all(|byte| byte.is_ascii_hexdigit());
    let hue = name.trim_end_matches(|sign: char| sign.is_ascii_digit() || sign == '-');
    is_hex || cssparser::color::parse_named_color(hue).is_ok()
}

fn parse_macros(reader: &Reader, text: &Spanned<String>) -> Macros {
    let (macros, invalid_lines) = Macros::parse(&text.value);
    for line in invalid_lines {
        let line = truncate_for_message(&text.value[line]);
        let help = "write each macro like `\\newcommand{\\vc}{\\mathit{VC}}`, and put them all \
                    between two `'''` lines";
        reader.error(
            &text.span,
            format!("`{line}` does not define a macro"),
            help,
        );
    }
    macros
}

/// Normalizes the URL of a deck's folder. If it is invalid, reports an error and returns an empty
/// string.
fn parse_deck_url(reader: &Reader, raw: &Spanned<String>) -> String {
    let address = raw
        .value
        .trim()
        .trim_end_matches("index.html")
        .trim_end_matches('/');
    let is_web = ["https://", "http://"]
        .iter()
        .any(|start| address.starts_with(start));

    if !is_web || address.contains(char::is_whitespace) {
        let help =
            "write the URL where the deck will be published, like `https://example.org/paxos/`";
        reader.error(
            &raw.span,
            format!("`{address}` is not a valid URL for a deck"),
            help,
        );
        return String::new();
    }

    format!("{address}/")
}

fn parse_role_settings(
    role: Spanned<String>,
    mut keys: TableReader<'_>,
    top_level: &[&str],
) -> RoleSettings {
    let reader = keys.reader;
    let one = keys.take_string("name");
    let many = keys.take_string("plural");
    let names = keys.take_strings("names");
    let colour = keys.take_string("colour");
    let colours = keys.take_strings("colours");
    let is_solid = keys.take_bool("solid");
    let shape = keys.take_string("shape");
    keys.report_misplaced_keys(top_level);
    keys.report_unknown_keys();

    for name in one.iter().chain(&many).chain(&names) {
        let length = name.value.chars().count();
        if name.value.trim().is_empty() || length > NAME_MAX {
            let message = format!("a role name must have 1 to {NAME_MAX} characters");
            reader.error(
                &name.span,
                message,
                "use a word or two, like `load balancer`",
            );
        }
    }

    let display_name = match (one, many) {
        (None, None) if names.is_empty() => None,
        (one, many) => {
            let one = one.map_or_else(|| role.value.clone(), |one| one.value);
            let many = many.map_or_else(|| default_plural(&one), |many| many.value);
            Some(RoleName {
                many,
                one,
                names: names.into_iter().map(|name| name.value).collect(),
            })
        }
    };

    RoleSettings {
        role,
        display_name,
        colour,
        colours,
        is_solid,
        shape,
    }
}

fn check_theme_exists(reader: &Reader, Spanned { value, span }: &Spanned<String>, themes: &[&str]) {
    if !themes.contains(&value.as_str()) {
        let remedy = suggest::unknown_name_help(value, themes.iter().copied());
        reader.error(span, format!("unknown theme `{value}`"), remedy);
    }
}

fn check_language_supported(reader: &Reader, tag: &Spanned<String>, languages: &[&str]) {
    if !is_language_tag(&tag.value) {
        let message = format!("`{}` is not a valid language tag", tag.value);
        reader.error(&tag.span, message, "write a tag like `en` or `pt-BR`");
    } else if words::best_language_match(&tag.value, languages).is_none() {
        let message = format!(
            "the controls are in English, because there is no translation for `{}`",
            tag.value
        );
        let help = format!(
            "there are translations for {}; to add your own, create `{}` in the --templates folder",
            languages.join(", "),
            words::language_file_path(&tag.value)
        );
        reader.warning(&tag.span, message, help);
    }
}

/// Returns whether a language tag has the form defined by BCP 47: a language, then an optional
/// script, an optional region and optional variants, and finally extensions.
pub fn is_language_tag(tag: &str) -> bool {
    let subtags: Vec<&str> = tag.split('-').collect();
    let language = subtags[0];
    let rest = &subtags[1..];
    let is_long = |subtag: &str| subtag.len() > 1;

    if !subtags.iter().all(|subtag| is_language_subtag(subtag))
        || !is_all_letters(language)
        || !is_long(language)
        || !subtags.last().is_some_and(|last| is_long(last))
    {
        return false;
    }

    // An extension begins with a subtag of a single letter or digit.
    let extension = rest.iter().position(|subtag| !is_long(subtag));
    let parts = &rest[..extension.unwrap_or(rest.len())];
    let parts: Option<Vec<TagPart>> = parts
        .iter()
        .map(|subtag| TagPart::from_subtag(subtag))
        .collect();
    let in_order = |pair: &[TagPart]| pair[0] < pair[1] || pair == [TagPart::Variant; 2];
    parts.is_some_and(|parts| parts.windows(2).all(in_order))
}

fn is_language_subtag(text: &str) -> bool {
    (1..=8).contains(&text.len()) && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

fn is_all_letters(subtag: &str) -> bool {
    subtag.bytes().all(|byte| byte.is_ascii_alphabetic())
}

/// The parts that may follow the language in a tag, in this order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum TagPart {
    Script,
    Region,
    Variant,
}

impl TagPart {
    fn from_subtag(subtag: &str) -> Option<TagPart> {
        match subtag.len() {
            4 if is_all_letters(subtag) => Some(TagPart::Script),
            2 if is_all_letters(subtag) => Some(TagPart::Region),
            3 if subtag.parse::<u16>().is_ok() => Some(TagPart::Region),
            4 if subtag.starts_with(|first: char| first.is_ascii_digit()) => Some(TagPart::Variant),
            5..=8 => Some(TagPart::Variant),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::is_language_tag;

    #[test]
    fn language_tags_have_the_shape_of_bcp_47() {
        for (tag, expected) in [
            ("en", true),
            ("pt-BR", true),
            ("zh-Hant-TW", true),
            ("de-1996", true),
            ("es-419", true),
            ("sl-rozaj-biske", true),
            ("en-US-u-hc-h12", true),
            ("en-synod-policy-goes-here", false),
            ("en-US-Latn", false),
            ("en-x", false),
            ("", false),
            ("e", false),
            ("en_GB", false),
            ("en-", false),
            ("en\" onload", false),
        ] {
            assert_eq!(is_language_tag(tag), expected, "{tag}");
        }
    }
}
