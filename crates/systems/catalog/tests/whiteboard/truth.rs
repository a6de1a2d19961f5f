//! What a caption says of random moves is so in the state of the run, in every system.
//!
//! The checks read the sentences as a user does, and compare them with the logs, the nodes and the
//! deliveries. They share no code with the captions.

use std::collections::BTreeMap;

use playback::{ListedMove, Simulation};
use protocol::{NodeId, NodeSet};
use scene::{LogPanel, Panel, Window};
use sim::{Choice, World};
use synod_catalog::LISTINGS;
use system_api::whiteboard::{Position, plan_text};
use system_api::{Cluster, Role};
use verify::{Rng, SystemUnderTest};

use super::board;
use super::random::random_command;

/// The run before and after a move.
struct Change<'a> {
    system: &'a str,
    before: World<Cluster>,
    sim: &'a Simulation,
    made: ListedMove,
    /// The nodes to which its steps deliver anything.
    receivers: NodeSet,
    /// The most entries that any server has known to be committed before it.
    committed_before: u64,
}

/// How often each kind of claim has been judged, and the false ones.
#[derive(Default)]
struct Tally {
    judged: BTreeMap<&'static str, usize>,
    false_claims: Vec<String>,
}

fn logs(sim: &Simulation) -> Option<LogPanel> {
    let mut panels = sim.scene(Window::default()).panels.into_iter();
    panels.find_map(|panel| if let Panel::Log(log) = panel { Some(log) } else { None })
}

fn committed(sim: &Simulation) -> u64 {
    logs(sim).map_or(0, |log| log.rows.iter().map(|row| row.commit).max().unwrap_or(0))
}

impl Change<'_> {
    fn world(&self) -> &World<Cluster> {
        self.sim.whiteboard().world()
    }

    fn nodes(&self, text: &str) -> NodeSet {
        let words = text.split(|sign: char| !sign.is_alphanumeric());
        words.filter_map(|word| self.world().config().roster.node(word)).collect()
    }

    fn value(&self, node: NodeId, key: &str) -> Option<String> {
        let values = self.world().config().system.condition_values(self.world(), node);
        values.into_iter().rfind(|(own, _)| *own == key).map(|(_, value)| value)
    }

    /// Whether a condition of a script holds for this node.
    fn is_so(&self, node: NodeId, state: &str) -> bool {
        let text = format!("{} {state}", self.world().name(node));
        Cluster::holds(
            &Cluster::condition(self.world().config(), &text).unwrap(),
            self.world(),
            &[],
        )
    }

    fn epoch(&self, world: &World<Cluster>, node: NodeId) -> Option<u64> {
        self.world().config().system.status(world, node).epoch.map(|epoch| epoch.number)
    }

    /// Each claim of one sentence, with whether it is true.
    #[expect(clippy::too_many_lines, reason = "a row for each kind of sentence")]
    fn claims(&self, sentence: &str) -> Vec<(&'static str, bool)> {
        let (world, audience) = (self.world(), &self.made.audience);
        let system = world.config().system;
        let (clause, hearers) = sentence.split_once(", heard ").unwrap_or((sentence, ""));
        let words: Vec<&str> =
            clause.split(' ').map(|word| word.trim_matches(['“', '”'])).collect();
        let subject_end =
            words.iter().position(|word| *word != "and" && self.nodes(word).is_empty());
        let (subject, predicate) = words.split_at(subject_end.unwrap_or(0));
        let subjects = self.nodes(&subject.join(" "));
        let all = |holds: &dyn Fn(NodeId) -> bool| subjects.iter().all(holds);
        let number = |word: &str| word.parse::<u64>().unwrap();
        let mut claims = Vec::new();

        if !hearers.is_empty() {
            let named = if hearers == "by all" { audience.heard } else { self.nodes(hearers) };
            claims.push((
                "hearers",
                named == audience.heard && named.without(self.receivers).is_empty(),
            ));
        }
        if hearers == "by all" {
            let voters: NodeSet = world.config().roster.voters().collect();
            claims
                .push(("all", voters.without(audience.heard).without(audience.actors).is_empty()));
        }
        match predicate {
            ["appends", ..] if self.system == "raft" => {
                let log = logs(self.sim).unwrap();
                let last = |node: NodeId| log.rows[usize::from(node.0)].cells.last();
                let written = last(subjects.first().unwrap()).map(|cell| (cell.index, cell.term));
                let refusers: NodeSet = audience.refusals.iter().map(|(node, _)| *node).collect();
                let has_it = |node| last(node).map(|cell| (cell.index, cell.term)) == written;
                // A leader that has stepped down may have lost the entry again.
                if all(&|node| system.status(world, node).role == Role::Leader) {
                    claims.push(("written", audience.heard.without(refusers).iter().all(has_it)));
                    claims.push(("not written", !audience.missed.iter().any(has_it)));
                }
            }
            ["wins", "term", term] => {
                claims.push(("won", all(&|node| self.epoch(world, node) >= Some(number(term)))));
                let is_deposed = |node| self.epoch(world, node) > Some(number(term));
                let leads = |node| system.status(world, node).role == Role::Leader;
                claims.push(("leads", all(&|node| leads(node) || is_deposed(node))));
            }
            ["Entry", index, "is", "committed"]
            | ["All", "entries", "up", "to", index, "are", "committed"] => {
                let leader = audience.actors.union(audience.heard).iter();
                let log = logs(self.sim).unwrap();
                let commits = leader.filter_map(|node| log.rows.get(usize::from(node.0)));
                claims.push((
                    "committed",
                    commits.into_iter().any(|row| row.commit == number(index)),
                ));
            }
            ["Entry", index, "has", _, "copies,", "but", ..] => {
                claims.push(("not committed", self.committed_before < number(index)));
            }
            ["does", "not", "know", "yet", "that", "entry", index, ..] => {
                claims.push(("committed earlier", self.committed_before >= number(index)));
            }
            ["denies:" | "deny:" | "refuses:" | "refuse:" | "rejects" | "reject", ..] => {
                let refusers: NodeSet = audience.refusals.iter().map(|(node, _)| *node).collect();
                let is_listed = subjects.without(refusers).is_empty();
                claims.push(("refused", is_listed && subjects.without(self.receivers).is_empty()));
                if self.system == "paxos" {
                    let promise = |world, node| {
                        system
                            .condition_values(world, node)
                            .into_iter()
                            .rfind(|(key, _)| *key == "promised")
                    };
                    claims.push((
                        "promise kept",
                        all(&|it| promise(world, it) == promise(&self.before, it)),
                    ));
                }
            }
            ["accepts" | "accept", value] if self.system == "paxos" => {
                claims.push((
                    "accepted",
                    all(&|node| self.value(node, "accepted").as_deref() == Some(value)),
                ));
            }
            ["learns" | "learn", "that", value, "is", "chosen"] => {
                claims.push((
                    "chosen",
                    all(&|node| self.value(node, "learned").as_deref() == Some(value)),
                ));
            }
            ["Slot", slot, "is", "chosen"] => {
                let log = logs(self.sim).unwrap();
                let copies = log.rows.iter().filter(|row| row.cell(number(slot)).is_some());
                claims.push(("slot chosen", copies.count() > log.rows.len() / 2));
            }
            ["has" | "have", "prepared", ..] => {
                claims.push((
                    "prepared",
                    all(&|node| self.value(node, "prepared").as_deref() != Some("0")),
                ));
            }
            ["has", "the", "lowest", "znode,", ..] => {
                claims.push(("acts", all(&|node| self.is_so(node, "acts"))));
            }
            ["has", "set", "the", "key,", ..]
            | ["acquires" | "holds", ..]
            | ["leads", "with", ..] => {
                claims.push(("holds", all(&|node| self.is_so(node, "holds"))));
            }
            _ => {}
        }
        claims
    }
}

fn play(system: &str, seed: u64, tally: &mut Tally) {
    let (mut sim, mut rng) = (board(system, &[]), Rng::new(seed));
    let (mut commands, mut committed_before) = (Vec::new(), 0);
    for _ in 0..60 {
        let Some(command) = random_command(&sim, &mut rng) else { continue };
        let before = sim.whiteboard().world().clone();
        if sim.what_if(&command).is_err() {
            continue;
        }
        sim.finish_move();
        commands.push(command.clone());
        let made = sim.whiteboard().last_move().unwrap();
        let position = Position { world: &before, observed: &system_api::Observed::default() };
        let at = protocol::Micros(before.now().0 + 10);
        let steps = plan_text(position, at, &command).map_or_default(|planned| planned.steps);
        let receiver = |choice| if let Choice::Deliver(id) = choice { Some(id.to()) } else { None };
        let receivers = steps.into_iter().filter_map(|step| receiver(step.choice)).collect();

        let caption = format!("{} {}", made.summary, made.detail);
        let change = Change { system, before, sim: &sim, made, receivers, committed_before };
        for sentence in caption.trim_end().trim_end_matches('.').split(". ") {
            for (kind, is_true) in change.claims(sentence) {
                *tally.judged.entry(kind).or_default() += 1;
                if !is_true {
                    let moves = commands.join("; ");
                    tally.false_claims.push(format!("{system}, {kind}: “{caption}” after {moves}"));
                }
            }
        }
        committed_before = committed_before.max(committed(&sim));
    }
}

#[test]
#[ignore = "slow: plays many runs"]
fn captions_agree_with_the_state() {
    let mut tally = Tally::default();
    for listing in LISTINGS {
        let is_timed =
            synod_catalog::find(listing.name).unwrap().system.spec().whiteboard.is_timed();
        let seeds = if is_timed { test_tier::pick(2, 40) } else { test_tier::pick(25, 500) };
        (0..seeds).for_each(|seed| play(listing.name, seed, &mut tally));
    }
    tally.false_claims.sort_by_key(String::len);
    assert!(tally.false_claims.is_empty(), "{}", tally.false_claims.join("\n"));
    assert_eq!(tally.judged.len(), 17, "a kind of claim was never made: {:?}", tally.judged);
}
