//! Students whose code is not the solution's get through all steps of Raft.

use catalog::exercises::{CheckKind, Options, Step, built_in, check};

use super::{between, declarations, find, gaps, merge};
use crate::test_support::with_real_engine;

/// The functions that a student writes in the first two steps. Later ones are the solution's, with
/// one statement more.
struct Student {
    heartbeats: &'static str,
    election: &'static str,
    /// For each step, the functions that they edit by hand to close its gaps. They replace any other.
    by_hand: &'static [(&'static str, &'static str)],
}

const REPLACES: Student = Student {
    heartbeats: "
function sendHeartbeats(node) {
  node.peers.forEach((to) => node.send(to, { type: 'AppendEntries', term: currentTerm }));
  node.setTimer('heartbeat', HEARTBEAT_MS);
}
function onTimer(node, name) {
  if (name === 'heartbeat') return sendHeartbeats(node);
  [role, leader] = ['candidate', null];
}
function onMessage(node, from, msg) {
  resetElectionTimer(node);
  [role, leader] = ['follower', from];
}",
    election: "
function startElection(node) {
  [currentTerm, role, leader, votedFor] = [currentTerm + 1, 'candidate', null, node.id];
  votes = new Set([node.id]);
  persist(node);
  resetElectionTimer(node);
  node.peers.forEach((to) => node.send(to, { type: 'RequestVote', term: currentTerm }));
}
function onRequestVote(node, from, msg) {
  votedFor ??= from;
  persist(node);
  node.send(from, { type: 'Vote', term: currentTerm, granted: votedFor === from });
}
function onVote(node, from, msg) {
  if (role !== 'candidate' || !msg.granted) return;
  if (2 * votes.add(from).size > node.all.length) becomeLeader(node);
}",
    by_hand: &[],
};

const EDITS: Student = Student {
    election: "
function countVote(node) {
  if (votes.size * 2 > node.all.length) becomeLeader(node);
}
function startElection(node) {
  currentTerm++;
  role = 'candidate';
  leader = null;
  votedFor = node.id;
  votes = new Set([node.id]);
  persist(node);
  resetElectionTimer(node);
  for (const to of node.peers) node.send(to, { type: 'RequestVote', term: currentTerm });
}
function onRequestVote(node, from, msg) {
  if (votedFor === null) votedFor = from;
  persist(node);
  node.send(from, { type: 'Vote', term: currentTerm, granted: votedFor === from });
}
function onVote(node, from, msg) {
  if (role === 'candidate' && msg.granted) countVote(node, votes.add(from));
}",
    by_hand: &[
        (
            "election",
            "function onTimer(node, name) {
  if (name === 'election') startElection(node);
  else if (role === 'leader') sendHeartbeats(node);
}",
        ),
        (
            "commit",
            "function startElection(node) {
  [currentTerm, role, leader, votedFor] = [currentTerm + 1, 'candidate', null, node.id];
  votes = new Set([node.id]);
  persist(node);
  resetElectionTimer(node);
  for (const to of node.peers) node.send(to, voteRequest());
}
function voteRequest() {
  const last = { lastLogIndex: log.length, lastLogTerm: termAt(log.length) };
  return { type: 'RequestVote', term: currentTerm, ...last };
}",
        ),
    ],
    ..REPLACES
};

/// The code with these functions in place of those with the same names.
fn write(code: &str, functions: &str) -> String {
    declarations(functions).iter().fold(code.to_owned(), |code, new| {
        match find(&declarations(&code), &new.name) {
            Some(old) => code.replace(&old.code, &new.code),
            None => format!("{code}\n{}\n", new.code),
        }
    })
}

/// What the solution of a step has in place of the starter's functions, in other words.
fn reworded_solution(step: &Step) -> String {
    let starter = declarations(&step.starter);
    let mut written = declarations(step.solution.as_ref().unwrap());
    written.retain(|own| find(&starter, &own.name).is_none_or(|given| given.code != own.code));
    written.iter().map(|own| own.code.replacen("{\n", "{\n  void 0;\n", 1) + "\n").collect()
}

/// The gaps that the student is told of in each step, all of which their program then passes.
fn take_course(student: &Student) -> Vec<String> {
    let steps = built_in("raft").unwrap().steps;
    let mut code = write(&steps[0].starter, student.heartbeats);
    let mut told = Vec::new();
    for pair in steps.windows(2) {
        let (step, id) = (&pair[1], pair[1].key.trim_start_matches("raft/"));
        let changes = between(pair[0].solution.as_ref().unwrap(), &step.starter, &code);
        code = merge(&changes, &code);
        let names: Vec<_> = gaps(&changes, &code).iter().map(|at| changes[*at].name()).collect();
        told.push(names.join(" "));
        if let Some((_, functions)) = student.by_hand.iter().find(|(step, _)| *step == id) {
            let before = gaps(&changes, &code).len();
            code = write(&code, functions);
            assert_eq!(gaps(&changes, &code).len(), before - 1, "{id}");
        }
        code = gaps(&changes, &code).iter().fold(code, |code, at| changes[*at].apply(&code));
        assert_eq!(gaps(&changes, &code), [0; 0], "{id}");
        let own =
            if id == "election" { student.election.to_owned() } else { reworded_solution(step) };
        code = write(&code, &own);
        assert_passes(step, &code);
    }
    told
}

/// Only the schedules, which are quick, and have a check for each change.
fn assert_passes(step: &Step, code: &str) {
    let mut step = step.clone();
    step.checks.retain(|check| matches!(check.kind, CheckKind::Schedule(_)));
    let options = Options { shrink_steps: 0, ..Options::default() };
    let report = check(&step, &step.program(code), options).unwrap();
    let failure = report.first_failure().map(|(check, it)| (&check.title, &it.explanation));
    assert!(report.has_passed(), "{}: {failure:?}\n{code}", step.key);
}

#[test]
#[ignore = "slow: runs the checks of an exercise"]
fn every_gap_is_named() {
    let later = ["startElection onRequestVote", "onAppendEntries onAppendReply"];
    with_real_engine(|| {
        assert_eq!(take_course(&REPLACES), ["onMessage onTimer", "", later[0], later[1]]);
        assert_eq!(take_course(&EDITS), ["onMessage onTimer", "onTimer", later[0], later[1]]);
    });
}
