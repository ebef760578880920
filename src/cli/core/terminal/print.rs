//! Prints messages and diagnostics.

use crate::cli::arguments::Options;
use crate::cli::core::fs;
use crate::cli::failure::Failure;
use diagnostic::escape::escape_for_terminal;
use diagnostic::{Diagnostics, has_errors, report};
use std::ffi::OsStr;
use std::io::{ErrorKind, Write};

pub fn print_diagnostics(options: &Options, diagnostics: &Diagnostics) {
    if !options.quiet || has_errors(diagnostics) {
        eprint_styled(&report::render(diagnostics));
    }
}

/// Writes a warning to standard error, unless `--quiet` is set.
pub fn print_warning(options: &Options, warning: &str) {
    if !options.quiet {
        eprint_styled(&format!(
            "\x1b[1;33mwarning\x1b[0m: {}\n",
            escape_for_terminal(warning)
        ));
    }
}

/// Writes a remark that needs no action to standard error, unless `--quiet` is set.
pub fn print_note(options: &Options, note: &str) {
    if !options.quiet {
        eprint_styled(&format!(
            "\x1b[1mnote\x1b[0m: {}\n",
            escape_for_terminal(note)
        ));
    }
}

/// Writes to standard output with control characters escaped, unless `--quiet` is set.
pub fn print_unless_quiet(options: &Options, text: &str) -> Result<(), Failure> {
    if options.quiet {
        Ok(())
    } else {
        print_bytes(anstream::stdout(), escape_for_terminal(text).as_bytes())
    }
}

/// Writes to standard output. A closed pipe is not an error; anything else that prevents writing
/// is.
pub fn print_bytes(mut out: impl Write, bytes: &[u8]) -> Result<(), Failure> {
    match out.write_all(bytes).and_then(|()| out.flush()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(Failure::System(format!(
            "cannot write to standard output: {error}; {}",
            fs::disk::io_error_hint(&error)
        ))),
        _ => Ok(()),
    }
}

/// Writes to standard error, with control characters escaped.
pub fn eprint_escaped(text: &str) {
    eprint_styled(&escape_for_terminal(text));
}

/// Writes to standard error, with colours if it is a terminal. Untrusted text must be escaped
/// first.
pub fn eprint_styled(text: &str) {
    let _ = anstream::stderr().write_all(text.as_bytes());
}

/// Opens a page in the browser of this machine.
pub fn open_in_browser(address: impl AsRef<OsStr>) {
    if let Err(error) = open::that_detached(address) {
        eprint_escaped(&format!("cannot open a browser: {error}\n"));
    }
}

/// Quotes a word if necessary, so that it can be pasted into a shell.
pub fn shell_quote(word: &str) -> String {
    let is_plain = |letter: char| letter.is_alphanumeric() || "/._-+@%:,".contains(letter);
    if word.chars().all(is_plain) {
        word.to_string()
    } else if cfg!(windows) {
        format!("\"{word}\"")
    } else {
        format!("'{}'", word.replace('\'', "'\\''"))
    }
}
