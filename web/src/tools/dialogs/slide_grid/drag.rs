//! Where a drag or a key takes a slide in the grid.

use scene::Point;

/// How far a press may slip and still be a click, in pixels of the window.
const SLIP_MAX: f64 = 20.0;

/// A press on a slide. It becomes a drag once it reaches another place.
pub(super) struct Drag {
    pub(super) from: usize,
    pub(super) to: usize,
    pressed_at: Point,
    has_moved: bool,
}

impl Drag {
    pub(super) const fn new(from: usize, pressed_at: Point) -> Self {
        Self { from, to: from, pressed_at, has_moved: false }
    }

    pub(super) const fn has_moved(&self) -> bool {
        self.has_moved
    }

    /// Takes the slide to the place whose centre is nearest to the pointer.
    pub(super) fn move_to(&mut self, pointer: Point, centres: &[Point]) {
        if !self.has_moved && self.pressed_at.distance(pointer) <= SLIP_MAX {
            return;
        }
        let distance = |place: &usize| centres[*place].distance(pointer);
        let nearest = (0..centres.len()).min_by(|a, b| distance(a).total_cmp(&distance(b)));
        self.to = nearest.unwrap_or(self.from);
        self.has_moved |= self.to != self.from;
    }

    /// The slide that a place would have after a release.
    pub(super) const fn slide_at(&self, place: usize) -> usize {
        if place == self.to {
            self.from
        } else if self.from <= place && place < self.to {
            place + 1
        } else if self.to < place && place <= self.from {
            place - 1
        } else {
            place
        }
    }
}

/// The place to which a key leads. `None` for a key that does not move in a grid.
pub(super) fn place_after_key(key: &str, place: usize, centres: &[Point]) -> Option<usize> {
    let top = centres.first()?.y;
    let columns = centres.iter().take_while(|centre| (centre.y - top).abs() < 1.0).count();
    let last = centres.len() - 1;
    match key {
        "ArrowLeft" => Some(place.saturating_sub(1)),
        "ArrowRight" => Some(last.min(place + 1)),
        "ArrowUp" => Some(place.checked_sub(columns).unwrap_or(place)),
        "ArrowDown" if place / columns == last / columns => Some(place),
        "ArrowDown" => Some(last.min(place + columns)),
        "Home" => Some(0),
        "End" => Some(last),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Five places in rows of three.
    fn centres() -> [Point; 5] {
        [(0.0, 0.0), (200.0, 0.0), (400.0, 0.0), (0.0, 150.0), (200.0, 150.0)]
            .map(|(x, y)| Point::new(x, y))
    }

    #[test]
    fn slip_is_a_click_and_a_drag_shifts_the_others() {
        for ((x, y), order) in [
            ((95.0, 0.0), [0, 1, 2, 3, 4]),
            ((280.0, 40.0), [0, 1, 2, 3, 4]),
            ((60.0, 0.0), [1, 0, 2, 3, 4]),
            ((210.0, 900.0), [0, 2, 3, 4, 1]),
        ] {
            let mut drag = Drag::new(1, Point::new(110.0, 0.0));
            drag.move_to(Point::new(x, y), &centres());
            assert_eq!([0, 1, 2, 3, 4].map(|place| drag.slide_at(place)), order, "{x}, {y}");
            assert_eq!(drag.has_moved(), order[1] != 1, "{x}, {y}");
        }
    }

    #[test]
    fn keys_stay_in_the_grid() {
        for (key, place, expected) in [
            ("ArrowLeft", 0, Some(0)),
            ("ArrowRight", 2, Some(3)),
            ("ArrowUp", 4, Some(1)),
            ("ArrowUp", 1, Some(1)),
            ("ArrowDown", 2, Some(4)),
            ("ArrowDown", 3, Some(3)),
            ("End", 0, Some(4)),
            ("Enter", 0, None),
        ] {
            assert_eq!(place_after_key(key, place, &centres()), expected, "{key} at {place}");
        }
    }
}
