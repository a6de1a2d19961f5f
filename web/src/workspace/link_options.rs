//! The view options that follow the run in a link. The decoder of runs ignores them.

use run_format::Arrangement;

use crate::ui::intent::MainView;

const LECTURE: &str = "&lecture=on";
const PAUSES: &str = "&pauses=on";

/// How a link asks for its run to be shown. `None` and `false` keep the default.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct LinkOptions {
    pub(crate) main_view: Option<MainView>,
    pub(crate) arrangement: Option<Arrangement>,
    /// Whether playback stops at pause points.
    pub(crate) pauses: bool,
    pub(crate) lecture: bool,
}

impl LinkOptions {
    pub(crate) fn parse(link: &str) -> Self {
        Self {
            main_view: [MainView::Logs, MainView::Tree]
                .into_iter()
                .find(|it| link.contains(main_view_part(*it))),
            arrangement: Arrangement::ALL
                .into_iter()
                .find(|it| link.contains(arrangement_part(*it))),
            pauses: link.contains(PAUSES),
            lecture: link.contains(LECTURE),
        }
    }

    /// One query parameter for each option, which is empty for the default.
    pub(crate) fn parts(self) -> [&'static str; 4] {
        [
            self.main_view.map_or("", main_view_part),
            self.arrangement.map_or("", arrangement_part),
            if self.pauses { PAUSES } else { "" },
            if self.lecture { LECTURE } else { "" },
        ]
    }

    pub(crate) fn encode(self) -> String {
        self.parts().concat()
    }
}

const fn main_view_part(view: MainView) -> &'static str {
    match view {
        MainView::Logs => "&view=servers",
        MainView::Tree => "&view=tree",
    }
}

const fn arrangement_part(arrangement: Arrangement) -> &'static str {
    match arrangement {
        Arrangement::Cluster => "&show=cluster",
        Arrangement::Sequence => "&show=sequence",
        Arrangement::Both => "&show=both",
    }
}

#[cfg(test)]
mod tests {
    use super::LinkOptions;

    #[test]
    fn options_round_trip() {
        for text in ["", "&view=tree", "&view=servers&show=both&pauses=on&lecture=on"] {
            assert_eq!(LinkOptions::parse(&format!("#s=1{text}")).encode(), text);
        }
    }
}
