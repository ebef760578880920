//! Tells the tests and the benchmarks where the repository is, and how they are compiled.

use std::env;
use std::path::Path;
// The feature `tools` turns on `fold` in this library. If that were not always on, all macros and
// what uses them would be compiled twice.
use syn as _;

fn main() {
    // Otherwise, Cargo would run this again after any change in the package.
    println!("cargo::rerun-if-env-changed=OPT_LEVEL");

    let package = env::var("CARGO_MANIFEST_DIR").expect("Cargo sets it");
    let mut folders = Path::new(&package).ancestors();
    let root = folders.find(|it| it.join("Cargo.lock").is_file());
    let root = root.expect("the package is in the repository");
    println!("cargo::rustc-env=SYNOD_ROOT={}", root.display());
    // This file is missing once the checkout has been renamed.
    println!("cargo::rerun-if-changed={}/LICENSE-MIT", root.display());

    for name in ["OPT_LEVEL", "PROFILE"] {
        let value = env::var(name).expect("Cargo sets it");
        println!("cargo::rustc-env=SYNOD_{name}={value}");
    }
}
