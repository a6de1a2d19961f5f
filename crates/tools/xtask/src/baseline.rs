//! The release page of an earlier commit, beside which the benchmark measures load times.
//! Times vary between machines, but their ratios vary much less.

use std::path::PathBuf;

use crate::shell::{TaskResult, clear, command, run, target_folder};

/// The last release whose page is one module.
const COMMIT: &str = "c90ad958";

/// The folder of the baseline's site, which is built the first time. Needs git's history and `tar`.
pub(crate) fn site() -> TaskResult<PathBuf> {
    let checkout = target_folder().join(format!("baseline-{COMMIT}"));
    let site = checkout.join("dist");
    if !site.join("synod.html").is_file() {
        clear(&checkout)?;
        let archive = checkout.join("source.tar");
        run(command("git", &["archive", COMMIT, "--output"]).arg(&archive))?;
        run(command("tar", &["xf", "source.tar"]).current_dir(&checkout))?;
        // Both workspaces have the same package names, so they must not share a target folder.
        let mut build = command("cargo", &["xtask", "build"]);
        run(build.current_dir(&checkout).env("CARGO_TARGET_DIR", checkout.join("target")))?;
    }
    Ok(site)
}
