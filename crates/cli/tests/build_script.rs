//! `build.rs` embeds the page in installed programs, and builds nothing in an ordinary checkout.
//!
//! The script is compiled and run as cargo would, with mocks in place of cargo and rustc.

use std::fs;
use std::os::unix::fs::PermissionsExt;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

static SCRIPT: LazyLock<PathBuf> = LazyLock::new(|| {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR"));
    let cargo = r#"mkdir -p "$CARGO_TARGET_DIR/page"
        echo "$*" > "$CARGO_TARGET_DIR/page/synod.html"
        test ! -e broken"#;
    for (name, text) in [("cargo", cargo), ("rustc", r#"echo "$LIBRARIES""#)] {
        let mock = folder.join(format!("mock-{name}"));
        fs::write(&mock, format!("#!/bin/sh\n{text}\n")).unwrap();
        fs::set_permissions(&mock, fs::Permissions::from_mode(0o755)).unwrap();
    }
    let script = folder.join("build-script");
    let mut rustc = Command::new("rustc");
    assert!(
        rustc.args(["--edition=2024", "build.rs", "-o"]).arg(&script).status().unwrap().success()
    );
    script
});

/// Runs the script in a source tree with these files, each of which contains its own name. The
/// WebAssembly target counts as installed if a file is in `wasm/`. Returns the page or the error.
fn embedded(case: &str, files: &[&str], variables: &[(&str, &str)]) -> Result<String, String> {
    let folder = SCRIPT.parent().unwrap();
    let root = folder.join(case);
    drop(fs::remove_dir_all(&root));
    for name in files.iter().chain(&["out/stale"]) {
        fs::create_dir_all(root.join(name).parent().unwrap()).unwrap();
        fs::write(root.join(name), name).unwrap();
    }
    let output = Command::new(&*SCRIPT)
        .env_remove("SYNOD_PAGE")
        .envs(variables.iter().copied())
        .env("CARGO", folder.join("mock-cargo"))
        .env("RUSTC", folder.join("mock-rustc"))
        .env("LIBRARIES", root.join("wasm"))
        .env("CARGO_MANIFEST_DIR", root.join("crates/cli"))
        .env("OUT_DIR", root.join("out"))
        .output()
        .unwrap();
    match output.status.success() {
        true => Ok(fs::read_to_string(root.join("out/synod.html")).unwrap()),
        false => Err(String::from_utf8(output.stdout).unwrap()),
    }
}

#[test]
#[ignore = "slow: compiles a program"]
fn checkout_builds_no_page() {
    assert_eq!(embedded("checkout", &[], &[]).unwrap(), "");
}

#[test]
fn git_install_embeds_page() {
    let page = embedded("git", &[".cargo-ok", "wasm/std"], &[]).unwrap();
    assert!(page.ends_with("--package synod-xtask -- page\n"), "{page}");
    let error = embedded("git-broken", &[".cargo-ok", "wasm/std", "broken"], &[]).unwrap_err();
    assert!(error.contains("cargo::error=Building the page failed"), "{error}");
}

#[test]
fn missing_wasm_target_is_reported() {
    let error = embedded("no-target", &[".cargo-ok"], &[]).unwrap_err();
    assert!(error.contains("rustup target add wasm32-unknown-unknown"), "{error}");
}

#[test]
fn embeds_prebuilt_page() {
    let named = [("SYNOD_PAGE", "built.html")];
    assert_eq!(embedded("named", &[".cargo-ok", "built.html"], &named).unwrap(), "built.html");
    let error = embedded("misnamed", &[], &named).unwrap_err();
    assert!(error.contains("Cannot read the page") && error.contains("built.html"), "{error}");
}
