//! The words with which a task lists the moves that it allows.

/// A kind of command, or an ending of a move.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verb {
    /// `timeout s1`.
    Timeout,
    /// `send s1`.
    Send,
    /// `send s1>s2#3`.
    Late,
    /// `send copy of s1>s2#3`.
    Copy,
    /// `wait`.
    Wait,
    /// The ending `without replies`.
    WithoutReplies,
    /// The ending `before fsync`.
    BeforeFsync,
    /// A fault or a command of a system, by its first word in lower case: `crash`, `put`.
    Command(String),
}

impl Verb {
    /// The verbs that moves have in every system, with their words.
    pub const OF_MOVES: [(&'static str, Self); 7] = [
        ("timeout", Self::Timeout),
        ("send", Self::Send),
        ("late", Self::Late),
        ("copy", Self::Copy),
        ("wait", Self::Wait),
        ("without replies", Self::WithoutReplies),
        ("before fsync", Self::BeforeFsync),
    ];

    /// Reads a word of `moves`, in any letter case.
    pub fn new(word: &str) -> Self {
        let word = word.to_lowercase();
        let known = Self::OF_MOVES.into_iter().find(|(own, _)| *own == word);
        known.map_or(Self::Command(word), |(_, verb)| verb)
    }

    /// The verb of a plain command: its first word that is not the name of a node.
    pub fn of_command(text: &str) -> Self {
        let is_node = |word: &str| word.ends_with(|last: char| last.is_ascii_digit());
        Self::new(text.split(' ').find(|word| !is_node(word)).unwrap_or_default())
    }
}

/// What a task lets the reader do. By default that is everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct AllowedMoves(Vec<Verb>);

impl AllowedMoves {
    /// Reads the field `moves`.
    pub fn new(words: &[String]) -> Self {
        Self(words.iter().map(|word| Verb::new(word)).collect())
    }

    /// Whether the task lists this verb, or lists none.
    pub fn allows(&self, verb: &Verb) -> bool {
        self.0.is_empty() || self.lists(verb)
    }

    /// Whether the task names this verb.
    pub fn lists(&self, verb: &Verb) -> bool {
        self.0.contains(verb)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn task_allows_only_its_verbs() {
        let allowed = AllowedMoves::new(&["Put", "late", "before fsync"].map(str::to_owned));
        for (verb, is_allowed) in [
            (Verb::of_command("c1 put x 7 to s1"), true),
            (Verb::Late, true),
            (Verb::BeforeFsync, true),
            (Verb::WithoutReplies, false),
            (Verb::Copy, false),
            (Verb::of_command("wipe s1"), false),
        ] {
            assert_eq!(allowed.allows(&verb), is_allowed, "{verb:?}");
            assert!(AllowedMoves::default().allows(&verb));
        }
    }
}
