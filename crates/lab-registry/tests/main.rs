//! The tests of the service registry lab.
