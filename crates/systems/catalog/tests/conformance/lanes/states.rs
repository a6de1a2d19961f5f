//! Reads the topics that follow from the states of nodes: the chosen value and who has learned it,
//! the masters of Redis, and the list of each caller.

use std::collections::BTreeMap;

use protocol::{NodeId, NodeSet};
use serde_json::Value;
use view_model::{LaneValue, Proposal, Topic};

use super::cluster::{Cluster, filter, notes, text};
use super::{Instant, Reader, Verdict};

#[derive(Default)]
pub(super) struct States {
    /// The acceptors of each ballot and value.
    accepted: BTreeMap<(String, String), NodeSet>,
    has_proposal: bool,
    /// The callers whose load balancer has had an instance since they started.
    informed: NodeSet,
}

impl States {
    fn check_paxos(&self, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        let prefix = if cluster.config["roles"] == "apart" { "a" } else { "s" };
        let acceptors = cluster.group(prefix).count();
        let chosen = self.accepted.iter().filter(|(_, nodes)| acceptors < 2 * nodes.count());
        let mut chosen: Vec<Proposal> = chosen
            .map(|((ballot, value), _)| Proposal { value: value.clone(), ballot: ballot.clone() })
            .collect();
        // Several ballots may have chosen a value, and the lane must name one of them.
        if let LaneValue::Chosen(told) = now.value(&Topic::Chosen) {
            chosen.sort_by_key(|proposal| (proposal.value.clone(), !told.contains(proposal)));
        }
        chosen.dedup_by_key(|proposal| proposal.value.clone());
        let expected = match (chosen.is_empty(), self.has_proposal) {
            (true, false) => LaneValue::Idle,
            (true, true) => LaneValue::Nobody,
            (false, _) => LaneValue::Chosen(chosen.into()),
        };
        now.expect(&Topic::Chosen, &expected)?;
        let learners = filter(cluster.up, |node| {
            !["", "nothing"].contains(&text(&cluster.state(node)["Learner"]["Learned"]))
        });
        now.expect(&Topic::Learned, &LaneValue::of_nodes(learners))
    }

    fn list(&self, cluster: &Cluster, caller: NodeId) -> LaneValue {
        let memory = &cluster.state(caller)["In memory"];
        if !cluster.up.contains(caller) {
            return LaneValue::Idle;
        }
        if !self.informed.contains(caller) && memory["Cached list"] != "none" {
            return LaneValue::Nobody;
        }
        let listed = cluster.named(text(&memory["Load balancer"]));
        let able = filter(cluster.group("i").intersection(cluster.contacts(caller)), |instance| {
            cluster.state(instance)["In memory"]["Phase"] == "serving"
        });
        LaneValue::List { dead: listed.without(able), missing: able.without(listed) }
    }
}

impl Reader for States {
    fn read(&mut self, step: &Value, cluster: &Cluster) {
        let Some(node) = cluster.node(&step["node"]) else { return };
        self.has_proposal |= notes(step).any(|(code, _)| code == "asked-to-propose");
        // An acceptance counts once it is durable.
        let disk = &step["state"]["On disk: survives a crash"];
        if let Some(value) = disk["Accepted"].as_str().filter(|it| *it != "nothing") {
            let proposal = (text(&disk["in ballot"]).to_owned(), value.to_owned());
            self.accepted.entry(proposal).or_default().insert(node);
        }
        match text(&cluster.state(node)["In memory"]["Load balancer"]) {
            "" => self.informed.remove(node),
            "none" => {}
            _ => drop(self.informed.insert(node)),
        }
    }

    fn check(&mut self, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        match cluster.system.as_str() {
            "paxos" => self.check_paxos(cluster, now),
            "registry" => cluster.group("c").iter().try_for_each(|caller| {
                now.expect(&Topic::List(caller), &self.list(cluster, caller))
            }),
            "redis" if cluster.config["deployment"] != "sentinel" => {
                let has_client =
                    |master| cluster.group("c").iter().any(|it| cluster.has_link(master, it));
                let masters =
                    filter(cluster.group("s").intersection(cluster.running()), has_client);
                let expected =
                    if masters.is_empty() { LaneValue::Nobody } else { LaneValue::Nodes(masters) };
                now.expect(&Topic::Masters, &expected)
            }
            _ => Ok(()),
        }
    }
}
