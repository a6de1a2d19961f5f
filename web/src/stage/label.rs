//! The label of a node: its role, its state as text or chips, its tally and its gauge.

use catalog::glossary;
use scene::ActorId;
use scene::layout::{Emphasis, GaugeBar, Label, LabelLine, Pip};
use scene::measure::Face;
use scene::shapes::number;
use yew::{Callback, Html, MouseEvent, classes, html};

use super::tile::rounded;
use super::{Picture, gauge_ids};
use crate::intent::Intent;
use crate::look::tone_class;

/// With a callback, pointing at a role of the glossary explains it, and a click looks it up.
pub(super) fn label(
    props: &Picture,
    id: ActorId,
    label: &Label,
    intent: Option<&Callback<Intent>>,
) -> Html {
    html! {
        <>
            { for label.lines.iter().map(|it| explained(it, intent)) }
            { for label.pips.iter().map(pip) }
            if let Some(bar) = &label.gauge { { gauge(props, id, bar) } }
        </>
    }
}

fn explained(it: &LabelLine, intent: Option<&Callback<Intent>>) -> Html {
    let intent = intent.filter(|_| it.face == Face::Role);
    let Some((intent, word)) =
        intent.and_then(|to| Some((to.clone(), glossary::explain(&it.text)?)))
    else {
        return line(it);
    };
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        intent.emit(Intent::Word(word.term.to_owned()));
    };
    html! {
        <g class="explained" {onclick}><title>{ format!("{}: {}", word.term, word.sentence) }</title>{ line(it) }</g>
    }
}

fn line(line: &LabelLine) -> Html {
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
        Face::Text | Face::Note | Face::Small | Face::Caption => "label",
    };
    let text = html! {
        <text {class} text-anchor={line.anchor.word()} x={number(line.at.x)} y={number(line.at.y)}
            font-size={number(line.size)}>{ line.text.clone() }</text>
    };
    let Some(emphasis) = emphasis else { return text };
    html! {
        <g class={classes!(emphasis, tone.map(tone_class))}>
            if line.emphasis.is_chip() { { rounded(classes!(), line.area, 5.0, None) } }
            { text }
        </g>
    }
}

fn pip(pip: &Pip) -> Html {
    let class = if pip.is_filled { "pip is-filled" } else { "pip" };
    html! { <circle {class} cx={number(pip.centre.x)} cy={number(pip.centre.y)} r={number(pip.radius)} /> }
}

/// The length of the bar and its reading are painted in every frame, or here in a thumbnail.
fn gauge(props: &Picture, id: ActorId, bar: &GaugeBar) -> Html {
    let at_us = props.frame.scene.at_us;
    let [fill_id, reading_id] = gauge_ids(props.slot, id).map(|id| (!props.still).then_some(id));
    html! {
        <g class={classes!("gauge", tone_class(bar.gauge.tone))}>
            { rounded(classes!("gauge-track"), bar.track, 4.0, None) }
            { rounded(classes!("gauge-fill"), bar.filled(at_us), 4.0, fill_id) }
            <text class="label" id={reading_id} text-anchor={bar.anchor.word()} x={number(bar.at.x)} y={number(bar.at.y)}
                font-size={number(Face::Note.size())}>
                if props.still { { bar.gauge.reading(at_us) } }
            </text>
        </g>
    }
}
