//! The tests that need more than one module, by subject. Unit tests are next to the code that they
//! test, those in a browser are in `browser/`, and those of the repository are in `project/`.
//!
//! Each subject is a module of this one program, so that Synod is linked only once for all of them.
//! For example, `cargo test --test synod -- tables::` runs those in `tables/`. `support/` has the
//! shared helpers, and `CONTRIBUTING.md` says where a new test belongs.
//!
//! Unless started by `tests/run full`, slow tests are ignored or do less. Those that need more than
//! Rust, or take many seconds, are ignored without the feature `tools`. `tests/run` finds them
//! by the end of their reason, `: tests/run`.
//!
//! `UPDATE_EXPECT=1 tests/run SUBJECT` rewrites the golden files. Review the diff before you commit
//! it.

#![allow(clippy::too_many_lines, reason = "a test may be a long list of cases")]
#![cfg_attr(
    not(target_os = "linux"),
    allow(
        unused_imports,
        dead_code,
        reason = "some tests are only for Linux or Unix"
    )
)]

mod bad_input;
mod checker;
mod commands;
mod compatibility;
mod course;
mod editor;
mod import;
mod language;
mod pages;
mod pictures;
mod scenes;
mod studio;
mod tables;
