//! Finds equivalent settings across systems, and reads and changes the settings of a run.

use run_format::normalize::setting_value;
use run_format::{SavedRun, Setting};
use system_api::SystemEntry;
use view_model::{Bug, SettingForm};

/// The keys of the cluster size.
const SIZE: &[&str] = &["servers", "replicas"];
/// The keys of the timeout after which a server suspects its leader.
const LEADER_TIMEOUT: &[&str] = &["election-timeout", "view-change-timeout"];
/// Keys that mean the same in all systems, whatever their labels.
const SYNONYMS: [&[&str]; 4] = [SIZE, LEADER_TIMEOUT, &["clients"], &["snapshot-count"]];

/// Whether two settings of different systems mean the same. An equal key is not enough: the
/// `window` of Multi-Paxos is not that of PBFT.
pub(crate) fn is_equivalent(one: &SettingForm, other: &SettingForm) -> bool {
    let contains_both = |keys: &&[&str]| keys.contains(&&*one.key) && keys.contains(&&*other.key);
    (one.key == other.key && one.label == other.label) || SYNONYMS.iter().any(contains_both)
}

/// Whether this is the timeout after which a server suspects its leader.
pub(crate) fn is_leader_timeout(form: &SettingForm) -> bool {
    LEADER_TIMEOUT.contains(&&*form.key)
}

/// Whether this is the cluster size.
pub(crate) fn is_size(form: &SettingForm) -> bool {
    SIZE.contains(&&*form.key)
}

/// The settings of a system with their default values.
pub(crate) fn defaults(entry: &SystemEntry) -> Vec<SettingForm> {
    crate::open_valid(&SavedRun::new(entry.name)).setup().settings()
}

/// The key with which a system sets its cluster size: `servers`, or `replicas` in PBFT.
pub fn size_key(entry: &SystemEntry) -> String {
    defaults(entry).into_iter().find(is_size).map_or(SIZE[0].to_owned(), |form| form.key)
}

/// Changes one field of a run's settings form. The error is a message for the user.
pub fn change_setting(run: &mut SavedRun, key: &str, value: &str) -> Result<(), String> {
    let value = value.trim();
    match key {
        "seed" => run.seed = value.parse().map_err(|_| "enter a whole number")?,
        "delay" => run.network.delay = value.parse().map_err(|error| format!("{error}"))?,
        "fsync" => run.fsync = value.parse().map_err(|error| format!("{error}"))?,
        "loss" => {
            let loss = value.parse::<u16>().ok().filter(|loss| *loss <= 1000);
            run.network.loss_permille = loss.ok_or("enter a whole number from 0 to 1000")?;
        }
        _ => match run.config.iter_mut().find(|setting| setting.key == key) {
            Some(setting) => setting.value = setting_value(key, value),
            None => {
                run.config.push(Setting { key: key.to_owned(), value: setting_value(key, value) });
            }
        },
    }
    Ok(())
}

/// Removes this bug from a run. The settings that it needs stay, unless they are the bug itself.
pub fn remove_bug(run: &mut SavedRun, bug: &Bug) {
    // Too few replicas tolerate no Byzantine fault, whatever their quorums are.
    let is_too_few = bug.needs.iter().any(|(key, _)| *key == "replicas");
    run.config.retain(|setting| {
        setting.key != run_format::BUG_KEY && !(is_too_few && setting.key == "replicas")
    });
}

/// Sets or replaces a setting of a run.
pub(crate) fn set(run: &mut SavedRun, key: &str, value: &str) {
    run.config.retain(|setting| setting.key != key);
    run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
}
