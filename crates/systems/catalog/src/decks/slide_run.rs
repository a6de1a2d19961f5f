//! The run that a link to a slide stands for, outside the page.

use playback::OpensAt;
use run_format::SavedRun;
use run_format::deck::{Deck, Slide};

use super::slider::SliderRuns;
use super::stops::{Counter, Walk};
use super::{Moment, Place, Runs, Target};

/// A slide with a run, and the place in it that a link names.
pub struct SlideRun {
    /// Its runs, with the value of the slider and the changes that the link has.
    pub runs: Runs,
    start_us: u64,
    moment: Moment,
    stop: Option<usize>,
}

impl SlideRun {
    /// Finds the slide of a place. The error is a message for the user.
    pub fn find(deck: &Deck, place: &Place) -> Result<Self, String> {
        let name = place.slide().unwrap_or_default();
        // The page opens the nearest slide instead, but there the user sees which.
        let target = Target::find(deck, place).ok().filter(|_| !place.is_out_of_range(deck));
        let Some(Target { slide, moment }) = target else {
            return Err(format!(
                "The deck has no slide “{name}” (choose from {})",
                ids_of_runs(deck)
            ));
        };
        let slide = &deck.slides[slide];
        let Some(mut runs) = Runs::of(slide)? else {
            let ids = ids_of_runs(deck);
            return Err(format!(
                "The slide “{name}” is a title card, and has no run (choose from {ids})"
            ));
        };
        if let Some(value) = &place.value {
            runs = runs_with_value(slide, value)?;
        }
        if let Some(changes) = place.changes.clone() {
            // They have the moment too.
            let runs = changes?.apply(runs);
            return Ok(Self { runs, start_us: 0, moment: Moment::default(), stop: None });
        }
        Ok(Self { runs, start_us: slide.start_us, moment, stop: place.stop })
    }

    /// The first run, saved at the stop that the link names. If there is one, this plays the run.
    pub fn first_at_stop(self) -> Result<SavedRun, String> {
        if self.moment == Moment::default() && self.stop.unwrap_or(0) == 0 {
            return Ok(self.runs.first);
        }
        // The stops of a compared run count too, and only a fault gives it any of its own.
        let mut runs = self.runs;
        runs.second.take_if(|second| second.suspension.is_none());
        let mut walk = Walk::open(&runs)?;
        walk.start_at(self.start_us);
        let counter = Counter::new(&walk.frame());
        let mut simulation = walk.first;
        while !simulation.plan_consequences(u32::MAX) {}
        match self.stop {
            Some(number) => counter.seek(&mut simulation, number),
            None => self.moment.seek(&mut simulation),
        }
        Ok(simulation.save(OpensAt::Playhead))
    }
}

fn runs_with_value(slide: &Slide, name: &str) -> Result<Runs, String> {
    let missing = || format!("The slide has no slider with the value “{name}”");
    let slider = SliderRuns::of(slide)?.ok_or_else(missing)?;
    let index = slider.position(name).ok_or_else(missing)?;
    Ok(slider.values[index].runs.clone())
}

fn ids_of_runs(deck: &Deck) -> String {
    let mut ids = Vec::new();
    for (slide, id) in deck.slides.iter().zip(deck.ids()) {
        if Runs::of(slide).is_ok_and(|runs| runs.is_some()) {
            ids.push(id);
        }
    }
    ids.join(", ")
}
