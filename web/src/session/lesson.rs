//! The position of the open scenario among the built-in scenarios of its system.

use run_format::file;
use system_api::{Scenario, ThumbnailView};
use yew::AttrValue;

use crate::pane::run::Run;

/// A built-in scenario.
pub(crate) struct ScenarioInfo {
    /// The index among the scenarios of its system.
    pub(crate) index: usize,
    /// Whether its captions refer to the logs or to the tree.
    pub(crate) view: ThumbnailView,
    pub(crate) next_title: Option<AttrValue>,
}

impl ScenarioInfo {
    /// Finds the scenario that has the title of this run.
    pub(crate) fn find(run: &Run) -> Option<Self> {
        let (scenarios, title) = (run.system.scenarios, run.title());
        let title_of = |scenario: &Scenario| file::read(scenario.toml).ok().map(|run| run.title);
        // The substring test avoids parsing every file.
        let has_title =
            |it: &Scenario| it.toml.contains(title) && title_of(it).as_deref() == Some(title);
        let index = scenarios.iter().position(has_title)?;
        let next_title = scenarios.get(index + 1).and_then(title_of).map(AttrValue::from);
        Some(Self { index, view: scenarios[index].thumbnail, next_title })
    }
}
