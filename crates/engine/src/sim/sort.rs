//! A stable sort that is compiled only once. The standard one is compiled for each call site, which would add
//! about 8 KiB with gzip to the first load.

/// Sorts like [`slice::sort_by_key`]. Use it in code that Play pages and embeds load.
pub fn sort_by_key<T, K: Ord>(items: &mut [T], key: impl Fn(&T) -> K) {
    let order = sorted_indexes(items.len(), &|a, b| key(&items[a]).cmp(&key(&items[b])));
    swap_into(order, &mut |a, b| items.swap(a, b));
}

#[inline(never)]
fn sorted_indexes(count: usize, compare: &dyn Fn(usize, usize) -> std::cmp::Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_unstable_by(|&a, &b| compare(a, b).then(a.cmp(&b)));
    order
}

/// Moves the item at `order[i]` to `i`, one cycle of the permutation at a time.
#[inline(never)]
fn swap_into(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut place = start;
        loop {
            let source = std::mem::replace(&mut order[place], place);
            if source == start {
                break;
            }
            swap(place, source);
            place = source;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::sort_by_key;

    #[test]
    fn agrees_with_the_standard_stable_sort() {
        for length in 0..60_u32 {
            let mut items: Vec<(u32, u32)> = (0..length).map(|index| ((index * 37 + length) % 11, index)).collect();
            let mut expected = items.clone();
            expected.sort_by_key(|item| item.0);
            sort_by_key(&mut items, |item| item.0);
            assert_eq!(items, expected);
        }
    }
}
