//! The customer behind a payment to or from a bank's settlement account.

use crate::download::Download;
use crate::failure::Failure;
use syndic_client::client::Client;
use syndic_client::interbank::direct::{open_credit, unseal_deposit};
use syndic_client::interbank::{Line, Party};
use syndic_client::sealing::Opener;
use syndic_rules::direct::SealedLines;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::Instruction;
use syndic_types::genesis::ChainId;
use syndic_types::instruction::PaymentId;

/// A customer in a bank's own books.
pub(crate) struct Customer {
    /// The customer and the payment's line, if a key opens it.
    pub(crate) opened: Option<(Party, Line)>,
}

/// The customer of a settlement account that a direct payment names, and its line, if one of the keys opens it.
pub(crate) fn open(
    chain: ChainId,
    direct: &Instruction,
    settlement: AccountId,
    keys: &[Opener],
) -> Option<(Party, Line)> {
    let opened = match direct {
        Instruction::Credit { .. } => open_credit(chain, direct, keys).map(|line| (line.payer.clone(), line)),
        _ => unseal_deposit(chain, direct, keys).map(|line| (line.payee.clone(), line)),
    };
    opened.ok().filter(|(party, _)| party.account.institution == settlement.institution)
}

/// Finds the customers of many payments.
pub(crate) struct Customers<'a> {
    client: &'a Client,
    keys: &'a [Opener],
    lines: SealedLines,
}

impl<'a> Customers<'a> {
    pub(crate) fn new(client: &'a Client, keys: &'a [Opener]) -> Self {
        Self { client, keys, lines: SealedLines::new(!keys.is_empty()) }
    }

    /// The customer for whom `account` made or received a payment; none if it acted for itself.
    pub(crate) async fn behind(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        id: PaymentId,
    ) -> Result<Option<Customer>, Failure> {
        let Some(direct) = self.lines.behind(&Download(self.client), account, asset, id).await? else {
            return Ok(None);
        };
        Ok(Some(Customer { opened: open(self.client.chain().await?, direct, account, self.keys) }))
    }
}
