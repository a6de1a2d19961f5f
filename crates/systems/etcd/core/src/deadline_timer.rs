//! Multiplexes many deadlines onto one timer.

use protocol::{Effects, Micros, Process, Span};

/// The deadline for which the timer is currently set.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash)]
pub(crate) struct DeadlineTimer(Option<Micros>);

impl DeadlineTimer {
    /// Sets the timer for the earliest of these deadlines, or cancels it if there is none.
    pub(crate) fn set<P: Process>(
        &mut self,
        timer: P::Timer,
        now: Micros,
        deadlines: impl Iterator<Item = Micros>,
        out: &mut impl Effects<P>,
    ) {
        let earliest = deadlines.min();
        if std::mem::replace(&mut self.0, earliest) == earliest {
            return;
        }
        match earliest {
            Some(at) => out.set_timer(timer, Span::exactly(Micros(at.0.saturating_sub(now.0)))),
            None => out.cancel_timer(timer),
        }
    }

    /// Handles the timer's expiry, and returns the time up to which deadlines are due. This
    /// includes the timer's own deadline even if the clock does not advance, as in a model check.
    pub(crate) fn fire(&mut self, now: Micros) -> Micros {
        self.0.take().map_or(now, |at| at.max(now))
    }
}

/// `now` plus `seconds`, saturating.
pub(crate) const fn seconds_after(now: Micros, seconds: u64) -> Micros {
    Micros(now.0.saturating_add(seconds.saturating_mul(1_000_000)))
}
