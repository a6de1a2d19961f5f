//! Key notes: the few kinds of notes that explain to an audience what a fault has done.

use protocol::NodeId;
use sim::{Names, World};
use view_model::{KeyNote, Proposal};

use crate::templates::{code, covers, is_template, lines_of};
use crate::{Cluster, Datum, Note, NoteData, Observed, Sentences};

/// The key notes of a system: text files with a line for each kind. Tabs separate four parts:
/// - the code of a note and conditions, as in [`Sentences`]. `restarted=true` holds for a node that
///   has been restarted. The first matching line is used;
/// - its rank, from 1 to 9. An outcome quotes the highest;
/// - `new` if it is worth quoting only where the baseline lacks it, `routine` if it keeps the
///   service going, `relief` if it tells of trouble that was avoided, `loss` if an acknowledged write
///   is lost, or `headline` for a line that only playgrounds use. They prefer it to the other lines
///   for its note;
/// - a sentence without its first capital, with the placeholders of [`Sentences`]. `[wins|won]` gives a word for the
///   note's own stop, and one for the outcome. Its subject is `{self}`, so that it claims no more
///   than that node did.
///
/// The usual sentence may be false for a note in [`Sentences::bug_notes`]. While that bug is injected,
/// only a line with the condition `bug=NAME` is used for it.
///
/// A `headline` can have a fifth part: see [`KeyNote::plural`].
///
/// A note about a proposed value has it in the field `proposal`, beside its `ballot`: see
/// [`KeyNote::proposal`].
#[derive(Clone, Copy, Debug)]
pub struct KeyNotes(pub &'static [&'static str]);

struct Line {
    pattern: &'static str,
    rank: u8,
    kind: &'static str,
    text: &'static str,
    plural: Option<&'static str>,
}

/// What a note is worded for.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Purpose {
    Outcome,
    Headline,
}

#[derive(Clone, Copy)]
enum Tense {
    Present,
    Past,
}

/// The note as a key note, if its system or the run's program marks it as one.
pub fn key_note(
    world: &World<Cluster>,
    observed: &Observed,
    node: NodeId,
    note: &Note,
) -> Option<KeyNote> {
    worded(Purpose::Outcome, world, observed, node, note)
}

/// The same as the headlines of a playground tell it. They tell more kinds of notes.
pub fn headline_note(
    world: &World<Cluster>,
    observed: &Observed,
    node: NodeId,
    note: &Note,
) -> Option<KeyNote> {
    worded(Purpose::Headline, world, observed, node, note)
}

fn worded(
    purpose: Purpose,
    world: &World<Cluster>,
    observed: &Observed,
    node: NodeId,
    note: &Note,
) -> Option<KeyNote> {
    let (config, system) = (world.config(), note.system);
    if let Some(program) = system.spec().program
        && let Some(marked) = (program.key_note)(config, node, note)
    {
        return Some(marked);
    }
    // Most notes are none, so their fields are not completed.
    let table = system.spec().key_notes;
    let data = system.note(world, node, note);
    let mut lines = table.lines_for(data.code, purpose);
    if lines.is_empty() {
        return None;
    }
    let data = completed(data, world, observed, node, note);
    let names = &|node| config.roster.display_name(node);
    if config.settings.bug().is_some_and(|bug| system.spec().sentences.shows_bug(&data, bug, names))
    {
        lines.retain(|line| line.pattern.contains(" bug="));
    }
    render(&lines, &data, names)
}

/// The data of a note, with all that the sentence of a key note can use.
pub(crate) fn completed(
    mut data: NoteData,
    world: &World<Cluster>,
    observed: &Observed,
    node: NodeId,
    note: &Note,
) -> NoteData {
    let config = world.config();
    data.context.push(("self", node.into()));
    if let Some(bug) = config.settings.bug() {
        data.context.push(("bug", bug.name.into()));
    }
    data.context.extend(config.system.key_note_values(world, observed, node, note));
    data.context.push(("restarted", world.host(node).is_some_and(|host| 1 < host.boots).into()));
    // A lecturer says "s1 and s2", where the event log has "s1, s2".
    for (_, value) in data.fields.iter_mut().chain(&mut data.context) {
        if let Some(nodes) = listed_nodes(value) {
            *value = config.roster.list(nodes).into();
        }
    }
    data
}

fn listed_nodes(value: &Datum) -> Option<Vec<NodeId>> {
    let Datum::List(items) = value else { return None };
    let node = |item: &Datum| if let Datum::Node(node) = item { Some(*node) } else { None };
    items.iter().map(node).collect::<Option<Vec<_>>>().filter(|nodes| 1 < nodes.len())
}

impl KeyNotes {
    /// The errors that can be found without running the system that has these sentences.
    pub fn errors(self, sentences: Sentences) -> Vec<String> {
        let mut errors = Vec::new();
        let mut earlier: Vec<Line> = Vec::new();
        for text in self.0.iter().flat_map(|file| file.lines()) {
            let Some(line) = Line::parse(text) else {
                errors.push(format!("malformed line: {text}"));
                continue;
            };
            let pattern = line.pattern;
            if sentences.notes().all(|note| code(note) != code(pattern)) {
                errors.push(format!("{pattern}: unknown note"));
            } else if earlier
                .iter()
                .any(|other| other.purpose() == line.purpose() && covers(other.pattern, pattern))
            {
                errors.push(format!("{pattern}: an earlier line always matches first"));
            } else if !is_template(line.text) || in_tense(line.text, Tense::Past).contains('[') {
                errors.push(format!("{pattern}: malformed placeholder"));
            }
            earlier.push(line);
        }
        errors
    }

    /// The lines for the notes with this code, in the order in which they are tried. Every replayed
    /// note asks, so this parses few lines.
    fn lines_for(self, wanted: &'static str, purpose: Purpose) -> Vec<Line> {
        let candidates = lines_of(self.0, wanted).iter().copied().filter_map(Line::parse);
        let (mut headlines, others): (Vec<Line>, Vec<Line>) = candidates
            .filter(|line| code(line.pattern) == wanted)
            .partition(|line| line.purpose() == Purpose::Headline);
        if purpose == Purpose::Outcome {
            return others;
        }
        headlines.extend(others);
        headlines
    }
}

fn render(lines: &[Line], note: &NoteData, names: Names<'_>) -> Option<KeyNote> {
    let line = lines.iter().find(|line| note.matches(line.pattern, names))?;
    Some(KeyNote {
        kind: line.pattern.to_owned(),
        rank: line.rank,
        is_routine: line.kind == "routine",
        is_relief: line.kind == "relief",
        is_loss: line.kind == "loss",
        plural: line.plural.map(|text| note.fill(text, names)),
        proposal: proposal(note, names),
        present: note.fill(&in_tense(line.text, Tense::Present), names),
        past: note.fill(&in_tense(line.text, Tense::Past), names),
    })
}

fn proposal(note: &NoteData, names: Names<'_>) -> Option<Proposal> {
    let value = Datum::find(&note.context, "proposal")?.text(names);
    Some(Proposal { value, ballot: Datum::find(&note.fields, "ballot")?.text(names) })
}

impl Line {
    fn purpose(&self) -> Purpose {
        if self.kind == "headline" { Purpose::Headline } else { Purpose::Outcome }
    }

    fn parse(line: &'static str) -> Option<Self> {
        let mut parts = line.split('\t');
        let pattern = parts.next()?;
        let rank = parts.next()?.parse().ok().filter(|rank| KeyNote::RANKS.contains(rank))?;
        let kind = parts
            .next()
            .filter(|kind| ["new", "routine", "relief", "loss", "headline"].contains(kind))?;
        Some(Self { pattern, rank, kind, text: parts.next()?, plural: parts.next() })
    }
}

/// Replaces each `[wins|won]` by one of its words.
fn in_tense(template: &str, tense: Tense) -> String {
    let mut text = String::new();
    let mut rest = template;
    while let Some((before, from)) = rest.split_once('[')
        && let Some((words, after)) = from.split_once(']')
        && let Some((present, past)) = words.split_once('|')
    {
        text.push_str(before);
        text.push_str(match tense {
            Tense::Present => present,
            Tense::Past => past,
        });
        rest = after;
    }
    text + rest
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::data;

    const SENTENCES: Sentences = Sentences { files: &["won\tsilent\twins.\t"], bug_notes: &[] };

    #[test]
    fn renders_both_tenses() {
        let table = KeyNotes(&["won by=s2\t3\tnew\tNo.\nwon\t5\troutine\t{by} [wins|won] {what}."]);
        let note = NoteData::new("won", data! { by: NodeId(0), what: "[a|b]" });
        let rendered =
            render(&table.lines_for("won", Purpose::Outcome), &note, &|_| "s1".to_owned()).unwrap();
        assert_eq!((rendered.rank, rendered.is_routine), (5, true));
        assert_eq!(rendered.present, "s1 wins [a|b].");
        assert_eq!(rendered.past, "s1 won [a|b].");
    }

    #[test]
    fn only_headlines_prefer_their_own_lines() {
        let table = KeyNotes(&["won\t5\tnew\tplain\nwon\t3\theadline\tshort"]);
        let first = |purpose| table.lines_for("won", purpose)[0].text;
        assert_eq!((first(Purpose::Outcome), first(Purpose::Headline)), ("plain", "short"));
    }

    #[test]
    fn reports_malformed_lines() {
        let cases: [(&'static [&'static str], &str); 5] = [
            (&["won\t0\tnew\tx"], "malformed line: won\t0\tnew\tx"),
            (&["won\t1\told\tx"], "malformed line: won\t1\told\tx"),
            (&["lost\t1\tnew\tx"], "lost: unknown note"),
            (&["won\t1\tnew\t[wins]"], "won: malformed placeholder"),
            (
                &["won\t1\tnew\tx", "won by\t1\tnew\tx"],
                "won by: an earlier line always matches first",
            ),
        ];
        for (files, error) in cases {
            assert_eq!(KeyNotes(files).errors(SENTENCES), [error]);
        }
    }
}
