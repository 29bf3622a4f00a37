//! The bookmark of a bundle: the range of the sender's books that it covers, encrypted so that only the sender reads it.
//!
//! The cipher is OpenSSL's AES key wrap (RFC 3394), which is authenticated and needs no nonce. A random nonce would not fit in
//! 64 bytes, and the sequence number cannot be one: two gateways may publish different bookmarks for the same bundle. The key
//! depends on chain, channel and sequence number.

use crate::books::{Mark, Position};
use crate::fault::Fault;
use openssl::aes::{AesKey, unwrap_key, wrap_key};
use syndic_client::interbank::{BundleId, Reason};
use syndic_client::sealing::Opener;
use syndic_types::codec;
use syndic_types::families::interbank;

const PLAINTEXT_BYTES: usize = 56;
const SEALED_BYTES: usize = PLAINTEXT_BYTES + 8;

/// The first byte of a bookmark. A gateway of release 0.3.0 stops at any but the first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Format {
    /// The bank has line version 1.
    Version1 = 1,
    /// The bank has line version 2.
    Version2 = 2,
    /// The same, and direct credits follow the bundle in its transaction.
    WithCredits = 3,
}

/// What a bundle covers.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) struct Bookmark {
    pub(crate) format: Format,
    /// The queue has no payment between the previous bookmark and this position.
    pub(crate) start: Position,
    /// The bundle decides every payment of the queue after `start` and up to this mark.
    pub(crate) end: Mark,
    /// Why valid payments of the range were left out of the bundle.
    pub(crate) withheld: Option<Reason>,
    /// The number of lanes, on which the members of the queue depend.
    pub(crate) lanes: u8,
    /// A short hash of the settlement account whose events the gateway follows.
    pub(crate) account: u16,
    /// Not 0 only in the bookmark with which a channel resumes after the books lost history: a height of the shared ledger
    /// that the books' progress must have reached.
    pub(crate) resumed_at: u64,
}

impl Bookmark {
    pub(crate) fn seal(self, id: BundleId, key: &Opener) -> Result<interbank::Bookmark, Fault> {
        let mut sealed = vec![0; SEALED_BYTES];
        AesKey::new_encrypt(&key_of(id, key))
            .and_then(|key| wrap_key(&key, None, &mut sealed, &self.to_bytes()))
            .map_err(|_| Fault::stopped("OpenSSL cannot encrypt a bookmark"))?;
        interbank::Bookmark::try_from(sealed).map_err(Fault::stopped)
    }

    /// The bookmark, if one of the keys sealed it for this bundle.
    pub(crate) fn open(sealed: &[u8], id: BundleId, keys: &[Opener]) -> Option<Self> {
        if sealed.len() != SEALED_BYTES {
            return None;
        }
        keys.iter().find_map(|key| {
            let mut plaintext = [0; PLAINTEXT_BYTES];
            unwrap_key(&AesKey::new_decrypt(&key_of(id, key)).ok()?, None, &mut plaintext, sealed).ok()?;
            Self::from_bytes(&plaintext)
        })
    }

    fn to_bytes(self) -> Vec<u8> {
        let mut bytes = vec![self.format as u8, self.lanes];
        bytes.extend(self.account.to_be_bytes());
        bytes.extend(self.withheld.map_or([0; 4], Reason::bytes));
        bytes.extend(self.resumed_at.to_be_bytes());
        bytes.extend(self.start.0.to_be_bytes());
        bytes.extend(self.end.position.0.to_be_bytes());
        bytes.extend(self.end.check);
        bytes
    }

    fn from_bytes(bytes: &[u8]) -> Option<Self> {
        let (&[version, lanes, high, low], rest) = bytes.split_first_chunk::<4>()?;
        let (withheld, rest) = rest.split_first_chunk::<4>()?;
        let (resumed_at, rest) = rest.split_first_chunk::<8>()?;
        let (start, rest) = rest.split_first_chunk::<16>()?;
        let (end, check) = rest.split_first_chunk::<16>()?;
        let end = Mark { position: Position(u128::from_be_bytes(*end)), check: check.try_into().ok()? };
        Some(Self {
            format: [Format::Version1, Format::Version2, Format::WithCredits]
                .into_iter()
                .find(|own| *own as u8 == version)?,
            start: Position(u128::from_be_bytes(*start)),
            end,
            withheld: Reason::from_bytes(*withheld),
            lanes,
            account: u16::from_be_bytes([high, low]),
            resumed_at: u64::from_be_bytes(*resumed_at),
        })
    }
}

fn key_of(id: BundleId, key: &Opener) -> [u8; 32] {
    key.own_key(&codec::encode(&("gateway bookmark", id.chain, id.channel, id.sequence)))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::families::interbank::{BOOKMARK_BYTES_MAX, Channel};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;

    #[test]
    fn a_bookmark_opens_only_unchanged_with_its_key_and_in_its_place() {
        let (from, to) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let channel = Channel { currency: "EUR".parse().unwrap(), from, to, lane: 0 };
        let id = BundleId { chain: ChainId(Digest::ZERO), channel, sequence: 7 };
        let end = Mark { position: Position(u128::MAX), check: [9; 8] };
        let keys = [Opener::derive(b"new"), Opener::derive(b"old")];
        for (format, withheld) in [(Format::Version1, None), (Format::WithCredits, Some(Reason::RR04))] {
            let bookmark =
                Bookmark { format, start: Position(5), end, withheld, lanes: 4, account: 513, resumed_at: 77 };
            let sealed = bookmark.seal(id, &keys[1]).unwrap().into_vec();
            assert_eq!(sealed.len(), BOOKMARK_BYTES_MAX);
            assert!(!sealed.windows(8).any(|part| part == [9; 8]));
            assert_eq!(Bookmark::open(&sealed, id, &keys), Some(bookmark));
            assert_eq!(Bookmark::open(&sealed, id, &keys[..1]), None);
            assert_eq!(Bookmark::open(&sealed, BundleId { sequence: 8, ..id }, &keys), None);
            assert_eq!(
                Bookmark::open(&sealed, BundleId { channel: Channel { lane: 1, ..channel }, ..id }, &keys),
                None
            );
            for index in 0..sealed.len() {
                let mut changed = sealed.clone();
                changed[index] ^= 1;
                assert_eq!(Bookmark::open(&changed, id, &keys), None);
                assert_eq!(Bookmark::open(&sealed[..index], id, &keys), None);
            }
        }
    }
}
