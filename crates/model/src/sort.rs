//! A sort for short lists. The standard sort is compiled again for every closure, which adds about 2 KB to
//! the download each time.

pub trait SortFew<T> {
    /// A stable insertion sort.
    fn sort_few_by_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> SortFew<T> for [T] {
    fn sort_few_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        for next in 1..self.len() {
            let mut at = next;
            while at > 0 && key(&self[at - 1]) > key(&self[at]) {
                self.swap(at - 1, at);
                at -= 1;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn items_with_equal_keys_keep_their_order() {
        let mut words = ["ccc", "b", "dd", "a", "", "cc"];
        words.sort_few_by_key(|word| word.len());
        assert_eq!(words, ["", "b", "a", "dd", "cc", "ccc"]);
    }
}
