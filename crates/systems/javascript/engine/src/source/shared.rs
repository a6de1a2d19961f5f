//! Compiles a `CommonJS` file once, for all nodes and restarts.
//!
//! Parsing and compiling cost more than all the rest of a short run. Boa's bytecode refers to no
//! realm, but a function belongs to the realm of the call that creates it, and a script to that in
//! which it was parsed. So the file is compiled in a *blank* realm, where no program runs, as a
//! *factory* that creates the file's function. Each node calls the factory, and moves that call to
//! its own realm before the function is created. Nodes thus share bytecode, but no object.
//!
//! A native function cannot move its caller, because boa restores the realm when it returns. The
//! job executor can, so the factory begins with an `import()`, whose job is discarded.
//!
//! Running changes nothing in bytecode but its inline caches, so those must stay empty. `keys` sees
//! to that for properties, and `global` for global names.

use std::ops::ControlFlow;

use boa_engine::ast::Expression;
use boa_engine::ast::pattern::ObjectPatternElement;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::realm::Realm;
use boa_engine::{Context, JsObject, JsResult, JsValue};

use super::Format;
use super::tree::Tree;
use crate::global::blank_realm;

/// The first statement of a factory.
pub(super) const ENTER: &str = "import(0);";

/// The realm that the running factory is to enter.
struct Destination(Realm);

/// Runs `compile` in the blank realm.
pub(super) fn in_blank_realm<T>(
    context: &mut Context,
    compile: impl FnOnce(&mut Context) -> T,
) -> T {
    let own = context.enter_realm(blank_realm());
    let result = compile(context);
    context.enter_realm(own);
    result
}

/// Calls a factory, whose result then belongs to the realm of this context.
pub(super) fn call(factory: &JsObject, context: &mut Context) -> JsResult<JsValue> {
    let destination = Destination(context.realm().clone());
    context.insert_data(destination);
    let result = factory.call(&JsValue::undefined(), &[], context);
    // It is still there if the call has failed before it began, for lack of stack.
    context.remove_data::<Destination>();
    result
}

/// If a factory is running, moves it to the node's realm. Returns whether one is.
pub(crate) fn move_factory(context: &mut Context) -> bool {
    let Some(destination) = context.remove_data::<Destination>() else { return false };
    context.enter_realm(destination.0);
    true
}

/// Whether nodes can share the bytecode of this file. Otherwise each compiles its own.
pub(super) fn is_possible(tree: &Tree<'_>) -> bool {
    tree.root.format() == Format::CommonJs && tree.root.visit(&mut Obstacles).is_continue()
}

/// Stops at code for which boa keeps state outside the realm.
struct Obstacles;

impl<'ast> Visitor<'ast> for Obstacles {
    type BreakTy = ();

    fn visit_expression(&mut self, expression: &'ast Expression) -> ControlFlow<()> {
        // A script remembers the modules that it has imported. The strings of a tagged template are
        // found by a number that is unique only among the files that one context has parsed.
        if matches!(expression, Expression::ImportCall(_) | Expression::TaggedTemplate(_)) {
            return ControlFlow::Break(());
        }
        expression.visit_with(self)
    }

    fn visit_object_pattern_element(
        &mut self,
        element: &'ast ObjectPatternElement,
    ) -> ControlFlow<()> {
        // This is the inline cache that `keys` cannot turn off.
        if matches!(element, ObjectPatternElement::SingleName { default_init: Some(_), .. }) {
            return ControlFlow::Break(());
        }
        element.visit_with(self)
    }
}
