//! Type-erased state that a system's hooks keep between steps, outside the simulated world.

use std::any::Any;
use std::fmt;
use std::rc::Rc;

/// A copy-on-write value of one type. It starts as the default of that type.
#[derive(Clone, Default)]
pub struct AnyState(Option<Rc<dyn Any>>);

impl AnyState {
    /// A mutable reference to the value.
    ///
    /// # Panics
    /// If it has another type.
    pub fn get_mut<T: Clone + Default + 'static>(&mut self) -> &mut T {
        let value = self.0.get_or_insert_with(|| Rc::new(T::default()));
        if Rc::get_mut(value).is_none() {
            let copy: T = value.downcast_ref::<T>().expect("the type never changes").clone();
            *value = Rc::new(copy);
        }
        let value = Rc::get_mut(value).expect("the value is not shared");
        value.downcast_mut().expect("the type never changes")
    }

    /// The value. None if it was never modified.
    pub fn get<T: 'static>(&self) -> Option<&T> {
        self.0.as_ref()?.downcast_ref()
    }
}

impl fmt::Debug for AnyState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AnyState").finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clone_is_independent() {
        let mut state = AnyState::default();
        assert_eq!(state.get::<Vec<u8>>(), None);
        state.get_mut::<Vec<u8>>().push(1);
        let copy = state.clone();
        state.get_mut::<Vec<u8>>().push(2);
        assert_eq!(copy.get::<Vec<u8>>(), Some(&vec![1]));
        assert_eq!(state.get::<Vec<u8>>(), Some(&vec![1, 2]));
    }
}
