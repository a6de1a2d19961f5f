//! Gallery thumbnails: each scenario at a characteristic moment, drawn as the page draws a run.

use std::cell::OnceCell;

use render::shapes::number;
use yew::{
    Callback, Html, Properties, function_component, html, use_effect_with, use_force_update,
    use_mut_ref, use_node_ref,
};

use crate::base::ByAddress;
use crate::pane::stage::{Picture, cluster, messages};
use crate::ports::delayed::Delayed;
use crate::ports::visibility::VisibilityObserver;
use crate::ui::intent::MainView;
use crate::ui::slot::Slot;

/// The size of the layout. The card scales it down.
const SIZE: (f64, f64) = (552.0, 282.0);

/// A scenario of the gallery.
pub(crate) struct Card {
    pub(crate) scenario: catalog::Card,
    /// Its thumbnail, once it has been on screen.
    thumbnail: OnceCell<Html>,
}

impl Card {
    /// Reads the scenarios of all systems, and then the comparisons.
    pub(crate) fn all() -> Vec<Self> {
        let cards =
            catalog::loaded_systems().flat_map(catalog::gallery).chain(catalog::comparisons());
        cards.map(Self::new).collect()
    }

    /// A card whose thumbnail is not drawn yet.
    pub(crate) const fn new(scenario: catalog::Card) -> Self {
        Self { scenario, thumbnail: OnceCell::new() }
    }
}

#[derive(Properties, PartialEq)]
pub(crate) struct ThumbnailProps {
    pub(crate) cards: ByAddress<Vec<Card>>,
    pub(crate) index: usize,
}

/// The thumbnail of a card. Drawing it means running the scenario, so that waits until the card is
/// on screen, and the card caches the result.
#[function_component]
pub(crate) fn Thumbnail(props: &ThumbnailProps) -> Html {
    let (node, redraw, pending) = (use_node_ref(), use_force_update(), use_mut_ref(|| None));
    let node_ref = node.clone();
    use_effect_with((props.cards.clone(), props.index), move |(cards, index)| {
        let (cards, index) = (cards.clone(), *index);
        let is_missing = cards[index].thumbnail.get().is_none();
        let render = Callback::from(move |()| {
            cards[index].thumbnail.get_or_init(|| draw(&cards[index].scenario));
            redraw.force_update();
        });
        // Each thumbnail gets its own task, so that the page handles input between two of them.
        let on_visible = Callback::from(move |()| {
            *pending.borrow_mut() = Some(Delayed::after(0, render.clone()));
        });
        let element = node_ref.cast().filter(|_| is_missing);
        let observer = element.map(|element| VisibilityObserver::new(&element, on_visible));
        move || drop(observer)
    });
    html! {
        <span class="thumbnail" ref={node}>
            { props.cards[props.index].thumbnail.get().cloned() }
        </span>
    }
}

fn draw(card: &catalog::Card) -> Html {
    picture(&ByAddress::new(catalog::thumbnail(card)), card.view.into())
}

/// A frame as a picture that fills its parent.
pub(crate) fn picture(frame: &ByAddress<view_model::Frame>, view: MainView) -> Html {
    picture_of_size(frame, view, SIZE)
}

/// The same, laid out for another size.
pub(crate) fn picture_of_size(
    frame: &ByAddress<view_model::Frame>,
    view: MainView,
    size: (f64, f64),
) -> Html {
    html! {
        <svg
            width="100%"
            height="100%"
            aria-hidden="true"
            viewBox={format!("0 0 {} {}", number(size.0), number(size.1))}
        >
            { stage(frame, view, size) }
        </svg>
    }
}

fn stage(frame: &ByAddress<view_model::Frame>, view: MainView, size: (f64, f64)) -> Html {
    let layout = ByAddress::new(view.arrange(&frame.scene, size));
    let picture = Picture {
        slot: Slot::First,
        frame: frame.clone(),
        layout: layout.clone(),
        selection: None,
        tree_node: None,
        is_thumbnail: true,
    };
    html! {
        <g transform={layout.camera().transform()}>
            { cluster(&picture, &Callback::noop()) }
            { messages(&frame.scene, &layout) }
        </g>
    }
}
