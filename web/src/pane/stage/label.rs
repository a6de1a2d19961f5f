//! The label of a node: its role, its list, its state, its vote count and its TTL gauge.

use catalog::glossary::{self, GlossaryEntry};
use render::layout::{Emphasis, EntryBar, GaugeBar, Label, LabelLine, Pip};
use render::measure::Face;
use render::shapes::number;
use scene::{ActorId, Rect};
use yew::{Html, classes, html};

use super::tile::rounded;
use super::{bar_id, gauge_ids};
use crate::ui::slot::Slot;
use crate::ui::widgets::tone_class;

/// A thumbnail draws its gauges as they are at `thumbnail_us`. `line` draws each line of text.
pub(super) fn view(
    label: &Label,
    slot: Slot,
    id: ActorId,
    thumbnail_us: Option<u64>,
    line: fn(&LabelLine) -> Html,
) -> Html {
    let bar = |(index, bar)| entry_bar(bar, bar_id(slot, id, index), thumbnail_us);
    html! {
        <>
            { for label.lines.iter().map(line) }
            { for label.pips.iter().map(pip) }
            { for label.bars.iter().enumerate().map(bar) }
            if let Some(bar) = &label.gauge { { gauge(bar, gauge_ids(slot, id), thumbnail_us) } }
        </>
    }
}

/// `None` also while the home page still downloads the glossary.
fn explain(label: &str) -> Option<GlossaryEntry> {
    let look_up = system_api::in_part!(
        player,
        fn glossary_lookup() -> fn(&str) -> Option<GlossaryEntry> {
            glossary::explain
        }
    )?;
    look_up(label)
}

/// A line that has a tooltip if it is a role from the glossary.
pub(super) fn explained_line(label_line: &LabelLine) -> Html {
    if label_line.face != Face::Role {
        return line(label_line);
    }
    let Some(entry) = explain(&label_line.text) else { return line(label_line) };
    html! {
        <g class="explained">
            <title>{ format!("{}: {}", entry.term, entry.definition) }</title>
            { line(label_line) }
        </g>
    }
}

pub(super) fn line(line: &LabelLine) -> Html {
    let (emphasis, tone) = match line.emphasis {
        Emphasis::Normal => (None, None),
        Emphasis::Muted(tone) => (Some("is-muted"), Some(tone)),
        Emphasis::Outlined(tone) => (Some("state-chip is-outlined"), Some(tone)),
        Emphasis::Filled(tone) => (Some("state-chip is-filled"), Some(tone)),
        Emphasis::Leader => (Some("state-chip is-leader"), None),
        Emphasis::Alert => (Some("alert-tag"), None),
    };
    let class = match line.face {
        Face::Role | Face::Tag | Face::Name => "label role",
        Face::Headline => "label is-headline",
        Face::Text | Face::Note | Face::Small | Face::Caption | Face::Figure | Face::FigureBold => {
            "label"
        }
    };
    let text = html! {
        <text
            {class}
            text-anchor={line.anchor.svg_value()}
            x={number(line.at.x)}
            y={number(line.at.y)}
            font-size={number(line.size)}
        >
            { line.text.clone() }
        </text>
    };
    let Some(emphasis) = emphasis else { return text };
    html! {
        <g class={classes!(emphasis, tone.map(tone_class))}>
            if line.emphasis.is_chip() { { rounded(classes!(), line.area, 5.0, None) } }
            { text }
        </g>
    }
}

/// One dot of the vote count.
fn pip(pip: &Pip) -> Html {
    let class = if pip.is_filled { "pip is-filled" } else { "pip" };
    html! {
        <circle
            {class}
            cx={number(pip.centre.x)}
            cy={number(pip.centre.y)}
            r={number(pip.radius)}
        />
    }
}

fn entry_bar(bar: &EntryBar, id: String, thumbnail_us: Option<u64>) -> Html {
    let id = thumbnail_us.is_none().then_some(id);
    let filled = thumbnail_us.map_or(Rect { width: 0.0, ..bar.track }, |at_us| bar.filled(at_us));
    html! {
        <g class={classes!("gauge", tone_class(bar.gauge.tone))}>
            { rounded(classes!("gauge-track"), bar.track, 4.0, None) }
            { rounded(classes!("gauge-fill"), filled, 4.0, id) }
        </g>
    }
}

/// A gauge at the time of a thumbnail, or else an empty one that each frame updates through `ids`.
pub(crate) fn gauge(bar: &GaugeBar, ids: [String; 2], thumbnail_us: Option<u64>) -> Html {
    let [fill_id, reading_id] = ids.map(|id| thumbnail_us.is_none().then_some(id));
    let filled = thumbnail_us.map_or(Rect { width: 0.0, ..bar.track }, |at_us| bar.filled(at_us));
    html! {
        <g class={classes!("gauge", tone_class(bar.gauge.tone))}>
            { rounded(classes!("gauge-track"), bar.track, 4.0, None) }
            { rounded(classes!("gauge-fill"), filled, 4.0, fill_id) }
            <text
                class="label"
                id={reading_id}
                text-anchor={bar.anchor.svg_value()}
                x={number(bar.at.x)}
                y={number(bar.at.y)}
                font-size={number(bar.size)}
            >
                if let Some(at_us) = thumbnail_us { { bar.reading(at_us) } }
            </text>
        </g>
    }
}
