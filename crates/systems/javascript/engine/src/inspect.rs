//! Renders a value for people, on one line and much as Node.js does. It calls no getters.

use boa_engine::builtins::date::Date;
use boa_engine::builtins::error::Error;
use boa_engine::builtins::regexp::RegExp;
use boa_engine::object::builtins::{JsMap, JsSet};
use boa_engine::property::{PropertyDescriptor, PropertyKey};
use boa_engine::{Context, JsObject, JsResult, JsValue, JsVariant};
use javascript_wire::limits;

use crate::native::{as_text, enumerable_keys, key, key_text, length};
use crate::text::{printable, quoted};
use crate::work;

/// Objects that are nested more deeply are abbreviated.
const DEPTH: usize = 5;

/// Renders a value briefly, for a sentence.
pub(crate) fn describe(value: &JsValue, context: &mut Context) -> String {
    render(value, 120, context)
}

/// Renders a value for the console.
pub(crate) fn inspect(value: &JsValue, context: &mut Context) -> String {
    render(value, limits::LINE_CHARS, context)
}

fn render(value: &JsValue, limit: usize, context: &mut Context) -> String {
    let text = work::recursive(context, |context| {
        let mut inspector = Inspector { context, limit, out: String::new(), outer: Vec::new() };
        inspector.value(value);
        JsResult::Ok(inspector.out)
    });
    printable(&text.unwrap_or_default(), limit)
}

/// The contents of a `Set` or a `Map`.
pub(crate) enum Collection {
    Set(Vec<JsValue>),
    Map(Vec<(JsValue, JsValue)>),
}

impl Collection {
    pub(crate) fn of(object: &JsObject) -> Option<Self> {
        if let Ok(set) = JsSet::from_object(object.clone()) {
            let mut elements = Vec::new();
            let push = |element| {
                elements.push(element);
                Ok(())
            };
            set.for_each_native(push).ok()?;
            return Some(Self::Set(elements));
        }
        let mut entries = Vec::new();
        let push = |key, value| {
            entries.push((key, value));
            Ok(())
        };
        JsMap::from_object(object.clone()).ok()?.for_each_native(push).ok()?;
        Some(Self::Map(entries))
    }
}

/// The value of an own property that has no getter.
fn own(object: &JsObject, name: &str) -> Option<JsValue> {
    object.borrow().properties().get(&key(name))?.value().cloned()
}

pub(crate) fn class_name(object: &JsObject) -> Option<String> {
    let class = own(&object.prototype()?, "constructor")?.as_object()?;
    as_text(&own(&class, "name")?).filter(|name| !name.is_empty())
}

struct Inspector<'a> {
    context: &'a mut Context,
    /// The number of characters that will be shown.
    limit: usize,
    out: String,
    /// The objects around the current value.
    outer: Vec<JsObject>,
}

impl Inspector<'_> {
    fn value(&mut self, value: &JsValue) {
        let text = match value.variant() {
            JsVariant::Object(object) => return self.object(&object),
            JsVariant::String(text) => {
                quoted(&text.slice(0, text.len().min(2 * self.limit)).to_std_string_lossy())
            }
            JsVariant::BigInt(number) => format!("{number}n"),
            JsVariant::Symbol(symbol) => symbol.descriptive_string().to_std_string_lossy(),
            JsVariant::Null
            | JsVariant::Undefined
            | JsVariant::Boolean(_)
            | JsVariant::Float64(_)
            | JsVariant::Integer32(_) => self.converted(value),
        };
        self.out.push_str(&text);
    }

    fn converted(&mut self, value: &JsValue) -> String {
        value.to_string(self.context).map(|text| text.to_std_string_lossy()).unwrap_or_default()
    }

    fn object(&mut self, object: &JsObject) {
        if object.is_callable() {
            let name = own(object, "name").as_ref().and_then(as_text).filter(|it| !it.is_empty());
            self.out.extend(["[Function ", name.as_deref().unwrap_or("(anonymous)"), "]"]);
        } else if object.is::<Error>() || object.is::<Date>() || object.is::<RegExp>() {
            let text = self.converted(&object.clone().into());
            self.out.push_str(&text);
        } else if self.outer.contains(object) {
            self.out.push_str("[Circular]");
        } else if self.outer.len() == DEPTH {
            self.out.push_str(if object.is_array() { "[…]" } else { "{…}" });
        } else {
            self.outer.push(object.clone());
            self.contents(object);
            self.outer.pop();
        }
    }

    fn contents(&mut self, object: &JsObject) {
        if object.is_array() {
            let indices = 0..length(object, self.context).unwrap_or(0);
            return self.list(["[", "]"], indices, |this, it| this.property(object, &it.into()));
        }
        if let Some(class) = class_name(object).filter(|class| class != "Object") {
            self.out.extend([&class, " "]);
        }
        match Collection::of(object) {
            Some(Collection::Set(elements)) => self.list(["{", "}"], &elements, Self::value),
            Some(Collection::Map(entries)) => self.list(["{", "}"], entries, |this, entry| {
                this.value(&entry.0);
                this.out.push_str(" => ");
                this.value(&entry.1);
            }),
            None => {
                let keys = enumerable_keys(object, self.context).unwrap_or_default();
                self.list(["{", "}"], keys, |this, key| {
                    let name = key_text(&key).unwrap_or_default();
                    let is_word = name.chars().all(|ch| ch.is_alphanumeric() || ch == '_');
                    let name = if is_word && !name.is_empty() { name } else { quoted(&name) };
                    this.out.extend([&name, ": "]);
                    this.property(object, &key);
                });
            }
        }
    }

    fn property(&mut self, object: &JsObject, key: &PropertyKey) {
        let property = object.borrow().properties().get(key);
        if property.as_ref().is_some_and(PropertyDescriptor::is_accessor_descriptor) {
            self.out.push_str("[Getter]");
        } else {
            let value = object.get(key.clone(), self.context).unwrap_or_default();
            self.value(&value);
        }
    }

    fn list<T>(
        &mut self,
        [open, close]: [&str; 2],
        items: impl IntoIterator<Item = T>,
        mut write: impl FnMut(&mut Self, T),
    ) {
        self.out.push_str(open);
        let mut separator = " ";
        for item in items {
            if self.out.len() > self.limit && self.out.chars().count() > self.limit {
                return;
            }
            self.out.push_str(separator);
            write(self, item);
            separator = ", ";
        }
        self.out.extend([if separator == " " { "" } else { " " }, close]);
    }
}
