//! Several commands on one line: `DEL a; SET k v`.
//!
//! A key or a value may contain the same signs, so what surrounds a sign decides its meaning.

use super::typography::{find_unquoted, is_quote, pieces};
use super::{Entry, Layout, Reader, Token, lookalikes, roles};

/// The signs that a shell gives a meaning, each before those that it begins with.
const SIGNS: [&str; 8] = [";", "&&", "&", "||", "|", ">>", ">", "<"];
/// The signs after which the next command begins. The others are not simulated.
const SEPARATORS: [&str; 2] = [";", "&&"];
/// No more signs of one command are examined, since each takes a few parses.
const SIGNS_MAX: usize = 32;

/// Whether a text may hold several commands. If not, it need not be read to count them.
pub fn may_be_several(text: &str) -> bool {
    let is_separator = |c| matches!(c, ';' | '&' | '\n' | run_format::normalize::LINE_BREAK);
    text.chars().map(lookalikes::to_ascii).any(is_separator)
}

/// One of [`SIGNS`] outside quotes, with the text on either side.
#[derive(Clone, Copy)]
struct Sign<'t> {
    before: &'t str,
    /// The sign in ASCII.
    name: &'static str,
    is_full_width: bool,
    after: &'t str,
}

impl Sign<'_> {
    /// Whether it stands where a sign usually does, and not within a word as in `a;b` or `a&b`.
    fn is_apart(&self) -> bool {
        let ends_word = self.after.is_empty() || self.after.starts_with([' ', ';']);
        // Chinese has full-width punctuation at the end of words.
        let is_prose = self.is_full_width && !self.before.ends_with(|c: char| c.is_ascii());
        ends_word && !is_prose && (self.name == ";" || self.before.ends_with(' '))
    }
}

/// The signs of a line, up to a comment.
fn signs(line: &str) -> Vec<Sign<'_>> {
    let mut signs = Vec::new();
    let mut end = 0;
    let comment = find_unquoted(line, " # ").unwrap_or(line.len());
    for (at, _) in pieces(&line[..comment]) {
        let (before, text) = line.split_at(at);
        let folded = |count| text.chars().take(count).map(lookalikes::to_ascii);
        let name = SIGNS.into_iter().find(|name| folded(name.len()).eq(name.chars()));
        let Some(name) = name.filter(|_| end <= at && !before.ends_with('\\')) else { continue };
        end = at + text.chars().take(name.len()).map(char::len_utf8).sum::<usize>();
        let is_full_width = !text.starts_with(name);
        signs.push(Sign { before, name, is_full_width, after: &line[end..] });
        if signs.len() == SIGNS_MAX {
            break;
        }
    }
    signs
}

impl Reader<'_> {
    /// The first command of a line, and the text after its separator, which may be empty. `None` if
    /// the line has no separator.
    pub(super) fn split<'t>(
        &self,
        prefix: &Entry,
        line: &'t str,
        ending: Ending,
    ) -> Result<Option<(&'t str, &'t str)>, String> {
        let signs = signs(line);
        if signs.is_empty() || self.continues_list(line) {
            return Ok(None);
        }
        let whole = self.entry(prefix, line);
        let is_whole_valid = self.is_valid(&whole);
        for (index, sign) in signs.iter().enumerate() {
            let first = self.entry(prefix, sign.before);
            if !self.may_end_at(&first, sign) || is_whole_valid && !self.is_valid(&first) {
                continue;
            }
            let may_be_data = is_whole_valid
                && !first.has_program
                && (self.syntax.is_data)(Token {
                    before: sign.before,
                    text: sign.name,
                    after: sign.after,
                });
            let is_separator = SEPARATORS.contains(&sign.name);
            let after = sign.after.trim_matches([' ', ';']);
            if after.is_empty() || after.starts_with("# ") {
                let is_data =
                    may_be_data && ending == Ending::MayBeData && !sign.before.ends_with(is_quote);
                let is_end = is_separator && sign.is_apart() && !is_data;
                return Ok(is_end.then_some((sign.before, "")));
            }
            // The next command ends at one of the later signs, or with the line.
            let start = line.len() - sign.after.len();
            let ends = signs[index + 1..].iter().map(|it| it.before.len()).chain([line.len()]);
            let mut next = ends.map(|end| self.next_entry(&first, &line[start..end]));
            let is_certain = sign.is_apart() && !may_be_data;
            if !is_certain {
                // `a;info` is one value, although `info` is a command.
                let is_one_word = !sign.is_apart() && !sign.after.contains(' ');
                if is_whole_valid && is_one_word || !next.any(|it| self.is_surely_command(&it)) {
                    continue;
                }
            }
            if !is_separator {
                return Err(format!(
                    "The shell's {} is not simulated. Remove or quote it",
                    sign.name
                ));
            }
            if sign.name == ";" && (self.syntax.layout)(&first.text) == Layout::List {
                return Err("Replace the full-width ； by ;, or put it in quotes".to_owned());
            }
            let reads_input = |it: &Entry| (self.syntax.layout)(&it.text) == Layout::Input;
            if is_certain && !next.any(|it| self.is_command(&it) || reads_input(&it)) {
                return Err(self.not_a_command(&first, sign));
            }
            return Ok(Some((sign.before, sign.after)));
        }
        Ok(None)
    }

    /// Whether a line continues the list of the line above.
    fn continues_list(&self, line: &str) -> bool {
        self.entries.last().is_some_and(|last| {
            (self.syntax.layout)(&last.text) == Layout::List
                && (last.text.ends_with(';') || line.starts_with(';'))
        })
    }

    /// False if the sign belongs to the command's own syntax, as in `partition s1 | s2`.
    fn may_end_at(&self, command: &Entry, sign: &Sign<'_>) -> bool {
        match (sign.name, (self.syntax.layout)(&command.text)) {
            _ if sign.before.is_empty() => false,
            ("&&", _) => true,
            (_, Layout::Input) => false,
            (";", Layout::List) => sign.is_full_width,
            (";", _) => true,
            _ => command.target.is_some() && self.is_valid(command),
        }
    }

    /// The entry for a text after this target and prompt.
    fn entry(&self, prefix: &Entry, text: &str) -> Entry {
        let (text, has_program) = self.without_program(text);
        self.addressed(Entry { has_program, text, ..prefix.clone() }, self.target.as_ref())
    }

    /// The entry for a text that follows this command.
    fn next_entry(&self, first: &Entry, text: &str) -> Entry {
        let (prefix, text) = self.read_prefix(text);
        let (text, has_program) = self.without_program(text);
        let target = first.target.as_ref().or(self.target.as_ref());
        self.addressed(Entry { has_program, text, ..prefix }, target)
    }

    /// Whether an entry is a command, even though the text could be data. After a role any words
    /// would pass while no node has that role, as in `leader elected`.
    fn is_surely_command(&self, entry: &Entry) -> bool {
        let is_role = |target: &String| roles::is_role(self.world.config(), target);
        !entry.target.as_ref().is_some_and(is_role) && self.is_valid(entry)
    }

    fn not_a_command(&self, first: &Entry, sign: &Sign<'_>) -> String {
        let text = signs(sign.after).first().map_or(sign.after, |next| next.before).trim();
        if text.is_empty() {
            return format!("Enter a command after {}, or remove it", sign.name);
        }
        let reason = self.error(&self.next_entry(first, text));
        let reason = reason.unwrap_or_else(|| "Enter a command".to_owned());
        format!("“{text}” after {} is not a command. {reason}", sign.name)
    }
}

/// What a `;` at the end of a line is.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Ending {
    /// The end of a value, if the command takes one there.
    MayBeData,
    /// The end of a command, because the text ends each of several in this way.
    Terminator,
}
