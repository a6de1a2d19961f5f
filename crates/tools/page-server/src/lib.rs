//! A minimal HTTP server for the built page: a folder, or the single file `synod.html` from disk or
//! memory.
//!
//! It listens only on the loopback address, and is not meant for remote clients.

use std::borrow::Cow;
use std::io::{self, BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;
use std::time::Duration;

const PORT: u16 = 8080;
/// How many ports are tried if none is specified.
const PORTS_TRIED: u16 = 20;
/// The size limit of a request line with its headers.
const REQUEST_BYTES_MAX: u64 = 16 * 1024;
const HTML: &str = "text/html; charset=utf-8";

/// The content to serve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Site {
    /// A folder with `index.html`, or a page in one file. It is read for each request.
    Disk(PathBuf),
    /// A page in one file that is part of the program.
    Embedded(&'static [u8]),
}

impl Site {
    /// The content type and the body for the target of a request.
    fn content(&self, target: &str) -> Option<(&'static str, Cow<'static, [u8]>)> {
        match self {
            Self::Disk(site) => {
                let file = file_for(target, site)?;
                Some((content_type(&file), std::fs::read(&file).ok()?.into()))
            }
            Self::Embedded(page) => path_of(target)?.is_empty().then(|| (HTML, (*page).into())),
        }
    }
}

/// A server that is bound to its port.
#[derive(Debug)]
pub struct PageServer {
    listener: TcpListener,
}

impl PageServer {
    /// Binds this port, or the first free one from 8080 on. The error is a message for the user.
    pub fn listen(port: Option<u16>) -> Result<Self, String> {
        let bind = |port| TcpListener::bind((Ipv4Addr::LOCALHOST, port));
        let listener = if let Some(port) = port {
            bind(port).map_err(|error| format!("Cannot listen on port {port}: {error}"))
        } else {
            let free = (PORT..PORT + PORTS_TRIED).find_map(|port| bind(port).ok());
            free.ok_or(format!("No free port found from {PORT} upwards. Choose one with --port N"))
        };
        Ok(Self { listener: listener? })
    }

    /// The bound address.
    pub fn address(&self) -> io::Result<SocketAddr> {
        self.listener.local_addr()
    }

    /// Serves this site until the process exits.
    pub fn serve(&self, site: &Site) {
        for stream in self.listener.incoming().flatten() {
            let site = site.clone();
            // Errors are ignored, because a client may disconnect before the response.
            thread::spawn(move || drop(respond(stream, &site)));
        }
    }
}

fn respond(mut stream: TcpStream, site: &Site) -> io::Result<()> {
    stream.set_read_timeout(Some(Duration::from_secs(10)))?;
    let mut reader = BufReader::new(stream.try_clone()?.take(REQUEST_BYTES_MAX));
    let mut request = String::new();
    reader.read_line(&mut request)?;
    let mut header = String::new();
    while 2 < reader.read_line(&mut header)? {
        header.clear();
    }
    let mut parts = request.split(' ');
    let (method, target) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
    let found = match method {
        "GET" | "HEAD" => site.content(target),
        _ => None,
    };
    let (status, mime_type, body) = match found {
        Some((mime_type, body)) => ("200 OK", mime_type, body),
        None => ("404 Not Found", "text/plain; charset=utf-8", b"File not found.\n".into()),
    };
    write!(
        stream,
        "HTTP/1.1 {status}\r\nContent-Type: {mime_type}\r\nContent-Length: {}\r\nCache-Control: no-cache\r\n\
         X-Content-Type-Options: nosniff\r\nReferrer-Policy: no-referrer\r\n\
         Cross-Origin-Opener-Policy: same-origin\r\nConnection: close\r\n\r\n",
        body.len()
    )?;
    if method != "HEAD" {
        stream.write_all(&body)?;
    }
    stream.flush()
}

/// The path in the target of a request, without its first slash.
fn path_of(target: &str) -> Option<&str> {
    target.split(['?', '#']).next()?.strip_prefix('/')
}

/// The requested file, if it is inside the site.
fn file_for(target: &str, site: &Path) -> Option<PathBuf> {
    let path = path_of(target)?;
    if path.is_empty() && site.is_file() {
        return Some(site.to_owned());
    }
    let is_safe = |byte: u8| byte.is_ascii_alphanumeric() || b"/._-".contains(&byte);
    // No file of the site has a percent escape or a backslash in its name.
    if !path.bytes().all(is_safe) {
        return None;
    }
    let inside = Path::new(path).components().all(|part| matches!(part, Component::Normal(_)));
    let file = if path.is_empty() { site.join("index.html") } else { site.join(path) };
    (inside && file.is_file()).then_some(file)
}

fn content_type(file: &Path) -> &'static str {
    match file.extension().and_then(|extension| extension.to_str()) {
        Some("html") => HTML,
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
    fn rejects_paths_outside_site() {
        let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("src");
        assert_eq!(file_for("/lib.rs?x=1", &site), Some(site.join("lib.rs")));
        for outside in
            ["/../Cargo.toml", "//etc/passwd", "/%2e%2e/Cargo.toml", "lib.rs", "/none", ""]
        {
            assert_eq!(file_for(outside, &site), None, "{outside}");
        }
    }

    #[test]
    fn serves_embedded_page_at_root_only() {
        let site = Site::Embedded(b"page");
        assert_eq!(site.content("/?x=1"), Some((HTML, b"page".into())));
        assert_eq!(site.content("/Cargo.toml"), None);
    }

    #[test]
    fn serves_single_file_site() {
        let site = Path::new(env!("CARGO_MANIFEST_DIR")).join("src/lib.rs");
        assert_eq!(file_for("/", &site), Some(site.clone()));
        assert_eq!(file_for("/lib.rs", &site), None);
    }
}
