//! Links each name in a text to its objects in the picture. Hovering or focusing one marks both
//! with `data-pointed`, without the virtual DOM.

use std::cell::RefCell;
use std::rc::Rc;

use scene::Point;
use wasm_bindgen::JsCast;
use web_sys::{Element, Event, HtmlElement, KeyboardEvent, MouseEvent};

use super::document::elements;
use super::listener::Listener;
use super::{bounds, events, page};

/// Separates the subjects in `data-mentions`. A key may contain a space.
pub(crate) const SEPARATOR: &str = "\n";
const SUBJECT: &str = "data-subject";
const MENTIONS: &str = "data-mentions";
const POINTED: &str = "data-pointed";

/// Follows the pointer and the focus until it is dropped.
pub(crate) struct HoverHighlight {
    /// The element that is pointed at or focused, if it has subjects.
    source: Rc<RefCell<Option<Element>>>,
    _listeners: [Listener; 4],
}

impl HoverHighlight {
    pub(crate) fn new() -> Self {
        let source = Rc::<RefCell<Option<Element>>>::default();
        let listen = |name: &'static str, find: fn(&Event) -> Option<Element>| {
            let source = Rc::clone(&source);
            Listener::new(&page(), name, move |event| {
                let found = find(event);
                if source.replace(found.clone()) != found {
                    mark(found.as_ref());
                }
            })
        };
        let listeners = [
            listen("pointermove", under_pointer),
            listen("pointerdown", under_pointer),
            listen("focusin", focused),
            listen("focusout", |_| None),
        ];
        Self { source, _listeners: listeners }
    }

    /// Marks the elements again after a render, which may have reused them for other subjects.
    pub(crate) fn refresh(&self) {
        if let Some(source) = &*self.source.borrow() {
            mark(Some(source).filter(|it| it.is_connected()));
        }
    }
}

/// Moves the focus to the next or previous name of a sentence, on an up or down arrow key.
pub(crate) fn focus_adjacent_name(event: &KeyboardEvent) {
    let adjacent = match event.key().as_str() {
        "ArrowDown" => Element::next_element_sibling,
        "ArrowUp" => Element::previous_element_sibling,
        _ => return,
    };
    event.prevent_default();
    let name = target(event).as_ref().and_then(adjacent);
    if let Some(name) = name.as_ref().and_then(JsCast::dyn_ref::<HtmlElement>) {
        name.focus().expect("focus() does not throw");
    }
}

fn target(event: &Event) -> Option<Element> {
    event.target()?.dyn_into().ok()
}

fn enclosing_source(element: &Element) -> Option<Element> {
    element.closest(&format!("[{SUBJECT}], [{MENTIONS}]")).ok()?
}

/// A halo lets the pointer through to the canvas or the stage, so it is found by its bounds.
fn under_pointer(event: &Event) -> Option<Element> {
    let (x, y) = events::window_position(event.dyn_ref::<MouseEvent>()?);
    let mut halos = elements(page().query_selector_all(".halo.is-painted").ok());
    let halo = halos.find(|halo| bounds::in_window(halo).contains(Point::new(x, y)));
    halo.or_else(|| enclosing_source(&target(event)?))
}

/// A focused control or report stands for all names within it.
fn focused(event: &Event) -> Option<Element> {
    let target = target(event)?;
    enclosing_source(&target).or_else(|| target.matches("button, p").ok()?.then_some(target))
}

fn with_attribute(name: &str) -> impl Iterator<Item = Element> + use<> {
    elements(page().query_selector_all(&format!("[{name}]")).ok())
}

fn mentioned(name: &Element) -> Vec<String> {
    let list = name.get_attribute(MENTIONS).unwrap_or_default();
    list.split_terminator(SEPARATOR).map(str::to_owned).collect()
}

fn mark(source: Option<&Element>) {
    for element in with_attribute(POINTED) {
        element.remove_attribute(POINTED).expect("the attribute's name is valid");
    }
    for element in source.map_or_default(linked) {
        element.set_attribute(POINTED, "").expect("the attribute's name is valid");
    }
}

/// An object with the names that mention it, or names with their objects. An object that no
/// sentence mentions is linked to nothing.
fn linked(source: &Element) -> Vec<Element> {
    let own = source.get_attribute(SUBJECT);
    let is_linked = |name: &Element| match &own {
        Some(subject) => mentioned(name).contains(subject),
        None => source.contains(Some(name)),
    };
    let mut names: Vec<Element> = with_attribute(MENTIONS).filter(is_linked).collect();
    if names.is_empty() {
        return names;
    }
    let subjects = own.map_or_else(|| names.iter().flat_map(mentioned).collect(), |it| vec![it]);
    let is_subject =
        |it: &Element| it.get_attribute(SUBJECT).is_some_and(|it| subjects.contains(&it));
    names.extend(with_attribute(SUBJECT).filter(is_subject));
    names
}
