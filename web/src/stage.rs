//! The stage: narration, the cluster as a drawing, messages on a canvas above it, the verbs; or a
//! tree in place of the cluster.

mod actor;
mod link;
mod tile;
mod verbs;

use std::fmt::Display;

use lab::{Frame, MenuAction, Narration, Selection};
use scene::layout::Layout;
use scene::shapes::{decimal, number};
use scene::{ActorId, Point};
pub(crate) use verbs::verbs;
use yew::{
    Callback, Html, MouseEvent, NodeRef, PointerEvent, Properties, classes, function_component,
    html,
};

use crate::intent::{Action, Intent, View, row_of};
use crate::look::{ByAddress, paper};
use crate::panels::{Tree, TreeProps};
use crate::ports::events;

/// The place of a stage: in a comparison there are two, and each has elements of its own.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Slot {
    /// The only one, or the left or upper one.
    #[default]
    First,
    /// The right or lower one.
    Second,
}

impl Slot {
    /// The id of an element on this stage.
    pub(crate) fn id(self, name: impl Display) -> String {
        match self {
            Self::First => name.to_string(),
            Self::Second => format!("{name}-beside"),
        }
    }
}

/// The id of an actor's drawing.
pub(crate) fn actor_id(slot: Slot, id: ActorId) -> String {
    slot.id(format_args!("actor-{id}"))
}

/// The id of the arc of one of its dials.
pub(crate) fn dial_id(slot: Slot, id: ActorId, place: usize) -> String {
    slot.id(format_args!("dial-{id}-{place}"))
}

/// The ids of the bar and of the reading of its gauge.
pub(crate) fn gauge_ids(slot: Slot, id: ActorId) -> [String; 2] {
    ["gauge", "reading"].map(|part| slot.id(format_args!("{part}-{id}")))
}

/// The line that a person draws around servers: its id is that of [`Slot::id`].
pub(crate) const LASSO: &str = "lasso";

/// A pointer event on the stage, with its position on the stage, and in the window where needed.
pub(crate) enum Pointed {
    /// A click that hit no server, client or link.
    Click((f64, f64)),
    /// It asks for the context menu.
    Menu((f64, f64), (f64, f64)),
    /// It is pressed. True for a finger.
    Down((f64, f64), (f64, f64), bool),
    /// A long press of a finger.
    Rests(Point, (f64, f64)),
    /// It moves while it is pressed.
    Move((f64, f64)),
    /// It is released.
    Up,
    /// The browser has cancelled it.
    Gone,
}

impl Pointed {
    /// Does it begin something, rather than go on with it?
    pub(crate) const fn begins(&self) -> bool {
        matches!(self, Self::Click(_) | Self::Menu(..) | Self::Down(..))
    }
}

/// The data of the drawing.
#[derive(Clone, PartialEq)]
pub(crate) struct Picture {
    /// Where it stands.
    pub(crate) slot: Slot,
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// The layout of the frame.
    pub(crate) layout: ByAddress<Layout>,
    /// The actions for the selected thing, or for the leader.
    pub(crate) offers: ByAddress<Vec<MenuAction>>,
    /// Do narration and verbs lie in corners of the drawing?
    pub(crate) corners: bool,
    /// What is selected.
    pub(crate) selection: Option<Selection>,
    /// Is it a thumbnail, without animation and controls?
    pub(crate) still: bool,
}

/// See [`Stage`].
#[derive(Properties, PartialEq)]
pub(crate) struct StageProps {
    /// The data of the drawing.
    pub(crate) picture: Picture,
    /// The current view; none if the run has no tree.
    pub(crate) view: Option<View>,
    /// The tree, if it is shown.
    pub(crate) tree: Option<TreeProps>,
    /// Has it buttons of its own?
    pub(crate) verbs: bool,
    /// The drawing in words.
    pub(crate) reading: ByAddress<String>,
    /// The element of the canvas.
    pub(crate) canvas: NodeRef,
    /// Called with each pointer event on the stage.
    pub(crate) pointed: Callback<Pointed>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The stage.
#[function_component]
pub(crate) fn Stage(props: &StageProps) -> Html {
    let Picture { frame, layout, offers, corners, .. } = &props.picture;
    let corners = *corners && props.tree.is_none();
    let corners = if corners { "with-corners" } else { "with-rows" };
    let (label, in_words) = match props.picture.slot {
        Slot::First => ("Stage", "The stage in words"),
        Slot::Second => ("Second stage", "The second stage in words"),
    };
    html! {
        <section class={classes!("stage", corners, props.view.map(|_| "has-views"))} aria-label={label}>
            { narration(&frame.narration) }
            { views(props.view, &props.intent) }
            if let Some(tree) = &props.tree { <Tree ..tree.clone() /> }
            // The canvas element must stay: the painter takes hold of it once, at the first
            // render.
            <div class="drawing" hidden={props.tree.is_some()}>
                if props.tree.is_none() { { drawing(props, layout) } }
                <canvas ref={props.canvas.clone()} class="packets" aria-hidden="true"></canvas>
            </div>
            if props.verbs { { verbs(offers, &props.intent) } }
            <div class="unseen" role="region" aria-label={in_words} tabindex="-1">
                { for props.reading.lines().map(|line| html! { <p>{ line.to_owned() }</p> }) }
            </div>
        </section>
    }
}

/// Buttons that choose between the tree and the servers.
fn views(now: Option<View>, intent: &Callback<Intent>) -> Html {
    let Some(now) = now else { return Html::default() };
    let choice = |view: View, label: &'static str| {
        let intent = intent.clone();
        let onclick = move |_| intent.emit(Intent::View(view));
        html! {
            <button type="button" class="view" title={row_of(Action::Tree).title()} {onclick}
                aria-pressed={if view == now { "true" } else { "false" }}>{ label }</button>
        }
    };
    html! {
        <div class="views" role="group" aria-label="What the stage shows">
            { choice(View::Cluster, "Cluster") }{ choice(View::Tree, "Tree") }
        </div>
    }
}

/// A headline longer than this is set smaller.
const LONG: usize = 80;

fn narration(narration: &Narration) -> Html {
    // The text may be cut off: the tooltip shows it whole, and so does the story.
    let title = format!("{} {}", narration.detail, narration.rule);
    html! {
        <div class="narration">
            <p class={classes!("headline", (LONG < narration.headline.len()).then_some("is-long"))}>{ narration.headline.clone() }</p>
            <p class="detail" {title}>
                { narration.detail.clone() }
                if !narration.rule.is_empty() {
                    { " " }<cite class="rule" title={paper(&narration.rule)}>{ narration.rule.clone() }</cite>
                }
            </p>
        </div>
    }
}

/// Titles, links and nodes, to be drawn at the scale of [`zoom`].
pub(crate) fn cluster(props: &Picture, intent: &Callback<Intent>) -> Html {
    let titles = props.layout.titles.iter().map(|title| {
        html! { <text class="tier-title" transform={title.transform()}>{ title.text.clone() }</text> }
    });
    html! {
        <g class={props.frame.scene.has_tiers().then_some("tiers")}>
            if let Some(region) = &props.layout.minority { { tile::shade(region) } }
            <g>{ for titles }</g>
            <g>{ link::links(props, intent) }</g>
            <g>{ for actor::actors(props, intent) }</g>
        </g>
    }
}

/// The transform from the positions of a layout to pixels of the stage.
pub(crate) fn zoom(layout: &Layout) -> String {
    format!("scale({})", decimal(layout.zoom, 4))
}

fn drawing(stage: &StageProps, layout: &Layout) -> Html {
    let scale = layout.zoom;
    let place = move |event: &MouseEvent| events::place(event).map(|(x, y)| (x / scale, y / scale));
    let on = |what: fn(&PointerEvent, (f64, f64)) -> Option<Pointed>| {
        let pointed = stage.pointed.clone();
        move |event: PointerEvent| {
            let at = place(&event).and_then(|at| what(&event, at));
            at.into_iter().for_each(|at| pointed.emit(at));
        }
    };
    let pointed = stage.pointed.clone();
    let onclick = move |event: MouseEvent| {
        if let Some(at) = place(&event) {
            pointed.emit(Pointed::Click(at));
        }
    };
    let pointed = stage.pointed.clone();
    let oncontextmenu = move |event: MouseEvent| {
        event.prevent_default();
        if let Some(at) = place(&event) {
            pointed.emit(Pointed::Menu(at, events::seen(&event)));
        }
    };
    let onpointerdown = on(|event, at| {
        let main = event.button() == 0 && event.is_primary();
        main.then(|| Pointed::Down(at, events::seen(event), events::is_touch(event)))
    });
    let onpointermove = on(|event, at| {
        let pressed = event.buttons() & 1 == 1;
        if pressed {
            events::grab(event);
        }
        pressed.then_some(Pointed::Move(at))
    });
    let onpointerup = on(|_, _| Some(Pointed::Up));
    let onpointercancel = on(|_, _| Some(Pointed::Gone));
    let (width, height) = (number(layout.width), number(layout.height));
    html! {
        <svg class="cluster" {width} {height} role="group"
            {onclick} {oncontextmenu} {onpointerdown} {onpointermove} {onpointerup} {onpointercancel}
            aria-label="Servers and clients; up and down arrows move among them">
            <g transform={zoom(layout)}>
                { cluster(&stage.picture, &stage.intent) }
                <polygon id={stage.picture.slot.id(LASSO)} class="lasso" />
            </g>
        </svg>
    }
}
