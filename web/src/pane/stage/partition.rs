//! Draws a partition: a tinted region with a heading for each side, and the walls between them.

use render::layout::{HeadingLine, PartitionLayout, SideRegion};
use render::shapes::{decimal, number, polygon_path};
use yew::{Html, classes, html};

use crate::ui::widgets::tone_class;

pub(super) fn partition(partition: &PartitionLayout) -> Html {
    if !partition.is_divided() {
        return Html::default();
    }
    html! {
        <g class="partition-sides" opacity={decimal(partition.opacity, 2)}>
            { for partition.regions.iter().map(region) }
            { for partition.walls.iter().map(|wall| html! {
                <polyline class="wall" points={wall.outline()} />
            }) }
        </g>
    }
}

fn region(region: &SideRegion) -> Html {
    let line = |line: &HeadingLine| {
        let at = line.baseline();
        html! {
            <text x={number(at.x)} y={number(at.y)} font-size={number(line.size)}>
                { line.text.clone() }
            </text>
        }
    };
    html! {
        <g class={classes!("side-region", tone_class(region.tone))}>
            <path class="side-area" d={polygon_path(&region.corners)} />
            { for region.heading.iter().map(line) }
        </g>
    }
}
