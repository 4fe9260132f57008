//! The random number generator (Marsaglia's xorshift64) with which hunts pick options and faults. The
//! simulator's own generator would work too, but switching would change the runs of published seeds.

pub struct Rng(u64);

impl Rng {
    /// Creates a generator. Each `purpose` gives a separate sequence for the same seed.
    pub fn new(seed: u32, purpose: u64) -> Rng {
        let mut rng = Rng(((u64::from(seed) << 8) | purpose).wrapping_mul(0x9e37_79b9_7f4a_7c15) | 1);
        for _ in 0..8 {
            rng.below(2);
        }
        rng
    }

    /// A random number below `bound`, or 0 if `bound` is 0.
    pub fn below(&mut self, bound: u64) -> u64 {
        self.0 ^= self.0 << 13;
        self.0 ^= self.0 >> 7;
        self.0 ^= self.0 << 17;
        (self.0 >> 16) % bound.max(1)
    }

    /// A random index into `weights`, each with a probability proportional to its weight.
    pub(crate) fn weighted(&mut self, weights: &[u64]) -> usize {
        let mut rest = self.below(weights.iter().sum());
        weights
            .iter()
            .take_while(|weight| rest.checked_sub(**weight).map(|less| rest = less).is_some())
            .count()
    }

    pub(crate) fn shuffle<T>(&mut self, values: &mut [T]) {
        for last in (1..values.len()).rev() {
            values.swap(last, self.below(last as u64 + 1) as usize);
        }
    }

    pub fn pick<T: Copy>(&mut self, values: &[T]) -> T {
        values[self.below(values.len() as u64) as usize]
    }
}
