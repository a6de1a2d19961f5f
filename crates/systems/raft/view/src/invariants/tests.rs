//! Raft without a state machine, and its logs, for the tests of the invariants.

use std::rc::Rc;

use protocol::{NodeId, NodeSet};
use raft::{Disk, Entry, Index, Message, Note, Output, Raft, Term};
use system_api::{
    Config, Data, NodeGroup, Protocol, Roster, SettingError, Settings, TimerSpec, data,
};

use super::{ServerLog, invariants};
use crate::has_raft::HasRaft;

/// Three servers that replicate numbers.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct BareRaft;

impl Protocol for BareRaft {
    type Node = Raft<u64>;
    type Config = Rc<raft::Config>;
    const TIMERS: &'static [TimerSpec<raft::Timer>] = &[];

    fn build(_: &mut Settings) -> Result<(Roster, Self::Config), SettingError> {
        let config = raft::Config::paper((0..3).map(NodeId).collect());
        Ok((Roster::new(vec![NodeGroup::servers(3)]), Rc::new(config)))
    }

    fn boot(config: &Self::Config, node: NodeId, disk: &Disk<u64>, _: u32) -> Raft<u64> {
        Raft::boot(Rc::clone(config), node, disk)
    }
}

impl HasRaft for BareRaft {
    type Op = u64;

    fn servers(config: &Config) -> NodeSet {
        config.roster.servers().collect()
    }

    fn raft_config(config: &Config) -> &raft::Config {
        config.nodes::<Rc<raft::Config>>()
    }

    fn raft(node: &Raft<u64>) -> Option<&Raft<u64>> {
        Some(node)
    }

    fn disk(disk: &Disk<u64>) -> Option<&Disk<u64>> {
        Some(disk)
    }

    fn raft_message(message: &Message<u64>) -> Option<&Message<u64>> {
        Some(message)
    }

    fn raft_note(note: &Note) -> Option<&Note> {
        Some(note)
    }

    fn applied(output: &Output<u64>) -> Option<(Index, &Entry<u64>)> {
        if let Output::Committed { index, entry } = output { Some((*index, entry)) } else { None }
    }

    fn op_text(op: &u64) -> String {
        op.to_string()
    }

    fn op_cell(op: &u64) -> String {
        op.to_string()
    }

    fn op_data(op: &u64) -> Data {
        data! { number: *op }
    }
}

/// An entry of this term with this operation.
pub(super) fn entry(term: u64, op: u64) -> Entry<u64> {
    Entry { op: Some(op), ..Entry::noop(Term(term)) }
}

/// A log of these terms; entries of one term at one index are the same in every log.
pub(super) fn log(terms: &[u64]) -> ServerLog<BareRaft> {
    let mut log = ServerLog::<BareRaft>::default();
    for (op, term) in (1..).zip(terms) {
        log.push(entry(*term, op));
    }
    log
}

#[test]
fn invariant_names_are_unique() {
    let invariants: Vec<_> =
        invariants::<BareRaft>().iter().map(|monitor| monitor.property()).collect();
    for (i, invariant) in invariants.iter().enumerate() {
        assert!(invariants[i + 1..].iter().all(|other| other.name != invariant.name));
        assert!(
            !invariant.statement.ends_with('.') && !invariant.source.is_empty(),
            "{invariant:?}"
        );
    }
}
