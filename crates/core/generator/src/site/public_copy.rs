//! Turns the files of a deck into those of a copy that readers may have: it has the same slides at
//! the same addresses, and nothing else.
//!
//! The copy starts empty, and gets what the visible slides need. It is then loaded like any deck,
//! which shows that it is valid, and which search results and translations it uses.

use crate::comments::{remove_protocol_comments, remove_toml_comments};
use crate::page::templates::styles::strip_comments_and_indentation;
use crate::page::templates::theme_file_path;
use crate::site::content::{Content, load_content};
use crate::site::inputs::{Folder, Inputs, TRANSLATIONS_DIR};
use crate::site::read::DeckReader;
use crate::site::read::files::{load_optional_file, translation_languages};
use crate::site::read::templates::merge_with_built_in_templates;
use deck::Deck;
use deck::slides::public_table::{PublicTable, write_public_table};
use deck::slides::slide_scenes::SceneNames;
use diagnostic::{Diagnostics, Severity, Source};
use markup::TextFormat;
use markup::image::has_image_extension;
use markup::markdown::public_text::{
    remove_hidden_text, remove_latex_comments, remove_mermaid_comments,
};
use scene::schema::SceneKey;
use std::collections::BTreeSet;
use std::ops::ControlFlow;
use std::sync::Arc;
use table::translation::Translation;
use table::tsv;
use toml_edit::visit_mut::VisitMut;
use toml_edit::{DocumentMut, Formatted, Item, TableLike};
use verify::SearchMode;

const SETTINGS: &str = "deck.toml";
const SCENES: &str = "scenes.toml";

/// Makes the public copy of a deck that builds. `checks` are the search results of that build. The
/// copy has speaker notes only if the build has. It still has all images, which the caller sifts.
///
/// # Errors
///
/// If the slides rely on something that the copy lacks. The errors point into the copy.
pub fn make_public_copy(original: &Inputs, checks: &str) -> Result<Inputs, Diagnostics> {
    let original = &Inputs {
        checks: checks.to_string(),
        searches: SearchMode::CachedOnly,
        ..original.clone()
    };
    let reader = DeckReader::new(original);
    let content = load_without_errors(original)?;
    let (Some(deck), Some(table)) = (&content.deck, reader.original_table()) else {
        return Err(Diagnostics::new());
    };
    let scenes = content.scenes.iter().map(|scene| &scene.parsed);
    let names = SceneNames {
        slides: (scenes.map(|scene| (scene.name.as_str(), scene.slides.as_slice()))).collect(),
        is_complete: true,
        numbering: deck.settings.numbering.clone(),
    };
    let mut table = write_public_table(&table, &names, original.extras.notes);

    let mut copy = Inputs {
        templates: copy_templates(&original.templates, &deck.settings.theme),
        ..original.clone()
    };
    copy.content.name = "lesson.zip/content".to_string();
    copy.content
        .files
        .retain(|path, _| has_image_extension(path));
    let mut scenes = read_toml(original, SCENES);
    let needed = list_needed_scenes(&content, deck, &scenes);
    remove_texts_of_unshown_scenes(&mut scenes, deck);
    let mut texts = copy_scenes_and_protocols(original, &content, &needed, scenes, &mut table);
    texts.push(("slides.tsv".to_string(), table.text.clone()));
    let settings = copy_settings(
        original,
        deck,
        &table,
        &list_roles(&content, &needed),
        &texts,
    );
    texts.push((SETTINGS.to_string(), settings));
    for (path, bytes) in &copy.content.files {
        if path.to_lowercase().ends_with(".mmd") {
            let diagram = Source::from_bytes(path, bytes, &mut Vec::new());
            texts.push((path.clone(), remove_mermaid_comments(&diagram.text)));
        }
    }
    for (path, text) in texts.into_iter().filter(|(_, text)| !text.is_empty()) {
        copy.content.files.insert(path, text.into_bytes());
    }

    // A load keeps only the results that it has used, so those of homework and other scenes go.
    copy.checks = load_without_errors(&copy)?.search_cache.write();
    for language in translation_languages(&original.content) {
        if let Some(translation) = reader.translation(language, &mut Diagnostics::new()) {
            let text = copy_translation(&translation, &table, &copy);
            let path = format!("{TRANSLATIONS_DIR}{language}.tsv");
            copy.content.files.insert(path, text.into_bytes());
        }
    }
    Ok(copy)
}

fn load_without_errors(inputs: &Inputs) -> Result<Content, Diagnostics> {
    let mut errors = Diagnostics::new();
    let content = load_content(inputs, &mut |_| ControlFlow::Continue(()), &mut errors);
    errors.retain(|diagnostic| diagnostic.severity == Severity::Error);
    if errors.is_empty() {
        Ok(content)
    } else {
        Err(errors)
    }
}

fn read_text(inputs: &Inputs, path: &str) -> Arc<Source> {
    load_optional_file(&inputs.content, path, &mut Diagnostics::new())
}

/// Parses a TOML file of a deck that builds, without its comments.
fn read_toml(inputs: &Inputs, path: &str) -> DocumentMut {
    let text = remove_toml_comments(&read_text(inputs, path).text);
    text.parse().unwrap_or_default()
}

/// Removes the entries of a table whose keys fail a test.
fn retain_keys(table: &mut dyn TableLike, is_kept: impl Fn(&str) -> bool) {
    let keys: Vec<String> = table.iter().map(|(key, _)| key.to_string()).collect();
    for key in keys.iter().filter(|key| !is_kept(key)) {
        table.remove(key);
    }
}

/// Returns the paths and texts of `scenes.toml` and the protocols. Adds the sentences that it
/// changes to the texts of `table`.
fn copy_scenes_and_protocols(
    original: &Inputs,
    content: &Content,
    needed: &BTreeSet<String>,
    mut document: DocumentMut,
    table: &mut PublicTable,
) -> Vec<(String, String)> {
    let Some(scenes) = document.get_mut("scene").and_then(Item::as_table_like_mut) else {
        return Vec::new();
    };
    retain_keys(scenes, |name| needed.contains(name));

    let mut protocols = BTreeSet::new();
    for keys in (scenes.iter_mut()).filter_map(|(_, scene)| scene.as_table_like_mut()) {
        // The rows name their scenes now.
        keys.remove(SceneKey::Slides.name());
        // Without this key, a build would search for the solution.
        if keys.get(SceneKey::Homework.name()).and_then(Item::as_bool) == Some(true) {
            keys.insert(SceneKey::Solution.name(), toml_edit::value(""));
        }
        let protocol = keys.get(SceneKey::Protocol.name()).and_then(Item::as_str);
        protocols.extend(protocol.map(String::from));
    }
    HiddenTextRemover(table).visit_document_mut(&mut document);

    let mut texts = vec![(SCENES.to_string(), document.to_string())];
    for name in protocols {
        let path = format!("protocols/{name}.protocol");
        let source = read_text(original, &path);
        let mut plays = (content.scenes.iter()).filter_map(|scene| scene.play());
        let text = match plays.any(|play| play.homework().is_some() && play.protocol() == name) {
            true => remove_protocol_comments(&source),
            false => source.text.clone(),
        };
        texts.push((path, text));
    }
    texts
}

fn list_shown_scenes(deck: &Deck) -> BTreeSet<String> {
    let mut shown: BTreeSet<String> = deck.scene_names().flatten().map(String::from).collect();
    shown.extend(deck.settings.picture.iter().map(|name| name.value.clone()));
    shown
}

/// A scene that another one continues passes on its actors and values, but not its words.
fn remove_texts_of_unshown_scenes(document: &mut DocumentMut, deck: &Deck) {
    let shown = list_shown_scenes(deck);
    let scenes = document.get_mut("scene").and_then(Item::as_table_like_mut);
    for (name, scene) in scenes.into_iter().flat_map(TableLike::iter_mut) {
        if let Some(keys) = scene
            .as_table_like_mut()
            .filter(|_| !shown.contains(name.get()))
        {
            for key in [SceneKey::Says, SceneKey::Callouts, SceneKey::Description] {
                keys.remove(key.name());
            }
        }
    }
}

/// Lists the scenes that readers see, and those that these continue.
fn list_needed_scenes(content: &Content, deck: &Deck, document: &DocumentMut) -> BTreeSet<String> {
    let mut needed = list_shown_scenes(deck);

    // A slide offers the figure with the rules of its protocol, even if no slide shows that.
    let shown = (content.scenes.iter()).filter(|scene| needed.contains(&scene.parsed.name));
    let offered: Vec<_> = shown
        .filter_map(|scene| scene.run.as_ref()?.algorithm.as_ref())
        .collect();
    // A scene can only continue an earlier one.
    for scene in content.scenes.iter().rev().map(|scene| &scene.parsed) {
        let figure = scene.algorithm();
        if figure.is_some_and(|figure| offered.iter().any(|other| Arc::ptr_eq(figure, other))) {
            needed.insert(scene.name.clone());
        }
        let keys = document.get("scene").and_then(|all| all.get(&scene.name));
        let earlier = keys.and_then(|keys| keys.get(SceneKey::After.name())?.as_str());
        if needed.contains(&scene.name) {
            needed.extend(earlier.map(String::from));
        }
    }
    needed
}

/// Lists the roles of these scenes and of their protocols.
fn list_roles<'c>(content: &'c Content, scenes: &BTreeSet<String>) -> BTreeSet<&'c str> {
    let mut roles = BTreeSet::new();
    let all = content.scenes.iter().map(|scene| &scene.parsed);
    for scene in all.filter(|scene| scenes.contains(&scene.name)) {
        roles.extend(
            scene
                .cast
                .role_sizes()
                .iter()
                .map(|(role, _)| role.as_str()),
        );
        let of_play = scene
            .play()
            .into_iter()
            .flat_map(|play| &play.program().roles);
        let of_figure = scene
            .algorithm()
            .into_iter()
            .flat_map(|figure| &figure.program.roles);
        roles.extend(of_play.chain(of_figure).map(|role| role.name.as_str()));
    }
    roles
}

/// Removes hidden blocks and elements from the strings of a TOML file, and records each change.
struct HiddenTextRemover<'a>(&'a mut PublicTable);

impl VisitMut for HiddenTextRemover<'_> {
    fn visit_string_mut(&mut self, string: &mut Formatted<String>) {
        // Most strings are no Markdown, but conditions or names.
        let text = string.value().clone();
        if [":::", "</", "]:"].iter().any(|mark| text.contains(mark)) {
            let public = remove_hidden_text(&text, TextFormat::Block);
            let decor = string.decor().clone();
            *string = Formatted::new(public.clone());
            *string.decor_mut() = decor;
            self.0.texts.insert(text, (TextFormat::Block, public));
        }
    }
}

/// Returns the text of `deck.toml`, for a copy that has these `roles` and these other `texts`.
fn copy_settings(
    original: &Inputs,
    deck: &Deck,
    table: &PublicTable,
    roles: &BTreeSet<&str>,
    texts: &[(String, String)],
) -> String {
    let mut settings = read_toml(original, SETTINGS);
    // These describe the author's own table, whose file may also have given the title.
    settings.remove("columns");
    settings.retain(|key, _| !deck::settings::Numbering::KEYS.contains(&key));
    let title = settings.get("title").and_then(Item::as_str);
    if title.is_none_or(|title| title.trim().is_empty()) {
        settings["title"] = toml_edit::value(&deck.settings.title);
    }
    for column in &table.ambiguous_columns {
        settings["columns"][column.name()] = toml_edit::value(column.name());
    }
    if let Some(macros) = settings.get("macros").and_then(Item::as_str) {
        settings["macros"] = toml_edit::value(remove_latex_comments(macros));
    }
    if let Some(footer) = &deck.settings.footer {
        settings["footer"] = toml_edit::value(remove_hidden_text(&footer.value, TextFormat::Line));
    }

    if let Some(entries) = settings.get_mut("role").and_then(Item::as_table_like_mut) {
        retain_keys(entries, |role| roles.contains(role));
    }
    if let Some(entries) = settings.get_mut("value").and_then(Item::as_table_like_mut) {
        // A number may only come up in a run.
        retain_keys(entries, |value| {
            value.parse::<i64>().is_ok() || texts.iter().any(|(_, text)| text.contains(value))
        });
    }
    settings.to_string()
}

/// Returns the table with the translations that `copy` uses.
fn copy_translation(original: &Translation, table: &PublicTable, copy: &Inputs) -> String {
    let format_table = |rows: &[[String; 2]]| {
        let rows = (rows.iter()).map(|row| tsv::format_row(row.iter().map(String::as_str)));
        tsv::format_row(["text", "translation"]) + &rows.collect::<String>()
    };
    let public_row = |text: &str, translated: &str, format| {
        [text.to_string(), remove_hidden_text(translated, format)]
    };

    // Texts have changed, and are listed again in their new form. The last row for a text counts.
    let mut rows: Vec<_> = (original.entries())
        .map(|(text, translated)| public_row(text, translated, TextFormat::Block))
        .collect();
    for (text, (format, public)) in &table.texts {
        let translated = original.lookup_without_recording(text);
        rows.extend(translated.map(|translated| public_row(public, translated, *format)));
    }

    let ignored = &mut Diagnostics::new();
    let source = Source::new("translation.tsv", format_table(&rows));
    let all = Translation::parse(&original.language, &source, ignored);
    let files = merge_with_built_in_templates(&copy.templates, ignored);
    let on_progress = &mut |_: super::Progress<'_>| ControlFlow::Continue(());
    Content::load(
        &DeckReader::new(copy),
        Some(&all),
        &files,
        on_progress,
        ignored,
    );

    let used = all.entries().filter(|(text, _)| all.is_used(text));
    let used = used.map(|(text, translated)| [text, translated].map(String::from));
    format_table(&used.collect::<Vec<_>>())
}

/// Returns the deck's own templates that its pages use.
fn copy_templates(templates: &Folder, theme: &str) -> Folder {
    let used = merge_with_built_in_templates(templates, &mut Diagnostics::new());
    let mut copy = templates.clone();
    copy.files.retain(|path, _| {
        used.contains_key(path) && (!path.starts_with("theme/") || *path == theme_file_path(theme))
    });
    for (path, bytes) in &mut copy.files {
        // This text has lost the metadata of its embedded images.
        let text = &used[path].text;
        *bytes = match path.rsplit('.').next() {
            Some("toml") => remove_toml_comments(text),
            Some("css") => strip_comments_and_indentation(text),
            _ => text.clone(),
        }
        .into_bytes();
    }
    copy
}
