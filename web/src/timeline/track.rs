//! The timeline itself: terms as bands, marks below them, other branches as curves, the playhead.

use lab::{Alert, Band, Branch, Mark, MarkKind};
use scene::measure::MONO_ADVANCE;
use scene::shapes::number;
use yew::{Callback, Html, MouseEvent, PointerEvent, classes, html};

use super::{FooterProps, PLAYHEAD_ID, Scale};
use crate::intent::Intent;
use crate::look::{mark_sign, real, seconds, tone_class};
use crate::ports::events;

/// The height of the drawing and the places in it.
const HEIGHT: f64 = 48.0;
const BAND_TOP: f64 = 17.0;
const BAND_HEIGHT: f64 = 9.0;
const MARKS: f64 = 38.0;
/// Marks nearer than this would touch.
const APART: f64 = 9.0;
/// Ordinary marks are kept further apart: a row of them would hide the others.
const ORDINARY_APART: f64 = 30.0;
/// The width of a letter in the name of a band.
const LETTER: f64 = 10.0 * MONO_ADVANCE;

/// The timeline, as a slider over the whole past.
pub(super) fn track(footer: &FooterProps) -> Html {
    let timeline = &footer.timeline;
    let scale = Scale::new(timeline.tip_us, &footer.pause_points_us);
    let at_us = footer.frame.position.at_us;
    let width = footer.width.max(40.0);
    let x = |at_us: u64| scale.fraction(at_us) * width;
    let tip_us = timeline.tip_us;
    let seek = seeker(&footer.intent, scale.clone(), tip_us);
    let (pressed, moved) = (seek.clone(), seek);
    html! {
        <svg class="track" width={number(width)} height={number(HEIGHT)} role="slider" tabindex="0"
            aria-label="Timeline" aria-valuemin="0" aria-valuemax={(tip_us / 1000).to_string()}
            aria-valuenow={(at_us / 1000).to_string()} aria-valuetext={seconds(at_us)}
            onpointerdown={move |event: PointerEvent| pressed.emit(event)}
            onpointermove={move |event: PointerEvent| moved.emit(event)}>
            <rect class="track-ground" x="0" y={number(BAND_TOP)} width={number(width)}
                height={number(BAND_HEIGHT)} rx="4" />
            <rect class="track-past" x="0" y={number(BAND_TOP)} width={number(x(tip_us).max(1.0))}
                height={number(BAND_HEIGHT)} rx="4" />
            { for timeline.bands.iter().map(|it| band(it, &x)) }
            { for footer.series.alerts.iter().map(|it| alert(it, &x)) }
            { for timeline.branches.iter().map(|it| branch(it, &x, &footer.intent)) }
            { for sparse(&timeline.marks, &x).into_iter().map(|(at, it)| mark(at, it)) }
            { for footer.pause_points_us.iter().map(|at_us| pause_point(x(*at_us))) }
            <g id={PLAYHEAD_ID} class="playhead">
                <circle cx="0" cy={number(BAND_TOP + BAND_HEIGHT / 2.0)} r="7" />
            </g>
        </svg>
    }
}

/// Seeks to where the pointer is, up to the tip.
fn seeker(intent: &Callback<Intent>, scale: Scale, tip_us: u64) -> Callback<PointerEvent> {
    let intent = intent.clone();
    Callback::from(move |event: PointerEvent| {
        if let Some(along) = events::along(&event) {
            intent.emit(Intent::Seek(scale.time_us(along).min(tip_us)));
        }
    })
}

fn pause_point(x: f64) -> Html {
    html! { <circle class="timeline-pause" cx={number(x)} cy={number(BAND_TOP + BAND_HEIGHT / 2.0)} r="3" /> }
}

fn band(band: &Band, x: &impl Fn(u64) -> f64) -> Html {
    let (left, right) = (x(band.from_us), x(band.to_us));
    let width = (right - left - 1.5).max(1.0);
    html! {
        <g class={classes!("band", tone_class(band.tone))}>
            <rect x={number(left)} y={number(BAND_TOP)} width={number(width)}
                height={number(BAND_HEIGHT)} rx="3"><title>{ band.label.clone() }</title></rect>
            if let Some(name) = fitting(&band.label, width) {
                <text x={number(left + 2.0)} y="11">{ name.to_owned() }</text>
            }
        </g>
    }
}

/// The label or its last word, if it leaves a space before the next one.
fn fitting(label: &str, width: f64) -> Option<&str> {
    let fits = |name: &&str| real(name.chars().count() as u64 + 1) * LETTER <= width;
    [label, label.rsplit(' ').next()?].into_iter().find(fits)
}

fn alert(alert: &Alert, x: &impl Fn(u64) -> f64) -> Html {
    let (left, right) = (x(alert.from_us), x(alert.to_us));
    let (from, to) = (seconds(alert.from_us), seconds(alert.to_us));
    html! {
        <rect class="timeline-alert" x={number(left)} y={number(BAND_TOP + BAND_HEIGHT + 1.0)}
            width={number((right - left).max(3.0))} height="3">
            <title>{ format!("Alert from {from} to {to}: {}", alert.rule) }</title>
        </rect>
    }
}

/// The marks that have room: of those that would touch, the more important one.
fn sparse<'a>(marks: &'a [Mark], x: &impl Fn(u64) -> f64) -> Vec<(f64, &'a Mark)> {
    let mut kept: Vec<(f64, &Mark)> = Vec::new();
    for mark in marks {
        let at = x(mark.at_us);
        match kept.last_mut() {
            Some(last) if at - last.0 < apart(last.1.kind, mark.kind) => {
                if mark.kind < last.1.kind {
                    *last = (last.0, mark);
                }
            }
            _ => kept.push((at, mark)),
        }
    }
    kept
}

fn apart(one: MarkKind, other: MarkKind) -> f64 {
    let ordinary = |kind| matches!(kind, MarkKind::Request | MarkKind::Commit | MarkKind::Answer);
    if ordinary(one) && ordinary(other) { ORDINARY_APART } else { APART }
}

fn mark(at: f64, mark: &Mark) -> Html {
    let (sign, word) = mark_sign(mark.kind);
    let kind = match mark.kind {
        MarkKind::Violation => "is-violation",
        MarkKind::Fault => "is-fault",
        MarkKind::Healed => "is-healed",
        MarkKind::Role => "is-role",
        MarkKind::Request => "is-request",
        MarkKind::Commit => "is-commit",
        MarkKind::Answer => "is-answer",
    };
    html! {
        <text class={classes!("timeline-mark", kind)} x={number(at)} y={number(MARKS)}>
            { sign }<title>{ format!("{word} at {}", seconds(mark.at_us)) }</title>
        </text>
    }
}

fn branch(branch: &Branch, x: &impl Fn(u64) -> f64, intent: &Callback<Intent>) -> Html {
    let (which, intent) = (branch.number, intent.clone());
    let left = x(branch.from_us);
    let right = x(branch.to_us).max(left + 26.0);
    let bend = left + 12.0;
    let top = BAND_TOP + BAND_HEIGHT;
    let d = format!(
        "M{} {}Q{} 44 {} 44H{}",
        number(left),
        number(top),
        number(bend),
        number(bend + 8.0),
        number(right)
    );
    let onpointerdown = |event: PointerEvent| event.stop_propagation();
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        intent.emit(Intent::Branch(which));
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
    use lab::{Mark, MarkKind};

    use super::sparse;

    #[test]
    fn of_marks_that_would_touch_the_more_important_one_is_kept() {
        let mark = |at_us, kind| Mark { at_us, step: at_us, kind };
        let marks = [
            mark(10, MarkKind::Answer),
            mark(12, MarkKind::Violation),
            mark(14, MarkKind::Commit),
            mark(40, MarkKind::Commit),
        ];
        let kept = sparse(&marks, &|at_us| crate::look::real(at_us));
        let kinds: Vec<MarkKind> = kept.iter().map(|(_, mark)| mark.kind).collect();
        assert_eq!(kinds, [MarkKind::Violation, MarkKind::Commit]);
    }
}
