//! The sequence diagram: its canvas, its controls, its text alternative, and the view switch.

use std::rc::Rc;

use yew::{
    Callback, Html, KeyboardEvent, MouseEvent, NodeRef, PointerEvent, Properties, WheelEvent,
    function_component, html, use_mut_ref,
};

use crate::base::Direction;
use crate::ports::events;
use crate::ui::intent::{DiagramIntent, DiagramOption, Intent};
use crate::ui::slot::Slot;
use crate::ui::widgets::forward;

/// The factor of one zoom step.
const ZOOM: f64 = 1.5;
/// A pressed pointer that moves farther than this drags the diagram.
const DRAG_THRESHOLD: f64 = 6.0;

const HELP: &str = "Sequence diagram. Up and down arrows select an event, Enter goes to it, \
    Shift+F10 opens the menu of a message or a node, and plus and minus zoom";

#[derive(Clone, PartialEq)]
pub(crate) struct FilterOption {
    /// The heading of the option's group.
    pub(crate) group: &'static str,
    pub(crate) label: String,
    pub(crate) option: DiagramOption,
    pub(crate) is_on: bool,
}

#[derive(Properties, PartialEq)]
pub(crate) struct SequenceProps {
    /// The run that the diagram belongs to.
    pub(crate) slot: Slot,
    /// The element that determines the size of the drawing.
    pub(crate) container: NodeRef,
    pub(crate) canvas: NodeRef,
    /// The halos of the subjects, above the canvas.
    pub(crate) halos: Html,
    /// The latest events as text.
    pub(crate) events: Vec<String>,
    /// The selected event or node as text, and whether it has a menu.
    pub(crate) selected: Option<(String, bool)>,
    pub(crate) options: Rc<[FilterOption]>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Sequence(props: &SequenceProps) -> Html {
    let dispatch = props.intent.reform(Intent::Diagram);
    // The last position of a pressed pointer, and whether it has dragged.
    let drag = use_mut_ref(|| (0.0, false));
    let [down, moved, clicked] = [(); 3].map(|()| drag.clone());
    let onpointerdown =
        move |event: PointerEvent| *down.borrow_mut() = (events::window_position(&event).0, false);
    let onpointermove = forward(&dispatch, move |event: PointerEvent| {
        let (x, (last, has_dragged)) = (events::window_position(&event).0, *moved.borrow());
        let is_drag = has_dragged || DRAG_THRESHOLD < (x - last).abs();
        (event.buttons() & 1 == 1 && is_drag).then(|| {
            *moved.borrow_mut() = (x, true);
            DiagramIntent::Pan(x - last)
        })
    });
    let onclick = forward(&dispatch, move |event: MouseEvent| {
        events::target_position(&event).filter(|_| !clicked.borrow().1).map(DiagramIntent::Click)
    });
    let oncontextmenu = forward(&dispatch, |event: MouseEvent| {
        event.prevent_default();
        let at = events::target_position(&event)?;
        Some(DiagramIntent::MenuAt(at, events::window_position(&event)))
    });
    let onwheel = dispatch.reform(|event: WheelEvent| {
        if event.delta_y().abs() < event.delta_x().abs() {
            DiagramIntent::Pan(-event.delta_x())
        } else {
            DiagramIntent::Zoom(ZOOM.powf(-event.delta_y() / 200.0))
        }
    });
    let onkeydown = forward(&dispatch, |event: KeyboardEvent| {
        key_intent(&event).inspect(|_| event.prevent_default())
    });
    let button = |icon: &'static str, name: &'static str, intent: DiagramIntent| {
        html! {
            <button
                type="button"
                class="button quiet small"
                aria-label={name}
                title={name}
                data-repeats=""
                onclick={dispatch.reform(move |_| intent)}
            >
                { icon }
            </button>
        }
    };
    html! {
        <section class="sequence" aria-label={props.slot.id("Sequence diagram")}>
            <div class="sequence-room" ref={props.container.clone()}>
                <canvas
                    id={props.slot.id("sequence")}
                    ref={props.canvas.clone()}
                    tabindex="0"
                    role="application"
                    aria-label={HELP}
                    {onpointerdown}
                    {onpointermove}
                    {onclick}
                    {oncontextmenu}
                    {onwheel}
                    {onkeydown}
                />
                <svg class="sequence-halos" aria-hidden="true">{ props.halos.clone() }</svg>
            </div>
            <div class="sequence-tools">
                <p class="sequence-picked" role="status">
                    { props.selected.as_ref().map_or_default(|(text, _)| text.clone()) }
                </p>
                if matches!(props.selected, Some((_, true))) {
                    { button(
                        "Actions",
                        "Actions for the selected message or node",
                        DiagramIntent::Menu,
                    ) }
                }
                { button("−", "Zoom out", DiagramIntent::Zoom(ZOOM.recip())) }
                { button("+", "Zoom in", DiagramIntent::Zoom(ZOOM)) }
                <details class="sequence-filter">
                    <summary class="button quiet small has-arrow">{ "Filter" }</summary>
                    <Filter options={props.options.clone()} intent={props.intent.clone()} />
                </details>
            </div>
            <ol class="unseen sequence-events">
                { for props.events.iter().map(|text| html! { <li>{ text.clone() }</li> }) }
            </ol>
        </section>
    }
}

fn key_intent(event: &KeyboardEvent) -> Option<DiagramIntent> {
    match event.key().as_str() {
        _ if event.ctrl_key() || event.meta_key() || event.alt_key() => None,
        "ArrowDown" => Some(DiagramIntent::SelectAdjacent(Direction::Next)),
        "ArrowUp" => Some(DiagramIntent::SelectAdjacent(Direction::Previous)),
        "Enter" => Some(DiagramIntent::SeekToSelection),
        "ContextMenu" => Some(DiagramIntent::Menu),
        "F10" if event.shift_key() => Some(DiagramIntent::Menu),
        "+" | "=" => Some(DiagramIntent::Zoom(ZOOM)),
        "-" => Some(DiagramIntent::Zoom(ZOOM.recip())),
        _ => None,
    }
}

#[derive(Properties, PartialEq)]
struct FilterProps {
    options: Rc<[FilterOption]>,
    intent: Callback<Intent>,
}

#[function_component]
fn Filter(props: &FilterProps) -> Html {
    let choice = |it: &FilterOption| {
        let option = it.option;
        let onchange = props.intent.reform(move |_| Intent::Diagram(DiagramIntent::Toggle(option)));
        html! {
            <label>
                <input type="checkbox" checked={it.is_on} {onchange} />
                { it.label.clone() }
            </label>
        }
    };
    html! {
        <div class="sequence-choices">
            { for props.options.chunk_by(|a, b| a.group == b.group).map(|group| html! {
                <fieldset>
                    <legend>{ group[0].group }</legend>{ for group.iter().map(choice) }
                </fieldset>
            }) }
        </div>
    }
}
