//! After a fuzz run of Multi-Paxos, no client waits for ever and all replicas have one state.

use kv_store::Phase;
use multipaxos::{Node, Server};
use multipaxos_model::MultiPaxos;

use super::{FuzzRun, all_equal, fuzz};

fn servers(run: &FuzzRun) -> impl Iterator<Item = &Server> {
    run.nodes().filter_map(Node::server)
}

#[test]
#[ignore = "slow: plays many seeds"]
fn clients_finish_and_replicas_converge() {
    let (seeds, mut executed) = (test_tier::pick(20, 1_000), 0);
    fuzz("multipaxos", &MultiPaxos, 0..seeds, |mut run| {
        for client in run.clients() {
            run.eventually("a client finishes its request", 10, |run| {
                let client = run.world().process(client).and_then(|it| it.get::<Node>().client());
                client.is_some_and(|client| *client.phase() == Phase::Idle)
            });
        }
        run.pause_clients();
        run.eventually("all replicas have one state", 2, |run| {
            all_equal(servers(run).map(|server| server.replica().state()))
        });
        executed += servers(&run).next().unwrap().replica().executed().0;
    });
    assert!(20 * seeds < executed, "the runs executed only {executed} slots");
}
