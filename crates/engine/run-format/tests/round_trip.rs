//! Every valid run survives a round trip through its link and its file.

use proptest::collection::vec;
use proptest::option;
use proptest::prelude::*;
use proptest::sample::select;
use proptest::test_runner::RngSeed;
use sim::delay::Delay;
use synod_run_format::check::{TIME_US_MAX, clean_text, validate};
use synod_run_format::{
    Action, ClockMode, Expect, Intervention, Network, RecordedDigest, SavedPosition, SavedRun,
    Setting, Trigger, file, link,
};

const KNOWN: &[&str] =
    &["crash", "leader", "|", ">", "put", "uniform", "replicated", "0", "9", "s1", "c9"];
const UNUSUAL: &[&str] =
    &["s0", "s10", "007", "10ms", "1.5s", "0.1s", "s1→s2#3", "s1>c2#9", "s1→s2", "#", "\""];

/// Text with every kind of token: keyword, node, number, duration, message ID and literal.
fn command_text() -> impl Strategy<Value = String> {
    let token = prop_oneof![
        select(KNOWN).prop_map(str::to_owned),
        select(UNUSUAL).prop_map(str::to_owned),
        any::<u64>().prop_map(|number| number.to_string()),
        "[a-z0-9.'\\\\é→漢🎉]{1,12}",
    ];
    vec(token, 1..8).prop_map(|tokens| tokens.join(" "))
}

fn text(max: usize) -> impl Strategy<Value = String> {
    let truncate =
        move |text: String| clean_text(&clean_text(&text).chars().take(max).collect::<String>());
    prop_oneof![Just(String::new()), any::<String>().prop_map(truncate)]
}

fn time_us() -> impl Strategy<Value = u64> {
    prop_oneof![0..=TIME_US_MAX, (0_u64..86_400).prop_map(|s| s * 1_000_000), Just(TIME_US_MAX)]
}

fn delay() -> impl Strategy<Value = Delay> {
    let us = 0..=Delay::MAX_US;
    (0..3, us.clone(), us).prop_map(|(variant, a, b)| match variant {
        0 => Delay::Constant { us: a },
        1 => Delay::Uniform { min_us: a.min(b), max_us: a.max(b) },
        _ => Delay::Exponential { min_us: a, mean_us: b },
    })
}

fn settings() -> impl Strategy<Value = Vec<Setting>> {
    let value = prop_oneof![
        Just(String::new()),
        command_text(),
        any::<i64>().prop_map(|number| number.to_string()),
        any::<bool>().prop_map(|boolean| boolean.to_string()),
    ];
    vec(("[a-z_.é\"-]{1,9}", value), 0..8).prop_map(|settings| {
        let number = |(index, (key, value)): (usize, (String, String))| Setting {
            key: format!("{key}{index}"),
            value,
        };
        settings.into_iter().enumerate().map(number).collect()
    })
}

fn action() -> impl Strategy<Value = Action> {
    let trigger =
        prop_oneof![time_us().prop_map(Trigger::At), command_text().prop_map(Trigger::When)];
    let rest = (option::of(command_text()), text(200), any::<bool>(), text(200));
    (trigger, rest).prop_map(|(trigger, (statement, caption, scripted_stop, question))| {
        let has_no_text = caption.is_empty() && question.is_empty();
        let question = if statement.is_some() { String::new() } else { question };
        let statement = statement.unwrap_or(if has_no_text { "heal all" } else { "" }.to_owned());
        Action { scripted_stop, question, ..Action::new(trigger, &statement, &caption) }
    })
}

fn expectation() -> impl Strategy<Value = Option<Expect>> {
    let name = "[A-Z][a-z]{1,12}( [A-Za-z]{1,12}){0,3}";
    option::of(prop_oneof![Just(Expect::Holds), name.prop_map(Expect::Violates)])
}

fn questions() -> impl Strategy<Value = Vec<String>> {
    let filled = text(200).prop_map(|text| if text.is_empty() { "Why?".to_owned() } else { text });
    vec(filled, 0..=5)
}

fn interventions() -> impl Strategy<Value = Vec<Intervention>> {
    vec((time_us(), any::<u32>(), command_text()), 0..20).prop_map(|mut interventions| {
        interventions.sort();
        let intervention = |(at_us, nth, command)| Intervention { at_us, nth, command };
        interventions.into_iter().map(intervention).collect()
    })
}

/// Any text, with many of the characters and lines that mean something in TOML.
fn code() -> impl Strategy<Value = String> {
    let lines = r#"('|'''|"|"""|\\|\n|\r|\t|\[with\]|\n\[\[slide\]\]\n|text = |a| ){0,24}"#;
    proptest::prop_oneof![lines, "(?s).{0,40}"]
}

fn program() -> impl Strategy<Value = synod_run_format::Program> {
    let problem = proptest::option::of(code());
    (vec(code(), 1..4), "[a-z-]{0,12}", problem).prop_map(|(texts, step, problem)| {
        let file = |(index, text): (usize, String)| synod_run_format::SourceFile {
            name: format!("lib/{index}.js"),
            text,
        };
        synod_run_format::Program {
            files: texts.into_iter().enumerate().map(file).collect(),
            step,
            problem,
        }
    })
}

/// Half of the runs have none. A name that is refused is left out.
fn names() -> impl Strategy<Value = synod_run_format::DisplayNames> {
    option::of(vec(("[sc][1-9]", text(16)), 1..6)).prop_map(|entries| {
        let mut names = synod_run_format::DisplayNames::default();
        for (id, name) in entries.into_iter().flatten() {
            _ = names.set(&id, &name);
        }
        names
    })
}

prop_compose! {
    fn runs()(
        (system, title, about) in ("[a-z]{1,12}", text(80), text(200)),
        (questions, source, expect) in (questions(), text(200), expectation()),
        (config, network_delay, loss_permille, fsync) in (settings(), delay(), 0..=1_000_u16, delay()),
        (seed, stopped, until_us) in (any::<u64>(), any::<bool>(), time_us()),
        (script, interventions) in (vec(action(), 0..20), interventions()),
        digests in vec(any::<u16>(), 0..8),
        position in option::of((time_us(), any::<u32>(), any::<u16>())),
        suspension in option::of((time_us(), any::<u32>(), any::<u16>(), vec(time_us(), 0..3))),
        (program, names) in (option::of(program()), names()),
    ) -> SavedRun {
        let recorded_digests = (0_u16..).zip(digests).take(interventions.len());
        SavedRun {
            system, title, about, questions, source, expect, config, seed, until_us, script, fsync,
            network: Network { delay: network_delay, loss_permille },
            clock: if stopped { ClockMode::Stopped } else { ClockMode::Running },
            digests: recorded_digests.map(|(before, digest)| RecordedDigest { before, digest }).collect(),
            position: position.map(|(at_us, nth, digest)| SavedPosition { at_us, nth, digest }),
            interventions,
            suspension: suspension.map(|(at_us, nth, scripted_stops, kept_us)| synod_run_format::Suspension { at_us, nth, scripted_stops, kept_us }),
            presentation: synod_run_format::Presentation::default(),
            program,
            names,
        }
    }
}

proptest! {
    #![proptest_config(ProptestConfig {
        failure_persistence: None,
        rng_seed: RngSeed::Fixed(7),
        ..ProptestConfig::with_cases(256)
    })]

    #[test]
    #[ignore = "slow: tries many generated inputs"]
    fn link_round_trips(run in runs()) {
        prop_assert_eq!(validate(&run), Ok(()));
        let link = link::encode(&run);
        if link.len() <= link::LINK_MAX {
            prop_assert_eq!(link::decode(&link), Ok(run));
        } else {
            prop_assert_eq!(link::decode(&link), Err(synod_run_format::LinkError::TooLong(link.len())));
        }
    }

    #[test]
    #[ignore = "slow: tries many generated inputs"]
    fn file_round_trips(run in runs()) {
        let text = file::write(&run);
        prop_assert_eq!(file::read(&text), Ok(run));
    }

    #[test]
    fn arbitrary_text_never_panics(text in any::<String>(), tail in "[#?&s=1.A-Za-z_]{0,40}") {
        for text in [&text, &tail, &format!("{tail}{text}")] {
            let decoded = [link::decode(text).ok(), file::read(text).ok()];
            prop_assert!(decoded.iter().flatten().all(|run| validate(run).is_ok()));
        }
    }
}
