//! The checks that a payer has not paid an identity under another secret, or under none, where it would seem new.
//!
//! The first use on each day claims two idempotency keys of the payer in one transaction: one for that day, and one
//! that adds a hash of the secret. They last as long as the identities do.

use super::{Checker, used_keys};
use crate::clock::now;
use crate::failure::Failure;
use crate::sending::send_all;
use crate::signing_key::SigningKey;
use std::collections::BTreeMap;
use std::time::Duration;
use syndic_client::api::duplicates::{
    IntendedPayment, PAYMENT_CHECKS_MAX, PaymentCheck, PaymentCheckReason, PaymentCheckStatus, PaymentChecksRequest,
};
use syndic_client::api::families::idempotency::{CONFLICT, REPEATED};
use syndic_client::api::text::IdentityText;
use syndic_client::client::Client;
use syndic_rules::duplicates::decisions::KeyText;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::families::idempotency::{DECISION_PREFIX, Instruction::Claim};
use syndic_types::hash::{self, Context};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Actor, Instruction};

/// The most earlier days that are looked at, which fill a request.
const DAYS_MAX: u64 = PAYMENT_CHECKS_MAX as u64 / 2 - 1;

fn keys_of(payer: AccountId, secret: &str, day: u64) -> [KeyText; 2] {
    let digest = hash::hash_of(Context::Name, &("identity secret", payer, day, secret)).to_string();
    [format!("{DECISION_PREFIX}secret:{day}"), format!("{DECISION_PREFIX}secret:{day}:{digest:.16}")]
        .map(|key| key.parse().unwrap_or_default())
}

fn other_secret(payer: AccountId) -> Failure {
    Failure::usage(format!("{payer} has paid sealed payees with another secret; nothing was paid"))
        .hint("use the `secret` under [pays] in its other layouts: with this one, paid invoices would be paid again")
        .code("identity_secret_differs")
}

/// Fails if the payer has used another secret. Gives the claims that must be made before anything is paid with this one.
pub async fn check(
    client: &Client,
    payer: AccountId,
    asset: AssetCode,
    secret: &str,
) -> Result<Vec<Instruction>, Failure> {
    let present = now().get() / DAY;
    let earlier = client.parameters().await?.order_retention.0.div_ceil(DAY).min(DAYS_MAX);
    let keys = (0..=earlier).flat_map(|age| keys_of(payer, secret, present.saturating_sub(age)));
    let used = used_keys(client, payer, asset, keys).await?;
    if used.chunks(2).any(|pair| pair == [true, false]) {
        return Err(other_secret(payer));
    }
    let claims = keys_of(payer, secret, present).map(|key| Claim { by: Actor::Account(payer), key }.into());
    Ok(if used.first() == Some(&true) { Vec::new() } else { claims.to_vec() })
}

/// Makes the claims that [`check`] gave, which another command may have made since.
///
/// They are alone in their transaction, so the ledger answers with a repeat for the same secret, and a conflict for another.
pub async fn claim(
    client: &Client,
    (payer, keys): (AccountId, &[SigningKey]),
    claims: Vec<Instruction>,
    patience: Duration,
) -> Result<(), Failure> {
    let Err(failure) = send_all(client, keys, claims, patience).await else { return Ok(()) };
    match failure.code.as_deref() {
        Some(REPEATED) => Ok(()),
        Some(CONFLICT) => Err(other_secret(payer)),
        _ => {
            let error = format!("the use of the secret could not be recorded, so nothing was paid: {}", failure.error);
            Err(Failure { error, ..failure })
        }
    }
}

/// A deposit as it was paid while its payee was on the shared ledger, without any text.
pub fn unsealed_row(
    payer: AccountId,
    payee: AccountId,
    money: (AssetCode, u64),
    identity: Identity,
) -> IntendedPayment {
    let mut row = IntendedPayment::new(payer, Some(payee), money.0, Some(money.1));
    row.identity = Some(IdentityText(identity));
    row
}

impl Checker<'_> {
    /// Those of some [`unsealed_row`]s whose identity is paid or waiting, or whose invoice was paid to an account that has
    /// moved to the payee's bank, by their indexes.
    pub async fn paid_unsealed(&self, rows: &[IntendedPayment]) -> Result<BTreeMap<usize, PaymentCheck>, Failure> {
        if rows.is_empty() {
            return Ok(BTreeMap::new());
        }
        let found = self.check(&PaymentChecksRequest::default(), &|index| rows.get(index).cloned()).await?;
        let mut checks = BTreeMap::from_iter(found.checks);
        let is_moved =
            |check: &PaymentCheck| check.status == PaymentCheckStatus::Resembles && check.differs == ["payee"];
        checks.retain(|_, check| check.reason == Some(PaymentCheckReason::Identity) || is_moved(check));
        // Nothing may claim that identity, which anybody can test.
        checks.values_mut().for_each(|check| check.identity = None);
        Ok(checks)
    }
}
