//! Prepares the files of the course. It lists those of the lessons in JavaScript, so that no Rust code
//! has to name a protocol. For the page, it removes from each deck the prose that only articles show.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, io};

const DECKS: &str = "decks";
/// The decks that need a part of the page which few others do. Their files come with that part.
const DECKS_APART: [&str; 8] = [
    "challenges",
    "etcd",
    "multipaxos",
    "pbft",
    "redis",
    "registry",
    "zookeeper",
    "zookeeper-elections",
];
const RETIRED: &str = "retired";
const LESSONS: &str = "../javascript/lessons";

fn main() -> io::Result<()> {
    for folder in [DECKS, RETIRED, LESSONS] {
        println!("cargo::rerun-if-changed={folder}");
    }
    let out = PathBuf::from(env::var_os("OUT_DIR").expect("cargo sets it"));
    write_retired(&out)?;
    let mut plain = String::new();
    for file in entries(Path::new(DECKS))? {
        let deck = name(&file.with_extension(""));
        let entry = deck_entry(&deck, &file)?;
        if DECKS_APART.contains(&deck.as_str()) {
            fs::write(out.join(format!("deck_{deck}.rs")), format!("&[{entry}]"))?;
        } else {
            plain += &entry;
        }
    }
    fs::write(out.join("decks.rs"), format!("&[{plain}]"))?;
    let [mut decks, mut outlines, mut others, mut titles] = [const { String::new() }; 4];
    for lesson in entries(Path::new(LESSONS))?.iter().filter(|path| path.is_dir()) {
        titles += &title_entry(lesson)?;
        for file in entries(lesson)? {
            if name(&file) == "deck.toml" {
                decks += &deck_entry(&name(lesson), &file)?;
                outlines += &entry(&name(lesson), &outline(&fs::read_to_string(&file)?));
            } else {
                let text = fs::read_to_string(&file)?;
                writeln!(others, "({:?}, {:?}, {text:?}),", name(lesson), name(&file))
                    .expect("a string can grow");
            }
        }
    }
    fs::write(out.join("lesson_decks.rs"), format!("&[{decks}]"))?;
    fs::write(out.join("lesson_outlines.rs"), format!("&[{outlines}]"))?;
    fs::write(out.join("exercise_titles.rs"), format!("&[{titles}]"))?;
    fs::write(out.join("lesson_code.rs"), format!("&[{others}]"))
}

/// The name of a lesson and the title of its exercise, which the gallery needs before the code.
fn title_entry(lesson: &Path) -> io::Result<String> {
    let text = fs::read_to_string(lesson.join("exercise.toml"))?;
    let title = text.lines().find_map(|line| line.strip_prefix("title = "));
    Ok(format!("({:?}, {}),", name(lesson), title.expect("an exercise begins with its title")))
}

/// Writes the files of the retired slides, and apart from them their ids, which the page needs earlier.
fn write_retired(out: &Path) -> io::Result<()> {
    let mut files = String::new();
    let mut ids = String::new();
    for file in entries(Path::new(RETIRED))? {
        let deck = name(&file.with_extension(""));
        files += &deck_entry(&deck, &file)?;
        for id in deck_text(&file)?.lines().filter_map(|line| line.strip_prefix("id = ")) {
            writeln!(ids, "({deck:?}, {id}),").expect("a string can grow");
        }
    }
    fs::write(out.join("retired.rs"), format!("&[{files}]"))?;
    fs::write(out.join("retired_ids.rs"), format!("&[{ids}]"))
}

fn deck_entry(name: &str, path: &Path) -> io::Result<String> {
    Ok(entry(name, &deck_text(path)?))
}

/// A `DeckFile`, as an element of a Rust array.
fn entry(name: &str, text: &str) -> String {
    format!("DeckFile {{ name: {name:?}, text: {text:?} }},\n")
}

/// A deck with what the gallery lists and searches. A slide with a run becomes a card with its title
/// and description, whose notes are the run's questions and captions.
fn outline(deck: &str) -> String {
    const HEADER: &str = "\n[[slide]]\n";
    let mut blocks = deck.split(HEADER);
    let mut kept = blocks.next().unwrap_or_default().to_owned();
    for slide in blocks {
        kept += HEADER;
        let value =
            |key: &str| slide.lines().find_map(|line| line.strip_prefix(key)?.strip_prefix(" = "));
        let subtitle = value("subtitle").or_else(|| value("about"));
        for (key, value) in [
            ("id", value("id")),
            ("title", value("title")),
            ("subtitle", subtitle),
            ("exercise", value("exercise")),
        ] {
            if let Some(value) = value {
                kept.extend([key, " = ", value, "\n"]);
            }
        }
        kept.extend(["notes = \"", &questions_and_captions(slide), "\"\n"]);
        if let Some((_, rest)) = slide.split_once("\npoints = [") {
            let (points, _) = rest.split_once("]\n").expect("the list ends");
            kept.extend(["points = [", points, "]\n"]);
        }
    }
    kept
}

/// The first questions and captions in the text of a slide, on one line.
fn questions_and_captions(slide: &str) -> String {
    // Each has up to 200 characters, and notes have up to 2,000.
    const TEXTS_MAX: usize = 9;
    let starts = ["ask = \"", "say = \""].into_iter().flat_map(|key| slide.split(key).skip(1));
    let texts: Vec<&str> =
        starts.filter_map(|rest| rest.split('"').next()).take(TEXTS_MAX).collect();
    texts.join(" ")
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
