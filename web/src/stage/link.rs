//! Draws the links between actors: faint if healthy, otherwise styled by their fault.
//!
//! The stage handles clicks, because a message on a link takes priority over the link.

use render::layout::Route;
use render::shapes::{decimal, number};
use scene::{Connection, LinkState, Point, Prominence, Subject, Usage};
use view_model::Selection;
use yew::{AttrValue, Html, Properties, classes, function_component, html};

use super::Picture;

/// All links: those between neighbours always, others while a message is in flight on them.
pub(super) fn links(props: &Picture) -> Html {
    let lines = props.frame.scene.connections();
    html! { <>{ for lines.into_iter().map(|line| draw(line, props)) }</> }
}

fn draw(line: Connection, props: &Picture) -> Html {
    let Some(route) = props.layout.route(line.from, line.to) else { return Html::default() };
    let is_selected = matches!(&props.selection, Some(Selection::Link(a, b))
        if (*a, *b) == (line.from, line.to) || (*b, *a) == (line.from, line.to));
    let fault = line.fault.filter(|_| !line.is_bundled);
    let fault_icon = fault.map(|fault| fault_icon(fault, &route)).unwrap_or_default();
    let prominence = props.frame.scene.spotlight.of_link(line.from, line.to);
    html! { <Link {line} points={route.outline()} {fault_icon} {is_selected} {prominence} /> }
}

#[derive(Properties, PartialEq)]
struct LinkProps {
    line: Connection,
    points: AttrValue,
    fault_icon: Html,
    is_selected: bool,
    prominence: Prominence,
}

/// A separate component, so that unchanged links are not rendered again.
#[function_component]
fn Link(props: &LinkProps) -> Html {
    let LinkProps { line, points, fault_icon, is_selected, prominence } = props;
    let class = match line.fault {
        None => "link",
        Some(LinkState::Cut) => "link cut",
        Some(LinkState::CutOneWay) => "link cut one-way",
        Some(LinkState::Slow) => "link slow",
    };
    let usage = line.usage.map(|usage| match usage {
        Usage::Control => "is-control",
        Usage::Requests => "is-requests",
        Usage::Failures => "is-failures",
    });
    html! {
        <g class={classes!("link-group", is_selected.then_some("is-chosen"), crate::spotlight::prominence_class(*prominence))} data-subject={Subject::link(line.from, line.to).to_string()}>
            <polyline class="link-touch" points={points.clone()} />
            <polyline class={classes!(class, usage)} points={points.clone()} />
            { fault_icon.clone() }
        </g>
    }
}

fn fault_icon(fault: LinkState, route: &Route) -> Html {
    let upright = (route.pose(0.5).0, Point::new(1.0, 0.0));
    let (symbol, class, (at, direction)) = match fault {
        LinkState::Cut => ("✕", "link-sign", upright),
        LinkState::CutOneWay => ("⊣", "link-sign", route.pose(0.7)),
        LinkState::Slow => ("◔", "link-sign is-slow", upright),
    };
    let [cos, sin, back] = [direction.x, direction.y, -direction.y].map(|it| decimal(it, 3));
    let transform = format!("matrix({cos} {sin} {back} {cos} {} {})", number(at.x), number(at.y));
    html! { <text {class} {transform}>{ symbol }</text> }
}
