//! Passes the profile's level of optimisation, which cargo tells only to build scripts, to the crate.

fn main() {
    let level = std::env::var("OPT_LEVEL").expect("cargo sets this variable for build scripts");
    println!("cargo::rustc-env=SYNOD_OPT_LEVEL={level}");
    println!("cargo::rerun-if-changed=build.rs");
}
