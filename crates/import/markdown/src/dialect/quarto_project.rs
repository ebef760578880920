//! Looks up the options of a Quarto deck, and expands its shortcodes.
//!
//! An option comes from the front matter, or else from the files of the project around the deck,
//! or else from the extension that defines its format.

use crate::host::{ANCESTORS, Host, is_relative, read_text, read_yaml};
use crate::text::{self, delimited, encode_attribute, excerpt, loss_tag, non_empty};
use crate::yaml::Yaml;

/// The maximum number of shortcodes that include something, which also ends a cycle.
const EXPANSIONS_MAX: usize = 2_000;
/// The maximum depth of files that include each other.
const DEPTH_MAX: usize = 6;

/// The settings of a deck and of the project around it.
pub struct Project<'h> {
    host: &'h dyn Host,
    /// The folder of the project.
    root: &'static str,
    matter: Yaml,
    /// The settings in `_quarto.yml` and `_metadata.yml`.
    shared: Yaml,
    /// The same settings by their files, each with its folder.
    shared_files: Vec<(Yaml, &'static str)>,
    extension: Option<Extension>,
    variables: Yaml,
    n_expansions: usize,
    /// Whether shortcodes have been too many, or nested too deeply.
    pub is_beyond_limits: bool,
}

/// The extension that defines the format of a deck.
struct Extension {
    folder: String,
    /// Its options for slides.
    options: Yaml,
}

impl<'h> Project<'h> {
    /// Reads the project around a deck with this front matter.
    pub fn find(host: &'h dyn Host, matter: Yaml) -> Project<'h> {
        let read = |folder: &str, name: &str| read_yaml(host, &format!("{folder}{name}"));
        let root = ANCESTORS
            .into_iter()
            .find(|folder| {
                read(folder, "_quarto").is_some() || read(folder, "_variables").is_some()
            })
            .unwrap_or_default();

        // The settings of a folder also apply to those in it, and the nearest come last.
        let mut shared = read(root, "_quarto").unwrap_or_default();
        let mut shared_files = vec![(shared.clone(), root)];
        for folder in ANCESTORS.into_iter().rev() {
            let is_in_project = folder.len() <= root.len();
            if is_in_project && let Some(metadata) = read(folder, "_metadata") {
                shared.entries.extend(metadata.entries.clone());
                shared_files.push((metadata, folder));
            }
        }

        let extension = extension_name(&matter).and_then(|name| Extension::find(name, root, host));
        let variables = read(root, "_variables").unwrap_or_default();
        Project {
            host,
            root,
            matter,
            shared,
            shared_files,
            extension,
            variables,
            n_expansions: 0,
            is_beyond_limits: false,
        }
    }

    /// Returns the value of an option for slides, or nothing.
    pub fn option(&self, key: &str) -> &str {
        for settings in [&self.matter, &self.shared] {
            let value = slide_option(settings, key);
            if !value.is_empty() {
                return value;
            }
        }
        match &self.extension {
            Some(extension) => extension.options.get(key),
            None => "",
        }
    }

    /// Returns the value of an option, with its shortcodes expanded.
    pub fn text(&mut self, key: &str) -> String {
        let value = self.option(key).to_string();
        self.expand(&value)
    }

    /// Returns the names that an option lists, separated by commas.
    pub fn names(&mut self, key: &str) -> String {
        let names = self.matter.list(key).join(", ");
        if names.is_empty() {
            self.text(key)
        } else {
            self.expand(&names)
        }
    }

    /// Returns the paths that an option lists, those of the deck itself last.
    pub fn files(&self, key: &str) -> Vec<String> {
        self.settings()
            .flat_map(|(settings, folder)| list_files(settings, key, folder))
            .collect()
    }

    /// Returns all settings, each with the folder of its paths, those of the deck itself last.
    pub fn settings(&self) -> impl Iterator<Item = (&Yaml, &str)> {
        let extension = self.extension.iter();
        extension
            .map(|extension| (&extension.options, extension.folder.as_str()))
            .chain(
                self.shared_files
                    .iter()
                    .map(|(settings, folder)| (settings, *folder)),
            )
            .chain([(&self.matter, "")])
    }

    /// Returns the name of the extension that the deck uses, if it was not found.
    pub fn missing_extension(&self) -> Option<&str> {
        match self.extension {
            Some(_) => None,
            None => extension_name(&self.matter),
        }
    }

    /// Replaces the shortcodes in a text, such as `{{< var name >}}`.
    pub fn expand(&mut self, text: &str) -> String {
        self.expand_at_depth(text, 0)
    }

    fn expand_at_depth(&mut self, text: &str, depth: usize) -> String {
        let last_end = text.rfind(">}}").unwrap_or(0);
        text::rewrite(text, |before, rest| {
            // Otherwise each shortcode without an end would search the rest of the text.
            if before.len() >= last_end {
                return None;
            }
            let (call, length) = delimited(rest, "{{<", ">}}")?;

            self.n_expansions += 1;
            self.is_beyond_limits |= depth >= DEPTH_MAX || self.n_expansions > EXPANSIONS_MAX;
            if self.is_beyond_limits {
                return Some((length, String::new()));
            }
            let replacement = match self.evaluate_shortcode(call.trim()) {
                Some(value) => self.expand_at_depth(&value, depth + 1),
                None => loss_tag(&format!("`{}` is left out", excerpt(&rest[..length]))),
            };
            Some((length, replacement))
        })
    }

    fn evaluate_shortcode(&self, call: &str) -> Option<String> {
        let (name, arguments) = call.split_once(' ').unwrap_or((call, ""));
        let first = arguments.split_whitespace().next().unwrap_or_default();
        let first = first.trim_matches('"');
        match name {
            "var" => non_empty(self.variables.get(first)).map(String::from),
            "meta" => non_empty(self.option(first)).map(String::from),
            "include" => self.read_included(first),
            "video" => {
                let url = encode_attribute(first);
                Some(format!("<video src=\"{url}\"></video>"))
            }
            "kbd" => Some(format!("`{arguments}`")),
            "pagebreak" => Some(String::new()),
            _ => None,
        }
    }

    fn read_included(&self, path: &str) -> Option<String> {
        let path = match path.strip_prefix('/') {
            Some(from_root) => format!("{}{from_root}", self.root),
            None => path.to_string(),
        };
        let text = read_text(self.host, &path, &["qmd", "md", "tex"])?;
        let (_, body) = Yaml::split_front_matter(&text);
        Some(body.to_string())
    }
}

impl Extension {
    /// Looks for an extension beside the deck, and then in the root of its project.
    fn find(name: &str, root: &str, host: &dyn Host) -> Option<Extension> {
        let read_manifest = |folder: &str| read_yaml(host, &format!("{folder}_extension"));
        let folder = ["", root]
            .iter()
            .map(|parent| format!("{parent}_extensions/{name}/"))
            .find(|folder| read_manifest(folder).is_some())?;

        let mut options = Yaml::default();
        for (path, value) in read_manifest(&folder).unwrap_or_default().entries {
            if let Some(rest) = path.strip_prefix("contributes.formats.")
                && let Some(("common" | "revealjs", key)) = rest.split_once('.')
            {
                options.push(key, value);
            }
        }
        Some(Extension { folder, options })
    }
}

/// Returns the value of an option in a format for slides, or else at the top level.
fn slide_option<'y>(settings: &'y Yaml, key: &str) -> &'y str {
    for (path, value) in &settings.entries {
        if let Some(rest) = path.strip_prefix("format.")
            && let Some((format, option)) = rest.split_once('.')
            && format.ends_with("revealjs")
            && option == key
        {
            return value;
        }
    }
    settings.get(key)
}

/// Returns the files in `folder` that an option lists, at the top level and in formats for slides.
fn list_files(settings: &Yaml, key: &str, folder: &str) -> Vec<String> {
    let mut keys = vec![key.to_string()];
    for format in format_names(settings).filter(|format| format.ends_with("revealjs")) {
        keys.push(format!("format.{format}.{key}"));
    }
    keys.dedup();

    keys.iter()
        .flat_map(|key| settings.list(key))
        .map(|file| {
            let folder = if is_relative(file) { folder } else { "" };
            format!("{folder}{file}")
        })
        .collect()
}

/// Returns the `name` of a format such as `name-revealjs`.
fn extension_name(matter: &Yaml) -> Option<&str> {
    format_names(matter)
        .chain([matter.get("format")])
        .find_map(|format| format.strip_suffix("-revealjs"))
}

/// Returns the name of each format, once for each of its options.
fn format_names(settings: &Yaml) -> impl Iterator<Item = &str> {
    settings
        .paths()
        .filter_map(|path| path.strip_prefix("format.")?.split('.').next())
}
