//! The choices of a question, and the verdict on a choice or a task.
//!
//! The verdict takes the place of the caption, and the choices that of the timeline, so that the
//! picture neither moves nor shrinks.

use run_format::Action as ScriptAction;
use scene::Scene;
use yew::{AttrValue, Callback, Html, classes, html};

use crate::ui::author_text::{dir, isolated};
use crate::ui::intent::Intent;
use crate::ui::spotlight;

/// The most characters of all choices of a question that the footer has room for in every window.
const CHOICES_LENGTH_MAX: usize = 130;

/// Whether the choices of a question may not fit a footer of the usual height.
pub(crate) fn has_long_choices(script: &[ScriptAction]) -> bool {
    let length = |choices: &[String]| choices.iter().map(|it| it.chars().count()).sum::<usize>();
    script.iter().any(|action| CHOICES_LENGTH_MAX < length(&action.solution.choices))
}

/// How a question or a task has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum VerdictKind {
    /// The answer is shown, and there is no choice to judge.
    Answer,
    Correct,
    Incorrect,
    Solved,
    NotSolved,
}

impl VerdictKind {
    /// The sign, the label and the CSS class.
    const fn appearance(self) -> (&'static str, &'static str, &'static str) {
        match self {
            Self::Answer => ("", "Answer:", "is-neutral"),
            Self::Correct => ("✓ ", "Correct.", "is-good"),
            Self::Incorrect => ("✕ ", "Not quite.", "is-bad"),
            Self::Solved => ("✓ ", "Solved.", "is-good"),
            Self::NotSolved => ("✕ ", "Not solved.", "is-bad"),
        }
    }

    pub(crate) const fn class(self) -> &'static str {
        self.appearance().2
    }
}

/// The text at the end of a question or a task.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Verdict {
    pub(crate) kind: VerdictKind,
    /// The question or the task.
    pub(crate) question: AttrValue,
    /// The answer, or why the task is solved or not.
    pub(crate) reason: AttrValue,
    /// The hint after a failure, which replaces the question.
    pub(crate) hint: Option<AttrValue>,
}

impl Verdict {
    pub(crate) fn announcement(&self) -> String {
        let hint = self.hint.as_ref().map_or_default(|hint| format!(" Hint: {hint}"));
        format!("{} {}{hint}", self.kind.appearance().1, self.reason)
    }

    pub(crate) fn view(&self, scenes: &[&Scene]) -> Html {
        let (sign, label, _) = self.kind.appearance();
        html! {
            <div class={classes!("verdict", self.hint.is_some().then_some("has-hint"))}>
                if self.hint.is_none() {
                    <p class="verdict-question">{ isolated(&self.question) }</p>
                }
                <b class="verdict-label">
                    <span aria-hidden="true">{ sign }</span>
                    { label }
                    { " " }
                </b>
                <p class="headline">{ spotlight::caption(&self.reason, scenes) }</p>
                if let Some(hint) = &self.hint {
                    <p class="verdict-hint"><b>{ "Hint: " }</b>{ isolated(hint) }</p>
                }
            </div>
        }
    }
}

/// The choices of the question at the playhead.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Choices {
    pub(crate) texts: Vec<String>,
    /// The index of the choice that the reader has picked.
    pub(crate) picked: Option<usize>,
    /// The index of the correct choice, once the answer is shown.
    pub(crate) correct: Option<usize>,
}

impl Choices {
    /// Whether the reader can still pick one.
    pub(crate) const fn is_open(&self) -> bool {
        self.correct.is_none()
    }

    /// The text for screen readers.
    pub(crate) fn announcement(&self) -> String {
        let numbered = |(text, number)| format!("Choice {number}: {text}.");
        match self.correct {
            Some(index) => format!("The correct choice: {}.", self.texts[index]),
            None => self.texts.iter().zip(1_usize..).map(numbered).collect::<Vec<_>>().join(" "),
        }
    }

    pub(crate) fn view(&self, intent: &Callback<Intent>) -> Html {
        let choice = |index| match self.correct {
            Some(correct) => self.marked(index, correct),
            None => self.button(index, intent),
        };
        html! {
            <div class="choices" role="group" aria-label="Choices" dir={dir(&self.texts.join(" "))}>
                { for (0..self.texts.len()).map(choice) }
            </div>
        }
    }

    fn button(&self, index: usize, intent: &Callback<Intent>) -> Html {
        let key = (index + 1).to_string();
        html! {
            <button
                type="button"
                id={format!("choice-{key}")}
                class="choice"
                aria-keyshortcuts={key.clone()}
                onclick={intent.reform(move |_| Intent::Pick(index))}
            >
                <span class="choice-key" aria-hidden="true">{ key }</span>
                { isolated(&self.texts[index]) }
            </button>
        }
    }

    fn marked(&self, index: usize, correct: usize) -> Html {
        let (class, sign, meaning) = match (index == correct, self.picked == Some(index)) {
            (true, _) => ("is-good", "✓".to_owned(), "Correct: "),
            (false, true) => ("is-bad", "✕".to_owned(), "Your choice: "),
            (false, false) => ("is-other", (index + 1).to_string(), ""),
        };
        html! {
            <p class={classes!("choice", class)}>
                <span class="choice-key" aria-hidden="true">{ sign }</span>
                <span><span class="unseen">{ meaning }</span>{ isolated(&self.texts[index]) }</span>
            </p>
        }
    }
}
