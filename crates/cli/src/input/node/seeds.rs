//! The options `--seeds` and `--extra-seeds-from`, and the checks of a user's code with them.

use std::ops::Range;

use exercises::{CheckRequest, Options, Step};
use run_format::Program;

use crate::base::Failure;
use crate::output;

/// The seeds of the random groups and the search.
#[derive(Clone, Copy)]
pub(crate) enum Seeds {
    /// Those of each check, and perhaps as many others.
    Own { extra_from: Option<u64> },
    /// The same for every check.
    Only { first: u64, count: u32 },
}

impl Seeds {
    /// The two options exclude each other.
    pub(crate) fn new(range: Option<&Range<u64>>, extra_from: Option<u64>) -> Self {
        let Some(range) = range else { return Self::Own { extra_from } };
        let count = u32::try_from(range.end - range.start).unwrap_or(u32::MAX);
        Self::Only { first: range.start, count }
    }

    const fn apply(self, options: &mut Options) {
        match self {
            Self::Own { extra_from } => options.extra_seeds_from = extra_from,
            Self::Only { first, count } => {
                options.first_seed = first;
                options.seeds = Some(count);
            }
        }
    }

    /// Warns if a check gets fewer runs than its exercise asks for, and names the one that loses most.
    pub(crate) fn warn_if_fewer(self, steps: &[Step]) {
        let Self::Only { first, count } = self else { return };
        let checks = steps.iter().flat_map(|step| &step.checks);
        if let Some(largest) = checks.max_by_key(|check| check.seeds())
            && let Some(own) = largest.seeds()
            && count < own
        {
            let message = format!(
                "--seeds leaves “{}” {count} of its {own} runs, so wrong code may pass. To \
                 grade with unseen seeds, use --extra-seeds-from {first} instead",
                largest.title
            );
            output::print_warning("", &message);
        }
    }

    /// Refuses a choice of seeds that no check of these steps would use.
    pub(crate) fn require_random_check(self, steps: &[Step]) -> Result<(), Failure> {
        if matches!(self, Self::Own { extra_from: None }) || has_random_check(steps) {
            return Ok(());
        }
        let message = "No check of this exercise is random. Remove --seeds and --extra-seeds-from";
        Err(Failure::Input(message.to_owned()))
    }
}

/// Whether any check of these steps has seeds.
pub(crate) fn has_random_check(steps: &[Step]) -> bool {
    steps.iter().flat_map(|step| &step.checks).any(|check| check.seeds().is_some())
}

/// The checks of a step, with the seeds that the user has chosen.
pub(crate) fn request(step: &Step, program: &Program, seeds: Seeds) -> CheckRequest {
    let program = Program { step: step.key.clone(), ..program.clone() };
    let mut request = CheckRequest::new(step, &program);
    seeds.apply(&mut request.options);
    request
}
