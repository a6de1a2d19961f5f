//! Handwritten files are read, and invalid ones are rejected with a line number.

use sim::delay::Delay;

use super::*;
use crate::file::write;
use crate::{Network, normalize};

const SCENARIO: &str = r#"format = 3
system = "raft"
title = "Leader crash"
about = "Watch who wins the next term."
questions = [
    "Who wins?",
    "Why?",
]
source = "Raft 5.2"
expect = "violates Election Safety"
seed = 7
clock = "runs"
until = "6s"
fsync = "uniform 1ms 2ms"

[network]
delay = "exponential 5ms 10ms"
loss = 3

[config]
servers = 5
timers = "paper"
noop = true
note = "1.5"
"a key" = "\"\\\" \u0001"

[[action]]
at = "2s"
do = "crash leader"
say = "The leader crashes."

[[action]]
when = "leader elected"
do = "restart s1"

[[action]]
at = "2.5s"
say = "Only a caption."
ask = "What next?"
pause = true

[[intervention]]
at = "2.5s"
nth = 0
do = "crash s1"

[[digest]]
before = 0
digest = "00ff"

[moment]
at = "3s"
nth = 4
digest = "beef"
"#;

fn scenario() -> SavedRun {
    let setting = |key: &str, value: &str| Setting { key: key.to_owned(), value: value.to_owned() };
    let question = Action::new(Trigger::At(2_500_000), "", "Only a caption.");
    SavedRun {
        title: "Leader crash".to_owned(),
        about: "Watch who wins the next term.".to_owned(),
        questions: vec!["Who wins?".to_owned(), "Why?".to_owned()],
        source: "Raft 5.2".to_owned(),
        expect: Some(Expect::Violates("Election Safety".to_owned())),
        config: vec![
            setting("servers", "5"),
            setting("timers", "paper"),
            setting("noop", "true"),
            setting("note", "1.5"),
        ],
        network: Network {
            delay: Delay::Exponential { min_us: 5_000, mean_us: 10_000 },
            loss_permille: 3,
        },
        seed: 7,
        until_us: 6_000_000,
        script: vec![
            Action::new(Trigger::At(2_000_000), "crash leader", "The leader crashes."),
            Action::new(Trigger::When("leader elected".to_owned()), "restart s1", ""),
            Action { scripted_stop: true, question: "What next?".to_owned(), ..question },
        ],
        interventions: vec![Intervention { at_us: 2_500_000, nth: 0, command: "crash s1".into() }],
        digests: vec![RecordedDigest { before: 0, digest: 0xff }],
        position: Some(SavedPosition { at_us: 3_000_000, nth: 4, digest: 0xbeef }),
        ..SavedRun::new("raft")
    }
}

#[test]
fn handwritten_scenario_round_trips() {
    let text = SCENARIO.replace("\"a key\" = \"\\\"\\\\\\\" \\u0001\"\n", "");
    assert_eq!(read(&text), Ok(scenario()));
    assert_eq!(write(&scenario()), text);
}

#[test]
fn writer_escapes_special_characters() {
    let mut run = scenario();
    run.config.push(Setting { key: "a key".to_owned(), value: "\"\\\" \u{1}".to_owned() });
    assert_eq!(write(&run), SCENARIO);
    run.config = vec![Setting { key: String::new(), value: "007".to_owned() }];
    assert!(write(&run).contains("\"\" = \"007\"\n"));
}

#[test]
fn absent_fields_take_defaults() {
    assert_eq!(read("system = 'raft'"), Ok(SavedRun::new("raft")));
}

#[test]
fn accepts_system_key_and_its_legacy_alias() {
    for text in ["system = 'raft'", "lab = 'raft'", "system = 'raft'\nlab = 'Raft'"] {
        assert!(!crate::is_link(&format!("{text}\n# s=1.AAAA")), "{text}");
        let run = read(text).unwrap();
        assert!(write(&run).starts_with("format = 3\nsystem = \"raft\"\n"), "{text}");
    }
    let comparison = read_second("system = 'raft'\nwith.system = 'pbft'");
    assert_eq!(comparison, Ok(Some(SavedRun::new("pbft"))));
    assert_eq!(line_of("seed = 1\nsystem = 'rift'", "system"), 2);
}

#[test]
fn accepts_alternative_toml_syntax() {
    for (text, seed, servers) in [
        ("seed = 18_446_744_073_709_551_615\nconfig.servers = 0x5", u64::MAX, "5"),
        ("seed = +8\nconfig = { servers = '  5 ' }", 8, "5"),
        ("seed = 0\n[config]\nservers = -0", 0, "0"),
        ("seed = 0\n[config]\nservers = -12", 0, "-12"),
        ("seed = 0\n[config]\nservers = false", 0, "false"),
    ] {
        let run = read(&format!("system = \"raft\"\n{text}\n")).unwrap();
        assert_eq!((run.seed, &*run.config[0].value), (seed, servers), "{text}");
    }
    let run = read("system = \"raft\"\nclock = \"stopped\"\ntitle = '''\n a\n  b'''").unwrap();
    assert_eq!((run.clock, &*run.title), (ClockMode::Stopped, "a b"));
}

#[test]
fn repairs_mangled_files() {
    let clean = write(&scenario());
    let curly = clean.replace("= \"", "= “").replace("\"\n", "”\n");
    let fenced = format!("Try this run:\n```toml\n{clean}```\nWhat do you think?");
    let quoted = format!("> {}", clean.trim_end().replace('\n', "\n> "));
    for text in [
        clean.replace('\n', "\r\n"),
        clean.replace('\n', "\r"),
        clean.replace(" = ", "\u{a0}=\u{a0}"),
        clean.replace("format = 3", "format = \"3\""),
        clean.replace("pause = true", "Beat = True"),
        clean.replace("system = \"raft\"", "Lab = \"Raft\"").replace("seed", "Seed"),
        clean.replace("crash leader", "Crash leader").replace("leader elected", "Leader elected"),
        clean.replace("[[action]]", "[[Action]]").replace("\"runs\"", "\"Runs\""),
        clean.replace("uniform 1ms 2ms", "Uniform 1 ms, 2 ms").replace("6s", "6 seconds"),
        fenced,
        quoted,
        curly,
    ] {
        assert_eq!(read(&text).map(|run| normalize::run(&run)), Ok(scenario()), "{text}");
    }
    let nested = "system = „raft“\ntitle = “He said “no””\n";
    assert_eq!(read(nested).unwrap().title, "He said “no”");
}

/// The error message for a file that starts with a line `system = "raft"`.
fn error_message(rest: &str) -> String {
    read(&format!("system = \"raft\"\n{rest}")).expect_err(rest).to_string()
}

#[test]
fn field_errors_have_line_numbers() {
    for (rest, expected) in [
        (
            "[state]",
            "Line 2: unknown field `state`; to start from a state, put `logs` or `accepted` in `[config]`",
        ),
        ("Titel = 1", "Line 2: unknown field `Titel`; did you mean `title`?"),
        ("\nseed = 1\nsed = 1\n[zzz]\na = 1", "Line 4: unknown field `sed`; did you mean `seed`?"),
        ("[network]\nlost = 1", "Line 3: unknown field `lost`; did you mean `loss`?"),
        (
            "[[action]]\nat = \"1s\"\ndo = \"x\"\n[[action]]\npaused = 1",
            "Line 6: unknown field `paused`; did you mean `pause`?",
        ),
        ("lab = 'pbft'", "Line 2: duplicate field `lab`; remove one"),
        ("title = 1", "Line 2: `title` must be a quoted string"),
        ("seed = -1", "Line 2: `seed` must be a non-negative whole number"),
        ("seed = 1.5", "Line 2: `seed` must be a non-negative whole number"),
        ("seed = 18446744073709551616", "Line 2: `seed` must be a non-negative whole number"),
        ("questions = \"a\"", "Line 2: `questions` must be an array of quoted strings"),
        ("questions = [\n\"a\", 1]", "Line 2: `questions` must be an array of quoted strings"),
        (
            "expect = \"breaks\"",
            "Line 2: `expect` must be \"holds\", or \"violates\" followed by the name of an invariant",
        ),
        ("[[action]]\nat = \"1s\"\npause = 1", "Line 4: `pause` must be true or false"),
        ("clock = \"fast\"", "Line 2: `clock` must be \"runs\" or \"stopped\""),
        ("until = \"0s\"", "Line 2: `until` must be greater than 0s"),
        ("seed = 1\nSeed = 2", "Line 3: duplicate field `Seed`; remove one"),
        ("until = 6", "Line 2: `until` must be a string such as \"10s\": the unit is missing"),
        ("until = \"6\"", "Line 2: the unit is missing; add us, ms, s or min, as in 10ms"),
        ("until = \"6d\"", "Line 2: the unit must be us, ms, s or min, as in 10ms"),
        ("fsync = \"uniform 2ms 1ms\"", "Line 2: enter the minimum delay before the maximum"),
        ("network = 3", "Line 2: `network` must be a table"),
        ("[network]\n\nloss = 70000", "Line 4: `loss` must be a smaller whole number"),
        (
            "[config]\n\nservices = [\"a,b\"]",
            "Line 4: `services` must be a number, a quoted string, a list of quoted strings without commas, true or false",
        ),
        ("action = 3", "Line 2: `action` must be an array of tables"),
        ("action = [3]", "Line 2: `action` must be an array of tables"),
        ("[action]\nat = \"1s\"", "Line 2: `action` must be an array of tables"),
        ("[[action]]\ndo = \"x\"", "Line 2: an action needs exactly one of `at` and `when`"),
        (
            "[[action]]\nat = \"1s\"\nwhen = \"x\"",
            "Line 4: an action needs exactly one of `at` and `when`",
        ),
        ("[[intervention]]\nat = \"1s\"", "Line 2: missing field `do`"),
        ("[moment]\nat = \"1s\"", "Line 2: missing field `digest`"),
        (
            "[moment]\nat = \"1s\"\ndigest = \"+fff\"",
            "Line 4: `digest` must be four hexadecimal digits in quotes",
        ),
        ("format = 4\nwhat = 1", "Line 2: unsupported format 4; it needs a newer version of Synod"),
    ] {
        assert_eq!(error_message(rest), expected, "{rest}");
    }
    assert_eq!(read("seed = 1"), Err(invalid(1, "missing field `system`")));
    for empty in ["", "\u{feff}\r\n", "# Only a comment"] {
        assert_eq!(read(empty), Err(FileError::Empty), "{empty:?}");
    }
}

#[test]
fn finds_line_of_field() {
    for (field, line) in [
        (RunField::SettingValue(0), 21),
        (RunField::SettingValue(4), 25),
        (RunField::Condition(1), 33),
        (RunField::Action(0), 29),
        (RunField::Action(1), 34),
        (RunField::Expect, 10),
        (RunField::System, 2),
    ] {
        let text = SCENARIO.lines().nth(line - 1).unwrap_or_default();
        assert_eq!(line_of(SCENARIO, &field.to_string()), line, "{field}: {text}");
    }
    assert_eq!(line_of(SCENARIO, "weather"), 1);
    assert_eq!(line_of("no file", "system"), 1);
}

#[test]
fn validation_errors_have_line_numbers() {
    let long = "x".repeat(201);
    let nested =
        format!("[[action]]\nat = \"1s\"\ndo = \"x\"\n[[action]]\nat = \"1s\"\nsay = \"{long}\"");
    for (rest, expected) in [
        (&*nested, "Line 7: caption of action 2: has 201 characters; enter at most 200"),
        ("questions = [\n\"a\",\n\"\"]", "Line 4: question 2: must not be empty"),
        (
            "[[action]]\nat = \"1s\"\ndo = \"x\"\nask = \"y\"",
            "Line 5: question of action 1: cannot be combined with `do`; move `do` to the next action",
        ),
        ("[[action]]\nat = \"1s\"\npause = true", "Line 2: action 1: must not be empty"),
        (
            "[network]\nloss = 1001",
            "Line 3: network loss: must be at most 1000 (per 1000 messages)",
        ),
        (
            "[config]\na = 1\n\"\\u0007\" = 2",
            "Line 4: name of setting 2: contains unprintable characters; remove them",
        ),
        (
            "[[action]]\nat = \"25000min\"\ndo = \"x\"",
            "Line 3: time of action 1: must be at most 24 hours",
        ),
        (
            "[[intervention]]\nat = \"1s\"\ndo = \"x\"\n[[digest]]\nbefore = 1\ndigest = \"0\"",
            "Line 6: digest 1: refers to an intervention that does not exist",
        ),
        ("fsync = \"constant 61s\"", "Line 2: enter a delay of at most 1min"),
    ] {
        assert_eq!(error_message(rest), expected);
    }
    let many = "[[action]]\nat = \"1s\"\ndo = \"x\"\n".repeat(1_001);
    assert_eq!(error_message(&many), "Line 2: actions: 1001 entries; the maximum is 1000");
    let title = format!("system = \"raft\"\ntitle = \"{}\"", "é".repeat(81));
    assert_eq!(read(&title), Err(invalid(2, "title: has 81 characters; enter at most 80")));
}

#[test]
#[ignore = "slow: reads the largest files"]
fn syntax_errors_have_line_numbers() {
    for (rest, line) in [("seed = ", 2), ("\n\nseed = = 1", 4), ("seed = 1\nseed = 2", 3), ("]", 2)]
    {
        let message = error_message(rest);
        assert!(message.starts_with(&format!("Line {line}: invalid TOML: ")), "{message}");
    }
    let deep = format!("lab = {}", "[".repeat(100_000));
    assert!(read(&deep).unwrap_err().to_string().starts_with("Line 1: invalid TOML: "));
    for text in [" ", "“ ", "> ", "s="] {
        let long = text.repeat(FILE_MAX / text.len() - 1);
        assert!(crate::read(&format!("{long}=")).is_err(), "long input is rejected");
    }
    let huge = "#".repeat(FILE_MAX + 1);
    assert_eq!(read(&huge), Err(FileError::TooLong));
}
