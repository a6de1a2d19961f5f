//! The reader of typed and pasted commands, which every console and every script shares.
//!
//! It turns text from a terminal, a tutorial or a slide into plain commands, or refuses it with the
//! cause. It removes prompts ([`prompt`]), finds the lines and their input ([`lines`]) and the
//! commands of each line ([`separators`]). It repairs what word processors ([`typography`]) and
//! keyboards ([`lookalikes`]) do, and how names are listed ([`names`]). A system adds only its
//! [`Syntax`]. `docs/reference/pasting.md` is for users, and `catalog`'s test
//! `conformance/paste.rs` has an example of each rule.
//!
//! Invariant: reading a command that the reader returned gives the same command.

mod lines;
mod lookalikes;
mod names;
mod prompt;
mod separators;
mod stored;
mod syntax;
mod typography;

use run_format::normalize::{self, LINE_BREAK};
use sim::{Choice, World};
use verify::ActionError;

use self::separators::Ending;
pub use self::separators::may_be_several;
pub use self::stored::{may_be_stored, requote};
pub use self::syntax::{Layout, PastedLine, QUEUED, Syntax, Token};
pub use self::typography::is_dash;
use super::{roles, script, whiteboard};
use crate::{Cluster, CommandLine, Config};

/// Words that never begin a command, so a line that begins with one continues the line above.
const CONNECTIVES: [&str; 5] = ["to", "from", "over", "|", ">"];

/// The commands in typed or pasted text, in order. There is at least one.
pub fn read_commands(world: &World<Cluster>, text: &str) -> Result<Vec<String>, ActionError> {
    if is_move(world, text) {
        return (whiteboard::engine()?.split)(world, text);
    }
    read_plain(world, text)
}

/// Whether a text has a move. That does not depend on the state of the run.
pub fn is_move(world: &World<Cluster>, text: &str) -> bool {
    run_format::names_hearers(text) || run_format::resembles_move(text) && !is_plain(world, text)
}

/// Whether a text is one or more commands, without any move.
fn is_plain(world: &World<Cluster>, text: &str) -> bool {
    let is_command = |line: &String| {
        matches!(script::parse(world, line), Ok(Choice::Command(..)))
            || !run_format::may_be_move(line) && parse_error(world, line).is_none()
    };
    read_plain(world, text).is_ok_and(|lines| lines.iter().all(is_command))
}

/// Like [`read_commands`], for a text without moves.
pub(super) fn read_plain(world: &World<Cluster>, text: &str) -> Result<Vec<String>, ActionError> {
    if is_plain_request(world.config(), text) {
        debug_assert_eq!(read_pasted(world, text).ok(), Some(vec![text.to_owned()]));
        return Ok(vec![text.to_owned()]);
    }
    let read = crate::in_part!(
        player,
        fn paste_reader() -> fn(&World<Cluster>, &str) -> Result<Vec<String>, ActionError> {
            read_pasted
        }
    );
    read.expect("the run of the home page has no commands")(world, text)
}

/// Whether this is a request such as `c1 put x 7`, which needs no repair. A run may hold a thousand
/// of them, and the reader takes longer than the steps that they cause.
fn is_plain_request(config: &Config, text: &str) -> bool {
    let is_word = |word: &str| {
        !word.is_empty() && word.bytes().all(|it| it.is_ascii_lowercase() || it.is_ascii_digit())
    };
    let Some((name, request)) = text.split_once(' ') else { return false };
    normalize::is_client_name(name)
        && config.roster.node(name).is_some_and(|node| config.roster.is_client(node))
        && !has_console(config)
        && request.split(' ').all(is_word)
}

fn read_pasted(world: &World<Cluster>, text: &str) -> Result<Vec<String>, ActionError> {
    let text = normalize::one_line(&lookalikes::visible(text)).replace(LINE_BREAK, "\n");
    let text = lines::join_continued(&text);
    let mut reader = Reader::new(world);
    reader.read(&text)?;
    if reader.entries.is_empty() {
        reader.has_root_prompts = true;
        reader.read(&text)?;
    }
    reader.finish().map_err(ActionError::Invalid)
}

/// Why this text is not a command, in any state of any run.
fn parse_error(world: &World<Cluster>, text: &str) -> Option<String> {
    match script::parse(world, text) {
        Err(ActionError::Invalid(reason)) => Some(reason),
        Ok(_)
        | Err(
            ActionError::NotYet { .. } | ActionError::UnknownNode(_) | ActionError::Ambiguous(_),
        ) => None,
    }
}

fn syntax(config: &Config) -> &'static Syntax {
    config.system.spec().command_line.map_or(&Syntax::PLAIN, CommandLine::syntax)
}

/// Whether commands are free text, in which quotes matter.
pub(super) fn has_console(config: &Config) -> bool {
    config.system.spec().command_line.is_some_and(CommandLine::is_verbatim)
}

/// One command, as it was pasted.
#[derive(Clone, Default)]
struct Entry {
    /// The node or role that receives it. Faults have none.
    target: Option<String>,
    prompt: String,
    has_program: bool,
    is_queued: bool,
    text: String,
    /// The parse error of a line that was treated as its continuation.
    stray_line_error: Option<String>,
}

impl Entry {
    /// Whether nothing marks its line as the start of a new command.
    fn may_continue(&self) -> bool {
        !self.has_program && ["", ">"].contains(&&*self.prompt)
    }
}

struct Reader<'a> {
    world: &'a World<Cluster>,
    syntax: &'static Syntax,
    /// Whether `#` before a program is a prompt, and not the start of a comment.
    has_root_prompts: bool,
    /// The last target that a line named.
    target: Option<String>,
    /// The options of a program that was started without a command.
    options: String,
    entries: Vec<Entry>,
}

impl<'a> Reader<'a> {
    fn new(world: &'a World<Cluster>) -> Self {
        let (target, options, entries) = Default::default();
        let syntax = syntax(world.config());
        Self { world, syntax, has_root_prompts: false, target, options, entries }
    }

    fn read(&mut self, mut rest: &str) -> Result<(), ActionError> {
        let ends_with_semicolon = rest.trim_end().ends_with(';');
        // The prompt of a line holds for all its commands, because it may choose their server.
        let mut line_prompt = None;
        while !rest.trim().is_empty() {
            let line = rest.trim_start();
            let (mut entry, text) = self.read_prefix(line);
            entry.prompt =
                line_prompt.take().filter(|_| entry.prompt.is_empty()).unwrap_or(entry.prompt);
            if text.starts_with('#') || text.starts_with("```") {
                self.target = entry.target.or(self.target.take());
                rest = lines::first(text).1;
                continue;
            }
            let start = line.len() - text.len();
            let (text, after) =
                if self.has_console() { lines::first_quoted(text) } else { lines::first(text) };
            rest = after;
            let is_one_of_several = !self.entries.is_empty() || !after.trim().is_empty();
            let is_terminated = ends_with_semicolon && is_one_of_several;
            let ending = if is_terminated { Ending::Terminator } else { Ending::MayBeData };
            // A stored run may have any of these signs as data, and must still open.
            let split = self.split(&entry, text, ending).map_err(ActionError::Ambiguous)?;
            let (text, others) = split.map_or((text, None), |(first, others)| {
                let at = start + text.len() - others.len();
                (first, (!others.is_empty()).then(|| &line[at..]))
            });
            if others.is_some() {
                // The rest of the line is read next, and is not the input of this command.
                rest = "";
                line_prompt = Some(entry.prompt.clone());
            }
            let line = line[..start + text.len()].trim_end();
            (entry.text, entry.has_program) = self.without_program(text);
            let input = self.take_input(&mut entry, &mut rest).map_err(ActionError::Invalid)?;
            rest = others.unwrap_or(rest);
            match input {
                Some(input) => self.read_session(entry, &input)?,
                None => self.add(entry, line).map_err(ActionError::Invalid)?,
            }
        }
        Ok(())
    }

    fn has_console(&self) -> bool {
        has_console(self.world.config())
    }

    /// Reads the target and the prompts at the start of a line, and returns the text after them.
    fn read_prefix<'t>(&self, mut text: &'t str) -> (Entry, &'t str) {
        let mut entry = Entry::default();
        let is_target = |name: &str| roles::is_target(self.world.config(), name);
        loop {
            text = text.trim_start_matches(' ');
            let word = text.split(char::is_whitespace).next().unwrap_or_default();
            let is_root = self.has_root_prompts
                && word == "#"
                && self.without_program(lines::first(&text[1..]).0).1;
            let name = lookalikes::fold(word).to_lowercase();
            let length = if entry.target.is_none() && is_target(&name) {
                entry.target = Some(name);
                word.len()
            } else if word == QUEUED.trim_end() {
                entry.is_queued = true;
                word.len()
            } else if let Some(prompt) =
                prompt::find(text, self.syntax.programs).or(is_root.then_some(word))
            {
                let name = prompt.trim_end_matches('>').to_lowercase();
                entry.target = is_target(&name).then_some(name).or(entry.target);
                prompt.clone_into(&mut entry.prompt);
                prompt.len()
            } else {
                return (entry, text);
            };
            text = &text[length..];
        }
    }

    /// A line without the name of the client program, and whether it had one.
    fn without_program(&self, line: &str) -> (String, bool) {
        prompt::without_program(line, self.syntax.programs)
            .map_or_else(|| (line.trim().to_owned(), false), |text| (text, true))
    }

    /// Takes the lines that a command reads. They become part of it, unless they are themselves
    /// commands for a program: then they are returned.
    fn take_input(&self, entry: &mut Entry, rest: &mut &str) -> Result<Option<String>, String> {
        let reads_input = (self.syntax.layout)(&entry.text) == Layout::Input;
        if !reads_input && !entry.has_program {
            return Ok(None);
        }
        let here = lines::take_here_text(&mut entry.text, rest)?;
        if !reads_input {
            return Ok(here);
        }
        let input = here.unwrap_or_else(|| lines::take_until(rest, |it| self.starts_command(it)));
        if entry.text.contains('\n') {
            return Err(lines::QUOTED_BREAK.to_owned());
        }
        entry.text = lines::with_input(&entry.text, &input);
        Ok(None)
    }

    /// Whether a target, a prompt or a program shows that this line is a new command.
    fn starts_command(&self, line: &str) -> bool {
        let (head, text) = self.read_prefix(line);
        head.target.is_some() || !["", ">"].contains(&&*head.prompt) || self.without_program(text).1
    }

    /// Reads the commands in the standard input of a program.
    fn read_session(&mut self, mut program: Entry, input: &str) -> Result<(), ActionError> {
        program.target = program.target.or(self.target.take());
        if !self.command(&program).map_err(ActionError::Invalid)?.is_empty() {
            let reason = format!("“{}” reads no input. Enter it on one line", program.text);
            return Err(ActionError::Invalid(reason));
        }
        (self.target, self.options) = (program.target, program.text);
        self.read(input)?;
        self.options.clear();
        Ok(())
    }

    /// Adds a line, as a new command or as the continuation of the last one.
    fn add(&mut self, entry: Entry, line: &str) -> Result<(), String> {
        let entry = self.addressed(entry, self.target.as_ref());
        if entry.may_continue() && self.continue_last(&entry, line)? {
            return Ok(());
        }
        self.target = entry.target.clone().or(self.target.take());
        if !self.command(&entry)?.is_empty() {
            self.entries.push(entry);
        } else if entry.has_program {
            self.options = entry.text;
        }
        Ok(())
    }

    /// An entry with the target and the options of the lines above, unless it is a fault.
    fn addressed(&self, alone: Entry, target: Option<&String>) -> Entry {
        let mut entry = alone.clone();
        entry.target = entry.target.or_else(|| target.cloned());
        if entry.may_continue() && !self.options.is_empty() {
            entry.text = format!("{} {}", self.options, entry.text);
        }
        let may_be_fault = alone.target.is_none() && !alone.has_program && target.is_some();
        if may_be_fault && !self.is_command(&entry) && self.is_command(&alone) {
            alone
        } else {
            entry
        }
    }

    /// Whether a line is a command whose nodes all exist.
    fn is_valid(&self, entry: &Entry) -> bool {
        self.command(entry).is_ok_and(|command| self.parses(entry, &command))
    }

    fn parses(&self, entry: &Entry, command: &str) -> bool {
        let choice = script::parse(self.world, &self.normalised(entry, command));
        matches!(choice, Ok(_) | Err(ActionError::NotYet { .. }))
    }

    /// Whether a line can be a command of its own.
    fn is_command(&self, entry: &Entry) -> bool {
        let Ok(command) = self.command(entry) else { return false };
        if command.is_empty() {
            return !entry.text.is_empty();
        }
        match script::parse(self.world, &self.normalised(entry, &command)) {
            Ok(_) => true,
            Err(ActionError::Invalid(_)) => false,
            // A lone word that looks like the name of a node is an argument of the line above.
            Err(
                ActionError::NotYet { .. }
                | ActionError::UnknownNode(_)
                | ActionError::Ambiguous(_),
            ) => entry.target.is_some() || command.contains(' '),
        }
    }

    /// Appends a line that is not a command to the last command, which an editor may have wrapped.
    /// It is an error if that command accepts arbitrary arguments, which would hide a mistake.
    fn continue_last(&mut self, entry: &Entry, line: &str) -> Result<bool, String> {
        let Some(last) = self.entries.last() else { return Ok(false) };
        let is_complete = self.error(last).is_none();
        let first_word = line.split(' ').next().unwrap_or_default();
        let is_connected = CONNECTIVES.contains(&first_word) && entry.prompt.is_empty();
        if !is_connected && (is_complete || !last.text.ends_with(';')) && self.is_command(entry) {
            return Ok(false);
        }
        let mut joined = Entry { text: format!("{} {line}", last.text), ..last.clone() };
        if is_complete {
            let is_option = lookalikes::starts_option(line);
            let reason = self.error(entry).unwrap_or_else(|| "Enter a command".to_owned());
            let reason = format!("The line “{line}” is not a command. {reason}");
            let takes_any = if is_option {
                self.accepts(&joined, "--?")
            } else {
                ["?", "? ?"].iter().any(|nonsense| self.accepts(last, nonsense))
            };
            if takes_any || !is_option && !last.prompt.is_empty() {
                return Err(reason);
            }
            joined.stray_line_error = joined.stray_line_error.or((!is_option).then_some(reason));
        }
        self.entries.pop();
        self.entries.push(joined);
        Ok(true)
    }

    /// Whether the command of a console is valid with this text appended.
    fn accepts(&self, entry: &Entry, text: &str) -> bool {
        let longer = Entry { text: format!("{} {text}", entry.text), ..entry.clone() };
        entry.target.is_some() && self.has_console() && self.error(&longer).is_none()
    }

    /// The plain text of a command, without its target. Empty if the line only starts a program.
    fn command(&self, entry: &Entry) -> Result<String, String> {
        let command = self.repaired(entry)?;
        if !entry.text.contains(lookalikes::is_lookalike) || self.parses(entry, &command) {
            return Ok(command);
        }
        let with_text =
            |text: &str| self.repaired(&Entry { text: text.to_owned(), ..entry.clone() });
        let is_valid = |text: &str| with_text(text).is_ok_and(|it| self.parses(entry, &it));
        lookalikes::fold_syntax(&entry.text, is_valid).map_or(Ok(command), |text| with_text(&text))
    }

    /// Like [`Self::command`], but look-alikes are replaced only in faults and options.
    fn repaired(&self, entry: &Entry) -> Result<String, String> {
        let config = self.world.config();
        let Some(target) = &entry.target else { return names::in_action(&entry.text) };
        if !self.has_console() {
            let is_client =
                config.roster.node(target).is_some_and(|it| config.roster.is_client(it));
            let text = entry.text.replace(typography::is_dash, "-");
            return Ok(if is_client { text } else { names::as_list(&text) });
        }
        let layout = (self.syntax.layout)(&entry.text);
        if entry.has_program
            && layout != Layout::Input
            && let Some(sign) = prompt::shell_operator(&entry.text)
        {
            // Quotes would make data of a variable's name, which is seldom what its author wants.
            let advice = if sign == "$" { "Enter the value itself" } else { "Remove or quote it" };
            return Err(format!("The shell's {sign} is not simulated. {advice}"));
        }
        let text = lines::flatten(&entry.text, layout)?;
        let text = typography::straighten(&text, self.syntax.is_data)?;
        let line =
            PastedLine { prompt: &entry.prompt, has_program: entry.has_program, text: &text };
        Ok((self.syntax.rewrite)(config, line)?.replace('\n', &LINE_BREAK.to_string()))
    }

    /// A command in the form that [`script::parse`] reads.
    fn normalised(&self, entry: &Entry, command: &str) -> String {
        let Some(target) = &entry.target else { return normalize::command(command) };
        let text = normalize::command(&format!("{target} {command}"));
        if entry.is_queued && self.syntax.has_queue {
            text.replacen(' ', &format!(" {QUEUED}"), 1)
        } else {
            text
        }
    }

    fn error(&self, entry: &Entry) -> Option<String> {
        match self.command(entry) {
            Ok(command) => parse_error(self.world, &self.normalised(entry, &command)),
            Err(reason) => Some(reason),
        }
    }

    /// The commands, or the error of the first invalid one.
    fn finish(&self) -> Result<Vec<String>, String> {
        let mut commands = Vec::new();
        for (index, entry) in self.entries.iter().enumerate() {
            let is_several = 1 < self.entries.len();
            if (is_several || entry.stray_line_error.is_some())
                && let Some(reason) = self.error(entry)
            {
                let text = lines::first(&entry.text).0;
                let error = format!("In “{text}”: {reason}");
                return Err(entry.stray_line_error.clone().unwrap_or(error));
            }
            let follows = self.entries[..index].iter().any(|it| it.target == entry.target);
            let entry = Entry { is_queued: entry.is_queued || follows, ..entry.clone() };
            commands.push(self.normalised(&entry, &self.command(&entry)?));
        }
        if commands.is_empty() {
            // The error for a target without a command lists the commands.
            commands.push(self.target.clone().unwrap_or_default());
        }
        Ok(commands)
    }
}
