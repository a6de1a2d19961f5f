//! What a link adds to the scenario or the slide that it names: the user's faults, and a moment.
//!
//! `&then=` has them for the first run, and `&then2=` for the second run of a comparison. Each is
//! encoded as a run that has nothing else, so it carries the digests of its faults and its moment.

use playback::OpensAt;
use run_format::deck::link::parameter;
use run_format::link::Decoded;
use run_format::{SavedRun, link, normalize, old_data};

use crate::decks::Runs;

const FIRST: &str = "then";
const SECOND: &str = "then2";

/// The interventions and the saved positions that replace those of named runs.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Changes {
    first: Box<Decoded>,
    second: Option<Box<Decoded>>,
}

impl Changes {
    /// The changes in a link, if it has any. The error is a message for the user.
    pub(crate) fn parse(link: &str) -> Option<Result<Self, String>> {
        let read = |value: &str| match link::decode_as_written(&format!("#s={value}")) {
            Ok(read) => Ok(Box::new(Decoded { run: normalize::run(&read.run), ..read })),
            Err(error) => Err(error.to_string()),
        };
        let first = read(parameter(link, FIRST)?);
        let second = parameter(link, SECOND).map(read).transpose();
        Some(first.and_then(|first| Ok(Self { first, second: second? })))
    }

    /// The changes that turn the named runs into these. `None` if anything else differs, such as a
    /// setting or the title, or if the changes are too many for a link.
    pub fn between(named: &Runs, first: &SavedRun, second: Option<&SavedRun>) -> Option<Self> {
        let second = match (&named.second, second) {
            (Some(named), Some(run)) => Some(changes_of(named, run)?),
            (None, None) => None,
            (Some(_), None) | (None, Some(_)) => return None,
        };
        Some(Self { first: changes_of(&named.first, first)?, second })
    }

    /// Whether they give the runs other faults, and not only another moment.
    pub fn alter(&self, named: &Runs) -> bool {
        let changed = self.apply(named.clone());
        let faults = |run: &SavedRun| (run.interventions.clone(), run.suspension.clone());
        faults(&changed.first) != faults(&named.first)
            || changed.second.as_ref().map(faults) != named.second.as_ref().map(faults)
    }

    /// The runs with these changes.
    pub fn apply(&self, Runs { first, second, view }: Runs) -> Runs {
        // Without changes of its own, the second run mirrors the faults and follows the first.
        let run = SavedRun { digests: Vec::new(), position: None, ..self.first.run.clone() };
        let mirrored = Decoded { run, ..*self.first };
        let of_second = self.second.as_deref().unwrap_or(&mirrored);
        let second = second.map(|run| with_changes(run, of_second));
        Runs { first: with_changes(first, &self.first), second, view }
    }

    /// The parameters to append to a link.
    pub fn encode(&self) -> String {
        let encode = |key: &str, changes: &Decoded| {
            format!("&{key}={}", link::encode(&changes.run).trim_start_matches("s="))
        };
        let second = self.second.as_ref().map(|run| encode(SECOND, run));
        encode(FIRST, &self.first) + &second.unwrap_or_default()
    }
}

fn changes_of(named: &SavedRun, run: &SavedRun) -> Option<Box<Decoded>> {
    let run_only = with_interventions(SavedRun::new(&run.system), run);
    let changes = Decoded { run: run_only, has_old_data: false };
    // Opening a run splits the actions that have several commands, as it has done in `run`.
    let named = crate::open(named).ok()?.save(OpensAt::Start);
    // The address of a talk has no solutions.
    let encode = |run: &SavedRun| link::encode(&normalize::run(&run.without_solutions()));
    let is_same = encode(&with_changes(named, &changes)) == encode(run);
    (is_same && link::fit(&changes.run) == link::Fit::Fits).then(|| Box::new(changes))
}

fn with_changes(named: SavedRun, changes: &Decoded) -> SavedRun {
    let mut run = with_interventions(named, &changes.run);
    // Only the named script tells which of them were made on the whiteboard.
    if changes.has_old_data {
        old_data::quote_interventions(&mut run);
    }
    run
}

fn with_interventions(run: SavedRun, changes: &SavedRun) -> SavedRun {
    SavedRun {
        interventions: changes.interventions.clone(),
        suspension: changes.suspension.clone(),
        digests: changes.digests.clone(),
        position: changes.position,
        ..run
    }
}
