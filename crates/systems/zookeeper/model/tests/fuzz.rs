//! A fuzz run with a rare cause of a stall.

use synod_zookeeper_model::FUZZER;
use verify::fuzz::Report;

/// A server outside the healthy quorum resends its vote as often as the others, but a second
/// earlier. The healthy server that receives it never resends its own, until all faults are healed.
#[test]
fn vote_resend_blocked_by_faulty_server_is_expected() {
    let outcome = (FUZZER.run)(1_191_902, None);
    assert_eq!(outcome.failure, None);
    let mut report = Report::new(FUZZER.coverage_goals, FUZZER.stall_causes);
    report.add(&outcome);
    let counts = report.stalls.iter().zip(FUZZER.stall_causes);
    let causes: Vec<_> =
        counts.filter(|(count, _)| count.times > 0).map(|(_, it)| it.name).collect();
    assert_eq!(causes, ["vote resend suppressed"]);
}
