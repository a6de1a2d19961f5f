//! The fields in which an author enters the choices of a question.

use run_format::solution::{CHOICE_MAX, CHOICES_MAX, CHOICES_MIN};
use yew::{Callback, Html, html};

use super::limited_text::LimitedText;

/// A row for each choice: a radio button that marks the correct one, and the text.
pub(super) struct ChoiceRows<'a> {
    /// The prefix of the ids.
    pub(super) name: &'a str,
    pub(super) texts: &'a [String],
    pub(super) correct: usize,
    pub(super) on_text: Callback<(usize, String)>,
    pub(super) on_correct: Callback<usize>,
}

impl ChoiceRows<'_> {
    /// One empty row follows the others, as long as the limit allows.
    pub(super) fn view(&self) -> Html {
        let filled =
            self.texts.iter().rposition(|text| !text.is_empty()).map_or(0, |last| last + 1);
        let count = (filled + 1).clamp(CHOICES_MIN, CHOICES_MAX);
        html! {
            <fieldset class="choice-rows">
                <legend>{ "Choices, if any: enter at least two, and mark the correct one" }</legend>
                // Keys apply only in a list of their own. They keep the focus when a row is added.
                <>{ for (0..count).map(|index| self.row(index)) }</>
            </fieldset>
        }
    }

    fn row(&self, index: usize) -> Html {
        let (name, number) = (self.name, index + 1);
        let on_change = self.on_text.reform(move |text| (index, text));
        html! {
            <div key={index}>
                <input
                    type="radio"
                    id={format!("{name}-correct-{number}")}
                    name={format!("{name}-correct")}
                    aria-label={format!("Choice {number} is correct")}
                    checked={index == self.correct}
                    onchange={self.on_correct.reform(move |_| index)}
                />
                <LimitedText
                    id={format!("{name}-choice-{number}")}
                    label={format!("Choice {number}")}
                    max={CHOICE_MAX}
                    value={self.texts.get(index).cloned().unwrap_or_default()}
                    {on_change}
                />
            </div>
        }
    }
}

/// Sets the text of a row, which may be the empty one at the end.
pub(super) fn set_choice(texts: &mut Vec<String>, index: usize, text: String) {
    texts.resize(texts.len().max(index + 1), String::new());
    texts[index] = text;
}
