//! The command line of a client: arrow keys recall sent commands, and examples fill it.

use run_format::normalize::LINE_BREAK;
use run_format::text::normalize_newlines;
use scene::ConsolePanel;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, KeyboardEvent, Properties, SubmitEvent,
    function_component, html, use_state,
};

use crate::ports::events;
use crate::ui::intent::{FaultIntent, Intent};

/// The id of the error message for a rejected command.
pub(super) const ERROR_ID: &str = "refused";

#[derive(Properties, PartialEq)]
pub(crate) struct CommandLineProps {
    /// The name of the client.
    pub(crate) client: String,
    /// An example of each command, with a description.
    pub(crate) commands: &'static [(&'static str, &'static str)],
    /// The client's earlier commands with their output, if the system keeps them.
    pub(crate) console: Option<ConsolePanel>,
    /// Why the last command was rejected.
    pub(crate) error: Option<AttrValue>,
    pub(crate) intent: Callback<Intent>,
}

/// The text of a command line, and its history.
#[derive(Clone, Default, PartialEq)]
struct LineEditor {
    text: String,
    /// Whether the text was sent, and nothing has been typed since.
    sent: bool,
    /// The sent commands, newest last.
    history: Vec<String>,
    /// How far back in the history the text was recalled from, or 0 if it was typed.
    history_depth: usize,
}

impl LineEditor {
    fn with_text(&self, text: String) -> Self {
        Self { text, sent: false, history_depth: 0, ..self.clone() }
    }

    fn sent(&self) -> Self {
        let mut history = self.history.clone();
        if history.last() != Some(&self.text) {
            history.push(self.text.clone());
        }
        Self { text: self.text.clone(), sent: true, history, history_depth: 0 }
    }

    /// The command this far back in the history; empty for 0.
    fn recalled(&self, history_depth: usize) -> Self {
        let history_depth = history_depth.min(self.history.len());
        let text = self.history.get(self.history.len() - history_depth).cloned();
        Self { history_depth, ..self.with_text(text.unwrap_or_default()) }
    }

    /// The text to show: empty after sending, unless the command was rejected.
    fn shown(&self, error: Option<&AttrValue>) -> &str {
        if self.sent && error.is_none() { "" } else { &self.text }
    }
}

#[function_component]
pub(super) fn CommandLine(props: &CommandLineProps) -> Html {
    let editor = use_state(LineEditor::default);
    let text = editor.shown(props.error.as_ref()).to_owned();
    let oninput = {
        let editor = editor.clone();
        move |event: InputEvent| editor.set(editor.with_text(events::input_value(&event)))
    };
    let onpaste = {
        let editor = editor.clone();
        move |event: Event| {
            events::paste(&event, on_one_line)
                .into_iter()
                .for_each(|it| editor.set(editor.with_text(it)));
        }
    };
    let onkeydown = {
        let editor = editor.clone();
        move |event: KeyboardEvent| {
            let history_depth = match event.key().as_str() {
                "ArrowUp" => editor.history_depth + 1,
                "ArrowDown" => editor.history_depth.saturating_sub(1),
                _ => return,
            };
            event.prevent_default();
            editor.set(editor.recalled(history_depth));
        }
    };
    let onsubmit = {
        let (editor, error, intent) = (editor.clone(), props.error.clone(), props.intent.clone());
        let client = props.client.clone();
        move |event: SubmitEvent| {
            event.prevent_default();
            let text = editor.shown(error.as_ref()).to_owned();
            if !text.trim().is_empty() {
                editor.set(LineEditor { text: text.clone(), ..(*editor).clone() }.sent());
                intent.emit(Intent::Fault(FaultIntent::SendCommand(format!(
                    "{client} {}",
                    text.trim()
                ))));
            }
        }
    };
    let placeholder = props.commands.first().map(|(command, _)| *command);
    let example = |(command, description): &(&'static str, &'static str)| {
        let (editor, command) = (editor.clone(), *command);
        let onclick = move |_| editor.set(editor.with_text(command.to_owned()));
        html! {
            <li>
                <button type="button" class="example" {onclick}>
                    <code translate="no">{ command }</code>
                </button>
                { " " }
                <span>{ *description }</span>
            </li>
        }
    };
    html! {
        <form class="client-form" {onsubmit}>
            if let Some(console) = &props.console { { transcript(console) } }
            <label class="form-field wide">
                { format!("Command for {}", props.client) }
                <input
                    class="field command"
                    type="text"
                    value={text}
                    autocomplete="off"
                    autocapitalize="off"
                    spellcheck="false"
                    {placeholder}
                    aria-describedby={ERROR_ID}
                    aria-invalid={props.error.is_some().to_string()}
                    {oninput}
                    {onpaste}
                    {onkeydown}
                />
            </label>
            <button type="submit" class="button primary small">{ "Send" }</button>
            { error_message(props.error.as_ref()) }
            <details class="examples">
                <summary>{ "Example commands" }</summary>
                <ul>{ for props.commands.iter().map(example) }</ul>
            </details>
        </form>
    }
}

/// Pasted text with `⏎` for each line break, which the field would turn into a space. A break at
/// either end stays too, because text may be pasted in parts.
fn on_one_line(pasted: &str) -> Option<String> {
    let text = normalize_newlines(pasted);
    text.contains('\n').then(|| text.replace('\n', &LINE_BREAK.to_string()))
}

/// Commands and their output, as a terminal shows them.
fn transcript(console: &ConsolePanel) -> Html {
    let prompt =
        html! { <span class="prompt">{ format!("{} ", console.prompt.trim_end()) }</span> };
    let exchange = |(index, (command, output)): (usize, &(String, Option<String>))| {
        html! {
            <>
                <p translate="no">{ prompt.clone() }<b>{ command.clone() }</b></p>
                if let Some(output) = output {
                    <p>
                        <samp
                            translate="no"
                            class={console.tables.contains(&index).then_some("tabular")}
                        >
                            { output.clone() }
                        </samp>
                    </p>
                } else {
                    <p class="pending">
                        { "No reply yet. Messages are delivered only while the run plays." }
                    </p>
                }
            </>
        }
    };
    let is_ready = console.exchanges.last().is_none_or(|(_, output)| output.is_some());
    html! {
        <div class="transcript" role="log" aria-label="Console" tabindex="0">
            <div>
                <>{ for console.exchanges.iter().enumerate().map(exchange) }</>
                if is_ready { <p translate="no">{ prompt.clone() }</p> }
            </div>
        </div>
    }
}

pub(super) fn error_message(error: Option<&AttrValue>) -> Html {
    html! {
        <p class="form-refused" id={ERROR_ID} role="alert">
            { error.cloned().unwrap_or_default() }
        </p>
    }
}

#[cfg(test)]
mod tests {
    use super::{AttrValue, LineEditor, on_one_line};

    #[test]
    fn pasted_line_breaks_are_kept() {
        assert_eq!(on_one_line("put a 1"), None);
        assert_eq!(on_one_line("DEL a\nSET k 1").unwrap(), "DEL a⏎SET k 1");
        assert_eq!(on_one_line("txn\r\n\r\nget a\r\n").unwrap(), "txn⏎⏎get a⏎");
    }

    #[test]
    fn submit_clears_line_and_records_history() {
        let error = AttrValue::Static("no");
        let line = LineEditor::default().with_text("create /a".to_owned()).sent();
        assert_eq!((line.shown(None), line.shown(Some(&error))), ("", "create /a"));
        let line = line.with_text("ls /".to_owned()).sent().sent();
        let recalled = |history_depth| line.recalled(history_depth).shown(None).to_owned();
        assert_eq!([0, 1, 2, 3].map(recalled), ["", "ls /", "create /a", "create /a"]);
        assert_eq!(line.recalled(3).history_depth, 2);
    }
}
