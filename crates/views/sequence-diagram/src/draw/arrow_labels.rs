//! The labels of arrows. A broadcast has one, and so do equal replies. If they would still crowd
//! the arrows, only the latest kinds of messages are labelled, each once, and none that recedes.

use render::cast::{Colour, MessageLook, Text};
use render::layout::Anchor;
use render::measure::{Face, width};
use scene::{Order, Point, Prominence, Rect, Tone};

use super::Painter;
use super::arrows::PlacedArrow;
use super::phases::Phase;
use crate::drawing::Item;

const FACE: Face = Face::Tag;
const HEIGHT: f64 = 18.0;
/// Only the latest broadcasts are candidates for a label.
const BROADCASTS_MAX: usize = 80;
/// The number of arrows of a broadcast on which its label is tried.
const COPIES_MAX: usize = 4;
/// The part of the lanes' area beyond which labels crowd it.
const COVER_MAX: f64 = 0.06;
/// The horizontal distance that the labels of a crowded diagram keep from each other.
const SPREAD: f64 = 24.0;

/// The arrows that share a label.
struct Broadcast<'a> {
    text: String,
    /// The latest first. A lost copy is among them only if all are lost.
    copies: Vec<&'a PlacedArrow<'a>>,
}

/// A label with its area.
type Pill<'a> = (&'a Broadcast<'a>, Rect);

impl Broadcast<'_> {
    fn half_size(&self) -> Point {
        Point::new((width(&self.text, FACE) / 2.0 + 6.0).max(HEIGHT / 2.0), HEIGHT / 2.0)
    }

    fn is_lost(&self) -> bool {
        self.copies[0].arrow.is_lost()
    }

    /// The name and the colour of its message, and whether it is lost.
    fn kind(&self) -> (&str, Tone, bool) {
        let arrow = self.copies[0].arrow;
        (arrow.message.view.tag.name(), Painter::arrow_tone(arrow), self.is_lost())
    }
}

impl Painter<'_> {
    /// Labels the subjects first, then the lost messages, and then the latest.
    pub(super) fn arrow_labels(&mut self, arrows: &[PlacedArrow<'_>], phases: &[Phase]) {
        let mut broadcasts = self.broadcasts(arrows, phases);
        broadcasts.order_by_key(|it| {
            (self.label_prominence(it) != Prominence::Highlighted, !it.is_lost())
        });
        let mut pills = self.all_pills(&broadcasts);
        if self.is_crowded(&pills) {
            pills = self.few_pills(&broadcasts, arrows);
        }
        for (broadcast, area) in pills {
            self.pill(broadcast, area);
        }
    }

    fn label_prominence(&self, broadcast: &Broadcast<'_>) -> Prominence {
        self.prominence(broadcast.copies[0].arrow)
    }

    fn is_crowded(&self, pills: &[Pill<'_>]) -> bool {
        let cover: f64 = pills.iter().map(|(_, area)| area.width * area.height).sum();
        COVER_MAX * self.area.width * self.area.height < cover
    }

    /// A label for every broadcast that has room for one.
    fn all_pills<'a>(&self, broadcasts: &'a [Broadcast<'a>]) -> Vec<Pill<'a>> {
        let mut pills: Vec<Pill<'a>> = Vec::new();
        for broadcast in broadcasts {
            let is_apart =
                |area: &Rect| !pills.iter().any(|(_, it)| it.overlaps(&area.inflated(2.0)));
            let area =
                self.positions(broadcast).find(|it| self.is_free(it.inflated(1.0)) && is_apart(it));
            pills.extend(area.map(|area| (broadcast, area)));
        }
        pills
    }

    /// One label for each kind of message, well apart, and where it covers the fewest arrows.
    fn few_pills<'a>(
        &self,
        broadcasts: &'a [Broadcast<'a>],
        arrows: &[PlacedArrow<'_>],
    ) -> Vec<Pill<'a>> {
        let covered = |area: &Rect| arrows.iter().filter(|it| area.crosses(it.from, it.to)).count();
        let mut pills: Vec<Pill<'a>> = Vec::new();
        for broadcast in
            broadcasts.iter().filter(|it| self.label_prominence(it) != Prominence::Receded)
        {
            if self.is_crowded(&pills) || pills.iter().any(|(it, _)| it.kind() == broadcast.kind())
            {
                continue;
            }
            let (x, y) = if broadcast.is_lost() { (2.0, HEIGHT) } else { (SPREAD, self.pitch()) };
            let is_apart = |area: &Rect| {
                let around =
                    Rect::around(area.centre(), Point::new(area.width / 2.0 + x, y.max(HEIGHT)));
                !pills.iter().any(|(_, it)| it.overlaps(&around))
            };
            let free = self.positions(broadcast).filter(|it| self.is_free(it.inflated(1.0)));
            let area = free.filter(is_apart).min_by_key(covered);
            pills.extend(area.map(|area| (broadcast, area)));
        }
        pills
    }

    /// The latest broadcasts first. Under the heading of its phase, a label leaves out the name of
    /// the message, unless that is held.
    fn broadcasts<'a>(
        &self,
        arrows: &'a [PlacedArrow<'a>],
        phases: &[Phase],
    ) -> Vec<Broadcast<'a>> {
        let mut all: Vec<Broadcast<'a>> = Vec::new();
        for placed in arrows.iter().rev() {
            let (message, tag) = (&placed.arrow.message, &placed.arrow.message.view.tag);
            let is_similar = |other: &PlacedArrow<'_>| {
                let it = &other.arrow.message;
                (other.from.x - placed.from.x).abs() < self.unit / 2.0
                    && (it.from == message.from || it.to == message.to)
                    && it.view.tag == *tag
                    && other.arrow.hold == placed.arrow.hold
            };
            let has_heading = phases.iter().any(|phase| phase.covers(placed));
            let text = if has_heading && !placed.arrow.is_held() { tag.arguments() } else { tag };
            let is_faint = self.opacity(placed.arrow.end.map(|it| it.step)) < 1.0;
            if text.is_empty() || is_faint {
                continue;
            }
            match all.iter().position(|it| is_similar(it.copies[0])) {
                Some(index) => all[index].copies.push(placed),
                None if all.len() == BROADCASTS_MAX => break,
                None => {
                    let state = if placed.arrow.is_held() { " · held" } else { "" };
                    all.push(Broadcast { text: format!("{text}{state}"), copies: vec![placed] });
                }
            }
        }
        for Broadcast { copies, .. } in &mut all {
            let is_subject =
                |it: &&PlacedArrow<'_>| self.prominence(it.arrow) == Prominence::Highlighted;
            if copies.iter().any(is_subject) {
                copies.retain(is_subject);
            }
            if !copies.iter().all(|it| it.arrow.is_lost()) {
                copies.retain(|it| !it.arrow.is_lost());
            }
        }
        all
    }

    /// The candidate areas of a label: on each copy, preferably between two lanes.
    fn positions<'a>(&self, broadcast: &'a Broadcast<'_>) -> impl Iterator<Item = Rect> + use<'a> {
        let (half_size, pitch) = (broadcast.half_size(), self.pitch());
        let right_max = self.view.size.0 - half_size.x - 2.0;
        let is_held = broadcast.copies[0].arrow.is_held();
        let copies = broadcast.copies.iter().take(COPIES_MAX);
        let ends: Vec<(Point, Point)> = copies.map(|it| (it.from, it.to)).collect();
        ends.into_iter().filter(move |(from, to)| is_held || 12.0 < (to.y - from.y).abs()).flat_map(
            move |(from, to)| {
                let between_lanes =
                    [0.5, 1.5, 2.5].map(|lanes| lanes * pitch / (to.y - from.y).abs());
                let shares =
                    between_lanes.into_iter().filter(|it| *it < 0.9).chain([0.3, 0.65, 0.85]);
                shares.map(move |share| {
                    let at = from.lerp(to, share);
                    Rect::around(Point::new(at.x.min(right_max), at.y), half_size)
                })
            },
        )
    }

    fn pill(&mut self, broadcast: &Broadcast<'_>, area: Rect) {
        let arrow = broadcast.copies[0].arrow;
        let look = MessageLook {
            colour: Colour::of(Self::arrow_tone(arrow)).unwrap_or(Colour::Soft),
            kind: arrow.message.view.kind,
            is_moving: true,
            is_receded: broadcast.is_lost()
                || self.label_prominence(broadcast) == Prominence::Receded,
        };
        let (content, size) = (broadcast.text.clone(), FACE.size());
        let at = area.centre().offset(0.0, size * 0.35);
        let text = Text { content, at, anchor: Anchor::Middle, face: FACE, size };
        self.labels.extend(look.pill(area, text).iter().flat_map(|it| Item::of(it, self.theme)));
    }
}
