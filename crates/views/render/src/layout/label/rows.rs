//! The content of a label from top to bottom: name, role, thing, list, state, tally, gauge and
//! alert. A label says what is unusual, and stresses what a caption says of its node.

use scene::geometry::to_f64;
use scene::{
    Actor, DirectoryEntry, Gauge, Group, Lifecycle, Prominence, Scene, Standing, StateLine,
    Subject, Tally, Tone,
};

use super::{Emphasis, list, pips_width, width_min};
use crate::layout::cell::Cell;
use crate::layout::{is_small, name};
use crate::measure::{self, Face};
use crate::shapes::SIZE_MIN;

/// The maximum number of lines of one text.
const LINES_MAX: usize = 3;
/// The least height of a role on a chip, which a name leaves below itself.
const ROLE_HEIGHT: f64 = 17.0;
/// More subjects than this are a group, and none of them is the point by itself.
const SINGLE_SUBJECTS_MAX: usize = 3;
/// The roles that say no more than a body without a crown does.
const OBVIOUS_ROLES: [&str; 4] = ["Server", "Client", "Storage", "Follower"];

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
    /// Uses a one-line gauge, and omits a role that a crown or a badge shows.
    Compact,
    /// Like `Compact`, but truncates a name and a role instead of wrapping them.
    Minimal,
}

impl Content {
    /// The height at a tightness from 0, the full line spacing, to 1, the smallest.
    pub(super) fn height(&self, tightness: f64) -> f64 {
        let (full, tight) = match self {
            Self::Text(_, _, Emphasis::Card(..)) => (28.0, 21.0),
            Self::Text(_, Face::Headline, _) => (23.0, 17.0),
            Self::Text(_, _, emphasis) if emphasis.is_chip() => (20.0, 17.0),
            Self::Text(_, Face::Note, _) | Self::InlineGauge(_) => (16.0, 15.0),
            Self::Text(..) | Self::Tally(_) => (18.0, 15.0),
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
    let spotlight = &scene.spotlight;
    let named = spotlight.facts.iter().filter(|(id, _)| *id == actor.id && spotlight.is_written);
    let is_subject = spotlight.of_actor(actor.id) == Prominence::Highlighted;
    let subjects = spotlight.subjects.iter().filter(|it| matches!(it, Subject::Actor(_)));
    let is_group = SINGLE_SUBJECTS_MAX < subjects.count();
    let mut rows = Rows {
        all: Vec::with_capacity(4),
        width: cell.text.width,
        role_lines_max,
        named: named.map(|(_, text)| text.as_str()).collect(),
        is_point: is_subject && spotlight.is_written && !is_group && !actor.lifecycle.is_down(),
        plain: if is_subject { Emphasis::Normal } else { Emphasis::Muted(Tone::Plain) },
    };
    if names.is_label_of(actor) {
        rows.name(actor, cell, density);
    }
    rows.role(scene, actor, cell, density);
    rows.thing(actor);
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
        let fits = rows.fits(&with_cross, Face::Headline, Emphasis::Alert);
        let text = if fits { &with_cross } else { &actor.alert };
        rows.text(text, Face::Headline, Emphasis::Alert, Rank::Alert);
    }
    rows.all
}

struct Rows<'a> {
    all: Vec<Row>,
    width: f64,
    role_lines_max: usize,
    /// The texts that the caption names.
    named: Vec<&'a str>,
    /// Whether the caption is about this node. If it names none of its lines, it is about them all.
    is_point: bool,
    /// The emphasis of an ordinary line.
    plain: Emphasis,
}

impl Rows<'_> {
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

    /// Adds the first line beside a node: its fault, or a role that is not the usual one.
    fn role(&mut self, scene: &Scene, actor: &Actor, cell: &Cell, density: Density) {
        let fault = fault(scene, actor);
        // What has no room in the body comes here.
        let has_value = !actor.value.is_empty();
        let name = if has_value { id(actor) } else { "" };
        if actor.lifecycle.is_down() {
            let text = joined([name, fault]);
            return self.text(&text, Face::Role, Emphasis::Muted(Tone::Bad), Rank::Role);
        }
        // A caption on what an acceptor accepts shares a word with the role, but is not about it.
        let is_only_named = self.named == [&*actor.role];
        let role = if is_only_named || is_news(scene, actor, density) { &actor.role } else { "" };
        let is_stressed = self.named.contains(&role);
        let is_special = actor.standing != Standing::Ordinary
            || matches!(actor.tone, Tone::Warning | Tone::Bad)
            || !joined([name, fault]).is_empty();
        let (face, emphasis) = match actor.standing {
            _ if actor.is_byzantine => (Face::Role, Emphasis::Filled(Tone::Bad)),
            Standing::Deposed => (Face::Role, Emphasis::Muted(Tone::Bad)),
            _ if is_special => (Face::Role, Emphasis::Normal),
            Standing::Ordinary | Standing::Candidate | Standing::Leader => (Face::Text, self.plain),
        };
        let face = if is_stressed { Face::Headline } else { face };
        let mut text = joined([name, role, fault]);
        // Without a second line the role comes first: a region or a badge shows the fault too.
        // Of a role that is still too long, the first word says most: `Byzantine`.
        let first_word = role.split(' ').next().unwrap_or(role);
        for shorter in [role, first_word] {
            if self.role_lines_max == 1 && !self.fits(&text, Face::Text, emphasis) {
                text = joined([name, shorter]);
            }
        }
        let lacks_mark = has_value || is_small(cell.radius);
        if let Some(mark) = actor.long_mark(scene.epoch_name).filter(|_| lacks_mark) {
            let longer = [&mark, &actor.mark].map(|mark| joined([&text, mark]));
            text = longer.into_iter().find(|it| self.fits(it, face, emphasis)).unwrap_or(text);
        }
        // What a node keeps matters more than its ordinary role.
        let rank = if actor.thing.is_some() && !is_special { Rank::State } else { Rank::Role };
        if !text.is_empty() {
            self.text(&text, face, emphasis, rank);
        }
    }

    /// Adds the card of the thing that a node keeps, or as much of it as has room.
    fn thing(&mut self, actor: &Actor) {
        let Some(thing) = actor.thing.filter(|_| !actor.headline.is_empty()) else { return };
        let mut forms =
            [Emphasis::Card(thing, actor.tone), Emphasis::Outlined(actor.tone)].into_iter();
        let fitting = forms.find(|form| self.fits(&actor.headline, Face::Role, *form));
        let emphasis = fitting.unwrap_or(Emphasis::Normal);
        self.fact(&actor.headline, Face::Headline, emphasis, Rank::Role);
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

    /// Adds a line of state. One that the picture implies is spelt out only if the caption names it.
    fn state(&mut self, line: &StateLine) {
        if line.is_implied && !self.named.contains(&&*line.text) {
            return;
        }
        let (emphasis, rank) = match (line.is_strong, line.tone) {
            (true, tone) => (Emphasis::Filled(tone), Rank::Chip),
            (false, Tone::Plain) => (self.plain, Rank::State),
            (false, tone) => (Emphasis::Outlined(tone), Rank::State),
        };
        let face = if line.is_strong { Face::Role } else { Face::Text };
        self.fact(&line.text, face, emphasis, rank);
    }

    /// Adds the first two parts of the caption, for a node without state lines.
    fn caption(&mut self, actor: &Actor) {
        let tone = if actor.group == Group::Client { actor.tone } else { Tone::Plain };
        for part in actor.caption.iter().take(2) {
            let emphasis = if tone == Tone::Plain { self.plain } else { Emphasis::Muted(tone) };
            self.fact(part, Face::Text, emphasis, Rank::Note);
        }
    }

    /// Adds a tally, without its pips if they do not fit.
    fn tally(&mut self, tally: Tally) {
        if pips_width(tally) + width_min(&tally.brief(), Face::Role) <= self.width {
            self.all.push(Row { content: Content::Tally(tally), rank: Rank::Tally });
        } else {
            self.text(&tally.describe(), Face::Text, Emphasis::Normal, Rank::Tally);
        }
    }

    /// Adds a text, which is bold and one size larger if it is wrong or the caption is about it.
    fn fact(&mut self, text: &str, face: Face, emphasis: Emphasis, rank: Rank) {
        let is_named = self.named.contains(&text);
        let is_wrong = emphasis == Emphasis::Filled(Tone::Bad);
        let is_meant = self.is_point && self.named.is_empty();
        if is_named || is_wrong {
            let can_mark = !emphasis.is_chip() && self.fits(text, Face::Headline, Emphasis::Marked);
            let emphasis = if can_mark { Emphasis::Marked } else { emphasis };
            self.text(text, Face::Headline, emphasis, rank.min(Rank::Chip));
        } else {
            self.text(text, if is_meant { Face::Headline } else { face }, emphasis, rank);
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

/// Whether the role says more than the shape and the title of the tier do. Where room is short, so
/// do a crown and a badge.
fn is_news(scene: &Scene, actor: &Actor, density: Density) -> bool {
    let role = actor.role.as_str();
    let is_shown = |(standing, name): &(Standing, &str)| {
        *name == role && (*standing == Standing::Ordinary || density != Density::Full)
    };
    !OBVIOUS_ROLES.contains(&role)
        && !scene.tiers.iter().any(|tier| tier.role == role)
        && !scene.roles.iter().any(is_shown)
}

fn fault(scene: &Scene, actor: &Actor) -> &'static str {
    let mut sides = scene.partition.sides.iter();
    let has_company = sides.any(|side| 1 < side.actors.len() && side.actors.contains(&actor.id));
    match actor.lifecycle {
        Lifecycle::Crashed => "crashed",
        Lifecycle::Wiped => "disk lost",
        Lifecycle::Paused => "paused",
        Lifecycle::Up if scene.is_isolated(actor) && !has_company => "isolated",
        Lifecycle::Up if actor.standing == Standing::Deposed && actor.group == Group::Server => {
            "deposed"
        }
        Lifecycle::Up => "",
    }
}

fn joined<const N: usize>(parts: [&str; N]) -> String {
    parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" · ")
}
