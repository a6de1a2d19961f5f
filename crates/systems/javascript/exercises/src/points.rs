//! The points that code earns in a step.

use crate::{CheckReport, Report, Status, Step};

impl Step {
    /// The points for passing the step and all its checks.
    pub fn max_points(&self) -> u32 {
        self.points + self.checks.iter().map(|check| check.points).sum::<u32>()
    }

    /// The points that this report of its checks earns. Code that has not passed loses at least
    /// one, even if the checks that it failed have none.
    pub fn points_for(&self, report: &Report) -> u32 {
        if report.has_passed() {
            return self.max_points();
        }
        let checks = (0..self.checks.len()).map(|index| self.check_points_for(index, report));
        checks.sum::<u32>().min(self.max_points().saturating_sub(1))
    }

    /// The part of them that the check with this index earns. Code that passes the step loses
    /// nothing by a check that does not apply to it, and other code gains nothing. A check of
    /// safety alone counts only if another has seen the code work, since idle code passes it too.
    pub fn check_points_for(&self, index: usize, report: &Report) -> u32 {
        let has_passed = |check: &CheckReport| check.status == Status::Passed;
        let works = report.checks.iter().any(|check| has_passed(check) && check.unjudged.is_none());
        let is_earned = works && has_passed(&report.checks[index]) || report.has_passed();
        if is_earned { self.checks[index].points } else { 0 }
    }
}
