//! Retry references that name their signers.
//!
//! Other signers make another transaction, which nodes do not recognise as a retry. So a reference has its expiry time in
//! six bytes, four random bytes, a mark of three bytes, and three bytes of a hash of the signers. The references of
//! releases 0.1.0 and 0.2.0 and of the SDKs lack the mark, and fit any signers.

use std::collections::BTreeSet;
use syndic_client::submission::fresh_reference;
use syndic_types::hash::{Context, hash};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

const MARK_AT: usize = 10;
const SIGNERS_AT: usize = 13;

/// The reference of a new transaction of these signers.
pub(crate) fn fresh(valid_until: Timestamp, signers: &BTreeSet<PublicKey>) -> [u8; 16] {
    tied(fresh_reference(valid_until), signers)
}

/// Whether a reference names its signers.
pub(crate) fn is_tied(reference: &[u8; 16]) -> bool {
    tied(*reference, &BTreeSet::new()).iter().take(SIGNERS_AT).eq(reference.iter().take(SIGNERS_AT))
}

/// Whether these signers may have made a reference.
pub(crate) fn fits(reference: &[u8; 16], signers: &BTreeSet<PublicKey>) -> bool {
    !is_tied(reference) || tied(*reference, signers) == *reference
}

fn tied(mut reference: [u8; 16], signers: &BTreeSet<PublicKey>) -> [u8; 16] {
    let mut text = b"syndic retry reference".to_vec();
    text.extend(reference.iter().take(MARK_AT));
    let mark = hash(Context::Document, &text);
    text.extend(signers.iter().flat_map(PublicKey::as_bytes));
    let names = hash(Context::Document, &text);
    let tail = mark.as_bytes().iter().take(SIGNERS_AT - MARK_AT).chain(names.as_bytes());
    for (place, byte) in reference.iter_mut().skip(MARK_AT).zip(tail) {
        *place = *byte;
    }
    reference
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::submission::valid_until_of;
    use syndic_types::signature::SecretKey;

    fn signers(seeds: &[u8]) -> BTreeSet<PublicKey> {
        seeds.iter().map(|seed| SecretKey::from_seed(&[*seed; 32]).public()).collect()
    }

    #[test]
    fn a_reference_fits_only_its_signers_and_one_of_an_earlier_release_fits_all() {
        let old = [7; 16];
        let new = tied(old, &signers(&[1, 2]));
        assert_eq!(valid_until_of(&new), valid_until_of(&old));
        assert!(is_tied(&new) && fits(&new, &signers(&[2, 1])));
        for other in [signers(&[1]), signers(&[1, 3]), signers(&[1, 2, 3])] {
            assert!(!fits(&new, &other));
            assert!(fits(&old, &other));
        }
    }
}
