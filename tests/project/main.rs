//! Tests the repository itself: its documentation, rules, workflows and speed.
//!
//! These depend on stray files, on the system and on the compiler, so only `tests/run` runs them.
//! As a program of their own, they also keep the counting allocator out of the other tests.

#[cfg(unix)]
mod cycles;
mod docs;
mod git_checkout;
#[cfg(target_os = "linux")]
mod instructions;
mod page_sizes;
mod tidy;
mod work;
mod workflows;
