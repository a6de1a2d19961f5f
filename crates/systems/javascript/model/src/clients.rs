//! The clients of a workload: their settings, their notes, and how they look.

use javascript::{
    Call, Client, ClientConfig, ClientNote, ClientOutput, Completion, ErrorCode, Json, Operation,
    Outcome, Workload, printable,
};
use protocol::{Micros, NodeId};
use scene::StateLine;
use sim::World;
use system_api::{Cluster, Config, Fields, NoteData, SettingSpec, SettingValues, Settings, data};
use verify::linearizability::{self as history, HistoryEvent, Key, Value};
use view_model::{FactGroup, MarkKind, NodeView, RequestEvent};

use crate::maelstrom;

const WITH_CLIENTS: &[&str] = Workload::NAMES.split_at(1).1;

pub(crate) const CLIENTS: SettingSpec = SettingSpec::new(
    "clients",
    "Clients",
    SettingValues::Number(0, 4),
    "2",
    "The number of clients. Only the workload custom can do without",
)
.only_with("workload", WITH_CLIENTS);

pub(crate) const REQUESTS: SettingSpec = SettingSpec::new(
    "requests",
    "Requests",
    SettingValues::Number(0, 1_000),
    "10",
    "Each client sends requests until this many updates are acknowledged. With 0 it only obeys commands",
)
.only_with("workload", WITH_CLIENTS)
.suggesting(&[("off", "0"), ("scripted", "0")]);

/// The names of the workloads whose requests carry values.
pub const WITH_VALUES: &[&str] =
    &["consensus", "echo", "broadcast", "g-set", "pn-counter", "g-counter", "lin-kv", "register"];

pub(crate) const VALUES: SettingSpec = SettingSpec::new(
    "values",
    "Values",
    SettingValues::Choice(&[("without-zero", "Without 0"), ("with-zero", "With 0")]),
    "without-zero",
    "Whether clients also send 0, which JavaScript takes for false",
)
.only_with("workload", WITH_VALUES);

pub(crate) const SETTLE: SettingSpec = SettingSpec::new(
    "settle",
    "Time to recover",
    SettingValues::DurationOr("auto", 500_000, 600_000_000),
    "auto",
    "How long a healthy cluster may take to elect, answer or converge. With auto it is 1.5 s for election, 5 s for consensus and custom, and otherwise 10 s",
);

pub(crate) const PROGRESS: SettingSpec = SettingSpec::new(
    "progress",
    "Progress is due",
    SettingValues::Choice(&[
        ("healed", "Without faults"),
        ("majority", "With a majority"),
        ("off", "Never"),
    ]),
    "healed",
    "When the cluster counts as healthy: without any fault, or also while a minority is down or cut off",
);

pub(crate) const HEALTHY_DELAY: SettingSpec = SettingSpec::new(
    "healthy-delay",
    "Longest healthy delay",
    SettingValues::DurationOr("auto", 1_000, 60_000_000),
    "auto",
    "How long a message or an fsync may take while progress is due. With auto it is 30 ms where servers must agree, and otherwise up to a twentieth of the time to recover",
);

/// The most characters of a value that a sentence quotes.
const QUOTE_MAX: usize = 40;
/// The most characters of a line on a client's card.
const LINE_MAX: usize = 20;

/// The configuration of the clients.
pub(crate) fn config(settings: &Settings, workload: Workload, servers: u8) -> ClientConfig {
    let settle_ms = if workload == Workload::Election {
        1_500
    } else if matches!(workload, Workload::Consensus | Workload::Custom) {
        5_000
    } else {
        10_000
    };
    let clients = if workload == Workload::Election { 0 } else { settings.number(CLIENTS.key) };
    ClientConfig {
        workload,
        servers,
        clients: clients.try_into().expect("the setting has a small maximum"),
        requests: settings.number(REQUESTS.key).try_into().expect("the setting has a maximum"),
        settle: settings.duration_us(SETTLE.key).map_or(Micros::from_millis(settle_ms), Micros),
        sends_zero: settings.text(VALUES.key) == "with-zero",
        maelstrom_rules: settings.is_on(maelstrom::RULES.key),
    }
}

/// The configuration of a run's clients.
pub(crate) fn config_of(config: &Config) -> ClientConfig {
    config.nodes::<javascript::Config>().clients
}

/// The client with this id, if it is up.
pub(crate) fn client(world: &World<Cluster>, node: NodeId) -> Option<&Client> {
    world.process(node)?.get::<javascript::Node>().client()
}

/// A value for a sentence.
pub(crate) fn quote(value: &Json) -> String {
    printable(&value.to_string(), QUOTE_MAX)
}

/// The result of a request. A long list is counted, because its start says little.
fn summarise(result: &Json) -> String {
    match result.items().len() {
        ..=4 => quote(result),
        count => format!("{count} values"),
    }
}

/// `error 11 (unavailable)`.
pub(crate) fn error_text(code: ErrorCode) -> String {
    let meaning = code.meaning().map_or(String::new(), |meaning| format!(" ({meaning})"));
    format!("error {}{meaning}", code.0)
}

/// The code and the fields of a note, for the sentences in `client_notes.txt`.
pub(crate) fn note(_: &Config, note: &ClientNote) -> NoteData {
    let request = |call: &Call, server: NodeId| {
        data! { request: call.operation.to_string(), type: call.operation.kind(), server: server }
    };
    let completion = match note {
        ClientNote::Invoked(call) => return NoteData::new("requested", request(call, call.server)),
        ClientNote::LateReply(from) => return NoteData::new("late-reply", data! { server: *from }),
        ClientNote::NotAReply(from) => {
            return NoteData::new("not-a-reply", data! { server: *from });
        }
        ClientNote::Stray(from) => return NoteData::new("stray-message", data! { server: *from }),
        ClientNote::Completed(completion) => completion,
    };
    let (code, result) = match &completion.outcome {
        Outcome::Ok(result) => ("request-succeeded", result.as_ref().map(summarise)),
        Outcome::Error(code) if completion.is_answer() => {
            ("request-answered", code.meaning().map(str::to_owned))
        }
        Outcome::Error(code) if code.is_definite() => ("request-refused", Some(error_text(*code))),
        Outcome::Error(code) => ("request-failed", Some(error_text(*code))),
        Outcome::Invalid(_) => ("invalid-reply", None),
        Outcome::TimedOut => ("request-timed-out", None),
    };
    let mut fields = request(&completion.call, completion.server);
    fields.extend(data! { result: result });
    NoteData::new(code, fields)
}

/// The mark of a note on the timeline.
pub(crate) fn mark(note: &ClientNote) -> Option<MarkKind> {
    let ClientNote::Completed(completion) = note else { return None };
    (completion.is_answer() && completion.call.operation != Operation::Topology)
        .then_some(MarkKind::Response)
}

/// The result of a request in a word or two.
fn result_text(completion: &Completion) -> String {
    match &completion.outcome {
        Outcome::Ok(Some(result)) => summarise(result),
        Outcome::Ok(None) => "ok".to_owned(),
        Outcome::Error(ErrorCode::NO_SUCH_KEY) => "no key".to_owned(),
        Outcome::Error(code) => code.meaning().map_or_else(|| error_text(*code), str::to_owned),
        Outcome::Invalid(_) => "invalid".to_owned(),
        Outcome::TimedOut => "timeout".to_owned(),
    }
}

/// A client's card: the request that it waits for, or else the latest result.
pub(crate) fn node_view(world: &World<Cluster>, node: NodeId) -> NodeView {
    let lines = |client: &Client| match (client.pending().next_back(), client.latest()) {
        (Some(call), _) => vec![format!("{:#}", call.operation), "waiting".to_owned()],
        (None, Some(end)) => {
            let parts = [format!("{:#}", end.call.operation), result_text(end)];
            let whole = parts.join(": ");
            if whole.chars().count() <= LINE_MAX { vec![whole] } else { parts.into() }
        }
        (None, None) if client.awaits_init_ok() => vec!["waits for init_ok".to_owned()],
        (None, None) => vec!["idle".to_owned()],
    };
    let lines = client(world, node).into_iter().flat_map(lines);
    let state = lines.map(|line| StateLine::plain(printable(&line, LINE_MAX))).collect();
    NodeView { state, ..NodeView::plain("Client") }
}

/// What the inspector lists for a client.
pub(crate) fn facts(world: &World<Cluster>, node: NodeId) -> (String, Vec<FactGroup>) {
    let subtitle = format!("Client of the workload {}", config_of(world.config()).workload.name());
    let Some(client) = client(world, node) else { return (subtitle, Vec::new()) };
    let describe =
        |call: &Call| format!("{} to {}", call.operation, world.display_name(call.server));
    let mut fields: Fields = vec![("Answered", client.answered().to_string())];
    if let Some(latest) = client.latest() {
        fields.extend([("Last request", describe(&latest.call)), ("Result", result_text(latest))]);
    }
    let pending: Vec<String> = client.pending().map(describe).collect();
    let pending = match &pending[..] {
        [] => "nothing".to_owned(),
        [only] => only.clone(),
        [oldest, others @ ..] => format!("{oldest}, and {} more", others.len()),
    };
    fields.push(("Waits for", pending));
    (subtitle, vec![system_api::facts("Requests", fields)])
}

/// The request that an output starts or ends, for the metrics.
pub(crate) fn request_event(output: &ClientOutput) -> Option<(u64, RequestEvent)> {
    let (call, event) = match output {
        ClientOutput::Invoked(call) => (call, RequestEvent::Invoked),
        ClientOutput::Completed(end) if end.is_answer() => (&end.call, RequestEvent::Succeeded),
        ClientOutput::Completed(end) if end.outcome.is_refusal() => {
            (&end.call, RequestEvent::Rejected)
        }
        ClientOutput::Completed(end) => (&end.call, RequestEvent::Indeterminate),
    };
    (call.operation != Operation::Topology).then_some((call.id, event))
}

/// Whether an output begins a request that changes nothing.
pub(crate) const fn begins_read(output: &ClientOutput) -> bool {
    matches!(output, ClientOutput::Invoked(call) if call.operation.is_read())
}

/// The event of an operation of the key-value store, for an exported history.
pub(crate) fn history_event(output: &ClientOutput) -> Option<HistoryEvent> {
    let (ClientOutput::Invoked(call) | ClientOutput::Completed(Completion { call, .. })) = output;
    let (key, operation) = invocation(&call.operation)?;
    let event = match output {
        ClientOutput::Invoked(_) => HistoryEvent::Invoke(key, operation),
        ClientOutput::Completed(end) => match completion(end) {
            history::Completion::Fail => HistoryEvent::Rejected,
            other @ (history::Completion::Ok(_) | history::Completion::Info) => {
                HistoryEvent::Complete(other)
            }
        },
    };
    Some(HistoryEvent::Concurrent(call.id, Box::new(event)))
}

/// An operation of the key-value store, as the linearizability checker reads it.
pub(crate) fn invocation(operation: &Operation) -> Option<(Key, history::Operation)> {
    let access = if let Operation::Write { value, .. } = operation {
        history::Operation::Write(history_value(value))
    } else if let Operation::CompareAndSet { from, to, .. } = operation {
        history::Operation::CompareAndSet { from: history_value(from), to: history_value(to) }
    } else {
        history::Operation::Read
    };
    Some((Key(history_value(operation.key()?)), access))
}

/// The end of such an operation.
pub(crate) fn completion(end: &Completion) -> history::Completion {
    match end.value_after() {
        Some(value) => {
            history::Completion::Ok(end.call.operation.is_read().then(|| history_value(&value)))
        }
        None if end.outcome.is_refusal() => history::Completion::Fail,
        None => history::Completion::Info,
    }
}

/// Clients write only numbers and strings, so any other JSON text differs from all their values.
pub(crate) fn history_value(value: &Json) -> Value {
    match value.as_text() {
        Some(text) => Value::Text(text),
        None if value.is_null() => Value::Null,
        None => Value::Number(value.as_str().to_owned()),
    }
}
