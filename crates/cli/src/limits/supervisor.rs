//! Runs a command that may execute a user's code in a second process.
//!
//! A process aborts if an allocation fails or its stack overflows, and the system may kill it for
//! its size. Only another process can still give a message, exit status 2 and valid JSON then.
//!
//! Either process can be killed, and the other notices that in the same way on every system. The
//! child watches a [`Lifeline`], and the supervisor expects a status from [`exit_status`].

use std::fs::{self, File};
use std::io::{self, Write};
use std::path::{Path, PathBuf};
use std::process::{self, Command, ExitStatus, Stdio};
use std::sync::{Once, OnceLock};
use std::{env, panic};

use tempfile::NamedTempFile;

use crate::base::Failure;
use crate::limits::stop::Stop;
use crate::output::{json_promise, print_warning};

/// The environment variable that marks a supervised process. It holds the path of its [`Lifeline`].
const SUPERVISOR: &str = "SYNOD_SUPERVISOR";
/// The exit status of a process that stops at a limit.
const STOPPED: u8 = 2;
/// The exit status of a Rust program that has panicked.
const PANICKED: u8 = 101;
/// What a child adds to the status of a command that it has finished. On Windows, whoever kills a
/// process chooses its status, and usually 1, which would otherwise mean a violation.
const FINISHED: u8 = 80;

/// In a supervised process, the file of its [`Lifeline`].
static WATCHED: OnceLock<File> = OnceLock::new();

/// A temporary file that a supervisor keeps locked while its child runs. The system releases the
/// lock however the supervisor ends.
///
/// A pipe would have to replace one of the three standard streams, and a command needs them all.
pub(crate) struct Lifeline {
    /// `None` without a writable temporary folder, as in a grader's read-only container.
    file: Option<NamedTempFile>,
}

impl Lifeline {
    pub(crate) fn new() -> Self {
        static WARNING: Once = Once::new();
        let file = Self::lock().inspect_err(|error| {
            let message = format!("If this command is killed, its second process will run on. It has no temporary file: {error}");
            WARNING.call_once(|| print_warning("", &message));
        });
        Self { file: file.ok() }
    }

    fn lock() -> io::Result<NamedTempFile> {
        let file = NamedTempFile::with_prefix("synod-")?;
        file.as_file().lock()?;
        Ok(file)
    }

    /// Opens the file in the child.
    fn watch(path: &Path) {
        let Ok(file) = File::open(path) else { return };
        // The lock outlives the name, and so nothing is left if both processes are killed.
        drop(fs::remove_file(path));
        WATCHED.get_or_init(|| file);
    }
}

/// This program, as a process that the caller supervises. It ends when `lifeline` is dropped.
pub(crate) fn child(lifeline: &Lifeline) -> io::Result<Command> {
    let mut command = Command::new(env::current_exe()?);
    command.env(SUPERVISOR, lifeline.file.as_ref().map_or(Path::new(""), NamedTempFile::path));
    Ok(command)
}

/// The path of this process's [`Lifeline`], if it is supervised.
fn lifeline_path() -> Option<PathBuf> {
    env::var_os(SUPERVISOR).map(PathBuf::from)
}

/// Runs the current command in a child, and returns its result. With `None`, this process has to
/// run the command, because it is that child or cannot start one.
pub(crate) fn delegate() -> Option<Result<u8, Failure>> {
    if let Some(path) = lifeline_path() {
        Lifeline::watch(&path);
        exit_on_panic();
        return None;
    }
    // JSON is held back, so that a child which dies cannot leave a part of it.
    let stdout = if json_promise::owes_json() { Stdio::piped() } else { Stdio::inherit() };
    let lifeline = Lifeline::new();
    let child = child(&lifeline).ok()?.args(env::args_os().skip(1)).stdout(stdout).spawn().ok()?;
    Some(relay(child, lifeline))
}

fn relay(child: process::Child, lifeline: Lifeline) -> Result<u8, Failure> {
    let output = child.wait_with_output()?;
    // `Stop::exit` runs no destructors.
    drop(lifeline);
    let Some(status) = own_status(output.status) else { Stop::System.exit() };
    io::stdout().write_all(&output.stdout)?;
    Ok(status)
}

/// Keeps a panic from aborting, which the supervisor would take for a lack of memory.
fn exit_on_panic() {
    if cfg!(panic = "abort") {
        let report = panic::take_hook();
        panic::set_hook(Box::new(move |info| {
            report(info);
            process::exit(PANICKED.into());
        }));
    }
}

/// The status with which this process exits after a command that has ended with `status`.
pub(crate) fn exit_status(status: u8) -> u8 {
    if lifeline_path().is_some() { FINISHED + status } else { status }
}

/// The status of a child's command, unless the child has aborted or was killed.
pub(crate) fn own_status(status: ExitStatus) -> Option<u8> {
    command_status(status.code()?)
}

fn command_status(exit_code: i32) -> Option<u8> {
    match u8::try_from(exit_code).ok()? {
        code @ (STOPPED | PANICKED) => Some(code),
        code @ FINISHED..PANICKED => Some(code - FINISHED),
        _ => None,
    }
}

/// Ends a supervised process whose supervisor has been killed.
pub(crate) fn exit_if_orphaned() {
    if let Some(file) = WATCHED.get()
        && file.try_lock_shared().is_ok()
    {
        process::exit(STOPPED.into());
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn killed_child_has_no_status() {
        // On Windows: a killer's usual choices, a signal's number, and a stack overflow.
        for code in [0, 1, -1, 15, 137, 0xC000_00FD_u32.cast_signed()] {
            assert_eq!(command_status(code), None, "{code}");
        }
    }

    #[test]
    fn child_that_ends_by_itself_has_a_status() {
        for status in 0..=2 {
            assert_eq!(command_status((FINISHED + status).into()), Some(status));
        }
        for status in [STOPPED, PANICKED] {
            assert_eq!(command_status(status.into()), Some(status));
        }
    }
}
