//! Turns a protocol of the deck into files for another model checker.

use crate::cli::arguments::Options;
use crate::cli::core::fs::files;
use crate::cli::core::fs::output::{OutputKind, StagedOutput};
use crate::cli::core::terminal::paths::ShownPath;
use crate::cli::core::terminal::print::{print_diagnostics, print_unless_quiet};
use crate::cli::failure::Failure;
use diagnostic::{Diagnostic, Diagnostics, Source, has_errors, suggest};
use generator::site::Inputs;
use protocol::program::Program;
use std::borrow::Cow;
use std::path::Path;

/// Writes a protocol as a TLA+ module with its configurations.
pub fn export_tla_command(
    options: &Options,
    protocol_name: &str,
    folder: &Path,
) -> Result<(), Failure> {
    let inputs = files::read_deck(options)?;
    let mut diagnostics = Diagnostics::new();
    let program = compile_named_protocol(&inputs, protocol_name, &mut diagnostics);
    diagnostics.extend(program.iter().flat_map(tla::check_exportable));
    print_diagnostics(options, &diagnostics);
    let program = program
        .filter(|_| !has_errors(&diagnostics))
        .ok_or(Failure::Content)?;

    let exported = tla::export_module(protocol_name, &program);
    let names: Vec<&str> = exported.iter().map(|(file, _)| file.as_str()).collect();
    let files = exported
        .iter()
        .map(|(file, text)| (file.clone(), Cow::from(text.as_bytes())));
    StagedOutput::prepare(folder, OutputKind::Export, files, options.quiet)?.move_into_place()?;

    print_unless_quiet(
        options,
        &format!("{} in {}\n", names.join(", "), folder.shown()),
    )
}

/// Compiles the deck's protocol `name`. Reports an error if there is none.
fn compile_named_protocol(
    inputs: &Inputs,
    name: &str,
    diagnostics: &mut Diagnostics,
) -> Option<Program> {
    let path = format!("protocols/{name}.protocol");
    let display_path = format!("{}/{path}", inputs.content.name);
    if let Some(bytes) = inputs.content.files.get(&path) {
        let source = Source::from_bytes(&display_path, bytes, diagnostics);
        let program = protocol::compile(&source);
        return program.map_err(|errors| diagnostics.extend(errors)).ok();
    }

    // The help suggests a protocol that exists.
    let known = inputs.content.files.keys().filter_map(|path| {
        let name = path.strip_prefix("protocols/")?;
        name.strip_suffix(".protocol")
    });
    let empty_source = Source::new(display_path.as_str(), "");
    let missing = Diagnostic::error(
        empty_source.span(0..0),
        format!("`{display_path}` is missing"),
    );
    diagnostics.push(missing.help(suggest::unknown_name_help(name, known)));
    None
}
