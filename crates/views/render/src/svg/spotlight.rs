//! The colours of the spotlight: halos behind the highlighted parts, and soft text for the rest.

use scene::geometry::Rect;
use scene::{Prominence, Tone};

use super::{Theme, write_box};
use crate::spotlight::HALO_OPACITY;

impl Theme {
    /// The theme for a part of this prominence. Receded text keeps its contrast.
    #[must_use]
    pub const fn at(&self, prominence: Prominence) -> Self {
        match prominence {
            Prominence::Normal | Prominence::Highlighted => *self,
            Prominence::Receded => Self { ink: self.soft, ..*self },
        }
    }

    /// The colour of the halo around a subject of this tone.
    pub fn halo(&self, tone: Tone) -> &'static str {
        if self.fill(tone) == self.panel { self.plain_halo } else { self.fill(tone) }
    }
}

pub(super) fn halo(out: &mut String, (area, rounding): (Rect, f64), tone: Tone, theme: &Theme) {
    let style = format!("fill=\"{}\" fill-opacity=\"{HALO_OPACITY}\"", theme.halo(tone));
    write_box(out, area, rounding, &style);
}
