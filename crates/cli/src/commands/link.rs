//! `synod link`: writes a run, a deck or the students' copy of an exercise as a link.

use std::io::Write;

use catalog::audience::{Shareable, SpeakerNotes};
use run_format::link;

use crate::base::Failure;
use crate::input::source::{Content, Input, Source};

/// Prints the link, after this address.
pub(crate) fn link(
    source: &Source,
    base: &str,
    notes: SpeakerNotes,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let content = source.open_content()?;
    let may_have_notes = match &content {
        Content::Input(Input::Deck(_)) => true,
        Content::Input(Input::Runs(runs)) => runs.is_private(),
        Content::StudentCopy(_) => false,
    };
    if notes == SpeakerNotes::Included && !may_have_notes {
        return Err(Failure::Input("Only a deck has speaker notes. Remove --notes".to_owned()));
    }
    let link = match content {
        Content::Input(input) => input.link(notes)?,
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
