//! The state of the servers in one sentence.

use javascript::{Report, printable};
use protocol::NodeId;
use sim::{Reference, Sentence, World, sentence};
use system_api::Cluster;
use view_model::Narration;

use crate::nodes::reports;

pub(crate) fn summary(world: &World<Cluster>) -> Narration {
    let headline = decision(world).or_else(|| leadership(world)).unwrap_or_else(|| running(world));
    Narration::new(headline, "")
}

fn decision(world: &World<Cluster>) -> Option<Sentence> {
    let value = reports(world).find_map(|(_, report)| report.decided())?;
    let nodes = matching(world, |report| report.decided() == Some(value));
    let has = if nodes.len() == 1 { "has" } else { "have" };
    let (nodes, value) = (world.config().roster.list(nodes), printable(&value.to_string(), 30));
    Some(sentence!(world, "{} {has} decided {value}.", nodes))
}

fn leadership(world: &World<Cluster>) -> Option<Sentence> {
    let leaders = reports(world).filter(|(_, report)| report.is_leader());
    if let Some((node, report)) = leaders.max_by_key(|(_, report)| report.term()) {
        let commit = report.commit_index().filter(|index| 0 < *index);
        let commit = commit.map_or_else(String::new, |it| format!(", with commit index {it}"));
        let Some(term) = report.term().map(Reference::epoch) else {
            return Some(sentence!(world, "{} is the leader{commit}.", node));
        };
        return Some(sentence!(world, "{} leads term {}{commit}.", node, term));
    }
    world.config().election().and(reports(world).next())?;
    let candidates = matching(world, Report::is_candidate);
    let are = match candidates.len() {
        0 => return Some("No server reports that it is the leader.".into()),
        1 => "is a candidate",
        _ => "are candidates",
    };
    Some(sentence!(world, "No leader: {} {are}.", world.config().roster.list(candidates)))
}

fn matching(world: &World<Cluster>, is_wanted: impl Fn(&Report) -> bool) -> Vec<NodeId> {
    reports(world).filter(|(_, report)| is_wanted(report)).map(|(node, _)| node).collect()
}

fn running(world: &World<Cluster>) -> Sentence {
    let (up, all) = (reports(world).count(), world.config().roster.servers().count());
    let servers = if all == 1 { "1 server is".to_owned() } else { format!("{all} servers are") };
    Sentence::from(match up {
        _ if world.hosts().all(|(_, host)| host.boots == 0) => format!("{servers} about to start."),
        0 => "No server is running.".to_owned(),
        _ if up == all => format!("{servers} running."),
        1 => format!("1 of {all} servers is running."),
        _ => format!("{up} of {all} servers are running."),
    })
}
