//! `synod check-history`: checks whether a client history is linearizable.

use std::ffi::OsString;
use std::io::{self, Write};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

use playback::history::{HistoryError, ParsedHistory, Reader};
use run_format::text::normalize_newlines;
use serde_json::{Value, json};
use verify::linearizability::{
    self, Call, CallId, Completion, History, Model, Operation, StateLimit, Verdict, check,
};

use crate::base::Failure;
use crate::input::{edn, jepsen_text, reading, values};
use crate::output;

/// The time limit if neither `--timeout` nor `--max-states` is given.
const TIMEOUT: Duration = Duration::from_mins(1);
/// Nobody reads the order of a longer history.
const ORDER_CALLS_MAX: usize = 200;
/// The states of a search that only explains a known verdict.
const EXPLANATION_STATES: StateLimit = StateLimit(20_000);
const FORMATS: &str = "JSON objects, EDN maps, or the lines of Jepsen's history.txt or jepsen.log";

/// Check a client history for linearizability
///
/// Prints "linearizable" with one order that explains a short history (exit status 0), "not
/// linearizable" with the first operation that no valid order explains (1), or "unknown" if the check
/// exceeds a limit (2). An invalid or empty history also gives exit status 2, with the reason on
/// standard error and nothing on standard output.
#[derive(clap::Args)]
pub(crate) struct CheckHistory {
    /// The history: JSON, EDN, or Jepsen's history.txt or jepsen.log
    file: OsString,
    /// The sequential specification: register, kv or mutex
    #[arg(long, value_parser = read_model)]
    model: Model,
    /// The value of every key at the start, such as 0 or "" [default: null]
    #[arg(long, value_name = "VALUE", allow_negative_numbers = true)]
    initial: Option<String>,
    /// State limit per key [default: 1000000]
    #[arg(long, value_name = "NUMBER", value_parser = values::positive::<u64>)]
    max_states: Option<u64>,
    /// Time limit [default: 1min, or none with --max-states]
    #[arg(long, value_name = "TIME", value_parser = values::time)]
    timeout: Option<u64>,
    /// Print the result as JSON
    #[arg(long)]
    json: bool,
}

fn read_model(name: &str) -> Result<Model, &'static str> {
    let known = Model::ALL.into_iter().find(|model| model.name().eq_ignore_ascii_case(name));
    known.ok_or("choose from register, kv, mutex")
}

/// Checks a history, writes the verdict, and returns the exit status.
pub(crate) fn check_history(options: &CheckHistory, out: &mut dyn Write) -> Result<u8, Failure> {
    if options.model == Model::Mutex && options.initial.is_some() {
        let message = "A mutex has no value, and always starts free. Remove --initial";
        return Err(Failure::Input(message.to_owned()));
    }
    let file = &options.file;
    let bytes = reading::read_bytes(file, u64::MAX);
    let bytes = bytes.map_err(|error| reading::invalid(file, HistoryError::Unreadable(error)))?;
    let parsed = read(options, &reading::decoded(bytes, file)?);
    let parsed = parsed.map_err(|error| reading::invalid(file, error))?;
    if parsed.history.calls().is_empty() {
        let reason = "No client operation was found, so there is nothing to check";
        return Err(reading::invalid(file, reason));
    }
    let parsed = Arc::new(parsed);
    let result = check_with_timeout(options, Arc::clone(&parsed));
    let (verdict, operation, status) = match result {
        Verdict::Linearizable => ("linearizable", None, 0),
        Verdict::NotLinearizable(id) => {
            ("not linearizable", Some(output::printable(&parsed.describe(id))), 1)
        }
        Verdict::Unknown => ("unknown", None, 2),
    };
    let reason = if let Verdict::NotLinearizable(id) = result { reason(&parsed, id) } else { None };
    let order = if result == Verdict::Linearizable { order(&parsed) } else { None };
    if options.json {
        output::json(
            &json!({ "verdict": verdict, "operation": operation, "reason": reason, "order": order }),
            out,
        )?;
    } else {
        writeln!(out, "{verdict}")?;
        operation.iter().chain(&reason).try_for_each(|line| writeln!(out, "{line}"))?;
        if let Some(order) = order.filter(|order| !order.is_empty()) {
            writeln!(out, "One order that explains it:")?;
            order.iter().try_for_each(|line| writeln!(out, "  {line}"))?;
        }
    }
    if let Verdict::NotLinearizable(id) = result
        && let Some(value) =
            likely_initial(&parsed.history, id).filter(|_| options.initial.is_none())
    {
        let hint = format!("Keys start as null. If they start as {value}, add --initial {value}");
        writeln!(io::stderr(), "{hint}")?;
    }
    Ok(status)
}

/// The operations of a short history, in an order that explains all responses.
fn order(parsed: &ParsedHistory) -> Option<Vec<String>> {
    let history = &parsed.history;
    if ORDER_CALLS_MAX < history.calls().len() {
        return None;
    }
    // Each key has its own order. To merge them, an operation takes effect as early as it can: at
    // its invocation, or right after the one before it.
    let mut timed = Vec::new();
    for of_key in linearizability::linearization(history, EXPLANATION_STATES)? {
        let mut instant = None;
        for id in of_key {
            instant = instant.max(Some(history.call(id).invoked));
            timed.push((instant, id));
        }
    }
    timed.sort_by_key(|(instant, _)| *instant);
    Some(timed.into_iter().map(|(_, id)| output::printable(&parsed.describe(id))).collect())
}

/// Why an operation is impossible.
fn reason(parsed: &ParsedHistory, id: CallId) -> Option<String> {
    let possible = linearizability::possible_values(&parsed.history, id, EXPLANATION_STATES)?;
    (!possible.is_empty()).then(|| output::printable(&parsed.explain(id, &possible)))
}

/// Whether the text begins as `cat -n` or an editor has numbered it.
fn has_line_numbers(text: &str) -> bool {
    let mut lines = (1..).zip(text.lines()).take(3);
    lines
        .all(|(number, line): (u32, _)| line.split_whitespace().next() == Some(&number.to_string()))
}

fn read(options: &CheckHistory, text: &str) -> Result<ParsedHistory, HistoryError> {
    let initial =
        options.initial.as_deref().map(|text| text.parse().unwrap_or_else(|_| Value::from(text)));
    let mut reader = Reader::new(options.model, initial);
    let text = normalize_newlines(text);
    if edn::is_edn(&text) {
        edn::read(&text, &mut reader)?;
    } else if jepsen_text::is_jepsen_text(&text) {
        jepsen_text::read(&text, &mut reader)?;
    } else {
        reader.add_json(&text).map_err(|error| match error {
            HistoryError::Invalid { line, .. } if has_line_numbers(&text) => {
                HistoryError::Invalid {
                    line,
                    reason: "the lines are numbered; remove the numbers".to_owned(),
                }
            }
            HistoryError::Invalid { line, .. } if !text.contains('{') => HistoryError::Invalid {
                line,
                reason: format!("unknown format; expected {FORMATS}"),
            },
            HistoryError::Invalid { .. } | HistoryError::Unreadable(_) => error,
        })?;
    }
    Ok(reader.finish())
}

/// The common initial value (0 or "") that a non-linearizable operation observed, if no write to
/// its key had completed before it began.
fn likely_initial(history: &History, id: CallId) -> Option<&'static str> {
    let call = history.call(id);
    let ((Operation::CompareAndSet { from: observed, .. }, _)
    | (Operation::Read, Some((_, Completion::Ok(Some(observed)))))) =
        (&call.operation, &call.completion)
    else {
        return None;
    };
    let wrote_before = |other: &Call| {
        other.key == call.key
            && other.operation != Operation::Read
            && matches!(other.completion, Some((end, Completion::Ok(_))) if end < call.invoked)
    };
    let value = match observed {
        linearizability::Value::Number(number) if number == "0" => "0",
        linearizability::Value::Text(text) if text.is_empty() => "\"\"",
        linearizability::Value::Null
        | linearizability::Value::Number(_)
        | linearizability::Value::Text(_) => return None,
    };
    (!history.calls().iter().any(wrote_before)).then_some(value)
}

/// A check that runs out of time is abandoned, and ends with the process.
fn check_with_timeout(options: &CheckHistory, parsed: Arc<ParsedHistory>) -> Verdict {
    let state_limit = options.max_states.map_or(StateLimit::DEFAULT, StateLimit);
    let default_timeout = if options.max_states.is_some() { Duration::MAX } else { TIMEOUT };
    let (sender, verdict) = mpsc::channel();
    thread::spawn(move || sender.send(check(&parsed.history, state_limit)));
    verdict
        .recv_timeout(options.timeout.map_or(default_timeout, Duration::from_micros))
        .unwrap_or(Verdict::Unknown)
}
