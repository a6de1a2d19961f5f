//! `synod link`: writes a run, a deck or the students' copy of an exercise as a link.

use std::io::Write;

use catalog::decks::has_private_notes;
use run_format::link;

use crate::base::Failure;
use crate::input::source::{Content, Input, Source};
use crate::output::{self, ignored};
use crate::reports::deck::NOTES_WARNING;

/// Whether the link of a deck has its speaker notes.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Notes {
    Keep,
    Omit,
}

/// Prints the link, after this address.
pub(crate) fn link(
    source: &Source,
    base: &str,
    notes: Notes,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let content = source.open_content()?;
    let has_notes =
        matches!(&content, Content::Input(Input::Deck(deck)) if has_private_notes(deck));
    if !has_notes {
        ignored::warn(&["--no-notes"], "this link holds no speaker notes");
    }
    let link = match content {
        Content::Input(Input::Deck(deck)) if has_notes => {
            if notes == Notes::Omit {
                Input::Deck(deck.for_audience()).link()?
            } else {
                let link = Input::Deck(deck).link()?;
                output::print_warning("", NOTES_WARNING);
                link
            }
        }
        Content::Input(input) => input.link()?,
        Content::StudentCopy(file) => {
            let message = "The exercise is too long for a link. `synod show` writes it as one file";
            let link = link::exercise::encode(&file);
            format!("#{}", link.ok_or_else(|| Failure::Input(message.to_owned()))?)
        }
    };
    source.warn_without_exercise();
    let base = base.split_once('#').map_or(base, |(base, _)| base);
    Ok(writeln!(out, "{base}{link}")?)
}
