//! Collects the images and macros of an imported deck, and checks them as a build would.

use diagnostic::{Severity, Source};
use markdown_reader::host::{CopiedImage, Host, count_text_bytes, is_too_long};
use markup::caption::{CaptionContext, CaptionRoles, render_caption};
use markup::formula::macros::Macros;
use markup::image::{self, Image};
use std::cell::Cell as Counter;
use std::collections::BTreeMap;
use table::tsv::Cell;

/// The maximum size of all texts that a deck includes, in bytes. Every use of a file counts.
const INCLUDED_BYTES_MAX: usize = 8 << 20;
/// The maximum size of all files that are read, in bytes.
const READ_BYTES_MAX: usize = 1 << 30;
/// How often each use of an image reads it at most.
const READS_PER_IMAGE: usize = 2;
/// The maximum length of an image's name without its number and its extension, in bytes.
const STEM_BYTES_MAX: usize = 80;

/// The images and macros of the new deck.
pub struct Assets<'a> {
    /// The contents of the images, by their paths in the deck.
    pub images: BTreeMap<String, Vec<u8>>,
    /// The definitions of the macros, in LaTeX.
    pub definitions: Vec<String>,
    /// What could not be carried over.
    pub losses: Vec<String>,
    /// The images with their sizes.
    copied: BTreeMap<String, CopiedImage>,
    /// Why an image has not fitted into the deck.
    image_error: Option<String>,
    /// The parsed definitions.
    macros: Macros,
    read_file: &'a dyn Fn(&str) -> Option<Vec<u8>>,
    list_sheets: &'a dyn Fn(&str) -> Vec<String>,
    n_read_bytes: Counter<usize>,
    n_included_bytes: Counter<usize>,
}

impl<'a> Assets<'a> {
    /// Starts without any assets. The functions reach the files that the deck refers to.
    pub fn new(
        read_file: &'a dyn Fn(&str) -> Option<Vec<u8>>,
        list_sheets: &'a dyn Fn(&str) -> Vec<String>,
    ) -> Assets<'a> {
        Assets {
            read_file,
            list_sheets,
            n_read_bytes: Counter::new(0),
            n_included_bytes: Counter::new(0),
            images: BTreeMap::new(),
            copied: BTreeMap::new(),
            image_error: None,
            definitions: Vec::new(),
            macros: Macros::default(),
            losses: Vec::new(),
        }
    }

    /// Returns the first error in a text, if it has one.
    fn find_error(&self, text: &str) -> Option<String> {
        let context = CaptionContext {
            resolve_page: &|_| None,
            preserves_line_breaks: true,
            roles: &CaptionRoles::default(),
            language: "en",
            macros: &self.macros,
            files: &self.images,
            images: &Default::default(),
            translation: None,
            reveal: Default::default(),
        };
        let span = Source::new("", text).span(0..text.len());
        let mut diagnostics = Vec::new();
        render_caption(&Cell { text, span }, &context, &mut diagnostics);

        diagnostics
            .into_iter()
            .find(|diagnostic| diagnostic.severity == Severity::Error)
            .map(|error| error.message)
    }

    /// Returns a name for an image that needs no escapes, and that no other image has.
    fn choose_image_path(&self, path: &str, bytes: &[u8]) -> String {
        let needs_escape = |sign: char| !sign.is_ascii_alphanumeric() && !"._".contains(sign);
        let name = path.rsplit('/').next().unwrap_or_default();
        let name = name.to_lowercase().replace(needs_escape, "-");

        let (stem, extension) = name.rsplit_once('.').unwrap_or((&name, ""));
        let stem = match stem.trim_matches(['-', '.', '_']) {
            "" => "image",
            stem => &stem[..stem.len().min(STEM_BYTES_MAX)],
        };

        let mut path = format!("images/{stem}.{extension}");
        let mut number = 1;
        while self.images.get(&path).is_some_and(|other| other != bytes) {
            number += 1;
            path = format!("images/{stem}-{number}.{extension}");
        }
        path
    }

    /// Checks that the deck has room for an image of this size.
    fn check_image_size(&self, path: &str, n_bytes: usize) -> Result<(), String> {
        let others = self.images.iter().filter(|(name, _)| *name != path);
        let n_other_bytes: usize = others.map(|(_, image)| image.len()).sum();
        if n_bytes > image::FILE_BYTES_MAX || n_bytes + n_other_bytes > image::TOTAL_BYTES_MAX {
            return Err(format!(
                "exceeds the limit of {} MB per image or {} MB in total; scale it down",
                image::FILE_BYTES_MAX >> 20,
                image::TOTAL_BYTES_MAX >> 20
            ));
        }
        Ok(())
    }

    /// Defines a macro for the whole deck.
    fn add_definition(&mut self, definition: &str) {
        if self.definitions.iter().any(|known| known == definition) {
            return;
        }

        let name = macro_name(definition);
        let mut known_names = self.definitions.iter().map(|known| macro_name(known));
        if known_names.any(|known| known == name) {
            self.losses.push(format!(
                "`\\{name}` is redefined; all slides use its last definition"
            ));
        }

        self.definitions.push(definition.to_string());
        let (macros, _invalid_lines) = Macros::parse(&self.definitions.join("\n"));
        self.macros = macros;
    }
}

impl Host for Assets<'_> {
    fn read_file(&self, path: &str) -> Option<Vec<u8>> {
        self.check_limits().ok()?;
        let bytes = (self.read_file)(path)?;
        self.n_read_bytes.update(|total| total + bytes.len());

        // A text that is too long by itself is skipped and reported, such as a whole library.
        if !image::has_image_extension(path) && !is_too_long(&bytes) {
            self.n_included_bytes
                .update(|total| total + count_text_bytes(&bytes));
        }
        Some(bytes)
    }

    fn list_sheets(&self, folder: &str) -> Vec<String> {
        (self.list_sheets)(folder)
    }

    fn check_limits(&self) -> Result<(), String> {
        if let Some(error) = &self.image_error {
            return Err(error.clone());
        }
        let limit = if self.n_included_bytes.get() > INCLUDED_BYTES_MAX {
            format!("{} MB of text", INCLUDED_BYTES_MAX >> 20)
        } else if self.n_read_bytes.get() > READ_BYTES_MAX {
            format!("{} MB of images", (READ_BYTES_MAX / READS_PER_IMAGE) >> 20)
        } else {
            return Ok(());
        };
        Err(format!(
            "includes more than {limit}; split it, or export it as PDF"
        ))
    }

    fn add_image(&mut self, path: &str, bytes: Vec<u8>) -> Result<CopiedImage, String> {
        let path = self.choose_image_path(path, &bytes);
        if let Some(known) = self.copied.get(&path) {
            return Ok(known.clone());
        }

        if let Err(error) = self.check_image_size(&path, bytes.len()) {
            self.image_error = Some(format!("has the image `{path}`, which {error}"));
            return Err(error);
        }
        self.images.insert(path.clone(), bytes);
        let Ok(image) = Image::load(&path, &self.images) else {
            self.images.remove(&path);
            return Err("cannot be read; save it as PNG".to_string());
        };

        let (width, height) = image.size();
        let copied = CopiedImage {
            path: path.clone(),
            width,
            height,
        };
        self.copied.insert(path, copied.clone());
        Ok(copied)
    }

    fn add_formula(&mut self, latex: &str, is_display: bool) -> Result<String, String> {
        if latex.contains("`r ") {
            return Err("it contains R code, which the import does not run".to_string());
        }

        let (formula, definitions) = Macros::split_off_definitions(latex);
        for definition in definitions {
            self.add_definition(definition);
        }

        let formula = formula.trim();
        if formula.is_empty() {
            return Ok(String::new());
        }

        let dollars = if is_display { "$$" } else { "$" };
        match self.find_error(&format!("{dollars}{formula}{dollars}")) {
            Some(error) => Err(error),
            None => Ok(formula.to_string()),
        }
    }
}

/// Returns the name that a definition such as `\def\vc{…}` defines.
fn macro_name(definition: &str) -> &str {
    // The name follows the second backslash.
    let name = definition.split('\\').nth(2).unwrap_or_default();
    name.split(|letter: char| !letter.is_alphabetic())
        .next()
        .unwrap_or_default()
}
