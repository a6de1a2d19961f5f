//! `cargo xtask serve`: serves the page on localhost, and rebuilds it when a source file changes.
//!
//! Until the first build finishes, the server shows a placeholder that reloads itself. The first
//! page is an unoptimised draft, because that compiles in half the time. All else is built behind it.

mod backlog;

use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use notify::{Config, Event, EventKindMask, RecommendedWatcher, RecursiveMode, Watcher};
use page_server::{PageServer, Site};

use self::backlog::{Backlog, Job};
use crate::shell::{Failure, TaskResult, file_error, root, target_folder, write};
use crate::site::{Profile, ServedSite, module_path};
use crate::tools;

/// How often the loop looks for reported changes and finished jobs.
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

    let (_watcher, changes) = watch_sources(root())
        .map_err(|error| Failure(format!("Cannot watch the sources: {error}")))?;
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
        // One build covers all changes so far.
        if changes.try_iter().count() == 0 {
            backlog.advance(&mut site);
        } else {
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

/// Reports each change of a source file, until the watcher is dropped.
fn watch_sources(root: &Path) -> notify::Result<(RecommendedWatcher, Receiver<()>)> {
    let folders = ["crates", "web"].map(|name| root.join(name));
    let files = ["index.html", "Cargo.toml", "Cargo.lock"].map(|name| root.join(name));
    let sources = [&folders[..], &files].concat();
    let (sender, changes) = mpsc::channel();
    let on_event = move |event: notify::Result<Event>| {
        let Ok(event) = event else { return };
        if event.paths.iter().any(|path| sources.iter().any(|source| path.starts_with(source))) {
            _ = sender.send(());
        }
    };
    // A build reads the sources, which must not count as a change.
    let config = Config::default().with_event_kinds(EventKindMask::CORE);
    let mut watcher = RecommendedWatcher::new(on_event, config)?;
    // An editor may replace a file, which would end a watch on the file itself.
    watcher.watch(root, RecursiveMode::NonRecursive)?;
    for folder in &folders {
        watcher.watch(folder, RecursiveMode::Recursive)?;
    }
    Ok((watcher, changes))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    #[test]
    fn deleted_source_is_a_change() {
        let root = std::env::temp_dir().join(format!("synod-watch-{}", std::process::id()));
        for folder in ["crates", "web/src"] {
            fs::create_dir_all(root.join(folder)).unwrap();
        }
        fs::write(root.join("web/src/main.rs"), "").unwrap();
        let (_watcher, changes) = watch_sources(&root.canonicalize().unwrap()).unwrap();
        fs::remove_file(root.join("web/src/main.rs")).unwrap();
        assert_eq!(changes.recv_timeout(Duration::from_mins(1)), Ok(()));
        drop(fs::remove_dir_all(&root));
    }
}
