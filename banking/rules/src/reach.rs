//! Where an account is kept, and how a payment from this ledger reaches it.

use crate::direct::directory;
use crate::findings;
use crate::source::{Result, Source, found};
use std::collections::BTreeMap;
use syndic_api_schema::families::direct::views::{DepositAddress, DepositAddressQuery};
use syndic_api_schema::gateway::GatewayInfo;
use syndic_api_schema::location::{PayeeLocation, PayeeRoute};
use syndic_api_schema::text::{AccountText, AssetText, InstitutionText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::directory::{BooksKind, Directory};
use syndic_types::institution::InstitutionCode;
use syndic_types::protocol::ProtocolConfig;

/// Locates many accounts, and reads each bank's details once.
pub struct Resolver {
    directory: Directory,
    /// On a private ledger: its gateway, and whether its protocol lets a payment have details.
    private: Option<(GatewayInfo, bool)>,
    addresses: BTreeMap<(InstitutionCode, AssetCode), Option<DepositAddress>>,
}

impl Resolver {
    pub async fn new(source: &dyn Source) -> Result<Self> {
        let mut resolver = Self::shared(directory(source).await?);
        if let Some(gateway) = source.gateway().await? {
            let takes_details = ProtocolConfig::for_version(source.head().await?.protocol).notes_carry_details;
            resolver.private = Some((gateway, takes_details));
        }
        Ok(resolver)
    }

    pub(crate) const fn shared(directory: Directory) -> Self {
        Self { directory, private: None, addresses: BTreeMap::new() }
    }

    /// On the shared ledger, whether an id can only be in its bank's own books.
    pub(crate) async fn is_in_books(&self, source: &dyn Source, account: AccountId) -> Result<bool> {
        Ok(self.directory.has_gateway(account.institution) && source.is_in_books(account).await?)
    }

    pub async fn locate(&mut self, source: &dyn Source, account: AccountId, asset: AssetCode) -> Result<PayeeLocation> {
        let bank = account.institution;
        let mut location = PayeeLocation::default();
        location.payee = account.to_string();
        location.account = Some(AccountText(account));
        if let Some((gateway, takes_details)) = &self.private {
            let is_proxy = gateway.is_proxy(account);
            location.route = if is_proxy { PayeeRoute::Proxy } else { PayeeRoute::Local };
            location.takes_details = is_proxy && *takes_details;
        } else if !self.is_in_books(source, account).await? {
            location.route = PayeeRoute::Local;
        } else if !self.directory.reads_v2(bank) {
            location.finding = Some(findings::bank_not_upgraded(account).0);
        } else if let Some(address) = self.address(source, bank, asset).await? {
            location.route = PayeeRoute::Deposit;
            location.deposit = Some(address);
            location.finding = Some(syndic_api_schema::location::ids_are_public());
            location.takes_details = true;
        } else {
            location.finding = Some(findings::asset_not_taken(account, asset).0);
        }
        let has_mandates = self.directory.get(bank).is_some_and(|profile| profile.books == BooksKind::PrivateLedger);
        location.takes_pulls = has_mandates && matches!(location.route, PayeeRoute::Deposit | PayeeRoute::Proxy);
        Ok(location)
    }

    async fn address(
        &mut self,
        source: &dyn Source,
        bank: InstitutionCode,
        asset: AssetCode,
    ) -> Result<Option<DepositAddress>> {
        if let Some(known) = self.addresses.get(&(bank, asset)) {
            return Ok(known.clone());
        }
        let query = DepositAddressQuery::new(InstitutionText(bank), AssetText(asset));
        let address = found(source.deposit_address(query).await)?;
        self.addresses.insert((bank, asset), address.clone());
        Ok(address)
    }
}
