//! Client settings, and the generated workload.

use protocol::{Micros, NodeId, Span};

use crate::ShortString;
use crate::machine::Operation;
use crate::message::ReadMode;
use crate::request::Serial;

/// Client settings: think time, timeouts and retries.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Workload {
    /// The servers that clients can contact.
    pub servers: Vec<NodeId>,
    /// The pause between generated operations; `None` if clients act only on commands.
    pub think: Option<Span>,
    /// The request timeout.
    pub timeout: Micros,
    /// Delay before the first retry. It doubles with each further retry, up to five times.
    pub backoff: Micros,
    /// Maximum number of attempts for one request.
    pub attempts: u32,
    /// The read mode that clients request.
    pub reads: ReadMode,
    /// Whether clients have a session, so that they can safely retry writes.
    pub sessions: bool,
    /// Whether a session is opened by an entry of its own (Raft thesis §6.3). Otherwise servers know
    /// it by the client's id (Raft §8).
    pub registers: bool,
}

/// The default workload: a fixed cycle of operations, different from client to client.
pub fn generated_operation(client: NodeId, serial: Serial) -> Operation {
    let string = |text: &str| text.parse::<ShortString>().expect("the string is short");
    let n = serial.0 & 0xf_ffff;
    let key = string(["x", "y", "z"][(n as usize / 4 + usize::from(client.0)) % 3]);
    let value = |n: u32| ShortString::number(n % 1_000);
    match n % 4 {
        0 => Operation::Put { key, value: value(n) },
        1 => Operation::Get { key },
        2 => Operation::CompareAndSet { key, expected: value(n - 2), value: value(n) },
        _ if n % 16 == 15 => Operation::Delete { key },
        _ => Operation::Put { key, value: value(n) },
    }
}
