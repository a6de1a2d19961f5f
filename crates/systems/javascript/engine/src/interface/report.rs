//! Turns the results of the handler `report` into changes.

use std::collections::BTreeMap;

use boa_engine::builtins::promise::PromiseState;
use boa_engine::{Context, JsObject, JsResult, JsValue};
use javascript_wire::{Change, Effect, limits};

use super::node::{misuse, name};
use crate::host::Host;
use crate::native::{enumerable_keys, type_error};
use crate::tracked::{Purpose, Tracked};

/// What the node has reported last.
#[derive(Default)]
pub(crate) struct Report {
    values: BTreeMap<String, Tracked>,
    steps: usize,
}

impl Report {
    pub(crate) fn update(&mut self, result: &JsValue, context: &mut Context) -> JsResult<()> {
        let host = Host::of(context);
        self.steps += 1;
        let purpose = Purpose::Report { step: self.steps };
        let mut old = std::mem::take(&mut self.values);
        for (key, value) in fields(result, context)? {
            let mut slot = old.remove(&key);
            let name = format!("the report's {key}");
            if let Some(change) = Tracked::update(&mut slot, &value, &name, purpose, context)? {
                host.emit(Effect::Report(key.clone(), change));
            }
            self.values.extend(slot.map(|value| (key, value)));
        }
        old.into_keys().for_each(|key| host.emit(Effect::Report(key, Change::Remove)));
        Ok(())
    }
}

fn fields(result: &JsValue, context: &mut Context) -> JsResult<Vec<(String, JsValue)>> {
    let result = match result.as_promise().map(|promise| promise.state()) {
        None => result.clone(),
        Some(PromiseState::Fulfilled(value)) => value,
        Some(PromiseState::Pending | PromiseState::Rejected(_)) => {
            return Err(type_error("report must return its values without waiting".to_owned()));
        }
    };
    if result.is_null_or_undefined() {
        return Ok(Vec::new());
    }
    let Some(object) = result.as_object().filter(JsObject::is_ordinary) else {
        return Err(misuse("report must return an object such as { term: 1 }", &result, context));
    };
    let keys = enumerable_keys(&object, context)?;
    if keys.len() > limits::REPORT_KEYS {
        let message = format!("the report has more than {} keys", limits::REPORT_KEYS);
        return Err(Host::of(context).stop_at_limit(message, context));
    }
    let field = |key: boa_engine::property::PropertyKey| {
        Ok((name("report needs a key", &(&key).into(), context)?, object.get(key, context)?))
    };
    keys.into_iter().map(field).collect()
}
