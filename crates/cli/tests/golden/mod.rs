//! Golden tests, which catch unintended changes of behaviour.
//!
//! `links` replays links to their digests, and `runs` compares the reports and traces of `synod
//! run`. `UPDATE_EXPECT=1` rewrites the files in `recorded`, but no links: read the diff, and
//! commit only changes that you can explain.

pub(crate) mod links;
mod runs;
