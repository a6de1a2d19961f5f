//! Reads a given state as people type or paste it.

use run_format::check::TEXT_MAX;
use run_format::{SavedRun, Setting};
use scene::Window;
use system_api::{Config, GivenState, SettingError};
use view_model::Frame;

use crate::base::ByAddress;

/// What a text amounts to.
pub(super) enum Draft {
    Empty,
    Valid(Box<Preview>),
    /// `line` counts from 0, and includes empty lines.
    Refused {
        line: Option<usize>,
        reason: String,
    },
}

/// A valid state, and the run that has just started from it.
pub(super) struct Preview {
    pub(super) rows: Vec<String>,
    pub(super) config: Config,
    pub(super) frame: ByAddress<Frame>,
}

impl Draft {
    pub(super) fn read(system: &str, text: &str) -> Self {
        let numbered = text.lines().enumerate();
        let (lines, rows): (Vec<usize>, Vec<String>) =
            numbered.filter_map(|(number, line)| Some((number, row(line)?))).unzip();
        if rows.is_empty() {
            return Self::Empty;
        }
        match Preview::of(system, rows) {
            Ok(preview) => Self::Valid(Box::new(preview)),
            Err(SettingError { row: Some(row), reason, .. }) => {
                let line = lines[row];
                Self::Refused { line: Some(line), reason: format!("Line {}: {reason}", line + 1) }
            }
            Err(error) => Self::Refused { line: None, reason: error.reason },
        }
    }

    pub(super) fn preview(&self) -> Option<&Preview> {
        if let Self::Valid(preview) = self { Some(preview) } else { None }
    }
}

impl Preview {
    fn of(name: &str, rows: Vec<String>) -> Result<Self, SettingError> {
        let value = rows.join(", ");
        let length = value.chars().count();
        if length > TEXT_MAX {
            let reason = format!("This state takes {length} characters; shorten it to {TEXT_MAX}");
            return Err(SettingError::general(reason));
        }
        let system = catalog::find(name).expect("its playground is open").system;
        let key = system.given_state().expect("only such a system has this dialog").key;
        // The playground's settings give the servers their names. They have no spares yet.
        let settings = system.playground().into_iter().flat_map(|playground| playground.settings);
        let mut run = SavedRun::new(name);
        for (key, value) in settings.copied().chain([(key, value.as_str())]) {
            run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        }
        let config = Config::read(system, &run)?;
        let mut simulation = catalog::open(&run).map_err(SettingError::general)?;
        catalog::decks::seek_time(&mut simulation, 0);
        Ok(Self { rows, config, frame: ByAddress::new(simulation.frame(Window::default())) })
    }
}

/// A line in the form of the setting. None if it is blank.
fn row(line: &str) -> Option<String> {
    let (has_label, content) = match line.split_once([':', ')']) {
        Some((label, rest)) if is_label(label, rest) => (true, rest),
        _ => (false, line),
    };
    let mut words: Vec<&str> =
        content.split(is_separator).filter(|word| !word.is_empty()).collect();
    match words.first() {
        None if !has_label && !line.contains("[]") => return None,
        Some(first) if !has_label && is_node_id(first) => _ = words.remove(0),
        _ => {}
    }
    let row = words.join(" ");
    let is_empty = matches!(&*row.to_lowercase(), "" | "–" | "—" | "−" | "none" | "empty" | "off");
    Some(if is_empty { GivenState::EMPTY_ROW.to_owned() } else { row })
}

/// Tells `(a)`, `Server 1:` and `2)` from `(1 1 2)`, `s1 (1 1 2)` and `2.1: x`.
fn is_label(text: &str, rest: &str) -> bool {
    let text = text.trim_start_matches(is_separator);
    let is_name = text.starts_with(char::is_alphabetic);
    !text.contains(['.', '(']) && (is_name || rest.contains(|next| !is_separator(next)))
}

fn is_node_id(word: &str) -> bool {
    word.strip_prefix(char::is_alphabetic).is_some_and(|number| number.parse::<u8>().is_ok())
}

fn is_separator(character: char) -> bool {
    character.is_whitespace() || ",;:=|()[]\"“”\u{feff}\u{200b}".contains(character)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_typed_and_pasted_text() {
        for text in [
            "1 1 2\n1\n-",
            "\u{feff}1,1,2\r\n\r\n 1, \r\n—\r\n",
            "S1:\t1\t1\t2\nS2: 1\nS3:",
            "(a) 1 1 2\n(b) 1\n(c)",
            "Server 1: [1, 1, 2]\ns2 = [1]\n[]",
            "| s1 | 1 | 1 | 2 |\ns2 (1)\ns3 = []",
            "(1\u{a0}1\u{a0}2)\n2) 1\n(empty)",
        ] {
            assert_eq!(Draft::read("raft", text).preview().expect(text).rows, ["1 1 2", "1", "-"]);
        }
        for text in ["A1: (1.1, X)\n2.2: y\nnone", "a1\t1.1\tX\n(2.2, y)\na3"] {
            assert_eq!(
                Draft::read("paxos", text).preview().expect(text).rows,
                ["1.1 X", "2.2 y", "-"]
            );
        }
    }

    #[test]
    fn refusal_names_its_line() {
        for (text, expected_line, cause) in [
            ("1\n\n1112", Some(2), "put spaces"),
            ("1 2 3\n1 3 3", Some(1), "Log Matching"),
            ("1\nx", Some(1), "“x”"),
            (&"1\n".repeat(10), Some(9), "at most 9"),
            (&"1 ".repeat(200), None, "shorten it to 200"),
        ] {
            let Draft::Refused { line, reason } = Draft::read("raft", text) else {
                panic!("{text}")
            };
            assert!(line == expected_line && reason.contains(cause), "{line:?} {reason}");
        }
    }
}
