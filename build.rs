//! Recompiles the command when a file of a lesson is added or removed. `include_dir!` only notices
//! changes to existing files. Also tells benchmarks whether they are optimised.

fn main() {
    println!("cargo::rerun-if-changed=content");
    println!("cargo::rerun-if-changed=lessons");

    let level = std::env::var("OPT_LEVEL").expect("Cargo sets it");
    println!("cargo::rustc-env=SYNOD_OPT_LEVEL={level}");
}
