//! The state tab: the quorums, the contents of each server's state machine, and the numbers of the run.

use lab::MetricRow;
use scene::{Panel, Scene, TablePanel};
use yew::{Html, html};

use super::SideProps;
use super::charts::Charts;
use super::grid::grid;
use super::logs::has_logs;
use super::quorum::quorum;

/// All panels that do not stand below the stage, and the numbers.
pub(super) fn contents(side: &SideProps) -> Html {
    let SideProps { frame, series, timeline, intent, .. } = side;
    let scene = &frame.scene;
    html! {
        <div class="contents">
            { for scene.panels.iter().map(|panel| {
                if let Panel::Table(panel) = panel {
                    table(panel, scene)
                } else if let Panel::Quorum(panel) = panel {
                    quorum(panel, scene)
                } else if let Panel::Grid(panel) = panel {
                    if has_logs(scene) { grid(panel) } else { Html::default() }
                } else {
                    Html::default()
                }
            }) }
            <Charts series={series.clone()} timeline={timeline.clone()} at_us={frame.position.at_us} {intent} />
            { numbers("The run in numbers", &frame.metrics.rows()) }
            { numbers("Messages by kind", &frame.metrics.kinds()) }
        </div>
    }
}

fn numbers(title: &'static str, rows: &[MetricRow]) -> Html {
    html! {
        <>
            <h2 class="panel-title">{ title }</h2>
            <table class="table numbers">
                <tbody>{ for rows.iter().map(|row| html! {
                    <tr><th scope="row" title={row.help}>{ row.label.clone() }</th><td>{ row.value.clone() }</td></tr>
                }) }</tbody>
            </table>
        </>
    }
}

fn table(panel: &TablePanel, scene: &Scene) -> Html {
    let name = |id| scene.actors.iter().find(|actor| actor.id == id).map(|it| it.name.clone());
    html! {
        <>
            <h2 class="panel-title">{ panel.title.clone() }</h2>
            if panel.columns.is_empty() {
                <p class="empty">{ "Nothing is stored yet" }</p>
            } else {
                <div class="table-room">
                    <table class="table">
                        <thead><tr>
                            <th scope="col"><span class="unseen">{ "Node" }</span></th>
                            { for panel.columns.iter().map(|column| html! { <th scope="col">{ column.clone() }</th> }) }
                        </tr></thead>
                        <tbody>
                            { for panel.rows.iter().map(|(id, texts)| html! {
                                <tr>
                                    <th scope="row">{ name(*id).unwrap_or_default() }</th>
                                    { for texts.iter().map(|text| html! { <td>{ text.clone() }</td> }) }
                                </tr>
                            }) }
                        </tbody>
                    </table>
                </div>
            }
        </>
    }
}
