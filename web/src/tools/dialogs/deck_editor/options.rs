//! The fields of a slide that are checked as a whole: its id, figure, view, slider and strip.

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
        let option = |figure: Option<ConceptFigure>| {
            let label = match figure {
                None => "None",
                Some(ConceptFigure::QuorumIntersection) => "Quorum intersection",
                Some(ConceptFigure::ByzantineQuorums) => "Byzantine quorums: 3f + 1",
                Some(ConceptFigure::RaftRoles) => "The roles of Raft",
            };
            let value = figure.map_or("", ConceptFigure::name);
            html! { <option {value} selected={card.figure == figure}>{ label }</option> }
        };
        html! {
            <label class="form-field wide">
                { "Figure" }
                <select
                    class="field"
                    id="slide-figure"
                    onchange={self.on_change(Field::Figure(index))}
                >
                    { option(None) }
                    { for ConceptFigure::ALL.map(Some).map(option) }
                </select>
            </label>
        }
    }

    pub(super) fn view_field(&self, index: usize, slide: &Slide) -> Html {
        let option = |view: Option<Arrangement>| {
            let name = view.map_or("default", Arrangement::name);
            html! { <option value={name} selected={slide.view == view}>{ name }</option> }
        };
        html! {
            <label class="form-field wide">
                { "View" }
                <select class="field" id="slide-view" onchange={self.on_change(Field::View(index))}>
                    { option(None) }
                    { for Arrangement::ALL.map(Some).map(option) }
                </select>
            </label>
        }
    }

    pub(super) fn slider_fields(&self, index: usize, slide: &Slide) -> Html {
        let current = slide.slider.as_ref().map_or("", |slider| &slider.setting);
        let option = |key: String, label: String| {
            let selected = key == current;
            html! { <option value={key} {selected}>{ label }</option> }
        };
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
        html! {
            <>
                <label class="form-field wide">
                    { "Slider" }
                    <select
                        class="field"
                        id="slide-setting"
                        onchange={self.on_change(Field::SliderSetting(index))}
                    >
                        { option(String::new(), "None".to_owned()) }
                        { for slider::settings(slide).into_iter().map(|form| {
                            option(form.key, form.label)
                        }) }
                    </select>
                </label>
                { for values }
            </>
        }
    }

    pub(super) fn strip_field(&self, index: usize, slide: &Slide) -> Html {
        let option = |lane: Option<StripLane>| {
            let label = match lane {
                None => "Only with a slider or a comparison",
                Some(StripLane::Main) => "The main lane",
                Some(StripLane::Leader) => "The leader",
                Some(StripLane::Requests) => "The requests",
                Some(StripLane::None) => "None",
            };
            html! {
                <option value={lane.map_or("", StripLane::name)} selected={slide.strip == lane}>
                    { label }
                </option>
            }
        };
        html! {
            <label class="form-field wide">
                { "Strip" }
                <select
                    class="field"
                    id="slide-strip"
                    onchange={self.on_change(Field::Strip(index))}
                >
                    { option(None) }
                    { for StripLane::ALL.map(Some).map(option) }
                </select>
            </label>
        }
    }

    /// Reports a field once it is complete, because a part of its text may be invalid.
    pub(super) fn on_change(&self, field: Field) -> Callback<Event> {
        self.intent.reform(move |event: Event| set_text(field, events::input_value(&event)))
    }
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
