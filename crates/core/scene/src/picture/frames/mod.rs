//! Turns a story into the frames that show it at rest: one for the end of each sentence.
//!
//! Start with [`key_frames`]. It replays the story with [`beats`], lets `resting` choose the
//! messages to show, and adds an [`overlay`] with [`outlines`] and the [`reason`] for a refusal.
//! [`own_run`] does the same for a run that a reader has caused.
//! [`poster`] chooses the frame for a cover, and [`moment`] is the view of a frame that is drawn.

pub mod beats;
mod changed_entry;
pub mod key_frames;
pub mod moment;
mod named_values;
mod numbering;
pub mod outlines;
pub mod overlay;
pub mod own_run;
pub mod poster;
pub mod reason;
mod resting;
mod same_wire;
