//! Checks whether a history of clients is linearizable.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Write};
use std::sync::{Arc, mpsc};
use std::thread;
use std::time::Duration;

use lab::history::{BadLine, Lines, Reader};
use lab::linear::{Bound, Model, Verdict, check};
use serde_json::{Value, json};

use crate::{Failure, edn, output, source, values};

/// The time limit of a check whose limits nobody has set.
const TIMEOUT: Duration = Duration::from_mins(1);

/// Check a client history for linearizability
///
/// Prints "linearizable" (exit status 0), "not linearizable" with the first operation that no valid
/// order explains (1), or "unknown" if the check exceeds a limit (2). An invalid history also gives
/// exit status 2, with the reason on standard error and nothing on standard output.
#[derive(clap::Args)]
pub(crate) struct CheckHistory {
    /// The history: JSON Lines, or EDN as Jepsen writes it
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
pub(crate) fn check_history(asked: &CheckHistory, out: &mut dyn Write) -> Result<u8, Failure> {
    let bad = |why| Failure::Run(format!("{}: {why}", source::shown(&asked.file)));
    let lines = Arc::new(read(asked, open(asked)?.as_mut()).map_err(bad)?);
    let (verdict, operation, status) = match decide(asked, Arc::clone(&lines)) {
        Verdict::Linearizable => ("linearizable", None, 0),
        Verdict::NotLinearizable(id) => {
            ("not linearizable", Some(output::printable(&lines.words(id))), 1)
        }
        Verdict::Unknown => ("unknown", None, 2),
    };
    if asked.json {
        output::json(&json!({ "verdict": verdict, "operation": operation }), out)?;
    } else {
        writeln!(out, "{verdict}")?;
        operation.iter().try_for_each(|operation| writeln!(out, "{operation}"))?;
    }
    if asked.initial.is_none() && operation.is_some_and(|it| it.contains("returned \"\"")) {
        writeln!(
            io::stderr(),
            "Keys start as null. If they start as an empty string, add --initial \"\""
        )?;
    }
    Ok(status)
}

fn read(asked: &CheckHistory, from: &mut dyn BufRead) -> Result<Lines, BadLine> {
    let initial =
        asked.initial.as_deref().map(|text| text.parse().unwrap_or_else(|_| Value::from(text)));
    let mut reader = Reader::new(asked.model, initial);
    if edn::is_edn(from.fill_buf().map_err(BadLine::Unreadable)?) {
        let text = io::read_to_string(from).map_err(BadLine::Unreadable)?;
        edn::read(&text, asked.model, &mut reader)?;
    } else {
        reader.take_json(from)?;
    }
    Ok(reader.finish())
}

/// A check that runs out of time is abandoned, and ends with the process.
fn decide(asked: &CheckHistory, lines: Arc<Lines>) -> Verdict {
    let bound = asked.max_states.map_or(Bound::USUAL, Bound);
    let usual = if asked.max_states.is_some() { Duration::MAX } else { TIMEOUT };
    let (sender, verdict) = mpsc::channel();
    thread::spawn(move || sender.send(check(&lines.history, bound)));
    verdict
        .recv_timeout(asked.timeout.map_or(usual, Duration::from_micros))
        .unwrap_or(Verdict::Unknown)
}

/// The lines of the history. UTF-8 is read as the check goes on, UTF-16 at once.
fn open(asked: &CheckHistory) -> Result<Box<dyn BufRead>, Failure> {
    let unreadable = |why: io::Error| {
        Failure::Run(format!("{}: {}", source::shown(&asked.file), BadLine::Unreadable(why)))
    };
    let mut from: Box<dyn BufRead> = if source::is_dash(&asked.file) {
        Box::new(io::stdin().lock())
    } else {
        Box::new(BufReader::new(File::open(&asked.file).map_err(unreadable)?))
    };
    let start = from.fill_buf().map_err(unreadable)?;
    if start.starts_with(b"\xef\xbb\xbf") {
        from.consume(3);
    } else if start.starts_with(b"\xff\xfe") || start.starts_with(b"\xfe\xff") {
        let mut bytes = Vec::new();
        from.read_to_end(&mut bytes).map_err(unreadable)?;
        return Ok(Box::new(Cursor::new(source::decoded(bytes, &asked.file)?)));
    }
    Ok(from)
}
