//! A seeded random number generator, and random arguments for calls. The fixed seeds make the randomized
//! tests reproducible.

use dsl::{Argument, ParameterType, Signature, Type};

pub(crate) struct Rng(pub u64);

impl Rng {
    /// SplitMix64.
    pub(crate) fn next(&mut self) -> u64 {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mixed = (self.0 ^ (self.0 >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        mixed ^ (mixed >> 31)
    }

    pub(crate) fn below(&mut self, end: usize) -> usize {
        (self.next() % end as u64) as usize
    }

    pub(crate) fn choose<'a, T: ?Sized>(&mut self, all: &[&'a T]) -> &'a T {
        all[self.below(all.len())]
    }

    /// A short list of small numbers, so that duplicates are common.
    pub(crate) fn list(&mut self) -> Vec<i64> {
        (0..=self.below(6)).map(|_| self.small()).collect()
    }

    fn small(&mut self) -> i64 {
        self.below(9) as i64 - 1
    }

    /// Random arguments for a call. Every list parameter gets `list`.
    pub(crate) fn arguments<'a>(&mut self, signature: &Signature, list: &'a [i64]) -> Vec<Argument<'a>> {
        let parameters = signature.parameters.iter().flat_map(|(_, shape)| match shape {
            ParameterType::Value(kind) => vec![*kind],
            ParameterType::Record(fields) => fields.iter().map(|(_, kind)| *kind).collect(),
        });
        let slot =
            |kind| if kind == Type::List { Argument::List(list) } else { Argument::Number(self.small()) };
        parameters.map(slot).collect()
    }
}
