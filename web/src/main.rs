//! The page: the only crate that uses a browser.
//!
//! [`app::App`] composes the reducers that own the state. Components are functions of values, and
//! report user input as an [`intent::Intent`]. Only [`ports`] touches the browser. Messages, timer
//! arcs, the clock and the playhead change in every frame, and are painted without the virtual DOM.
//!
//! The page names no system: it finds them all in the catalog.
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
    app::when_ready(|launch| {
        let root = ports::document::root().expect("index.html has a root element");
        yew::Renderer::<app::App>::with_root_and_props(root, launch).render();
        ports::shell::started();
    });
}
