//! Inserts a call that counts work at the start of every function and every iteration.

use std::collections::BTreeSet;

use boa_engine::ast::function::{ClassElement, FunctionBody};
use boa_engine::ast::property::PropertyName;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Spanned, Statement, StatementListItem};

use super::edit::{Edits, Extent};
use super::runtime::{COUNT_CALL, COUNT_ITERATION};
use super::syntax::{SyntaxError, place};
use super::tokens::Place;
use super::tree::{DONE, Flow, Tree, concise};

pub(super) fn insert(tree: &Tree<'_>, edits: &mut Edits) -> Flow {
    let mut counters = Counters { tree, edits, for_loops: 0, keys: BTreeSet::new() };
    tree.root.visit(&mut counters)?;
    counters.count_for_loops()
}

struct Counters<'a> {
    tree: &'a Tree<'a>,
    edits: &'a mut Edits,
    for_loops: usize,
    /// The names of properties and methods, which may be spelt like a keyword.
    keys: BTreeSet<Place>,
}

impl Counters<'_> {
    /// Statements have no position in the tree, but each `for` that is no name begins a loop.
    fn count_for_loops(&mut self) -> Flow {
        let tokens = &self.tree.tokens;
        let keywords: Vec<usize> = (0..tokens.all.len())
            .filter(|it| {
                tokens.text(*it) == "for" && !self.keys.contains(&tokens.all[*it].position)
            })
            .collect();
        let header_end = |keyword: &usize| {
            let open = keyword + 1 + usize::from(tokens.text(keyword + 1) == "await");
            tokens.all.get(open).filter(|it| it.text == "(")?.partner
        };
        let ends: Vec<usize> = keywords.iter().filter_map(header_end).collect();
        if ends.len() != self.for_loops {
            let line = keywords.first().map_or(1, |it| self.tree.line(*it));
            return Flow::Break(SyntaxError::unprepared(line));
        }
        for end in ends {
            self.edits.wrap(Extent::token(end), "", &format!("if({COUNT_ITERATION}());else "));
        }
        DONE
    }

    fn count_condition(&mut self, condition: &Expression) -> Flow {
        self.edits.wrap(self.tree.extent(condition)?, &format!("{COUNT_ITERATION}(),"), "");
        DONE
    }
}

/// The string of a statement such as `"use strict"`.
fn directive(item: &StatementListItem) -> Option<&Expression> {
    let StatementListItem::Statement(statement) = item else { return None };
    let Statement::Expression(expression) = statement.as_ref() else { return None };
    matches!(expression, Expression::Literal(_)).then_some(expression)
}

impl<'ast> Visitor<'ast> for Counters<'_> {
    type BreakTy = SyntaxError;

    fn visit_function_body(&mut self, body: &'ast FunctionBody) -> Flow {
        if let Some(value) = concise(body) {
            self.edits.wrap(self.tree.extent(value)?, &format!("{COUNT_CALL}()?0:"), "");
        } else {
            // A directive works only before all other statements.
            let last = match body.statements().iter().map_while(directive).last() {
                Some(directive) => self.tree.extent(directive)?.last,
                None => self.tree.token(body)?,
            };
            self.edits.wrap(Extent::token(last), "", &format!(";{COUNT_CALL}();"));
        }
        body.visit_with(self)
    }

    fn visit_class_element(&mut self, element: &'ast ClassElement) -> Flow {
        if let ClassElement::StaticBlock(block) = element {
            return block.statements().visit_with(self);
        }
        element.visit_with(self)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are not counted")]
    fn visit_statement(&mut self, statement: &'ast Statement) -> Flow {
        match statement {
            Statement::WhileLoop(it) => self.count_condition(it.condition())?,
            Statement::DoWhileLoop(it) => self.count_condition(it.cond())?,
            Statement::ForLoop(_) | Statement::ForInLoop(_) | Statement::ForOfLoop(_) => {
                self.for_loops += 1;
            }
            _ => {}
        }
        statement.visit_with(self)
    }

    fn visit_property_name(&mut self, name: &'ast PropertyName) -> Flow {
        if let PropertyName::Literal(name) = name {
            self.keys.insert(place(name.span().start()));
        }
        name.visit_with(self)
    }
}
