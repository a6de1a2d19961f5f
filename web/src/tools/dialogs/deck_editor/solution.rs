//! The answer, the choices and the hint of a question in the deck editor.

use run_format::check::clean_text;
use run_format::solution::{CHOICES_MIN, HINTS_MAX};
use run_format::{Action, Solution};
use yew::{Html, html};

use super::{Form, set_text};
use crate::tools::dialogs::choice_rows::{ChoiceRows, set_choice};
use crate::ui::intent::{Field, SolutionField};

impl Form<'_> {
    /// The fields of the question in this tile of a slide, whose stop has this number.
    pub(super) fn solution(
        &self,
        slide: usize,
        tile: usize,
        number: usize,
        action: &Action,
        answer_stop: Html,
    ) -> Html {
        let field = move |part| Field::Solution(slide, tile, part);
        let (name, solution) = (format!("slide-stop-{tile}"), &action.solution);
        let rows = ChoiceRows {
            name: &name,
            texts: &solution.choices,
            correct: solution.correct.unwrap_or(0),
            on_text: self
                .intent
                .reform(move |(index, text)| set_text(field(SolutionField::Choice(index)), text)),
            on_correct: self
                .intent
                .reform(move |index| set_text(field(SolutionField::Correct(index)), String::new())),
        };
        let hint = |index: usize| {
            let (id, label) = match index {
                0 => (format!("{name}-hint"), "Hint".to_owned()),
                _ => (format!("{name}-hint-{}", index + 1), format!("Hint {}", index + 1)),
            };
            let text = solution.hints.get(index).map_or("", String::as_str);
            self.input(&id, &label, field(SolutionField::Hint(index)), text)
        };
        html! {
            <div class="solution-fields">
                { self.input(
                    &format!("{name}-answer"),
                    &format!("Answer to stop {number}"),
                    field(SolutionField::Answer),
                    &solution.answer,
                ) }
                if action.is_task() {
                    { for (0..HINTS_MAX.min(solution.hints.len() + 1)).map(hint) }
                } else {
                    { answer_stop }
                    { rows.view() }
                }
            </div>
        }
    }
}

pub(super) fn set(solution: &mut Solution, field: SolutionField, text: String) {
    match field {
        SolutionField::Answer => solution.answer = text,
        SolutionField::Hint(index) => set_choice(&mut solution.hints, index, text),
        // Another action holds that.
        SolutionField::AnswerAt => {}
        SolutionField::Choice(index) => set_choice(&mut solution.choices, index, text),
        SolutionField::Correct(index) => solution.correct = Some(index),
    }
}

/// Removes what is invalid only because its author is still typing.
pub(super) fn drop_unfinished(action: &mut Action) {
    action.question = clean_text(&action.question);
    let (is_task, solution) = (action.is_task(), &mut action.solution);
    let mut choices: Vec<String> = Vec::new();
    for choice in solution.choices.iter().map(|it| clean_text(it)) {
        if !choice.is_empty() && !choices.contains(&choice) {
            choices.push(choice);
        }
    }
    let marked = solution.choices.get(solution.correct.unwrap_or(0)).map(|it| clean_text(it));
    let correct = choices.iter().position(|it| Some(it) == marked.as_ref());
    let is_complete = correct.is_some() && CHOICES_MIN <= choices.len() && !is_task;
    (solution.choices, solution.correct) =
        if is_complete { (choices, correct) } else { Default::default() };
    solution.hints = solution
        .hints
        .iter()
        .map(|hint| clean_text(hint))
        .filter(|hint| !hint.is_empty())
        .collect();
    if !is_task {
        (solution.hints, solution.commands, solution.moves) = Default::default();
    }
    if action.question.is_empty() {
        *solution = Solution { reveals: solution.reveals, ..Solution::default() };
    }
}

#[cfg(test)]
mod tests {
    use run_format::Trigger;

    use super::*;

    #[test]
    fn unfinished_choices_are_left_out() {
        for (typed, marked, expected) in [
            (&["Yes"][..], 0, None),
            (&["s1", "s1 "], 1, None),
            (&["Yes", "No", ""], 2, None),
            (&["", "Yes", "No"], 2, Some("No")),
        ] {
            let mut action =
                Action { question: "Who?".to_owned(), ..Action::new(Trigger::At(0), "", "") };
            action.solution.choices = typed.iter().map(|it| (*it).to_owned()).collect();
            action.solution.correct = Some(marked);
            drop_unfinished(&mut action);
            assert_eq!(action.solution.correct_choice(), expected, "{typed:?}");
            assert_eq!(action.solution.choices.is_empty(), expected.is_none(), "{typed:?}");
        }
    }
}
