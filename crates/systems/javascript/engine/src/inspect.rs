//! Renders a value for people, as Node.js does. It calls no getters.

mod layout;

use boa_engine::builtins::date::Date;
use boa_engine::builtins::error::Error;
use boa_engine::builtins::function::OrdinaryFunction;
use boa_engine::builtins::promise::PromiseState;
use boa_engine::builtins::proxy::Proxy;
use boa_engine::builtins::regexp::RegExp;
use boa_engine::object::builtins::{JsDate, JsMap, JsSet, JsTypedArray};
use boa_engine::property::PropertyKey;
use boa_engine::{Context, JsObject, JsResult, JsValue, JsVariant};
use javascript_wire::limits;

use self::layout::{List, Table};
use crate::native::{as_text, enumerable_keys, is_array, key, key_text, length};
use crate::text::{printable, quoted};
use crate::work;

/// Objects that are nested more deeply than this are abbreviated.
const DEPTH: usize = 2;
/// The elements of an array, a set or a map that are shown.
const ELEMENTS: usize = 100;
/// The length of a value in a sentence.
const BRIEF_CHARS: usize = 120;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Style {
    /// On one line, with the quotation marks of our messages.
    Sentence,
    Console,
}

/// Renders a value briefly, for a sentence.
pub(crate) fn describe(value: &JsValue, context: &mut Context) -> String {
    printable(&render(value, Style::Sentence, BRIEF_CHARS, context), BRIEF_CHARS)
}

/// Renders a value for the console. It may take several lines.
pub(crate) fn inspect(value: &JsValue, context: &mut Context) -> String {
    render(value, Style::Console, limits::CONSOLE_LINES * limits::LINE_CHARS, context)
}

fn render(value: &JsValue, style: Style, budget: usize, context: &mut Context) -> String {
    let text = work::recursive(context, |context| {
        let (outer, circular) = (Vec::new(), Vec::new());
        JsResult::Ok(Inspector { context, style, budget, outer, circular, last: 0 }.value(value))
    });
    text.unwrap_or_default()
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
    style: Style,
    /// The number of characters that can still be shown.
    budget: usize,
    /// The objects around the current value.
    outer: Vec<JsObject>,
    /// The objects that have been found inside themselves.
    circular: Vec<JsObject>,
    /// The depth of the object that was entered last.
    last: usize,
}

impl Inspector<'_> {
    fn value(&mut self, value: &JsValue) -> String {
        let text = match value.variant() {
            JsVariant::Object(object) => return self.object(&object),
            JsVariant::String(text) => {
                self.quote(&text.slice(0, text.len().min(self.budget + 1)).to_std_string_lossy())
            }
            JsVariant::BigInt(number) => format!("{number}n"),
            JsVariant::Symbol(symbol) => symbol.descriptive_string().to_std_string_lossy(),
            JsVariant::Float64(number) if number == 0.0 && number.is_sign_negative() => {
                "-0".to_owned()
            }
            JsVariant::Null
            | JsVariant::Undefined
            | JsVariant::Boolean(_)
            | JsVariant::Float64(_)
            | JsVariant::Integer32(_) => self.converted(value),
        };
        self.budget = self.budget.saturating_sub(text.chars().count());
        text
    }

    fn quote(&self, text: &str) -> String {
        let json = quoted(text);
        if self.style == Style::Sentence {
            return json;
        }
        let inner = json[1..json.len() - 1].replace("\\\"", "\"");
        match ['\'', '"', '`'].into_iter().find(|quote| !text.contains(*quote)) {
            Some(quote) => format!("{quote}{inner}{quote}"),
            None => format!("'{}'", inner.replace('\'', "\\'")),
        }
    }

    fn converted(&mut self, value: &JsValue) -> String {
        value.to_string(self.context).map_or_default(|text| text.to_std_string_lossy())
    }

    fn object(&mut self, object: &JsObject) -> String {
        self.budget = self.budget.saturating_sub(1);
        if self.outer.contains(object) {
            self.circular.push(object.clone());
            return format!("[Circular *{}]", self.reference(object).unwrap_or_default());
        }
        let keys = self.keys(object);
        let heading = self.heading(object);
        if let Some(heading) = heading.as_ref().filter(|_| keys.is_empty()) {
            return heading.clone();
        }
        let depth = self.outer.len();
        let class = self.class(object);
        self.outer.push(object.clone());
        let last = std::mem::replace(&mut self.last, depth);
        let mut list = self.contents(object, &class, heading);
        for key in &keys {
            if self.is_shown() {
                list.items.push(format!("{}: {}", self.key(key), self.property(object, key)));
            }
        }
        self.outer.pop();
        if depth > DEPTH {
            self.last = last;
            let is_empty = keys.is_empty() && size(object, self.context) == 0;
            return if is_empty { list.on_one_line() } else { format!("[{class}]") };
        }
        if let Some(number) = self.reference(object) {
            list.opening = format!("<ref *{number}> {}", list.opening);
        }
        match self.style {
            Style::Sentence => list.on_one_line(),
            Style::Console => list.arranged(depth, self.last - depth),
        }
    }

    fn class(&mut self, object: &JsObject) -> String {
        // A proxy does not have the prototype of its target.
        if object.is::<Proxy>() && is_list(object, self.context) {
            return "Array".to_owned();
        }
        class_name(object).unwrap_or_else(|| "Object".to_owned())
    }

    /// Whether there is room for another part of the current object.
    fn is_shown(&self) -> bool {
        self.budget > 0 && self.outer.len() <= DEPTH + 1
    }

    fn reference(&self, object: &JsObject) -> Option<usize> {
        self.circular.iter().position(|it| it == object).map(|index| index + 1)
    }

    /// The keys that are listed by name.
    fn keys(&mut self, object: &JsObject) -> Vec<PropertyKey> {
        let keys = if object.is::<Proxy>() {
            enumerable_keys(object, self.context)
        } else {
            object.own_property_keys(self.context)
        };
        let mut keys = keys.unwrap_or_default();
        let has_elements = is_list(object, self.context);
        keys.retain(|key| {
            // The properties of a proxy are not in its own table.
            let property = object.borrow().properties().get(key);
            let is_element = has_elements && matches!(key, PropertyKey::Index(_));
            !is_element && property.is_none_or(|it| it.enumerable() == Some(true))
        });
        keys
    }

    /// What an object is, unless its contents say that.
    fn heading(&mut self, object: &JsObject) -> Option<String> {
        if object.is_callable() {
            return Some(function_heading(object));
        }
        let value = object.clone().into();
        if object.is::<Error>() && self.style == Style::Console {
            let stack = object.get(key("stack"), self.context).ok().as_ref().and_then(as_text);
            let indentation = format!("\n{}", "  ".repeat(self.outer.len()));
            return Some(
                stack.unwrap_or_else(|| self.converted(&value)).replace('\n', &indentation),
            );
        }
        if object.is::<Date>() {
            let text = JsDate::from_object(object.clone()).ok()?.to_iso_string(self.context).ok();
            return Some(text.as_ref().and_then(as_text).unwrap_or_else(|| "Invalid Date".into()));
        }
        (object.is::<Error>() || object.is::<RegExp>()).then(|| self.converted(&value))
    }

    /// The brackets of an object, and its parts that have no key.
    fn contents(&mut self, object: &JsObject, class: &str, heading: Option<String>) -> List {
        if is_list(object, self.context) {
            return self.elements(object, class);
        }
        let mut items = Vec::new();
        let mut prefix = match heading {
            Some(heading) => format!("{heading} "),
            None if object.prototype().is_none() => "[Object: null prototype] ".to_owned(),
            None if class == "Object" => String::new(),
            None => format!("{class} "),
        };
        if let Some(collection) = Collection::of(object) {
            let entries: Vec<(JsValue, Option<JsValue>)> = match collection {
                Collection::Set(all) => all.into_iter().map(|it| (it, None)).collect(),
                Collection::Map(all) => all.into_iter().map(|(key, it)| (key, Some(it))).collect(),
            };
            prefix = format!("{class}({}) ", entries.len());
            for (key, value) in entries.iter().take(ELEMENTS) {
                if self.is_shown() {
                    let key = self.value(key);
                    let value = value.as_ref().map(|it| format!(" => {}", self.value(it)));
                    items.push(key + &value.unwrap_or_default());
                }
            }
            items.extend(more(entries.len().saturating_sub(ELEMENTS)));
        } else if let Some(promise) = JsValue::from(object.clone()).as_promise()
            && self.is_shown()
        {
            items.push(match promise.state() {
                PromiseState::Pending => "<pending>".to_owned(),
                PromiseState::Fulfilled(value) => self.value(&value),
                PromiseState::Rejected(reason) => format!("<rejected> {}", self.value(&reason)),
            });
        }
        List::new(prefix + "{", items, '}')
    }

    fn elements(&mut self, array: &JsObject, class: &str) -> List {
        let length = length(array, self.context).unwrap_or(0);
        let keys = array.own_property_keys(self.context).unwrap_or_default();
        let indices = keys.iter().filter_map(|key| match key {
            PropertyKey::Index(index) => Some(index.get()),
            PropertyKey::String(_) | PropertyKey::Symbol(_) => None,
        });
        let prefix = if class == "Array" { String::new() } else { format!("{class}({length}) ") };
        let mut list = List::new(prefix + "[", Vec::new(), ']');
        let (mut next, mut are_numbers) = (0, true);
        for index in indices.chain([length]) {
            if list.items.len() >= ELEMENTS || !self.is_shown() {
                break;
            }
            if next < index {
                list.items.push(format!("<{}>", items((index - next) as usize, "empty")));
                are_numbers = false;
            }
            next = length.min(index.saturating_add(1));
            if index < length {
                let element = array.borrow().properties().get(&index.into());
                let element = element.and_then(|it| it.value().cloned());
                are_numbers &= element.is_none_or(|it| it.is_number() || it.is_bigint());
                list.items.push(self.property(array, &index.into()));
            }
        }
        list.table = Some(Table { cells: list.items.len(), are_numbers });
        list.items.extend(more((length - next) as usize).filter(|_| self.is_shown()));
        list
    }

    fn key(&mut self, key: &PropertyKey) -> String {
        let Some(name) = key_text(key) else { return format!("[{}]", self.value(&key.into())) };
        self.budget = self.budget.saturating_sub(name.len());
        let is_word = name.chars().all(|ch| ch.is_ascii_alphanumeric() || ch == '_')
            && name.starts_with(|ch: char| !ch.is_ascii_digit());
        if is_word { name } else { self.quote(&name) }
    }

    fn property(&mut self, object: &JsObject, key: &PropertyKey) -> String {
        let property = object.borrow().properties().get(key).unwrap_or_default();
        let [gets, sets] =
            [property.get(), property.set()].map(|it| it.is_some_and(JsValue::is_callable));
        match (gets, sets) {
            (true, true) => "[Getter/Setter]".to_owned(),
            (true, false) => "[Getter]".to_owned(),
            (false, true) => "[Setter]".to_owned(),
            (false, false) => {
                let value = object.get(key.clone(), self.context).unwrap_or_default();
                self.value(&value)
            }
        }
    }
}

fn is_list(object: &JsObject, context: &mut Context) -> bool {
    is_array(object, context).unwrap_or(false) || JsTypedArray::from_object(object.clone()).is_ok()
}

/// The number of an object's parts that have no key.
fn size(object: &JsObject, context: &mut Context) -> usize {
    match Collection::of(object) {
        Some(Collection::Set(elements)) => elements.len(),
        Some(Collection::Map(entries)) => entries.len(),
        None if is_list(object, context) => length(object, context).unwrap_or(0) as usize,
        None => JsValue::from(object.clone()).as_promise().into_iter().count(),
    }
}

fn function_heading(function: &JsObject) -> String {
    let name =
        |it: &JsObject| own(it, "name").as_ref().and_then(as_text).filter(|it| !it.is_empty());
    let is_class = function.downcast_ref::<OrdinaryFunction>().is_some()
        && function.borrow().properties().get(&key("prototype")).and_then(|it| it.writable())
            == Some(false);
    if is_class {
        let parent = function.prototype().as_ref().and_then(name);
        let parent = parent.map_or_default(|name| format!(" extends {name}"));
        return format!("[class {}{parent}]", name(function).as_deref().unwrap_or("(anonymous)"));
    }
    let kind = class_name(function).unwrap_or_else(|| "Function".to_owned());
    name(function).map_or_else(|| format!("[{kind} (anonymous)]"), |it| format!("[{kind}: {it}]"))
}

fn items(count: usize, adjective: &str) -> String {
    format!("{count} {adjective} item{}", if count == 1 { "" } else { "s" })
}

fn more(count: usize) -> Option<String> {
    (count > 0).then(|| format!("... {}", items(count, "more")))
}
