//! Selects the size of the tests: `tests/run` is quick, `tests/run full` sets `SYNOD_TESTS=full`.

/// Returns the first value in the quick suite and the second in the full one.
pub fn quick_or_full<T>(quick: T, full: T) -> T {
    match std::env::var("SYNOD_TESTS").as_deref() {
        Err(_) | Ok("") => quick,
        Ok("full") => full,
        Ok(other) => panic!("`SYNOD_TESTS` is `{other}`, but only `full` has a meaning"),
    }
}

/// Returns every `nth` item in the quick suite, and all of them in the full one.
pub fn sample<T>(nth: usize, items: impl IntoIterator<Item = T>) -> impl Iterator<Item = T> {
    items.into_iter().step_by(quick_or_full(nth, 1))
}
