//! The page: the only crate that uses a browser.
//!
//! Each module below is a layer, and uses only those under it. Within a layer, no two modules use
//! each other. `crates/tools/xtask/tests/tidy/module_layers.rs` checks both.
//!
//! | layer | job |
//! | --- | --- |
//! | [`app`] | the root: routes each message, executes the effects, and composes the page |
//! | [`tools`] | features that act on the whole workspace: dialogs, editors, the workbench, the presenter |
//! | [`workspace`] | decides what is open, and writes it as a link |
//! | [`features`] | features of the open runs: the caption, questions, decks, faults, "Why?", the drawer |
//! | [`session`] | keeps one or two runs on one playback clock |
//! | [`pane`] | one run and its picture: the stage, the key table, the sequence diagram |
//! | [`ui`] | what features are made of: intents, effects, notices, widgets |
//! | [`ports`] | everything that touches the browser |
//! | [`base`] | small values and conversions |
//!
//! A feature keeps its state, its actions and its view in one module. The view is a function of
//! values, and reports input as an [`Intent`](ui::intent::Intent). The root passes that to the
//! state, a *reducer*, which asks the browser for things through [`Effects`](ui::effect::Effects)
//! and so tests natively. [`features::questions`] is a small example.
//!
//! The *player* is a caption, the picture, and a bar with Back and Continue. *Details* adds the
//! timeline and the drawer. The *key table* is the logs, ballots or phases
//! beside the cluster. For a system with a tree, the *main view* is either the tree or the cluster.
//! A *held run* makes no step, because the user has not allowed its code yet.
//!
//! Messages, timer arcs, the clock and the playhead change in every frame, and are painted without
//! the virtual DOM. The page names no system: it finds them all in the catalog.
//!
//! In a worker, the same program runs model checks and experiments. See [`catalog::job`].

mod app;
mod base;
mod features;
mod pane;
mod ports;
mod session;
#[cfg(test)]
mod test_support;
mod tools;
mod ui;
mod workspace;

fn main() {
    ports::engine::install();
    if !ports::is_page() {
        return;
    }
    ports::shell::report_panics();
    ports::engine::require_consent();
    start();
}

fn start() {
    app::convert_old_storage();
    app::when_ready(|launch| {
        let root = ports::document::root().expect("index.html has a root element");
        let page = yew::Renderer::<app::App>::with_root_and_props(root, launch).render();
        ports::shell::started(|| {
            page.destroy();
            start();
        });
    });
}
