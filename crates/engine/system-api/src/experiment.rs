//! An experiment of a playground, as data. **Show me** performs it, and so do the tests.

/// Something to try, how it is done, and what it shows.
///
/// **Show me** always plays the same run, so the answer may name its nodes, values and times.
#[derive(Debug, PartialEq, Eq)]
pub struct Experiment {
    /// Its name in links, which never changes.
    pub id: &'static str,
    /// What to do.
    pub task: &'static str,
    /// What to find out.
    pub question: &'static str,
    /// The settings that **Show me** uses in place of the playground's.
    pub settings: &'static [(&'static str, &'static str)],
    /// Each action, with what it waits for.
    pub steps: &'static [(Cue, Act)],
    /// The decisive moment after the last action, at which **Show me** pauses.
    pub moment: Cue,
    /// One or two sentences that are true at that moment. What they name is highlighted.
    pub answer: &'static str,
}

impl Experiment {
    /// When it begins in a playground that opens at `ready_us`. Nobody has to watch the wait for
    /// its first action.
    pub const fn begins_us(&self, ready_us: u64) -> u64 {
        match self.steps {
            [(Cue::AfterMs(wait_ms), _), ..] => ready_us + *wait_ms * 1_000,
            _ => ready_us,
        }
    }
}

/// What a step, or the answer, waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Cue {
    /// Nothing, and a user may take their time.
    Then,
    /// Nothing, and no simulated time may pass. A user pauses the run for it.
    AtOnce,
    /// This many simulated milliseconds since the step before.
    AfterMs(u64),
    /// This client has no open request.
    Answered(&'static str),
    /// This node leads, or holds the lock.
    Leads(&'static str),
    /// The data has this [value](view_model::Copies::value).
    Stored(&'static str),
}

/// What a user does in a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Act {
    /// Selects this node, and presses the system's button with this [verb](crate::Button::verb).
    Press(&'static str, &'static str),
    /// Crashes this node.
    Crash(&'static str),
    /// Restarts it.
    Restart(&'static str),
    /// Pauses it.
    Pause(&'static str),
    /// Resumes it.
    Resume(&'static str),
    /// Isolates it.
    Isolate(&'static str),
    /// Draws a line between these nodes and the rest.
    Cut(&'static [&'static str]),
    /// Presses **Heal all**.
    HealAll,
    /// Presses the [`ClusterButton`](crate::ClusterButton) with this id.
    Button(&'static str),
}

impl Act {
    /// The node that is selected for it.
    pub const fn node(self) -> Option<&'static str> {
        match self {
            Self::Press(node, _)
            | Self::Crash(node)
            | Self::Restart(node)
            | Self::Pause(node)
            | Self::Resume(node)
            | Self::Isolate(node) => Some(node),
            Self::Cut(_) | Self::HealAll | Self::Button(_) => None,
        }
    }

    /// The verb of its button, if that is one of the faults that every node has. A fault and its repair
    /// share one.
    pub const fn fault(self) -> Option<&'static str> {
        match self {
            Self::Crash(_) | Self::Restart(_) => Some("crash"),
            Self::Pause(_) | Self::Resume(_) => Some("pause"),
            Self::Isolate(_) => Some("cut"),
            Self::Press(..) | Self::Cut(_) | Self::HealAll | Self::Button(_) => None,
        }
    }
}
