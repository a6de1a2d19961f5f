//! The integration tests of the etcd model.

mod cluster;
mod console;
mod fuzz;
mod harness;
mod model_check;
mod recipes;
mod recordings;
