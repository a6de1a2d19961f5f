//! Rewrites a valid file so that it counts its work, without moving anything to another line.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, Variable};
use boa_engine::ast::expression::access::PropertyAccess;
use boa_engine::ast::pattern::Pattern;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Position, Script, Spanned, Statement};

use super::edit::{self, Edit, insert, token_at};
use super::runtime::{COUNT_CALL, COUNT_ITERATION, ITERABLE, MARK, OBJECT};
use super::tokens::Tokens;
use super::workarounds::{length_target, operand_copies, power};

pub(super) fn instrument(tokens: &Tokens<'_>, script: &Script) -> String {
    let indices = || 0..tokens.all.len();
    // At one offset, an expression is closed before the next begins, from the outside inwards.
    let (mut edits, mut inner) = (Vec::new(), Vec::new());
    for [open, comma, close] in indices().filter_map(|index| power(tokens, index)) {
        edits.push(close);
        inner.extend([open, comma]);
    }
    edits.extend(counters(tokens));
    edits.extend(marks(tokens, script));
    edits.extend(inner);
    edits.extend(operand_copies(tokens, script));
    edits.extend(indices().filter_map(|index| length_target(tokens, index)).flatten());
    edit::apply(edits, tokens.source)
}

/// A call at the start of every function and every iteration.
fn counters(tokens: &Tokens<'_>) -> Vec<Edit> {
    let class_bodies = class_bodies(tokens);
    let mut edits = Vec::new();
    for (index, token) in tokens.all.iter().enumerate() {
        let (previous, next) = (tokens.before(index), tokens.text(index + 1));
        let begins_function = token.text == "{"
            && !class_bodies.contains(&index)
            && (previous == "=>" || (previous == ")" && !is_header(tokens, index - 1)));
        match (tokens.text(index), tokens.head(index)) {
            ("{", _) if begins_function => {
                // A directive works only as the first statement.
                let has_directive = matches!(next, "\"use strict\"" | "'use strict'");
                let last = &tokens.all[index + usize::from(has_directive)];
                edits.push(insert(last.end(), format!(";{COUNT_CALL}();")));
            }
            ("=>", _) if next != "{" => {
                edits.push(insert(token.end(), format!("{COUNT_CALL}()?0:")));
            }
            ("(", Some("while")) => {
                edits.push(insert(token.end(), format!("{COUNT_ITERATION}(),")));
            }
            (")", Some("for")) => {
                edits.push(insert(token.end(), format!("if({COUNT_ITERATION}());else ")));
            }
            _ => {}
        }
    }
    edits
}

/// Whether the parenthesis ends a header. `catch` is also a common name for a method.
fn is_header(tokens: &Tokens<'_>, index: usize) -> bool {
    tokens.head(index).is_some_and(|head| head != "catch")
}

/// The braces that follow `class … extends …`, which may end with a parenthesis.
fn class_bodies(tokens: &Tokens<'_>) -> BTreeSet<usize> {
    let heritages = (0..tokens.all.len()).filter(|index| tokens.before(*index) == "extends");
    heritages.filter_map(|index| Some(tokens.chain_end(index)? + 1)).collect()
}

/// An assignment before the expression of each statement. Boa records the line of an assignment,
/// but not that of a statement, so it would blame most errors on the first line of the function.
fn marks(tokens: &Tokens<'_>, script: &Script) -> Vec<Edit> {
    let mut starts = Starts(BTreeMap::new());
    let ControlFlow::Continue(()) = starts.visit_script(script);
    let mark = |(start, name)| Some(insert(token_at(tokens, start)?.offset, format!(" {name}=")));
    starts.0.into_iter().filter_map(mark).collect()
}

/// Collects where each statement's expression starts, and the name to assign.
struct Starts(BTreeMap<Position, &'static str>);

impl Starts {
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others have a line, or need none")]
    fn add(&mut self, name: &'static str, expression: &Expression) {
        // Before the parentheses of `(function () {})`, the mark would give the function its name.
        let mut expression = expression.flatten();
        loop {
            expression = match expression {
                Expression::Call(call) => call.function(),
                Expression::PropertyAccess(PropertyAccess::Simple(access)) => access.target(),
                Expression::PropertyAccess(PropertyAccess::Private(access)) => access.target(),
                Expression::Optional(optional) => optional.target(),
                Expression::Binary(binary) => binary.lhs(),
                Expression::Conditional(conditional) => conditional.condition(),
                Expression::Identifier(_)
                | Expression::This(_)
                | Expression::Literal(_)
                | Expression::ArrayLiteral(_)
                | Expression::ObjectLiteral(_)
                | Expression::TemplateLiteral(_)
                | Expression::Parenthesized(_)
                | Expression::New(_)
                | Expression::Await(_)
                | Expression::Unary(_) => break,
                _ => return,
            };
        }
        self.0.insert(expression.span().start(), name);
    }
}

impl<'ast> Visitor<'ast> for Starts {
    type BreakTy = Infallible;

    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the others have no expression of their own"
    )]
    fn visit_statement(&mut self, statement: &'ast Statement) -> ControlFlow<Infallible> {
        let expression = match statement {
            // It may be a directive.
            Statement::Expression(Expression::Literal(_)) => None,
            Statement::Expression(expression) => Some(expression),
            Statement::If(it) => Some(it.cond()),
            Statement::Switch(it) => Some(it.val()),
            Statement::Return(it) => it.target(),
            Statement::WhileLoop(it) => Some(it.condition()),
            Statement::DoWhileLoop(it) => Some(it.cond()),
            Statement::ForLoop(it) => it.condition(),
            Statement::ForInLoop(it) => Some(it.target()),
            Statement::ForOfLoop(it) if !it.r#await() => {
                self.add(ITERABLE, it.iterable());
                None
            }
            _ => None,
        };
        expression.into_iter().for_each(|it| self.add(MARK, it));
        statement.visit_with(self)
    }

    fn visit_variable(&mut self, variable: &'ast Variable) -> ControlFlow<Infallible> {
        let name = match variable.binding() {
            Binding::Identifier(_) => MARK,
            Binding::Pattern(Pattern::Object(_)) => OBJECT,
            Binding::Pattern(Pattern::Array(_)) => ITERABLE,
        };
        variable.init().into_iter().for_each(|it| self.add(name, it));
        variable.visit_with(self)
    }
}
