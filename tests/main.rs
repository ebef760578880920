//! The tests that need more than one module. Unit tests are next to the code that they test.
//!
//! Unless started by `tests/run full`, slow tests are ignored or do less.
//!
//! `UPDATE_EXPECT=1 cargo test` rewrites the golden files. Review the diff before you commit it.

mod beginnings;
mod binary;
mod builtins;
mod called;
mod checkout;
mod choices;
mod colours;
mod command;
mod contract;
mod counted;
mod crashes;
mod crowd;
mod dares;
mod deck;
mod diagnostics;
mod differential;
#[cfg(unix)]
mod docs;
mod edit;
mod editor;
#[cfg(unix)]
mod files;
mod foretold;
mod guesses;
#[cfg(target_os = "linux")]
mod instructions;
mod kept;
mod lessons;
mod lies;
mod meaning;
mod mistakes;
mod mutants;
mod nonsense;
mod output;
mod page;
mod preview_cache;
mod promises;
mod protocols;
mod published;
mod recorded;
mod runs;
mod scenes;
mod searches;
mod sizes;
mod slides;
mod spreadsheets;
mod stories;
mod studio;
mod suite;
mod table_edits;
mod templates;
mod terminal;
mod textbook;
mod texts;
mod tidy;
mod tlc;
mod traces;
mod translations;
mod verdicts;
mod watch;
#[allow(dead_code, reason = "the browsers' tests use the rest")]
mod watched;
#[cfg(target_os = "linux")]
mod welcome;
mod words;
mod work;
mod workflows;
mod wrong;
