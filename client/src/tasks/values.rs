//! The arguments of tasks as the ledger takes them: exact amounts, bounded texts and milliseconds.

use super::error::TaskError;
use crate::client::{Client, ClientError};
use std::sync::PoisonError;
use std::time::Duration;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::numbers::Amount;

pub(super) fn text<const MAX: usize>(argument: &str, given: &str) -> Result<Text<MAX>, TaskError> {
    given.parse().map_err(|reason| TaskError::input(argument, reason))
}

pub(super) fn required<const MAX: usize>(argument: &str, given: &str) -> Result<Text<MAX>, TaskError> {
    if given.is_empty() { Err(TaskError::input(argument, "must not be empty")) } else { text(argument, given) }
}

/// An empty text is none.
pub(super) fn optional<const MAX: usize>(argument: &str, given: Option<&str>) -> Result<Option<Text<MAX>>, TaskError> {
    given.filter(|given| !given.is_empty()).map(|given| text(argument, given)).transpose()
}

pub(super) fn milliseconds(argument: &str, duration: Duration) -> Result<u64, TaskError> {
    let milliseconds = u64::try_from(duration.as_millis()).ok().filter(|milliseconds| *milliseconds > 0);
    milliseconds.ok_or_else(|| TaskError::input(argument, format!("{duration:?} is less than 1 ms, or too long")))
}

/// Reads a positive decimal amount. It may have more digits than the asset only if they are zeros.
pub(super) fn amount(argument: &str, given: &str, decimals: u8) -> Result<Amount, TaskError> {
    let significant = match given.split_once('.') {
        Some((whole, fraction)) if fraction.len() > usize::from(decimals) => match fraction.trim_end_matches('0') {
            "" => whole.to_owned(),
            digits => format!("{whole}.{digits}"),
        },
        _ => given.to_owned(),
    };
    match Amount::from_decimal(&significant, decimals, '.') {
        Ok(amount) if amount.is_zero() => Err(TaskError::input(argument, "must be more than zero")),
        Ok(amount) => Ok(amount),
        Err(reason) => Err(TaskError::input(argument, format!("{given:?}: {reason}"))),
    }
}

impl Client {
    /// The decimals of an asset. They never change, so each asset is asked for once.
    pub(super) async fn decimals_of(&self, asset: AssetCode) -> Result<u8, ClientError> {
        let known = self.decimals.lock().unwrap_or_else(PoisonError::into_inner).get(&asset).copied();
        if let Some(decimals) = known {
            return Ok(decimals);
        }
        let found = self.asset(asset.as_str()).await?;
        self.check_subject("asset", asset.as_str(), found.asset.as_str())?;
        self.decimals.lock().unwrap_or_else(PoisonError::into_inner).insert(asset, found.decimals);
        Ok(found.decimals)
    }

    pub(super) async fn amount_of(&self, argument: &str, given: &str, asset: AssetCode) -> Result<Amount, TaskError> {
        amount(argument, given, self.decimals_of(asset).await?)
    }
}
