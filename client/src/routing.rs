//! How a payment reaches its payee, wherever that account is kept. Internal: shared with the command line.
//!
//! The shared ledger sees a deposit as a transfer to a bank's settlement account. So that order keys and the duplicate check
//! can still tell payees apart, the transfer's text is a keyed hash of the sealed payee and text. Its ids are public,
//! unless the payer *blinds* them with the secret of its account.

use crate::client::{Client, ClientError};
use crate::interbank::direct::{Source, seal_deposit};
use crate::interbank::{Line, LineKind, Party, Uetr, clean_text};
use futures::future::try_join_all;
use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;
use syndic_api_schema::duplicates::blinded::{BLINDED_DIGITS, BLINDED_ID};
use syndic_api_schema::families::direct::views;
use syndic_api_schema::location::{AccountLocation, LOCATION, PayeeRoute};
use syndic_api_schema::mirror::Read;
use syndic_api_schema::payment_details::{DetailsError, PaymentDetails, SEALED_TEXT};
use syndic_api_schema::routes::path;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::calendar::DAY;
use syndic_types::codec::{self, Text};
use syndic_types::families::direct;
use syndic_types::families::payout;
use syndic_types::families::sealed::SealingKey;
use syndic_types::genesis::ChainId;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::instruction::{Instruction, ORDER_ID_BYTES_MAX, REMITTANCE_BYTES_MAX, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::signature::Signature;

pub use syndic_api_schema::duplicates::blinded::is_blinded;

/// How long a deposit stays open, in milliseconds: longer than a review by the payee's bank.
const DEPOSIT_LASTS: u64 = 6 * DAY;
/// The same if it pays a request, for which a till waits.
const REQUEST_LASTS: u64 = 2 * 60 * 1000;
/// How many payees are looked up at once.
const LOOKUPS_AT_ONCE: usize = 32;

/// Why a payment cannot be made as it was asked for.
#[derive(Debug, thiserror::Error)]
pub enum RouteError {
    /// A node did not answer.
    #[error(transparent)]
    Client(#[from] ClientError),
    /// The details cannot be carried whole.
    #[error(transparent)]
    Details(#[from] DetailsError),
    /// The route does not offer this.
    #[error("{0}")]
    Unsupported(String),
}

/// What a payer seals its deposits with. It follows from a key or from the account's secret, so a repeat with the
/// same one gives the same instructions.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct PayerSecret(pub [u8; 32]);

impl std::fmt::Debug for PayerSecret {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        formatter.write_str("PayerSecret")
    }
}

impl PayerSecret {
    /// What a key signs to give its secret. No transaction has this hash.
    pub fn challenge() -> Digest {
        hash::hash_of(Context::Name, &"payer secret")
    }

    /// The secret of the key that made this signature of the challenge.
    pub fn of(signature: &Signature) -> Self {
        Self(blake3::derive_key("syndic 2026 payer secret v1", signature.as_bytes()))
    }

    /// The secret that all clerks of an account share: the `secret` of its declared sources.
    pub fn of_account(secret: &str) -> Self {
        Self(blake3::derive_key("syndic 2026 account secret v1", secret.as_bytes()))
    }

    /// The public form of an order id or an end-to-end id. With the run in it, a staff number links no paydays.
    pub fn blind(&self, payer: AccountId, run: &str, id: &str) -> Text<ORDER_ID_BYTES_MAX> {
        let digits = self.hash(&("id", payer, run, id)).to_hex();
        format!("{BLINDED_ID}{:.BLINDED_DIGITS$}", digits.as_str()).parse().unwrap_or_default()
    }

    /// Blinds a deposit's ids, and moves the one that its payee gets into the details.
    pub fn blind_ids(&self, transfer: &mut Transfer, details: &mut PaymentDetails) {
        let payer = transfer.from;
        let run = transfer.order.as_ref().map(|order| order.run.to_string()).unwrap_or_default();
        for id in transfer.end_to_end_id.iter_mut().chain(transfer.order.as_mut().map(|order| &mut order.id)) {
            if details.end_to_end_id.is_empty() {
                details.end_to_end_id = id.to_string();
            }
            *id = self.blind(payer, &run, id.as_str());
        }
    }

    pub(crate) fn hash(&self, value: &impl codec::Encode) -> blake3::Hash {
        blake3::keyed_hash(&self.0, &codec::encode(value))
    }

    /// How the texts of its deposits begin.
    pub fn mark(&self) -> String {
        format!("{SEALED_TEXT}{:.8}", self.hash(&"mark").to_hex().as_str())
    }

    /// The public text of a deposit.
    pub fn tag(
        &self,
        (payer, payee): (AccountId, AccountId),
        text: Option<&Text<REMITTANCE_BYTES_MAX>>,
        request: &str,
    ) -> Text<REMITTANCE_BYTES_MAX> {
        let tag = self.hash(&("tag", payer, payee, text, request)).to_hex();
        clean_text(&format!("{} {:.32}", self.mark(), tag.as_str()))
    }
}

/// Where a bank takes deposits in one currency.
#[derive(Debug, PartialEq, Eq)]
pub struct DepositAddress {
    chain: ChainId,
    /// Its settlement account.
    pub account: AccountId,
    readers: Vec<SealingKey>,
}

/// How a payee is paid.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Route {
    /// By a transfer on this ledger.
    Local,
    /// From a private ledger, by a transfer to its proxy account.
    Proxy {
        /// Whether the ledger's protocol lets a payment have details.
        has_details: bool,
    },
    /// From the shared ledger, by a deposit with its bank.
    Deposit(Arc<DepositAddress>),
}

/// The line of a transfer. The ledger gives a deposit its UETR.
fn line_of(transfer: &Transfer, amount: Amount, details: &PaymentDetails) -> Result<Line, DetailsError> {
    let (payer, payee) = (Party::new(transfer.from, ""), Party::new(transfer.to, ""));
    let mut line = Line::new(Uetr::derive(ChainId(Digest::ZERO), &[]), LineKind::Payment, amount, payer, payee);
    let reference = transfer.end_to_end_id.as_ref().or(transfer.order.as_ref().map(|order| &order.id));
    line.end_to_end_id = clean_text(reference.map_or("", Text::as_str));
    line.remittance = clean_text(transfer.remittance.as_ref().map_or("", Text::as_str));
    line.describe(details).map(|()| line)
}

/// Checks that a line between banks can hold a transfer's details.
///
/// # Errors
/// It cannot.
pub fn check_details(transfer: &Transfer, details: &PaymentDetails) -> Result<(), DetailsError> {
    line_of(transfer, Amount::ZERO, details).map(drop)
}

/// The transfer that pays what a line of a payout would.
pub fn transfer_of(line: payout::Line) -> Transfer {
    let payout::Line { payer: from, payee: to, asset, amount, order, end_to_end_id, remittance } = line;
    let (amount, order) = (TransferAmount::Exact(amount), Some(order));
    Transfer { from, to, asset, amount, order, end_to_end_id, remittance, refundable_until: None }
}

impl DepositAddress {
    /// Seals a line from an account of the shared ledger to the bank.
    pub(crate) fn seal(&self, from: AccountId, line: &Line, seed: &[u8; 32]) -> Result<direct::SealedLine, RouteError> {
        seal_deposit(self.chain, Source::Account(from), line, &self.readers, seed).map_err(|error| {
            RouteError::Unsupported(format!("a message to {} cannot be sealed: {error}", line.payee.account))
        })
    }
}

impl Route {
    /// Whether it needs a [`PayerSecret`].
    pub const fn is_deposit(&self) -> bool {
        matches!(self, Self::Deposit(_))
    }

    /// The account that this ledger credits for a payee.
    pub fn credited(&self, payee: AccountId) -> AccountId {
        if let Self::Deposit(address) = self { address.account } else { payee }
    }

    /// A payment as this ledger sees it.
    pub fn public_line(&self, line: payout::Line, secret: Option<&PayerSecret>) -> payout::Line {
        let Self::Deposit(address) = self else { return line };
        let remittance = secret.map(|secret| secret.tag((line.payer, line.payee), line.remittance.as_ref(), ""));
        payout::Line { payee: address.account, remittance, ..line }
    }

    /// The instructions that make a transfer with its details. The first one debits the payer.
    ///
    /// # Errors
    /// The route cannot carry all of it.
    pub fn instructions(
        &self,
        transfer: Transfer,
        details: &PaymentDetails,
        secret: Option<&PayerSecret>,
    ) -> Result<Vec<Instruction>, RouteError> {
        let (payer, payee) = (transfer.from, transfer.to);
        let unsupported = |reason: &str| RouteError::Unsupported(format!("a payment to {payee} {reason}"));
        let address = match self {
            Self::Deposit(address) => address,
            _ if details.is_empty() => return Ok(vec![Instruction::Transfer(transfer)]),
            Self::Local => return Err(unsupported("stays on this ledger, where only a sealed note carries names")),
            Self::Proxy { has_details: false } => {
                return Err(unsupported("can carry names or a request only once this ledger has protocol 5"));
            }
            Self::Proxy { has_details: true } => {
                check_details(&transfer, details)?;
                return Ok([Instruction::Transfer(transfer)]
                    .into_iter()
                    .chain(details.attach(payer, payee)?)
                    .collect());
            }
        };
        let (TransferAmount::Exact(amount), None) = (transfer.amount, transfer.refundable_until) else {
            return Err(unsupported("leaves this ledger, so it needs an exact amount and cannot be made refundable"));
        };
        let secret = secret.ok_or_else(|| unsupported("is sealed, which needs a key of the payer"))?;
        let line = line_of(&transfer, amount, details)?;
        let key = secret.hash(&("line", address.chain, &transfer, line.to_bytes()));
        let line = seal_deposit(address.chain, Source::Account(payer), &line, &address.readers, key.as_bytes())
            .map_err(|error| unsupported(&format!("cannot be sealed: {error}")))?;
        let remittance = Some(secret.tag((payer, payee), transfer.remittance.as_ref(), &details.request));
        let lasts = if details.request.is_empty() { DEPOSIT_LASTS } else { REQUEST_LASTS };
        Ok(vec![
            Instruction::Transfer(Transfer { to: address.account, remittance, ..transfer }),
            direct::Instruction::Deposit { payer, payee: address.account, lasts, line }.into(),
        ])
    }
}

/// The routes of the payees that are not paid by a transfer alone, for each asset.
pub type Routes = BTreeMap<(AccountId, AssetCode), Route>;

impl Client {
    /// How one payee is paid.
    ///
    /// # Errors
    /// As [`Self::routes`].
    pub async fn route(&self, payee: AccountId, asset: AssetCode) -> Result<Route, RouteError> {
        Ok(self.routes([(payee, asset)].into()).await?.into_values().next().unwrap_or(Route::Local))
    }

    /// The routes for some payees and assets.
    ///
    /// # Errors
    /// No answer, or a payee's bank takes no deposits in the asset.
    pub async fn routes(&self, payees: BTreeSet<(AccountId, AssetCode)>) -> Result<Routes, RouteError> {
        let mut routes = Routes::new();
        for asset in payees.iter().map(|(_, asset)| *asset).collect::<BTreeSet<_>>() {
            let accounts: Vec<AccountId> =
                payees.iter().filter(|(_, of)| *of == asset).map(|(payee, _)| *payee).collect();
            let ids: Vec<String> = accounts.iter().map(ToString::to_string).collect();
            let Some(locations) = self.locate_payees(asset, &ids).await? else {
                return self.routes_at_older_node(payees).await;
            };
            let mut addresses = BTreeMap::new();
            for (payee, location) in accounts.into_iter().zip(locations) {
                let route = match (location.route, location.deposit, location.finding) {
                    (PayeeRoute::Proxy, ..) => Route::Proxy { has_details: location.takes_details },
                    (PayeeRoute::Deposit, Some(deposit), _) => {
                        let address = match addresses.remove(&payee.institution) {
                            Some(known) => known,
                            None => Arc::new(self.read_address(&deposit).await?),
                        };
                        addresses.insert(payee.institution, Arc::clone(&address));
                        Route::Deposit(address)
                    }
                    (PayeeRoute::Unreachable, _, Some(finding)) if finding.code == "asset_not_taken" => {
                        return Err(RouteError::Unsupported(finding.message));
                    }
                    // The ledger refuses a transfer to an account that it does not have.
                    _ => continue,
                };
                routes.insert((payee, asset), route);
            }
        }
        Ok(routes)
    }

    async fn read_address(&self, deposit: &views::DepositAddress) -> Result<DepositAddress, ClientError> {
        let readers: Result<Vec<SealingKey>, _> =
            deposit.readers.iter().map(|key| Read::<SealingKey>::read_as(key, "readers")).collect();
        let readers = readers.map_err(|error| self.unreadable(&error.to_string()))?;
        Ok(DepositAddress { chain: self.chain().await?, account: deposit.account.0, readers })
    }

    /// The same from the routes of release 0.4.0.
    async fn routes_at_older_node(&self, mut payees: BTreeSet<(AccountId, AssetCode)>) -> Result<Routes, RouteError> {
        if let Some(gateway) = self.gateway().await? {
            payees.retain(|(payee, _)| gateway.is_proxy(*payee));
            let has_details = !payees.is_empty()
                && ProtocolConfig::for_version(self.status().await?.protocol.in_force).notes_carry_details;
            return Ok(payees.into_iter().map(|payee| (payee, Route::Proxy { has_details })).collect());
        }
        let directory = self.directory().await?;
        payees.retain(|(payee, _)| directory.has_gateway(payee.institution) && directory.reads_v2(payee.institution));
        let (mut routes, mut addresses) = (Routes::new(), BTreeMap::new());
        for some in Vec::from_iter(payees).chunks(LOOKUPS_AT_ONCE) {
            let lookups: Vec<_> = some.iter().map(|(payee, _)| self.needs_deposit(*payee)).collect();
            for (&(payee, asset), is_needed) in some.iter().zip(try_join_all(lookups).await?) {
                if is_needed {
                    let address = match addresses.get(&(payee.institution, asset)) {
                        Some(known) => Arc::clone(known),
                        None => Arc::new(self.address_of(payee, asset).await?),
                    };
                    addresses.insert((payee.institution, asset), Arc::clone(&address));
                    routes.insert((payee, asset), Route::Deposit(address));
                }
            }
        }
        Ok(routes)
    }

    async fn needs_deposit(&self, payee: AccountId) -> Result<bool, ClientError> {
        let location: AccountLocation = self.fetch(&path(LOCATION, &payee.to_string()), &()).await?;
        Ok(location.is_in_books)
    }

    async fn address_of(&self, payee: AccountId, asset: AssetCode) -> Result<DepositAddress, RouteError> {
        match self.deposit_address(payee.institution, asset).await {
            Ok((account, readers)) => Ok(DepositAddress { chain: self.chain().await?, account, readers }),
            Err(error) if error.problem().is_some_and(|problem| problem.status == 404) => {
                Err(RouteError::Unsupported(format!(
                    "there is no account {payee} on this ledger, and its bank takes no {asset} for customers in its own books"
                )))
            }
            Err(error) => Err(error.into()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::instruction::Order;

    #[test]
    fn blinded_ids_depend_on_the_secret_and_the_run_and_the_line_has_the_payer_s_own() {
        let account = |number: u64| AccountId { institution: "CD".parse().unwrap(), number: number.into() };
        let blinded = |secret: &str, run: &str, end_to_end_id: Option<&str>| {
            let mut transfer = transfer_of(payout::Line {
                payer: account(1),
                payee: account(2),
                asset: "DEM".parse().unwrap(),
                amount: Amount::new(5),
                order: Order { run: run.parse().unwrap(), id: "Erika".parse().unwrap() },
                end_to_end_id: end_to_end_id.map(|id| id.parse().unwrap()),
                remittance: None,
            });
            let mut details = PaymentDetails::default();
            PayerSecret::of_account(secret).blind_ids(&mut transfer, &mut details);
            assert_eq!(transfer.end_to_end_id.as_ref().map(|id| is_blinded(id.as_str())), end_to_end_id.map(|_| true));
            let line = line_of(&transfer, Amount::new(5), &details).unwrap();
            (transfer.order.unwrap().id.to_string(), line.end_to_end_id.to_string())
        };
        let (id, sealed) = blinded("one", "jan", None);
        assert!(is_blinded(&id) && !is_blinded("sealed-bid-2027-0001-of-the-north-office"), "{id}");
        assert_eq!(sealed, "Erika");
        assert_eq!(blinded("one", "jan", Some("Salary Erika")), (id.clone(), "Salary Erika".to_owned()));
        assert_ne!(blinded("two", "jan", None).0, id);
        assert_ne!(blinded("one", "feb", None).0, id);
    }
}
