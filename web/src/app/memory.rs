//! Pauses a run before it exhausts the memory of the page, so that it is not lost.

use super::App;
use super::act::text_notice;
use super::answer::done;
use super::player::PendingSeek;
use crate::ports::memory_taken_mb;

/// The memory limit of a run. WebAssembly has at most 4 GB, and a growing vector briefly needs
/// room for two copies.
const TAKEN_MB_MAX: usize = 2_048;

impl App {
    /// Pauses the run at the memory limit, and returns whether it did. Replaying the past needs no
    /// further memory.
    pub(super) fn stops_for_memory(&mut self) -> bool {
        if memory_taken_mb() < TAKEN_MB_MAX || !self.player.is_busy() {
            return false;
        }
        let position = self.pane.run.lab.position();
        if position.at_us < position.tip_us {
            return false;
        }
        if let Some(PendingSeek { reply: Some(reply), .. }) = self.player.pending_seek.take() {
            reply.answer(&done());
        }
        self.redraw();
        self.pause();
        self.notice = Some(text_notice(
            "The run stopped at the 2 GB memory limit. You can still rewind, share or save it",
        ));
        true
    }
}
