//! The copy of an exercise that students get.

use synod_exercises::{BUILT_IN, Exercise, Step, StudentCopy, read};

use crate::common::{FORMAT_1, read_alone};

/// The warnings about the copy of an exercise, and the copy as students read it.
fn copy(text: &str, files: &[(&str, &str)]) -> (Vec<String>, Exercise) {
    let file = |name: &str| {
        let found = files.iter().find(|(known, _)| *known == name);
        Ok(found.map_or_else(|| format!("// {name}\n"), |(_, text)| (*text).to_owned()))
    };
    let original = read(text, &file).expect("the exercise is valid");
    let StudentCopy { file, warnings } = StudentCopy::of(text, &file).expect("it has a copy");
    let copied = read_alone(&file).expect("the copy names no file");

    let without_code = |step: &Step| Step {
        starter: String::new(),
        solution: None,
        continues: true,
        ..step.clone()
    };
    let [expected, actual] = [&original, &copied].map(|exercise| Exercise {
        steps: exercise.steps.iter().map(without_code).collect(),
        ..exercise.clone()
    });
    assert!(expected == actual, "only the code may differ:\n{file}");
    assert!(copied.steps.iter().all(|step| step.solution.is_none()));
    (warnings, copied)
}

/// An exercise with a step for each of these texts, whose titles are 1, 2 and so on.
fn with_steps(steps: &[&str]) -> String {
    let step = |(number, fields)| {
        format!("[[step]]\ntitle = '{number}'\ntask = 'Do.'\nworkload = 'echo'\n{fields}\n")
    };
    let steps: Vec<String> = (1..).zip(steps).map(step).collect();
    format!("exercise = 1\ntitle = 'Lab'\n{}", steps.concat())
}

fn starters(exercise: &Exercise) -> Vec<&str> {
    exercise.steps.iter().map(|step| step.starter.as_str()).collect()
}

#[test]
fn keeps_every_field_of_format_1() {
    copy(
        FORMAT_1,
        &[("code/solution.js", "solve();"), ("marked.js", "// SOLUTION\nmark();\n// END")],
    );
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn raft_keeps_only_its_first_starter() {
    let raft = BUILT_IN.iter().find(|exercise| exercise.id == "raft").expect("it is built in");
    let (warnings, copied) = copy(raft.toml, raft.files);
    assert_eq!(starters(&copied), [raft.read().steps[0].starter.as_str(); 5]);
    assert_eq!(warnings.len(), 4, "{warnings:?}");
}

#[test]
fn has_no_solution_or_comment() {
    let text = with_steps(&[
        "Solution = 'secret(1)'\nstarter = 'a()' # secret\nproblem_file = 'judge.js'",
        "code = \"b()\\n// SOLUTION\\nsecret(2)\\n// END\\n\"\nhints = [ # secret\n'Think.']",
        "solution_file = 'answer.js'\nedits = [{ find = 'secret(3)', replace = 'c()' }]",
    ]);
    let files = [("answer.js", "secret(3)"), ("judge.js", "// '''\n")];
    let (warnings, copied) = copy(&text, &files);
    assert_eq!((warnings.len(), starters(&copied)), (0, vec!["a()", "b()\n", "c()"]));
    assert!(!copied.steps[2].continues, "a step with edits starts afresh");
    let file = StudentCopy::of(&text, &|_| Ok("secret(3)".to_owned())).expect("it has a copy").file;
    assert_eq!(file.matches("secret").count(), 1, "only as the problem:\n{file}");
}

#[test]
fn leaves_out_starter_with_earlier_solution() {
    let first = "starter = 'a()'\nsolution = \"a()\\nb()\\nc()\\nd()\"";
    for second in ["", "starter = \"  b()\\n  c()\\nnext()\"\ncontinues = false"] {
        let (warnings, copied) = copy(&with_steps(&[first, second]), &[]);
        assert_eq!(starters(&copied), ["a()", "a()"]);
        assert!(copied.steps[1].continues);
        assert!(warnings[0].starts_with("The starter of “2” is left out"), "{warnings:?}");
    }
    let (warnings, copied) = copy(&with_steps(&[first, "starter = \"a()\\nb()\""]), &[]);
    assert_eq!((warnings.len(), starters(&copied)), (0, vec!["a()", "a()\nb()"]));
}

fn refusal(steps: &[&str]) -> Option<String> {
    StudentCopy::of(&with_steps(steps), &|_| Err(String::new())).err()
}

#[test]
fn refuses_starter_with_later_solution() {
    let error = refusal(&["starter = 'b()'", "starter = 'a()'\nsolution = 'b()'"]).unwrap();
    assert!(error.starts_with("The starter of “1” has the solution of “2”"), "{error}");
}

#[test]
fn refuses_marked_solution_in_a_starter() {
    let error = refusal(&["starter = \"// SOLUTION\\na()\\n// END\""]).unwrap();
    assert!(error.contains("marked as its solution"), "{error}");
}

#[test]
fn refuses_near_markers() {
    for (comment, is_refused) in [
        ("// Solution starts here", true),
        ("// SOLUTION: helpers", true),
        ("// SOLUTION for the helpers", true),
        ("// Solution: helpers", true),
        ("//SOLUTION", true),
        ("/* SOLUTION */", true),
        ("// --- begin solution ---", true),
        ("a(); // SOLUTION", true),
        ("// SOLUTION\n// STARTER: a stub\n// END", true),
        ("// YOUR SOLUTION HERE", false),
        ("// Solution goes here.", false),
        ("// STARTER CODE", false),
    ] {
        let code = format!("{comment}\nb()\n// END helpers\n// SOLUTION\nc()\n// END\n");
        let error = refusal(&[&format!("code = {code:?}")]);
        assert_eq!(error.is_some(), is_refused, "{comment}: {error:?}");
    }
}
