//! Named network topologies with typical latencies.

use std::borrow::Cow;

use run_format::{Action, SavedRun, Trigger};
use sim::delay::Delay;

/// A placement of servers, with its latencies.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Topology {
    /// The name in requests: `zones`.
    pub name: &'static str,
    /// The display name: `Three zones`.
    pub title: &'static str,
    /// The number of sites. Servers are assigned to them round-robin.
    pub sites: u8,
    /// The one-way latency within a site.
    pub intra_site: Cow<'static, str>,
    /// The one-way latency between two sites.
    pub inter_site: Cow<'static, str>,
    /// The fsync latency.
    pub fsync: Cow<'static, str>,
}

/// Typical of a server in a data centre.
const FSYNC_LATENCY: Cow<'static, str> = Cow::Borrowed("uniform 500us 2ms");
const LAN_LATENCY: &str = "uniform 50us 150us";

/// The preset topologies.
pub const TOPOLOGIES: [Topology; 3] = [
    preset("rack", "Single rack", 1, LAN_LATENCY),
    preset("zones", "Three zones", 3, "uniform 500us 1ms"),
    preset("continents", "Two continents", 2, "uniform 40ms 45ms"),
];

const fn preset(name: &'static str, title: &'static str, sites: u8, wan: &'static str) -> Topology {
    let (intra_site, inter_site) = (Cow::Borrowed(LAN_LATENCY), Cow::Borrowed(wan));
    Topology { name, title, sites, intra_site, inter_site, fsync: FSYNC_LATENCY }
}

impl Topology {
    /// The preset of this name, or for `own` a single site with these latencies.
    pub(super) fn read(name: &str, delay: &str, fsync: &str) -> Result<Self, String> {
        if name == "own" {
            return Self::custom(delay, fsync);
        }
        let preset = TOPOLOGIES.into_iter().find(|preset| preset.name == name);
        preset.ok_or_else(|| {
            format!("Unknown network “{name}” (choose from rack, zones, continents)")
        })
    }

    /// A network with custom latencies, in the syntax of a scenario file.
    fn custom(delay: &str, fsync: &str) -> Result<Self, String> {
        let [delay, fsync] = [(delay, "uniform 10ms 15ms"), (fsync, "uniform 1ms 2ms")]
            .map(|(text, default)| if text.is_empty() { default } else { text });
        for text in [delay, fsync] {
            text.parse::<Delay>().map_err(|error| format!("“{text}”: {error}"))?;
        }
        let delay = Cow::from(delay.to_owned());
        let (intra_site, inter_site, fsync) = (delay.clone(), delay, fsync.to_owned().into());
        Ok(Self { name: "", title: "Custom latencies", sites: 1, intra_site, inter_site, fsync })
    }

    /// The median round trip between two sites, in microseconds.
    pub(super) fn round_trip_us(&self) -> u64 {
        2 * delay(&self.inter_site).draw(u64::MAX / 2 + 1)
    }

    /// Describes the latencies in a sentence.
    pub(super) fn describe(&self) -> String {
        let [intra_site, inter_site, fsync] =
            [&self.intra_site, &self.inter_site, &self.fsync].map(|it| delay(it).describe());
        match self.sites {
            1 => format!("One-way latency is {intra_site}, and an fsync takes {fsync}."),
            sites => format!(
                "Servers are spread evenly over {sites} zones. One-way latency is {intra_site} within a \
                 zone and {inter_site} between zones, and an fsync takes {fsync}."
            ),
        }
    }

    /// Applies these latencies to a run with this many servers.
    pub(super) fn apply(&self, run: &mut SavedRun, servers: u8) {
        (run.network.delay, run.fsync) = (delay(&self.intra_site), delay(&self.fsync));
        let pairs = (0..servers).flat_map(|one| (one + 1..servers).map(move |other| (one, other)));
        let cross_site = pairs.filter(|(one, other)| one % self.sites != other % self.sites);
        run.script.extend(cross_site.map(|(one, other)| {
            let command = format!("delay s{} s{} {}", one + 1, other + 1, self.inter_site);
            Action::new(Trigger::At(0), &command, "")
        }));
    }
}

fn delay(text: &str) -> Delay {
    text.parse().expect("latencies are validated or built in")
}
