//! The fields of a slide that are checked as a whole: its id, figure, view, slider and strip.

use std::iter::once;

use catalog::decks::slider::{self, SliderRuns};
use run_format::Arrangement;
use run_format::deck::{Card, ConceptFigure, Slide, Slider, StripLane};
use yew::{Callback, Event, Html, html};

use super::{Form, set_text};
use crate::ports::events;
use crate::ui::intent::Field;

impl Form<'_> {
    pub(super) fn id_field(&self, index: usize, slide: &Slide) -> Html {
        let default = self.draft.copy.deck.ids().swap_remove(index);
        html! {
            <label class="form-field wide">{ "Id in links" }
                <input class="field" type="text" id="slide-id" autocomplete="off" placeholder={
                    default
                }
                    ~defaultValue={slide.id.clone()} onchange={self.on_change(Field::Id(index))} />
            </label>
        }
    }

    pub(super) fn figure_field(&self, index: usize, card: &Card) -> Html {
        let label = |figure| match figure {
            ConceptFigure::QuorumIntersection => "Quorum intersection",
            ConceptFigure::ByzantineQuorums => "Byzantine quorums: 3f + 1",
            ConceptFigure::RaftRoles => "The roles of Raft",
        };
        let chosen = card.figure.map_or("", ConceptFigure::name);
        let figures = ConceptFigure::ALL.map(|figure| option(figure.name(), label(figure), chosen));
        let options = once(option("", "None", chosen)).chain(figures);
        list("slide-figure", "Figure", options, self.on_change(Field::Figure(index)))
    }

    pub(super) fn view_field(&self, index: usize, slide: &Slide) -> Html {
        let chosen = slide.view.map_or("default", Arrangement::name);
        let names = once("default").chain(Arrangement::ALL.map(Arrangement::name));
        let options = names.map(|name| option(name, name, chosen));
        list("slide-view", "View", options, self.on_change(Field::View(index)))
    }

    pub(super) fn slider_fields(&self, index: usize, slide: &Slide) -> Html {
        let chosen = slide.slider.as_ref().map_or("", |slider| &slider.setting);
        let settings = slider::settings(slide);
        let options = once(option("", "None", chosen))
            .chain(settings.iter().map(|form| option(&form.key, &form.label, chosen)));
        let onchange = self.on_change(Field::SliderSetting(index));
        // A new setting replaces the field, and with it the text that was typed for the old one.
        let values = slide.slider.iter().map(|Slider { setting, values }| {
            html! {
                <label key={setting.clone()} class="form-field wide">
                { "Values of the slider, separated by commas" }
                    <input class="field" type="text" id="slide-values" autocomplete="off"
                        ~defaultValue={values.join(", ")} onchange={
                            self.on_change(Field::SliderValues(index))
                        } />
                </label>
            }
        });
        html! { <>{ list("slide-setting", "Slider", options, onchange) }{ for values }</> }
    }

    pub(super) fn strip_field(&self, index: usize, slide: &Slide) -> Html {
        let label = |lane| match lane {
            StripLane::Main => "The main lane",
            StripLane::Leader => "The leader",
            StripLane::Requests => "The requests",
            StripLane::None => "None",
        };
        let chosen = slide.strip.map_or("", StripLane::name);
        let lanes = StripLane::ALL.map(|lane| option(lane.name(), label(lane), chosen));
        let options = once(option("", "Only with a slider or a comparison", chosen)).chain(lanes);
        list("slide-strip", "Strip", options, self.on_change(Field::Strip(index)))
    }

    /// Reports a field once it is complete, because a part of its text may be invalid.
    pub(super) fn on_change(&self, field: Field) -> Callback<Event> {
        self.intent.reform(move |event: Event| set_text(field, events::input_value(&event)))
    }
}

/// A drop-down list with its label.
pub(super) fn list(
    id: &str,
    label: &str,
    options: impl IntoIterator<Item = Html>,
    onchange: Callback<Event>,
) -> Html {
    html! {
        <label class="form-field wide">
            { label }
            <select class="field" id={id.to_owned()} {onchange}>{ for options }</select>
        </label>
    }
}

pub(super) fn option(value: &str, label: &str, chosen: &str) -> Html {
    let selected = value == chosen;
    // A browser ignores `selected` on an option that the user has chosen before, as after Undo.
    let key = format!("{value} {selected}");
    html! { <option {key} value={value.to_owned()} {selected}>{ label }</option> }
}

/// Gives a slide a slider for this setting, or none for an empty key.
pub(super) fn set_slider(slide: &mut Slide, key: &str) -> Result<(), String> {
    slide.slider = (!key.is_empty()).then(|| slider::suggest(slide, key)).transpose()?;
    Ok(())
}

pub(super) fn set_slider_values(slide: &mut Slide, text: &str) -> Result<(), String> {
    if let Some(slider) = &mut slide.slider {
        let values = text.split([',', ';']).map(str::trim).filter(|value| !value.is_empty());
        slider.values = values.map(str::to_owned).collect();
    }
    SliderRuns::of(slide).map(drop)
}
