//! The figures of title cards. Those of two sets of servers have controls to change them.

mod picture;

use std::rc::Rc;

use publish::figure::state::{self, Change, FigureState, Quantity, SET_NAMES};
use publish::figure::{Case, cases};
use run_format::deck::ConceptFigure;
use yew::{Callback, Html, Properties, Reducible, classes, function_component, html, use_reducer};

use crate::ports::files::image_url;

#[derive(Clone)]
struct Reducer(FigureState);

impl Reducible for Reducer {
    type Action = Change;

    fn reduce(mut self: Rc<Self>, change: Change) -> Rc<Self> {
        Rc::make_mut(&mut self).0.apply(change);
        self
    }
}

#[derive(Properties, PartialEq)]
struct LiveFigureProps {
    start: FigureState,
}

/// A figure with its sentence, followed by its controls.
#[function_component]
fn LiveFigure(props: &LiveFigureProps) -> Html {
    let reducer = use_reducer(|| Reducer(props.start.clone()));
    let (state, dispatcher) = (&reducer.0, reducer.dispatcher());
    let change = Callback::from(move |change| dispatcher.dispatch(change));
    let diagram = state.diagram();
    html! {
        <>
            <figure class="live-figure">
                { picture::live(&diagram) }
                <figcaption
                    class={classes!(diagram.is_safe.then_some("is-safe"))}
                    aria-live="polite"
                >
                    { sentences(diagram.conclusion.clone(), diagram.reason.clone()) }
                </figcaption>
            </figure>
            <div class="figure-controls">
                { for state.chosen_sets().iter().enumerate().map(|(set, members)| {
                    set_row(set, members, &change)
                }) }
                { for state.quantities().iter().map(|quantity| stepper(quantity, &change)) }
            </div>
        </>
    }
}

fn sentences(conclusion: String, reason: String) -> Html {
    html! { <><b>{ conclusion }</b>{ " " }<span>{ reason }</span></> }
}

/// One button for each server, which adds it to a set or removes it.
fn set_row(set: usize, members: &[bool], change: &Callback<Change>) -> Html {
    let label = format!("Set {}", SET_NAMES[set]);
    let button = |(server, is_member): (usize, &bool)| {
        html! {
            <button
                type="button"
                aria-pressed={is_member.to_string()}
                onclick={change.reform(move |_| Change::Toggle { set, server })}
            >
                { state::name(server) }
            </button>
        }
    };
    html! {
        <div
            class={classes!("figure-members", picture::SET_CLASSES[set])}
            role="group"
            aria-label={label}
        >
            <b aria-hidden="true">{ SET_NAMES[set] }</b>
            { for members.iter().enumerate().map(button) }
        </div>
    }
}

/// A number between two buttons. A button at its limit stays focusable, so that it keeps the focus.
fn stepper(quantity: &Quantity, change: &Callback<Change>) -> Html {
    let button = |sign: &'static str, name: &'static str, value: usize| {
        let to = (quantity.change)(value);
        html! {
            <button
                type="button"
                aria-label={name}
                aria-disabled={(!quantity.range.contains(&value)).then_some("true")}
                onclick={change.reform(move |_| to)}
            >
                { sign }
            </button>
        }
    };
    html! {
        <div class="figure-stepper" role="group" aria-label={quantity.label}>
            <span aria-hidden="true">{ quantity.label }</span>
            { button("−", "Fewer", quantity.value - 1) }
            <b>{ quantity.value }</b>
            { button("+", "More", quantity.value + 1) }
        </div>
    }
}

/// A figure on its card, with any controls.
pub(crate) fn on_card(figure: ConceptFigure) -> Html {
    match FigureState::new(figure) {
        Some(start) => html! { <LiveFigure key={figure.name()} {start} /> },
        None => html! { <figure class="live-figure is-still">{ picture::roles() }</figure> },
    }
}

/// The picture with which a figure opens, in the colours of the page.
pub(crate) fn thumbnail(figure: ConceptFigure) -> Html {
    FigureState::new(figure).map_or_else(picture::roles, |start| picture::live(&start.diagram()))
}

/// The picture with which a figure opens, as an SVG document.
pub(crate) fn document(figure: ConceptFigure) -> String {
    cases(figure).swap_remove(0).svg
}

/// A figure for paper.
pub(crate) fn printed(figure: ConceptFigure) -> Html {
    let case = |Case { svg, conclusion, reason }| {
        html! {
            <div><img src={image_url(&svg)} alt="" /><p>{ sentences(conclusion, reason) }</p></div>
        }
    };
    html! { <div class="printed-figure">{ for cases(figure).into_iter().map(case) }</div> }
}
