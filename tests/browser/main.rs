//! Tests the deck as readers use it: opened from disk in a browser. Each subject lists its
//! scenarios in its `mod.rs`.
//!
//! Chromium runs all of them. In the full suite, Firefox and WebKit repeat the main journeys, and
//! whatever depends on the engine: input, focus, storage, windows and the measuring of text.
//!
//! Tests start in the order of their names. So `course`, whose sweep takes longest, comes first.

#![allow(clippy::too_many_lines, reason = "a test may be a long list of cases")]

/// Turns scenarios into a module of tests in one engine. Those after `#[slow]` are only for the
/// full suite.
macro_rules! in_engine {
    ($module:ident, $engine:ident:
        $($file:ident::$scenario:ident,)*
        $(#[slow] $($slow_file:ident::$slow_scenario:ident,)+)?
    ) => {
        mod $module {
            use support::browser::engine::{$engine, Scripts, run_scenario};
            $(
                #[test]
                fn $scenario() {
                    run_scenario(&$engine, Scripts::On, &super::$file::$scenario);
                }
            )*
            $($(
                #[test]
                #[ignore = "slow: tests/run full"]
                fn $slow_scenario() {
                    run_scenario(&$engine, Scripts::On, &super::$slow_file::$slow_scenario);
                }
            )+)?
        }
    };
}

/// Repeats scenarios in Firefox and WebKit.
macro_rules! in_other_engines {
    ($($file:ident::$scenario:ident,)+) => {
        in_engine! { firefox, FIREFOX: #[slow] $($file::$scenario,)+ }
        in_engine! { webkit, WEBKIT: #[slow] $($file::$scenario,)+ }
    };
}

mod course;
mod editor;
mod exports;
mod fixtures;
mod import;
mod pages;
mod pictures;
mod player;
mod scenes;
mod studio;
mod talks;
