//! The format reads the value of each setting as its system means it: see `run_format::syntax`.

use run_format::syntax::{Syntax, TEXT_KEYS};
use system_api::{SettingSpec, SettingValues};

/// Released runs have these texts in lower case, so their systems ignore letter case.
const LOWERCASED_TEXTS: &[&str] = &["report"];

fn all_settings() -> Vec<&'static SettingSpec> {
    let of_user = synod_catalog::user_node::LISTING.entry().unwrap();
    let built_in = synod_catalog::SYSTEMS.iter().map(|entry| entry.system);
    built_in.chain([of_user.system]).flat_map(|system| system.spec().settings).collect()
}

#[test]
fn exactly_the_texts_have_reserved_keys() {
    for SettingSpec { key, values, .. } in all_settings() {
        let is_text = matches!(values, SettingValues::Text(_)) && !LOWERCASED_TEXTS.contains(key);
        let is_reserved = Syntax::of(key) != Syntax::Keywords;
        assert_eq!(
            is_reserved, is_text,
            "list the key of a text, and only that, in `TEXT_KEYS`: {key}"
        );
    }
}

#[test]
fn every_reserved_text_is_a_setting() {
    let settings = all_settings();
    for key in TEXT_KEYS {
        assert!(settings.iter().any(|spec| spec.key == *key), "{key}");
    }
}
