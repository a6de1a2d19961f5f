//! Formats replies and errors as `etcdctl` prints them.

mod fields;
mod json;
mod simple;
mod table;

use std::fmt::Display;

use mvcc::Response;

use crate::{Command, Format, Header, Invocation, Reply, Style};

pub(crate) const WATCH_CANCELED: &str = "watch is canceled by the server";
pub(crate) const TXN_PROMPTS: [&str; 3] =
    ["compares:", "success requests (get, put, del):", "failure requests (get, put, del):"];

/// Complete lines of output. Invalid UTF-8 is replaced, as in a terminal.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Printed {
    /// Standard output.
    pub out: String,
    /// Standard error.
    pub err: String,
}

impl Printed {
    /// One line of standard output.
    pub fn line(text: impl Display) -> Self {
        Self { out: format!("{text}\n"), err: String::new() }
    }

    /// One line of standard error.
    pub fn warning(text: impl Display) -> Self {
        Self { out: String::new(), err: format!("{text}\n") }
    }

    /// The error line of a failed command.
    pub fn error(text: impl Display) -> Self {
        Self::warning(format_args!("Error: {text}"))
    }

    /// Appends `other` to this output.
    #[must_use]
    pub fn then(self, more: &Self) -> Self {
        Self { out: self.out + &more.out, err: self.err + &more.err }
    }

    /// The error line, if the command failed.
    pub fn failure(&self) -> Option<&str> {
        self.err.lines().rfind(|line| line.starts_with("Error: "))
    }

    fn lines(lines: impl IntoIterator<Item = String>) -> Self {
        Self { out: lines.into_iter().map(|line| line + "\n").collect(), err: String::new() }
    }
}

impl Invocation {
    /// The output for a reply.
    pub fn print(&self, header: Header, reply: &Reply) -> Printed {
        let Style { format, value_only, prompts, .. } = self.style;
        if value_only && format != Format::Simple {
            return Printed::error("print-value-only is only for `--write-out=simple`");
        }
        let is_plain = matches!(reply, Reply::Store(Response::Compact(_)));
        let body = match if is_plain { Format::Simple } else { format } {
            Format::Simple => simple::print(self, header, reply),
            Format::Json => Printed::line(json::print(header, reply)),
            Format::Fields => fields::print(&self.command, header, reply)
                .map_or_else(|| no_such_format("fields"), Printed::lines),
            Format::Table => table::print(&self.command, reply)
                .map_or_else(|| no_such_format("table"), Printed::lines),
        };
        if body.failure().is_some() {
            body
        } else if prompts {
            Printed::lines(TXN_PROMPTS.map(str::to_owned)).then(&body)
        } else if matches!(reply, Reply::Compacted(_)) {
            body.then(&self.print_error(mvcc::Error::Compacted))
        } else if matches!(reply, Reply::Health(all) if all.iter().any(|it| it.error.is_some())) {
            body.then(&Printed::error("unhealthy cluster"))
        } else {
            body
        }
    }

    /// The output for a failed request.
    #[expect(clippy::wildcard_enum_match_arm, reason = "most commands print the error as it is")]
    pub fn print_error(&self, error: impl Display) -> Printed {
        match self.command {
            Command::LeaseGrant(_) => Printed::error(format!("failed to grant lease ({error})")),
            Command::LeaseRevoke(_) => Printed::error(format!("failed to revoke lease ({error})")),
            Command::Watch { .. } => Printed::warning(format!("watch was canceled ({error})"))
                .then(&Printed::error(WATCH_CANCELED)),
            _ => Printed::error(error),
        }
    }

    /// The output of `lease keep-alive` when its lease has expired.
    pub fn print_expired(&self) -> Printed {
        match (&self.command, self.style.format) {
            (Command::LeaseKeepAlive { once: true, .. }, _) => {
                Printed::error(mvcc::Error::LeaseNotFound)
            }
            (Command::LeaseKeepAlive { id, .. }, Format::Simple) => {
                Printed::line(format!("lease {} expired or revoked.", simple::lease(*id)))
            }
            _ => Printed::default(),
        }
    }
}

fn no_such_format(name: &str) -> Printed {
    Printed::error(format!("{name} not supported as output format"))
}
