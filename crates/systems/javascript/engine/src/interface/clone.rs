//! `structuredClone`, for arrays, objects, sets, maps and dates.

use boa_engine::builtins::date::Date;
use boa_engine::builtins::proxy::Proxy;
use boa_engine::object::builtins::{JsArray, JsMap, JsSet};
use boa_engine::{Context, JsArgs, JsError, JsObject, JsResult, JsValue};
use javascript_wire::limits;

use super::node::misuse;
use super::unavailable::refuse_with;
use crate::builtins::too_deep;
use crate::host::Host;
use crate::inspect::Collection;
use crate::native::{enumerable_keys, key, length, object, put, string};
use crate::work;

pub(super) fn structured_clone(
    _: &JsValue,
    args: &[JsValue],
    context: &mut Context,
) -> JsResult<JsValue> {
    work::recursive(context, |context| {
        Cloner { copies: JsMap::new(context), context }.copy(args.get_or_undefined(0), 0)
    })
}

struct Cloner<'a> {
    /// The copy of each object so far, so that shared parts stay shared.
    copies: JsMap,
    context: &'a mut Context,
}

impl Cloner<'_> {
    fn copy(&mut self, value: &JsValue, depth: usize) -> JsResult<JsValue> {
        let Some(original) = value.as_object() else { return Ok(value.clone()) };
        let known = self.copies.get(value.clone(), self.context)?;
        if known.is_object() {
            return Ok(known);
        }
        if depth == limits::VALUE_DEPTH {
            return Err(too_deep("the value of structuredClone"));
        }
        work::count(&Host::of(self.context), self.context)?;
        match Collection::of(&original) {
            Some(Collection::Set(elements)) => {
                let set = JsSet::new(self.context);
                self.copies.set(value.clone(), set.clone(), self.context)?;
                for element in elements {
                    set.add(self.copy(&element, depth + 1)?, self.context)?;
                }
                Ok(set.into())
            }
            Some(Collection::Map(entries)) => {
                let map = JsMap::new(self.context);
                self.copies.set(value.clone(), map.clone(), self.context)?;
                for (key, value) in entries {
                    let key = self.copy(&key, depth + 1)?;
                    map.set(key, self.copy(&value, depth + 1)?, self.context)?;
                }
                Ok(map.into())
            }
            None => {
                let copy = self.without_properties(&original)?;
                self.copies.set(value.clone(), copy.clone(), self.context)?;
                for key in enumerable_keys(&original, self.context)? {
                    let inner = original.get(key.clone(), self.context)?;
                    copy.create_data_property(key, self.copy(&inner, depth + 1)?, self.context)?;
                }
                Ok(copy.into())
            }
        }
    }

    fn without_properties(&mut self, original: &JsObject) -> JsResult<JsObject> {
        let value = JsValue::from(original.clone());
        if original.is_ordinary() {
            Ok(object(self.context))
        } else if original.is_array() {
            let array = JsArray::new(self.context)?;
            array.set(key("length"), length(original, self.context)?, true, self.context)?;
            Ok(array.into())
        } else if original.is::<Date>() {
            let date = self.context.intrinsics().constructors().date().constructor();
            date.construct(&[value], None, self.context)
        } else {
            // Node.js copies the others, but cannot copy these either.
            if !original.is::<Proxy>() && !original.is_callable() {
                let advice = "it copies arrays, objects, sets, maps and dates";
                return Err(refuse_with(
                    "structuredClone of this value",
                    Some(advice),
                    self.context,
                ));
            }
            let need = "structuredClone needs arrays, objects, sets, maps or dates";
            let error = misuse(need, &value, self.context);
            let thrown = error.into_opaque(self.context)?;
            put(&thrown.to_object(self.context)?, "name", string("DataCloneError"));
            Err(JsError::from_opaque(thrown))
        }
    }
}
