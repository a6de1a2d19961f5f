//! The stops of the slide that is being edited, and the changes that an author makes to them.

use catalog::decks::Runs;
use catalog::decks::stops::{Walk, editable};
use run_format::Action;
use run_format::deck::{Content, Slide};
use view_model::Frame;

use super::working_copy::{StopEdits, WorkingCopy};
use crate::base::ByAddress;
use crate::ui::intent::MainView;

/// The most stops that get a picture. A run from the model checker can have hundreds.
const PICTURES_MAX: usize = 60;
const MILLISECOND_US: u64 = 1_000;

/// All stops of a slide in order, including the dropped ones and those before its start.
pub(super) struct StopRow {
    pub(super) tiles: Vec<Tile>,
    /// The script that the indices of the tiles refer to.
    pub(super) script: Vec<Action>,
    pub(super) view: MainView,
}

/// One stop.
pub(super) struct Tile {
    /// The index of its action. `None` for a generated stop.
    pub(super) index: Option<usize>,
    pub(super) action: Action,
    /// `None` if the run does not get there by itself.
    pub(super) at_us: Option<u64>,
    pub(super) frame: Option<ByAddress<Frame>>,
}

/// What becomes of a stop in the talk.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Shown,
    BeforeStart,
    Dropped,
    /// It goes with a dropped question or task.
    DroppedWithOther,
}

impl StopRow {
    /// Plays a slide. `None` for a title card, and for a slide that does not open.
    pub(super) fn of(slide: &Slide) -> Option<Self> {
        let runs = Runs::of(slide).ok()??;
        let mut walk = Walk::open(&runs).ok()?;
        let script = runs.first.script;
        let mut tiles = Vec::new();
        while let Some(stop) = walk.next_stop() {
            let frame = (tiles.len() < PICTURES_MAX).then(|| ByAddress::new(walk.frame()));
            let at_us = Some(stop.at_us);
            tiles.push(Tile { index: stop.index, action: stop.action, at_us, frame });
        }
        tiles.extend(walk.unreached().into_iter().map(|index| Tile {
            index: Some(index),
            action: script[index].clone(),
            at_us: None,
            frame: None,
        }));
        Some(Self { tiles, script, view: runs.view.into() })
    }

    /// The fate of each stop.
    pub(super) fn fates(&self, edits: &StopEdits, start_us: u64) -> Vec<Fate> {
        let left_out = edits.left_out(&self.script);
        let fate = |tile: &Tile| match (tile.index, tile.at_us) {
            (Some(index), _) if edits.is_dropped(index) => Fate::Dropped,
            (Some(index), _) if left_out.contains(&index) => Fate::DroppedWithOther,
            (_, Some(at_us)) if at_us < start_us => Fate::BeforeStart,
            _ => Fate::Shown,
        };
        self.tiles.iter().map(fate).collect()
    }

    /// The number of a tile, which is 0 up to the start. Dropped stops count, so that no number
    /// changes while the author works through the row.
    pub(super) fn number(&self, tile: usize, start_us: u64) -> usize {
        let is_after_start = |tile: &&Tile| tile.at_us.is_none_or(|at_us| start_us < at_us);
        self.tiles[..=tile].iter().filter(is_after_start).count()
    }

    /// The time at which a slide has to start for this stop to be its first: shortly before it, or
    /// 0 for the first of all. `None` if no time parts it from an earlier stop.
    pub(super) fn start_before(&self, tile: usize, fates: &[Fate]) -> Option<u64> {
        let at_us = self.tiles[tile].at_us.filter(|_| fates[tile].is_kept())?;
        if tile == 0 {
            return Some(0);
        }
        let previous = (0..tile).rfind(|earlier| fates[*earlier].is_kept());
        let earliest_us = previous.and_then(|it| self.tiles[it].at_us).map_or(0, |us| us + 1);
        let round_us = (at_us / MILLISECOND_US).saturating_sub(1) * MILLISECOND_US;
        Some(round_us.max(earliest_us)).filter(|start_us| *start_us < at_us)
    }
}

impl Fate {
    pub(super) const fn is_kept(self) -> bool {
        matches!(self, Self::Shown | Self::BeforeStart)
    }
}

/// Gives a slide a script of its own that has all its stops, and returns the index of one of them
/// in it. The error is a message for the user.
pub(super) fn claim_stop(
    copy: &mut WorkingCopy,
    index: usize,
    row: &StopRow,
    tile: usize,
) -> Result<usize, String> {
    let slide = &copy.deck.slides[index];
    let has_all_stops = matches!(slide.content, Content::Run(_))
        && Runs::of(slide)?.is_some_and(|runs| !runs.has_suspension());
    let action = if has_all_stops {
        // Its script keeps its indices, but the second run of a comparison may repeat its captions.
        copy.deck.slides[index] = editable(slide)?;
        row.tiles.get(tile).and_then(|it| it.index)
    } else {
        let id = copy.deck.ids().swap_remove(index);
        let own = editable(&copy.with_all_stops(index).ok_or("the slide does not open")?)?;
        let action = StopRow::of(&own).and_then(|row| row.tiles.get(tile)?.index);
        copy.replace(index, own);
        // A run takes its id from its title, which must not break the links to the slide.
        if copy.deck.ids()[index] != id {
            copy.deck.slides[index].id = id;
        }
        action
    };
    action.ok_or_else(|| "the slide has no such stop".to_owned())
}
