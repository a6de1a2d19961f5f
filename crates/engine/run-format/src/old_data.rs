//! Quotes the data of stored runs that would be read as a move today.
//!
//! In files of formats 1 and 2, and in links up to version 6, a command with `heard by` was a move
//! only on the whiteboard, or if its system could not take these words as data.
//!
//! Invariant: [`quote_line`] describes the consoles of those formats, so it never changes.

use crate::moves::{HEARD_BY, find_hearers, has_verb, may_be_move};
use crate::normalize::LINE_BREAK;
use crate::{Action, SavedRun};

/// The commands and subcommands of `etcdctl` that ignore surplus words.
const ETCD_VERBS: [&str; 6] = ["put", "get", "watch", "list", "status", "health"];
/// Those that refuse them, and whose key may be one of the words above.
const STRICT_ETCD_VERBS: [&str; 3] = ["del", "lock", "elect"];
/// The commands of Redis that take any number of words.
const REDIS_VERBS: [&str; 3] = ["del", "exists", "eval"];
/// The options that end the data of a znode.
const ZNODE_OPTIONS: [&str; 5] = ["-s", "-e", "-c", "-t", "-v"];

/// Gives the commands of a run in an old format their meaning of then.
pub(crate) fn quote(run: &mut SavedRun) {
    let mut is_whiteboard = false;
    for action in &mut run.script {
        quote_command(&run.system, &mut action.statement, &mut is_whiteboard);
        // A solution is played beside the script, from its task on.
        let mut is_whiteboard = is_whiteboard;
        for command in &mut action.solution.commands {
            quote_command(&run.system, command, &mut is_whiteboard);
        }
    }
    quote_interventions(run);
}

/// Like [`quote`], for a run whose script has today's meaning already.
pub fn quote_interventions(run: &mut SavedRun) {
    let mut actions = run.script.iter().peekable();
    let mut is_whiteboard = false;
    for intervention in &mut run.interventions {
        // An action that waits for a condition counts as following the one before it at once.
        let has_run = |action: &&Action| {
            action.at_us().is_none_or(|at_us| {
                at_us <= intervention.at_us
                    && run.suspension.as_ref().is_none_or(|suspension| at_us <= suspension.at_us)
            })
        };
        while let Some(action) = actions.next_if(has_run) {
            follow(action.command(), &mut is_whiteboard);
        }
        quote_command(&run.system, &mut intervention.command, &mut is_whiteboard);
    }
}

/// Whether an old format could give a command of this run another meaning.
pub(crate) fn is_ambiguous(run: &SavedRun) -> bool {
    let scripted = run
        .script
        .iter()
        .flat_map(|action| std::iter::once(&action.statement).chain(&action.solution.commands));
    let entered = run.interventions.iter().map(|intervention| &intervention.command);
    let mut lines = scripted.chain(entered).flat_map(|text| text.split(LINE_BREAK));
    lines.any(|line| quote_line(&run.system, line).is_some())
}

fn quote_command(system: &str, text: &mut String, is_whiteboard: &mut bool) {
    let mut lines = Vec::new();
    for line in text.split(LINE_BREAK) {
        // On the whiteboard, the words were data only with a quote after them.
        let was_move = *is_whiteboard && find_hearers(line).is_some();
        let quoted = if was_move { None } else { quote_line(system, line) };
        let line = quoted.unwrap_or_else(|| line.to_owned());
        follow(&line, is_whiteboard);
        lines.push(line);
    }
    *text = lines.join(&LINE_BREAK.to_string());
}

/// Notes whether a command in today's meaning leaves the run on the whiteboard.
fn follow(command: &str, is_whiteboard: &mut bool) {
    if has_verb(command, &["live"]) {
        *is_whiteboard = false;
    } else if may_be_move(command) || has_verb(command, &["whiteboard"]) {
        *is_whiteboard = true;
    }
}

/// The line with quotes, if its console took the words `heard by` in it as data.
fn quote_line(system: &str, line: &str) -> Option<String> {
    let system = system.to_ascii_lowercase();
    if system.ends_with("registry") {
        return quote_metadata(line);
    }
    let at = find_hearers(line)?;
    let before = &line[..at];
    let takes_words = match system.as_str() {
        "zookeeper" => return quote_znode_data(line, at),
        "etcd" => {
            // In a transaction, the words belong to its last request.
            let request = before.rsplit(';').next().unwrap_or_default();
            let request = request.rsplit(" else ").next().unwrap_or_default();
            let verb_end = find_word(request, &ETCD_VERBS)?;
            find_word(&request[..verb_end], &STRICT_ETCD_VERBS).is_none()
        }
        "redis" => find_word(before, &REDIS_VERBS).is_some(),
        _ => false,
    };
    // These consoles split a line as a shell does, so quotes around one word change no argument.
    let by = at + " heard ".len();
    takes_words.then(|| format!("{}\"{}\"{}", &line[..by], &line[by..by + 2], &line[by + 2..]))
}

/// The data of a znode is all between its path and the options, and only quotes around all of it
/// are syntax. `at` is the offset of the words within it.
fn quote_znode_data(line: &str, at: usize) -> Option<String> {
    // A `;` may begin another command or another operation of `multi`, or it may be data.
    let after_signs = line[..at].rmatch_indices(';').map(|(sign, _)| sign + 1);
    let verb_end = after_signs
        .chain([0])
        .find_map(|start| Some(start + find_word(&line[start..at], &["create", "set"])?))?;
    let path = verb_end + line[verb_end..at].find('/')?;
    let start = path + line[path..].find(' ')? + 1;
    let separator = if find_word(line, &["multi"]).is_some() { ";" } else { "; " };
    let mut end = line[at..].find(separator).map_or(line.len(), |sign| at + sign);
    while let Some(option) = ZNODE_OPTIONS.iter().find_map(|option| {
        let option_end = find_word(&line[at..end], &[option])?;
        Some(at + option_end - option.len())
    }) {
        end = option;
    }
    let data = line[start..end].trim_end();
    Some(format!("{}\"{data}\"{}", &line[..start], &line[start + data.len()..]))
}

/// The metadata of an instance was the rest of its line, with any quotes in it.
fn quote_metadata(line: &str) -> Option<String> {
    let at = line.to_ascii_lowercase().find(HEARD_BY.trim_start())?;
    let start = find_word(&line[..at], &["register", "start"])?;
    Some(format!("{} \"{}\"", &line[..start], line[start..].trim()))
}

/// The offset at which the first of these words ends in a text.
fn find_word(text: &str, words: &[&str]) -> Option<usize> {
    let mut end = 0;
    for token in text.split(' ') {
        end += token.len();
        if words.iter().any(|word| word.eq_ignore_ascii_case(token)) {
            return Some(end);
        }
        end += 1;
    }
    None
}

#[cfg(test)]
mod tests {
    use crate::{file, link, pair};

    fn statements(head: &str, commands: &[&str]) -> Vec<String> {
        let actions = commands.iter().map(|text| format!("[[action]]\nat = '1s'\ndo = '{text}'\n"));
        let run = file::read(&format!("{head}\n{}", actions.collect::<String>())).unwrap();
        assert_eq!(file::read(&file::write(&run)).as_ref(), Ok(&run));
        assert_eq!(link::decode(&link::encode(&run)).as_ref(), Ok(&run));
        run.script.into_iter().map(|action| action.statement).collect()
    }

    #[test]
    fn only_old_formats_get_quotes() {
        for (system, stored, quoted) in [
            ("etcd", "c1 put a 1 heard by s2", "c1 put a 1 heard \"by\" s2"),
            ("redis", "c1 DEL a Heard By s2", "c1 DEL a Heard \"By\" s2"),
            ("zookeeper", "c1 create -e /a x heard by s2", "c1 create -e /a \"x heard by s2\""),
            ("zookeeper", "c1 set /a heard by s2 -v 1 -s", "c1 set /a \"heard by s2\" -v 1 -s"),
            ("zookeeper", "c1 set /a a;b heard by c;d", "c1 set /a \"a;b heard by c;d\""),
            ("registry", "i1 register heard by s2", "i1 register \"heard by s2\""),
        ] {
            for (format, expected) in [
                ("format = 1", quoted),
                ("format = 2", quoted),
                ("format = 3", stored),
                ("", stored),
            ] {
                let head = format!("{format}\nsystem = '{system}'");
                assert_eq!(statements(&head, &[stored]), [expected], "{format}");
            }
        }
    }

    #[test]
    fn old_moves_stay_moves() {
        let (head, request) = ("format = 2\nsystem = 'redis'", "c1 DEL a heard by s2");
        for first in ["whiteboard", "wait", "c1 acquire heard by s1"] {
            let read = statements(head, &[first, request, "live", request]);
            assert_eq!(read, [first, request, "live", "c1 DEL a heard \"by\" s2"]);
        }
    }

    #[test]
    fn second_run_has_the_format_of_its_file() {
        let text = "format = 2\nsystem = 'etcd'\n[with]\nsystem = 'etcd'\n\
            action = [{ at = '1s', do = 'c1 put a heard by s2' }]";
        let second = pair::second(text).unwrap().unwrap();
        assert_eq!(second.script[0].statement, "c1 put a heard \"by\" s2");
    }
}
