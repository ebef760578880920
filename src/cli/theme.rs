//! Writes the built-in theme, for authors who want to make their own from it.

use crate::cli::arguments::Options;
use crate::cli::{Failure, disk, print, say};
use crate::deck::settings;
use crate::page::built_in;

/// Writes a copy of the built-in theme to the deck's own templates, as the theme `name`, or prints
/// it.
pub fn theme(options: &Options, name: Option<&str>) -> Result<(), Failure> {
    let text = &built_in::sources()[&format!("theme/{}.css", settings::THEME)].text;
    let Some(name) = name else {
        return print(std::io::stdout(), text.as_bytes());
    };

    let folder = options.templates().join("theme");
    let file = folder.join(format!("{name}.css"));

    if disk::read_output(&file)?.is_some() {
        let file = file.display();
        return Err(Failure::Machine(format!(
            "`{file}` already exists; choose another name"
        )));
    }

    disk::make_folder(&folder)?;
    disk::replace(&file, text.as_bytes())?;

    let (file, settings) = (file.display(), options.content.join("deck.toml"));
    let hint = format!(
        "To use it, write in {}:\n\n  theme = \"{name}\"\n",
        settings.display()
    );
    say(options, &format!("the theme is in {file}. {hint}"))
}
