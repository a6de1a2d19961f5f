//! Gives each operation that can fail a position on its own line, and notes what happens there.
//!
//! Boa records a position only for an assignment, an update, `delete`, reading a property, and the
//! arguments of a call. It blames anything else on the innermost of these, or on the function. This
//! pass follows those positions, and where the line would be wrong adds an assignment: a *mark*.

use std::collections::BTreeMap;

use boa_engine::ast::declaration::{Binding, Variable};
use boa_engine::ast::expression::access::{PropertyAccess, PropertyAccessField};
use boa_engine::ast::expression::literal::PropertyDefinition;
use boa_engine::ast::expression::operator::Unary;
use boa_engine::ast::expression::operator::binary::{BinaryOp, RelationalOp};
use boa_engine::ast::expression::operator::unary::UnaryOp;
use boa_engine::ast::expression::{Call, Optional};
use boa_engine::ast::function::{ClassElement, FormalParameterList, FunctionBody};
use boa_engine::ast::pattern::Pattern;
use boa_engine::ast::statement::Case;
use boa_engine::ast::statement::iteration::{ForLoopInitializer, IterableLoopInitializer};
use boa_engine::ast::visitor::{VisitWith, Visitor};
use boa_engine::ast::{Expression, Spanned, Statement};

use super::edit::{Edits, Extent};
use super::runtime::{ENUMERABLE, ITERABLE, MARK, OBJECT};
use super::sites::{Anchor, Site};
use super::stores::Stores;
use super::syntax::SyntaxError;
use super::tokens::Kind;
use super::tree::{DONE, Flow, Tree, concise, is_definition};

/// The most marks with parentheses inside each other. Each takes stack in boa's parser.
const NESTED_MARKS: usize = 8;

/// The longest expression that a message quotes.
const QUOTED_BYTES: usize = 80;

pub(super) fn insert(
    tree: &Tree<'_>,
    stores: &Stores,
    edits: &mut Edits,
) -> Flow<BTreeMap<Anchor, Site>> {
    let sites = BTreeMap::new();
    let mut marks = Marks {
        tree,
        stores,
        aliases: Vec::new(),
        edits,
        sites,
        current: None,
        function: Anchor::File,
        nested: 0,
    };
    tree.root.visit(&mut marks)?;
    for (wrap, anchor) in marks.aliases {
        marks.sites.insert(Anchor::Store(wrap), marks.sites[&anchor].clone());
    }
    Flow::Continue(marks.sites)
}

/// The name whose assignment fails if a value does not suit the pattern.
pub(super) fn check_for(pattern: &Pattern) -> &'static str {
    match pattern {
        Pattern::Object(_) => OBJECT,
        Pattern::Array(_) => ITERABLE,
    }
}

struct Marks<'a> {
    tree: &'a Tree<'a>,
    stores: &'a Stores,
    /// The calls of `stores`, each with the position that boa would have reported without it.
    aliases: Vec<(usize, Anchor)>,
    edits: &'a mut Edits,
    sites: BTreeMap<Anchor, Site>,
    /// The position that boa gives to the current node, unless it is that of the function.
    current: Option<Anchor>,
    function: Anchor,
    nested: usize,
}

type Visit<'a, T> = &'a dyn Fn(&mut T) -> Flow;

impl Marks<'_> {
    fn site(&mut self) -> Option<&mut Site> {
        self.sites.get_mut(&self.current?)
    }

    fn is_on_line_of(&mut self, token: usize) -> bool {
        let line = self.tree.line(token);
        self.site().is_some_and(|site| site.line == line)
    }

    fn within(&mut self, anchor: Option<Anchor>, visit: Visit<'_, Self>) -> Flow {
        let outer = std::mem::replace(&mut self.current, anchor);
        visit(self)?;
        self.current = outer;
        DONE
    }

    /// Visits under a position, which is to be blamed on the line of `token`.
    fn at(&mut self, anchor: Anchor, token: usize, visit: Visit<'_, Self>) -> Flow {
        self.sites.entry(anchor).or_insert(Site::new(self.tree.line(token)));
        self.within(Some(anchor), visit)
    }

    /// Visits under the position that boa records for a node.
    fn at_own(&mut self, node: &impl Spanned, visit: Visit<'_, Self>) -> Flow {
        let token = self.tree.token(node)?;
        self.at(Anchor::Token(token), token, visit)
    }

    /// Visits an operand, and marks it unless it would be blamed on the line of `token` anyway.
    fn operand(&mut self, operand: &Expression, token: usize, visit: Visit<'_, Self>) -> Flow {
        let is_leaf = matches!(operand, Expression::Identifier(_));
        if self.is_on_line_of(token) || (self.nested >= NESTED_MARKS && !is_leaf) {
            return visit(self);
        }
        let mark = self.edits.wrap(self.tree.extent(operand)?, &format!("({MARK}="), ")");
        self.nested += 1;
        self.at(Anchor::Mark(mark), token, visit)?;
        self.nested -= 1;
        DONE
    }

    /// Visits an expression before which `name=` can stand without parentheses.
    fn root(&mut self, name: &str, root: &Expression) -> Flow {
        if let Expression::Binary(list) = root
            && list.op() == BinaryOp::Comma
        {
            self.root(name, list.lhs())?;
            return self.root(name, list.rhs());
        }
        let extent = self.tree.extent(root)?;
        // Without semicolons, a statement that begins with a bracket could continue the one before.
        let is_plain = self.tree.line(extent.first) == self.tree.line(extent.last)
            && self.tree.tokens.all[extent.first].kind != Kind::Open;
        let has_line = is_plain && matches!(root, Expression::Assign(_) | Expression::Update(_));
        // A literal may be a directive.
        let is_idle = name == MARK && (has_line || matches!(root, Expression::Literal(_)));
        if is_idle || is_definition(root) {
            return self.visit_expression(root);
        }
        let mark = self.edits.wrap(extent, &format!(" {name}="), "");
        self.at(Anchor::Mark(mark), extent.first, &|this| this.visit_expression(root))
    }

    fn optional_root(&mut self, root: Option<&Expression>) -> Flow {
        root.map_or(DONE, |root| self.root(MARK, root))
    }

    fn quote(&self, expression: &Expression) -> Flow<Option<String>> {
        let text = self.tree.text(self.tree.extent(expression)?);
        let is_short = text.len() <= QUOTED_BYTES && !text.contains('\n');
        Flow::Continue(is_short.then(|| text.to_owned()))
    }

    /// Notes that the current position needs an object, which may have no name.
    fn needs_object(&mut self, object: Option<String>) {
        if let Some(site) = self.site() {
            site.objects.push(object);
        }
    }

    /// The token that names the property.
    fn field(&self, access: &PropertyAccess) -> Flow<usize> {
        match access {
            PropertyAccess::Simple(access) => self.tree.token(access.field()),
            PropertyAccess::Private(access) => self.tree.token(&access.field()),
            PropertyAccess::Super(access) => match access.field() {
                PropertyAccessField::Const(_) => self.tree.token(access),
                PropertyAccessField::Expr(key) => self.tree.token(key.as_ref()),
            },
        }
    }

    /// Visits what is called or deleted. A mark would turn it into a value, and lose its object.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the others are values")]
    fn callee(&mut self, callee: &Expression) -> Flow {
        match callee.flatten() {
            Expression::Identifier(_) => DONE,
            Expression::PropertyAccess(access) => self.visit_property_access(access),
            Expression::Optional(optional) => self.optional(optional),
            _ => self.visit_expression(callee),
        }
    }

    fn call(&mut self, expression: &Expression, call: &Call) -> Flow {
        let callee = call.function();
        let name = if let Expression::PropertyAccess(access) = callee.flatten() {
            self.field(access)?
        } else {
            self.tree.extent(callee)?.first
        };
        let quoted = self.quote(callee)?;
        self.operand(expression, name, &|this| {
            this.callee(callee)?;
            this.at_own(call, &|this| {
                let site = this.site().expect("it has just been entered");
                site.callee.clone_from(&quoted);
                let is_spread = call.args().iter().any(|it| matches!(it, Expression::Spread(_)));
                site.arguments = (!is_spread).then_some(call.args().len());
                this.arguments(call.args())
            })
        })
    }

    fn arguments(&mut self, arguments: &[Expression]) -> Flow {
        // A built-in function may need one, as `Object.keys` does.
        self.needs_object(None);
        arguments.iter().try_for_each(|argument| self.visit_expression(argument))
    }

    fn optional(&mut self, optional: &Optional) -> Flow {
        self.needs_object(None);
        self.callee(optional.target())?;
        optional.chain().iter().try_for_each(|link| self.visit_optional_operation(link))
    }

    fn unary(&mut self, unary: &Unary) -> Flow {
        let is_name = matches!(unary.target().flatten(), Expression::Identifier(_));
        match unary.op() {
            // These do not read the variable, which need not exist.
            UnaryOp::TypeOf | UnaryOp::Delete if is_name => DONE,
            UnaryOp::Delete => self.at_own(unary, &|this| this.callee(unary.target())),
            UnaryOp::TypeOf
            | UnaryOp::Minus
            | UnaryOp::Plus
            | UnaryOp::Not
            | UnaryOp::Tilde
            | UnaryOp::Void => unary.visit_with(self),
        }
    }

    /// No mark can surround the pattern of a loop. Little else is blamed on the function, so the
    /// function's first such pattern takes that blame.
    fn loop_variable(&mut self, variable: &IterableLoopInitializer) -> Flow {
        if let IterableLoopInitializer::Let(Binding::Pattern(pattern))
        | IterableLoopInitializer::Const(Binding::Pattern(pattern))
        | IterableLoopInitializer::Pattern(pattern) = variable
        {
            let line = self.tree.line(self.tree.token(pattern)?);
            self.sites.entry(self.function).or_insert(Site::new(line));
        }
        self.visit_iterable_loop_initializer(variable)
    }
}

impl<'ast> Visitor<'ast> for Marks<'_> {
    type BreakTy = SyntaxError;

    fn visit_formal_parameter_list(&mut self, parameters: &'ast FormalParameterList) -> Flow {
        self.within(None, &|this| parameters.visit_with(this))
    }

    fn visit_function_body(&mut self, body: &'ast FunctionBody) -> Flow {
        let outer = self.function;
        if concise(body).is_none() {
            self.function = Anchor::Token(self.tree.token(body)?);
        }
        self.within(None, &|this| body.visit_with(this))?;
        self.function = outer;
        DONE
    }

    fn visit_class_element(&mut self, element: &'ast ClassElement) -> Flow {
        match element {
            ClassElement::MethodDefinition(_) => element.visit_with(self),
            ClassElement::FieldDefinition(field) | ClassElement::StaticFieldDefinition(field) => {
                self.visit_property_name(field.name())?;
                self.optional_root(field.initializer())
            }
            ClassElement::PrivateFieldDefinition(field)
            | ClassElement::PrivateStaticFieldDefinition(field) => {
                self.optional_root(field.initializer())
            }
            ClassElement::StaticBlock(block) => {
                self.within(None, &|this| block.statements().visit_with(this))
            }
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others have no expression to mark")]
    fn visit_statement(&mut self, statement: &'ast Statement) -> Flow {
        match statement {
            Statement::Expression(expression) => self.root(MARK, expression),
            Statement::Return(it) => self.optional_root(it.target()),
            Statement::Throw(it) => self.root(MARK, it.target()),
            Statement::If(it) => {
                self.root(MARK, it.cond())?;
                self.visit_statement(it.body())?;
                it.else_node().map_or(DONE, |other| self.visit_statement(other))
            }
            Statement::Switch(it) => {
                self.root(MARK, it.val())?;
                it.cases().iter().try_for_each(|case| self.visit_case(case))
            }
            Statement::WhileLoop(it) => {
                self.root(MARK, it.condition())?;
                self.visit_statement(it.body())
            }
            Statement::DoWhileLoop(it) => {
                self.root(MARK, it.cond())?;
                self.visit_statement(it.body())
            }
            Statement::ForLoop(it) => {
                match it.init() {
                    Some(ForLoopInitializer::Expression(init)) => self.root(MARK, init)?,
                    Some(declaration) => self.visit_for_loop_initializer(declaration)?,
                    None => {}
                }
                self.optional_root(it.condition())?;
                self.optional_root(it.final_expr())?;
                self.visit_statement(it.body())
            }
            Statement::ForInLoop(it) => {
                self.loop_variable(it.initializer())?;
                self.root(ENUMERABLE, it.target())?;
                self.visit_statement(it.body())
            }
            Statement::ForOfLoop(it) => {
                self.loop_variable(it.initializer())?;
                self.root(if it.r#await() { MARK } else { ITERABLE }, it.iterable())?;
                self.visit_statement(it.body())
            }
            _ => statement.visit_with(self),
        }
    }

    fn visit_case(&mut self, case: &'ast Case) -> Flow {
        self.optional_root(case.condition())?;
        self.visit_statement_list(case.body())
    }

    fn visit_variable(&mut self, variable: &'ast Variable) -> Flow {
        self.visit_binding(variable.binding())?;
        let name = match variable.binding() {
            Binding::Identifier(_) => MARK,
            Binding::Pattern(pattern) => check_for(pattern),
        };
        variable.init().map_or(DONE, |value| self.root(name, value))
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the others fail only in their parts")]
    fn visit_expression(&mut self, expression: &'ast Expression) -> Flow {
        let parts: Visit<'_, Self> = &|this| expression.visit_with(this);
        match expression {
            Expression::Identifier(name) => self.operand(expression, self.tree.token(name)?, parts),
            Expression::PropertyAccess(access) => {
                let field = self.field(access)?;
                self.at(Anchor::Token(field), field, parts)
            }
            Expression::Assign(_) | Expression::Update(_) => self.at_own(expression, parts),
            Expression::Unary(unary) => self.unary(unary),
            Expression::Call(call) => self.call(expression, call),
            Expression::New(new) => {
                self.visit_expression(new.constructor())?;
                self.at_own(new, &|this| this.arguments(new.arguments()))
            }
            Expression::Optional(optional) => {
                let first = self.tree.extent(expression)?.first;
                self.operand(expression, first, &|this| this.optional(optional))
            }
            Expression::TaggedTemplate(template) => {
                self.operand(expression, self.tree.token(template)?, &|this| {
                    this.callee(template.tag())?;
                    this.arguments(template.exprs())
                })
            }
            Expression::Spread(spread) => self.root(ITERABLE, spread.target()),
            Expression::Binary(binary)
                if matches!(
                    binary.op(),
                    BinaryOp::Relational(RelationalOp::In | RelationalOp::InstanceOf)
                ) =>
            {
                self.operand(expression, self.tree.extent(binary.lhs())?.last + 1, parts)
            }
            _ => parts(self),
        }
    }

    fn visit_property_access(&mut self, access: &'ast PropertyAccess) -> Flow {
        let object = match access {
            PropertyAccess::Simple(access) => self.quote(access.target())?,
            PropertyAccess::Private(access) => self.quote(access.target())?,
            PropertyAccess::Super(_) => None,
        };
        self.needs_object(object);
        self.aliases.extend(self.stores.wrap_of(access).zip(self.current));
        access.visit_with(self)
    }

    fn visit_property_definition(&mut self, property: &'ast PropertyDefinition) -> Flow {
        let PropertyDefinition::IdentifierReference(name) = property else {
            return property.visit_with(self);
        };
        let token = self.tree.token(name)?;
        let name = self.tree.name(*name);
        // With a colon, `__proto__` would set the prototype.
        if !self.is_on_line_of(token) && name != "__proto__" {
            self.edits.wrap(Extent::token(token), &format!("{name}:{MARK}="), "");
        }
        DONE
    }
}
