//! Starts a program as `s1` of three servers, and gives it inputs.

use std::cell::Cell;

use javascript_wire::{Boot, Change, Clocks, Effect, Failure, Input, Request, Response};

/// The wall clock when the monotonic clock is at zero: 2024-01-01.
const EPOCH_US: u64 = 1_704_067_200_000_000;

/// More than the shapes that one of boa's inline caches holds.
pub(crate) const STARTS: usize = 7;

pub(crate) struct Node {
    pub(crate) context: u32,
    pub(crate) now_us: u64,
}

pub(crate) fn execute(request: &Request) -> Response {
    let request = serde_json::to_string(request).expect("a request is data");
    serde_json::from_str(&synod_javascript_engine::execute(&request)).expect("a response")
}

pub(crate) fn boot(files: &[(&str, &str)]) -> Boot {
    Boot {
        files: files.iter().map(|(name, text)| ((*name).to_owned(), (*text).to_owned())).collect(),
        id: "s1".to_owned(),
        all: ["s1", "s2", "s3"].map(str::to_owned).to_vec(),
        seed: 7,
        disk: Vec::new(),
        maelstrom_rules: false,
        parameters: None,
    }
}

impl Node {
    pub(crate) fn boot(boot: Boot) -> (Self, Response) {
        thread_local!(static LAST: Cell<u32> = const { Cell::new(0) });
        LAST.set(LAST.get() + 1);
        let node = Self { context: LAST.get(), now_us: 0 };
        let response = execute(&Request::Start { context: node.context, now: node.now(), boot });
        (node, response)
    }

    pub(crate) fn start(code: &str) -> (Self, Response) {
        Self::boot(boot(&[("node.js", code)]))
    }

    fn now(&self) -> Clocks {
        Clocks { monotonic_us: self.now_us, wall_us: EPOCH_US + self.now_us }
    }

    fn step(&self, input: Input) -> Response {
        execute(&Request::Step { context: self.context, now: self.now(), input })
    }

    pub(crate) fn receive(&self, src: &str, body: &str) -> Response {
        self.step(Input::Message { src: src.to_owned(), body: body.to_owned() })
    }

    pub(crate) fn expire(&self, timer: &str) -> Response {
        self.step(Input::Timer(timer.to_owned()))
    }
}

impl Drop for Node {
    fn drop(&mut self) {
        execute(&Request::Drop { context: self.context });
    }
}

/// Runs statements as the body of `onStart`, which begins on line 1.
pub(crate) fn on_start(body: &str) -> Response {
    Node::start(&format!("function onStart(node) {{ {body}\n}}")).1
}

/// One line for each effect, and one for a failure.
pub(crate) fn lines(response: &Response) -> Vec<String> {
    match response {
        Response::Done(effects) => effects.iter().map(line).collect(),
        Response::Failed(effects, failure) => {
            effects.iter().map(line).chain([failure_line(failure)]).collect()
        }
        Response::UnknownContext => vec!["unknown context".to_owned()],
        Response::Listed(listing) => vec![format!("{listing:?}")],
    }
}

/// The failure of a response, as `Kind file:line: message`.
#[track_caller]
pub(crate) fn failure(response: &Response) -> String {
    let Response::Failed(_, failure) = response else { panic!("no failure in {response:?}") };
    failure_line(failure)
}

fn failure_line(Failure { kind, message, location }: &Failure) -> String {
    let place = location.as_ref().map_or_default(|it| format!(" {}:{}", it.file, it.line));
    format!("{kind:?}{place}: {message}")
}

fn line(effect: &Effect) -> String {
    match effect {
        Effect::UsesMaelstrom => "maelstrom".to_owned(),
        Effect::Send { dest, body, location, .. } => {
            let location = location.as_ref().expect("every message has a line");
            format!("{}:{} send {dest} {body}", location.file, location.line)
        }
        Effect::Forward { src, dest, body, .. } => format!("as {src} send {dest} {body}"),
        Effect::Initialised(_) => "initialised".to_owned(),
        Effect::SetTimer { name, min_us, max_us } => format!("set {name} {min_us}..{max_us}"),
        Effect::ClearTimer(name) => format!("clear {name}"),
        Effect::Write(key, change, _) => format!("write {key} {}", change_text(change)),
        Effect::Sync => "sync".to_owned(),
        Effect::Report(key, change) => format!("report {key} {}", change_text(change)),
        Effect::Say(text, ..) => format!("say {text}"),
        Effect::Label(text) => format!("label {text}"),
        Effect::Show { row, tone } => format!("show {row} {tone:?}"),
        Effect::ShowValue(value) => format!("show value {value}"),
        Effect::ShowSet(set) => format!("show {set:?}"),
        Effect::Print(text) => text.clone(),
        Effect::Warn(text) => format!("warn {text}"),
    }
}

fn change_text(change: &Change) -> String {
    match change {
        Change::Set(json) => format!("= {json}"),
        Change::Splice { keep, append } => format!("{keep} + [{}]", append.join(",")),
        Change::Remove => "removed".to_owned(),
    }
}

/// What `console.log` prints for an expression.
#[track_caller]
pub(crate) fn value(expression: &str) -> String {
    lines(&on_start(&format!("console.log({expression});"))).join("\n")
}

/// Checks the result of each input, and reports all that differ.
#[track_caller]
pub(crate) fn assert_all(cases: &[(&str, &str)], result: impl Fn(&str) -> String) {
    let mut errors = Vec::new();
    for (input, expected) in cases {
        let actual = result(input);
        if actual != *expected {
            errors.push(format!("{input}\n  expected: {expected}\n  actual:   {actual}"));
        }
    }
    assert!(errors.is_empty(), "\n{}", errors.join("\n"));
}
