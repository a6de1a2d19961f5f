//! Finds the tools that the tasks need, and installs missing ones.
//!
//! Tools from npm are pinned by `e2e/package-lock.json`.

mod browser;
mod node;

use std::path::Path;

pub(crate) use browser::{browser, firefox, headless_shell, other_browsers};
pub(crate) use node::{node, node_arch, node_with_browsers, npm_tools};

use crate::shell::{Failure, TaskResult, capture, command, failure, run, tools_folder};

/// Installs Rust's WebAssembly target if it is missing.
pub(crate) fn wasm_target() -> TaskResult {
    let sysroot = capture(&mut command("rustc", &["--print", "sysroot"])).unwrap_or_default();
    let libraries = Path::new(&sysroot).join("lib/rustlib/wasm32-unknown-unknown/lib");
    if libraries.is_dir() {
        return Ok(());
    }
    println!("Adding the WebAssembly target to Rust (under a minute, once).");
    run(&mut command("rustup", &["target", "add", "wasm32-unknown-unknown"])).map_err(|Failure(error)| {
        Failure(format!(
            "Rust's WebAssembly target is missing ({error}). Install it with: rustup target add wasm32-unknown-unknown"
        ))
    })
}

/// Installs rustfmt and clippy, which a minimal toolchain lacks.
pub(crate) fn rust_components() -> TaskResult {
    for (program, component) in [("fmt", "rustfmt"), ("clippy", "clippy")] {
        if capture(&mut command("cargo", &[program, "--version"])).is_none() {
            println!("Adding {component} to Rust (seconds, once).");
            run(&mut command("rustup", &["component", "add", component]))?;
        }
    }
    Ok(())
}

/// Installs Trunk into the project's own tools if it is missing. Trunk fetches `wasm-bindgen`.
pub(crate) fn trunk() -> TaskResult {
    if capture(&mut command("trunk", &["--version"])).is_some() {
        return Ok(());
    }
    println!("Building Trunk (several minutes, once).");
    run(command("cargo", &["install", "--locked", "trunk@0.22.1", "--root"]).arg(tools_folder()))
}

/// Installs cargo-about into the project's own tools if it is missing.
pub(crate) fn cargo_about() -> TaskResult {
    if capture(&mut command("cargo-about", &["--version"])).is_some() {
        return Ok(());
    }
    println!("Building cargo-about (several minutes, once).");
    let mut install = command("cargo", &["install", "--locked", "cargo-about@0.9.3"]);
    run(install.args(["--features", "cli", "--root"]).arg(tools_folder()))
}

/// The clippy flags that deny warnings, but only on the pinned Rust: newer versions add lints.
pub(crate) fn warnings_are_errors() -> &'static [&'static str] {
    if is_pinned_rust("Warnings") { &["-D", "warnings"] } else { &[] }
}

/// Whether the compiler is the one that CI uses. If not, says that these findings are no errors.
pub(crate) fn is_pinned_rust(findings: &str) -> bool {
    let version = capture(&mut command("rustc", &["--version"])).unwrap_or_default();
    let pinned = env!("CARGO_PKG_RUST_VERSION");
    let is_pinned = version.starts_with(&format!("rustc {pinned}."));
    if !is_pinned {
        println!("Found {version}. {findings} are errors only on Rust {pinned}, which CI uses.");
    }
    is_pinned
}

/// Installs packages with apt. This needs Debian or Ubuntu, and root.
fn apt_install(packages: &[&str]) -> TaskResult {
    let hint = format!("Install it with: sudo apt-get install -y {}", packages.join(" "));
    if capture(&mut command("apt-get", &["--version"])).is_none() {
        return failure("Automatic installation needs Debian or Ubuntu");
    }
    if capture(&mut command("id", &["-u"])).as_deref() != Some("0") {
        return failure(hint);
    }
    println!("Installing {} (a minute or two, once).", packages.join(", "));
    let mut update = command("apt-get", &["update", "-qq"]);
    let mut install = command("apt-get", &["install", "-y", "-qq", "--no-install-recommends"]);
    install.args(packages);
    for step in [&mut update, &mut install] {
        run(step.env("DEBIAN_FRONTEND", "noninteractive"))
            .map_err(|Failure(error)| Failure(format!("{error}. {hint}")))?;
    }
    Ok(())
}
