//! Tests the repository itself: its documentation, rules, workflows and speed.

#[cfg(unix)]
pub mod docs;
pub mod git_checkout;
#[cfg(target_os = "linux")]
pub mod instructions;
pub mod tidy;
pub mod work;
pub mod workflows;
