//! Turns the keys of a scene into its picture and its options, and reports invalid ones.

pub(crate) mod callout_keys;
pub(crate) mod emphasis_keys;
pub mod numbers;
pub mod options;
pub mod picture_keys;
pub mod switches;
pub(crate) mod view_keys;
