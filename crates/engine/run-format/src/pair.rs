//! A comparison: a second run in the same link or file.
//!
//! In a link the second run follows the first as `&with=2.…`, in the same encoding. In a file it
//! is the table `with`, with the same fields. A program that does not support comparisons opens
//! the first run of such a link.

use std::borrow::Cow;

use super::{SavedRun, file, is_link, link, normalize};

const WITH: &str = "&with=";

/// The fragment of a link to both runs: `s=2.…&with=2.…`.
pub fn encode(without_second_run: &SavedRun, second: &SavedRun) -> String {
    let second = link::encode(second);
    let value = second.split_once('=').map_or("", |(_, value)| value);
    format!("{}{WITH}{value}", link::encode(without_second_run))
}

/// The fragment of a link to a run, with the run that it is compared with if there is one.
pub fn encode_optional(without_second_run: &SavedRun, second: Option<&SavedRun>) -> String {
    second.map_or_else(
        || link::encode(without_second_run),
        |second| encode(without_second_run, second),
    )
}

/// Both runs as a file.
pub fn write(without_second_run: &SavedRun, second: &SavedRun) -> String {
    let second = file::nested("with", &file::write(second));
    format!("{}\n# Compared with this run\n{second}", file::write(without_second_run))
}

/// A run as a file, with the run that it is compared with if there is one.
pub fn write_optional(without_second_run: &SavedRun, second: Option<&SavedRun>) -> String {
    second
        .map_or_else(|| file::write(without_second_run), |second| write(without_second_run, second))
}

/// The second run of a link or a file, if there is one. The error is a message for the user.
pub fn second(text: &str) -> Option<Result<SavedRun, String>> {
    let run = if is_link(text) {
        let text = link::unwrap_lines(text);
        let (_, value) = split(&text)?;
        link::decode(&format!("s={value}")).map_err(|error| error.to_string())
    } else {
        file::read_second(text).transpose()?.map_err(|error| error.to_string())
    };
    Some(run.map(|run| normalize::run(&run)))
}

/// The text of a link without its parameter `with`, which holds the second run.
pub(super) fn without_second_run(text: &str) -> Cow<'_, str> {
    match split(text) {
        Some((index, value)) => {
            let rest = &text[index + WITH.len() + value.len()..];
            Cow::Owned(format!("{}{rest}", &text[..index]))
        }
        None => Cow::Borrowed(text),
    }
}

/// The offset and the value of the second run in a link.
fn split(text: &str) -> Option<(usize, &str)> {
    let index = text.find(WITH)?;
    let value = &text[index + WITH.len()..];
    let is_value_char = |c: char| c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.');
    let end = value.find(|c: char| !is_value_char(c)).unwrap_or(value.len());
    Some((index, &value[..end]))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Action, Intervention, Setting, Trigger, read};

    fn runs() -> [SavedRun; 2] {
        let mut without_second_run = SavedRun::new("raft");
        "Two systems".clone_into(&mut without_second_run.title);
        without_second_run.script =
            vec![Action::new(Trigger::At(5), "crash leader", "[a caption]")];
        without_second_run.script[0].scripted_stop = true;
        let mut second = SavedRun::new("multipaxos");
        second.questions = vec!["[Which one?]".to_owned()];
        second.config = vec![Setting { key: "servers".to_owned(), value: "5".to_owned() }];
        let command = "crash s1".to_owned();
        second.interventions = vec![Intervention { at_us: 7, nth: 0, command }];
        [without_second_run, second]
    }

    #[test]
    fn link_round_trips() {
        let [one, other] = runs();
        let link = format!("https://example.org/#{}&lecture=on", encode(&one, &other));
        assert_eq!((read(&link), second(&link)), (Ok(one.clone()), Some(Ok(other))));
        assert_eq!(
            without_second_run(&link),
            format!("https://example.org/#{}&lecture=on", link::encode(&one))
        );
    }

    #[test]
    fn wrapped_link_round_trips() {
        let [one, other] = runs();
        let link = format!("#{}", encode(&one, &other));
        for width in 5..link.len() {
            let lines: Vec<_> =
                link.as_bytes().chunks(width).map(String::from_utf8_lossy).collect();
            let mail = format!("> {}\n> Regards", lines.join("\n> "));
            assert_eq!((read(&mail), second(&mail)), (Ok(one.clone()), Some(Ok(other.clone()))));
        }
        assert_eq!(second(&link.replace('&', "&amp;")), Some(Ok(other)));
    }

    #[test]
    fn file_round_trips() {
        let [one, other] = runs();
        let text = write(&one, &other);
        assert_eq!((read(&text), second(&text)), (Ok(one), Some(Ok(other))));
    }

    #[test]
    fn single_run_has_no_second() {
        let [one, _] = runs();
        assert_eq!(second(&link::encode(&one)), None);
        assert_eq!(second(&file::write(&one)), None);
    }

    #[test]
    fn first_run_survives_truncated_second() {
        let [one, other] = runs();
        let link = encode(&one, &other);
        let truncated = &link[..link.len() - 9];
        assert_eq!(read(truncated), Ok(one));
        assert!(second(truncated).is_some_and(|second| second.is_err()));
    }

    #[test]
    fn length_limit_applies_per_run() {
        let mut long = SavedRun::new("raft");
        let caption = |n: u32| format!("{:x}", n.wrapping_mul(2_654_435_761)).repeat(3);
        long.script =
            (0..400).map(|n| Action::new(Trigger::At(n.into()), "", &caption(n))).collect();
        let link = encode(&long, &long);
        assert!(link::LINK_MAX < link.len() && link.len() < 2 * link::LINK_MAX, "{}", link.len());
        assert_eq!((read(&link), second(&link)), (Ok(long.clone()), Some(Ok(long))));
    }

    #[test]
    fn second_run_error_has_line_number() {
        let text = "system = \"raft\"\n[with]\nsystem = \"pbft\"\nseeds = 2\n";
        let error = "Line 4: unknown field `seeds`; did you mean `seed`?".to_owned();
        assert_eq!((read(text), second(text)), (Err(error.clone()), Some(Err(error))));
    }
}
