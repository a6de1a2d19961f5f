//! `synod serve`: serves a built page on this machine.

use std::ffi::OsString;
use std::io::{self, Write};
use std::path::{Path, PathBuf};

use page_server::PageServer;

use crate::{Failure, source};

/// Serve the page on localhost
///
/// Prints its URL. Press Ctrl+C to stop.
#[derive(clap::Args)]
pub(crate) struct Serve {
    /// The dist/ directory that `cargo xtask build` writes, or the file synod.html in it
    page: PathBuf,
    /// The run to open: a scenario name, a file or a link
    run: Option<OsString>,
    /// The port to listen on [default: the first free port from 8080]
    #[arg(long, value_name = "NUMBER")]
    port: Option<u16>,
}

/// Serves until the program is stopped.
pub(crate) fn serve(asked: &Serve, out: &mut dyn Write) -> Result<(), Failure> {
    let page = &asked.page;
    if !is_page(page) {
        return Err(Failure::Run(format!(
            "“{}” is not a built page. In a checkout, `cargo xtask build` writes one to dist/",
            page.display()
        )));
    }
    let link = match &asked.run {
        None => String::new(),
        Some(run) => {
            let (saved, second) = source::open_both(run)?;
            let link = source::link_both(&saved, second.as_ref());
            link.ok_or_else(|| Failure::Run("The run is too long for a link".to_owned()))?
        }
    };
    let server = PageServer::listen(asked.port).map_err(Failure::Run)?;
    writeln!(out, "Synod is at http://{}/{link} (Ctrl+C stops it).", server.address()?)?;
    out.flush()?;
    server.serve(site(page));
    Ok(())
}

/// `index.html` needs the files beside it.
fn site(page: &Path) -> &Path {
    match page.parent().filter(|_| page.ends_with("index.html")) {
        Some(folder) if folder.as_os_str().is_empty() => Path::new("."),
        Some(folder) => folder,
        None => page,
    }
}

/// True if this is a built page, or a folder with one.
fn is_page(page: &Path) -> bool {
    let starts_like_one = |file: &Path| {
        let mut start = [0; 15];
        let read = std::fs::File::open(file)
            .and_then(|mut file| io::Read::read_exact(&mut file, &mut start));
        read.is_ok() && start.eq_ignore_ascii_case(b"<!doctype html>")
    };
    starts_like_one(page) || starts_like_one(&page.join("index.html"))
}
