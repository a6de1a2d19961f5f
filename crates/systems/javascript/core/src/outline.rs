//! What the text of a program tells before it runs: enough to fill a menu and lay out the page.
//!
//! It is a guess from single tokens, without a parser. Comments never affect it.

use javascript_wire::tokens::{Token, tokens};

use crate::limits;
use crate::message::{Message, is_heartbeat_type};
use crate::names::{kind_list, kind_name};

/// What a program appears to send and report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "they are independent")]
pub struct Outline {
    /// The message types that it writes as `type: "Vote"`, in that order. Never empty.
    pub kinds: &'static [&'static str],
    /// Whether it has a function `report`, and names the role `leader`.
    pub reports_leader: bool,
    /// Whether it has a function `report`, and a variable or key `log`.
    pub reports_log: bool,
    /// Whether it names a field such as `granted`, by which votes are recognised.
    pub grants_votes: bool,
    /// Whether it calls `node.show`.
    pub shows_state: bool,
}

impl Outline {
    pub(crate) fn of(files: &[(String, String)]) -> Self {
        use Token::{Symbol, Text, Word};
        let tokens: Vec<Token<'_>> = files.iter().flat_map(|(_, text)| tokens(text)).collect();
        let mut kinds = Vec::new();
        for window in tokens.windows(3) {
            if let [Word("type") | Text("type"), Symbol(':'), Text(name)] = window
                && kinds.len() < limits::MESSAGE_TYPES
            {
                kinds.extend(kind_name(name).filter(|kind| !kinds.contains(kind)));
            }
        }
        let kinds = kind_list(kinds);
        let reports = tokens.contains(&Word("report"));
        let is_leader =
            |token: &Token<'_>| matches!(token, Text(it) if it.eq_ignore_ascii_case("leader"));
        let is_log = |pair: &[Token<'_>]| pair[0] == Word("log") && pair[1] != Symbol('(');
        let is_grant = |token: &Token<'_>| matches!(token, Word(it) | Text(it) if it.to_ascii_lowercase().ends_with("granted"));
        Self {
            kinds: if kinds.is_empty() { &[Message::OTHER] } else { kinds },
            reports_leader: reports && tokens.iter().any(is_leader),
            reports_log: reports && tokens.windows(2).any(is_log),
            shows_state: tokens
                .windows(3)
                .any(|it| it == [Word("node"), Symbol('.'), Word("show")]),
            grants_votes: tokens.iter().any(is_grant),
        }
    }

    /// Whether it appears to send nothing but heartbeats and their replies.
    pub(crate) fn sends_only_heartbeats(&self) -> bool {
        self.kinds.iter().all(|kind| is_heartbeat_type(kind))
    }
}

/// Code without its comments and its layout, to tell whether two texts are the same program.
pub fn essence(code: &str) -> String {
    let text = |token| match token {
        Token::Word(word) => word.to_owned(),
        Token::Text(text) => format!("'{text}'"),
        Token::Symbol(symbol) => symbol.to_string(),
    };
    tokens(code).map(text).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn outline(text: &str) -> Outline {
        Outline::of(&[(String::new(), text.to_owned())])
    }

    #[test]
    fn kinds_come_from_code_alone() {
        let text =
            "// type: 'A'\nsend({ type: 'B' }, /* type: 'C' */ { \"type\": \"D\" }, 'it\ntype: `B`";
        assert_eq!(outline(text).kinds, ["B", "D"]);
        assert_eq!(outline("é /").kinds, [Message::OTHER]);
    }

    #[test]
    fn console_is_not_a_log() {
        assert!(!outline("function report() { console.log('leader') }").reports_log);
        assert!(outline("function report() { return { log } }").reports_log);
    }
}
