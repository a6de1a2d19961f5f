//! The global object, behind a proxy that keeps boa from caching global names.
//!
//! Boa caches in the bytecode where a global name is stored. It goes on using that place after a new
//! global hides an inherited one, after a prototype has lost a property, and after a getter has
//! replaced itself. Whether it still caches depends on the other nodes that share the bytecode, and
//! on the garbage collector. It never caches what it reads through a proxy.

use std::cell::RefCell;
use std::mem::ManuallyDrop;
use std::rc::Rc;

use boa_engine::context::time::FixedClock;
use boa_engine::module::IdleModuleLoader;
use boa_engine::realm::Realm;
use boa_engine::{Context, JsObject};

thread_local! {
    /// A context in which no program runs. When a thread ends, boa frees its whole heap, possibly
    /// before this would be dropped.
    static BLANK: ManuallyDrop<RefCell<Context>> = ManuallyDrop::new(RefCell::new(
        Context::builder()
            .clock(Rc::new(FixedClock::default()))
            .module_loader(Rc::new(IdleModuleLoader))
            .build()
            .expect("a context that cannot block can always be built"),
    ));
}

/// A realm in which no program runs.
pub(crate) fn blank_realm() -> Realm {
    BLANK.with(|blank| blank.borrow().realm().clone())
}

/// The global object of one node.
pub(crate) struct Global {
    /// The value of `globalThis`.
    pub(crate) object: JsObject,
    /// Where boa looks for a global name, and what `Context::global_object` returns. It has no traps.
    pub(crate) proxy: JsObject,
}

impl Global {
    /// An empty object without a prototype, because its realm does not exist yet.
    pub(crate) fn new() -> Self {
        let object = JsObject::with_null_proto();
        let target_and_handler = [object.clone().into(), JsObject::with_null_proto().into()];
        // Creating a proxy takes a context, and the node's own cannot be built without this one.
        let proxy = BLANK.with(|blank| {
            let context = &mut *blank.borrow_mut();
            let class = context.intrinsics().constructors().proxy().constructor();
            class.construct(&target_and_handler, None, context)
        });
        Self { object, proxy: proxy.expect("both arguments are objects") }
    }
}
