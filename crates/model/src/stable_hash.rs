//! A hash of simulated states (SipHash-1-3) that is the same natively and on wasm32.
//!
//! `#[derive(Hash)]` hashes lengths as `usize` and discriminants as `isize`, which have 32 bits on
//! wasm32. Here they always have 64.

use std::hash::{Hash, Hasher};

use siphasher::sip::SipHasher13;

/// Collects the bytes of several fields, because SipHash is slow for short inputs. The hash depends only
/// on the bytes, not on how they are grouped.
struct Widening {
    hasher: SipHasher13,
    buffer: [u8; 128],
    used: usize,
}

impl Widening {
    #[cold]
    fn flush_and_write(&mut self, bytes: &[u8]) {
        self.hasher.write(&self.buffer[..self.used]);
        self.hasher.write(bytes);
        self.used = 0;
    }
}

impl Hasher for Widening {
    fn finish(&self) -> u64 {
        let mut hasher = self.hasher;
        hasher.write(&self.buffer[..self.used]);
        hasher.finish()
    }

    #[inline]
    fn write(&mut self, bytes: &[u8]) {
        let end = self.used + bytes.len();
        let Some(free) = self.buffer.get_mut(self.used..end) else { return self.flush_and_write(bytes) };
        free.copy_from_slice(bytes);
        self.used = end;
    }

    #[inline]
    fn write_usize(&mut self, value: usize) {
        self.write(&(value as u64).to_le_bytes());
    }

    #[inline]
    fn write_isize(&mut self, value: isize) {
        self.write(&(value as i64).to_le_bytes());
    }
}

/// Hashes a value whose type derives `Hash`.
pub fn stable_hash(value: &impl Hash) -> u64 {
    let mut hasher = Widening { hasher: SipHasher13::new(), buffer: [0; 128], used: 0 };
    value.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use super::stable_hash;

    #[test]
    fn known_answers() {
        assert_eq!(stable_hash(&0u8), 7_541_581_120_933_061_747);
        assert_eq!(stable_hash(&7usize), stable_hash(&7u64));
        assert_eq!(stable_hash(&-7isize), stable_hash(&-7i64));
        assert_ne!(stable_hash(&vec![1u8, 2]), stable_hash(&vec![1u8, 2, 0]));
        assert_ne!(stable_hash(&Some(0u8)), stable_hash(&None::<u8>));
    }
}
