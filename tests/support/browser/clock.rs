//! Lets scenarios skip the time for which a run plays.

use crate::browser::engine::Browser;

/// An expression that installs the fake clock in the current page, and returns it.
const CLOCK: &str = include_str!("../../browser/clock.js");

impl Browser {
    /// From now on, the page gets animation frames only when the test advances its clock.
    pub async fn stop_clock(&self) {
        self.eval(&format!("({CLOCK}).stop()")).await;
    }

    pub async fn advance_clock(&self, ms: u32) {
        self.eval(&format!("({CLOCK}).advance({ms})")).await;
    }

    /// Like [`Browser::wait_for`], but plays as fast as the page can.
    pub async fn play_until(&self, condition: &str) {
        self.advance_clock(0).await;
        let plays = format!("window.fakeClock.advance(5000, () => {condition}) < 5000");
        self.wait_for(&plays).await;
    }
}
