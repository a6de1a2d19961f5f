//! The service of these tests: a single integer register.

use protocol::{Micros, NodeId};
use synod_pbft::{Encode, Encoder, Service};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct Register(pub u64);

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(crate) enum Operation {
    /// Adds to the value, and returns the sum.
    Add(u64),
    /// Writes a value, and returns the previous one.
    Swap(u64),
    /// Returns the execution time.
    Time,
}

impl Service for Register {
    const USES_TIME: bool = true;

    type Operation = Operation;
    type Output = u64;

    fn apply(&mut self, _: NodeId, operation: &Operation, time: Micros) -> u64 {
        match *operation {
            Operation::Add(amount) => {
                self.0 += amount;
                self.0
            }
            Operation::Swap(value) => std::mem::replace(&mut self.0, value),
            Operation::Time => time.0,
        }
    }

    fn generate_operation(client: NodeId, count: u64) -> Operation {
        Operation::Swap(u64::from(client.0) * 1_000 + count)
    }

    fn falsify(result: &u64) -> u64 {
        result + 1_000_000
    }
}

impl Encode for Register {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0);
    }
}

impl Encode for Operation {
    fn encode(&self, sink: &mut impl Encoder) {
        match self {
            Self::Add(amount) => (1, amount).encode(sink),
            Self::Swap(value) => (2, value).encode(sink),
            Self::Time => sink.word(3),
        }
    }
}
