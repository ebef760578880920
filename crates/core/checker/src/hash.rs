//! A hash that is the same on every platform. Hashes decide the order of a search, so this makes
//! WebAssembly find the same runs as a native build. It equals `rustc-hash` on 64-bit machines, and
//! its multiplier and rotation come from there.

use std::hash::Hasher;

#[derive(Default)]
pub struct PortableHasher(u64);

impl Hasher for PortableHasher {
    #[inline]
    fn finish(&self) -> u64 {
        // Multiplication mixes the high bits best, but hash tables index by the low ones.
        self.0.rotate_left(26)
    }

    fn write(&mut self, bytes: &[u8]) {
        for byte in bytes {
            self.write_u8(*byte);
        }
    }

    fn write_u8(&mut self, number: u8) {
        self.write_u64(number.into());
    }

    fn write_u16(&mut self, number: u16) {
        self.write_u64(number.into());
    }

    fn write_u32(&mut self, number: u32) {
        self.write_u64(number.into());
    }

    #[inline]
    fn write_u64(&mut self, number: u64) {
        self.0 = self
            .0
            .wrapping_add(number)
            .wrapping_mul(0xf135_7aea_2e62_a9c5);
    }
}

#[cfg(test)]
mod tests {
    use super::PortableHasher;
    use rustc_hash::FxHasher;
    use std::hash::Hasher;

    #[cfg(target_pointer_width = "64")]
    #[test]
    fn it_equals_rustc_hash_on_64_bit_machines() {
        let hashed = |mut hasher: Box<dyn Hasher>| {
            hasher.write_u8(7);
            hasher.write_u16(700);
            hasher.write_i32(-70_000);
            hasher.write_u64(u64::MAX - 7);
            hasher.finish()
        };
        assert_eq!(
            hashed(Box::<PortableHasher>::default()),
            hashed(Box::<FxHasher>::default())
        );
    }
}
