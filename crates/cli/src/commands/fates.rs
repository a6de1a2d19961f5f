//! The fate of each given entry, as `synod reach` prints it.

use std::io::{self, Write};

use run_format::SavedRun;
use serde_json::{Value, json};
use system_api::{Config, Fate, GivenEntry, SystemRef, Verdict};

/// There are none unless the state can occur, and consists of logs.
pub(super) fn entries(system: SystemRef, run: &SavedRun, verdict: &Verdict) -> Vec<GivenEntry> {
    Config::read(system, run).map_or_default(|config| verdict.entries(&config))
}

pub(super) fn to_json(entries: &[GivenEntry]) -> Value {
    let to_json = |GivenEntry { index, term, fate, reason }: &GivenEntry| {
        let fate = match fate {
            Fate::Safe => "safe",
            Fate::AtRisk => "at-risk",
            Fate::Lost => "lost",
            Fate::Unknown => "unknown",
        };
        json!({ "index": index, "term": term, "fate": fate, "reason": reason })
    };
    entries.iter().map(to_json).collect()
}

pub(super) fn write(entries: &[GivenEntry], out: &mut dyn Write) -> io::Result<()> {
    if !entries.is_empty() {
        writeln!(out, "\nEntries")?;
    }
    entries.iter().try_for_each(|entry| writeln!(out, "  {}", entry.reason))
}
