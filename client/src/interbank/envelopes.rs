//! The sealed notes of bundles and answers, and the symmetric encryption of a body.
//!
//! A note's plaintext begins with the secret from which the randomness of all its envelopes follows. One reader can
//! therefore recompute the others' envelopes, and knows that every reader reads the same.

use crate::sealing::{Opener, UnusableReader, seal};
use chacha20poly1305::aead::{Aead, Payload};
use chacha20poly1305::{ChaCha20Poly1305, Key, KeyInit, Nonce};
use std::collections::BTreeSet;
use syndic_types::codec::{Bytes, List, TooMany};
use syndic_types::families::sealed::{Envelope, Note, SealingKey};
use syndic_types::hash::Digest;

/// What encryption adds to a plaintext.
pub(super) const TAG_BYTES: usize = 16;
/// The length in front of padded content.
pub(super) const LENGTH_BYTES: usize = 2;

pub(super) type Secret = [u8; 32];

/// Why a note cannot be sealed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ReadersError {
    /// There is no reader.
    #[error("a note needs at least one reader")]
    None,
    /// There are more readers than a note has envelopes.
    #[error("the note is too large: {0}")]
    TooMany(#[from] TooMany),
    /// A reader's key is unusable.
    #[error(transparent)]
    Unusable(#[from] UnusableReader),
}

/// Why a note cannot be opened.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum NoteFault {
    NoKey,
    Damaged,
    /// The envelope of this reader is not what it must be.
    Excludes(SealingKey),
}

pub(super) fn seal_note(
    context: &[u8],
    secret: &Secret,
    payload: &[u8],
    readers: &BTreeSet<SealingKey>,
) -> Result<Note, ReadersError> {
    if readers.is_empty() {
        return Err(ReadersError::None);
    }
    let plaintext = [secret.as_slice(), payload].concat();
    let mut envelopes = List::new();
    for reader in readers {
        let ciphertext = Bytes::try_from(seal(reader, &plaintext, context, secret)?)?;
        envelopes.push(Envelope { reader: *reader, ciphertext })?;
    }
    Ok(Note { commitment: commitment(&plaintext), envelopes })
}

/// The secret and the payload of a note whose every envelope is right.
pub(super) fn open_note(context: &[u8], note: &Note, keys: &[Opener]) -> Result<(Secret, Vec<u8>), NoteFault> {
    let envelope_of = |key: &Opener| note.envelopes.iter().find(|envelope| envelope.reader == key.public());
    let (key, own) = keys.iter().find_map(|key| Some((key, envelope_of(key)?))).ok_or(NoteFault::NoKey)?;
    let plaintext = key.open(&own.ciphertext, context).filter(|plaintext| commitment(plaintext) == note.commitment);
    let plaintext = plaintext.ok_or(NoteFault::Damaged)?;
    let (secret, payload) = plaintext.split_first_chunk::<32>().ok_or(NoteFault::Damaged)?;
    for envelope in &note.envelopes {
        let expected = seal(&envelope.reader, &plaintext, context, secret).ok();
        if expected.as_deref() != Some(&*envelope.ciphertext) {
            return Err(NoteFault::Excludes(envelope.reader));
        }
    }
    Ok((*secret, payload.to_vec()))
}

fn commitment(plaintext: &[u8]) -> Digest {
    Digest::from_bytes(blake3::derive_key("syndic 2026 interbank note v1", plaintext))
}

/// ChaCha20-Poly1305 with a nonce of zero, so a key must never encrypt two different messages. None only for a message
/// of hundreds of gigabytes.
pub(super) fn encrypt(key: &Secret, context: &[u8], plaintext: &[u8]) -> Option<Vec<u8>> {
    ChaCha20Poly1305::new(&Key::from(*key)).encrypt(&Nonce::default(), Payload { msg: plaintext, aad: context }).ok()
}

pub(super) fn decrypt(key: &Secret, context: &[u8], ciphertext: &[u8]) -> Option<Vec<u8>> {
    ChaCha20Poly1305::new(&Key::from(*key)).decrypt(&Nonce::default(), Payload { msg: ciphertext, aad: context }).ok()
}

/// The content's length, the content, and zeros up to `bytes`; none if that is too little.
pub(super) fn pad(content: &[u8], bytes: usize) -> Option<Vec<u8>> {
    let mut padded = [u16::try_from(content.len()).ok()?.to_le_bytes().as_slice(), content].concat();
    if padded.len() > bytes {
        return None;
    }
    padded.resize(bytes, 0);
    Some(padded)
}

/// The content; none if the padding is not all zeros.
pub(super) fn unpad(padded: &[u8]) -> Option<&[u8]> {
    let (length, rest) = padded.split_first_chunk::<LENGTH_BYTES>()?;
    let (content, padding) = rest.split_at_checked(usize::from(u16::from_le_bytes(*length)))?;
    padding.iter().all(|byte| *byte == 0).then_some(content)
}
