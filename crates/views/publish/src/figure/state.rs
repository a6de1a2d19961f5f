//! What the reader has chosen in a figure, and what follows from it.

use std::ops::RangeInclusive;

use run_format::deck::ConceptFigure;

/// The names of the two sets.
pub const SET_NAMES: [&str; 2] = ["P", "Q"];
const SERVERS: RangeInclusive<usize> = 3..=7;
const FAULTS: RangeInclusive<usize> = 1..=3;
const REPLICAS_MAX: usize = 10;

/// The state of a figure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FigureState {
    /// For each of two sets, whether each server is in it.
    ChosenSets([Vec<bool>; 2]),
    /// Two quorums of `replicas - faults` that overlap as little as they can.
    Byzantine {
        /// The number of faulty replicas.
        faults: usize,
        /// The number of all replicas.
        replicas: usize,
    },
}

/// An input of the reader. A number outside its range is ignored.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    /// Adds a server to a set, or removes it.
    Toggle {
        /// The index of the set.
        set: usize,
        /// The index of the server.
        server: usize,
    },
    /// Sets the number of servers.
    Size(usize),
    /// Sets the number of faulty servers.
    Faults(usize),
}

/// A number that the reader can change.
pub struct Quantity {
    /// Its name.
    pub label: &'static str,
    /// Its current value.
    pub value: usize,
    /// Its allowed values.
    pub range: RangeInclusive<usize>,
    /// The input that sets it.
    pub change: fn(usize) -> Change,
}

/// What a figure shows.
pub struct Diagram {
    /// The servers, in order.
    pub servers: Vec<Server>,
    /// The size of a quorum.
    pub quorum: usize,
    /// Whether both sets are quorums, and share a correct server.
    pub is_safe: bool,
    /// What follows from the two sets.
    pub conclusion: String,
    /// Why it follows.
    pub reason: String,
}

/// A server of a figure.
#[derive(Clone, Copy)]
pub struct Server {
    /// Whether it is in each set.
    pub sets: [bool; 2],
    /// Whether it may lie.
    pub is_faulty: bool,
}

/// The name of the server with this index.
pub fn name(server: usize) -> String {
    format!("s{}", server + 1)
}

impl FigureState {
    /// The state with which a figure opens. None if the reader cannot change it.
    pub fn new(figure: ConceptFigure) -> Option<Self> {
        match figure {
            ConceptFigure::QuorumIntersection => Some(Self::with_least_overlap(5, [3, 3])),
            ConceptFigure::ByzantineQuorums => Some(Self::Byzantine { faults: 1, replicas: 4 }),
            ConceptFigure::RaftRoles => None,
        }
    }

    /// The opening state with one server fewer where it matters.
    pub fn counterexample(figure: ConceptFigure) -> Option<Self> {
        match figure {
            ConceptFigure::QuorumIntersection => Some(Self::with_least_overlap(5, [3, 2])),
            ConceptFigure::ByzantineQuorums => Some(Self::Byzantine { faults: 1, replicas: 3 }),
            ConceptFigure::RaftRoles => None,
        }
    }

    /// The first servers and the last servers, as sets of these sizes.
    fn with_least_overlap(count: usize, [first, last]: [usize; 2]) -> Self {
        let all = || 0..count;
        Self::ChosenSets([
            all().map(|it| it < first).collect(),
            all().map(|it| count - last <= it).collect(),
        ])
    }

    /// The sets whose members the reader chooses.
    pub fn chosen_sets(&self) -> &[Vec<bool>] {
        match self {
            Self::ChosenSets(sets) => sets,
            Self::Byzantine { .. } => &[],
        }
    }

    /// The numbers that the reader can change.
    pub fn quantities(&self) -> Vec<Quantity> {
        let quantity = |label, value, range, change| Quantity { label, value, range, change };
        let size: fn(usize) -> Change = Change::Size;
        match *self {
            Self::ChosenSets(ref sets) => vec![quantity("Servers", sets[0].len(), SERVERS, size)],
            Self::Byzantine { faults, replicas } => vec![
                quantity("Replicas, n", replicas, replica_range(faults), size),
                quantity("Faulty, f", faults, FAULTS, Change::Faults),
            ],
        }
    }

    /// Follows an input of the reader.
    pub fn apply(&mut self, change: Change) {
        match (&mut *self, change) {
            (Self::ChosenSets(sets), Change::Toggle { set, server }) => sets[set][server] ^= true,
            (Self::ChosenSets(_), Change::Size(count)) if SERVERS.contains(&count) => {
                *self = Self::with_least_overlap(count, [count / 2 + 1; 2]);
            }
            (Self::Byzantine { faults, replicas }, Change::Size(count))
                if replica_range(*faults).contains(&count) =>
            {
                *replicas = count;
            }
            (Self::Byzantine { faults, replicas }, Change::Faults(count))
                if FAULTS.contains(&count) =>
            {
                (*faults, *replicas) = (count, (*replicas).max(*replica_range(count).start()));
            }
            _ => {}
        }
    }

    /// What the figure shows in this state.
    pub fn diagram(&self) -> Diagram {
        match *self {
            Self::ChosenSets(ref sets) => chosen(sets),
            Self::Byzantine { faults, replicas } => byzantine(faults, replicas),
        }
    }
}

/// With fewer than `2f` replicas, two quorums would leave some out.
fn replica_range(faults: usize) -> RangeInclusive<usize> {
    (2 * faults).max(3)..=REPLICAS_MAX
}

fn chosen([first, second]: &[Vec<bool>; 2]) -> Diagram {
    let server = |(a, b): (&bool, &bool)| Server { sets: [*a, *b], is_faulty: false };
    let servers: Vec<Server> = first.iter().zip(second).map(server).collect();
    let (count, shared) = (servers.len(), shared_names(&servers));
    let [a, b] = [first, second].map(|set| set.iter().filter(|is_member| **is_member).count());
    let quorum = count / 2 + 1;
    let is_safe = quorum <= a.min(b);
    let conclusion = if shared.is_empty() {
        "P and Q share no server.".to_owned()
    } else if is_safe {
        format!("Both majorities contain {}.", list(&shared))
    } else {
        format!("P and Q share {}.", list(&shared))
    };
    let reason = if count < a + b {
        let least = match a + b - count {
            1 => "one server".to_owned(),
            least => format!("{least} servers"),
        };
        format!(
            "{a} + {b} is more than {count}, so two sets of these sizes always share at least {least}."
        )
    } else if shared.is_empty() {
        format!(
            "{a} + {b} servers fit side by side in {count}, so two such groups could decide apart."
        )
    } else {
        format!("That is luck: {a} + {b} servers fit side by side in {count}.")
    };
    Diagram { servers, quorum, is_safe, conclusion, reason }
}

fn byzantine(faults: usize, replicas: usize) -> Diagram {
    let (quorum, overlap, needed) = (replicas - faults, replicas - 2 * faults, 3 * faults + 1);
    // The faulty replicas fill the overlap first, which is the worst case.
    let first_faulty = faults.min(quorum - faults);
    let server = |index| Server {
        sets: [index < quorum, faults <= index],
        is_faulty: (first_faulty..first_faulty + faults).contains(&index),
    };
    let servers: Vec<Server> = (0..replicas).map(server).collect();
    let is_safe = faults < overlap;
    let conclusion = match overlap {
        0 => "Unsafe: two quorums can miss each other.".to_owned(),
        _ if is_safe => "Safe: two quorums share a correct replica.".to_owned(),
        _ => format!("Unsafe: {} can lie to both quorums.", list(&shared_names(&servers))),
    };
    let argument = if is_safe {
        format!("Any two share at least {overlap}, and only {faults} can lie.")
    } else {
        format!("Safety needs 3f + 1 = {needed} replicas.")
    };
    let reason =
        format!("A quorum is n − f = {quorum}, because {faults} may never answer.\n{argument}");
    Diagram { servers, quorum, is_safe, conclusion, reason }
}

fn shared_names(servers: &[Server]) -> Vec<String> {
    (0..servers.len()).filter(|index| servers[*index].sets == [true; 2]).map(name).collect()
}

/// `s1, s2 and s3`
fn list(names: &[String]) -> String {
    match names {
        [others @ .., last] if !others.is_empty() => format!("{} and {last}", others.join(", ")),
        _ => names.concat(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn has_correct_shared(diagram: &Diagram) -> bool {
        diagram.servers.iter().any(|it| it.sets == [true; 2] && !it.is_faulty)
    }

    #[test]
    fn majorities_always_intersect() {
        for count in SERVERS {
            for bits in 0..1_usize << (2 * count) {
                let set =
                    |shift: usize| (0..count).map(|it| bits >> (shift + it) & 1 == 1).collect();
                let diagram = FigureState::ChosenSets([set(0), set(count)]).diagram();
                assert!(!diagram.is_safe || has_correct_shared(&diagram), "{count} {bits:b}");
            }
        }
    }

    #[test]
    fn smaller_set_can_miss_majority() {
        let mut state = FigureState::new(ConceptFigure::QuorumIntersection).unwrap();
        assert_eq!(state.diagram().conclusion, "Both majorities contain s3.");
        state.apply(Change::Toggle { set: 1, server: 2 });
        assert_eq!(state, FigureState::counterexample(ConceptFigure::QuorumIntersection).unwrap());
        assert!(state.diagram().conclusion.starts_with("P and Q share no server"));
    }

    #[test]
    fn correct_overlap_needs_3f_plus_1() {
        for faults in FAULTS {
            for replicas in replica_range(faults) {
                let diagram = byzantine(faults, replicas);
                assert_eq!(diagram.is_safe, 3 * faults < replicas);
                assert_eq!(has_correct_shared(&diagram), diagram.is_safe);
                assert_eq!(diagram.servers.iter().filter(|it| it.is_faulty).count(), faults);
            }
        }
    }

    #[test]
    fn numbers_stay_in_range() {
        let mut state = FigureState::new(ConceptFigure::ByzantineQuorums).unwrap();
        for change in [Change::Faults(0), Change::Faults(3), Change::Size(5), Change::Size(11)] {
            state.apply(change);
        }
        assert_eq!(state, FigureState::Byzantine { faults: 3, replicas: 6 });
    }
}
