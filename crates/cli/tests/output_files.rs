//! An output replaces a file only once it is complete, and may be a link, a pipe or a device.

use std::fs::{self, File, Permissions};
use std::io::{self, BufRead, BufReader};
use std::os::unix::fs::{MetadataExt, PermissionsExt, chown, symlink};
use std::os::unix::process::CommandExt;
use std::process::{Command, Stdio};

use crate::common::{Folder, Output};

const OLD: &str = "the earlier result";

fn folder(test: &str) -> Folder {
    let files = [
        ("run.toml", "system = 'raft'\nuntil = '400ms'\n"),
        ("class/ada.js", "function ("),
        ("old.csv", OLD),
        ("old.svg", OLD),
    ];
    Folder::new(&format!("output-{test}"), &files)
}

fn read(folder: &Folder, name: &str) -> String {
    fs::read_to_string(folder.0.join(name)).unwrap()
}

#[track_caller]
fn assert_unchanged(folder: &Folder, command: &str) {
    assert_eq!([read(folder, "old.csv"), read(folder, "old.svg")], [OLD; 2], "{command}");
    assert_eq!(fs::read_dir(&folder.0).unwrap().count(), 4, "{command} has left a file");
}

#[test]
fn interrupted_grade_keeps_the_table() {
    let folder = folder("interrupted");
    folder.write("class/ada.js", "/(a+)+$/.test('a'.repeat(60) + 'b');");
    // The note on this file comes after the output is opened.
    folder.write("class/index.html", "");
    let command = "grade broadcast class --out old.csv";
    let mut child = folder.command(command).stderr(Stdio::piped()).spawn().unwrap();
    let note = BufReader::new(child.stderr.take().unwrap()).lines().nth(1);
    child.kill().unwrap();
    child.wait().unwrap();
    assert!(note.unwrap().unwrap().starts_with("Not graded"));
    assert_eq!(read(&folder, "old.csv"), OLD);
    // Only there is the draft without a name.
    if cfg!(target_os = "linux") {
        assert_unchanged(&folder, command);
    }
}

#[test]
#[ignore = "slow: starts the command many times"]
fn failed_write_keeps_the_file() {
    let folder = folder("full");
    for command in [
        "run run.toml --trace old.csv",
        "run run.toml --metrics old.csv",
        "history run.toml --out old.csv",
        "draw run.toml -o old.svg",
        "experiment servers --seeds 1 --csv old.csv",
        "fuzz paxos --bugs --seeds 0..1 --write old.csv",
        "fuzz --node class/ada.js --workload echo --save old.csv",
        "grade broadcast class --out old.csv",
    ] {
        // As on a full disk, no file can grow.
        let script = format!("trap '' XFSZ; ulimit -f 0; exec \"$0\" {command}");
        let mut shell = Command::new("sh");
        shell.args(["-c", &script, env!("CARGO_BIN_EXE_synod")]).current_dir(&folder.0);
        Output::from(shell.output().unwrap()).assert_stderr("Cannot write");
        assert_unchanged(&folder, command);
    }
}

#[test]
fn wrong_second_output_keeps_the_first() {
    let folder = folder("second");
    for wrong in ["missing/out", "missing/", "class"] {
        let command = format!("run run.toml --trace old.csv --history {wrong}");
        folder.synod(&command).assert_error("Cannot write");
        assert_unchanged(&folder, &command);
    }
}

#[test]
fn links_and_permissions_stay() {
    let folder = folder("links");
    let path = |name: &str| folder.0.join(name);
    fs::set_permissions(path("old.csv"), Permissions::from_mode(0o640)).unwrap();
    symlink("../old.csv", path("class/soft")).unwrap();
    symlink("new", path("dangling")).unwrap();
    fs::hard_link(path("old.svg"), path("hard")).unwrap();
    let trace = folder.synod("run run.toml --trace -").stdout;
    for (link, target) in [("class/soft", "old.csv"), ("dangling", "new"), ("hard", "hard")] {
        folder.synod(&format!("run run.toml --trace {link}")).assert_status(0);
        assert_eq!(read(&folder, target), trace, "{link}");
    }
    assert_eq!(read(&folder, "old.svg"), OLD, "another name keeps the earlier content");
    assert_eq!(fs::metadata(path("old.csv")).unwrap().permissions().mode() & 0o777, 0o640);
}

#[test]
fn file_of_a_colleague_keeps_its_group() {
    let (user, colleague, shared_group, other_group) = (4242, 4243, 4300, 4301);
    // The user may have no access to the checkout.
    let folder = tempfile::tempdir().unwrap();
    let (program, file) = (folder.path().join("synod"), folder.path().join("shared.svg"));
    fs::write(&file, OLD).unwrap();
    if chown(&file, Some(colleague), Some(shared_group)).is_err() {
        eprintln!("Skipped: only root can act as two users.");
        return;
    }
    fs::set_permissions(&file, Permissions::from_mode(0o660)).unwrap();
    // New files get the group of this folder.
    chown(folder.path(), None, Some(other_group)).unwrap();
    fs::set_permissions(folder.path(), Permissions::from_mode(0o2777)).unwrap();
    // A copy by this process could still be open in a child of another test, and would not start.
    let copy = Command::new("cp").arg(env!("CARGO_BIN_EXE_synod")).arg(&program).status();
    assert!(copy.unwrap().success());

    let mut command = Command::new(program);
    command.args(["draw", "duel", "--at", "1ms", "-o", "shared.svg"]).current_dir(folder.path());
    Output::from(command.uid(user).gid(shared_group).output().unwrap()).assert_status(0);
    let replaced = file.metadata().unwrap();
    assert_eq!(
        (replaced.uid(), replaced.gid(), replaced.mode() & 0o777),
        (user, shared_group, 0o660)
    );
}

#[test]
fn pipes_and_open_files_are_written_directly() {
    let folder = folder("pipes");
    let command = "grade broadcast class --out /dev/stdout";
    folder.synod(command).assert_status(0).assert_prints("ada,0,1,failed");

    let held = File::open(folder.0.join("old.csv")).unwrap();
    let redirected = File::create(folder.0.join("old.csv")).unwrap();
    folder.command(command).stdout(redirected).output().unwrap();
    assert!(io::read_to_string(held).unwrap().contains("ada,0,1,failed"));
}
