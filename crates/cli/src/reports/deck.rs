//! The report of a deck, for which every slide is played and checked.

use std::io::{self, Write};

use catalog::audience::SpeakerNotes;
use catalog::decks::slider::SliderRuns;
use catalog::decks::{self, DryRun, Runs, SlideStep};
use run_format::deck::{Deck, Slide};
use run_format::duration::show_us;
use serde_json::{Value, json};

use crate::base::Failure;
use crate::input::source;
use crate::output;

/// The results of playing a deck. A title card has no dry run.
pub(crate) struct DeckReport<'a> {
    deck: &'a Deck,
    slides: Vec<(String, Option<DryRun>)>,
}

impl<'a> DeckReport<'a> {
    /// Plays every slide.
    pub(crate) fn play(deck: &'a Deck) -> Result<Self, Failure> {
        let played = deck.slides.iter().map(|slide| {
            let play = |runs| decks::dry_run(&runs, slide.start_us);
            let dry_run = Runs::of(slide)?.map(play).transpose()?;
            Ok((decks::title(slide), dry_run))
        });
        Ok(Self { deck, slides: played.collect::<Result<_, String>>().map_err(Failure::Input)? })
    }

    /// The number of slides that deviate from their scripts.
    pub(crate) fn failed(&self) -> usize {
        let dry_runs = self.slides.iter().filter_map(|(_, dry_run)| dry_run.as_ref());
        dry_runs.filter(|it| !it.problems.is_empty()).count()
    }

    /// How the slides deviate from their scripts, each with the number of its slide.
    pub(crate) fn problems(&self) -> impl Iterator<Item = (usize, &String)> {
        let dry_runs = (1..)
            .zip(&self.slides)
            .filter_map(|(number, (_, dry_run))| Some((number, dry_run.as_ref()?)));
        dry_runs.flat_map(|(number, dry_run)| {
            dry_run.problems.iter().map(move |problem| (number, problem))
        })
    }

    /// Writes the report as text.
    pub(crate) fn report(&self, out: &mut dyn Write) -> io::Result<()> {
        writeln!(out, "{}\n", self.deck.title)?;
        let slides = self.slides.iter().zip(&self.deck.slides);
        for (((title, dry_run), slide), number) in slides.zip(1..) {
            let Some(DryRun { steps, problems, digest }) = dry_run else {
                writeln!(out, "Slide {number}: {title} (title card)")?;
                continue;
            };
            writeln!(out, "Slide {number}: {title} (digest {digest})")?;
            for SlideStep { text, at_us, playback_ms } in steps {
                let seconds = f64::from(*playback_ms) / 1_000.0;
                writeln!(out, "  plays {seconds:>4.1} s to {}: {text}", show_us(*at_us))?;
            }
            for (value, outcome) in slider_outcomes(slide) {
                writeln!(out, "  {value}. {outcome}")?;
            }
            for problem in problems {
                writeln!(out, "  FAILED: {}", output::printable(problem))?;
            }
        }
        writeln!(out, "\nSlides checked: {}. Failed: {}.", self.slides.len(), self.failed())?;
        match self.link() {
            Some(link) => writeln!(out, "\nLink\n  {link}"),
            None => writeln!(out, "\n{}.", source::DECK_TOO_LONG),
        }
    }

    fn link(&self) -> Option<String> {
        source::deck_link(self.deck, SpeakerNotes::Omitted)
    }

    /// The report for `--json`.
    pub(crate) fn json(&self) -> Value {
        let step = |it: &SlideStep| json!({ "text": it.text, "at_us": it.at_us, "plays_ms": it.playback_ms });
        let slide = |(title, dry_run): &(String, Option<DryRun>)| match dry_run {
            None => json!({ "title": title }),
            Some(DryRun { steps, problems, digest }) => json!({
                "title": title,
                "digest": digest,
                "pause_points": steps.iter().map(step).collect::<Vec<_>>(),
                "problems": problems,
            }),
        };
        let mut slides: Vec<Value> = self.slides.iter().map(slide).collect();
        for (slide, id) in slides.iter_mut().zip(self.deck.ids()) {
            slide["id"] = id.into();
        }
        json!({
            "title": self.deck.title,
            "slides": slides,
            "failed": self.failed(),
            "link": self.link(),
        })
    }
}

/// Each value of a slide's slider, with the outcome of its run.
fn slider_outcomes(slide: &Slide) -> Vec<(String, String)> {
    let Ok(Some(slider)) = SliderRuns::of(slide) else { return Vec::new() };
    let outcomes = slider.outcomes().into_iter().enumerate();
    outcomes.map(|(index, outcome)| (slider.title(index), outcome.text())).collect()
}
