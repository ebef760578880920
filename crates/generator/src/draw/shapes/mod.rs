//! The default view: each actor is a large shape in the colour of its main value, its other values
//! stand beside or below it, and their labels appear once for each role.
//!
//! [`figure_layout`] places the values around one shape, [`block`] the actors of one role, and
//! [`layout`] the roles. [`route`] then finds the way for messages, and [`figure`] draws.

mod block;
pub mod figure;
pub mod figure_layout;
pub mod layout;
mod route;
