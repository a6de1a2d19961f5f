//! The engine's rows of the benchmark, with their limits. Job A is the workload of `lib.rs`.
//!
//! The limit of a ratio lies just below the lowest value that a machine has given. A time alone has
//! no limit.

use playback::StopReason;
use protocol::Micros;
use run_format::{Action, SavedRun, Setting, Trigger};
use synod_bench::model_check::{self, Scope};
use synod_bench::{FullStack, Hour, SimulatorOnly, Work};

use crate::Scale;
use crate::checkers::Checker;
use crate::clock::{process_cpu_seconds, thread_cpu_seconds};
use crate::histories::{self, CALLS, COUNT, KEYS, VerdictCounts};
use crate::long_run::{LongRun, PASSES};
use crate::raft_rs::RaftRsCluster;
use crate::statistics::{exponent, median, quantile};
use crate::wasm_host::{WasmHost, number, write_digests};

/// All measurements are of runs with this seed.
pub(crate) const SEED: u64 = 1;

/// The least speed of job A against the `raft` crate: the simulator alone, and the full stack in
/// Wasm. `docs/results/budgets.md` has the measured ranges.
const SIMULATOR_RATIO_MIN: f64 = 0.85;
const WASM_RATIO_MIN: f64 = 0.075;
/// The least speed of a model check against the `stateright` crate: of a small Raft, whose ratio
/// varies from 1.06 to 1.7, of Paxos, at about 4.7, and of Paxos in Wasm, at about 2.8.
const RAFT_CHECK_RATIO_MIN: f64 = 0.95;
const PAXOS_CHECK_RATIO_MIN: f64 = 3.5;
const WASM_CHECK_RATIO_MIN: f64 = 2.0;
/// The most that a run ten times as long may cost.
const GROWTH_MAX: f64 = 12.0;
const SECOND_US: u64 = 1_000_000;

type RowResult = Result<(), String>;

/// Measures and prints every row.
pub(crate) fn print_all(scale: Scale) -> RowResult {
    // First, before other work has used and freed memory.
    let mut long_run = LongRun::play();
    let mut wasm = WasmHost::start()?;
    same_work();
    throughput(scale, &mut wasm)?;
    seek_latency(scale, &mut long_run, &mut wasm)?;
    memory(&long_run);
    why_latency(&mut wasm)?;
    server_scaling(scale);
    length_scaling(&long_run);
    restart_scaling(scale);
    waiting_drop_scaling(scale);
    histories(scale);
    model_checks(scale);
    bug_searches()?;
    model_check_in_wasm(scale, &mut wasm)?;
    same_digests(&mut wasm)
}

/// Prints a row: its name, the limit, the measured value, and whether the limit is met.
fn print_row(name: &str, limit: &str, measured: &str, is_met: Option<bool>) {
    let verdict = match is_met {
        None => "",
        Some(true) => ", met",
        Some(false) => ", MISSED",
    };
    println!("| {name} | {limit} | {measured}{verdict} |");
}

/// Prints the median of the ratios of all rounds, and the worst of them.
fn print_ratio(name: &str, ratio_min: f64, unit: &str, samples: [&[f64]; 2]) {
    let [synod, baseline] = samples;
    let ratios: Vec<f64> =
        synod.iter().zip(baseline).map(|(synod, baseline)| synod / baseline).collect();
    let (ratio, worst) = (median(&ratios), quantile(&ratios, 0.0));
    let measured = format!(
        "{ratio:.2}x (worst round {worst:.2}x): {:.0} and {:.0} {unit}",
        median(synod),
        median(baseline)
    );
    print_row(name, &format!("at least {ratio_min}x"), &measured, Some(ratio_min <= ratio));
}

/// Both implementations must do the same work before their times are compared.
fn same_work() {
    const SECONDS: u64 = 900;
    let synod = SimulatorOnly::new(5, SEED).work(Micros(SECONDS * 1_000_000));
    let mut raft_rs = RaftRsCluster::new(5, SEED);
    raft_rs.play(SECONDS * 1_000_000);
    let baseline = raft_rs.work();
    let same_digest = {
        let mut full_stack = FullStack::new(SEED);
        full_stack.play(FullStack::SECONDS_MAX * 1_000_000);
        let mut simulator = SimulatorOnly::new(5, SEED);
        simulator.play(Micros(FullStack::SECONDS_MAX * 1_000_000));
        full_stack.digest() == simulator.digest()
    };
    let Work { messages, commits, term } = synod;
    let is_close = messages.abs_diff(baseline.messages) * 50 <= baseline.messages;
    let same =
        is_close && commits.abs_diff(baseline.commits) <= 1 && term == 1 && baseline.term == 1;
    print_row(
        "same work in 15 minutes of job A: this engine and the `raft` crate",
        "messages within 2%, same commits, one term",
        &format!(
            "{messages} and {} messages, {commits} and {} commits; with and without monitors: {} digest",
            baseline.messages,
            baseline.commits,
            if same_digest { "same" } else { "different" },
        ),
        Some(same && same_digest),
    );
}

fn throughput(scale: Scale, wasm: &mut WasmHost) -> RowResult {
    // The first round is a warm-up.
    measure_round(scale, wasm)?;
    let rounds = (0..scale.rounds).map(|_| measure_round(scale, wasm));
    let rounds = rounds.collect::<Result<Vec<_>, _>>()?;
    let [raft_rs, simulator, full, bare_wasm, full_wasm]: [Vec<f64>; 5] =
        std::array::from_fn(|column| rounds.iter().map(|round| round[column]).collect());
    let name = "job A, simulator alone, native, against the `raft` crate";
    let unit = "simulated s per CPU second";
    print_ratio(name, SIMULATOR_RATIO_MIN, unit, [&simulator, &raft_rs]);
    let name = "job A, full stack, Wasm, against the native `raft` crate";
    print_ratio(name, WASM_RATIO_MIN, unit, [&full_wasm, &raft_rs]);
    print_row(
        "job A, simulated s per CPU second: simulator alone and full stack, native; the same in Wasm",
        "",
        &format!(
            "{:.0} and {:.0}; {:.0} and {:.0}",
            median(&simulator),
            median(&full),
            median(&bare_wasm),
            median(&full_wasm),
        ),
        None,
    );
    Ok(())
}

/// The CPU time of one round of job A with history and invariants.
fn full_stack_seconds(scale: Scale, wasm: &mut WasmHost) -> Result<f64, String> {
    let run_seconds = FullStack::SECONDS_MAX;
    wasm.seconds(&format!("job_a {SEED} {run_seconds} {}", scale.seconds / run_seconds))
}

/// The simulated seconds per CPU second of each implementation. They take turns, so that a
/// temporary slowdown of the machine affects all.
fn measure_round(scale: Scale, wasm: &mut WasmHost) -> Result<[f64; 5], String> {
    let seconds = scale.seconds;
    let times = seconds / FullStack::SECONDS_MAX;
    let raft_rs = thread_cpu_seconds(|| RaftRsCluster::new(5, SEED).play(seconds * 1_000_000));
    let simulator =
        thread_cpu_seconds(|| SimulatorOnly::new(5, SEED).play(Micros(seconds * 1_000_000)));
    let full = thread_cpu_seconds(|| {
        for _ in 0..times {
            FullStack::new(SEED).play(FullStack::SECONDS_MAX * 1_000_000);
        }
    });
    let bare_wasm = wasm.seconds(&format!("bare {SEED} {seconds}"))?;
    let full_wasm = full_stack_seconds(scale, wasm)?;
    Ok([raft_rs, simulator, full, bare_wasm, full_wasm].map(|elapsed| float(seconds) / elapsed))
}

fn seek_latency(scale: Scale, long_run: &mut LongRun, wasm: &mut WasmHost) -> RowResult {
    let (seeks, steps_back) = long_run.time_seeks(scale.seeks);
    let name = "seek or step back in an hour of job A, native, p99";
    print_row(name, "", &format_latencies(&seeks, &steps_back), None);
    let played = wasm.request(&format!("hour {SEED} {}", Hour::SECONDS))?;
    // The second field is the memory in kibibytes.
    long_run.wasm_megabytes = number(&played, 1)? * 1_024.0 / 1e6;
    let response = wasm.request(&format!("seeks {} {PASSES}", scale.seeks))?;
    let all = (0..response.len()).map(|index| number(&response, index).map(|us| us / 1e3));
    let all = all.collect::<Result<Vec<f64>, String>>()?;
    let (seeks, steps_back) = all.split_at(all.len() / 2);
    let name = "seek or step back in an hour of job A, Wasm, p99";
    print_row(name, "", &format_latencies(seeks, steps_back), None);
    Ok(())
}

fn format_latencies(seeks: &[f64], steps_back: &[f64]) -> String {
    let percentiles = |values: &[f64]| {
        format!("{:.2} ms (p50 {:.2} ms)", quantile(values, 0.99), quantile(values, 0.5))
    };
    format!("seek {}, back {}", percentiles(seeks), percentiles(steps_back))
}

fn memory(long_run: &LongRun) {
    const MEGABYTES_MAX: f64 = 45.0;
    let in_wasm = long_run.wasm_megabytes;
    let native =
        long_run.native_megabytes().map_or("unknown".to_owned(), |mb| format!("{mb:.1} MB"));
    print_row(
        "memory for an hour of job A, Wasm",
        &format!("{MEGABYTES_MAX} MB"),
        &format!("{in_wasm:.1} MB in Wasm, {native} native, {} steps", long_run.hour.steps()),
        Some(in_wasm <= MEGABYTES_MAX),
    );
}

fn why_latency(wasm: &mut WasmHost) -> RowResult {
    let response = wasm.request("why")?;
    let (answer_ms, test_ms) = (number(&response, 0)? / 1e3, number(&response, 1)? / 1e3);
    let incomplete = number(&response, 2)?;
    let name = "“Why?” in the slowest built-in scenario: first answer; tested causes";
    let measured = format!("{answer_ms:.0} ms; {test_ms:.0} ms, {incomplete} untested");
    print_row(name, "none untested", &measured, Some(incomplete == 0.0));
    Ok(())
}

fn server_scaling(scale: Scale) {
    const COUNTS: [u8; 6] = [5, 9, 17, 33, 65, 101];
    let mut elapsed: Vec<Vec<f64>> = vec![Vec::new(); COUNTS.len()];
    for _ in 0..scale.rounds {
        for (times, servers) in elapsed.iter_mut().zip(COUNTS) {
            // About the same amount of work each, whatever the number of servers.
            let seconds = 1 + scale.seconds / u64::from(servers);
            let mut simulator = SimulatorOnly::new(servers, SEED);
            simulator.play(Micros(1_000_000));
            let cpu_seconds =
                thread_cpu_seconds(|| simulator.play(Micros((1 + seconds) * 1_000_000)));
            times.push(cpu_seconds / float(seconds));
        }
    }
    let medians = elapsed.iter().map(|times| median(times));
    let points: Vec<(f64, f64)> = COUNTS.map(f64::from).into_iter().zip(medians).collect();
    let growth = exponent(&points);
    let speedup = 1.0 / points.last().map_or(f64::NAN, |point| point.1);
    print_row(
        "growth of time with servers",
        "n^1.6",
        &format!("n^{growth:.2} from 5 to 101 servers, which run at {speedup:.0} times real time"),
        Some(growth <= 1.6),
    );
}

fn length_scaling(long_run: &LongRun) {
    let tenfold = |exponent: f64| 10_f64.powf(exponent);
    let (time, memory) = long_run.growth();
    let (time, memory) = (tenfold(time), memory.map(tenfold));
    let measured = match memory {
        Some(memory) => format!("time {time:.1}x, memory {memory:.1}x"),
        None => format!("time {time:.1}x"),
    };
    let is_met = time <= GROWTH_MAX && memory.is_none_or(|memory| memory <= GROWTH_MAX);
    print_row("a run of job A that is 10x as long", "12x", &measured, Some(is_met));
}

/// Without snapshots or checkpoints each restart replays the whole log, so no limit applies.
fn restart_scaling(scale: Scale) {
    for (system, setting) in [("raft", "snapshot-count"), ("multipaxos", "checkpoint")] {
        let name = format!("a run of `{system}` with `{setting}` and restarts");
        print_growth(&name, &with_restarts(system, setting), 180, scale);
    }
}

/// A `drop` waits for a message that is never sent, while others pile up on its link or before it.
fn waiting_drop_scaling(scale: Scale) {
    for (backlog, fault, waiting) in [
        ("on a link", "clog s2", "drop s5>s2 snapshot"),
        ("at a disk", "fsync s2 constant 60s", "drop s2>s5 snapshot"),
    ] {
        let mut run = SavedRun::new("raft");
        run.script.push(Action::new(Trigger::At(500_000), fault, ""));
        run.script.push(Action::new(Trigger::At(600_000), waiting, ""));
        let name = format!("a run with a waiting `drop` behind a backlog {backlog}");
        print_growth(&name, &run, 30, scale);
    }
}

/// A run with traffic, in which s2 restarts every 10 s and `setting` is 100.
fn with_restarts(system: &str, setting: &str) -> SavedRun {
    let mut run = SavedRun::new(system);
    run.seed = SEED;
    run.config.push(Setting { key: setting.into(), value: "100".into() });
    for second in (5..1_800).step_by(10) {
        run.script.push(Action::new(Trigger::At(second * SECOND_US), "crash s2", ""));
        run.script.push(Action::new(Trigger::At((second + 1) * SECOND_US), "restart s2", ""));
    }
    run
}

/// Compares the CPU time of ten times as many simulated seconds with that of `seconds`.
fn print_growth(name: &str, run: &SavedRun, seconds: u64, scale: Scale) {
    let cpu_seconds = |length_us: u64| {
        // A cost that grows with the script must show, so the short run gets a short script.
        let mut run = run.clone();
        run.script.retain(|action| matches!(action.trigger, Trigger::At(us) if us < length_us));
        let mut sim = catalog::open(&run).expect("the run is valid");
        thread_cpu_seconds(|| {
            let progress = sim.advance(length_us, u32::MAX);
            assert!(progress.stop == StopReason::Reached, "the run violates no invariant");
        })
    };
    let round = |_| {
        // The CPU clock advances by ticks of the scheduler, and one short run lasts only a few.
        let ten_short: f64 = (0..10).map(|_| cpu_seconds(seconds * SECOND_US)).sum();
        10.0 * cpu_seconds(10 * seconds * SECOND_US) / ten_short
    };
    let growth = median(&(0..scale.rounds).map(round).collect::<Vec<f64>>());
    let name = format!("{name} that is 10x as long");
    print_row(&name, "12x", &format!("time {growth:.1}x"), Some(growth <= GROWTH_MAX));
}

fn histories(scale: Scale) {
    let generated = histories::generate(SEED);
    let mut counts = histories::VerdictCounts::default();
    let round = |_| thread_cpu_seconds(|| counts = histories::check_all(&generated));
    let elapsed = median(&(0..scale.rounds).map(round).collect::<Vec<f64>>());
    let VerdictCounts { linearizable, not_linearizable, unknown } = counts;
    print_row(
        &format!("{COUNT} histories of {CALLS} operations on {KEYS} keys, checked natively"),
        "none unknown",
        &format!(
            "{elapsed:.3} s; {linearizable} linearizable, {not_linearizable} not, {unknown} unknown"
        ),
        Some(unknown == 0),
    );
}

/// Compares Synod's model checker with the `stateright` crate, on the same models.
fn model_checks(scale: Scale) {
    // Each measurement takes a second or more, because the clock's resolution is 0.01 s.
    compare_checkers(scale, "a small Raft", (model_check::RAFT, 10), RAFT_CHECK_RATIO_MIN);
    compare_checkers(scale, "Paxos with 3 clients", (model_check::PAXOS, 1), PAXOS_CHECK_RATIO_MIN);
    let bytes_per_state =
        [Checker::Synod, Checker::Stateright].map(Checker::bytes_per_state_in_subprocess);
    let [synod, baseline] =
        bytes_per_state.map(|bytes| bytes.map_or("unknown".to_owned(), |b| b.to_string()));
    print_row(
        "peak bytes per state of a large model check, against the `stateright` crate",
        "a fifth",
        &format!("{synod} against {baseline}"),
        bytes_per_state[0].zip(bytes_per_state[1]).map(|(synod, baseline)| 5 * synod <= baseline),
    );
}

/// Compares the search over moves with the model checker, on the bugs of Raft and of Paxos.
pub(crate) fn bug_searches() -> RowResult {
    for name in ["raft", "paxos"] {
        let entry = catalog::require_system(name)?;
        let times = crate::bug_searches::times(entry)?;
        let show =
            |time: Option<f64>| time.map_or("not found".to_owned(), |ms| format!("{ms:.1} ms"));
        for (bug, [moves, checker]) in
            entry.bugs.iter().zip(&times).filter(|(_, times)| **times != [None; 2])
        {
            let measured = format!("{} against {}", show(*moves), show(*checker));
            print_row(
                &format!("`{}` by moves, against the model checker", bug.name),
                "",
                &measured,
                None,
            );
        }
        let [by_moves, by_checker] =
            [0, 1].map(|search| times.iter().filter_map(|both| both[search]).count());
        let ratios: Vec<f64> =
            times.iter().filter_map(|[moves, checker]| Some((*checker)? / (*moves)?)).collect();
        let measured = format!(
            "{by_moves} against {by_checker} of {}; {:.1} times as fast where both do",
            times.len(),
            median(&ratios)
        );
        print_row(
            &format!("bugs of {} that moves find, against the model checker", entry.title),
            "",
            &measured,
            None,
        );
    }
    Ok(())
}

/// Compares both checkers on one model, which each checks `times` times per measurement.
fn compare_checkers(scale: Scale, model: &str, (scope, times): (Scope, u32), ratio_min: f64) {
    let checkers = [Checker::Synod, Checker::Stateright];
    let [synod, baseline] = checkers.map(|checker| checker.check(scope));
    print_row(
        &format!("same states of {model}: this search and the `stateright` crate"),
        "same number, no violation",
        &format!("{} and {} states", synod.states, baseline.states),
        Some(synod == baseline && !synod.violated),
    );
    let mut rates = [Vec::new(), Vec::new()];
    for _ in 0..scale.rounds {
        for (rates, checker) in rates.iter_mut().zip(checkers) {
            let check = || {
                for _ in 0..times {
                    checker.check(scope);
                }
            };
            rates.push(float(synod.states) * f64::from(times) / process_cpu_seconds(check));
        }
    }
    let [synod, baseline] = rates;
    let name = format!("model check of {model}, against the `stateright` crate");
    print_ratio(&name, ratio_min, "states per CPU second", [&synod, &baseline]);
}

fn model_check_in_wasm(scale: Scale, wasm: &mut WasmHost) -> RowResult {
    let (mut synod, mut baseline) = (Vec::new(), Vec::new());
    for _ in 0..scale.rounds {
        let mut states = 0;
        let seconds =
            process_cpu_seconds(|| states = Checker::Stateright.check(model_check::PAXOS).states);
        let response = wasm.request("search")?;
        if response.get(1) != Some(&states.to_string()) {
            return Err(format!("The search in Wasm does not find {states} states: {response:?}"));
        }
        synod.push(float(states) / (number(&response, 0)? / 1e6));
        baseline.push(float(states) / seconds);
    }
    let name = "model check of Paxos in Wasm, against the native `stateright` crate";
    print_ratio(name, WASM_CHECK_RATIO_MIN, "states per CPU second", [&synod, &baseline]);
    Ok(())
}

fn same_digests(wasm: &mut WasmHost) -> RowResult {
    let native = write_digests()?;
    let in_wasm = wasm.request("digests")?;
    let differ: Vec<&str> = native
        .iter()
        .filter(|line| !in_wasm.contains(line))
        .filter_map(|line| line.split('=').next())
        .collect();
    let measured = if differ.is_empty() {
        format!("one digest for each of {} runs", native.len())
    } else {
        format!("{} differ", differ.join(", "))
    };
    let is_met = differ.is_empty() && native.len() == in_wasm.len();
    print_row("same runs, native and in Node", "one digest", &measured, Some(is_met));
    Ok(())
}

/// Converts a count to a float.
#[expect(clippy::cast_precision_loss, reason = "counts here are small")]
pub(crate) const fn float(count: u64) -> f64 {
    count as f64
}
