//! Leaves out of a scene the details that a lesson has not introduced yet, or asks about.

use run_format::Detail;
use scene::{Actor, GridCell, Group, PacketKind, Panel, Scene, StateLine, Subject, Thing, Tone};

pub(super) fn hide(details: &[&Detail], scene: &mut Scene) {
    for detail in details {
        scene.actors.iter_mut().for_each(|actor| hide_on_node(detail, actor));
        hide_elsewhere(detail, scene);
    }
    // Logs on their own, without clients or commits, are about nothing but their terms.
    let hides = |detail| details.contains(&&detail);
    if hides(Detail::Cluster)
        && hides(Detail::Clients)
        && hides(Detail::Commits)
        && !hides(Detail::Terms)
    {
        keep_only_terms(scene);
    }
}

fn keep_only_terms(scene: &mut Scene) {
    scene.comparisons.clear();
    scene.unknown_commits.clear();
    for panel in &mut scene.panels {
        let Panel::Log(log) = panel else { continue };
        if !log.has_terms() {
            continue;
        }
        log.edit_rows(&|rows| {
            for row in rows {
                row.applied = 0;
                for cell in row.cells.iter_mut().chain(&mut row.discarded) {
                    cell.text.clear();
                    cell.committed = false;
                }
            }
        });
    }
}

/// Takes out the marks for what is true although no node knows it, since a question may ask for that.
pub(super) fn what_no_node_knows(scene: &mut Scene) {
    scene.unknown_commits.clear();
    for actor in &mut scene.actors {
        (actor.standing, actor.in_quorum) = (actor.standing.believed(), false);
    }
}

fn hide_on_node(detail: &Detail, actor: &mut Actor) {
    let is_server = actor.group == Group::Server;
    match detail {
        Detail::Terms if actor.has_value_mark() => actor.epoch = None,
        Detail::Terms if is_server => (actor.mark, actor.epoch) = Default::default(),
        Detail::Timers => (actor.timers, actor.gauge) = Default::default(),
        Detail::Commits if is_server => {
            actor.state.retain(|line| !line.is_commit_index);
            // The caption summarises the lines, and would be shown in their place.
            actor.caption = scene::Parts::default();
        }
        Detail::State if is_server => {
            (actor.state, actor.caption, actor.waits_for_disk) = Default::default();
            hide_value_mark(actor);
            if !actor.value.is_empty() {
                (actor.value, actor.tone) = Default::default();
            }
        }
        Detail::Tallies => (actor.tally, actor.votes, actor.is_counted) = Default::default(),
        Detail::Clients => actor.is_hidden |= !is_server,
        Detail::Node(name) => actor.is_hidden |= *name == actor.name,
        Detail::StateOf(name) if *name == actor.name => {
            (actor.state, actor.caption, actor.gauge, actor.tally) = Default::default();
            (actor.standing, actor.waits_for_disk) = (actor.standing.believed(), false);
            hide_value_mark(actor);
            // Any colour but that of an epoch tells the state.
            if is_server && !matches!(actor.tone, Tone::Term(_)) {
                actor.tone = Tone::Plain;
            }
            if !actor.value.is_empty() {
                "?".clone_into(&mut actor.value);
            } else if actor.headline.is_empty() {
                actor.state.push(StateLine::plain("?"));
            } else {
                "?".clone_into(&mut actor.headline);
                actor.thing =
                    actor.thing.map(|it| if it == Thing::Write { it } else { Thing::Lock });
            }
        }
        Detail::Terms
        | Detail::Commits
        | Detail::State
        | Detail::StateOf(_)
        | Detail::Bug
        | Detail::Logs
        | Detail::Cluster
        | Detail::Heartbeats
        | Detail::Labels
        | Detail::Spares
        | Detail::Tree => {}
    }
}

fn hide_value_mark(actor: &mut Actor) {
    if actor.has_value_mark() {
        actor.mark.clear();
    }
}

fn hide_elsewhere(detail: &Detail, scene: &mut Scene) {
    match detail {
        Detail::Terms => {
            scene.comparisons.clear();
            scene.packets.iter_mut().for_each(|packet| packet.detail.clear());
            for panel in &mut scene.panels {
                if let Panel::Log(log) = panel {
                    log.edit_rows(&|rows| {
                        let cells = rows
                            .iter_mut()
                            .flat_map(|row| row.cells.iter_mut().chain(&mut row.discarded));
                        cells.for_each(|cell| cell.term_name.clear());
                    });
                }
            }
        }
        Detail::Logs => scene.panels.retain(|it| !matches!(it, Panel::Log(_) | Panel::Grid(_))),
        Detail::Clients | Detail::Node(_) => {
            let is_hidden = |id| scene.actors.iter().any(|it| it.id == id && it.is_hidden);
            scene.packets.retain(|it| !is_hidden(it.from) && !is_hidden(it.to));
            scene.backlogs.retain(|it| !is_hidden(it.from) && !is_hidden(it.to));
            scene.latencies.retain(|link| !is_hidden(link.from) && !is_hidden(link.to));
        }
        Detail::Heartbeats => scene.packets.retain(|packet| !packet.tag.is_empty()),
        Detail::Labels => {
            for packet in scene.packets.iter_mut().filter(|packet| !packet.tag.is_empty()) {
                let word = if packet.kind == PacketKind::Request { "message" } else { "reply" };
                word.clone_into(&mut packet.tag);
                packet.detail.clear();
            }
        }
        Detail::Cluster => {
            scene.hides_cluster = true;
            scene.panels.retain(|panel| !matches!(panel, Panel::Tree(_)));
        }
        Detail::Tree => scene.panels.retain(|it| !matches!(it, Panel::Tree(_))),
        Detail::Timers => {
            for panel in &mut scene.panels {
                if let Panel::Tree(tree) = panel {
                    for node in &mut tree.nodes {
                        node.gauge = None;
                        node.old_session.iter_mut().for_each(|session| session.gauge = None);
                    }
                    tree.watchers.iter_mut().for_each(|watcher| watcher.gauge = None);
                }
            }
        }
        Detail::Tallies => {
            scene.sets.clear();
            scene.partition.sides.iter_mut().for_each(|side| side.quorum = None);
        }
        // Its name stays hidden, but nobody may take the run for the real protocol.
        Detail::Bug => {
            if !scene.notice.is_empty() {
                "Injected bug".clone_into(&mut scene.notice);
            }
        }
        Detail::StateOf(name) => {
            hide_in_tree(name, scene);
            hide_in_tables(name, scene);
        }
        Detail::Commits | Detail::State | Detail::Spares => {}
    }
}

/// The tree has its own lines for the state of a client.
fn hide_in_tree(name: &str, scene: &mut Scene) {
    let Some(actor) = scene.actors.iter().find(|it| it.name == name) else { return };
    for panel in &mut scene.panels {
        let Panel::Tree(tree) = panel else { continue };
        for watcher in tree.watchers.iter_mut().filter(|it| it.actor == actor.id) {
            watcher.description = scene::Parts::default();
            watcher.details = vec!["?".to_owned()];
            watcher.gauge = None;
        }
    }
}

/// A node's row in a table of states would give it away, and so would the colour of that row.
fn hide_in_tables(name: &str, scene: &mut Scene) {
    let Some(actor) = scene.actors.iter_mut().find(|it| it.name == name) else { return };
    for panel in &mut scene.panels {
        let Panel::Grid(grid) = panel else { continue };
        for row in grid.rows.iter_mut().filter(|it| it.subject == Subject::Actor(actor.id)) {
            row.cells.fill(GridCell { text: "?".to_owned(), ..GridCell::default() });
            (row.tone, actor.tone) = Default::default();
        }
    }
}
