//! Sealed notes of transfers. `docs/reference/sealed-formats.md` has the format.

use crate::failure::Failure;
use serde::{Deserialize, Serialize};
use std::collections::BTreeSet;
use syndic_client::api::families::sealed::SealedNote;
use syndic_client::client::Client;
use syndic_client::sealing::{Opener, published_keys, seal};
use syndic_types::account::AccountId;
use syndic_types::codec::{self, Bytes, List};
use syndic_types::families::sealed::{Envelope, Note, SealingKey};
use syndic_types::genesis::ChainId;
use syndic_types::hash::Digest;
use syndic_types::hash::{self, Context};
use syndic_types::institution::InstitutionCode;

/// A note is padded to a multiple of so many bytes, so that its length tells little.
const PADDING_BYTES: usize = 128;

/// An institution's key, and that of its auditor.
pub async fn keys_of(
    client: &Client,
    institution: InstitutionCode,
) -> Result<(SealingKey, Option<SealingKey>), Failure> {
    published_keys(client, institution).await?.ok_or_else(|| {
        Failure::usage(format!("institution {institution} has published no sealing key; nothing was sent"))
            .hint("its operator publishes one with `syndic sealing-key publish`")
    })
}

/// What a sealed note says.
#[derive(Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
pub struct Details {
    pub payer_name: String,
    pub payee_name: String,
    pub remittance: String,
}

/// The chain, the payer and the payee of a note.
pub type Payment = (ChainId, AccountId, AccountId);

fn commitment(plaintext: &[u8]) -> Digest {
    hash::hash_of(Context::Name, &("sealed note", plaintext))
}

impl Details {
    pub fn seal(&self, payment: Payment, readers: &BTreeSet<SealingKey>, secret: &[u8; 32]) -> Result<Note, Failure> {
        let mut plaintext = blake3::derive_key("syndic 2026 sealed note salt v1", secret).to_vec();
        serde_json::to_writer(&mut plaintext, self).map_err(Failure::usage)?;
        plaintext.resize(plaintext.len().next_multiple_of(PADDING_BYTES), b' ');
        let commitment = commitment(&plaintext);
        let envelope = |reader: &SealingKey| {
            let sealed =
                seal(reader, &plaintext, &codec::encode(&(payment, commitment)), secret).map_err(Failure::usage)?;
            Ok(Envelope { reader: *reader, ciphertext: Bytes::try_from(sealed).map_err(Failure::usage)? })
        };
        let envelopes = readers.iter().map(envelope).collect::<Result<Vec<_>, Failure>>()?;
        Ok(Note { commitment, envelopes: List::try_from(envelopes).map_err(Failure::usage)? })
    }

    /// What a note says to one of some keys; or why they can't read it.
    pub fn open(note: &SealedNote, payment: Payment, keys: &[Opener]) -> Result<Self, &'static str> {
        let own = keys
            .iter()
            .find_map(|key| Some((key, note.envelopes.iter().find(|envelope| envelope.reader.0.0 == key.public())?)));
        let (key, envelope) = own.ok_or("[sealed]")?;
        let plaintext = key.open(&envelope.ciphertext.0.0, &codec::encode(&(payment, note.commitment.0)));
        let plaintext = plaintext.filter(|plaintext| commitment(plaintext) == note.commitment.0);
        plaintext.and_then(|plaintext| serde_json::from_slice(plaintext.get(32..)?).ok()).ok_or("[sealed, and damaged]")
    }

    /// It as one line.
    pub fn line(&self) -> String {
        let parts = [("from ", &self.payer_name), ("to ", &self.payee_name), ("", &self.remittance)];
        parts
            .iter()
            .filter(|(_, part)| !part.is_empty())
            .map(|(word, part)| format!("{word}{part}"))
            .collect::<Vec<_>>()
            .join("; ")
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_client::api::mirror::Written;

    #[test]
    fn only_its_readers_open_a_note_and_only_for_its_payment_and_commitment() {
        let [payer, payee] = ["AB11-1001", "CD23-2002"].map(|id| id.parse::<AccountId>().unwrap());
        let payment = (ChainId(Digest::ZERO), payer, payee);
        let keys = [b"bank", b"audi", b"else"].map(|seed| Opener::derive(seed));
        let details = Details { payer_name: "张伟".into(), payee_name: "Müller".into(), remittance: "rent".into() };
        let readers = BTreeSet::from([keys[0].public(), keys[1].public()]);
        let seal = |details: &Details, secret| SealedNote::of(&details.seal(payment, &readers, &[secret; 32]).unwrap());
        let note = seal(&details, 1);
        assert!(note == seal(&details, 1) && note.commitment != seal(&details, 2).commitment);
        assert_eq!(Details::open(&note, payment, &keys[..1]).as_ref(), Ok(&details));
        assert_eq!(Details::open(&note, payment, &keys[1..]).as_ref(), Ok(&details));
        assert_eq!(Details::open(&note, payment, &keys[2..]), Err("[sealed]"));
        assert_eq!(Details::open(&note, (payment.0, payee, payer), &keys), Err("[sealed, and damaged]"));
        // A payer that tells one reader something else under the same commitment.
        let mut two_faced = note.clone();
        let other = [&[0; 32][..], b"{}"].concat();
        let context = codec::encode(&(payment, note.commitment.0));
        two_faced
            .envelopes
            .iter_mut()
            .for_each(|each| each.ciphertext.0.0 = super::seal(&keys[0].public(), &other, &context, &[3; 32]).unwrap());
        assert_eq!(Details::open(&two_faced, payment, &keys[..1]), Err("[sealed, and damaged]"));
    }
}
