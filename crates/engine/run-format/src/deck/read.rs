//! Reads a deck from TOML. Every error names its line, and its slide if it is in one.

use std::fmt;

use toml::de::DeTable;

use super::{
    Card, Content, Deck, FORMAT, NOTES_MAX, NamedScenario, POINTS_MAX, SLIDES_MAX, START_US_MAX,
    Slide, Table,
};
use crate::check::{TEXT_MAX, TITLE_MAX, clean_text};
use crate::file::{
    FILE_MAX, Fields, FileError, read_pair, read_presentation, repair, syntax_error,
};
use crate::{Arrangement, normalize};

/// Why a deck cannot be read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeckError {
    /// The slide, starting at 1.
    pub slide: Option<usize>,
    /// The cause, with its line.
    pub cause: FileError,
}

impl fmt::Display for DeckError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.slide {
            Some(slide) => write!(f, "{} (slide {slide})", self.cause),
            None => self.cause.fmt(f),
        }
    }
}

impl From<FileError> for DeckError {
    fn from(cause: FileError) -> Self {
        Self { slide: None, cause }
    }
}

/// Whether the text looks like a deck, even an invalid one.
pub fn is_deck(text: &str) -> bool {
    line_prefixes(text).any(|line| line.starts_with("deck=") || line.starts_with("[[slide]]"))
}

/// The line on which a slide starts. Lines and slides are numbered from 1.
pub fn line_of_slide(text: &str, slide: usize) -> Option<usize> {
    let lines = text.lines().zip(1..);
    let mut headers = lines.filter(|(line, _)| line_prefixes(line).any(|it| it == "[[slide]]"));
    headers.nth(slide.checked_sub(1)?).map(|(_, number)| number)
}

/// The prefix of each line, in lower case and without spaces or email quote markers.
fn line_prefixes(text: &str) -> impl Iterator<Item = String> {
    let is_noise = |c: &char| c.is_whitespace() || matches!(c, '>' | '\u{feff}');
    let prefix =
        move |line: &str| line.chars().filter(|c| !is_noise(c)).take(9).collect::<String>();
    text.split(['\n', '\r']).map(move |line| prefix(line).to_lowercase())
}

/// Reads a deck. The catalog checks the scenario names and the commands of its runs.
pub fn read(text: &str) -> Result<Deck, DeckError> {
    if FILE_MAX < text.len() {
        return Err(FileError::TooLong.into());
    }
    let text = &*repair(text);
    let document = DeTable::parse(text).map_err(|error| {
        let before = text.get(..error.span().map_or(0, |span| span.end)).unwrap_or(text);
        let slides = line_prefixes(before).filter(|line| line.starts_with("[[slide]")).count();
        DeckError { slide: (0 < slides).then_some(slides), cause: syntax_error(text, &error) }
    })?;
    let root = Fields::new(text, 0, document.get_ref());
    let format = root.integer("deck")?.ok_or_else(|| root.missing("deck"))?;
    if format != FORMAT {
        return Err(root.unsupported_format("deck", format).into());
    }
    root.deny_unknown(&["deck", "title", "about", "slide"])?;
    let slides = root.tables("slide")?;
    check_limit(&root, "slide", slides.len(), (SLIDES_MAX, "slides"))?;
    let numbered = |(index, slide)| {
        read_slide(slide).map_err(|cause| DeckError { slide: Some(index + 1), cause })
    };
    Ok(Deck {
        title: read_line(&root, "title", TITLE_MAX)?,
        about: read_line(&root, "about", TEXT_MAX)?,
        slides: slides.iter().enumerate().map(numbered).collect::<Result<_, _>>()?,
    })
}

fn read_slide(slide: &Fields<'_>) -> Result<Slide, FileError> {
    slide.deny_unknown(&[
        "title", "subtitle", "points", "scenario", "run", "view", "table", "start", "focus",
        "hide", "notes",
    ])?;
    let has_text = ["title", "subtitle", "points"].iter().any(|name| slide.has(name));
    let content = match (has_text, slide.has("scenario"), slide.table("run")?) {
        (true, false, None) => Content::Card(read_card(slide)?),
        (_, true, None) if !slide.has("points") => {
            let Card { title, subtitle, .. } = read_card(slide)?;
            let name = read_line(slide, "scenario", TITLE_MAX)?;
            Content::Scenario(NamedScenario { name, title, subtitle })
        }
        (false, false, Some(run)) => {
            let (first, second) = read_pair(&run)?;
            Content::Run(Box::new((normalize::run(&first), second.as_ref().map(normalize::run))))
        }
        _ => {
            let message = "a slide is either a title card, a `scenario` or a `run`";
            return Err(slide.error("scenario", message));
        }
    };
    let views = Arrangement::ALL.map(|view| (view.name(), view));
    let tables = Table::ALL.map(|table| (table.name(), table));
    let notes = slide.string("notes")?.unwrap_or_default().trim();
    check_limit(slide, "notes", notes.chars().count(), (NOTES_MAX, "characters"))?;
    let start_us = slide.duration("start")?.unwrap_or(0);
    if START_US_MAX < start_us {
        return Err(slide.wrong_type("start", "at most 10min"));
    }
    Ok(Slide {
        start_us,
        content,
        presentation: read_presentation(slide)?,
        view: read_choice(slide, "view", &views, "\"cluster\", \"sequence\" or \"both\"")?,
        table: read_choice(slide, "table", &tables, "\"tree\" or \"logs\"")?,
        notes: notes.lines().map(clean_text).collect::<Vec<_>>().join("\n"),
    })
}

fn read_card(slide: &Fields<'_>) -> Result<Card, FileError> {
    let points = slide.strings("points")?.into_iter().map(clean_text);
    let points: Vec<String> = points.filter(|point| !point.is_empty()).collect();
    check_limit(slide, "points", points.len(), (POINTS_MAX, "points"))?;
    let longest = points.iter().map(|point| point.chars().count()).max().unwrap_or(0);
    check_limit(slide, "points", longest, (TEXT_MAX, "characters in one point"))?;
    let title = read_line(slide, "title", TITLE_MAX)?;
    Ok(Card { title, subtitle: read_line(slide, "subtitle", TEXT_MAX)?, points })
}

/// One line of text; empty if the field is absent.
fn read_line(fields: &Fields<'_>, name: &'static str, max: usize) -> Result<String, FileError> {
    let text = fields.string(name)?.map(clean_text).unwrap_or_default();
    check_limit(fields, name, text.chars().count(), (max, "characters"))?;
    Ok(text)
}

fn check_limit(
    fields: &Fields<'_>,
    name: &'static str,
    count: usize,
    (max, unit): (usize, &'static str),
) -> Result<(), FileError> {
    if count <= max {
        return Ok(());
    }
    Err(fields.error(name, format!("`{name}` has {count} {unit}; the maximum is {max}")))
}

fn read_choice<T: Copy>(
    fields: &Fields<'_>,
    name: &str,
    choices: &[(&str, T)],
    expected: &'static str,
) -> Result<Option<T>, FileError> {
    let Some(input) = fields.string(name)? else { return Ok(None) };
    let found = choices.iter().find(|(keyword, _)| keyword.eq_ignore_ascii_case(input.trim()));
    found.map(|(_, value)| Some(*value)).ok_or_else(|| fields.wrong_type(name, expected))
}
