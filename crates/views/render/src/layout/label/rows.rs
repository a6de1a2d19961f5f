//! The content of a label from top to bottom: name, role, list, state, tally, gauge and alert.

use scene::geometry::to_f64;
use scene::{Actor, DirectoryEntry, Gauge, Group, Lifecycle, Scene, Shape, StateLine, Tally, Tone};

use super::{Emphasis, list, pips_width, width_min};
use crate::layout::cell::Cell;
use crate::layout::{Body, name};
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;

/// The maximum number of lines of one text.
const LINES_MAX: usize = 3;
/// The least height of a role on a chip, which a name leaves below itself.
const ROLE_HEIGHT: f64 = 17.0;

pub(super) struct Row {
    pub(super) content: Content,
    pub(super) rank: Rank,
}

pub(super) enum Content {
    /// The lines of one text, which are kept or omitted together.
    Text(Vec<String>, Face, Emphasis),
    Entries(Vec<Option<DirectoryEntry>>),
    Names(Vec<DirectoryEntry>),
    Tally(Tally),
    Gauge(Gauge),
    InlineGauge(Gauge),
}

/// The importance of a row, the highest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Name,
    Role,
    List,
    Alert,
    Gauge,
    Chip,
    Tally,
    State,
    Note,
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Density {
    Full,
    /// Uses a one-line gauge, and omits a role that the tier's title already states.
    Compact,
    /// Like `Compact`, but truncates a name and a role instead of wrapping them.
    Minimal,
}

impl Content {
    /// The height at a tightness from 0, the full line spacing, to 1, the smallest.
    pub(super) fn height(&self, tightness: f64) -> f64 {
        let (full, tight) = match self {
            Self::Text(_, Face::Headline, _) => (21.0, 17.0),
            Self::Text(_, _, emphasis) if emphasis.is_chip() => (19.0, 17.0),
            Self::Text(_, Face::Note, _) | Self::InlineGauge(_) => (16.0, 15.0),
            Self::Text(..) | Self::Tally(_) => (19.0, 15.0),
            Self::Entries(_) | Self::Names(_) => (list::LINE_HEIGHT, list::LINE_HEIGHT_MIN),
            Self::Gauge(_) => (28.0, 28.0),
        };
        let count = if let Self::Text(lines, ..) = self { lines.len() } else { 1 };
        to_f64(count) * (full + (tight - full) * tightness)
    }
}

pub(super) fn build(
    scene: &Scene,
    actor: &Actor,
    cell: &Cell,
    names: name::Place,
    density: Density,
) -> Vec<Row> {
    let role_lines_max = if density == Density::Minimal { 1 } else { LINES_MAX };
    let mut rows = Rows { all: Vec::with_capacity(4), width: cell.text.width, role_lines_max };
    if names.is_label_of(actor, cell.body) {
        rows.name(actor, cell, density);
    }
    match cell.body {
        Body::Node { .. } => rows.role(scene, actor, cell, density),
        Body::Card(_) if scene.is_directory() || is_round(actor) => rows.title(scene, actor),
        Body::Card(_) => rows.heading(scene, actor, density),
    }
    rows.list(actor);
    if let Some(gauge) = actor.gauge {
        let content = if density == Density::Full { Content::Gauge } else { Content::InlineGauge };
        rows.all.push(Row { content: content(gauge), rank: Rank::Gauge });
    }
    actor.state.iter().for_each(|line| rows.state(line));
    if actor.state.is_empty() && actor.tally.is_none() {
        rows.caption(actor);
    }
    actor.tally.into_iter().for_each(|tally| rows.tally(tally));
    if !actor.alert.is_empty() {
        let with_cross = format!("✕ {}", actor.alert);
        let fits = rows.fits(&with_cross, Face::Role, Emphasis::Alert);
        let text = if fits { &with_cross } else { &actor.alert };
        rows.text(text, Face::Role, Emphasis::Alert, Rank::Alert);
    }
    rows.all
}

struct Rows {
    all: Vec<Row>,
    width: f64,
    role_lines_max: usize,
}

impl Rows {
    /// Adds the display name, as large as it fits.
    fn name(&mut self, actor: &Actor, cell: &Cell, density: Density) {
        let height = cell.text.height - ROLE_HEIGHT;
        let lines_max = if density == Density::Minimal { 1 } else { name::lines_within(height) };
        let (lines, mut face) = name::lines(&actor.display_name, self.width, lines_max);
        let is_ample = density == Density::Full && name::HEIGHT <= height;
        if is_ample && self.fits(&actor.display_name, Face::Headline, Emphasis::Normal) {
            face = Face::Headline;
        }
        let content = Content::Text(lines, face, name::emphasis(actor));
        self.all.push(Row { content, rank: Rank::Name });
    }

    /// Adds the first line beside a node: its role, and its fault if it has one.
    fn role(&mut self, scene: &Scene, actor: &Actor, cell: &Cell, density: Density) {
        let role = actor.role.as_str();
        let emphasis = match actor.lifecycle {
            Lifecycle::Crashed | Lifecycle::Wiped => Emphasis::Muted(Tone::Plain),
            Lifecycle::Up | Lifecycle::Paused if actor.shape == Shape::Spiked => {
                Emphasis::Filled(Tone::Bad)
            }
            Lifecycle::Up | Lifecycle::Paused if actor.is_leader => Emphasis::Leader,
            Lifecycle::Up | Lifecycle::Paused => Emphasis::Normal,
        };
        let fault = fault(scene, actor);
        // What has no room in the body comes here.
        let has_value = !actor.value.is_empty();
        let name = if has_value { id(actor) } else { "" };
        let lacks_mark = (has_value || cell.body.is_small()) && !actor.lifecycle.is_down();
        let mark = if lacks_mark { &*actor.mark } else { "" };
        let is_plain = emphasis == Emphasis::Normal && joined([name, fault, mark]).is_empty();
        let is_stated =
            (density != Density::Full || scene.is_directory()) && is_in_title(scene, role);
        // Alice's card says that she is a client.
        let is_obvious = actor.is_named() && role == "Client";
        if is_plain && (is_stated || is_obvious) {
            return;
        }
        let mut text =
            if actor.lifecycle.is_down() { fault.to_owned() } else { joined([name, role, fault]) };
        // Without a second line the role comes first: a region or a badge shows the fault too.
        // Of a role that is still too long, the first word says most: `Byzantine`.
        let first_word = role.split(' ').next().unwrap_or(role);
        for shorter in [role, first_word] {
            let is_too_long = self.role_lines_max == 1 && !self.fits(&text, Face::Text, emphasis);
            if is_too_long && !actor.lifecycle.is_down() {
                text = joined([name, shorter]);
            }
        }
        // The sides of a partition use the word for what is possible now, not for a past choice.
        let names_quorum = actor.in_quorum && scene.partition.sides.is_empty();
        let longer = joined([&text, mark, if names_quorum { "quorum" } else { "" }]);
        let fits = self.fits(&longer, Face::Role, emphasis);
        self.text(if fits { &longer } else { &text }, Face::Role, emphasis, Rank::Role);
    }

    /// Adds the first lines of a box or a card: its name, role and headline.
    fn heading(&mut self, scene: &Scene, actor: &Actor, density: Density) {
        let (name, Actor { role, headline, .. }) = (id(actor), actor);
        let (fault, muted) = (fault(scene, actor), Emphasis::Muted(Tone::Plain));
        if actor.lifecycle.is_down() {
            self.text(&joined([name, fault]), Face::Role, muted, Rank::Role);
        } else if headline.is_empty() || actor.group == Group::Client {
            let text = joined([format!("{role} {name}").trim_end(), fault]);
            self.text(&text, Face::Role, Emphasis::Normal, Rank::Role);
        } else {
            let emphasis = if actor.is_leader { Emphasis::Leader } else { muted };
            self.text(&joined([name, role, fault]), Face::Note, emphasis, Rank::Role);
            let face = if density == Density::Full { Face::Headline } else { Face::Role };
            self.text(headline, face, Emphasis::Normal, Rank::Role);
        }
    }

    /// Adds the heading of a node that is drawn as a card: its name, then its fault or else its role.
    fn title(&mut self, scene: &Scene, actor: &Actor) {
        let role = if is_in_title(scene, &actor.role) { "" } else { &actor.role };
        let detail = Some(fault(scene, actor)).filter(|fault| !fault.is_empty()).unwrap_or(role);
        let emphasis = match actor.lifecycle {
            Lifecycle::Crashed | Lifecycle::Wiped => Emphasis::Muted(Tone::Plain),
            Lifecycle::Up | Lifecycle::Paused if actor.is_leader => Emphasis::Leader,
            Lifecycle::Up | Lifecycle::Paused => Emphasis::Normal,
        };
        let text = joined([id(actor), detail]);
        let is_too_long = self.role_lines_max == 1 && !self.fits(&text, Face::Text, emphasis);
        self.text(if is_too_long { id(actor) } else { &text }, Face::Role, emphasis, Rank::Role);
    }

    /// Adds a server's table, in which every entry has a fixed slot, or a client's list of names.
    fn list(&mut self, actor: &Actor) {
        let row = |content| Row { content, rank: Rank::List };
        if actor.group == Group::Client {
            let entries: Vec<DirectoryEntry> = actor.entries.iter().flatten().cloned().collect();
            let lines = entries.chunks(list::names_per_line(self.width));
            self.all.extend(lines.map(|line| row(Content::Names(line.to_vec()))));
        } else {
            let columns = list::columns(actor.entries.len(), self.width);
            self.all.extend(actor.entries.chunks(columns).map(|line| {
                let mut slots = line.to_vec();
                slots.resize(columns, None);
                row(Content::Entries(slots))
            }));
        }
    }

    fn state(&mut self, line: &StateLine) {
        let (emphasis, rank) = match (line.is_strong, line.tone) {
            (true, tone) => (Emphasis::Filled(tone), Rank::Chip),
            (false, Tone::Plain) => (Emphasis::Normal, Rank::State),
            (false, tone) => (Emphasis::Outlined(tone), Rank::State),
        };
        self.text(&line.text, Face::Text, emphasis, rank);
    }

    /// Adds the first two parts of the caption, for a node without state lines.
    fn caption(&mut self, actor: &Actor) {
        let tone = if actor.group == Group::Client { actor.tone } else { Tone::Plain };
        for part in actor.caption.iter().take(2) {
            self.text(part, Face::Text, Emphasis::Muted(tone), Rank::Note);
        }
    }

    /// Adds a tally, without its pips if they do not fit.
    fn tally(&mut self, tally: Tally) {
        let text = tally.describe();
        if pips_width(tally) + width_min(&text, Face::Text) <= self.width {
            self.all.push(Row { content: Content::Tally(tally), rank: Rank::Tally });
        } else {
            self.text(&text, Face::Text, Emphasis::Normal, Rank::Tally);
        }
    }

    fn fits(&self, text: &str, face: Face, emphasis: Emphasis) -> bool {
        width_min(text, face) + emphasis.padding() <= self.width
    }

    /// Adds a text, wrapped if it is too wide for one line. A role is truncated if necessary; any
    /// other text is shown in full or omitted.
    fn text(&mut self, text: &str, face: Face, emphasis: Emphasis, rank: Rank) {
        // Regular type is narrower than bold type.
        let face =
            if face == Face::Note || self.fits(text, face, emphasis) { face } else { Face::Text };
        let width = (self.width - emphasis.padding()) * face.size() / SIZE_MIN + 0.01;
        let lines_max = if rank == Rank::Role { self.role_lines_max } else { LINES_MAX };
        let lines = measure::wrap(text, face, width, lines_max);
        let is_whole = lines.last().is_some_and(|last| text.ends_with(last));
        if is_whole || (rank == Rank::Role && !lines.is_empty()) {
            self.all.push(Row { content: Content::Text(lines, face, emphasis), rank });
        }
    }
}

/// The id as a label shows it. A named node has its name in a line of its own instead.
fn id(actor: &Actor) -> &str {
    if actor.is_named() { "" } else { &actor.name }
}

const fn is_round(actor: &Actor) -> bool {
    !matches!(actor.shape, Shape::Box | Shape::Card)
}

fn is_in_title(scene: &Scene, role: &str) -> bool {
    scene.tiers.iter().any(|tier| tier.role == role)
}

fn fault(scene: &Scene, actor: &Actor) -> &'static str {
    let mut sides = scene.partition.sides.iter();
    let has_company = sides.any(|side| 1 < side.actors.len() && side.actors.contains(&actor.id));
    match actor.lifecycle {
        Lifecycle::Crashed => "crashed",
        Lifecycle::Wiped => "disk lost",
        Lifecycle::Paused => "paused",
        Lifecycle::Up if scene.is_isolated(actor) && !has_company => "isolated",
        Lifecycle::Up => "",
    }
}

fn joined<const N: usize>(parts: [&str; N]) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}
