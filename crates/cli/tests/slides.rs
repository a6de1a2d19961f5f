//! The link of a slide stands for its run, where a command takes a run.

use crate::common::{Folder, synod};

const SLIDE: &str = "#deck=atomic-commit&slide=timeout";

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn why_and_draw_take_a_slide() {
    synod(&["why", SLIDE], "").assert_status(1).assert_prints("s3 has aborted");
    let at_end = synod(&["draw", SLIDE], "").assert_status(0);
    let at_stop = synod(&["draw", &format!("{SLIDE}&pause=1")], "").assert_status(0);
    assert!(at_end.stdout.contains("aborted") && !at_stop.stdout.contains("aborted"));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn show_and_run_need_the_option() {
    synod(&["show", SLIDE], "").assert_starts_with("deck = 1");
    let file = synod(&["show", SLIDE, "--slide"], "").assert_status(0).stdout;
    assert_eq!(file, synod(&["show", "atomic-commit", "--slide", "timeout"], "").stdout);
    let digest =
        |arguments: &[&str]| synod(arguments, &file).assert_status(1).json()["digest"].clone();
    assert_eq!(digest(&["run", "-", "--json"]), digest(&["run", SLIDE, "--json", "--slide"]));
}

#[test]
fn link_with_faults_is_its_run() {
    let crash = "system = 'raft'\n[[intervention]]\nat = '1ms'\ndo = 'crash s4'";
    let run = synod(&["link", "-"], crash).assert_status(0).stdout;
    let (_, changes) = run.trim().split('&').next().unwrap().split_once("#s=").unwrap();
    let link = format!("#deck=raft&slide=old-leader&then={changes}");
    let file = synod(&["show", &link], "").assert_status(0).stdout;
    assert!(file.contains("crash s4") && !file.starts_with("deck"), "{file}");
}

#[test]
fn slide_has_the_value_of_its_slider() {
    let link = "#deck=atomic-commit&slide=ask-a-peer&value=cooperative_false";
    synod(&["show", link, "--slide"], "").assert_prints("cooperative=false");
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn wrong_slide_names_the_choices() {
    for (arguments, message) in [
        (
            ["why", "atomic-commit", "--slide=nonesuch"],
            "no slide “nonesuch” (choose from no-protocol",
        ),
        (["why", "atomic-commit", "--slide=99"], "no slide “99”"),
        (["run", "#deck=raft&slide=999", "--slide"], "no slide “999”"),
        (["why", "atomic-commit", "--slide=1"], "is a title card"),
        (["run", "atomic-commit", "--slide"], "Enter the link of a slide"),
        (["run", "first-election", "--slide=1"], "--slide needs a deck"),
    ] {
        synod(&arguments, "").assert_error(message);
    }
}

#[test]
fn scenarios_lists_the_slides_of_a_deck() {
    synod(&["scenarios"], "").assert_stderr("atomic-commit");
    synod(&["scenarios", "atomic-commit"], "").assert_prints(&format!("\n{SLIDE} "));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn export_warns_of_broken_code() {
    let deck = r#"deck = 1
        [[slide]]
        [slide.run]
        system = "javascript"
        until = "1s"
        config = { workload = "echo" }
        program = { file = [{ text = "function onStart( {" }] }"#;
    let folder = Folder::new("broken-export", &[("deck.toml", deck)]);
    let report = folder.synod("run deck.toml").assert_status(1).stdout;
    let problem = report.lines().find_map(|line| line.strip_prefix("  FAILED: ")).unwrap();
    let export = folder.synod("export deck.toml -o site").assert_status(0);
    export.assert_stderr(&format!("warning: Slide 1: {problem}"));
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn link_has_the_notes_only_if_asked() {
    const TALK: &str = "deck = 1\n[[slide]]\ntitle = 'Hello'\nnotes = 'Secret'\nprose = 'Public'";
    for (arguments, has_notes) in
        [(&["link", "-"][..], false), (&["link", "-", "--notes"], true), (&["run", "-"], false)]
    {
        let output = synod(arguments, TALK).assert_status(0).stdout;
        let link = output.split_whitespace().next_back().unwrap();
        let file = synod(&["show", link], "").assert_status(0).stdout;
        assert_eq!((file.contains("Secret"), file.contains("Public")), (has_notes, true));
    }
    let link = synod(&["link", "raft"], "");
    assert_eq!((link.stdout.trim(), link.stderr.trim()), ("#deck=raft", ""));
}
