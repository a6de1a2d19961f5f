//! A pasted command with prompts or typographic characters gives the digest of the plain command,
//! on every input path. A damaged one gives that digest too, or is refused with the cause.

use playback::OpensAt;
use run_format::{SavedRun, file, link};
use scene::{Group, Panel};
use system_api::SystemEntry;
use test_tier::pick;
use view_model::ActionStatus;

use super::faults::sample_nodes;
use crate::harness::{Deployment, MS, SECOND, Sim, assert_all_systems, trace};

/// How text gets into a run.
#[derive(Clone, Copy, Debug)]
enum InputPath {
    File,
    /// From a file to a link, and back to a file.
    Link,
    /// The run that a file opens, saved again.
    Saved,
    /// `window.synod.inject`; the run is then replayed from its link.
    Inject,
    /// The page's console, whose field has `⏎` for a line break.
    Console,
    /// The negative control: a field that turns line breaks into spaces, and drops non-ASCII text.
    Lossy,
}

const PATHS: [InputPath; 5] =
    [InputPath::File, InputPath::Link, InputPath::Saved, InputPath::Inject, InputPath::Console];

/// The text of a file with these actions, all at one time.
fn file_text(run: &SavedRun, at_us: u64, texts: &[String]) -> String {
    let head = file::write(&SavedRun { until_us: at_us + 300 * MS, ..run.clone() });
    let action = |text: &String| {
        let text = serde_json::Value::from(text.as_str());
        format!("\n[[action]]\nat = \"{at_us}us\"\ndo = {text}\n")
    };
    head + &texts.iter().map(action).collect::<String>()
}

/// The run at its end, or why an action was refused.
fn play(run: &SavedRun) -> Result<Sim, String> {
    synod_catalog::open(run)?;
    let mut sim = Sim::played(run);
    let refused = sim.frame().script.into_iter().find_map(|action| {
        if let ActionStatus::Refused(reason) = action.state { Some(reason) } else { None }
    });
    refused.map_or(Ok(sim), Err)
}

/// The digest after these texts were entered at one time, or the refusal.
fn digest(run: &SavedRun, at_us: u64, texts: &[String], path: InputPath) -> Result<String, String> {
    let from_file = || run_format::read(&file_text(run, at_us, texts));
    let through_link = |run: &SavedRun| run_format::read(&link::encode(run));
    let manual = |convert: fn(&str) -> String| {
        let mut sim = Sim::played(&SavedRun { until_us: at_us, ..run.clone() });
        for text in texts {
            let before = sim.0.position();
            sim.0.intervene(&convert(text)).map_err(|reason| {
                assert_eq!(sim.0.position(), before, "“{text}” is refused, but changes the run");
                reason.0
            })?;
        }
        through_link(&SavedRun { until_us: at_us + 300 * MS, ..sim.0.save(OpensAt::Start) })
    };
    let run = match path {
        InputPath::File => from_file()?,
        InputPath::Link => run_format::read(&file::write(&through_link(&from_file()?)?))?,
        InputPath::Saved => {
            let saved = play(&from_file()?)?.0.save(OpensAt::Start);
            through_link(&SavedRun { until_us: at_us + 300 * MS, ..saved })?
        }
        InputPath::Inject => manual(str::to_owned)?,
        InputPath::Console => manual(|text| text.replace("\r\n", "\n").replace('\n', "⏎"))?,
        InputPath::Lossy => {
            manual(|text| text.replace('\n', " ").replace(|c: char| !c.is_ascii(), ""))?
        }
    };
    Ok(play(&run)?.0.position().digest)
}

/// Pasted text, and the equivalent plain actions.
struct Case {
    pasted: String,
    plain: Vec<String>,
    may_be_refused: bool,
}

/// The prompts and program names that precede a command in a system's terminal.
fn terminal_prefixes(system: &str) -> &'static [&'static str] {
    match system {
        "etcd" => &["$ etcdctl", "# ./etcdctl", "sudo etcdctl"],
        "redis" => &["s1:6379>", "127.0.0.1:6379>", "redis>", "$ redis-cli", "not connected>"],
        "zookeeper" => {
            &["[zk: localhost:2181(CONNECTED) 3]", "$ bin/zkCli.sh -server localhost:2181"]
        }
        _ => &[],
    }
}

/// The command after a word processor's autocorrection. Quoted text is data, and is unchanged.
fn autocorrect(command: &str) -> String {
    let part = |(index, part): (usize, &str)| {
        if index % 2 == 0 {
            part.replace(" --", " –").replace(" -", " –")
        } else {
            format!("“{part}”")
        }
    };
    command.split('"').enumerate().map(part).collect()
}

/// Ways to paste a command for a node, or a fault if `node` is empty.
fn cases(system: &str, node: &str, command: &str, next: &str) -> Vec<Case> {
    let action = |text: &str| format!("{node} {text}").trim().to_owned();
    let case = |pasted: &str, may_be_refused| Case {
        pasted: action(pasted),
        plain: vec![action(command)],
        may_be_refused,
    };
    let system_prompts = terminal_prefixes(system).iter().filter(|_| !node.is_empty());
    let prompts = ["$", "me@host:~$", "[root@host ~]#", ">"].iter().chain(system_prompts);
    let mut all: Vec<Case> = prompts.map(|it| case(&format!("{it} {command}"), false)).collect();
    let decorated = [
        autocorrect(command),
        command.replacen(' ', " \\\n    ", 1),
        command.replacen(' ', " \\\r\n", 1),
        command.replacen(' ', "\u{a0}", 1),
        command.replace(" --", "\u{3000}－－"),
        format!("# Don't forget this:\n\n{command}\n"),
        format!("```sh\n{command}\n```"),
    ];
    all.extend(decorated.iter().map(|pasted| case(pasted, false)));
    let damaged = [
        command.replacen(' ', "\n", 1),
        format!("{command}\nOK"),
        format!("$ {command}\nPONG"),
        format!("{command}\nfrobnicate a b"),
    ];
    all.extend(damaged.iter().map(|pasted| case(pasted, true)));
    let second = if node.is_empty() { next.to_owned() } else { action(&format!("&& {next}")) };
    // Without a prompt, the line after `txn` may be one of its requests.
    for (lines, may_be_refused) in [
        (format!("{command}\n{next}"), command.starts_with("txn")),
        (format!("$ {command}\r\n\r\n$ {}", action(next)), false),
        (format!("{command} && {next}"), false),
    ] {
        let plain = vec![action(command), second.clone()];
        all.push(Case { plain, ..case(&lines, may_be_refused) });
    }
    all
}

fn all_cases(system: &str, sim: &mut Sim) -> Vec<Case> {
    let mut all = Vec::new();
    for node in sample_nodes(sim) {
        let commands = sim.commands(&node);
        let texts: Vec<&str> = commands.iter().map(|it| &it[node.name.len() + 1..]).collect();
        for (index, text) in texts.iter().filter(|it| !it.starts_with("redis-cli")).enumerate() {
            // The first command gets every decoration, and the others take turns.
            let stride = if index == 0 { 1 } else { pick(5, 1) };
            let cases = cases(system, &node.name, text, texts[0]).into_iter();
            all.extend(cases.skip(index % stride).step_by(stride));
        }
    }
    let nodes = sim.frame().scene.actors;
    let [a, b, c] = [0, 1, 2].map(|index| nodes[index].name.as_str());
    all.extend(cases(system, "", &format!("skew {a} -1s"), &format!("pause {b}")));
    for (pasted, plain, may_be_refused) in [
        (format!("partition {a}, {b} | {c}"), format!("partition {a} {b} | {c}"), false),
        (format!("Partition {a},{b}|{c}"), format!("partition {a} {b} | {c}"), false),
        (format!("partition {a} {b}\n  | {c}"), format!("partition {a} {b} | {c}"), false),
        (format!("partition {a}\n  {b} | {c}"), format!("partition {a} {b} | {c}"), false),
        (format!("partition {a} {b}, {c}"), format!("partition {a} {b} | {c}"), true),
        (format!("cut {a}>{b}"), format!("cut {a} > {b}"), false),
        (format!("cut {a} → {b}"), format!("cut {a} > {b}"), false),
        (format!("cut {a}, {b}"), format!("cut {a} {b}"), false),
        (format!("crash “{a}”"), format!("crash {a}"), false),
        (format!("skew {a} −1,5 s"), format!("skew {a} -1.5s"), false),
    ] {
        all.push(Case { pasted, plain: vec![plain], may_be_refused });
    }
    all
}

fn check_paths(entry: &'static SystemEntry, paths: &[InputPath]) -> Vec<String> {
    let Deployment { run, .. } = Deployment::baseline(entry);
    let mut sim = Deployment::baseline(entry).warm_up();
    let (at_us, mut failures, mut compared) = (sim.now(), Vec::new(), 0);
    for (index, case) in all_cases(entry.name, &mut sim).into_iter().enumerate() {
        let Case { pasted, plain, may_be_refused } = case;
        // Some examples are impossible at this moment, such as `release`.
        let Ok(expected) = digest(&run, at_us, &plain, InputPath::Inject) else { continue };
        compared += 1;
        for &path in test_tier::share(paths, PATHS.len(), index) {
            let is_script = matches!(path, InputPath::File | InputPath::Link | InputPath::Saved);
            let expected = if is_script {
                digest(&run, at_us, &plain, InputPath::File)
            } else {
                Ok(expected.clone())
            };
            let result = digest(&run, at_us, std::slice::from_ref(&pasted), path);
            if result != expected
                && !(may_be_refused && result.as_ref().is_err_and(|it| !it.is_empty()))
            {
                failures.push(format!("{}, {path:?}: {pasted:?} gives {result:?}", entry.name));
            }
        }
    }
    assert!(40 <= compared, "{}: only {compared} cases; add examples", entry.name);
    failures
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn pasted_commands_keep_digest() {
    assert_all_systems(|entry| check_paths(entry, &PATHS));
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn detects_input_path_that_drops_line_breaks() {
    for entry in test_tier::share(synod_catalog::SYSTEMS, test_tier::ONE, 0) {
        let problems = check_paths(entry, &[InputPath::Lossy]);
        let is_found = problems.iter().any(|problem| problem.contains("gives Ok"));
        assert!(is_found, "{}: the control passes", entry.name);
    }
}

/// Parses a file with these actions, one per second from 3 s on.
fn from_file(fields: &str, actions: &[&str]) -> SavedRun {
    let action = |(text, second): (&&str, u64)| {
        format!("[[action]]\nat = '{second}s'\ndo = {}\n", serde_json::Value::from(*text))
    };
    let script: String = actions.iter().zip(3..).map(action).collect();
    run_format::read(&format!("until = '{}s'\n{fields}\n{script}", actions.len() + 3))
        .expect("the file is valid")
}

/// What the console of `c1` printed for each command.
fn outputs(sim: &mut Sim) -> Vec<String> {
    let client =
        sim.nodes(Group::Client).into_iter().find(|it| it.name == "c1").expect("c1 exists");
    let console = sim.frame().scene.panels.into_iter().find_map(|panel| {
        if let Panel::Console(it) = panel { (it.actor == client.id).then_some(it) } else { None }
    });
    let exchanges = console.expect("c1 has a console").exchanges.into_iter();
    exchanges.map(|(_, output)| output.expect("the command has its reply")).collect()
}

const ETCD: &str = "system = 'etcd'";
const RAFT: &str = "system = 'raft'";
const ZOOKEEPER: &str = "system = 'zookeeper'";
const REDIS: &str = "system = 'redis'\nconfig = { think = 'off' }";

#[test]
fn accepts_pasted_etcdctl_commands() {
    let txn = "value(\"a\") = \"1\"\n\nput a 2\n\nput a 3\n\n";
    let interactive =
        "# compares:\nvalue(“a”) = “1”\n\n# success requests:\nput a “2”\n\n\n# SUCCESS";
    for (actions, last) in [
        (&["c1 put app/a 1", "c1 put zebra 1", "c1 del app/ –prefix"][..], "1"),
        (&["c1 put app/a 1", "c1 put zebra 1", "c1 del app/ －－prefix"], "1"),
        (&["c1 put greeting “hello  world”", "c1 get greeting"], "greeting\nhello  world"),
        (&["c1 etcdctl put \\\n  greeting hello", "c1 get greeting"], "greeting\nhello"),
        (&["c1 $ etcdctl put \\\n> a \\\n> 1", "c1 get a"], "a\n1"),
        (&["c1 put a 1\nput b 2", "c1 get b"], "b\n2"),
        (&["c1 export ETCDCTL_API=3\nput a 1\nput a 2\nget a"], "a\n2"),
        (&["c1 export ETCDCTL_API=3\nexport ETCDCTL_CACERT=ca.pem\netcdctl put a 1"], "OK"),
        (&["c1 put a 1\nETCDCTL_API=\"3\"\nETCDCTL_KEY=k.pem etcdctl get a"], "a\n1"),
        (&["c1 put a \"“x” –y\"", "c1 get a"], "a\n“x” –y"),
        (&["c1 put it’s −5", "c1 get it’s"], "it’s\n−5"),
        (&["c1 put a 1 –lease=5"], "Error: etcdserver: requested lease not found"),
        (&["c1 put a 1 --endpoints=S1"], "OK"),
        (&["c1 # ETCDCTL_API=3 ./etcdctl --cacert=ca.pem put a 1"], "OK"),
        (&["c1 put a/1 1", "c1 $ etcdctl get a\n  --prefix"], "a/1\n1"),
        (&["c1 put a 1", "c1 etcdctl compact 2"], "compacted revision 2"),
        (&["c1 put a 1", &format!("c1 etcdctl txn <<<'{txn}'"), "c1 get a"], "a\n2"),
        (&["c1 put a 1", &format!("c1 etcdctl txn <<'EOF'\n{txn}EOF\nget a")], "a\n2"),
        (&["c1 put a 1", &format!("c1 txn\n{txn}etcdctl get a")], "a\n2"),
        (&[&format!("c1 put a 1\n./etcdctl txn -i\n{interactive}"), "c1 get a"], "a\n2"),
        (&["c1 txn if mod(\"a\") = \"0\"\n  then put a 2\n  else put a 3", "c1 get a"], "a\n2"),
        (
            &[
                "c1 put a 1",
                "crash s1\ncrash s2",
                "c1 --endpoints=https://127.0.0.1:32379 --cert c --key k get a --consistency=s",
            ],
            "a\n1",
        ),
    ] {
        let mut sim = play(&from_file(ETCD, actions))
            .unwrap_or_else(|reason| panic!("{actions:?}: {reason}"));
        assert_eq!(outputs(&mut sim).last().unwrap(), last, "{actions:?}");
    }
}

#[test]
fn accepts_pasted_redis_cli_commands() {
    let script = "\"if redis.call('get',KEYS[1]) == ARGV[1] then\n  return redis.call('del',KEYS[1])\n\
                  else\n  return 0\nend\"";
    for (text, printed) in [
        (
            "c1 127.0.0.1:6379> SET job:7 me NX EX 10\ns1:6379> TTL job:7",
            &["OK", "(integer) 10"][..],
        ),
        ("c1 DEL a\nSET k 1\nGET k", &["(integer) 0", "OK", "\"1\""]),
        ("c1 DEL a; SET k v; GET k", &["(integer) 0", "OK", "\"v\""]),
        ("c1 redis-cli DEL a; redis-cli DEL b", &["(integer) 0", "(integer) 0"]),
        ("c1 SET k 1\n  NX PX 5000\nTTL k", &["OK", "(integer) 5"]),
        ("c1 $ redis-cli -h 127.0.0.1 -p 6379 SETEX k 9 “a b” # note\nGET k", &["OK", "\"a b\""]),
        ("c1 redis-cli –h localhost SET k −5\nINCR k", &["OK", "(integer) -4"]),
        ("c1 SET k –x\nGET k", &["OK", r#""\xe2\x80\x93x""#]),
        ("c1 $ redis-cli\n127.0.0.1:6379> PING", &["PONG"]),
        ("c1 redis-cli <<EOF\nSET k 1\nINCR k\nEOF", &["OK", "(integer) 2"]),
        ("c1 redis-cli <<< 'PING'", &["PONG"]),
        (&format!("c1 SET k v\nEVAL {script} 1 k v"), &["OK", "(integer) 1"]),
    ] {
        let mut sim =
            play(&from_file(REDIS, &[text])).unwrap_or_else(|reason| panic!("{text}: {reason}"));
        assert_eq!(outputs(&mut sim), printed, "{text}");
    }
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn accepts_alternative_spellings() {
    let registry = "system = 'registry'\nconfig = { services = 'orders' }";
    for (fields, pasted, plain) in [
        (
            ETCD,
            "c1 txn\n\ncompares:\n\n\nsuccess requests (get, put, delete):\nput a 1",
            "c1 txn then put a 1",
        ),
        (
            ETCD,
            "c1 txn\ncompares:\n\nfailure requests (get, put, del):\nput a 1",
            "c1 txn else put a 1",
        ),
        (ETCD, "c1 put a '{\n\"b\": 1\n}'", "c1 put a '{ \"b\": 1 }'"),
        (ETCD, "c1 put size 5”", "c1 put size '5”'"),
        (REDIS, "c1 SET a '#' NX", "c1 SET a \"#\" NX"),
        (registry, "c1 discover \"orders\"", "c1 discover orders"),
        (registry, "c1> discover “orders”", "c1 discover orders"),
        ("system = 'raft'", "partition s1, s2 | s3, s4, s5", "partition s1 s2 | s3 s4 s5"),
        ("system = 'raft'", "partition leader, c1", "partition leader c1"),
        ("system = 'raft'", "member joint s1, s2, s3", "member joint s1,s2,s3"),
        ("system = 'raft'", "c1 put x −1\n  to leader", "c1 put x -1 to leader"),
        ("system = 'multipaxos'", "leader members s1, s2", "leader members s1,s2"),
        ("system = 'zookeeper'", "c1 create “/a” “b c” –e", "c1 create -e /a b c"),
        (
            "system = 'zookeeper'",
            "c1 multi create /a;\n create /b",
            "c1 multi create /a; create /b",
        ),
        ("system = 'zookeeper'", "c1 create /a say “b” –no", "c1 create /a \"say “b” –no\""),
        ("system = 'zookeeper'", "c1 zkCli.sh <<EOF\ncreate /a 1\nEOF", "c1 create /a 1"),
    ] {
        let run = file::read(fields).unwrap();
        for path in PATHS {
            let [pasted, plain] =
                [pasted, plain].map(|it| digest(&run, 3 * SECOND, &[it.into()], path));
            assert_eq!(pasted, Ok(plain.unwrap()), "{fields} {path:?}");
        }
    }
}

/// Asserts that a text does what these plain commands do, on each of the paths.
fn assert_reads_as(fields: &str, pasted: &str, plain: &[&str], paths: &[InputPath]) {
    let run = file::read(fields).unwrap();
    let plain: Vec<String> = plain.iter().map(|it| (*it).to_owned()).collect();
    for &path in paths {
        let expected = digest(&run, 3 * SECOND, &plain, path).expect("the plain form is valid");
        let actual = digest(&run, 3 * SECOND, &[pasted.to_owned()], path);
        assert_eq!(actual, Ok(expected), "{pasted:?} on {path:?}");
    }
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn separators_begin_commands() {
    let replicated = "system = 'redis'\nconfig = { deployment = 'sentinel', think = 'off' }";
    for (fields, pasted, plain) in [
        (REDIS, "c1 DEL a; SET k v", &["c1 DEL a", "c1 && SET k v"][..]),
        (REDIS, "c1 DEL a;SET k v;", &["c1 DEL a", "c1 && SET k v"]),
        (REDIS, "c1 DEL a；SET k v", &["c1 DEL a", "c1 && SET k v"]),
        (REDIS, "c1 SET k 1;\nINCR k;", &["c1 SET k 1", "c1 && INCR k"]),
        (REDIS, "c1 SET k a;b ; c2 GET k", &["c1 SET k 'a;b'", "c2 GET k"]),
        (REDIS, "c1 redis-cli DEL a; # note", &["c1 DEL a"]),
        (REDIS, "c1 DEL a;", &["c1 DEL a"]),
        (REDIS, "c1 redis-cli GET a # or; DEL a", &["c1 GET a"]),
        (replicated, "c1 s2:6379> GET a; GET b", &["c1 -h s2 GET a", "c1 && -h s2 GET b"]),
        (ETCD, "c1 put a 1; txn then get a; get b", &["c1 put a 1", "c1 && txn then get a; get b"]),
        (ETCD, "crash s1; c1 put A B", &["crash s1", "c1 put A B"]),
        (ZOOKEEPER, "c1 create /a x y; ls /", &["c1 create /a x y", "c1 ls /"]),
        (ZOOKEEPER, "c1 create /a x -e;", &["c1 create -e /a x"]),
        (
            ZOOKEEPER,
            "c1 multi create /a;\ncreate /b;\ncreate /c",
            &["c1 multi create /a; create /b; create /c"],
        ),
        ("system = 'registry'", "i1 fail; crash i2", &["i1 fail", "crash i2"]),
        (RAFT, "c1 put x 1;c2 get x", &["c1 put x 1", "c2 get x"]),
        (RAFT, "c1 get x; cut s1 > s2; crash s3", &["c1 get x", "cut s1 > s2", "crash s3"]),
        (RAFT, "partition s1 | s2 && crash s3;", &["partition s1 | s2", "crash s3"]),
    ] {
        assert_reads_as(fields, pasted, plain, &[InputPath::Link, InputPath::Inject]);
    }
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn replaces_lookalikes_in_syntax() {
    for (fields, pasted, plain) in [
        (ETCD, "ｃ１\u{3000}ｐｕｔ ｋ 好，", "c1 put 'ｋ' '好，'"),
        (ETCD, "c1 get a ーーlimit＝１", "c1 get a --limit=1"),
        (ETCD, "c1 put a ＂b c＂", "c1 put a 'b c'"),
        (REDIS, "c1 －h s1 SET k Ａ ＥＸ １０", "c1 -h s1 SET k 'Ａ' EX 10"),
        (ZOOKEEPER, "c1 create /a x －ｅ", "c1 create -e /a x"),
        (RAFT, "c1 put x 1 to ｓ２", "c1 put x 1 to s2"),
        (RAFT, "partition s1，s2｜ｓ３、s4", "partition s1 s2 | s3 s4"),
        (RAFT, "skew s1 －１．５s", "skew s1 -1.5s"),
    ] {
        assert_reads_as(fields, pasted, &[plain], &[InputPath::Link, InputPath::Inject]);
    }
    // A file cannot hold these characters.
    for (fields, pasted, plain) in [
        (ETCD, "c1 del a \u{200b}--prefix", "c1 del a --prefix"),
        (ETCD, "c1 del a \u{ad}\u{ad}prefix", "c1 del a --prefix"),
        (REDIS, "\u{feff}c1 DEL a\u{200e}", "c1 DEL a"),
    ] {
        assert_reads_as(fields, pasted, &[plain], &[InputPath::Inject]);
    }
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn signs_and_lookalikes_stay_in_data() {
    for (fields, bare, quoted) in [
        (REDIS, "c1 SET k a;info", "c1 SET k 'a;info'"),
        (REDIS, "c1 SET k color:red;", "c1 SET k 'color:red;'"),
        (REDIS, "c1 SET k | NX", "c1 SET k '|' NX"),
        (REDIS, "c1 DEL a|b c&d", "c1 DEL 'a|b' 'c&d'"),
        (REDIS, "c1 SET k －x", "c1 SET k '－x'"),
        (ETCD, "c1 put コーヒー 你好；", "c1 put 'コーヒー' '你好；'"),
        (ETCD, r"c1 put a b\;", "c1 put a 'b;'"),
        (ZOOKEEPER, "c1 create /a b=1; c > 2 && d;", "c1 create /a 'b=1; c > 2 && d;'"),
        (ZOOKEEPER, "c1 create /a up; leader elected", "c1 create /a 'up; leader elected'"),
    ] {
        assert_reads_as(fields, bare, &[quoted], &[InputPath::Link, InputPath::Inject]);
    }
}

#[test]
#[ignore = "slow: plays many spellings of each command"]
fn quoted_data_survives_link() {
    for (fields, text, straightened) in [
        (ETCD, "c1 put a '“b” –w'", "c1 put a '\"b\" -w'"),
        (REDIS, "c1 DEL 'a;' GET b", "c1 DEL a; GET b"),
        (ZOOKEEPER, "c1 create /a 'b; ls /'", "c1 create /a b; ls /"),
        (ZOOKEEPER, r#"c1 create /a say "b; ls /""#, "c1 create /a say b; ls /"),
        (ZOOKEEPER, "c1 create /a 'b －e'", "c1 create -e /a b"),
        (REDIS, "c1 SET a '“b”'", "c1 SET a '\"b\"'"),
        ("system = 'zookeeper'", "c1 create /a '“b”'", "c1 create /a b"),
        ("system = 'zookeeper'", "c1 create /a 'b –e'", "c1 create -e /a b"),
    ] {
        let run = file::read(fields).unwrap();
        let mut sim = Sim::played(&SavedRun { until_us: 3 * SECOND, ..run.clone() });
        sim.intervene(text);
        sim.run_for(300 * MS);
        let [replayed, other] = [text, straightened]
            .map(|it| digest(&run, 3 * SECOND, &[it.into()], InputPath::Inject));
        assert_eq!(replayed, Ok(sim.0.position().digest), "{text}");
        assert_ne!(replayed, other, "{text}");
    }
}

#[test]
fn refuses_ambiguous_text() {
    for (fields, text, cause) in [
        (ETCD, "c1 put a “b c", "not part of a pair"),
        (ETCD, "c1 del app/ –prefx", "unknown flag: --prefx"),
        (ETCD, "c1 put a 1\nptu b 2", "“ptu b 2” is not a command"),
        (ETCD, "c1 del a\nz", "“z” is not a command"),
        (ETCD, "c1 txn then put a 1\nput b 2", "Separate the requests"),
        (ETCD, "c1 put a \"1\n2\"", "continues on the next line"),
        (ETCD, "c1 txn <<EOF value(\"a\") = \"1\" put a 2 EOF", "here-document"),
        (ETCD, "c1 txn <<<'value(\"a\") = \"1\" put a 2 put a 3 '", "after a comparison"),
        (REDIS, "c1 DEL a # keep b", "has no comments"),
        (REDIS, "c1 DEL a\nHSET b c d", "“HSET b c d” is not a command"),
        (REDIS, "c1 DEL a\n-h s1 HSET b", "“-h s1 HSET b” is not a command"),
        (REDIS, "c1 DEL a; HSET b c d", "“HSET b c d” after ; is not a command"),
        (REDIS, "c1 s1:6379> DEL a && b", "“b” after && is not a command"),
        (REDIS, "c1 DEL a | grep b", "shell's |"),
        (REDIS, "c1 DEL a ｜｜ GET b", "shell's ||"),
        (REDIS, "c1 DEL a > b", "shell's >"),
        (ETCD, "c1 me@host:~$ etcdctl del app/ －－prefx", "unknown flag: --prefx"),
        (ZOOKEEPER, "c1 create /a 1 | ls /", "shell's |"),
        (ETCD, "c1 del app/ －－ prefix", "stands alone"),
        (REDIS, "c1 DEL a;; GET b", "Enter a command after ;"),
        (ZOOKEEPER, "c1 multi create /a；create /b", "full-width"),
        (ZOOKEEPER, "c1 create '/a;'", "cannot end with ;"),
        (RAFT, "c1 put x 1 | get x", "shell's |"),
        (RAFT, "partition s1; s2", "“s2” after ; is not a command"),
        (REDIS, "c1 redis-cli SET a $VALUE", "shell's $"),
        (REDIS, "c1 -h localhost HSET b c d", "unknown command"),
        ("system = 'zookeeper'", "c1 create /a 1\nCreated /a", "“Created /a” is not a command"),
        ("system = 'raft'", "partition s1 s2, s3 s4 s5", "Separate the groups with |"),
    ] {
        let run = from_file(fields, &[text]);
        let state = Sim::played(&run).frame().script.remove(0).state;
        let has_cause = matches!(&state, ActionStatus::Refused(reason) if reason.contains(cause));
        assert!(has_cause, "{text}: {state:?}");
    }
}

#[test]
fn error_uses_original_action_number() {
    let run = from_file("system = 'raft'", &["crash s1\ncrash s2", "explode s3"]);
    assert!(play(&run).err().unwrap().starts_with("Action 2: Unknown action"));
}

#[test]
fn multiline_command_is_atomic() {
    let mut sim = Sim::played(&from_file("system = 'raft'", &[]));
    let before = sim.0.position();
    let refused = sim.0.intervene("crash s1\nrestart s1\nrestart s1").unwrap_err().0;
    assert!(refused.starts_with("In “restart s1”"), "{refused}");
    assert_eq!(sim.0.position(), before);
    sim.intervene("crash s1\nrestart s1");
    assert_eq!(sim.0.save(OpensAt::Start).interventions.len(), 2);
}

#[test]
fn unsorted_multiline_actions_run_on_time() {
    let text = "system = 'raft'\nuntil = '2s'\n[[action]]\nat = '2s'\ndo = 'pause s3'\n\
                [[action]]\nat = '1s'\ndo = '''\ncrash s1\ncrash s2\n'''";
    let script = play(&run_format::read(text).unwrap()).unwrap().frame().script;
    let states: Vec<ActionStatus> = script.into_iter().map(|action| action.state).collect();
    assert_eq!(states, [2, 1, 1].map(|seconds| ActionStatus::Done(seconds * SECOND)));
}

#[test]
fn trace_executes_every_line() {
    let run = from_file(ETCD, &["c1 put a 1\nput b 2"]);
    let summary = trace(&run, run.until_us).pop().unwrap();
    assert_eq!(summary["summary"]["digest"], Sim::played(&run).0.position().digest);
}

/// Release 6c36164c recorded such keys without quotes, and played the run to this digest.
#[test]
fn separator_in_recorded_intervention_stays_data() {
    let text = "system = 'redis'\nuntil = '1s'\n\
                [[intervention]]\nat = '100ms'\ndo = 'c1 DEL a; SET k v'\n\
                [[intervention]]\nat = '200ms'\ndo = 'c1 DEL b | c'";
    let mut sim = Sim::played(&run_format::read(text).unwrap());
    assert_eq!(sim.frame().skipped, []);
    assert_eq!(sim.0.position().digest, "e212c98c7984a7b8");
}
