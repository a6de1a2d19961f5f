//! Finds a variable that the body of a function declares twice, which boa's parser accepts.

use std::collections::BTreeSet;
use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, Declaration};
use boa_engine::ast::function::FunctionBody;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Script, Spanned, StatementListItem};

/// The line and the column of the first repeated declaration.
pub(super) fn first(script: &Script) -> Option<(u32, u32)> {
    Search.visit_script(script).break_value()
}

struct Search;

impl<'ast> Visitor<'ast> for Search {
    type BreakTy = (u32, u32);

    fn visit_function_body(&mut self, body: &'ast FunctionBody) -> ControlFlow<(u32, u32)> {
        let mut declared = BTreeSet::new();
        for item in body.statements() {
            let StatementListItem::Declaration(declaration) = item else { continue };
            let Declaration::Lexical(lexical) = declaration.as_ref() else { continue };
            for variable in lexical.variable_list().as_ref() {
                if let Binding::Identifier(name) = variable.binding()
                    && !declared.insert(name.sym())
                {
                    let start = name.span().start();
                    return ControlFlow::Break((start.line_number(), start.column_number()));
                }
            }
        }
        body.visit_with(self)
    }
}
