//! Checks whether a history of clients is linearizable.

use std::ffi::OsString;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Cursor, Write};

use lab::history::{BadLine, read};
use lab::linear::{Bound, Model, Verdict, check};

use crate::{Failure, source};

/// Options of `synod check-history`.
pub(crate) struct Asked {
    /// The file of the history.
    pub(crate) file: OsString,
    /// The model to check it against.
    pub(crate) model: Model,
    /// Limit on the states to examine.
    pub(crate) bound: Bound,
}

/// Help of `synod history`.
pub(crate) const USAGE_HISTORY: &str = "\
Usage: synod history FILE|LINK [--until TIME] [--seed NUMBER] [-o OUT.jsonl]

Runs a scenario and writes its client history (docs/history.md), the input of `check-history`.
Without -o, the history goes to standard output and the report to standard error. Equivalent to
`run --history OUT.jsonl`.
";

/// Help of `synod check-history`.
pub(crate) const USAGE: &str = "\
Usage: synod check-history FILE.jsonl --model register|kv|mutex [--max-states NUMBER]

Checks a client history (docs/history.md) and prints one of:

  linearizable      exit status 0
  not linearizable  exit status 1, with the first operation that no valid order explains
  unknown           exit status 2: the check exceeded its state limit

Invalid arguments or an invalid history also give exit status 2, with the reason on standard error
and nothing on standard output.

  --model MODEL        the sequential specification: register, kv or mutex
  --max-states NUMBER  state limit per key (default: 1000000)
";

/// Checks a history, writes the verdict, and returns the exit status.
pub(crate) fn check_history(asked: &Asked, out: &mut dyn Write) -> Result<u8, Failure> {
    let mut from = open(asked)?;
    let lines = read(from.as_mut(), asked.model)
        .map_err(|why| Failure::Run(format!("{}: {why}", source::shown(&asked.file))))?;
    Ok(match check(&lines.history, asked.bound) {
        Verdict::Linearizable => {
            writeln!(out, "linearizable")?;
            0
        }
        Verdict::NotLinearizable(id) => {
            writeln!(out, "not linearizable\n{}", lines.words(id))?;
            1
        }
        Verdict::Unknown => {
            writeln!(out, "unknown")?;
            2
        }
    })
}

/// The lines of the history. UTF-8 is read as the check goes on, UTF-16 at once.
fn open(asked: &Asked) -> Result<Box<dyn BufRead>, Failure> {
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
