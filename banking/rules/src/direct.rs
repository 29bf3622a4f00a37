//! The customers for whom a bank's settlement account pays and is paid on the shared ledger.

use crate::source::{Error, Result, Source, visible};
use std::collections::BTreeMap;
use syndic_api_schema::families::direct::views::DepositAddressQuery;
use syndic_api_schema::payment_details::UnsealedLine;
use syndic_api_schema::text::{AssetText, InstitutionText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::direct::Instruction;
use syndic_types::families::directory::Directory;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::PaymentId;
use syndic_types::transaction::TransactionId;

/// How the name of a customer whose line stays sealed begins.
pub const UNNAMED: &str = "a customer of";
/// How to learn who such a customer is.
pub const HOW_TO_UNSEAL: &str = "some names and texts of payments with other ledgers are sealed. To read them, add \
    --sealing-key with the account's key file, or ask a node of the account's own bank that has `sealing_keys`";

/// How to name a customer whose line stays sealed.
pub fn unnamed(settlement: AccountId) -> String {
    format!("{UNNAMED} {}", settlement.institution)
}

/// How to name a customer whose line is open: by its IBAN or account id, and its name.
pub(crate) fn named(line: &UnsealedLine) -> String {
    let account = line.iban.clone().unwrap_or_else(|| line.counterparty.0.to_string());
    match &line.name {
        Some(name) => format!("{account} ({name})"),
        None => account,
    }
}

/// The banks' profiles; none if the node is of a release without them.
pub(crate) async fn directory(source: &dyn Source) -> Result<Directory> {
    let banks = visible(source.banks().await)?.unwrap_or_default();
    banks.directory().map_err(|error| Error::Invalid(error.to_string()))
}

/// The account through which a bank's customers pay and are paid in a currency, if it has one.
pub(crate) async fn settlement_account(
    source: &dyn Source,
    bank: InstitutionCode,
    currency: AssetCode,
) -> Result<Option<AccountId>> {
    let query = DepositAddressQuery::new(InstitutionText(bank), AssetText(currency));
    Ok(visible(source.deposit_address(query).await)?.map(|address| address.account.0))
}

/// Whether a payment was made for a bank's customer. Such a credit follows a bundle, so it is never the first instruction.
pub async fn is_direct_credit(source: &dyn Source, id: PaymentId) -> Result<bool> {
    if id.instruction == 0 {
        return Ok(false);
    }
    let instructions = visible(source.direct_instructions(id.transaction).await)?.unwrap_or_default();
    Ok(instructions
        .iter()
        .any(|(index, direct)| *index == id.instruction && matches!(direct, Instruction::Credit { .. })))
}

/// Finds the sealed lines of many payments, with few reads for ordinary ones.
#[derive(Default)]
pub struct SealedLines {
    /// Whether to look behind former settlement accounts too. That takes a read for each payment, so it is only worthwhile
    /// with keys that open the lines.
    is_thorough: bool,
    directory: Option<Directory>,
    settlement_accounts: BTreeMap<(InstitutionCode, AssetCode), Option<AccountId>>,
    /// The transaction that `instructions` belong to.
    transaction: Option<TransactionId>,
    instructions: Vec<(u8, Instruction)>,
}

impl SealedLines {
    pub fn new(has_keys: bool) -> Self {
        Self { is_thorough: has_keys, ..Self::default() }
    }

    async fn may_settle(&mut self, source: &dyn Source, account: AccountId, asset: AssetCode) -> Result<bool> {
        let bank = account.institution;
        if self.directory.is_none() {
            self.directory = Some(directory(source).await?);
        }
        if !self.directory.as_ref().is_some_and(|directory| directory.reads_v2(bank)) {
            return Ok(false);
        }
        let present = match self.settlement_accounts.get(&(bank, asset)) {
            Some(known) => *known,
            None => settlement_account(source, bank, asset).await?,
        };
        self.settlement_accounts.insert((bank, asset), present);
        Ok(present == Some(account) || self.is_thorough)
    }

    /// The instruction whose line names the customer for whom `account` made or received a payment; none if it acted
    /// for itself.
    pub async fn behind(
        &mut self,
        source: &dyn Source,
        account: AccountId,
        asset: AssetCode,
        id: PaymentId,
    ) -> Result<Option<&Instruction>> {
        if !self.may_settle(source, account, asset).await? {
            return Ok(None);
        }
        if self.transaction != Some(id.transaction) {
            self.instructions = visible(source.direct_instructions(id.transaction).await)?.unwrap_or_default();
            self.transaction = Some(id.transaction);
        }
        let has_line = |(index, direct): &&(u8, Instruction)| match (direct, index.checked_sub(id.instruction)) {
            (Instruction::Credit { payer, .. }, Some(0)) => *payer == account,
            // A deposit follows its transfer.
            (Instruction::Claim { payee, .. }, Some(0)) | (Instruction::Deposit { payee, .. }, Some(1)) => {
                *payee == account
            }
            _ => false,
        };
        Ok(self.instructions.iter().find(has_line).map(|(_, direct)| direct))
    }
}
