//! Shows the stops of a slide as a row of pictures, each with its text and its controls.

use run_format::Authorship;
use run_format::check::TEXT_MAX;
use run_format::deck::{Content, Slide};
use run_format::duration::show_us;
use view_model::Frame;
use yew::{Html, Properties, classes, function_component, html};

use super::options::{list, option};
use super::stop_row::{Fate, StopRow, Tile};
use super::{Form, set_text};
use crate::base::ByAddress;
use crate::tools::dialogs::limited_text::LimitedText;
use crate::tools::dialogs::thumbnail::picture;
use crate::ui::author_text::isolated_plain;
use crate::ui::intent::{Edit, Field, Intent, MainView, SolutionField, ToolIntent};
use crate::ui::widgets::seconds;

const DROPPED_HINT: &str =
    "The talk skips a dropped stop. You can tick it again until you reload or change the run.";

impl Form<'_> {
    /// The checkbox that keeps a stop of a slide, or drops it.
    fn keep_switch(&self, index: usize, tile: usize, fate: Fate) -> Html {
        let toggle = Intent::Tool(ToolIntent::EditDeck(Edit::ToggleStop(index, tile)));
        html! {
            <label class="switch">
                <input
                    type="checkbox"
                    id={format!("slide-stop-{tile}-keep")}
                    checked={fate.is_kept()}
                    disabled={fate == Fate::DroppedWithOther}
                    onchange={self.intent.reform(move |_| toggle.clone())}
                />
                { "Keep" }
            </label>
        }
    }

    /// The radio button that starts a slide at this time, before a tile. `first` is its first tile now.
    fn start_switch(&self, index: usize, tile: usize, start_us: u64, first: Option<usize>) -> Html {
        let onchange =
            self.intent.reform(move |_| set_text(Field::Start(index), show_us(start_us)));
        html! {
            <label class="switch">
                <input
                    type="radio"
                    id={format!("slide-stop-{tile}-start")}
                    name="slide-first-stop"
                    checked={first == Some(tile)}
                    {onchange}
                />
                { "Start here" }
            </label>
        }
    }

    /// Asks whether the author's words have survived a change of the run.
    fn check_note(&self, index: usize, tile: usize) -> Html {
        let onclick = self.on_click(ToolIntent::EditDeck(Edit::ConfirmStop(index, tile)));
        html! {
            <p class="stop-check">
                { "The run has changed." }
                <button
                    type="button"
                    id={format!("slide-stop-{tile}-true")}
                    class="button small"
                    {onclick}
                >
                    { "Still true" }
                </button>
            </p>
        }
    }

    /// The list of the stops that can show the answer to the question in this tile.
    fn answer_stop(&self, index: usize, row: &StopRow, question: usize, fates: &[Fate]) -> Html {
        let start_us = self.draft.copy.deck.slides[index].start_us;
        let later = (question + 1..row.tiles.len())
            .take_while(|tile| row.tiles[*tile].action.question.is_empty());
        let shown = later.filter(|tile| fates[*tile] == Fate::Shown);
        let stops: Vec<(usize, usize)> =
            shown.map(|tile| (tile, row.number(tile, start_us))).collect();
        let marked = stops.iter().find(|(tile, _)| row.tiles[*tile].action.solution.reveals);
        let Some((chosen, _)) = marked.or(stops.last()) else { return Html::default() };
        let options = stops.iter().map(|(tile, number)| {
            let caption = isolated_plain(&row.tiles[*tile].action.caption);
            option(&tile.to_string(), &format!("Stop {number}: {caption}"), &chosen.to_string())
        });
        let onchange = self.on_change(Field::Solution(index, question, SolutionField::AnswerAt));
        list(&format!("slide-stop-{question}-answer-at"), "Show the answer at", options, onchange)
    }

    /// The stops of the selected slide, its start, and the answers to its questions.
    pub(super) fn stops(&self, index: usize, slide: &Slide) -> Html {
        let Some(row) = &self.draft.row else { return Html::default() };
        let fates = row.fates(&self.draft.copy.stops[index], slide.start_us);
        let first = fates.iter().position(|fate| *fate == Fate::Shown);
        let tile = |tile: usize| {
            let start_us = row.start_before(tile, &fates);
            let start_us = start_us.or((first == Some(tile)).then_some(slide.start_us));
            let is_shown = fates[tile] == Fate::Shown;
            html! {
                <li key={tile} class={classes!("stop", (!is_shown).then_some("is-left-out"))}>
                    <div role="group" aria-labelledby={format!("slide-stop-{tile}-name")}>
                        { self.stop(index, row, tile, fates[tile]) }
                        if row.tiles[tile].action.authorship == Authorship::Unchecked {
                            { self.check_note(index, tile) }
                        }
                        <div
                            class="stop-controls"
                        >
                            { self.keep_switch(index, tile, fates[tile]) }
                            if let Some(start_us) = start_us {
                                { self.start_switch(index, tile, start_us, first) }
                            }
                        </div>
                    </div>
                </li>
            }
        };
        let solution = |(tile, fate): (usize, &Fate)| {
            if *fate != Fate::Shown {
                return None;
            }
            let position = row.tiles[tile].index?;
            // The run of the slide has the answer as it was typed.
            let action = match &slide.content {
                Content::Run(runs) => runs.0.script.get(position)?,
                Content::Scenario(_) | Content::Card(_) => &row.tiles[tile].action,
            };
            if action.question.is_empty() {
                return None;
            }
            let answer_stop = self.answer_stop(index, row, tile, &fates);
            Some(self.solution(index, tile, row.number(tile, slide.start_us), action, answer_stop))
        };
        html! {
            <section class="stops" aria-labelledby="slide-stops">
                <h3 id="slide-stops">{ "Stops" }</h3>
                if row.tiles.is_empty() {
                    <p class="hint">
                        { "None yet. Choose “Edit the run”, and crash a node or add a stop." }
                    </p>
                } else {
                    <ol class="stop-row">{ for (0..row.tiles.len()).map(tile) }</ol>
                }
                if fates.contains(&Fate::Dropped) {
                    <p class="hint" id="slide-dropped">{ DROPPED_HINT }</p>
                }
                <label
                    class="form-field"
                >
                    { "The slide starts at" }
                    <input
                        class="field"
                        type="text"
                        id="slide-start"
                        autocomplete="off"
                        value={show_us(slide.start_us)}
                        onchange={self.on_change(Field::Start(index))}
                    />
                </label>
                { for fates.iter().enumerate().filter_map(solution) }
            </section>
        }
    }

    /// The heading, the picture and the text of a stop.
    fn stop(&self, slide: usize, row: &StopRow, tile: usize, fate: Fate) -> Html {
        let stop = &row.tiles[tile];
        let Tile { index, action, at_us, frame } = stop;
        let typed = index.and_then(|index| self.draft.copy.stops[slide].text(index));
        let own = if action.question.is_empty() { &action.caption } else { &action.question };
        let number = row.number(tile, self.draft.copy.deck.slides[slide].start_us);
        let name = match fate {
            Fate::Shown => format!("Stop {number}"),
            Fate::BeforeStart => "Before the start".to_owned(),
            Fate::Dropped | Fate::DroppedWithOther => format!("Stop {number}, dropped"),
        };
        // A generated caption is stored with ids, so its names may take it past the limit.
        let max = if typed.is_some() { TEXT_MAX } else { TEXT_MAX.max(own.chars().count()) };
        let kind = kind(stop);
        let details =
            at_us.map_or_else(|| kind.to_owned(), |us| format!("{kind} · {}", seconds(us)));
        html! {
            <>
                <p class="stop-name" id={format!("slide-stop-{tile}-name")}>
                    <b>{ name }</b>
                    { " " }
                    <span>{ details }</span>
                </p>
                if let Some(frame) = frame {
                    <StopPicture frame={frame.clone()} view={row.view} />
                } else if at_us.is_none() {
                    <span class="thumbnail is-card">{ "The run does not get here by itself" }</span>
                }
                <LimitedText
                    id={format!("slide-stop-{tile}")}
                    label={kind}
                    placeholder={action.solution.reveals.then_some("Shows the answer below")}
                    is_area=true
                    {max}
                    value={typed.unwrap_or(own).to_owned()}
                    on_change={self.on_text(Field::Stop(slide, tile))}
                />
            </>
        }
    }
}

fn kind(Tile { action, .. }: &Tile) -> &'static str {
    if action.is_task() {
        "Challenge"
    } else if !action.question.is_empty() {
        "Question"
    } else if action.solution.reveals && action.caption.is_empty() {
        "Answer"
    } else if action.is_generated() {
        "Generated"
    } else {
        "Caption"
    }
}

#[derive(Properties, PartialEq)]
struct StopPictureProps {
    frame: ByAddress<Frame>,
    view: MainView,
}

/// A component, so that typing does not lay out the picture again.
#[function_component]
fn StopPicture(StopPictureProps { frame, view }: &StopPictureProps) -> Html {
    html! { <span class="thumbnail">{ picture(frame, *view) }</span> }
}
