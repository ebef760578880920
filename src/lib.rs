//! The command line of Synod, and the only package that accesses files, the network, the clock or
//! the terminal.
//!
//! Synod also has to run in a browser, and to give the same pages on every machine. So the other
//! packages only turn values into values, and this one connects them to the operating system.
//!
//! For example, `synod build` reads the folder `content` into memory, and passes it to
//! `generator::site::build`. There, the packages `deck` and `scene` parse it, `verify` runs the
//! model checker, `draw` makes the pictures and `generator` renders the pages. Back here, the
//! diagnostics are printed and the pages are written to `dist`. If the deck has an error, no page
//! is written.
//!
//! Start with [`cli::run`], which parses the arguments. `cli/core/build.rs` has the steps above.
//! `cli/edit/`, `cli/import/` and `cli/export/` have the commands of the other products.
//!
//! **This library is internal.** Other programs use the package `synod-lib`, which says what is
//! stable. `docs/architecture.md` has a map of the packages.

pub mod cli;
