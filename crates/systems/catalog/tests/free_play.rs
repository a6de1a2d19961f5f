//! The pictures of the playgrounds after random actions and chaos, at every size, on a desktop and on
//! a phone: no text is clipped, nothing overlaps, and no line of a tree crosses a box.

mod status;

use playback::{Meaning, Seek};
use render::layout::tree::{LineKind, TreeLayout, TreeText};
use render::layout::{Layout, arrange, tree};
use run_format::SavedRun;
use scene::{Rect, Scene};
use synod_catalog::playground::{self, Chaos};
use system_api::SystemEntry;
use verify::Rng;
use view_model::{Selection, SettingKind, Verbs};

use crate::harness::{Sim, assert_all_systems};
use crate::picture;

/// The stages of the page at 1280x800 and at 360x740: for a cluster beside or above its table, and
/// for a tree.
const CLUSTER_STAGES: [(f64, f64); 3] = [(800.0, 520.0), (1240.0, 370.0), (360.0, 260.0)];
const TREE_STAGES: [(f64, f64); 2] = [(1240.0, 520.0), (360.0, 420.0)];
/// What a user may enter for a key. The last is a child of the first.
const KEYS: [&str; 4] = ["x", "config", "election", "x/y"];

#[derive(Clone, Copy, Debug)]
enum Size {
    Smallest,
    Usual,
    Largest,
}

/// The playground with all its numbers of nodes at this size.
fn start(system: &str, size: Size) -> SavedRun {
    let mut run = playground::start(system).unwrap();
    let Sim(simulation) = Sim::open(&run);
    let forms = simulation.setup().settings();
    let sizes = synod_catalog::find(system).unwrap().system.spec().playground.unwrap().sizes;
    for (key, _) in sizes {
        let form = forms.iter().find(|form| form.key == *key).unwrap();
        let SettingKind::Number(min, max) = form.kind else { panic!("{key} is no number") };
        let counts: Vec<u64> = match size {
            Size::Smallest => (min.max(1)..=max).collect(),
            Size::Usual => continue,
            Size::Largest => (min..=max).rev().collect(),
        };
        let with_count = |count: u64| {
            let mut changed = run.clone();
            playground::change_setting(&mut changed, key, &count.to_string()).ok()?;
            playground::restart(changed).ok()
        };
        run = counts.into_iter().find_map(with_count).unwrap();
    }
    run
}

/// A user who presses what the page offers, with chaos switched on.
struct User {
    sim: Sim,
    chaos: Chaos,
    rng: Rng,
}

impl User {
    fn new(run: &SavedRun, seed: u64) -> Self {
        let mut sim = Sim::open(run);
        sim.0.set_meaning(Meaning::Free);
        sim.seek(Seek::SavedPosition);
        Self { sim, chaos: Chaos::new(seed), rng: Rng::new(seed) }
    }

    /// Does one thing, and watches for a while. Returns the command, unless it was refused.
    fn act(&mut self) -> Option<String> {
        let scene = self.sim.frame().scene;
        let command = match self.rng.below(10) {
            0..3 => self.chaos.fault(&self.sim.0).or_else(|| self.chaos.repair(&self.sim.0)),
            3 => Some(self.partition(&scene)),
            4 => self.repair(),
            5 => self.fault(&scene),
            6 | 7 if render::tree::panel(&scene).is_some() => self.rejoin(&scene),
            _ => self.verb(&scene),
        };
        let command = command.filter(|command| self.sim.0.what_if(command).is_ok());
        let watched_us = self.rng.log_uniform(8_000, 8);
        self.sim.run_for(watched_us);
        command
    }

    fn partition(&mut self, scene: &Scene) -> String {
        let side = scene.actors.iter().filter(|_| self.rng.permille(350));
        format!("partition {}", side.map(|actor| &*actor.name).collect::<Vec<_>>().join(" "))
    }

    fn repair(&mut self) -> Option<String> {
        let faults = self.sim.frame().faults;
        self.rng.pick(&faults.iter().collect::<Vec<_>>()).map(|fault| fault.heal.clone())
    }

    fn fault(&mut self, scene: &Scene) -> Option<String> {
        let (one, other) = self.rng.pick(&scene.channels)?;
        let selection = match self.rng.below(3) {
            0 => Selection::Link(one, other),
            1 => Selection::Actor(one),
            _ => Selection::Actor(other),
        };
        let actions = self.sim.0.faults().actions(Some(&selection));
        self.rng
            .pick(&actions.iter().take(4).collect::<Vec<_>>())
            .map(|action| action.command.clone())
    }

    /// Lets a client join or leave the queue, at times right after a crash and a restart.
    fn rejoin(&mut self, scene: &Scene) -> Option<String> {
        let watchers = &render::tree::panel(scene)?.watchers;
        let client = self.rng.pick(&(0..watchers.len()).collect::<Vec<_>>())?;
        if self.rng.permille(500) {
            let name = scene.actor_name(watchers[client].actor);
            self.sim.0.intervene(&format!("crash {name}\nrestart {name}")).ok()?;
        }
        let scene = self.sim.frame().scene;
        let (scene::TreeCommand::Join(command) | scene::TreeCommand::Resign(command)) =
            render::tree::panel(&scene)?.watchers[client].command.clone()?;
        Some(command)
    }

    fn verb(&mut self, scene: &Scene) -> Option<String> {
        let faults = self.sim.0.faults();
        let offers: Vec<Verbs> = scene.actors.iter().map(|actor| faults.verbs(actor.id)).collect();
        let all: Vec<_> = offers
            .iter()
            .flat_map(|verbs| verbs.actions.iter().map(|action| (action, verbs.example)))
            .collect();
        let (action, example) = self.rng.pick(&all)?;
        let text = example.unwrap_or_default().replace('x', self.rng.choose(KEYS));
        Verbs::fill(&action.command, &text).ok()
    }
}

/// The boxes and the texts of a tree, each with a name.
fn boxes(scene: &Scene, layout: &Layout, tree: &TreeLayout) -> Vec<(String, Rect)> {
    let mut boxes: Vec<(String, Rect)> = Vec::new();
    boxes.extend(tree.all_cards().map(|card| (card.key.clone(), card.bounds)));
    boxes.extend(tree.texts.iter().map(|text| (text.text.clone(), text.bounds())));
    for card in &tree.old_sessions {
        let label =
            |text: &TreeText| (text.text.clone(), text.bounds().moved(card.bounds.centre()));
        boxes.extend(card.texts.iter().skip(1).map(label));
    }
    for node in &layout.placements {
        // The square inside a circle: the corners of two servers may overlap.
        let body = Rect::square(node.centre, node.radius * 0.72);
        boxes.push((scene.actor_name(node.id).to_owned(), body));
        boxes.extend(node.label.lines.iter().map(|line| (line.text.clone(), line.area)));
    }
    boxes
}

fn tree_defects(scene: &Scene, layout: &Layout) -> Vec<String> {
    let tree = layout.tree.as_ref().unwrap();
    let boxes = boxes(scene, layout, tree);
    let mut defects = Vec::new();
    for (index, (name, area)) in boxes.iter().enumerate() {
        // A line ends on the edge of its box.
        let inner = area.inflated(-1.0);
        if !layout.stage().encloses(&inner) {
            defects.push(format!("{name} leaves the stage"));
        }
        if name.ends_with('…') {
            defects.push(format!("{name} is clipped"));
        }
        let covered = boxes[..index].iter().filter(|(_, other)| other.overlaps(&inner));
        defects.extend(covered.map(|(other, _)| format!("{name} covers {other}")));
        let crossing = tree.lines.iter().filter(|line| line.route.crosses(&inner));
        defects.extend(crossing.map(|line| format!("{} crosses {name}", line.key)));
    }
    for card in &tree.cards {
        let outside = card.texts.iter().filter(|text| !card.outline().encloses(&text.bounds()));
        defects.extend(outside.map(|text| format!("{} leaves its card", text.text)));
        // A name that begins so is whole, and only its path is left out.
        let clipped =
            card.texts.iter().filter(|text| text.text.trim_start_matches("…/").contains('…'));
        defects.extend(clipped.map(|text| format!("{} is clipped", text.text)));
    }
    defects
}

/// What was seen, so that a run without the hard states does not pass.
#[derive(Default)]
struct Coverage {
    partitions: usize,
    old_sessions: usize,
    walls: usize,
}

fn defects(scene: &Scene, coverage: &mut Coverage) -> Vec<String> {
    coverage.partitions += usize::from(!scene.partition.sides.is_empty());
    let mut defects = Vec::new();
    let mut report = |(width, height): (f64, f64), found: Vec<String>| {
        defects.extend(found.into_iter().map(|defect| format!("{width}x{height}: {defect}")));
    };
    if render::tree::panel(scene).is_none() {
        for (width, height) in CLUSTER_STAGES {
            report((width, height), picture::collisions(scene, &arrange(scene, width, height)));
        }
        return defects;
    }
    for (width, height) in TREE_STAGES {
        let layout = tree::arrange(scene, width, height);
        let drawn = layout.tree.as_ref().unwrap();
        coverage.old_sessions += drawn.old_sessions.len();
        coverage.walls += drawn.lines.iter().filter(|line| line.kind == LineKind::Wall).count();
        report((width, height), tree_defects(scene, &layout));
    }
    defects
}

fn play(entry: &'static SystemEntry) -> Vec<String> {
    // A tree is laid out far more quickly than a cluster, and has more states.
    let actions = if entry.has_tree { 40 } else { 8 };
    let mut coverage = Coverage::default();
    let mut failures = Vec::new();
    for (number, size) in (0..).zip([Size::Smallest, Size::Usual, Size::Largest]) {
        let run = start(entry.name, size);
        for seed in 0..test_tier::pick(1, 12) {
            let mut user = User::new(&run, 3 * seed + number);
            for step in 0..actions {
                let command = user.act().unwrap_or_default();
                let found = defects(&user.sim.frame().scene, &mut coverage);
                let context =
                    format!("{} {size:?}, seed {seed}, step {step} ({command})", entry.name);
                failures.extend(found.into_iter().map(|defect| format!("{context}: {defect}")));
            }
        }
    }
    assert!(0 < coverage.partitions, "{} was never partitioned", entry.name);
    if entry.has_tree {
        assert!(0 < coverage.old_sessions && 0 < coverage.walls, "{}", entry.name);
    }
    failures
}

#[test]
#[ignore = "slow: plays many seeds"]
fn random_states_are_legible() {
    assert_all_systems(play);
}

#[test]
fn detects_a_card_in_the_way() {
    let scene = User::new(&start("zookeeper", Size::Usual), 0).sim.frame().scene;
    let mut layout = tree::arrange(&scene, 1240.0, 520.0);
    assert_eq!(tree_defects(&scene, &layout), [""; 0]);
    let cards = &mut layout.tree.as_mut().unwrap().cards;
    cards[0].bounds = cards[2].bounds.moved(scene::Point::new(0.0, 30.0));
    let defects = tree_defects(&scene, &layout).join("\n");
    assert!(defects.contains(" covers ") && defects.contains(" crosses "), "{defects}");
}

#[test]
fn leader_that_no_client_reaches_says_so() {
    let mut sim = Sim::open(&playground::start("raft").unwrap());
    sim.run_for(400_000);
    assert_eq!(sim.0.faults().request_at(0).unwrap().obstacle, None);
    sim.intervene("partition s1 s5");
    let verbs = sim.0.faults().request_at(0).unwrap();
    assert_eq!(verbs.obstacle.as_deref(), Some("No client reaches s1."));
    assert_eq!(verbs.actions, []);
}

#[test]
fn partition_is_told_without_the_spares() {
    let mut sim = Sim::open(&playground::start("raft").unwrap());
    sim.run_for(400_000);
    sim.intervene("partition s1 s5 c1 | s2 s3 s4 c2");
    assert_eq!(sim.grep_log("A partition separates s1, s5, c1 from s2, s3, s4, c2.").len(), 1);
    sim.intervene("partition s1 s5 c1 | s2 s3 c2");
    assert_eq!(sim.grep_log("separates (s1, s5, c1), (s2, s3, c2) and (s4).").len(), 1);
}
