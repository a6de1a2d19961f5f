//! What precedes a command in a terminal: a prompt, and the name of the program.

use super::typography;

/// The last character of a prompt.
const SIGNS: [char; 5] = ['$', '#', '%', '>', '❯'];

/// The prompt at the start of a text. A lone `#` is not a prompt, because it may begin a comment.
pub(super) fn find<'a>(text: &'a str, programs: &[&str]) -> Option<&'a str> {
    let line = text.split('\n').next()?;
    let first = line.split(' ').next()?;
    let is_address = |it: &str| it.chars().all(|c| c.is_alphanumeric() || ".:-_[]".contains(c));
    let length = if line.starts_with("[zk:") || line.starts_with("[zkshell:") {
        line.find(']')? + 1
    } else if first.starts_with('#') {
        return None;
    } else if first.ends_with(SIGNS) && !first.contains(['"', '\'']) {
        first.len()
    } else if first.starts_with('$') {
        1
    } else if let Some((address, _)) = first.split_once('>')
        && address.contains(':')
        && is_address(address)
    {
        address.len() + 1
    } else if first.contains('@') || first.starts_with('(') || is_prompt_word(first, programs) {
        // `[root@host dir]#`, `(env) user@host ~ %`, `redis 127.0.0.1:6379>`, `not connected>`
        let ends = line.match_indices(' ').map(|(at, _)| at).chain([line.len()]);
        ends.take(4).find(|end| line[..*end].ends_with(SIGNS))?
    } else {
        return None;
    };
    Some(&line[..length])
}

/// A program may begin its prompt with the first part of its name.
fn is_prompt_word(word: &str, programs: &[&str]) -> bool {
    let prefixes = programs.iter().filter_map(|program| Some(program.split_once('-')?.0));
    prefixes.chain(["not", "ps"]).any(|known| known.eq_ignore_ascii_case(word))
}

/// A shell line without `sudo`, the program and a comment. Variables before the program stay.
/// None if the line runs none of these programs.
pub(super) fn without_program(line: &str, programs: &[&str]) -> Option<String> {
    let (mut variables, mut rest) = (String::new(), line.trim());
    loop {
        let end = rest.find([' ', '<']).unwrap_or(rest.len());
        let (word, name) = (&rest[..end], rest[..end].rsplit(['/', '\\']).next()?);
        rest = rest[end..].trim_start();
        if word.contains('=') && word.starts_with(char::is_alphabetic) {
            variables.extend([word, " "]);
        } else if programs.iter().any(|program| program.eq_ignore_ascii_case(name)) {
            let end = typography::find_unquoted(rest, " # ").unwrap_or(rest.len());
            return Some((variables + &rest[..end]).trim_end().to_owned());
        } else if word != "sudo" {
            return None;
        }
    }
}

/// The first operator or variable in a shell line, which a console would take for an argument.
pub(super) fn shell_operator(line: &str) -> Option<&'static str> {
    let has = |pattern: &str| typography::find_unquoted(line, pattern).is_some();
    let patterns = [" | ", " || ", " && ", " < ", " > ", " >> ", " $"];
    patterns.into_iter().find(|it| has(it)).map(str::trim)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn finds_prompts() {
        for prompt in [
            "$",
            "%",
            "c1>",
            "bash-5.1#",
            "me@host:~/etcd$",
            "[root@host bin]#",
            "(env) me@host ~ %",
            r"PS C:\Users\me>",
            "127.0.0.1:6379[2]>",
            "redis 127.0.0.1:6379>",
            "not connected>",
            "[zk: localhost:2181(CONNECTED) 12]",
            "[zkshell: 7]",
        ] {
            assert_eq!(find(&format!("{prompt} put a 5% > b"), &["redis-cli"]), Some(prompt));
        }
        assert_eq!(find("s1:6379>GET a", &[]), Some("s1:6379>"));
        for line in ["put a $", "# put a 1", "cut s1 > s2", "s1>s2#3", r#"mod("a:b")>"0""#, ""] {
            assert_eq!(find(line, &[]), None, "{line}");
        }
    }

    #[test]
    fn strips_program_name() {
        let text = |line| without_program(line, &["etcdctl"]);
        assert_eq!(text("sudo A=1 ./bin/etcdctl put 'a # b' 1 # c").unwrap(), "A=1 put 'a # b' 1");
        assert_eq!(text("put etcdctl 1"), None);
        assert_eq!(text(""), None);
    }
}
