//! Makes an assignment throw if it comes before the `let` or `const` of its variable.
//!
//! Boa checks that only for a variable that a function captures. For any other, the order of the
//! text decides, so such a target is replaced by a name that throws.

use std::collections::BTreeMap;

use boa_engine::ast::declaration::LexicalDeclaration;
use boa_engine::ast::expression::Identifier;
use boa_engine::ast::expression::operator::Update;
use boa_engine::ast::expression::operator::assign::AssignTarget;
use boa_engine::ast::expression::operator::update::UpdateTarget;
use boa_engine::ast::function::{ClassElement, FormalParameterList, FunctionBody};
use boa_engine::ast::operations::bound_names;
use boa_engine::ast::pattern::{ArrayPatternElement, ObjectPatternElement};
use boa_engine::ast::property::PropertyName;
use boa_engine::ast::statement::iteration::{ForLoopInitializer, IterableLoopInitializer};
use boa_engine::ast::statement::{Block, Catch, Switch};
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Declaration, Expression, Spanned, Statement, StatementListItem};
use boa_engine::interner::Sym;

use super::edit::{Edits, Extent};
use super::runtime::EARLY;
use super::syntax::{Root, SyntaxError};
use super::tree::{DONE, Flow, Tree};

pub(super) fn insert(tree: &Tree<'_>, edits: &mut Edits) -> Flow {
    let mut early = Early { tree, edits, scopes: Vec::new() };
    match &tree.root {
        Root::CommonJs(body) => early.visit_function_body(body),
        // Boa checks the variables of a module itself.
        Root::EsModule(module) => early.visit_module(module),
    }
}

/// The variables of a scope, and whether each can be assigned at the current node.
type Scope = BTreeMap<Sym, bool>;

struct Early<'a> {
    tree: &'a Tree<'a>,
    edits: &'a mut Edits,
    /// The scopes around the current node, within its function.
    scopes: Vec<Scope>,
}

/// The scope of a block, as it is at its start.
fn scope_of<'a>(items: impl IntoIterator<Item = &'a StatementListItem>) -> Scope {
    let mut scope = Scope::new();
    for item in items {
        if let StatementListItem::Declaration(declaration) = item {
            let is_ready = !matches!(declaration.as_ref(), Declaration::Lexical(_));
            scope
                .extend(bound_names(declaration.as_ref()).into_iter().map(|name| (name, is_ready)));
        }
    }
    scope
}

fn ready(names: Vec<Sym>) -> Scope {
    names.into_iter().map(|name| (name, true)).collect()
}

fn pending(names: &[Sym]) -> Scope {
    names.iter().map(|name| (*name, false)).collect()
}

impl Early<'_> {
    fn is_early(&self, name: Identifier) -> bool {
        self.scopes.iter().rev().find_map(|scope| scope.get(&name.sym())) == Some(&false)
    }

    fn assign(&mut self, name: Identifier) -> Flow {
        if self.is_early(name) {
            self.edits.replace(self.tree.token(&name)?, EARLY.to_owned());
        }
        DONE
    }

    fn within(&mut self, scope: Scope, node: &impl VisitWith) -> Flow {
        self.scopes.push(scope);
        node.visit_with(self)?;
        self.scopes.pop();
        DONE
    }

    /// Visits a loop over a value, in which the loop's own variables cannot be used yet.
    fn iteration(
        &mut self,
        target: &IterableLoopInitializer,
        value: &Expression,
        body: &Statement,
    ) -> Flow {
        let mut names = Vec::new();
        if let IterableLoopInitializer::Let(binding) | IterableLoopInitializer::Const(binding) =
            target
        {
            names = bound_names(binding);
        }
        self.within(pending(&names), value)?;
        self.scopes.push(ready(names));
        self.visit_iterable_loop_initializer(target)?;
        self.visit_statement(body)?;
        self.scopes.pop();
        DONE
    }

    /// Visits code whose names are looked up as it runs, and so are checked by boa.
    fn apart(&mut self, scope: Scope, node: &impl VisitWith) -> Flow {
        let outer = std::mem::take(&mut self.scopes);
        self.within(scope, node)?;
        self.scopes = outer;
        DONE
    }
}

impl<'ast> Visitor<'ast> for Early<'_> {
    type BreakTy = SyntaxError;

    fn visit_function_body(&mut self, body: &'ast FunctionBody) -> Flow {
        self.apart(scope_of(body.statements()), body)
    }

    fn visit_formal_parameter_list(&mut self, list: &'ast FormalParameterList) -> Flow {
        self.apart(Scope::new(), list)
    }

    fn visit_class_element(&mut self, element: &'ast ClassElement) -> Flow {
        if let ClassElement::StaticBlock(block) = element {
            return self.visit_function_body(block.statements());
        }
        self.apart(Scope::new(), element)
    }

    fn visit_block(&mut self, block: &'ast Block) -> Flow {
        self.within(scope_of(block.statement_list().statements()), block)
    }

    fn visit_switch(&mut self, switch: &'ast Switch) -> Flow {
        self.visit_expression(switch.val())?;
        let items = switch.cases().iter().flat_map(|case| case.body().statements());
        self.scopes.push(scope_of(items));
        switch.cases().iter().try_for_each(|case| self.visit_case(case))?;
        self.scopes.pop();
        DONE
    }

    fn visit_catch(&mut self, catch: &'ast Catch) -> Flow {
        self.within(ready(catch.parameter().map_or_default(bound_names)), catch)
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others have no scope of their own")]
    fn visit_statement(&mut self, statement: &'ast Statement) -> Flow {
        match statement {
            Statement::ForLoop(it) => match it.init() {
                Some(ForLoopInitializer::Lexical(first)) => {
                    self.scopes.push(pending(&bound_names(first.declaration())));
                    self.visit_lexical_declaration(first.declaration())?;
                    it.condition().map_or(DONE, |condition| self.visit_expression(condition))?;
                    it.final_expr().map_or(DONE, |update| self.visit_expression(update))?;
                    self.visit_statement(it.body())?;
                    self.scopes.pop();
                    DONE
                }
                _ => it.visit_with(self),
            },
            Statement::ForInLoop(it) => self.iteration(it.initializer(), it.target(), it.body()),
            Statement::ForOfLoop(it) => self.iteration(it.initializer(), it.iterable(), it.body()),
            Statement::With(_) => self.apart(Scope::new(), statement),
            _ => statement.visit_with(self),
        }
    }

    fn visit_lexical_declaration(&mut self, declaration: &'ast LexicalDeclaration) -> Flow {
        for variable in declaration.variable_list().as_ref() {
            variable.init().map_or(DONE, |value| self.visit_expression(value))?;
            if let Some(scope) = self.scopes.last_mut() {
                scope.extend(ready(bound_names(variable)));
            }
            self.visit_binding(variable.binding())?;
        }
        DONE
    }

    fn visit_assign_target(&mut self, target: &'ast AssignTarget) -> Flow {
        if let AssignTarget::Identifier(name) = target {
            self.assign(*name)?;
        }
        target.visit_with(self)
    }

    fn visit_update(&mut self, update: &'ast Update) -> Flow {
        if let UpdateTarget::Identifier(name) = update.target() {
            self.assign(*name)?;
        }
        update.visit_with(self)
    }

    fn visit_iterable_loop_initializer(&mut self, target: &'ast IterableLoopInitializer) -> Flow {
        if let IterableLoopInitializer::Identifier(name) = target {
            self.assign(*name)?;
        }
        target.visit_with(self)
    }

    fn visit_array_pattern_element(&mut self, element: &'ast ArrayPatternElement) -> Flow {
        if let ArrayPatternElement::SingleName { ident, .. }
        | ArrayPatternElement::SingleNameRest { ident } = element
        {
            self.assign(*ident)?;
        }
        element.visit_with(self)
    }

    fn visit_object_pattern_element(&mut self, element: &'ast ObjectPatternElement) -> Flow {
        if let ObjectPatternElement::SingleName { ident, .. }
        | ObjectPatternElement::RestProperty { ident } = element
        {
            self.assign(*ident)?;
        }
        // In `{ a = 1 }`, the target was also the key. `keys` spells out the key of `{ a }`.
        if let ObjectPatternElement::SingleName { name, ident, default_init: Some(_) } = element
            && matches!(name, PropertyName::Literal(key) if key.span() == ident.span())
            && self.is_early(*ident)
        {
            let key = format!("{}:", self.tree.name(*ident));
            self.edits.wrap(Extent::token(self.tree.token(ident)?), &key, "");
        }
        element.visit_with(self)
    }
}
