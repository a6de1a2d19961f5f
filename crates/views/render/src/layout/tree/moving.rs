//! A tree while its clients or servers change places. Cards, lines and marks move with them.
//!
//! Nothing passes through anything else: an actor that would do so fades out at its old place, and
//! fades in at its new one.

use scene::geometry::{Point, Rect};
use scene::{ActorId, Order};

use super::{LineKind, TreeCard, TreeLayout, TreeLine, TreeMark, TreeText};
use crate::layout::{Route, Transition};

/// The part of a move in which an actor fades out, and that in which it fades in.
const FADE: f64 = 0.25;
/// A text that moves farther than this has a new place.
const TEXT_SHIFT_MAX: f64 = 30.0;

impl TreeLayout {
    /// Whether the servers and clients stand as they do in another layout of the same run.
    pub fn has_places_of(&self, other: &Self) -> bool {
        let old_keys = |tree: &Self| -> Vec<String> {
            tree.old_sessions.iter().map(|card| card.key.clone()).collect()
        };
        self.clients == other.clients
            && self.sides == other.sides
            && self.is_bare == other.is_bare
            && old_keys(self) == old_keys(other)
    }

    /// The actors that do not slide here from `start`: new ones, and those that would pass others.
    pub(in crate::layout) fn entering(&self, start: &Self) -> Vec<ActorId> {
        let mut entering = self.clients.clone();
        entering.retain(|id| !start.clients.contains(id));
        entering.extend(overtakers(&start.clients, &self.clients));
        entering.extend(overtakers(&start.servers, &self.servers));
        entering
    }

    /// The client at one end of a link.
    pub(in crate::layout) fn client_of(&self, (from, to): (ActorId, ActorId)) -> ActorId {
        if self.clients.contains(&from) { from } else { to }
    }

    /// This tree on its way from `start`. `shift` gives the distance of an actor from its place.
    /// What is new appears when all have arrived, so that it covers nothing that is still moving.
    pub(in crate::layout) fn during(
        &self,
        transition: &Transition,
        start: &Self,
        shift: impl Fn(ActorId) -> Point,
    ) -> Self {
        let entering = self.entering(start);
        let card = |end: &TreeCard| {
            let from = start.all_cards().find(|it| it.key == end.key)?;
            let half = |bounds: Rect| Point::new(bounds.width / 2.0, bounds.height / 2.0);
            let centre = transition.blend(from.bounds.centre(), end.bounds.centre());
            let half = transition.blend(half(from.bounds), half(end.bounds));
            Some(TreeCard { bounds: Rect::around(centre, half), ..end.clone() })
        };
        let route = |end: &TreeLine| {
            let from = start.lines.iter().find(|it| it.key == end.key)?;
            Some(transition.blend_route(&from.route, &end.route))
        };
        let line = |end: &TreeLine| Some(TreeLine { route: route(end)?, ..end.clone() });
        let notification = |(id, end): &(String, Route)| {
            let arrow = self.lines.iter().find(|line| line.route == *end);
            (id.clone(), arrow.and_then(route).unwrap_or_else(|| end.clone()))
        };
        let mark = |end: &TreeMark| {
            let actor = end.actor.filter(|actor| !entering.contains(actor))?;
            Some(TreeMark { area: end.area.moved(shift(actor)), ..*end })
        };
        let opacity = |id: &ActorId| {
            let was_there = start.clients.contains(id) || start.servers.contains(id);
            let progress = transition.progress();
            let leaving = if was_there { 1.0 - progress / FADE } else { 0.0 };
            (*id, leaving.max(1.0 - (1.0 - progress) / FADE).max(0.0))
        };
        // Only a text that keeps its place in the picture stays: the others would cross a node.
        let text = |end: &TreeText| {
            let from = start.texts.iter().find(|it| it.text == end.text)?;
            let at = transition.blend(from.at, end.at);
            (from.at.distance(end.at) < TEXT_SHIFT_MAX).then(|| TreeText { at, ..end.clone() })
        };
        let mut corners = self.corners.clone();
        if start.axis == self.axis {
            for (corner, from) in corners.iter_mut().zip(&start.corners) {
                *corner = transition.blend(*from, *corner);
            }
        }
        let lines = self.lines.iter().filter(|it| it.kind != LineKind::Wall);
        Self {
            cards: self.cards.iter().filter_map(card).collect(),
            old_sessions: self.old_sessions.iter().filter_map(card).collect(),
            lines: lines.filter_map(line).collect(),
            marks: self.marks.iter().filter_map(mark).collect(),
            texts: self.texts.iter().filter_map(text).collect(),
            area: crate::shapes::polygon_path(&corners),
            corners,
            notifications: self.notifications.iter().map(notification).collect(),
            fading: entering.iter().map(opacity).collect(),
            ..self.clone()
        }
    }
}

/// The actors without which the others have the same order in both rows.
fn overtakers(before: &[ActorId], after: &[ActorId]) -> Vec<ActorId> {
    let mut before = before.to_vec();
    before.retain(|id| after.contains(id));
    let mut sorted = before.clone();
    sorted.order_by_key(|id| after.iter().position(|other| other == id));
    let mut overtakers = Vec::new();
    loop {
        let passed = |(from, id): (usize, &ActorId)| {
            let to = sorted.iter().position(|other| other == id)?;
            (from != to).then_some((from.abs_diff(to), to, *id))
        };
        let Some((.., farthest)) = before.iter().enumerate().filter_map(passed).max() else {
            return overtakers;
        };
        before.retain(|id| *id != farthest);
        sorted.retain(|id| *id != farthest);
        overtakers.push(farthest);
    }
}
