//! The HTTP server for the built page: a folder, or the single file `synod.html` from disk or
//! memory.
//!
//! It listens only on the loopback address, and is not meant for remote clients.

mod feed;

use std::convert::Infallible;
use std::future::ready;
use std::io;
use std::net::{Ipv4Addr, SocketAddr, TcpListener, TcpStream};
use std::path::{Component, Path, PathBuf};
use std::thread;

use http_body_util::Full;
use hyper::body::Bytes;
use hyper::header::{CONTENT_TYPE, HeaderValue, LOCATION};
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Request};
use hyper_util::rt::TokioIo;
use mime_guess::mime;
use percent_encoding::percent_decode_str;

pub use self::feed::Feed;

type Response = hyper::Response<Vec<u8>>;

const PORT: u16 = 8080;
/// How many ports are tried if none is specified.
const PORTS_TRIED: u16 = 20;
const INDEX: &str = "index.html";
const TEXT: &str = "text/plain; charset=utf-8";
const HTML: &str = "text/html; charset=utf-8";
/// The headers of every response.
const HEADERS: [(&str, &str); 4] = [
    ("Cache-Control", "no-cache"),
    ("X-Content-Type-Options", "nosniff"),
    ("Referrer-Policy", "no-referrer"),
    ("Cross-Origin-Opener-Policy", "same-origin"),
];

/// The content to serve.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Site {
    /// A folder with `index.html`, or a page in one file. It is read for each request.
    Disk(PathBuf),
    /// A page in one file that is part of the program.
    Embedded(&'static [u8]),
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
    pub fn address(&self) -> SocketAddr {
        self.listener.local_addr().expect("the listener is bound")
    }

    /// Serves this site until the process exits.
    pub fn serve(&self, site: &Site) {
        self.serve_with(site, None);
    }

    /// Serves this site, and a feed if there is one, until the process exits.
    pub fn serve_with(&self, site: &Site, feed: Option<&Feed>) {
        thread::scope(|scope| {
            // A response waits for the disk, so each connection has a thread of its own.
            for stream in self.listener.incoming().flatten() {
                // A client may disconnect before the response.
                scope.spawn(move || drop(serve_connection(stream, site, feed)));
            }
        });
    }
}

/// Answers the requests of one connection, until it is closed.
fn serve_connection(stream: TcpStream, site: &Site, feed: Option<&Feed>) -> io::Result<()> {
    let service = service_fn(|request| {
        let response = response_to(&request, site, feed).map(Full::<Bytes>::from);
        ready(Ok::<_, Infallible>(response))
    });
    stream.set_nonblocking(true)?;
    tokio::runtime::Builder::new_current_thread().enable_io().build()?.block_on(async {
        let stream = TokioIo::new(tokio::net::TcpStream::from_std(stream)?);
        http1::Builder::new().serve_connection(stream, service).await.map_err(io::Error::other)
    })
}

fn response_to<B>(request: &Request<B>, site: &Site, feed: Option<&Feed>) -> Response {
    let address = request.uri().path();
    let (&Method::GET | &Method::HEAD, Some(path)) = (request.method(), relative_path(address))
    else {
        return not_found();
    };
    match (feed, path.as_str(), site) {
        (Some(_), feed::DATA_PATH, _) if !feed::is_same_origin(request.headers()) => {
            response(403, TEXT, "Only the page on localhost may read this.\n")
        }
        (Some(feed), feed::DATA_PATH, _) => response(200, "application/json", (feed.read)()),
        (Some(feed), feed::SCRIPT_PATH, _) => {
            file_response(Path::new(&path), feed.script.into(), None)
        }
        (_, "", Site::Embedded(page)) => file_response(Path::new(INDEX), page.to_vec(), feed),
        (_, _, Site::Embedded(_)) => not_found(),
        (_, _, Site::Disk(root)) => {
            let mut file = if path.is_empty() { root.clone() } else { root.join(&path) };
            if file.is_dir() {
                // The relative links of a folder's page need the slash.
                if !address.ends_with('/') {
                    let query = request.uri().query().map_or_default(|query| format!("?{query}"));
                    return redirect(&format!("{address}/{query}"));
                }
                file.push(INDEX);
            }
            match std::fs::read(&file) {
                Ok(body) => file_response(&file, body, feed),
                Err(_) => not_found(),
            }
        }
    }
}

/// The decoded path of an address, without its first slash. None if it could leave the site.
fn relative_path(address: &str) -> Option<String> {
    let path = percent_decode_str(address.strip_prefix('/')?).decode_utf8().ok()?;
    // Browsers and Windows take a backslash for a slash, and Windows gives a colon a meaning.
    let is_inside = !path.contains(['\\', ':'])
        && !path.contains(char::is_control)
        && Path::new(&*path).components().all(|part| matches!(part, Component::Normal(_)));
    is_inside.then(|| path.into_owned())
}

/// The response with the content of a file. A page gets the script of the feed.
fn file_response(file: &Path, body: Vec<u8>, feed: Option<&Feed>) -> Response {
    let kind = mime_guess::from_path(file).first_or_octet_stream();
    if kind == mime::TEXT_HTML && feed.is_some() {
        response(200, HTML, feed::with_script(&body))
    } else if kind.type_() == mime::TEXT {
        response(200, &format!("{kind}; charset=utf-8"), body)
    } else {
        response(200, kind.as_ref(), body)
    }
}

fn redirect(url: &str) -> Response {
    let Ok(location) = HeaderValue::from_str(url) else { return not_found() };
    let mut response = response(307, TEXT, "");
    response.headers_mut().insert(LOCATION, location);
    response
}

fn not_found() -> Response {
    response(404, TEXT, "File not found.\n")
}

fn response(status: u16, content_type: &str, body: impl Into<Vec<u8>>) -> Response {
    let mut response = hyper::Response::builder().status(status).header(CONTENT_TYPE, content_type);
    for (name, value) in HEADERS {
        response = response.header(name, value);
    }
    response.body(body.into()).expect("our statuses and headers are valid")
}

#[cfg(test)]
mod tests {
    use std::io::Write;

    use super::*;

    fn get(site: &Site, address: &str) -> Response {
        response_to(&Request::get(address).body(()).unwrap(), site, None)
    }

    fn status(site: &Site, address: &str) -> u16 {
        get(site, address).status().as_u16()
    }

    fn value_of(response: &Response, name: &'static str) -> String {
        response.headers()[name].to_str().unwrap().to_owned()
    }

    /// The whole reply of a new server to a request for its page, with this further header.
    fn reply(method: &str, header: &[u8]) -> String {
        let server = PageServer::listen(Some(0)).unwrap();
        let mut stream = TcpStream::connect(server.address()).unwrap();
        thread::spawn(move || server.serve(&Site::Embedded(b"page")));
        let start = format!("{method} / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n");
        stream.write_all(&[start.as_bytes(), header, b"\r\n\r\n"].concat()).unwrap();
        io::read_to_string(stream).unwrap()
    }

    /// All ports of a host share their cookies, so other programs decide what is in them.
    #[test]
    fn accepts_cookies_of_other_programs() {
        let long = format!("Cookie: token={}", "x".repeat(50_000));
        for cookie in ["Cookie: user=Zoë".as_bytes(), b"Cookie: user=Zo\xeb", long.as_bytes()] {
            let reply = reply("GET", cookie);
            assert!(
                reply.starts_with("HTTP/1.1 200 OK") && reply.ends_with("\r\n\r\npage"),
                "{reply}"
            );
        }
    }

    #[test]
    fn head_has_length_but_no_body() {
        let reply = reply("HEAD", b"Accept: */*");
        assert!(reply.contains("content-length: 4\r\n") && reply.ends_with("\r\n\r\n"), "{reply}");
    }

    fn on_disk(path: &str) -> Site {
        Site::Disk(Path::new(env!("CARGO_MANIFEST_DIR")).join(path))
    }

    #[test]
    fn rejects_paths_outside_site() {
        let site = on_disk("src");
        assert_eq!(status(&site, "/lib.rs?x=1"), 200);
        let absolute = concat!("/", env!("CARGO_MANIFEST_DIR"), "/Cargo.toml");
        for outside in [
            "/../Cargo.toml",
            "/%2e%2e/Cargo.toml",
            "/..%2fCargo.toml",
            "/..%5cCargo.toml",
            absolute,
            "lib.rs",
            "/none",
            "*",
        ] {
            assert_eq!(status(&site, outside), 404, "{outside}");
        }
    }

    #[test]
    fn decodes_escapes() {
        assert_eq!(relative_path("/my%20notes.txt").as_deref(), Some("my notes.txt"));
    }

    #[test]
    fn folder_gets_its_slash() {
        assert_eq!(value_of(&get(&on_disk("."), "/src?x=1"), "Location"), "/src/?x=1");
    }

    #[test]
    fn serves_embedded_page_at_root_only() {
        let site = Site::Embedded(b"page");
        assert_eq!(get(&site, "/?x=1").into_body(), b"page");
        assert_eq!(status(&site, "/Cargo.toml"), 404);
    }

    #[test]
    fn content_type_follows_extension() {
        for (file, expected) in [
            ("index.html", HTML),
            ("THIRD-PARTY-NOTICES-0f.txt", TEXT),
            ("boot.js", "text/javascript; charset=utf-8"),
            ("synod.wasm", "application/wasm"),
            ("preview.png", "image/png"),
        ] {
            let response = file_response(Path::new(file), Vec::new(), None);
            assert_eq!(value_of(&response, "Content-Type"), expected);
        }
    }

    #[test]
    fn serves_single_file_site() {
        let site = on_disk("src/lib.rs");
        assert_eq!([status(&site, "/"), status(&site, "/lib.rs")], [200, 404]);
    }
}
