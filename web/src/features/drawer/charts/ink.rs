//! The colours of a chart, and the marks that it shows.

use view_model::MarkKind;

/// The timeline marks that charts repeat, with their colour and their label in the legend.
pub(super) const MARKS: [(MarkKind, Ink, &str); 3] = [
    (MarkKind::Fault, Ink::Bad, "Fault"),
    (MarkKind::Healed, Ink::Good, "Heal"),
    (MarkKind::Violation, Ink::Bad, "Violation"),
];

/// A colour, by purpose.
#[derive(Clone, Copy)]
pub(super) enum Ink {
    Grid,
    Label,
    Curve,
    Threshold,
    Good,
    Bad,
    Playhead,
}

impl Ink {
    /// The class that sets this colour on the page.
    pub(super) const fn class(self) -> &'static str {
        match self {
            Self::Grid => "chart-grid",
            Self::Label => "chart-tick",
            Self::Curve => "chart-curve",
            Self::Threshold => "chart-threshold",
            Self::Good => "chart-good",
            Self::Bad => "chart-bad",
            Self::Playhead => "chart-playhead",
        }
    }
}
