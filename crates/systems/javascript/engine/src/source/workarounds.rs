//! Rewrites the expressions that boa evaluates wrongly, or differently on different machines.

use std::convert::Infallible;
use std::ops::ControlFlow;

use boa_engine::ast::expression::Identifier;
use boa_engine::ast::expression::operator::assign::AssignTarget;
use boa_engine::ast::expression::operator::update::UpdateTarget;
use boa_engine::ast::expression::operator::{Assign, Binary, Update};
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Script, Spanned};

use super::edit::{Edit, insert, replace, token_at};
use super::runtime::POWER;
use super::tokens::{Kind, Tokens};

/// Turns `a ** b` into a call, because boa would use the platform's `pow`.
pub(super) fn power(tokens: &Tokens<'_>, index: usize) -> Option<[Edit; 3]> {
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
pub(super) fn length_target(tokens: &Tokens<'_>, index: usize) -> Option<[Edit; 2]> {
    let name =
        Some(&tokens.all[index]).filter(|it| it.text == "length" && tokens.before(index) == ".")?;
    let is_target = match (tokens.text(index + 1), tokens.text(index + 2)) {
        ("=" | "++" | "--" | "**=", _) | ("+" | "-" | "*" | "/" | "%" | "&&" | "||", "=") => true,
        (">" | "<", second) => matches!(second, ">" | "<"),
        ("," | ")" | "]" | "}", _) => {
            enclosing_end(tokens, index).is_some_and(|end| tokens.text(end + 1) == "=")
        }
        _ => false,
    };
    let has_prefix =
        || tokens.chain_start(index).is_some_and(|it| matches!(tokens.before(it), "++" | "--"));
    (is_target || has_prefix())
        .then(|| [replace(&tokens.all[index - 1], "["), replace(name, "(0,'length')]")])
}

/// The bracket that closes the one around this token.
fn enclosing_end(tokens: &Tokens<'_>, index: usize) -> Option<usize> {
    (index..tokens.all.len()).find(|end| tokens.all[*end].partner.is_some_and(|open| open < index))
}

/// Copies the first `x` of `x < (x = 1)`. Boa would read the variable after the assignment.
pub(super) fn operand_copies(tokens: &Tokens<'_>, script: &Script) -> Vec<Edit> {
    let mut search = Overwritten::default();
    let ControlFlow::Continue(()) = search.visit_script(script);
    let operands = search.found.iter().filter_map(|name| token_at(tokens, name.span().start()));
    operands.map(|token| replace(token, &format!("(0,{})", token.text))).collect()
}

/// Finds the variables that are a left operand, and that the right operand assigns.
#[derive(Default)]
struct Overwritten {
    /// The left operands of the operators around the current node.
    pending: Vec<Option<Identifier>>,
    found: Vec<Identifier>,
}

impl Overwritten {
    fn assign(&mut self, name: Identifier) {
        for operand in &mut self.pending {
            self.found.extend(operand.take_if(|it| it.sym() == name.sym()));
        }
    }
}

impl<'ast> Visitor<'ast> for Overwritten {
    type BreakTy = Infallible;

    fn visit_binary(&mut self, binary: &'ast Binary) -> ControlFlow<Infallible> {
        let Expression::Identifier(name) = binary.lhs() else { return binary.visit_with(self) };
        self.pending.push(Some(*name));
        self.visit_expression(binary.rhs())?;
        self.pending.pop();
        ControlFlow::Continue(())
    }

    fn visit_assign(&mut self, assign: &'ast Assign) -> ControlFlow<Infallible> {
        if let AssignTarget::Identifier(name) = assign.lhs() {
            self.assign(*name);
        }
        assign.visit_with(self)
    }

    fn visit_update(&mut self, update: &'ast Update) -> ControlFlow<Infallible> {
        if let UpdateTarget::Identifier(name) = update.target() {
            self.assign(*name);
        }
        update.visit_with(self)
    }
}
