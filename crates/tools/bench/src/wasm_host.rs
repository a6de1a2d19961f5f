//! The same engine in WebAssembly, in a Node process that answers commands line by line.
//!
//! It is built as the page is, for browsers; Node loads the same module.

use std::fs;
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, ChildStdin, ChildStdout, Command, Stdio};

/// Node with the engine loaded.
pub(crate) struct Module {
    node: Child,
    to: ChildStdin,
    from: BufReader<ChildStdout>,
}

/// An answer of Node, split into words.
pub(crate) type Words = Vec<String>;

impl Module {
    /// Builds the module and starts Node with it.
    pub(crate) fn start() -> Result<Self, String> {
        let built = build()?.join("synod_bench.js");
        let script = crate_folder().join("node/rows.mjs");
        let mut node = Command::new("node");
        node.arg(script).arg(built).stdin(Stdio::piped()).stdout(Stdio::piped());
        let mut node = node.spawn().map_err(|error| format!("Cannot start Node: {error}"))?;
        let to = node.stdin.take().expect("its input is piped");
        let from = BufReader::new(node.stdout.take().expect("its output is piped"));
        Ok(Self { node, to, from })
    }

    /// Sends a command and waits for its answer.
    pub(crate) fn ask(&mut self, command: &str) -> Result<Words, String> {
        let lost = |error: std::io::Error| format!("Lost the connection to Node: {error}");
        writeln!(self.to, "{command}").map_err(lost)?;
        let mut line = String::new();
        self.from.read_line(&mut line).map_err(lost)?;
        if line.is_empty() {
            return Err(format!("Node stopped at `{command}`"));
        }
        Ok(line.split_whitespace().map(str::to_owned).collect())
    }

    /// Sends a command whose answer begins with its duration in microseconds. Returns the seconds.
    pub(crate) fn seconds(&mut self, command: &str) -> Result<f64, String> {
        Ok(number(&self.ask(command)?, 0)? / 1e6)
    }
}

impl Drop for Module {
    fn drop(&mut self) {
        // It may have stopped by itself; then there is nothing to end.
        let _gone = self.node.kill().and_then(|()| self.node.wait());
    }
}

/// The number at a place of an answer.
pub(crate) fn number(words: &[String], place: usize) -> Result<f64, String> {
    let word = words.get(place).and_then(|word| word.parse().ok());
    word.ok_or_else(|| format!("Expected a number from Node, found: {}", words.join(" ")))
}

/// Writes a site for tests in other hosts: the module, and the digests of all runs as the native
/// build plays them.
pub(crate) fn write_site() -> Result<(), String> {
    build()?;
    write_digests().map(drop)
}

/// Writes the digests of all runs in this build beside the module. Returns them as `name=digest`.
pub(crate) fn write_digests() -> Result<Vec<String>, String> {
    let digests = synod_bench::digests().into_iter();
    let lines: Vec<String> = digests.map(|(name, digest)| format!("{name}={digest}")).collect();
    write(&folder().join("site/digests.txt"), &lines.join("\n"))?;
    Ok(lines)
}

/// Builds the library as the page is built. Returns the folder.
fn build() -> Result<PathBuf, String> {
    let (target, site) = (folder().join("target"), folder().join("site"));
    run(Command::new("cargo")
        .args(["rustc", "--quiet", "--release", "--package", "synod-bench", "--lib"])
        .args(["--target", "wasm32-unknown-unknown", "--crate-type", "cdylib", "--target-dir"])
        .arg(&target)
        .current_dir(crate_folder()))?;
    let wasm = target.join("wasm32-unknown-unknown/release/synod_bench.wasm");
    run(Command::new("cargo")
        .args(["run", "--quiet", "--package", "synod-bindgen", "--"])
        .args([&wasm, &site])
        .current_dir(crate_folder()))?;
    // Node must be told that the glue is a module; a browser needs some page to load it from.
    write(&site.join("package.json"), r#"{"type":"module"}"#)?;
    write(&site.join("index.html"), "<!doctype html><title>The bench</title>")?;
    Ok(site)
}

fn write(path: &Path, text: &str) -> Result<(), String> {
    fs::write(path, text).map_err(|error| format!("Cannot write {}: {error}", path.display()))
}

fn run(command: &mut Command) -> Result<(), String> {
    let name = command.get_program().to_string_lossy().into_owned();
    match command.stdin(Stdio::null()).status() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => Err(format!("{name} failed ({status})")),
        Err(error) => Err(format!("Cannot start {name}: {error}")),
    }
}

fn folder() -> PathBuf {
    crate_folder().join("../../../target/bench")
}

fn crate_folder() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR"))
}
