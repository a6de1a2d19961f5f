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
    world.config().election()?;
    let candidates = matching(world, Report::is_candidate);
    let are = match candidates.len() {
        0 => return Some("There is no leader.".into()),
        1 => "is a candidate",
        _ => "are candidates",
    };
    Some(sentence!(world, "No leader: {} {are}.", world.config().roster.list(candidates)))
}

fn matching(world: &World<Cluster>, is_wanted: impl Fn(&Report) -> bool) -> Vec<NodeId> {
    reports(world).filter(|(_, report)| is_wanted(report)).map(|(node, _)| node).collect()
}

/// It is the same before and after the start, because the page keeps it until the next key event.
fn running(world: &World<Cluster>) -> Sentence {
    let servers = || world.config().roster.servers();
    let is_down = |node: &NodeId| world.host(*node).is_some_and(|it| 0 < it.boots && !it.is_up());
    let all = servers().count();
    Sentence::from(match all - servers().filter(is_down).count() {
        0 => "All servers are down.".to_owned(),
        1 if all == 1 => "One server runs the code.".to_owned(),
        1 => format!("1 of {all} servers is up."),
        up if up == all => format!("{all} servers run the code."),
        up => format!("{up} of {all} servers are up."),
    })
}
