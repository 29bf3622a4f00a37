//! Makes hostile inputs from good ones. One seed gives one sequence of inputs.

use syndic_sim::simulation::random::Random;

/// Lengths and integers that decoders get wrong, as the codec writes them, and what texts get wrong.
const EXTREMES: &[&[u8]] = &[
    &[250],
    &[251, 0, 0],
    &[251, 251, 0],
    &[251, 0xff, 0xff],
    &[252, 0, 0, 1, 0],
    &[252, 0xff, 0xff, 0xff, 0xff],
    &[253, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff],
    &[253, 0, 0, 0, 0, 0, 0, 0, 0x80],
    &[253, 0, 0, 0, 0, 1, 0, 0, 0],
    &[254, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff],
    &[255],
    &[0],
    &[1],
    &[2],
    &[0xff; 4],
    &[0xff; 8],
    &[0; 4],
    b"\0",
    b"\n",
    b"\"",
    b"{",
    b"1e309",
    b"\xef\xbb\xbf",
    b"\xed\xa0\x80",
    b"\xf0\x9f\x98\x80",
];

/// What inputs are made from.
#[derive(Debug, Clone, Copy)]
pub struct Material<'a> {
    /// Good inputs, and such as were accepted.
    pub corpus: &'a [Vec<u8>],
    /// What a target's inputs are made of.
    pub words: &'a [&'a str],
    /// The longest input.
    pub bytes_max: usize,
}

/// The next input: one of the corpus, changed in one to eight places, seldom not at all.
pub fn next_input(random: &mut Random, material: Material<'_>) -> Vec<u8> {
    // Of two the shorter one: it runs faster, and a change of it hits something sooner.
    let (one, other) = (pick(random, material.corpus), pick(random, material.corpus));
    let mut bytes = if one.len() <= other.len() { one } else { other }.to_vec();
    // Most inputs stay so near to a good one that they get past the first check.
    let changes = if random.permille(600) { 1 + random.below(2) } else { random.below(9) };
    for _ in 0..changes {
        change(random, &mut bytes, material);
    }
    bytes.truncate(material.bytes_max);
    bytes
}

fn pick<'a>(random: &mut Random, corpus: &'a [Vec<u8>]) -> &'a [u8] {
    corpus.get(random.below(corpus.len())).map(Vec::as_slice).unwrap_or_default()
}

/// A stretch of some bytes: where it begins and ends.
fn stretch(random: &mut Random, length: usize, most: usize) -> std::ops::Range<usize> {
    let begin = random.below(length + 1);
    begin..(begin + random.below(most + 1)).min(length)
}

fn change(random: &mut Random, bytes: &mut Vec<u8>, material: Material<'_>) {
    let place = random.below(bytes.len() + 1);
    match random.below(12) {
        0 | 1 => {
            if let Some(byte) = bytes.get_mut(place) {
                *byte ^= 1 << random.below(8);
            }
        }
        2 => {
            if let Some(byte) = bytes.get_mut(place) {
                *byte = random.next() as u8;
            }
        }
        // Lengths, tags and digits that are one too many or too few.
        3 => {
            if let Some(byte) = bytes.get_mut(place) {
                *byte = if random.permille(500) { byte.wrapping_add(1) } else { byte.wrapping_sub(1) };
            }
        }
        4 => bytes.truncate(place),
        5 | 6 => {
            let extreme = extreme(random, material.words).to_vec();
            let end = if random.permille(500) { place } else { (place + extreme.len()).min(bytes.len()) };
            bytes.splice(place..end, extreme);
        }
        // The beginning of one, the end of another.
        7 => {
            let other = pick(random, material.corpus);
            let from = random.below(other.len() + 1);
            bytes.truncate(place);
            bytes.extend(other.iter().skip(from));
        }
        // A part of another in place of a part of this one.
        8 => {
            let other = pick(random, material.corpus);
            let part = stretch(random, other.len(), 64);
            let replaced = stretch(random, bytes.len(), 64);
            bytes.splice(replaced, other.get(part).unwrap_or_default().iter().copied());
        }
        // A part twice.
        9 => {
            let part = stretch(random, bytes.len(), 80);
            let copy = bytes.get(part).unwrap_or_default().to_vec();
            bytes.splice(place..place, copy);
        }
        10 => {
            let other = pick(random, material.corpus).get(..16).unwrap_or_default().to_vec();
            bytes.extend(other);
        }
        _ => drop(bytes.drain(stretch(random, bytes.len(), 16))),
    }
}

fn extreme<'a>(random: &mut Random, words: &'a [&'a str]) -> &'a [u8] {
    if !words.is_empty() && random.permille(700) {
        return words.get(random.below(words.len())).map(|word| word.as_bytes()).unwrap_or_default();
    }
    EXTREMES.get(random.below(EXTREMES.len())).copied().unwrap_or_default()
}
