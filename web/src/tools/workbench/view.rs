//! The workbench as a function of its state: the steps, a text, the editor and the checks.

mod checks;
mod code_menu;
mod console;
mod headline;
mod interface;
mod listing;
mod misstep;
mod splitter;
mod summaries;
mod task;

use catalog::slide_checks;
use view_model::{SettingKind, SourceKind, SourceLine, Transcript};
use yew::{Callback, Event, Html, KeyboardEvent, classes, html};

use self::code_menu::CodeMenu;
use self::console::Console;
use self::interface::Interface;
use self::splitter::Splitter;
use self::summaries::summaries;
use self::task::Task;
use super::code_editor::{CodeEditor, Marker, MarkerKind};
use super::library::Place;
use super::state::{DraftEvent, State};
use crate::ports::events;
use crate::ports::storage::Store;
use crate::session::CodeError;
use crate::ui::intent::{
    Code, DeckIntent, Intent, Panel, PlaybackAction, RunIntent, WorkbenchIntent,
};
use crate::ui::widgets::forward;
use crate::workspace::{ExerciseSummary, Headline, WorkbenchView, Workspace};

impl<S: Store> WorkbenchView for State<S> {
    fn view(&self, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
        match workspace.shown_code() {
            Some(shown) => listing::view(shown, workspace, intent),
            None => workbench(self, workspace, intent),
        }
    }

    fn headline(&self, workspace: &Workspace) -> Option<Headline> {
        headline::headline(self, workspace)
    }

    fn built_in_starter(&self) -> Option<run_format::SavedRun> {
        let place = self.place.as_ref().filter(|place| place.entry.is_built_in)?;
        Some(place.run_with(&place.step().program(&place.step().starter)))
    }

    fn exercises(&self) -> Vec<ExerciseSummary> {
        summaries(&self.library, &self.passed)
    }
}

fn workbench<S: Store>(state: &State<S>, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let panel = state.panel.filter(|it| *it != Panel::Task || state.place.is_some());
    let is_replay = state.is_replay(workspace);
    let is_in_talk = workspace.talk().is_some();
    let onkeydown = forward(intent, move |event: KeyboardEvent| {
        // The speaker's remote also works while the caret is in the code.
        if is_in_talk && event.key() == "PageDown" && !event.shift_key() && !event.ctrl_key() {
            event.prevent_default();
            return (!event.repeat()).then(|| Intent::of(PlaybackAction::NextPausePoint));
        }
        shortcut(&event)
    });
    let onpaste = forward(intent, |event: Event| {
        let text = events::pasted_text(&event).filter(|it| catalog::exercises::is_exercise(it))?;
        event.prevent_default();
        Some(WorkbenchIntent::open_exercise(&text).into())
    });
    html! {
        <>
            <section class="workbench" aria-label="Workbench" {onkeydown} {onpaste}>
                <div class="workbench-head">
                    if is_in_talk { { back_to_talk(intent) } }
                    { match &state.place {
                        Some(place) => steps(state, place, intent),
                        None => workloads(workspace, intent),
                    } }
                    <div class="workbench-tools">
                        if state.place.is_some() { { toggle(Panel::Task, panel, "Task", intent) } }
                        { toggle(Panel::Interface, panel, "Interface", intent) }
                        { toggle(Panel::Console, panel, &console_label(&state.transcript), intent) }
                        if is_replay {
                            { button(
                                "leave-replay",
                                "Leave the replay",
                                WorkbenchIntent::LeaveReplay,
                                intent,
                            ) }
                        }
                        <CodeMenu offers={code_menu::offers(state)} intent={intent.clone()} />
                    </div>
                </div>
                { panel.map(|panel| panel_text(panel, state, workspace, intent)) }
                if panel.is_some() { <Splitter split={&splitter::TEXT} /> }
                <div class="workbench-remarks" role="status">
                    { remarks(state, workspace, intent) }
                </div>
                { file_tabs(state, intent) }
                <div class="workbench-code">{ editor(state, intent) }</div>
                <div class="workbench-remarks" role="status">
                    { error(state, workspace, intent) }
                </div>
                if panel.is_none() && state.current_checks().is_some() {
                    <Splitter split={&splitter::RESULTS} />
                }
                { checks::panel(state, workspace, intent) }
            </section>
            <Splitter split={&splitter::WORKBENCH} />
        </>
    }
}

fn back_to_talk(intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(|_| Intent::Deck(DeckIntent::BackToTalk));
    html! {
        <button type="button" id="back-to-talk" class="button small primary" {onclick}>
            <span aria-hidden="true">{ "‹ " }</span>
            { "Back to the talk" }
        </button>
    }
}

/// The text above the editor.
fn panel_text<S: Store>(
    panel: Panel,
    state: &State<S>,
    workspace: &Workspace,
    intent: &Callback<Intent>,
) -> Html {
    match panel {
        Panel::Task => html! {
            if let Some(place) = &state.place {
                <Task
                    place={place.clone()}
                    hints={state.hints}
                    continues={state.earlier.is_some()}
                    intent={intent.clone()}
                />
            }
        },
        Panel::Interface => html! {
            <Interface
                workload={workspace.pane().data.workload().to_owned()}
                problem={state.program.problem.clone()}
            />
        },
        Panel::Console => html! { <Console transcript={state.transcript.clone()} /> },
    }
}

/// Ctrl+Enter runs the checks. In the editor, Ctrl+S saves the code.
fn shortcut(event: &KeyboardEvent) -> Option<Intent> {
    let intent = match event.key().as_str() {
        _ if !(event.ctrl_key() || event.meta_key()) || event.repeat() => return None,
        "Enter" => WorkbenchIntent::RunChecks,
        "s" => WorkbenchIntent::SaveFile,
        _ => return None,
    };
    event.prevent_default();
    Some(intent.into())
}

/// A small button that sends an intent.
fn button(id: &'static str, label: &str, sent: WorkbenchIntent, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| sent.clone().into());
    html! { <button type="button" {id} class="button small" {onclick}>{ label }</button> }
}

fn steps<S: Store>(state: &State<S>, place: &Place, intent: &Callback<Intent>) -> Html {
    let tab = |(index, step): (usize, &catalog::exercises::Step)| {
        let has_failed = state.checks.get(&step.key).is_some_and(|it| it.first_failed().is_some());
        let (class, sign, status) = match (has_failed, state.passed.contains(&step.key)) {
            (true, _) => ("is-failed", "✕ ", ", failed"),
            (false, true) => ("is-passed", "✓ ", ", passed"),
            (false, false) => ("", "", ""),
        };
        let key = step.key.clone();
        html! {
            <li>
                <button
                    type="button"
                    class={classes!("step-tab", class)}
                    aria-current={(index == place.index).then_some("step")}
                    onclick={intent.reform(move |_| WorkbenchIntent::Open(key.clone()).into())}
                >
                    <span aria-hidden="true">{ sign }</span>
                    { step.title.clone() }
                    <span class="unseen">{ status }</span>
                </button>
            </li>
        }
    };
    html! {
        <ol class="steps" aria-label="Steps">
            { for place.entry.exercise.steps.iter().enumerate().map(tab) }
        </ol>
    }
}

/// Without an exercise, the user chooses what the code has to do.
fn workloads(workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let Some(form) = workspace.pane().data.workload_setting() else { return Html::default() };
    let SettingKind::Choice(choices) = &form.kind else { return Html::default() };
    let key = form.key.clone();
    let onchange = intent.reform(move |event: Event| {
        Intent::Run(RunIntent::Settings(vec![(key.clone(), events::input_value(&event))]))
    });
    html! {
        <label class="workload">
            { form.label.clone() }
            <select class="field" id="workload" {onchange}>
                { for choices.iter().map(|(name, label)| html! {
                    <option
                        key={format!("{name} {}", form.value)}
                        value={name.clone()}
                        selected={*name == form.value}
                    >
                        { label.clone() }
                    </option>
                }) }
            </select>
        </label>
    }
}

fn console_label(transcript: &Transcript) -> String {
    match transcript.outputs.len() {
        0 => "Console".to_owned(),
        count => format!("Console ({count})"),
    }
}

fn toggle(panel: Panel, shown: Option<Panel>, label: &str, intent: &Callback<Intent>) -> Html {
    let id = match panel {
        Panel::Task => "show-task",
        Panel::Interface => "show-interface",
        Panel::Console => "show-console",
    };
    html! {
        <button
            type="button"
            {id}
            class="button quiet small"
            aria-expanded={(shown == Some(panel)).to_string()}
            onclick={intent.reform(move |_| WorkbenchIntent::Toggle(panel).into())}
        >
            { label }
        </button>
    }
}

fn remark(class: &'static str, text: &str, action: Html) -> Html {
    html! { <div class={classes!("remark", class)}><p>{ text }</p>{ action }</div> }
}

/// Says whose code this is, and where it is not kept.
fn remarks<S: Store>(state: &State<S>, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    let back = |label, code| button("back-to-draft", label, WorkbenchIntent::Show(code), intent);
    let save = || button("save-unsaved", "Save file", WorkbenchIntent::SaveFile, intent);
    let is_draft = state.shows(Code::Draft);
    let is_from_slide = slide_checks::is_key(&state.program.step);
    let own = match (&state.draft.files, &state.earlier) {
        (Some(_), _) => Some(Code::Draft),
        (None, earlier) => earlier.as_ref().map(|_| Code::PreviousStep),
    };
    let origin = match (state.draft_event, own) {
        (Some(DraftEvent::Replaced), _) => {
            remark("", "Your earlier draft is kept under Code.", html! {})
        }
        (Some(DraftEvent::Conflict), _) => {
            remark("", "Another tab has a different draft. It is kept under Code.", html! {})
        }
        // The code of a slide is for the audience.
        (None, _) if is_draft || workspace.deck.is_some() => Html::default(),
        (None, _) if state.shows(Code::Solution) => {
            let code = own.unwrap_or(Code::Starter);
            remark("", "This is the reference solution.", back("Back to my code", code))
        }
        (None, None) => Html::default(),
        (None, Some(Code::PreviousStep)) if state.shows(Code::PreviousStep) => {
            let title = state.earlier.as_ref().map_or("", |it| &it.title);
            let starter = WorkbenchIntent::Show(Code::Starter);
            let starter = button("use-starter", "Use the starter instead", starter, intent);
            remark("", &format!("This is your program from {title}."), starter)
        }
        (None, Some(own)) if state.shows(Code::Starter) => {
            remark("", "This is the starter code.", back("Back to my code", own))
        }
        (None, Some(own)) if is_from_slide => {
            remark("", "You have edited this protocol before.", back("Open my version", own))
        }
        (None, Some(own)) => {
            remark("", "This is not your latest draft.", back("Back to my code", own))
        }
    };
    html! {
        <>
            { origin }
            if state.lacks_exercise() {
                { remark(
                    "",
                    &format!(
                        "This code is for “{}”. Open that exercise’s link or file to get its task and checks.",
                        state.program.step,
                    ),
                    html! {},
                ) }
            }
            if state.storage.has_unsaved() {
                { remark(
                    "is-doubt",
                    "The browser’s storage is full or blocked, so your changes last only while this page is open.",
                    save(),
                ) }
            }
            if state.is_too_long_for_link {
                { remark(
                    "is-doubt",
                    "This code is too long for a link, so the address does not have it. Share offers a file.",
                    html! {},
                ) }
            }
        </>
    }
}

fn file_tabs<S: Store>(state: &State<S>, intent: &Callback<Intent>) -> Html {
    let tab = |(index, file): (usize, &run_format::SourceFile)| {
        html! {
            <button
                type="button"
                class="file-tab"
                aria-pressed={(index == state.file).to_string()}
                onclick={intent.reform(move |_| WorkbenchIntent::SelectFile(index).into())}
            >
                { file.name.clone() }
            </button>
        }
    };
    html! {
        if 1 < state.program.files.len() {
            <div class="file-tabs" role="group" aria-label="Files">
                { for state.program.files.iter().enumerate().map(tab) }
            </div>
        }
    }
}

fn editor<S: Store>(state: &State<S>, intent: &Callback<Intent>) -> Html {
    let Some(file) = state.program.files.get(state.file) else { return Html::default() };
    let error = if let Some(CodeError::At(line)) = &state.error { Some(line) } else { None };
    let marker = error.or(state.source.as_ref()).filter(|it| it.file == file.name).map(marker);
    let marker = marker.or_else(|| misstep::marker(state.misstep()?, &file.name));
    let marker = marker.or_else(|| first_gap(&file.text).filter(|_| state.shows(Code::Starter)));
    let key = format!("{} {}", state.generation, file.name);
    html! {
        <Editor
            {key}
            name={file.name.clone()}
            text={file.text.clone()}
            {marker}
            intent={intent.clone()}
        />
    }
}

fn marker(SourceLine { line, kind, label, .. }: &SourceLine) -> Marker {
    let kind = match kind {
        SourceKind::Sent => MarkerKind::Source,
        SourceKind::Failed => MarkerKind::Error,
    };
    Marker { line: *line, kind, text: label.clone(), path: Vec::new() }
}

/// The first place in a starter that is left to the user.
fn first_gap(starter: &str) -> Option<Marker> {
    let (line, _) = (1..).zip(starter.lines()).find(|(_, text)| text.contains("// TODO"))?;
    Some(Marker {
        line,
        kind: MarkerKind::Source,
        text: "Start here.".to_owned(),
        path: Vec::new(),
    })
}

#[derive(yew::Properties, PartialEq)]
struct EditorProps {
    name: String,
    text: yew::AttrValue,
    marker: Option<Marker>,
    intent: Callback<Intent>,
}

/// Keeps the code from being coloured again in every frame of a run.
#[yew::function_component]
fn Editor(EditorProps { name, text, marker, intent }: &EditorProps) -> Html {
    let on_change = intent.reform(|text| WorkbenchIntent::Edit(text).into());
    html! {
        <CodeEditor
            label={format!("Code of {name}")}
            text={text.clone()}
            marker={marker.clone()}
            {on_change}
        />
    }
}

/// Says that the picture is not that of the code, and why if the editor does not.
fn error<S: Store>(state: &State<S>, workspace: &Workspace, intent: &Callback<Intent>) -> Html {
    if let Some(error) = workspace.pane().run.code_error() {
        let save = button("save-invalid", "Save file", WorkbenchIntent::SaveFile, intent);
        return remark("is-bad", &format!("{error}. Shorten it, or save it as a file."), save);
    }
    let cause = match &state.error {
        None => return Html::default(),
        Some(CodeError::Invalid(error)) => return remark("is-bad", &format!("{error}."), html! {}),
        Some(CodeError::At(line)) if state.index_of(&line.file) == Some(state.file) => {
            String::new()
        }
        Some(CodeError::At(it)) => format!("Line {} of {} {}. ", it.line, it.file, it.label),
        Some(CodeError::Elsewhere(reason)) => format!("{}. ", reason.trim_end_matches('.')),
    };
    let show = button("show-error", "Show the failure", WorkbenchIntent::ShowError, intent);
    remark("is-bad", &format!("{cause}The picture still shows your earlier code."), show)
}
