//! The form "Add a stop here".

mod insert;

use view_model::ActionStatus;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, function_component,
    html, use_state,
};

use super::choice_rows::{ChoiceRows, set_choice};
use crate::pane::Pane;
use crate::ports::events::input_value;
use crate::ports::storage::StorageArea;
use crate::ui::author_text::dir;
use crate::ui::intent::{Intent, NewStop, PauseEdit, ToolIntent};

const KEY: &str = "synod.pause-form";
const ANSWER_HINT: &str = "The answer is shown at the last stop of what you do next.";

/// The stops that can show the answer to a question at the playhead, each with its index in the
/// script and its caption. The first is the one at the playhead if that tells a consequence.
fn answer_stops(pane: &Pane) -> Vec<(usize, String)> {
    let (frame, script) = (&pane.data.frame, pane.run.simulation.script().actions());
    let is_ahead = |index: &usize| frame.script[*index].state == ActionStatus::Pending;
    let ahead = (0..script.len()).filter(is_ahead);
    let ahead = ahead.take_while(|index| script[*index].question.is_empty());
    let here = frame.scripted_stop.filter(|here| {
        let stop = &script[*here];
        stop.is_generated() && stop.question.is_empty() && 1 < frame.stops.reached
    });
    let caption = |index: usize| script[index].shown_caption(pane.run.simulation.names());
    let mut stops = Vec::new();
    if let Some(here) = here {
        stops.push((here, format!("Here, and ask one stop earlier: {}", caption(here))));
    }
    for index in ahead.filter(|index| script[*index].scripted_stop) {
        stops.push((index, caption(index)));
    }
    stops
}

#[derive(Properties, PartialEq)]
struct PauseFormProps {
    typed: NewStop,
    /// See [`answer_stops`].
    stops: Vec<(usize, String)>,
    notice: Option<AttrValue>,
    intent: Callback<Intent>,
}

impl NewStop {
    pub(super) fn view(
        &self,
        pane: &Pane,
        notice: Option<AttrValue>,
        intent: Callback<Intent>,
    ) -> Html {
        html! { <PauseForm typed={self.clone()} stops={answer_stops(pane)} {notice} {intent} /> }
    }

    pub(super) fn edit(&mut self, edit: PauseEdit) {
        match edit {
            PauseEdit::Caption(text) => self.caption = text,
            PauseEdit::Question(text) => self.question = text,
            PauseEdit::Answer(text) => self.answer = text,
            PauseEdit::AnswerAt(stop) => self.answer_at = stop,
            PauseEdit::Choice(index, text) => set_choice(&mut self.choices, index, text),
            PauseEdit::Correct(index) => self.correct = index,
            PauseEdit::Goal(text) => self.goal = text,
            PauseEdit::Hint(text) => self.hint = text,
            PauseEdit::Clear => *self = Self::default(),
        }
        StorageArea::Session.write_json(KEY, self);
    }

    /// Takes what was typed before a reload.
    pub(super) fn restore(&mut self) {
        if *self == Self::default() {
            *self = StorageArea::Session.read_json(KEY).unwrap_or_default();
        }
    }
}

struct TextField<'a> {
    id: &'static str,
    label: &'static str,
    value: &'a str,
    placeholder: &'a str,
    edit: fn(String) -> PauseEdit,
}

impl TextField<'_> {
    fn view(self, on_edit: &Callback<PauseEdit>) -> Html {
        let Self { id, label, value, placeholder, edit } = self;
        html! {
            <label class="form-field wide">
                { label }
                <input
                    class="field"
                    type="text"
                    {id}
                    placeholder={placeholder.to_owned()}
                    dir={dir(value)}
                    autocomplete="off"
                    autofocus={id == "pause-caption"}
                    value={value.to_owned()}
                    oninput={on_edit.reform(move |event: InputEvent| edit(input_value(&event)))}
                />
            </label>
        }
    }
}

fn answer_stop_field(
    stops: &[(usize, String)],
    chosen: Option<usize>,
    on_edit: &Callback<PauseEdit>,
) -> Html {
    if stops.is_empty() {
        return html! { <p class="hint">{ ANSWER_HINT }</p> };
    }
    let onchange =
        on_edit.reform(|event: Event| PauseEdit::AnswerAt(input_value(&event).parse().ok()));
    let option = |(index, caption): &(usize, String)| {
        let selected = chosen == Some(*index);
        html! { <option value={index.to_string()} {selected}>{ caption.clone() }</option> }
    };
    html! {
        <label class="form-field wide">
            { "Show the answer at" }
            <select class="field" id="pause-answer-at" {onchange}>
                <option value="" selected={chosen.is_none()}>
                    { "The last stop that follows" }
                </option>
                { for stops.iter().map(option) }
            </select>
        </label>
    }
}

#[function_component]
fn PauseForm(props: &PauseFormProps) -> Html {
    let PauseFormProps { typed, stops, notice, intent } = props;
    // What is left from the last time must be in view, because it is added too.
    let had_question =
        *use_state(|| *typed != NewStop { caption: typed.caption.clone(), ..NewStop::default() });
    let had_task = *use_state(|| !typed.goal.is_empty() || !typed.hint.is_empty());
    let on_edit = intent.reform(|edit| Intent::Tool(ToolIntent::EditPause(edit)));
    let onsubmit = intent.reform(|event: SubmitEvent| {
        event.prevent_default();
        Intent::Tool(ToolIntent::AddPause)
    });
    let onclick = on_edit.reform(|_| PauseEdit::Clear);
    let field = |id, label, value, edit| {
        TextField { id, label, value, placeholder: "", edit }.view(&on_edit)
    };
    let goal = TextField {
        id: "pause-goal",
        label: "Condition that solves it",
        value: &typed.goal,
        placeholder: "leader elected, invariant violated, …",
        edit: PauseEdit::Goal,
    };
    let rows = ChoiceRows {
        name: "pause",
        texts: &typed.choices,
        correct: typed.correct,
        on_text: on_edit.reform(|(index, text)| PauseEdit::Choice(index, text)),
        on_correct: on_edit.reform(PauseEdit::Correct),
    };
    html! {
        <form {onsubmit}>
            { field("pause-caption", "Caption", &typed.caption, PauseEdit::Caption) }
            <details class="pause-question" open={had_question}>
                <summary>{ "Ask a question instead" }</summary>
                { field("pause-question", "Question", &typed.question, PauseEdit::Question) }
                { field("pause-answer", "Answer", &typed.answer, PauseEdit::Answer) }
                { answer_stop_field(stops, typed.answer_at, &on_edit) }
                { rows.view() }
                <details class="task-fields" open={had_task}>
                    <summary>{ "Make the question a challenge" }</summary>
                    { goal.view(&on_edit) }
                    { field("pause-hint", "Hint after a failure", &typed.hint, PauseEdit::Hint) }
                </details>
            </details>
            if let Some(notice) = notice {
                <p class="dialog-notice" role="alert">{ notice.clone() }</p>
            }
            <div
                class="button-row"
            >
                <button type="submit" id="pause-add" class="button primary">
                    { "Add the stop" }
                </button>
                <button type="button" id="pause-clear" class="button quiet" {onclick}>
                    { "Clear" }
                </button>
            </div>
        </form>
    }
}
