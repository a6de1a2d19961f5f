//! Programs that are generated from a grammar print what they print in Node.js, and the same
//! on every node.
//!
//! `SYNOD_PROGRAM_SEED` sets the first seed, and `SYNOD_PROGRAMS` their number. A difference is
//! shrunk before it is reported.

mod grammar;
mod shrink;

use std::panic::catch_unwind;

use self::grammar::{Derivation, Flags, Grammar, Random};
use self::shrink::shrink;
use crate::harness::STARTS;
use crate::oracle::{Program, has_node, run_in_node};

/// The variables and functions that every program begins with.
const PRELUDE: &str = include_str!("generated/prelude.txt");

/// The most choices in a program.
const BUDGET: usize = 200;

/// The number of programs for one process of Node.js.
const BATCH: usize = 100;

/// The most differences that are shrunk, which takes seconds for each.
const REPORTED_MAX: usize = 5;

/// The seeds that show a known difference of `crates/systems/javascript/README.md`: a quotient
/// that should be -0, and an iterator that a generator leaves open.
const KNOWN: [usize; 2] = [7_022, 7_760];

/// What a program has printed.
struct Outputs {
    synod: Vec<String>,
    node: Vec<String>,
}

impl Outputs {
    fn differ(&self) -> bool {
        self.synod != self.node
    }

    fn first_difference(&self) -> String {
        let same = self.synod.iter().zip(&self.node).take_while(|(ours, its)| ours == its).count();
        let [node, synod] = [&self.node, &self.synod]
            .map(|lines| lines.get(same).map_or("nothing more", String::as_str));
        format!("  Node.js: {node}\n  Synod:   {synod}")
    }
}

fn with_prelude(text: &str) -> String {
    let (mode, body) = text.split_once('\n').expect("the first line sets the mode");
    format!("{mode}\n{PRELUDE}{body}")
}

/// Runs each text in both. One that reaches a limit of Synod has no outputs: it may never end.
fn run(texts: &[String]) -> Vec<Option<Outputs>> {
    let mut programs = Vec::new();
    let mut simulated = Vec::new();
    for (index, text) in texts.iter().enumerate() {
        let program = Program::read(index.to_string(), &with_prelude(text));
        let lines = catch_unwind(|| program.simulate_within_limits())
            .unwrap_or_else(|_| Some(vec!["a panic".to_owned()]));
        if lines.is_some() {
            programs.push(program);
        }
        simulated.push(lines);
    }
    let folder = format!("generated-{}", std::process::id());
    let mut expected = run_in_node(&folder, &programs).into_iter();
    let mut pair = |synod| Outputs { synod, node: expected.next().expect("one for each program") };
    simulated.into_iter().map(|lines| lines.map(&mut pair)).collect()
}

fn first_that_differs(texts: &[String]) -> Option<usize> {
    run(texts).iter().position(|outputs| outputs.as_ref().is_some_and(Outputs::differ))
}

fn generate(grammar: &Grammar, seed: usize) -> Derivation {
    grammar.derive("program", &Flags::new(), &mut { BUDGET }, &mut Random(seed as u64))
}

fn report(grammar: &Grammar, seed: usize) -> String {
    let text = grammar.text(&shrink(grammar, generate(grammar, seed), first_that_differs));
    let outputs = run(std::slice::from_ref(&text)).remove(0).expect("it has been run before");
    format!("seed {seed}, after prelude.txt:\n{text}\n{}", outputs.first_difference())
}

fn variable(name: &str, default: usize) -> usize {
    std::env::var(name).map_or(default, |text| text.parse().expect("the variable is a number"))
}

#[test]
#[ignore = "slow: compares many programs with Node.js"]
fn generated_programs_do_what_they_do_in_node() {
    if !has_node() {
        return;
    }
    let grammar = Grammar::read(include_str!("generated/grammar.txt"));
    let first = variable("SYNOD_PROGRAM_SEED", 1);
    let count = variable("SYNOD_PROGRAMS", test_tier::pick(60, 4_000));
    let seeds: Vec<usize> = (first..first + count).collect();
    let mut differing = Vec::new();
    let mut unfinished = 0;
    let mut lines = 0;
    for seeds in seeds.chunks(BATCH) {
        let texts: Vec<_> =
            seeds.iter().map(|seed| grammar.text(&generate(&grammar, *seed))).collect();
        for ((seed, text), outputs) in seeds.iter().zip(&texts).zip(run(&texts)) {
            let Some(outputs) = outputs else {
                unfinished += 1;
                continue;
            };
            let is_valid = !outputs.node.iter().any(|line| line.starts_with("SyntaxError at"));
            assert!(
                is_valid,
                "the grammar is wrong: seed {seed} gives\n{text}\n{:?}",
                outputs.node
            );
            lines += outputs.node.len();
            if outputs.differ() && !KNOWN.contains(seed) {
                differing.push(*seed);
            }
        }
    }
    let reports: Vec<_> =
        differing.iter().take(REPORTED_MAX).map(|seed| report(&grammar, *seed)).collect();
    assert!(differing.is_empty(), "these seeds differ: {differing:?}\n\n{}", reports.join("\n\n"));
    assert!(lines >= 3 * count, "the programs printed only {lines} lines");
    assert!(unfinished <= count.div_ceil(50), "{unfinished} programs were not compared");
}

#[test]
#[ignore = "slow: runs many programs on seven nodes"]
fn generated_programs_do_the_same_on_each_node() {
    let ordinary = Grammar::read(include_str!("generated/grammar.txt"));
    let globals = Grammar::read(include_str!("generated/globals.txt"));
    let first = variable("SYNOD_PROGRAM_SEED", 1);
    let count = variable("SYNOD_PROGRAMS", test_tier::pick(30, 1_000));
    let mut lines = 0;
    for seed in first..first + count {
        let text = |grammar: &Grammar| grammar.text(&generate(grammar, seed));
        for text in [with_prelude(&text(&ordinary)), text(&globals)] {
            let outputs = Program::read(seed.to_string(), &text).simulate_on(STARTS);
            for (index, output) in outputs.iter().enumerate() {
                assert_eq!(*output, outputs[0], "start {index} of seed {seed}:\n{text}");
            }
            lines += outputs[0].as_ref().map_or(0, Vec::len);
        }
    }
    assert!(lines >= 10 * count, "the programs printed only {lines} lines");
}

#[test]
fn shrinking_keeps_only_what_is_needed() {
    let grammar = Grammar::read("program:\n  x\n  y\n  9* (‹program› ‹program›)\n");
    let has_two = |text: &String| text.matches('y').count() >= 2;
    let is_large = |derivation: &Derivation| grammar.text(derivation).len() > 100;
    let large = (1..100).map(|seed| generate(&grammar, seed)).find(is_large).expect("there is one");
    let small = shrink(&grammar, large, |texts| texts.iter().position(has_two));
    assert_eq!(grammar.text(&small), "(y y)");
}
