//! Fault injection and recovery.

use protocol::{Input, Micros, Process};

use crate::{Address, Links, Network};

impl<P: Process> Network<P> {
    /// Kills the process. Its unsynced writes survive.
    pub fn crash(&mut self, node: impl Address) {
        let machine = self.machine_mut(node);
        for (_, record) in machine.unsynced.drain(..) {
            P::write(&mut machine.disk, record);
        }
        self.lose_power(node);
    }

    /// Kills the process, and discards its unsynced writes.
    pub fn lose_power(&mut self, node: impl Address) {
        let outputs = self.outputs.len();
        self.machine_mut(node).power_off(outputs);
        self.nodes().for_each(|peer| self.break_stream(node, peer));
    }

    /// Cuts the power of a node, and starts it again from its disk.
    pub fn power_cycle(&mut self, node: impl Address) {
        let node = self.id(node);
        self.lose_power(node);
        self.boot(node);
    }

    /// Stops a disk from syncing until [`Network::sync`].
    pub fn stall_disk(&mut self, node: impl Address) {
        self.machine_mut(node).is_stalled = true;
    }

    /// Ends a disk stall, and makes the writes of the node durable.
    pub fn sync(&mut self, node: impl Address) {
        self.machine_mut(node).is_stalled = false;
        self.flush(self.id(node));
    }

    /// Delays the messages and timers of a node until [`Network::resume`].
    pub fn pause(&mut self, node: impl Address) {
        self.machine_mut(node).is_paused = true;
    }

    /// Ends a pause.
    pub fn resume(&mut self, node: impl Address) {
        self.machine_mut(node).is_paused = false;
    }

    /// Sets the wall clock of a node ahead.
    pub fn skew(&mut self, node: impl Address, ahead: Micros) {
        self.machine_mut(node).skew = ahead;
    }

    /// Cuts all links of a node until [`Network::heal`].
    pub fn isolate(&mut self, node: impl Address) {
        let node = self.id(node);
        for peer in self.nodes().filter(|peer| *peer != node) {
            self.cut.extend([(node, peer), (peer, node)]);
            self.break_stream(node, peer);
        }
    }

    /// Repairs all cut links.
    pub fn heal(&mut self) {
        self.cut.clear();
    }

    /// Delays the messages from one node to another until [`Network::release`].
    pub fn hold(&mut self, from: impl Address, to: impl Address) {
        self.held.insert((self.id(from), self.id(to)));
    }

    /// Releases held messages.
    pub fn release(&mut self, from: impl Address, to: impl Address) {
        self.held.remove(&(self.id(from), self.id(to)));
    }

    /// If links are streams, drops the messages between two nodes and notifies both.
    pub fn break_stream(&mut self, one: impl Address, other: impl Address) {
        if self.links == Links::Streams {
            let ends = [(self.id(one), self.id(other)), (self.id(other), self.id(one))];
            self.in_flight.retain(|packet| !ends.contains(&(packet.from, packet.to)));
            for (end, peer) in ends {
                self.step(end, Input::Closed { peer });
            }
        }
    }
}
