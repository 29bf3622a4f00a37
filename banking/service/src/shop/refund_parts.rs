//! The parts of a payment that vouchers, gift cards, points and money made together, and the instruction that gives each back.

use super::ledger_lines::{Content, is_at_till};
use super::point_records::{value_of, values_of};
use crate::Service;
use crate::failure::Failure;
use crate::history::references::redeemed_by;
use crate::objects::vouchers::{asset_of, kind_of};
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::PointsValue;
use syndic_api_schema::tenders::{RefundPart, RefundPoints, RefundTender};
use syndic_api_schema::text::PublicKeyText;
use syndic_node_core::process::clock;
use syndic_rules::points::worth;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::card;
use syndic_types::families::payment::REASON_BYTES_MAX;
use syndic_types::families::payment_return::{self, Action, Original, REASON_CODE_BYTES_MAX};
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::Payment;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Shown, Worth};

/// The first protocol in which a return can name its part.
const PARTS_SINCE: u32 = 4;
/// The first protocol in which a part of a gift card's payment can be refunded.
const CARDS_SINCE: u32 = 5;

/// The reason code and the public words of a return.
pub(super) type Reason = (Text<REASON_CODE_BYTES_MAX>, Text<REASON_BYTES_MAX>);

/// What the ledger still lets a payee return of a payment.
pub(super) struct MoneyLeft {
    pub(super) original: Original,
    /// Set if its returns must name it among several payments of its instruction.
    pub(super) part: Option<u16>,
    pub(super) left: Amount,
    /// The number of the last return.
    pub(super) sequence: u32,
    pub(super) is_refundable: bool,
}

pub(super) fn money_left(service: &Service, payment: &Payment, time: Timestamp) -> Result<Option<MoneyLeft>, Failure> {
    let Some(original) = payment.original(time) else { return Ok(None) };
    let epoch = service.shared.epoch();
    let part = (payment.is_repeat && epoch.terms.parameters.protocol >= PARTS_SINCE).then_some(payment.id.part);
    let key = part.map_or_else(|| original.key(), |part| payment_return::Key::of_part(&original, part));
    let (returned, sequence) = match service.shared.store.state(&StateKey::PaymentReturn(key))? {
        Some(StateValue::PaymentReturn(state)) => (state.returned, state.sequence),
        _ => (Amount::ZERO, 0),
    };
    let is_refundable = clock::now() < time.saturating_add(epoch.terms.parameters.order_retention);
    let left = original.amount.saturating_sub(returned.get());
    Ok(Some(MoneyLeft { original, part, left, sequence, is_refundable }))
}

impl MoneyLeft {
    /// A payment that has no returns yet.
    pub(super) const fn whole(original: Original) -> Self {
        Self { left: original.amount, original, part: None, sequence: 0, is_refundable: true }
    }

    pub(super) fn numbered(
        &self,
        amount: Amount,
        sequence: u32,
        (code, reason): Reason,
    ) -> payment_return::Instruction {
        let action = match self.part {
            Some(part) => Action::ReturnPart { part, amount, sequence },
            None => Action::Return { amount, sequence },
        };
        payment_return::Instruction { original: self.original.clone(), action, code, reason }
    }

    pub(super) fn next_return(&self, amount: Amount, reason: Reason) -> Instruction {
        self.numbered(amount, self.sequence.saturating_add(1), reason).into()
    }
}

/// The parts of one payment to a shop.
pub(super) struct Parts {
    /// The instruction that paid last.
    pub(super) id: PaymentId,
    pub(super) asset: AssetCode,
    pub(super) all: Vec<RefundPart>,
    pub(super) money: Option<MoneyLeft>,
    points: Option<MoneyLeft>,
}

impl Parts {
    /// One payment, without what paid together with it.
    pub(super) fn alone(service: &Service, content: &Content, payment: &Payment) -> Result<Option<Self>, Failure> {
        Ok(money_left(service, payment, content.time)?.map(|money| Self {
            id: payment.id.instruction,
            asset: money.original.asset,
            all: vec![RefundPart::new(RefundTender::Money, Whole(money.left.get()), money.is_refundable)],
            money: Some(money),
            points: None,
        }))
    }

    /// The parts that an instruction and those before it paid. It has no `payment` if vouchers paid all of a request.
    pub(super) fn of(
        service: &Service,
        shop: AccountId,
        content: &Content,
        (id, payment): (PaymentId, Option<&Payment>),
    ) -> Result<Option<Self>, Failure> {
        if let Some((code, _)) = content.instruction(id).and_then(redeemed_by) {
            // A fund's money for a voucher is no payment of the customer: the voucher goes back with the rest of its sale.
            let whole = content.combined_payment().map(|last| Self::ending_with(service, shop, content, last));
            let has_voucher = |parts: &Self| parts.all.iter().any(|part| part.code == Some(PublicKeyText(code)));
            return Ok(whole.transpose()?.flatten().filter(has_voucher));
        }
        let mut parts = payment.map(|payment| Self::alone(service, content, payment)).transpose()?.flatten();
        if !matches!(content.instruction(id), Some(Instruction::RequestPay { .. } | Instruction::Transfer(_))) {
            return Ok(parts);
        }
        let mut first = id.instruction;
        if let (Some(payment), Some(parts)) = (payment, &mut parts)
            && is_at_till(payment)
        {
            let values = values_of(service, shop)?;
            let value = |payment| value_of(&values, payment, content.time);
            if let Some(value) = value(payment) {
                let is_followed =
                    |last: &PaymentId| content.other_asset_before(*last).is_some_and(|own| own.id == payment.id);
                if let Some(last) = content.combined_payment().filter(is_followed) {
                    return Ok(Self::ending_with(service, shop, content, last)?.filter(|all| all.points.is_some()));
                }
                // Points paid all that the vouchers left.
                (parts.asset, parts.money, parts.all) = (value.currency.0, None, Vec::new());
                parts.add_points(service, content, payment, value)?;
            } else if let Some(earlier) = content.other_asset_before(id)
                && let Some(value) = value(earlier).filter(|value| value.currency.0 == parts.asset)
            {
                first = earlier.id.instruction.instruction;
                parts.add_points(service, content, earlier, value)?;
            }
        }
        let earlier = content.instructions.iter().take(usize::from(first)).rev();
        let redeeming =
            earlier.filter(|each| !matches!(each, Instruction::VoucherShow { .. } | Instruction::Idempotency(_)));
        for (code, _) in redeeming.map_while(redeemed_by) {
            let Some(StateValue::Shown(state)) = service.shared.store.state(&StateKey::Shown(code))? else { continue };
            let (Shown::Redeemed(redemption) | Shown::Reversed(redemption)) = &state.shown else { continue };
            let terms = kind_of(service, state.asset)?.terms;
            if (redemption.by, redemption.at) != (shop, content.time) {
                continue;
            }
            let only_vouchers = || Self { id, asset: terms.currency, all: Vec::new(), money: None, points: None };
            let parts = parts.get_or_insert_with(only_vouchers);
            if parts.asset != terms.currency {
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
            parts.all.push(part);
        }
        Ok(parts)
    }

    fn ending_with(
        service: &Service,
        shop: AccountId,
        content: &Content,
        last: PaymentId,
    ) -> Result<Option<Self>, Failure> {
        let payment =
            content.payments.iter().find(|each| each.id.instruction == last && each.beneficiary == Some(shop));
        Self::of(service, shop, content, (last, payment))
    }

    fn add_points(
        &mut self,
        service: &Service,
        content: &Content,
        payment: &Payment,
        value: &PointsValue,
    ) -> Result<(), Failure> {
        self.points = money_left(service, payment, content.time)?;
        let Some(own) = &self.points else { return Ok(()) };
        let state = asset_of(service, payment.asset)?;
        let mut part = RefundPart::new(RefundTender::Money, Whole(worth(value, own.left.get())), own.is_refundable);
        part.name = Some(state.name.to_string());
        let points = part.points.insert(RefundPoints::default());
        points.asset = payment.asset.to_string();
        points.decimals = state.decimals;
        points.left = Whole(own.left.get());
        (points.step_points, points.step_amount) = (value.step_points, value.step_amount);
        self.all.push(part);
        Ok(())
    }

    /// The unrefunded amount of all parts, including those whose time for refunds has ended.
    pub(super) fn left(&self) -> u64 {
        self.all.iter().map(|part| part.left.0).fold(0, u64::saturating_add)
    }

    /// The instructions that give each part its share.
    pub(super) fn instructions(&self, reason: &Reason) -> Vec<Instruction> {
        let instruction = |part: &RefundPart| {
            let amount = Some(Amount::new(part.amount.0)).filter(|amount| !amount.is_zero())?;
            Some(match (&part.code, &part.points) {
                (Some(code), _) if part.tender == RefundTender::GiftCard => {
                    card::Instruction::Refund { code: code.0, amount, paid: Amount::new(part.left.0) }.into()
                }
                (Some(code), _) => Instruction::VoucherReverse { code: code.0 },
                (None, Some(points)) => self.points.as_ref()?.next_return(Amount::new(points.amount.0), reason.clone()),
                (None, None) => self.money.as_ref()?.next_return(amount, reason.clone()),
            })
        };
        self.all.iter().filter_map(instruction).collect()
    }
}
