//! Node and the npm packages: the browser driver, the accessibility checker and the linter.

use std::process::Command;

use super::browser::BROWSER_VARIABLE;
use super::{apt_install, browser, firefox};
use crate::shell::{
    Failure, TaskResult, capture, command, failure, read, root, run, tools_folder, write,
};

/// The oldest Node that the checks run on.
const NODE_MAJOR_MIN: u32 = 26;
/// The version that is installed from npm into `.tools/` if the system's Node is too old.
const NODE: &str = "26.15.1";

/// Installs `e2e/node_modules` from `e2e/package-lock.json`, unless it is up to date.
pub(crate) fn npm_tools() -> TaskResult {
    node()?;
    let lock = read(&root().join("e2e/package-lock.json"))?;
    let stamp = root().join("e2e/node_modules/.synod-lock");
    if read(&stamp).is_ok_and(|installed| installed == lock) {
        return Ok(());
    }
    println!("Installing the browser test tools from npm (half a minute, once).");
    let install = ["ci", "--prefix", "e2e", "--no-audit", "--no-fund", "--loglevel=error"];
    run(&mut command("npm", &install))
        .map_err(|error| Failure(format!("{error}. Install them with: npm ci --prefix e2e")))?;
    write(&stamp, lock.as_bytes())
}

/// A Node command for a script that drives browsers, with their executables in the environment.
pub(crate) fn node_with_browsers(script: &str) -> TaskResult<Command> {
    let mut node = command("node", &[]);
    node.arg(script).env("SYNOD_FIREFOX", firefox().unwrap_or_default());
    if let Some(browser) = browser()? {
        node.env(BROWSER_VARIABLE, browser);
    }
    Ok(node)
}

/// Installs Node if it is missing or too old.
pub(crate) fn node() -> TaskResult {
    let needed = format!("The browser tests need Node.js {NODE_MAJOR_MIN} or newer, with npm.");
    if capture(&mut command("npm", &["--version"])).is_none() {
        apt_install(&["nodejs", "npm"]).map_err(|error| Failure(format!("{needed}\n{error}")))?;
    }
    if node_major() < NODE_MAJOR_MIN && cfg!(target_os = "linux") {
        println!("Installing a newer Node into .tools (half a minute, once).");
        let folder = tools_folder().join("node");
        let mut install =
            command("npm", &["install", "--no-save", "--no-audit", "--no-fund", "--prefix"]);
        run(install.arg(folder).arg(format!("node-linux-{}@{NODE}", node_arch())))?;
    }
    if node_major() < NODE_MAJOR_MIN {
        return failure(format!("{needed} Install it with your package manager"));
    }
    Ok(())
}

/// The architecture name in npm's builds of Node.
pub(crate) fn node_arch() -> &'static str {
    if cfg!(target_arch = "aarch64") { "arm64" } else { "x64" }
}

fn node_major() -> u32 {
    let version = capture(&mut command("node", &["--version"])).unwrap_or_default();
    let major = version.trim_start_matches('v').split('.').next().unwrap_or_default();
    major.parse().unwrap_or(0)
}
