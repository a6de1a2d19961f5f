//! A Byzantine replica that runs as two copies with the same identity and key. Each is connected to
//! half of the other replicas and clients (Bano et al., "Twins: BFT Systems Made Robust").

use protocol::{Clock, Effects, Input, NodeId, NodeSet, Now, Span, WriteId};

use crate::adversary::Adversary;
use crate::message::Message;
use crate::node::{Command, Node, Output, Record, Timer};
use crate::note::Note;
use crate::replica::Replica;
use crate::service::Service;

impl<S: Service> Replica<S> {
    /// A copy that sets its own timers.
    pub(crate) fn twin(&self) -> Self {
        let mut twin = self.clone();
        (twin.awaited, twin.status_baseline) = (None, None);
        twin
    }
}

impl<S: Service> Adversary<S> {
    /// Routes an input to the second copy if it is meant for it. Returns the input if the first
    /// copy should get it.
    pub(crate) fn step_twin(
        &mut self,
        now: Now,
        input: Input<Node<S>>,
        out: &mut impl Effects<Node<S>>,
    ) -> Option<Input<Node<S>>> {
        let Some(mut twin) = self.twin.take() else { return Some(input) };
        let (first, second) = match input {
            Input::Message { from, .. } if self.twin_peers().contains(from) => (None, Some(input)),
            Input::Timer(Timer::TwinView) => (None, Some(Input::Timer(Timer::View))),
            Input::Timer(Timer::TwinStatus) => (None, Some(Input::Timer(Timer::Status))),
            Input::Synced(_) | Input::Command(Command::ChangeView | Command::Byzantine(_)) => {
                (Some(input.clone()), Some(input))
            }
            Input::Start
            | Input::Message { .. }
            | Input::Timer(
                Timer::View | Timer::Status | Timer::Byzantine | Timer::Think | Timer::Request,
            )
            | Input::Command(Command::Request(_) | Command::Honest)
            | Input::Closed { .. } => (Some(input), None),
        };
        if let Some(input) = second {
            twin.step(now, input, &mut TwinEffects { adversary: self, out });
        }
        self.twin = Some(twin);
        first
    }

    /// The nodes that the second copy is connected to.
    pub(crate) fn twin_peers(&self) -> NodeSet {
        let others = self.other_replicas();
        let half = usize::try_from(others.count() / 2).expect("the node count fits");
        others.iter().skip(half).chain(self.config.clients().skip(1).step_by(2)).collect()
    }

    /// Sends a message of one twin, and notes a deviation if it contradicts the other twin.
    pub(crate) fn transmit_as_twin(
        &mut self,
        to: NodeId,
        message: Message<S>,
        out: &mut impl Effects<Node<S>>,
    ) {
        if self.contradicts_itself(&message) {
            self.record_deviation(to, None, Some(message.clone()), out);
        }
        self.transmit(to, message, out);
    }
}

/// The effects of the second copy. It has its own timers and no disk, and only its messages are
/// visible.
struct TwinEffects<'a, S: Service, E> {
    adversary: &'a mut Adversary<S>,
    out: &'a mut E,
}

const fn twin_timer(timer: Timer) -> Timer {
    match timer {
        Timer::View => Timer::TwinView,
        Timer::Status => Timer::TwinStatus,
        Timer::Byzantine | Timer::Think | Timer::Request | Timer::TwinView | Timer::TwinStatus => {
            timer
        }
    }
}

impl<S: Service, E: Effects<Node<S>>> Effects<Node<S>> for TwinEffects<'_, S, E> {
    fn last_write(&self) -> WriteId {
        self.out.last_write()
    }

    fn send_after(&mut self, _: WriteId, to: NodeId, message: Message<S>) {
        if self.adversary.twin_peers().contains(to) {
            self.adversary.transmit_as_twin(to, message, self.out);
        }
    }

    fn persist(&mut self, _: Record<S>) -> WriteId {
        self.out.last_write()
    }

    fn output(&mut self, _: Output<S>) {}

    fn note(&mut self, _: Note<S>) {}

    fn set_timer_with_clock(&mut self, clock: Clock, timer: Timer, after: Span) {
        self.out.set_timer_with_clock(clock, twin_timer(timer), after);
    }

    fn cancel_timer(&mut self, timer: Timer) {
        self.out.cancel_timer(twin_timer(timer));
    }

    fn exit(&mut self) {
        self.out.exit();
    }
}
