//! Measures `find_invalid` on each backend, as a multiple of the time that checking the same signatures singly takes.
//!
//! `cargo run --release -p syndic-zip215 --example forgeries [SIZE]...`
#![allow(clippy::disallowed_methods, reason = "a benchmark reads the clock")]

use ed25519_consensus::SigningKey;
use std::error::Error;
use std::hint::black_box;
use std::time::Instant;
use syndic_zip215::{Backend, Signed, find_invalid, select, verify};

const SIZES: [usize; 9] = [2, 4, 8, 16, 32, 64, 128, 250, 1000];
const MESSAGE: &[u8] = &[1; 32];
const FORGED: &[u8] = &[2; 32];

/// A key and its signature of [`MESSAGE`]. Distinct keys are the most expensive case for a batch.
fn sign(seed: usize) -> ([u8; 32], [u8; 64]) {
    let key = SigningKey::from(*blake3::hash(&seed.to_le_bytes()).as_bytes());
    (key.verification_key().to_bytes(), key.sign(MESSAGE).to_bytes())
}

fn seconds(work: impl FnOnce() -> usize) -> f64 {
    let start = Instant::now();
    black_box(work());
    start.elapsed().as_secs_f64()
}

/// The median of runs that alternate with single checks, so that other load on the machine affects both alike.
fn ratio(batch: &[Signed<'_>]) -> f64 {
    let run = |_| {
        let singly = seconds(|| batch.iter().filter(|signed| verify(**signed)).count());
        seconds(|| find_invalid(batch, &blake3::Hasher::new()).len()) / singly
    };
    let mut ratios: Vec<_> = (0..(2000 / batch.len().max(1)).clamp(7, 50)).map(run).collect();
    ratios.sort_by(f64::total_cmp);
    ratios.get(ratios.len() / 2).copied().unwrap_or(f64::NAN)
}

fn main() -> Result<(), Box<dyn Error>> {
    let sizes: Vec<usize> = std::env::args().skip(1).map(|size| size.parse()).collect::<Result<_, _>>()?;
    println!("BACKEND   SIZE  VALID 1 INVALID      5     25    ALL");
    for &backend in Backend::ALL.iter().filter(|backend| backend.is_supported()) {
        select(backend)?;
        for &size in if sizes.is_empty() { SIZES.as_slice() } else { &sizes } {
            let signatures: Vec<_> = (0..size).map(sign).collect();
            let [none, one, five, many, all] = [0, 1, 5, 25, size].map(|invalid| {
                // The forgeries are spread evenly.
                let message = |index: usize| if index * invalid % size < invalid { FORGED } else { MESSAGE };
                let signed = signatures.iter().enumerate();
                ratio(&Vec::from_iter(signed.map(|(index, (key, signature))| Signed {
                    key,
                    message: message(index),
                    signature,
                })))
            });
            println!("{:7} {size:6} {none:6.2} {one:9.2} {five:6.2} {many:6.2} {all:6.2}", backend.name());
        }
    }
    Ok(())
}
