//! The list of all systems, and the part of the page that each of them is in.
//!
//! With the feature `split`, the code and the scenarios of every system but the first are in a
//! [part](system_api::in_part). A [`Listing`] is there from the start, and its
//! [`SystemEntry`] once its part has loaded. The first system gets its scenarios with the part
//! `player`, which every link needs. In any other build, all entries are always there.

use system_api::SystemEntry;

/// What is known of a system before its code has loaded.
#[derive(Debug)]
pub struct Listing {
    /// Its name in files and links.
    pub name: &'static str,
    /// Its title on the page.
    pub title: &'static str,
    /// The names of its scenarios. Their files are in the entry.
    pub(crate) slugs: &'static [&'static str],
    /// The name of the part that has its code; `None` for the main module.
    pub part: Option<&'static str>,
    entry: fn() -> Option<&'static SystemEntry>,
}

impl Listing {
    pub(crate) const fn new(
        SystemEntry { name, title, .. }: SystemEntry,
        slugs: &'static [&'static str],
        part: Option<&'static str>,
        entry: fn() -> Option<&'static SystemEntry>,
    ) -> Self {
        Self { name, title, slugs, part, entry }
    }

    /// The whole entry, if its part has loaded.
    pub fn entry(&self) -> Option<&'static SystemEntry> {
        (self.entry)()
    }
}

/// The names of a model's scenarios, copied at compile time so that they do not refer to the files.
macro_rules! slugs {
    ($model:ident) => {
        &const {
            let mut slugs = [""; $model::ENTRY.scenarios.len()];
            let mut index = 0;
            while index < slugs.len() {
                slugs[index] = $model::ENTRY.scenarios[index].slug;
                index += 1;
            }
            slugs
        }
    };
}

macro_rules! systems {
    ($first:ident, $($model:ident in $part:ident),* $(,)?) => {
        /// The system with which the page opens, without its scenarios: the home page plays none.
        pub static DEFAULT_SYSTEM: SystemEntry =
            SystemEntry { scenarios: &[], ..strip_tools(&$first::ENTRY) };

        /// Every system, in the order of the page. Code of the page must use [`LISTINGS`] or
        /// [`loaded_systems`] instead, because this list links all parts into the main module.
        pub static SYSTEMS: &[SystemEntry] =
            &[strip_tools(&$first::ENTRY), $(strip_tools(&$model::ENTRY)),*];

        /// Every system, whether it has loaded or not, in the order of the page.
        pub static LISTINGS: &[Listing] = &[
            Listing::new($first::ENTRY, slugs!($first), None, || {
                static ENTRY: SystemEntry = strip_tools(&$first::ENTRY);
                let whole = system_api::in_part!(player, fn $first() -> &'static SystemEntry { &ENTRY });
                Some(whole.unwrap_or(&DEFAULT_SYSTEM))
            }),
            $(Listing::new($model::ENTRY, slugs!($model), Some(stringify!($part)), || {
                static ENTRY: SystemEntry = strip_tools(&$model::ENTRY);
                system_api::in_part!($part, fn $model() -> &'static SystemEntry { &ENTRY })
            })),*
        ];
    };
}

// Code that several parts share becomes a further file, so small systems share a part.
systems![
    raft_model,
    zookeeper_model in zookeeper,
    etcd_model in etcd,
    paxos_model in consensus,
    multipaxos_model in consensus,
    pbft_model in consensus,
    redis_model in redis,
    registry_model in registry,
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
        SystemEntry { fuzz: None, model_check: None, tracer: None, replay: None, ..*entry }
    }
}
