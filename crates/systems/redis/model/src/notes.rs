//! The trace codes and fields of notes, the log events of nodes. They are stored names, which never
//! change. Their sentences are in `notes.txt`.

use fenced_storage::Outcome;
use protocol::NodeId;
use redis::{ClientNote, EndReason, Entry, Note, SentinelNote, ServerNote, join_line};
use sim::World;
use system_api::{Cluster, Config, Data, Datum, NoteData, data};
use view_model::MarkKind;

use crate::nodes;

/// Formats a duration, rounded down: `9.8 s`, `250 ms`.
pub(crate) fn duration(us: u64) -> String {
    match (us / 1_000_000, us / 100_000 % 10) {
        (0, _) => format!("{} ms", us / 1_000),
        (seconds, 0) => format!("{seconds} s"),
        (seconds, tenths) => format!("{seconds}.{tenths} s"),
    }
}

pub(crate) fn data(config: &Config, note: &Note) -> NoteData {
    let (code, fields) = match note {
        Note::Server(note) => server_note(note),
        Note::Sentinel(note) => sentinel_note(*note),
        Note::Client(note) => client_note(note),
        Note::Storage(write, Outcome::Accepted) => {
            ("write-accepted", data! { client: write.client, fence: write.fence })
        }
        &Note::Storage(write, Outcome::Rejected { highest }) => {
            ("write-rejected", data! { client: write.client, fence: write.fence, highest: highest })
        }
    };
    let mut context = data! {
        deployment: config.settings.text("deployment"),
        all: u32::from(nodes::core_config(config).servers),
    };
    if let Some(Datum::Number(us)) = Datum::find(&fields, "duration_us") {
        context.push(("duration", duration(us.unsigned_abs()).into()));
    }
    NoteData { code, fields, context, ..NoteData::default() }
}

/// Whether a resync loses writes, and why the holder of an expired key may not know: it is paused, or
/// the server's clock is ahead.
pub(crate) fn key_note_values(world: &World<Cluster>, server: NodeId, note: &Note) -> Data {
    if let Note::Server(ServerNote::Resynced { discarded, .. }) = note {
        return data! { loses: 0 < *discarded };
    }
    let Note::Server(ServerNote::Expired(entry)) = note else { return Data::new() };
    let wall_us = |node| world.host(node).map(|host| host.clocks.at(world.now()).wall);
    let is_paused = world.host(entry.writer).is_some_and(|host| host.paused);
    let (own_us, holders_us) = (wall_us(server), wall_us(entry.writer));
    data! { early: holders_us < own_us, late: own_us < holders_us, paused: is_paused }
}

fn key(entry: &Entry) -> Data {
    data! { holder: entry.writer, token: entry.value.to_string() }
}

fn server_note(note: &ServerNote) -> (&'static str, Data) {
    let with_client = |client, entry| [data! { client: client }, key(entry)].concat();
    match note {
        ServerNote::Granted(entry) => ("granted", key(entry)),
        ServerNote::Denied(client, entry) => ("denied", with_client(*client, entry)),
        ServerNote::Changed { client, old, new, compared, .. } => {
            let code = match (new, compared) {
                (None, true) => "released",
                (None, false) => "deleted",
                (Some(_), true) => "renewed",
                (Some(_), false) => "changed",
            };
            (code, with_client(*client, old))
        }
        ServerNote::TokenMismatch(client, entry) => ("token-mismatch", with_client(*client, entry)),
        ServerNote::Expired(entry) => ("expired", key(entry)),
        ServerNote::FenceIssued(client, fence) => {
            ("fence-issued", data! { client: *client, fence: *fence })
        }
        ServerNote::Rejected(client, error) => {
            ("rejected", data! { client: *client, error: error.split(' ').next() })
        }
        ServerNote::Waited(client, replicas) => {
            ("waited", data! { client: *client, replicas: *replicas })
        }
        ServerNote::Replicated(entry) => ("replicated", entry.as_ref().map_or_default(key)),
        ServerNote::RoleChanged(None) => ("promoted", Data::new()),
        ServerNote::RoleChanged(master) => ("following", data! { master: *master }),
        ServerNote::Resynced { master, discarded } => {
            ("resynced", data! { master: *master, discarded: *discarded })
        }
        ServerNote::ReplicaDropped(replica) => ("replica-dropped", data! { replica: *replica }),
        ServerNote::Restarted { keys, delay } => {
            ("restarted", data! { keys: *keys, duration_us: delay.map(|it| it.0) })
        }
        ServerNote::DelayEnded => ("delay-ended", Data::new()),
    }
}

fn sentinel_note(note: SentinelNote) -> (&'static str, Data) {
    match note {
        SentinelNote::Sdown(master) => ("sdown", data! { master: master }),
        SentinelNote::Reachable(master) => ("reachable", data! { master: master }),
        SentinelNote::Odown(master, reports) => {
            ("odown", data! { master: master, reports: reports })
        }
        SentinelNote::Campaigned(epoch) => ("campaigned", data! { epoch: epoch }),
        SentinelNote::Voted(epoch, candidate) => {
            ("voted", data! { epoch: epoch, candidate: candidate })
        }
        SentinelNote::Elected(epoch, replica) => {
            ("elected", data! { epoch: epoch, replica: replica })
        }
        SentinelNote::Aborted(epoch) => ("aborted", data! { epoch: epoch }),
        SentinelNote::Switched(epoch, master) => {
            ("switched", data! { epoch: epoch, master: master })
        }
    }
}

fn client_note(note: &ClientNote) -> (&'static str, Data) {
    match note {
        ClientNote::Attempting(_, token) => ("attempting", data! { token: token.to_string() }),
        ClientNote::Acquired { servers, validity, fence } => {
            ("acquired", data! { servers: *servers, duration_us: validity.0, fence: *fence })
        }
        ClientNote::Extending => ("extending", Data::new()),
        ClientNote::Extended(validity) => ("extended", data! { duration_us: validity.0 }),
        ClientNote::NotExtended => ("not-extended", Data::new()),
        ClientNote::Writing(fence) => ("writing", data! { fence: *fence }),
        ClientNote::Ended(reason) => ("ended", data! { why: end_reason_texts(*reason).0 }),
        ClientNote::Redirected(master) => ("redirected", data! { master: *master }),
        ClientNote::Printed(args, reply) => {
            let name = join_line(&args[..args.len().min(1)]);
            ("printed", data! { command: name, reply: reply.one_line() })
        }
    }
}

/// The code of an end reason in traces, and its label in the UI.
pub(crate) const fn end_reason_texts(reason: EndReason) -> (&'static str, &'static str) {
    match reason {
        EndReason::Released => ("released", "lock released"),
        EndReason::Busy => ("busy", "lock was taken"),
        EndReason::Unavailable => ("unavailable", "Redis unavailable"),
        EndReason::Unreplicated => ("unreplicated", "too few replicas"),
        EndReason::TooSlow => ("too-slow", "no validity left"),
        EndReason::TimedOut => ("timed-out", "timed out"),
        EndReason::Expired => ("expired", "validity ended"),
        EndReason::Lost => ("lost", "lock was lost"),
        EndReason::Fenced => ("fenced", "write rejected"),
        EndReason::WriteTimedOut => ("write-timed-out", "write timed out"),
        EndReason::Interrupted => ("interrupted", "interrupted"),
    }
}

pub(crate) const fn mark(note: &Note) -> Option<MarkKind> {
    match note {
        Note::Client(ClientNote::Acquired { .. }) => Some(MarkKind::Response),
        Note::Storage(_, Outcome::Accepted) => Some(MarkKind::Commit),
        Note::Server(ServerNote::RoleChanged(_))
        | Note::Sentinel(SentinelNote::Campaigned(_) | SentinelNote::Switched(..)) => {
            Some(MarkKind::Role)
        }
        Note::Server(_) | Note::Sentinel(_) | Note::Client(_) | Note::Storage(..) => None,
    }
}
