//! Helpers that run programs and access files, with readable error messages.

use std::ffi::OsString;
use std::fmt::{self, Display};
use std::io::{BufRead, BufReader, Write};
use std::path::{Path, PathBuf};
use std::process::{Child, Command, Stdio};
use std::{env, fs};

use crate::tools::node_arch;

/// The error message of a failed task.
#[derive(Debug)]
pub(crate) struct Failure(pub(crate) String);

pub(crate) type TaskResult<T = ()> = Result<T, Failure>;

impl Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

pub(crate) fn failure<T>(message: impl Into<String>) -> TaskResult<T> {
    Err(Failure(message.into()))
}

/// The root of the workspace, independent of the current directory.
pub(crate) fn root() -> &'static Path {
    let crate_folder = Path::new(env!("CARGO_MANIFEST_DIR"));
    crate_folder.ancestors().nth(3).expect("the crate is three folders below the root")
}

/// The folder for build output.
pub(crate) fn target_folder() -> PathBuf {
    let configured = env::var_os("CARGO_TARGET_DIR").and_then(|it| std::path::absolute(it).ok());
    configured.unwrap_or_else(|| root().join("target"))
}

/// A cargo command whose output is in [`target_folder`], regardless of cargo's configuration.
pub(crate) fn cargo(arguments: &[&str]) -> Command {
    let mut cargo = command("cargo", arguments);
    cargo.env("CARGO_TARGET_DIR", target_folder());
    cargo
}

/// The folder for project-local tools, which git ignores.
pub(crate) fn tools_folder() -> PathBuf {
    root().join(".tools")
}

/// A command that runs in the root of the project and finds the project's own tools first.
pub(crate) fn command(program: &str, arguments: &[&str]) -> Command {
    // On Windows, npm and its tools are batch files, which are found only by their full name.
    let is_batch_file = cfg!(windows) && ["npm", "eslint", "tsc"].contains(&program);
    let extension = if is_batch_file { ".cmd" } else { "" };
    let mut command = Command::new(format!("{program}{extension}"));
    command.args(arguments).current_dir(root()).env("PATH", search_path());
    // A failing build prints its own error, so a backtrace of the tool would only add noise.
    command.env("RUST_LIB_BACKTRACE", "0");
    command
}

fn search_path() -> OsString {
    let tools = tools_folder();
    let mut folders = vec![
        tools.join("bin"),
        tools.join(format!("node/node_modules/node-linux-{}/bin", node_arch())),
        root().join("e2e/node_modules/.bin"),
    ];
    if let Some(path) = env::var_os("PATH") {
        folders.extend(env::split_paths(&path));
    }
    env::join_paths(folders).expect("folders of PATH hold no separator")
}

/// Runs a command to its end, with its output on the terminal.
pub(crate) fn run(command: &mut Command) -> TaskResult {
    let child = spawn(command)?;
    wait(child, command)
}

fn spawn(command: &mut Command) -> TaskResult<Child> {
    let child = command.stdin(Stdio::null()).spawn();
    child.or_else(|error| {
        failure(format!("`{}` could not be started: {error}", format_command(command)))
    })
}

fn wait(mut child: Child, command: &Command) -> TaskResult {
    let command_line = format_command(command);
    match child.wait() {
        Ok(status) if status.success() => Ok(()),
        Ok(status) => failure(format!("`{command_line}` failed ({status})")),
        Err(error) => failure(format!("Cannot wait for `{command_line}`: {error}")),
    }
}

/// Runs a command with its output on the terminal, and also passes each line to `on_line`.
pub(crate) fn run_with_lines(command: &mut Command, mut on_line: impl FnMut(&str)) -> TaskResult {
    let command_line = format_command(command);
    let mut child = spawn(command.stdout(Stdio::piped()))?;
    let output = child.stdout.take().expect("stdout is piped");
    let mut terminal = std::io::stdout();
    for line in BufReader::new(output).lines() {
        let line = line.map_err(|error| {
            Failure(format!("`{command_line}` printed unreadable output: {error}"))
        })?;
        on_line(&line);
        writeln!(terminal, "{line}").map_err(|error| Failure(error.to_string()))?;
    }
    wait(child, command)
}

/// A command that runs until it exits or is dropped.
pub(crate) struct Background {
    child: Child,
    command_line: String,
}

impl Background {
    /// Starts it without any output.
    pub(crate) fn start(command: &mut Command) -> TaskResult<Self> {
        let child = spawn(command.stdout(Stdio::null()).stderr(Stdio::null()))?;
        Ok(Self { child, command_line: format_command(command) })
    }

    /// Starts it so that it yields the processors to other commands. It prints only errors.
    pub(crate) fn at_low_priority(command: Command) -> TaskResult<Self> {
        let command_line = format_command(&command);
        let mut command = with_low_priority(command);
        let child = spawn(command.env("CARGO_TERM_QUIET", "true").stdout(Stdio::null()))?;
        Ok(Self { child, command_line })
    }

    /// Whether it has ended. An error if it has failed.
    pub(crate) fn has_ended(&mut self) -> TaskResult<bool> {
        let command_line = &self.command_line;
        match self.child.try_wait() {
            Ok(None) => Ok(false),
            Ok(Some(status)) if status.success() => Ok(true),
            Ok(Some(status)) => failure(format!("`{command_line}` failed ({status})")),
            Err(error) => failure(format!("Cannot wait for `{command_line}`: {error}")),
        }
    }

    /// Waits for its end, and returns whether it has succeeded.
    pub(crate) fn finish(mut self) -> bool {
        self.child.wait().is_ok_and(|status| status.success())
    }
}

impl Drop for Background {
    fn drop(&mut self) {
        // It may have exited already.
        let _exited = self.child.kill().and_then(|()| self.child.wait());
    }
}

#[cfg(windows)]
fn with_low_priority(mut command: Command) -> Command {
    use std::os::windows::process::CommandExt;
    const IDLE_PRIORITY_CLASS: u32 = 0x40;
    command.creation_flags(IDLE_PRIORITY_CLASS);
    command
}

#[cfg(not(windows))]
#[expect(clippy::needless_pass_by_value, reason = "on Windows, it is the command that returns")]
fn with_low_priority(command: Command) -> Command {
    let mut nice = Command::new("nice");
    nice.args(["-n", "19"]).arg(command.get_program()).args(command.get_args());
    nice.envs(command.get_envs().filter_map(|(name, value)| Some((name, value?))));
    if let Some(folder) = command.get_current_dir() {
        nice.current_dir(folder);
    }
    nice
}

/// The standard output of a command; `None` if it cannot be started or fails.
pub(crate) fn capture(command: &mut Command) -> Option<String> {
    let output = command.stdin(Stdio::null()).stderr(Stdio::null()).output().ok()?;
    output.status.success().then(|| String::from_utf8_lossy(&output.stdout).trim().to_owned())
}

pub(crate) fn read(path: &Path) -> TaskResult<String> {
    fs::read_to_string(path).map_err(|error| file_error(path, &error))
}

pub(crate) fn read_bytes(path: &Path) -> TaskResult<Vec<u8>> {
    fs::read(path).map_err(|error| file_error(path, &error))
}

/// Creates or replaces a file.
pub(crate) fn write(path: &Path, content: &[u8]) -> TaskResult {
    fs::write(path, content).map_err(|error| file_error(path, &error))
}

/// Empties a folder, or creates it.
pub(crate) fn clear(folder: &Path) -> TaskResult {
    if folder.exists() {
        fs::remove_dir_all(folder).map_err(|error| file_error(folder, &error))?;
    }
    fs::create_dir_all(folder).map_err(|error| file_error(folder, &error))
}

/// Every file below a folder, in order of its path.
pub(crate) fn files_below(folder: &Path) -> TaskResult<Vec<PathBuf>> {
    let mut found = Vec::new();
    let mut pending = vec![folder.to_owned()];
    while let Some(folder) = pending.pop() {
        for entry in fs::read_dir(&folder).map_err(|error| file_error(&folder, &error))? {
            let path = entry.map_err(|error| file_error(&folder, &error))?.path();
            if path.is_dir() {
                pending.push(path);
            } else {
                found.push(path);
            }
        }
    }
    found.sort();
    Ok(found)
}

/// The failure for an I/O error on this path.
pub(crate) fn file_error(path: &Path, error: &std::io::Error) -> Failure {
    Failure(format!("Cannot access {}: {error}", path.display()))
}

fn format_command(command: &Command) -> String {
    let parts = std::iter::once(command.get_program()).chain(command.get_args());
    parts.map(|word| word.to_string_lossy()).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;

    fn end_of(script: &str) -> TaskResult<bool> {
        let mut shell = command("sh", &["-c", script]);
        shell.env("GIVEN", "yes");
        let mut process = Background::at_low_priority(shell)?;
        process.child.wait().unwrap();
        process.has_ended()
    }

    #[test]
    fn low_priority_keeps_the_command_and_its_status() {
        assert!(end_of("test $(nice) = 19 && test $GIVEN = yes && test -f Trunk.toml").unwrap());
        assert!(end_of("exit 3").unwrap_err().0.starts_with("`sh -c exit 3` failed"));
    }
}
