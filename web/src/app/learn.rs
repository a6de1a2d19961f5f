//! Puts Learn into the page. Its code is in the part `tools`.

use yew::{Html, html};

use super::App;
use crate::tools::learn::LearnPage;

/// `None` until that part has loaded.
fn view_in_part() -> Option<fn(&App) -> Html> {
    system_api::in_part!(
        tools,
        fn learn_view() -> fn(&App) -> Html {
            App::learn_page
        }
    )
}

impl App {
    /// Nothing unless Learn is open.
    pub(super) fn learn(&self) -> Html {
        view_in_part().map_or_default(|view| view(self))
    }

    fn learn_page(&self) -> Html {
        let Some(learn) = &self.workspace.learn else { return Html::default() };
        let workbench = self.workspace.workbench.as_ref();
        html! {
            <LearnPage
                shelf={learn.shelf}
                query={learn.query.clone()}
                cards={self.dialogs.cards()}
                exercises={workbench.map_or_default(|workbench| workbench.exercises())}
                system={self.workspace.pane().run.system.title}
                covers_run={!self.workspace.is_home}
                intent={self.callbacks.intent.clone()}
            />
        }
    }
}
