//! `cargo xtask serve`: serves the page on localhost, and rebuilds it when a source file changes.
//!
//! Until the first build finishes, the server shows a placeholder that reloads itself. The first
//! page is an unoptimised draft, because that compiles in half the time.

use std::path::{Path, PathBuf};
use std::thread;
use std::time::{Duration, Instant, SystemTime};

use page_server::{PageServer, Site};

use crate::pages::Pages;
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
    let address = server.address().map_err(|error| Failure(error.to_string()))?;
    let site = target_folder().join("site");
    if !site.join("index.html").is_file() {
        std::fs::create_dir_all(&site).map_err(|error| file_error(&site, &error))?;
        write(&site.join("index.html"), PLACEHOLDER.as_bytes())?;
    }
    let served = Site::Disk(site.clone());
    thread::spawn(move || server.serve(&served));
    println!(
        "Synod will be at http://{address}/ (Ctrl+C stops it). The first build takes a few minutes."
    );
    tools::wasm_target()?;
    let mut last_change = newest_source();
    let first = first_build(&site, &format!("Synod is at http://{address}/ (Ctrl+C stops it)."))?;
    // They take minutes, so they are written once, and not after each change.
    let pages = Pages::build(None)
        .inspect_err(|failure| println!("{failure}. The page has no articles."))
        .ok();
    let add_pages = |built: ServedSite| pages.iter().try_for_each(|it| built.add_pages(it, &site));
    add_pages(first)?;
    if pages.is_some() {
        println!("The articles are at http://{address}/learn/. Start again to update them.");
    }
    loop {
        thread::sleep(POLL_INTERVAL);
        let newest = newest_source();
        if newest != last_change {
            last_change = newest;
            println!("A source file changed; rebuilding.");
            let built = build(Profile::Serve, &site, "Reload the page.");
            if let Err(failure) = built.and_then(add_pages) {
                println!("{failure}. Still serving the last successful build.");
            }
        }
    }
}

/// Serves a draft while it optimises the page, unless an earlier build makes that quick.
fn first_build(folder: &Path, announcement: &str) -> TaskResult<ServedSite> {
    if module_path(Profile::Serve).exists() {
        return build(Profile::Serve, folder, announcement);
    }
    let mut site = build(Profile::Draft, folder, announcement)?;
    println!("Long seeks and “Why?” are slow until the page has been optimised, which comes next.");
    // An open page is never reloaded for the user, who may be presenting it.
    match site.optimise(folder) {
        Ok(()) => println!("The optimised page is ready. A reload keeps your run and your drafts."),
        Err(failure) => println!("{failure}. Still serving the unoptimised page."),
    }
    Ok(site)
}

/// Prints the announcement as soon as the page works. The engine takes as long again, and only the
/// workbench needs it, so it follows afterwards.
fn build(profile: Profile, folder: &Path, announcement: &str) -> TaskResult<ServedSite> {
    let start = Instant::now();
    let mut site = ServedSite::build(profile, folder)?;
    println!("Built in {:.1} s.\n{announcement}", start.elapsed().as_secs_f32());
    println!("Only running your own node has to wait for the next step.");
    match site.add_engine(folder) {
        Ok(()) => println!("The JavaScript engine is ready. {announcement}"),
        Err(failure) => {
            println!("{failure}. Still serving the page, which cannot run your own node.");
        }
    }
    Ok(site)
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
