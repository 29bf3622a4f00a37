//! `syndic asset claw-back`: takes units from a holder, and ends the reservations that stand in the way.

use crate::context::{GlobalArguments, amount_text, has_protocol_4};
use crate::submission::acting::{Signed, SigningArguments, act_signed, with_reference};
use crate::terminal::output;
use clap::Args;
use std::cmp::Reverse;
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::Failure;
use syndic_back_office::failure::parse;
use syndic_client::api::families::policy::{RESERVATIONS, ReservationPage, ReservationsQuery, ReservedUnits};
use syndic_client::api::text::{AccountText, AssetText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Bytes;
use syndic_types::families::policy::Instruction;
use syndic_types::numbers::Amount;
use syndic_types::transaction::INSTRUCTIONS_MAX;

/// The most reservations that a transaction ends. It also has the claw-back, and may have an idempotency key.
const ENDED_MAX: usize = INSTRUCTIONS_MAX - 2;

#[derive(Debug, Args)]
pub(crate) struct ClawBack {
    /// Asset code
    asset: AssetCode,
    /// Amount to take
    #[arg(allow_negative_numbers = true, value_parser = amount_text)]
    amount: String,
    /// The holder
    #[arg(long, value_name = "ACCOUNT")]
    from: AccountId,
    /// The account that gets the units
    #[arg(long, value_name = "ACCOUNT")]
    to: AccountId,
    /// Why; shown to the holder
    #[arg(long, value_name = "TEXT")]
    reason: String,
    /// End exactly these reservations, by the entries that an earlier attempt printed. Needs protocol 4 [default: as many as
    /// are needed, the largest first; none with --reference]
    #[arg(long, value_name = "ENTRY", value_delimiter = ',')]
    end_reservation: Vec<String>,
    #[command(flatten)]
    signing: SigningArguments,
}

/// How many of some reservations, in their order, cover a shortfall; none if all of them do not.
fn covering(amounts: impl IntoIterator<Item = u64>, mut shortfall: u64) -> Option<usize> {
    let mut count = 0;
    for amount in amounts {
        if shortfall == 0 {
            break;
        }
        (shortfall, count) = (shortfall.saturating_sub(amount), count + 1);
    }
    (shortfall == 0).then_some(count)
}

impl ClawBack {
    pub(super) async fn run(&self, global: &GlobalArguments, client: &Client, book: &AssetBook) -> Result<(), Failure> {
        let amount = book.amount(&self.amount, self.asset.as_str())?;
        let signing = with_reference(client, &self.signing).await?;
        let signed = Signed { signing: &signing, keys: signing.keys()?, secret: None };
        let send = async |ended: &[String]| -> Result<(), Failure> {
            let mut instructions = ended.iter().map(|entry| self.ending(entry)).collect::<Result<Vec<_>, _>>()?;
            let reason = parse("--reason", &self.reason)?;
            instructions.push(Instruction::ClawBack {
                asset: self.asset,
                from: self.from,
                to: self.to,
                amount,
                reason,
            });
            act_signed(global, client, &signed, book, instructions.into_iter().map(Into::into).collect())
                .await
                .map(drop)
        };
        // A retry must be the same transaction, so it cannot depend on what the first attempt has left of the holding.
        if signing.is_repeat() || !self.end_reservation.is_empty() || !has_protocol_4(client).await? {
            return send(&self.end_reservation).await;
        }
        let available = self.available(client).await;
        if available.is_none_or(|available| available >= amount.get()) {
            match send(&[]).await {
                Err(failure) if available.is_none() && failure.is_unsent_for(&["short"]) => {}
                outcome => return outcome,
            }
        }
        let reservations = self.reservations(client).await?;
        // Where the credential cannot read the holder's balance, the node's dry run finds how many are needed.
        let mut count = match available {
            Some(available) => self.needed(book, &reservations, available, amount)?,
            None => reservations.len().min(1),
        };
        let mut named = 0;
        loop {
            for each in reservations.iter().take(count).skip(named) {
                let units = book.text(each.amount.0, self.asset.as_str());
                output::note(format_args!("note:  the claw-back ends {}, which reserves {units}", each.name));
            }
            let ended: Vec<String> = reservations.iter().take(count).map(|each| each.entry.clone()).collect();
            if !ended.is_empty() && !signing.is_deferred() {
                output::note(format_args!(
                    "note:  a retry with --reference also needs --end-reservation {}",
                    ended.join(",")
                ));
            }
            match send(&ended).await {
                Err(failure)
                    if available.is_none() && failure.is_unsent_for(&["short"]) && count < reservations.len() =>
                {
                    if count >= ENDED_MAX {
                        return Err(failure.hint(format!(
                            "one transaction ends at most {ENDED_MAX} reservations: claw back a smaller amount, and then the rest"
                        )));
                    }
                    (named, count) = (count, count + 1);
                }
                outcome => return outcome,
            }
        }
    }

    fn ending(&self, entry: &str) -> Result<Instruction, Failure> {
        let bytes = hex::decode(entry).ok().and_then(|bytes| Bytes::try_from(bytes).ok());
        let entry = bytes.ok_or_else(|| Failure::usage(format!("{entry:?} is not the entry of a reservation")))?;
        Ok(Instruction::EndReservation { asset: self.asset, account: self.from, entry })
    }

    /// The holder's available units, if the credential can read them.
    async fn available(&self, client: &Client) -> Option<u64> {
        let balances = client.balances(&self.from.to_string()).await.ok()?.balances;
        Some(balances.iter().find(|each| each.asset == self.asset.as_str()).map_or(0, |each| each.available.0))
    }

    /// The reservations of the holder's units, the largest first.
    async fn reservations(&self, client: &Client) -> Result<Vec<ReservedUnits>, Failure> {
        let query = ReservationsQuery {
            account: AccountText(self.from),
            asset: AssetText(self.asset),
            after: None,
            limit: None,
        };
        let mut all = client.pages::<ReservationPage>(RESERVATIONS, &query).all().await?.reservations;
        all.sort_by_key(|each| Reverse(each.amount.0));
        Ok(all)
    }

    /// How many reservations must end. It is 0 if ending all would not suffice, so that the ledger reports the shortfall.
    fn needed(
        &self,
        book: &AssetBook,
        reservations: &[ReservedUnits],
        available: u64,
        amount: Amount,
    ) -> Result<usize, Failure> {
        let amounts = || reservations.iter().map(|each| each.amount.0);
        let count = covering(amounts(), amount.get().saturating_sub(available)).unwrap_or(0);
        if count <= ENDED_MAX {
            return Ok(count);
        }
        let part = book.text(amounts().take(ENDED_MAX).fold(available, u64::saturating_add), self.asset.as_str());
        Err(Failure::usage(format!(
            "the claw-back must end {count} reservations, and one transaction ends at most {ENDED_MAX}; nothing was sent"
        ))
        .hint(format!("claw back {part} first, and then the rest")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_more_reservations_end_than_the_shortfall_needs() {
        let counts = [0, 5, 6, 9, 10].map(|shortfall| covering([5, 3, 1], shortfall));
        assert_eq!(counts, [Some(0), Some(1), Some(2), Some(3), None]);
    }
}
