//! A hand-built tree, shared by all tests of trees.

use scene::{
    Actor, Group, Scene, Shape, Tone, TreeChange, TreeNode, TreePanel, TreeShape, TreeStyle,
    TreeWatch, TreeWatcher,
};

const STYLE: TreeStyle = TreeStyle {
    service: "Ensemble",
    is_list: false,
    with_logs: false,
    shapes: &[(TreeShape::Dashed, "ephemeral")],
    sequential: "sequential",
    highlighted: "highlighted path",
    gauge: "TTL",
    notification: "notification",
    server_noun: "server",
    session_noun: "session",
};

/// A tree panel, and a scene with its clients.
pub(crate) struct TreeFixture {
    pub(crate) scene: Scene,
    pub(crate) panel: TreePanel,
}

impl TreeFixture {
    /// A root, and `/election` and `/config` below it.
    pub(crate) fn new() -> Self {
        let panel = TreePanel {
            style: &STYLE,
            title: "Tree at z2 (leader, epoch 2)".into(),
            summary: "n-0000000001 of c1 leads".into(),
            server: 2,
            servers: vec![1, 2, 3],
            nodes: Vec::new(),
            watchers: Vec::new(),
            watches: Vec::new(),
            notification_count: 0,
        };
        let mut fixture = Self { scene: Scene::default(), panel };
        fixture.node(None, "/", "2 children");
        fixture.node(Some(0), "election", "5 → 4 children");
        fixture.panel.nodes[1].highlighted = true;
        fixture.node(Some(0), "config", "v7 · 38 bytes");
        fixture
    }

    /// Adds a child to a node, and returns its index.
    pub(crate) fn node(&mut self, parent: Option<u32>, name: &str, description: &str) -> u32 {
        let index = u32::try_from(self.panel.nodes.len()).unwrap();
        let upper = parent.map_or("", |it| self.panel.nodes[it as usize].path.as_str());
        let path = if parent.is_none() { "/".into() } else { format!("{upper}/{name}") };
        self.panel.nodes.push(TreeNode {
            id: u64::from(index),
            path: path.replace("//", "/"),
            name: name.into(),
            short_name: name.replace("000000000", ""),
            parent,
            sequential: name.starts_with("n-"),
            description: description.split(" · ").collect(),
            facts: vec![("czxid".into(), "0x200000009".into())],
            ..TreeNode::default()
        });
        index
    }

    /// Adds a client as a watcher, and returns its index.
    pub(crate) fn client(&mut self, number: u8, state: &str, tone: Tone) -> u32 {
        let id = 100 + number;
        self.scene.actors.push(Actor {
            id,
            name: format!("c{number}"),
            group: Group::Client,
            shape: Shape::Client,
            role: "Client".into(),
            tone,
            ..Actor::default()
        });
        let description = ["session 5.4 s", "via z2"].iter().collect();
        self.panel.watchers.push(TreeWatcher {
            actor: id,
            state: state.into(),
            description,
            tone,
            ..TreeWatcher::default()
        });
        u32::try_from(self.panel.watchers.len() - 1).unwrap()
    }

    pub(crate) fn watch(&mut self, watcher: u32, node: u32) {
        let kind = "exists".into();
        self.panel.watches.push(TreeWatch {
            watcher,
            node,
            kind,
            notification: None,
            packet: None,
        });
    }

    /// An election in which each candidate watches its predecessor. The first has expired, and the
    /// second is being notified.
    pub(crate) fn election(candidates: u8) -> Self {
        let mut fixture = Self::new();
        for number in 1..=candidates {
            let (state, tone) = match number {
                1 => ("expired", Tone::Bad),
                2 => ("is notified", Tone::Good),
                _ => ("waits", Tone::Plain),
            };
            let client = fixture.client(number, state, tone);
            let (name, description) =
                (format!("n-{number:010}"), format!("ephemeral · sequential · c{number}"));
            let node = fixture.node(Some(1), &name, &description);
            let added = &mut fixture.panel.nodes[node as usize];
            (added.shape, added.owner) = (TreeShape::Dashed, Some(client));
            match number {
                1 => (added.change, added.tone) = (TreeChange::Deleted, Tone::Bad),
                2 => (added.highlighted, added.tone) = (true, Tone::Good),
                _ => added.differs = if number == 5 { "z3 lacks it".into() } else { String::new() },
            }
            if 1 < number {
                fixture.watch(client, node - 1);
            }
        }
        if let Some(first) = fixture.panel.watches.first_mut() {
            first.notification = Some((0, 1));
        }
        fixture.panel.notification_count = 1;
        fixture
    }
}
