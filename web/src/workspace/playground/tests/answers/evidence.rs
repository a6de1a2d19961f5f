//! What has happened in a run of **Show me**, as typed values.

use std::ops::Deref;

use playback::trace::{self, RunEnd, TraceOptions};
use playback::{OpensAt, Seek};
use scene::{LogCell, LogRow, Scene};
use serde_json::Value;

use super::super::visitor::Visitor;

/// The longest time from **Show me** to the answer.
const SHOW_S_MAX: f64 = 30.0;

/// A run, with the notes of its trace up to the playhead.
pub(super) struct Evidence {
    visitor: Visitor,
    notes: Vec<Note>,
}

struct Note {
    /// The time since the last action. It is negative before that.
    at_ms: i64,
    node: String,
    code: String,
    fields: Value,
}

impl Deref for Evidence {
    type Target = Visitor;

    fn deref(&self) -> &Visitor {
        &self.visitor
    }
}

impl Evidence {
    /// Watches an experiment until it pauses on its answer.
    pub(super) fn at_answer(system: &str, id: &str) -> Self {
        let mut visitor = Visitor::new(&format!("{system}&try={id}"), 0.0);
        let seconds = visitor.watch_show();
        assert!(seconds <= SHOW_S_MAX, "{id}: {seconds} s");
        let page = &visitor.user.0;
        let experiment = page.pane().answered.unwrap();
        assert_eq!(experiment.id, id);
        assert_eq!(page.caption_row().text.announcement(), experiment.answer);
        assert!(!page.session.player.will_play() && !page.pane().spotlight.subjects.is_empty());
        let mut evidence = Self { visitor, notes: Vec::new() };
        evidence.read_notes();
        evidence
    }

    /// Goes on for this many simulated milliseconds, for an answer that says what will happen.
    pub(super) fn play_on(&mut self, duration_ms: u64) {
        self.visitor.user.act(|page, fx| {
            let target = Seek::To(page.session.at_us() + duration_ms * 1_000);
            page.session.runs.active.run.simulation.seek_through_violations(target);
            page.session.refresh(fx);
        });
        self.read_notes();
    }

    fn read_notes(&mut self) {
        let page = &self.visitor.user.0;
        let run = &page.pane().run;
        let options =
            TraceOptions { end: RunEnd::Time(page.session.at_us()), build: "", link: None };
        let mut lines = Vec::new();
        trace::write(run.system, &run.save(OpensAt::Start), &options, &mut lines).unwrap();
        self.notes.clear();
        for step in serde_json::Deserializer::from_slice(&lines).into_iter::<Value>() {
            let step = step.unwrap();
            for note in step["notes"].as_array().into_iter().flatten() {
                self.notes.push(Note {
                    at_ms: self.ms_since_action(step["at_us"].as_u64().unwrap()),
                    node: step["node"].as_str().unwrap().to_owned(),
                    code: note["code"].as_str().unwrap().to_owned(),
                    fields: note["fields"].clone(),
                });
            }
        }
    }

    fn ms_since_action(&self, at_us: u64) -> i64 {
        let interventions = self.user.0.pane().run.simulation.interventions();
        let action_us = interventions.last().map_or(0, |action| action.at_us);
        (at_us.cast_signed() - action_us.cast_signed()).div_euclid(1_000)
    }

    /// The time since the last action, rounded.
    pub(super) fn seconds(&self) -> i64 {
        (self.tenths_of_s() + 5) / 10
    }

    pub(super) fn tenths_of_s(&self) -> i64 {
        (self.ms_since_action(self.user.0.session.at_us()) + 50) / 100
    }

    /// The nodes that have made a note with this code and at least these fields.
    #[expect(clippy::needless_pass_by_value, reason = "each call builds its fields")]
    pub(super) fn who(&self, code: &str, fields: Value) -> Vec<&str> {
        let notes = self.notes.iter().filter(|note| note.is(code, &fields));
        let mut nodes: Vec<&str> = notes.map(|note| note.node.as_str()).collect();
        nodes.sort_unstable();
        nodes.dedup();
        nodes
    }

    /// When a node has made such notes, counted from the last action.
    pub(super) fn all_ms(&self, node: &str, code: &str, fields: &Value) -> Vec<i64> {
        let notes = self.notes.iter().filter(|note| note.node == node && note.is(code, fields));
        notes.map(|note| note.at_ms).collect()
    }

    /// The last of those times. There must be one.
    #[track_caller]
    #[expect(clippy::needless_pass_by_value, reason = "each call builds its fields")]
    pub(super) fn last_ms(&self, node: &str, code: &str, fields: Value) -> i64 {
        self.all_ms(node, code, &fields).pop().expect("the node has made such a note")
    }

    /// The clients whose session, lease or key has expired.
    pub(super) fn expired_sessions(&self) -> String {
        let lanes = self.lanes();
        lanes.list(lanes.sessions().unwrap().1.last().value.expired()).into()
    }

    pub(super) fn scene(&self) -> &Scene {
        &self.user.0.pane().data.frame.scene
    }

    /// The entries that a server knows to be committed.
    pub(super) fn committed(&self, server: &str) -> Vec<&str> {
        let row = self.scene().log_rows().find(|row| row.actor == self.id(server)).unwrap();
        let cells = row.cells.iter().filter(|cell| cell.index <= row.commit);
        cells.map(|cell| cell.text.as_str()).collect()
    }

    /// The servers whose log has this entry.
    pub(super) fn holding(&self, entry: &str) -> Vec<&str> {
        self.servers_with(entry, |row| &row.cells)
    }

    /// The servers whose log shows this entry as discarded.
    pub(super) fn discarding(&self, entry: &str) -> Vec<&str> {
        self.servers_with(entry, |row| &row.discarded)
    }

    fn servers_with(&self, entry: &str, cells: fn(&LogRow) -> &Vec<LogCell>) -> Vec<&str> {
        let scene = self.scene();
        let rows = scene.log_rows().filter(|row| cells(row).iter().any(|cell| cell.text == entry));
        rows.map(|row| scene.actor(row.actor).unwrap().name.as_str()).collect()
    }
}

impl Note {
    fn is(&self, code: &str, fields: &Value) -> bool {
        self.code == code && includes(&self.fields, fields)
    }
}

/// Whether a value has all the fields of another, at any depth.
fn includes(value: &Value, wanted: &Value) -> bool {
    let Some(fields) = wanted.as_object() else {
        // Some systems trace their numbers as text.
        return value == wanted || value.as_str() == Some(&wanted.to_string());
    };
    fields.iter().all(|(key, wanted)| value.get(key).is_some_and(|field| includes(field, wanted)))
}
