//! Draws the links between actors: faint if healthy, otherwise styled by their fault.

use std::borrow::Cow;

use render::layout::{LinkNote, Route, fault_sign};
use render::shapes::number;
use scene::{Connection, LinkState, Prominence, Subject, Usage};
use view_model::Selection;
use yew::{AttrValue, Html, Properties, classes, function_component, html};

use super::Picture;
use super::tile::rounded;
use crate::ui::widgets::tone_class;

/// All links: those between neighbours always, others while a message is in flight on them.
pub(super) fn links(props: &Picture) -> Html {
    let connections = props.layout.connections(&props.frame.scene);
    let links: Vec<LinkProps> =
        connections.into_iter().filter_map(|line| LinkProps::new(line, props)).collect();
    html! { <Links {links} /> }
}

#[derive(Properties, PartialEq)]
struct LinksProps {
    links: Vec<LinkProps>,
}

/// A component, because most steps change no link, and a directory has about a hundred.
#[function_component]
fn Links(props: &LinksProps) -> Html {
    html! { <g>{ for props.links.iter().map(|link| html! { <Link ..link.clone() /> }) }</g> }
}

#[derive(Clone, Properties, PartialEq)]
struct LinkProps {
    line: Connection,
    route: Route,
    is_selected: bool,
    prominence: Prominence,
}

impl LinkProps {
    fn new(line: Connection, props: &Picture) -> Option<Self> {
        let route = props.layout.route(line.from, line.to).map(Cow::into_owned)?;
        let is_selected = matches!(&props.selection, Some(Selection::Link(a, b))
            if (*a, *b) == (line.from, line.to) || (*b, *a) == (line.from, line.to));
        let prominence = props.frame.scene.spotlight.of_link(line.from, line.to);
        Some(Self { line, route, is_selected, prominence })
    }
}

/// A component too, so that a step which changes one link renders only that one.
#[function_component]
fn Link(props: &LinkProps) -> Html {
    let LinkProps { line, route, is_selected, prominence } = props;
    let points = AttrValue::from(route.outline());
    let class = match line.fault {
        None => "link",
        Some(LinkState::Cut) => "link cut",
        Some(LinkState::CutOneWay) => "link cut one-way",
        Some(LinkState::Slow) => "link slow",
    };
    let usage = line.usage.and_then(|usage| match usage {
        Usage::Control => None,
        Usage::Requests => Some("is-requests"),
        Usage::Failures => Some("is-failures"),
    });
    html! {
        <g
            class={classes!(
                "link-group",
                is_selected.then_some("is-chosen"),
                crate::ui::spotlight::prominence_class(*prominence),
            )}
            data-subject={Subject::link(line.from, line.to).to_string()}
        >
            <polyline class="link-touch" points={points.clone()} />
            <polyline class={classes!(class, usage)} {points} />
            if let Some(d) = fault_sign(line, route) { <path class="link-sign" {d} /> }
        </g>
    }
}

/// The text on a link, such as its delay.
pub(super) fn note(note: &LinkNote) -> Html {
    let at = note.baseline();
    html! {
        <g class={classes!("link-note", tone_class(note.tone))}>
            { rounded(classes!(), note.area, 4.0, None) }
            <text x={number(at.x)} y={number(at.y)}>{ note.text.clone() }</text>
        </g>
    }
}
