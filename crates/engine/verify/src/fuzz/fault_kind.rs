//! The kinds of faults and other interventions in a fuzz run.

macro_rules! kinds {
    ($($kind:ident: $name:literal,)*) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub(super) enum FaultKind { $($kind,)* }

        impl FaultKind {
            pub(super) const ALL: &[Self] = &[$(Self::$kind,)*];

            pub(super) const fn name(self) -> &'static str {
                match self { $(Self::$kind => $name,)* }
            }
        }
    };
}

kinds! {
    Crash: "crash",
    PowerLoss: "power loss",
    RebootAndCampaign: "power loss, then immediate election timeout",
    LoseDisk: "disk wiped",
    ClientCrash: "client crash",
    Pause: "pause",
    Slow: "slow node",
    Fsync: "slow disk",
    Cpu: "slow CPU",
    Drift: "clock drift",
    Skew: "clock skew",
    Jump: "clock jump",
    PartitionLeader: "leader partitioned into a minority",
    Partition: "partition",
    Bridge: "bridge partition",
    Ring: "ring partition",
    Isolate: "isolation",
    Cut: "cut link",
    OneWay: "one-way link cut",
    Flap: "flapping connection",
    Clog: "clogged connection",
    Heal: "early heal of all links",
    Loss: "loss",
    SelectiveLoss: "loss of one message type",
    Duplication: "delayed duplicates",
    Delay: "higher latency on all links",
    LinkDelay: "higher latency on one link",
    Duplicate: "message duplicated",
    Replay: "message replayed late",
    Swap: "two messages reordered",
    Hold: "message held and released",
    Drop: "message dropped",
    DeliverNow: "message delivered immediately",
    Campaign: "forced election timeout",
    LeaderChange: "election in a partition, then a second partition",
    LateReply: "leader loses unsynced writes, then a late reply arrives",
    Requests: "burst of requests",
    AdminCommand: "administrative command to a leader",
    ConflictingCommands: "conflicting commands to two successive leaders",
    SlowClock: "leader's clock slow, other clocks fast, then an election",
}

impl FaultKind {
    /// The kinds that any run may draw. The last three are drawn separately, and only in some runs.
    pub(super) const DRAWN: &[Self] = Self::ALL.split_at(Self::ALL.len() - 3).0;

    /// The kinds that lead to rare states fastest.
    pub(super) const TARGETED: [Self; 17] = [
        Self::Crash,
        Self::PowerLoss,
        Self::RebootAndCampaign,
        Self::Slow,
        Self::Fsync,
        Self::PartitionLeader,
        Self::Isolate,
        Self::Clog,
        Self::Heal,
        Self::LinkDelay,
        Self::Duplication,
        Self::Duplicate,
        Self::Replay,
        Self::Hold,
        Self::Campaign,
        Self::LateReply,
        Self::Requests,
    ];

    pub(super) const fn index(self) -> usize {
        self as usize
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn fault_kinds_have_dense_indices_and_unique_names() {
        for (index, kind) in FaultKind::ALL.iter().enumerate() {
            assert_eq!(kind.index(), index);
            assert!(FaultKind::ALL[..index].iter().all(|other| other.name() != kind.name()));
        }
    }
}
