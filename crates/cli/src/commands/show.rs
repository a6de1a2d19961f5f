//! `synod show`: writes a run, a deck or the students' copy of an exercise as a file.

use std::io::Write;

use catalog::audience::{self, SpeakerNotes};

use crate::base::Failure;
use crate::input::source::{Content, Input, Source};

/// Prints the file.
pub(crate) fn show(
    source: &Source,
    notes: SpeakerNotes,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let file = match source.open_content()? {
        Content::Input(Input::Runs(runs)) => audience::copy(&*runs, notes).file(),
        Content::Input(Input::Deck(deck)) => audience::copy(&deck, notes).file(),
        Content::StudentCopy(file) => file,
    };
    source.warn_without_exercise();
    Ok(write!(out, "{file}")?)
}
