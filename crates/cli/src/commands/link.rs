//! `synod link`: writes a run, a deck or the students' copy of an exercise as a link.

use std::io::Write;

use catalog::decks;
use run_format::link;

use crate::base::Failure;
use crate::input::source::{Content, Input, Source};

/// Whether a link has the speaker notes and the solutions of tasks.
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
    let link = match source.open_content()? {
        Content::Input(Input::Deck(deck)) => match notes {
            Notes::Keep => Input::Deck(deck).link()?,
            Notes::Omit => Input::Deck(decks::for_audience(&deck)).link()?,
        },
        Content::Input(Input::Runs(mut runs)) if runs.0.has_solution() => {
            if notes == Notes::Omit {
                runs.0 = runs.0.without_solutions();
            }
            Input::Runs(runs).link()?
        }
        Content::Input(Input::Runs(_)) | Content::StudentCopy(_) if notes == Notes::Keep => {
            return Err(Failure::Input("Only a deck has speaker notes. Remove --notes".to_owned()));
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
