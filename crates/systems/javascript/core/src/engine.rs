//! Extends histories: from the cache if possible, and otherwise by running code in the engine.
//!
//! The state here belongs to a thread, not to a world. It affects only how long a step takes.
//!
//! Invariant: a context has had exactly the inputs of its history.

use std::cell::RefCell;
use std::collections::{BTreeMap, VecDeque};
use std::rc::{Rc, Weak};
use std::sync::OnceLock;

use javascript_wire::listing::Listing;
use javascript_wire::{Effect, Execute, Failure, FailureKind, Request, Response};

use crate::action::{self, Action};
use crate::config::Config;
use crate::history::{History, Input, StepOutput, WeakHistory};

/// The contexts that may exist at once in a small cluster.
const CONTEXTS_MIN: usize = 32;

/// The versions of a run that are played at a time: the run, its baseline and a look-ahead.
const VERSIONS: usize = 3;

/// The total size of the histories that are kept without a context, apart from the latest.
const ENDED_BYTES_MAX: u64 = 16_000_000;

static EXECUTE: OnceLock<Execute> = OnceLock::new();

thread_local! {
    static CACHE: RefCell<Cache> = RefCell::default();
}

/// Makes an engine available to all runs of this process. Later calls have no effect.
pub fn install_engine(execute: Execute) {
    EXECUTE.get_or_init(|| execute);
}

pub(crate) fn is_installed() -> bool {
    EXECUTE.get().is_some()
}

/// What the engine's parser finds in a file.
pub fn list(name: &str, text: &str) -> Listing {
    match call(&Request::List { name: name.to_owned(), text: text.to_owned() }) {
        Response::Listed(listing) => listing,
        Response::Done(_) | Response::Failed(..) | Response::UnknownContext => Listing::default(),
    }
}

/// How often the code has reached a limit on memory or real time.
pub(crate) fn backstops() -> u64 {
    CACHE.with_borrow(|cache| cache.backstops)
}

/// The history after one more input. That of a start has no `previous`.
pub(crate) fn extend(config: &Config, previous: Option<&History>, input: Input) -> History {
    let digest = input.digest_after(previous);
    CACHE.with_borrow_mut(|cache| {
        let cached = match previous {
            Some(previous) => previous.continuation(digest),
            None => cache.starts.get(&digest).and_then(WeakHistory::upgrade),
        };
        cached.unwrap_or_else(|| {
            let history = cache.run(config, previous, input);
            if previous.is_none() {
                cache.starts.retain(|_, start| start.is_cached());
                cache.starts.insert(digest, history.downgrade());
            }
            history
        })
    })
}

#[derive(Default)]
struct Cache {
    /// The first step of each cached history, by its digest.
    starts: BTreeMap<u64, WeakHistory>,
    /// The contexts in the engine, the least recently used first.
    contexts: Vec<Context>,
    /// Histories whose code has failed or whose context was evicted, oldest first. The last steps
    /// before a crash are in no checkpoint, so every rewind would otherwise run them again.
    ended: VecDeque<History>,
    next_number: u32,
    backstops: u64,
}

/// A running copy of a program.
struct Context {
    number: u32,
    history: History,
    /// The key of its source.
    key: u64,
    /// The run that used it last.
    lease: Weak<()>,
}

impl Cache {
    fn run(&mut self, config: &Config, previous: Option<&History>, input: Input) -> History {
        let (number, response) = self.respond(config, previous, &input);
        let (effects, failure) = match response {
            Response::Done(effects) => (effects, None),
            Response::Failed(effects, failure) => (effects, Some(failure)),
            Response::UnknownContext | Response::Listed(_) => (Vec::new(), Some(engine_failure())),
        };
        let kind = failure.as_ref().map(|failure| failure.kind);
        let history = History::new(previous, input, outcome(effects, failure, config.servers));
        self.backstops += u64::from(kind == Some(FailureKind::Backstop));
        if kind.is_some() {
            self.keep_ended(history.clone());
        } else {
            let (key, lease) = (config.source.key, Rc::downgrade(&config.lease));
            self.contexts.push(Context { number, history: history.clone(), key, lease });
        }
        history
    }

    /// Gives an input to the context that has had the previous ones, which leaves the list. If there
    /// is none, a new one has them all first.
    fn respond(
        &mut self,
        config: &Config,
        previous: Option<&History>,
        input: &Input,
    ) -> (u32, Response) {
        if let Some(index) = self.contexts.iter().rposition(|it| Some(&it.history) == previous) {
            let number = self.contexts.remove(index).number;
            let response = call(&input.request(number, config.servers));
            if response != Response::UnknownContext {
                return (number, response);
            }
        }
        self.make_room(config);
        self.next_number = self.next_number.wrapping_add(1);
        let number = self.next_number;
        for earlier in previous.map_or_default(History::inputs) {
            match call(&earlier.request(number, config.servers)) {
                Response::Done(_) => {}
                // Only a backstop fails where the code has passed before. The effects are old.
                Response::Failed(_, failure) => {
                    return (number, Response::Failed(Vec::new(), failure));
                }
                other @ (Response::UnknownContext | Response::Listed(_)) => return (number, other),
            }
        }
        (number, call(&input.request(number, config.servers)))
    }

    /// Frees the contexts of closed runs, unless this run may continue them. Then evicts the least
    /// recently used one if necessary.
    fn make_room(&mut self, config: &Config) {
        let is_stale =
            |it: &mut Context| it.lease.strong_count() == 0 && it.key != config.source.key;
        for context in self.contexts.extract_if(.., is_stale) {
            call(&Request::Drop { context: context.number });
        }
        // Each version needs a context for each server, and one for the problem.
        let contexts_max = CONTEXTS_MIN.max(VERSIONS * (usize::from(config.servers) + 1));
        while contexts_max <= self.contexts.len() {
            let context = self.contexts.remove(0);
            call(&Request::Drop { context: context.number });
            self.keep_ended(context.history);
        }
    }

    fn keep_ended(&mut self, history: History) {
        let mut bytes: u64 = self.ended.iter().map(weight).sum();
        while ENDED_BYTES_MAX < bytes {
            bytes -= self.ended.pop_front().as_ref().map_or(bytes, weight);
        }
        self.ended.push_back(history);
    }
}

/// The size of a history, with an allowance for the code that it keeps alive.
fn weight(history: &History) -> u64 {
    history.bytes() + 50_000
}

fn outcome(effects: Vec<Effect>, failure: Option<Failure>, servers: u8) -> StepOutput {
    let bytes = effects.iter().map(action::bytes).sum();
    let actions = effects.into_iter().filter_map(|effect| Action::of(effect, servers));
    let failure = failure.map(|failure| Action::Fail(Rc::new(failure)));
    StepOutput { actions: actions.chain(failure).collect(), bytes }
}

fn call(request: &Request) -> Response {
    let execute = EXECUTE.get().expect("a run with code opens only if there is an engine");
    let response = execute(&serde_json::to_string(request).expect("a request is plain data"));
    serde_json::from_str(&response)
        .unwrap_or_else(|_| Response::Failed(Vec::new(), engine_failure()))
}

fn engine_failure() -> Failure {
    let message = "the JavaScript engine has stopped".to_owned();
    Failure { kind: FailureKind::Backstop, message, location: None }
}
