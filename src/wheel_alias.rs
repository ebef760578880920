//! The command `synod-slides` of the Python package, which starts the `synod` beside it.
//!
//! `uvx synod-slides` only runs a command that has the name of its package.

use std::process::{Command, ExitCode};
use std::{env, io};

fn main() -> io::Result<ExitCode> {
    // pipx and uv put links to their commands on the PATH.
    let alias = env::current_exe()?.canonicalize()?;
    let mut synod = Command::new(alias.with_file_name("synod"));
    synod.args(env::args_os().skip(1));
    run(&mut synod)
}

/// Replaces this process, so that signals reach the program.
#[cfg(unix)]
fn run(command: &mut Command) -> io::Result<ExitCode> {
    Err(std::os::unix::process::CommandExt::exec(command))
}

#[cfg(not(unix))]
fn run(command: &mut Command) -> io::Result<ExitCode> {
    let code = command.status()?.code().and_then(|it| it.try_into().ok());
    Ok(ExitCode::from(code.unwrap_or(3)))
}
