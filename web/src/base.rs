//! Small values and conversions that every layer uses.

use std::ops::Deref;
use std::rc::Rc;

/// A shared value that is compared by its address, which is cheap for a component.
#[derive(Debug, Default)]
pub(crate) struct ByAddress<T>(Rc<T>);

impl<T> ByAddress<T> {
    pub(crate) fn new(value: T) -> Self {
        Self(Rc::new(value))
    }
}

impl<T> From<Rc<T>> for ByAddress<T> {
    fn from(shared: Rc<T>) -> Self {
        Self(shared)
    }
}

impl<T> Clone for ByAddress<T> {
    fn clone(&self) -> Self {
        Self(Rc::clone(&self.0))
    }
}

impl<T> PartialEq for ByAddress<T> {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}

impl<T> Deref for ByAddress<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

/// The direction of a move in a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Direction {
    Next,
    Previous,
}

#[expect(clippy::cast_precision_loss, reason = "drawing needs no microsecond precision")]
pub(crate) fn to_f64(us: u64) -> f64 {
    us as f64
}

/// Rounds to the nearest integer. Negative values become 0.
#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "rounded, above zero")]
pub(crate) fn round_to_u64(us: f64) -> u64 {
    us.round().max(0.0) as u64
}
