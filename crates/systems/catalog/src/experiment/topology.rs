//! Networks that a reader can choose by name, with typical figures.

use std::borrow::Cow;

use run_format::{Action, SavedRun, Trigger};
use sim::delay::Delay;

/// A placement of servers, with its latencies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Place {
    /// Its name in requests: `zones`.
    pub name: &'static str,
    /// Its name for people: `Three zones`.
    pub title: &'static str,
    /// How many sites there are. The servers are spread over them in turn.
    pub sites: u8,
    /// How long a message travels within a site.
    pub near: Cow<'static, str>,
    /// How long it travels between two sites.
    pub far: Cow<'static, str>,
    /// How long a disk takes for a write.
    pub fsync: Cow<'static, str>,
}

/// A disk of a server in a data centre.
const DISK: Cow<'static, str> = Cow::Borrowed("uniform 500us 2ms");
const NEAR: Cow<'static, str> = Cow::Borrowed("uniform 50us 150us");

/// The networks to choose from.
pub const PLACES: [Place; 3] = [
    Place { name: "rack", title: "Single rack", sites: 1, near: NEAR, far: NEAR, fsync: DISK },
    Place {
        name: "zones",
        title: "Three zones",
        sites: 3,
        near: NEAR,
        far: Cow::Borrowed("uniform 500us 1ms"),
        fsync: DISK,
    },
    Place {
        name: "continents",
        title: "Two continents",
        sites: 2,
        near: NEAR,
        far: Cow::Borrowed("uniform 40ms 45ms"),
        fsync: DISK,
    },
];

impl Place {
    /// The network of this name, or for `own` one with these latencies.
    pub(super) fn read(name: &str, delay: &str, fsync: &str) -> Result<Self, String> {
        if name == "own" {
            return Self::own(delay, fsync);
        }
        let known = PLACES.into_iter().find(|known| known.name == name);
        known.ok_or_else(|| {
            format!("Unknown network “{name}” (choose from rack, zones, continents)")
        })
    }

    /// A network with custom latencies, in the syntax of a scenario file.
    fn own(delay: &str, fsync: &str) -> Result<Self, String> {
        let [delay, fsync] = [(delay, "uniform 10ms 15ms"), (fsync, "uniform 1ms 2ms")]
            .map(|(text, usual)| if text.is_empty() { usual } else { text });
        for text in [delay, fsync] {
            text.parse::<Delay>().map_err(|why| format!("“{text}”: {why}"))?;
        }
        let delay = Cow::from(delay.to_owned());
        let (near, far, fsync) = (delay.clone(), delay, fsync.to_owned().into());
        Ok(Self { name: "", title: "Custom latencies", sites: 1, near, far, fsync })
    }

    /// The median round trip between two sites, in microseconds.
    pub(super) fn round_trip_us(&self) -> u64 {
        2 * delay(&self.far).draw(u64::MAX / 2 + 1)
    }

    /// Its latencies, as a sentence.
    pub(super) fn describe(&self) -> String {
        let [near, far, fsync] = [&self.near, &self.far, &self.fsync].map(|it| delay(it).spoken());
        match self.sites {
            1 => format!("One-way latency is {near}, and an fsync takes {fsync}."),
            sites => format!(
                "Servers are spread evenly over {sites} zones. One-way latency is {near} within a \
                 zone and {far} between zones, and an fsync takes {fsync}."
            ),
        }
    }

    /// Applies these latencies to a run with this many servers.
    pub(super) fn apply(&self, run: &mut SavedRun, servers: u8) {
        (run.network.delay, run.fsync) = (delay(&self.near), delay(&self.fsync));
        let pairs = (0..servers).flat_map(|one| (one + 1..servers).map(move |other| (one, other)));
        let apart = pairs.filter(|(one, other)| one % self.sites != other % self.sites);
        run.script.extend(apart.map(|(one, other)| {
            let words = format!("delay s{} s{} {}", one + 1, other + 1, self.far);
            Action::new(Trigger::At(0), &words, "")
        }));
    }
}

fn delay(text: &str) -> Delay {
    text.parse().expect("it was checked, or stands in this file")
}
