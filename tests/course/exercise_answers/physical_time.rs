//! The exercises of the lesson about physical time, solved by the formulas of NTP, Cristian's error
//! bound and the comparison of intervals.

use super::{Data, variants_of};

/// The time in milliseconds that every message takes at least.
const MINIMUM_DELAY: i32 = 10;

#[test]
fn ntp_computes_delay_and_offset_from_four_timestamps() {
    for variant in variants_of("physical-time", "ntp-offset") {
        let [t1, t4] = ["t1", "t4"].map(|name| variant.all("client", name)[0].number());
        let [t2, t3] = ["t2", "t3"].map(|name| variant.all("server", name)[0].number());
        let delay = (t4 - t1) - (t3 - t2);
        let offset = i32::midpoint(t2 - t1, t3 - t4);
        let expected = [delay, offset].map(|it| it.to_string());
        assert_eq!(variant.values, expected, "{variant:?}");
    }
}

#[test]
fn the_true_time_is_within_cristians_error_bound() {
    for variant in variants_of("physical-time", "possible-times") {
        let read = |role: &str, register: &str| variant.all(role, register)[0].number();
        let round_trip = read("client", "back_at") - read("client", "sent_at");
        let estimate = read("server", "clock") + round_trip / 2;
        let bound = round_trip / 2 - MINIMUM_DELAY;
        let is_possible = |time: &Data| (time.number() - estimate).abs() <= bound;
        let expected: Vec<bool> = variant.members.iter().map(is_possible).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}

#[test]
fn an_event_can_be_first_unless_an_interval_ends_before_its_own_begins() {
    for variant in variants_of("physical-time", "which-first") {
        let starts = Data::List(variant.all("event", "earliest")).numbers();
        let widths = Data::List(variant.all("event", "width")).numbers();
        let ends = starts.iter().zip(&widths).map(|(start, it)| start + it);
        let first_end = ends.min().expect("there are events");
        let expected: Vec<bool> = starts.iter().map(|&start| start < first_end).collect();
        assert_eq!(variant.can, expected, "{variant:?}");
    }
}
