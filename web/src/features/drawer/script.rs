//! The tab for a scenario's script: its timed actions with their state, and skipped interventions.

use playback::TargetEvent;
use run_format::SavedRun;
use view_model::{ActionStatus, Frame, ScriptAction, Skipped};
use yew::{Callback, Html, html};

use crate::ui::author_text::isolated;
use crate::ui::intent::{Intent, PlaybackIntent};
use crate::ui::widgets::seconds;

/// The id of the line of the current stop.
pub(crate) const NOW_ID: &str = "planned-now";

pub(crate) fn script(frame: &Frame, run: &SavedRun, intent: &Callback<Intent>) -> Html {
    let Frame { script: actions, skipped, .. } = frame;
    let revealed = actions.len() - hidden_count(frame);
    // The description and the discussion questions state the outcome.
    let is_answered = revealed == actions.len();
    html! {
        <div class="script">
            if !run.about.is_empty() && is_answered {
                <p class="about">{ isolated(&run.about) }</p>
            }
            if !run.questions.is_empty() && is_answered {
                <h2 class="panel-title">{ "Questions" }</h2>
                <ol class="questions">
                    { for run.questions.iter().map(|it| html! { <li>{ it.clone() }</li> }) }
                </ol>
            }
            if !run.source.is_empty() {
                <p class="hint">{ "Source: " }{ run.source.clone() }</p>
            }
            <h2 class="panel-title">{ "Script" }</h2>
            if actions.is_empty() {
                <p class="empty">{ "This run has no script. You inject the faults yourself." }</p>
            }
            <ol class="plan">
                { for (0..revealed).map(|index| item(index, frame, intent)) }
                if revealed < actions.len() {
                    <li class="planned is-ahead">
                        <span class="planned-sign" aria-hidden="true">{ "?" }</span>
                        <span class="planned-words">{ "Hidden until you continue" }</span>
                    </li>
                }
            </ol>
            if !skipped.is_empty() {
                <h2 class="panel-title">{ "Skipped" }</h2>
                <p class="empty">
                    { "These actions no longer apply, because earlier events changed." }
                </p>
                <ul class="plan">{ for skipped.iter().map(skipped_item) }</ul>
            }
        </div>
    }
}

/// The number of trailing actions that are hidden, because they would answer an open question.
fn hidden_count(frame: &Frame) -> usize {
    let actions = &frame.script;
    let is_pending = |action: &ScriptAction| {
        matches!(
            action.state,
            ActionStatus::Pending | ActionStatus::Waiting(_) | ActionStatus::Suspended
        )
    };
    let is_open = |at: &usize| {
        !actions[*at].question.is_empty()
            && (is_pending(&actions[*at]) || frame.scripted_stop == Some(*at))
    };
    let open = (0..actions.len()).find(is_open);
    open.map_or(0, |at| actions[at + 1..].iter().rev().take_while(|it| is_pending(it)).count())
}

fn item(index: usize, frame: &Frame, intent: &Callback<Intent>) -> Html {
    let (action, id) =
        (&frame.script[index], (frame.scripted_stop == Some(index)).then_some(NOW_ID));
    let (icon, class, state) = match &action.state {
        ActionStatus::Pending => ("○", "is-ahead", "upcoming".to_owned()),
        ActionStatus::Waiting(reason) => ("…", "is-waiting", reason.clone()),
        ActionStatus::Done(at_us) => ("✓", "is-done", format!("done at {}", seconds(*at_us))),
        ActionStatus::Refused(reason) => ("✕", "is-refused", reason.clone()),
        ActionStatus::Suspended => ("–", "is-ahead", "suspended".to_owned()),
    };
    let jump = match action.state {
        ActionStatus::Done(at_us) => Some(Intent::Playback(PlaybackIntent::Seek(at_us))),
        ActionStatus::Pending | ActionStatus::Waiting(_) => {
            Some(Intent::Playback(PlaybackIntent::PlayUntil(TargetEvent::Action(index))))
        }
        ActionStatus::Refused(_) | ActionStatus::Suspended => None,
    };
    let button = jump.map(|jump| {
        let onclick = intent.reform(move |_| jump.clone());
        html! { <button type="button" class="button small" {onclick}>{ "Jump" }</button> }
    });
    html! {
        <li class={format!("planned {class}")} {id} aria-current={id.map(|_| "step")}>
            <span class="planned-sign" aria-hidden="true">{ icon }</span>
            <span class="planned-words">
                <span class="trigger">{ action.trigger.clone() }</span>
                { " " }
                if !action.command.is_empty() {
                    <code translate="no">{ action.command.clone() }</code>
                }
                if !action.question.is_empty() {
                    <q class="caption">{ isolated(&action.question) }</q>
                }
                if !action.caption.is_empty() {
                    <q class="caption">{ isolated(&action.caption) }</q>
                }
                <span class="planned-state">{ state }</span>
            </span>
            { for button }
        </li>
    }
}

fn skipped_item(skipped: &Skipped) -> Html {
    html! {
        <li class="planned is-refused">
            <span class="planned-sign" aria-hidden="true">{ "✕" }</span>
            <span class="planned-words">
                <span class="trigger">{ seconds(skipped.at_us) }</span>
                { " " }
                <code translate="no">{ skipped.command.clone() }</code>
                <span class="planned-state">{ skipped.reason.clone() }</span>
            </span>
        </li>
    }
}
