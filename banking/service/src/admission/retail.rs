//! Mandates, notices, gifts and vouchers that name a customer of another bank: what a private ledger admits of them.

use crate::Service;
use crate::access::caller::Scope;
use crate::banks::outbound::visible;
use crate::failure::{Failure, parsed};
use crate::history::content::BatchReader;
use std::sync::Arc;
use syndic_api_schema::families::notice::GiftDeliveryQuery;
use syndic_api_schema::gateway::{GatewayInfo, OutboundId, OutboundPayment};
use syndic_types::account::AccountId;
use syndic_types::asset::{AssetCode, AssetKind};
use syndic_types::families::directory::{self, BooksKind, Directory, Location, Profile};
use syndic_types::families::mandate::{self, MandateId, Scheme, Terms, guarantee_account};
use syndic_types::families::{card, notice};
use syndic_types::gift::Receiver;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};

/// Returns the state of a share that was claimed for an account on another ledger.
pub async fn get_gift_delivery(
    service: Arc<Service>,
    gift: String,
    query: GiftDeliveryQuery,
) -> Result<OutboundPayment, Failure> {
    let (gift, id): (PublicKey, OutboundId) = (parsed("gift", &gift)?, parsed("payment", &query.payment)?);
    if !service.scan(move |service| service.is_claim_of(gift, id.0.instruction)).await? {
        return Err(Failure::not_found(format!("this node has no claim {id} of this gift")));
    }
    let mut payment = visible(&service, &Scope::All, id, None).await?;
    // Everybody with the link can ask, and these would identify the payment on the shared ledger.
    payment.uetr = None;
    payment.shared_transaction = None;
    Ok(payment)
}

impl Service {
    fn is_claim_of(&self, key: PublicKey, id: PaymentId) -> Result<bool, Failure> {
        let Some(at) = self.locate(&id.transaction)? else { return Ok(false) };
        let mut batches = BatchReader::new(self);
        let signed = batches.transaction(&id.transaction, &at);
        let found = signed.and_then(|signed| signed.content.instructions.get(usize::from(id.instruction)));
        Ok(matches!(found, Some(Instruction::GiftClaim { gift, .. }) if *gift == key))
    }

    /// Why a customer's grant, notice, recall or gift claim could not work between banks.
    pub(crate) fn retail_refusal(
        &self,
        gateway: &GatewayInfo,
        instruction: &Instruction,
    ) -> Result<Option<String>, Failure> {
        match instruction {
            Instruction::Mandate(own) => match &**own {
                mandate::Instruction::Mandate(id, mandate::Action::Grant(terms, _))
                    if gateway.is_proxy(id.creditor) =>
                {
                    Ok(self.notice_refusal(gateway, id.creditor, "a mandate")?.or(self.grant_refusal(id, terms)?))
                }
                _ => Ok(None),
            },
            Instruction::Notice(own) => {
                let (_, to, asset) = own.heading();
                let is_pull = !matches!(**own, notice::Instruction::Refuse { .. });
                let is_private = to.institution != gateway.bank.0
                    && self.profile_of(to.institution)?.is_some_and(|own| own.books == BooksKind::PrivateLedger);
                if is_pull && !is_private {
                    return Ok(Some(format!(
                        "{to} is not on another bank's private ledger: send it a payment request"
                    )));
                }
                Ok(self.notice_refusal(gateway, to, "a notice")?.or(self.asset_refusal(asset)?))
            }
            Instruction::PaymentReturn(own) => self.notice_refusal(gateway, own.original.payee, "a recall"),
            Instruction::GiftClaim { gift, to: Receiver::Account(to) } if gateway.is_proxy(*to) => {
                self.asset_of_gift(*gift)?.map_or(Ok(None), |asset| self.asset_refusal(asset))
            }
            _ => Ok(None),
        }
    }

    fn profile_of(&self, bank: InstitutionCode) -> Result<Option<Profile>, Failure> {
        let stored = self.shared.store.state(&StateKey::Directory(directory::Key(bank)))?;
        Ok(if let Some(StateValue::Directory(state)) = stored { Some(state.profile) } else { None })
    }

    /// A gateway of release 0.3.0 neither finds a notice in its queue nor reads one.
    fn notice_refusal(&self, gateway: &GatewayInfo, to: AccountId, kind: &str) -> Result<Option<String>, Failure> {
        for bank in [gateway.bank.0, to.institution].into_iter().filter(|_| gateway.is_proxy(to)) {
            let is_ready = |own: Profile| own.reads_v2() || (own.books == BooksKind::None && bank != gateway.bank.0);
            if !self.profile_of(bank)?.is_some_and(is_ready) {
                return Ok(Some(format!(
                    "{to} is at another bank, which {kind} cannot reach until {bank} has upgraded its gateways"
                )));
            }
        }
        Ok(None)
    }

    fn grant_refusal(&self, id: &MandateId, terms: &Terms) -> Result<Option<String>, Failure> {
        let creditor = id.creditor;
        let asset = terms.asset;
        if let Some(profile) = self.profile_of(creditor.institution)?.filter(|own| own.books == BooksKind::Core)
            && Directory::from_iter([(creditor.institution, profile)]).locate(creditor, true) != Location::Shared
        {
            return Ok(Some(format!(
                "{creditor} is in a core banking system, which cannot collect direct debits: use a standing order"
            )));
        }
        if terms.notice > 0 || !terms.payees.is_empty() {
            return Ok(Some(format!(
                "{creditor} is at another bank, so its mandate cannot have a notice period or sub-merchants"
            )));
        }
        let fund = self.shared.store.state(&StateKey::Holding(guarantee_account(id.payer.institution), asset))?;
        if terms.scheme != Scheme::Business
            && !matches!(fund, Some(StateValue::Holding(own)) if !own.available.is_zero())
        {
            return Ok(Some(format!(
                "{creditor} is at another bank, and this bank does not guarantee the refunds of such creditors in {asset}: \
                 grant a business mandate, which has no refund, or use a standing order"
            )));
        }
        self.asset_refusal(asset)
    }

    fn asset_of_gift(&self, key: PublicKey) -> Result<Option<AssetCode>, Failure> {
        let store = &self.shared.store;
        Ok(match (store.state(&StateKey::Card(card::Key::Card(key)))?, store.state(&StateKey::Gift(key))?) {
            (Some(StateValue::Card(card)), _) => card.paper().map(|paper| paper.asset),
            (_, Some(StateValue::Gift(gift))) => Some(gift.asset),
            _ => None,
        })
    }

    pub fn asset_refusal(&self, asset: AssetCode) -> Result<Option<String>, Failure> {
        let stored = self.shared.store.state(&StateKey::Asset(asset))?;
        let stays = matches!(stored, Some(StateValue::Asset(own)) if own.kind != AssetKind::Currency);
        Ok(stays.then(|| format!("{asset} is not a currency, and stays on this ledger: use an account on this ledger")))
    }
}
