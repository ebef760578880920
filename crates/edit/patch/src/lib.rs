//! Turns a change to a cell or a key into the new bytes of a table, a workbook or a TOML file.
//!
//! These files belong to their authors, who also open them in other programs. So an edit must not
//! reformat the rest, as deserializing a file and writing it out again would.
//!
//! ```text
//! title;subtitle
//! Quorums;"Any two overlap; that is enough."
//! ```
//!
//! If the editor changes this title, [`table_patch`] replaces `Quorums`, and leaves the semicolons,
//! quotes and line endings as they are. [`toml_patch`] does the same for a key, and [`toml_syntax`]
//! finds the keys of a file that somebody is still typing.
//!
//! A patched table is parsed again, and is accepted only if it has exactly the expected content.

pub mod table_patch;
pub mod toml_patch;
pub mod toml_syntax;
mod toml_update;
pub mod toml_value;
