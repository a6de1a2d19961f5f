//! The ways past the upper cards and the servers, for a line between a card and the row of leaves.
//!
//! This is no general router. Above the leaves runs a free *lane*, and a card reaches it by one of
//! three fixed ways.

use scene::geometry::{Point, Rect};

use super::frame::Frame;
use crate::layout::Route;
use crate::layout::route::CORNER;

/// The distance of the lane from the leaves.
const LANE: f64 = 12.0;
/// The distance that a way keeps from the cards that it goes around. Two rows are twice as far apart.
const CLEARANCE: f64 = 4.0;

/// The boxes above the leaves.
pub(super) struct Passage {
    cards: Vec<Rect>,
    servers: Rect,
    lane: f64,
}

impl Passage {
    pub(super) fn new(frame: &Frame, upper_cards: Vec<Rect>) -> Self {
        Self { cards: upper_cards, servers: frame.group, lane: frame.leaves.y - LANE }
    }

    /// Whether a line from this card touches the servers or another upper card.
    pub(super) fn is_blocked(&self, points: &[Point], card: Rect) -> bool {
        let route = Route::new(points.to_vec());
        let mut others = self.cards.iter().filter(|other| **other != card);
        route.crosses(&self.servers) || others.any(|other| route.crosses(&other.inflated(2.0)))
    }

    /// The corners of a way from an upper card to the lane at `x`. It begins `gap` from the card,
    /// and if that is below it, at `port_x`.
    pub(super) fn way_down(&self, card: Rect, port_x: f64, gap: f64, x: f64) -> Vec<Point> {
        let (end, middle) = (Point::new(x, self.lane), card.centre().y);
        let port = Point::new(port_x, card.bottom() + gap);

        let side = if x < card.x { card.x - gap } else { card.right() + gap };
        let from_side = vec![Point::new(side, middle), Point::new(x, middle), end];
        let is_beside = x < card.x - gap - CORNER || card.right() + gap + CORNER < x;
        if is_beside && !self.is_blocked(&from_side, card) {
            return from_side;
        }
        let from_below = vec![port, Point::new(port_x, self.lane), end];
        if !self.is_blocked(&from_below, card) {
            return from_below;
        }
        // The gap below each row is free, and so is the room to the right of the rows below it.
        let lower = self.cards.iter().filter(|other| card.y < other.y);
        let around = lower.map(Rect::right).fold(port_x, f64::max) + 1.5 * CLEARANCE;
        let under = card.bottom() + CLEARANCE.max(gap);
        let corners = [(port_x, under), (around, under), (around, self.lane)];
        [&[port][..], &corners.map(|(x, y)| Point::new(x, y)), &[end]].concat()
    }
}
