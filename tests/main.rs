//! The tests that need more than one module. Unit tests are next to the code that they test.
//!
//! Unless started by `tests/run full`, slow tests are ignored or do less.
//!
//! `UPDATE_EXPECT=1 cargo test --release` rewrites the golden files. Review the diff
//! before you commit it.

#![allow(clippy::too_many_lines, reason = "a test may be a long list of cases")]

mod binary;
mod builtins;
mod callouts;
mod choices;
mod colours;
mod command;
mod compatibility;
mod concurrent_builds;
mod course;
mod crash_detection;
mod dares;
mod deck;
mod diagnostics;
mod diagram_bars;
mod diagram_chart;
mod diagram_grid;
mod diagram_ring;
mod differential;
#[cfg(unix)]
mod docs;
mod edit;
mod edit_cells;
mod edit_protocols;
mod edit_scenes;
mod edit_server;
mod editor;
mod emphasis;
mod equivocation;
mod exercise_answers;
mod exercises;
mod extreme_inputs;
#[cfg(unix)]
mod file_safety;
mod fuzz_decks;
mod fuzz_protocols;
mod git_checkout;
mod guesses;
mod highlighting;
mod homework;
mod import_markdown;
mod import_pdf;
mod initial_values;
#[cfg(target_os = "linux")]
mod instructions;
mod lessons;
mod library;
mod meaning;
mod messages_in_flight;
mod mutants;
mod named_table;
mod output_folder;
mod own_table;
mod page;
mod parity;
mod pdf_files;
mod preview_cache;
mod protocol_errors;
mod protocols;
mod published_protocols;
mod recorded;
mod reference_runs;
mod role_names;
mod rules;
mod runs;
mod scenes;
mod scripting;
mod searches;
mod sentence_keys;
mod shapes;
mod slide_regressions;
mod slides;
mod spreadsheets;
mod stories;
mod story_changes;
mod studio;
mod studio_build;
mod suite;
mod table_edits;
mod templates;
mod terminal;
mod text_blocks;
mod textbook_protocols;
mod texts;
mod tidy;
mod tlc;
mod traces;
mod translations;
mod verdict_regressions;
mod watch;
#[allow(dead_code, reason = "the browsers' tests use the rest")]
mod watch_process;
#[cfg(target_os = "linux")]
mod welcome;
mod words;
mod work;
mod workflows;
