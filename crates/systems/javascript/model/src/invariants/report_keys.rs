//! The invariant that `report` returns the keys that the task asks for. Other invariants and the
//! conditions of schedules read them, so leaving one out would switch those off.

use std::collections::BTreeSet;

use javascript::{Report, ServerNote, Value, Workload, printable};
use protocol::NodeId;
use sim::{Sentence, World, executing_node, sentence};
use system_api::{Cluster, Config, Events, Invariant, SettingSpec, SettingValues, invariant};

use super::calls::{completed, is_acknowledged_update};
use super::health::{self, Health};
use super::logs::term_of;
use super::monitor;
use crate::clients::config_of;
use crate::nodes::{report, reports, server_notes};

/// The name of the invariant that a missing key violates.
pub const COMPLETE_REPORT: &str = "Complete Report";

pub(crate) const REPORT: SettingSpec = SettingSpec::new(
    "report",
    "Keys to report",
    SettingValues::Text(200),
    "",
    "The keys that report() must return, with spaces between them",
);

/// The keys that always have a value, each with what that must be.
const PERMANENT: [(&str, &str); 4] = [
    ("role", "a word such as “leader”"),
    ("term", "a whole number"),
    ("log", "an array"),
    ("commitIndex", "the number of committed entries"),
];
/// The keys with capitals that Synod reads. A setting does not keep its letter case.
const CAPITALISED: [&str; 4] = ["commitIndex", "votedFor", "nextIndex", "matchIndex"];

/// The keys that the servers of a run must report.
pub fn required_keys(config: &Config) -> impl Iterator<Item = &str> {
    let words = config.settings.text(REPORT.key).split([' ', ',']);
    words.filter(|word| !word.is_empty()).map(|word| {
        CAPITALISED.into_iter().find(|key| key.eq_ignore_ascii_case(word)).unwrap_or(word)
    })
}

/// The keys that have had a value in the report of any server.
#[derive(Clone, Debug, Default)]
pub struct ReportedKeys(BTreeSet<String>);

impl ReportedKeys {
    /// Records a step.
    pub fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        let Some(report) = executing_node(events).and_then(|it| report(world, it)) else { return };
        for (key, _) in report.iter() {
            if !self.0.contains(key) {
                self.0.insert(key.to_owned());
            }
        }
    }

    /// Adds the keys of another run.
    pub fn extend(&mut self, other: Self) {
        self.0.extend(other.0);
    }

    /// Whether this key is among them, in any letter case.
    pub fn contains(&self, key: &str) -> bool {
        self.iter().any(|own| own.eq_ignore_ascii_case(key))
    }

    /// The keys, in alphabetical order.
    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(String::as_str)
    }
}

impl FromIterator<String> for ReportedKeys {
    fn from_iter<I: IntoIterator<Item = String>>(keys: I) -> Self {
        Self(keys.into_iter().collect())
    }
}

pub(super) fn complete() -> Invariant {
    let statement = "report() returns the keys that the task asks for";
    let declaration = invariant(COMPLETE_REPORT, statement, "Synod's interface for nodes");
    monitor(declaration, Completeness::check)
}

#[derive(Clone, Default)]
struct Completeness {
    health: Health,
    reported: ReportedKeys,
    /// Whether the keys that may be undefined at first have been checked.
    has_all: bool,
}

impl Completeness {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let flaw = executing_node(events).and_then(|it| check_permanent(world, it));
        flaw.or_else(|| check_entry(world, events)).or_else(|| self.check_others(world, events))
    }

    /// A key such as `votedFor` may be undefined, which looks like leaving it out. So it is due only
    /// once the cluster has done its work.
    fn check_others(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        if self.has_all {
            return None;
        }
        self.reported.observe(world, events);
        let config = world.config();
        let is_due = if config_of(config).workload == Workload::Election {
            let period = self.health.observe(world, events)?;
            period.since.0 + health::limit(config).0 <= world.now().0
                && reports(world).any(|(_, report)| report.is_leader())
        } else {
            completed(events).is_some_and(|(_, end)| is_acknowledged_update(end))
        };
        if !is_due {
            return None;
        }
        let missing = required_keys(config).filter(|key| !self.reported.contains(key));
        let missing: Vec<String> = missing.map(|key| format!("“{key}”")).collect();
        self.has_all = missing.is_empty();
        if self.has_all {
            return None;
        }
        let (keys, them) = (missing.join(" and "), if missing.len() == 1 { "it" } else { "them" });
        Some(format!("The task asks report() for {keys}, but no server has returned {them}").into())
    }
}

fn check_permanent(world: &World<Cluster>, server: NodeId) -> Option<Sentence> {
    let report = report(world, server)?;
    let (key, meaning) = required_keys(world.config())
        .filter_map(|key| PERMANENT.into_iter().find(|(own, _)| *own == key))
        .find(|(key, _)| !report.understands(key))?;
    Some(match report.get(key).map(quote) {
        None => {
            sentence!(world, "The task asks report() for “{key}”, but {} leaves it out", server)
        }
        Some(value) => {
            sentence!(world, "{} reports “{key}” as {value}, but it must be {meaning}", server)
        }
    })
}

/// Raft's invariants need the terms of the entries. The first may be a placeholder for index 0.
fn check_entry(world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let (server, _) = server_notes(events).find(|(_, it)| matches!(it, ServerNote::Log { .. }))?;
    let is_required = |key| required_keys(world.config()).any(|it| it == key);
    let log = report(world, server).and_then(Report::log)?;
    let has_no_term = 1 < log.len() && term_of(log.last()?).is_none();
    (has_no_term && is_required("log") && is_required("term"))
        .then(|| sentence!(world, "{} reports a “log” whose last entry has no “term”", server))
}

fn quote(value: &Value) -> String {
    printable(&value.to_string(), 40)
}
