//! The gallery: the scenarios as the page lists them, and their thumbnails.

use run_format::deck::Slide;
use run_format::{Action, Expect, SavedRun};
use scene::Window;
use system_api::{Scenario, SystemEntry, ThumbnailView};
use view_model::{Bug, Frame};

use crate::decks::{Runs, seek_middle_stop, seek_time};

/// A scenario of the gallery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The title of its system; in a comparison, that of the first run.
    pub system: &'static str,
    /// The title of its gallery section.
    pub section: &'static str,
    /// The title of the scenario.
    pub title: String,
    /// The description of the scenario.
    pub about: String,
    /// The invariant that it is expected to violate.
    pub violates: Option<String>,
    /// The injected bug.
    pub bug: Option<&'static Bug>,
    /// The main run.
    pub run: SavedRun,
    /// The second run of a comparison.
    pub second_run: Option<SavedRun>,
    /// What its thumbnail shows.
    moment: Moment,
    /// The view in which it opens.
    pub view: ThumbnailView,
}

/// The moment of a run that its thumbnail shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Moment {
    At {
        us: u64,
    },
    /// One of the stops of a slide that starts at this time.
    Stop {
        start_us: u64,
    },
}

impl Card {
    /// The title of its section, with the system in front unless the title names it.
    pub fn heading(&self) -> String {
        if self.second_run.is_some() || self.section.contains(self.system) {
            self.section.to_owned()
        } else {
            format!("{}: {}", self.system, self.section)
        }
    }
}

/// The earliest time in the thumbnail of a slide without stops, so that its cluster has started.
const THUMBNAIL_US_MIN: u64 = 1_000_000;

/// The comparisons: two runs side by side.
pub const COMPARISONS: &[Scenario] = system_api::scenarios![
    "Side by side":
        "leader-failover" at 1_185_000,
        "leader-dies-twice" at 1_300_000,
        "cost-of-lies" at 900_000,
        "one-fault-more" at 2_500_000,
        "five-instead-of-three" at 2_500_000,
        "queue-or-single-key" at 3_046_000 showing Tree,
        "two-continents" at 2_000_000,
        "consistent-or-available" at 60_000_000,
        "dead-or-cut-off" at 190_000_000;
];

/// The comparisons, in order.
pub fn comparisons() -> Vec<Card> {
    COMPARISONS.iter().map(card).collect()
}

/// The scenarios of a system, in order.
pub fn gallery(entry: &SystemEntry) -> Vec<Card> {
    entry.scenarios.iter().map(card).collect()
}

/// The first scenario of a system in which this bug is injected.
pub fn bug_example(entry: &SystemEntry, bug: &Bug) -> Option<&'static Scenario> {
    // A run that began on the home page has the entry without scenarios.
    let entry = crate::find(entry.name)?;
    // The text search avoids parsing every file.
    let mut candidates = entry.scenarios.iter().filter(|scenario| scenario.toml.contains(bug.name));
    candidates.find(|scenario| card(scenario).bug == Some(bug))
}

/// The card of a slide that has a run. It shows the stop that a cover would.
pub fn slide_card(slide: &Slide) -> Option<Card> {
    let runs = Runs::of(slide).ok()??;
    let moment = if runs.first.script.iter().any(Action::is_stop) {
        Moment::Stop { start_us: slide.start_us }
    } else {
        Moment::At { us: slide.start_us.max(THUMBNAIL_US_MIN) }
    };
    Some(card_from_runs(runs, "", moment))
}

fn card(scenario: &Scenario) -> Card {
    card_from_runs(Runs::of_scenario(scenario), scenario.section, Moment::At { us: scenario.at_us })
}

fn card_from_runs(runs: Runs, section: &'static str, moment: Moment) -> Card {
    let Runs { first: run, second, view } = runs;
    let entry = crate::find(&run.system).expect("every scenario names a system of the catalog");
    let violates = match &run.expect {
        Some(Expect::Violates(invariant)) => Some(invariant.clone()),
        Some(Expect::Holds) | None => None,
    };
    let bug = run.config.iter().find(|setting| setting.key == run_format::BUG_KEY);
    Card {
        system: entry.title,
        section,
        title: run.title.clone(),
        about: run.about.clone(),
        violates,
        bug: bug.and_then(|bug| entry.bugs.iter().find(|known| known.name == bug.value)),
        second_run: second,
        run,
        moment,
        view,
    }
}

/// Runs a scenario to the moment of its thumbnail.
pub fn thumbnail(card: &Card) -> Frame {
    let mut sim = crate::open_valid(&card.run);
    match card.moment {
        Moment::At { us } => seek_time(&mut sim, us),
        Moment::Stop { start_us } => seek_middle_stop(&mut sim, start_us),
    }
    let mut frame = sim.frame(Window::default());
    // A thumbnail has no caption that would explain a spotlight.
    frame.scene.spotlight = scene::Spotlight::default();
    frame
}
