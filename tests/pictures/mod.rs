//! Tests what pictures show, and where.

pub mod callouts;
mod cards;
mod cluster;
pub mod colours;
pub mod diagram_bars;
pub mod diagram_chart;
pub mod diagram_grid;
pub mod diagram_ring;
pub mod emphasis;
pub mod frames;
mod house_colour;
mod lifeline_names;
mod long_captions;
mod reasons;
pub mod role_names;
mod routes;
pub mod rules;
pub mod sentence_keys;
pub mod shapes;
mod systems;
mod tables;
mod whole_run;
mod wires;
