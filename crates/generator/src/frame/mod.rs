//! Turns a scene into what is visible at one moment of its run: colours, values, messages,
//! outlines and walls, and their description in words. `draw` places all that.

pub mod arrows;
pub(crate) mod beats;
pub mod colouring;
pub mod describe;
pub(crate) mod equality;
pub mod exercise;
mod fill_source;
pub mod key_frames;
pub mod moment;
pub(crate) mod opening;
pub mod outlines;
pub mod overlay;
pub mod poster;
pub mod preview;
pub mod reason;
pub mod resting;
pub mod sequence_diagram;
pub mod space;
