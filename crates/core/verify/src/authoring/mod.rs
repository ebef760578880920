//! Turns runs into stories in `scenes.toml`, and stories into transcripts for their author.

pub mod accept;
pub mod record;
pub mod story_source;
pub mod transcript;
