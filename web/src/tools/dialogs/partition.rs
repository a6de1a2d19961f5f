//! The form that partitions the network: the alternative to drawing a line across the picture.

use scene::{Actor, Scene};
use yew::{Callback, Html, SubmitEvent, html};

use crate::ports::events;
use crate::ui::intent::{FaultIntent, Intent};

pub(super) fn form(scene: &Scene, intent: &Callback<Intent>) -> Html {
    let onsubmit = intent.reform(|event: SubmitEvent| {
        event.prevent_default();
        Intent::Fault(FaultIntent::Partition(events::checked_values(&event)))
    });
    let checkbox = |(index, actor): (usize, &Actor)| {
        html! {
            <label class="tick">
                <input type="checkbox" autofocus={index == 0} value={actor.name.clone()} />
                { actor.shown_name().to_owned() }
            </label>
        }
    };
    html! {
        <form class="partition" {onsubmit}>
            <fieldset>
                <legend class="panel-title">{ "Partition these nodes from the rest" }</legend>
                { for scene.actors.iter().enumerate().map(checkbox) }
            </fieldset>
            <button type="submit" class="button primary">{ "Partition" }</button>
            <p class="offer-help">
                { "You can also drag a line across the picture, and then drag nodes from side to side." }
            </p>
        </form>
    }
}
