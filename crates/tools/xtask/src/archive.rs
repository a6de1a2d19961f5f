//! `cargo xtask archive`: a release for this platform, which needs no Rust to run.

use std::env::consts::{ARCH, EXE_SUFFIX, OS};
use std::fs;
use std::path::{Path, PathBuf};

use crate::progress::run_with_progress;
use crate::shell::{TaskResult, cargo, clear, command, file_error, root, run, target_folder};
use crate::{site, tools};

const VERSION: &str = env!("CARGO_PKG_VERSION");

/// Builds the page, then `synod` with the page embedded, and packs both.
pub(crate) fn archive() -> TaskResult {
    tools::wasm_target()?;
    let page = site::build_single_file()?;
    let mut build = cargo(&["build", "--release", "--package", "synod-cli"]);
    build.env("SYNOD_PAGE", &page).env("SYNOD_BUILD", format!("{VERSION} ({})", site::build_id()));
    run_with_progress(&mut build, "Compiling synod", "several minutes")?;
    let program = target_folder().join(format!("release/synod{EXE_SUFFIX}"));
    let archive = pack(&program, &page, &target_folder().join("archive"))?;
    println!("Built {}. Unpack it and run `synod serve`.", archive.display());
    Ok(())
}

/// Replaces the content of `folder` with the archive, which unpacks into a single directory.
fn pack(program: &Path, page: &Path, folder: &Path) -> TaskResult<PathBuf> {
    let name = format!("synod-{VERSION}-{ARCH}-{OS}");
    let content = folder.join(&name);
    clear(folder)?;
    clear(&content)?;
    let licences = ["LICENSE-APACHE", "LICENSE-MIT"].map(|name| root().join(name));
    for file in [program, page].into_iter().chain(licences.iter().map(PathBuf::as_path)) {
        let copy = content.join(file.file_name().expect("the path names a file"));
        fs::copy(file, copy).map_err(|error| file_error(file, &error))?;
    }
    let archive = format!("{name}.tar.gz");
    run(command("tar", &["-czf", &archive, &name]).current_dir(folder))?;
    Ok(folder.join(archive))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::shell::{capture, write};

    #[test]
    fn archive_has_program_page_and_licences() {
        let folder = std::env::temp_dir().join(format!("synod-archive-{}", std::process::id()));
        clear(&folder).unwrap();
        let [program, page] = ["synod", "synod.html"].map(|name| folder.join(name));
        write(&program, b"program").unwrap();
        write(&page, b"page").unwrap();
        let archive = pack(&program, &page, &folder.join("archive")).unwrap();
        let listing = capture(command("tar", &["-tzf"]).arg(&archive)).unwrap();
        fs::remove_dir_all(&folder).unwrap();
        let top = format!("synod-{VERSION}-{ARCH}-{OS}/");
        let mut names: Vec<_> = listing.lines().map(|it| it.strip_prefix(&top).unwrap()).collect();
        names.sort_unstable();
        assert_eq!(names, ["", "LICENSE-APACHE", "LICENSE-MIT", "synod", "synod.html"]);
    }
}
