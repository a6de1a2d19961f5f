//! Configuration files of real servers are recognised, and the suggested scenario opens.

use run_format::SavedRun;
use synod_catalog::ReadError;
use synod_catalog::links::{Link, LinkContent};

fn read_run(text: &str) -> Result<SavedRun, ReadError> {
    let content = Link::parse_file(text).content;
    if let LinkContent::Unreadable(unreadable) = &content {
        return Err(unreadable.error());
    }
    let LinkContent::Runs(runs) = content else { panic!("not a scenario: {text}") };
    Ok(runs.first)
}

const ETCD: &str = "# This is the configuration file for the etcd server.
name: 'infra1'
data-dir: /var/lib/etcd
snapshot-count: 10000
# election-timeout: 9
heartbeat-interval: 500 # ms
election-timeout: 5000
initial-cluster: a=http://10.0.0.1:2380,b=http://10.0.0.2:2380,c=http://10.0.0.3:2380,c=http://c:2380
initial-cluster-state: 'new'
pre-vote: false
auto-compaction-mode: periodic
auto-compaction-retention: \"1\"
";

const ETCD_COMPOSE: &str = "services:
  etcd1:
    image: quay.io/coreos/etcd:v3.5.9
    command: etcd --name etcd1 --heartbeat-interval=250
  etcd2:
    image: \"bitnami/etcd\"
    environment:
      - ETCD_ELECTION_TIMEOUT=2500
  viewer:
    image: example/etcd-viewer
";

const SENTINEL: &str = "port 26379
sentinel monitor mymaster 127.0.0.1 6379 4
sentinel down-after-milliseconds mymaster 5000
sentinel failover-timeout mymaster 60000
";

const REDIS_COMPOSE: &str = "services:
  master:
    image: redis:7
  replica:
    image: redis:7
    command: redis-server --replicaof master 6379
  redis-sentinel:
    image: redis:7
    command: [\"redis-sentinel\", \"/etc/sentinel.conf\"]
";

const ZOO: &str = "tickTime=2000
dataDir=/var/lib/zookeeper
initLimit=5
syncLimit=2
server.1=zoo1:2888:3888
server.2=zoo2:2888:3888;2181
server.3=zoo3:2888:3888
server.4=zoo4:2888:3888:observer
";

const EUREKA: &str = "server.port=8761
eureka.instance.leaseRenewalIntervalInSeconds=5
eureka.instance.lease-expiration-duration-in-seconds=15
eureka.server.enable-self-preservation=false
eureka.server.renewal-percent-threshold=0.49
eureka.client.registry-fetch-interval-seconds=5
";

const EUREKA_YAML: &str = "eureka:\n  server:\n    eviction-interval-timer-in-ms: 4000\n";

/// A file, its description, its system, and the settings of the suggested scenario.
const FILES: &[(&str, &str, &str, &str)] = &[
    (
        ETCD,
        "a configuration file of etcd",
        "etcd",
        "servers=3 heartbeat-interval=500ms election-timeout=5000ms pre-vote=off snapshot-count=10000",
    ),
    (
        ETCD_COMPOSE,
        "a Compose file",
        "etcd",
        "servers=2 heartbeat-interval=250ms election-timeout=2500ms",
    ),
    (
        SENTINEL,
        "a configuration file of Redis Sentinel",
        "redis",
        "persistence=off deployment=sentinel sentinels=4 quorum=4 down-after=5000ms failover-timeout=60000ms",
    ),
    (
        "appendonly yes\nappendfsync always\n",
        "a configuration file of Redis",
        "redis",
        "persistence=always",
    ),
    (
        "min-slaves-to-write 1\nmin-slaves-max-lag 5\n",
        "a configuration file of Redis",
        "redis",
        "persistence=off deployment=sentinel down-after=30s failover-timeout=3min min-replicas-to-write=1 min-replicas-max-lag=5s",
    ),
    (
        REDIS_COMPOSE,
        "a Compose file",
        "redis",
        "persistence=off deployment=sentinel servers=2 sentinels=1 quorum=1 down-after=30s failover-timeout=3min",
    ),
    (
        ZOO,
        "a configuration file of ZooKeeper",
        "zookeeper",
        "servers=3 observers=1 tick=2000ms init-limit=5 sync-limit=2 snapshot-count=100000 ttl-nodes=off container-check=60s",
    ),
    (
        "services:\n  zk:\n    image: zookeeper:3.9\n    environment:\n      ZOO_TICK_TIME: 3000\n",
        "a Compose file",
        "zookeeper",
        "servers=1 tick=3000ms init-limit=5 sync-limit=2 snapshot-count=100000 ttl-nodes=off container-check=60s",
    ),
    (
        EUREKA,
        "a configuration file of Eureka",
        "registry",
        "backend=available heartbeat=5s ttl=15s eviction-interval=60s doubled-lease=on self-preservation=off renewal-percent=49 expected-heartbeat=30s poll-interval=5s",
    ),
    (
        EUREKA_YAML,
        "a configuration file of Eureka",
        "registry",
        "backend=available heartbeat=30s ttl=90s eviction-interval=4000ms doubled-lease=on expected-heartbeat=30s",
    ),
    (
        "dataDir=data\nclientPort=2181\n",
        "a configuration file of ZooKeeper",
        "zookeeper",
        "servers=1 tick=3000ms snapshot-count=100000 ttl-nodes=off container-check=60s",
    ),
    (
        "bind 127.0.0.1\nport 6379\ndaemonize yes\n",
        "a configuration file of Redis",
        "redis",
        "persistence=off",
    ),
    (
        "listen-client-urls: http://localhost:2379\n",
        "a configuration file of etcd",
        "etcd",
        "servers=1",
    ),
    (
        "services:\n  a:\n    image: redis\n  b:\n    image: redis\n  c:\n    image: redis\n    command: >\n      sh -c \"redis-sentinel /s.conf\"\n",
        "a Compose file",
        "redis",
        "persistence=off deployment=sentinel servers=2 sentinels=1 quorum=1 down-after=30s failover-timeout=3min",
    ),
    ("services:\n  db:\n    image: postgres\n", "a Compose file", "raft", ""),
];

/// The first sentence of the error, and the suggested run, which opens without a warning.
fn suggestion(text: &str) -> (String, run_format::SavedRun) {
    let error = read_run(text).expect_err("not a scenario");
    let scenario = error.suggestion.as_ref().unwrap_or_else(|| panic!("{error}"));
    let run = read_run(scenario).unwrap_or_else(|reason| panic!("{reason}: {scenario}"));
    let opened = synod_catalog::open(&run);
    assert_eq!(
        opened.unwrap_or_else(|reason| panic!("{reason}: {scenario}")).setup().warnings(),
        []
    );
    (error.message, run)
}

#[test]
fn suggests_matching_settings() {
    for (text, description, system, expected) in FILES {
        for text in [(*text).to_owned(), text.replace('\n', "\r\n")] {
            let (sentence, run) = suggestion(&text);
            assert!(sentence.starts_with(&format!("This is {description}, not")), "{sentence}");
            let settings = run.config.iter().map(|it| format!("{}={}", it.key, it.value));
            let settings = settings.collect::<Vec<_>>().join(" ");
            assert_eq!((&*run.system, &*settings), (*system, *expected));
        }
    }
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn suggested_scenario_is_valid_for_extreme_values() {
    for (text, ..) in FILES {
        let mut suggested = 0;
        let is_digit = |it: char| it.is_ascii_digit();
        for number in text.split(|it| !is_digit(it)).filter(|it| !it.is_empty()) {
            for other in ["0", "7", "99999999", "18446744073709551615"] {
                let changed = text.replace(number, other);
                if read_run(&changed).is_err_and(|error| error.suggestion.is_some()) {
                    suggestion(&changed);
                    suggested += 1;
                }
            }
        }
        assert_eq!(0 < suggested, text.contains(is_digit), "suggestions for variants of:\n{text}");
    }
}

#[test]
fn rejected_value_becomes_comment() {
    let error = read_run("tickTime=2000\nsyncLimit=500\n").expect_err("not a scenario");
    let comment =
        "# sync-limit = 500 is left out. Setting “sync-limit”: enter a whole number from 1 to 100";
    assert!(error.to_string().lines().any(|line| line == comment), "{error}");
}

#[test]
fn missing_value_gets_real_default() {
    let compose = "services:\n  a:\n    image: zookeeper:3.8\n  b:\n    image: zookeeper:3.8\n";
    let error = read_run(compose).expect_err("not a scenario").to_string();
    let expected = "servers = 2 # lines 3, 5\ntick = \"2000ms\" # not found, so the real default\n";
    assert!(error.contains(expected), "{error}");
}

/// The suggested scenario for a file.
fn scenario(text: &str) -> String {
    suggestion(text);
    read_run(text).expect_err("not a scenario").suggestion.expect("it has just opened")
}

#[test]
fn reads_members_as_images_write_them() {
    let anchors = "x-node: &node
  image: bitnami/zookeeper:3.9
  restart: always
services:
  a:
    <<: *node
  b: *node
  c:
    <<: [*node]
  kafka:
    <<: *node
    image: bitnami/kafka
";
    let redis = "services:
  master:
    image: &image bitnami/redis
    environment: [REDIS_REPLICATION_MODE=master]
  replica:
    image: *image
    deploy:
      replicas: 3
";
    let cases = [
        (
            "ZOOKEEPER_SERVER_ID=2\nZOOKEEPER_SERVERS=\"n:2888:3888;s:2888:3888;w:2888:3888\"",
            "servers = 3 # line 2",
        ),
        (
            "ZOO_SERVERS=0.0.0.0:2888:3888,b:2888:3888::2\nZOO_SERVERS=a:2888:3888,0.0.0.0:2888:3888",
            "servers = 2 # lines 1, 2",
        ),
        (
            "ZOO_SERVERS: server.1=a:2888:3888;2181 server.2=b:2888:3888;2181",
            "servers = 2 # line 1",
        ),
        (
            "ZOO_SERVERS: >-\n  a:2888:3888\n  b:2888:3888\n  c:2888:3888:observer",
            "observers = 1 # line 1",
        ),
        (
            "server.1=[::1]:2888:3888\nserver.2=[::2]:2888:3888:observer",
            "observers = 1 # lines 1, 2",
        ),
        (
            "command:\n  - --initial-cluster\n  - a=http://a,b=http://b\n  - --debug",
            "servers = 2 # line 2",
        ),
        (
            "x-env: &env\n  ZOO_TICK_TIME: 9\nenv:\n  ZOO_TICK_TIME: 500\n  <<: *env",
            "tick = \"500ms\" # line 4",
        ),
        ("ZOO_TICK_TIME=${TICK}", "#   ZOO_TICK_TIME, line 1"),
        (
            "services:\n  a:\n    image: redis\n  b:\n    image: redis\n    command:\n      - redis-sentinel",
            "sentinels = 1 # line 5",
        ),
        (anchors, "servers = 3 # line 2"),
        (redis, "servers = 4 # lines 3, 6, 8"),
    ];
    for (text, expected) in cases {
        assert!(scenario(text).lines().any(|line| line == expected), "{}", scenario(text));
    }
}

#[test]
fn empty_value_counts_as_absent() {
    let alone = "name: solo\nlisten-client-urls: http://localhost:2379\n";
    assert!(scenario(alone).contains("servers = 1 # not found, so the real default"));
    for empty in ["initial-cluster:", "initial-cluster: ''", "initial-cluster: ~", "discovery="] {
        assert_eq!(scenario(&format!("{alone}{empty}\n")), scenario(alone), "{empty}");
    }
}

#[test]
fn unread_size_is_not_guessed() {
    for text in [
        "ZOO_TICK_TIME=2000\nZOO_SERVERS=${MEMBERS}\n",
        "tickTime=2000\ndynamicConfigFile=/conf/zoo.cfg.dynamic\n",
        "kind: Pod\nspec:\n  containers:\n    - image: zookeeper\n",
        "kind: StatefulSet\nspec:\n  replicas: {{ .Values.size }}\n  containers:\n    - image: zookeeper\n",
        "initial-cluster: ${MEMBERS}\n",
        "sentinel monitor mymaster 127.0.0.1 6379 2\n",
    ] {
        let scenario = scenario(text);
        assert!(scenario.contains("# servers: not found, so Synod's default"), "{scenario}");
        assert!(!scenario.contains("servers ="), "{scenario}");
    }
}

/// A manifest whose container has this image and this environment.
fn manifest(image: &str, environment: &str) -> String {
    let environment = environment.replace('\n', "\n        ");
    format!(
        "kind: Deployment
spec:
  replicas: 1
  template:
    spec:
      containers:
      - image: {image}
        env:
        {environment}
"
    )
}

#[test]
fn reads_environment_of_a_pod() {
    let zookeeper = "confluentinc/cp-zookeeper:7.5.0";
    for environment in [
        "- name: ZOOKEEPER_TICK_TIME\n  value: \"500\"",
        "- name: OTHER\n- value: '500'\n  name: ZOOKEEPER_TICK_TIME\n- value: 7\n  name: LAST",
        "- name: ZOOKEEPER_TICK_TIME\n  value: |-\n    500",
        "- {value: 500, name: ZOOKEEPER_TICK_TIME}",
        "  [{name: OTHER, value: 7}, {name: ZOOKEEPER_TICK_TIME, value: 500}]",
    ] {
        let scenario = scenario(&manifest(zookeeper, environment));
        assert!(scenario.contains("servers = 1 # lines 3, 7\ntick = \"500ms\""), "{scenario}");
    }
    for (image, name, value, setting) in [
        (zookeeper, "ZOOKEEPER_SERVERS", "a:2888:3888;b:2888:3888", "servers = 2"),
        ("zookeeper", "ZOO_SERVERS", "server.1=a:2888:3888 server.2=b:2888:3888", "servers = 2"),
        ("etcd", "ETCD_INITIAL_CLUSTER", "a=http://a:2380,b=http://b:2380", "servers = 2"),
        ("etcd", "ETCD_PRE_VOTE", "\"false\"", "pre-vote = \"off\""),
        ("redis-sentinel", "REDIS_SENTINEL_DOWN_AFTER_MILLISECONDS", "9000", "\"9000ms\""),
        ("app", "EUREKA_CLIENT_REGISTRYFETCHINTERVALSECONDS", "8", "poll-interval = \"8s\""),
    ] {
        let scenario = scenario(&manifest(image, &format!("- name: {name}\n  value: {value}")));
        assert!(scenario.contains(setting), "{scenario}");
    }
}

#[test]
fn lists_unread_variables_of_a_pod() {
    for (name, value) in [
        ("ZOO_TICK_TIME", "valueFrom:\n    configMapKeyRef: {name: zoo, key: a}"),
        ("ZOO_TICK_TIME", "value: $(TICK)"),
        ("ZOO_AUTOPURGE_PURGEINTERVAL", "value: '1'"),
    ] {
        let scenario = scenario(&manifest("zookeeper", &format!("- name: {name}\n  {value}")));
        assert!(scenario.ends_with(&format!("not used:\n#   {name}, line 9")), "{scenario}");
    }
}

#[test]
fn names_used_lines_and_unused_keys() {
    let text = "eureka.client.registryFetchIntervalSeconds=8\r
ribbon.ServerListRefreshInterval=4000\r
ribbon.ReadTimeout=500\r
server.port=8080\r
";
    let scenario = scenario(text);
    let end = "poll-interval = \"8s\" # line 1
balancer-cache = \"4000ms\" # line 2

# These keys were not used:
#   ribbon.ReadTimeout, line 3";
    assert!(scenario.ends_with(end), "{scenario}");
}

#[test]
fn nested_aliases_stay_small() {
    let level = |level: usize| {
        format!("x-{level}: &a{level}\n  <<: [{}]\n", format!("*a{}, ", level - 1).repeat(9))
    };
    let levels: String = (1..30).map(level).collect();
    let text = format!("tickTime: 2000\nx-0: &a0\n  key: value\n{levels}");
    assert!(scenario(&text).contains("tick = \"2000ms\" # line 1"));
}

#[test]
fn broken_scenarios_keep_their_errors() {
    for text in [
        "system = \"etcd\"\nheartbeat-interval = 100\nelection-timeout = 1000\n",
        "[config]\nheartbeat-interval = 100\nelection-timeout = 1000\n",
        "title = \"Eureka and Sentinel\"\n",
        "Dear all,\nplease restart the server.\n",
    ] {
        assert_eq!(read_run(text), run_format::read(text).map_err(Into::into));
    }
}

#[test]
fn only_matching_services_give_settings() {
    let app = "  app:\n    image: shop\n    environment:\n      APP_ELECTION_TIMEOUT: 5000\n      APP_HEARTBEAT_INTERVAL: 9\n";
    let etcd = scenario(&format!("{ETCD_COMPOSE}{app}"));
    assert!(etcd.contains("election-timeout = \"2500ms\""), "{etcd}");

    let inline =
        "  zk:\n    image: zookeeper\n    environment: {ZOO_TICK_TIME: 500, ZOO_INIT_LIMIT: 20}\n";
    let zookeeper = scenario(&format!("services:\n{app}{inline}"));
    assert!(zookeeper.contains("init-limit = 20"), "{zookeeper}");

    let unclear = read_run(&format!("services:\n{app}  store:\n    build: .\n")).unwrap_err();
    assert!(unclear.message.contains("cannot tell"), "{unclear}");
    assert_eq!(unclear.suggestion, None);
}

#[test]
fn progress_interval_is_read_with_and_without_a_unit() {
    for value in ["5s", "5000000000"] {
        let text = format!("{ETCD}experimental-watch-progress-notify-interval: {value}\n");
        let advice = read_run(&text).unwrap_err().to_string();
        assert!(advice.contains("\nwatch-progress-notify-interval = \"5s\""), "{advice}");
    }
}
