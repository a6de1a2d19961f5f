//! Checks the clients: each has one operation at a time, each completion matches its invocation,
//! and each result follows from the committed entries.

use std::collections::BTreeMap;

use serde_json::Value;

use super::rules::Rules;
use super::{Errors, number, text};

/// The operations of clients so far.
pub(crate) struct Clients {
    pending: BTreeMap<String, Option<Value>>,
    completed: Vec<Value>,
}

impl Clients {
    pub(crate) fn new(names: &[Value]) -> Self {
        let pending = names.iter().map(|name| (text(name).to_owned(), None)).collect();
        Self { pending, completed: Vec::new() }
    }

    pub(crate) fn read(&mut self, line: &Value, errors: &mut Errors) {
        if line["kind"] == "fault"
            && ["crash", "power"].iter().any(|verb| text(&line["words"]).starts_with(verb))
            && let Some(pending) = self.pending.get_mut(text(&line["node"]))
        {
            *pending = None;
        }
        let Some(client) = line.get("client") else { return };
        check!(errors, client["id"] == line["node"], "another client's line");
        let Some(pending) = self.pending.get_mut(text(&client["id"])) else {
            errors.add("there is no such client");
            return;
        };
        match text(&client["phase"]) {
            "invoke" => {
                let old = pending.replace(client.clone());
                check!(errors, old.is_none(), "two operations at once");
            }
            "ok" | "fail" | "unknown" => {
                let invoked = pending.take().unwrap_or_default();
                let fields = ["id", "op", "f", "key"];
                let is_same = fields.iter().all(|field| invoked[*field] == client[*field]);
                check!(errors, is_same, "completes an operation that was not invoked: {client}");
                self.completed.push(client.clone());
            }
            other => errors.add(&format!("unknown phase {other}")),
        }
    }

    /// Checks at the end that every result follows from applying the committed entries in order.
    pub(crate) fn end(&self, rules: &Rules, errors: &mut Errors) {
        let results = replay(rules);
        for client in &self.completed {
            let (id, op) = (text(&client["id"]), number(&client["op"]));
            match text(&client["phase"]) {
                "ok" => {
                    let possible = results.get(&(id.to_owned(), op));
                    let result = result_of(client);
                    let is_correct = possible.is_some_and(|possible| possible.contains(&result));
                    check!(errors, is_correct, "{client}: the log gives {possible:?}");
                }
                "fail" => check!(
                    errors,
                    !rules.was_appended(id, op),
                    "{client}: it failed, but was appended to a log"
                ),
                _ => {}
            }
        }
    }
}

/// The result that a client got: the value read, the outcome of a compare-and-set, or null.
fn result_of(client: &Value) -> Value {
    match text(&client["f"]) {
        "get" => client["value"].clone(),
        "cas" if client["swapped"] == true => Value::Bool(true),
        "cas" => Value::Array(vec![client["found"].clone()]),
        _ => Value::Null,
    }
}

/// Applies the committed entries, and returns the results of each operation. A retried read may
/// have two.
fn replay(rules: &Rules) -> BTreeMap<(String, u64), Vec<Value>> {
    let mut values: BTreeMap<String, Value> = BTreeMap::new();
    let mut results: BTreeMap<(String, u64), Vec<Value>> = BTreeMap::new();
    for entry in rules.committed() {
        let op = &entry["op"];
        if op.is_null() {
            continue;
        }
        let key = text(&op["key"]).to_owned();
        let found = values.get(&key).cloned().unwrap_or_default();
        let result = match text(&op["f"]) {
            "put" => {
                values.insert(key, op["value"].clone());
                Value::Null
            }
            "delete" => {
                values.remove(&key);
                Value::Null
            }
            "cas" if found == op["value"][0] => {
                values.insert(key, op["value"][1].clone());
                Value::Bool(true)
            }
            "cas" => Value::Array(vec![found]),
            _ => found,
        };
        let name = (text(&op["id"]).to_owned(), number(&op["op"]));
        results.entry(name).or_default().push(result);
    }
    results
}
