//! Keys in a PKCS#11 token, such as a hardware security module. The secret half never leaves the token.
//!
//! - a PIN goes only to a token that is the only match of the URI;
//! - a generated key pair that cannot be found or cannot sign is deleted again.

mod curves;

pub(crate) use syndic_pkcs11::Uri;

use crate::signing::encodings::verified_signature;
use age::secrecy::{ExposeSecret, SecretString};
use cryptoki::context::{CInitializeArgs, CInitializeFlags, Pkcs11};
use cryptoki::error::{Error, RvError};
use cryptoki::mechanism::eddsa::{EddsaParams, EddsaSignatureScheme};
use cryptoki::mechanism::vendor_defined::VendorDefinedMechanism;
use cryptoki::mechanism::{Mechanism, MechanismType};
use cryptoki::object::{Attribute, AttributeType, ObjectClass, ObjectHandle};
use cryptoki::session::{Session, UserType};
use cryptoki::types::AuthPin;
use curves::Point;
use std::ffi::c_ulong;
use std::sync::{Mutex, PoisonError};
use syndic_types::scheme::{FullKey, Scheme};
use syndic_types::signature::Signature;

/// Signed before a key file is written, to prove that its key works. It is not the hash of any transaction or read.
pub(crate) const TRIAL_MESSAGE: &[u8; 32] = b"syndic trial signature, no value";

const SM2_ADVICE: &str = "add the number of the vendor's SM2 signing mechanism to the URI, as &x-mechanism=0x8...";

/// A token that the user is logged in to.
pub(crate) struct Token {
    uri: Uri,
    session: Session,
}

/// A key in a token.
pub(crate) struct TokenKey {
    pair: Pair,
    session: Mutex<Session>,
}

struct Pair {
    point: Point,
    secret: ObjectHandle,
    vendor_mechanism: Option<c_ulong>,
}

fn explain(error: Error) -> String {
    match error {
        Error::Pkcs11(RvError::PinIncorrect | RvError::PinLenRange | RvError::PinInvalid, _) => "wrong PIN".to_owned(),
        Error::Pkcs11(RvError::PinLocked, _) => {
            "the PIN is locked: ask the token's security officer to reset it".to_owned()
        }
        // The library's own description is a paragraph of the standard.
        Error::Pkcs11(code, function) => format!("the token's function {function:?} returned {code:?}"),
        other => other.to_string(),
    }
}

const fn is_unsupported(error: &Error) -> bool {
    matches!(
        error,
        Error::Pkcs11(RvError::MechanismInvalid | RvError::CurveNotSupported | RvError::DomainParamsInvalid, _)
    )
}

/// The template of a search. It never names the key type, for which a YubiHSM 2 finds no Ed25519 key.
fn search(class: ObjectClass, label: Option<&str>, id: Option<&[u8]>) -> Vec<Attribute> {
    let label = label.map(|label| Attribute::Label(label.as_bytes().to_vec()));
    std::iter::once(Attribute::Class(class)).chain(label).chain(id.map(|id| Attribute::Id(id.to_vec()))).collect()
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
        let slot = syndic_pkcs11::find_slot(&library, uri, explain)?;
        let session = library.open_rw_session(slot).or_else(|_| library.open_ro_session(slot)).map_err(explain)?;
        match session.login(UserType::User, Some(&AuthPin::from(pin()?.expose_secret()))) {
            Ok(()) | Err(Error::Pkcs11(RvError::UserAlreadyLoggedIn, _)) => Ok(Self { uri: uri.clone(), session }),
            Err(error) => Err(explain(error)),
        }
    }

    /// Generates the key in the token.
    pub(crate) fn generate(&self, scheme: Scheme) -> Result<FullKey, String> {
        let (mechanism, curve) = match scheme {
            Scheme::Ed25519 => (Mechanism::EccEdwardsKeyPairGen, curves::ED25519),
            Scheme::P256 => (Mechanism::EccKeyPairGen, curves::P256),
            _ => {
                return Err(format!(
                    "PKCS#11 has no standard mechanism for {}: generate the key with the token's own tools, and run \
                     `syndic keys import`",
                    scheme.title()
                ));
            }
        };
        let label = self.uri.object.as_deref().ok_or("a new key needs a label: add object=LABEL to the URI")?;
        self.check_unused(label)?;
        let id = self.uri.id.clone().unwrap_or_else(|| label.as_bytes().to_vec());
        let both = [Attribute::Token(true), Attribute::Label(label.as_bytes().to_vec()), Attribute::Id(id)];
        let public = [Attribute::Private(false), Attribute::Verify(true), Attribute::EcParams(curve.to_vec())];
        let secret = [
            Attribute::Private(true),
            Attribute::Sign(true),
            Attribute::Sensitive(true),
            Attribute::Extractable(false),
        ];
        let (public, secret) = ([&both[..], &public].concat(), [&both[..], &secret].concat());
        let (public, secret) = self.session.generate_key_pair(&mechanism, &public, &secret).map_err(|error| {
            if !is_unsupported(&error) {
                return explain(error);
            }
            format!(
                "the token cannot generate {} keys with the standard mechanism: choose another --scheme, or generate \
                 the key with the token's own tools and run `syndic keys import`",
                scheme.title()
            )
        })?;
        self.try_key().map_err(|reason| {
            let is_deleted = self.session.destroy_object(secret).is_ok();
            // On some tokens, both halves are one object.
            let _ = self.session.destroy_object(public);
            let left = if is_deleted { "the new key was deleted" } else { "delete the new key with the token's tools" };
            format!("{reason}; {left}")
        })
    }

    /// A second key with the same label or id would make the URIs in other key files ambiguous.
    fn check_unused(&self, label: &str) -> Result<(), String> {
        for class in [ObjectClass::PRIVATE_KEY, ObjectClass::PUBLIC_KEY] {
            let by_id = self.uri.id.as_deref().map(|id| search(class, None, Some(id)));
            for template in std::iter::once(search(class, Some(label), None)).chain(by_id) {
                if !self.session.find_objects(&template).map_err(explain)?.is_empty() {
                    return Err(format!(
                        "the token already has a key with the label or id in {}: choose another, or use that key \
                         with `syndic keys import`",
                        self.uri.key_part()
                    ));
                }
            }
        }
        Ok(())
    }

    /// The public key of an existing pair, after a trial signature.
    pub(crate) fn try_key(&self) -> Result<FullKey, String> {
        let pair = self.pair()?;
        pair.sign(&self.session, TRIAL_MESSAGE).map(|_| pair.point.key)
    }

    /// The key, which must exist.
    pub(crate) fn key(self) -> Result<TokenKey, String> {
        Ok(TokenKey { pair: self.pair()?, session: Mutex::new(self.session) })
    }

    fn pair(&self) -> Result<Pair, String> {
        let secret = self.find(ObjectClass::PRIVATE_KEY, "private")?;
        let public = self.find(ObjectClass::PUBLIC_KEY, "public")?;
        let (mut parameters, mut point) = (Vec::new(), Vec::new());
        let wanted = [AttributeType::EcParams, AttributeType::EcPoint];
        for attribute in self.session.get_attributes(public, &wanted).map_err(explain)? {
            match attribute {
                Attribute::EcParams(bytes) => parameters = bytes,
                Attribute::EcPoint(bytes) => point = bytes,
                _ => {}
            }
        }
        let point = Point::read(&parameters, &point)
            .ok_or_else(|| format!("the key with {} is not an Ed25519, P-256 or SM2 key", self.uri.key_part()))?;
        Ok(Pair { point, secret, vendor_mechanism: self.uri.mechanism })
    }

    fn find(&self, class: ObjectClass, half: &str) -> Result<ObjectHandle, String> {
        let template = search(class, self.uri.object.as_deref(), self.uri.id.as_deref());
        let key = self.uri.key_part();
        match self.session.find_objects(&template).map_err(explain)?.as_slice() {
            [one] => Ok(*one),
            [] => Err(format!("the token has no {half} key with {key}: check the URI")),
            _ => Err(format!("the token has several {half} keys with {key}: give both `object` and `id` in the URI")),
        }
    }
}

impl Pair {
    fn sign(&self, session: &Session, message: &[u8]) -> Result<Signature, String> {
        let key = self.point.key;
        let mechanism = match (self.vendor_mechanism, key.scheme()) {
            (Some(number), _) => {
                let kind = MechanismType::new_vendor_defined(number).map_err(explain)?;
                Mechanism::VendorDefined(VendorDefinedMechanism::new::<()>(kind, None))
            }
            (None, Scheme::Ed25519) => Mechanism::Eddsa(EddsaParams::new(EddsaSignatureScheme::Pure)),
            (None, Scheme::P256) => Mechanism::Ecdsa,
            (None, _) => return Err(format!("PKCS#11 has no standard mechanism for SM2: {SM2_ADVICE}")),
        };
        let answer = session.sign(&mechanism, self.secret, &self.point.input(message)).map_err(|error| {
            if !is_unsupported(&error) {
                return explain(error);
            }
            format!(
                "the token cannot sign with {} by this mechanism: if its vendor has numbered another, give it in the \
                 URI as &x-mechanism=0x8...",
                key.scheme().title()
            )
        })?;
        verified_signature(key, message, &answer).map_err(|fault| format!("the token returned {fault}"))
    }
}

impl TokenKey {
    pub(crate) const fn public(&self) -> FullKey {
        self.pair.point.key
    }

    /// Signs a message, and verifies the signature.
    pub(crate) fn sign(&self, message: &[u8]) -> Result<Signature, String> {
        let session = self.session.lock().unwrap_or_else(PoisonError::into_inner);
        self.pair.sign(&session, message)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_search_names_class_label_and_id_but_no_key_type() {
        let class = ObjectClass::PRIVATE_KEY;
        let expected = [Attribute::Class(class), Attribute::Label(b"k".to_vec()), Attribute::Id(vec![1])];
        assert_eq!(search(class, Some("k"), Some([1u8].as_slice())), expected);
        assert_eq!(search(class, Some("k"), None), expected[..2]);
    }
}
