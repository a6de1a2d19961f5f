//! Recordings of a command-line client: each line is a command with its output, or a pause.

use serde_json::Value;

use super::{Mismatch, RecordingError, ReplayReport};

/// A recorded command.
#[derive(Clone, Copy, Debug)]
pub struct RecordedCommand<'a> {
    /// The arguments, split as a shell does.
    pub args: &'a [String],
    /// Its standard input.
    pub stdin: &'a str,
    /// Its output, or the line with which it failed.
    pub output: Result<&'a str, &'a str>,
}

/// How a simulated command compares with the recorded one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Comparison {
    /// The output is the same.
    Same,
    /// The output is different.
    Differs {
        /// The simulated output.
        simulated: String,
        /// The recorded output.
        recorded: String,
    },
    /// The recorded output is exactly what this bug of the real server gives.
    UpstreamBug(&'static str),
}

/// A command-line client, connected to a simulated system.
pub trait Terminal {
    /// A terminal with a new, empty system.
    fn open() -> Self;
    /// Runs a command. The error explains why it cannot be replayed.
    fn run(&mut self, recorded: RecordedCommand<'_>) -> Result<Comparison, String>;
    /// Lets this many milliseconds pass. The error gives the limit.
    fn sleep(&mut self, ms: u64) -> Result<(), &'static str>;
}

/// Replays each case of a recording on a new terminal.
pub fn replay_in_terminal<T: Terminal>(text: &str) -> Result<ReplayReport, RecordingError> {
    let mut replayed = ReplayReport::default();
    let (mut case, mut current) = (Value::Null, None);
    for (line, text) in (1..).zip(text.lines()) {
        if text.trim().is_empty() {
            continue;
        }
        let error = |reason: &str| RecordingError { line, reason: reason.to_owned() };
        let step = serde_json::from_str(text).ok().filter(Value::is_object);
        let step = step.ok_or_else(|| error("expected one JSON object on each line"))?;
        if !step["case"].is_null() && step["case"] != case {
            (case, current) = (step["case"].clone(), None);
        }
        let terminal = current.get_or_insert_with(T::open);
        replayed.steps += 1;
        let output = step["out"].as_str().map(Ok).xor(step["err"].as_str().map(Err));
        match (&step["cmd"], output, &step["sleep_ms"]) {
            (Value::String(command), Some(output), Value::Null) => {
                let args = &arguments(command).map_err(error)?;
                let stdin = step["stdin"].as_str().unwrap_or_default();
                let comparison = terminal.run(RecordedCommand { args, stdin, output });
                replayed.count(line, command, comparison.map_err(|reason| error(&reason))?);
            }
            (Value::Null, None, Value::Number(ms)) => {
                let ms = ms.as_u64().ok_or("“sleep_ms” must be a whole number, at least 0");
                ms.and_then(|ms| terminal.sleep(ms)).map_err(error)?;
            }
            _ => {
                return Err(error(
                    "expected the string “cmd” with “out” or “err”, or the number “sleep_ms”",
                ));
            }
        }
    }
    if replayed.compared == 0 {
        return Err(RecordingError { line: 1, reason: "the recording has no commands".to_owned() });
    }
    Ok(replayed)
}

impl ReplayReport {
    fn count(&mut self, line: u64, command: &str, comparison: Comparison) {
        self.compared += 1;
        match comparison {
            Comparison::Same => {}
            Comparison::Differs { simulated, recorded } => {
                let (command, part) = (command.to_owned(), "output");
                self.differences.push(Mismatch { line, command, part, simulated, recorded });
            }
            Comparison::UpstreamBug(bug) => self.upstream_bugs.push((line, bug)),
        }
    }
}

fn arguments(command: &str) -> Result<Vec<String>, &'static str> {
    let args = shlex::split(command).ok_or("“cmd” has an unclosed quote")?;
    if args.is_empty() { Err("“cmd” is empty") } else { Ok(args) }
}
