//! The HTTP server for the built page: a folder, or the single file `synod.html` from disk or
//! memory.
//!
//! It listens only on the loopback address, and is not meant for remote clients.

mod feed;

use std::fmt;
use std::io::Cursor;
use std::net::{Ipv4Addr, SocketAddr};
use std::path::{Component, Path, PathBuf};
use std::thread;

use mime_guess::mime;
use percent_encoding::percent_decode_str;
use tiny_http::{Header, Method, Request, Server};

pub use self::feed::Feed;

type Response = tiny_http::Response<Cursor<Vec<u8>>>;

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
pub struct PageServer {
    server: Server,
}

impl PageServer {
    /// Binds this port, or the first free one from 8080 on. The error is a message for the user.
    pub fn listen(port: Option<u16>) -> Result<Self, String> {
        let bind = |port| Server::http((Ipv4Addr::LOCALHOST, port));
        let server = if let Some(port) = port {
            bind(port).map_err(|error| format!("Cannot listen on port {port}: {error}"))
        } else {
            let free = (PORT..PORT + PORTS_TRIED).find_map(|port| bind(port).ok());
            free.ok_or(format!("No free port found from {PORT} upwards. Choose one with --port N"))
        };
        Ok(Self { server: server? })
    }

    /// The bound address.
    pub fn address(&self) -> SocketAddr {
        self.server.server_addr().to_ip().expect("it listens on a TCP port")
    }

    /// Serves this site until the process exits.
    pub fn serve(&self, site: &Site) {
        self.serve_with(site, None);
    }

    /// Serves this site, and a feed if there is one, until the process exits.
    pub fn serve_with(&self, site: &Site, feed: Option<&Feed>) {
        thread::scope(|scope| {
            for request in self.server.incoming_requests() {
                scope.spawn(move || {
                    let response = response_to(&request, site, feed);
                    // A client may disconnect before the response.
                    drop(request.respond(response));
                });
            }
        });
    }
}

impl fmt::Debug for PageServer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("PageServer").field("address", &self.address()).finish()
    }
}

fn response_to(request: &Request, site: &Site, feed: Option<&Feed>) -> Response {
    let url = request.url();
    let (address, query) = url.split_at(url.find('?').unwrap_or(url.len()));
    let (Method::Get | Method::Head, Some(path)) = (request.method(), relative_path(address))
    else {
        return not_found();
    };
    match (feed, path.as_str(), site) {
        (Some(_), feed::DATA_PATH, _) if !feed::is_same_origin(request) => {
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
    match Header::from_bytes("Location", url) {
        Ok(location) => response(307, TEXT, "").with_header(location),
        Err(()) => not_found(),
    }
}

fn not_found() -> Response {
    response(404, TEXT, "File not found.\n")
}

fn response(status: u16, content_type: &str, body: impl Into<Vec<u8>>) -> Response {
    // Chunks would hide the length of a download from the browser.
    let mut response =
        Response::from_data(body).with_status_code(status).with_chunked_threshold(usize::MAX);
    for (name, value) in HEADERS.into_iter().chain([("Content-Type", content_type)]) {
        response.add_header(Header::from_bytes(name, value).expect("our headers are ASCII"));
    }
    response
}

#[cfg(test)]
mod tests {
    use tiny_http::TestRequest;

    use super::*;

    fn get(site: &Site, address: &str) -> Response {
        response_to(&TestRequest::new().with_path(address).into(), site, None)
    }

    fn status(site: &Site, address: &str) -> u16 {
        get(site, address).status_code().0
    }

    fn value_of(response: &Response, name: &'static str) -> String {
        response.headers().iter().find(|header| header.field.equiv(name)).unwrap().value.to_string()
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
            "",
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
        assert_eq!(get(&site, "/?x=1").into_reader().into_inner(), b"page");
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
