//! The form "Add a stop here".

mod insert;

use playback::Pace;
use run_format::duration::show_us;
use yew::{
    AttrValue, Callback, Html, InputEvent, Properties, SubmitEvent, function_component, html,
    use_state,
};

use super::choice_rows::{ChoiceRows, set_choice};
use crate::ports::events::input_value;
use crate::ports::storage::StorageArea;
use crate::session::Session;
use crate::ui::intent::{Intent, NewPausePoint, PauseEdit, ToolIntent};

const KEY: &str = "synod.pause-form";

/// The suggested delay is a positive multiple of this, so that the audience sees the answer develop.
const DELAY_STEP_US: u64 = 50_000;
const LOOKAHEAD_US_MAX: u64 = 60_000_000;

/// The time from the playhead until shortly after the next key event.
pub(super) fn suggested_delay(session: &Session) -> String {
    let event_us = session.runs.active.run.simulation.next_narration(Pace::STEPS_AHEAD).at_us;
    let delay_us = event_us.saturating_sub(session.at_us()).min(LOOKAHEAD_US_MAX);
    show_us(delay_us.next_multiple_of(DELAY_STEP_US) + DELAY_STEP_US)
}

#[derive(Properties, PartialEq)]
pub(crate) struct PauseFormProps {
    pub(crate) typed: NewPausePoint,
    /// The suggested time from a question to its answer.
    pub(crate) answer_after: AttrValue,
    pub(crate) notice: Option<AttrValue>,
    pub(crate) intent: Callback<Intent>,
}

impl NewPausePoint {
    pub(super) fn edit(&mut self, edit: PauseEdit) {
        match edit {
            PauseEdit::Caption(text) => self.caption = text,
            PauseEdit::Question(text) => self.question = text,
            PauseEdit::Answer(text) => self.answer = text,
            PauseEdit::AnswerAfter(text) => self.answer_after = text,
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
                    autocomplete="off"
                    autofocus={id == "pause-caption"}
                    value={value.to_owned()}
                    oninput={on_edit.reform(move |event: InputEvent| edit(input_value(&event)))}
                />
            </label>
        }
    }
}

#[function_component]
pub(crate) fn PauseForm(props: &PauseFormProps) -> Html {
    let PauseFormProps { typed, answer_after, notice, intent } = props;
    // What is left from the last time must be in view, because it is added too.
    let had_question = *use_state(|| {
        *typed != NewPausePoint { caption: typed.caption.clone(), ..NewPausePoint::default() }
    });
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
    let delay = TextField {
        id: "pause-after",
        label: "Simulated time until the answer",
        value: &typed.answer_after,
        placeholder: answer_after,
        edit: PauseEdit::AnswerAfter,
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
                { delay.view(&on_edit) }
                { rows.view() }
                <details class="task-fields" open={had_task}>
                    <summary>{ "Make the question a task" }</summary>
                    { goal.view(&on_edit) }
                    { field("pause-hint", "Hint after a failure", &typed.hint, PauseEdit::Hint) }
                </details>
            </details>
            if let Some(notice) = notice {
                <p class="dialog-notice" role="alert">{ notice.clone() }</p>
            }
            <div class="button-row">
                <button type="submit" id="pause-add" class="button primary">
                    { "Add the pause" }
                </button>
                <button type="button" id="pause-clear" class="button quiet" {onclick}>
                    { "Clear" }
                </button>
            </div>
        </form>
    }
}
