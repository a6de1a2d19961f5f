//! The state tab: the quorums, and the contents of each server's state machine.

use scene::{Panel, Scene, TablePanel};
use yew::{Html, html};

use super::quorum::quorum;
use crate::pane::table::grid::grid;
use crate::pane::table::logs::has_logs;

/// All panels that are not part of the picture.
pub(crate) fn state(scene: &Scene) -> Html {
    html! {
        <div class="contents">
            { for scene.panels.iter().map(|panel| match panel {
                Panel::Table(panel) => table(panel, scene),
                Panel::Quorum(panel) => quorum(panel, scene),
                Panel::Grid(panel) if has_logs(scene) => grid(
                    panel,
                    panel.title.clone(),
                    &scene.spotlight,
                ),
                Panel::Grid(_)
                | Panel::Log(_)
                | Panel::Tree(_)
                | Panel::Console(_)
                | Panel::Chart(_) => {
                    Html::default()
                }
            }) }
            <p class="empty when-alone">
                { "The picture shows the state of this system. Select a node for its details." }
            </p>
        </div>
    }
}

fn table(panel: &TablePanel, scene: &Scene) -> Html {
    html! {
        <>
            <h2 class="panel-title">{ panel.title.clone() }</h2>
            if panel.columns.is_empty() {
                <p class="empty">{ "Nothing is stored yet" }</p>
            } else {
                <div class="table-room">
                    <table class="table">
                        <thead>
                            <tr>
                                <th scope="col"><span class="unseen">{ "Node" }</span></th>
                                { for panel.columns.iter().map(|column| html! {
                                    <th scope="col">{ column.clone() }</th>
                                }) }
                            </tr>
                        </thead>
                        <tbody>
                            { for panel.rows.iter().map(|(id, texts)| html! {
                                <tr>
                                    <th scope="row">{ scene.shown_name(*id) }</th>
                                    {
                                        for texts
                                            .iter()
                                            .map(|text| html! { <td>{ text.clone() }</td> })
                                    }
                                </tr>
                            }) }
                        </tbody>
                    </table>
                </div>
            }
        </>
    }
}
