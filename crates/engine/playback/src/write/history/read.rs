//! Reads a history entry by entry. An error names the line.

use std::collections::{BTreeMap, BTreeSet};
use std::io::{self, BufRead};

use serde_json::{Map, Value as Json};
use verify::linearizability::{
    CallId, Completion, History, Key, Model, Operation, Position, Process, Value,
};

/// A history, with the locations of its operations.
#[derive(Debug)]
pub struct ParsedHistory {
    /// The history.
    pub history: History,
    /// Where each start and end of an operation is.
    locations: Vec<Location>,
    /// The processes as they are written in the file, indexed by their numbers.
    processes: Vec<Value>,
}

/// Where an entry begins. Both numbers count from 1.
#[derive(Clone, Copy, Debug)]
struct Location {
    line: usize,
    /// Its number among the entries of that line, which may hold a whole history.
    entry: usize,
}

/// Why a history cannot be read.
#[derive(Debug, thiserror::Error)]
pub enum HistoryError {
    /// An entry is malformed, or cannot follow the earlier ones.
    #[error("Line {line}: {reason}")]
    Invalid {
        /// Its number, counted from 1.
        line: usize,
        /// What is wrong.
        reason: String,
    },
    /// The lines cannot be read.
    #[error("Cannot read the input: {0}")]
    Unreadable(io::Error),
}

/// Reads a history in JSON, with one entry for the start and one for the end of each operation.
pub fn read(from: &mut dyn BufRead, model: Model) -> Result<ParsedHistory, HistoryError> {
    let mut reader = Reader::new(model, None);
    reader.add_json(&io::read_to_string(from).map_err(HistoryError::Unreadable)?)?;
    Ok(reader.finish())
}

impl ParsedHistory {
    /// Describes an operation, with its place in the file.
    pub fn describe(&self, id: CallId) -> String {
        let call = self.history.call(id);
        let process = &self.processes[usize::try_from(call.process.0).expect("it was read")];
        let operation = self.history.describe(id);
        let invoked = self.locate(call.invoked);
        let text = format!("process {process}, {operation}");
        match &call.completion {
            Some((end, _)) => format!("{}: {text}, invoked on {invoked}", self.locate(*end)),
            None => format!("{invoked}: {text}"),
        }
    }

    /// Says which values an operation could have seen, and whether the write of its own has failed.
    pub fn explain(&self, id: CallId, possible: &[Value]) -> String {
        let call = self.history.call(id);
        let values: Vec<String> = possible.iter().map(Value::to_string).collect();
        let sentence = format!("Only {} was possible.", system_api::enumeration(&values, "or"));
        let ((Operation::CompareAndSet { from: seen, .. }, _)
        | (_, Some((_, Completion::Ok(Some(seen)))))) = (&call.operation, &call.completion)
        else {
            return sentence;
        };
        let failure = self.history.calls().iter().rev().find_map(|other| match &other.completion {
            Some((end, Completion::Fail))
                if other.key == call.key && other.operation == Operation::Write(seen.clone()) =>
            {
                Some(self.locate(*end))
            }
            Some(_) | None => None,
        });
        match failure {
            Some(place) => format!("{sentence} The write of {seen} failed on {place}."),
            None => sentence,
        }
    }

    /// Names the line of an entry, and the entry too if the line has several.
    fn locate(&self, position: Position) -> String {
        let Location { line, entry } = self.locations[position.0 as usize];
        if self.locations.iter().any(|other| other.line == line && 1 < other.entry) {
            format!("line {line}, entry {entry}")
        } else {
            format!("line {line}")
        }
    }
}

/// Builds a history from its entries.
#[derive(Debug)]
pub struct Reader {
    parsed: ParsedHistory,
    numbers: BTreeMap<Value, Process>,
    initial: Option<Json>,
    keys: BTreeSet<Key>,
    /// Whether the values of invocations without a `key` are pairs of a key and a value.
    has_pairs: Option<bool>,
    /// The location of the latest entry, even if it was a fault.
    latest: Option<Location>,
}

impl Reader {
    /// A reader for keys that start with this value, or else with null.
    pub fn new(model: Model, initial: Option<Json>) -> Self {
        let parsed = ParsedHistory {
            history: History::new(model),
            locations: Vec::new(),
            processes: Vec::new(),
        };
        Self {
            parsed,
            numbers: BTreeMap::new(),
            initial,
            keys: BTreeSet::new(),
            has_pairs: None,
            latest: None,
        }
    }

    /// Adds the entry that begins on this line.
    pub fn add_entry(
        &mut self,
        line: usize,
        fields: &Map<String, Json>,
    ) -> Result<(), HistoryError> {
        let entry = match self.latest {
            Some(latest) if latest.line == line => latest.entry + 1,
            Some(_) | None => 1,
        };
        let location = Location { line, entry };
        self.latest = Some(location);
        if self.is_fault(fields) {
            return Ok(());
        }
        if let Err(reason) = self.entry(location, fields) {
            let reason = if entry == 1 { reason } else { format!("in entry {entry}, {reason}") };
            return Err(HistoryError::Invalid { line, reason });
        }
        self.parsed.locations.push(location);
        Ok(())
    }

    /// The history.
    pub fn finish(self) -> ParsedHistory {
        self.parsed
    }

    /// Whether an entry is a fault. Jepsen numbers its clients, and names the processes
    /// that inject faults, whose entries are `info`. A named process that invokes an operation of the
    /// model is a client.
    fn is_fault(&self, fields: &Map<String, Json>) -> bool {
        let text = |name| fields.get(name).and_then(Json::as_str);
        let Some(process) = text("process") else { return false };
        let is_operation =
            text("f").is_some_and(|f| names(self.parsed.history.model()).contains(&f));
        let is_fault = match process {
            "nemesis" => !(is_operation && text("type") == Some("invoke")),
            _ => !is_operation && text("type") == Some("info"),
        };
        is_fault && !self.numbers.contains_key(&Value::Text(process.to_owned()))
    }

    /// The key and the value of an entry. `jepsen.independent` writes both as the value.
    fn key_and_value<'a>(
        &mut self,
        fields: &'a Map<String, Json>,
        kind: &str,
        f: &str,
    ) -> Result<(Key, Option<&'a Json>), String> {
        let (mut key, mut value) = (fields.get("key").unwrap_or(&Json::Null), fields.get("value"));
        if key.is_null() && self.parsed.history.model() != Model::Mutex {
            let pair = match value.and_then(Json::as_array).map(Vec::as_slice) {
                Some([key, inner]) if f != "cas" || inner.is_array() => Some((key, inner)),
                _ => None,
            };
            // Operations without their key would be checked apart from those with it.
            if kind == "invoke" && *self.has_pairs.get_or_insert(pair.is_some()) != pair.is_some() {
                return Err(
                    "either all values or none must be pairs of a key and a value".to_owned()
                );
            }
            if let Some(pair) = pair.filter(|_| matches!(kind, "invoke" | "ok")) {
                (key, value) = (pair.0, Some(pair.1));
            }
        }
        Ok((Key(scalar(key).ok_or("`key` must be a number, a string or null")?), value))
    }

    /// Writes the initial value before the first operation on a key.
    fn initialise(&mut self, location: Location, key: &Key) -> Result<(), String> {
        let Some(initial) = &self.initial else { return Ok(()) };
        if self.parsed.history.model() != Model::Mutex && self.keys.insert(key.clone()) {
            let value =
                scalar(initial).ok_or("the initial value must be a number, a string or null")?;
            // No process of a file is null.
            let (process, history) = (self.process(&Value::Null), &mut self.parsed.history);
            let write = Operation::Write(value);
            history.invoke(process, key.clone(), write).map_err(|reason| reason.to_string())?;
            history.complete(process, Completion::Ok(None)).map_err(|reason| reason.to_string())?;
            self.parsed.locations.extend([location, location]);
        }
        Ok(())
    }

    fn entry(&mut self, location: Location, fields: &Map<String, Json>) -> Result<(), String> {
        let name = scalar(fields.get("process").ok_or("missing field `process`")?);
        let name = name.filter(|name| *name != Value::Null);
        let name = name.ok_or("`process` must be a number or a string")?;
        let process = self.process(&name);
        let f = text_of(fields, "f")?;
        let kind = text_of(fields, "type")?.trim().to_lowercase();
        let (key, value) = self.key_and_value(fields, &kind, f)?;
        let misuse = |reason| format!("process {name} {reason}");
        match &*kind {
            "invoke" => {
                let model = self.parsed.history.model();
                let operation = operation(model, f, value)?;
                if model == Model::Kv && key.0 == Value::Null {
                    return Err(format!("{f} needs a `key`"));
                }
                self.initialise(location, &key)?;
                let invoked = self.parsed.history.invoke(process, key, operation);
                invoked.map_err(|reason| misuse(reason.to_string()))?;
            }
            "ok" => self.end(process, f, &key, value, Completion::Ok(None)).map_err(misuse)?,
            "fail" => self.end(process, f, &key, value, Completion::Fail).map_err(misuse)?,
            "info" => self.end(process, f, &key, value, Completion::Info).map_err(misuse)?,
            other => {
                return Err(format!("unknown type “{other}” (choose from invoke, ok, fail, info)"));
            }
        }
        Ok(())
    }

    /// Ends an operation. The line repeats `f`, and if given also the key and the written value.
    fn end(
        &mut self,
        process: Process,
        f: &str,
        key: &Key,
        value: Option<&Json>,
        mut completion: Completion,
    ) -> Result<(), String> {
        let model = self.parsed.history.model();
        if let Some(call) = self.parsed.history.open(process) {
            if model.operation_name(&call.operation) != Some(f) {
                return Err(format!("completes `{f}` without invoking it"));
            }
            if key.0 != Value::Null && *key != call.key {
                return Err(format!("invoked this {f} on key {}", call.key.0));
            }
            let is_present = |value: &&Json| !value.is_null();
            if call.operation == Operation::Read {
                if let (Completion::Ok(read), Some(value)) = (&mut completion, value) {
                    let error = "read a value that is not a number, a string or null";
                    *read = Some(scalar(value).ok_or(error)?);
                }
            } else if let (Completion::Ok(_), Some(value)) = (&completion, value.filter(is_present))
                && !matches!(call.operation, Operation::Acquire | Operation::Release)
                && operation(model, f, Some(value))? != call.operation
            {
                return Err(format!("invoked this {f} with a different value"));
            }
        }
        self.parsed.history.complete(process, completion).map_err(|reason| reason.to_string())?;
        Ok(())
    }

    fn process(&mut self, name: &Value) -> Process {
        let next = Process(self.parsed.processes.len() as u64);
        *self.numbers.entry(name.clone()).or_insert_with(|| {
            self.parsed.processes.push(name.clone());
            next
        })
    }
}

fn text_of<'a>(fields: &'a Map<String, Json>, name: &str) -> Result<&'a str, String> {
    let field = fields.get(name).ok_or_else(|| format!("missing field `{name}`"))?;
    field.as_str().ok_or_else(|| format!("`{name}` must be a string"))
}

fn operation(model: Model, f: &str, value: Option<&Json>) -> Result<Operation, String> {
    let needed = || format!("{f} needs a `value`: a number, a string or null");
    let one = || value.and_then(scalar).ok_or_else(needed);
    match (model, f) {
        (Model::Register, "read") | (Model::Kv, "get") => Ok(Operation::Read),
        (Model::Register, "write") | (Model::Kv, "put") => Ok(Operation::Write(one()?)),
        (Model::Register | Model::Kv, "cas") => {
            let pair = match value.and_then(Json::as_array).map(Vec::as_slice) {
                Some([from, to]) => scalar(from).zip(scalar(to)),
                _ => None,
            };
            let (from, to) = pair
                .ok_or("cas needs a `value` with the expected and the new value, such as [1,2]")?;
            Ok(Operation::CompareAndSet { from, to })
        }
        (Model::Kv, "append") => match one()? {
            Value::Null => Err("append needs a `value`: a string or a number".to_owned()),
            value @ (Value::Number(_) | Value::Text(_)) => Ok(Operation::Append(value)),
        },
        (Model::Mutex, "acquire") => Ok(Operation::Acquire),
        (Model::Mutex, "release") => Ok(Operation::Release),
        (Model::Register | Model::Kv | Model::Mutex, _) => {
            let known = names(model).join(", ");
            Err(format!("unknown operation “{f}” for the {model} model (choose from {known})"))
        }
    }
}

/// The operations of a model.
const fn names(model: Model) -> &'static [&'static str] {
    match model {
        Model::Register => &["read", "write", "cas"],
        Model::Kv => &["put", "get", "append", "cas"],
        Model::Mutex => &["acquire", "release"],
    }
}

/// Reads a number, a text or null. Equal numbers get one form, however written: 1, 1.0 and 1e0.
fn scalar(json: &Json) -> Option<Value> {
    match json {
        Json::Null => Some(Value::Null),
        Json::String(text) => Some(Value::Text(text.clone())),
        Json::Number(number) => Some(Value::Number(match number.as_f64() {
            Some(float) if number.is_f64() && float.fract() == 0.0 => format!("{:.0}", float + 0.0),
            _ => number.to_string(),
        })),
        Json::Bool(_) | Json::Array(_) | Json::Object(_) => None,
    }
}
