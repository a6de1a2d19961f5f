//! `cargo xtask serve`: serves the page on localhost, and rebuilds it when a source file changes.
//!
//! Until the first build finishes, the server shows a placeholder that reloads itself. The first
//! page is an unoptimised draft, because that compiles in half the time. All else is built behind it.

mod backlog;

use std::path::PathBuf;
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use page_server::{PageServer, Site};

use self::backlog::{Backlog, Job};
use crate::shell::{Failure, TaskResult, file_error, files_below, root, target_folder, write};
use crate::site::{Profile, ServedSite, module_path};
use crate::tools;

/// How often the source files are checked for changes.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The page that is served during the first build.
const PLACEHOLDER: &str = r#"<!DOCTYPE html>
<html lang="en">
<meta charset="utf-8">
<meta http-equiv="refresh" content="2">
<meta name="color-scheme" content="light dark">
<title>Synod is being built</title>
<h1>Synod is being built</h1>
<p>This takes a few minutes the first time. The terminal shows the progress, and this page reloads automatically.</p>
"#;

/// Starts the server, builds the page, and rebuilds it on changes.
pub(crate) fn serve(port: Option<u16>) -> TaskResult {
    let server = PageServer::listen(port).map_err(Failure)?;
    let address = server.address();
    let folder = target_folder().join("site");
    if !folder.join("index.html").is_file() {
        std::fs::create_dir_all(&folder).map_err(|error| file_error(&folder, &error))?;
        write(&folder.join("index.html"), PLACEHOLDER.as_bytes())?;
    }
    let served = Site::Disk(folder.clone());
    thread::spawn(move || server.serve(&served));
    println!(
        "Synod will be at http://{address}/ (Ctrl+C stops it). The first build takes a few minutes."
    );
    tools::wasm_target()?;

    let mut last_change = newest_source();
    let start = Instant::now();
    // After an earlier start, the optimised page is quick to build.
    let (profile, jobs) = match module_path(Profile::Serve).exists() {
        true => (Profile::Serve, &[Job::Engine, Job::Articles][..]),
        false => (Profile::Draft, &[Job::Engine, Job::Optimise, Job::Articles][..]),
    };
    let mut site = ServedSite::build(profile, folder)?;
    println!("Built in {:.1} s.", start.elapsed().as_secs_f32());
    println!("Synod is at http://{address}/ (Ctrl+C stops it), and is rebuilt after each change.");

    let mut backlog = Backlog::new(jobs);
    loop {
        let newest = newest_source();
        if newest == last_change {
            backlog.advance(&mut site);
        } else {
            last_change = newest;
            rebuild(&mut site, &mut backlog);
        }
        thread::sleep(POLL_INTERVAL);
    }
}

fn rebuild(site: &mut ServedSite, backlog: &mut Backlog) {
    println!("A source file changed; rebuilding.");
    let start = Instant::now();
    match site.rebuild() {
        Ok(()) => {
            println!("Built in {:.1} s. Reload the page.", start.elapsed().as_secs_f32());
            backlog.follow_change();
        }
        Err(failure) => println!("{failure}. Still serving the last successful build."),
    }
}

/// The latest modification time of any source file.
fn newest_source() -> Option<SystemTime> {
    let mut files: Vec<PathBuf> =
        ["index.html", "Cargo.toml", "Cargo.lock"].iter().map(|name| root().join(name)).collect();
    for folder in ["crates", "web"] {
        files.extend(files_below(&root().join(folder)).unwrap_or_default());
    }
    files.iter().filter_map(|file| file.metadata().ok()?.modified().ok()).max()
}
