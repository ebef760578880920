//! Tells the tests where the repository is, and the benchmarks whether they are optimised.

use std::env;
use std::path::Path;

fn main() {
    println!("cargo::rerun-if-changed=build.rs");

    let tests = env::var("CARGO_MANIFEST_DIR").expect("Cargo sets it");
    let root = Path::new(&tests).parent().expect("tests/ has a parent");
    println!("cargo::rustc-env=SYNOD_ROOT={}", root.display());

    let level = env::var("OPT_LEVEL").expect("Cargo sets it");
    println!("cargo::rustc-env=SYNOD_OPT_LEVEL={level}");
}
