//! Serialises a machine for snapshots (Raft §7): its contents and its sessions (Raft thesis §6.3).
//!
//! The format has no version, because only servers of the same build read it.

use std::rc::Rc;

use crate::ShortString;
use crate::machine::{Answer, Machine, Session, SessionId};
use crate::request::Serial;

/// Whether a snapshot contains the sessions.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Sessions {
    /// Sessions are included (Raft thesis §6.3).
    Saved,
    /// Sessions are omitted, which is an injected bug.
    Omitted,
}

impl Machine {
    /// Serialises the machine.
    pub fn save(&self, sessions: Sessions) -> Rc<[u8]> {
        let mut bytes = Vec::new();
        write_u64(self.values.len() as u64, &mut bytes);
        for (key, value) in self.values.iter() {
            write_string(key, &mut bytes);
            write_string(*value, &mut bytes);
        }
        let kept = match sessions {
            Sessions::Saved => self.sessions.len(),
            Sessions::Omitted => 0,
        };
        write_u64(kept as u64, &mut bytes);
        for (SessionId(id), session) in self.sessions.iter().take(kept) {
            write_u64(id, &mut bytes);
            write_u64(session.last_used, &mut bytes);
            bytes.push(u8::from(session.last.is_some()));
            if let Some((Serial(serial), result)) = session.last {
                write_u64(u64::from(serial), &mut bytes);
                write_answer(result, &mut bytes);
            }
        }
        bytes.into()
    }

    /// Restores a serialised machine.
    pub fn load(bytes: &[u8]) -> Self {
        let mut rest = Reader(bytes);
        let mut machine = Self::default();
        for _ in 0..rest.number() {
            let key = rest.string().expect("a key is not empty");
            machine.values.insert(key, rest.string().expect("a value is not empty"));
        }
        for _ in 0..rest.number() {
            let id = SessionId(rest.number());
            let last_used = rest.number();
            let last = (rest.byte() == 1).then(|| (rest.serial(), rest.answer()));
            machine.sessions.insert(id, Session { last, last_used });
        }
        machine
    }
}

fn write_u64(value: u64, bytes: &mut Vec<u8>) {
    bytes.extend(value.to_le_bytes());
}

/// A key or a value is never empty, so the empty string encodes `None`.
fn write_string(string: ShortString, bytes: &mut Vec<u8>) {
    write_str(string.as_str(), bytes);
}

fn write_str(text: &str, bytes: &mut Vec<u8>) {
    bytes.push(u8::try_from(text.len()).expect("a string has at most 15 bytes"));
    bytes.extend(text.as_bytes());
}

fn write_answer(answer: Answer, bytes: &mut Vec<u8>) {
    let write_optional = |value: Option<ShortString>, bytes: &mut Vec<u8>| {
        write_str(value.as_ref().map_or("", ShortString::as_str), bytes);
    };
    match answer {
        Answer::Done => bytes.push(1),
        Answer::Value(value) => {
            bytes.push(2);
            write_optional(value, bytes);
        }
        Answer::Mismatch(value) => {
            bytes.push(3);
            write_optional(value, bytes);
        }
        Answer::TooLong => bytes.push(4),
        Answer::Registered(SessionId(session)) => {
            bytes.push(5);
            write_u64(session, bytes);
        }
        Answer::NoSession => bytes.push(6),
        Answer::Superseded => bytes.push(7),
    }
}

/// The unread bytes of a snapshot. They are trusted, because only servers write snapshots.
struct Reader<'a>(&'a [u8]);

impl Reader<'_> {
    fn byte(&mut self) -> u8 {
        let (first, rest) = self.0.split_first().expect("the snapshot is not truncated");
        self.0 = rest;
        *first
    }

    fn number(&mut self) -> u64 {
        let (first, rest) = self.0.split_first_chunk().expect("the snapshot is not truncated");
        self.0 = rest;
        u64::from_le_bytes(*first)
    }

    fn serial(&mut self) -> Serial {
        Serial(u32::try_from(self.number()).expect("a serial number was saved"))
    }

    fn string(&mut self) -> Option<ShortString> {
        let len = usize::from(self.byte());
        let (first, rest) = self.0.split_at(len);
        self.0 = rest;
        let text = std::str::from_utf8(first).expect("the bytes are ASCII");
        (len > 0).then(|| text.parse().expect("a valid string was saved"))
    }

    fn answer(&mut self) -> Answer {
        match self.byte() {
            1 => Answer::Done,
            2 => Answer::Value(self.string()),
            3 => Answer::Mismatch(self.string()),
            4 => Answer::TooLong,
            5 => Answer::Registered(SessionId(self.number())),
            6 => Answer::NoSession,
            _ => Answer::Superseded,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::machine::Operation;

    #[test]
    fn snapshot_round_trips() {
        let string = |text: &str| text.parse::<ShortString>().unwrap();
        let (x, y) = (string("x"), string("fifteen-letters"));
        let mut machine = Machine::default();
        for id in 1..=7 {
            machine.register(id);
        }
        for (id, operation) in [
            (1, Operation::Put { key: x, value: y }),
            (2, Operation::Get { key: x }),
            (3, Operation::Get { key: y }),
            (4, Operation::CompareAndSet { key: y, expected: x, value: x }),
            (5, Operation::Append { key: x, value: y }),
            (6, Operation::Register),
        ] {
            machine.apply_once(10 + id, SessionId(id), Serial(7), operation);
        }
        assert_eq!(Machine::load(&machine.save(Sessions::Saved)), machine);
        assert_eq!(Machine::load(&Machine::default().save(Sessions::Saved)), Machine::default());
        let without_sessions = Machine::load(&machine.save(Sessions::Omitted));
        assert!(without_sessions.contents().eq(machine.contents()));
        assert_eq!(without_sessions.sessions(), 0);
    }
}
