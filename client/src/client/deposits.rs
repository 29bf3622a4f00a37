//! Direct credits and deposits on the shared ledger. Internal to Syndic's crates.

use super::{Client, ClientError};
use serde::de::DeserializeOwned;
use serde_json::json;
use syndic_api_schema::families::direct::views::{
    DEPOSIT, DEPOSIT_ADDRESS, DIRECT, DepositAddress, DepositStatus, DirectInstruction, DirectInstructions,
};
use syndic_api_schema::families::{EventDetail, ReceiptEvent};
use syndic_api_schema::mirror::Read;
use syndic_api_schema::problem::ProblemKind;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec;
use syndic_types::families::direct::{Event, Instruction};
use syndic_types::families::sealed::SealingKey;
use syndic_types::institution::InstitutionCode;
use syndic_types::transaction::{TRANSACTION_BYTES_MAX, TransactionId};

#[doc(hidden)]
impl Client {
    /// A bank's settlement account, and the keys to which a deposit for its customer is sealed.
    ///
    /// # Errors
    /// No answer, or the bank takes no deposits in the currency.
    pub async fn deposit_address(
        &self,
        bank: InstitutionCode,
        currency: AssetCode,
    ) -> Result<(AccountId, Vec<SealingKey>), ClientError> {
        let query = json!({"bank": bank.to_string(), "currency": currency.to_string()});
        let address: DepositAddress = self.fetch(DEPOSIT_ADDRESS, &query).await?;
        self.check_subject("bank", &bank, &address.account.0.institution)?;
        let readers: Result<Vec<SealingKey>, _> =
            address.readers.iter().map(|key| Read::<SealingKey>::read_as(key, "readers")).collect();
        Ok((address.account.0, readers.map_err(|error| self.unreadable(&error.to_string()))?))
    }

    /// A deposit by its id or its UETR; none if the ledger has none.
    ///
    /// # Errors
    /// No answer.
    pub async fn deposit(&self, id: impl std::fmt::Display) -> Result<Option<DepositStatus>, ClientError> {
        self.fetch_if_found(&DEPOSIT.replace("{deposit}", &id.to_string())).await
    }

    /// The direct payments of an applied transaction that this credential may see, each with its index. None if the node lacks
    /// the transaction's content.
    ///
    /// # Errors
    /// No answer.
    pub async fn direct_instructions(&self, id: TransactionId) -> Result<Option<Vec<(u8, Instruction)>>, ClientError> {
        let found: Option<DirectInstructions> = self.fetch_if_found(&DIRECT.replace("{id}", &id.to_string())).await?;
        let read = |own: &DirectInstruction| match codec::decode::<Instruction>(&own.encoded.0.0, TRANSACTION_BYTES_MAX)
        {
            Ok(instruction) => Ok((own.index, instruction)),
            Err(error) => Err(self.unreadable(&error.to_string())),
        };
        found.map(|found| found.instructions.iter().map(read).collect()).transpose()
    }

    /// The events of direct payments among those of a transaction, each with the index of its instruction.
    ///
    /// # Errors
    /// One of them is beyond a bound of the ledger.
    pub fn direct_events(&self, events: &[ReceiptEvent]) -> Result<Vec<(u8, Event)>, ClientError> {
        let read = |event: &ReceiptEvent| {
            let EventDetail::Direct(json) = &event.detail else { return None };
            Some(json.read().map(|own| (event.instruction, own)).map_err(|error| self.unreadable(&error.to_string())))
        };
        events.iter().filter_map(read).collect()
    }

    async fn fetch_if_found<T: DeserializeOwned>(&self, route: &str) -> Result<Option<T>, ClientError> {
        match self.fetch(route, &()).await {
            Err(error) if error.problem().is_some_and(|problem| problem.code == ProblemKind::NotFound) => Ok(None),
            answer => answer.map(Some),
        }
    }
}
