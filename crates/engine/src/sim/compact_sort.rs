//! A stable sort whose callers share one copy of the algorithm.
//!
//! Each use of a slice's own `sort` methods adds about 4 KiB to the web app, because the algorithm is compiled again for
//! every element type and closure. This one is slower, so keep the standard sort where speed matters.

use std::cmp::Ordering;

pub trait CompactSort<T> {
    fn sort_compactly_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K);

    fn sort_compactly(&mut self)
    where
        T: Ord + Copy,
    {
        self.sort_compactly_by_key(|&item| item);
    }
}

impl<T> CompactSort<T> for [T] {
    fn sort_compactly_by_key<K: Ord>(&mut self, key: impl Fn(&T) -> K) {
        let swaps = plan_swaps(self.len(), &|a, b| key(&self[a]).cmp(&key(&self[b])));
        for (position, source) in swaps.into_iter().enumerate() {
            self.swap(position, source);
        }
    }
}

/// For each position in turn, the position to swap it with.
#[inline(never)]
fn plan_swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..length).collect();
    order.sort_unstable_by(|&a, &b| compare(a, b).then(a.cmp(&b)));
    for position in 0..length {
        // An earlier swap may have moved the item that belongs here.
        while order[position] < position {
            order[position] = order[order[position]];
        }
    }
    order
}

#[cfg(test)]
mod tests {
    use super::CompactSort;
    use crate::sim::Pcg;

    #[test]
    fn it_agrees_with_the_standard_stable_sort() {
        let mut rng = Pcg::new(1, 1);
        for length in 0..200 {
            let mut items: Vec<(u64, usize)> = (0..length).map(|index| (rng.between(0, 20), index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|&(key, _)| key);
            items.sort_compactly_by_key(|&(key, _)| key);
            assert_eq!(items, expected);
        }
    }
}
