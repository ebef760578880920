//! What the texts of a deck are rendered with: its pages, roles, files and language.

use crate::caption::sanitizer::ROLES;
use crate::caption::steps::Reveal;
use crate::formula::macros::Macros;
use crate::image::ImageSet;
use crate::value_names::ValueNames;
use std::collections::BTreeMap;
use table::translation::Translation;
use table::tsv::Cell;

/// The roles whose colours can be used in captions: `<span class='proposer'>`.
#[derive(Clone, Debug)]
pub struct CaptionRoles {
    /// The CSS class of each role: the one of [`ROLES`] whose colour it has.
    pub classes: BTreeMap<String, &'static str>,
    /// Whether the list is complete. It may not be if the files that declare roles have errors.
    pub is_complete: bool,
    /// The display names that replace values in bold.
    pub value_names: ValueNames,
}

impl Default for CaptionRoles {
    /// The roles of a deck that does not declare any.
    fn default() -> CaptionRoles {
        let classes = ROLES.map(|role| (role.to_string(), role));
        CaptionRoles {
            classes: classes.into(),
            is_complete: true,
            value_names: ValueNames::default(),
        }
    }
}

impl CaptionRoles {
    /// Returns the CSS class of a role, given its name or its plural.
    pub(super) fn css_class_for_role(&self, word: &str) -> Option<&'static str> {
        self.classes
            .get(word)
            .or_else(|| self.classes.get(word.strip_suffix('s')?))
            .copied()
    }
}

/// Where a link to a slide leads. Without a page, only its text is shown.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkTarget {
    /// To the page with this file name.
    Page(String),
    /// To a hidden slide.
    Hidden,
    /// To a scene that no slide shows. The deck has one warning for all of these.
    LeftOut,
    /// To a number or a name that the deck does not have.
    Unknown,
}

impl LinkTarget {
    pub(super) fn into_page(self) -> Option<String> {
        match self {
            LinkTarget::Page(page) => Some(page),
            _ => None,
        }
    }
}

/// Everything about a deck that is needed to render its texts.
#[derive(Clone, Copy)]
pub struct CaptionContext<'a> {
    /// Resolves the target of a link. Returns `None` if it cannot be a slide of the deck.
    pub resolve_page: &'a dyn Fn(&str) -> Option<LinkTarget>,
    /// Whether a line break in the text is also one on the page. In a file that is wrapped to fit
    /// an editor, it is not.
    pub preserves_line_breaks: bool,
    /// The roles whose colours words may have.
    pub roles: &'a CaptionRoles,
    /// The language of the deck, which has its own quotation marks.
    pub language: &'a str,
    /// Its own commands for formulas.
    pub macros: &'a Macros,
    /// The files of the deck, with its images.
    pub files: &'a BTreeMap<String, Vec<u8>>,
    /// Collects the images that the texts load.
    pub images: &'a ImageSet,
    /// The translation, if the pages are in another language.
    pub translation: Option<&'a Translation>,
    /// The steps in which the slide of the text appears.
    pub reveal: Reveal,
}

impl CaptionContext<'_> {
    /// Returns the cell in the language of the pages.
    pub fn translate_cell<'c>(&'c self, cell: &Cell<'c>) -> Cell<'c> {
        match self.translation {
            Some(translation) => translation.translate_cell(cell),
            None => cell.clone(),
        }
    }
}
