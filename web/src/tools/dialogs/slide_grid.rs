//! The slides of a deck as a grid of thumbnails: to go to one, or to edit the user's talk.

mod drag;
mod pictures;

use std::rc::Rc;

use catalog::decks;
use run_format::deck::Deck;
use scene::Point;
use yew::{
    Callback, Component, Context, Html, KeyboardEvent, MouseEvent, PointerEvent, Properties,
    classes, html,
};

use self::drag::Drag;
use self::pictures::Pictures;
pub(super) use self::pictures::thumbnail;
use crate::ports::{document, events, focus};
use crate::ui::author_text::isolated;
use crate::ui::intent::Edit;

/// The id of the element in which the editor's grid scrolls.
pub(super) const SCROLLER_ID: &str = "deck-slides";

#[derive(Properties, PartialEq)]
pub(super) struct SlideGridProps {
    pub(super) deck: Rc<Deck>,
    /// The slide that is on screen, or selected.
    pub(super) current: Option<usize>,
    pub(super) on_select: Callback<usize>,
    /// Without it, slides cannot be moved or removed.
    #[prop_or_default]
    pub(super) on_edit: Option<Callback<Edit>>,
    /// For each slide, how many of its stops the author has to check.
    #[prop_or_default]
    pub(super) unchecked: Vec<usize>,
}

/// Its buttons are places, which stay where they are while slides move through them. So a drag
/// keeps its pointer, and a key can give the focus to the place that its slide is about to get.
pub(super) struct SlideGrid {
    pictures: Pictures,
    titles: Vec<String>,
    drag: Option<Drag>,
    /// Whether the latest press was a drag, whose click selects nothing.
    has_dragged: bool,
    /// The only place that Tab visits. The arrows reach the others.
    tab_stop: usize,
    /// The current slide and the number of slides at the previous render.
    shown: (Option<usize>, usize),
}

pub(super) enum Msg {
    Press(usize, PointerEvent),
    Move(PointerEvent),
    Release,
    Cancel,
    Click(usize, MouseEvent),
    Key(usize, KeyboardEvent),
    Focus(usize),
}

impl Component for SlideGrid {
    type Message = Msg;
    type Properties = SlideGridProps;

    fn create(context: &Context<Self>) -> Self {
        let SlideGridProps { deck, current, .. } = context.props();
        let mut grid = Self {
            pictures: Pictures::default(),
            titles: Vec::new(),
            drag: None,
            has_dragged: false,
            tab_stop: current.unwrap_or(0),
            shown: (None, deck.slides.len()),
        };
        grid.read(deck);
        grid
    }

    fn changed(&mut self, context: &Context<Self>, old: &SlideGridProps) -> bool {
        if context.props().deck != old.deck {
            self.read(&context.props().deck);
        }
        true
    }

    fn update(&mut self, context: &Context<Self>, msg: Msg) -> bool {
        let props = context.props();
        match msg {
            Msg::Press(place, event) => {
                self.has_dragged = false;
                if props.on_edit.is_some() && event.button() == 0 && events::grab(&event).is_some()
                {
                    self.drag = Some(Drag::new(place, position(&event)));
                }
            }
            Msg::Move(event) => {
                let Some(drag) = &mut self.drag else { return false };
                drag.move_to(position(&event), &centres(self.titles.len()));
                if drag.has_moved() {
                    self.has_dragged = true;
                    document::scroll_towards(SCROLLER_ID, position(&event).y);
                }
            }
            Msg::Release => {
                if let Some((drag, on_edit)) = self.drag.take().zip(props.on_edit.as_ref())
                    && drag.from != drag.to
                {
                    document::focus(&place_id(drag.to));
                    on_edit.emit(Edit::Move { from: drag.from, to: drag.to });
                }
            }
            Msg::Cancel => self.drag = None,
            // A click by keyboard follows no press.
            Msg::Click(_, event) if self.has_dragged && 0 < event.detail() => {}
            Msg::Click(place, _) => props.on_select.emit(place),
            Msg::Key(place, event) => self.press_key(place, &event, props),
            Msg::Focus(place) => self.tab_stop = place,
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        let places = (0..self.titles.len()).map(|place| self.place(place, context));
        html! { <ol class="cards slide-grid">{ for places }</ol> }
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        let (current, count) = (context.props().current, self.titles.len());
        let (old_current, old_count) = std::mem::replace(&mut self.shown, (current, count));
        if let Some(place) = current.filter(|_| current != old_current) {
            document::scroll_into_view(SCROLLER_ID, &place_id(place));
        } else if count == old_count + 1 && current.is_none() {
            document::scroll_into_view(SCROLLER_ID, &place_id(old_count));
        }
        // The focus has gone with the fields of a slide, or with the last place.
        let has_lost_controls = current != old_current || count < old_count;
        if has_lost_controls && current.is_none() && !focus::is_within("dialog") {
            let place = old_current.unwrap_or(count).min(count.saturating_sub(1));
            document::focus(&place_id(place));
        }
    }
}

impl SlideGrid {
    fn read(&mut self, deck: &Deck) {
        self.pictures.update(deck);
        self.titles = deck.slides.iter().map(decks::title).collect();
        // Another tab may have removed the slide that is being dragged.
        self.drag = None;
    }

    fn place(&self, place: usize, context: &Context<Self>) -> Html {
        let (props, link) = (context.props(), context.link());
        let slide = self.drag.as_ref().map_or(place, |drag| drag.slide_at(place));
        let is_dragged = self.has_dragged && self.drag.as_ref().is_some_and(|it| it.to == place);
        let is_current = props.current == Some(slide);
        let is_tab_stop = place == self.tab_stop.min(self.titles.len() - 1);
        let unchecked = props.unchecked.get(slide).copied().unwrap_or(0);
        html! {
            <li>
                <button
                    type="button"
                    id={place_id(place)}
                    class={classes!("gallery-card", is_dragged.then_some("is-dragged"))}
                    tabindex={if is_tab_stop { "0" } else { "-1" }}
                    aria-current={is_current.then_some("step")}
                    aria-describedby={props.on_edit.is_some().then_some("deck-hint")}
                    autofocus={is_current && props.on_edit.is_none()}
                    onpointerdown={link.callback(move |event| Msg::Press(place, event))}
                    onpointermove={link.callback(Msg::Move)}
                    onpointerup={link.callback(|_| Msg::Release)}
                    onpointercancel={link.callback(|_| Msg::Cancel)}
                    onclick={link.callback(move |event| Msg::Click(place, event))}
                    onkeydown={link.callback(move |event| Msg::Key(place, event))}
                    onfocus={link.callback(move |_| Msg::Focus(place))}
                >
                    { self.pictures.of(slide) }
                    <span class="card-text">
                        <span class="card-eyebrow">{ place + 1 }</span>
                        <b>{ isolated(&self.titles[slide]) }</b>
                        if 0 < unchecked {
                            <span class="card-warning">{ format!("{unchecked} to check") }</span>
                        }
                    </span>
                    if props.on_edit.is_some() { <span class="grip" /> }
                </button>
            </li>
        }
    }

    /// An arrow moves the focus, and with Shift the slide too.
    fn press_key(&mut self, place: usize, event: &KeyboardEvent, props: &SlideGridProps) {
        let key = event.key();
        if event.alt_key() || event.ctrl_key() || event.meta_key() {
            return;
        }
        if key == "Escape" && self.drag.take().is_some() {
            event.prevent_default();
        } else if let Some(to) = drag::place_after_key(&key, place, &centres(self.titles.len())) {
            event.prevent_default();
            document::focus(&place_id(to));
            if let Some(on_edit) = props.on_edit.as_ref().filter(|_| event.shift_key()) {
                on_edit.emit(Edit::Move { from: place, to });
            }
        } else if let Some(on_edit) = &props.on_edit
            && matches!(key.as_str(), "Delete" | "Backspace")
            && !event.repeat()
        {
            on_edit.emit(Edit::Remove(place));
        }
    }
}

fn place_id(place: usize) -> String {
    format!("slide-place-{}", place + 1)
}

fn position(event: &MouseEvent) -> Point {
    let (x, y) = events::window_position(event);
    Point::new(x, y)
}

/// The centre of each place in the window.
fn centres(count: usize) -> Vec<Point> {
    let centres = (0..count).filter_map(|place| document::centre_of(&place_id(place)));
    centres.map(|(x, y)| Point::new(x, y)).collect()
}
