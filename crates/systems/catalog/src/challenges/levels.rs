//! What the page says about each built-in level, besides its run: its chapter, its rule in plain words,
//! and what that rule does to a winning attempt.

/// A run of consecutive levels on one theme.
#[derive(Debug)]
pub struct Chapter {
    /// Its heading.
    pub title: &'static str,
    /// Its levels, in the order of the deck.
    pub levels: &'static [Level],
}

/// The words of a level.
#[derive(Debug)]
pub struct Level {
    /// The id of its slide.
    pub id: &'static str,
    /// The missing rule, in one sentence. Empty if none is missing.
    pub rule: &'static str,
    /// What the rule does about the harm. It names no node, because it has to fit every way to win.
    pub rescue: &'static str,
}

/// All levels, in the order of the deck.
pub const CHAPTERS: &[Chapter] = &[
    Chapter { title: "Quorums", levels: QUORUMS },
    Chapter { title: "Promises", levels: PROMISES },
    Chapter { title: "Late messages", levels: LATE_MESSAGES },
    Chapter { title: "Disks", levels: DISKS },
    Chapter { title: "Locks and sessions", levels: LOCKS },
    Chapter { title: "The hard ones", levels: HARD_ONES },
];

/// The level with this id, and its chapter.
pub fn find(id: &str) -> Option<(&'static Chapter, &'static Level)> {
    CHAPTERS.iter().find_map(|chapter| {
        let level = chapter.levels.iter().find(|level| level.id == id)?;
        Some((chapter, level))
    })
}

const QUORUMS: &[Level] = &[
    Level {
        id: "half-quorum",
        rule: "A candidate needs the votes of more than half of the servers.",
        rescue: "Two votes of four are not enough to win.",
    },
    Level {
        id: "second-vote",
        rule: "A server votes for only one candidate in each term.",
        rescue: "The voter remembers its vote, and denies the second candidate.",
    },
    Level {
        id: "answer-before-commit",
        rule: "A leader says “ok” only once a majority has the write.",
        rescue: "The client is not told “ok”, so no promise to it can be broken.",
    },
    Level {
        id: "logs-not-compared",
        rule: "A server denies its vote to a candidate whose log is behind its own.",
        rescue: "The voters compare logs, and deny the candidate that lacks the entry.",
    },
    Level {
        id: "old-term-append",
        rule: "A follower rejects the entries of a leader of an earlier term.",
        rescue: "The follower rejects the old leader, and keeps its entry.",
    },
];

const PROMISES: &[Level] = &[
    Level {
        id: "reports-ignored",
        rule: "If a promise reports a value, the proposer proposes it in place of its own.",
        rescue: "The proposer gives up its own value, and adopts the reported one.",
    },
    Level {
        id: "prepare-not-promised",
        rule: "An acceptor that has promised a ballot refuses all lower ones.",
        rescue: "The acceptors keep their promise, and refuse the lower ballot.",
    },
    Level {
        id: "lowest-report",
        rule: "Of several reported values, a proposer adopts the one of the highest ballot.",
        rescue: "The proposer adopts the newest report, which is the chosen value.",
    },
    Level {
        id: "ballots-mixed",
        rule: "A value is learned only once a majority has accepted it in the same ballot.",
        rescue: "The learner counts each ballot by itself, and none has a majority.",
    },
];

const LATE_MESSAGES: &[Level] = &[
    Level {
        id: "votes-counted-twice",
        rule: "A candidate counts each voter once, however often its reply arrives.",
        rescue: "The same vote arrives again, and adds nothing.",
    },
    Level {
        id: "truncate-always",
        rule: "A follower deletes an entry only if it conflicts with a new one.",
        rescue: "The old message conflicts with nothing, so the follower keeps its entry.",
    },
];

const DISKS: &[Level] = &[
    Level {
        id: "acceptor-forgets",
        rule: "An acceptor writes what it promises and accepts to its disk, before it replies.",
        rescue: "The acceptor finds pizza on its disk, and reports it.",
    },
    Level {
        id: "vote-not-durable",
        rule: "A server sends its vote only once that is on its disk.",
        rescue: "The vote waits for the disk, so the candidate cannot count it yet.",
    },
    Level {
        id: "ack-before-disk",
        rule: "A follower acknowledges an entry only once that is on its disk.",
        rescue: "The acknowledgement waits for the disk, so the entry is not committed yet.",
    },
    Level {
        id: "ballot-reused",
        rule: "A proposer writes its ballot to its disk, and never uses it again.",
        rescue: "The proposer moves on to a new ballot, which the old promises do not fit.",
    },
];

const LOCKS: &[Level] = &[
    Level {
        id: "plain-del",
        rule: "A release deletes the key only if that still has the client's own token.",
        rescue: "The token is another client's, so the release deletes nothing.",
    },
    Level {
        id: "get-then-del",
        rule: "The server compares the token and deletes the key in one step.",
        rescue: "The check and the deletion are one step, so nothing can come between them.",
    },
    Level {
        id: "act-while-suspended",
        rule: "A client stops leading as soon as it loses its server.",
        rescue: "The leader stands down when it loses its server, before its session expires.",
    },
    Level {
        id: "list-then-watch",
        rule: "If the znode that it wants to watch is gone, a client lists the znodes again.",
        rescue: "The client sees that the znode is gone, lists again, and leads.",
    },
];

const HARD_ONES: &[Level] = &[
    Level {
        id: "longer-log-only",
        rule: "A voter compares the terms of the last entries first, and the lengths only then.",
        rescue: "The voters see that the candidate's last entry is older, and deny it.",
    },
    Level {
        id: "old-term-commit",
        rule: "A leader counts copies only for the entries of its own term.",
        rescue: "The old entry is on a majority, but the leader does not commit it.",
    },
    Level {
        id: "primary-prepares",
        rule: "The primary's PRE-PREPARE is its vote, so a PREPARE from it does not count.",
        rescue: "The primary has only one vote, so only one of its two stories finds a quorum.",
    },
    Level { id: crate::decks::LAST_LEVEL, rule: "", rescue: "" },
];
