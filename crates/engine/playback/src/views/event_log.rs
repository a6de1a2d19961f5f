//! The event log: the events up to the playhead, in sentences.

use protocol::NodeId;
use scene::ActorId;
use sim::{LossReason, fault_syntax};
use system_api::{Cluster, note_text};
use verify::Run;
use view_model::{EventLog, EventLogLine, Weight};

use super::Simulation;
use super::event_buffer::{EventKind, LoggedEvent};

impl Simulation {
    /// The last `lines_max` lines of the event log, up to and including the step at the playhead.
    pub fn event_log(&mut self, lines_max: usize) -> EventLog {
        self.filtered_event_log(None, lines_max)
    }

    /// The event log, filtered to one node.
    pub fn node_event_log(&mut self, node: ActorId, lines_max: usize) -> EventLog {
        self.filtered_event_log(Some(node), lines_max)
    }

    /// The newest lines up to the playhead. If the log holds fewer than `lines_max`, earlier steps
    /// are replayed. With `node`, only the events of that node are listed.
    fn filtered_event_log(&mut self, node: Option<ActorId>, lines_max: usize) -> EventLog {
        let node_name = node.map(|node| self.world().name(NodeId(node)));
        let node_name = node_name.as_deref();
        let mut lines = self.logged_lines(node_name, lines_max);
        if lines.len() < lines_max && self.log_start > 0 {
            self.extend_log_backwards();
            lines = self.logged_lines(node_name, lines_max);
        }
        lines.reverse();
        EventLog { lines }
    }

    /// Newest first.
    fn logged_lines(&self, node_name: Option<&str>, lines_max: usize) -> Vec<EventLogLine> {
        let here = self.step_count();
        let logged = self.events.newest_first().filter(|logged| logged.step <= here);
        let is_selected =
            |line: &EventLogLine| node_name.is_none_or(|node_name| line.node == node_name);
        let lines = logged.filter_map(|logged| self.line_of(&logged));
        lines.filter(is_selected).take(lines_max).collect()
    }

    fn line_of(&self, logged: &LoggedEvent<'_>) -> Option<EventLogLine> {
        let name = |node| self.world().name(node);
        let (node_name, text, rule, weight) = match &logged.kind {
            EventKind::Note(node, note) => {
                let sentence = note_text(self.world(), *node, note);
                (name(*node), sentence.text.to_string(), sentence.rule, sentence.weight)
            }
            EventKind::Action(choice) => {
                let rule = "Manual or scripted action".to_owned();
                (String::new(), self.sentence(choice).to_string(), rule, Weight::KeyEvent)
            }
            EventKind::Ignored(text) => {
                (String::new(), text.to_string(), String::new(), Weight::KeyEvent)
            }
            EventKind::Lost(id, reason) => {
                let rule = match reason {
                    LossReason::Random => "Random message loss",
                    LossReason::Cut => "The link was cut",
                    LossReason::Down => "The receiver was down",
                    LossReason::Broken => "The connection broke",
                    LossReason::Overflow => "Too many messages were waiting on the link",
                    LossReason::Dropped => "Dropped by a manual or scripted action",
                };
                let text = format!("Message {} is lost.", fault_syntax::show_packet(*id, &name));
                (String::new(), text, rule.to_owned(), Weight::Routine)
            }
            EventKind::Violation(evidence) => {
                let text = format!("Invariant violated. {evidence}");
                (String::new(), text, String::new(), Weight::KeyEvent)
            }
        };
        (weight != Weight::Silent).then(|| EventLogLine {
            at_us: logged.at.0,
            step: logged.step,
            node: node_name,
            text,
            rule,
            is_key_event: weight == Weight::KeyEvent,
            is_current: logged.step == self.step_count(),
        })
    }

    /// Plays the steps before the first logged one again, and puts their events in front.
    fn extend_log_backwards(&mut self) {
        let to = self.log_start;
        let (from, before) =
            self.checkpoints.before(to.saturating_sub(1)).expect("the start is kept");
        let (from, run): (u64, Run<Cluster>) = (*from, before.0.clone());
        let (here, counts) = (std::mem::replace(&mut self.run, run), self.counts.clone());
        let newer = std::mem::take(&mut self.events);
        self.log_start = from;
        while self.step_count() < to && self.step(sim::World::<Cluster>::TIME_MAX).is_some() {}
        self.events = std::mem::take(&mut self.events).join(to, newer);
        (self.run, self.counts) = (here, counts);
    }
}
