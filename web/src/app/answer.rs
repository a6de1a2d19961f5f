//! Answers to `window.synod`.

use playback::{OpensAt, Travel};
use serde::Serialize;
use view_model::Frame;

use super::App;
use crate::ports::api::{Outcome, Reply, Request};
use crate::ports::frames;

/// The result of `state()`.
#[derive(Serialize)]
pub(super) struct State {
    /// The simulated time, in microseconds.
    at_us: u64,
    /// How many steps have happened.
    step: u64,
    /// The furthest time this run was played to.
    tip_us: u64,
    /// Is the run playing?
    playing: bool,
    /// Is a seek in progress?
    travelling: bool,
    /// Simulated seconds per second.
    speed: f64,
    /// The digest of everything up to here.
    digest: String,
    /// The script time of the last frame, in milliseconds.
    frame_ms: f64,
    /// Always `there`. The page once came in two parts, and scripts may still wait for the second.
    annex: &'static str,
    /// What is shown.
    frame: Frame,
    /// What is shown of the other run of a comparison.
    #[serde(skip_serializing_if = "Option::is_none")]
    beside: Option<Frame>,
}

impl State {
    pub(super) fn of(app: &App) -> Self {
        let position = app.pane.run.lab.position();
        Self {
            at_us: position.at_us,
            step: position.step,
            tip_us: position.tip_us,
            playing: app.player.playing,
            travelling: app.player.pending_seek.is_some(),
            speed: app.player.speed_now(),
            digest: position.digest,
            frame_ms: app.frame_ms,
            annex: "there",
            frame: Frame::clone(&app.pane.shown.frame),
            beside: app.beside.as_ref().map(|beside| Frame {
                // While the run plays, the frame is a little older than its time.
                position: beside.run.lab.position(),
                ..Frame::clone(&beside.shown.frame)
            }),
        }
    }
}

/// The answer to a call that succeeded.
pub(super) fn done() -> Outcome {
    Outcome::from(Ok(()))
}

impl App {
    pub(super) fn answer(&mut self, request: Request, reply: Reply) -> bool {
        match request {
            Request::Open(text) => {
                let opened = self.open_text(&text);
                if opened.is_ok() && self.talk.is_none() {
                    // A program that plays a run does not expect it to stop at a question.
                    self.player.pause_points = self.preferences.pauses_for(self.pane.run.origin);
                }
                self.answer_on_arrival(opened, reply);
            }
            Request::Settled => reply.answer(&done()),
            Request::Play => {
                self.play();
                reply.answer(&done());
            }
            Request::Pause => {
                self.pause();
                reply.answer(&done());
            }
            Request::Step => self.start_seek(Travel::Step, Some(reply)),
            Request::Back => self.start_seek(Travel::Back, Some(reply)),
            Request::Seek(at_us) => self.start_seek(Travel::To(at_us), Some(reply)),
            Request::Inject(words) => reply.answer(&Outcome::from(self.intervene(&words))),
            Request::Link(with_moment) => {
                let opens_at = if with_moment { OpensAt::Moment } else { OpensAt::Start };
                reply.answer(&self.fragment(opens_at));
            }
            Request::Crowd { servers, packets, at_us } => {
                reply.answer(&self.crowd(servers, packets, at_us));
            }
            Request::Frames { rate_hz, seconds, speed } => {
                self.feed(rate_hz, seconds, speed);
                reply.answer(&State::of(self));
            }
        }
        true
    }

    fn answer_on_arrival(&mut self, opened: Result<(), String>, reply: Reply) {
        match (&opened, self.player.pending_seek.as_mut()) {
            (Ok(()), Some(pending_seek)) => pending_seek.reply = Some(reply),
            _ => reply.answer(&Outcome::from(opened)),
        }
    }

    /// Plays exact frames, then pauses.
    fn feed(&mut self, rate_hz: f64, seconds: f64, speed: f64) {
        let before = self.player.speed;
        self.player.speed = Some(speed);
        self.play();
        for frame in frames::exact(rate_hz, seconds) {
            self.pass(frame);
            if !self.player.playing {
                break;
            }
        }
        self.player.speed = before;
        self.pause();
    }
}
