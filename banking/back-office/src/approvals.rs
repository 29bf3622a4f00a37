//! Approval requests: submitting one, and finding the key that may.

use crate::failure::{Exit, Failure};
use crate::sending::send;
use crate::sending::visible;
use crate::signing_key::SigningKey;
use std::time::Duration;
use syndic_client::api::account::WeightedKey;
use syndic_client::api::families::idempotency::ActorText;
use syndic_client::api::families::restricted_key::{RESTRICTED_KEYS, RestrictedKeyPage, RestrictedKeysQuery};
use syndic_client::client::Client;
use syndic_rules::exceptions::approval_command;
use syndic_types::calendar::DAY;
use syndic_types::codec::Text;
use syndic_types::families::approvals::{self, INSTRUCTIONS_BYTES_MAX, INSTRUCTIONS_MAX, Reference, Terms};
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;

/// How long a request waits for its approvals by default, in milliseconds.
pub const LIFETIME_DEFAULT: u64 = 14 * DAY;

/// A request that is about to be submitted.
pub struct Request {
    pub terms: Terms,
    /// The key that submits it.
    pub key: SigningKey,
}

/// How far ahead a deadline can lie. The ledger accepts none beyond its retention, and this machine's clock may be ahead.
pub fn horizon(retention: u64) -> u64 {
    retention.saturating_sub((retention / 4).min(DAY))
}

impl Request {
    pub fn new(
        (owner, reference): (Actor, Reference),
        instructions: &[Instruction],
        expires: Timestamp,
        key: SigningKey,
    ) -> Result<Self, Failure> {
        let instructions = Terms::encode_instructions(instructions).ok_or_else(|| {
            Failure::usage(format!(
                "--for-approval: a request has at most {INSTRUCTIONS_MAX} instructions and {} KiB, and cannot approve or \
                 reject another request; nothing was sent",
                INSTRUCTIONS_BYTES_MAX / 1024
            ))
            .hint("collect the signatures with --unsigned FILE instead")
        })?;
        Ok(Self { terms: Terms { owner, reference, note: Text::default(), instructions, expires }, key })
    }

    pub fn instruction(&self) -> Instruction {
        approvals::Instruction::Submit { terms: self.terms.clone(), by: self.key.public() }.into()
    }

    /// Submits it, unless the same instructions wait or were executed under its reference. Says whether it is new.
    pub async fn submit(&self, client: &Client, patience: Duration) -> Result<bool, Failure> {
        let Err(failure) = send(client, std::slice::from_ref(&self.key), self.instruction(), patience).await else {
            return Ok(true);
        };
        let show = command("show", &self.terms);
        match failure.code.as_deref() {
            Some("approval_repeated" | "approval_executed") => Ok(false),
            Some("approval_conflict") => Err(failure.hint(format!(
                "`{show}` shows that request. If this one replaces it, reject that one before choosing another reference"
            ))),
            Some("approval_rejected" | "approval_expired" | "approval_void") => {
                Err(failure.hint("that request can no longer execute, and a reference serves once: choose another"))
            }
            _ if failure.exit == Exit::Unknown => Err(failure.hint("run the same command again, which is idempotent")),
            _ => Err(failure),
        }
    }
}

pub fn among(keys: &[SigningKey], listed: &[WeightedKey]) -> Option<SigningKey> {
    keys.iter().find(|key| listed.iter().any(|known| known.key == key.public().to_string())).cloned()
}

/// The first of some keys that is one of an owner's own, or else a restricted key of it.
pub async fn key_of(client: &Client, owner: Actor, keys: &[SigningKey]) -> Result<Option<SigningKey>, Failure> {
    let own = match owner {
        Actor::Account(account) => visible(client.account(&account.to_string()).await)?.map(|found| found.keys),
        Actor::Institution(code) => {
            let all = client.institutions().await?.institutions;
            all.into_iter().find(|found| found.code == code.as_str()).map(|found| found.operator_keys)
        }
    };
    let Some(own) = own else { return Ok(None) };
    if let Some(key) = among(keys, &own) {
        return Ok(Some(key));
    }
    let query = RestrictedKeysQuery { owner: owner.into(), after: None };
    let granted = visible(client.pages::<RestrictedKeyPage>(RESTRICTED_KEYS, &query).all().await)?;
    let granted: Vec<PublicKey> = granted.iter().flat_map(|page| &page.keys).map(|each| each.key.0).collect();
    Ok(keys.iter().find(|key| granted.contains(&key.public())).cloned())
}

/// The command that shows, approves or rejects a request.
pub fn command(verb: &str, terms: &Terms) -> String {
    approval_command(verb, terms.owner, terms.reference.as_str())
}

pub fn no_key_of(owner: Actor) -> Failure {
    Failure::usage(format!("none of the given keys is a key or a restricted key of {owner}; nothing was sent")).hint(
        format!(
            "use one of its keys, or have it grant this one with `syndic restricted-key grant {}`",
            ActorText::from(owner).0
        ),
    )
}
