//! Turns the states of a run into the labels, connections and descriptions of pictures.

pub mod channels;
pub mod colouring;
pub mod describe;
pub(crate) mod equality;
mod fill_source;
pub mod flight;
pub(crate) mod initial_picture;
pub mod key_frames;
pub mod labels;
pub mod overlay;
pub mod palette;
pub mod random_runs;
pub(crate) mod reserved_space;
pub mod sequence_diagram;
pub mod still;
