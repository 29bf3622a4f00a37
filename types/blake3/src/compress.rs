//! BLAKE3's compression function on several independent inputs (specification, section 2.2).
//!
//! It is portable code, whose loop over the lanes the compiler vectorizes for each instruction set.

use multiversion::multiversion;

pub(crate) const LANES: usize = 8;
pub(crate) const IV: [u32; 8] =
    [0x6a09_e667, 0xbb67_ae85, 0x3c6e_f372, 0xa54f_f53a, 0x510e_527f, 0x9b05_688c, 0x1f83_d9ab, 0x5be0_cd19];

/// One word of each lane.
pub(crate) type Words = [u32; LANES];

#[derive(Default)]
#[repr(align(32))]
pub(crate) struct Inputs {
    pub(crate) chaining: [Words; 8],
    pub(crate) block: [Words; 16],
    pub(crate) counter: Words,
    pub(crate) length: Words,
    pub(crate) flags: Words,
}

impl Inputs {
    /// Sets the block of each lane.
    #[inline(always)]
    pub(crate) fn load<'a>(&mut self, block: impl Fn(usize) -> &'a [u8; 64]) {
        for word in 0..16 {
            self.block[word] = std::array::from_fn(|lane| u32::from_le_bytes(block(lane).as_chunks().0[word]));
        }
    }
}

#[inline(always)]
fn mix(v: &mut [u32; 16], [a, b, c, d]: [usize; 4], x: u32, y: u32) {
    v[a] = v[a].wrapping_add(x).wrapping_add(v[b]);
    v[d] = (v[d] ^ v[a]).rotate_right(16);
    v[c] = v[c].wrapping_add(v[d]);
    v[b] = (v[b] ^ v[c]).rotate_right(12);
    v[a] = v[a].wrapping_add(y).wrapping_add(v[b]);
    v[d] = (v[d] ^ v[a]).rotate_right(8);
    v[c] = v[c].wrapping_add(v[d]);
    v[b] = (v[b] ^ v[c]).rotate_right(7);
}

/// Mixes the columns and the diagonals, and permutes the message for the next round.
#[inline(always)]
fn round(v: &mut [u32; 16], m: &mut [u32; 16]) {
    mix(v, [0, 4, 8, 12], m[0], m[1]);
    mix(v, [1, 5, 9, 13], m[2], m[3]);
    mix(v, [2, 6, 10, 14], m[4], m[5]);
    mix(v, [3, 7, 11, 15], m[6], m[7]);
    mix(v, [0, 5, 10, 15], m[8], m[9]);
    mix(v, [1, 6, 11, 12], m[10], m[11]);
    mix(v, [2, 7, 8, 13], m[12], m[13]);
    mix(v, [3, 4, 9, 14], m[14], m[15]);
    *m = [m[2], m[6], m[3], m[10], m[7], m[0], m[4], m[13], m[1], m[11], m[12], m[5], m[9], m[14], m[15], m[8]];
}

#[multiversion(targets("x86_64+avx512f+avx512vl", "x86_64+avx2"))]
pub(crate) fn compress(inputs: &Inputs, output: &mut [Words; 16]) {
    for lane in 0..LANES {
        let (mut v, mut m) = ([0; 16], [0; 16]);
        for i in 0..8 {
            (v[i], m[i], m[i + 8]) = (inputs.chaining[i][lane], inputs.block[i][lane], inputs.block[i + 8][lane]);
        }
        (v[8], v[9], v[10], v[11]) = (IV[0], IV[1], IV[2], IV[3]);
        (v[12], v[14], v[15]) = (inputs.counter[lane], inputs.length[lane], inputs.flags[lane]);
        // Written out, because only an innermost loop is vectorized.
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        round(&mut v, &mut m);
        for i in 0..8 {
            output[i][lane] = v[i] ^ v[i + 8];
            output[i + 8][lane] = v[i + 8] ^ inputs.chaining[i][lane];
        }
    }
}
