//! Guards the variables that one case of a `switch` declares and a later one uses.
//!
//! The `switch` can jump over such a declaration. Using the variable must then throw, but boa would
//! read whatever is in its register.

use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, LexicalDeclaration, Variable};
use boa_engine::ast::expression::Identifier;
use boa_engine::ast::operations::lexically_declared_names;
use boa_engine::ast::statement::{Case, Switch};
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Declaration, StatementListItem};
use boa_engine::interner::Sym;

use super::edit::{Edits, Extent};
use super::tree::{DONE, Flow, Tree};

/// Boa checks the variables that a function captures. So this adds a first case whose label is such
/// a function, and therefore never matches.
pub(super) fn guard_shared_variables(tree: &Tree<'_>, switch: &Switch, edits: &mut Edits) -> Flow {
    let mut shared = Vec::new();
    for (index, case) in switch.cases().iter().enumerate() {
        let later = &switch.cases()[index + 1..];
        let mut names = lexically_declared_names(case.body());
        names.retain(|name| later.iter().any(|other| mentions(other, *name)));
        for constant in constants(case) {
            if let Binding::Identifier(name) = constant.binding()
                && names.contains(&name.sym())
            {
                declare_by_pattern(tree, *name, constant, edits)?;
            }
        }
        shared.extend(names.into_iter().map(|name| tree.symbol(name)));
    }
    if !shared.is_empty() {
        // The value is followed by `)` and `{`.
        let brace = Extent::token(tree.extent(switch.val())?.last + 2);
        edits.wrap(brace, "", &format!("case()=>[{}]:", shared.join(",")));
    }
    DONE
}

/// Turns `a = 1` into `{a} = {['a']: 1}`, because boa keeps a copy of a plain constant in a register
/// even if it is captured.
fn declare_by_pattern(
    tree: &Tree<'_>,
    name: Identifier,
    constant: &Variable,
    edits: &mut Edits,
) -> Flow {
    let value = constant.init().expect("a constant has a value");
    let whole = Extent { first: tree.token(&name)?, last: tree.extent(value)?.last };
    edits.wrap(whole, "{", "}");
    edits.replace(whole.first + 1, format!("}}={{['{}']:", tree.name(name)));
    DONE
}

/// The constants that a case declares outside any block.
fn constants(case: &Case) -> impl Iterator<Item = &Variable> {
    case.body().statements().iter().flat_map(|item| {
        if let StatementListItem::Declaration(declaration) = item
            && let Declaration::Lexical(LexicalDeclaration::Const(list)) = declaration.as_ref()
        {
            return list.as_ref();
        }
        &[]
    })
}

/// Whether the name occurs anywhere in the case.
fn mentions(case: &Case, name: Sym) -> bool {
    case.visit_with(&mut Search(name)).is_break()
}

struct Search(Sym);

impl<'ast> Visitor<'ast> for Search {
    type BreakTy = ();

    fn visit_identifier(&mut self, identifier: &'ast Identifier) -> ControlFlow<()> {
        if identifier.sym() == self.0 { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
    }
}
