//! The head of an HTTP request.

use std::io::{self, BufRead, BufReader, Read};

/// The size limit of a request line with its headers.
const BYTES_MAX: u64 = 16 * 1024;

pub(crate) struct Request {
    pub(crate) method: String,
    pub(crate) target: String,
    /// Each line with its name and value.
    headers: Vec<String>,
}

impl Request {
    pub(crate) fn read(stream: impl Read) -> io::Result<Self> {
        let mut lines = BufReader::new(stream.take(BYTES_MAX)).lines();
        let first = lines.next().transpose()?.unwrap_or_default();
        let mut parts = first.split(' ').map(str::to_owned);
        let (method, target) = (parts.next().unwrap_or_default(), parts.next().unwrap_or_default());
        let headers = lines.take_while(|line| !line.as_ref().is_ok_and(String::is_empty));
        Ok(Self { method, target, headers: headers.collect::<io::Result<_>>()? })
    }

    /// The value of a header, whose name may have any letter case.
    pub(crate) fn header(&self, name: &str) -> Option<&str> {
        let mut headers = self.headers.iter().filter_map(|line| line.split_once(':'));
        headers.find(|(key, _)| key.eq_ignore_ascii_case(name)).map(|(_, value)| value.trim())
    }
}
