//! The LZW compression of a GIF frame.
//!
//! Nearly all pixels of a frame are transparent. The `gif` crate looks up each one in its dictionary, which takes about
//! as long as drawing the frame. This encoder skips over a run of them, and finds the same codes.

use crate::palette::TRANSPARENT;

const PIXEL_BITS: u8 = 8;
const CLEAR_CODE: u16 = 1 << PIXEL_BITS;
const END_CODE: u16 = CLEAR_CODE + 1;
const MAX_CODES: usize = 1 << 12;

pub(crate) struct Compressor {
    /// The code of each known string, at the `slot` of its prefix's code and its last pixel. 0 if there is none.
    codes: Vec<u16>,
    /// The slots of `codes` that are in use, in the order of their codes.
    used_slots: Vec<usize>,
    /// The codes of one transparent pixel, of two, and so on.
    run_codes: Vec<u16>,
}

impl Compressor {
    pub fn new() -> Compressor {
        Compressor { codes: vec![0; MAX_CODES << PIXEL_BITS], used_slots: Vec::new(), run_codes: Vec::new() }
    }

    /// Compresses palette indexes into the form that `gif::Encoder::write_lzw_pre_encoded_frame` takes.
    pub fn compress(&mut self, mut pixels: &[u8]) -> Vec<u8> {
        let mut output = BitWriter { bytes: vec![PIXEL_BITS], pending: 0, pending_bits: 0 };
        self.clear();
        output.write(CLEAR_CODE, self.next_code());
        while !pixels.is_empty() {
            let (code, length) = self.longest_known_prefix(pixels);
            output.write(code, self.next_code() - 1);
            pixels = &pixels[length..];
            if usize::from(self.next_code()) == MAX_CODES {
                output.write(CLEAR_CODE, self.next_code() - 1);
                self.clear();
            } else {
                // A decoder widens its codes after the last string too, so that one also gets an entry.
                self.add(code, pixels.first().copied().unwrap_or(TRANSPARENT));
            }
        }
        output.write(END_CODE, self.next_code() - 1);
        output.finish()
    }

    fn next_code(&self) -> u16 {
        END_CODE + 1 + self.used_slots.len() as u16
    }

    /// The code and the length of the longest string in the dictionary that `pixels` starts with.
    fn longest_known_prefix(&self, pixels: &[u8]) -> (u16, usize) {
        let (mut code, mut length) = match transparent_run(&pixels[..pixels.len().min(self.run_codes.len())]) {
            0 => (pixels[0].into(), 1),
            run => (self.run_codes[run - 1], run),
        };
        while length < pixels.len()
            && let longer @ 1.. = self.codes[slot(code, pixels[length])]
        {
            code = longer;
            length += 1;
        }
        (code, length)
    }

    fn add(&mut self, prefix: u16, pixel: u8) {
        let code = self.next_code();
        self.codes[slot(prefix, pixel)] = code;
        self.used_slots.push(slot(prefix, pixel));
        if pixel == TRANSPARENT && self.run_codes.last() == Some(&prefix) {
            self.run_codes.push(code);
        }
    }

    fn clear(&mut self) {
        for slot in self.used_slots.drain(..) {
            self.codes[slot] = 0;
        }
        self.run_codes = vec![TRANSPARENT.into()];
    }
}

fn slot(prefix: u16, pixel: u8) -> usize {
    usize::from(pixel) * MAX_CODES + usize::from(prefix)
}

/// The number of transparent pixels at the start of `pixels`.
fn transparent_run(pixels: &[u8]) -> usize {
    let blocks = pixels.as_chunks::<8>().0;
    let mut length = 0;
    while length < blocks.len() && u64::from_ne_bytes(blocks[length]) == const { u64::from_ne_bytes([TRANSPARENT; 8]) }
    {
        length += 1;
    }
    8 * length + pixels[8 * length..].iter().take_while(|&&pixel| pixel == TRANSPARENT).count()
}

struct BitWriter {
    bytes: Vec<u8>,
    pending: u32,
    pending_bits: u32,
}

impl BitWriter {
    /// Writes `code` with as many bits as `highest_code` has.
    fn write(&mut self, code: u16, highest_code: u16) {
        self.pending |= u32::from(code) << self.pending_bits;
        self.pending_bits += highest_code.ilog2() + 1;
        while self.pending_bits >= 8 {
            self.bytes.push(self.pending as u8);
            self.pending >>= 8;
            self.pending_bits -= 8;
        }
    }

    fn finish(mut self) -> Vec<u8> {
        if self.pending_bits > 0 {
            self.bytes.push(self.pending as u8);
        }
        self.bytes
    }
}
