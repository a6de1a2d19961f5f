//! A synthetic scene with many servers and messages, for the painting benchmark.

use render::layout::arrange;
use scene::{Actor, Delivery, Packet, PacketKind, Scene, Tone};
use view_model::Frame;

use crate::base::ByAddress;
use crate::pane::paint::paint_messages;
use crate::session::Session;

/// The latency of each message, and the period over which all of them were sent.
const LATENCY_US: u64 = 1_000_000;

/// Paints the scene once, and returns how many milliseconds that took.
pub(super) fn measure_paint(session: &mut Session, servers: u8, packets: u32, at_us: u64) -> f64 {
    let (pane, player) = (&mut session.runs.active, &session.player);
    let Some(template) = pane.data.frame.scene.actors.first() else { return 0.0 };
    let scene = scene(template, servers, packets, at_us);
    let (original, (width, height)) = (pane.data.clone(), pane.surface.stage.size);
    pane.data.layout = ByAddress::new(arrange(&scene, width, height));
    pane.data.frame = ByAddress::new(Frame { scene, ..pane.run.simulation.frame(pane.window) });
    let start_ms = (player.clock)();
    paint_messages(pane, at_us, player.motion);
    let elapsed_ms = (player.clock)() - start_ms;
    pane.data = original;
    elapsed_ms
}

fn scene(template: &Actor, servers: u8, packets: u32, at_us: u64) -> Scene {
    let actors = (0..servers).map(|id| Actor { id, name: String::new(), ..template.clone() });
    let count = u32::from(servers);
    let server = |index: u32| u8::try_from(index % count).unwrap_or(0);
    let packet = |index: u32| {
        let sent_us = at_us.saturating_sub(u64::from(index) * 7_919 % LATENCY_US);
        Packet {
            id: String::new(),
            from: server(index),
            to: server(index + 1 + index / count % (count - 1)),
            sent_us,
            due_us: sent_us + LATENCY_US,
            letter: 'A',
            kind: if index.is_multiple_of(2) { PacketKind::Request } else { PacketKind::Granted },
            tone: Tone::Term(u64::from(index % 6)),
            label: String::new(),
            detail: String::new(),
            tag: if index.is_multiple_of(3) { "Request".to_owned() } else { String::new() },
            delivery: Delivery::InFlight,
        }
    };
    Scene {
        actors: actors.collect(),
        packets: (0..packets).map(packet).collect(),
        ..Scene::default()
    }
}
