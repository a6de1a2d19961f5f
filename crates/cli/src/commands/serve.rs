//! `synod serve`: serves the page on this machine.

mod watch;

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};
use std::path::Path;

use catalog::audience::SpeakerNotes;
use page_server::{PageServer, Site};

use crate::base::Failure;
use crate::input::node::NodeOptions;
use crate::input::source;

/// The single-file page; empty unless `build.rs` has embedded it.
static EMBEDDED: &[u8] = include_bytes!(concat!(env!("OUT_DIR"), "/synod.html"));

/// Serve the page on localhost
///
/// Prints its URL. Press Ctrl+C to stop.
///
/// With --node, the page opens the workbench with that code, and loads it again whenever one of its
/// files changes.
#[derive(clap::Args)]
#[command(
    override_usage = "synod serve [OPTIONS] [RUN]\n       synod serve [OPTIONS] <PAGE> [RUN]"
)]
pub(crate) struct Options {
    /// The run or deck to open: a name, a file or a link. Or a page to serve instead of the
    /// built-in one: the dist/ directory that `cargo xtask build` writes, or synod.html in it
    #[arg(value_name = "RUN|PAGE")]
    first: Option<OsString>,
    /// The run or deck to open, after a page
    #[arg(value_name = "RUN")]
    second: Option<OsString>,
    /// The port to listen on [default: the first free port from 8080]
    #[arg(long, value_name = "NUMBER")]
    port: Option<u16>,
    #[command(flatten)]
    node: NodeOptions,
}

impl Options {
    /// The page and the run that the arguments name. A single argument may be either.
    fn page_and_run(&self) -> (Option<&Path>, Option<&OsStr>) {
        match (self.first.as_deref(), self.second.as_deref()) {
            (Some(run), None) if !is_page(Path::new(run)) => (None, Some(run)),
            (page, run) => (page.map(Path::new), run),
        }
    }
}

/// Serves until the program is stopped.
pub(crate) fn serve(options: &Options, out: &mut dyn Write) -> Result<(), Failure> {
    let (page, run) = options.page_and_run();
    let feed = options.node.main_file().map(|main| {
        let run = options.node.run(main, run.map(source::open).transpose()?)?;
        Ok::<_, Failure>(watch::feed(main.to_owned(), run))
    });
    let feed = feed.transpose()?;
    let link = match run.filter(|_| feed.is_none()) {
        None => String::new(),
        Some(run) => match source::open_any(run) {
            Err(_) if Path::new(run).is_dir() => return Err(not_a_page(Path::new(run))),
            // The author presents it on this machine.
            opened => opened?.link(SpeakerNotes::Included)?,
        },
    };
    let site = match page {
        Some(page) => on_disk(page)?,
        None if !EMBEDDED.is_empty() => Site::Embedded(EMBEDDED),
        None => in_checkout(Path::new(env!("SYNOD_CHECKOUT")))?,
    };
    let server = PageServer::listen(options.port).map_err(Failure::Input)?;
    writeln!(out, "Synod is at http://{}/{link} (Ctrl+C stops it).", server.address())?;
    out.flush()?;
    server.serve_with(&site, feed.as_ref());
    Ok(())
}

/// The page as one file: the embedded one, or else that of the checkout, if it is built.
pub(crate) fn single_file() -> Option<Vec<u8>> {
    let built = || std::fs::read(Path::new(env!("SYNOD_CHECKOUT")).join("dist/synod.html")).ok();
    if EMBEDDED.is_empty() { built() } else { Some(EMBEDDED.to_vec()) }
}

fn on_disk(page: &Path) -> Result<Site, Failure> {
    if is_page(page) { Ok(Site::Disk(site_root(page).to_owned())) } else { Err(not_a_page(page)) }
}

fn not_a_page(path: &Path) -> Failure {
    Failure::Input(format!(
        "“{}” is not a built page. In a checkout, `cargo xtask build` writes one to dist/",
        path.display()
    ))
}

/// A program without an embedded page serves that of the checkout in which it was built.
fn in_checkout(checkout: &Path) -> Result<Site, Failure> {
    on_disk(&checkout.join("dist")).map_err(|_| {
        let folder = checkout.display();
        Failure::Input(format!("The page is not built yet. Run `cargo xtask build` in {folder}"))
    })
}

/// `index.html` needs the files beside it.
fn site_root(page: &Path) -> &Path {
    match page.parent().filter(|_| page.ends_with("index.html")) {
        Some(folder) if folder.as_os_str().is_empty() => Path::new("."),
        Some(folder) => folder,
        None => page,
    }
}

/// True if this is a built page, or a folder with one.
fn is_page(page: &Path) -> bool {
    let has_doctype = |file: &Path| {
        let mut start = [0; 15];
        let read = std::fs::File::open(file)
            .and_then(|mut file| io::Read::read_exact(&mut file, &mut start));
        read.is_ok() && start.eq_ignore_ascii_case(b"<!doctype html>")
    };
    has_doctype(page) || has_doctype(&page.join("index.html"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn serves_checkout_dist() {
        let checkout = std::env::temp_dir().join(format!("synod-checkout-{}", std::process::id()));
        let dist = checkout.join("dist");
        std::fs::create_dir_all(&dist).unwrap();
        let unbuilt = in_checkout(&checkout);
        std::fs::write(dist.join("index.html"), "<!DOCTYPE html>").unwrap();
        let built = in_checkout(&checkout);
        let (first, node) = (Some(dist.clone().into()), NodeOptions::default());
        let page_only = Options { first, second: None, port: None, node };
        assert_eq!(page_only.page_and_run(), (Some(dist.as_path()), None));
        std::fs::remove_dir_all(&checkout).unwrap();
        assert!(
            matches!(unbuilt, Err(Failure::Input(error)) if error.contains("`cargo xtask build`"))
        );
        assert_eq!(built.ok(), Some(Site::Disk(dist)));
    }
}
