//! Names the expression in those errors of boa that name none.

use super::runtime::MARK;
use super::tokens::{Kind, Tokens};

const NOT_CALLABLE: &str = "not a callable function";
const NOT_AN_OBJECT: &str = "cannot convert 'null' or 'undefined' to object";

/// A better message for an error at this place of the instrumented code, if there is one.
pub(crate) fn clarify(message: &str, code: &str, line: u32, column: u32) -> Option<String> {
    let tokens = Tokens::new(code);
    let index = tokens.at((line, column));
    match message {
        NOT_CALLABLE => {
            let open = index.filter(|index| tokens.text(*index) == "(")?;
            Some(format!("{} is not a function", chain(&tokens, open.checked_sub(1)?)?))
        }
        NOT_AN_OBJECT => Some(match index.and_then(|index| missing_object(&tokens, index)) {
            Some(object) => format!("{object} is undefined or null, so it has no properties"),
            None => "a value is undefined or null, so it has no properties".to_owned(),
        }),
        _ => None,
    }
}

/// The expression whose property could not be read, if only one is possible.
fn missing_object<'a>(tokens: &Tokens<'a>, index: usize) -> Option<&'a str> {
    let last = if tokens.all[index].kind == Kind::Property || tokens.before(index) == "[" {
        index.checked_sub(2)?
    } else if tokens.text(index) == MARK {
        // Boa gives the name of a method no position, so the statement must be one call.
        let close = tokens.chain_end(index + 2).filter(|end| tokens.text(*end) == ")")?;
        let next = tokens.all.get(close + 1)?;
        let method = tokens.all[close].partner?.checked_sub(1)?;
        let is_whole = next.kind != Kind::Operator || next.text == ";";
        method.checked_sub(2).filter(|_| is_whole && tokens.all[method].kind == Kind::Property)?
    } else {
        // The position is that of an assignment, in which only a call could also fail.
        let last = tokens.chain_end(index)?;
        let line = tokens.all[last].position.0;
        let mut rest = tokens.all[last + 1..].iter().take_while(|it| it.position.0 == line);
        let field = tokens.all[last].partner.unwrap_or(last - 1);
        let is_plain = last > index
            && matches!(tokens.text(last + 1), "=" | "+" | "-" | "++" | "--")
            && !rest.any(|it| it.text == "(");
        field.checked_sub(1).filter(|_| is_plain)?
    };
    // Before a call, the missing object could also be the one whose method is called.
    chain(tokens, last)
        .filter(|text| text.split_once('(').is_none_or(|(callee, _)| !callee.contains('.')))
}

/// The text of the chain that ends with this token, if it is short, and as the user wrote it.
fn chain<'a>(tokens: &Tokens<'a>, last: usize) -> Option<&'a str> {
    let text = &tokens.source[tokens.all[tokens.chain_start(last)?].offset..tokens.all[last].end()];
    (text.len() <= 80 && !text.contains(['$', '\n'])).then_some(text)
}
