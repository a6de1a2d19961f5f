//! The tests of the etcd lab, in one binary.

mod cluster;
mod fuzzing;
mod model_check;
