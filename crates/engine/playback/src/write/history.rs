//! Writes and reads client histories as JSON lines, one for each invocation and completion.
//! `docs/reference/history.md` documents every field.

use std::collections::BTreeSet;
use std::io::Write;

use run_format::SavedRun;
use serde::Serialize;
use sim::Event;
use system_api::{Cluster, SystemRef};
use verify::linearizability::{
    Call, Completion, HasHistory, HistoryRecorder, Model, Operation, Value,
};

use crate::write::trace::{RunEnd, TraceError, open};

mod json;
mod read;

pub use read::{HistoryError, ParsedHistory, Reader, read};

/// What is known of a history that has been written.
pub struct Written {
    /// The digest of its run.
    pub digest: String,
    /// The keys that it leaves out. Without all writes to a key, its reads would seem wrong.
    pub omitted_keys: BTreeSet<String>,
}

/// Plays a run, and writes the history of its clients.
pub fn write(
    system: SystemRef,
    saved: &SavedRun,
    end: RunEnd,
    out: &mut dyn Write,
) -> Result<Written, TraceError> {
    let mut replay = open(system, saved, end)?;
    let mut recorder = HistoryRecorder::new::<Cluster>(replay.world().config());
    let mut unrecorded = Vec::new();
    while !end.is_reached(replay.world()) && replay.step().is_some() {
        recorder.observe::<Cluster>(replay.world(), replay.events());
        for event in replay.events() {
            if let Event::Output { output, .. } = event {
                unrecorded.extend(system.unrecorded_write(output));
            }
        }
    }
    let mut omitted_keys = BTreeSet::new();
    for (call, completion) in recorder.history().events() {
        if let Value::Text(key) = &call.key.0
            && unrecorded.iter().any(|may_change| may_change(key))
        {
            omitted_keys.insert(key.clone());
            continue;
        }
        serde_json::to_writer(&mut *out, &line(Cluster::MODEL, call, completion))
            .map_err(std::io::Error::from)?;
        out.write_all(b"\n")?;
    }
    out.flush()?;
    Ok(Written { digest: format!("{:016x}", replay.world().digest().value()), omitted_keys })
}

/// A line as it is written, its fields in this order.
#[derive(Serialize)]
struct Line<'a> {
    process: u64,
    #[serde(rename = "type")]
    kind: &'static str,
    f: &'static str,
    key: Json<'a>,
    value: Json<'a>,
}

/// A value as JSON.
#[derive(Serialize)]
#[serde(untagged)]
enum Json<'a> {
    Null,
    Number(serde_json::Number),
    Text(&'a str),
    Pair([Box<Self>; 2]),
}

fn line<'a>(model: Model, call: &'a Call, completion: Option<&'a Completion>) -> Line<'a> {
    let kind = match completion {
        None => "invoke",
        Some(Completion::Ok(_)) => "ok",
        Some(Completion::Fail) => "fail",
        Some(Completion::Info) => "info",
    };
    let f = model.operation_name(&call.operation).expect("a history holds operations of its model");
    let value = match (&call.operation, completion) {
        (Operation::Read, Some(Completion::Ok(Some(read)))) => json(read),
        (Operation::Read | Operation::Acquire | Operation::Release, _) => Json::Null,
        (Operation::Write(value) | Operation::Append(value), _) => json(value),
        (Operation::CompareAndSet { from, to }, _) => {
            Json::Pair([from, to].map(|value| Box::new(json(value))))
        }
    };
    Line { process: call.process.0, kind, f, key: json(&call.key.0), value }
}

fn json(value: &Value) -> Json<'_> {
    match value {
        Value::Null => Json::Null,
        Value::Number(text) => text.parse().map_or(Json::Text(text), Json::Number),
        Value::Text(text) => Json::Text(text),
    }
}
