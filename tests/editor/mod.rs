//! Tests the editor.

pub mod animations;
pub mod careless_author;
pub mod cells;
pub mod forms;
pub mod language_server;
pub mod meaning;
pub mod other_programs;
pub mod overwritten;
pub mod protocols;
pub mod requests;
pub mod server;
