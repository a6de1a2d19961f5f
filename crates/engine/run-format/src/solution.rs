//! What a question or a task has besides its text: the answer, the choices, the hints and the
//! commands that solve it. None of them affects the run.

use crate::verbs::AllowedMoves;
use crate::{Action, duration};

/// The maximum length of an answer, in characters.
pub const ANSWER_MAX: usize = 300;
/// The maximum length of a choice, in characters.
pub const CHOICE_MAX: usize = 80;
/// The minimum number of choices of a question that has any.
pub const CHOICES_MIN: usize = 2;
/// The maximum number of choices.
pub const CHOICES_MAX: usize = 5;
/// The maximum number of hints.
pub const HINTS_MAX: usize = 3;
/// The maximum number of commands in a solution, and of words in `moves`.
pub const COMMANDS_MAX: usize = 100;

/// The fields `answer`, `choices`, `correct`, `hints`, `solution`, `moves` and `reveal` of an action.
/// Each is optional.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Solution {
    /// The answer to a question with its reason, or how to solve a task.
    pub answer: String,
    /// The choices of a question.
    pub choices: Vec<String>,
    /// The index of the correct choice.
    pub correct: Option<usize>,
    /// The help with a task, from the vaguest on.
    pub hints: Vec<String>,
    /// The commands that solve a task. Each may begin with a delay: see [`split_delay`].
    pub commands: Vec<String>,
    /// The words for [`Self::allowed_moves`], as its author wrote them.
    pub moves: Vec<String>,
    /// Whether the answer to the previous question is shown after this action.
    pub reveals: bool,
}

impl Solution {
    /// Whether every field is empty.
    pub fn is_empty(&self) -> bool {
        *self == Self::default()
    }

    /// The text of the correct choice.
    pub fn correct_choice(&self) -> Option<&str> {
        self.choices.get(self.correct?).map(String::as_str)
    }

    /// What the task lets the reader do.
    pub fn allowed_moves(&self) -> AllowedMoves {
        AllowedMoves::new(&self.moves)
    }

    /// The answer, or else the correct choice. `None` if the author gave neither.
    pub fn explanation(&self) -> Option<&str> {
        if self.answer.is_empty() { self.correct_choice() } else { Some(&self.answer) }
    }
}

/// The microseconds since the command before it, and the command, in `after 1s: restart s3`.
pub fn split_delay(text: &str) -> (u64, &str) {
    let delayed = text.strip_prefix("after ").and_then(|rest| rest.split_once(':'));
    match delayed.map(|(delay, command)| (duration::parse_us(delay), command)) {
        Some((Ok(delay_us), command)) => (delay_us, command.trim_start()),
        Some((Err(_), _)) | None => (0, text),
    }
}

/// The index of the stop that shows the answer to a question: the one with `reveal`, or else
/// the last before the next question, which may be the question itself. `None` for a task, and for
/// a question without an answer.
pub fn reveal_point(script: &[Action], question: usize) -> Option<usize> {
    if script[question].is_task() || script[question].solution.explanation().is_none() {
        return None;
    }
    let marked = answer_points(script, question).find(|index| script[*index].solution.reveals);
    Some(marked.or_else(|| answer_points(script, question).last()).unwrap_or(question))
}

/// The stops that can show the answer to a question: those up to the next question.
pub fn answer_points(script: &[Action], question: usize) -> impl Iterator<Item = usize> {
    let later = (question + 1..script.len()).take_while(|index| script[*index].question.is_empty());
    later.filter(|index| script[*index].is_stop())
}

/// Marks the stop that shows each answer, which otherwise depends on the stops after it.
pub fn pin_answers(script: &mut [Action]) {
    for question in 0..script.len() {
        if let Some(answer) = reveal_point(script, question).filter(|answer| *answer != question) {
            script[answer].solution.reveals = true;
        }
    }
}

/// The index of the last question or task up to this action.
pub fn last_question(script: &[Action], action: usize) -> Option<usize> {
    script[..=action].iter().rposition(|it| !it.question.is_empty())
}

#[cfg(test)]
mod tests {
    use super::reveal_point;
    use crate::{deck, file, link};

    const RUN: &str = r#"system = "raft"

[[action]]
at = "1s"
ask = "Who leads next?"
choices = ["s1", "s2", "Nobody"]
correct = "s2"
answer = "Its timeout expires first."

[[action]]
at = "2s"
ask = "Task: depose it."
hint = "A leader needs a majority."
"#;

    #[test]
    fn round_trips_through_file_and_link() {
        let run = file::read(RUN).unwrap();
        assert_eq!(run.script[0].solution.correct_choice(), Some("s2"));
        assert_eq!(run.script[1].solution.hints, ["A leader needs a majority."]);
        assert_eq!(file::read(&file::write(&run)).as_ref(), Ok(&run));
        let link = link::encode(&run);
        assert!(link.starts_with("s=3."), "{link}");
        assert_eq!(link::decode(&link), Ok(run));
    }

    const HINT: &str = "hint = \"A leader needs a majority.\"";

    #[test]
    fn task_keeps_its_hints_moves_and_solution() {
        let fields = "hints = ['One', 'Two']\nmoves = ['crash']\n\
            solution = ['crash s1', 'after 1s: crash s2']";
        let run = file::read(&RUN.replace(HINT, fields)).unwrap();
        let solution = &run.script[1].solution;
        assert_eq!(solution.hints, ["One", "Two"]);
        assert_eq!(super::split_delay(&solution.commands[1]), (1_000_000, "crash s2"));
        assert_eq!(file::read(&file::write(&run)).as_ref(), Ok(&run));
        let link = link::encode(&run);
        assert!(link.starts_with("s=6."), "{link}");
        assert_eq!(link::decode(&link), Ok(run));
    }

    #[test]
    fn answer_follows_marked_or_last_stop() {
        let (plain, marked) = ("say = \"Look.\"\npause = true", "reveal = true");
        for (between, expected) in
            [(&[][..], 0), (&[plain, plain, "do = \"heal all\""], 2), (&[marked, plain], 1)]
        {
            let next = "[[action]]\nat = \"2s\"\n";
            let actions = between.iter().flat_map(|fields| [next, fields, "\n"]).chain([next]);
            let run = file::read(&RUN.replace(next, &actions.collect::<String>())).unwrap();
            assert_eq!(reveal_point(&run.script, 0), Some(expected), "{between:?}");
            assert_eq!(file::read(&file::write(&run)).as_ref(), Ok(&run));
            assert_eq!(link::decode(&link::encode(&run)), Ok(run));
        }
    }

    #[test]
    fn correct_ignores_case_and_spaces() {
        let run = file::read(&RUN.replace("correct = \"s2\"", "correct = \" nobody\"")).unwrap();
        assert_eq!(run.script[0].solution.correct, Some(2));
    }

    #[test]
    fn errors_name_their_line() {
        let (choices, correct) = (r#"["s1", "s2", "Nobody"]"#, "correct = \"s2\"");
        let (long_choice, long_answer) = ("x".repeat(81), "x".repeat(301));
        for (from, to, message) in [
            (correct, "correct = \"s3\"", "Line 7: `correct` must be the text of a choice: “s1”,"),
            (correct, "correct = 2", "Line 7: `correct` must be the text of a choice"),
            (correct, "", "Line 6: choices of action 1: add `correct`"),
            ("choices = [\"s1\", \"s2\", \"Nobody\"]", "", "Line 7: `correct` needs `choices`"),
            (choices, "\"s1, s2\"", "Line 6: `choices` must be an array of quoted strings"),
            (choices, r#"["s2"]"#, "Line 6: choices of action 1: enter at least 2"),
            (
                choices,
                r#"["s2", "a", "b", "c", "d", "e"]"#,
                "Line 6: choices of action 1: 6 entries",
            ),
            ("Nobody", "s1", "Line 6: choice 3 of action 1: appears twice"),
            ("Nobody", " ", "Line 6: choice 3 of action 1: must not be empty"),
            ("Nobody", &long_choice, "Line 6: choice 3 of action 1: has 81 characters"),
            ("Its timeout expires first.", &long_answer, "Line 8: answer of action 1: has 301"),
            ("ask = \"Who", "say = \"Who", "Line 8: answer of action 1: needs a question"),
            ("Who leads", "Task: who leads", "Line 6: choices of action 1: a task has none"),
            ("hint =", "reveal = true\nhint =", "Line 13: reveal of action 2: belongs to a later"),
            (HINT, "hints = ['a', 'b', 'c', 'd']", "Line 13: hint of action 2: 4 entries"),
            (HINT, "hint = 'a'\nhints = ['b']", "Line 13: an action has either `hint` or `hints`"),
            (HINT, "solution = ['']", "Line 13: solution of action 2: must not be empty"),
            (
                correct,
                "correct = 's2'\nmoves = ['crash']",
                "Line 8: moves of action 1: needs a task",
            ),
            ("Task: depose", "Why depose", "Line 13: hint of action 2: needs a task"),
        ] {
            let error = file::read(&RUN.replace(from, to)).unwrap_err().to_string();
            assert!(error.starts_with(message), "{error}");
        }
    }

    #[test]
    fn errors_name_their_slide() {
        let run = RUN.replace("[[action]]", "[[slide.run.action]]").replace("Nobody", "s1");
        let text = format!("deck = 1\n[[slide]]\ntitle = \"A\"\n[[slide]]\n[slide.run]\n{run}");
        let error = deck::read(&text).unwrap_err().to_string();
        assert_eq!(error, "Line 11: choice 3 of action 1: appears twice; remove one (slide 2)");
    }
}
