//! The customer behind a payment to or from a bank's settlement account.

use crate::download::Download;
use crate::failure::Failure;
use syndic_client::api::payment_details::UnsealedLine;
use syndic_client::client::Client;
use syndic_client::interbank::unseal;
use syndic_client::sealing::Opener;
use syndic_iso20022::report::attached;
use syndic_rules::direct::SealedLines;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::Instruction;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::PaymentId;

/// A customer in a bank's own books.
pub(crate) struct Customer {
    /// The payment's line, if a key opens it.
    pub(crate) line: Option<UnsealedLine>,
}

/// The line of an account's direct payment, if one of the keys opens it.
pub(crate) fn open(
    chain: ChainId,
    payment: (PaymentId, AccountId),
    direct: &Instruction,
    keys: &[Opener],
) -> Option<UnsealedLine> {
    unseal(chain, payment, direct, keys, attached)
}

/// Finds the customers of an account's payments.
pub(crate) struct Customers<'a> {
    client: &'a Client,
    keys: &'a [Opener],
    lines: SealedLines,
}

impl<'a> Customers<'a> {
    pub(crate) fn new(client: &'a Client, keys: &'a [Opener]) -> Self {
        Self { client, keys, lines: SealedLines::new(!keys.is_empty()) }
    }

    /// The customer for whom `other` made or received an account's payment; none if it acted for itself.
    pub(crate) async fn behind(
        &mut self,
        other: AccountId,
        asset: AssetCode,
        payment: (PaymentId, AccountId),
    ) -> Result<Option<Customer>, Failure> {
        let Some(direct) = self.lines.behind(&Download(self.client), other, asset, payment.0).await? else {
            return Ok(None);
        };
        Ok(Some(Customer { line: open(self.client.chain().await?, payment, direct, self.keys) }))
    }
}
