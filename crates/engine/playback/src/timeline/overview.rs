//! The marks and the epochs of a whole run, thinned out to fit a bar.

use protocol::Micros;
use scene::Tone;
use system_api::Config;
use view_model::{Band, Mark};

use super::history::{Epoch, History};
use crate::observe::marks::decode;

/// The most important mark in each of this many equal buckets of time.
pub(super) fn marks(history: &History, buckets: usize) -> Vec<Mark> {
    let mut marks: Vec<Mark> = Vec::new();
    let mut last_bucket = None;
    for (step, summary) in history.steps.iter() {
        let Some(kind) = decode(summary.mark) else { continue };
        let here = Some(bucket(summary.at(), history.tip, buckets));
        let mark = Mark { at_us: summary.at().0, step, kind };
        match marks.last_mut().filter(|_| last_bucket == here) {
            Some(last) if kind < last.kind => *last = mark,
            Some(_) => {}
            None => marks.push(mark),
        }
        last_bucket = here;
    }
    marks
}

/// A band for each epoch or, if there are more epochs than buckets, for the last one in each bucket.
pub(super) fn bands(history: &History, config: &Config, buckets: usize) -> Vec<Band> {
    let is_merged = buckets < history.epochs.len();
    let bucket_of = |epoch: &Epoch| bucket(epoch.start.at, history.tip, buckets);
    let epochs = history.epochs.chunk_by(|a, b| is_merged && bucket_of(a) == bucket_of(b));
    let epochs: Vec<&Epoch> = epochs.filter_map(<[Epoch]>::last).collect();
    let ends = epochs.iter().skip(1).map(|epoch| epoch.start.at).chain([history.tip]);
    epochs.iter().zip(ends).map(|(epoch, end)| band(config, epoch, end)).collect()
}

fn bucket(at: Micros, tip: Micros, buckets: usize) -> u64 {
    let buckets = u64::try_from(buckets.max(1)).expect("a page is not that wide");
    at.0.saturating_mul(buckets) / (tip.0.max(1) + 1)
}

fn band(config: &Config, Epoch { start, number, label }: &Epoch, end: Micros) -> Band {
    let name = config.system.spec().texts.epoch_name;
    // In leaderless protocols colours identify proposed values, so an epoch has none.
    let has_tone = *number != 0 && config.election().is_some();
    Band {
        from_us: start.at.0,
        to_us: end.0,
        epoch: *number,
        tone: if has_tone { Tone::Term(*number) } else { Tone::Plain },
        label: if label.is_empty() { String::new() } else { format!("{name} {label}") },
        short_label: label.clone(),
    }
}
