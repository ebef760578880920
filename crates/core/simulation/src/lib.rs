//! Plays one run of a protocol: actors, a network that can fail, and a clock.
//!
//! Readers rewind runs and share links to them, so a run has to be reproducible from very little
//! data. Here it is a function of the scene, a seed and a list of timed clicks. To go back, we play
//! the same run again and stop earlier.
//!
//! For example, a reader clicks a Paxos client at 1,000 ms. The [`timeline`] turns the click into a
//! step, and [`world::World::apply`] runs the client's rule, which sends a request. [`timing`]
//! derives a latency from the seed, say 600 ms, so the delivery is scheduled for 1,600 ms. If the
//! reader crashes the receiver at 1,200 ms, the delivery is still due then, but loses the message.
//!
//! # What always holds
//!
//! - Time is counted in whole milliseconds, and all randomness comes from the seed ([`rng`]), so a
//!   run is the same on every machine.
//! - The page has its own copy of this simulation in `web/player/simulation/`, which gives the same
//!   runs. `tests/language/parity.rs` compares the two.
//! - Nothing here is specific to one protocol.
//!
//! Read [`world`] for what a step does, and then [`timeline`] for when it happens. [`fault`] lists
//! what can go wrong, and [`claims`] judges a state. The package `checker` searches all runs
//! instead of one, and [`moves`] replays what it finds.

pub mod claims;
pub mod fault;
pub mod initial_states;
pub mod lasso;
pub mod limit;
pub mod moves;
pub mod rng;
pub mod settle;
pub mod story_timing;
pub mod timeline;
mod timers;
pub mod timing;
pub mod world;
