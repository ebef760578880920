//! Turns the files of a deck into self-contained HTML pages.
//!
//! A deck is a few text files, and each of its slides has to work as one file, offline and on any
//! static host. This package drives the stages in between, and does the last one itself: it puts
//! texts, pictures, styles and scripts together.
//!
//! Take row 15 of the Paxos deck, which names the scene `prepare`. [`site::build`] gets the bytes
//! of all files, and passes them through the other packages:
//!
//! 1. `protocol` parses `paxos.protocol`, `scene` parses `[scene.prepare]`, and `deck` turns the
//!    row into a slide.
//! 2. `verify` checks that nothing a reader can do in that scene breaks a claim of the protocol.
//! 3. `scene` runs it, and `draw` makes its storyboard and from that the SVG.
//! 4. `bake` simulates the clicks that readers can make, and turns those runs into a film.
//! 5. [`page`] fills `templates/page.html` with the slide's texts, that SVG, the film as JSON, and
//!    those parts of the replayer that the scene needs. This is `15.html`.
//!
//! The overview, the handout and the other pages are rendered from the same slides and storyboards.
//!
//! # What always holds
//!
//! - There is no input or output. The caller reads and writes the files, so a build also runs in a
//!   browser.
//! - The same inputs give the same bytes, on any system and any number of cores.
//! - Invalid input becomes a [`diagnostic::Diagnostic`], never a panic. A build returns either all
//!   its pages or none.
//!
//! # Where to read on
//!
//! Start with [`site::build`], and then read `page/slide/mod.rs`. `rules` writes a protocol's rules
//! as HTML, and [`archive`] packs pages into a ZIP file.
//!
//! **This library is internal.** Other programs use the package `synod-lib`, which says what is
//! stable.

pub mod archive;
mod comments;
pub mod page;
mod rules;
pub mod site;
