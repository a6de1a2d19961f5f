//! Builds and runs the programs of this workspace that process Wasm modules.
//!
//! They share large libraries, whose features depend on the packages that cargo builds together.
//! So they are built by one command, and not each by `cargo run`.

use std::env::consts::EXE_SUFFIX;
use std::ffi::OsStr;
use std::process::Command;

use crate::progress::run_with_progress;
use crate::shell::{TaskResult, cargo, target_folder};

/// The profile of the tools in `Cargo.toml`, which is also the name of their output folder.
pub(crate) const PROFILE: &str = "tools";

pub(crate) const BINDGEN: &str = "synod-bindgen";
pub(crate) const SPLIT: &str = "synod-split";
pub(crate) const CONFINE: &str = "synod-confine";

/// The tools that are built together.
#[derive(Clone, Copy)]
pub(crate) struct WasmTools {
    packages: &'static [&'static str],
    profile: &'static str,
}

impl WasmTools {
    /// What a page without parts needs before it can open.
    pub(crate) const FIRST: Self = Self { packages: &[BINDGEN], profile: PROFILE };
    /// The same, optimised. That takes minutes to compile, and then shortens every rebuild.
    pub(crate) const OPTIMISED: Self = Self { profile: "serve", ..Self::FIRST };
    pub(crate) const ALL: Self = Self { packages: &[BINDGEN, SPLIT, CONFINE], profile: PROFILE };

    pub(crate) fn compile_command(self) -> Command {
        let mut build = cargo(&["build", "--profile", self.profile]);
        build.args(self.packages.iter().flat_map(|tool| ["--package", tool]));
        build
    }

    /// Runs one of these tools. The label says what it does.
    pub(crate) fn run(self, tool: &str, arguments: &[&OsStr], label: &str) -> TaskResult {
        let estimate = "a minute the first time, then seconds";
        run_with_progress(&mut self.compile_command(), "Compiling the page's tools", estimate)?;
        let program = target_folder().join(self.profile).join(format!("{tool}{EXE_SUFFIX}"));
        run_with_progress(Command::new(program).args(arguments), label, "seconds")
    }
}
