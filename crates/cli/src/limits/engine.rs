//! Calls the JavaScript engine, and shows the watchdog whose code is running.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::fmt;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use catalog::user_node::problem_files;
use javascript_wire::{Boot, Request};

/// Whose code a context runs.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Owner {
    /// The server with this name.
    Node(Arc<str>),
    Problem,
}

impl Owner {
    fn of(boot: Boot) -> Self {
        // A problem starts under the name of a server, so only its files tell it apart.
        let is_problem =
            boot.files.last().is_some_and(|(_, text)| boot.files == problem_files(text));
        if is_problem { Self::Problem } else { Self::Node(boot.id.into()) }
    }
}

impl fmt::Display for Owner {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Node(name) => f.write_str(name),
            Self::Problem => f.write_str("the problem"),
        }
    }
}

/// One step of the code of a node or a problem.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Step {
    /// Distinguishes it from the other steps of its thread.
    number: u64,
    pub(crate) owner: Owner,
    /// The simulated time since the node's start.
    pub(crate) uptime_us: u64,
}

/// The step that a thread is executing. Each has a lock of its own, so threads do not wait for
/// each other.
type Slot = Arc<Mutex<Option<Step>>>;

static SLOTS: Mutex<Vec<Slot>> = Mutex::new(Vec::new());

struct Thread {
    slot: Slot,
    steps: u64,
    /// The owner of each context.
    owners: BTreeMap<u32, Owner>,
}

thread_local! {
    static THREAD: RefCell<Thread> = {
        let slot = Slot::default();
        lock(&SLOTS).push(Arc::clone(&slot));
        RefCell::new(Thread { slot, steps: 0, owners: BTreeMap::new() })
    };
}

/// Executes a request.
pub(crate) fn execute(request: &str) -> String {
    // A run that is dropped as its thread ends still frees its contexts.
    let slot = THREAD.try_with(|thread| thread.borrow_mut().begin(request));
    let response = javascript_engine::execute(request);
    slot.iter().for_each(|slot| *lock(slot) = None);
    response
}

/// The current step of each thread that has ever run code. A thread keeps its index.
pub(crate) fn current_steps() -> Vec<Option<Step>> {
    lock(&SLOTS).iter().map(|slot| lock(slot).clone()).collect()
}

impl Thread {
    fn begin(&mut self, request: &str) -> Slot {
        let request = serde_json::from_str(request).expect("a node sends valid requests");
        let (owner, uptime_us) = match request {
            Request::Start { context, now, boot } => {
                self.owners.insert(context, Owner::of(boot));
                (self.owners.get(&context).cloned(), now.monotonic_us)
            }
            Request::Step { context, now, .. } => {
                (self.owners.get(&context).cloned(), now.monotonic_us)
            }
            Request::Drop { context } => (self.owners.remove(&context), 0),
            Request::List { .. } => (None, 0),
        };
        self.steps += 1;
        *lock(&self.slot) = owner.map(|owner| Step { number: self.steps, owner, uptime_us });
        Arc::clone(&self.slot)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
