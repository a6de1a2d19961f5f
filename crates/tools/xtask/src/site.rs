//! Builds the page: cargo compiles the Wasm module, `synod-bindgen` generates its JavaScript
//! bindings, and the site is assembled from `index.html` and the files that it references.
//!
//! Trunk builds the same page (`Trunk.toml`): it does the first two steps, and its hook calls [`finish_staged`].

use std::collections::hash_map::DefaultHasher;
use std::hash::Hasher;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

use data_encoding::BASE64;

use crate::font;
use crate::progress::run_with_progress;
use crate::shell::{
    Background, Failure, TaskResult, capture, cargo, clear, command, read, read_bytes, root,
    target_folder, write,
};

/// The build profile of the page.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Lightly optimised, and quick to build again after a change.
    Serve,
    /// The published build.
    Release,
}

impl Profile {
    /// Its name in `Cargo.toml`, which is also that of its output folder.
    fn name(self) -> &'static str {
        match self {
            Self::Serve => "serve",
            Self::Release => "release",
        }
    }
}

const TARGET: &str = "wasm32-unknown-unknown";
/// The Wasm module and its bindings, as `index.html` names them.
const WASM: &str = "synod-web_bg.wasm";
const GLUE: &str = "synod-web.js";
/// The font, as `index.html` names it.
const FONT: &str = "inter.woff";
/// The page as a single file, which works without a server.
pub(crate) const SINGLE_FILE: &str = "synod.html";

/// Builds the page, and replaces the content of a folder with it.
pub(crate) fn build(profile: Profile, folder: &Path) -> TaskResult {
    // The last crates of the page compile one after another, which leaves a core free for this.
    let _bindgen = Background::start(&mut cargo(&["build", "--package", "synod-bindgen"]))?;
    let bindings = generate_bindings(profile, &compile(profile)?)?;
    // Only trunk uses the `data-trunk` lines.
    let page = read(&root().join("index.html"))?;
    let page: Vec<&str> = page.lines().filter(|line| !line.contains("data-trunk")).collect();
    clear(folder)?;
    finish(&(page.join("\n") + "\n"), &bindings, folder)
}

/// Builds the release page for `synod` to embed, and returns the path of its single file.
pub(crate) fn build_single_file() -> TaskResult<PathBuf> {
    let folder = target_folder().join("page");
    build(Profile::Release, &folder)?;
    Ok(folder.join(SINGLE_FILE))
}

/// For trunk's `post_build` hook: assembles the page in trunk's staging folder.
pub(crate) fn finish_staged() -> TaskResult {
    let staged = env::var_os("TRUNK_STAGING_DIR").map(PathBuf::from);
    let staged =
        staged.ok_or_else(|| Failure("`finish` is for trunk's post_build hook only".to_owned()))?;
    let bindings =
        Bindings { glue: read(&staged.join(GLUE))?, wasm: read_bytes(&staged.join(WASM))? };
    let page = read(&staged.join("index.html"))?;
    clear(&staged)?;
    finish(&page, &bindings, &staged)
}

/// The cargo command that compiles the Wasm module.
pub(crate) fn compile_command(profile: Profile) -> Command {
    let mut build = cargo(&["build", "--profile", profile.name()]);
    build.args(["--package", "synod-web", "--target", TARGET]).env("SYNOD_BUILD", build_id());
    if profile == Profile::Release {
        build.env("CARGO_ENCODED_RUSTFLAGS", remap_path_flags());
    }
    build
}

/// Compiles the Wasm module, and returns its path.
fn compile(profile: Profile) -> TaskResult<PathBuf> {
    let estimate = match profile {
        Profile::Serve => "a few minutes the first time, less after a change",
        Profile::Release => "several minutes",
    };
    run_with_progress(&mut compile_command(profile), "Compiling the page", estimate)?;
    Ok(target_folder().join(TARGET).join(profile.name()).join("synod-web.wasm"))
}

/// The output of `synod-bindgen`.
struct Bindings {
    glue: String,
    wasm: Vec<u8>,
}

fn generate_bindings(profile: Profile, wasm: &Path) -> TaskResult<Bindings> {
    let folder = target_folder().join("bound");
    let mut bindgen = cargo(&["run", "--package", "synod-bindgen", "--"]);
    bindgen.args([wasm, &folder]).args((profile == Profile::Release).then_some("--no-names"));
    let estimate = "a minute the first time, then seconds";
    run_with_progress(&mut bindgen, "Generating the JavaScript bindings", estimate)?;
    Ok(Bindings { glue: read(&folder.join(GLUE))?, wasm: read_bytes(&folder.join(WASM))? })
}

/// Writes the page with its assets, and the single-file version.
fn finish(page: &str, bindings: &Bindings, folder: &Path) -> TaskResult {
    let site = assemble(page, bindings, |name, content| {
        let (stem, extension) =
            name.rsplit_once('.').expect("every file of the page has an extension");
        let mut hash = DefaultHasher::new();
        hash.write(content);
        let name = format!("{stem}-{:016x}.{extension}", hash.finish());
        write(&folder.join(&name), content)?;
        Ok(format!("./{name}"))
    })?;
    write(&folder.join("index.html"), site.as_bytes())?;
    // All assets are inlined, so there is nothing to preload.
    let lines = page.lines().filter(|line| {
        !line.contains("rel=\"preload\"") && !line.contains("rel=\"modulepreload\"")
    });
    let single_file = lines.collect::<Vec<_>>().join("\n").replace("'self'", "data:");
    let single_file = assemble(&single_file, bindings, |name, content| {
        let mime_type = match name.rsplit_once('.') {
            Some((_, "js")) => "text/javascript",
            Some((_, "css")) => "text/css",
            Some((_, "woff")) => "font/woff",
            Some((_, "txt")) => "text/plain",
            _ => "application/wasm",
        };
        Ok(format!("data:{mime_type};base64,{}", BASE64.encode(content)))
    })?;
    write(&folder.join(SINGLE_FILE), single_file.as_bytes())
}

/// Replaces each asset reference with the URL that `emit` returns for the asset's name and content.
/// Each asset is emitted once.
fn assemble(
    page: &str,
    bindings: &Bindings,
    mut emit: impl FnMut(&str, &[u8]) -> TaskResult<String>,
) -> TaskResult<String> {
    let glue = emit(GLUE, bindings.glue.as_bytes())?;
    let wasm = emit(WASM, &bindings.wasm)?;
    let font = emit(FONT, &font::woff())?;
    let bytes = format!("data-wasm-bytes=\"{}\"", bindings.wasm.len());
    let mut page = bundle_styles(page, &mut emit)?
        .replace(&format!("\"{GLUE}\""), &format!("\"{glue}\""))
        .replace(&format!("\"{WASM}\""), &format!("\"{wasm}\""))
        .replace(&format!("\"{FONT}\""), &format!("\"{font}\""))
        .replace("data-wasm-bytes=\"\"", &bytes);
    while let Some((_, rest)) = page.split_once("\"web/") {
        let path = rest.split('"').next().unwrap_or_default();
        let name = path.rsplit('/').next().unwrap_or_default();
        let url = emit(name, &read_bytes(&root().join("web").join(path))?)?;
        page = page.replace(&format!("\"web/{path}\""), &format!("\"{url}\""));
    }
    Ok(page)
}

/// The page with one style sheet in place of all of them, because each request delays the start.
fn bundle_styles(
    page: &str,
    emit: &mut impl FnMut(&str, &[u8]) -> TaskResult<String>,
) -> TaskResult<String> {
    const LINK: &str = "<link rel=\"stylesheet\" href=\"";
    let mut pieces = page.split(LINK);
    let before = pieces.next().unwrap_or_default();
    let (mut styles, mut after) = (Vec::new(), String::new());
    for piece in pieces {
        let (path, rest) = piece.split_once("\">").ok_or_else(|| {
            Failure("index.html has an unclosed link to a style sheet".to_owned())
        })?;
        styles.extend(read_bytes(&root().join(path))?);
        after.push_str(rest.trim_start());
    }
    Ok(format!("{before}{LINK}{}\">\n{after}", emit("style.css", &styles)?))
}

/// Compiler flags that keep paths of the build machine out of the page. Panic messages name their
/// source file, and those of dependencies and of the standard library are in a home directory.
fn remap_path_flags() -> String {
    let home = env::home_dir().map(|home| home.join(".cargo"));
    let home = env::var_os("CARGO_HOME").map(PathBuf::from).or(home).unwrap_or_default();
    let registries = fs::read_dir(home.join("registry/src")).into_iter().flatten().flatten();
    let sysroot = capture(&mut command("rustc", &["--print", "sysroot"])).unwrap_or_default();
    let rust = Path::new(&sysroot).join("lib/rustlib/src/rust");
    let folders = registries.map(|registry| registry.path()).chain([rust]);
    let flags = folders.map(|folder| format!("--remap-path-prefix={}=", folder.display()));
    flags.collect::<Vec<_>>().join("\x1f")
}

/// The commit that is built, with a suffix if the working tree has changes.
pub(crate) fn build_id() -> String {
    let commit = capture(&mut command("git", &["rev-parse", "--short=10", "HEAD"]));
    let Some(commit) = commit.filter(|commit| !commit.is_empty()) else {
        return "unversioned".to_owned();
    };
    match capture(&mut command("git", &["status", "--porcelain", "--untracked-files=no"])) {
        Some(changes) if changes.is_empty() => commit,
        _ => format!("{commit}+changes"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_asset_gets_one_url() {
        let page = read(&root().join("index.html")).unwrap();
        let bindings = Bindings { glue: "glue".to_owned(), wasm: vec![1, 2, 3] };
        let mut names = Vec::new();
        let page = assemble(&page, &bindings, |name, content| {
            assert!(!content.is_empty(), "{name}");
            if name == "style.css" {
                let css = String::from_utf8_lossy(content);
                assert!(css.starts_with("/* Tokens") && css.contains(".is-lecture"), "in order");
            }
            names.push(name.to_owned());
            Ok(format!("./at/{name}"))
        });
        let page = page.unwrap();
        let attributes = "data-wasm=\"./at/synod-web_bg.wasm\" data-wasm-bytes=\"3\"";
        assert!(page.contains(attributes), "{page}");
        assert!(page.contains("href=\"./at/style.css\"") && !page.contains("\"web/"), "{page}");
        let count = names.len();
        names.sort();
        names.dedup();
        assert_eq!(names.len(), count, "each asset is emitted once");
    }
}
