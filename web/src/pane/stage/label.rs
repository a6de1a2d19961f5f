//! The words of a node, with the tooltips of roles, and its gauges.

use catalog::glossary::{self, GlossaryEntry};
use render::cast::{Form, Piece};
use render::layout::{EntryBar, GaugeBar};
use render::measure::Face;
use render::shapes::number;
use scene::Rect;
use yew::{Html, classes, html};

use super::pieces::element;
use super::tile::rounded;
use crate::ui::widgets::tone_class;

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

/// A piece that has a tooltip if it is a role from the glossary.
pub(super) fn explained(piece: &Piece) -> Html {
    let drawn = Html::from(element(piece));
    let Form::Text(text) = &piece.form else { return drawn };
    let is_role = piece.part.starts_with("label") && text.face != Face::Note;
    let Some(entry) = is_role.then(|| explain(&text.content)).flatten() else { return drawn };
    html! {
        <g class="explained">
            <title>{ format!("{}: {}", entry.term, entry.definition) }</title>
            { drawn }
        </g>
    }
}

/// The bar of an entry in a list, which is empty on a live stage until a frame updates it.
pub(super) fn entry_bar(bar: &EntryBar, id: String, thumbnail_us: Option<u64>) -> Html {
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
