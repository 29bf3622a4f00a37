//! Sealing with HPKE (RFC 9180, base mode: X25519, HKDF-SHA256, ChaCha20-Poly1305). `docs/reference/sealed-formats.md` has
//! the formats. Internal: shared with the command line and the gateway.

use crate::client::{Client, ClientError};
use hpke::aead::ChaCha20Poly1305;
use hpke::kdf::HkdfSha256;
use hpke::kem::X25519HkdfSha256 as X25519;
use hpke::rand_core::{Infallible, TryCryptoRng, TryRng};
use hpke::{Deserializable, Kem, OpModeR, OpModeS, Serializable};
use std::fmt;
use syndic_api_schema::families::sealed::{SEALING_KEYS, SealingKeyList};
use syndic_api_schema::mirror::Read;
use syndic_types::codec;
use syndic_types::families::sealed::SealingKey;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::{PublicKey, SecretKey};

const INFO: &[u8] = b"syndic sealed 1";
/// What a key file signs to give its sealing key. It is not 32 bytes long, so no transaction signature is the same.
pub const DERIVATION: &[u8] = b"syndic sealing key 1";

/// The secret half of a sealing key.
#[derive(Clone)]
pub struct Opener {
    secret: <X25519 as Kem>::PrivateKey,
    public: SealingKey,
    /// A symmetric key for data that only the owner reads. Unlike HPKE, it also authenticates the writer.
    own: [u8; 32],
}

impl Opener {
    /// The sealing key of an Ed25519 key file.
    pub fn of(key: &SecretKey) -> Self {
        Self::derive(key.sign(DERIVATION).as_bytes())
    }

    /// The key that opens what is sealed to the [`account_reader`] of an account's key.
    pub fn of_account_key(key: &SecretKey) -> Self {
        let derived = Self::of(key);
        let scalar = ed25519_dalek::SigningKey::from_bytes(&key.seed()).to_scalar_bytes();
        // Any 32 bytes are a private key of X25519.
        let secret: <X25519 as Kem>::PrivateKey = Deserializable::from_bytes(&scalar).unwrap_or(derived.secret);
        Self { public: X25519::sk_to_pk(&secret).to_bytes().into(), secret, own: derived.own }
    }

    /// The sealing key that follows from secret material.
    pub fn derive(material: &[u8]) -> Self {
        let (secret, public) = X25519::derive_keypair(material);
        let own = blake3::derive_key("syndic 2026 sealing own key v1", material);
        Self { secret, public: public.to_bytes().into(), own }
    }

    /// The public half.
    pub const fn public(&self) -> SealingKey {
        self.public
    }

    /// The plaintext, if it was sealed to this key with this context and has not been changed.
    pub fn open(&self, sealed: &[u8], context: &[u8]) -> Option<Vec<u8>> {
        let (encapsulated, ciphertext) = sealed.split_at_checked(32)?;
        let encapsulated = Deserializable::from_bytes(encapsulated).ok()?;
        hpke::single_shot_open::<ChaCha20Poly1305, HkdfSha256, X25519>(
            &OpModeR::Base,
            &self.secret,
            &encapsulated,
            INFO,
            ciphertext,
            context,
        )
        .ok()
    }

    /// A symmetric key that only the owner can derive, a different one for each context.
    pub fn own_key(&self, context: &[u8]) -> [u8; 32] {
        *blake3::keyed_hash(&self.own, context).as_bytes()
    }
}

impl fmt::Debug for Opener {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "Opener({})", hex::encode(self.public))
    }
}

/// The X25519 form of an account's Ed25519 key; none for a key of another scheme, and for a weak one.
pub fn account_reader(key: &PublicKey) -> Option<SealingKey> {
    key.check_registrable().ok()?;
    Some(ed25519_dalek::VerifyingKey::from_bytes(key.as_bytes()).ok()?.to_montgomery().to_bytes())
}

/// A public key to which nothing can be sealed, such as a point of low order.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("cannot seal to the key {}: {reason}", hex::encode(.reader))]
pub struct UnusableReader {
    reader: SealingKey,
    reason: String,
}

/// The encapsulated key, followed by the ciphertext. Equal arguments give equal bytes.
///
/// # Errors
/// The reader's key is unusable.
pub fn seal(
    reader: &SealingKey,
    plaintext: &[u8],
    context: &[u8],
    secret: &[u8; 32],
) -> Result<Vec<u8>, UnusableReader> {
    let fault = |error: hpke::HpkeError| UnusableReader { reader: *reader, reason: error.to_string() };
    let mut random = Derived(
        blake3::Hasher::new_keyed(secret).update(&codec::encode(&(reader, context))).update(plaintext).finalize_xof(),
    );
    let key = Deserializable::from_bytes(reader).map_err(fault)?;
    let (encapsulated, ciphertext) = hpke::single_shot_seal_with_rng::<ChaCha20Poly1305, HkdfSha256, X25519>(
        &OpModeS::Base,
        &key,
        INFO,
        plaintext,
        context,
        &mut random,
    )
    .map_err(fault)?;
    Ok([encapsulated.to_bytes().as_slice(), &ciphertext].concat())
}

/// An institution's published key and that of its auditor; none if it has published no key.
///
/// # Errors
/// No answer, or one with a malformed key.
pub async fn published_keys(
    client: &Client,
    institution: InstitutionCode,
) -> Result<Option<(SealingKey, Option<SealingKey>)>, ClientError> {
    let all: SealingKeyList = client.fetch(SEALING_KEYS, &()).await?;
    let Some(own) = all.institutions.iter().find(|own| own.institution.0 == institution) else { return Ok(None) };
    let keys: Result<(SealingKey, Option<SealingKey>), _> =
        Read::read_as(&own.key, "key").and_then(|key| Ok((key, own.auditor.read_as("auditor")?)));
    keys.map(Some).map_err(|error| ClientError::Answer { url: client.node().to_owned(), reason: error.to_string() })
}

/// Random bytes that follow from a secret and all that is sealed, so that a repeated command signs the same transaction.
struct Derived(blake3::OutputReader);

impl TryRng for Derived {
    type Error = Infallible;

    fn try_next_u32(&mut self) -> Result<u32, Infallible> {
        self.try_next_u64().map(|number| number as u32)
    }

    fn try_next_u64(&mut self) -> Result<u64, Infallible> {
        let mut bytes = [0; 8];
        self.try_fill_bytes(&mut bytes).map(|()| u64::from_le_bytes(bytes))
    }

    fn try_fill_bytes(&mut self, bytes: &mut [u8]) -> Result<(), Infallible> {
        self.0.fill(bytes);
        Ok(())
    }
}

impl TryCryptoRng for Derived {}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::scheme::{AnySecretKey, Scheme};

    #[test]
    fn only_its_holder_opens_what_is_sealed_to_an_account_key() {
        let [own, other] = [1, 2].map(|seed| SecretKey::from_seed(&[seed; 32]));
        let reader = account_reader(&own.public()).unwrap();
        assert_eq!(Opener::of_account_key(&own).public(), reader);
        let sealed = seal(&reader, b"rent", b"context", &[3; 32]).unwrap();
        let keys = [Opener::of_account_key(&own), Opener::of_account_key(&other), Opener::of(&own)];
        assert_eq!(keys.map(|key| key.open(&sealed, b"context")), [Some(b"rent".to_vec()), None, None]);
    }

    #[test]
    fn nothing_is_sealed_to_a_weak_key_or_to_one_of_another_scheme() {
        let mut identity = [0; 32];
        identity[0] = 1;
        let fingerprint = AnySecretKey::from_bytes(Scheme::P256, &[7; 32]).unwrap().full_key().public();
        assert_eq!([PublicKey::Ed25519(identity), fingerprint].map(|key| account_reader(&key)), [None, None]);
    }
}
