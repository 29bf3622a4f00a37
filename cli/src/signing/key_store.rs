//! Where the secret half of a key is.

use crate::signing::command::SigningCommand;
use crate::signing::encodings::verified_signature;
use crate::signing::pkcs11::TokenKey;
use std::path::PathBuf;
use syndic_back_office::signing_key::{Derivation, SigningKey};
use syndic_types::scheme::{AnySecretKey, FullKey};
use syndic_types::signature::Signature;

/// Where a secret key is.
pub(crate) enum KeyStore {
    Memory(Box<AnySecretKey>),
    /// In a hardware security module or on a smart card.
    Token(TokenKey),
    /// Behind a command, which runs in a directory.
    Command(SigningCommand, PathBuf),
}

impl KeyStore {
    pub(crate) fn into_key(self, full: FullKey, derivation: Option<Derivation>) -> SigningKey {
        SigningKey::new(full, Box::new(move |message| self.sign(full, message)), derivation)
    }

    /// Signs a message. A signature from outside this program is verified.
    pub(crate) fn sign(&self, key: FullKey, message: &[u8]) -> Result<Signature, String> {
        match self {
            Self::Memory(secret) => Ok(AnySecretKey::sign(secret, message).signature()),
            Self::Token(token) => token.sign(message),
            Self::Command(command, directory) => verified_signature(key, message, &command.run(directory, message)?)
                .map_err(|fault| format!("the signing command wrote {fault}")),
        }
    }
}
