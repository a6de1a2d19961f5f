//! The form "Add a pause here".

mod insert;

use playback::Pace;
use run_format::duration::show_us;
use yew::{
    AttrValue, Callback, Html, Properties, SubmitEvent, function_component, html, use_state,
};

use super::choice_rows::{ChoiceRows, set_choice};
use crate::ports::events::value_of;
use crate::session::Session;
use crate::ui::intent::{Intent, NewPausePoint, ToolIntent};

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
    /// The suggested time from a question to its answer.
    pub(crate) answer_after: AttrValue,
    pub(crate) notice: Option<AttrValue>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn PauseForm(props: &PauseFormProps) -> Html {
    let (intent, suggested) = (props.intent.clone(), props.answer_after.clone());
    let (choices, correct) = (use_state(Vec::<String>::new), use_state(|| 0));
    let (typed, marked) = ((*choices).clone(), *correct);
    let rows = ChoiceRows {
        name: "pause",
        texts: &typed,
        correct: marked,
        on_text: Callback::from(move |(index, text)| {
            let mut texts = (*choices).clone();
            set_choice(&mut texts, index, text);
            choices.set(texts);
        }),
        on_correct: Callback::from(move |index| correct.set(index)),
    }
    .view();
    let onsubmit = move |event: SubmitEvent| {
        event.prevent_default();
        let delay = value_of("pause-after");
        intent.emit(Intent::Tool(ToolIntent::AddPause(Box::new(NewPausePoint {
            caption: value_of("pause-caption"),
            question: value_of("pause-question"),
            answer: value_of("pause-answer"),
            answer_after: if delay.trim().is_empty() { suggested.to_string() } else { delay },
            choices: typed.clone(),
            correct: marked,
            goal: value_of("pause-goal"),
            hint: value_of("pause-hint"),
        }))));
    };
    let field = |id: &'static str, label: &'static str, placeholder: AttrValue| {
        html! {
            <label class="form-field wide">
                { label }
                <input
                    class="field"
                    type="text"
                    {id}
                    {placeholder}
                    autocomplete="off"
                    autofocus={id == "pause-caption"}
                />
            </label>
        }
    };
    html! {
        <form {onsubmit}>
            { field("pause-caption", "Caption", AttrValue::default()) }
            <details class="pause-question">
                <summary>{ "Ask a question instead" }</summary>
                { field("pause-question", "Question", AttrValue::default()) }
                { field("pause-answer", "Answer", AttrValue::default()) }
                { field(
                    "pause-after",
                    "Simulated time until the answer",
                    props.answer_after.clone(),
                ) }
                { rows }
                <details class="task-fields">
                    <summary>{ "Make the question a task" }</summary>
                    { field(
                        "pause-goal",
                        "Condition that solves it",
                        "leader elected, invariant violated, …".into(),
                    ) }
                    { field("pause-hint", "Hint after a failure", AttrValue::default()) }
                </details>
            </details>
            if let Some(notice) = &props.notice {
                <p class="dialog-notice" role="alert">{ notice.clone() }</p>
            }
            <div class="button-row">
                <button type="submit" id="pause-add" class="button primary">
                    { "Add the pause" }
                </button>
            </div>
        </form>
    }
}
