//! The requests to the JavaScript engine, and its responses.
//!
//! In the page the engine is a Wasm module of its own, so both cross the boundary as JSON text. A
//! *context* is one running copy of a program: one node, from its start to its crash.

pub mod limits;
pub mod listing;
pub mod tokens;

use serde::{Deserialize, Serialize};

use self::listing::Listing;

/// Sends a [`Request`] to an engine, and returns its [`Response`]. Both are JSON.
pub type Execute = fn(&str) -> String;

/// The JSON text of one value.
pub type Json = String;

/// A request to the engine.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Creates a context, runs the main file in it, and starts the node.
    Start {
        /// A number that identifies the context from now on.
        context: u32,
        /// The node's clocks.
        now: Clocks,
        /// The program, and the node that it is.
        boot: Boot,
    },
    /// Gives one input to a context.
    Step {
        /// The context.
        context: u32,
        /// The node's clocks.
        now: Clocks,
        /// The input.
        input: Input,
    },
    /// Frees a context.
    Drop {
        /// The context.
        context: u32,
    },
    /// Parses a file, and runs nothing.
    List {
        /// Its name.
        name: String,
        /// Its text.
        text: String,
    },
}

/// Everything that a node starts with.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Boot {
    /// The name and text of each file. The first is the main file.
    pub files: Vec<(String, String)>,
    /// The node's name: `s1`.
    pub id: String,
    /// The names of all servers, including this one.
    pub all: Vec<String>,
    /// The seed of its random numbers.
    pub seed: u64,
    /// The keys and values on its disk.
    pub disk: Vec<(String, Json)>,
    /// Whether a program that reads standard input gets Maelstrom's names and [`SERVICES`], and has
    /// to answer `init` and to state the `src` of its messages.
    #[serde(default)]
    pub maelstrom_rules: bool,
    /// The object `node.parameters`, unless it is empty.
    #[serde(default)]
    pub parameters: Option<Json>,
}

impl Boot {
    /// The position of the node among all servers, from 0.
    pub fn index(&self) -> usize {
        self.all.iter().position(|name| *name == self.id).unwrap_or(0)
    }
}

/// The names of Maelstrom's key-value services.
pub const SERVICES: [&str; 3] = ["lin-kv", "seq-kv", "lww-kv"];

/// The readings of a node's clocks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Clocks {
    /// The monotonic clock.
    pub monotonic_us: u64,
    /// The wall clock.
    pub wall_us: u64,
}

/// An input of a running node.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Input {
    /// A message from a server, or a request from a client, whose name starts with `c`.
    Message {
        /// The sender.
        src: String,
        /// The body, a JSON object.
        body: Json,
    },
    /// The timer with this name has expired.
    Timer(String),
}

/// The engine's response to a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Response {
    /// The code has returned, with these effects in order.
    Done(Vec<Effect>),
    /// The code has failed after these effects, and its context is gone.
    Failed(Vec<Effect>, Failure),
    /// The context does not exist, because the engine has been restarted.
    UnknownContext,
    /// The answer to [`Request::List`].
    Listed(Listing),
}

/// Something that the code did.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Effect {
    /// It reads Maelstrom's messages from standard input, so it does not expect to be restarted.
    UsesMaelstrom,
    /// It sent a message to a server or a client. The message waits for the preceding `Sync`.
    Send {
        /// The receiver.
        dest: String,
        /// The body, a JSON object with a `type`.
        body: Json,
        /// The line that sent it.
        location: Option<Location>,
        /// What the picture calls it.
        words: Option<String>,
    },
    /// It sent a message with another node's name as its `src`, which Maelstrom's rules allow.
    Forward {
        /// The sender that the receiver sees.
        src: String,
        /// The receiver.
        dest: String,
        /// The body, a JSON object with a `type`.
        body: Json,
        /// The line that sent it.
        location: Option<Location>,
    },
    /// It answered `init` under Maelstrom's rules, at this line.
    Initialised(Option<Location>),
    /// It set a timer, which replaces any other of that name.
    SetTimer {
        /// The name. [`CALLBACK_TIMER`] stands for the next `setTimeout` or `setInterval`.
        name: String,
        /// The shortest duration.
        min_us: u64,
        /// The longest duration.
        max_us: u64,
    },
    /// It cancelled the timer with this name.
    ClearTimer(String),
    /// It changed a key on its disk, perhaps with words for the picture.
    Write(String, Change, Option<String>),
    /// It asked for all its writes to become durable.
    Sync,
    /// One of the values that it reports has changed.
    Report(String, Change),
    /// It narrated its step with this predicate, at this line, and perhaps as a key note.
    Say(String, Option<Location>, Option<KeyMark>),
    /// It gave its step this label.
    Label(String),
    /// It changed its row in the table of states.
    Show {
        /// The row, a JSON object.
        row: Json,
        /// The colour of the node.
        tone: Option<Tone>,
    },
    /// It changed the value that its node shows. Empty for none.
    ShowValue(String),
    /// It showed a set of servers.
    ShowSet(ServerSet),
    /// It printed a line on its console.
    Print(String),
    /// It has a likely mistake that does not stop it, such as a misspelt handler.
    Warn(String),
}

/// The arguments of `node.showSet`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerSet {
    /// The name, which all servers share.
    pub name: String,
    /// The positions of its members among all servers, in order. Empty to remove the set.
    pub members: Vec<u8>,
    /// The number of members that would make it complete.
    pub need: Option<u8>,
}

/// The second argument of `node.say`, which makes its text a key note.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyMark {
    /// From 1 to [`limits::RANK`]. An outcome quotes the highest.
    pub rank: u8,
    /// Whether it keeps the service going, so that it is worth quoting even if it is not new.
    pub is_routine: bool,
}

/// A colour that a program can give to its node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Tone {
    /// It has reached its goal.
    Good,
    /// It waits, or is in doubt.
    Warning,
    /// Something is wrong with it.
    Bad,
}

/// The name of the timer that runs the earliest callback of `setTimeout` and `setInterval`.
pub const CALLBACK_TIMER: &str = "setTimeout";

/// A change of a value. That of an array is relative, so that a growing log takes linear space.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum Change {
    /// The value is now this, which is not an array.
    Set(Json),
    /// The value is now an array.
    Splice {
        /// The number of elements that it keeps from the previous value.
        keep: u32,
        /// The elements that follow them.
        append: Vec<Json>,
    },
    /// The key no longer has a value.
    Remove,
}

/// A line of a program.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Location {
    /// The name of the file.
    pub file: String,
    /// The line, from 1.
    pub line: u32,
}

/// Why the code has stopped.
#[derive(Clone, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Failure {
    /// The kind of cause.
    pub kind: FailureKind,
    /// The cause for the user, without the node, the line or a full stop.
    pub message: String,
    /// The line, if it is known.
    pub location: Option<Location>,
}

/// The kind of a [`Failure`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum FailureKind {
    /// A file is not valid JavaScript.
    Syntax,
    /// An exception was not caught, or an interface was misused.
    Exception,
    /// The code needs something that Synod lacks, so it may well be correct.
    Unsupported,
    /// A limit on counted work was reached. This is reproducible.
    Limit,
    /// The limit on memory or real time was reached, which may differ between machines.
    Backstop,
}
