//! Delivers messages: in a given order, all of them, or as time passes.

use protocol::{Input, Micros, NodeId, Process};

use crate::{Address, Links, Network, Packet};

impl<P: Process> Network<P> {
    pub(crate) fn send(&mut self, from: NodeId, to: NodeId, message: P::Message) {
        let packet = Packet { from, to, message, due: self.random_deadline(self.latency) };
        self.sent.push(packet.clone());
        if !(self.drop_filter)(&packet) {
            self.in_flight.push(packet);
        }
    }

    /// Delivers a message to a node as if another node had sent it.
    pub fn inject(&mut self, from: impl Address, to: impl Address, message: P::Message) {
        self.step(to, Input::Message { from: self.id(from), message });
    }

    /// Delivers a packet, unless its receiver is down or its link is cut.
    pub fn deliver(&mut self, Packet { from, to, message, .. }: Packet<P>) {
        if self.node(to).is_some() && !self.cut.contains(&(from, to)) {
            self.inject(from, to, message);
        } else if self.links == Links::Streams {
            self.in_flight.retain(|packet| (packet.from, packet.to) != (from, to));
            self.step(from, Input::Closed { peer: to });
        }
    }

    fn deliver_at(&mut self, index: usize) {
        let packet = self.in_flight.remove(index);
        self.deliver(packet);
    }

    /// Delivers one message on each link of a list such as `s1>s2 s2>s1`. It is the newest one in
    /// flight, if there is any; older ones stay in flight.
    pub fn deliver_in_order(&mut self, links: &str) {
        for link in links.split_whitespace() {
            let (from, to) = link.split_once('>').expect("a link is written `from>to`");
            let link = (self.id(from), self.id(to));
            if let Some(index) = self.in_flight.iter().rposition(|it| (it.from, it.to) == link) {
                self.deliver_at(index);
            }
        }
    }

    /// Delivers messages, the oldest first, until none is in flight. No time passes.
    pub fn deliver_all(&mut self) {
        for _ in 0..10_000 {
            if self.in_flight.is_empty() {
                return;
            }
            self.deliver_at(0);
        }
        panic!("the network does not become idle");
    }

    /// [`Network::run`] for this many milliseconds.
    pub fn run_ms(&mut self, millis: u64) {
        self.run(Micros::from_millis(millis));
    }

    /// Advances time, and handles the messages and timers that become due. On a tie, messages come
    /// first.
    pub fn run(&mut self, time: Micros) {
        let end = Micros(self.now.0 + time.0);
        loop {
            let packet = self.next_packet().filter(|(due, _)| *due <= end);
            let timer = self.next_timer().filter(|(due, ..)| *due <= end);
            match (packet, timer) {
                (Some((due, index)), timer) if timer.is_none_or(|(later, ..)| due <= later) => {
                    self.now = self.now.max(due);
                    self.deliver_at(index);
                }
                (_, Some((due, node, timer))) => {
                    self.now = self.now.max(due);
                    self.machine_mut(node).timers.remove(&timer);
                    self.step(node, Input::Timer(timer));
                }
                (_, None) => break,
            }
        }
        self.now = end;
    }

    fn next_packet(&self) -> Option<(Micros, usize)> {
        let is_deliverable = |packet: &Packet<P>| {
            !self.machine(packet.to).is_paused && !self.held.contains(&(packet.from, packet.to))
        };
        let deliverable =
            self.in_flight.iter().enumerate().filter(|(_, packet)| is_deliverable(packet));
        deliverable.map(|(index, packet)| (packet.due, index)).min()
    }

    fn next_timer(&self) -> Option<(Micros, NodeId, P::Timer)> {
        let running = self.nodes().zip(&self.machines).filter(|(_, machine)| !machine.is_paused);
        let timers = running.flat_map(|(node, machine)| {
            machine.timers.iter().map(move |(timer, due)| (*due, node, *timer))
        });
        timers.min()
    }
}
