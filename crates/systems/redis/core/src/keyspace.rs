//! Keys with values and expiry times, and the effect of each command on them.

use std::collections::BTreeMap;

use protocol::NodeId;

use crate::bytes::Bytes;
use crate::command::{self, Expiry, NOT_AN_INTEGER, Operation, Script, SetOptions, Unit};
use crate::config::LOCK_KEY;
use crate::reply::Reply;

/// The value of a key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Entry {
    /// The value.
    pub value: Bytes,
    /// The last millisecond in which the key exists, as Unix time.
    pub expires_ms: Option<i64>,
    /// The client that wrote the value. Only the UI and invariants read it; Redis has no owners.
    pub writer: NodeId,
    /// When the expiry time was set. Only the UI reads it.
    pub since_ms: i64,
}

impl Entry {
    /// Whether the key has expired. A replica keeps such a key until its master deletes it.
    pub fn is_expired(&self, now_ms: i64) -> bool {
        self.expires_ms.is_some_and(|expires| expires < now_ms)
    }
}

/// A key and its new entry, or `None` if it is deleted. Replicas and the append-only file receive
/// these effects, with absolute expiry times, instead of the commands.
pub type Change = (Bytes, Option<Entry>);

/// All keys of a server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Keyspace(BTreeMap<Bytes, Entry>);

impl Keyspace {
    /// All keys in order, including expired ones that are not deleted yet.
    pub fn entries(&self) -> impl ExactSizeIterator<Item = (&Bytes, &Entry)> {
        self.0.iter()
    }

    /// The entry of the lock.
    pub fn lock(&self) -> Option<&Entry> {
        self.0.get(&LOCK_KEY.into())
    }

    pub(crate) fn apply(&mut self, changes: &[Change]) {
        for (key, entry) in changes {
            match entry {
                Some(entry) => self.0.insert(key.clone(), entry.clone()),
                None => self.0.remove(key),
            };
        }
    }

    pub(crate) fn next_expiry(&self) -> Option<i64> {
        self.0.values().filter_map(|entry| entry.expires_ms).min()
    }
}

/// The execution of one command. As in Redis, the clock is frozen for its duration, even in a
/// script.
pub(crate) struct Execution<'a> {
    pub(crate) keys: &'a Keyspace,
    pub(crate) now_ms: i64,
    pub(crate) client: NodeId,
    /// The error for a write, if the server rejects writes.
    pub(crate) read_only: Option<&'static str>,
    /// The effects so far, which the caller applies.
    pub(crate) changes: Vec<Change>,
}

impl Execution<'_> {
    pub(crate) fn run(&mut self, operation: &Operation) -> Result<Reply, String> {
        if let Some(error) = self.read_only.filter(|_| operation.is_write()) {
            return Err(error.into());
        }
        Ok(match operation {
            Operation::Set { key, value, options } => self.set(key, value, *options)?,
            Operation::SetNx { key, value } => {
                let options = SetOptions { must_exist: Some(false), ..SetOptions::default() };
                Reply::Integer((self.set(key, value, options)? == Reply::OK).into())
            }
            Operation::Get(key) => self.value(key),
            Operation::Del(keys) => {
                Reply::count(keys.iter().filter(|key| self.delete(key)).count())
            }
            Operation::Exists(keys) => {
                Reply::count(keys.iter().filter_map(|key| self.get(key)).count())
            }
            Operation::Incr(key) => self.increment(key)?,
            Operation::Expire { key, deadline, conditions } => {
                let new = deadline.resolve(self.now_ms)?;
                self.expire(key, Some(new), |old| conditions.iter().all(|it| it.holds(old, new)))
            }
            Operation::Persist(key) => self.expire(key, None, |old| old.is_some()),
            Operation::Ttl(key, unit) => {
                Reply::Integer(match self.get(key).map(|it| it.expires_ms) {
                    None => -2,
                    Some(None) => -1,
                    Some(Some(at)) if *unit == Unit::Millis => at - self.now_ms,
                    Some(Some(at)) => (at - self.now_ms + 500) / 1_000,
                })
            }
            Operation::Eval { script, source, key, args } => self
                .eval(*script, key.as_ref(), args)
                .map_err(|error| Script::failure(source, key.iter().len(), &error))?,
            Operation::DbSize => Reply::count(self.keys.0.len()),
            Operation::Ping(echo) => echo.clone().map_or(Reply::Status("PONG"), Reply::Bulk),
        })
    }

    fn get(&self, key: &Bytes) -> Option<Entry> {
        let changed = self.changes.iter().rfind(|(changed, _)| changed == key);
        let entry = changed.map_or_else(|| self.keys.0.get(key), |(_, entry)| entry.as_ref());
        entry.filter(|entry| !entry.is_expired(self.now_ms)).cloned()
    }

    fn value(&self, key: &Bytes) -> Reply {
        self.get(key).map_or(Reply::Nil, |entry| Reply::Bulk(entry.value))
    }

    fn set(&mut self, key: &Bytes, value: &Bytes, options: SetOptions) -> Result<Reply, String> {
        let (old, old_value) = (self.get(key), self.value(key));
        let (expires_ms, since_ms) = match (options.expiry, &old) {
            (Expiry::At(deadline), _) => (Some(deadline.resolve(self.now_ms)?), self.now_ms),
            (Expiry::Keep, Some(old)) => (old.expires_ms, old.since_ms),
            (Expiry::Keep | Expiry::Clear, _) => (None, self.now_ms),
        };
        let applies = options.must_exist.is_none_or(|must| must == old.is_some());
        if applies {
            let entry = Entry { value: value.clone(), expires_ms, writer: self.client, since_ms };
            self.changes.push((key.clone(), Some(entry)));
        }
        Ok(match (options.returns_old, applies) {
            (true, _) => old_value,
            (false, true) => Reply::OK,
            (false, false) => Reply::Nil,
        })
    }

    fn delete(&mut self, key: &Bytes) -> bool {
        let exists = self.get(key).is_some();
        self.changes.extend(exists.then(|| (key.clone(), None)));
        exists
    }

    fn increment(&mut self, key: &Bytes) -> Result<Reply, String> {
        let old = self.get(key).map_or(Some(0), |old| old.value.integer()).ok_or(NOT_AN_INTEGER)?;
        let new = old.checked_add(1).ok_or("ERR increment or decrement would overflow")?;
        let options = SetOptions { expiry: Expiry::Keep, ..SetOptions::default() };
        self.set(key, &new.to_string().into(), options)?;
        Ok(Reply::Integer(new))
    }

    /// Replaces the expiry time if `allows` accepts the old one. A past time deletes the key.
    fn expire(
        &mut self,
        key: &Bytes,
        new: Option<i64>,
        allows: impl Fn(Option<i64>) -> bool,
    ) -> Reply {
        let Some(old) = self.get(key).filter(|old| allows(old.expires_ms)) else {
            return Reply::Integer(0);
        };
        let entry = Entry { expires_ms: new, since_ms: self.now_ms, ..old };
        self.changes.push((key.clone(), new.is_none_or(|new| self.now_ms < new).then_some(entry)));
        Reply::Integer(1)
    }

    fn eval(
        &mut self,
        script: Script,
        key: Option<&Bytes>,
        args: &[Bytes],
    ) -> Result<Reply, String> {
        const NIL_ARGUMENT: &str =
            "ERR Lua redis lib command arguments must be strings or integers";
        let key = key.ok_or(NIL_ARGUMENT)?;
        if self.get(key).is_none_or(|entry| Some(&entry.value) != args.first()) {
            return Ok(Reply::Integer(0));
        }
        self.run(&match script {
            Script::CompareAndDelete => Operation::Del(vec![key.clone()]),
            Script::CompareAndExtend => {
                command::expire(key, args.get(1).ok_or(NIL_ARGUMENT)?, Unit::Millis, &[])?
            }
        })
    }
}
