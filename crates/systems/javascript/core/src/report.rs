//! What a node reports about itself, and the keys that Synod understands.

use std::ops::Deref;
use std::rc::Rc;

use rpds::Vector;

use crate::json::{Json, printable};
use crate::values::{Edit, Value, Values};

/// The most characters of a role that are kept.
const ROLE_MAX: usize = 16;

/// The result of a node's function `report`. A known key with a value of another type counts as
/// absent, and is shown like any other key.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Report {
    values: Values,
    role: Option<Rc<str>>,
}

impl Report {
    /// The role, in lower case.
    pub const fn role(&self) -> Option<&Rc<str>> {
        self.role.as_ref()
    }

    /// Whether its role is `leader`.
    pub fn is_leader(&self) -> bool {
        self.role.as_deref() == Some("leader")
    }

    /// Whether its role is `candidate`.
    pub fn is_candidate(&self) -> bool {
        self.role.as_deref() == Some("candidate")
    }

    /// The term.
    pub fn term(&self) -> Option<u64> {
        self.json("term")?.as_u64()
    }

    /// The name of the server that it takes for the leader.
    pub fn leader(&self) -> Option<String> {
        self.json("leader")?.as_text()
    }

    /// The name of the server that it has voted for.
    pub fn voted_for(&self) -> Option<String> {
        self.json("votedFor")?.as_text()
    }

    /// The entries of its log.
    pub fn log(&self) -> Option<&Vector<Json>> {
        self.list("log")
    }

    /// The number of entries that it knows to be committed.
    pub fn commit_index(&self) -> Option<u64> {
        self.json("commitIndex")?.as_u64()
    }

    /// The value that it has decided.
    pub fn decided(&self) -> Option<&Value> {
        self.get("decided").filter(|value| !value.is_null())
    }

    /// Whether this key has a meaning of its own, and a value of the type for that.
    pub fn understands(&self, key: &str) -> bool {
        match key {
            "role" => self.role.is_some(),
            "term" => self.term().is_some(),
            "log" => self.log().is_some(),
            "commitIndex" => self.commit_index().is_some(),
            "decided" => self.decided().is_some(),
            _ => false,
        }
    }

    /// The edit as an array would have made it. The engine sends a `Set`, or any other value that is an
    /// array only as JSON, in one piece.
    pub(crate) fn normalize(&self, key: &str, edit: &Edit) -> Edit {
        let items = match edit {
            Edit::Set(json) if json.is_array() => json.items(),
            Edit::Set(_) | Edit::Splice(..) | Edit::Remove => return edit.clone(),
        };
        let earlier = self.list(key).into_iter().flatten();
        let kept = earlier.zip(&items).take_while(|(old, new)| old == new).count();
        Edit::Splice(u32::try_from(kept).expect("a report is limited"), items[kept..].into())
    }

    pub(crate) fn apply(&mut self, key: &Rc<str>, edit: &Edit) {
        self.values.apply(key, edit);
        if &**key == "role" {
            let role = self.json(key).and_then(Json::as_text).filter(|it| !it.trim().is_empty());
            self.role = role.map(|role| printable(role.to_lowercase().trim(), ROLE_MAX).into());
        }
    }
}

impl Deref for Report {
    type Target = Values;

    fn deref(&self) -> &Values {
        &self.values
    }
}
