//! Headers that any request may carry: a signed read, and the height that a read waits for.

use std::fmt;
use std::str::FromStr;
use syndic_types::account::AccountId;
use syndic_types::hash::{self, Context, Digest, parse_hex};
use syndic_types::numbers::Timestamp;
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
        let text = format!("GET\n{url}\n{}\n{}\n{}", self.account, self.time.get(), hex::encode(self.nonce));
        hash::hash(Context::SignedRead, text.as_bytes())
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
        let Self { claim: ReadClaim { account, time, nonce }, key, signature } = self;
        let (time, nonce) = (time.get(), hex::encode(nonce));
        write!(formatter, "account={account},time={time},nonce={nonce},key={key},signature={signature}")
    }
}

/// A parameter of a signed read is missing or invalid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("the parameter `{0}` of the signed read is missing or invalid")]
pub struct NotASignedRead(&'static str);

impl FromStr for SignedRead {
    type Err = NotASignedRead;

    fn from_str(text: &str) -> Result<Self, NotASignedRead> {
        fn read<T>(text: &str, name: &'static str, parse: impl Fn(&str) -> Option<T>) -> Result<T, NotASignedRead> {
            let mut pairs = text.split(',').filter_map(|pair| pair.trim().split_once('='));
            pairs.find(|(found, _)| *found == name).and_then(|(_, value)| parse(value)).ok_or(NotASignedRead(name))
        }
        let claim = ReadClaim {
            account: read(text, "account", |value| value.parse().ok())?,
            time: read(text, "time", |value| value.parse().ok().map(Timestamp::new))?,
            nonce: read(text, "nonce", parse_hex)?,
        };
        let key = read(text, "key", |value| value.parse().ok())?;
        Ok(Self { claim, key, signature: read(text, "signature", |value| value.parse().ok())? })
    }
}
