//! The task of a step with its hints, and the little markup that an exercise's texts have.

use yew::{Callback, Html, Properties, function_component, html, use_effect_with};

use super::button;
use crate::ports::document;
use crate::tools::workbench::TASK_ID;
use crate::tools::workbench::library::Place;
use crate::ui::intent::{Code, Intent, WorkbenchIntent};

const LAST_HINT_ID: &str = "last-hint";

#[derive(Properties, PartialEq)]
pub(super) struct TaskProps {
    pub(super) place: Place,
    /// How many hints to show.
    pub(super) hints: usize,
    pub(super) intent: Callback<Intent>,
}

#[function_component]
pub(super) fn Task(TaskProps { place, hints, intent }: &TaskProps) -> Html {
    use_effect_with((place.clone(), *hints), |(_, hints)| match hints {
        0 => document::scroll_to_top(&[TASK_ID]),
        _ => document::scroll_into_view(TASK_ID, LAST_HINT_ID),
    });
    let step = place.step();
    let hint = |(number, text): (usize, &String)| {
        html! {
            <p class="task-hint-text" id={(number == *hints).then_some(LAST_HINT_ID)}>
                <b>{ format!("Hint {number}. ") }</b>
                { inline(text) }
            </p>
        }
    };
    let next = if *hints < step.hints.len() {
        let label = format!("Show hint {} of {}", hints + 1, step.hints.len());
        button("next-hint", &label, WorkbenchIntent::NextHint, intent)
    } else if step.solution.is_some() {
        let solution = WorkbenchIntent::Show(Code::Solution);
        button("next-hint", "Show the reference solution", solution, intent)
    } else {
        Html::default()
    };
    html! {
        <section class="workbench-text" id={TASK_ID} aria-label="Task" tabindex="0">
            { paragraphs(&step.task) }
            <div aria-live="polite">
                { for (1..).zip(&step.hints).take(*hints).map(hint) }
            </div>
            { next }
        </section>
    }
}

#[derive(Debug, PartialEq)]
enum Block {
    Paragraph(String),
    List(Vec<String>),
}

/// Blank lines separate paragraphs, and a line that starts with `- ` begins an item of a list.
fn blocks(text: &str) -> Vec<Block> {
    let (mut blocks, mut is_continued) = (Vec::new(), false);
    for line in text.lines().map(str::trim) {
        match (line.strip_prefix("- "), blocks.last_mut()) {
            _ if line.is_empty() => {}
            (Some(item), Some(Block::List(items))) => items.push(item.to_owned()),
            (Some(item), _) => blocks.push(Block::List(vec![item.to_owned()])),
            (None, Some(Block::Paragraph(text))) if is_continued => text.extend([" ", line]),
            (None, Some(Block::List(items))) if is_continued => {
                items.last_mut().expect("a list has an item").extend([" ", line]);
            }
            (None, _) => blocks.push(Block::Paragraph(line.to_owned())),
        }
        is_continued = !line.is_empty();
    }
    blocks
}

pub(super) fn paragraphs(text: &str) -> Html {
    let block = |block| match block {
        Block::Paragraph(text) => html! { <p>{ inline(&text) }</p> },
        Block::List(items) => {
            html! { <ul>{ for items.iter().map(|it| html! { <li>{ inline(it) }</li> }) }</ul> }
        }
    };
    blocks(text).into_iter().map(block).collect()
}

/// A text with code between backticks.
pub(super) fn inline(text: &str) -> Html {
    let piece = |(index, piece): (usize, &str)| match index % 2 {
        0 => Html::from(piece),
        _ => html! { <code translate="no">{ piece }</code> },
    };
    text.split('`').enumerate().map(piece).collect()
}

#[cfg(test)]
mod tests {
    use super::{Block, blocks};

    #[test]
    fn splits_paragraphs_and_lists() {
        let paragraph = |text: &str| Block::Paragraph(text.to_owned());
        let list = Block::List(vec!["c d".to_owned(), "e".to_owned()]);
        assert_eq!(blocks("a\nb\n- c\n  d\n- e\n\nf\n"), [paragraph("a b"), list, paragraph("f")]);
    }
}
