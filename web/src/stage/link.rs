//! Links between actors: faint without a fault, else drawn by the kind of fault.
//!
//! Left out: clicks. The stage resolves them, because a message on a link comes before the link.

use lab::Selection;
use scene::layout::Route;
use scene::shapes::{decimal, number};
use scene::{Connection, LinkState, Point, Usage};
use yew::{AttrValue, Html, Properties, classes, function_component, html};

use super::Picture;

/// All links: those between neighbours always, others while a message travels on them.
pub(super) fn links(props: &Picture) -> Html {
    let lines = props.frame.scene.connections();
    html! { <>{ for lines.into_iter().map(|line| draw(line, props)) }</> }
}

fn draw(line: Connection, props: &Picture) -> Html {
    let Some(route) = props.layout.route(line.from, line.to) else { return Html::default() };
    let chosen = matches!(&props.selection, Some(Selection::Link(a, b))
        if (*a, *b) == (line.from, line.to) || (*b, *a) == (line.from, line.to));
    let sign = line
        .fault
        .filter(|_| !line.is_bundled)
        .map(|fault| sign(fault, &route))
        .unwrap_or_default();
    html! { <Wire {line} points={route.outline()} {sign} {chosen} /> }
}

#[derive(Properties, PartialEq)]
struct WireProps {
    line: Connection,
    points: AttrValue,
    sign: Html,
    chosen: bool,
}

/// A component, so that the many wires that a step leaves as they are cost no rendering.
#[function_component]
fn Wire(props: &WireProps) -> Html {
    let WireProps { line, points, sign, chosen } = props;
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
        <g class={classes!("link-group", chosen.then_some("is-chosen"))}>
            <polyline class="link-touch" points={points.clone()} />
            <polyline class={classes!(class, usage)} points={points.clone()} />
            { sign.clone() }
        </g>
    }
}

fn sign(fault: LinkState, route: &Route) -> Html {
    let upright = (route.pose(0.5).0, Point::new(1.0, 0.0));
    let (sign, class, (at, ahead)) = match fault {
        LinkState::Cut => ("✕", "link-sign", upright),
        LinkState::CutOneWay => ("⊣", "link-sign", route.pose(0.7)),
        LinkState::Slow => ("◔", "link-sign is-slow", upright),
    };
    let [cos, sin, back] = [ahead.x, ahead.y, -ahead.y].map(|it| decimal(it, 3));
    let transform = format!("matrix({cos} {sin} {back} {cos} {} {})", number(at.x), number(at.y));
    html! { <text {class} {transform}>{ sign }</text> }
}
