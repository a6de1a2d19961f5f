//! Default model-checking bounds for each injected bug: the smallest cluster and the fewest
//! timeouts, crashes and duplicates that expose it.

use system_api::{CheckPreset, Config, ModelChecking};
use verify::model_check::ModelChecker;

use crate::bugs::BUGS;
use crate::config::ClusterConfig;
use crate::system::RaftKv;

/// The model checker for this system.
pub const MODEL_CHECKER: ModelChecker = ModelChecker::of::<RaftKv>();

impl ModelChecking for RaftKv {
    fn presets(&self) -> &'static [CheckPreset] {
        MODEL_CHECKS
    }

    fn extra_settings(&self, bug: &str) -> &'static [(&'static str, &'static str)] {
        BUGS.iter().find(|known| known.name == bug).map_or(&[], |bug| bug.needs)
    }

    fn needs_clock(&self, config: &Config) -> Option<&'static str> {
        let by_lease = ClusterConfig::of(config).store.workload.reads == kv_server::ReadMode::Lease;
        by_lease
            .then_some("Setting “reads”: leases need a running clock, but time does not advance in a model check")
    }
}

const THREE_SERVERS: (&str, &str) = ("servers", "3");
const ONE_CLIENT: (&str, &str) = ("clients", "1");
const NO_WORKLOAD: (&str, &str) = ("think", "off");

/// Default bounds without a bug: one election, one entry, and no faults.
const BASELINE: CheckPreset = CheckPreset {
    settings: &[THREE_SERVERS, ONE_CLIENT, NO_WORKLOAD],
    timeouts: &[("election", 1)],
    workload: &["c1 put x 1 to leader"],
    ..CheckPreset::DEFAULT
};

/// Two elections and no client request.
const TWO_ELECTIONS: CheckPreset =
    CheckPreset { timeouts: &[("election", 2)], workload: &[], ..BASELINE };

/// The default bounds for each bug. Bugs that are not listed need too many states.
const MODEL_CHECKS: &[CheckPreset] = &[
    BASELINE,
    CheckPreset { bug: "vote-not-durable", crashes: 1, ..TWO_ELECTIONS },
    CheckPreset {
        bug: "commit-past-match",
        settings: &[THREE_SERVERS, ONE_CLIENT, NO_WORKLOAD, ("max-inflight", "1")],
        timeouts: &[("election", 2), ("heartbeat", 1)],
        workload: &[],
        ..BASELINE
    },
    CheckPreset {
        bug: "truncate-always",
        settings: &[THREE_SERVERS, ONE_CLIENT, NO_WORKLOAD, ("max-inflight", "1")],
        timeouts: &[("election", 1), ("heartbeat", 1)],
        workload: &[],
        ..BASELINE
    },
    CheckPreset {
        bug: "pre-vote-counted",
        settings: &[THREE_SERVERS, ONE_CLIENT, NO_WORKLOAD, ("pre-vote", "on")],
        ..TWO_ELECTIONS
    },
    CheckPreset { bug: "half-quorum", ..TWO_ELECTIONS },
    CheckPreset {
        bug: "vote-cleared",
        // With both off, a server steps down sooner, and its log gets no longer than the others'.
        settings: &[THREE_SERVERS, ONE_CLIENT, NO_WORKLOAD, ("pre-vote", "off"), ("noop", "off")],
        ..TWO_ELECTIONS
    },
    CheckPreset { bug: "old-append-reply", crashes: 1, ..TWO_ELECTIONS },
    CheckPreset {
        bug: "votes-counted-twice",
        settings: &[("servers", "4"), ONE_CLIENT, NO_WORKLOAD],
        duplicates: 2,
        ..TWO_ELECTIONS
    },
    CheckPreset { bug: "ack-before-disk", workload: &[], ..BASELINE },
    CheckPreset { bug: "answer-before-commit", timeouts: &[("election", 2)], ..BASELINE },
    CheckPreset { bug: "logs-not-compared", ..TWO_ELECTIONS },
    CheckPreset { bug: "second-vote", ..TWO_ELECTIONS },
    CheckPreset { bug: "old-term-append", ..TWO_ELECTIONS },
    CheckPreset { bug: "term-not-saved", crashes: 1, ..TWO_ELECTIONS },
];

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn model_checks_enable_required_settings() {
        for bug in BUGS {
            let has_bounds = MODEL_CHECKS.iter().any(|bounds| bounds.bug == bug.name);
            assert_eq!(bug.found_by_model_check, has_bounds, "{}", bug.name);
            let settings = (MODEL_CHECKER.defaults)(Some(bug.name)).0.config;
            for (key, value) in bug.needs {
                let matching = settings.iter().filter(|setting| setting.key == *key);
                let set: Vec<&str> = matching.map(|setting| setting.value.as_str()).collect();
                assert!(set == [*value] || has_bounds && set.len() == 1, "{}: {key}", bug.name);
            }
        }
    }
}
