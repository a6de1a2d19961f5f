//! The quorum panel: each set of servers that must have enough votes, and the votes so far.

use scene::{QuorumPanel, QuorumPart, Scene, VoteMark};
use yew::{Html, html};

pub(crate) fn quorum(panel: &QuorumPanel, scene: &Scene) -> Html {
    html! {
        <>
            <h2 class="panel-title">{ &panel.title }</h2>
            <p class="quorum-about">{ &panel.summary }</p>
            { for panel.parts.iter().map(|it| part(it, scene)) }
            { for panel.others.iter().map(|(kind, members)| html! {
                <p class="quorum-others">
                    { kind }
                    { ": " }
                    { members.iter().map(|id| {
                        scene.shown_name(*id)
                    }).collect::<Vec<_>>().join(", ") }
                </p>
            }) }
        </>
    }
}

fn part(part: &QuorumPart, scene: &Scene) -> Html {
    let (class, icon) = if part.have < part.need { ("quorum", "") } else { ("quorum has", " ✓") };
    html! {
        <section {class}>
            <h3>{ part.describe() }{ icon }</h3>
            <ul>
                { for part.members.iter().map(|(id, mark)| {
                let (class, icon, answer) = match mark {
                    VoteMark::Granted => ("has", "✓", "yes"),
                    VoteMark::Pending => ("asked", "", "no reply"),
                    VoteMark::Refused => ("refused", "✕", "no"),
                };
                html! {
                    <li {class}>
                        { scene.shown_name(*id) }
                        <i aria-hidden="true">{ icon }</i>
                        <span class="unseen">{ answer }</span>
                    </li>
                }
            }) }
            </ul>
        </section>
    }
}
