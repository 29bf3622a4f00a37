//! Ed25519 keys in a PKCS#11 token, such as a hardware security module. The secret half never leaves the token.

use age::secrecy::{ExposeSecret, SecretString};
use cryptoki::context::{CInitializeArgs, CInitializeFlags, Pkcs11};
use cryptoki::error::{Error, RvError};
use cryptoki::mechanism::Mechanism;
use cryptoki::mechanism::eddsa::{EddsaParams, EddsaSignatureScheme};
use cryptoki::object::{Attribute, AttributeType, KeyType, ObjectClass, ObjectHandle};
use cryptoki::session::{Session, UserType};
use cryptoki::types::AuthPin;
use std::fmt;
use std::str::FromStr;
use std::sync::{Mutex, PoisonError};
use syndic_types::signature::{self, Claim, PublicKey, Signature};

/// The object identifier of Ed25519 (1.3.101.112), in DER.
const ED25519: [u8; 5] = [0x06, 0x03, 0x2b, 0x65, 0x70];

/// Where a key is: the part of a PKCS#11 URI (RFC 7512) that names a token, a key and the token's library.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(crate) struct Uri {
    pub(crate) token: String,
    object: String,
    module: String,
}

impl FromStr for Uri {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let expected = "expected pkcs11:token=LABEL;object=LABEL?module-path=/path/to/library.so";
        let pairs: Vec<(&str, &str)> = text
            .strip_prefix("pkcs11:")
            .ok_or(expected)?
            .split([';', '?', '&'])
            .filter_map(|pair| pair.split_once('='))
            .collect();
        if pairs.iter().any(|(name, _)| name.starts_with("pin-")) {
            return Err(
                "leave the PIN out of the URI: syndic asks for it, or reads the file in SYNDIC_PIN_FILE".to_owned()
            );
        }
        let part = |name: &str| {
            let value = pairs.iter().find(|(found, value)| *found == name && !value.is_empty());
            value
                .and_then(|(_, value)| unescaped(value))
                .ok_or_else(|| format!("`{name}` is missing or invalid; {expected}"))
        };
        Ok(Self { token: part("token")?, object: part("object")?, module: part("module-path")? })
    }
}

fn unescaped(text: &str) -> Option<String> {
    let mut pieces = text.split('%');
    let mut bytes = pieces.next()?.as_bytes().to_vec();
    for piece in pieces {
        bytes.extend(hex::decode(piece.get(..2)?).ok()?);
        bytes.extend(piece.get(2..)?.bytes());
    }
    String::from_utf8(bytes).ok()
}

impl fmt::Display for Uri {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [token, object, module] =
            [&self.token, &self.object, &self.module].map(|text| syndic_client::api::routes::escape(text));
        write!(formatter, "pkcs11:token={token};object={object}?module-path={}", module.replace("%2F", "/"))
    }
}

/// A token that the user is logged in to.
pub(crate) struct Token {
    uri: Uri,
    session: Session,
}

/// A key in a token.
pub(crate) struct TokenKey {
    pub(crate) public: PublicKey,
    secret: ObjectHandle,
    session: Mutex<Session>,
}

fn explain(error: Error) -> String {
    match error {
        Error::Pkcs11(RvError::PinIncorrect | RvError::PinLenRange | RvError::PinInvalid, _) => "wrong PIN".to_owned(),
        Error::Pkcs11(RvError::PinLocked, _) => {
            "the PIN is locked: ask the token's security officer to reset it".to_owned()
        }
        Error::Pkcs11(RvError::MechanismInvalid, _) => "the token does not support Ed25519 (CKM_EDDSA)".to_owned(),
        other => other.to_string(),
    }
}

impl Token {
    /// Loads the library and logs in. The PIN is asked for only once the token was found.
    pub(crate) fn open(uri: &Uri, pin: impl FnOnce() -> Result<SecretString, String>) -> Result<Self, String> {
        let library = Pkcs11::new(&uri.module)
            .map_err(|error| format!("cannot load the PKCS#11 library {}: {error}", uri.module))?;
        match library.initialize(CInitializeArgs::new(CInitializeFlags::OS_LOCKING_OK)) {
            // For another key of the same command.
            Ok(()) | Err(Error::Pkcs11(RvError::CryptokiAlreadyInitialized, _)) => {}
            Err(error) => {
                return Err(format!("cannot initialise the PKCS#11 library {}: {}", uri.module, explain(error)));
            }
        }
        let slots = library.get_slots_with_initialized_token().map_err(explain)?;
        let labels: Vec<_> = slots
            .into_iter()
            .filter_map(|slot| Some((slot, library.get_token_info(slot).ok()?.label().to_owned())))
            .collect();
        let (slot, _) = labels.iter().find(|(_, label)| *label == uri.token).ok_or_else(|| {
            let found: Vec<&String> = labels.iter().map(|(_, label)| label).collect();
            format!("no token is labelled {:?}; the library has {found:?}", uri.token)
        })?;
        let session = library.open_rw_session(*slot).or_else(|_| library.open_ro_session(*slot)).map_err(explain)?;
        match session.login(UserType::User, Some(&AuthPin::from(pin()?.expose_secret()))) {
            Ok(()) | Err(Error::Pkcs11(RvError::UserAlreadyLoggedIn, _)) => Ok(Self { uri: uri.clone(), session }),
            Err(error) => Err(explain(error)),
        }
    }

    /// Generates the key in the token.
    pub(crate) fn generate(self) -> Result<TokenKey, String> {
        if !self.find(ObjectClass::PRIVATE_KEY)?.is_empty() {
            return Err(format!(
                "the token already has a key labelled {:?}: use it with `syndic keys import`",
                self.uri.object
            ));
        }
        let label = self.uri.object.as_bytes().to_vec();
        let both = [Attribute::Token(true), Attribute::Label(label.clone()), Attribute::Id(label)];
        let public = [Attribute::Private(false), Attribute::Verify(true), Attribute::EcParams(ED25519.to_vec())];
        let secret = [
            Attribute::Private(true),
            Attribute::Sign(true),
            Attribute::Sensitive(true),
            Attribute::Extractable(false),
        ];
        let (public, secret) = ([&both[..], &public].concat(), [&both[..], &secret].concat());
        self.session.generate_key_pair(&Mechanism::EccEdwardsKeyPairGen, &public, &secret).map_err(explain)?;
        self.key()
    }

    /// The key, which must exist.
    pub(crate) fn key(self) -> Result<TokenKey, String> {
        let (public, secret) =
            match (&self.find(ObjectClass::PUBLIC_KEY)?[..], &self.find(ObjectClass::PRIVATE_KEY)?[..]) {
                ([public], [secret]) => (*public, *secret),
                _ => {
                    return Err(format!("the token needs exactly one Ed25519 key pair labelled {:?}", self.uri.object));
                }
            };
        let point = self.session.get_attributes(public, &[AttributeType::EcPoint]).map_err(explain)?;
        let public = match &point[..] {
            // Most tokens wrap the point in a DER octet string.
            [Attribute::EcPoint(point)] if matches!(point.len(), 32 | 34) => point.last_chunk().copied(),
            _ => None,
        };
        let public = PublicKey::Ed25519(public.ok_or("the token's key is not an Ed25519 key")?);
        Ok(TokenKey { public, secret, session: Mutex::new(self.session) })
    }

    fn find(&self, class: ObjectClass) -> Result<Vec<ObjectHandle>, String> {
        let label = Attribute::Label(self.uri.object.as_bytes().to_vec());
        self.session
            .find_objects(&[Attribute::Class(class), Attribute::KeyType(KeyType::EC_EDWARDS), label])
            .map_err(explain)
    }
}

impl TokenKey {
    pub(crate) fn sign(&self, message: &[u8]) -> Result<Signature, String> {
        let mechanism = Mechanism::Eddsa(EddsaParams::new(EddsaSignatureScheme::Pure));
        let session = self.session.lock().unwrap_or_else(PoisonError::into_inner);
        let bytes = session.sign(&mechanism, self.secret, message).map_err(explain)?;
        let signature = bytes.try_into().ok().map(Signature::Ed25519);
        let is_valid = |signature: &Signature| {
            signature::verify(&Claim { key: self.public, message, signature: *signature }).is_ok()
        };
        signature.filter(is_valid).ok_or_else(|| "the token's signature does not match its public key".to_owned())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_uri_keeps_its_labels_and_never_holds_a_pin() {
        let uri: Uri = "pkcs11:model=x;token=Bank%20AB;object=a%3Bb?module-path=/lib/p.so".parse().unwrap();
        assert_eq!((uri.token.as_str(), uri.object.as_str()), ("Bank AB", "a;b"));
        assert_eq!(uri.to_string().parse(), Ok(uri));
        for wrong in [
            "token=a",
            "pkcs11:token=a;object=b",
            "pkcs11:token=%;object=b?module-path=p",
            "pkcs11:token=a;object=b?module-path=p&pin-value=1",
        ] {
            assert!(wrong.parse::<Uri>().is_err(), "{wrong}");
        }
    }
}
