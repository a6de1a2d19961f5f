//! The handles that resize the panes of the workbench, by pointer and by keyboard.
//!
//! A size is a percentage in a custom property of the page, so a drag renders only its handle.

use std::rc::Rc;

use yew::prelude::*;

use crate::ports::storage::{StorageArea, Store};
use crate::ports::{document, events};

/// The percentage by which an arrow key moves a handle.
const KEY_STEP: f64 = 2.0;

/// A pane that can be resized.
#[derive(PartialEq)]
pub(super) struct Split {
    /// Its name in the style sheet and in the storage.
    name: &'static str,
    label: &'static str,
    edge: Edge,
    min: f64,
    default: f64,
    max: f64,
}

/// The edge of a pane that has its handle.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Edge {
    Right,
    Top,
}

pub(super) const WORKBENCH: Split = Split {
    name: "workbench",
    label: "Width of the workbench",
    edge: Edge::Right,
    min: 26.0,
    default: 48.0,
    max: 70.0,
};
pub(super) const PANELS: Split = Split {
    name: "panels",
    label: "Height of the panels below the picture",
    edge: Edge::Top,
    min: 10.0,
    default: 36.0,
    max: 64.0,
};

impl Split {
    fn key(&self) -> String {
        format!("synod.split/{}", self.name)
    }

    /// The size that is stored as this text, or else the default.
    fn parse(&self, stored: Option<&str>) -> f64 {
        let size = stored.and_then(|text| text.parse().ok());
        size.filter(|it| (self.min..=self.max).contains(it)).unwrap_or(self.default)
    }

    /// The part of a movement that makes the pane grow.
    fn along(&self, (x, y): (f64, f64)) -> f64 {
        match self.edge {
            Edge::Right => x,
            Edge::Top => -y,
        }
    }

    fn after_key(&self, key: &str, size: f64) -> Option<f64> {
        let direction = match key {
            "Home" => return Some(self.min),
            "End" => return Some(self.max),
            "Enter" => return Some(self.default),
            "ArrowLeft" => (-1.0, 0.0),
            "ArrowRight" => (1.0, 0.0),
            "ArrowUp" => (0.0, -1.0),
            "ArrowDown" => (0.0, 1.0),
            _ => return None,
        };
        Some(size + KEY_STEP * self.along(direction))
    }
}

/// Where a drag began.
#[derive(Clone, Copy)]
struct Drag {
    position: f64,
    size: f64,
    /// The length in pixels of which the size is a percentage.
    whole: f64,
}

#[derive(Properties, PartialEq)]
pub(super) struct SplitterProps {
    pub(super) split: &'static Split,
}

#[function_component]
pub(super) fn Splitter(props: &SplitterProps) -> Html {
    let split = props.split;
    let state = use_state_eq(|| split.parse(StorageArea::Local.read(&split.key()).as_deref()));
    let size = *state;
    let drag = use_mut_ref(|| None);
    use_effect_with(size, move |size| {
        document::set_property(&format!("--{}-size", split.name), &format!("{size}%"));
    });
    let resize = Callback::from(move |size: f64| {
        let size = scene::clamp(size, split.min, split.max);
        StorageArea::Local.write(&split.key(), &size.to_string());
        state.set(size);
    });
    let onpointerdown = {
        let drag = Rc::clone(&drag);
        move |event: PointerEvent| {
            let position = split.along(events::window_position(&event));
            let start = |parent| Drag { position, size, whole: split.along(parent).abs() };
            *drag.borrow_mut() = events::grab(&event).map(start);
        }
    };
    let onpointermove = {
        let drag = Rc::clone(&drag);
        let resize = resize.clone();
        move |event: PointerEvent| {
            let start = *drag.borrow();
            if let Some(Drag { position, size, whole }) = start {
                let distance = split.along(events::window_position(&event)) - position;
                resize.emit(size + 100.0 * distance / whole);
            }
        }
    };
    let onlostpointercapture = move |_| *drag.borrow_mut() = None;
    let onkeydown = {
        let resize = resize.clone();
        move |event: KeyboardEvent| {
            let is_plain = !(event.ctrl_key() || event.meta_key() || event.alt_key());
            if let Some(size) = split.after_key(&event.key(), size).filter(|_| is_plain) {
                event.prevent_default();
                resize.emit(size);
            }
        }
    };
    let orientation = if split.edge == Edge::Right { "vertical" } else { "horizontal" };
    html! {
        <div
            id={format!("resize-{}", split.name)}
            class="splitter"
            role="separator"
            tabindex="0"
            aria-label={split.label}
            title="Drag to resize. A double click or Enter resets"
            aria-orientation={orientation}
            aria-valuemin={split.min.to_string()}
            aria-valuemax={split.max.to_string()}
            aria-valuenow={size.round().to_string()}
            {onpointerdown}
            {onpointermove}
            {onlostpointercapture}
            {onkeydown}
            ondblclick={resize.reform(|_| split.default)}
        />
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn damaged_size_is_the_default() {
        let sizes = ["30.5", "", "NaN", "900", "1px"].map(|text| WORKBENCH.parse(Some(text)));
        assert_eq!(sizes.map(|it| it.to_string()), ["30.5", "48", "48", "48", "48"]);
    }
}
