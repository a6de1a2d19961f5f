//! The event listener that ports return. Dropping it removes the listener.
//!
//! `Listener::new` is passive, so a listener that calls `prevent_default` needs
//! `EventListenerOptions::enable_prevent_default`.

pub(crate) use gloo_events::EventListener as Listener;
