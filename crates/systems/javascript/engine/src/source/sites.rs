//! What the code does at each position that boa can report, so that errors can say it.

use std::collections::BTreeMap;

use javascript_wire::listing::Listing;

use super::edit::Edited;
use super::runtime::STORE;

const NOT_CALLABLE: &str = "not a callable function";
const NOT_AN_OBJECT: &str = "cannot convert 'null' or 'undefined' to object";

/// A position in the rewritten code, before that code exists.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Anchor {
    /// The brace of the function around the file.
    File,
    /// The token with this index.
    Token(usize),
    /// The name in the wrap with this number, which follows a space or a parenthesis.
    Mark(usize),
    /// The arguments of the call that records a store, in the wrap with this number.
    Store(usize),
}

#[derive(Clone)]
pub(crate) struct Site {
    /// The line to blame.
    pub(crate) line: u32,
    /// The function that is called here.
    pub(super) callee: Option<String>,
    /// The number of arguments of that call, unless one is spread.
    pub(super) arguments: Option<usize>,
    /// The values that must be objects here, each with its text if that can be quoted.
    pub(super) objects: Vec<Option<String>>,
}

impl Site {
    pub(super) fn new(line: u32) -> Self {
        Self { line, callee: None, arguments: None, objects: Vec::new() }
    }
}

/// The sites by their offset in the code, in which the file begins at `start`.
pub(super) fn locate(
    sites: BTreeMap<Anchor, Site>,
    code: &Edited,
    start: usize,
) -> Vec<(usize, Site)> {
    let offset = |anchor| match anchor {
        Anchor::File => start - 1,
        Anchor::Token(index) => code.tokens[index],
        Anchor::Mark(number) => code.wraps[number] + 1,
        Anchor::Store(number) => code.wraps[number] + 1 + STORE.len(),
    };
    sites.into_iter().map(|(anchor, site)| (offset(anchor), site)).collect()
}

/// Names the expression or the cause in those errors of boa that name none.
pub(crate) fn clarify(message: &str, site: Option<&Site>) -> Option<String> {
    match message {
        NOT_CALLABLE => Some(format!("{} is not a function", site?.callee.as_ref()?)),
        NOT_AN_OBJECT => {
            let object = match site.map(|site| site.objects.as_slice()) {
                Some([Some(object)]) => object,
                _ => "a value",
            };
            Some(format!("{object} is undefined or null, so it has no properties"))
        }
        "require is not defined" | "module is not defined" | "exports is not defined" => {
            Some(format!("{message} in a file with import, export or a top-level await"))
        }
        _ => None,
    }
}

/// If an error at `site` comes from a parameter that the `call` of its function has left out, a
/// message about that call.
pub(crate) fn missing_argument(
    message: &str,
    site: &Site,
    call: &Site,
    listing: impl FnOnce() -> Listing,
) -> Option<String> {
    let (NOT_AN_OBJECT, [Some(object)]) = (message, site.objects.as_slice()) else { return None };
    let (callee, passed) = (call.callee.as_ref()?, call.arguments?);
    let functions = listing().functions;
    let function = functions.iter().rfind(|it| (it.first..=it.last).contains(&site.line))?;
    let position = function.parameters.iter().position(|parameter| parameter == object)?;
    let is_called = callee.rsplit('.').next() == Some(&function.name);
    (is_called && passed <= position)
        .then(|| format!("{callee} is called without its argument {object}"))
}
