//! Sends a command to a client: a form for a key-value client, a command line for any other. A
//! rejected command shows its error below.

use scene::{Actor, Panel};
use view_model::CommandInput;
use yew::{
    AttrValue, Callback, Event, Html, InputEvent, Properties, SubmitEvent, function_component,
    html, use_state,
};

use super::DrawerProps;
use super::command_line::{CommandLine, error_message};
use crate::ports::events;
use crate::ui::intent::{FaultIntent, Intent};

/// The form or the command line of this client.
pub(super) fn client_input(actor: &Actor, input: &CommandInput, drawer: &DrawerProps) -> Html {
    let (client, error) = (actor.name.clone(), drawer.command_error.clone());
    // The key discards what was typed when another client is selected.
    let (key, intent) = (client.clone(), drawer.intent.clone());
    match input {
        CommandInput::KeyValueForm(servers) => {
            html! { <StoreForm {key} {client} servers={servers.clone()} {error} {intent} /> }
        }
        CommandInput::CommandLine(commands) => {
            let console = drawer.frame.scene.panels.iter().find_map(|panel| {
                let Panel::Console(console) = panel else { return None };
                (console.actor == actor.id).then(|| console.clone())
            });
            html! { <CommandLine {key} {client} {commands} {console} {error} {intent} /> }
        }
    }
}

#[derive(Properties, PartialEq)]
struct StoreFormProps {
    client: String,
    servers: Vec<String>,
    error: Option<AttrValue>,
    intent: Callback<Intent>,
}

/// The fields of the form.
#[derive(Clone, PartialEq)]
struct Draft {
    operation: String,
    key: String,
    value: String,
    expected: String,
    server: String,
}

impl Draft {
    fn new() -> Self {
        let [operation, key, value] = ["put", "x", "7"].map(str::to_owned);
        Self { operation, key, expected: value.clone(), value, server: String::new() }
    }

    fn has_value(&self) -> bool {
        matches!(self.operation.as_str(), "put" | "append" | "cas")
    }

    /// The command for the run: `c1 put x 7 to s2`.
    fn command(&self, client: &str) -> String {
        let mut parts = vec![client, self.operation.as_str(), self.key.trim()];
        if self.operation == "cas" {
            parts.push(self.expected.trim());
        }
        if self.has_value() {
            parts.push(self.value.trim());
        }
        if !self.server.is_empty() {
            parts.extend(["to", self.server.as_str()]);
        }
        parts.join(" ")
    }
}

const OPERATIONS: [(&str, &str); 5] = [
    ("put", "put"),
    ("append", "append"),
    ("get", "get"),
    ("delete", "delete"),
    ("cas", "compare-and-set"),
];

/// A form for an operation that the client sends.
#[function_component]
fn StoreForm(props: &StoreFormProps) -> Html {
    let draft = use_state(Draft::new);
    let change = |field: fn(&mut Draft) -> &mut String| {
        let draft = draft.clone();
        Callback::from(move |value: String| {
            let mut changed = (*draft).clone();
            *field(&mut changed) = value;
            draft.set(changed);
        })
    };
    let choose = |field| change(field).reform(|event: Event| events::input_value(&event));
    let edit = |field| change(field).reform(|event: InputEvent| events::input_value(&event));
    let command = draft.command(&props.client);
    let (latest, client) = (draft.clone(), props.client.clone());
    let onsubmit = props.intent.reform(move |event: SubmitEvent| {
        event.prevent_default();
        Intent::Fault(FaultIntent::SendCommand(latest.command(&client)))
    });
    let field = |label: &'static str, value: &str, oninput: Callback<InputEvent>| {
        html! {
            <label class="form-field">
                { label }
                <input
                    class="field"
                    type="text"
                    value={value.to_owned()}
                    size="5"
                    autocomplete="off"
                    {oninput}
                />
            </label>
        }
    };
    html! {
        <form class="client-form" {onsubmit}>
            <label class="form-field">
                { "Operation" }
                <select class="field" onchange={choose(|draft| &mut draft.operation)}>
                    { for OPERATIONS.iter().map(|(value, label)| html! {
                        <option value={*value} selected={draft.operation == *value}>
                            { *label }
                        </option>
                    }) }
                </select>
            </label>
            { field("Key", &draft.key, edit(|draft| &mut draft.key)) }
            if draft.operation == "cas" {
                { field("Expected", &draft.expected, edit(|draft| &mut draft.expected)) }
            }
            if draft.has_value() {
                { field("Value", &draft.value, edit(|draft| &mut draft.value)) }
            }
            <label class="form-field">
                { "Server" }
                <select class="field" onchange={choose(|draft| &mut draft.server)}>
                    <option value="" selected={draft.server.is_empty()}>{ "automatic" }</option>
                    { for props.servers.iter().map(|server| html! {
                        <option value={server.clone()} selected={draft.server == *server}>
                            { server.clone() }
                        </option>
                    }) }
                </select>
            </label>
            <button type="submit" class="button primary small" title={command.clone()}>
                { "Send" }
            </button>
            <code translate="no" class="form-words">{ command }</code>
            { error_message(props.error.as_ref()) }
        </form>
    }
}

#[cfg(test)]
mod tests {
    use super::Draft;

    #[test]
    fn draft_formats_as_command() {
        let mut draft = Draft::new();
        assert_eq!(draft.command("c1"), "c1 put x 7");
        draft.server = "s2".to_owned();
        assert_eq!(draft.command("c1"), "c1 put x 7 to s2");
        draft.operation = "get".to_owned();
        assert_eq!(draft.command("c2"), "c2 get x to s2");
        draft.operation = "cas".to_owned();
        draft.value = "9".to_owned();
        assert_eq!(draft.command("c1"), "c1 cas x 7 9 to s2");
        draft.operation = "append".to_owned();
        draft.server = String::new();
        assert_eq!(draft.command("c1"), "c1 append x 9");
    }
}
