//! Turns a scene into what its page needs to play it: the data, and the parts of the script.

pub(crate) mod parts;
pub mod wire;
