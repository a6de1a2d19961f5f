//! The icons in use. They are Lucide's, each joined into one path: see `web/font/Lucide-ISC.txt`.

/// An icon, which is drawn as an outline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Icon {
    /// A watch that has fired.
    Bell,
    /// A watch that is set.
    Eye,
    /// A candidate.
    Hand,
    /// A node that waits for its disk.
    HardDrive,
    /// A lock that is held.
    Lock,
    /// A lock that is free.
    LockOpen,
    /// A paused node.
    Pause,
    /// A write.
    Pencil,
    /// A Byzantine node.
    VenetianMask,
    /// A node that is down.
    X,
}

impl Icon {
    /// The width and the height of the square in which the paths are given.
    pub(super) const SIZE: f64 = 24.0;

    pub(super) const fn path(self) -> &'static str {
        match self {
            Self::Bell => {
                "M10.268 21a2 2 0 0 0 3.464 0M3.262 15.326A1 1 0 0 0 4 17h16a1 1 0 0 0 .74-1.673\
                 C19.41 13.956 18 12.499 18 8A6 6 0 0 0 6 8c0 4.499-1.411 5.956-2.738 7.326"
            }
            Self::Eye => {
                "M2.062 12.348a1 1 0 0 1 0-.696 10.75 10.75 0 0 1 19.876 0 1 1 0 0 1 0 .696 \
                 10.75 10.75 0 0 1-19.876 0M9 12a3 3 0 0 0 6 0 3 3 0 0 0-6 0"
            }
            Self::Hand => {
                "M18 11V6a2 2 0 0 0-2-2 2 2 0 0 0-2 2M14 10V4a2 2 0 0 0-2-2 2 2 0 0 0-2 2v2\
                 M10 10.5V6a2 2 0 0 0-2-2 2 2 0 0 0-2 2v8M18 8a2 2 0 1 1 4 0v6a8 8 0 0 1-8 8h-2\
                 c-2.8 0-4.5-.86-5.99-2.34l-3.6-3.6a2 2 0 0 1 2.83-2.82L7 15"
            }
            Self::HardDrive => {
                "M10 16h.01M2.212 11.577a2 2 0 0 0-.212.896V18a2 2 0 0 0 2 2h16a2 2 0 0 0 2-2\
                 v-5.527a2 2 0 0 0-.212-.896L18.55 5.11A2 2 0 0 0 16.76 4H7.24a2 2 0 0 0-1.79 1.11z\
                 M21.946 12.013H2.054M6 16h.01"
            }
            Self::Lock => {
                "M5 11h14a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-7a2 2 0 0 1 2-2\
                 M7 11V7a5 5 0 0 1 10 0v4"
            }
            Self::LockOpen => {
                "M5 11h14a2 2 0 0 1 2 2v7a2 2 0 0 1-2 2H5a2 2 0 0 1-2-2v-7a2 2 0 0 1 2-2\
                 M7 11V7a5 5 0 0 1 9.9-1"
            }
            Self::Pause => "M14 3h5v18h-5zM5 3h5v18H5z",
            Self::Pencil => {
                "M21.174 6.812a1 1 0 0 0-3.986-3.987L3.842 16.174a2 2 0 0 0-.5.83l-1.321 4.352\
                 a.5.5 0 0 0 .623.622l4.353-1.32a2 2 0 0 0 .83-.497zM15 5l4 4"
            }
            Self::VenetianMask => {
                "M18 11c-1.5 0-2.5.5-3 2M4 6a2 2 0 0 0-2 2v4a5 5 0 0 0 5 5 8 8 0 0 1 5 2 \
                 8 8 0 0 1 5-2 5 5 0 0 0 5-5V8a2 2 0 0 0-2-2h-3a8 8 0 0 0-5 2 8 8 0 0 0-5-2z\
                 M6 11c1.5 0 2.5.5 3 2"
            }
            Self::X => "M18 6 6 18M6 6l12 12",
        }
    }
}
