//! What the machine could do at most: the signatures of the transfers and nothing else, on all cores, in bulks of a
//! batch's size, once for each node, while no node runs.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::meters::Used;
use rayon::prelude::*;
use std::time::Instant;
use syndic_types::hash::Digest;
use syndic_types::signature::{Claim, verify_bulk};
use syndic_types::transaction::SignedTransaction;

/// A full batch of transfers, as nodes seal them.
const BULK: usize = 400;
/// The median of so many runs counts.
const RUNS: usize = 5;

/// What was measured.
#[derive(Debug, Clone, Copy, Default)]
pub struct Ceiling {
    /// Transfers a second, if each node on this machine did nothing but verify each once.
    pub per_second: f64,
    /// Seconds of processor time for a thousand transfers, on all nodes together. Other programs that run meanwhile
    /// hardly change it.
    pub cpu_seconds: f64,
}

/// Measures the ceiling of so many nodes.
///
/// # Panics
/// A signature does not hold.
pub fn measure(transfers: &[SignedTransaction], nodes: usize) -> Ceiling {
    let ids: Vec<_> = transfers.iter().map(|signed| signed.content.id()).collect();
    let claims: Vec<Claim<'_>> = transfers.iter().zip(&ids).map(|(signed, id)| claim(signed, &id.0)).collect();
    let bulks: Vec<&[Claim<'_>]> = (0..nodes).flat_map(|_| claims.chunks(BULK)).collect();
    let own = std::process::id();
    let used = Used::by(own).cpu_seconds;
    let mut rates: Vec<f64> = (0..RUNS)
        .map(|_| {
            let begun = Instant::now();
            bulks.par_iter().for_each(|bulk| verify_bulk(bulk).unwrap());
            transfers.len() as f64 / begun.elapsed().as_secs_f64()
        })
        .collect();
    rates.sort_by(f64::total_cmp);
    let thousands = (transfers.len() * RUNS) as f64 / 1000.0;
    Ceiling {
        per_second: rates.get(RUNS / 2).copied().unwrap_or_default(),
        cpu_seconds: (Used::by(own).cpu_seconds - used) / thousands,
    }
}

/// The one claim of a transfer, which has one signature.
pub(super) fn claim<'a>(signed: &SignedTransaction, id: &'a Digest) -> Claim<'a> {
    let (key, signature) = (signed.content.signers.first().unwrap(), signed.signatures.first().unwrap());
    Claim { key: *key, message: id.as_bytes(), signature: *signature }
}
