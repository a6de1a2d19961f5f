//! Tells a move of the whiteboard from other commands, without knowing any system.

use crate::normalize::LINE_BREAK;

/// What stands between a move and its hearers.
pub(crate) const HEARD_BY: &str = " heard by ";

/// Whether a command in this text ends in `heard by` and its hearers, which makes it a move.
pub fn names_hearers(text: &str) -> bool {
    text.split(['\n', LINE_BREAK]).any(|line| find_hearers(line).is_some())
}

/// The offset of [`HEARD_BY`] in one line, if its hearers end that line.
pub(crate) fn find_hearers(line: &str) -> Option<usize> {
    let at = line.trim_end().to_ascii_lowercase().rfind(HEARD_BY)?;
    // A quote after these words shows that they are data.
    if line[at..].contains(['"', '\'', '”', '’']) { None } else { Some(at) }
}

/// Whether a command in this text looks like a move. Without hearers, only its system knows: a line
/// for Redis may begin with `wait` too.
pub fn may_be_move(text: &str) -> bool {
    let lacks_hearers = text.trim_end().to_ascii_lowercase().ends_with(HEARD_BY.trim_end());
    names_hearers(text) || lacks_hearers || has_verb(text, &["send", "wait"])
}

/// Like [`may_be_move`], and also for the forms that people type: `heard only by s3`, hearers in
/// quotes, or `timeout s5 to s3`. Such a text is a move only if it is no other command.
pub fn resembles_move(text: &str) -> bool {
    let lower = text.to_ascii_lowercase();
    let has_receivers = |command: &str| command.contains(" to ") && has_verb(command, &["timeout"]);
    may_be_move(text)
        || [" heard by", " heard only by"].iter().any(|words| lower.contains(words))
        || lower.split([';', '\n', LINE_BREAK]).any(has_receivers)
}

/// Whether a command in this text may be a move, or goes to the whiteboard.
pub fn may_use_whiteboard(text: &str) -> bool {
    resembles_move(text) || has_verb(text, &["whiteboard"])
}

/// Whether a command in this text begins with one of these words.
pub(crate) fn has_verb(text: &str, verbs: &[&str]) -> bool {
    let commands = text.split([';', '\n', LINE_BREAK]);
    let mut first_words = commands.filter_map(|command| command.split_whitespace().next());
    first_words.any(|word| verbs.iter().any(|verb| word.eq_ignore_ascii_case(verb)))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn timeout_is_a_move_only_with_its_own_receivers() {
        assert!(may_use_whiteboard("timeout s5 to s3 s4"));
        assert!(!may_use_whiteboard("c1 put x 7 to s1; timeout s2 election"));
    }

    #[test]
    fn only_unquoted_hearers_make_a_move() {
        for (text, expected) in [
            ("c1 put a 1 Heard By nobody", true),
            ("c1 put a \"heard by\" heard by s2", true),
            ("c1 get a heard by s1⏎c1 put a 'b'", true),
            ("c1 put a \"x heard by s2\"", false),
            ("c1 put a “x heard by s2”", false),
            ("c1 set /a I heard bye bye", false),
            ("c1 put heard by", false),
        ] {
            assert_eq!(names_hearers(text), expected, "{text}");
        }
    }
}
