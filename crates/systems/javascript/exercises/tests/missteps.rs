//! A failure leads to the step and the function with the bug, also in programs that are not ours.

use synod_exercises::{BUILT_IN, BuiltIn, Misstep, Options, Step, built_in};

use crate::common::{report_of, report_until_failure};

const RAFT: &str = include_str!("built_in/programs/figure-2.js");
const PAXOS: &str = include_str!("built_in/programs/paxos.js");

/// A bug, as edits of a correct program.
struct Bug {
    name: &'static str,
    program: &'static str,
    edits: &'static [(&'static str, &'static str)],
    /// The function that has it.
    function: &'static str,
}

const BUGS: &[Bug] = &[
    Bug {
        name: "accepts any heartbeat",
        program: RAFT,
        edits: &[(
            "// append\n",
            "\n  if (!m.entries.length) return node.send(from, { type: \"AppendReply\", term: currentTerm, success: true, match: m.prevLogIndex });\n",
        )],
        function: "onAppend",
    },
    Bug {
        name: "commits an entry of an old term",
        program: RAFT,
        edits: &[("termAt(n) === currentTerm && ", "")],
        function: "advance",
    },
    Bug {
        name: "takes a reply to confirm its whole log",
        program: RAFT,
        edits: &[("Math.max(matchIndex[from], m.match)", "log.length")],
        function: "onAppendReply",
    },
    Bug {
        name: "confirms its whole log",
        program: RAFT,
        edits: &[
            ("match: i }", "match: log.length }"),
            ("m.match)", "Math.min(m.match, log.length))"),
        ],
        function: "onAppend",
    },
    Bug {
        name: "sends heartbeats as a follower",
        program: RAFT,
        edits: &[
            ("if (role === \"leader\") replicate(node);", "replicate(node);"),
            ("termAt(prev),", "termAt(prev) ?? 0,"),
        ],
        function: "onTimer",
    },
    Bug {
        name: "sorts indices as text",
        program: RAFT,
        edits: &[(
            "count >= majority(node)",
            "n === [log.length, ...Object.values(matchIndex)].sort()[node.all.length - majority(node)]",
        )],
        function: "advance",
    },
    Bug {
        name: "accepts without raising its promise",
        program: PAXOS,
        edits: &[("promised = m.ballot; accepted =", "accepted =")],
        function: "onMessage",
    },
];

fn step_for(program: &str) -> Step {
    let (exercise, step) = if program == RAFT { ("raft", "commit") } else { ("paxos", "paxos") };
    built_in(exercise).expect("it is built in").step(step).expect("it has the step").clone()
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn misstep_is_in_the_function_with_the_bug() {
    for Bug { name, program, edits, function } in test_tier::share(BUGS, 3, 0) {
        let code = edits.iter().fold((*program).to_owned(), |code, (find, replace)| {
            assert_eq!(code.matches(find).count(), 1, "{name}: {find}");
            code.replace(find, replace)
        });
        let report = report_until_failure(&step_for(program), &code, None);
        let (_, failure) = report.first_failure().expect("a check fails");
        let misstep = failure.misstep.as_ref().unwrap_or_else(|| panic!("{name}"));
        let path = &misstep.suspect.as_ref().expect("the code is plain").path;
        assert!(path.iter().any(|it| it.name == *function), "{name}: {misstep:#?}");
    }
}

#[test]
fn code_that_does_nothing_or_throws_has_no_misstep() {
    let mut step = step_for(RAFT);
    step.checks.truncate(1);
    for code in ["function onStart() {}", "function onStart() { oops(); }"] {
        let report = report_of(&step, code, Options::default());
        assert!(
            report
                .checks
                .iter()
                .filter_map(|it| it.status.failure())
                .all(|it| it.misstep.is_none())
        );
    }
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn correct_programs_break_no_rule() {
    javascript_model::install_engine(javascript_engine::execute);
    let own = BUILT_IN.iter().map(BuiltIn::read).flat_map(|it| it.steps);
    let own = own.filter_map(|step| Some((step.solution.clone()?, step)));
    let others = [
        (RAFT, RAFT),
        (PAXOS, PAXOS),
        (include_str!("built_in/other_raft.js"), RAFT),
        (include_str!("built_in/programs/class-raft.js"), RAFT),
        (include_str!("built_in/programs/counting-ticks.js"), RAFT),
        (include_str!("built_in/programs/rounds-paxos.js"), PAXOS),
    ];
    let others = others.map(|(code, like)| (code.to_owned(), step_for(like)));
    for (code, step) in own.chain(others) {
        let mut run = step.run_with(&step.program(&code));
        for seed in 1..=test_tier::pick(1, 20) {
            run.seed = seed;
            assert_eq!(Misstep::find(&run, 400, &step.starter), None, "{}, seed {seed}", step.key);
        }
    }
}
