//! The rule behind a step of an explanation: a sentence, and pseudocode with the branch taken.

use sequence_diagram::Reason;
use view_model::{CodeLine, Pseudocode};
use yew::{Html, Properties, classes, function_component, html};

use crate::widgets::citation;

#[derive(Properties, PartialEq, Eq)]
pub(crate) struct StepRuleProps {
    pub(crate) reason: Reason,
    /// Whether the pseudocode is expanded at first.
    #[prop_or_default]
    pub(crate) is_open: bool,
}

/// What decided an election replaces the general rule. Nothing is shown for a step that no
/// node decided, such as a fault.
#[function_component]
pub(crate) fn StepRule(props: &StepRuleProps) -> Html {
    let Reason { rule, pseudocode, .. } = &props.reason;
    let rationale = pseudocode.as_ref().map_or("", |it| &it.rationale);
    html! {
        <>
            if !rationale.is_empty() {
                <p class="rationale">{ rationale.to_owned() }</p>
            } else if !rule.is_empty() {
                <p class="hint" title={citation(rule)}>{ rule.clone() }</p>
            }
            if let Some(Pseudocode { title, source, lines, .. }) = pseudocode {
                <details class="pseudocode" open={props.is_open}>
                    <summary>{ format!("Rule: {title}") }</summary>
                    <ul class="code-lines">{ for lines.iter().map(line) }</ul>
                    <p class="code-source" title={citation(source)}>{ format!("Source: {source}") }</p>
                </details>
            }
        </>
    }
}

fn line(line: &CodeLine) -> Html {
    let CodeLine { depth, code, is_taken, values, bug } = line;
    html! {
        <li class={classes!(format!("depth-{depth}"), is_taken.then_some("is-taken"))}>
            if *is_taken { <span class="unseen">{ "Taken: " }</span> }
            if let Some(bug) = bug {
                <span class="unseen">{ "Instead of: " }</span><s>{ *code }</s>
                <span class="code-bug">{ format!("Injected bug: {bug}") }</span>
            } else {
                { *code }
            }
            if !values.is_empty() { <span class="code-values">{ values.clone() }</span> }
        </li>
    }
}
