//! The second process, in which a command runs, ends with the first and leaves no file.

use std::io::{self, Write};
use std::path::Path;
use std::process::{Command, Stdio};
use std::sync::mpsc;
use std::time::Duration;
use std::{fs, thread};

use crate::common::{Folder, Output};

/// Only a failing test waits this long.
const TIMEOUT: Duration = Duration::from_secs(20);

fn with_temporary_folder(mut command: Command, path: &Path) -> Command {
    // Windows reads the second variable, and other systems the first.
    command.env("TMPDIR", path).env("TMP", path);
    command
}

#[test]
fn child_ends_with_killed_supervisor() {
    let folder = Folder::new("orphan", &[]);
    fs::create_dir_all(&folder.0).unwrap();
    let mut command = with_temporary_folder(folder.command("run -"), &folder.0);
    let mut supervisor = command.stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let mut stdin = supervisor.stdin.take().unwrap();
    let mut stderr = supervisor.stderr.take().unwrap();

    // This is more than a pipe holds, so the child has started. It then waits for the rest.
    stdin.write_all(&vec![b'\n'; run_format::file::FILE_MAX]).unwrap();
    supervisor.kill().unwrap();
    supervisor.wait().unwrap();

    // The child shares standard error, which therefore ends when the child does.
    let (sender, receiver) = mpsc::channel();
    thread::spawn(move || sender.send(io::copy(&mut stderr, &mut io::sink()).unwrap()));
    assert_eq!(receiver.recv_timeout(TIMEOUT), Ok(0));
    assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 0);
}

#[test]
fn warns_without_temporary_folder() {
    let folder =
        Folder::new("no-temporary-folder", &[("run.toml", "system = 'raft'\nuntil = '1s'")]);
    let command = folder.command("run run.toml --json");
    let mut command = with_temporary_folder(command, &folder.0.join("missing"));
    let output = Output::from(command.output().unwrap()).assert_status(0);
    assert_eq!(output.json()["complete"], true);
    output.assert_stderr("warning: If this command is killed, its second process will run on.");
}
