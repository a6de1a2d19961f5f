//! The captions of moves that were once told wrongly, and the moves that once missed a hearer.

use scene::{Panel, Window};

use super::{board, make};

const THREE: &[(&str, &str)] = &[("servers", "3")];
const WITH_SPARE: &[(&str, &str)] = &[("servers", "3"), ("spare", "1"), ("noop", "on")];
const ELECT: &str = "timeout s1 heard by all";

/// The caption of the last of these moves, which are separated by `;`.
fn caption(system: &str, settings: &[(&str, &str)], moves: &str) -> String {
    let mut sim = board(system, settings);
    moves.split("; ").map(|command| make(&mut sim, command)).reduce(|_, last| last).unwrap()
}

#[test]
fn raft_tells_what_is_so() {
    for (moves, expected) in [
        (
            "c1 put x 7 to s1 heard by all; timeout s2 heard by all; send s2 heard by s3",
            "s2 does not know yet that entry 1 is committed.",
        ),
        (
            "c1 put x 7 to s1 heard by nobody; c1 put x 8 to s1 heard by all",
            "heard by all. All entries up to 2 are committed.",
        ),
        (
            "c1 put x 6 to s1 heard by all without replies; c1 put x 7 to s1 heard by all",
            "heard by nobody. Nothing new goes to s2 and s3 until the leader has an earlier reply.",
        ),
        (
            "c1 put x 7 to s1 heard by nobody; timeout s2 heard by s3; c1 put x 8 to s2 heard by s3; \
             timeout s3 heard by all; send s3 heard by s1",
            "s1 overwrites entry 1.",
        ),
        ("crash s1; timeout s2 heard by all", "s2 wins term 2, heard by s3."),
        ("isolate s3; timeout s2 heard by s1 s3", "The network loses it on its way to s3."),
        (
            "c1 put x 7 to s1 heard by s2; timeout s2 heard by all; send s2>s3#2",
            "s3 rejects it: it has no entry 1.",
        ),
    ] {
        let caption = caption("raft", THREE, &format!("{ELECT}; {moves}"));
        assert!(caption.ends_with(expected), "{moves}: {caption}");
    }
}

#[test]
fn read_tells_its_value() {
    let moves = format!("{ELECT}; c1 put x 7 to s1 heard by all; c1 get x to s1 heard by all");
    let caption = caption("raft", &[("noop", "on"), ("reads", "read-index")], &moves);
    assert!(caption.ends_with("c1 reads 7."), "{caption}");
}

#[test]
fn change_of_members_reaches_a_follower_that_lags() {
    let mut sim = board("raft", WITH_SPARE);
    make(&mut sim, &format!("{ELECT}; send s1 heard by all; c1 put x 1 to s1 heard by s2"));
    make(&mut sim, "member add s4 to s1 heard by s3 s4");
    let Panel::Log(log) = &sim.scene(Window::default()).panels[0] else { panic!("Raft has logs") };
    assert_eq!(log.rows[2].length, 3);
}

#[test]
fn rejected_command_is_told_as_that() {
    let caption =
        caption("raft", WITH_SPARE, &format!("{ELECT}; member add s4 to s1 heard by all"));
    assert!(
        caption.starts_with("s1 rejects “") && caption.ends_with("in its term yet."),
        "{caption}"
    );
}

#[test]
fn forwarded_request_reaches_its_hearer() {
    let mut sim = board("pbft", &[]);
    make(
        &mut sim,
        "s2 change-view heard by s1 s3; s3 change-view heard by s1 s2; send s2 heard by s1",
    );
    let caption = make(&mut sim, "c1 put x 1 heard by s2");
    let heard = sim.whiteboard().last_move().unwrap().audience.heard;
    assert_eq!(sim.setup().config().roster.ids(heard), ["s2"], "{caption}");
}

#[test]
fn new_primary_sends_no_prepare() {
    let moves = "c1 put x 1 heard by all; send all prepare heard by s2 s3; crash s1; \
                 s2 change-view heard by all; \
                 s3 change-view heard by all; send all new-view; send all prepare";
    let caption = caption("pbft", &[], moves);
    assert!(caption.starts_with("s3 and s4 send PREPARE"), "{caption}");
}

#[test]
fn wait_for_an_expiry_ends_on_it() {
    let mut sim = board("zookeeper", &[]);
    make(&mut sim, "c1 elect /e heard by all\nsend c1\nc2 elect /e heard by all\nsend c2\nsend c2");
    // An ordinary wait would end on this reply.
    make(&mut sim, "c2 get /e heard by all without replies");
    let caption = make(&mut sim, "wait for expiry of c1 heard by all but c1");
    assert!(caption.contains("without c1. The session of c1 expires."), "{caption}");
    let notification = &sim.whiteboard().offers(Some(4))[0].command;
    let caption = make(&mut sim, notification);
    assert!(caption.starts_with("c2 gets a notification from s"), "{caption}");
    let refusal = sim.what_if("wait for expiry of c2 heard by all").unwrap_err().to_string();
    assert!(refusal.starts_with("No session of c2 expires"), "{refusal}");
}

#[test]
fn moves_are_read_as_people_type_them() {
    for (system, typed, stored) in [
        ("raft", "c1 put x 7, to s1, heard by s2", "c1 put x 7 to s1 heard by s2"),
        ("raft", "c1 put x 7 to S1 heard by S2", "c1 put x 7 to s1 heard by s2"),
        ("paxos", "c1 propose x to P1 heard by a1", "c1 propose x to p1 heard by a1"),
        ("raft", "timeout s5 heard by “s3” “s4”", "timeout s5 heard by s3 s4"),
        ("raft", "“timeout s5 heard by s3 s4”", "timeout s5 heard by s3 s4"),
        ("raft", "timeout s5 heard by: s3", "timeout s5 heard by s3"),
        ("raft", "timeout s5 heard only by s3", "timeout s5 heard by s3"),
        ("raft", "timeout s5 to s3 s4", "timeout s5 heard by s3 s4"),
        ("raft", "timeout s5 heard by everyone", "timeout s5 heard by all"),
        ("raft", "timeout s5 heard by none", "timeout s5 heard by nobody"),
        ("raft", "timeout s5 heard by no one", "timeout s5 heard by nobody"),
        ("raft", "timeout s5 heard by all but s1", "timeout s5 heard by s2 s3 s4 s5"),
    ] {
        let mut sim = board(system, &[]);
        make(&mut sim, typed);
        assert_eq!(sim.interventions()[0].command, stored, "{typed}");
    }
}

#[test]
fn errors_name_their_cause() {
    for (system, typed, reason) in [
        ("raft", "timeout s5 heard by some", "heard by nodes, all or nobody"),
        ("raft", "timeout s5 heard by nobody; send s5 up to 1", "Only a leader"),
        (
            "paxos",
            "c1 propose crème to p1 heard by all",
            "The value “crème” may contain only ASCII",
        ),
    ] {
        let refusal = board(system, &[]).what_if(typed).unwrap_err().to_string();
        assert!(refusal.contains(reason), "{typed}: {refusal}");
    }
}

#[test]
fn each_request_is_offered_a_new_value() {
    let mut sim = board("raft", &[]);
    make(&mut sim, &format!("{ELECT}; c1 put x 8 to s1 heard by all"));
    for expected in ["x = 9", "x = 10", "x = 11"] {
        assert_eq!(sim.whiteboard().example(), expected);
        make(&mut sim, &format!("c1 put {} to s1 heard by all", expected.replace(" =", "")));
    }
}

#[test]
fn client_whose_session_has_expired_is_in_no_queue() {
    let mut sim = board("zookeeper", &[]);
    make(&mut sim, "c1 elect /e heard by all\nsend c1\nc2 elect /e heard by all\nsend c2\nsend c2");
    let has_queue = |sim: &playback::Simulation| {
        let lanes = sim.timeline().lanes().lanes;
        lanes.iter().any(|lane| matches!(lane.last().value, view_model::LaneValue::Queue(_)))
    };
    assert!(has_queue(&sim));
    make(&mut sim, "wait for expiry of c2 heard by all but c2");
    assert!(!has_queue(&sim));
}
