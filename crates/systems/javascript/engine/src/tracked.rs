//! Finds the difference between two successive values of a key of the disk or of the report.
//!
//! A log grows at its end, so writing it as JSON in every step would take quadratic time. Instead,
//! each element is kept with a snapshot of its objects, against which it is compared.

use boa_engine::object::IndexPropertyValues;
use boa_engine::object::builtins::JsArray;
use boa_engine::object::shape::Shape;
use boa_engine::property::PropertyKey;
use boa_engine::{Context, JsObject, JsResult, JsValue, JsVariant, js_string};
use javascript_wire::{Change, Json, limits};

use crate::host::{Host, Quota};
use crate::json;
use crate::native::length;

/// A report looks inside this many of the newest elements, and inside one in so many of the others.
const SAMPLE: usize = 64;

/// The last value of a key.
pub(crate) enum Tracked {
    Whole(Json),
    Array(Vec<Element>),
}

pub(crate) struct Element {
    json: Json,
    value: JsVariant,
    /// Every object in the value, unless it has parts such as a getter or a `Set`.
    snapshots: Option<Vec<Snapshot>>,
}

/// What a value is for.
#[derive(Clone, Copy)]
pub(crate) enum Purpose {
    /// It must be exact.
    Disk,
    /// It is needed in every step, so a change inside an old element may be found some steps late.
    Report { step: usize },
}

impl Purpose {
    fn looks_inside(self, index: usize, length: usize) -> bool {
        match self {
            Self::Disk => true,
            Self::Report { step } => index + SAMPLE >= length || index % SAMPLE == step % SAMPLE,
        }
    }

    fn write(self, value: &JsValue, name: &str, context: &mut Context) -> JsResult<Json> {
        let json = match self {
            Self::Disk => json::strict(value, name, limits::STEP_BYTES, context),
            Self::Report { .. } => json::lenient(value, name, limits::STEP_BYTES, context),
        };
        let json = json.map_err(|error| error.into_error(|| Quota::Bytes.exceeded(), context))?;
        Host::of(context).spend(Quota::Bytes, json.len(), context)?;
        Ok(json)
    }
}

impl Tracked {
    /// Puts a value into `slot`, and returns the change, if there is one. `undefined` empties the
    /// slot. After an error, the slot stands for the same JSON as before. Errors call the value
    /// `name`.
    pub(crate) fn update(
        slot: &mut Option<Self>,
        value: &JsValue,
        name: &str,
        purpose: Purpose,
        context: &mut Context,
    ) -> JsResult<Option<Change>> {
        if value.is_undefined() {
            return Ok(slot.take().map(|_| Change::Remove));
        }
        let Some(array) = value.as_object().filter(JsObject::is_array) else {
            let json = purpose.write(value, name, context)?;
            if matches!(slot, Some(Self::Whole(old)) if *old == json) {
                return Ok(None);
            }
            *slot = Some(Self::Whole(json.clone()));
            return Ok(Some(Change::Set(json)));
        };
        let values = elements(&array, context)?;
        if let Some(Self::Array(old)) = slot {
            return splice(old, &values, name, purpose, context);
        }
        let mut new = Vec::new();
        let change = splice(&mut new, &values, name, purpose, context)?;
        *slot = Some(Self::Array(new));
        Ok(change.or(Some(Change::Splice { keep: 0, append: Vec::new() })))
    }

    /// The length of its JSON text, without punctuation between elements.
    pub(crate) fn bytes(&self) -> usize {
        match self {
            Self::Whole(json) => json.len(),
            Self::Array(elements) => elements.iter().map(|element| element.json.len()).sum(),
        }
    }

    /// A new copy of the value as it was at the last update.
    pub(crate) fn copy(&self, context: &mut Context) -> JsResult<JsValue> {
        match self {
            Self::Whole(json) => json::parse(json, context),
            Self::Array(elements) => {
                let copies = elements.iter().map(|element| json::parse(&element.json, context));
                let copies = copies.collect::<JsResult<Vec<_>>>()?;
                Ok(JsArray::from_iter(copies, context).into())
            }
        }
    }
}

fn elements(array: &JsObject, context: &mut Context) -> JsResult<Vec<JsValue>> {
    let length = length(array, context)?;
    if let IndexPropertyValues::DenseElement(values) =
        array.borrow().properties().index_property_values()
        && values.len() == length as usize
    {
        return Ok(values.cloned().collect());
    }
    // An array with holes can have any length without taking memory.
    if length as usize > limits::STEP_BYTES / 16 {
        let limit = crate::text::grouped(limits::STEP_BYTES / 16);
        let message = format!("the code wrote or reported an array of more than {limit} elements");
        return Err(Host::of(context).stop_at_limit(message, context));
    }
    (0..length).map(|index| array.get(index, context)).collect()
}

fn splice(
    old: &mut Vec<Element>,
    values: &[JsValue],
    name: &str,
    purpose: Purpose,
    context: &mut Context,
) -> JsResult<Option<Change>> {
    let mut keep = 0;
    let mut appended = Vec::new();
    for (index, value) in values.iter().enumerate() {
        let previous = old.get_mut(index).filter(|_| appended.is_empty());
        if let Some(previous) = &previous
            && previous.value == value.variant()
            && (!purpose.looks_inside(index, values.len()) || previous.is_unchanged())
        {
            keep += 1;
            continue;
        }
        let json = purpose.write(value, &format!("{name}[{index}]"), context)?;
        let snapshots = Snapshot::all(value, json.len(), context);
        let element = Element { json, value: value.variant(), snapshots };
        match previous {
            Some(previous) if previous.json == element.json => {
                *previous = element;
                keep += 1;
            }
            _ => appended.push(element),
        }
    }
    if keep as usize == old.len() && appended.is_empty() {
        return Ok(None);
    }
    let append = appended.iter().map(|element| element.json.clone()).collect();
    old.truncate(keep as usize);
    old.append(&mut appended);
    Ok(Some(Change::Splice { keep, append }))
}

impl Element {
    fn is_unchanged(&self) -> bool {
        self.snapshots.as_ref().is_some_and(|all| all.iter().all(Snapshot::is_unchanged))
    }
}

/// The properties of one object at some time.
struct Snapshot {
    object: JsObject,
    /// Boa gives an object another shape when it gains or loses a named property.
    shape: Shape,
    indices: usize,
    properties: Vec<(PropertyKey, JsVariant)>,
}

impl Snapshot {
    /// The snapshots of all objects in a value, of which there cannot be more than `limit`.
    fn all(value: &JsValue, limit: usize, context: &mut Context) -> Option<Vec<Self>> {
        let mut pending: Vec<JsObject> = value.as_object().into_iter().collect();
        let mut all = Vec::new();
        while let Some(object) = pending.pop() {
            let is_plain = object.is_ordinary() || object.is_array();
            let converts = object.has_property(js_string!("toJSON"), context).unwrap_or(true);
            if !is_plain || converts || all.len() == limit {
                return None;
            }
            let snapshot = Self::new(object)?;
            for (_, value) in &snapshot.properties {
                if let JsVariant::Object(inner) = value {
                    pending.push(inner.clone());
                }
            }
            all.push(snapshot);
        }
        all.shrink_to_fit();
        Some(all)
    }

    fn new(object: JsObject) -> Option<Self> {
        let inner = object.borrow();
        // A shape that is not shared is changed in place.
        let shape = Some(inner.shape().clone()).filter(Shape::is_shared)?;
        let table = inner.properties();
        let indices = table.index_property_keys().len();
        let keys = table.index_property_keys().map(PropertyKey::from).chain(shape.keys());
        let properties = keys.map(|key| Some((key.clone(), table.get(&key)?.value()?.variant())));
        let properties = properties.collect::<Option<_>>()?;
        drop(inner);
        Some(Self { object, shape, indices, properties })
    }

    fn is_unchanged(&self) -> bool {
        let object = self.object.borrow();
        let table = object.properties();
        object.shape().to_addr_usize() == self.shape.to_addr_usize()
            && table.index_property_keys().len() == self.indices
            && self.properties.iter().all(|(key, old)| {
                table.get(key).is_some_and(|new| new.value().is_some_and(|it| it.variant() == *old))
            })
    }
}
