//! Calls the JavaScript engine, and lets other threads see whose code is running.

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};

use javascript_wire::Request;

/// One step of a node's code.
#[derive(Clone, PartialEq, Eq)]
pub(crate) struct Step {
    /// Distinguishes it from the other steps of its thread.
    number: u64,
    pub(crate) node: Arc<str>,
}

/// The step that a thread is executing. Each has a lock of its own, so threads do not wait for
/// each other.
type Slot = Arc<Mutex<Option<Step>>>;

static SLOTS: Mutex<Vec<Slot>> = Mutex::new(Vec::new());

struct Thread {
    slot: Slot,
    steps: u64,
    /// The node of each context.
    nodes: BTreeMap<u32, Arc<str>>,
}

thread_local! {
    static THREAD: RefCell<Thread> = {
        let slot = Slot::default();
        lock(&SLOTS).push(Arc::clone(&slot));
        RefCell::new(Thread { slot, steps: 0, nodes: BTreeMap::new() })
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
        let node = match serde_json::from_str(request).expect("a node sends valid requests") {
            Request::Start { context, boot, .. } => {
                self.nodes.insert(context, boot.id.into());
                self.nodes.get(&context).cloned()
            }
            Request::Step { context, .. } => self.nodes.get(&context).cloned(),
            Request::Drop { context } => self.nodes.remove(&context),
        };
        self.steps += 1;
        *lock(&self.slot) = node.map(|node| Step { number: self.steps, node });
        Arc::clone(&self.slot)
    }
}

fn lock<T>(mutex: &Mutex<T>) -> MutexGuard<'_, T> {
    mutex.lock().unwrap_or_else(PoisonError::into_inner)
}
