//! Guards a record that leaves the kernel for its update, because that update reads the rest of the run.

use std::ops::{Deref, DerefMut};

/// Reading the record while it is lent out fails a debug assertion, instead of finding it empty.
#[derive(Clone, Debug, Default)]
pub(crate) struct Lendable<T> {
    record: T,
    is_lent: bool,
}

impl<T: Default> Lendable<T> {
    pub(in crate::sim) fn lend(&mut self) -> T {
        self.is_lent = true;
        std::mem::take(&mut self.record)
    }

    pub(in crate::sim) fn restore(&mut self, record: T) {
        *self = Lendable { record, is_lent: false };
    }
}

impl<T> Deref for Lendable<T> {
    type Target = T;

    #[inline]
    fn deref(&self) -> &T {
        debug_assert!(!self.is_lent, "facts were read during their own update");
        &self.record
    }
}

impl<T> DerefMut for Lendable<T> {
    #[inline]
    fn deref_mut(&mut self) -> &mut T {
        &mut self.record
    }
}

#[cfg(all(test, debug_assertions))]
mod tests {
    use super::Lendable;

    #[test]
    #[should_panic(expected = "during their own update")]
    fn a_record_cannot_be_read_while_it_is_lent() {
        let mut record = Lendable::<Vec<u8>>::default();
        record.lend();
        assert!(record.is_empty());
    }
}
