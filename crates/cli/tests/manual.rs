//! The manual as a whole: the commands in the README, the guide and the reference run and print the documented
//! output, and every link and path exists.

use std::fs;
use std::path::{Path, PathBuf};

use pulldown_cmark::{CodeBlockKind, Event, Options, Parser, Tag, TagEnd, TextMergeStream};

fn root() -> &'static Path {
    Path::new(env!("CARGO_MANIFEST_DIR")).ancestors().nth(2).unwrap()
}

/// The Markdown files in a folder of the repository.
fn pages_in(folder: &str) -> Vec<PathBuf> {
    let paths = fs::read_dir(root().join(folder)).unwrap().map(|entry| entry.unwrap().path());
    paths.filter(|path| path.extension().is_some_and(|it| it == "md")).collect()
}

/// The Markdown files in a folder and in all folders below it.
fn pages_below(folder: &str) -> Vec<PathBuf> {
    let mut pages = pages_in(folder);
    for entry in fs::read_dir(root().join(folder)).unwrap().map(Result::unwrap) {
        if entry.path().is_dir() {
            pages.extend(pages_below(&format!("{folder}/{}", entry.file_name().display())));
        }
    }
    pages
}

/// The parts of a page that the tests check.
#[derive(Default)]
struct Page {
    /// The targets of links and images.
    links: Vec<String>,
    /// The anchors that GitHub derives from the headings.
    anchors: Vec<String>,
    /// Inline code.
    spans: Vec<String>,
    /// The language and the text of each fenced block.
    blocks: Vec<(String, String)>,
}

impl Page {
    fn read(path: &Path) -> Self {
        let markdown = fs::read_to_string(path).unwrap();
        let mut page = Self::default();
        let (mut language, mut text) = (String::new(), String::new());
        for event in TextMergeStream::new(Parser::new_ext(&markdown, Options::ENABLE_TABLES)) {
            if let Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) = &event {
                page.links.push(dest_url.to_string());
            } else if let Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) = &event {
                (language, text) = (info.to_string(), String::new());
            } else if let Event::Start(Tag::Heading { .. }) = event {
                text.clear();
            } else if let Event::Text(message) = &event {
                text.push_str(message);
            } else if let Event::Code(span) = &event {
                text.push_str(span);
                page.spans.push(span.to_string());
            } else if let Event::End(TagEnd::Heading(_)) = event {
                page.anchors.push(anchor(&text));
            } else if let Event::End(TagEnd::CodeBlock) = event {
                page.blocks.push((language.clone(), text.clone()));
            }
        }
        page
    }
}

fn anchor(heading: &str) -> String {
    let is_kept = |ch: &char| ch.is_alphanumeric() || matches!(ch, '-' | '_');
    heading.to_lowercase().replace(' ', "-").chars().filter(is_kept).collect()
}

#[test]
#[ignore = "slow: checks the manual against real output"]
fn links_and_paths_exist() {
    let mut broken = Vec::new();
    let pages = [pages_in("."), pages_below("docs"), pages_below("crates"), pages_below("web")];
    for path in pages.concat() {
        let page = Page::read(&path);
        for link in page.links.iter().filter(|link| !link.contains("://")) {
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let target = if file.is_empty() { path.clone() } else { path.with_file_name(file) };
            let exists = target.exists()
                && (anchor.is_empty() || Page::read(&target).anchors.iter().any(|it| it == anchor));
            if !exists {
                broken.push(format!("{}: {link}", path.display()));
            }
        }
        let is_path = |span: &&String| {
            ["crates/", "docs/", "e2e/", "web/"].iter().any(|folder| span.starts_with(folder))
                && !span.contains("SYSTEM")
                && !span.contains(['*', ' '])
        };
        for span in page.spans.iter().filter(is_path).filter(|span| !root().join(span).exists()) {
            broken.push(format!("{}: `{span}`", path.display()));
        }
    }
    assert!(broken.is_empty(), "not found:\n{}", broken.join("\n"));
}

/// Runs the examples of each page in order, in an empty folder. `CONTRIBUTING.md` describes how
/// they are written.
#[cfg(unix)]
#[test]
#[ignore = "slow: checks the manual against real output"]
fn commands_run() {
    let mut commands = 0;
    for path in [vec![root().join("README.md")], pages_in("docs/guide"), pages_in("docs/reference")]
        .concat()
    {
        let name = path.file_stem().unwrap();
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("guide").join(name);
        if folder.exists() {
            fs::remove_dir_all(&folder).unwrap();
        }
        fs::create_dir_all(&folder).unwrap();
        let mut stdout = String::new();
        for (language, text) in Page::read(&path).blocks {
            match language.as_str() {
                "toml" | "js" => {
                    let marker = if language == "js" { "// " } else { "# " };
                    let comment = text.lines().next().and_then(|line| line.strip_prefix(marker));
                    if let Some(file) = comment.filter(|comment| !comment.contains(' ')) {
                        let file = folder.join(file);
                        fs::create_dir_all(file.parent().unwrap()).unwrap();
                        fs::write(file, &text).unwrap();
                    }
                }
                "output" => {
                    for line in text.lines() {
                        assert!(stdout.contains(line), "“{line}” is not in:\n{stdout}");
                    }
                }
                _ => {
                    // The README starts the command through Cargo, which has already built it here.
                    let text = text.replace("cargo run -- ", "synod ");
                    for line in text.lines().filter(|line| line.starts_with("synod ")) {
                        stdout = run(line, &folder);
                        commands += 1;
                    }
                }
            }
        }
    }
    assert!(commands >= 10, "only {commands} commands were found");
}

/// Runs a line in a shell, checks its exit status, and returns its standard output.
#[cfg(unix)]
fn run(line: &str, folder: &Path) -> String {
    let status = line.split_once("# exit status ").map_or(0, |(_, code)| code.parse().unwrap());
    // A server never exits, so only its arguments are checked here; `serve.rs` tests the rest.
    let help = if line.starts_with("synod serve") { "--help" } else { "" };
    let script = format!("synod() {{ \"$SYNOD\" \"$@\" {help}; }}\n{line}");
    let mut shell = std::process::Command::new("sh");
    shell.args(["-c", &script]).env("SYNOD", env!("CARGO_BIN_EXE_synod")).current_dir(folder);
    let output = shell.output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(output.status.code(), Some(status), "{line}\n{errors}");
    String::from_utf8(output.stdout).unwrap()
}

/// The tutorial shows all files of its crate, so the code in it is compiled and tested.
#[test]
fn tutorial_listings_match_source_files() {
    let text = |path: &str| std::fs::read_to_string(root().join(path)).expect("the file exists");
    let page = text("crates/tutorial/README.md");
    let blocks = page.split("```").skip(1).step_by(2).filter(|block| !block.starts_with("sh\n"));
    let shown = blocks.flat_map(|block| block.lines().skip(1)).filter(|line| !line.is_empty());
    let files = [
        "Cargo.toml",
        "src/node.rs",
        "src/system.rs",
        "src/notes.txt",
        "scenarios/blocked-participants.toml",
        "src/lib.rs",
    ];
    let code = files.map(|file| text(&format!("crates/tutorial/{file}"))).concat();
    let code: Vec<&str> = code.lines().filter(|line| !line.is_empty()).collect();
    assert_eq!(shown.collect::<Vec<_>>(), code);
}
