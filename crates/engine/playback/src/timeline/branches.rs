//! The futures that edits have replaced: abandoned branches, and undone interventions.

use protocol::Micros;
use run_format::{SavedRun, Suspension};
use system_api::Cluster;
use verify::{ParsedIntervention, Script};

use super::undo_groups::UndoGroups;

const BRANCHES_MAX: usize = 16;

/// All that the user can return to.
#[derive(Default)]
pub(super) struct Branches {
    /// The abandoned branches with their numbers, oldest first.
    abandoned: Vec<(u32, Branch)>,
    last_number: u32,
    /// The branches that Undo brings back, newest last.
    pub(super) replaced: Vec<Replaced>,
    /// What Redo repeats, newest last.
    pub(super) undone: Vec<Undone>,
    pub(super) undo_groups: UndoGroups,
}

/// A branch whose later interventions a new one has replaced.
pub(super) struct Replaced {
    /// The index of that new intervention.
    pub(super) index: usize,
    pub(super) branch: u32,
    pub(super) undo_groups: UndoGroups,
}

/// One thing that Undo has done.
pub(super) enum Undone {
    /// It has removed an intervention, with the suspension that this had made.
    Intervention(ParsedIntervention<Cluster>, Option<Suspension>),
    /// It has brought back a branch, in place of a run with this many interventions.
    Restored { count: usize, suspension: Option<Suspension>, undo_groups: UndoGroups },
}

/// An abandoned branch. It keeps no steps, since its interventions reproduce them.
pub(super) struct Branch {
    pub(super) interventions: Vec<ParsedIntervention<Cluster>>,
    pub(super) suspension: Option<Suspension>,
    pub(super) digests: Vec<Option<u16>>,
    pub(super) from: Micros,
    pub(super) tip: Micros,
    pub(super) label: String,
}

impl Branches {
    /// Keeps a branch, in place of the oldest if there are too many. Returns its number.
    pub(super) fn keep(&mut self, branch: Branch) -> u32 {
        if self.abandoned.len() == BRANCHES_MAX {
            let (oldest, _) = self.abandoned.remove(0);
            self.replaced.retain(|replaced| replaced.branch != oldest);
        }
        self.last_number += 1;
        self.abandoned.push((self.last_number, branch));
        self.last_number
    }

    pub(super) fn take(&mut self, number: u32) -> Option<Branch> {
        let index = self.abandoned.iter().position(|(it, _)| *it == number)?;
        Some(self.abandoned.remove(index).1)
    }

    /// Each branch with its number, as this run with the interventions of that branch.
    pub(super) fn saved(&self, run: &SavedRun) -> Vec<(u32, SavedRun)> {
        let save = |branch: &Branch| SavedRun {
            interventions: branch.interventions.iter().map(|made| made.saved.clone()).collect(),
            suspension: branch.suspension.clone(),
            digests: Vec::new(),
            position: None,
            ..run.clone()
        };
        self.abandoned.iter().map(|(number, branch)| (*number, save(branch))).collect()
    }

    pub(super) fn list(&self) -> Vec<view_model::Branch> {
        let line = |(number, branch): &(u32, Branch)| view_model::Branch {
            number: *number,
            from_us: branch.from.0,
            to_us: branch.tip.0,
            label: branch.label.clone(),
        };
        self.abandoned.iter().map(line).collect()
    }
}

impl Branch {
    /// How many interventions at its start are also those of this script.
    pub(super) fn shared_interventions(&self, script: &Script<Cluster>) -> usize {
        let pairs = script.interventions.iter().zip(&self.interventions);
        pairs.take_while(|(a, b)| a.saved == b.saved).count()
    }

    /// The first time at which it differs from this script.
    pub(super) fn fork_time(&self, script: &Script<Cluster>) -> Option<Micros> {
        let shared = self.shared_interventions(script);
        let differing = [script.interventions.get(shared), self.interventions.get(shared)];
        let mut times: Vec<u64> =
            differing.into_iter().flatten().map(|it| it.saved.at_us).collect();
        if script.suspension != self.suspension {
            times.extend(script.suspension.iter().chain(&self.suspension).map(|it| it.at_us));
        }
        times.into_iter().min().map(Micros)
    }
}
