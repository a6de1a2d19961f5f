//! The browsers of the end-to-end tests: a Chromium, and Firefox and `WebKit` where they exist.

use std::sync::OnceLock;

use super::apt_install;
use crate::shell::{Failure, TaskResult, capture, command, failure, read, run};

/// The executable names of Chromium on common distributions.
const CHROMIUM_NAMES: &[&str] =
    &["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];
/// The executable name of Chromium's headless shell, and the name of its package in Debian.
const HEADLESS_SHELL: &str = "chromium-headless-shell";
/// The executable names of Firefox.
const FIREFOX_NAMES: &[&str] = &["firefox-esr", "firefox"];

/// The Chromium executable; `None` if the browser driver brings its own.
pub(crate) fn browser() -> TaskResult<Option<String>> {
    if let Some(found) = find() {
        return Ok(Some(found));
    }
    let os_release = read(std::path::Path::new("/etc/os-release")).unwrap_or_default();
    // Ubuntu's package is a stub for a snap, which neither a container nor a CI machine can run.
    if os_release.lines().any(|line| line == "ID=ubuntu") {
        println!("Installing a headless Chromium through playwright-core (a minute or two, once).");
        let install = ["install", "--with-deps", "chromium-headless-shell"];
        let hint = "Install it with: snap install chromium";
        run(&mut command("playwright-core", &install))
            .map_err(|error| Failure(format!("Chromium is missing ({error}). {hint}")))?;
        return Ok(None);
    }
    println!("Installing Chromium (a minute or two, once).");
    apt_install(&["chromium", "fonts-dejavu-core"])?;
    if apt_install(&[HEADLESS_SHELL]).is_err() {
        println!("Without {HEADLESS_SHELL}, the browser tests take longer.");
    }
    find().map(Some).ok_or_else(|| {
        Failure("Chromium was installed, but is not found on PATH as `chromium`".to_owned())
    })
}

/// Chromium without its user interface, which opens a page in less time. It is used if it is there.
pub(crate) fn headless_shell() -> Option<&'static str> {
    is_runnable(HEADLESS_SHELL).then_some(HEADLESS_SHELL)
}

/// The Firefox executable. If none can be installed, its tests are skipped with a message.
pub(crate) fn firefox() -> Option<String> {
    static FOUND: OnceLock<Option<String>> = OnceLock::new();
    FOUND.get_or_init(find_firefox).clone()
}

fn find_firefox() -> Option<String> {
    let find =
        || FIREFOX_NAMES.iter().find(|name| is_runnable(name)).map(|name| (*name).to_owned());
    optional("Firefox", &["firefox-esr"], find)
}

/// Installs Firefox and the driver of `WebKit` where that is possible. Without one of them its tests
/// are skipped, which is an error in CI.
pub(crate) fn other_browsers() -> TaskResult {
    let on_path = |name: &str| capture(&mut command("which", &[name]));
    let find = || on_path("xvfb-run").and_then(|_| on_path("WebKitWebDriver"));
    let webkit = optional("WebKit", &["webkit2gtk-driver", "xvfb", "xauth"], find);
    let ci = std::env::var("CI").unwrap_or_default();
    require_in_ci(&[("Firefox", firefox().is_some()), ("WebKit", webkit.is_some())], &ci)
}

/// `ci` is the value of the variable `CI`.
fn require_in_ci(installed: &[(&str, bool)], ci: &str) -> TaskResult {
    match installed.iter().find(|(_, is_installed)| !ci.is_empty() && !is_installed) {
        Some((name, _)) => failure(format!("{name} is missing, and CI may not skip a browser")),
        None => Ok(()),
    }
}

/// Finds an optional browser, after installing it on Debian if necessary.
fn optional(name: &str, packages: &[&str], find: impl Fn() -> Option<String>) -> Option<String> {
    let debian = read(std::path::Path::new("/etc/os-release"))
        .is_ok_and(|os_release| os_release.lines().any(|line| line == "ID=debian"));
    if find().is_none() && debian {
        println!("Installing {name} (a minute or two, once).");
        if let Err(Failure(error)) = apt_install(packages) {
            println!("{error}");
        }
    }
    let found = find();
    if found.is_none() {
        println!(
            "{name} is not installed, so its tests are skipped. \
             On Debian, install it with: apt-get install {}",
            packages.join(" ")
        );
    }
    found
}

fn find() -> Option<String> {
    CHROMIUM_NAMES.iter().find(|name| is_runnable(name)).map(|name| (*name).to_owned())
}

/// A name on PATH is not enough: Ubuntu's snap stub is on PATH and does not start.
fn is_runnable(name: &str) -> bool {
    capture(&mut command(name, &["--version"])).is_some()
}

#[cfg(test)]
mod tests {
    use super::require_in_ci;

    #[test]
    fn missing_browser_fails_only_ci() {
        let without_webkit = [("Firefox", true), ("WebKit", false)];
        assert!(require_in_ci(&without_webkit, "").is_ok());
        let result = require_in_ci(&without_webkit, "true");
        assert!(result.is_err_and(|error| error.0.starts_with("WebKit")));
        assert!(require_in_ci(&[("Firefox", true), ("WebKit", true)], "true").is_ok());
    }
}
