//! Headers that any request may carry: a signed read, and the height that a read waits for.

use std::fmt;
use std::str::FromStr;
use syndic_types::account::AccountId;
use syndic_types::hash::{Context, Digest, parse_hex};
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Timestamp;
use syndic_types::scheme::{FullKey, FullSignature, Scheme};
use syndic_types::signature::{PublicKey, Signature};

/// A request header: the node answers only once it has executed the block of this height.
pub const MIN_HEIGHT_HEADER: &str = "syndic-min-height";
/// The scheme of a [`SignedRead`] in the `Authorization` header.
pub const SIGNED_READ_SCHEME: &str = "Syndic-Signature";

/// What a key of an account states to read that account's data at a public listener.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct ReadClaim {
    /// The account.
    pub account: AccountId,
    /// When the request was signed.
    pub time: Timestamp,
    /// Random, and used once.
    pub nonce: [u8; 16],
}

impl ReadClaim {
    /// What the key signs for a `GET` of a URL: the node's public URL, followed by the path and query as they are sent.
    pub fn digest(&self, url: &str) -> Digest {
        self.message(Scheme::Ed25519, url)
    }

    /// The same for a key of any scheme.
    pub fn message(&self, scheme: Scheme, url: &str) -> Digest {
        read_message(scheme, url, &self.account, self.time, self.nonce)
    }
}

fn read_message(scheme: Scheme, url: &str, reader: &dyn fmt::Display, time: Timestamp, nonce: [u8; 16]) -> Digest {
    let text = format!("GET\n{url}\n{reader}\n{}\n{}", time.get(), hex::encode(nonce));
    scheme.message(Context::SignedRead, text.as_bytes())
}

/// A signed read by a bank's staff: its `account` parameter is an institution code. Internal to Syndic's crates.
#[doc(hidden)]
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct StaffRead {
    /// The bank.
    pub institution: InstitutionCode,
    /// When the request was signed.
    pub time: Timestamp,
    /// Random, and used once.
    pub nonce: [u8; 16],
    /// The signature of [`Self::message`] by an operator key or a staff key.
    pub signature: FullSignature,
}

impl StaffRead {
    /// What the key has signed, if the request is for this URL.
    pub fn message(&self, url: &str) -> Digest {
        read_message(self.signature.key().scheme(), url, &self.institution, self.time, self.nonce)
    }
}

impl FromStr for StaffRead {
    type Err = NotASignedRead;

    fn from_str(text: &str) -> Result<Self, NotASignedRead> {
        let institution: InstitutionCode = read(text, "account", |value| value.parse().ok())?;
        let key: FullKey = read(text, "key", |value| value.parse().ok())?;
        Ok(Self {
            institution,
            time: read(text, "time", |value| value.parse().ok().map(Timestamp::new))?,
            nonce: read(text, "nonce", parse_hex)?,
            signature: read(text, "signature", |value| FullSignature::from_text(key, value).ok())?,
        })
    }
}

/// The value of an `Authorization` header, after its scheme: `account=…,time=…,nonce=…,key=…,signature=…`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct SignedRead {
    /// What is stated.
    pub claim: ReadClaim,
    /// One of the account's keys.
    pub key: PublicKey,
    /// Its signature of [`ReadClaim::digest`].
    pub signature: Signature,
}

impl fmt::Display for SignedRead {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_header(formatter, &self.claim, &self.key, &self.signature)
    }
}

/// A [`SignedRead`] by a key of any scheme. Its `key` parameter is the full key.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct FullSignedRead {
    /// The claim.
    pub claim: ReadClaim,
    /// The signature of [`ReadClaim::message`] by one of the account's keys.
    pub signature: FullSignature,
}

impl fmt::Display for FullSignedRead {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_header(formatter, &self.claim, &self.signature.key(), &self.signature)
    }
}

fn write_header(
    formatter: &mut fmt::Formatter<'_>,
    claim: &ReadClaim,
    key: &dyn fmt::Display,
    signature: &dyn fmt::Display,
) -> fmt::Result {
    let (account, time, nonce) = (claim.account, claim.time.get(), hex::encode(claim.nonce));
    write!(formatter, "account={account},time={time},nonce={nonce},key={key},signature={signature}")
}

/// A parameter of a signed read is missing or invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the parameter `{0}` of the signed read is missing or invalid")]
pub struct NotASignedRead(&'static str);

fn read<T>(text: &str, name: &'static str, parse: impl Fn(&str) -> Option<T>) -> Result<T, NotASignedRead> {
    let mut pairs = text.split(',').filter_map(|pair| pair.trim().split_once('='));
    pairs.find(|(found, _)| *found == name).and_then(|(_, value)| parse(value)).ok_or(NotASignedRead(name))
}

fn read_claim(text: &str) -> Result<ReadClaim, NotASignedRead> {
    Ok(ReadClaim {
        account: read(text, "account", |value| value.parse().ok())?,
        time: read(text, "time", |value| value.parse().ok().map(Timestamp::new))?,
        nonce: read(text, "nonce", parse_hex)?,
    })
}

impl FromStr for SignedRead {
    type Err = NotASignedRead;

    fn from_str(text: &str) -> Result<Self, NotASignedRead> {
        let claim = read_claim(text)?;
        let key = read(text, "key", |value| value.parse().ok())?;
        Ok(Self { claim, key, signature: read(text, "signature", |value| value.parse().ok())? })
    }
}

impl FromStr for FullSignedRead {
    type Err = NotASignedRead;

    fn from_str(text: &str) -> Result<Self, NotASignedRead> {
        let claim = read_claim(text)?;
        let key: FullKey = read(text, "key", |value| value.parse().ok())?;
        Ok(Self { claim, signature: read(text, "signature", |value| FullSignature::from_text(key, value).ok())? })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reads_signed_by_openssl_verify_for_their_url_only() {
        let vectors: serde_json::Value = serde_json::from_str(include_str!("../../../sdk/key-vectors.json")).unwrap();
        let reads = vectors["signed_reads"].as_array().unwrap();
        assert_eq!(reads.len(), 2);
        for vector in reads {
            let (header, url) = (vector["authorization"].as_str().unwrap(), vector["url"].as_str().unwrap());
            let signed: FullSignedRead = header.parse().unwrap();
            assert_eq!(signed.to_string(), header);
            let key = signed.signature.key();
            let holds = |url: &str| signed.signature.verify(signed.claim.message(key.scheme(), url).as_bytes()).is_ok();
            assert!(holds(url) && !holds("https://bank.example/v1/status"), "{header}");
            let without_full_key = header.replace(&key.to_string(), &key.public().to_string());
            assert_eq!(without_full_key.parse::<FullSignedRead>(), Err(NotASignedRead("key")));
        }
    }
}
