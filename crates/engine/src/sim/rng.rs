//! The seeded random number generator: PCG-XSH-RR 64/32 (O'Neill 2014) with custom integer sampling.
//!
//! A seed must always reproduce the same run, so never change the values that these functions return.

use super::time::Micros;

const MULTIPLIER: u64 = 6_364_136_223_846_793_005;

/// One stream of pseudorandom numbers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Pcg {
    state: u64,
    increment: u64,
}

impl Pcg {
    /// Seeds the generator like the reference implementation. `stream` selects one of 2^63 sequences.
    pub fn new(seed: u64, stream: u64) -> Pcg {
        let mut pcg = Pcg { state: 0, increment: (stream << 1) | 1 };
        pcg.next_u32();
        pcg.state = pcg.state.wrapping_add(seed);
        pcg.next_u32();
        pcg
    }

    pub fn next_u32(&mut self) -> u32 {
        let old = self.state;
        self.state = old.wrapping_mul(MULTIPLIER).wrapping_add(self.increment);
        let xorshifted = (((old >> 18) ^ old) >> 27) as u32;
        xorshifted.rotate_right((old >> 59) as u32)
    }

    fn next_u64(&mut self) -> u64 {
        u64::from(self.next_u32()) << 32 | u64::from(self.next_u32())
    }

    /// Samples from `0..bound` without bias (Lemire 2019). Returns 0 if `bound` is 0.
    #[inline]
    fn below(&mut self, bound: u64) -> u64 {
        if let Ok(bound) = u32::try_from(bound) {
            let mut wide = u64::from(self.next_u32()) * u64::from(bound);
            if (wide as u32) < bound {
                let threshold = bound.wrapping_neg() % bound.max(1);
                while (wide as u32) < threshold {
                    wide = u64::from(self.next_u32()) * u64::from(bound);
                }
            }
            return wide >> 32;
        }
        self.below_wide(bound)
    }

    /// Samples from `0..bound` for a bound that needs more than 32 bits.
    #[cold]
    fn below_wide(&mut self, bound: u64) -> u64 {
        let largest = u64::MAX - u64::MAX % bound;
        loop {
            let draw = self.next_u64();
            if draw < largest {
                return draw % bound;
            }
        }
    }

    /// Samples uniformly from `low..=high`. Equal bounds don't advance the generator.
    #[inline]
    pub fn between(&mut self, low: Micros, high: Micros) -> Micros {
        if high <= low {
            return low;
        }
        low + self.below(high - low + 1)
    }

    /// Returns true with the given probability, in parts per million. A probability of 0% or 100% doesn't advance the
    /// generator.
    pub fn bernoulli(&mut self, probability_ppm: u32) -> bool {
        match probability_ppm {
            0 => false,
            1_000_000.. => true,
            _ => self.below(1_000_000) < u64::from(probability_ppm),
        }
    }
}

/// The purpose of an RNG stream. Each process and link has separate streams, so an extra message doesn't change random
/// values elsewhere.
#[derive(Clone, Copy)]
pub enum StreamKind {
    /// The random number stream for a process's protocol decisions, such as randomized election timeouts.
    Protocol,
    /// The random number stream for a process's disk latencies.
    Disk,
    /// The random number stream for when a process pauses, for how long, and what it handles first on resuming.
    Pause,
    /// The random number stream that picks a time from a range given in a scenario's script.
    Script,
}

/// The RNG for one purpose of the process with the given `ProcessId::code`.
pub fn process_stream(seed: u64, kind: StreamKind, code: u16) -> Pcg {
    derive_stream(seed, (kind as u64 + 1) << 32 | u64::from(code))
}

/// The RNG for one directed link. `from` and `to` are `ProcessId::code` values.
pub fn link_stream(seed: u64, from: u16, to: u16) -> Pcg {
    derive_stream(seed, 1 << 48 | u64::from(from) << 16 | u64::from(to))
}

/// Creates an RNG from a hash of the seed and stream ID, because PCG alone gives correlated output for adjacent values.
fn derive_stream(seed: u64, stream_id: u64) -> Pcg {
    let state = split_mix(split_mix(seed) ^ stream_id);
    Pcg::new(state, split_mix(state))
}

/// The output function of SplitMix64 (Steele, Lea, Flood 2014).
fn split_mix(number: u64) -> u64 {
    let number = number.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let number = (number ^ number >> 30).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    let number = (number ^ number >> 27).wrapping_mul(0x94d0_49bb_1331_11eb);
    number ^ number >> 31
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn matches_pcg_reference_vectors() {
        let mut pcg = Pcg::new(42, 54);
        let samples: Vec<u32> = (0..6).map(|_| pcg.next_u32()).collect();
        assert_eq!(samples, [0xa15c_02b7, 0x7b47_f409, 0xba1d_3330, 0x83d2_f293, 0xbfa4_784b, 0xcbed_606e]);
    }

    #[test]
    fn range_sampling_matches_golden_vectors() {
        let mut pcg = Pcg::new(42, 54);
        let samples: Vec<u64> = (0..6).map(|_| pcg.between(150_000, 300_000)).collect();
        assert_eq!(samples, [244_547, 222_235, 259_051, 227_241, 262_291, 269_489]);
        let wide: Vec<u64> = (0..2).map(|_| pcg.between(0, 1 << 40)).collect();
        assert!(wide.iter().all(|&t| t <= 1 << 40));
    }

    #[test]
    fn equal_bounds_and_certain_outcomes_do_not_advance_the_rng() {
        let mut pcg = Pcg::new(1, 1);
        let before = pcg;
        assert_eq!(pcg.between(7, 7), 7);
        assert!(pcg.bernoulli(1_000_000) && !pcg.bernoulli(0));
        assert_eq!(pcg, before);
    }

    #[test]
    fn adjacent_seeds_and_streams_are_uncorrelated() {
        // If five processes each pick one of ten ticks, the earliest tick is tied for 23.3% of seeds.
        let collides = |seed: &u64| {
            let first = |code| process_stream(*seed, StreamKind::Protocol, code).between(0, 9);
            let samples: Vec<u64> = (1..=5).map(first).collect();
            samples.iter().filter(|&tick| Some(tick) == samples.iter().min()).count() > 1
        };
        for from in [1, 100_000, 1 << 40] {
            let collisions = (from..from + 10_000).filter(collides).count();
            assert!((2_200..2_460).contains(&collisions), "{collisions} of 10,000");
        }
    }
}
