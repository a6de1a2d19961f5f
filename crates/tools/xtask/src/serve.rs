//! `cargo xtask serve`: serves the page on localhost, and rebuilds it when a source file changes.
//!
//! Until the first build finishes, the server shows a placeholder that reloads itself. The first
//! page is an unoptimised draft, because that compiles in half the time. All else is built behind it.

mod backlog;

use std::path::Path;
use std::sync::mpsc::{self, Receiver};
use std::thread;
use std::time::{Duration, Instant};

use notify::{Config, Event, PollWatcher, RecursiveMode, Watcher};
use page_server::{PageServer, Site};

use self::backlog::{Backlog, Job};
use crate::shell::{Failure, TaskResult, file_error, root, target_folder, write};
use crate::site::{Profile, ServedSite, module_path};
use crate::tools;

/// How often it looks for changes and finished jobs.
const POLL_INTERVAL: Duration = Duration::from_millis(500);

/// The files and folders from which the page is built.
const SOURCES: [&str; 5] = ["crates", "web", "index.html", "Cargo.toml", "Cargo.lock"];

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
///
/// It polls, because the system reports no changes on a network drive, on a drive of Windows in
/// WSL, or in an emulated container.
fn watch_sources(root: &Path) -> notify::Result<(PollWatcher, Receiver<()>)> {
    let (sender, changes) = mpsc::channel();
    let on_event = move |event: notify::Result<Event>| {
        // A path that cannot be read fails at every poll, and is no change.
        if event.is_ok() {
            _ = sender.send(());
        }
    };
    let config = Config::default().with_poll_interval(POLL_INTERVAL);
    let mut watcher = PollWatcher::new(on_event, config)?;
    for source in SOURCES {
        watcher.watch(&root.join(source), RecursiveMode::Recursive)?;
    }
    Ok((watcher, changes))
}

#[cfg(test)]
mod tests {
    use std::fs;

    use super::*;

    /// Asserts that this change to a checkout is reported.
    fn assert_reported(name: &str, change: fn(&Path) -> std::io::Result<()>) {
        let root = std::env::temp_dir().join(format!("synod-{name}-{}", std::process::id()));
        for folder in ["crates", "web/src"] {
            fs::create_dir_all(root.join(folder)).unwrap();
        }
        for file in ["web/src/main.rs", "index.html", "Cargo.toml", "Cargo.lock"] {
            fs::write(root.join(file), "").unwrap();
        }
        fs::hard_link(root.join("web/src/main.rs"), root.join("other-name")).unwrap();
        let (_watcher, changes) = watch_sources(&root).unwrap();
        change(&root).unwrap();
        assert_eq!(changes.recv_timeout(Duration::from_mins(1)), Ok(()));
        drop(fs::remove_dir_all(&root));
    }

    #[test]
    fn deleted_source_is_a_change() {
        assert_reported("deleted", |root| fs::remove_file(root.join("web/src/main.rs")));
    }

    /// As on a network drive, the system reports nothing for the source's folder.
    #[test]
    fn write_without_event_is_a_change() {
        assert_reported("written", |root| fs::write(root.join("other-name"), "fn main() {}"));
    }
}
