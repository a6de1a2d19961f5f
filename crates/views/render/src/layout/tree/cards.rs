//! Places the cards of a tree in their rows, and fits their text.

use scene::geometry::{Point, Rect, clamp, to_f64};
use scene::{
    Gauge, Order, Prominence, Scene, Subject, Tone, TreeChange, TreeCommand, TreeNode, TreePanel,
    TreeShape, TreeWatcher,
};

use super::actors::is_silent;
use super::frame::{ActorPosition, Frame, UPPER_CARD};
use super::outline::{Item, Row};
use super::{TreeCard, TreeItem, TreeText};
use crate::layout::cell::Axis;
use crate::layout::{Anchor, GaugeBar};
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;
use crate::tree::describe;

/// The size of the names in a row, if all of them fit.
const LARGE: f64 = 16.0;
/// How much larger the leaves are in a tree that has little else.
const BARE_SCALE: f64 = 1.6;
/// The padding at the sides of a card's text: the minimum, and the default.
const INSET_MIN: f64 = 4.0;
const INSET: f64 = 13.0;
/// The distance between two cards, and between a name and the note beside it.
const GAP: f64 = 8.0;
/// The width of a leaf whose text is short, and of the widest card.
const LEAF_WIDTH: f64 = 136.0;
const WIDTH_MAX: f64 = 240.0;
/// The height of a line below the name of a leaf.
const LINE: f64 = 15.0;

/// One card for each item.
pub(super) fn lay_out(
    scene: &Scene,
    panel: &TreePanel,
    frame: &Frame,
    items: &[Item],
) -> Vec<TreeCard> {
    let contents: Vec<Content> = items.iter().map(|item| Content::new(panel, item)).collect();
    let mut grid = Grid { panel, frame, items, contents: &contents, boxes: Vec::new() };
    grid.place();
    let is_large = |row: Row| {
        let mut all = grid.row(row).into_iter();
        all.all(|it| contents[it].name_width(LARGE) + 2.0 * INSET_MIN + 6.0 <= grid.boxes[it].width)
    };
    let mut cards = Vec::new();
    for (index, key) in keys(panel, items).into_iter().enumerate() {
        let (item, bounds) = (&items[index], grid.boxes[index]);
        if 0 < item.folded {
            let parent = item.parent.map(|parent| panel.nodes[items[parent].node].id);
            let next = panel.nodes[item.node].id;
            cards.push(fold(TreeItem::Fold { parent, next }, key, item.folded, bounds));
        } else {
            let size = match item.row {
                Row::Leaves if frame.is_bare && is_large(item.row) => LARGE * BARE_SCALE,
                row if is_large(row) => LARGE,
                Row::Leaves | Row::Upper(_) => Face::Name.size(),
            };
            cards.push(card(scene, panel, item, &contents[index], Slot { key, bounds, size }));
        }
    }
    cards
}

/// Where a card goes.
struct Slot {
    /// See [`TreeCard::key`].
    key: String,
    bounds: Rect,
    /// The font size of the names in its row.
    size: f64,
}

/// The card of one node.
fn card(scene: &Scene, panel: &TreePanel, item: &Item, content: &Content, slot: Slot) -> TreeCard {
    let Slot { key, bounds, size } = slot;
    let node = &panel.nodes[item.node];
    let has_room_below_name = size + LINE + 4.0 <= bounds.height;
    let (texts, bar) = match item.row {
        Row::Leaves if has_room_below_name => content.stacked(node, bounds, size),
        Row::Leaves | Row::Upper(_) => (content.in_line(bounds, size), None),
    };
    let prominence = prominence(scene, panel, item.node);
    let gauge = match bar {
        Some((gauge, area)) if is_renewed(scene, panel, node) => Some(GaugeBar::bare(gauge, area)),
        Some((gauge, area)) if prominence == Prominence::Highlighted => {
            Some(GaugeBar::stressed(gauge, area))
        }
        Some((gauge, area)) => Some(GaugeBar::inline(gauge, area)),
        None => None,
    };
    let owner = node.owner.and_then(|owner| panel.watchers.get(owner as usize));
    TreeCard {
        item: TreeItem::Node(node.id),
        key,
        path: node.path.clone(),
        bounds,
        texts,
        gauge,
        shape: node.shape,
        change: node.change,
        tone: node.tone,
        owner_tone: owner.and_then(|owner| scene.client_tone(owner.actor)),
        prominence,
        tooltip: describe(node),
    }
}

/// The [`TreeCard::key`] of each item.
fn keys(panel: &TreePanel, items: &[Item]) -> Vec<String> {
    let mut keys: Vec<String> = Vec::new();
    for item in items {
        let above = item.parent.map_or("", |parent| &keys[parent]);
        let name = if 0 < item.folded { "+" } else { &panel.nodes[item.node].short_name };
        let mut key = format!("{above}/{name}");
        // Long names can have the same short form.
        while keys.contains(&key) {
            key.push('+');
        }
        keys.push(key);
    }
    keys
}

/// Whether a healthy candidate keeps the node alive, so that its remaining time is of no interest.
fn is_renewed(scene: &Scene, panel: &TreePanel, node: &TreeNode) -> bool {
    let owner = node.owner.and_then(|owner| panel.watchers.get(owner as usize));
    owner.is_some_and(|owner| {
        matches!(owner.command, Some(TreeCommand::Resign(_)))
            && node.old_session.is_none()
            && !is_silent(scene, owner.actor)
    })
}

/// A node is dimmed only if the spotlight is on another node, or on clients that neither own nor
/// watch it. A sentence about the servers is usually about what they store, too.
fn prominence(scene: &Scene, panel: &TreePanel, index: usize) -> Prominence {
    let (node, spotlight) = (&panel.nodes[index], &scene.spotlight);
    let is_highlighted =
        |watcher: &TreeWatcher| spotlight.of_actor(watcher.actor) == Prominence::Highlighted;
    let watchers = panel.watches.iter().filter(|it| it.node as usize == index).map(|it| it.watcher);
    let mut related = watchers.chain(node.owner).filter_map(|it| panel.watchers.get(it as usize));
    let is_elsewhere = spotlight.subjects.iter().any(|it| matches!(it, Subject::Key(_)))
        || (node.owner.is_some() && panel.watchers.iter().any(is_highlighted));
    match spotlight.prominence(&Subject::Key(node.path.clone())) {
        Prominence::Receded if !is_elsewhere || related.any(is_highlighted) => Prominence::Normal,
        own @ (Prominence::Normal | Prominence::Highlighted | Prominence::Receded) => own,
    }
}

fn fold(item: TreeItem, key: String, count: usize, bounds: Rect) -> TreeCard {
    let long = format!("+{count} more");
    let fits = measure::width(&long, Face::Note) + 2.0 * INSET_MIN <= bounds.width;
    let text = if fits { long } else { format!("+{count}") };
    TreeCard {
        item,
        key,
        path: String::new(),
        bounds,
        texts: vec![TreeText::new(
            text,
            Point::new(0.0, 4.0),
            Anchor::Middle,
            Face::Note,
            Tone::Plain,
        )],
        gauge: None,
        shape: TreeShape::Dotted,
        change: TreeChange::None,
        tone: Tone::Plain,
        owner_tone: None,
        prominence: Prominence::Normal,
        tooltip: format!("{count} more: show the next one"),
    }
}

/// The text of a card, before it is fitted.
struct Content {
    name: String,
    value: String,
    note: String,
    /// The colour of the note.
    tone: Tone,
}

impl Content {
    fn new(panel: &TreePanel, item: &Item) -> Self {
        let node = &panel.nodes[item.node];
        if 0 < item.folded {
            let name = format!("+{}", item.folded);
            return Self { name, value: String::new(), note: "more".to_owned(), tone: Tone::Plain };
        }
        let (note, tone) = match node.change {
            TreeChange::Deleted => ("deleted".to_owned(), Tone::Bad),
            _ if !node.differs.is_empty() && node.owner.is_none() => {
                let separator = if node.badge.is_empty() { "" } else { " · " };
                (format!("{}{separator}{}", node.badge, node.differs), Tone::Warning)
            }
            TreeChange::None | TreeChange::New | TreeChange::Changed => {
                (node.note.clone(), node.tone)
            }
        };
        let is_cut = item.skips_levels && !panel.style.is_list;
        let name = format!("{}{}", if is_cut { "…/" } else { "" }, node.short_name);
        Self { name, value: node.value.clone(), note, tone }
    }

    fn name_width(&self, size: f64) -> f64 {
        name_width(&self.name, size)
    }

    fn title(&self) -> String {
        if self.value.is_empty() {
            self.name.clone()
        } else {
            format!("{} = {}", self.name, self.value)
        }
    }

    /// The width of a card that shows everything.
    fn width(&self, row: Row) -> f64 {
        let (title, note) =
            (name_width(&self.title(), LARGE), measure::width(&self.note, Face::Note));
        let text = match row {
            Row::Leaves => title.max(note),
            Row::Upper(_) if self.note.is_empty() => title,
            Row::Upper(_) => title + GAP + note,
        };
        card_width(text)
    }

    /// The name with its value if both fit, and otherwise the name and the value that is left over.
    fn heading(&self, room: f64, size: f64) -> (TreeText, Option<String>) {
        let title = self.title();
        let both = [size, Face::Name.size()].into_iter().find(|it| name_width(&title, *it) <= room);
        let (text, size, rest) = if let Some(size) = both {
            (title, size, None)
        } else {
            let size = if self.name_width(size) <= room { size } else { SIZE_MIN };
            let name = measure::fit_middle(&self.name, room * Face::Name.size() / size);
            (name, size, (!self.value.is_empty()).then(|| format!("= {}", self.value)))
        };
        let text = TreeText::new(text, Point::default(), Anchor::Middle, Face::Name, Tone::Plain);
        (TreeText { size, ..text }, rest)
    }

    /// The name, and the note beside it if there is space.
    fn in_line(&self, bounds: Rect, size: f64) -> Vec<TreeText> {
        let room = bounds.width - 2.0 * INSET_MIN;
        let (name, _) = self.heading(room, size);
        let (width, note) = (name.bounds().width, measure::width(&self.note, Face::Note));
        let y = name.size * 0.33;
        if self.note.is_empty() || room < width + GAP + note {
            return vec![TreeText { at: Point::new(0.0, y), ..name }];
        }
        let end = Point::new(f64::midpoint(width + GAP, note), y);
        let note = TreeText::new(self.note.clone(), end, Anchor::End, Face::Note, self.tone);
        vec![TreeText { at: Point::new(-end.x, y), anchor: Anchor::Start, ..name }, note]
    }

    /// The name, and below it the note and the gauge. If only one of them fits, it is the gauge.
    fn stacked(
        &self,
        node: &TreeNode,
        bounds: Rect,
        size: f64,
    ) -> (Vec<TreeText>, Option<(Gauge, Rect)>) {
        let room = bounds.width - 2.0 * INSET_MIN;
        let (name, value) = self.heading(room, size);
        let gauge = node.gauge.filter(|_| 64.0 <= room);
        let has_space = gauge.is_none() || size + 2.0 * LINE + 6.0 <= bounds.height;
        let note = value.filter(|_| self.tone == Tone::Plain).unwrap_or_else(|| self.note.clone());
        let note = Some(measure::fit_parts(&note, Face::Note, room));
        let note = note.filter(|note| has_space && !note.is_empty());
        let lines = to_f64(usize::from(note.is_some()) + usize::from(gauge.is_some()));
        let y = size * 0.3 - lines * LINE / 2.0;
        let at = Point::new(0.0, y + LINE + 0.5);
        let note = note.map(|note| TreeText::new(note, at, Anchor::Middle, Face::Note, self.tone));
        let half = Point::new((room / 2.0 - 5.0).min(66.0), 4.0);
        let area = Rect::around(Point::new(0.0, y + lines * LINE - 3.0), half);
        let name = TreeText { at: Point::new(0.0, y), ..name };
        ([name].into_iter().chain(note).collect(), gauge.map(|gauge| (gauge, area)))
    }
}

fn card_width(text_width: f64) -> f64 {
    clamp(text_width + 2.0 * INSET, 48.0, WIDTH_MAX)
}

fn name_width(name: &str, size: f64) -> f64 {
    measure::width(name, Face::Name) * size / Face::Name.size()
}

/// The boxes of the items, while they are placed.
struct Grid<'a> {
    panel: &'a TreePanel,
    frame: &'a Frame,
    items: &'a [Item],
    contents: &'a [Content],
    boxes: Vec<Rect>,
}

impl Grid<'_> {
    /// Places the leaves, then each row above them.
    fn place(&mut self) {
        self.boxes = vec![Rect::default(); self.items.len()];
        self.place_leaves();
        let rows = (0..self.items.len())
            .take_while(|depth| !self.row(Row::Upper(*depth)).is_empty())
            .count();
        let trunk = (0..rows).take_while(|depth| self.row(Row::Upper(*depth)).len() == 1).count();
        let Frame { upper, middle, axis, .. } = *self.frame;
        // The lowest branches fan out, and need more height than the others.
        let pitch = clamp(upper.height / (to_f64(rows) + 0.35), UPPER_CARD + 8.0, 110.0);
        for depth in (0..rows).rev() {
            let row = self.row(Row::Upper(depth));
            let is_crowded = self.is_crowded(&row);
            let mut wanted = middle;
            let mut wanted_span = |index: &usize| {
                let below = self.children_middle(*index);
                let follows = trunk <= depth && axis == Axis::Columns;
                wanted = below.filter(|_| follows).unwrap_or(wanted);
                let content = &self.contents[*index];
                // Values and notes give way to the names of their neighbours.
                let width = if is_crowded {
                    card_width(content.name_width(LARGE))
                } else {
                    content.width(Row::Upper(depth))
                };
                (*index, wanted, width)
            };
            let spans = spread(row.iter().map(&mut wanted_span).collect(), upper.x, upper.width);
            for (index, x, width) in spans {
                self.boxes[index] =
                    Rect::new(x, upper.y + to_f64(depth) * pitch, width, UPPER_CARD);
            }
        }
    }

    /// Whether equal shares of an upper row would cut one of its names.
    fn is_crowded(&self, row: &[usize]) -> bool {
        let share = (self.frame.upper.width + GAP) / to_f64(row.len()) - GAP;
        row.iter().any(|index| share - 2.0 * INSET_MIN < self.contents[*index].name_width(SIZE_MIN))
    }

    /// An owned leaf is next to its owner. Others use the free places, or share the whole row.
    fn place_leaves(&mut self) {
        let Frame { leaves, axis, pitch, leaf_height, ref clients, .. } = *self.frame;
        let (row, line) = (self.row(Row::Leaves), axis.rect(leaves));
        let along = |position: &ActorPosition| axis.point(position.centre).x;
        let owner = |index: &usize| {
            let item = &self.items[*index];
            if 0 < item.folded
                || super::queue::yields_column(self.panel, &self.panel.nodes[item.node])
            {
                return None;
            }
            self.frame.owner(self.panel, &self.panel.nodes[item.node])
        };
        let owners: Vec<&ActorPosition> = row.iter().filter_map(owner).collect();
        let free =
            clients.iter().filter(|position| owners.iter().all(|it| it.centre != position.centre));
        let free: Vec<f64> = free.map(along).collect();
        let (others, mut placed) = (row.len() - owners.len(), 0);
        let wanted_span = |(order, index): (usize, &usize)| {
            let share = (line.width / to_f64(row.len())).min(pitch.max(LEAF_WIDTH * 0.5));
            let offset = to_f64(order) - (to_f64(row.len()) - 1.0) / 2.0;
            let middle = clients.first().zip(clients.last());
            let middle = middle.map_or(line.centre().x, |(a, b)| f64::midpoint(along(a), along(b)));
            let wanted = match owner(index) {
                Some(position) => along(position),
                None if owners.is_empty() => middle + offset * share,
                None => {
                    placed += 1;
                    let index = (placed - 1) * free.len().min(others) / others;
                    free.get(index).copied().unwrap_or_else(|| line.right())
                }
            };
            let size = match axis {
                Axis::Rows => leaf_height,
                Axis::Columns if self.frame.is_bare => {
                    self.contents[*index].width(Row::Leaves).max(LEAF_WIDTH) * BARE_SCALE
                }
                Axis::Columns
                    if self.frame.occupants().count() < row.len() && owner(index).is_none() =>
                {
                    self.contents[*index].width(Row::Leaves)
                }
                Axis::Columns => self.contents[*index].width(Row::Leaves).max(LEAF_WIDTH),
            };
            let gutter = if axis == Axis::Columns { pitch * 0.12 } else { 0.0 };
            let limit = if owner(index).is_some() { pitch - GAP.max(gutter) } else { size };
            (*index, wanted, size.min(limit))
        };
        let mut spans: Vec<_> = row.iter().enumerate().map(wanted_span).collect();
        // A client can own two nodes of a queue. The older one stays ahead of those behind it.
        for index in (1..spans.len()).rev() {
            let [ahead, behind] = [index - 1, index].map(|it| spans[it].0);
            let are_siblings = self.items[ahead].parent == self.items[behind].parent;
            if are_siblings && owner(&ahead).and(owner(&behind)).is_some() {
                spans[index - 1].1 = spans[index - 1].1.min(spans[index].1);
            }
        }
        for (index, x, width) in spread(spans, line.x, line.width) {
            self.boxes[index] = axis.rect(Rect { x, width, ..line });
        }
    }

    fn row(&self, row: Row) -> Vec<usize> {
        (0..self.items.len()).filter(|index| self.items[*index].row == row).collect()
    }

    /// The middle between the outermost children of an item.
    fn children_middle(&self, parent: usize) -> Option<f64> {
        let children =
            self.items.iter().zip(&self.boxes).filter(|(it, _)| it.parent == Some(parent));
        let all = children.map(|(_, bounds)| *bounds).reduce(|all, bounds| all.union(&bounds))?;
        Some(all.centre().x)
    }
}

/// Lines up spans without overlap, each as near to its wanted centre as the others allow (pool
/// adjacent violators). The widest are narrowed until all fit.
///
/// A span is an index, a wanted centre and a size; in the result, an index, a start and a size.
fn spread(mut spans: Vec<(usize, f64, f64)>, start: f64, length: f64) -> Vec<(usize, f64, f64)> {
    spans.order_by(|a, b| a.1.total_cmp(&b.1));
    let total = |limit: f64| spans.iter().map(|span| span.2.min(limit) + GAP).sum::<f64>() - GAP;
    let mut limit = WIDTH_MAX;
    while 8.0 < limit && length < total(limit) {
        limit -= 2.0;
    }
    let slack = (length - total(limit)).max(0.0);
    // Neighbours that touch form a pool: the sum of their wanted shifts, and their number.
    let (mut pools, mut packed) = (Vec::<(f64, usize)>::new(), start);
    for (_, at, size) in &mut spans {
        *size = size.min(limit);
        let mut pool = (*at - *size / 2.0 - packed, 1);
        let mean = |(sum, count): (f64, usize)| sum / to_f64(count);
        while let Some(last) = pools.pop_if(|last| mean(pool) < mean(*last)) {
            pool = (pool.0 + last.0, pool.1 + last.1);
        }
        pools.push(pool);
        *at = packed;
        packed += *size + GAP;
    }
    let shifts = pools.into_iter().flat_map(|(sum, count)| {
        std::iter::repeat_n(clamp(sum / to_f64(count), 0.0, slack), count)
    });
    spans
        .into_iter()
        .zip(shifts)
        .map(|((index, at, size), shift)| (index, at + shift, size))
        .collect()
}
