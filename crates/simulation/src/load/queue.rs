//! A queue that is cheap to clone.
//!
//! Hundreds of thousands of requests may wait at a machine, and every checkpoint clones the whole
//! simulation. The queue therefore consists of copy-on-write chunks that clones share.

use std::collections::VecDeque;
use std::sync::Arc;

/// The number of values in a chunk.
const CHUNK: usize = 1_024;

/// A first-in, first-out queue.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(super) struct Queue<T> {
    chunks: VecDeque<Arc<Vec<T>>>,
    /// The number of values that have been removed from the first chunk.
    taken: usize,
    len: usize,
}

impl<T> Default for Queue<T> {
    fn default() -> Queue<T> {
        Queue { chunks: VecDeque::new(), taken: 0, len: 0 }
    }
}

impl<T: Copy> Queue<T> {
    pub(super) fn len(&self) -> usize {
        self.len
    }

    /// Adds a value at the end.
    pub(super) fn push(&mut self, value: T) {
        self.len += 1;
        if let Some(last) = self.chunks.back_mut().filter(|last| last.len() < CHUNK) {
            return Arc::make_mut(last).push(value);
        }
        let mut chunk = Vec::with_capacity(CHUNK);
        chunk.push(value);
        self.chunks.push_back(Arc::new(chunk));
    }

    /// Removes the oldest value.
    pub(super) fn pop(&mut self) -> Option<T> {
        let first = self.chunks.front()?;
        let value = *first.get(self.taken)?;
        self.taken += 1;
        self.len -= 1;
        if self.taken == first.len() {
            self.chunks.pop_front();
            self.taken = 0;
        }
        Some(value)
    }

    /// All values, oldest first.
    pub(super) fn iter(&self) -> impl Iterator<Item = &T> {
        self.chunks.iter().flat_map(|chunk| chunk.iter()).skip(self.taken)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_come_out_in_the_order_in_which_they_went_in() {
        let (mut queue, mut plain) = (Queue::default(), VecDeque::new());
        for turn in 0..20_000_u32 {
            queue.push(turn);
            plain.push_back(turn);
            if turn % 3 > 0 {
                assert_eq!(queue.pop(), plain.pop_front());
            }
            assert_eq!(queue.len(), plain.len());
        }
        assert!(queue.iter().eq(&plain));
        while let Some(value) = plain.pop_front() {
            assert_eq!(queue.pop(), Some(value));
        }
        assert_eq!((queue.pop(), queue.chunks.len(), queue.taken), (None, 0, 0));
    }

    #[test]
    fn a_clone_shares_the_chunks_and_does_not_change_with_the_original() {
        let mut queue = Queue::default();
        (0..10_000_u32).for_each(|value| queue.push(value));
        let copy = queue.clone();
        (0..100).for_each(|value| queue.push(value));
        queue.pop();
        assert!(copy.iter().copied().eq(0..10_000));
        let shared = queue.chunks.iter().zip(&copy.chunks).filter(|(one, other)| Arc::ptr_eq(one, other));
        assert_eq!(shared.count(), copy.chunks.len() - 1, "all but the chunk that got new values");
    }
}
