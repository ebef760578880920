//! Tells whoever runs `cargo test` what it leaves out. An ordinary test's output would be hidden.

fn main() {
    eprintln!("note: `tests/run` adds the browser, the scripts, the whole course and the linters");
}
