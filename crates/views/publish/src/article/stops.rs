//! The figure of a slide. It looks like the simple player, which can take its place.
//!
//! A figure rests at its question, or else at its last stop, and the captions before that stand above
//! it. So a reader who only scrolls follows the run. All that could answer a question waits until the
//! reader has chosen, or has asked for the answer. The steps and the choices are radio buttons, so
//! they work without a script.

use maud::{Markup, html};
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
    pub(super) pictures: Markup,
    pub(super) scene: Scene,
}

type Stop = DrawnStop<Drawn>;

/// Where a slide runs.
pub(super) struct LiveLink<'a> {
    pub(super) url: String,
    /// See [`Links::player`](super::Links::player).
    pub(super) player: Option<&'a str>,
}

/// The figure of the slide with this id, and then `ending`. A second question begins a second figure.
pub(super) fn figures(
    stops: &[Stop],
    id: &str,
    live: Option<&LiveLink<'_>>,
    ending: &Markup,
) -> Markup {
    if stops.is_empty() {
        return ending.clone();
    }
    let mut questions = (0..stops.len()).filter(|index| is_question(&stops[*index]));
    let resting = questions.next().unwrap_or(stops.len() - 1);
    let (own, later) = stops.split_at(questions.next().unwrap_or(stops.len()));
    let figure = Figure { slide_id: id, stops: own, resting };
    let is_open = own[resting].stop.action.solution.explanation().is_some();
    html! {
        (captions(&own[..resting]))
        (figure.write(live))
        (answer(&own[resting]))
        div.after-answer[is_open] {
            (figure.outcome())
            (figures(later, id, live, ending))
        }
    }
}

/// The captions of these stops, by their numbers.
fn captions(stops: &[Stop]) -> Markup {
    let captioned = || stops.iter().filter(|stop| !stop.stop.action.caption.is_empty());
    let texts: Vec<&str> = captioned().map(|stop| stop.stop.action.caption.as_str()).collect();
    html! {
        @if !texts.is_empty() {
            ol.captions dir=[dir(&texts.join(" "))] {
                @for (stop, text) in captioned().zip(&texts) {
                    li value=(stop.number) { (isolated(text, text)) }
                }
            }
        }
    }
}

pub(super) const fn is_question(stop: &Stop) -> bool {
    !stop.stop.action.question.is_empty()
}

/// The figure of a run without stops.
pub(super) fn still(pictures: &Markup, live: Option<&LiveLink<'_>>) -> Markup {
    html! { figure.stops { div.stop { div.picture { (pictures) } } (run_link(live, 0)) } }
}

struct Figure<'a> {
    slide_id: &'a str,
    stops: &'a [Stop],
    /// The index of the stop that it shows at first.
    resting: usize,
}

impl Figure<'_> {
    fn write(&self, live: Option<&LiveLink<'_>>) -> Markup {
        let first = &self.stops[0];
        html! {
            figure.stops {
                @for (index, stop) in self.stops.iter().enumerate() {
                    @let text = self.caption(stop);
                    @if 1 < self.stops.len() {
                        input type="radio" id=(self.id(stop)) name=(self.id(first)) value=(stop.number)
                            aria-label={ "Stop " (stop.number) " of " (stop.count) ": " (text) } checked[index == self.resting];
                    }
                    div.stop {
                        p.caption.question[is_question(stop)] dir=[dir(text)] { span { (with_coloured_names(text, &stop.pictures.scene)) } }
                        div.picture { (stop.pictures.pictures) }
                        (self.choices(stop))
                        (self.steps(index))
                    }
                }
                (run_link(live, self.stops[self.resting].number))
            }
        }
    }

    /// The captions after a question, and the last picture.
    fn outcome(&self) -> Markup {
        let rest = &self.stops[self.resting + 1..];
        let Some(last) = rest.last() else { return html! {} };
        html! {
            div.outcome {
                p.outcome-label { "How it ends" }
                (captions(rest))
                // The figure has this picture too, so its ids need another prefix.
                div.picture { (inline_svg(&last.pictures.pictures.0, "end")) }
            }
        }
    }

    /// No id of a slide has an underscore.
    fn id(&self, stop: &Stop) -> String {
        format!("{}_{}", self.slide_id, stop.number)
    }

    /// A stop without a text of its own shows the answer, as it does in the page.
    fn caption<'s>(&'s self, stop: &'s Stop) -> &'s str {
        let action = &stop.stop.action;
        if !action.question.is_empty() {
            &action.question
        } else if !action.caption.is_empty() {
            &action.caption
        } else {
            self.stops[self.resting]
                .stop
                .action
                .solution
                .explanation()
                .unwrap_or("The run has come this far.")
        }
    }

    fn choices(&self, stop: &Stop) -> Markup {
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
    fn steps(&self, index: usize) -> Markup {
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
                    label.button for=(self.id(&self.stops[0])) aria-hidden="true" { "From the start" }
                }
            }
        }
    }
}

fn with_coloured_names(text: &str, scene: &Scene) -> Markup {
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

fn run_link(live: Option<&LiveLink<'_>>, stop: usize) -> Markup {
    html! {
        @if let Some(live) = live {
            a.run href={ (live.url) "&stop=" (stop) } data-player=[live.player] { "Run it here" }
        }
    }
}

/// The answer to the question at a stop: folded, and as the verdict that a picked choice shows.
fn answer(stop: &Stop) -> Markup {
    let action = &stop.stop.action;
    let solution = &action.solution;
    let text = html! {
        @if let Some(choice) = solution.correct_choice() { b { (choice.trim_end_matches('.')) "." } " " }
        (solution.answer)
    };
    html! {
        @if solution.explanation().is_some() {
            div.answer {
                @if solution.correct.is_some() {
                    div role="status" {
                        p.verdict dir=[dir(&solution.answer)] { b.if-correct { "✓ Correct. " } b.if-wrong { "✕ Not quite. " } (solution.answer) }
                    }
                }
                details {
                    summary { @if action.is_task() { "Show a solution" } @else { "Show the answer" } }
                    p.solution dir=[solution.explanation().and_then(dir)] { (text) }
                }
            }
        }
    }
}
