//! An artificial scene with very many servers and messages, to measure the painter.

use scene::layout::arrange;
use scene::{Actor, Fate, Packet, PacketKind, Scene, Tone};
use view_model::Frame;

use super::App;
use crate::look::ByAddress;
use crate::ports::frames;

/// How long each message travels, and the period in which all of them were sent.
const TRAVEL_US: u64 = 1_000_000;

impl App {
    /// Paints the artificial scene once, at this time, and returns the script time in milliseconds.
    /// Afterwards the page shows the run again.
    pub(super) fn crowd(&mut self, servers: u8, packets: u32, at_us: u64) -> f64 {
        let Some(like) = self.pane.shown.frame.scene.actors.first().cloned() else { return 0.0 };
        let scene = crowded(&like, servers, packets, at_us);
        let (width, height) = self.pane.stage.size;
        let layout = arrange(&scene, width, height);
        let shown = self.pane.shown.clone();
        self.pane.shown.frame =
            ByAddress::new(Frame { scene, ..self.pane.run.lab.frame(self.pane.window) });
        self.pane.shown.layout = ByAddress::new(layout);
        let began = frames::now_ms();
        self.pane.paint_packets(at_us, self.motion());
        let took = frames::now_ms() - began;
        self.pane.shown = shown;
        took
    }
}

fn crowded(like: &Actor, servers: u8, packets: u32, at_us: u64) -> Scene {
    let actors = (0..servers).map(|id| Actor { id, name: String::new(), ..like.clone() });
    let packet = |nth: u32| {
        let from = u8::try_from(nth % u32::from(servers)).unwrap_or(0);
        let step = 1 + nth / u32::from(servers) % (u32::from(servers) - 1);
        let to = u8::try_from((u32::from(from) + step) % u32::from(servers)).unwrap_or(0);
        let sent_us = at_us.saturating_sub(u64::from(nth) * 7_919 % TRAVEL_US);
        Packet {
            id: String::new(),
            from,
            to,
            sent_us,
            due_us: sent_us + TRAVEL_US,
            letter: 'A',
            kind: if nth.is_multiple_of(2) { PacketKind::Request } else { PacketKind::Granted },
            tone: Tone::Term(u64::from(nth % 6)),
            label: String::new(),
            tag: if nth.is_multiple_of(3) { "Request".to_owned() } else { String::new() },
            fate: Fate::Flying,
        }
    };
    Scene {
        actors: actors.collect(),
        packets: (0..packets).map(packet).collect(),
        ..Scene::default()
    }
}
