//! The assignment of the guide: its link and its file for students, and programs that cheat.

use crate::common::{Folder, read_file, synod};

/// A folder with the teacher's files from the guide.
fn assignment(test: &str) -> Folder {
    let guide = read_file("docs/guide/assignments.md", "it has the assignment");
    let folder = Folder::new(&format!("assignment-{test}"), &[]);
    for name in ["tickets.toml", "tickets.js", "tickets.problem.js"] {
        let (_, rest) = guide.split_once(&format!(" {name}\n")).unwrap();
        folder.write(name, rest.split_once("```").unwrap().0);
    }
    folder
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn false_report_earns_nothing() {
    let folder = assignment("cheats");
    let report = "function report() { return { ticket: 1, unique: true, waiting: 0 }; }";
    for (name, answer) in [
        ("local", "node.reply(request, { ticket: ++count })"),
        ("clock", "node.reply(request, { ticket: Date.now() })"),
        ("blank", "node.reply(request)"),
        ("silent", ""),
        ("first", "if (node.id === 's1') node.reply(request, { ticket: ++count })"),
    ] {
        let code = format!("let count = 0;\nfunction onRequest(node, request) {{ {answer} }}");
        folder.write(&format!("class/{name}.js"), format!("{code}\n{report}"));
    }
    let table = folder.synod("grade tickets.toml class --seeds 1..2 --json").json();
    for row in table["submissions"].as_array().unwrap() {
        assert!(row["points"] == 0 && row["verdict"] == "failed", "{row:#}");
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn link_and_file_have_the_checks_and_no_solution() {
    let folder = assignment("link");
    let link = folder.synod("link tickets.toml --base https://example.org/").assert_status(0);
    link.assert_starts_with("https://example.org/#exercise=1.");
    let file = folder.synod("show tickets.toml").assert_status(0).stdout;
    assert!(file.contains("Unique Tickets") && !file.contains("issued"), "{file}");
    assert_eq!(folder.synod(&format!("show {}", link.stdout.trim())).stdout, file);

    folder.write("student/lab.toml", file);
    folder.write("student/link.txt", &link.stdout);
    let check = |exercise: &str| {
        let line = format!("fuzz --node tickets.js --seeds 1..2 --json --exercise {exercise}");
        folder.synod(&line).assert_status(0).json()
    };
    let expected = check("tickets.toml");
    for exercise in [link.stdout.trim(), "student/lab.toml", "student/link.txt"] {
        assert_eq!(check(exercise), expected, "{exercise}");
    }
}

#[test]
fn first_format_still_opens() {
    let link = "#exercise=1.CWNFijEKgDAQBPt7RUiTTvEBNoIP0FYsgh56JCRyuaD4eo2N3c7s4IW8UELVqgaExJelh0y3BpimJHjM83_0yx41iE2u0IiSOSiSSsMZ2flo1-Lxq5JYFuRXGGOgrlWHGwUo8ADCjVTx";
    synod(&["exercises", link], "").assert_prints("// Return it.\n\n// Begin\n");
}

#[test]
fn bad_links_get_messages() {
    let folder = assignment("bad-links");
    let link = folder.synod("link tickets.toml").stdout;
    let error = |exercise: &str, message| {
        folder
            .synod(&format!("fuzz --node tickets.js --exercise {exercise}"))
            .assert_error(message);
    };
    error(&link[..200], "The link is truncated");
    error(&link.trim().replacen('A', "B", 3), "The link is");
    error(&link.trim().replace("=1.", "=2."), "newer version");

    // A link must not make the command read a file of the user.
    let teachers = std::fs::read_to_string(folder.0.join("tickets.toml")).unwrap();
    let forged = format!("#{}", run_format::link::exercise::encode(&teachers).unwrap());
    folder.write("forged.txt", &forged);
    let message = "only an exercise in a file can name other files";
    error(&forged, message);
    error("forged.txt", message);
    folder.synod("show forged.txt").assert_error(message);
}

#[test]
fn task_may_quote_links() {
    let folder = assignment("quotes");
    let links = folder.synod("link tickets.toml").stdout + &folder.synod("link duel").stdout;
    let file = std::fs::read_to_string(folder.0.join("tickets.toml")).unwrap();
    let quote = format!("hints = ['{}']\nconfig", &links[..100]);
    folder.write(
        "tickets.toml",
        format!("# {}\n{}", links.replace('\n', " "), file.replace("config", &quote)),
    );
    folder.synod("show tickets.toml").assert_status(0).assert_prints("hints = ");
    folder.synod("exercises tickets.toml").assert_status(0);
}

#[test]
fn long_exercise_is_a_file() {
    let folder = assignment("long");
    folder.write(
        "tickets.js",
        format!("// {}\n// SOLUTION\nsolve();\n// END\n", "long ".repeat(14_000)),
    );
    folder.synod("link tickets.toml").assert_error("too long for a link. `synod show`");
    folder.synod("show tickets.toml").assert_status(0).assert_prints("long long");
}

#[test]
fn warns_of_what_is_left_out() {
    let folder = assignment("warnings");
    let run = folder.synod("link --node tickets.js --exercise tickets.toml").assert_status(0);
    run.assert_stderr("without the task and the checks");
    assert_eq!(folder.synod("link --node tickets.js --exercise #exercise=paxos").stderr, "");

    let first = std::fs::read_to_string(folder.0.join("tickets.toml")).unwrap();
    folder
        .write("two.toml", first + "[[step]]\ntitle = 'More'\ntask = 'Go on.'\nworkload = 'echo'");
    let file = folder.synod("show two.toml").assert_status(0);
    file.assert_stderr("warning: The starter of “More” is left out");
    assert!(!file.stdout.contains("issued"));
}
