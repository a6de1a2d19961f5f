//! Rewrites a valid file so that it counts its work, without moving anything to another line.

use std::collections::{BTreeMap, BTreeSet};
use std::convert::Infallible;
use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, Variable};
use boa_engine::ast::expression::access::PropertyAccess;
use boa_engine::ast::pattern::Pattern;
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Script, Spanned, Statement};

use super::runtime::{COUNT_CALL, COUNT_ITERATION, ITERABLE, MARK, OBJECT, POWER};
use super::tokens::{Kind, Token, Tokens};

/// Replaces a range of the source, which is usually empty.
struct Edit {
    start: usize,
    end: usize,
    text: String,
}

fn insert(offset: usize, text: String) -> Edit {
    Edit { start: offset, end: offset, text }
}

fn replace(token: &Token<'_>, text: &str) -> Edit {
    Edit { start: token.offset, end: token.end(), text: text.to_owned() }
}

/// `script` is the same code, after `lines_before` other lines.
pub(super) fn instrument(tokens: &Tokens<'_>, script: &Script, lines_before: u32) -> String {
    let powers: Vec<[Edit; 3]> = (0..tokens.all.len()).filter_map(|it| power(tokens, it)).collect();
    let (mut edits, mut last_edits) = (Vec::new(), Vec::new());
    for [open, comma, close] in powers {
        edits.push(close);
        last_edits.extend([open, comma]);
    }
    edits.extend(counters(tokens));
    edits.extend(marks(tokens, script, lines_before));
    edits.append(&mut last_edits);
    edits.extend((0..tokens.all.len()).filter_map(|it| length_target(tokens, it)).flatten());
    edits.sort_by_key(|edit| edit.start);

    let (mut code, mut copied) = (String::new(), 0);
    for edit in edits {
        code.extend([&tokens.source[copied..edit.start], &edit.text]);
        copied = edit.end;
    }
    code + &tokens.source[copied..]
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

/// Turns `a ** b` into a call, because boa would use the platform's `pow`.
fn power(tokens: &Tokens<'_>, index: usize) -> Option<[Edit; 3]> {
    let operator = Some(&tokens.all[index]).filter(|token| token.text == "**")?;
    let is_update = |text| matches!(text, "++" | "--");
    let mut first =
        tokens.chain_start(index.checked_sub(1 + usize::from(is_update(tokens.before(index))))?)?;
    while tokens.before(first) == "new"
        || (is_update(tokens.before(first)) && !tokens.begins_line(first))
    {
        first -= 1;
    }
    let mut next = index;
    while tokens.text(next) == "**" {
        next += 1;
        while tokens.all.get(next)?.kind == Kind::Operator
            || matches!(tokens.text(next), "await" | "delete" | "new" | "typeof" | "void")
        {
            next += 1;
        }
        next = tokens.chain_end(next)? + 1;
        next += usize::from(is_update(tokens.text(next)) && !tokens.begins_line(next));
    }
    Some([
        insert(tokens.all[first].offset, format!(" {POWER}(")),
        replace(operator, ","),
        insert(tokens.all[next - 1].end(), ")".to_owned()),
    ])
}

/// Turns `a.length = n` into an assignment to a computed key. Boa caches where a named property is
/// stored, and from the second time on would change the length without removing any elements.
fn length_target(tokens: &Tokens<'_>, index: usize) -> Option<[Edit; 2]> {
    let name =
        Some(&tokens.all[index]).filter(|it| it.text == "length" && tokens.before(index) == ".")?;
    let is_target = match (tokens.text(index + 1), tokens.text(index + 2)) {
        ("=" | "++" | "--" | "**=", _) | ("+" | "-" | "*" | "/" | "%" | "&&" | "||", "=") => true,
        (">" | "<", second) => matches!(second, ">" | "<"),
        _ => false,
    };
    let has_prefix =
        || tokens.chain_start(index).is_some_and(|it| matches!(tokens.before(it), "++" | "--"));
    (is_target || has_prefix())
        .then(|| [replace(&tokens.all[index - 1], "["), replace(name, "(0,'length')]")])
}

/// An assignment before the expression of each statement. Boa records the line of an assignment,
/// but not that of a statement, so it would blame most errors on the first line of the function.
fn marks(tokens: &Tokens<'_>, script: &Script, lines_before: u32) -> Vec<Edit> {
    let mut starts = Starts(BTreeMap::new());
    let ControlFlow::Continue(()) = starts.visit_script(script);
    let mark = |((line, column), name): ((u32, u32), &str)| {
        let index = tokens.at((line.checked_sub(lines_before)?, column))?;
        Some(insert(tokens.all[index].offset, format!(" {name}=")))
    };
    starts.0.into_iter().filter_map(mark).collect()
}

/// Collects the line and column at which each statement's expression starts, and the name to assign.
struct Starts(BTreeMap<(u32, u32), &'static str>);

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
        let start = expression.span().start();
        self.0.insert((start.line_number(), start.column_number()), name);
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
