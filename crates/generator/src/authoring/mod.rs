//! Turns runs into stories in `scenes.toml`, stories into transcripts for their author, and the
//! runs of students into grades.

pub mod accept;
pub mod grade;
pub mod record;
pub mod story_source;
pub mod transcript;
