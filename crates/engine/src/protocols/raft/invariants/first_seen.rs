//! A map that keeps the first value inserted for each key.

/// An insert-only map. Keys arrive nearly in order, so a sorted vector is smaller and faster than a tree.
#[derive(Clone, Debug)]
pub struct FirstSeen<K, V>(Vec<(K, V)>);

impl<K, V> Default for FirstSeen<K, V> {
    fn default() -> FirstSeen<K, V> {
        FirstSeen(Vec::new())
    }
}

impl<K: Ord + Copy, V: Copy> FirstSeen<K, V> {
    /// Returns the value stored for `key`, inserting `value` if there is none.
    pub(crate) fn get_or_insert(&mut self, key: K, value: V) -> V {
        match self.0.binary_search_by_key(&key, |&(existing, _)| existing) {
            Ok(index) => self.0[index].1,
            Err(index) => {
                self.0.insert(index, (key, value));
                value
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::FirstSeen;
    use std::cell::Cell;
    use std::cmp::Ordering;

    #[test]
    fn keeps_first_value_regardless_of_key_order() {
        let mut seen = FirstSeen::default();
        let inserts = [(5, 'a'), (2, 'b'), (5, 'c'), (3, 'd'), (2, 'e'), (9, 'f'), (3, 'g')];
        assert_eq!(inserts.map(|(key, value)| seen.get_or_insert(key, value)), ['a', 'b', 'a', 'd', 'b', 'f', 'd']);
        assert_eq!(seen.0.iter().map(|(key, _)| *key).collect::<Vec<_>>(), [2, 3, 5, 9]);
    }

    thread_local!(static COMPARISONS: Cell<u32> = const { Cell::new(0) });

    /// A test key that counts how often it is compared, to check that lookups don't scan all keys.
    #[derive(Clone, Copy, PartialEq, Eq)]
    struct Key(u32);

    impl Ord for Key {
        fn cmp(&self, other: &Key) -> Ordering {
            COMPARISONS.set(COMPARISONS.get() + 1);
            self.0.cmp(&other.0)
        }
    }

    impl PartialOrd for Key {
        fn partial_cmp(&self, other: &Key) -> Option<Ordering> {
            Some(self.cmp(other))
        }
    }

    #[test]
    fn lookups_do_not_scan_all_keys() {
        let mut seen = FirstSeen::default();
        for _ in 0..2 {
            (0..1_000).for_each(|key| assert_eq!(seen.get_or_insert(Key(key), key), key));
        }
        assert!(COMPARISONS.get() < 30_000, "{}", COMPARISONS.get());
    }
}
