//! The customer behind a payment to or from a bank's settlement account.

use crate::failure::Failure;
use crate::sending::visible;
use std::collections::BTreeMap;
use syndic_client::client::Client;
use syndic_client::interbank::direct::{open_credit, unseal_deposit};
use syndic_client::interbank::{Line, Party};
use syndic_client::sealing::Opener;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::Instruction;
use syndic_types::families::directory::Directory;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::transaction::TransactionId;

/// A customer in a bank's own books.
pub(super) struct Customer {
    /// The customer and the payment's line, if a key opens it.
    pub(super) opened: Option<(Party, Line)>,
}

/// How to name a customer whose line stays sealed.
pub(super) fn unnamed(settlement: AccountId) -> String {
    format!("a customer of {}", settlement.institution)
}

/// Finds the customers of many payments, with few requests for ordinary ones.
pub(super) struct Customers<'a> {
    client: &'a Client,
    keys: &'a [Opener],
    directory: Option<Directory>,
    settlement: BTreeMap<(InstitutionCode, AssetCode), Option<AccountId>>,
    /// The transaction that `instructions` belong to.
    transaction: Option<TransactionId>,
    instructions: Vec<(u8, Instruction)>,
}

impl<'a> Customers<'a> {
    pub(super) const fn new(client: &'a Client, keys: &'a [Opener]) -> Self {
        Self { client, keys, directory: None, settlement: BTreeMap::new(), transaction: None, instructions: Vec::new() }
    }

    /// Finding a former settlement account takes a request for each payment, which is only worthwhile with keys.
    async fn may_settle(&mut self, account: AccountId, asset: AssetCode) -> Result<bool, Failure> {
        let bank = account.institution;
        if self.directory.is_none() {
            self.directory = Some(visible(self.client.directory().await)?.unwrap_or_default());
        }
        if !self.directory.as_ref().is_some_and(|directory| directory.reads_v2(bank)) {
            return Ok(false);
        }
        let present = match self.settlement.get(&(bank, asset)) {
            Some(known) => *known,
            None => visible(self.client.deposit_address(bank, asset).await)?.map(|address| address.0),
        };
        self.settlement.insert((bank, asset), present);
        Ok(present == Some(account) || !self.keys.is_empty())
    }

    /// The customer for whom `account` made or received a payment; none if it acted for itself.
    pub(super) async fn behind(
        &mut self,
        account: AccountId,
        asset: AssetCode,
        id: PaymentId,
    ) -> Result<Option<Customer>, Failure> {
        if !self.may_settle(account, asset).await? {
            return Ok(None);
        }
        if self.transaction != Some(id.transaction) {
            let answer = visible(self.client.direct_instructions(id.transaction).await)?;
            (self.transaction, self.instructions) = (Some(id.transaction), answer.flatten().unwrap_or_default());
        }
        let chain = self.client.chain().await?;
        Ok(self.instructions.iter().find_map(|(index, own)| {
            // A deposit follows its transfer.
            let opened = match (own, index.checked_sub(id.instruction)?) {
                (Instruction::Credit { payer, .. }, 0) if *payer == account => {
                    open_credit(chain, own, self.keys).map(|line| (line.payer.clone(), line))
                }
                (Instruction::Claim { payee, .. }, 0) | (Instruction::Deposit { payee, .. }, 1)
                    if *payee == account =>
                {
                    unseal_deposit(chain, own, self.keys).map(|line| (line.payee.clone(), line))
                }
                _ => return None,
            };
            Some(Customer { opened: opened.ok().filter(|(party, _)| party.account.institution == account.institution) })
        }))
    }
}
