//! Random states are written in each notation, and read back. So are damaged tables of them.

use run_format::DisplayNames;
use run_format::given::Notation;
use verify::Rng;

const NOTATIONS: [(Notation, &str); 2] =
    [(Notation::Logs, "logs"), (Notation::Acceptors, "accepted")];

/// The words of each row as they are written, and the stored form of each.
fn random_state(notation: Notation, rng: &mut Rng) -> (Vec<Vec<String>>, Vec<String>) {
    let is_short = rng.permille(500);
    let servers = rng.between(2, 7);
    let row = |_| {
        if rng.permille(200) {
            return (Vec::new(), "-".to_owned());
        }
        if notation == Notation::Acceptors {
            let round = rng.between(1, 12);
            let value = rng.choose(["x", "Y", "5", "x=5", "a", "v1"]);
            let ballot = if is_short { round.to_string() } else { format!("{round}.1") };
            let stored = format!("{ballot} {value}");
            return (vec![ballot, value.to_owned()], stored);
        }
        let mut terms: Vec<String> =
            (0..rng.between(1, 4)).map(|_| rng.between(1, 4).to_string()).collect();
        terms.sort();
        // Unless a term repeats, `1:5 2:5` may be indexes and terms.
        let number = if terms.windows(2).any(|pair| pair[0] == pair[1]) { ":5" } else { ":b" };
        let command = if is_short { "" } else { rng.choose([":a", number, ":x=1"]) };
        (terms.iter().map(|term| format!("{term}{command}")).collect(), terms.join(" "))
    };
    (0..servers).map(row).unzip()
}

/// The rows as a text. With labels, they are shuffled.
fn write(notation: Notation, rows: &[Vec<String>], label: &str, rng: &mut Rng) -> String {
    let has_labels = !label.is_empty();
    let columns = match notation {
        Notation::Logs => &["1", "2", "3", "4"][..],
        Notation::Acceptors => &["Ballot", "Value"],
    };
    let cell_separator = rng.choose([None, None, Some("\t"), Some(" | ")]);
    let (open, close) = if notation == Notation::Logs { ("[", "]") } else { ("(", ")") };
    let (open, comma, close) = rng.choose([("", " ", ""), (open, ",", close), (open, ", ", close)]);
    let nothing = rng.choose(["-", "⊥", "none"]);
    let table_row = |first: &str, cells: &[&str], separator: &str| {
        let mut cells = cells.to_vec();
        cells.resize(columns.len(), "");
        if has_labels {
            cells.insert(0, first);
        }
        let row = cells.join(separator);
        if separator == "\t" { row } else { format!("| {row} |") }
    };

    let mut lines = Vec::new();
    for (number, words) in (1..).zip(rows) {
        let words: Vec<&str> = words.iter().map(String::as_str).collect();
        let label = label.replace('#', &format!("{number}"));
        let line = match cell_separator {
            Some(separator) => table_row(&label, &words, separator),
            None if words.is_empty() => format!("{label} {nothing}"),
            None => format!("{label} {open}{}{close}", words.join(comma)),
        };
        lines.push((if has_labels { rng.next() } else { number }, line));
    }
    lines.sort();
    let header = match cell_separator {
        Some("\t") if has_labels || notation == Notation::Acceptors => table_row("", columns, "\t"),
        Some(" | ") => table_row("Server", columns, " | ") + "\n|---|---|",
        None if notation == Notation::Logs && rng.permille(500) => "Index: 1 2 3 4".to_owned(),
        _ => String::new(),
    };
    let lines: Vec<String> = lines.into_iter().map(|(_, line)| line).collect();
    format!("{header}\n{}\n", lines.join(rng.choose(["\n", "\r\n"])))
}

#[test]
fn every_notation_is_read_back() {
    for seed in 0..test_tier::pick(2_000, 100_000) {
        let rng = &mut Rng::new(seed);
        let (notation, key) = rng.choose(NOTATIONS);
        let (rows, stored) = random_state(notation, rng);
        let label = rng.choose(["", "", "", "S#:", "a#:", "Server #:", "#)"]);
        let text = write(notation, &rows, label, rng);
        // Empty cells alone are an empty text.
        if text.trim().is_empty() {
            continue;
        }
        let may_be_indexes = label.is_empty() && stored[0].starts_with("1 2");
        match reading(notation, key, &text) {
            Some(rows) => assert_eq!(rows, stored, "seed {seed}: {text}"),
            None => assert!(may_be_indexes, "seed {seed}: {text}"),
        }
    }
}

/// A table of Markdown or of a spreadsheet, with a header and a column of labels.
struct Table {
    cells: Vec<Vec<String>>,
    separator: &'static str,
    /// The state that it means. None if it means none.
    meaning: Option<Vec<String>>,
}

impl Table {
    fn random(notation: Notation, rng: &mut Rng) -> Self {
        let (rows, stored) = random_state(notation, rng);
        let titles: &[&str] = match (notation, rng.permille(300)) {
            (Notation::Logs, false) => &["1", "2", "3", "4"],
            (Notation::Logs, true) => &["Log"],
            (Notation::Acceptors, false) => &["Ballot", "Value"],
            (Notation::Acceptors, true) => &["Accepted"],
        };
        let corner = rng.choose(["", "Server", "Node"]);
        let letter = rng.choose(["S", "a"]);
        let mut cells = vec![[&[corner], titles].concat().into_iter().map(str::to_owned).collect()];
        for (number, words) in (1..).zip(rows) {
            let mut row = if titles.len() == 1 { vec![words.join(" ")] } else { words };
            row.resize(titles.len(), String::new());
            row.insert(0, format!("{letter}{number}"));
            cells.push(row);
        }
        Self { cells, separator: rng.choose([" | ", "\t", ","]), meaning: Some(stored) }
    }

    fn text(&self) -> String {
        let mut lines: Vec<String> =
            self.cells.iter().map(|row| row.join(self.separator)).collect();
        if self.separator == " | " {
            lines = lines.iter().map(|line| format!("| {line} |")).collect();
            lines.insert(1, "|---|---|".to_owned());
        }
        lines.join("\n")
    }

    /// Its numbers look like terms and ballots.
    fn add_column(&mut self, rng: &mut Rng) {
        let places: Vec<usize> = (0..=self.cells[0].len()).collect();
        let place = rng.pick(&places).unwrap();
        let title = rng.choose(["commitIndex", "Term", "Index", "Promised", "Value", ""]);
        self.cells[0].insert(place, title.to_owned());
        for row in &mut self.cells[1..] {
            row.insert(place, rng.between(1, 4).to_string());
        }
    }

    /// The last row stands for two servers.
    fn add_range(&mut self, rng: &mut Rng) {
        let next = self.cells.len();
        let joint =
            rng.choose(["-S", "-", "–S", " - S", "..", " to S", " and ", ", S", "/", " & S"]);
        self.cells[next - 1][0].extend([joint, &next.to_string()]);
        let meaning = self.meaning.as_mut().unwrap();
        meaning.push(meaning[meaning.len() - 1].clone());
    }

    /// Empties a cell before a full one, if there is such a cell.
    fn add_hole(&mut self, rng: &mut Rng) {
        let mut places = Vec::new();
        for (row, cells) in self.cells.iter().enumerate().skip(1) {
            let before_full = (1..cells.len() - 1).filter(|column| !cells[column + 1].is_empty());
            places.extend(before_full.map(|column| (row, column)));
        }
        if let Some((row, column)) = rng.pick(&places) {
            self.cells[row][column].clear();
            self.meaning = None;
        }
    }
}

/// The rows of a text, which a file and the dialog read alike. `None` if they ask or refuse.
fn reading(notation: Notation, key: &str, text: &str) -> Option<Vec<String>> {
    let rows = notation.read(text, &DisplayNames::default()).ok();
    let rows: Option<Vec<String>> = rows.map(|rows| rows.into_iter().map(|row| row.text).collect());
    let file = format!("system = 'any'\nconfig = {{ {key} = {text:?} }}");
    let in_file = run_format::file::read(&file).ok().map(|run| run.config[0].value.clone());
    assert_eq!(in_file, rows.as_ref().map(|rows| rows.join(", ")), "{file}");
    rows
}

#[test]
fn damaged_table_is_read_rightly_or_not_silently() {
    for seed in 0..test_tier::pick(3_000, 100_000) {
        let rng = &mut Rng::new(seed);
        let (notation, key) = rng.choose(NOTATIONS);
        let mut table = Table::random(notation, rng);
        let text = table.text();
        assert_eq!(reading(notation, key, &text), table.meaning, "seed {seed}:\n{text}");

        let damage = rng.choose([Table::add_column, Table::add_range, Table::add_hole]);
        damage(&mut table, rng);
        let text = table.text();
        if let Some(rows) = reading(notation, key, &text) {
            assert_eq!(Some(rows), table.meaning, "seed {seed}:\n{text}");
        }
    }
}
