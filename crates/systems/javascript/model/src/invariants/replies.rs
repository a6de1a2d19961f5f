//! The invariants of single replies: their shape, echoes and unique ids.

use std::collections::BTreeSet;

use javascript::{
    ClientNote, Completion, FieldType, InvalidReply, Json, Note, Operation, Outcome, Workload,
    printable,
};
use protocol::NodeId;
use rpds::RedBlackTreeMap;
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant, notes};

use super::calls::completed;
use super::monitor;
use crate::clients::{config_of, quote};

pub(super) fn valid() -> Invariant {
    let statement = "Every reply has the shape that the workload defines";
    monitor(invariant("Valid Replies", statement, "Maelstrom's protocol"), check_shape)
}

pub(super) fn echo() -> Invariant {
    let statement = "A server returns the value that it was sent";
    monitor(invariant("Echo", statement, "Maelstrom's echo"), check_echo)
}

pub(super) fn unique_ids() -> Invariant {
    let statement = "No id is generated twice";
    monitor(invariant("Unique Ids", statement, "Maelstrom's unique-ids"), check_ids)
}

fn check_shape((): &mut (), world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    for (client, note) in notes::<Note>(events) {
        if let Note::Client(ClientNote::NotAReply(server)) = note {
            let flaw = "a message whose in_reply_to is not the msg_id of a request";
            return Some(sentence!(world, "{} sent {} {flaw}", server, client));
        }
    }
    let (_, Completion { call, server, outcome }) = completed(events)?;
    let request = &call.operation;
    if let Outcome::Ok(Some(set)) = outcome
        && config_of(world.config()).workload == Workload::GSet
    {
        let flaw =
            format!("with {} twice, but a set has each element once", quote(&repeated(set)?));
        return Some(sentence!(world, "{} answered “{request}” {flaw}", server));
    }
    let Outcome::Invalid(flaw) = outcome else { return None };
    let flaw = match flaw {
        InvalidReply::Type(found) => {
            format!("with the type “{}” instead of “{}_ok”", quote(found), call.operation.kind())
        }
        InvalidReply::ExtraField(name) => {
            format!("with the field {}, which Maelstrom does not allow there", printable(name, 40))
        }
        InvalidReply::Field { name, found: None, .. } => format!("without the field {name}"),
        InvalidReply::Field { name, expected, found: Some(found) } => {
            let expected = match expected {
                FieldType::Value => "a value other than null",
                FieldType::Array => "an array",
                FieldType::Integer => "a whole number",
            };
            format!("with {name} = {}, which must be {expected}", quote(found))
        }
    };
    Some(sentence!(world, "{} answered “{request}” {flaw}", server))
}

/// The first element of an array that equals an earlier one.
fn repeated(array: &Json) -> Option<Json> {
    let mut seen = BTreeSet::new();
    array.items().into_iter().find(|element| !seen.insert(element.clone()))
}

fn check_echo((): &mut (), world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let (client, Completion { call, server, outcome }) = completed(events)?;
    let (Operation::Echo(sent), Outcome::Ok(Some(returned))) = (&call.operation, outcome) else {
        return None;
    };
    (sent != returned).then(|| {
        sentence!(
            world,
            "{} sent {}, but {} returned {}",
            client,
            quote(sent),
            server,
            quote(returned)
        )
    })
}

/// For each id, the server that generated it, and how often that server had started by then.
type Ids = RedBlackTreeMap<Json, (NodeId, u32)>;

fn check_ids(ids: &mut Ids, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
    let (_, Completion { server, outcome: Outcome::Ok(Some(id)), .. }) = completed(events)? else {
        return None;
    };
    let boots = world.host(*server)?.boots;
    let Some(&(first, first_boots)) = ids.get(&id.sorted()) else {
        ids.insert_mut(id.sorted(), (*server, boots));
        return None;
    };
    let id = quote(id);
    Some(if first != *server {
        sentence!(world, "{} and {} both generated the id {id}", first, server)
    } else if first_boots < boots {
        sentence!(world, "{} generated the id {id}, restarted, and generated it again", server)
    } else {
        sentence!(world, "{} generated the id {id} twice", server)
    })
}
