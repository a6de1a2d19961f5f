//! Tests of labels in areas that are too small for them.

use scene::geometry::{Point, Rect};
use scene::{Actor, Scene, StateLine};

use super::{Label, lay_out};
use crate::layout::cell::Cell;
use crate::layout::{Anchor, name};
use crate::measure;
use crate::shapes::SIZE_MIN;

const STATE: &str = "accepted x=7 in 11.1";

fn label(text: Rect) -> Label {
    let actor = Actor {
        role: "thinks it holds the lock".into(),
        state: vec![StateLine::plain(STATE)],
        ..Actor::default()
    };
    let (centre, radius, anchor) = (Point::default(), 20.0, Anchor::Middle);
    let cell = Cell { id: 0, frame: text, is_framed: false, centre, radius, text, anchor };
    lay_out(&Scene::default(), &actor, &cell, name::Place::Bodies)
}

fn areas() -> impl Iterator<Item = Rect> {
    let heights = |width| [18.0, 32.0, 48.0, 76.0].map(|height| Rect::new(0.0, 0.0, width, height));
    [50.0, 80.0, 120.0, 200.0].into_iter().flat_map(heights)
}

#[test]
fn text_keeps_minimum_size_within_area() {
    for area in areas() {
        let label = label(area);
        assert!(area.inflated(0.1).encloses(&label.bounds), "{area:?}");
        for line in label.lines {
            let width = measure::width(&line.text, line.face) * line.size / line.face.size();
            assert!(SIZE_MIN <= line.size && width <= area.width + 0.1, "{area:?}: {line:?}");
        }
    }
}

#[test]
fn state_line_is_omitted_rather_than_truncated() {
    let mut shown = 0;
    for area in areas() {
        let lines: Vec<String> = label(area).lines.into_iter().map(|line| line.text).collect();
        assert!(lines[0].starts_with("thinks"), "{area:?}: {lines:?}");
        let text = lines.join(" ");
        assert_eq!(text.contains("accepted"), text.ends_with(STATE), "{area:?}: {lines:?}");
        shown += usize::from(text.ends_with(STATE));
    }
    assert!(0 < shown && shown < areas().count());
}
