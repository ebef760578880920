//! Turns the name of a Marp theme into its style sheet.

use crate::dialect::sheet_files::MARP_THEMES;
use crate::dialect::styles::{add_file, is_sheet};
use crate::dom::is_one_of;
use crate::host::{ANCESTORS, Host, MARP_SETTINGS, folder_of, is_relative, read_text};
use crate::source::SourceDeck;
use crate::text::normalize;
use crate::yaml::Yaml;
use serde_json::Value;

/// Adds the file of a theme, unless the theme comes with Marp.
pub fn add_marp_theme(name: &str, host: &dyn Host, deck: &mut SourceDeck) {
    if name.is_empty() {
        return;
    }
    let own_file = if is_sheet(name) {
        name.to_string()
    } else {
        format!("{name}.css")
    };
    let is_built_in = is_one_of(name, MARP_THEMES);
    let read = |path: &String| read_text(host, path, &["css"]);
    let is_theme = |path: &String| read(path).is_some_and(|css| declares_theme(&css, name));

    // The nearest folder wins, and in each what its settings name.
    let found = ANCESTORS.into_iter().find_map(|folder| {
        let own = [folder, &format!("{folder}themes/")].map(|it| format!("{it}{own_file}"));
        let usual = ["theme.css", "style.css"].map(|file| format!("{folder}{file}"));
        let in_themes = || host.list_sheets(&format!("{folder}themes/")).into_iter();
        (!is_built_in)
            .then(|| list_theme_set(folder, host).into_iter().find(is_theme))
            .flatten()
            .or_else(|| own.into_iter().find(|path| read(path).is_some()))
            .or_else(|| usual.into_iter().chain(in_themes()).find(is_theme))
    });
    if let Some(path) = found {
        add_file(&path, host, deck);
    } else if !is_built_in {
        let sheet = format!("the theme `{name}` (as `{own_file}`)");
        deck.unread_sheets.insert(sheet);
    }
}

fn declares_theme(css: &str, name: &str) -> bool {
    let declared = css.split("@theme").skip(1);
    declared
        .filter_map(|rest| rest.trim_start().strip_prefix(name))
        .any(|rest| rest.starts_with([' ', '\t', '\n', '*']))
}

/// Lists the sheets that `themeSet` names in the settings in a folder.
fn list_theme_set(folder: &str, host: &dyn Host) -> Vec<String> {
    let mut sheets = Vec::new();
    for file in MARP_SETTINGS {
        let Some(bytes) = host.read_file(&format!("{folder}{file}")) else {
            continue;
        };
        let entries = parse_theme_set(file, &normalize(&String::from_utf8_lossy(&bytes)));
        for entry in entries.iter().filter(|entry| is_relative(entry)) {
            let path = format!("{folder}{}", entry.trim_start_matches("./"));
            match path.split_once(['*', '{']) {
                // A pattern stands for its folder, because the theme is then chosen by its name.
                Some((start, _)) => sheets.extend(host.list_sheets(folder_of(start))),
                None if is_sheet(&path) => sheets.push(path),
                None if path.is_empty() || path.ends_with('/') => {
                    sheets.extend(host.list_sheets(&path));
                }
                None => sheets.extend(host.list_sheets(&format!("{path}/"))),
            }
        }
    }
    sheets
}

/// Returns the one or more values of `themeSet`. The file `.marprc` may be JSON or YAML.
fn parse_theme_set(file: &str, text: &str) -> Vec<String> {
    let Ok(json) = serde_json::from_str::<Value>(text) else {
        let yaml = Yaml::parse(text);
        let entries = yaml.list("themeSet");
        return entries.into_iter().map(String::from).collect();
    };
    let value = match file {
        "package.json" => &json["marp"]["themeSet"],
        _ => &json["themeSet"],
    };
    let entries = value.as_array().into_iter().flatten().chain([value]);
    let entries = entries.filter_map(Value::as_str);
    entries.map(String::from).collect()
}
