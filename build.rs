//! Recompiles the library when a template is added. `include_dir!` only tracks existing files.
//!
//! `content` and `lessons` are not listed, or every edit of a slide would recompile the library
//! instead of only `main.rs`.

fn main() {
    println!("cargo::rerun-if-changed=templates");
}
