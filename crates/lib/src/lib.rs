//! Synod as a library: [`site::build`] turns the files of a deck into pages.
//!
//! Synod's other packages change whenever its design does. This one exports the few items that
//! another program needs, and keeps them stable. For example, this builds a deck with one slide:
//!
//! ```
//! use std::ops::ControlFlow;
//! use synod::diagnostic::Diagnostics;
//! use synod::site::{self, Inputs};
//!
//! let mut inputs = Inputs::default();
//! let files = &mut inputs.content.files;
//! files.insert("deck.toml".into(), "title = \"Hello\"".into());
//! files.insert("slides.tsv".into(), "title\tsubtitle\nOne\tA slide.".into());
//!
//! let mut diagnostics = Diagnostics::new();
//! let site = site::build(&inputs, &mut |_| ControlFlow::Continue(()), &mut diagnostics);
//! assert!(site.expect("the deck is valid").files.contains_key("index.html"));
//! ```
//!
//! A build reads and writes no files, and the same inputs give the same bytes. Invalid input gives
//! diagnostics instead of a site. Read [`site`] for the inputs and the result, and [`diagnostic`]
//! for the errors.
//!
//! All of this keeps working in later versions. Synod's other packages can change at any time.

/// The command line.
#[cfg(not(target_family = "wasm"))]
pub mod cli {
    pub use synod_slides::cli::run;
}

/// Errors and warnings, with their positions in the input.
pub mod diagnostic {
    pub use ::diagnostic::{
        CellWarning, Diagnostic, Diagnostics, Severity, SheetCell, Source, Span, has_errors, report,
    };

    /// The remedy for an error.
    pub mod help {
        pub use ::diagnostic::help::{Help, Suggestion};
    }
}

/// A build, its inputs and its results.
pub mod site {
    pub use ::verify::SearchMode;
    pub use ::verify::cache::ResultCache;
    pub use ::verify::session::{SearchEvent, Verdict};
    pub use generator::page::chunks::Contents;
    pub use generator::page::context::Card;
    pub use generator::page::course::series::Series;
    pub use generator::site::{BuildOptions, Folder, Inputs, Progress, ProgressCallback, Site};

    /// Builds a deck in all its languages and reports to `on_progress` regularly. Adds errors and
    /// warnings to `diagnostics`; returns `None` if there is an error.
    pub fn build(
        inputs: &Inputs,
        on_progress: &mut ProgressCallback<'_>,
        diagnostics: &mut ::diagnostic::Diagnostics,
    ) -> Option<Site> {
        let other_decks = None;
        let reader = generator::site::DeckReader::new(inputs);
        generator::site::build(&reader, other_decks, on_progress, diagnostics)
    }
}
