//! The pinned exercise file, and a replay of a failure as the page makes it.

use playback::{Seek, Simulation, StopReason};
use scene::Window;
use synod_exercises::{
    CheckReport, CheckRequest, Checker, Exercise, Failure, Options, Report, Status, Step, check,
    read,
};

pub(crate) const FORMAT_1: &str = include_str!("fixtures/format-1.toml");

/// Reads an exercise, in which the code of each file is a comment with its name.
pub(crate) fn read_with_files(text: &str) -> Result<Exercise, String> {
    read(text, &|name| Ok(format!("\u{feff}// {name}\r\n"))).map_err(|error| error.to_string())
}

/// Reads an exercise that has no files beside it.
pub(crate) fn read_alone(text: &str) -> Result<Exercise, run_format::FileError> {
    read(text, &|_| Err("it does not exist".to_owned()))
}

/// The election step of the pinned file. Its starter does not save its vote.
pub(crate) fn election() -> Step {
    read_with_files(FORMAT_1).expect("the fixture is valid").steps.remove(0)
}

pub(crate) fn solution() -> String {
    election().solution.expect("the step has a solution")
}

/// Checks code, and asserts that every failure replays.
pub(crate) fn report_of(step: &Step, code: &str, options: Options) -> Report {
    javascript_model::install_engine(javascript_engine::execute);
    let report = check(step, &step.program(code), options).expect("the request is valid");
    report.checks.iter().filter_map(|it| it.status.failure()).for_each(assert_replays);
    report
}

/// Like [`report_of`], but ends at the first failure, which is not shrunk.
pub(crate) fn report_until_failure(step: &Step, code: &str, seeds: Option<u32>) -> Report {
    javascript_model::install_engine(javascript_engine::execute);
    let options = Options { seeds, shrink_steps: 0, ..Options::default() };
    let request = CheckRequest { options, ..CheckRequest::new(step, &step.program(code)) };
    let mut checker = Checker::new(request).expect("the request is valid");
    while checker.report().first_failure().is_none() && checker.advance() {}
    let report = checker.report().clone();
    if let Some((_, failure)) = report.first_failure() {
        assert_replays(failure);
    }
    report
}

/// Asserts that the link and the file of a failure open at that failure.
pub(crate) fn assert_replays(failure: &Failure) {
    let link = format!("#s={}", run_format::link::encode(&failure.run));
    let from_link = run_format::read(&link).expect("the link is valid");
    let from_file = run_format::read(&run_format::file::write(&failure.run));
    assert_eq!(from_file.as_ref(), Ok(&from_link));

    let mut simulation =
        Simulation::open(javascript_model::ENTRY.system, &from_link).expect("the run opens");
    while simulation.seek(Seek::SavedPosition, 1_000).stop == StopReason::StepLimit {}
    let position = simulation.position();
    assert_eq!((position.at_us, position.step), (failure.at_us, failure.steps), "{failure:?}");
    let frame = simulation.frame(Window::default());
    assert_eq!(frame.divergence, None);
    let violation = frame.violation.map(|it| it.invariant);
    assert_eq!(violation, failure.invariant);
}

/// One line for each check: the invariant that it violates, or else the sentence that explains it.
pub(crate) fn rows(report: &Report) -> String {
    let row = |check: &CheckReport| {
        let result = match (&check.status, check.status.failure()) {
            (Status::Skipped(reason), _) => format!("{}: {reason}", check.summary()),
            (_, Some(Failure { invariant: Some(name), .. })) => format!("violates {name}"),
            (_, Some(failure)) => format!("{}: {}", check.summary(), failure.explanation),
            (_, None) => check.summary(),
        };
        format!("{}: {result}\n", check.title)
    };
    report.checks.iter().map(row).collect()
}
