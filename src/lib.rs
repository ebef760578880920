//! The command line of Synod, and the only package that accesses files, the network, the clock or
//! the terminal.
//!
//! **This library is internal.** Other programs use the package `synod-lib`, which says what is
//! stable. `docs/architecture.md` has a map of the packages.

pub mod cli;
