//! The result of looking ahead for the next pause point.

/// The position of the next pause point of the script.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NextPausePoint {
    /// The run pauses at this time, in microseconds: at the pause point, or at a violation before
    /// it.
    At(u64),
    /// It is beyond the step limit of the look-ahead.
    Far,
    /// The run does not reach it within the time of its script. This can happen with another seed,
    /// or after an intervention.
    Never,
    /// No pause point is left.
    Last,
}
