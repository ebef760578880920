//! Writes the built-in theme, for authors who want to make their own from it.

use crate::cli::arguments::Options;
use crate::cli::core::fs::disk;
use crate::cli::core::fs::sibling_tables::list_tables;
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_bytes, print_unless_quiet};
use crate::cli::failure::Failure;
use deck::settings;
use generator::page::templates::built_in;
use generator::site::read::deck_files::SETTINGS_FILE;
use std::path::Path;

/// Writes a copy of the built-in theme to the deck's own templates, as the theme `name`, or prints
/// it.
pub fn copy_or_print_default_theme(options: &Options, name: Option<&str>) -> Result<(), Failure> {
    let text = &built_in::template_files()[&format!("theme/{}.css", settings::DEFAULT_THEME)].text;
    let Some(name) = name else {
        return print_bytes(std::io::stdout(), text.as_bytes());
    };

    let folder = options.templates_folder().join("theme");
    let file = folder.join(format!("{name}.css"));

    if disk::read_non_symlink_file(&file)?.is_some() {
        let file = file.shown();
        return Err(Failure::System(format!(
            "`{file}` already exists; choose another name"
        )));
    }

    disk::create_folder_if_missing(&folder)?;
    disk::write_atomically(&file, text.as_bytes())?;

    // The settings of a table with a name of its own are beside it.
    let has_lone_table = !options.content.exists() && !list_tables(Path::new(".")).is_empty();
    let settings = match has_lone_table {
        true => SETTINGS_FILE.into(),
        false => options.content.join(SETTINGS_FILE),
    };
    let file = file.shown();
    let hint = format!(
        "To use it, add this line to {}:\n\n  theme = \"{name}\"\n",
        settings.shown()
    );
    print_unless_quiet(options, &format!("the theme is in {file}. {hint}"))
}
