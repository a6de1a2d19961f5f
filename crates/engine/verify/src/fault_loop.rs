//! The loop that plays a run under random faults, one turn at a time.
//!
//! It merges three sequences in time: the steps of the run, the times at which a fault is drawn, and
//! the commands that earlier faults have planned, such as their repairs. What is drawn and what is
//! checked is up to its caller.

use protocol::Micros;

/// The fault phase of a run. `T` is a planned command.
#[derive(Clone, Debug)]
pub struct FaultLoop<T> {
    /// The commands that have not had their turn. Those of one time keep this order.
    pub planned: Vec<(Micros, T)>,
    /// The time of the next [`Turn::Fault`]. The caller moves it on in that turn.
    pub next_fault: Micros,
    end: Micros,
    ties: Ties,
}

/// When a planned command has its turn, if something else is due at the same time. The run of every
/// seed depends on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ties {
    /// As soon as the run has reached its time, so that a fault can follow one particular step. It
    /// also precedes a random fault and the end.
    PlannedFirst,
    /// After the steps and the random fault of its time, and not at all at the end.
    PlannedLast,
}

/// What the caller has to do next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Turn<T> {
    /// Observe the step that the run has just made.
    Step,
    /// Execute this command at this time.
    Planned(Micros, T),
    /// Draw a fault for this time, and set [`FaultLoop::next_fault`].
    Fault(Micros),
    /// Stop injecting faults.
    End,
}

impl<T> FaultLoop<T> {
    /// A phase that lasts until `end`. Its first fault is due at once.
    pub const fn new(end: Micros, ties: Ties) -> Self {
        Self { planned: Vec::new(), next_fault: Micros(0), end, ties }
    }

    /// Takes the next turn of a run whose time is `now`. `step` makes one step of the run if one is
    /// due by the given time, and returns whether it did.
    pub fn turn(&mut self, now: Micros, step: impl FnOnce(Micros) -> bool) -> Turn<T> {
        let is_first = self.ties == Ties::PlannedFirst;
        let limit = self.next_fault.min(self.end);
        let planned = self.planned.iter().map(|(at, _)| *at).min();
        let planned = planned.filter(|at| *at < limit || is_first && *at == limit);
        let is_urgent = is_first && planned.is_some_and(|at| at <= now);
        if !is_urgent && step(planned.unwrap_or(limit)) {
            Turn::Step
        } else if let Some(at) = planned
            && let Some(command) = self.take_planned(at)
        {
            Turn::Planned(at, command)
        } else if self.next_fault < self.end {
            Turn::Fault(self.next_fault)
        } else {
            Turn::End
        }
    }

    /// Takes the first command that is planned for this time.
    pub fn take_planned(&mut self, at: Micros) -> Option<T> {
        let index = self.planned.iter().position(|(due, _)| *due == at)?;
        Some(self.planned.remove(index).1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The turns of a run with two steps (`s`), a fault (`f`) and two commands (`a`, `b`) at time 5,
    /// and a command (`z`) at its end.
    fn turns(ties: Ties) -> String {
        let mut faults = FaultLoop::new(Micros(9), ties);
        faults.next_fault = Micros(5);
        faults.planned = vec![(Micros(9), 'z'), (Micros(5), 'a'), (Micros(5), 'b')];
        let mut turns = String::new();
        loop {
            let steps = turns.matches('s').count();
            let now = Micros(if steps == 0 { 0 } else { 5 });
            match faults.turn(now, |until| steps < 2 && Micros(5) <= until) {
                Turn::Step => turns.push('s'),
                Turn::Planned(_, command) => turns.push(command),
                Turn::Fault(_) => {
                    turns.push('f');
                    faults.next_fault = Micros(9);
                }
                Turn::End => return turns,
            }
        }
    }

    #[test]
    fn orders_turns_of_one_instant() {
        assert_eq!(turns(Ties::PlannedFirst), "sabsfz");
        assert_eq!(turns(Ties::PlannedLast), "ssfab");
    }
}
