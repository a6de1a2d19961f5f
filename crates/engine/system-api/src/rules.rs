//! The rules of a protocol as pseudocode, and the line of a rule that each note reports.

use std::cmp::Reverse;

use protocol::NodeId;
use scene::Order;
use sim::{Names, PacketId, World};
use view_model::{CodeLine, Pseudocode};

use crate::presentation::note_data;
use crate::templates::{code, covers, is_template};
use crate::{Cluster, Config, Note, NoteData, Sentences, data};

/// The rules of a system, as text files. Tabs separate the parts of a line:
///
/// - `# title`, `source` begins a rule.
/// - Any other text is a line of its pseudocode, indented by two spaces for each level.
/// - `> patterns`, `values`, `rationale` says that the notes with these patterns report the line
///   above. The patterns are those of [`Sentences`], separated by commas. The other two parts are
///   optional templates: see [`CodeLine::values`] and [`Pseudocode::rationale`].
/// - `! bug`, `code` replaces the line above while that bug is injected, and without `code` removes
///   it. The `>` lines after it apply only then, and take precedence.
/// - `? conditions` leaves out the line above, with those nested in it, unless one of the conditions
///   holds. After a title it leaves out the rule. Commas separate the conditions. Each has terms
///   that must all hold, separated by spaces: `key=value` or `key!=value`, for a setting or for
///   `system`. A term about a setting that the system lacks does not hold, and neither does `used`,
///   which marks what only a command brings about. A line that a note reports is never left out,
///   and neither are all the lines that the injected bug changes.
/// - `+ titles` ends the rules of a system that builds on another, whose files follow. Of their
///   rules it keeps those with these titles, and treats the others as `used`.
///
/// Otherwise the matching pattern with the most conditions wins, and then the first. Every line of
/// its rule that has this pattern is taken.
///
/// Patterns and templates can use the fields of the note's sentence, and also `setting.key`,
/// `state.name` from [`rule_values`](crate::Presentation::rule_values) and, if the step delivered a
/// message, its kind as `received` and its fields as `message.name`.
#[derive(Clone, Copy, Debug)]
pub struct Rules(pub &'static [&'static str]);

/// A rule as it is written.
struct Rule {
    title: &'static str,
    source: &'static str,
    /// When it is in force; empty for always.
    conditions: &'static str,
    /// Whether it belongs to another system, and this one has not asked for it with `+`.
    is_unlisted: bool,
    lines: Vec<Line>,
}

/// A line of pseudocode as it is written.
#[derive(Default)]
struct Line {
    depth: usize,
    code: &'static str,
    /// When it is in force; empty for always.
    conditions: &'static str,
    cases: Vec<Case>,
    /// The name of each bug that changes it, with its replacement.
    bugs: Vec<(&'static str, &'static str)>,
}

/// Notes that report a line.
struct Case {
    pattern: &'static str,
    values: &'static str,
    rationale: &'static str,
    /// The bug that must be injected.
    bug: Option<&'static str>,
}

/// What decides which lines a run has.
#[derive(Clone, Copy)]
struct Variant<'a> {
    /// The value of each setting, and the name of the system as `system`.
    value_of: &'a dyn Fn(&str) -> Option<&'a str>,
    /// The names of the bugs that the system has. Systems share Raft's rules, but not its bugs.
    has_bug: &'a dyn Fn(&str) -> bool,
    injected: Option<&'a str>,
}

impl Variant<'_> {
    fn satisfies(self, conditions: &str) -> bool {
        let term_holds = |term: &str| {
            let Some((key, expected)) = term.split_once('=') else { return false };
            match key.strip_suffix('!') {
                Some(key) => (self.value_of)(key).is_some_and(|value| value != expected),
                None => (self.value_of)(key) == Some(expected),
            }
        };
        conditions.is_empty() || conditions.split(", ").any(|all| all.split(' ').all(term_holds))
    }
}

/// Calls `use_variant` with the variant of this run.
fn with_variant<T>(config: &Config, use_variant: impl FnOnce(Variant<'_>) -> T) -> T {
    let settings = &config.settings;
    let value_of = |key: &str| match key {
        "system" => Some(config.system.spec().name),
        _ => settings.effective(key),
    };
    let has_bug = |name: &str| settings.bugs().iter().any(|bug| bug.name == name);
    let injected = settings.bug().map(|bug| bug.name);
    use_variant(Variant { value_of: &value_of, has_bug: &has_bug, injected })
}

impl Rules {
    /// The keys of the settings that its conditions name.
    pub fn condition_keys(self) -> Vec<&'static str> {
        let lines = self.0.iter().flat_map(|file| file.lines());
        let conditions = lines.filter_map(|line| line.strip_prefix("? "));
        let terms = conditions.flat_map(|all| all.split([',', ' ']));
        let keys = terms.filter(|term| !["", "used"].contains(term));
        keys.map(|term| term.split(['!', '=']).next().unwrap_or(term)).collect()
    }

    /// The names of the bugs that change a line.
    pub fn bugs(self) -> Vec<&'static str> {
        let lines = self.parse().into_iter().flat_map(|rule| rule.lines);
        lines.flat_map(|line| line.bugs).map(|(name, _)| name).collect()
    }

    /// The lines that this bug changes, as the correct protocol has them.
    pub fn changed_by(self, bug: &str) -> Vec<&'static str> {
        let lines = self.parse().into_iter().flat_map(|rule| rule.lines);
        let changed = lines.filter(|line| line.bugs.iter().any(|(name, _)| *name == bug));
        changed.map(|line| line.code).collect()
    }

    /// The errors that can be found without running a system with these sentences. One is a note in
    /// the event log that may have no rule.
    pub fn errors(self, sentences: Sentences) -> Vec<String> {
        let (rules, mut errors) = (self.parse(), Vec::new());
        for rule in &rules {
            errors.extend(rule.errors(sentences).map(|it| format!("{}: {it}", rule.title)));
        }
        let lines = self.0.iter().flat_map(|file| file.lines());
        let borrowed = lines.filter_map(|line| line.strip_prefix("+ "));
        for title in borrowed.flat_map(|titles| titles.split(", ")) {
            if rules.iter().all(|rule| rule.title != title) {
                errors.push(format!("unknown rule {title}"));
            }
        }
        // The page tells rules apart by their titles.
        for (index, rule) in rules.iter().enumerate() {
            if rules[..index].iter().any(|earlier| earlier.title == rule.title) {
                errors.push(format!("two rules are called {}", rule.title));
            }
        }
        let has_rule = |note| rules.iter().flat_map(Rule::cases).any(|it| covers(it.pattern, note));
        let missing = sentences.listed_notes().filter(|note| !has_rule(note));
        errors.extend(missing.map(|note| format!("no rule for {note}")));
        errors
    }

    /// The rule that a note reports.
    fn apply(self, note: &NoteData, variant: Variant<'_>, names: Names<'_>) -> Option<Pseudocode> {
        let rules = self.parse();
        let is_active = |case: &&Case| case.bug.is_none() || case.bug == variant.injected;
        let cases = rules.iter().flat_map(|rule| rule.cases().map(move |case| (rule, case)));
        let (rule, chosen) = cases
            .filter(|(_, case)| is_active(case) && note.matches(case.pattern, names))
            .min_by_key(|(_, it)| Reverse((it.bug.is_some(), it.pattern.split(' ').count())))?;
        let values_of = |line: &Line| {
            let mut cases = line.cases.iter().filter(is_active);
            let case = cases.rfind(|case| case.pattern == chosen.pattern)?;
            Some(note.fill_text(case.values, names))
        };
        let cases = rule.cases().filter(is_active).filter(|it| it.pattern == chosen.pattern);
        let rationale = cases.map(|it| note.fill_text(it.rationale, names)).collect();
        Some(Pseudocode { rationale, ..rule.show(variant, &values_of, |line| line.is_reported) })
    }

    /// The rules that are in force.
    fn all(self, variant: Variant<'_>) -> Vec<Pseudocode> {
        let written = self.parse();
        let show_all = |is_needed: fn(&CodeLine) -> bool| {
            let rules = written.iter().map(|rule| rule.show(variant, &|_| None, is_needed));
            rules.filter(|rule| !rule.lines.is_empty()).collect::<Vec<_>>()
        };
        let rules = show_all(|_| false);
        if variant.injected.is_none() || rules.iter().any(Pseudocode::has_bug) {
            return rules;
        }
        // The bug is in a part that only a command brings about.
        show_all(|line| line.bug.is_some())
    }

    fn parse(self) -> Vec<Rule> {
        let mut rules = Vec::new();
        let mut borrowed: Option<&str> = None;
        for text in self.0.iter().flat_map(|file| file.lines()).filter(|it| !it.is_empty()) {
            let mut parts = text.split('\t');
            let [first, second, third] = std::array::from_fn(|_| parts.next().unwrap_or_default());
            if let Some(title) = first.strip_prefix("# ") {
                let is_unlisted =
                    borrowed.is_some_and(|titles| titles.split(", ").all(|kept| kept != title));
                let lines = Vec::new();
                rules.push(Rule { title, source: second, conditions: "", is_unlisted, lines });
                continue;
            }
            if let Some(titles) = first.strip_prefix("+ ") {
                borrowed = Some(titles);
                continue;
            }
            let rule = rules.last_mut().expect("a file begins with a title");
            let lines = &mut rule.lines;
            if let Some(conditions) = first.strip_prefix("? ") {
                match lines.last_mut() {
                    Some(line) => line.conditions = conditions,
                    None => rule.conditions = conditions,
                }
            } else if let Some(patterns) = first.strip_prefix("> ") {
                let line = lines.last_mut().expect("a case follows a line");
                let bug = line.bugs.last().map(|(name, _)| *name);
                let case = |pattern| Case { pattern, values: second, rationale: third, bug };
                line.cases.extend(patterns.split(", ").map(case));
            } else if let Some(bug) = first.strip_prefix("! ") {
                let code = if second.is_empty() { CodeLine::REMOVED } else { second };
                lines.last_mut().expect("a bug follows a line").bugs.push((bug, code));
            } else {
                let code = text.trim_start();
                lines.push(Line { depth: (text.len() - code.len()) / 2, code, ..Line::default() });
            }
        }
        rules
    }
}

impl Rule {
    /// The lines that a run has. `values_of` has a value for those that a note reports, and
    /// `is_needed` keeps a line whatever its conditions.
    fn show(
        &self,
        variant: Variant<'_>,
        values_of: &dyn Fn(&Line) -> Option<String>,
        is_needed: fn(&CodeLine) -> bool,
    ) -> Pseudocode {
        let mut lines: Vec<CodeLine> =
            self.lines.iter().map(|line| line.show(variant, values_of(line))).collect();
        let is_taken = with_enclosing(&lines, |line| line.is_reported);
        let is_needed = with_enclosing(&lines, is_needed);
        let is_in_force = !self.is_unlisted && variant.satisfies(self.conditions);
        let is_on = is_in_force || is_needed.contains(&true);

        // The depth of the line that is being left out, with those nested in it.
        let mut left_out_depth = None;
        let mut is_shown = Vec::new();
        for (index, line) in self.lines.iter().enumerate() {
            if left_out_depth.is_none_or(|depth| line.depth <= depth) {
                let is_off = !variant.satisfies(line.conditions) && !is_needed[index];
                left_out_depth = is_off.then_some(line.depth);
            }
            is_shown.push(is_on && left_out_depth.is_none());
            lines[index].is_taken = is_taken[index];
        }
        let lines = lines.into_iter().zip(is_shown).filter(|(_, is_shown)| *is_shown);
        let lines = lines.map(|(line, _)| line).collect();
        Pseudocode { title: self.title, source: self.source, rationale: String::new(), lines }
    }

    fn cases(&self) -> impl Iterator<Item = &Case> {
        self.lines.iter().flat_map(|line| &line.cases)
    }

    fn errors(&self, sentences: Sentences) -> impl Iterator<Item = String> {
        let mut errors = Vec::from_iter(self.source.is_empty().then(|| "no source".to_owned()));
        let deep = self.lines.iter().filter(|line| CodeLine::DEPTH_MAX < line.depth);
        errors.extend(deep.map(|line| format!("“{}” is nested too deeply", line.code)));
        for Case { pattern, values, rationale, .. } in self.cases() {
            if sentences.notes().all(|note| code(note) != code(pattern)) {
                errors.push(format!("unknown note {pattern}"));
            }
            if ![pattern, values, rationale].into_iter().all(|text| is_template(text)) {
                errors.push(format!("malformed placeholder for {pattern}"));
            }
        }
        errors.into_iter()
    }
}

impl Line {
    /// `values` is `None` unless a note reports this line.
    fn show(&self, variant: Variant<'_>, values: Option<String>) -> CodeLine {
        let mut bugs = self.bugs.clone();
        bugs.retain(|(name, _)| (variant.has_bug)(name));
        bugs.order_by_key(|(_, code)| *code != CodeLine::REMOVED);
        let injected = bugs.iter().find(|(name, _)| Some(*name) == variant.injected);
        CodeLine {
            depth: self.depth,
            code: self.code,
            is_taken: false,
            is_reported: values.is_some(),
            values: values.unwrap_or_default(),
            bug: injected.map(|(_, code)| *code),
            changed_by: bugs.iter().map(|(name, _)| *name).collect(),
        }
    }
}

/// For each line, whether it is marked, or a line that is nested in it.
fn with_enclosing(lines: &[CodeLine], is_marked: impl Fn(&CodeLine) -> bool) -> Vec<bool> {
    let mut marks = vec![false; lines.len()];
    let mut inner_depth = 0;
    for (line, mark) in lines.iter().zip(&mut marks).rev() {
        if is_marked(line) || line.depth < inner_depth {
            *mark = true;
            inner_depth = line.depth;
        }
    }
    marks
}

/// The rule behind a note of the step between two worlds, which may have delivered a message. None
/// if the system has no rule for it.
pub fn pseudocode(
    (before, after): (&World<Cluster>, &World<Cluster>),
    delivered: Option<PacketId>,
    node: NodeId,
    note: &Note,
) -> Option<Pseudocode> {
    let (config, system, mut data) = (after.config(), note.system, note_data(after, node, note));
    let state = system.rule_values(before, after.now(), node, note);
    data.context.extend(data! { state: state, setting: config.settings.data() });
    if let Some((id, packet)) = delivered.and_then(|id| Some((id, before.packet(id)?))) {
        let kind = system.message_kind(&packet.message);
        let fields = system.message_data(id.from(), &packet.message);
        data.context.extend(data! { received: kind, message: fields });
    }
    let names = |node| config.roster.display_name(node);
    with_variant(config, |variant| system.spec().rules.apply(&data, variant, &names))
}

/// The rules of the protocol that runs with these settings, without the extensions that are off.
pub fn rules_in_force(config: &Config) -> Vec<Pseudocode> {
    with_variant(config, |variant| config.system.spec().rules.all(variant))
}

#[cfg(test)]
mod tests {
    use super::*;

    const VOTING: Rules = Rules(&["# Voting\tPaper §1
on a request:
  if it is stale: deny
> denied\tterm = {term}
  else:
    if it has voted: deny
> denied voted\tvoted = {voted}\tIt prefers {voted}.
! forgets\tnever deny
    else: grant
> granted
! eager\telse: grant at once
> granted\tat once
reply"]);

    const EXTENDED: Rules = Rules(&["# Timeout\tPaper §2
on a timeout:
  if it holds a lease:
? reads=lease, system=other
    wait
> denied
! impatient\tdo not wait
! no-wait
  campaign
# Snapshots\tPaper §3
? snapshots!=off
compact the log
> compacted
! keeps-log"]);

    /// A run in which `reads` has this value, and that has no other setting.
    fn text_of_all(reads: &str, injected: Option<&str>) -> Vec<&'static str> {
        let value_of = |key: &str| (key == "reads").then_some(reads);
        let rules = EXTENDED.all(Variant { value_of: &value_of, has_bug: &|_| true, injected });
        rules.iter().flat_map(|rule| &rule.lines).map(|line| line.code).collect()
    }

    const PLAIN: Variant<'_> = Variant { value_of: &|_| None, has_bug: &|_| true, injected: None };

    #[test]
    fn leaves_out_extensions_that_are_off() {
        let with_lease = ["on a timeout:", "if it holds a lease:", "wait", "campaign"];
        assert_eq!(text_of_all("log", None), ["on a timeout:", "campaign"]);
        assert_eq!(text_of_all("lease", None), with_lease);
        assert_eq!(text_of_all("log", Some("no-wait")), with_lease);
        assert_eq!(text_of_all("log", Some("keeps-log")).last(), Some(&"compact the log"));
        assert_eq!(EXTENDED.condition_keys(), ["reads", "system", "snapshots"]);
    }

    #[test]
    fn keeps_named_rules_of_another_system() {
        const FILES: &[&str] = &["# Own\t§1\nserve\n+ Timeout", VOTING.0[0], EXTENDED.0[0]];
        let rules = Rules(FILES);
        let titles: Vec<_> = rules.all(PLAIN).iter().map(|rule| rule.title).collect();
        assert_eq!(titles, ["Own", "Timeout"]);
        let note = NoteData::new("granted", data! { term: 2 });
        assert_eq!(rules.apply(&note, PLAIN, &|_| String::new()).unwrap().lines.len(), 6);
    }

    #[test]
    fn reported_line_is_shown_with_its_removal_first() {
        let note = NoteData::new("denied", data! { term: 2 });
        let wait = &EXTENDED.apply(&note, PLAIN, &|_| String::new()).unwrap().lines[2];
        assert!(wait.is_reported);
        assert_eq!(wait.changed_by, ["no-wait", "impatient"]);
    }

    fn text(code: &'static str, voted: Option<&str>, bug: Option<&'static str>) -> Option<String> {
        let note = NoteData::new(code, data! { term: 2, voted: voted });
        let rule = VOTING.apply(&note, Variant { injected: bug, ..PLAIN }, &|_| String::new())?;
        Some(format!("{}|{rule}", rule.rationale))
    }

    #[test]
    fn marks_most_specific_branch() {
        let expected = "It prefers s2.|Voting (Paper §1)
> on a request:
    if it is stale: deny
>   else:
>     if it has voted: deny
        // voted = s2
      else: grant
  reply
";
        assert_eq!(text("denied", Some("s2"), None).as_deref(), Some(expected));
        assert!(text("denied", None, None).unwrap().contains(">   if it is stale: deny\n"));
        assert_eq!(text("started", None, None), None);
    }

    #[test]
    fn injected_bug_replaces_its_line() {
        let with = |bug| text("granted", None, bug).unwrap();
        assert!(!with(None).contains("injected") && !with(None).contains("at once"));
        assert!(with(Some("forgets")).contains("never deny  // injected bug, instead of: if"));
        assert!(with(Some("eager")).contains("// at once"));
        assert_eq!(VOTING.bugs(), ["forgets", "eager"]);
    }

    #[test]
    fn reports_each_error() {
        let files = &["won\troutine\twins.\t\nlost\troutine\tloses.\t\nidle\tsilent\tidles.\t"];
        let rules =
            Rules(&["# Winning\n        win\n> won\t{term\n> wno\n+ Losing\n# Winning\t§1"]);
        let expected = [
            "Winning: no source",
            "Winning: “win” is nested too deeply",
            "Winning: malformed placeholder for won",
            "Winning: unknown note wno",
            "unknown rule Losing",
            "two rules are called Winning",
            "no rule for lost",
        ];
        assert_eq!(rules.errors(Sentences { files, bug_notes: &[] }), expected);
    }
}
