//! Finds a variable that the body of a function declares twice, which boa's parser accepts.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, Declaration};
use boa_engine::ast::function::FunctionBody;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Position, Script, Spanned, StatementListItem};

/// The position of the first repeated declaration.
pub(super) fn first(script: &Script) -> Option<Position> {
    Search.visit_script(script).break_value()
}

struct Search;

impl<'ast> Visitor<'ast> for Search {
    type BreakTy = Position;

    fn visit_function_body(&mut self, body: &'ast FunctionBody) -> ControlFlow<Position> {
        let mut declared = BTreeSet::new();
        for item in body.statements() {
            let StatementListItem::Declaration(declaration) = item else { continue };
            let Declaration::Lexical(lexical) = declaration.as_ref() else { continue };
            for variable in lexical.variable_list().as_ref() {
                if let Binding::Identifier(name) = variable.binding()
                    && !declared.insert(name.sym())
                {
                    return ControlFlow::Break(name.span().start());
                }
            }
        }
        body.visit_with(self)
    }
}
