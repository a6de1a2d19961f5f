//! Decks on the command line: file variants, links, limits and errors.

use crate::common::synod;

const DECK: &str = r#"deck = 1
title = "A talk"

[[slide]]
title = "Hello"
points = ["One", "Two"]
notes = """
First line.
Second line."""

[[slide]]
scenario = "duel"
view = "both"

[[slide]]
start = "100ms"
[slide.run]
system = "raft"
until = "1s"
[[slide.run.action]]
at = "500ms"
ask = "Who leads?"
[slide.run.with]
system = "multipaxos"
until = "1s"
"#;

/// `DECK` as a link of deck format 1, which must always open.
const LINK: &str = "#d=1.BZsCtVCxTgMxDN3zFVFYUdVD6ogQQkJsDCAxlBvSi6uL6rOr2MfRvyfJSZRDLAzNZOc9-73nAN3B3trGaFSEXLl7qx4PzpjtVjAGaNsz9gSI7MyRI6nkj62x-blnAnc9l68T57I1xAqF4R5jErUYCVbv9AIdU5i7hYJ0QD5FLhNhBHTmI8JUuh1rv6SqT1qQZr0epEAVWaWRWrPnNHitgdDvCiv5vbpzAmcEIFRCh1yzuzyZ94ykEeve3OzlRF1pRoplp20GsTe_5FYEOnE6tCYA-tOCnq3ZZlMGkKUcYv2doY76TiNTjlPdus2cxUs19NazRfBB7rLelX3g4ehTdj1F7a32UWxe8dNIAf4KP4yo8eg_WS51gqL8zzt8AcHqbZ0";

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn run_checks_every_slide() {
    let output = synod(&["run", "-"], DECK).assert_status(0);
    for line in ["Slide 1: Hello (title card)", "to 500ms: Who leads?", "Failed: 0"] {
        output.assert_prints(line);
    }
    for (old, new, problem) in [
        ("at = \"500ms\"", "when = \"committed 900\"", "does not happen before the run ends"),
        ("ask = \"Who leads?\"", "do = \"crash s77\"", "Unknown node"),
        (
            "\"multipaxos\"",
            "\"multipaxos\"\nexpect = \"violates Agreement\"",
            "Second run: Expected",
        ),
    ] {
        let report =
            synod(&["run", "-", "--json"], &DECK.replace(old, new)).assert_status(1).json();
        assert!(report["slides"][2]["problems"][0].as_str().unwrap().contains(problem), "{report}");
    }
}

#[test]
fn link_and_file_variants_are_equivalent() {
    let canonical = synod(&["show", "-"], DECK).stdout;
    assert!(canonical.contains("[slide.run.with]"), "{canonical}");
    let link = synod(&["link", "-", "--notes", "--base", "https://example.org/"], DECK).stdout;
    for link in [link.trim(), &format!("{}&slide=2.", link.trim()), LINK] {
        assert_eq!(synod(&["show", link], "").stdout, canonical, "{link}");
    }
    for file in [
        format!("\u{feff}{}", DECK.replace('\n', "\r\n")),
        DECK.replace("\"Hello\"", "“Hello”").replace(
            "notes = \"\"\"\nFirst line.\nSecond line.\"\"\"",
            "Notes = \"First line.\\nSecond line.\"",
        ),
        DECK.replace("\"both\"", "\"Both\"").replace("\"raft\"", "\"Raft\""),
    ] {
        assert_eq!(synod(&["show", "-"], &file).stdout, canonical, "{file}");
    }
    synod(&["show", &LINK[..LINK.len() - 20]], "").assert_error("truncated");
}

#[test]
fn slide_overrides_scenario_title() {
    let deck = DECK.replace("view =", "title = \"Who wins?\"\nsubtitle = \"Guess.\"\nview =");
    let written = synod(&["show", "-"], &deck).stdout;
    assert!(written.contains("subtitle = \"Guess.\""), "{written}");
    assert!(synod(&["run", "-"], &written).stdout.contains("Slide 2: Who wins? (digest"));
}

/// `DECK` with an id, a figure, a slider and a strip.
fn live_deck() -> String {
    DECK.replace("title = \"Hello\"", "id = \"Hello\"\ntitle = \"Hello\"\nfigure = \"3f + 1\"")
        .replace(
            "view =",
            "slider = { setting = \"servers\", values = [3, \"5\"] }\nstrip = \"Main\"\nview =",
        )
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn link_keeps_id_figure_and_slider() {
    let link = synod(&["link", "-"], &live_deck()).assert_status(0).stdout;
    let file = synod(&["show", link.trim()], "");
    let slider = "slider = { setting = \"servers\", values = [\"3\", \"5\"] }";
    for line in ["deck = 1", "id = \"hello\"", "figure = \"3f+1\"", slider, "strip = \"main\""] {
        file.assert_prints(line);
    }
    synod(&["run", link.trim()], "")
        .assert_status(0)
        .assert_prints("Acceptors: 5. No value has been chosen");
    assert_eq!(synod(&["run", link.trim(), "--json"], "").json()["slides"][1]["id"], "duel");
}

#[test]
fn invalid_id_figure_or_slider_names_slide() {
    for (old, new, error) in [
        (
            "id = \"Hello\"",
            "id = \"7\"",
            "starting with a letter, such as \"two-leaders\" (slide 1)",
        ),
        ("view =", "id = \"hello\"\nview =", "slide 1 already has the id “hello” (slide 2)"),
        (
            "3f + 1",
            "venn",
            "`figure` must be \"quorum-intersection\", \"3f+1\" or \"raft-roles\" (slide 1)",
        ),
        ("view =", "figure = \"3f+1\"\nview =", "only a title card can have a `figure` (slide 2)"),
        ("points =", "slider = 1\npoints =", "needs a `scenario` or a `run` (slide 1)"),
        (
            "points =",
            "strip = \"main\"\npoints =",
            "a `strip` needs a `scenario` or a `run` (slide 1)",
        ),
        ("Main", "locks", "\"requests\" or \"none\" (slide 2)"),
        ("[3, \"5\"]", "[3]", "at least two numbers or quoted strings (slide 2)"),
        ("[3, \"5\"]", "[3, 3]", "Slide 2: Slider: the value “3” is listed twice"),
        ("[3, \"5\"]", "[4, 5]", "Slide 2: Slider: `values` must include the run's own, “3”"),
        ("[3, \"5\"]", "[3, 99]", "Slide 2: Slider: the value “99” is invalid"),
        ("\"servers\"", "\"severs\"", "Slide 2: Slider: unknown setting “severs”. Did you"),
    ] {
        synod(&["run", "-"], &live_deck().replacen(old, new, 1)).assert_error(error);
    }
}

#[test]
fn built_in_decks_and_scenarios_open_by_name() {
    assert_eq!(synod(&["show", "#scenario=duel"], "").stdout, synod(&["show", "duel"], "").stdout);
    assert_eq!(synod(&["link", "Multi-Paxos"], "").stdout, "#deck=multipaxos\n");
}

#[test]
#[ignore = "slow: exports or plays whole decks"]
fn errors_name_the_slide() {
    let (long, many) = ("x".repeat(2_001), "[[slide]]\ntitle = \"x\"\n".repeat(98));
    for (old, new, error) in [
        ("view =", "veiw =", "Line 13: unknown field `veiw`; did you mean `view`? (slide 2)"),
        ("ask =", "aks =", "did you mean `ask`? (slide 3)"),
        ("\"duel\"", "\"duell\"", "Slide 2: Unknown scenario “duell”. Did you mean “duel”?"),
        ("\"both\"", "\"both", "(slide 2)"),
        ("view =", "points =", "either a title card, a `scenario` or a `run` (slide 2)"),
        ("at = \"500ms\"", "when = \"soon\"", "Slide 3: Action 1: Unknown condition"),
        ("\"100ms\"", "\"1h\"", "`start` must be at most 10min (slide 3)"),
        ("First line.\nSecond line.", &long, "2001 characters; the maximum is 2000 (slide 1)"),
        ("\n\n", &format!("\n{many}"), "101 slides; the maximum is 100"),
        ("deck = 1", "deck = 3", "unsupported format 3"),
        ("deck = 1", "", "missing field `deck`"),
    ] {
        synod(&["run", "-"], &DECK.replacen(old, new, 1)).assert_error(error);
    }
    synod(&["run", "-", "--seed", "2"], DECK).assert_error("only --json");
}

#[test]
fn diagram_names_latencies_in_words() {
    let run = "system = 'raft'\nuntil = '20ms'\naction = [\
        { at = '1ms', do = 'delay s1 s3 constant 50ms' }, \
        { at = '9ms', do = 'fsync s2 uniform 5ms 9ms' }]";
    let diagram = synod(&["draw", "-", "--view", "sequence"], run).stdout;
    for label in ["latency s1–s3: 50ms", "fsync of s2: 5ms to 9ms"] {
        assert!(diagram.contains(label), "{diagram}");
    }
}

#[test]
fn diagram_names_accepted_values_and_no_message_ids() {
    let link = "#deck=paxos&slide=already-chosen&stop=3";
    let diagram = synod(&["draw", link, "--view", "sequence", "--size", "1600x600"], "").stdout;
    for label in [">accepted x in 1.1<", ">proposes x<", ">drop<"] {
        assert!(diagram.contains(label), "{label}: {diagram}");
    }
}

#[test]
fn run_warns_of_a_missing_picture() {
    let deck = "deck = 1\n[[slide]]\npicture = { slide = 'gone', stop = 1 }";
    let output = synod(&["run", "-", "--json"], deck).assert_status(0);
    assert!(output.stderr.contains("warning: Slide 1: The card has no picture"));
    let report: serde_json::Value = serde_json::from_str(&output.stdout).unwrap();
    assert_eq!(report["warnings"][0]["kind"], "card");
}

#[test]
fn draws_a_story_and_its_moves() {
    let run = "system = 'raft'\nconfig = { servers = 3 }\naction = [\
        { at = '0s', do = 'timeout s1 heard by s2' }, { when = 'immediately', do = 'crash s1' }]";
    let suggested = synod(&["draw", "-", "--view", "story"], run).assert_status(0).stdout;
    assert!(
        suggested.contains("(a) s1 wins term 1, heard only by s2. (b) s1 crashes"),
        "{suggested}"
    );

    let deck = |number: u8| {
        format!(
            "deck = 2\n[[slide]]\npanels = [{{ move = {number}, text = 'Gone' }}]\n[[slide.runs]]\n{run}"
        )
    };
    assert!(synod(&["draw", "-"], &deck(2)).stdout.contains("<title>(a) Gone</title>"));
    synod(&["draw", "-"], &deck(3)).assert_error("shows move 3, but its run has only 2");
    synod(&["draw", "-", "--view", "sequence"], &deck(2)).assert_error("Remove --view");
}
