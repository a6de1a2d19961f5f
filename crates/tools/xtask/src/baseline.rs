//! Release builds of an earlier commit, beside which the benchmark measures load times and job A.
//! Times vary between machines, but their ratios vary much less.

use std::path::{Path, PathBuf};
use std::process::Command;

use crate::shell::{TaskResult, clear, command, run, target_folder, write};
use crate::site::{SINGLE_FILE, TARGET};

/// The last release whose page is one module.
const COMMIT: &str = "c90ad958";

/// The folder of the baseline's site, which is built the first time.
pub(crate) fn site() -> TaskResult<PathBuf> {
    let checkout = checkout()?;
    let site = checkout.join("dist");
    if !site.join(SINGLE_FILE).is_file() {
        run(&mut cargo(&checkout, &["xtask", "build"]))?;
    }
    Ok(site)
}

/// The JavaScript bindings of the baseline's benchmark module, which is built the first time.
pub(crate) fn bench_module() -> TaskResult<PathBuf> {
    let checkout = checkout()?;
    let folder = checkout.join("target/bench");
    let glue = folder.join("synod_bench.js");
    if !glue.is_file() {
        let mut build = cargo(&checkout, &["rustc", "--quiet", "--release", "--lib"]);
        run(build.args([
            "--package",
            "synod-bench",
            "--target",
            TARGET,
            "--crate-type",
            "cdylib",
        ]))?;
        clear(&folder)?;
        write(&folder.join("package.json"), br#"{"type":"module"}"#)?;
        let wasm = checkout.join("target").join(TARGET).join("release/synod_bench.wasm");
        let bindgen = ["run", "--quiet", "--package", "synod-bindgen", "--"];
        run(cargo(&checkout, &bindgen).args([&wasm, &folder]))?;
    }
    Ok(glue)
}

/// The folder of the commit's source. Needs git's history and `tar`.
fn checkout() -> TaskResult<PathBuf> {
    let checkout = target_folder().join(format!("baseline-{COMMIT}"));
    if !checkout.join("Cargo.toml").is_file() {
        clear(&checkout)?;
        run(command("git", &["archive", COMMIT, "--output"]).arg(checkout.join("source.tar")))?;
        run(command("tar", &["xf", "source.tar"]).current_dir(&checkout))?;
    }
    Ok(checkout)
}

/// Both workspaces have the same package names, so they must not share a target folder.
fn cargo(checkout: &Path, args: &[&str]) -> Command {
    let mut cargo = command("cargo", args);
    cargo.current_dir(checkout).env("CARGO_TARGET_DIR", checkout.join("target"));
    cargo
}
