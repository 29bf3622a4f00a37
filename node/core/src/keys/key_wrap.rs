//! Wrapping of the node's keys by an AES key in a PKCS#11 token, so that a copy of the disk reveals none of them.
//!
//! - a wrapped key is a 12-byte nonce followed by the AES-GCM encryption of the key's seed;
//! - the library is loaded for each operation, so a token that was unreachable is found again;
//! - a PIN that the token has rejected is not tried again, because a few failures lock a token.

use crate::config::Config;
use crate::process::entropy;
use cryptoki::context::{CInitializeArgs, CInitializeFlags, Pkcs11};
use cryptoki::error::{Error, RvError};
use cryptoki::mechanism::Mechanism;
use cryptoki::mechanism::aead::GcmParams;
use cryptoki::object::{Attribute, KeyType, ObjectClass, ObjectHandle};
use cryptoki::session::{Session, UserType};
use cryptoki::types::{AuthPin, Ulong};
use std::path::PathBuf;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use syndic_pkcs11::{Uri, find_slot};
use syndic_types::signature::SecretKey;

pub(super) const NOT_WRAPPED: &str =
    "the key is not wrapped, although `key_wrap` is set: stop the node and run `syndic-node wrap-keys`";
pub(super) const WRAPPED: &str =
    "the key is wrapped by a PKCS#11 key: set `key_wrap` and `key_wrap_pin` as they were when it was wrapped";

/// Authenticated with each key, so that nothing else that the token's key has encrypted passes for one.
const PURPOSE: &[u8] = b"syndic wrapped key 1";
const NONCE_BYTES: usize = 12;

/// A library is initialised and finalised for the whole process, so operations take turns.
static LIBRARY_IN_USE: Mutex<()> = Mutex::new(());

/// Why a key can't be wrapped or unwrapped.
#[derive(Debug, thiserror::Error)]
#[error("`key_wrap`: {0}")]
pub struct KeyWrapError(String);

/// The wrapping key of a configuration.
#[derive(Clone)]
pub struct KeyWrap {
    uri: Uri,
    pin_file: PathBuf,
    memory: Arc<Mutex<Memory>>,
}

#[derive(Default)]
struct Memory {
    /// Key files are read again while the node runs; only new keys in them need the token.
    unwrapped: Vec<(Vec<u8>, SecretKey)>,
    rejected_pin: Option<String>,
}

impl KeyWrap {
    /// None if `key_wrap` is not set. Does not reach the token yet.
    pub fn of(config: &Config) -> Option<Self> {
        config.key_wrap().map(|(uri, pin_file)| Self { uri, pin_file, memory: Arc::default() })
    }

    /// Generates the wrapping key in the token unless it exists. Returns whether it did.
    ///
    /// # Errors
    /// The library, the token or the PIN can't be used.
    pub fn generate_if_absent(&self) -> Result<bool, KeyWrapError> {
        self.with_session(true, |session| {
            if self.find(session)?.is_some() {
                return Ok(false);
            }
            let mut template = self.selectors();
            template.extend([
                Attribute::KeyType(KeyType::AES),
                Attribute::ValueLen(Ulong::new(32)),
                Attribute::Token(true),
                Attribute::Private(true),
                Attribute::Sensitive(true),
                Attribute::Extractable(false),
                Attribute::Encrypt(true),
                Attribute::Decrypt(true),
            ]);
            session.generate_key(&Mechanism::AesKeyGen, &template).map(|_| true).map_err(explain)
        })
    }

    /// Wraps a key, and makes sure that the token can unwrap it.
    pub(super) fn wrap_key(&self, key: &SecretKey) -> Result<Vec<u8>, KeyWrapError> {
        self.with_session(false, |session| {
            let handle = self.key(session)?;
            let mut nonce = entropy::bytes::<NONCE_BYTES>().map_err(|error| error.to_string())?;
            // Some tokens replace the nonce by one of their own.
            let sealed = session.encrypt(&gcm(&mut nonce)?, handle, &key.seed()).map_err(explain)?;
            let wrapped = [nonce.as_slice(), sealed.as_slice()].concat();
            if self.decrypt(session, handle, &wrapped)?.public() != key.public() {
                return Err("the token does not decrypt what it has encrypted".to_owned());
            }
            Ok(wrapped)
        })
    }

    pub(super) fn unwrap_key(&self, wrapped: &[u8]) -> Result<SecretKey, KeyWrapError> {
        let known = self.memory().unwrapped.iter().find(|(form, _)| form == wrapped).map(|(_, key)| key.clone());
        if let Some(key) = known {
            return Ok(key);
        }
        let key = self.with_session(false, |session| self.decrypt(session, self.key(session)?, wrapped))?;
        let mut memory = self.memory();
        memory.unwrapped.retain(|(_, other)| other.public() != key.public());
        memory.unwrapped.push((wrapped.to_vec(), key.clone()));
        Ok(key)
    }

    fn label(&self) -> &str {
        self.uri.object.as_deref().unwrap_or_default()
    }

    fn memory(&self) -> MutexGuard<'_, Memory> {
        self.memory.lock().unwrap_or_else(PoisonError::into_inner)
    }

    fn decrypt(&self, session: &Session, handle: ObjectHandle, wrapped: &[u8]) -> Result<SecretKey, String> {
        let failed = |cause: &str| {
            format!(
                "the key {:?} cannot unwrap this key ({cause}): name the key that wrapped it, or restore the file if it \
                 is damaged",
                self.label()
            )
        };
        let (nonce, sealed) = wrapped.split_first_chunk::<NONCE_BYTES>().ok_or_else(|| failed("it is too short"))?;
        let mut nonce = *nonce;
        let seed = session.decrypt(&gcm(&mut nonce)?, handle, sealed).map_err(|error| failed(&explain(error)))?;
        let seed = <[u8; 32]>::try_from(seed).map_err(|_| failed("it has the wrong length"))?;
        Ok(SecretKey::from_seed(&seed))
    }

    /// Without the key type, because some tokens find nothing when a search names it.
    fn selectors(&self) -> Vec<Attribute> {
        let label = Attribute::Label(self.label().as_bytes().to_vec());
        let always = [Attribute::Class(ObjectClass::SECRET_KEY), label];
        always.into_iter().chain(self.uri.id.clone().map(Attribute::Id)).collect()
    }

    fn find(&self, session: &Session) -> Result<Option<ObjectHandle>, String> {
        match session.find_objects(&self.selectors()).map_err(explain)?.as_slice() {
            [] => Ok(None),
            [key] => Ok(Some(*key)),
            _ => Err(format!("several secret keys are labelled {:?}: select one with `id=`", self.label())),
        }
    }

    fn key(&self, session: &Session) -> Result<ObjectHandle, String> {
        self.find(session)?.ok_or_else(|| {
            format!(
                "the token {:?} has no AES key labelled {:?}: correct the URI, or restore that key in the token",
                self.uri.token,
                self.label()
            )
        })
    }

    fn with_session<T>(
        &self,
        writes: bool,
        act: impl FnOnce(&Session) -> Result<T, String>,
    ) -> Result<T, KeyWrapError> {
        let _turn = LIBRARY_IN_USE.lock().unwrap_or_else(PoisonError::into_inner);
        let module = &self.uri.module;
        let library = Pkcs11::new(module).map_err(|error| {
            KeyWrapError(format!(
                "cannot load the PKCS#11 library {module}: {error}; install it, or correct `module-path`"
            ))
        })?;
        library.initialize(CInitializeArgs::new(CInitializeFlags::OS_LOCKING_OK)).map_err(|error| {
            let cause = explain(error);
            KeyWrapError(format!(
                "cannot initialise the PKCS#11 library {module}: {cause}; check its own configuration"
            ))
        })?;
        let result = self.log_in(&library, writes).and_then(|session| act(&session));
        if let Err(error) = library.finalize() {
            tracing::warn!("cannot finalise the PKCS#11 library {module}: {error}");
        }
        result.map_err(KeyWrapError)
    }

    fn log_in(&self, library: &Pkcs11, writes: bool) -> Result<Session, String> {
        let token = &self.uri.token;
        let slot = find_slot(library, &self.uri, explain)?;
        // A service that restarts with a wrong PIN would lock the token.
        if library.get_token_info(slot).map_err(explain)?.user_pin_final_try() {
            return Err(format!(
                "one more wrong PIN locks the token {token:?}: correct {}, and log in once with the token's own tools",
                self.pin_file.display()
            ));
        }
        let pin = self.pin()?;
        let wrong = format!("the token {token:?} rejects the PIN in {}: correct that file", self.pin_file.display());
        if self.memory().rejected_pin.as_ref() == Some(&pin) {
            return Err(wrong);
        }
        let session = if writes { library.open_rw_session(slot) } else { library.open_ro_session(slot) };
        let session = session.map_err(explain)?;
        match session.login(UserType::User, Some(&AuthPin::from(pin.as_str()))) {
            Ok(()) | Err(Error::Pkcs11(RvError::UserAlreadyLoggedIn, _)) => Ok(session),
            Err(Error::Pkcs11(RvError::PinIncorrect | RvError::PinLenRange | RvError::PinInvalid, _)) => {
                self.memory().rejected_pin = Some(pin);
                Err(wrong)
            }
            Err(error) => Err(explain(error)),
        }
    }

    fn pin(&self) -> Result<String, String> {
        let failed = |cause: &str| {
            format!("cannot read the PIN from {}: {cause}; check `key_wrap_pin`", self.pin_file.display())
        };
        let text = std::fs::read_to_string(&self.pin_file).map_err(|error| failed(&error.to_string()))?;
        let pin = text.lines().next().filter(|pin| !pin.is_empty());
        pin.map(str::to_owned).ok_or_else(|| failed("its first line is empty"))
    }
}

fn gcm(nonce: &mut [u8]) -> Result<Mechanism<'_>, String> {
    GcmParams::new(nonce, PURPOSE, Ulong::new(128)).map(Mechanism::AesGcm).map_err(explain)
}

fn explain(error: Error) -> String {
    match error {
        Error::Pkcs11(RvError::PinLocked, _) => {
            "the PIN is locked: ask the token's security officer to reset it".to_owned()
        }
        Error::Pkcs11(RvError::MechanismInvalid, _) => "the token does not support AES-GCM (CKM_AES_GCM)".to_owned(),
        // The library's own description is a paragraph of the standard.
        Error::Pkcs11(code, function) => format!("{function:?} returned {code:?}"),
        other => other.to_string(),
    }
}
