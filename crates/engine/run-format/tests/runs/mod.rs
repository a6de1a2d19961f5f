//! Sample runs for the link tests, and a random number generator to mutate them.

use synod_run_format::{Action, Expect, Program, SavedRun, SourceFile, Trigger};

/// A deterministic pseudorandom generator (xorshift64*).
pub(super) struct Rng(pub(super) u64);

impl Rng {
    pub(super) fn next(&mut self) -> u64 {
        self.0 ^= self.0 >> 12;
        self.0 ^= self.0 << 25;
        self.0 ^= self.0 >> 27;
        self.0.wrapping_mul(0x2545_f491_4f6c_dd1d)
    }

    pub(super) fn below(&mut self, limit: usize) -> usize {
        usize::try_from(self.next() % limit as u64).expect("the limit is a usize")
    }
}

/// Typical actions, some with a time and some with a condition.
fn actions(count: usize) -> Vec<Action> {
    const MIXED: [(&str, &str); 10] = [
        ("2s", "crash leader"),
        ("leader elected", "put x 7"),
        ("3.25s", "partition s1 s2 | s3 s4 s5"),
        ("4700ms", "delay uniform 50ms 80ms"),
        ("entry 12 committed", "heal all"),
        ("6.5s", "power off s3"),
        ("7.125s", "restart s3"),
        ("no leader", "cut s1 > s4"),
        ("9s", "slow a follower"),
        ("10.4s", "duplicate s1→s2#31"),
    ];
    let action = |index: usize| {
        let (when, command) = MIXED[index % 10];
        let trigger = match synod_run_format::duration::parse_us(when) {
            Ok(us) => Trigger::At(us + 10_400_000 * (index as u64 / 10)),
            Err(_) => Trigger::When(when.to_owned()),
        };
        Action::new(trigger, command, "")
    };
    (0..count).map(action).collect()
}

pub(super) fn scenario(count: usize) -> SavedRun {
    SavedRun {
        title: "A leader that lost its quorum.".to_owned(),
        seed: 8_675_309,
        until_us: 60_000_000,
        script: actions(count),
        ..SavedRun::new("raft")
    }
}

/// A [`scenario`] with questions, stops and an expectation.
pub(super) fn teaching_fields(count: usize) -> SavedRun {
    let mut run = scenario(count);
    run.questions = vec!["Who leads?".to_owned(), "Since when?".to_owned()];
    "Raft 5.4.2, figure 8".clone_into(&mut run.source);
    run.expect = Some(Expect::Violates("State Machine Safety".to_owned()));
    run.script.iter_mut().step_by(3).for_each(|action| action.scripted_stop = true);
    let question = "What becomes of it?".to_owned();
    run.script.insert(0, Action { question, ..Action::new(Trigger::At(0), "", "") });
    run
}

/// A run with two files of code. Some of their lines look like parts of a run, a deck or a chat.
pub(super) fn with_code() -> SavedRun {
    let main = "const slides =\n[[slide]];\ndeck = require(\"./lib/deck\");\n/*\n```\n*/\nsay = “a\u{a0}b”\n\tdone = True\n";
    let library = "[with]\ntext = '''\nx = \"\"\"\\n\u{1b}[2J\"";
    let file = |name: &str, text: &str| SourceFile { name: name.to_owned(), text: text.to_owned() };
    let files = vec![file("main.js", main), file("lib/deck.js", library)];
    let program = Some(Program { files, step: "raft/election".to_owned(), problem: None });
    SavedRun { program, ..SavedRun::new("javascript") }
}
