//! Stack traces: `error.stack` and `Error.captureStackTrace`, in the form that Node.js gives them.

use boa_engine::property::PropertyDescriptor;
use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue, NativeFunction};
use javascript_wire::Location;

use crate::host::Host;
use crate::inspect::class_name;
use crate::native::{as_text, function, key, methods, put, string, type_error};
use crate::{source, work};

/// The number of frames in `error.stack`.
const SHOWN_FRAMES: u8 = 10;

/// Boa's own getter of `stack`, which is the only way to the trace of an error.
struct Getter(JsObject);

/// A call of one of the program's functions.
pub(crate) struct Frame {
    function: String,
    /// The index of the file.
    pub(crate) file: usize,
    /// The line and the column in the code that boa was given.
    pub(crate) position: (u32, u32),
}

impl Frame {
    /// What the code does at its position.
    pub(crate) fn site(&self, host: &Host) -> Option<source::Site> {
        let (line, column) = self.position;
        source::prepared(host, self.file).ok()?.site(line, column).cloned()
    }

    /// The line that Node.js would name.
    pub(crate) fn location(&self, host: &Host) -> Location {
        let line = self.site(host).map_or(self.position.0, |site| site.line);
        Location { file: host.boot.files[self.file].0.clone(), line }
    }
}

pub(crate) fn install(context: &mut Context) -> JsResult<()> {
    let class = context.intrinsics().constructors().error();
    let (constructor, prototype) = (class.constructor(), class.prototype());
    let original = prototype.borrow().properties().get(&key("stack")).unwrap_or_default();
    let getter = original.get().cloned().unwrap_or_default().to_object(context)?;
    context.insert_data(Getter(getter));
    let accessor = PropertyDescriptor::builder()
        .get(function("stack", NativeFunction::from_fn_ptr(stack), context))
        .set(function("stack", NativeFunction::from_fn_ptr(set_stack), context));
    prototype.insert_property(key("stack"), accessor.enumerable(false).configurable(true));
    methods(&constructor, &[("captureStackTrace", capture)], context);
    put(&constructor, "stackTraceLimit", SHOWN_FRAMES);
    Ok(())
}

/// The program's frames in a trace, which boa offers only as text: `    at onStart (node.js:3:7)`.
pub(crate) fn parse(trace: &str, host: &Host) -> impl Iterator<Item = Frame> {
    trace.lines().filter_map(|frame| {
        let mut parts = frame.strip_prefix("    at ")?.strip_suffix(')')?.rsplitn(3, ':');
        let (column, line) = (parts.next()?.parse().ok()?, parts.next()?.parse().ok()?);
        let start = parts.next()?;
        host.boot.files.iter().enumerate().find_map(|(file, (name, _))| {
            let function = start.strip_suffix(&format!(" ({name}"))?.to_owned();
            Some(Frame { function, file, position: (line, column) })
        })
    })
}

/// The calls that were in progress when an error was made, from the innermost outwards.
pub(crate) fn frames(error: &JsObject, context: &mut Context) -> Vec<Frame> {
    let getter = context.get_data::<Getter>().expect("every context has the getter").0.clone();
    let trace = getter.call(&error.clone().into(), &[], context).ok();
    let trace = trace.as_ref().and_then(as_text).unwrap_or_default();
    let mut frames: Vec<Frame> = parse(&trace, &Host::of(context)).collect();
    // The place of `new Failure()` is of interest, and not that of `super()` in its constructor.
    let class = class_name(error);
    let constructor = frames.iter().position(|frame| Some(&frame.function) == class.as_ref());
    frames.drain(..constructor.map_or(0, |index| index + 1));
    frames
}

fn stack(this: &JsValue, _: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let error = this.to_object(context)?;
    let frames = frames(&error, context);
    render(&error, &frames, context)
}

fn capture(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let target = args.get_or_undefined(0).as_object();
    let target = target.ok_or_else(|| type_error("captureStackTrace needs an object".into()))?;
    let constructor = context.intrinsics().constructors().error().constructor();
    let mut frames = frames(&constructor.construct(&[], None, context)?, context);
    if let Some(hidden) = args.get_or_undefined(1).as_object() {
        let name = as_text(&hidden.get(key("name"), context)?);
        let last = frames.iter().position(|frame| Some(&frame.function) == name.as_ref());
        frames.drain(..last.map_or(0, |index| index + 1));
    }
    let stack = render(&target, &frames, context)?;
    set_stack(&target.into(), &[stack], context)
}

/// Unlike boa's own setter, this keeps the trace out of the error's JSON.
fn set_stack(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let stack = PropertyDescriptor::builder().value(args.get_or_undefined(0).clone());
    let stack = stack.writable(true).enumerable(false).configurable(true);
    this.to_object(context)?.define_property_or_throw(key("stack"), stack, context)?;
    Ok(JsValue::undefined())
}

fn render(error: &JsObject, frames: &[Frame], context: &mut Context) -> JsResult<JsValue> {
    let host = Host::of(context);
    let mut text = |name| {
        work::recursive(context, |context| error.get(key(name), context)).map(|it| as_text(&it))
    };
    let name = text("name")?.unwrap_or_else(|| "Error".to_owned());
    let mut lines = vec![match text("message")?.filter(|it| !it.is_empty()) {
        Some(message) => format!("{name}: {message}"),
        None => name,
    }];
    for frame in frames.iter().take(SHOWN_FRAMES.into()) {
        let Location { file, line } = frame.location(&host);
        let place = format!("{file}:{line}:{}", frame.position.1);
        lines.push(match frame.function.as_str() {
            "<main>" => format!("    at {place}"),
            function => format!("    at {function} ({place})"),
        });
    }
    Ok(string(&lines.join("\n")))
}
