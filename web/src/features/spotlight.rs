//! Chooses the spotlight of each pane: that of "Why?" while it is open, or else that of the
//! stop, answer or violation at the playhead. There is none while the run plays.

use playback::spotlight::{Cue, of_subjects, subjects};
use render::layout::Layout;
use run_format::Arrangement;
use scene::{Scene, Spotlight, Subject};
use view_model::Sentence;

use super::view_state::ViewState;
use super::why::{Tested, WhyContent};
use crate::session::Session;

/// Whether playback has started since the spotlight was chosen.
pub(crate) fn is_stale(session: &Session) -> bool {
    session.player.is_playing()
        && session.runs.in_order().iter().any(|pane| !pane.spotlight.is_empty())
}

pub(crate) fn refresh(session: &mut Session, view: &ViewState) {
    let is_playing = session.player.is_busy();
    let runs = &mut session.runs;
    let arrangement = view.arrangement(&runs.active);
    // Both runs of a comparison share one caption.
    let cue = match runs.active.answer() {
        Some(answer) => Some(Cue::Caption(answer)),
        None => runs.in_order().iter().find_map(|pane| pane.run.simulation.captions().cue()),
    };
    let is_answer = runs.active.answered.is_some();
    let (active, explanation) = (runs.active.slot, view.explanation.content.as_deref());
    for pane in runs.iter_mut() {
        let scene = &pane.data.frame.scene;
        let mut spotlight = match explanation {
            _ if is_playing => Spotlight::default(),
            Some(content) if pane.slot == active => explained(content, scene),
            Some(_) => Spotlight::default(),
            None => match catalog::challenges::harm(&pane.run.simulation) {
                // The move that wins a challenge goes on after the step that does the harm.
                Some(harm) => harmed(harm, scene),
                None => pane.run.simulation.captions().spotlight(cue.as_ref(), scene),
            },
        };
        // The answer of an experiment has an author, but the playground is free play.
        spotlight.is_written &= !is_answer;
        spotlight.subjects.retain(|it| is_drawn(it, scene, &pane.data.layout, arrangement));
        pane.set_spotlight(spotlight);
    }
}

/// The spotlight on what the win of a challenge has broken. No node recedes, because each has had a part.
fn harmed(harm: &Sentence, scene: &Scene) -> Spotlight {
    let mut named = subjects(harm, scene);
    // A lost write is named by its text. Its entry is where the log of the new leader has ended.
    if !named.iter().any(|subject| matches!(subject, Subject::Entry(_)))
        && let Some(own) = scene.log_rows().find(|row| named.contains(&Subject::Actor(row.actor)))
    {
        let cells = scene.log_rows().flat_map(|row| &row.cells);
        let lost = cells.filter(|cell| cell.index > own.length);
        named.extend(lost.map(|cell| Subject::Entry(cell.name.clone())));
    }
    let mut spotlight = of_subjects(named, scene);
    spotlight.context.extend(scene.actors.iter().map(|actor| Subject::Actor(actor.id)));
    spotlight
}

/// Whether the current view draws a subject. If it draws none, nothing must recede.
fn is_drawn(subject: &Subject, scene: &Scene, layout: &Layout, arrangement: Arrangement) -> bool {
    let has_diagram = arrangement != Arrangement::Cluster;
    let has_stage = match arrangement {
        Arrangement::Cluster => scene.table_alone().is_none(),
        Arrangement::Both => true,
        Arrangement::Sequence => false,
    };
    match subject {
        Subject::Actor(_) => true,
        Subject::Key(_) => has_stage && layout.tree.is_some(),
        Subject::Entry(_) | Subject::Round(_) => !has_diagram && layout.tree.is_none(),
        Subject::Link(..) => {
            let mut links = layout.connections(scene).into_iter();
            has_stage && links.any(|it| Subject::link(it.from, it.to) == *subject)
        }
        Subject::Packet(id) => scene.packets.iter().filter(|it| it.id == *id).any(|packet| {
            has_diagram && !packet.tag.is_empty()
                || has_stage && layout.packet(packet, scene.at_us).is_some()
        }),
    }
}

/// The spotlight on the waiting node, an outage with its causes, or else the event. Its causes are the
/// context.
fn explained(content: &WhyContent, scene: &Scene) -> Spotlight {
    if let Some(index) = content.selected {
        return of_subjects([Subject::Actor(content.waiting[index].0)], scene);
    }
    let findings =
        if let Some(Tested::Done(it)) = &content.tested { &it.findings[..] } else { &[] };
    let causes = findings.iter().flat_map(|it| &it.causes).flat_map(|it| subjects(&it.text, scene));
    let Some(why) = content.why.as_ref().filter(|it| it.event.is_some()) else {
        let named = content.why.iter().flat_map(|it| subjects(&it.title, scene));
        return of_subjects(causes.chain(named), scene);
    };
    // The title of a violation is its evidence, and the last reason says who caused it.
    let event = std::iter::once(&why.title).chain(why.reasons.last().map(|it| &it.text));
    let mut spotlight = of_subjects(event.flat_map(|it| subjects(it, scene)), scene);
    spotlight.context.extend(why.reasons.iter().flat_map(|it| subjects(&it.text, scene)));
    spotlight.context.extend(causes);
    spotlight
}
