//! Prepares the files of the course. It lists those of the lessons in JavaScript, so that no Rust code
//! has to name a protocol. For the page, it removes from each deck the prose that only articles show.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

const DECKS: &str = "decks";
const RETIRED: &str = "retired";
const LESSONS: &str = "../javascript/lessons";

fn main() -> io::Result<()> {
    for folder in [DECKS, RETIRED, LESSONS] {
        println!("cargo::rerun-if-changed={folder}");
    }
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    fs::write(out.join("decks.rs"), deck_list(DECKS)?)?;
    fs::write(out.join("retired.rs"), deck_list(RETIRED)?)?;
    let (mut decks, mut others) = (String::new(), String::new());
    for lesson in entries(Path::new(LESSONS))?.iter().filter(|path| path.is_dir()) {
        for file in entries(lesson)? {
            let (list, text) = match name(&file) == "deck.toml" {
                true => (&mut decks, deck_text(&file)?),
                false => (&mut others, fs::read_to_string(&file)?),
            };
            writeln!(list, "({:?}, {:?}, {text:?}),", name(lesson), name(&file))
                .expect("a string can grow");
        }
    }
    fs::write(out.join("lesson_decks.rs"), format!("&[{decks}]"))?;
    fs::write(out.join("lesson_code.rs"), format!("&[{others}]"))
}

/// The name and the text of each deck in a folder, as a Rust expression.
fn deck_list(folder: &str) -> io::Result<String> {
    let mut list = String::new();
    for deck in entries(Path::new(folder))? {
        writeln!(list, "({:?}, {:?}),", name(&deck.with_extension("")), deck_text(&deck)?)
            .expect("a string can grow");
    }
    Ok(format!("&[{list}]"))
}

/// The file of a deck. The built-in decks write their prose between triple quotes, from a new line on.
fn deck_text(path: &Path) -> io::Result<String> {
    let text = fs::read_to_string(path)?;
    if env::var_os("CARGO_FEATURE_TOOLS").is_some() {
        return Ok(text);
    }
    let (mut lines, mut kept) = (text.lines(), String::new());
    while let Some(line) = lines.next() {
        if matches!(line, "prose = \"\"\"" | "conclusion = \"\"\"") {
            lines.find(|line| line.ends_with("\"\"\""));
        } else {
            kept.extend([line, "\n"]);
        }
    }
    Ok(kept)
}

/// The content of a folder, in the same order on every machine.
fn entries(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths =
        fs::read_dir(folder)?.map(|it| Ok(it?.path())).collect::<io::Result<Vec<_>>>()?;
    paths.retain(|path| !name(path).starts_with('.'));
    paths.sort();
    Ok(paths)
}

fn name(path: &Path) -> String {
    path.file_name().unwrap_or_default().to_string_lossy().into_owned()
}
