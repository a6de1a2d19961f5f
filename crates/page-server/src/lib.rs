//! Serves the built page to this machine: a folder, or the one file `synod.html`.
//!
//! Left out: anything a visitor from another machine would need. It answers on the loopback address only.

use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;
use std::time::Duration;

const PORT: u16 = 8080;
/// How many further ports are tried where nobody asked for one.
const PORTS_TRIED: u16 = 20;
/// A request line and its headers are never longer.
const REQUEST_BYTES_MAX: u64 = 16 * 1024;

/// A server that has its port and answers nobody yet.
#[derive(Debug)]
pub struct PageServer {
    listener: TcpListener,
}

impl PageServer {
    /// Takes this port, or the first free one from 8080 on. The error is a sentence.
    pub fn listen(port: Option<u16>) -> Result<Self, String> {
        let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
        let listener =
            match port {
                Some(port) => {
                    bind(port).map_err(|error| format!("Cannot listen on port {port}: {error}"))?
                }
                None => (PORT..PORT + PORTS_TRIED).find_map(|port| bind(port).ok()).ok_or_else(
                    || format!("No free port found from {PORT} upwards. Choose one with --port N"),
                )?,
            };
        Ok(Self { listener })
    }

    /// Where it answers.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Answers every request from this folder, or with this one file, for as long as the program runs.
    pub fn serve(&self, site: &Path) {
        for stream in self.listener.incoming().flatten() {
            let site = site.to_owned();
            // A visitor that went away before its answer is no concern of the server.
            thread::spawn(move || drop(answer(stream, &site)));
        }
    }
}

fn answer(mut stream: TcpStream, site: &Path) -> io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(10)))?;
    let mut reader = BufReader::new(stream.try_clone()?.take(REQUEST_BYTES_MAX));
    let mut request = String::new();
    reader.read_line(&mut request)?;
    let mut header = String::new();
    while 2 < reader.read_line(&mut header)? {
        header.clear();
    }
    let mut words = request.split(' ');
    let (method, target) = (words.next().unwrap_or_default(), words.next().unwrap_or_default());
    let found = match method {
        "GET" | "HEAD" => file_for(target, site)
            .and_then(|file| Some((content_type(&file), std::fs::read(&file).ok()?))),
        _ => None,
    };
    let (status, kind, body) = match found {
        Some((kind, body)) => ("200 OK", kind, body),
        None => ("404 Not Found", "text/plain; charset=utf-8", b"File not found.\n".to_vec()),
    };
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\n\
         X-Content-Type-Options: nosniff\r\nReferrer-Policy: no-referrer\r\n\
         Cross-Origin-Opener-Policy: same-origin\r\nConnection: close\r\n\r\n",
        body.len()
    )?;
    if method != "HEAD" {
        stream.write_all(&body)?;
    }
    stream.flush()
}

/// The file that a request names, where it names one inside the site.
fn file_for(target: &str, site: &Path) -> Option<PathBuf> {
    let path = target.split(['?', '#']).next()?.strip_prefix('/')?;
    if path.is_empty() && site.is_file() {
        return Some(site.to_owned());
    }
    let plain = |byte: u8| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte);
    // Every file of the site has a plain name, so an escape or a backslash is never one of them.
    if !path.bytes().all(plain) {
        return None;
    }
    let inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
    let file = if path.is_empty() { site.join("index.html") } else { site.join(path) };
    (inside && file.is_file()).then_some(file)
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("wasm") => "application/wasm",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_outside_the_site_is_served() {
        let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        assert_eq!(file_for("/lib.rs?x=1", &site), Some(site.join("lib.rs")));
        for outside in
            ["/../Cargo.toml", "//etc/passwd", "/%2e%2e/Cargo.toml", "lib.rs", "/none", ""]
        {
            assert_eq!(file_for(outside, &site), None, "{outside}");
        }
    }

    #[test]
    fn one_file_is_a_site_too() {
        let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/lib.rs");
        assert_eq!(file_for("/", &site), Some(site.clone()));
        assert_eq!(file_for("/lib.rs", &site), None);
    }
}
