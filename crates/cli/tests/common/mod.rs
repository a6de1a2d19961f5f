//! Helpers that run the `synod` binary and check its output.

use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};

use playback::Simulation;
use run_format::SavedRun;
use serde_json::Value;

/// The exit status and output of one invocation.
pub(crate) struct Output {
    pub(crate) status: i32,
    pub(crate) stdout: String,
    pub(crate) stderr: String,
}

impl Output {
    #[track_caller]
    pub(crate) fn assert_status(self, status: i32) -> Self {
        assert_eq!(self.status, status, "{}{}", self.stdout, self.stderr);
        self
    }

    #[track_caller]
    pub(crate) fn assert_prints(&self, text: &str) -> &Self {
        assert!(self.stdout.contains(text), "“{text}” is missing in:\n{}", self.stdout);
        self
    }

    #[track_caller]
    pub(crate) fn assert_starts_with(&self, text: &str) -> &Self {
        assert!(self.stdout.starts_with(text), "expected “{text}” first:\n{}", self.stdout);
        self
    }

    #[track_caller]
    pub(crate) fn assert_stderr(&self, text: &str) -> &Self {
        assert!(self.stderr.contains(text), "“{text}” is missing in:\n{}", self.stderr);
        self
    }

    /// Asserts that standard error has only lines of progress, which end in this text. A slow
    /// machine prints some, and a fast one none.
    #[track_caller]
    pub(crate) fn assert_only_progress(&self, ending: &str) {
        assert!(self.stderr.lines().all(|line| line.ends_with(ending)), "{}", self.stderr);
    }

    /// Asserts exit status 2, this message on standard error, and nothing on standard output.
    #[track_caller]
    pub(crate) fn assert_error(&self, message: &str) {
        assert_eq!((self.status, self.stdout.as_str()), (2, ""), "expected the error “{message}”");
        self.assert_stderr(message);
    }

    #[track_caller]
    pub(crate) fn json(&self) -> Value {
        serde_json::from_str(&self.stdout).expect(&self.stderr)
    }

    pub(crate) fn json_lines(&self) -> Vec<Value> {
        self.stdout.lines().map(|line| serde_json::from_str(line).unwrap()).collect()
    }
}

impl From<std::process::Output> for Output {
    fn from(output: std::process::Output) -> Self {
        Self {
            status: output.status.code().unwrap(),
            stdout: String::from_utf8(output.stdout).unwrap(),
            stderr: String::from_utf8(output.stderr).unwrap(),
        }
    }
}

/// A folder with the files of one test.
pub(crate) struct Folder(pub(crate) PathBuf);

impl Folder {
    pub(crate) fn new(name: &str, files: &[(&str, &str)]) -> Self {
        // Tests run at the same time, and two may choose one name. Each has a thread named after it.
        let test = std::thread::current().name().unwrap_or("unnamed").replace("::", "-");
        let folder = Self(Path::new(env!("CARGO_TARGET_TMPDIR")).join(test).join(name));
        if folder.0.exists() {
            fs::remove_dir_all(&folder.0).unwrap();
        }
        files.iter().for_each(|(name, text)| folder.write(name, text));
        folder
    }

    pub(crate) fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().unwrap()).unwrap();
        fs::write(path, content).unwrap();
    }

    pub(crate) fn command(&self, line: &str) -> Command {
        let mut command = Command::new(env!("CARGO_BIN_EXE_synod"));
        command.args(line.split(' ')).current_dir(&self.0);
        command
    }

    /// Runs `synod` in the folder.
    pub(crate) fn synod(&self, line: &str) -> Output {
        self.command(line).output().unwrap().into()
    }

    /// Runs `synod` in the folder, with 3 GB of address space.
    #[cfg(target_os = "linux")]
    pub(crate) fn synod_with_ulimit(&self, line: &str) -> Output {
        let script = format!("ulimit -c 0 && ulimit -v 3000000 && exec \"$0\" {line}");
        let mut shell = Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_synod")]).current_dir(&self.0);
        shell.output().unwrap().into()
    }
}

/// Opens a run in this process.
pub(crate) fn open(run: &SavedRun) -> Simulation {
    catalog::open(run).unwrap()
}

/// Resolves a path from the root of the repository.
pub(crate) fn repo_path(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

/// Reads a file of the repository. The hint says how to create it.
pub(crate) fn read_file(path: &str, hint: &str) -> String {
    fs::read_to_string(repo_path(path)).unwrap_or_else(|error| panic!("{path}: {error}; {hint}"))
}

/// Runs `synod` with this text on standard input.
pub(crate) fn synod(arguments: &[&str], input: &str) -> Output {
    let mut program = Command::new(env!("CARGO_BIN_EXE_synod"));
    program.args(arguments).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(Stdio::piped());
    let mut child = program.spawn().unwrap();
    let mut stdin = child.stdin.take().unwrap();
    let input = input.to_owned();
    let writer = std::thread::spawn(move || {
        // A command that does not read its input may have closed the pipe.
        let _ = stdin.write_all(input.as_bytes());
    });
    let output = child.wait_with_output().unwrap();
    writer.join().unwrap();
    output.into()
}
