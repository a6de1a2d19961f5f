//! The gallery: the scenarios of a system as the page shows them.

use lab::{Frame, Scenario, Shows, Stop, SystemEntry, Travel, TreeLook, TreeView, Window};
use sim::saved::{Expect, SavedRun, file, pair};

/// A scenario of the gallery.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Card {
    /// The heading above it and others on the same subject, which stand together.
    pub section: &'static str,
    /// Its title.
    pub title: String,
    /// Its description, which says what to watch.
    pub about: String,
    /// How many questions it asks the user.
    pub questions: usize,
    /// Its source.
    pub source: String,
    /// The expected result: `holds`, `breaks …`, or empty.
    pub expect: String,
    /// The flaw: the name of the rule that is switched off; empty if there is none.
    pub flaw: String,
    /// Its run.
    pub run: SavedRun,
    /// The run that stands beside it, in a comparison.
    pub with: Option<SavedRun>,
    /// The moment of its thumbnail in microseconds, and the view that the thumbnail shows.
    pub telling: (u64, Shows),
}

/// The content of a thumbnail: a run at one moment.
#[derive(Debug)]
pub struct Still {
    /// The picture.
    pub frame: Frame,
    /// The tree, if the thumbnail shows that.
    pub tree: Option<TreeView>,
}

/// The most steps in one call of `travel`.
const STEPS: u32 = 10_000;

/// The comparisons: two runs side by side.
pub const COMPARISONS: &[Scenario] = lab::scenarios![
    "Side by side":
        "leader-dies-twice" at 1_300_000,
        "cost-of-lies" at 900_000,
        "one-fault-more" at 2_500_000,
        "five-instead-of-three" at 2_500_000,
        "two-continents" at 2_000_000;
];

/// The comparisons, in order.
pub fn comparisons() -> Vec<Card> {
    COMPARISONS.iter().map(card).collect()
}

/// The scenarios of a system, in order.
pub fn gallery(system: &SystemEntry) -> Vec<Card> {
    system.scenarios.iter().map(card).collect()
}

fn card(scenario: &Scenario) -> Card {
    let Ok(run) = file::read(scenario.toml) else {
        unreachable!("every scenario of the catalog is a valid file");
    };
    let expect = match &run.expect {
        None => String::new(),
        Some(Expect::Holds) => "holds".to_owned(),
        Some(Expect::Breaks(invariant)) => format!("breaks {invariant}"),
    };
    let flaw = run.config.iter().find(|it| it.key == "flaw" && it.value != "none");
    Card {
        flaw: flaw.map(|it| it.value.clone()).unwrap_or_default(),
        questions: run.questions.len(),
        section: scenario.section,
        title: run.title.clone(),
        about: run.about.clone(),
        source: run.source.clone(),
        expect,
        telling: (scenario.at_us, scenario.shows),
        with: pair::second(scenario.toml).and_then(Result::ok),
        run,
    }
}

/// Runs a scenario to the moment of its thumbnail, for a panel of this size.
pub fn still(card: &Card, room: (f64, f64)) -> Still {
    let opened = crate::find(&card.run.lab).and_then(|system| (system.open)(&card.run).ok());
    let Some(mut lab) = opened else { unreachable!("every scenario of the catalog opens") };
    let (at_us, shows) = card.telling;
    while matches!(lab.travel(Travel::To(at_us), STEPS).stop, Stop::Budget | Stop::Violation) {}
    let look = TreeLook { room, ..TreeLook::default() };
    let tree = if shows == Shows::Tree { lab.tree(&look) } else { None };
    Still { frame: lab.frame(Window::default()), tree }
}
