//! A file that is no scenario gets an error that points to the tables of real settings.

use synod_catalog::links::{Link, LinkContent};

fn error(text: &str) -> String {
    let LinkContent::Unreadable(file) = Link::parse_file(text).content else {
        panic!("it opens: {text}")
    };
    file.error()
}

#[test]
fn server_configuration_points_to_manual() {
    for text in [
        "tickTime=2000\nsyncLimit=2\n",
        "sentinel monitor mymaster 127.0.0.1 6379 2",
        "# etcd\nname: s1\nheartbeat-interval: 100\n",
    ] {
        assert!(error(text).contains("“Real settings”"), "{text}");
    }
}

#[test]
fn broken_scenarios_keep_their_errors() {
    for text in [
        "system = \"etcd\"\nheartbeat-interval = 100\n",
        "[config]\nheartbeat-interval = 100\n",
        "#s=1.broken",
        "",
    ] {
        assert_eq!(Err(error(text)), run_format::read(text));
    }
}
