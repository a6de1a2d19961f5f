//! What keeps the tests quick and complete: only slow ones are ignored, and they share their
//! libraries with the command.

use std::collections::BTreeSet;
use std::process::Command;

use crate::{assert_no_errors, has_word, root, sources};

/// Whether a line is an `ignore` attribute that does not say why its test is slow.
fn ignores_for_another_reason(line: &str) -> bool {
    let line = line.trim_start();
    let is_conditional = line.starts_with("#[cfg_attr(") && has_word(line, "ignore");
    let is_ignore = line.starts_with("#[ignore") || is_conditional;
    is_ignore && !line.starts_with("#[ignore = \"slow: ")
}

/// The full check runs the ignored tests, so `ignore` cannot switch one off.
#[test]
fn only_slow_tests_are_ignored() {
    let mut errors = Vec::new();
    for file in sources().iter().filter(|file| file.ends_with(&[".rs"])) {
        for (line, number) in file.text.lines().zip(1..) {
            if ignores_for_another_reason(line) {
                errors.push(format!("{}:{number}: write #[ignore = \"slow: why\"]", file.path));
            }
        }
    }
    assert_no_errors(&errors);
}

#[test]
fn ignore_scanner_works() {
    for line in ["#[ignore]", "    #[ignore = \"flaky\"]", "#[cfg_attr(windows, ignore)]"] {
        assert!(ignores_for_another_reason(line), "{line}");
    }
    assert!(!ignores_for_another_reason("#[ignore = \"slow: plays every scenario\"]"));
}

/// Each package of `cargo build` with its features, following these kinds of dependency.
fn packages_with_features(kinds: &str) -> BTreeSet<String> {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--offline", "--prefix", "none", "--format", "{p} {f}", "--edges", kinds]);
    let output = tree.current_dir(root()).output().expect("cargo starts");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    let listing = String::from_utf8(output.stdout).expect("the listing is text");
    // A package that was listed before has this mark.
    listing.lines().map(|line| line.trim_end_matches(" (*)").to_owned()).collect()
}

/// A library with one more feature is compiled again, and so is everything that uses it.
#[test]
fn tests_add_no_feature_to_the_command() {
    let of_command = packages_with_features("normal,build");
    let of_tests = packages_with_features("normal,build,dev");
    let errors: Vec<String> = of_command
        .difference(&of_tests)
        .map(|package| format!("{package}: the tests add features; see crates/cli/Cargo.toml"))
        .collect();
    assert_no_errors(&errors);
}
