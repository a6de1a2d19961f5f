//! The user's code, passes and exercises outlast what else they open or type.

use run_format::Intervention as Step;

use super::*;

#[test]
fn pass_counts_although_the_user_types_meanwhile() {
    let mut tab = Tab::new(&MemoryStore::default());
    tab.type_code("// mine");
    tab.send(RunChecks);
    tab.type_code("// mine, and more");
    tab.receive_pass();
    assert_eq!(tab.state.passed, ["quiz/one"]);
}

#[test]
fn edited_link_leaves_the_draft() {
    let mut tab = Tab::new(&MemoryStore::default());
    tab.type_code("// mine");
    tab.open_link("// theirs");
    tab.type_code("// theirs!");
    tab.type_code("// theirs!!");
    assert_eq!((tab.text(), tab.other_drafts()), ("// theirs!!", vec!["// theirs!!"]));
    for step in ["quiz/two", "quiz/one"] {
        tab.send(Open(step.to_owned()));
        assert_eq!(tab.text(), "// mine", "{step}");
    }
}

#[test]
fn code_that_is_too_large_to_run_opens() {
    let mut tab = Tab::new(&MemoryStore::default());
    let text = "// line\n".repeat(Program::BYTES_MAX / 4);
    let file = SourceFile { name: "node.js".to_owned(), text: text.clone() };
    tab.send(WorkbenchIntent::OpenFiles(vec![file]));
    assert!(tab.text() == text && matches!(tab.state.error, Some(CodeError::Invalid(_))));
}

#[test]
fn exercise_of_another_course_keeps_the_one_with_its_id() {
    let store = MemoryStore::default();
    let mut tab = Tab::new(&store);
    tab.type_code("// mine");
    let own = |tab: &Tab| {
        let from_files = tab.state.exercises().into_iter().filter(|summary| summary.is_from_file);
        from_files.collect::<Vec<_>>()
    };
    tab.send(WorkbenchIntent::open_exercise(&EXERCISE.replace("Elect.", "Elect a leader.")));
    assert_eq!(own(&tab).len(), 1, "a corrected version takes the place of the old one");

    let other = "exercise = 1\ntitle = 'Quiz'\n[[step]]\ntitle = 'Ids'\ntask = 'Count.'\n\
                 workload = 'echo'\nstarter = '// ids'\n";
    tab.send(WorkbenchIntent::open_exercise(other));
    let mut reloaded = Tab { state: State::new(store.clone()), ..tab };
    let earlier =
        own(&reloaded).into_iter().find(|it| it.title == "Quiz (opened earlier)").unwrap();
    reloaded.send(Open(earlier.id));
    assert_eq!((reloaded.text(), own(&reloaded).len()), ("// mine", 2));
}

#[test]
fn steps_of_a_failed_check_cannot_be_undone() {
    let mut tab = Tab::new(&MemoryStore::default());
    let failure = SavedRun {
        interventions: vec![Step { at_us: 1_000, nth: 0, command: "crash s1".to_owned() }],
        source: catalog::exercises::FAILED_CHECK.to_owned(),
        ..tab.saved()
    };
    tab.workspace.open(failure, crate::pane::run::Origin::Page, &mut tab.fx).unwrap();
    tab.state.follow(&tab.workspace);
    let pane = tab.workspace.pane();
    assert_eq!(pane.run.finding(&pane.data.frame), Some(crate::pane::run::Finding::FailedCheck));

    tab.type_code("// still wrong");
    tab.workspace.session.seek(Seek::To(5_000), &mut tab.fx);
    tab.workspace.session.intervene(&Intervention::beside_script("crash s2"), &mut tab.fx).unwrap();
    for _ in 0..2 {
        tab.workspace.undo(&mut tab.fx);
        assert_eq!(tab.saved().interventions.len(), 1);
    }
}
