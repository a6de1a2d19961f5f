//! Tests of the time axis and of the labels of arrows.

use std::rc::Rc;

use render::svg::Theme;
use run_format::{Action, SavedRun, Trigger};
use scene::{Actor, PacketKind, Scene, Tone};
use sim::LossReason;
use view_model::{MessageView, Tag, Transmission};

use super::{View, draw};
use crate::axis::Scale;
use crate::diagram::{Arrow, Diagram, End, Hold, Span, SpanKind};
use crate::drawing::{Item, Target};

const MS: u64 = 1_000;

fn diagram(arrows: impl IntoIterator<Item = Arrow>) -> Diagram {
    let actors = (0..3).map(|id| Actor { id, name: format!("n{id}"), ..Actor::default() });
    let mut diagram = Diagram::new(&Scene { actors: actors.collect(), ..Scene::default() });
    diagram.arrows.extend(arrows);
    diagram
}

/// A message from the first node that takes 10 ms.
fn arrow(to: u8, sent_us: u64, tag: Tag, loss: Option<LossReason>) -> Arrow {
    let (label, due_us) = (String::new(), sent_us + 10 * MS);
    let view =
        MessageView { letter: 'A', kind: PacketKind::Request, tone: Tone::Plain, label, tag };
    let (id, sent_in, produced_in, source) = Default::default();
    let message = Transmission {
        id,
        from: 0,
        to,
        sent_us,
        due_us,
        sent_in,
        produced_in,
        is_copy: false,
        kind: "a",
        view,
        source,
    };
    Arrow {
        message: Rc::new(message),
        end: Some(End { step: 1, at_us: due_us, loss }),
        is_repeat: false,
        hold: None,
    }
}

fn run(at_us: u64, command: &str) -> SavedRun {
    SavedRun { script: vec![Action::new(Trigger::At(at_us), command, "")], ..SavedRun::new("any") }
}

fn texts(diagram: &Diagram, now_us: u64, run: &SavedRun) -> Vec<String> {
    let drawing = draw(diagram, &View::new((800.0, 200.0), now_us, run), &Theme::LIGHT);
    let text = |item| {
        let Item::Text { text, face, .. } = item else { return None };
        assert!(12.0 <= face.size(), "{text}");
        Some(text)
    };
    drawing.items.into_iter().filter_map(text).collect()
}

#[test]
fn slow_links_make_axis_linear() {
    for (at_us, command, scale) in [
        (0, "delay s1 s3 constant 50ms", Scale::Linear),
        (MS, "delay s1 s3 constant 50ms", Scale::Compressed),
        (0, "delay s1 s3 constant 1ms", Scale::Compressed),
        (0, "crash s1", Scale::Compressed),
    ] {
        assert_eq!(View::new((800.0, 200.0), 0, &run(at_us, command)).scale, scale, "{command}");
    }
}

#[test]
fn linear_axis_has_round_ticks_and_brackets() {
    let mut diagram = diagram([arrow(1, 150 * MS, Tag::new("put"), None)]);
    let (from_us, to_us, kind) = (150 * MS, Some(192 * MS), SpanKind::Request(1));
    diagram.spans.push(Span { node: Some(0), step: 1, from_us, to_us, kind });
    let texts = texts(&diagram, 200 * MS, &run(0, "delay s1 s3 constant 50ms"));
    let times: Vec<&String> = texts.iter().filter(|it| it.ends_with('s')).collect();
    assert_eq!(times, ["42 ms", "0s", "50ms", "100ms", "150ms"]);
}

#[test]
fn axis_with_skipped_time_says_not_to_scale() {
    for (sent_us, has_break) in [(10 * MS, false), (900 * MS, true)] {
        let diagram =
            diagram([arrow(1, 0, Tag::new("A"), None), arrow(1, sent_us, Tag::new("B"), None)]);
        let texts = texts(&diagram, sent_us + 10 * MS, &SavedRun::new("any"));
        assert_eq!(texts.contains(&"not to scale".to_owned()), has_break);
    }
}

#[test]
fn crowded_diagram_labels_each_kind_once() {
    let ballots = (0..30).flat_map(|n| {
        [(0, "Prepare"), (5, "Accept")]
            .map(|(ms, name)| arrow(2, (n * 10 + ms) * MS, Tag::call(name, format!("{n}.1")), None))
    });
    let lost = arrow(1, 230 * MS, Tag::call("Prepare", "lost"), Some(LossReason::Random));
    let texts = texts(&diagram(ballots.chain([lost])), 305 * MS, &SavedRun::new("any"));
    let count = |start| texts.iter().filter(|it| it.starts_with(start)).count();
    assert_eq!(["Prepare(lost)", "Prepare(2", "Accept("].map(count), [1, 1, 1], "{texts:?}");
}

#[test]
fn held_copy_has_its_own_label_until_released() {
    let released = Hold::Released { at_us: 15 * MS, due_us: 25 * MS };
    for (hold, is_labelled_held) in [(Hold::Lasting, true), (released, false)] {
        let copy = |to| arrow(to, 0, Tag::new("Post"), None);
        let diagram = diagram([copy(1), Arrow { end: None, hold: Some(hold), ..copy(2) }]);
        let texts = texts(&diagram, 20 * MS, &SavedRun::new("any"));
        assert!(texts.contains(&"Post".to_owned()), "{texts:?}");
        assert_eq!(texts.contains(&"Post · held".to_owned()), is_labelled_held, "{texts:?}");
    }
}

#[test]
fn lost_message_ends_equally_near_any_receiver() {
    let end_y = |to, loss| {
        let diagram = diagram([arrow(to, 0, Tag::new("Post"), loss)]);
        let view = View::new((800.0, 200.0), 20 * MS, &SavedRun::new("any"));
        let hits = draw(&diagram, &view, &Theme::LIGHT).hits;
        hits.iter().find(|hit| hit.target == Target::Arrow(0)).unwrap().ends.1.y
    };
    let [near, far] = [1, 2].map(|to| end_y(to, None) - end_y(to, Some(LossReason::Random)));
    assert!(0.0 < near && (near - far).abs() < 0.01, "{near} and {far}");
}
