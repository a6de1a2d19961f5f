//! `synod serve` serves a built page, optionally with a run, and rejects other files.

use std::io::{BufRead, BufReader, Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::process::{Child, Command, Stdio};

use crate::common::synod;

/// Starts a server, and returns it with the line that announces its URL.
fn start(page: &Path, run: &Path) -> (Child, String) {
    let mut command = Command::new(env!("CARGO_BIN_EXE_synod"));
    let mut server = command.arg("serve").args([page, run]).stdout(Stdio::piped()).spawn().unwrap();
    let mut line = String::new();
    BufReader::new(server.stdout.take().unwrap()).read_line(&mut line).unwrap();
    (server, line)
}

/// Serves a page of this name beside a script, with a run, and returns the response for a path.
fn response(name: &str, path: &str) -> String {
    let folder = std::env::temp_dir().join(format!("synod-serve-{name}-{}", std::process::id()));
    std::fs::create_dir_all(&folder).unwrap();
    let page = folder.join(name);
    std::fs::write(&page, "<!DOCTYPE html><title>Synod</title>").unwrap();
    std::fs::write(folder.join("boot.js"), "start();").unwrap();
    let run = folder.join("run.toml");
    std::fs::write(&run, "system = \"raft\"\n").unwrap();
    let (mut server, line) = start(&page, &run);
    let address = line.split_once("http://").unwrap().1.split(' ').next().unwrap();
    let (host, link) = address.split_once('/').unwrap();
    assert!(link.starts_with("#s=1."), "{line}");
    let mut stream = TcpStream::connect(host).unwrap();
    stream
        .write_all(
            format!("GET {path} HTTP/1.1\r\nHost: {host}\r\nConnection: close\r\n\r\n").as_bytes(),
        )
        .unwrap();
    let mut reply = String::new();
    stream.read_to_string(&mut reply).unwrap();
    server.kill().unwrap();
    server.wait().unwrap();
    std::fs::remove_dir_all(&folder).unwrap();
    reply
}

#[test]
fn serves_files_beside_index() {
    assert!(response("index.html", "/boot.js").ends_with("start();"));
}

#[test]
fn serves_page_with_run() {
    let reply = response("synod.html", "/");
    assert!(reply.starts_with("HTTP/1.1 200 OK"), "{reply}");
    assert!(reply.ends_with("<title>Synod</title>"), "{reply}");
}

#[test]
fn prints_deck_link() {
    let deck = Path::new("../systems/catalog/decks/consensus.toml");
    let (mut server, line) = start(Path::new("../../index.html"), deck);
    server.kill().unwrap();
    server.wait().unwrap();
    let link = synod(&["link", deck.to_str().unwrap()], "").stdout;
    assert!(link.starts_with('#') && line.contains(&format!("/{} ", link.trim())), "{line}");
}

#[test]
fn rejects_non_page_file() {
    synod(&["serve", "Cargo.toml", "duel"], "").assert_error("“Cargo.toml” is not a built page");
}

#[test]
fn accepts_run_without_page() {
    synod(&["serve", "leader-crsah"], "").assert_error("Did you mean “leader-crash”?");
    synod(&["serve", "src"], "").assert_error("“src” is not a built page");
}
