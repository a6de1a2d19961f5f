//! `cargo xtask notices`: the licences of all third-party code in the page and the command.
//!
//! cargo-about collects them. The result is committed, so that every build of the page has it
//! without that tool, and a test fails if it lacks a library.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::PathBuf;

use crate::shell::{TaskResult, command, read, root, run, target_folder, write};
use crate::tools;

/// The folders of the crates that are shipped.
const PROGRAMS: [&str; 3] = ["web", "crates/systems/javascript/engine-wasm", "crates/cli"];
/// The platforms of a release, and those on which users are likely to build one.
const TARGETS: [&str; 6] = [
    "wasm32-unknown-unknown",
    "x86_64-unknown-linux-gnu",
    "aarch64-unknown-linux-gnu",
    "x86_64-apple-darwin",
    "aarch64-apple-darwin",
    "x86_64-pc-windows-msvc",
];
const CONFIGURATION: &str = "crates/tools/xtask/notices";

const INTRODUCTION: &str = "\
Third-party notices

Synod's page and its command contain the font and the libraries below. They
also contain Rust's standard library, copyright The Rust Project Developers,
under the MIT licence or the Apache License 2.0.

If the package of a library has no licence file that could be recognised, the
standard text of its licence is shown. Its repository names the holders of the
copyright.
";

/// The libraries, each as its name, version and repository, by the text of their licence.
type Licences = BTreeMap<String, BTreeSet<String>>;

/// The committed file.
pub(crate) fn path() -> PathBuf {
    root().join("web/THIRD-PARTY-NOTICES.txt")
}

/// Collects the licences, and writes the file.
pub(crate) fn update() -> TaskResult {
    tools::cargo_about()?;
    let mut licences = Licences::new();
    for program in PROGRAMS {
        merge(&mut licences, &collect(program)?);
    }
    let font = read(&root().join("web/font/Inter-OFL.txt"))?;
    let icons = read(&root().join("web/font/Lucide-ISC.txt"))?;
    let mut sections =
        vec![("The font Inter".to_owned(), font), ("The icons of Lucide".to_owned(), icons)];
    for (text, libraries) in licences {
        sections.push((Vec::from_iter(libraries).join("\n"), text));
    }
    sections.sort();

    let rule = "=".repeat(78);
    let mut notices = INTRODUCTION.to_owned();
    for (names, text) in sections {
        write!(notices, "\n{rule}\n{names}\n\n{}\n", text.trim()).expect("a string takes any text");
    }
    write(&path(), notices.as_bytes())?;
    println!("Wrote {}.", path().display());
    Ok(())
}

/// The output of cargo-about for one program, in the form of `template.hbs`.
fn collect(program: &str) -> TaskResult<String> {
    let manifest = format!("{program}/Cargo.toml");
    let output = target_folder().join("notices.txt");
    run(&mut command("cargo", &["fetch", "--locked", "--manifest-path", &manifest]))?;
    // Offline, it reads only the crates' own files, so the result depends only on `Cargo.lock`.
    let mut about = command("cargo-about", &["generate", "--frozen", "--fail", "--all-features"]);
    about.args(["--manifest-path", &manifest, "--config", &format!("{CONFIGURATION}/about.toml")]);
    about.args(TARGETS.iter().flat_map(|target| ["--target", target]));
    run(about.arg("--output-file").arg(&output).arg(format!("{CONFIGURATION}/template.hbs")))?;
    read(&output)
}

/// The programs share many libraries, and many libraries share a text.
fn merge(licences: &mut Licences, output: &str) {
    let entries = output.split("<licence>").filter_map(|entry| entry.split_once("<text>"));
    for (libraries, text) in entries {
        let text = text.replace("\r\n", "\n").trim().to_owned();
        licences.entry(text).or_default().extend(libraries.split_terminator(',').map(Into::into));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::capture;
    use crate::site::TARGET;

    /// The libraries that are linked into a program, for the browser or for this machine.
    fn libraries(program: &str) -> Vec<String> {
        let mut tree = command("cargo", &["tree", "--locked", "--all-features", "--prefix=none"]);
        tree.args(["--edges=normal,no-proc-macro", "--manifest-path"]);
        tree.arg(format!("{program}/Cargo.toml"));
        if program != "crates/cli" {
            tree.args(["--target", TARGET]);
        }
        let tree = capture(&mut tree).expect("cargo lists the dependencies");
        let lines = tree.lines().filter(|line| !line.starts_with("synod-"));
        lines.map(|line| line.trim_end_matches(" (*)").replacen(" v", " ", 1)).collect()
    }

    #[test]
    fn notices_name_every_library() {
        let notices = read(&path()).unwrap();
        for program in PROGRAMS {
            let mut libraries = libraries(program);
            assert!(!libraries.is_empty(), "{program}");
            libraries.retain(|library| !notices.contains(&format!("\n{library} ")));
            assert!(libraries.is_empty(), "Run `cargo xtask notices` to add {libraries:?}");
        }
    }

    #[test]
    fn equal_texts_are_merged() {
        let mut licences = Licences::new();
        merge(&mut licences, "<licence>a 1,b 2,<text>One\r\ntext\n<licence>c 3,<text>Other\n");
        merge(&mut licences, "<licence>a 1,d 4,<text>One\ntext");
        assert_eq!(Vec::from_iter(&licences["One\ntext"]), ["a 1", "b 2", "d 4"]);
        assert_eq!(licences.len(), 2);
    }
}
