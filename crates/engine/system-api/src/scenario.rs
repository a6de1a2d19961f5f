//! The scenario files of a system.

/// A built-in scenario file.
#[derive(Clone, Copy, Debug)]
pub struct Scenario {
    /// The name of its file, without the extension.
    pub slug: &'static str,
    /// Its section in the gallery. Scenarios of one section are listed consecutively.
    pub section: &'static str,
    /// The text of its file.
    pub toml: &'static str,
    /// The simulated time that its thumbnail shows, in microseconds.
    pub at_us: u64,
    /// The view that its thumbnail shows.
    pub thumbnail: ThumbnailView,
}

/// The view that a thumbnail shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ThumbnailView {
    /// Servers and clients.
    Cluster,
    /// The tree of znodes or keys.
    Tree,
}

/// Declares the scenarios of a system, by section: the file of each, the time of its thumbnail, and
/// `showing Tree` if that does not show the cluster. The files are in the crate's folder `scenarios`.
#[macro_export]
macro_rules! scenarios {
    ($($section:literal: $($slug:literal at $us:literal $(showing $view:ident)?),+;)+) => {
        &[$($($crate::Scenario {
            slug: $slug,
            section: $section,
            toml: include_str!(concat!("../scenarios/", $slug, ".toml")),
            at_us: $us,
            thumbnail: [$($crate::ThumbnailView::$view,)? $crate::ThumbnailView::Cluster][0],
        }),+),+]
    };
}
