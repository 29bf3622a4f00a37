//! The check that a payer blinds its identities with one secret. Under a second secret, a paid invoice would be new.
//!
//! The first use on each day claims two idempotency keys of the payer in one transaction: one for that day, and one
//! that adds a hash of the secret. They last as long as the identities do.

use super::used_keys;
use crate::clock::now;
use crate::failure::Failure;
use syndic_client::api::duplicates::PAYMENT_CHECKS_MAX;
use syndic_client::api::duplicates::decisions::KeyText;
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::families::idempotency::{DECISION_PREFIX, Instruction::Claim};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, Instruction};

/// The most earlier days that are looked at, which fill a request.
const DAYS_MAX: u64 = PAYMENT_CHECKS_MAX as u64 / 2 - 1;

fn keys_of(payer: AccountId, secret: &str, day: u64) -> [KeyText; 2] {
    let digest = hash::hash_of(Context::Name, &("identity secret", payer, day, secret)).to_string();
    [format!("{DECISION_PREFIX}secret:{day}"), format!("{DECISION_PREFIX}secret:{day}:{digest:.16}")]
        .map(|key| key.parse().unwrap_or_default())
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
        let error = format!("{payer} has paid sealed payees with another secret; nothing was paid");
        return Err(Failure::usage(error)
            .hint(
                "use the `secret` under [pays] in its other layouts: with this one, paid invoices would be paid again",
            )
            .code("identity_secret_differs"));
    }
    let claims = keys_of(payer, secret, present).map(|key| Claim { by: Actor::Account(payer), key }.into());
    Ok(if used.first() == Some(&true) { Vec::new() } else { claims.to_vec() })
}
