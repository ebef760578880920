//! Turns a scene into what its page needs to play it: the data, and the parts of the script.

pub mod parts;
pub mod wire;
