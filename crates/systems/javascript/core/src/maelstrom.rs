//! What the text of a program for Maelstrom tells, and the constants of Maelstrom's rules.
//!
//! The clients and the services of a run are fixed before any code runs, so they follow from the
//! text.

use javascript_wire::Location;
use javascript_wire::tokens::{Token, tokens};
use protocol::Micros;

use crate::message::Message;
use crate::service::ServiceKind;

/// The time that a server has to answer `init`.
pub const INIT_TIME: Micros = Micros::from_millis(10_000);

/// The type of the message by which a server tells the clients that it has answered `init`.
pub(crate) const INIT_OK: &str = "init_ok";

/// That message, from the line that answered `init`.
pub(crate) fn init_ok(location: Option<Location>) -> Message {
    Message::sent_as(&format!(r#"{{"type":"{INIT_OK}"}}"#), None, location)
}

/// The services that a program names in a string. One that computes a name may need any.
pub(crate) fn services(files: &[(String, String)]) -> Vec<ServiceKind> {
    let names = |kind: ServiceKind, token: Token<'_>| match token {
        Token::Text(text) => text == kind.name() || text == "-kv" || text.ends_with("}-kv"),
        Token::Word(_) | Token::Symbol(_) => false,
    };
    let is_named = |kind: &ServiceKind| {
        files.iter().flat_map(|(_, text)| tokens(text)).any(|token| names(*kind, token))
    };
    ServiceKind::ALL.into_iter().filter(is_named).collect()
}

#[cfg(test)]
mod tests {
    use javascript_wire::tokens::reads_standard_input;

    use super::*;

    #[test]
    fn comments_and_strings_do_not_read() {
        assert!(reads_standard_input("import { stdin as input } from 'node:process'"));
        assert!(!reads_standard_input("// process.stdin\nconsole.log('no stdin')"));
    }

    #[test]
    fn services_are_those_in_strings() {
        let of = |text: &str| services(&[(String::new(), text.to_owned())]);
        assert_eq!(
            of("/* 'lin-kv' */ log('not lww-kv'); ask('seq-kv')"),
            [ServiceKind::Sequential]
        );
        assert_eq!(of("ask(`${model}-kv`)"), ServiceKind::ALL);
        assert_eq!(of("ask(model + '-kv')"), ServiceKind::ALL);
    }
}
