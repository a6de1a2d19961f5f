//! The figure of a slide. It looks like the player, which can take its place.
//!
//! A figure starts at its first stop. Its steps and choices are radio buttons, so they work without a
//! script. For a reader who only scrolls, a still of its last stop follows it. The stops in between
//! are not listed, because their captions need their pictures, and the still would answer a question.

use maud::{Html, html};
use playback::spotlight::highlighted_names;
use render::svg::Theme;
use run_format::Solution;
use scene::Scene;

use crate::html::{dir, inline_svg, isolated};
use crate::player::DrawnStop;

/// The most stops that are shown as dots. More are counted.
pub const DOTS_MAX: usize = 8;

/// What was drawn at a stop.
pub(super) struct Drawn {
    pub(super) pictures: Html,
    pub(super) scene: Scene,
}

type Stop = DrawnStop<Drawn>;

/// Where a slide runs.
pub(super) struct LiveLink<'a> {
    pub(super) url: String,
    /// See [`Links::player`](super::Links::player).
    pub(super) player: Option<&'a str>,
}

/// The figure of the slide with this id, how it ends, and the answers that it cannot give itself.
pub(super) fn figure(stops: &[Stop], slide_id: &str, live: Option<&LiveLink<'_>>) -> Html {
    if stops.is_empty() {
        return html! {};
    }
    html! {
        (SteppedFigure { slide_id, stops }.write(live))
        @if let [_, .., last] = stops { (ending(last)) }
        @for (index, stop) in stops.iter().enumerate() {
            @if is_question(stop) && stop.stop.action.solution.correct.is_none() { (question(stop, index)) }
        }
    }
}

const fn is_question(stop: &Stop) -> bool {
    !stop.stop.action.question.is_empty()
}

/// The figure of a run without stops.
pub(super) fn still(pictures: &Html, live: Option<&LiveLink<'_>>) -> Html {
    html! { figure.stops { div.stop { div.picture { (pictures) } } (run_link(live, 0)) } }
}

struct SteppedFigure<'a> {
    slide_id: &'a str,
    stops: &'a [Stop],
}

impl SteppedFigure<'_> {
    fn write(&self, live: Option<&LiveLink<'_>>) -> Html {
        let first = &self.stops[0];
        html! {
            figure.stops {
                @for (index, stop) in self.stops.iter().enumerate() {
                    @let text = &self.caption(index);
                    @if 1 < self.stops.len() {
                        input type="radio" id=(self.id(stop)) name=(self.id(first)) value=(stop.number)
                            aria-label={ "Stop " (stop.number) " of " (stop.count) ": " (text) } checked[index == 0];
                    }
                    div.stop {
                        p.caption.question[is_question(stop)] dir=[dir(text)] { span { (with_coloured_names(text, &stop.pictures.scene)) } }
                        div.picture { (stop.pictures.pictures) }
                        (self.choices(stop))
                        (verdict(&stop.stop.action.solution))
                        (self.steps(index))
                    }
                }
                (run_link(live, first.number))
            }
        }
    }

    /// No id of a slide has an underscore.
    fn id(&self, stop: &Stop) -> String {
        format!("{}_{}", self.slide_id, stop.number)
    }

    /// A stop without a text of its own shows the answer to the latest question, as it does in the page.
    fn caption(&self, index: usize) -> String {
        let text = own_text(&self.stops[index]);
        if !text.is_empty() {
            return text;
        }
        let asked = self.stops[..index].iter().rfind(|stop| is_question(stop));
        let answer = asked.and_then(|stop| stop.stop.action.solution.explanation());
        answer.unwrap_or("The run has come this far.").to_owned()
    }

    fn choices(&self, stop: &Stop) -> Html {
        let Solution { choices, correct, .. } = &stop.stop.action.solution;
        html! {
            @if !choices.is_empty() {
                div.choices role="radiogroup" aria-label="Choices" dir=[dir(&choices.join(" "))] {
                    @for (index, choice) in choices.iter().enumerate() {
                        label.is-correct[*correct == Some(index)].is-wrong[correct.is_some_and(|correct| correct != index)] {
                            input type="radio" name={ (self.id(stop)) "_choice" };
                            (isolated(choice, choice))
                        }
                    }
                }
            }
        }
    }

    /// Back, the place in the slide, and Continue. A keyboard uses the radio buttons instead.
    fn steps(&self, index: usize) -> Html {
        let Stop { number, count, .. } = self.stops[index];
        let previous = index.checked_sub(1).map(|previous| &self.stops[previous]);
        html! {
            p.steps {
                label.back for=[previous.map(|stop| self.id(stop))] aria-hidden="true" { "‹" span { " Back" } }
                span.place aria-hidden="true" {
                    @if count <= DOTS_MAX {
                        @for dot in 0..count { i.is-reached[dot < number] {} }
                    } @else {
                        (number) " of " (count)
                    }
                }
                @if let Some(stop) = self.stops.get(index + 1) {
                    label.button for=(self.id(stop)) aria-hidden="true" { "Continue" }
                } @else if 0 < index {
                    label.button for=(self.id(&self.stops[0])) aria-hidden="true" { "Start over" }
                }
            }
        }
    }
}

/// The question or the caption of a stop. It may have neither.
fn own_text(stop: &Stop) -> String {
    let action = &stop.stop.action;
    if is_question(stop) { action.shown_question() } else { action.caption.clone() }
}

fn with_coloured_names(text: &str, scene: &Scene) -> Html {
    let mentions = highlighted_names(text, scene);
    let ends = std::iter::once(0).chain(mentions.iter().map(|mention| mention.range.end));
    let last_end = mentions.last().map_or(0, |mention| mention.range.end);
    html! {
        @for (mention, previous_end) in mentions.iter().zip(ends) {
            (text[previous_end..mention.range.start])
            span data-tint=(Theme::LIGHT.halo(mention.tone(scene))) { (text[mention.range.clone()]) }
        }
        (text[last_end..])
    }
}

fn run_link(live: Option<&LiveLink<'_>>, stop: usize) -> Html {
    html! {
        @if let Some(live) = live {
            a.run href={ (live.url) "&stop=" (stop) } data-player=[live.player] { "Run it here" }
        }
    }
}

/// What takes the place of a question once the reader has picked a choice.
fn verdict(solution: &Solution) -> Html {
    html! {
        @if solution.correct.is_some() {
            div.verdict role="status" {
                p.caption dir=[dir(&solution.answer)] {
                    span { b.if-correct { "✓ Correct. " } b.if-wrong { "✕ Not quite. " } (solution.answer) }
                }
            }
        }
    }
}

/// A task or a question without a correct choice, with its answer folded.
fn question(stop: &Stop, index: usize) -> Html {
    let action = &stop.stop.action;
    let solution = &action.solution;
    html! {
        div.answer {
            // The figure shows the text of its first stop already.
            @if index != 0 {
                p.stop-label { "Question at stop " (stop.number) }
                p dir=[dir(&action.question)] { (action.shown_question()) }
            }
            @if let Some(explanation) = solution.explanation() {
                details {
                    summary { @if action.is_task() { "Show a solution" } @else { "Show the answer" } }
                    p dir=[dir(explanation)] { (explanation) }
                }
            }
        }
    }
}

/// The last stop as a still.
fn ending(last: &Stop) -> Html {
    let text = &own_text(last);
    html! {
        figure.ending {
            p.stop-label { "How it ends" }
            // The figure has this picture too, so its ids need another prefix.
            div.picture { (inline_svg(&last.pictures.pictures.clone().into_string(), "end")) }
            @if !text.is_empty() {
                figcaption dir=[dir(text)] { (with_coloured_names(text, &last.pictures.scene)) }
            }
        }
    }
}
