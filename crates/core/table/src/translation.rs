//! Looks up the texts of a deck in a translation table, which has a text and its translation in
//! each row.
//!
//! Lookups are recorded, so that missing and obsolete translations can be reported after a build.

use crate::change::Change;
use crate::schema::Column;
use crate::toml_reader::Spanned;
use crate::tsv::{self, Cell};
use crate::{apostrophe, cells};
use diagnostic::report::RENDERED_MAX;
use diagnostic::{Diagnostic, Diagnostics, Source, Span, suggest, truncate_for_message};
use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

/// The columns of the table. `slide` is only context for the translator.
pub const COLUMNS: &[Column; 3] = &[
    Column {
        name: "slide",
        kind: "string",
        optional: true,
    },
    Column {
        name: "text",
        kind: "string",
        optional: false,
    },
    Column {
        name: "translation",
        kind: "string",
        optional: false,
    },
];

/// A text without a translation.
#[derive(Clone, Debug)]
pub struct MissingTranslation {
    /// The text.
    pub text: String,
    /// Its span in the deck, or `None` for a text that belongs to the deck as a whole.
    pub span: Option<Span>,
    /// Whether the table has a row for it, with an empty translation.
    pub is_listed: bool,
}

/// The translation table of one language.
#[derive(Debug)]
pub struct Translation {
    /// The language tag.
    pub language: String,
    source: Arc<Source>,
    /// The columns of the table in their order.
    columns: Vec<String>,
    /// The separator for new rows.
    separator: char,
    /// Each text and its translation, which may be empty, keyed by [`normalize_for_lookup`].
    texts: BTreeMap<String, (Spanned<String>, Spanned<String>)>,
    /// The keys that have been looked up.
    used_keys: RefCell<BTreeSet<String>>,
    /// Every failed lookup. A text may occur more than once.
    missing: RefCell<Vec<MissingTranslation>>,
}

impl Translation {
    /// Parses a translation table.
    pub fn parse(language: &str, source: &Arc<Source>, diagnostics: &mut Diagnostics) -> Self {
        let table = tsv::parse(source, COLUMNS, diagnostics);
        for cell in &table.unreadable_cells {
            if table.layout.get(cell.position).is_some_and(Option::is_some) {
                diagnostics.push(cell.error.clone());
            }
        }
        let mut texts = BTreeMap::new();
        for row in &table.rows {
            let [text, translation] = [1, 2].map(|column_index| {
                let cell = table.cell(row, column_index);
                cell.map(|Cell { text, span }| Spanned {
                    value: text.to_string(),
                    span,
                })
            });
            let Some((text, translation)) = text.zip(translation) else {
                continue;
            };

            // Rows are pasted in, so a text may be listed twice. Its last translation wins, unless
            // that is empty.
            let known = texts
                .entry(normalize_for_lookup(&text.value))
                .or_insert_with(|| (text.clone(), translation.clone()));
            if !translation.value.trim().is_empty() {
                *known = (text, translation);
            }
        }

        Translation {
            texts,
            columns: table.columns,
            // New rows for any other format are pasted into a spreadsheet, which needs tabs.
            separator: if source.path.ends_with(".tsv") {
                table.separator
            } else {
                '\t'
            },
            ..Translation::empty(language, source)
        }
    }

    /// Creates a table without rows.
    pub fn empty(language: &str, source: &Arc<Source>) -> Translation {
        Translation {
            language: language.to_string(),
            source: source.clone(),
            columns: COLUMNS
                .iter()
                .map(|column| column.name.to_string())
                .collect(),
            separator: '\t',
            texts: BTreeMap::new(),
            used_keys: RefCell::default(),
            missing: RefCell::default(),
        }
    }

    /// Looks up a translation, and records the text as used and, if need be, as missing.
    fn lookup_and_record_use(&self, text: &str, span: Option<&Span>) -> Option<&Spanned<String>> {
        let key = normalize_for_lookup(text);

        let listed = self.texts.get(&key);
        let translation = listed
            .map(|(_, translation)| translation)
            .filter(|entry| !entry.value.trim().is_empty());

        if translation.is_none() && has_translatable_text(&key) {
            self.missing.borrow_mut().push(MissingTranslation {
                text: text.to_string(),
                span: span.cloned(),
                is_listed: listed.is_some(),
            });
        }

        self.used_keys.borrow_mut().insert(key);
        translation
    }

    /// Translates a text that belongs to the deck as a whole. Falls back on the text itself.
    pub fn translate(&self, text: &str) -> String {
        self.lookup_and_record_use(text, None)
            .map_or(text, |translation| &translation.value)
            .to_string()
    }

    /// Like [`Translation::translate`], for a text at `span` in the deck.
    pub fn translate_at(&self, text: &str, span: &Span) -> String {
        self.lookup_and_record_use(text, Some(span))
            .map_or(text, |translation| &translation.value)
            .to_string()
    }

    /// Translates a name. Names may stay as they are, so a missing translation is not recorded.
    pub fn translate_if_available(&self, name: &str) -> String {
        let key = normalize_for_lookup(name);
        let listed = self.texts.get(&key);
        self.used_keys.borrow_mut().insert(key);

        let translation = listed
            .map(|(_, translation)| translation.value.as_str())
            .filter(|it| !it.trim().is_empty());
        translation.unwrap_or(name).to_string()
    }

    /// Translates a cell. The result's span is in the translation table, so that errors in its
    /// markup point there.
    pub fn translate_cell<'a>(&'a self, cell: &Cell<'a>) -> Cell<'a> {
        match self.lookup_and_record_use(cell.text, Some(&cell.span)) {
            Some(Spanned { value, span }) => Cell {
                text: value,
                span: span.clone(),
            },
            None => cell.clone(),
        }
    }

    /// Returns the table's translation of `text`, which may be empty, without recording the lookup.
    pub fn lookup_without_recording(&self, text: &str) -> Option<&str> {
        let listed = self.texts.get(&normalize_for_lookup(text));
        listed.map(|(_, translation)| translation.value.as_str())
    }

    /// Returns each text of the table with its translation, which may be empty.
    pub fn entries(&self) -> impl Iterator<Item = (&str, &str)> {
        let texts = self.texts.iter();
        texts.map(|(text, (_, translation))| (text.as_str(), translation.value.as_str()))
    }

    /// Returns whether a text has been looked up.
    pub fn is_used(&self, text: &str) -> bool {
        let used = self.used_keys.borrow();
        used.contains(&normalize_for_lookup(text))
    }

    /// Returns the distinct texts that were looked up and have no translation, sorted by
    /// `sort_key`.
    pub fn missing_translations<T: Ord>(
        &self,
        sort_key: impl Fn(&MissingTranslation) -> T,
    ) -> Vec<MissingTranslation> {
        let mut missing = self.missing.borrow().clone();
        missing.sort_by_cached_key(sort_key);

        let mut seen = BTreeSet::new();
        missing.retain(|entry| seen.insert(normalize_for_lookup(&entry.text)));
        missing
    }

    /// Warns about missing translations, and about translations of texts that the deck no longer
    /// has.
    pub fn report_missing_and_unused(&self, diagnostics: &mut Diagnostics) {
        let missing = self.missing_translations(|_| ());
        let used = self.used_keys.borrow();

        if let Some(first) = missing.first() {
            let message = match missing.len() - 1 {
                0 => format!("`{}` has no translation", truncate_for_message(&first.text)),
                more => format!(
                    "`{}` and {more} more have no translation",
                    truncate_for_message(&first.text)
                ),
            };
            let help = if missing.iter().all(|entry| entry.is_listed) {
                "fill in the `translation` column; if the text needs no translation, copy it there"
                    .to_string()
            } else {
                format!(
                    "run `synod translate {}` to add the missing rows to the table",
                    self.language
                )
            };

            let listed = self.texts.get(&normalize_for_lookup(&first.text));
            let span = listed.map_or(self.source.span(0..0), |(text, _)| text.span.clone());
            diagnostics.push(Diagnostic::warning(span, message).help(help));
        }

        let mut unused: Vec<_> = self
            .texts
            .iter()
            .filter(|(key, (_, translation))| {
                !used.contains(*key) && !translation.value.trim().is_empty()
            })
            .collect();
        unused.sort_by_key(|(_, (text, _))| text.span.range.start);

        for (index, (key, (text, _))) in unused.into_iter().enumerate() {
            // Comparing every pair of texts is slow, so only suggest for the warnings that get
            // printed.
            let others = missing.iter().filter(|_| index < RENDERED_MAX);
            let help = match suggest::closest_match(key, others.map(|entry| entry.text.as_str())) {
                Some(similar) => {
                    format!("it may have changed to `{}`", truncate_for_message(similar))
                }
                None => "update the text to match the deck, or remove the row".to_string(),
            };
            let message = "this text is no longer in the deck";
            diagnostics.push(Diagnostic::warning(text.span.clone(), message).help(help));
        }
    }

    /// Returns the header line, tab-separated.
    pub fn header_line(&self) -> String {
        self.columns.join("\t") + "\n"
    }

    /// Formats a new row for `text` with an empty translation. `slide` says where the text occurs.
    pub fn format_untranslated_row(&self, text: &str, slide: &str) -> String {
        let text = apostrophe::escape_formula(text);
        let cell = |column: &String| match column.split(':').next().unwrap_or_default().trim() {
            "text" if text.contains([self.separator, '\n', '"']) => {
                format!("\"{}\"", text.replace('"', "\"\""))
            }
            "text" => text.to_string(),
            "slide" => slide.to_string(),
            _ => String::new(),
        };
        let cells: Vec<String> = self.columns.iter().map(cell).collect();
        cells.join(&self.separator.to_string()) + "\n"
    }
}

/// Returns the change that sets the translation of `text`, in its row or in a new last row.
pub fn set_translation_change(source: &Arc<Source>, text: &str, translation: &str) -> Change {
    let table = tsv::parse(source, COLUMNS, &mut Diagnostics::new());
    let cell = |index: usize, column| {
        let cell = table.cell(&table.rows[index], column);
        cell.map_or(String::new(), |cell| normalize_for_lookup(cell.text))
    };

    let rows = 0..table.rows.len();
    let rows: Vec<usize> = rows
        .filter(|index| cell(*index, 1) == normalize_for_lookup(text))
        .collect();
    // Among duplicates, edit the row that `Translation::parse` uses.
    let filled = rows.iter().rfind(|index| !cell(**index, 2).is_empty());
    match filled.or(rows.first()) {
        Some(row) => Change::SetCell {
            row: *row,
            column: "translation".to_string(),
            text: translation.to_string(),
        },
        None => Change::InsertRow {
            index: table.rows.len(),
            cells: vec![
                ("text".to_string(), text.to_string()),
                ("translation".to_string(), translation.to_string()),
            ],
        },
    }
}

/// Normalizes a text for lookup. Ignores whitespace around it and at line ends, and the different
/// ways in which tables store line breaks, tabs and spaces.
fn normalize_for_lookup(text: &str) -> String {
    let text = cells::normalize_no_break_spaces(text).replace("<br>", "\n");
    let lines: Vec<&str> = text.trim().lines().map(str::trim_end).collect();
    lines.join("\n").replace('\t', " ")
}

/// Returns whether a text has any letters outside `{placeholders}`.
fn has_translatable_text(text: &str) -> bool {
    let mut parts = text
        .split('{')
        .enumerate()
        .map(|(index, part)| match index {
            0 => part,
            _ => part.split_once('}').map_or(part, |(_, rest)| rest),
        });
    parts.any(|part| part.contains(char::is_alphabetic))
}

#[cfg(test)]
mod tests {
    use super::Translation;
    use diagnostic::Source;

    #[test]
    fn what_is_missing_can_be_added_to_the_table() {
        let mut table = "text\ttranslation\nOne\tEins\nOld\tAlt\n".to_string();
        let texts = ["One ", "Say \"no\"", "- a\n- b", "{n}", "7", "One"];
        for (expected, are_listed) in [
            (vec!["Say \"no\"", "- a\n- b"], false),
            (vec!["Say \"no\"", "- a\n- b"], true),
            (vec![], true),
        ] {
            let source = Source::new("de.tsv", table.as_str());
            let mut found = Vec::new();
            let translation = Translation::parse("de", &source, &mut found);
            assert_eq!(found, []);
            assert_eq!(translation.translate(texts[0]), "Eins");
            texts
                .iter()
                .for_each(|text| drop(translation.translate(text)));

            let missing = translation.missing_translations(|_| ());
            let found: Vec<&str> = missing.iter().map(|entry| entry.text.as_str()).collect();
            assert_eq!(found, expected);
            assert!(missing.iter().all(|entry| entry.is_listed == are_listed));

            let mut warnings = Vec::new();
            translation.report_missing_and_unused(&mut warnings);
            assert_eq!(warnings.len(), 1 + usize::from(!expected.is_empty()));
            if are_listed {
                table = table.replace("\t\n", "\tX\n");
            }
            let new = missing.iter().filter(|entry| !entry.is_listed);
            table.extend(new.map(|entry| translation.format_untranslated_row(&entry.text, "")));
        }
    }
}
