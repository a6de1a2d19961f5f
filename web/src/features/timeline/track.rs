//! The timeline's track: terms as bands, marks below them, other branches as curves, and the
//! playhead.

use render::measure::MONO_ADVANCE;
use render::shapes::number;
use view_model::{Alert, Band, Branch, Mark, MarkKind};
use yew::{Callback, Html, MouseEvent, PointerEvent, classes, html};

use super::{PLAYHEAD_ID, Scale, TimeRowProps};
use crate::base::to_f64;
use crate::ports::events;
use crate::ui::intent::{Intent, PlaybackIntent};
use crate::ui::widgets::{forward, mark_symbol, seconds, tone_class};

/// The height of the drawing, and the vertical positions of its parts.
const HEIGHT: f64 = 48.0;
const BAND_TOP: f64 = 17.0;
const BAND_HEIGHT: f64 = 9.0;
const MARKS: f64 = 38.0;
/// Marks closer than this would overlap.
const MARK_GAP: f64 = 9.0;
/// Routine marks are kept farther apart, because a row of them would obscure the others.
const ROUTINE_MARK_GAP: f64 = 30.0;
/// A shorter stretch has no room for the sign of a break.
const BREAK_WIDTH_MIN: f64 = 28.0;
/// The width of a character in the label of a band.
const CHAR_WIDTH: f64 = 11.0 * MONO_ADVANCE;

/// The timeline, as a slider over everything played so far.
pub(super) fn track(row: &TimeRowProps) -> Html {
    let timeline = &row.timeline;
    let scale = Scale::new(timeline.tip_us, &row.stop_times_us);
    let at_us = row.frame.position.at_us;
    let width = row.width.max(40.0);
    let x = |at_us: u64| scale.fraction(at_us) * width;
    let tip_us = timeline.tip_us;
    let seek = seek_handler(&row.intent, scale.clone(), tip_us);
    let horizon_us = row.horizon_us.unwrap_or(u64::MAX);
    let up_to_horizon = |at_us: u64| x(at_us.min(horizon_us));
    let marks = &timeline.marks[..timeline.marks.partition_point(|it| it.at_us <= horizon_us)];
    html! {
        <svg
            class="track"
            width={number(width)}
            height={number(HEIGHT)}
            role="slider"
            tabindex="0"
            aria-label="Timeline"
            aria-valuemin="0"
            aria-valuemax={(tip_us / 1000).to_string()}
            aria-valuenow={(at_us / 1000).to_string()}
            aria-valuetext={seconds(at_us)}
            onpointerdown={seek.clone()}
            onpointermove={seek}
        >
            <rect
                class="track-ground"
                x="0"
                y={number(BAND_TOP)}
                width={number(width)}
                height={number(BAND_HEIGHT)}
                rx="4"
            />
            <rect
                class="track-past"
                x="0"
                y={number(BAND_TOP)}
                width={number(x(tip_us).max(1.0))}
                height={number(BAND_HEIGHT)}
                rx="4"
            />
            { for timeline.bands.iter().filter(|it| it.from_us <= horizon_us).map(|it| {
                band(it, &up_to_horizon)
            }) }
            { for scale.breaks().filter_map(|(from, to)| axis_break(
                from * width,
                (to * width).min(x(tip_us)),
            )) }
            {
                for row.series.alerts
                    .iter()
                    .filter(|it| it.from_us <= horizon_us)
                    .map(|it| alert(it, &up_to_horizon))
            }
            { for timeline.branches.iter().map(|it| branch(it, &x, &row.intent)) }
            { for without_overlaps(marks, &x).into_iter().map(|(at, it)| mark(at, it)) }
            { for row.stop_times_us.iter().map(|at_us| scripted_stop(x(*at_us))) }
            <g id={PLAYHEAD_ID} class="playhead">
                <circle cx="0" cy={number(BAND_TOP + BAND_HEIGHT / 2.0)} r="7" />
            </g>
        </svg>
    }
}

/// Seeks to the pointer's position, but not beyond the furthest time played.
fn seek_handler(intent: &Callback<Intent>, scale: Scale, tip_us: u64) -> Callback<PointerEvent> {
    forward(intent, move |event: PointerEvent| {
        Some(Intent::Playback(PlaybackIntent::Seek(
            scale.time_us(events::timeline_fraction(&event)?).min(tip_us),
        )))
    })
}

/// Two slashes in the middle of a stretch in which time is compressed.
fn axis_break(left: f64, right: f64) -> Option<Html> {
    let (x, y, height) =
        (number(left.midpoint(right)), number(BAND_TOP - 2.0), number(BAND_HEIGHT + 4.0));
    (BREAK_WIDTH_MIN <= right - left).then(|| {
        html! {
            <g class="timeline-break">
                <title>{ "Time is compressed here" }</title>
                <path d={format!("M{x} {y}l-4 {height}h4l4 -{height}z")} />
                <path
                    class="timeline-break-edges"
                    d={format!("M{x} {y}l-4 {height}m4 0l4 -{height}")}
                />
            </g>
        }
    })
}

fn scripted_stop(x: f64) -> Html {
    html! {
        <circle
            class="timeline-pause"
            cx={number(x)}
            cy={number(BAND_TOP + BAND_HEIGHT / 2.0)}
            r="3"
        />
    }
}

fn band(band: &Band, x: &impl Fn(u64) -> f64) -> Html {
    let (left, right) = (x(band.from_us), x(band.to_us));
    let width = (right - left - 1.5).max(1.0);
    // One more character leaves a gap before the next label.
    let fits = |name: &&String| to_f64(name.chars().count() as u64 + 1) * CHAR_WIDTH <= width;
    html! {
        <g class={classes!("band", tone_class(band.tone))}>
            <rect
                x={number(left)}
                y={number(BAND_TOP)}
                width={number(width)}
                height={number(BAND_HEIGHT)}
                rx="3"
            >
                <title>{ band.label.clone() }</title>
            </rect>
            if let Some(name) = [&band.label, &band.short_label].into_iter().find(fits) {
                <text x={number(left + 2.0)} y="11">{ name.clone() }</text>
            }
        </g>
    }
}

fn alert(alert: &Alert, x: &impl Fn(u64) -> f64) -> Html {
    let (left, right) = (x(alert.from_us), x(alert.to_us));
    let (from, to) = (seconds(alert.from_us), seconds(alert.to_us));
    html! {
        <rect
            class="timeline-alert"
            x={number(left)}
            y={number(BAND_TOP + BAND_HEIGHT + 1.0)}
            width={number((right - left).max(3.0))}
            height="3"
        >
            <title>{ format!("Alert from {from} to {to}: {}", alert.rule) }</title>
        </rect>
    }
}

/// Selects the marks to draw. Of two that would overlap, the more important one is kept.
fn without_overlaps<'a>(marks: &'a [Mark], x: &impl Fn(u64) -> f64) -> Vec<(f64, &'a Mark)> {
    let mut kept: Vec<(f64, &Mark)> = Vec::new();
    for mark in marks {
        let at = x(mark.at_us);
        match kept.last_mut() {
            Some(last) if at - last.0 < min_gap(last.1.kind, mark.kind) => {
                if mark.kind < last.1.kind {
                    *last = (last.0, mark);
                }
            }
            _ => kept.push((at, mark)),
        }
    }
    kept
}

fn min_gap(one: MarkKind, other: MarkKind) -> f64 {
    let is_routine =
        |kind| matches!(kind, MarkKind::Request | MarkKind::Commit | MarkKind::Response);
    if is_routine(one) && is_routine(other) { ROUTINE_MARK_GAP } else { MARK_GAP }
}

fn mark(at: f64, mark: &Mark) -> Html {
    let (symbol, label) = mark_symbol(mark.kind);
    let kind = match mark.kind {
        MarkKind::Violation => "is-violation",
        MarkKind::Fault => "is-fault",
        MarkKind::Healed => "is-healed",
        MarkKind::Role => "is-role",
        MarkKind::Request => "is-request",
        MarkKind::Commit => "is-commit",
        MarkKind::Response => "is-answer",
    };
    html! {
        <text class={classes!("timeline-mark", kind)} x={number(at)} y={number(MARKS)}>
            { symbol }
            <title>{ format!("{label} at {}", seconds(mark.at_us)) }</title>
        </text>
    }
}

fn branch(branch: &Branch, x: &impl Fn(u64) -> f64, intent: &Callback<Intent>) -> Html {
    let (branch_number, intent) = (branch.number, intent.clone());
    let left = x(branch.from_us);
    let right = x(branch.to_us).max(left + 26.0);
    let bend = left + 12.0;
    let [left, top, bend, bend_end, right] =
        [left, BAND_TOP + BAND_HEIGHT, bend, bend + 8.0, right].map(number);
    let d = format!("M{left} {top}Q{bend} 44 {bend_end} 44H{right}");
    let onpointerdown = |event: PointerEvent| event.stop_propagation();
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        intent.emit(Intent::Playback(PlaybackIntent::Branch(branch_number)));
    };
    html! {
        <g class="branch" {onpointerdown} {onclick}>
            <path class="branch-touch" d={d.clone()} />
            <path class="branch-line" {d}><title>{ branch.label.clone() }</title></path>
        </g>
    }
}

#[cfg(test)]
mod tests {
    use view_model::{Mark, MarkKind};

    use super::without_overlaps;

    #[test]
    fn keeps_more_important_overlapping_mark() {
        let mark = |at_us, kind| Mark { at_us, step: at_us, kind };
        let marks = [
            mark(10, MarkKind::Response),
            mark(12, MarkKind::Violation),
            mark(14, MarkKind::Commit),
            mark(40, MarkKind::Commit),
        ];
        let kept = without_overlaps(&marks, &|at_us| crate::base::to_f64(at_us));
        let kinds: Vec<MarkKind> = kept.iter().map(|(_, mark)| mark.kind).collect();
        assert_eq!(kinds, [MarkKind::Violation, MarkKind::Commit]);
    }
}
