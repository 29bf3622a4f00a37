//! The refund of a payment that vouchers, gift cards and money made together. Each part goes back to where it came from.

use super::ledger_lines::Content;
use crate::Service;
use crate::failure::Failure;
use crate::history::references::redeemed_by;
use crate::objects::vouchers::{asset_of, kind_of};
use std::sync::Arc;
use syndic_api_schema::coverage::MISSING_HISTORY_HINT;
use syndic_api_schema::instruction::InstructionFields;
use syndic_api_schema::number::Whole;
use syndic_api_schema::tenders::{RefundPart, RefundPlan, RefundPlanQuery, RefundPlanStatus, RefundTender};
use syndic_api_schema::text::{DigestText, PublicKeyText};
use syndic_node_core::process::clock;
use syndic_rules::tenders::{refundable, share_refund};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, List};
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::families::{card, idempotency};
use syndic_types::hash::{self, Context};
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::Payment;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::INSTRUCTIONS_MAX;
use syndic_types::voucher::{Shown, Worth};

/// The first protocol in which a part of a gift card's payment can be refunded.
const CARDS_SINCE: u32 = 5;

/// What the ledger still lets a payee return of a payment.
pub(super) struct MoneyLeft {
    original: Original,
    pub(super) left: Amount,
    /// The number of the last return.
    sequence: u32,
    pub(super) is_refundable: bool,
}

pub(super) fn money_left(service: &Service, payment: &Payment, time: Timestamp) -> Result<Option<MoneyLeft>, Failure> {
    let Some(original) = payment.original(time) else { return Ok(None) };
    let key = if payment.is_repeat { payment_return::Key::of_part(&original, payment.id.part) } else { original.key() };
    let (returned, sequence) = match service.shared.store.state(&StateKey::PaymentReturn(key))? {
        Some(StateValue::PaymentReturn(state)) => (state.returned, state.sequence),
        _ => (Amount::ZERO, 0),
    };
    let is_refundable = clock::now() < time.saturating_add(service.shared.epoch().terms.parameters.order_retention);
    Ok(Some(MoneyLeft { left: original.amount.saturating_sub(returned.get()), original, sequence, is_refundable }))
}

/// The parts of one payment to a shop.
pub(super) struct Parts {
    asset: AssetCode,
    pub(super) all: Vec<RefundPart>,
    money: Option<MoneyLeft>,
}

impl Parts {
    /// None unless the instruction is a transfer to the shop or pays its request.
    pub(super) fn of(
        service: &Service,
        shop: AccountId,
        content: &Content,
        id: PaymentId,
    ) -> Result<Option<Self>, Failure> {
        if !matches!(content.instruction(id), Some(Instruction::RequestPay { .. } | Instruction::Transfer(_))) {
            return Ok(None);
        }
        let payment = content.payments.iter().find(|each| each.id.instruction == id && each.beneficiary == Some(shop));
        let money = payment.map(|payment| money_left(service, payment, content.time)).transpose()?.flatten();
        let mut asset = money.as_ref().map(|money| money.original.asset);
        let part =
            |money: &MoneyLeft| RefundPart::new(RefundTender::Money, Whole(money.left.get()), money.is_refundable);
        let mut all = Vec::from_iter(money.as_ref().map(part));
        let earlier = content.instructions.iter().take(usize::from(id.instruction)).rev();
        let redeeming =
            earlier.filter(|each| !matches!(each, Instruction::VoucherShow { .. } | Instruction::Idempotency(_)));
        for (code, _) in redeeming.map_while(redeemed_by) {
            let Some(StateValue::Shown(state)) = service.shared.store.state(&StateKey::Shown(code))? else { continue };
            let (Shown::Redeemed(redemption) | Shown::Reversed(redemption)) = &state.shown else { continue };
            let terms = kind_of(service, state.asset)?.terms;
            if (redemption.by, redemption.at) != (shop, content.time)
                || *asset.get_or_insert(terms.currency) != terms.currency
            {
                continue;
            }
            let is_divisible =
                terms.worth == Worth::Balance && service.shared.epoch().terms.parameters.protocol >= CARDS_SINCE;
            let tender = if is_divisible { RefundTender::GiftCard } else { RefundTender::Voucher };
            let left = if matches!(state.shown, Shown::Redeemed(_)) { redemption.paid.get() } else { 0 };
            // An expired voucher would give the customer nothing.
            let is_refundable = clock::now() < redemption.at.saturating_add(terms.reversible).min(terms.until);
            let mut part = RefundPart::new(tender, Whole(left), is_refundable);
            part.name = Some(asset_of(service, state.asset)?.name.to_string());
            part.code = Some(PublicKeyText(code));
            all.push(part);
        }
        Ok(asset.map(|asset| Self { asset, all, money }))
    }

    fn instruction(&self, part: &RefundPart) -> Option<Instruction> {
        let amount = Some(Amount::new(part.amount.0)).filter(|amount| !amount.is_zero())?;
        Some(match (&part.code, part.tender) {
            (Some(code), RefundTender::GiftCard) => {
                card::Instruction::Refund { code: code.0, amount, paid: Amount::new(part.left.0) }.into()
            }
            (Some(code), _) => Instruction::VoucherReverse { code: code.0 },
            (None, _) => {
                let money = self.money.as_ref()?;
                let action = Action::Return { amount, sequence: money.sequence.saturating_add(1) };
                let (code, reason) = Default::default();
                payment_return::Instruction { original: money.original.clone(), action, code, reason }.into()
            }
        })
    }
}

/// The caller's key, and a second one that only the same request claims.
fn claims_of(query: &RefundPlanQuery) -> Option<[idempotency::Instruction; 2]> {
    let key = query.idempotency_key.as_ref()?.0.clone();
    let request = ("refund", key.as_str(), query.payment.0, query.amount.map(|amount| amount.0));
    let fingerprint = hash::hash_of(Context::Name, &request).to_string().parse().ok()?;
    let (by, date) = (Actor::Account(query.account.0), query.key_date.as_ref().map(|date| date.0));
    Some([key, fingerprint].map(|key| idempotency::Instruction::new(by, date, key)))
}

/// Says what a shop has to send to refund all or some of a payment.
pub async fn plan_refund(service: Arc<Service>, query: RefundPlanQuery) -> Result<RefundPlan, Failure> {
    if query.key_date.is_some() && query.idempotency_key.is_none() {
        return Err(Failure::malformed("key_date: it needs `idempotency_key`").with_field("key_date"));
    }
    let read = move |service: &Service| {
        // The parts are read first: a refund that is applied in between then shows as done, and not as too much.
        let (shop, id) = (query.account.0, query.payment.0);
        let unknown =
            || Failure::not_found(format!("payment: this node has no such payment to {shop}")).with_field("payment");
        let content =
            Content::read(service, id.transaction)?.ok_or_else(|| unknown().with_hint(MISSING_HISTORY_HINT))?;
        let mut parts = Parts::of(service, shop, &content, id)?.ok_or_else(unknown)?;
        let mut plan = RefundPlan::default();
        plan.asset = parts.asset.to_string();
        plan.decimals = asset_of(service, parts.asset)?.decimals;
        plan.refundable = Whole(refundable(&parts.all));
        let claims = claims_of(&query);
        if let Some([key, fingerprint]) = &claims
            && let Some(first) = service.first_use(key)?
        {
            let is_repeat = service.first_use(fingerprint)? == Some(first);
            plan.status = if is_repeat { RefundPlanStatus::Done } else { RefundPlanStatus::KeyConflict };
            plan.transaction = Some(DigestText(first.0));
        } else {
            plan.status = share_refund(&mut parts.all, query.amount.map(|amount| amount.0));
        }
        if plan.status == RefundPlanStatus::Ready {
            let refunds = parts.all.iter().filter_map(|part| parts.instruction(part));
            let instructions: Vec<Instruction> = claims.into_iter().flatten().map(Into::into).chain(refunds).collect();
            plan.instructions = instructions.iter().map(InstructionFields::from).collect();
            let list = List::<Instruction, INSTRUCTIONS_MAX>::try_from(instructions).ok();
            plan.encoded = list.map(|list| hex::encode(codec::encode(&list)));
        }
        plan.parts = parts.all;
        Ok(plan)
    };
    service.long_read(read).await
}
