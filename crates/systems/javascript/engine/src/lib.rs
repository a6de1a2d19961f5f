//! Runs a user's JavaScript in a sandbox, natively and in WebAssembly.
//!
//! [`execute`] answers the requests of [`javascript_wire`]. Each running node has a `Sandbox`: a
//! context of the boa engine, whose only way out is the list of effects that its `Host` collects.
//! `source` checks each file and inserts the calls that count its work. `interface` is what the
//! code can call, and `builtins` replaces the parts of the language that differ between machines.
//!
//! ```
//! use javascript_wire::{Boot, Clocks, Effect, Request, Response};
//!
//! let code = "function onStart(node) { console.log('I am', node.id); }";
//! let boot = Boot {
//!     files: vec![("node.js".to_owned(), code.to_owned())],
//!     id: "s1".to_owned(),
//!     all: vec!["s1".to_owned()],
//!     seed: 1,
//!     disk: Vec::new(),
//!     maelstrom_rules: false,
//!     parameters: None,
//! };
//! let now = Clocks { monotonic_us: 0, wall_us: 0 };
//! let request = serde_json::to_string(&Request::Start { context: 1, now, boot })?;
//! let response: Response = serde_json::from_str(&synod_javascript_engine::execute(&request))?;
//! assert_eq!(response, Response::Done(vec![Effect::Print("I am s1".to_owned())]));
//! # Ok::<(), serde_json::Error>(())
//! ```

mod builtins;
mod exception;
mod global;
mod handlers;
mod host;
mod inspect;
mod interface;
mod journal;
mod json;
mod native;
mod sandbox;
mod source;
mod stack;
mod text;
mod tracked;
mod work;

use std::cell::RefCell;
use std::collections::BTreeMap;
use std::mem::ManuallyDrop;

use javascript_wire::{Request, Response};

use crate::sandbox::Sandbox;
pub use crate::source::{Import, imports};

/// The stack that a thread needs if boa is not optimised. An optimised boa needs less than 2 MB.
pub const STACK_BYTES: usize = 64 << 20;

thread_local! {
    // When a thread ends, boa frees its whole heap, possibly before this map would be dropped.
    static SANDBOXES: ManuallyDrop<RefCell<BTreeMap<u32, Sandbox>>> =
        const { ManuallyDrop::new(RefCell::new(BTreeMap::new())) };
}

/// Answers a [`Request`] with a [`Response`]. Both are JSON. A context belongs to the thread that
/// started it.
pub fn execute(request: &str) -> String {
    let request = serde_json::from_str(request).expect("the caller serialised a request");
    serde_json::to_string(&respond(request)).expect("a response is plain data")
}

fn respond(request: Request) -> Response {
    let take = |context| SANDBOXES.with(|all| all.borrow_mut().remove(&context));
    let (context, sandbox, response) = match request {
        Request::Start { context, now, mut boot } => {
            drop(take(context));
            let disk = std::mem::take(&mut boot.disk);
            let mut sandbox = Sandbox::new(boot);
            let response = sandbox.start(now, &disk);
            (context, sandbox, response)
        }
        Request::Step { context, now, input } => {
            let Some(mut sandbox) = take(context) else { return Response::UnknownContext };
            let response = sandbox.step(now, &input);
            (context, sandbox, response)
        }
        Request::Drop { context } => {
            drop(take(context));
            return Response::Done(Vec::new());
        }
        Request::List { name, text } => return Response::Listed(source::list(&name, &text)),
    };
    if matches!(response, Response::Done(_)) {
        SANDBOXES.with(|all| all.borrow_mut().insert(context, sandbox));
    }
    response
}
