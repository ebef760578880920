//! Tests the command line, and what it does to files and terminals.

mod adopted_table;
pub mod basics;
pub mod concurrent_builds;
#[cfg(unix)]
pub mod file_safety;
pub mod named_table;
pub mod output_folder;
mod photos;
pub mod private_material;
pub mod scripting;
pub mod terminal;
pub mod watch;
#[cfg(target_os = "linux")]
pub mod welcome;
