//! Turns a protocol of the deck into files for another model checker.

use crate::cli::arguments::Options;
use crate::cli::output::{Output, Purpose};
use crate::cli::{Failure, files, say, show_mistakes};
use crate::diagnostic::{Diagnostic, Diagnostics, Source, any_mistake, suggest};
use crate::protocol;
use crate::protocol::program::Program;
use crate::site::Inputs;
use crate::tla;
use std::path::Path;

/// Writes a protocol as a TLA+ module with its configurations.
pub fn tla(options: &Options, protocol_name: &str, folder: &Path) -> Result<(), Failure> {
    let inputs = files::read(options)?;
    let mut diagnostics = Diagnostics::new();
    let program = read(&inputs, protocol_name, &mut diagnostics);
    diagnostics.extend(program.iter().flat_map(tla::refused));
    show_mistakes(options, &diagnostics);
    let program = program
        .filter(|_| !any_mistake(&diagnostics))
        .ok_or(Failure::Mistakes)?;

    let exported = tla::export(protocol_name, &program);
    let names: Vec<&str> = exported.iter().map(|(file, _)| file.as_str()).collect();
    let files = exported
        .iter()
        .map(|(file, text)| (file.clone(), text.as_bytes().into()));
    Output::prepare(folder, Purpose::Export, files, options.quiet)?.publish()?;

    say(
        options,
        &format!("{} in {}\n", names.join(", "), folder.display()),
    )
}

/// Parses a protocol of a deck by name.
fn read(inputs: &Inputs, name: &str, diagnostics: &mut Diagnostics) -> Option<Program> {
    let path = format!("protocols/{name}.protocol");
    let display_path = format!("{}/{path}", inputs.content.name);
    if let Some(bytes) = inputs.content.files.get(&path) {
        let source = Source::read(&display_path, bytes, diagnostics);
        let program = protocol::read(&source);
        return program.map_err(|errors| diagnostics.extend(errors)).ok();
    }

    // The help suggests a protocol that exists.
    let known = inputs.content.files.keys().filter_map(|path| {
        let name = path.strip_prefix("protocols/")?;
        name.strip_suffix(".protocol")
    });
    let empty_source = Source::new(display_path.as_str(), "");
    let missing = Diagnostic::mistake(
        empty_source.place(0..0),
        format!("`{display_path}` is missing"),
    );
    diagnostics.push(missing.help(suggest::remedy(name, known)));
    None
}
