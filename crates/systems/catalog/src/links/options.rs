//! The view options that follow the run in a link. The decoder of runs ignores them.

use run_format::Arrangement;
use system_api::ThumbnailView;

const LECTURE: &str = "&lecture=on";
const PAUSES: &str = "&pauses=on";
const PLAYGROUND: &str = "&playground=on";
const RULES: &str = "&rules=on";

/// How a link asks for its run to be shown. `None` and `false` keep the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[expect(clippy::struct_excessive_bools, reason = "each is a parameter of its own")]
pub struct LinkOptions {
    /// For a system with a tree, whether the tree or the cluster is shown.
    pub main_view: Option<ThumbnailView>,
    /// Whether the sequence diagram is shown.
    pub arrangement: Option<Arrangement>,
    /// Whether playback waits at stops.
    pub pauses: bool,
    /// Whether the page is in the lecture view.
    pub lecture: bool,
    /// Whether the run opens as a playground.
    pub playground: bool,
    /// Whether the rules are shown beside the picture.
    pub rules: bool,
}

impl LinkOptions {
    pub(super) fn parse(link: &str) -> Self {
        Self {
            main_view: [ThumbnailView::Cluster, ThumbnailView::Tree]
                .into_iter()
                .find(|it| link.contains(main_view_part(*it))),
            arrangement: Arrangement::ALL
                .into_iter()
                .find(|it| link.contains(arrangement_part(*it))),
            pauses: link.contains(PAUSES),
            lecture: link.contains(LECTURE),
            playground: link.contains(PLAYGROUND),
            rules: link.contains(RULES),
        }
    }

    /// One query parameter for each option, which is empty for the default.
    pub fn parts(self) -> [&'static str; 6] {
        [
            self.main_view.map_or("", main_view_part),
            self.arrangement.map_or("", arrangement_part),
            if self.rules { RULES } else { "" },
            if self.pauses { PAUSES } else { "" },
            if self.playground { PLAYGROUND } else { "" },
            if self.lecture { LECTURE } else { "" },
        ]
    }

    /// The parameters to append to a link.
    pub fn encode(self) -> String {
        self.parts().concat()
    }
}

const fn main_view_part(view: ThumbnailView) -> &'static str {
    match view {
        ThumbnailView::Cluster => "&view=servers",
        ThumbnailView::Tree => "&view=tree",
    }
}

const fn arrangement_part(arrangement: Arrangement) -> &'static str {
    match arrangement {
        Arrangement::Cluster => "&show=cluster",
        Arrangement::Sequence => "&show=sequence",
        Arrangement::Both => "&show=both",
    }
}
