//! Renders a tree as indented lines, followed by its watches.

use scene::{Scene, TreeNode, TreePanel, TreeWatch, TreeWatcher};

use super::name;
use crate::tree::{change_name, in_order};

/// ```text
/// Tree at z2: n-0000000004 of c2 leads
/// /: 2 children
///   election: 2 children, highlighted
///     n-0000000004: ephemeral, sequential, c2; new; z3 does not have it yet
/// c2 leads: session 5.4 s, via z2
/// c3 watches /election/n-0000000004 (exists)
/// watch notifications: 1
/// ```
pub(super) fn lines(scene: &Scene, panel: &TreePanel, lines: &mut Vec<String>) {
    let heading = [panel.title.as_str(), panel.summary.as_str()];
    lines.push(heading.into_iter().filter(|text| !text.is_empty()).collect::<Vec<_>>().join(": "));
    for (node, depth) in in_order(panel) {
        let indent = "  ".repeat(depth as usize);
        lines.push(format!("{indent}{}", node_line(scene, panel, &panel.nodes[node])));
    }
    lines.extend(panel.watchers.iter().map(|watcher| watcher_line(scene, watcher)));
    lines.extend(panel.watches.iter().filter_map(|watch| watch_line(scene, panel, watch)));
    lines.push(format!("watch {}s: {}", panel.style.notification, panel.notification_count));
}

fn node_line(scene: &Scene, panel: &TreePanel, node: &TreeNode) -> String {
    let mut details = vec![node.badge.clone()];
    details.extend(node.description.iter().map(str::to_owned));
    details.extend(node.gauge.map(|gauge| gauge.reading(scene.at_us)));
    let owner = node.owner.and_then(|owner| panel.watchers.get(owner as usize));
    let owner = owner.map(|owner| name(scene, owner.actor));
    details.extend(owner.filter(|it| !details.contains(it)).map(|it| format!("of {it}")));
    details.extend(node.highlighted.then(|| "highlighted".to_owned()));
    details.retain(|detail| !detail.is_empty());
    let change = change_name(node.change);
    let mut parts = vec![details.join(", "), change.to_owned(), node.differs.clone()];
    parts.retain(|part| !part.is_empty());
    format!("{}: {}", node.name, parts.join("; ")).trim_end_matches(": ").to_owned()
}

fn watcher_line(scene: &Scene, watcher: &TreeWatcher) -> String {
    let details: Vec<&str> = watcher.description.iter().collect();
    let details = details.join(", ");
    let title = format!("{} {}", name(scene, watcher.actor), watcher.state);
    let line = format!("{}: {details}", title.trim_end());
    line.trim_end_matches([':', ' ']).to_owned()
}

/// `c3 watches /election/n-0000000004 (exists)`.
fn watch_line(scene: &Scene, panel: &TreePanel, watch: &TreeWatch) -> Option<String> {
    let watcher = panel.watchers.get(watch.watcher as usize)?;
    let node = panel.nodes.get(watch.node as usize)?;
    let (client, path, kind) = (name(scene, watcher.actor), &node.path, &watch.kind);
    Some(match watch.notification {
        Some(_) => format!("{client} is notified: its {kind} watch on {path} has fired"),
        None => format!("{client} watches {path} ({kind})"),
    })
}

#[cfg(test)]
mod tests {
    use scene::{Panel, Scene, TreeChange};

    use crate::text::paint;
    use crate::tree::tests::TreeFixture;

    #[test]
    fn prints_indented_tree_and_watches() {
        let TreeFixture { scene, mut panel } = TreeFixture::election(5);
        panel.nodes[6].change = TreeChange::New;
        panel.nodes[5].description = ["ephemeral", "sequential"].iter().collect();
        let scene = Scene { panels: vec![Panel::Tree(panel)], ..scene };
        let text = paint(&scene);
        let lines: Vec<&str> = text.lines().skip(5).collect();
        assert_eq!(
            lines,
            [
                "Tree at z2 (leader, epoch 2): n-0000000001 of c1 leads",
                "/: 2 children",
                "  election: 5 → 4 children, highlighted",
                "    n-0000000001: ephemeral, sequential, c1; deleted",
                "    n-0000000002: ephemeral, sequential, c2, highlighted",
                "    n-0000000003: ephemeral, sequential, of c3",
                "    n-0000000004: ephemeral, sequential, c4; new",
                "    n-0000000005: ephemeral, sequential, c5; z3 lacks it",
                "  config: v7, 38 bytes",
                "c1 expired: session 5.4 s, via z2",
                "c2 is notified: session 5.4 s, via z2",
                "c3 waits: session 5.4 s, via z2",
                "c4 waits: session 5.4 s, via z2",
                "c5 waits: session 5.4 s, via z2",
                "c2 is notified: its exists watch on /election/n-0000000001 has fired",
                "c3 watches /election/n-0000000002 (exists)",
                "c4 watches /election/n-0000000003 (exists)",
                "c5 watches /election/n-0000000004 (exists)",
                "watch notifications: 1",
            ]
        );
    }
}
