//! Raft for the model checker, with default bounds for each rule that can be switched off: the
//! smallest cluster and the fewest timeouts, crashes and duplicates that lead to a violation, if a
//! search of reasonable size gets there.

use sim::saved::Setting;
use sim::{Choice, World};
use verify::search::{Bounds, ModelChecker, Searched, Usual};

use crate::config::ClusterConfig;
use crate::flaws::FLAWS;
use crate::script;
use crate::system::Cluster;

/// The model checker for this system.
pub const MODEL_CHECKER: ModelChecker = ModelChecker::of::<Cluster>();

impl Searched for Cluster {
    fn said(world: &World<Self>, choice: &Choice<Self::Node>) -> String {
        script::words(world, choice)
    }

    fn timer_name(timer: kv::Timer) -> &'static str {
        lab::kit::timer_name(&script::TIMERS, timer)
    }

    fn timer_names(_: &ClusterConfig) -> Vec<&'static str> {
        script::TIMERS.iter().map(|(name, _)| *name).collect()
    }

    fn needs_clock(config: &ClusterConfig) -> Option<&'static str> {
        let by_lease = config.store.workload.reads == kv::How::Lease;
        by_lease
            .then_some("Setting “reads”: leases need a running clock, but time does not advance in a model check")
    }

    fn usual((): (), flaw: Option<&str>) -> (Vec<Setting>, Bounds) {
        let known = USUAL.iter().find(|usual| Some(usual.flaw) == flaw);
        let needs =
            FLAWS.iter().find(|known| Some(known.name) == flaw).map_or(&[][..], |flaw| flaw.needs);
        known.unwrap_or(&CORRECT).bounds(&[("think", "off")], flaw, needs)
    }
}

/// Default bounds without a flaw: one election, one entry, and no faults.
const CORRECT: Usual = Usual {
    flaw: "",
    servers: "3",
    settings: &[],
    timeouts: &[("election", 1)],
    crashes: 0,
    duplicates: 0,
    workload: &["c1 put x 1 to leader"],
};

/// Default bounds for each flaw. Those without a line need more than a search of reasonable size.
const USUAL: &[Usual] = &[
    Usual {
        flaw: "vote-not-durable",
        timeouts: &[("election", 2)],
        crashes: 1,
        workload: &[],
        ..CORRECT
    },
    Usual {
        flaw: "commit-past-match",
        settings: &[("max-inflight", "1")],
        timeouts: &[("election", 2), ("heartbeat", 1)],
        workload: &[],
        ..CORRECT
    },
    Usual {
        flaw: "truncate-always",
        settings: &[("max-inflight", "1")],
        timeouts: &[("election", 1), ("heartbeat", 1)],
        workload: &[],
        ..CORRECT
    },
    Usual {
        flaw: "pre-vote-counted",
        settings: &[("pre-vote", "on")],
        timeouts: &[("election", 2)],
        workload: &[],
        ..CORRECT
    },
    Usual { flaw: "half-quorum", timeouts: &[("election", 2)], workload: &[], ..CORRECT },
    Usual {
        flaw: "vote-cleared",
        // With both off, a server steps down sooner, and its log gets no longer than the others'.
        settings: &[("pre-vote", "off"), ("noop", "off")],
        timeouts: &[("election", 2)],
        workload: &[],
        ..CORRECT
    },
    Usual {
        flaw: "old-append-reply",
        timeouts: &[("election", 2)],
        crashes: 1,
        workload: &[],
        ..CORRECT
    },
    Usual {
        flaw: "votes-counted-twice",
        servers: "4",
        timeouts: &[("election", 2)],
        duplicates: 2,
        workload: &[],
        ..CORRECT
    },
    Usual { flaw: "ack-before-disk", workload: &[], ..CORRECT },
    Usual { flaw: "answer-before-commit", timeouts: &[("election", 2)], ..CORRECT },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flaw_is_searched_with_what_it_needs_to_do_harm() {
        for flaw in FLAWS {
            let has_bounds = USUAL.iter().any(|usual| usual.flaw == flaw.name);
            assert_eq!(flaw.searched, has_bounds, "{}", flaw.name);
            let (settings, _) = Cluster::usual((), Some(flaw.name));
            for (key, value) in flaw.needs {
                let set: Vec<&str> = settings
                    .iter()
                    .filter(|there| there.key == *key)
                    .map(|there| there.value.as_str())
                    .collect();
                assert!(set == [*value] || has_bounds && set.len() == 1, "{}: {key}", flaw.name);
            }
        }
    }
}
