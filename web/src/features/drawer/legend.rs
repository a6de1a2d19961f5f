//! The Legend tab: the meaning of the shapes and marks of the picture and the timeline. It draws the
//! same cast as the picture.

use render::cast::{Badge, Colour, Figure, Form, MessageLook, Paint, Piece, Text};
use render::layout::Anchor;
use render::measure::Face;
use scene::{Actor, EntryState, PacketKind, Point, Rect, Scene, Shape, Standing, Tone};
use view_model::MarkKind;
use yew::{Callback, Classes, Html, classes, html};

use crate::pane::stage::pieces;
use crate::pane::table::logs::{has_logs, state_class};
use crate::ui::intent::Intent;
use crate::ui::widgets::{glossary_term, mark_symbol};

const CENTRE: Point = Point::new(18.0, 12.0);
const RADIUS: f64 = 9.0;
/// The colour of the examples.
const COLOUR: Colour = Colour::Term(0);

const MARKS: [MarkKind; 7] = [
    MarkKind::Violation,
    MarkKind::Fault,
    MarkKind::Healed,
    MarkKind::Role,
    MarkKind::Request,
    MarkKind::Commit,
    MarkKind::Response,
];

pub(crate) fn legend(scene: &Scene, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="legend">
            { section("Nodes", nodes(scene, intent)) }
            if scene.is_directory() { { section("Lists", lists()) } }
            { section("Messages and links", messages()) }
            if has_logs(scene) { { section("Logs", logs(scene)) } }
            { section("Timeline", timeline()) }
        </div>
    }
}

fn section(title: &'static str, rows: Html) -> Html {
    html! { <><h2 class="panel-title">{ title }</h2><ul class="legend-list">{ rows }</ul></> }
}

/// A drawn symbol and its meaning.
fn row(class: impl Into<Classes>, symbol: Html, meaning: impl Into<Html>) -> Html {
    html! {
        <li>
            <svg class="legend-sign" width="36" height="24" aria-hidden="true" focusable="false">
                <g class={classes!("tone-1", class.into())}>{ symbol }</g>
            </svg>
            { meaning.into() }
        </li>
    }
}

/// A symbol that is a character, and its meaning.
fn text_row(symbol: &'static str, meaning: &str) -> Html {
    html! {
        <li>
            <span class="legend-sign" aria-hidden="true">{ symbol }</span>
            { meaning.to_owned() }
        </li>
    }
}

fn nodes(scene: &Scene, intent: &Callback<Intent>) -> Html {
    let any = |has: fn(&Actor) -> bool| scene.actors.iter().any(has);
    let server = Figure { tone: Tone::Term(1), has_crown: true, ..Figure::default() };
    let figure = |figure: Figure, meaning: Html| {
        row("actor", pieces(&figure.pieces(CENTRE.offset(0.0, 2.0), RADIUS)), meaning)
    };
    let role = |&(standing, role): &(Standing, &str)| {
        let badge = (standing == Standing::Candidate).then_some(Badge::Candidate);
        figure(Figure { standing, badge, ..server }, glossary_term(role, intent))
    };
    // The others are explained only while the picture has them.
    let drawn: Vec<Figure> = scene.actors.iter().map(|actor| Figure::of(scene, actor)).collect();
    let client = Figure { shape: Shape::Client, tone: Tone::Plain, ..server };
    let others = [
        (client, "Client"),
        (Figure { standing: Standing::Leader, ..client }, "A client that leads or holds the lock"),
        (Figure { standing: Standing::Deposed, ..client }, "A client that only believes so"),
        (Figure { shape: Shape::Storage, ..client }, "Storage"),
        (Figure { standing: Standing::Deposed, ..server }, "Deposed, and does not know it yet"),
    ];
    let is_drawn = |(example, _): &(Figure, &str)| {
        drawn.iter().any(|it| (it.shape, it.standing) == (example.shape, example.standing))
    };
    let badges = [
        (Badge::Down, "Crashed: memory lost, disk kept"),
        (Badge::Paused, "Paused: it keeps its memory, and does nothing"),
        (Badge::Fsync, "Waits for its disk"),
        (Badge::Byzantine, "Byzantine"),
    ];
    let badges =
        badges.into_iter().filter(|(badge, _)| drawn.iter().any(|it| it.badge == Some(*badge)));
    let badges = badges.map(|(badge, meaning)| (Figure { badge: Some(badge), ..server }, meaning));
    let others = others.into_iter().filter(is_drawn).chain(badges);
    let pip = |x, fill| {
        let pip = Piece::new("pip", Form::Circle(Point::new(x, 12.0), 4.5));
        pip.filled(fill).stroked(Colour::Good, 1.2)
    };
    let pips = pieces(&[pip(11.0, Colour::Good), pip(25.0, Colour::Panel)]);
    let halo = Piece::new("halo", Form::Circle(CENTRE, 11.0)).filled(Paint::Wash(Colour::Good));
    let timer = html! {
        <path class="dial" stroke="currentColor" stroke-width="3" d="M18 3A9 9 0 1 1 9.4 14.8" />
    };
    let gauge = html! {
        <>
            <rect class="gauge-track" y="9" width="36" height="6" rx="3" />
            <rect class="gauge-fill" y="9" width="22" height="6" rx="3" />
        </>
    };
    html! {
        <>
            { for scene.roles.iter().map(role) }
            { for others.map(|(example, meaning)| figure(example, meaning.into())) }
            if any(|actor| !actor.timers.is_empty()) {
                { row("actor", timer, "Time left until a timer expires") }
            }
            { row("", pips, "Progress toward a quorum") }
            if any(|actor| actor.in_quorum || actor.is_counted) {
                { row("", pieces(&[halo]), "In a quorum") }
            }
            if scene.is_directory() || any(|actor| actor.gauge.is_some()) {
                { row("", gauge, "Time left on a TTL or lease") }
            }
        </>
    }
}

fn link(class: &'static str) -> Html {
    html! { <path {class} d="M1 12H35" /> }
}

fn lists() -> Html {
    let chip = Piece::new("chip", Form::Box(Rect::new(5.0, 4.0, 26.0, 16.0), 8.0));
    let stale = pieces(&[chip.clone().filled(Colour::Bad)]);
    let avoided = pieces(&[chip.filled(Paint::Wash(Colour::Gold)).stroked(Colour::Gold, 1.0)]);
    html! {
        <>
            { row("", stale, "Stale entry: listed as usable, but unable to serve") }
            { row("", avoided, "Listed, but avoided for now") }
            { row("", link("link is-requests"), "The caller sends requests here") }
            { row("", link("link is-failures"), "The caller sends requests here, and they fail") }
            { row("", link("link"), "Heartbeats, list updates or replication") }
        </>
    }
}

fn messages() -> Html {
    let look = |kind| MessageLook { colour: COLOUR, kind, is_moving: true, is_receded: false };
    let pill = |kind, sign: &str| {
        let (content, at) = (sign.to_owned(), CENTRE.offset(0.0, 4.0));
        let text = Text { content, at, anchor: Anchor::Middle, face: Face::Role, size: 12.0 };
        pieces(&look(kind).pill(Rect::new(2.0, 4.0, 32.0, 16.0), text))
    };
    let dot = |radius| pieces(&[look(PacketKind::Request).dot(CENTRE, radius)]);
    html! {
        <>
            { row("", pill(PacketKind::Request, ""), "Request") }
            { row("", pill(PacketKind::Granted, "✓"), "Reply") }
            { row("", pill(PacketKind::Refused, "✕"), "Refusal") }
            { row("", dot(6.0), "A message without a label, such as another copy of a broadcast") }
            { row("", dot(4.0), "Heartbeat or other background traffic") }
            { row("", link("link cut"), "Cut link") }
            { row("", html! {
                <>
                    { link("link cut one-way") }
                    <path class="link-sign" d="M12 7L20 12L12 17M24 5V19" />
                </>
            }, "Link cut in the direction of the arrow") }
            { row("", link("link slow"), "Slow link, with its one-way delay") }
            { row("", html! {
                <path class="wall" d="M15 2L21 9L15 15L21 22" />
            }, "Partition: no message passes the wall") }
        </>
    }
}

fn logs(scene: &Scene) -> Html {
    let cell = |class: &'static str, meaning: &str| {
        html! {
            <li>
                <span class={classes!("legend-sign", "cell", "tone-1", class)} />
                { meaning.to_owned() }
            </li>
        }
    };
    let committed = format!("Committed; number and colour show the {}", scene.epoch_name);
    html! {
        <>
            { cell(state_class(EntryState::Stored), "Stored, and not known to be committed") }
            { cell(state_class(EntryState::Unaware), "Committed, which this node does not know") }
            { cell(state_class(EntryState::Committed), &committed) }
            { cell("is-discarded", "Just overwritten or truncated") }
            if scene.log_rows().any(|row| row.progress.is_some()) {
                { text_row("●", "Acknowledged to the leader up to here") }
                { text_row("▴", "The next entry that the leader sends") }
            }
        </>
    }
}

fn timeline() -> Html {
    html! {
        <>
            { for MARKS.map(mark_symbol).map(|(symbol, meaning)| text_row(symbol, meaning)) }
            { text_row("○", "Stop") }
            { row("", html! {
                <rect class="timeline-alert" y="11" width="36" height="3" />
            }, "A metric is above its alert threshold") }
        </>
    }
}
