//! After a fuzz run of PBFT, every request completes, although Byzantine replicas remain.

use pbft_model::{Pbft, Store};
use system_api::outputs;

use super::fuzz;

type Node = pbft::Node<Store>;
type Output = pbft::Output<Store>;

#[test]
#[ignore = "slow: plays many seeds"]
fn every_request_completes() {
    let (seeds, mut completed) = (test_tier::pick(10, 500), 0);
    fuzz("pbft", &Pbft, 0..seeds, |mut run| {
        for client in run.clients() {
            run.eventually("a client gets its reply", 600, |run| {
                let client = run.world().process(client).and_then(|it| it.get::<Node>().client());
                client.is_some_and(|client| client.pending().is_none())
            });
        }
        let outputs = outputs(&run.events);
        completed += outputs.filter(|(_, it)| matches!(it, Output::Completed(..))).count() as u64;
    });
    assert!(6 * seeds < completed, "the runs answered only {completed} requests");
}
