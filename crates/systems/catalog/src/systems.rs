//! The list of all systems, and the part of the page that each of them is in.
//!
//! With the feature `split`, the code of every system but the first is linked into a *part*: a
//! Wasm module that the page fetches later. A [`Listing`] is there from the start, and its
//! [`SystemEntry`] once its part has loaded. In any other build, all entries are always there.

use system_api::{Scenario, SystemEntry};

/// What is known of a system before its code has loaded.
#[derive(Debug)]
pub struct Listing {
    /// Its name in files and links.
    pub name: &'static str,
    /// Its title on the page.
    pub title: &'static str,
    /// Its scenario files, in the order of the gallery.
    pub scenarios: &'static [Scenario],
    /// The name of the part that has its code; `None` for the main module.
    pub part: Option<&'static str>,
    entry: fn() -> Option<&'static SystemEntry>,
}

impl Listing {
    pub(crate) const fn new(
        SystemEntry { name, title, scenarios, .. }: SystemEntry,
        part: Option<&'static str>,
        entry: fn() -> Option<&'static SystemEntry>,
    ) -> Self {
        Self { name, title, scenarios, part, entry }
    }

    /// The whole entry, if its part has loaded.
    pub fn entry(&self) -> Option<&'static SystemEntry> {
        (self.entry)()
    }
}

macro_rules! systems {
    ($first:ident, $($model:ident in $part:ident),* $(,)?) => {
        /// The system with which the page opens.
        pub static DEFAULT_SYSTEM: SystemEntry = strip_tools(&$first::ENTRY);

        /// Every system, in the order of the page. Code of the page must use [`LISTINGS`] or
        /// [`loaded_systems`] instead, because this list links all parts into the main module.
        pub static SYSTEMS: &[SystemEntry] =
            &[strip_tools(&$first::ENTRY), $(strip_tools(&$model::ENTRY)),*];

        /// Every system, whether it has loaded or not, in the order of the page.
        pub static LISTINGS: &[Listing] = &[
            Listing::new($first::ENTRY, None, || Some(&DEFAULT_SYSTEM)),
            $(Listing::new($model::ENTRY, Some(stringify!($part)), || {
                static ENTRY: SystemEntry = strip_tools(&$model::ENTRY);
                #[cfg(feature = "split")]
                {
                    #[wasm_split_helpers::wasm_split($part, fallible)]
                    fn $model() -> Result<&'static SystemEntry, wasm_split_helpers::SplitLoaderError> {
                        Ok(&ENTRY)
                    }
                    without_waiting($model()).and_then(Result::ok)
                }
                #[cfg(not(feature = "split"))]
                Some(&ENTRY)
            })),*
        ];
    };
}

// The code that several parts share becomes a file of its own for each set of them, so there are
// few parts, and systems that share a core are in the same one.
systems![
    raft_model,
    zookeeper_model in zookeeper,
    etcd_model in etcd,
    paxos_model in consensus,
    multipaxos_model in consensus,
    pbft_model in consensus,
    redis_model in redis,
    registry_model in etcd,
];

/// The systems that have loaded, in the order of the page.
pub fn loaded_systems() -> impl Iterator<Item = &'static SystemEntry> {
    LISTINGS.iter().filter_map(Listing::entry)
}

/// Removes the functions that only the command line uses, unless the feature `tools` is on. This
/// keeps the page small.
pub(crate) const fn strip_tools(entry: &SystemEntry) -> SystemEntry {
    if cfg!(feature = "tools") {
        *entry
    } else {
        SystemEntry { fuzz: None, tracer: None, replay: None, ..*entry }
    }
}

/// The result of a split function. The page's loader (`web/shell/parts.js`) fetches nothing, and
/// reports at once whether the part is there: the first poll asks it, and the second has the reply.
#[cfg(feature = "split")]
pub fn without_waiting<T>(call: impl Future<Output = T>) -> Option<T> {
    use std::task::{Context, Poll, Waker};

    let (mut call, mut context) = (std::pin::pin!(call), Context::from_waker(Waker::noop()));
    (0..2).find_map(|_| match call.as_mut().poll(&mut context) {
        Poll::Ready(result) => Some(result),
        Poll::Pending => None,
    })
}
