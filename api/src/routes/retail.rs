//! Mandates, notices, gifts and vouchers that name a customer of another bank: what a private ledger admits of them.

use super::gateway::{forward, visible};
use super::gifts::get_gift;
use super::openapi::Problems;
use crate::access::allowances::Visitor;
use crate::access::caller::Scope;
use crate::query::Api;
use crate::query::content::BatchReader;
use crate::server::error::{Failure, parsed};
use crate::server::extract::{Arguments, JsonBody, Segment};
use axum::extract::{Path, State};
use axum::{Extension, Json};
use serde_json::json;
use std::sync::Arc;
use syndic_api_schema::families::notice::{Claimant, GIFT_CLAIMANTS, GIFT_DELIVERY, GiftDeliveryQuery};
use syndic_api_schema::gateway::{GatewayInfo, OutboundId, OutboundPayment, PAYEES, PayeeAnswer, PayeeRequest};
use syndic_api_schema::gift::GiftStatus;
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
use tokio::time::Instant;

/// Lets a customer of another bank claim a gift of money on a private ledger.
///
/// It opens the customer's proxy account. Claim the gift into that account afterwards. Repeating the request is safe.
#[cfg_attr(feature = "openapi", utoipa::path(
    post,
    path = GIFT_CLAIMANTS,
    tag = "gifts",
    params(("gift" = String, Path, description = "The gift's public key.")),
    request_body = Claimant,
    responses((status = 200, description = "The proxy account is open.", body = PayeeAnswer), Problems)
))]
pub(crate) async fn add_claimant(
    State(api): State<Arc<Api>>,
    visitor: Option<Extension<Visitor>>,
    Segment(gift): Segment,
    JsonBody(claimant): JsonBody<Claimant>,
) -> Result<Json<PayeeAnswer>, Failure> {
    let Json(gift) = get_gift(State(Arc::clone(&api)), Path(gift)).await?;
    if gift.status != GiftStatus::Open {
        return Err(Failure::malformed("the gift has no share left, or has ended"));
    }
    if let Some(reason) = api.asset_refusal(parsed("asset", &gift.asset)?)? {
        return Err(Failure::malformed(reason));
    }
    if let Some(Extension(Visitor(name))) = &visitor {
        api.access.allowances.account_requests.take(name, Instant::now())?;
    }
    let request = PayeeRequest::new(parsed("from", &gift.from)?, claimant.account.0, None);
    forward(&api, PAYEES.to_owned(), Some(json!(request)), None).await.map(Json)
}

/// Returns the state of a share that was claimed for an account on another ledger.
///
/// The claim's receipt is not the outcome: the share is pending until it is `settled`, or `returned` to the sender.
#[cfg_attr(feature = "openapi", utoipa::path(
    get,
    path = GIFT_DELIVERY,
    tag = "gifts",
    params(("gift" = String, Path, description = "The gift's public key."), GiftDeliveryQuery),
    responses((status = 200, description = "The state of the payment.", body = OutboundPayment), Problems)
))]
pub(crate) async fn get_gift_delivery(
    State(api): State<Arc<Api>>,
    Segment(gift): Segment,
    Arguments(query): Arguments<GiftDeliveryQuery>,
) -> Result<Json<OutboundPayment>, Failure> {
    let (gift, id): (PublicKey, OutboundId) = (parsed("gift", &gift)?, parsed("payment", &query.payment)?);
    if !api.scan(move |api| api.is_claim_of(gift, id.0.instruction)).await? {
        return Err(Failure::not_found(format!("this node has no claim {id} of this gift")));
    }
    let mut payment = visible(&api, &Scope::All, id, None).await?;
    // Everybody with the link can ask, and these would identify the payment on the shared ledger.
    (payment.uetr, payment.shared_transaction) = (None, None);
    Ok(Json(payment))
}

impl Api {
    fn is_claim_of(&self, key: PublicKey, id: PaymentId) -> Result<bool, Failure> {
        let Some(at) = self.locate(&id.transaction)? else { return Ok(false) };
        let mut batches = BatchReader::new(self);
        let signed = batches.transaction(&id.transaction, &at);
        let found = signed.and_then(|signed| signed.content.instructions.get(usize::from(id.instruction)));
        Ok(matches!(found, Some(Instruction::GiftClaim { gift, .. }) if *gift == key))
    }

    /// Why a customer's grant, notice, recall or gift claim could not work between banks.
    pub(super) fn retail_refusal(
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
                let ((_, to, asset), is_pull) = (own.heading(), !matches!(**own, notice::Instruction::Refuse { .. }));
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
        let (creditor, asset) = (id.creditor, terms.asset);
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

    fn asset_refusal(&self, asset: AssetCode) -> Result<Option<String>, Failure> {
        let stored = self.shared.store.state(&StateKey::Asset(asset))?;
        let stays = matches!(stored, Some(StateValue::Asset(own)) if own.kind != AssetKind::Currency);
        Ok(stays.then(|| format!("{asset} is not a currency, and stays on this ledger: use an account on this ledger")))
    }
}
