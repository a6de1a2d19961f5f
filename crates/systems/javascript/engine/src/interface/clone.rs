//! `structuredClone`, for all values of the language that the HTML standard calls serializable.

use boa_engine::builtins::dataview::DataView;
use boa_engine::builtins::date::Date;
use boa_engine::builtins::error::Error;
use boa_engine::builtins::regexp::RegExp;
use boa_engine::builtins::typed_array::TypedArray;
use boa_engine::object::builtins::{JsArray, JsArrayBuffer, JsMap, JsSet};
use boa_engine::property::PropertyDescriptor;
use boa_engine::value::PreferredType;
use boa_engine::{
    Context, JsArgs, JsBigInt, JsError, JsObject, JsResult, JsString, JsSymbol, JsValue,
};
use javascript_wire::limits;

use super::node::misuse;
use crate::builtins::too_deep;
use crate::host::{Host, global_object};
use crate::inspect::Collection;
use crate::native::{as_text, enumerable_keys, key, length, object, put, string};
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
            None if original.is::<Error>() => self.copy_error(&original, depth),
            None if let Some(copy) = self.copy_internal_data(&original, depth)? => {
                self.copies.set(value.clone(), copy.clone(), self.context)?;
                Ok(copy.into())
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

    /// An error keeps its standard class, its message, its stack and its cause, and nothing else.
    fn copy_error(&mut self, original: &JsObject, depth: usize) -> JsResult<JsValue> {
        let name = as_text(&original.get(key("name"), self.context)?);
        let classes = self.context.intrinsics().constructors();
        let class = match name.as_deref() {
            Some("EvalError") => classes.eval_error(),
            Some("RangeError") => classes.range_error(),
            Some("ReferenceError") => classes.reference_error(),
            Some("SyntaxError") => classes.syntax_error(),
            Some("TypeError") => classes.type_error(),
            Some("URIError") => classes.uri_error(),
            Some(_) | None => classes.error(),
        };
        let copy = class.constructor().construct(&[], None, self.context)?;
        self.copies.set(original.clone(), copy.clone(), self.context)?;
        for name in ["stack", "message", "cause"] {
            if name == "stack" || original.has_own_property(key(name), self.context)? {
                let inner = original.get(key(name), self.context)?;
                let property = PropertyDescriptor::builder().value(self.copy(&inner, depth + 1)?);
                let hidden = property.writable(true).configurable(true).enumerable(false);
                copy.insert_property(key(name), hidden);
            }
        }
        Ok(copy.into())
    }

    /// The copy of an object whose properties do not count. `None` for any other.
    fn copy_internal_data(
        &mut self,
        original: &JsObject,
        depth: usize,
    ) -> JsResult<Option<JsObject>> {
        let value = JsValue::from(original.clone());
        let is_boxed = original.is::<f64>()
            || original.is::<bool>()
            || original.is::<JsString>()
            || original.is::<JsBigInt>();
        let copy = if is_boxed {
            value.to_primitive(self.context, PreferredType::Default)?.to_object(self.context)?
        } else if original.is::<RegExp>() {
            let class = self.context.intrinsics().constructors().regexp().constructor();
            class.construct(&[value], None, self.context)?
        } else if let Ok(buffer) = JsArrayBuffer::from_object(original.clone()) {
            let copy = JsArrayBuffer::new(buffer.byte_length(), self.context)?;
            if let Some((mut target, source)) = copy.data_mut().zip(buffer.data()) {
                target.copy_from_slice(&source);
            }
            copy.into()
        } else if original.is::<TypedArray>() {
            self.copy_view(original, "length", depth)?
        } else if original.is::<DataView>() {
            self.copy_view(original, "byteLength", depth)?
        } else {
            return Ok(None);
        };
        Ok(Some(copy))
    }

    /// The same view on a copy of the buffer. `size` names the property that its class takes as such.
    fn copy_view(&mut self, original: &JsObject, size: &str, depth: usize) -> JsResult<JsObject> {
        // The tag names the standard class, also for a subclass such as `Buffer`.
        let tag = original.get(JsSymbol::to_string_tag(), self.context)?;
        let class = global_object(self.context).get(tag.to_string(self.context)?, self.context)?;
        let buffer = original.get(key("buffer"), self.context)?;
        let arguments = [
            self.copy(&buffer, depth + 1)?,
            original.get(key("byteOffset"), self.context)?,
            original.get(key(size), self.context)?,
        ];
        let class = class.as_constructor().ok_or_else(|| {
            misuse("structuredClone needs the standard class of a view", &tag, self.context)
        })?;
        class.construct(&arguments, None, self.context)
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
            let need = "structuredClone needs data, such as arrays, objects, sets, maps or dates";
            let error = misuse(need, &value, self.context);
            let thrown = error.into_opaque(self.context)?;
            put(&thrown.to_object(self.context)?, "name", string("DataCloneError"));
            Err(JsError::from_opaque(thrown))
        }
    }
}
