//! The place in a deck that a link names: `&slide=log-repair&pause=3`.

use playback::{NextStop, Seek, Simulation, StopReason};
use run_format::deck::link::parameter;
use run_format::deck::{Content, Deck};
use scene::Window;

use super::dry_run::{LOOKAHEAD_STEPS, seek};
use super::{built_in, numbered, scripted_stops_reached, seek_scripted_stop, seek_time};
use crate::links::Changes;

/// A place in a deck as a link names it. The deck may not have it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Place {
    /// The name of the built-in deck, whose slides have fixed numbers.
    built_in: Option<&'static str>,
    /// The id or the number of the slide.
    slide: Option<String>,
    scripted_stop: usize,
    /// The number of a stop on the slide's counter. It takes the place of the scripted stop.
    pub stop: Option<usize>,
    /// The value of the slide's slider.
    pub value: Option<String>,
    /// The faults and the moment that the link gives the slide's runs, or why they cannot be read.
    pub changes: Option<Result<Changes, String>>,
}

impl Place {
    /// Reads the parameters of a link.
    pub fn parse(link: &str) -> Self {
        let number = |key| parameter(link, key).and_then(|it| it.parse::<usize>().ok());
        let stop = number("stop");
        Self {
            built_in: parameter(link, "deck").and_then(built_in).map(|it| it.name),
            slide: parameter(link, "slide").filter(|it| !it.is_empty()).map(str::to_owned),
            scripted_stop: number("pause").filter(|_| stop.is_none()).unwrap_or(0),
            stop,
            value: parameter(link, "value").map(str::to_owned),
            changes: Changes::parse(link),
        }
    }

    /// The id or the number of the slide, if it names one.
    pub fn slide(&self) -> Option<&str> {
        self.slide.as_deref()
    }

    /// The start of another slide of the same deck, by its id or its number in today's order.
    pub fn of_slide(slide: &str) -> Self {
        Self { slide: Some(slide.to_owned()), ..Self::default() }
    }

    /// Whether it names the slide by a number that the deck does not have.
    pub(crate) fn is_out_of_range(&self, deck: &Deck) -> bool {
        let count = self.built_in.and_then(numbered::slide_count).unwrap_or(deck.slides.len());
        let number = self.slide.as_deref().and_then(|slide| slide.parse::<usize>().ok());
        number.is_some_and(|number| !(1..=count).contains(&number))
    }

    /// The id of the slide, if the link states it or a built-in deck fixes it for the number.
    pub(crate) fn slide_id(&self) -> Option<&str> {
        let slide = self.slide.as_deref()?;
        match slide.parse() {
            Ok(number) => numbered::slide_id(self.built_in?, number),
            Err(_) => Some(slide),
        }
    }
}

/// A place that a deck has.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Target {
    /// The index of the slide.
    pub slide: usize,
    /// The moment in its run.
    pub moment: Moment,
}

/// A moment in the run of a slide.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The stop of this number, or the start for 0.
    ScriptedStop(usize),
    /// A time at which the run has or once had a stop.
    Time {
        /// The time, in microseconds.
        at_us: u64,
        /// Which of the stops at that time, counted from 1.
        nth: usize,
    },
}

impl Default for Moment {
    fn default() -> Self {
        Self::ScriptedStop(0)
    }
}

impl Target {
    /// Finds a place in a deck. The error is a message for the user.
    pub fn find(deck: &Deck, place: &Place) -> Result<Self, String> {
        let scripted_stop = place.scripted_stop;
        let Some(slide) = &place.slide else {
            return Ok(Self::default());
        };
        let Ok(number) = slide.parse::<usize>() else {
            return Ok(Self {
                slide: find(deck, slide)?,
                moment: Moment::ScriptedStop(scripted_stop),
            });
        };
        let name = place.built_in;
        let (slide, run) = match name.and_then(|it| Some((it, numbered::slide_id(it, number)?))) {
            Some((name, id)) => (find(deck, id)?, Some(format!("{name}/{id}"))),
            None => (number.min(deck.slides.len()).saturating_sub(1), None),
        };
        let run = match deck.slides.get(slide).map(|it| &it.content) {
            Some(Content::Scenario(it)) => crate::scenario(&it.name).map(|it| it.slug),
            _ => run.as_deref(),
        };
        let times = run.and_then(numbered::stop_times_us).unwrap_or_default();
        let passed = &times[..scripted_stop.min(times.len())];
        let moment = passed.last().map_or(Moment::ScriptedStop(scripted_stop), |&at_us| {
            Moment::Time { at_us, nth: passed.iter().filter(|it| **it == at_us).count() }
        });
        Ok(Self { slide, moment })
    }
}

fn find(deck: &Deck, id: &str) -> Result<usize, String> {
    let index = deck.ids().iter().position(|it| it.eq_ignore_ascii_case(id));
    index.ok_or_else(|| format!("The deck has no slide “{id}”, so it opens at its start"))
}

impl Moment {
    /// Seeks forward to this moment.
    pub fn seek(self, sim: &mut Simulation) {
        let (at_us, mut left) = match self {
            Self::ScriptedStop(number) => return seek_scripted_stop(sim, number),
            Self::Time { at_us, nth } => (at_us, nth),
        };
        let reached =
            |sim: &mut Simulation| scripted_stops_reached(&sim.frame(Window::default())).0;
        while 0 < left
            && let NextStop::At(next_us) = sim.next_scripted_stop(LOOKAHEAD_STEPS)
            && next_us <= at_us
        {
            let before = reached(sim);
            let stop = seek(sim, Seek::NextStop);
            if !matches!(stop, StopReason::ScriptedStop | StopReason::Violation) {
                break;
            }
            if next_us == at_us {
                left = left.saturating_sub(reached(sim).saturating_sub(before));
            }
        }
        if sim.position().at_us < at_us {
            seek_time(sim, at_us);
        }
    }
}
