//! The integration tests of the etcd model.

mod cluster;
mod console;
mod harness;
mod model_check;
mod recipes;
mod recordings;
