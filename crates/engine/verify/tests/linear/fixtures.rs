//! Histories written by hand as diagrams, as in the literature, each with its verdict. The top of
//! `histories/register.txt` explains the notation.

use std::collections::BTreeSet;

use synod_verify::linearizability::{
    CallId, Completion, History, Key, Model, Operation, Process, StateLimit, Value, Verdict, check,
};

use crate::by_permutation;

const FILES: [(Model, &str); 4] = [
    (Model::Register, include_str!("histories/register.txt")),
    (Model::Register, include_str!("histories/lost.txt")),
    (Model::Kv, include_str!("histories/kv.txt")),
    (Model::Mutex, include_str!("histories/mutex.txt")),
];

/// A history with its name, and the verdict that it should get.
struct Fixture {
    name: &'static str,
    history: History,
    verdict: Verdict,
}

/// An invocation or a completion, at its column. Within a column, invocations come first, and then
/// upper rows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Mark {
    column: usize,
    /// `None` for an invocation.
    completion: Option<Completion>,
    row: usize,
    nth: usize,
}

fn all() -> Vec<Fixture> {
    let parse_file = |(model, text): (Model, &'static str)| {
        text.split("\n# ").skip(1).map(move |part| read(model, part))
    };
    FILES.into_iter().flat_map(parse_file).collect()
}

fn read(model: Model, part: &'static str) -> Fixture {
    let mut lines = part.lines();
    let (name, verdict) = (lines.next().unwrap(), lines.next().unwrap());
    let rows: Vec<&str> = lines.filter(|line| !line.trim().is_empty()).collect();
    let mut calls = Vec::new();
    let mut marks = Vec::new();
    for (row, line) in rows.iter().enumerate() {
        for (nth, start) in line.match_indices('[').map(|(start, _)| start).enumerate() {
            let inside = line[start + 1..].split('[').next().unwrap();
            let (text, end) = match inside.split_once(']') {
                Some((text, _)) => (text, Some(start + 1 + text.len())),
                None => (inside, None),
            };
            let (key, operation, completion) = call(model, text);
            calls.push((row, nth, key, operation));
            marks.push(Mark { column: start, completion: None, row, nth });
            marks.extend(end.map(|column| Mark { column, completion: Some(completion), row, nth }));
        }
    }
    marks.sort();
    let mut history = History::new(model);
    let mut ids = Vec::new();
    for Mark { completion, row, nth, .. } in marks {
        let process = Process(row as u64);
        let Some(completion) = completion else {
            let same = |call: &&(usize, usize, Key, Operation)| (call.0, call.1) == (row, nth);
            let (.., key, operation) = calls.iter().find(same).unwrap().clone();
            ids.push(((row, nth), history.invoke(process, key, operation).unwrap()));
            continue;
        };
        history.complete(process, completion).unwrap_or_else(|error| panic!("{name}: {error}"));
    }
    let verdict = match verdict.split_once(' ') {
        None if verdict == "yes" => Verdict::Linearizable,
        Some(("no", label)) => Verdict::NotLinearizable(find(&rows, &ids, label)),
        _ => panic!("{name}: unknown verdict {verdict}"),
    };
    Fixture { name, history, verdict }
}

/// The operation with a label such as `b2`: the second one in row `b`.
fn find(rows: &[&str], ids: &[((usize, usize), CallId)], label: &str) -> CallId {
    let (row, nth) = label.split_at(1);
    let row = rows.iter().position(|line| line.starts_with(row)).unwrap();
    let nth = nth.parse::<usize>().unwrap() - 1;
    ids.iter().find(|(position, _)| *position == (row, nth)).unwrap().1
}

/// Parses an operation of a diagram, with the result that it has if it completes.
fn call(model: Model, text: &str) -> (Key, Operation, Completion) {
    let text = text.trim();
    let (text, failure) = match text.chars().last() {
        Some('!') => (&text[..text.len() - 1], Some(Completion::Fail)),
        Some('?') => (&text[..text.len() - 1], Some(Completion::Info)),
        _ => (text, None),
    };
    let mut tokens = text.split_whitespace();
    let f = tokens.next().unwrap();
    let mut next = || tokens.next().map(value);
    let key = match model {
        Model::Register => Value::Null,
        Model::Kv => next().unwrap(),
        Model::Mutex => next().unwrap_or(Value::Null),
    };
    let mut read = None;
    let operation = match f {
        "read" | "get" => {
            read = next();
            Operation::Read
        }
        "write" | "put" => Operation::Write(next().unwrap()),
        "cas" => {
            let from = next().unwrap();
            Operation::CompareAndSet { from, to: next().unwrap() }
        }
        "append" => Operation::Append(next().unwrap()),
        "acquire" => Operation::Acquire,
        "release" => Operation::Release,
        other => panic!("unknown operation {other}"),
    };
    assert_eq!(model.operation_name(&operation), Some(f));
    (Key(key), operation, failure.unwrap_or(Completion::Ok(read)))
}

fn value(token: &str) -> Value {
    match token {
        "null" => Value::Null,
        text if text.starts_with('"') => Value::from(text.trim_matches('"')),
        text => text.parse::<i64>().map_or(Value::from(text), Value::from),
    }
}

#[test]
fn fixtures_have_expected_verdicts() {
    for Fixture { name, history, verdict } in all() {
        assert_eq!(check(&history, StateLimit::DEFAULT), verdict, "{name}");
    }
}

#[test]
fn fixtures_match_brute_force() {
    for Fixture { name, history, verdict } in all() {
        assert_eq!(verdict, by_permutation::check(&history), "{name}");
    }
}

#[test]
fn fixtures_are_unique_and_half_linearizable() {
    let all = all();
    assert!(all.len() > 100, "{}", all.len());
    let histories: BTreeSet<&History> = all.iter().map(|fixture| &fixture.history).collect();
    let names: BTreeSet<&str> = all.iter().map(|fixture| fixture.name).collect();
    assert_eq!((histories.len(), names.len()), (all.len(), all.len()));
    let linearizable =
        all.iter().filter(|fixture| fixture.verdict == Verdict::Linearizable).count();
    let share = linearizable * 100 / all.len();
    assert!((40..=60).contains(&share), "{share}% are linearizable");
    for model in Model::ALL {
        let of_model = all.iter().filter(|fixture| fixture.history.model() == model);
        assert!(of_model.count() > 20, "{model}");
    }
}

#[test]
fn pending_operations_do_not_change_verdict() {
    for Fixture { name, history, verdict } in all() {
        let mut longer = history.clone();
        let key = history.calls()[0].key.clone();
        let operation = if history.model() == Model::Mutex {
            Operation::Acquire
        } else {
            Operation::Write(Value::Null)
        };
        for nth in [100, 101] {
            longer.invoke(Process(nth), key.clone(), operation.clone()).unwrap();
        }
        assert_eq!(check(&longer, StateLimit::DEFAULT), verdict, "{name}");
    }
}
