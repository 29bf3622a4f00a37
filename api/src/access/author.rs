//! The author of a change to the bank store, and the body that the author's signature covers.

use super::enforce::CredentialName;
use crate::server::answers::Rejection;
use crate::server::extract::{Arguments, json_bytes, read_json};
use axum::extract::{FromRequest, FromRequestParts, Request};
use axum::http::request::Parts;
use serde::de::DeserializeOwned;
use syndic_api_schema::bank_records::{BodyDigest, TILL_RECORDS};
use syndic_api_schema::location::LOCATIONS_QUERY;
use syndic_api_schema::review::REVIEWS;
use syndic_node_core::context::NodeContext;
use syndic_service::access::caller::{Caller, Role, forbidden, unauthenticated};
use syndic_service::failure::Failure;
use syndic_types::families::restricted_key::{Key, Permission};
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::Actor;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

/// The key of a signed read.
#[derive(Clone, Copy)]
pub(super) struct Signer(pub(super) PublicKey);

/// Whether a path's `POST` takes an [`Authored`] body, and so may be signed.
pub(super) fn takes_signed_body(path: &str) -> bool {
    [TILL_RECORDS, REVIEWS, LOCATIONS_QUERY].contains(&path) || path.starts_with("/v1/bank/")
}

/// The caller that the access check has noted.
pub(crate) fn caller_of(parts: &Parts) -> Result<Caller, Failure> {
    parts.extensions.get().cloned().ok_or_else(|| forbidden("the request was not authenticated"))
}

pub(crate) struct Author {
    pub(crate) caller: Caller,
    /// Set at the public listener.
    pub(crate) key: Option<PublicKey>,
    /// The key or credential, for the log of staff actions.
    pub(crate) name: String,
}

impl Author {
    /// Refuses a credential that may only read.
    pub(crate) fn check_writer(&self) -> Result<(), Failure> {
        let may_write = self.key.is_some() || matches!(self.caller.role, Some(Role::Submitter | Role::Operator));
        if may_write { Ok(()) } else { Err(forbidden("this route needs the role submitter or operator")) }
    }

    /// Of a bank's staff and credentials, refuses all but officers and the operator.
    pub(crate) fn check_officer(&self, shared: &NodeContext, bank: InstitutionCode) -> Result<(), Failure> {
        let is_officer = match self.key {
            Some(key) => {
                matches!(shared.store.state(&StateKey::Institution(bank))?,
                    Some(StateValue::Institution(own)) if own.operator.keys.iter().any(|own| own.key == key))
                    || matches!(shared.store.state(&StateKey::RestrictedKey(Key { owner: Actor::Institution(bank), key }))?,
                        Some(StateValue::RestrictedKey(own)) if own.terms.permissions.contains(&Permission::Officer))
            }
            None => self.caller.role == Some(Role::Operator),
        };
        if is_officer {
            Ok(())
        } else {
            Err(forbidden("this needs an officer's key, or a credential with the role operator"))
        }
    }
}

/// A JSON body with its author. A signed read covers only the URL, so the URL must have the body's hash.
pub(crate) struct Authored<T>(pub(crate) Author, pub(crate) T);

impl<T: DeserializeOwned, S: Send + Sync> FromRequest<S> for Authored<T> {
    type Rejection = Rejection;

    async fn from_request(request: Request, state: &S) -> Result<Self, Rejection> {
        let (mut parts, body) = request.into_parts();
        let caller = caller_of(&parts)?;
        let Arguments(BodyDigest { sha256 }) = Arguments::from_request_parts(&mut parts, state).await?;
        let (key, body) = (parts.extensions.get().map(|Signer(key)| *key), json_bytes(&parts, body).await?);
        if key.is_some() && sha256 != Some(hex::encode(ring::digest::digest(&ring::digest::SHA256, &body.bytes))) {
            return Err(unauthenticated(
                "the signed URL must have `sha256`, the hash of the body in lower-case hexadecimal",
            )
            .into());
        }
        let credential = parts.extensions.get().map(|CredentialName(name)| format!("credential:{name}"));
        let name = key.map(|key| key.to_string()).or(credential).unwrap_or_else(|| "local".to_owned());
        Ok(Self(Author { caller, key, name }, read_json(&body.bytes)?))
    }
}
