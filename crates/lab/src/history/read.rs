//! Reads a history line by line. An error names the line.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::io::{self, BufRead};

use crate::json_lines::object;
use serde_json::{Map, Value as Json};
use verify::linear::{CallId, Ending, History, Key, Model, Operation, Place, Process, Value};

/// A history, with the line numbers of its operations.
#[derive(Debug)]
pub struct Lines {
    /// The history.
    pub history: History,
    /// The line of each start and end of an operation, counted from 1.
    places: Vec<usize>,
    /// The processes as they are written in the file, indexed by their numbers.
    processes: Vec<Value>,
}

/// The line that is wrong, and why.
#[derive(Debug)]
pub enum BadLine {
    /// The line cannot come next in a history.
    Wrong {
        /// Its number, counted from 1.
        line: usize,
        /// What is wrong.
        why: String,
    },
    /// The lines cannot be read.
    Unreadable(io::Error),
}

/// Reads a history in JSON Lines, with one line for the start and one for the end of each operation.
pub fn read(from: &mut dyn BufRead, model: Model) -> Result<Lines, BadLine> {
    let mut reader = Reader::new(model, None);
    reader.take_json(from)?;
    Ok(reader.finish())
}

impl Lines {
    /// An operation in words, with the lines it stands on.
    pub fn words(&self, id: CallId) -> String {
        let call = self.history.call(id);
        let process = &self.processes[usize::try_from(call.process.0).expect("it was read")];
        let operation = self.history.words(id);
        let line = |place: Place| self.places[place.0 as usize];
        let began = line(call.began);
        match &call.end {
            Some((end, _)) => {
                format!(
                    "line {}: process {process}, {operation}, invoked on line {began}",
                    line(*end)
                )
            }
            None => format!("line {began}: process {process}, {operation}"),
        }
    }
}

/// Builds a history from its entries.
#[derive(Debug)]
pub struct Reader {
    read: Lines,
    numbers: BTreeMap<Value, Process>,
    initial: Option<Json>,
    keys: BTreeSet<Key>,
}

impl Reader {
    /// A reader for keys that start with this value, or else with null.
    pub fn new(model: Model, initial: Option<Json>) -> Self {
        let read =
            Lines { history: History::new(model), places: Vec::new(), processes: Vec::new() };
        Self { read, numbers: BTreeMap::new(), initial, keys: BTreeSet::new() }
    }

    /// Takes all lines of a text in JSON Lines.
    pub fn take_json(&mut self, from: &mut dyn BufRead) -> Result<(), BadLine> {
        for (line, text) in (1..).zip(from.split(b'\n')) {
            let (text, wrong) =
                (text.map_err(BadLine::Unreadable)?, |why| BadLine::Wrong { line, why });
            let text = str::from_utf8(&text).map_err(|_| wrong("invalid UTF-8".to_owned()))?;
            let Some(text) = object(text) else { continue };
            let fields = serde_json::from_str(text).map_err(|error| {
                let why = error.to_string();
                let why = why.split(" at line").next().unwrap_or_default();
                wrong(format!("expected a JSON object: {why} at column {}", error.column()))
            })?;
            self.take(line, &fields)?;
        }
        Ok(())
    }

    /// Takes the entry on this line. Those of Jepsen's nemesis are no client operations.
    pub fn take(&mut self, line: usize, fields: &Map<String, Json>) -> Result<(), BadLine> {
        let is = |name, value: &str| fields.get(name).is_some_and(|it| it == value);
        if is("process", "nemesis")
            && !self.numbers.contains_key(&Value::Text("nemesis".to_owned()))
            && !is("type", "invoke")
        {
            return Ok(());
        }
        self.entry(line, fields).map_err(|why| BadLine::Wrong { line, why })?;
        self.read.places.push(line);
        Ok(())
    }

    /// The history.
    pub fn finish(self) -> Lines {
        self.read
    }

    /// Writes the initial value before the first operation on a key.
    fn initialise(&mut self, line: usize, key: &Key) -> Result<(), String> {
        let Some(initial) = &self.initial else { return Ok(()) };
        if self.read.history.model() != Model::Mutex && self.keys.insert(key.clone()) {
            let value =
                scalar(initial).ok_or("the initial value must be a number, a string or null")?;
            // No process of a file is null.
            let (process, history) = (self.process(&Value::Null), &mut self.read.history);
            history
                .begin(process, key.clone(), Operation::Write(value))
                .map_err(|why| why.to_string())?;
            history.end(process, Ending::Ok(None)).map_err(|why| why.to_string())?;
            self.read.places.extend([line, line]);
        }
        Ok(())
    }

    fn entry(&mut self, line: usize, fields: &Map<String, Json>) -> Result<(), String> {
        let name = scalar(fields.get("process").ok_or("missing field `process`")?);
        let name = name.filter(|name| *name != Value::Null);
        let name = name.ok_or("`process` must be a number or a string")?;
        let process = self.process(&name);
        let f = text_of(fields, "f")?;
        let key = fields.get("key").map_or(Some(Value::Null), scalar);
        let key = Key(key.ok_or("`key` must be a number, a string or null")?);
        let value = fields.get("value");
        let misuse = |why| format!("process {name} {why}");
        match &*text_of(fields, "type")?.trim().to_lowercase() {
            "invoke" => {
                let model = self.read.history.model();
                let operation = operation(model, f, value)?;
                if model == Model::Kv && key.0 == Value::Null {
                    return Err(format!("{f} needs a `key`"));
                }
                self.initialise(line, &key)?;
                let begun = self.read.history.begin(process, key, operation);
                begun.map_err(|why| misuse(why.to_string()))?;
            }
            "ok" => self.end(process, f, &key, value, Ending::Ok(None)).map_err(misuse)?,
            "fail" => self.end(process, f, &key, value, Ending::Fail).map_err(misuse)?,
            "info" => self.end(process, f, &key, value, Ending::Info).map_err(misuse)?,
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
        ending: Ending,
    ) -> Result<(), String> {
        let model = self.read.history.model();
        let mut ending = ending;
        if let Some(call) = self.read.history.open(process) {
            if model.word(&call.operation) != Some(f) {
                return Err(format!("completes `{f}` without invoking it"));
            }
            if key.0 != Value::Null && *key != call.key {
                return Err(format!("invoked this {f} on key {}", call.key.0));
            }
            let is_new = |value: &&Json| !value.is_null();
            if call.operation == Operation::Read {
                if let (Ending::Ok(read), Some(value)) = (&mut ending, value) {
                    *read = Some(
                        scalar(value)
                            .ok_or("read a value that is not a number, a string or null")?,
                    );
                }
            } else if let (Ending::Ok(_), Some(value)) = (&ending, value.filter(is_new))
                && !matches!(call.operation, Operation::Acquire | Operation::Release)
                && operation(model, f, Some(value))? != call.operation
            {
                return Err(format!("invoked this {f} with a different value"));
            }
        }
        self.read.history.end(process, ending).map_err(|why| why.to_string())?;
        Ok(())
    }

    fn process(&mut self, name: &Value) -> Process {
        let next = Process(self.read.processes.len() as u64);
        *self.numbers.entry(name.clone()).or_insert_with(|| {
            self.read.processes.push(name.clone());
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
        (Model::Register, _) => Err(unknown(f, model, "read, write, cas")),
        (Model::Kv, _) => Err(unknown(f, model, "put, get, append, cas")),
        (Model::Mutex, _) => Err(unknown(f, model, "acquire, release")),
    }
}

fn unknown(f: &str, model: Model, known: &str) -> String {
    format!("unknown operation “{f}” for the {model} model (choose from {known})")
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

impl fmt::Display for BadLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Wrong { line, why } => write!(f, "Line {line}: {why}"),
            Self::Unreadable(why) => write!(f, "Cannot read the input: {why}"),
        }
    }
}
