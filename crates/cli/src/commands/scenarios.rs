//! `synod scenarios`: lists the built-in runs, and prints the file of a scenario.

use std::io::{self, Write};

use catalog::decks::{self, BuiltIn};
use run_format::deck::Content;

use crate::base::Failure;
use crate::input::source;
use crate::output::write_columns;

pub(crate) fn scenarios(name: Option<&str>, out: &mut dyn Write) -> Result<(), Failure> {
    let Some(name) = name else { return Ok(list_scenarios(out)?) };
    match (source::scenario(name), decks::built_in(name)) {
        (Ok(file), _) => Ok(out.write_all(file.as_bytes())?),
        (Err(_), Some(deck)) => Ok(list_slides(deck, out)?),
        (Err(unknown), None) => Err(unknown),
    }
}

fn list_scenarios(out: &mut dyn Write) -> io::Result<()> {
    for scenario in catalog::scenarios() {
        let title = run_format::file::read(scenario.toml).map(|run| run.title);
        writeln!(out, "{:<20} {}", scenario.slug, title.unwrap_or_default())?;
    }
    // Programs take each line of the output for a scenario.
    let names: Vec<&str> = decks::all().map(|deck| deck.name).collect();
    let hint = format!("`synod scenarios DECK` lists the runs of a deck: {}.", names.join(", "));
    // A closed standard error does not spoil the list.
    drop(writeln!(io::stderr(), "\n{hint}"));
    Ok(())
}

/// Lists the link and the title of each slide that has a run.
fn list_slides(built_in: &BuiltIn, out: &mut dyn Write) -> io::Result<()> {
    let deck = built_in.deck();
    let mut rows = Vec::new();
    for (slide, id) in deck.slides.iter().zip(deck.ids()) {
        if !matches!(slide.content, Content::Card(_)) {
            rows.push(vec![format!("#deck={}&slide={id}", built_in.name), decks::title(slide)]);
        }
    }
    write_columns(&rows, out)
}
