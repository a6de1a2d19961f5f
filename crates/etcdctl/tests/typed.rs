//! Lines as people type and paste them.

use synod_etcdctl::{Invocation, ParseError};

/// The line as it is printed back, which must parse to the same command.
fn printed(text: &str) -> String {
    let invocation = Invocation::parse(text).unwrap_or_else(|error| panic!("{text}: {error}"));
    let line = invocation.to_string();
    assert_eq!(Invocation::parse(&line), Ok(invocation), "{line}");
    line
}

#[test]
fn a_line_from_a_terminal_loses_only_its_decoration() {
    for text in [
        "put a 'x y' --lease=1f",
        "$ ETCDCTL_API=3 ./etcdctl put \"a\" x\\ y --lease=1f # comment",
        "etcdctl put a \\\n  'x y' --lease=1f &",
    ] {
        assert_eq!(printed(text), "put a 'x y' --lease=1f");
    }
    for line in ["put é ''", "put 'if' '$a|b'", "put a \"it's\"", "-w json get a --endpoints s1,s2"]
    {
        assert_eq!(printed(line), line);
    }
}

#[test]
fn every_form_of_a_transaction_gives_the_same_line() {
    let line =
        r#"txn if mod("a") > "0" and value("b") = "x; then" then put a "else"; del b else get a"#;
    let [compares, success] =
        ["mod(\"a\") > \"0\"\nvalue(\"b\") = \"x; then\"", "put a else\ndel b"];
    let input = format!("{compares}\n\n{success}\n\nget a");
    for text in [
        line.to_owned(),
        format!("txn\n{input}").replace('\n', "⏎"),
        line.replace(" and", ";").replace(" then put", "; then put"),
        format!("etcdctl txn\n{input}"),
        format!("etcdctl txn\r\ncompares:\r\n{input}\r\n"),
        format!("etcdctl txn <<'EOF'\n{input}\n\nEOF"),
        format!("./etcdctl txn <<<'{input}\n\n'"),
    ] {
        assert_eq!(printed(&text), line);
    }
    for line in ["txn then", "txn -w json else get a", r#"txn then put "\xff" "a\n""#] {
        assert_eq!(printed(line), line);
    }
}

#[test]
fn what_is_not_simulated_is_named() {
    for (text, name) in [
        ("get a --cacert ca.pem", "--cacert"),
        ("--debug get a", "--debug"),
        ("get a -d example.org", "--discovery-srv"),
        ("get a -w protobuf", "protobuf"),
        ("watch -i", "--interactive"),
        ("watch a -- echo", "program"),
        ("lock a sleep 1", "sleep"),
        ("snapshot save x", "snapshot"),
        ("member update 1", "member update"),
        ("lease", "grant, revoke"),
        ("get a | jq", "|"),
        ("put a 1 --lease=$ID", "$"),
        ("ETCDCTL_API=2 etcdctl ls", "ETCDCTL_API=2"),
        ("put a 1\nput b 2", "one command"),
        ("put a 'b", "quote"),
        ("txn", "txn if"),
        ("txn then get a if", "Unexpected if"),
        (r#"txn if mod("a") >= "1""#, ">="),
        ("get --help", "--sort-by"),
        ("", "Enter one of put, get"),
    ] {
        let error = Invocation::parse(text).unwrap_err();
        assert!(
            matches!(&error, ParseError::Unsupported(it) if it.contains(name)),
            "{text}: {error}"
        );
    }
}
