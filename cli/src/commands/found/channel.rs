//! The connection between a founding member and the coordinator: one request and one answer, each encrypted with age.
//!
//! Both sides have the invitation's key, and nobody else knows even its public half. So a message that decrypts comes from
//! somebody who was invited.

use age::secrecy::ExposeSecret;
use age::x25519::Identity;
use serde::Serialize;
use serde::de::DeserializeOwned;
use std::fmt;
use std::str::FromStr;
use std::time::Duration;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::TcpStream;

const KEY_PREFIX: &str = "AGE-SECRET-KEY-";
const REQUEST_BYTES_MAX: u32 = 64 * 1024;
/// A genesis with about a million accounts.
const ANSWER_BYTES_MAX: u32 = 512 * 1024 * 1024;
const REQUEST_PATIENCE: Duration = Duration::from_secs(5);
const ANSWER_PATIENCE: Duration = Duration::from_secs(300);

/// Written as `KEY@HOST:PORT`.
pub(super) struct Invitation {
    pub(super) address: String,
    pub(super) key: Identity,
}

impl fmt::Display for Invitation {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let key = self.key.to_string().expose_secret().trim_start_matches(KEY_PREFIX).to_lowercase();
        write!(formatter, "{key}@{}", self.address)
    }
}

impl FromStr for Invitation {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, &'static str> {
        let invalid = "invalid invitation: copy all of it, from its first character to the port";
        let (key, address) = text.trim().split_once('@').ok_or(invalid)?;
        let key = format!("{KEY_PREFIX}{}", key.to_uppercase()).parse().map_err(|_| invalid)?;
        Ok(Self { address: super::address(address).map_err(|_| invalid)?, key })
    }
}

async fn within<T>(patience: Duration, work: impl Future<Output = Result<T, String>>) -> Result<T, String> {
    tokio::time::timeout(patience, work).await.unwrap_or_else(|_| Err("timed out".to_owned()))
}

impl Invitation {
    pub(super) fn new(address: &str) -> Self {
        Self { address: address.to_owned(), key: Identity::generate() }
    }

    pub(super) async fn ask<T: DeserializeOwned>(&self, request: &impl Serialize) -> Result<T, String> {
        let connecting = async { TcpStream::connect(&self.address).await.map_err(|error| error.to_string()) };
        let mut stream = within(REQUEST_PATIENCE, connecting).await?;
        within(REQUEST_PATIENCE, self.write(&mut stream, request)).await?;
        within(ANSWER_PATIENCE, self.read(&mut stream, ANSWER_BYTES_MAX)).await
    }

    pub(super) async fn receive<T: DeserializeOwned>(&self, mut stream: TcpStream) -> Result<(T, TcpStream), String> {
        let request = within(REQUEST_PATIENCE, self.read(&mut stream, REQUEST_BYTES_MAX)).await?;
        Ok((request, stream))
    }

    pub(super) async fn reply(&self, mut stream: TcpStream, answer: impl Serialize) -> Result<(), String> {
        within(ANSWER_PATIENCE, self.write(&mut stream, &answer)).await
    }

    async fn write(&self, stream: &mut TcpStream, message: &impl Serialize) -> Result<(), String> {
        let plain = serde_json::to_vec(message).map_err(|error| error.to_string())?;
        let sealed = age::encrypt(&self.key.to_public(), &plain).map_err(|error| error.to_string())?;
        let length = u32::try_from(sealed.len()).map_err(|error| error.to_string())?;
        stream.write_all(&[&length.to_be_bytes()[..], &sealed].concat()).await.map_err(|error| error.to_string())
    }

    async fn read<T: DeserializeOwned>(&self, stream: &mut TcpStream, bytes_max: u32) -> Result<T, String> {
        let stranger = || "no valid answer; check that the invitation is the one that it printed last".to_owned();
        let length = stream.read_u32().await.ok().filter(|length| *length <= bytes_max).ok_or_else(stranger)?;
        let mut sealed = Vec::new();
        stream.take(length.into()).read_to_end(&mut sealed).await.map_err(|error| error.to_string())?;
        let plain = age::decrypt(&self.key, &sealed).map_err(|_| stranger())?;
        serde_json::from_slice(&plain).map_err(|error| format!("it runs another release of syndic: {error}"))
    }
}
