//! Lists the lines, functions and branches of a file.

use std::convert::Infallible;
use std::ops::ControlFlow;

use boa_engine::ast::declaration::{Binding, Variable};
use boa_engine::ast::expression::access::{PropertyAccess, PropertyAccessField};
use boa_engine::ast::expression::literal::PropertyDefinition;
use boa_engine::ast::expression::operator::Assign;
use boa_engine::ast::expression::operator::assign::{AssignOp, AssignTarget};
use boa_engine::ast::expression::operator::binary::{BinaryOp, LogicalOp, RelationalOp};
use boa_engine::ast::expression::operator::update::UpdateTarget;
use boa_engine::ast::expression::{Call, Identifier};
use boa_engine::ast::function::{
    AsyncFunctionDeclaration, ClassElement, ClassElementName, FormalParameterList, FunctionBody,
    FunctionDeclaration,
};
use boa_engine::ast::pattern::{ObjectPatternElement, Pattern};
use boa_engine::ast::statement::{Case, If};
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Spanned};
use javascript_wire::listing::{Line, Listing, Section};

use super::syntax::place;
use super::tokens::Tokens;
use super::tree::{Flow, Tree};
use super::without_header;

type Visited = ControlFlow<Infallible>;

pub(crate) fn list(name: &str, text: &str) -> Listing {
    let text = without_header(text);
    let Flow::Continue(tree) = Tree::parse(name, &text) else { return Listing::default() };
    let listing = Listing { lines: lines(&tree.tokens), ..Listing::default() };
    let mut lister = Lister { tree: &tree, listing, last_line: 0 };
    let Visited::Continue(()) = tree.root.visit(&mut lister);
    lister.listing.branches.sort_by_key(|branch| branch.first);
    lister.listing
}

fn lines(tokens: &Tokens<'_>) -> Vec<Line> {
    let line_of = |index: usize| tokens.all[index].position.0;
    let lines = tokens.all.chunk_by(|one, next| one.position.0 == next.position.0).map(|line| {
        let number = line[0].position.0;
        let closings = line.iter().filter_map(|token| token.partner).map(line_of);
        let tokens = line.iter().map(|token| token.text.to_owned()).collect();
        Line { number, last: closings.fold(number, u32::max), tokens, ..Line::default() }
    });
    lines.collect()
}

struct Lister<'a> {
    tree: &'a Tree<'a>,
    listing: Listing,
    /// Where the expressions so far have ended. Boa has no positions for statements.
    last_line: u32,
}

impl Lister<'_> {
    /// Adds a name to a list of the line in which it stands.
    fn record(&mut self, name: Identifier, list: fn(&mut Line) -> &mut Vec<String>) {
        let text = self.tree.name(name).to_owned();
        if let Some(line) = self.line_of(name) {
            list(line).push(text);
        }
    }

    fn line_of(&mut self, name: Identifier) -> Option<&mut Line> {
        let lines = &mut self.listing.lines;
        let index = lines.binary_search_by_key(&first_line(&name), |line| line.number).ok()?;
        lines.get_mut(index)
    }

    fn read(&mut self, variable: &Expression, field: Identifier) {
        let Expression::Identifier(variable) = variable else { return };
        let read = (self.tree.name(*variable).to_owned(), self.tree.name(field).to_owned());
        if let Some(line) = self.line_of(field) {
            line.reads.push(read);
        }
    }

    fn add_to(&mut self, name: Identifier) {
        self.record(name, |line| &mut line.changes);
        self.record(name, |line| &mut line.additions);
    }

    fn function(&mut self, name: Identifier, list: &FormalParameterList, body: &FunctionBody) {
        let parameters =
            list.as_ref().iter().map(|parameter| match parameter.variable().binding() {
                Binding::Identifier(name) => self.tree.name(*name).to_owned(),
                Binding::Pattern(_) => String::new(),
            });
        self.listing.functions.push(Section {
            name: self.tree.name(name).to_owned(),
            parameters: parameters.collect(),
            first: first_line(&name),
            last: place(body.span().end()).0,
        });
    }

    /// Notes a function, if this value is one.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are no handlers")]
    fn definition(&mut self, name: Identifier, value: &Expression) {
        match value.flatten() {
            Expression::FunctionExpression(it) => self.function(name, it.parameters(), it.body()),
            Expression::ArrowFunction(it) => self.function(name, it.parameters(), it.body()),
            Expression::AsyncFunctionExpression(it) => {
                self.function(name, it.parameters(), it.body());
            }
            Expression::AsyncArrowFunction(it) => self.function(name, it.parameters(), it.body()),
            _ => {}
        }
    }

    /// Notes a branch from its label to the last expression that has been visited.
    fn branch(&mut self, label: &Expression) {
        let text =
            if let Expression::Literal(literal) = label { literal.as_string() } else { None };
        let Some(name) = text.or_else(|| Some(self.last_name(label)?.sym())) else { return };
        let first = first_line(label);
        let name = self.tree.symbol(name).to_owned();
        let last = self.last_line.max(first);
        self.listing.branches.push(Section { name, parameters: Vec::new(), first, last });
    }

    /// Notes a branch for each value with which this condition compares something.
    fn compared(&mut self, condition: &Expression) {
        let Expression::Binary(binary) = condition.flatten() else { return };
        if let BinaryOp::Logical(_) = binary.op() {
            self.compared(binary.lhs());
            self.compared(binary.rhs());
        } else if let BinaryOp::Relational(RelationalOp::Equal | RelationalOp::StrictEqual) =
            binary.op()
        {
            let is_reversed = matches!(binary.lhs(), Expression::Literal(_));
            self.branch(if is_reversed { binary.lhs() } else { binary.rhs() });
        }
    }

    /// The `log` of `log`, `this.log`, `log[1]` and `log.length`.
    fn last_name(&self, expression: &Expression) -> Option<Identifier> {
        if let Expression::PropertyAccess(access) = expression {
            self.accessed_name(access)
        } else if let Expression::Identifier(name) = expression {
            Some(*name)
        } else {
            None
        }
    }

    fn accessed_name(&self, access: &PropertyAccess) -> Option<Identifier> {
        let PropertyAccess::Simple(access) = access else { return None };
        if let PropertyAccessField::Const(name) = access.field()
            && self.tree.name(*name) != "length"
        {
            return Some(*name);
        }
        self.last_name(access.target())
    }

    /// Visits an expression whose last property may well be missing, or is a method.
    fn without_read(&mut self, expression: &Expression) -> Visited {
        if let Expression::PropertyAccess(access) = expression.flatten() {
            return access.visit_with(self);
        }
        self.visit_expression(expression)
    }
}

impl<'ast> Visitor<'ast> for Lister<'_> {
    type BreakTy = Infallible;

    fn visit_expression(&mut self, expression: &'ast Expression) -> Visited {
        self.last_line = self.last_line.max(place(expression.span().end()).0);
        if let Expression::PropertyAccess(PropertyAccess::Simple(access)) = expression
            && let PropertyAccessField::Const(field) = access.field()
        {
            self.read(access.target(), *field);
        } else if let Expression::Binary(binary) = expression
            && let BinaryOp::Logical(LogicalOp::Or | LogicalOp::Coalesce) = binary.op()
        {
            self.without_read(binary.lhs())?;
            return self.without_read(binary.rhs());
        } else if let Expression::Update(update) = expression {
            let name = match update.target() {
                UpdateTarget::Identifier(name) => Some(*name),
                UpdateTarget::PropertyAccess(access) => self.accessed_name(access),
            };
            name.into_iter().for_each(|name| self.add_to(name));
        }
        expression.visit_with(self)
    }

    fn visit_assign(&mut self, assign: &'ast Assign) -> Visited {
        let name = match assign.lhs() {
            AssignTarget::Identifier(name) => Some(*name),
            AssignTarget::Access(access) => self.accessed_name(access),
            AssignTarget::Pattern(_) => None,
        };
        if let Some(name) = name {
            self.definition(name, assign.rhs());
            if assign.op() == AssignOp::Add {
                self.add_to(name);
            } else {
                self.record(name, |line| &mut line.changes);
            }
        }
        assign.visit_with(self)
    }

    fn visit_call(&mut self, call: &'ast Call) -> Visited {
        self.without_read(call.function())?;
        call.args().iter().try_for_each(|argument| self.visit_expression(argument))?;
        if let Expression::PropertyAccess(PropertyAccess::Simple(access)) = call.function()
            && let PropertyAccessField::Const(method) = access.field()
        {
            match (self.tree.name(*method), self.last_name(access.target()), call.args()) {
                ("on" | "handle", _, [label, _]) => self.branch(label),
                ("add" | "push", Some(name), _) => self.add_to(name),
                ("splice" | "pop", Some(name), _) => self.record(name, |line| &mut line.changes),
                _ => {}
            }
        }
        Visited::Continue(())
    }

    fn visit_if(&mut self, statement: &'ast If) -> Visited {
        self.visit_expression(statement.cond())?;
        self.visit_statement(statement.body())?;
        self.compared(statement.cond());
        statement.else_node().map_or(Visited::Continue(()), |other| self.visit_statement(other))
    }

    fn visit_case(&mut self, case: &'ast Case) -> Visited {
        case.visit_with(self)?;
        case.condition().into_iter().for_each(|label| self.branch(label));
        Visited::Continue(())
    }

    fn visit_function_declaration(&mut self, function: &'ast FunctionDeclaration) -> Visited {
        self.function(function.name(), function.parameters(), function.body());
        function.visit_with(self)
    }

    fn visit_async_function_declaration(
        &mut self,
        function: &'ast AsyncFunctionDeclaration,
    ) -> Visited {
        self.function(function.name(), function.parameters(), function.body());
        function.visit_with(self)
    }

    fn visit_variable(&mut self, variable: &'ast Variable) -> Visited {
        match (variable.binding(), variable.init()) {
            (Binding::Identifier(name), Some(value)) => self.definition(*name, value),
            (Binding::Pattern(Pattern::Object(pattern)), Some(value)) => {
                for element in pattern.bindings() {
                    if let ObjectPatternElement::SingleName { name, default_init: None, .. } =
                        element
                        && let Some(field) = name.literal()
                    {
                        self.read(value, field);
                    }
                }
            }
            _ => {}
        }
        variable.visit_with(self)
    }

    fn visit_property_definition(&mut self, property: &'ast PropertyDefinition) -> Visited {
        if let PropertyDefinition::IdentifierReference(key) = property {
            self.record(*key, |line| &mut line.keys);
        } else if let PropertyDefinition::MethodDefinition(method) = property
            && let Some(name) = method.name().literal()
        {
            self.function(name, method.parameters(), method.body());
        } else if let PropertyDefinition::Property(key, value) = property
            && let Some(key) = key.literal()
        {
            self.record(key, |line| &mut line.keys);
            self.definition(key, value);
            // A table of handlers: `{ Vote: onVote }`.
            if self.last_name(value).is_some() {
                self.branch(&key.into());
                self.listing.branches.last_mut().expect("a key is a name").last = first_line(&key);
            }
        }
        property.visit_with(self)
    }

    fn visit_class_element(&mut self, element: &'ast ClassElement) -> Visited {
        if let ClassElement::MethodDefinition(method) = element
            && let ClassElementName::PropertyName(name) = method.name()
            && let Some(name) = name.literal()
        {
            self.function(name, method.parameters(), method.body());
        } else if let ClassElement::FieldDefinition(field) = element
            && let Some((name, value)) = field.name().literal().zip(field.initializer())
        {
            self.definition(name, value);
        }
        element.visit_with(self)
    }
}

fn first_line(node: &impl Spanned) -> u32 {
    place(node.span().start()).0
}
