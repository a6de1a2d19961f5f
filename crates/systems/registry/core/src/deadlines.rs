//! A queue of deadlines that share one timer.

use protocol::{Effects, Micros, Span};

use crate::node::{Node, Timer};

/// Items in the order of their deadlines. The timer is always set for the first.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct DeadlineQueue<T> {
    timer: Timer,
    items: Vec<(Micros, T)>,
}

impl<T> DeadlineQueue<T> {
    pub(crate) const fn new(timer: Timer) -> Self {
        Self { timer, items: Vec::new() }
    }

    pub(crate) fn iter(&self) -> impl Iterator<Item = &T> {
        self.items.iter().map(|(_, item)| item)
    }

    /// Adds an item that is due after this delay.
    pub(crate) fn push(
        &mut self,
        now: Micros,
        delay: Micros,
        item: T,
        out: &mut impl Effects<Node>,
    ) {
        let due = Micros(now.0 + delay.0);
        let index = self.items.partition_point(|(other, _)| *other <= due);
        self.items.insert(index, (due, item));
        if index == 0 {
            self.arm(now, out);
        }
    }

    /// Removes the first item that matches.
    pub(crate) fn take(
        &mut self,
        now: Micros,
        matches: impl Fn(&T) -> bool,
        out: &mut impl Effects<Node>,
    ) -> Option<T> {
        let index = self.iter().position(matches)?;
        let (_, item) = self.items.remove(index);
        if index == 0 {
            self.arm(now, out);
        }
        Some(item)
    }

    /// Removes the item for which the timer has fired.
    pub(crate) fn expire(&mut self, now: Micros, out: &mut impl Effects<Node>) -> Option<T> {
        self.take(now, |_| true, out)
    }

    fn arm(&self, now: Micros, out: &mut impl Effects<Node>) {
        match self.items.first() {
            Some((due, _)) => {
                out.set_timer(self.timer, Span::exactly(Micros(due.0.saturating_sub(now.0))));
            }
            None => out.cancel_timer(self.timer),
        }
    }
}
