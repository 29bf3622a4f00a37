//! The lines that transactions add to a shop's books.

mod vouchers;

use super::point_records::{value_of, values_of};
use super::tills::Tills;
use super::too_many;
use crate::Service;
use crate::billing::fees::offers::offers_of;
use crate::failure::Failure;
use crate::history::bookings::{BookingReader, Posted};
use crate::history::references::redeemed_by;
use crate::objects::vouchers::asset_of;
use crate::statuses::tracking::Place;
use std::cell::Cell;
use std::collections::BTreeSet;
use std::ops::Range;
use syndic_api_schema::number::Whole;
use syndic_api_schema::points::{AWARD_RUN, PointsValue};
use syndic_api_schema::shop_report::{PointsWorth, REPORT_READS_MAX, SaleChannel, SaleTender, ShopLine, ShopLineKind};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_rules::sale_numbers::{sale_number, tag_in};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetKind;
use syndic_types::families::staff::is_internal;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::{Height, Timestamp};
use syndic_types::payment_record::{Payment, PaymentKind};
use syndic_types::receipt::Outcome;
use syndic_types::request::PaymentRequest;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Through how many returns of returns a sale is followed.
const RETURNS_MAX: u8 = 8;

/// An applied transaction.
pub(super) struct Content {
    pub(super) id: TransactionId,
    pub(super) time: Timestamp,
    pub(super) instructions: Vec<Instruction>,
    pub(super) payments: Vec<Payment>,
}

impl Content {
    pub(super) fn of(posted: &Posted<'_>) -> Option<Self> {
        let is_applied = matches!(posted.receipt.outcome, Outcome::Applied { .. });
        let (instructions, payments) =
            if is_applied { (posted.instructions?.to_vec(), posted.payments()?) } else { Default::default() };
        Some(Self { id: posted.receipt.transaction, time: posted.block.timestamp, instructions, payments })
    }

    /// None if this node lacks the transaction.
    pub(super) fn read(service: &Service, id: TransactionId) -> Result<Option<Self>, Failure> {
        let kept = service.heights_kept()?;
        let Some(at) = service.locate(&id)?.filter(|at| kept.contains(&at.height)) else { return Ok(None) };
        Ok(BookingReader::new(service).any_at((at.height, at.position), Self::of)?.flatten())
    }

    /// The last instruction of a payment in several parts: it pays money, points or a request after redemptions, or money after points.
    pub(super) fn combined_payment(&self) -> Option<PaymentId> {
        let id = |index: usize| Some(PaymentId { transaction: self.id, instruction: u8::try_from(index).ok()? });
        let mut all = (0..self.instructions.len()).filter_map(id);
        let Some(first) = self.instructions.iter().position(|each| redeemed_by(each).is_some()) else {
            return all.find(|id| self.other_asset_before(*id).is_some());
        };
        let pays = |id: &PaymentId| {
            matches!(self.instruction(*id), Some(Instruction::RequestPay { .. } | Instruction::Transfer(_)))
        };
        let mut later = all.skip(first);
        let paying = later.find(pays)?;
        Some(later.next().filter(|next| self.other_asset_before(*next).is_some()).unwrap_or(paying))
    }

    /// The transfer that directly precedes a till's transfer, between the same accounts and for the same sale, in another asset.
    pub(super) fn other_asset_before(&self, id: PaymentId) -> Option<&Payment> {
        let transfer = |index: u8| {
            let id = PaymentId { instruction: index, ..id };
            let is_transfer = matches!(self.instruction(id), Some(Instruction::Transfer(_)));
            self.payments.iter().find(|each| is_transfer && each.id.instruction == id)
        };
        let (own, earlier) = (transfer(id.instruction)?, transfer(id.instruction.checked_sub(1)?)?);
        let sale = |each: &Payment| (each.originator, each.beneficiary, each.references.remittance.clone());
        (is_at_till(own) && sale(own) == sale(earlier) && own.asset != earlier.asset).then_some(earlier)
    }

    pub(super) fn instruction(&self, id: PaymentId) -> Option<&Instruction> {
        self.instructions.get(usize::from(id.instruction))
    }
}

/// Where a sale was made, and its number.
#[derive(Clone)]
struct Origin {
    channel: SaleChannel,
    sale: Option<String>,
    till: Option<String>,
}

impl Origin {
    fn write_to(self, line: &mut ShopLine) {
        line.channel = Some(self.channel);
        line.sale = self.sale;
        line.till = self.till;
    }
}

/// Reads one shop's lines.
pub(super) struct LedgerLines<'a> {
    service: &'a Service,
    shop: AccountId,
    pub(super) tills: Tills,
    fee_accounts: BTreeSet<AccountId>,
    values: Vec<(u64, Option<PointsValue>)>,
    /// Whether a transaction, or a gift card that it names, could not be read.
    pub(super) is_incomplete: Cell<bool>,
}

impl<'a> LedgerLines<'a> {
    pub(super) fn new(service: &'a Service, shop: AccountId) -> Result<Self, Failure> {
        let (offers, _) = offers_of(&service.shared.store.snapshot()?, shop.institution)?;
        let fee_accounts = offers.iter().map(|each| each.offer.account).collect();
        let (tills, values) = (Tills::of(service, shop)?, values_of(service, shop)?);
        Ok(Self { service, shop, tills, fee_accounts, values, is_incomplete: Cell::new(false) })
    }

    /// This node's blocks of a period.
    pub(super) fn heights(&self, period: &Range<u64>) -> Result<Range<Height>, Failure> {
        let service = self.service;
        let origin = service.shared.store.history_start()?;
        if origin.is_some_and(|origin| origin.timestamp.get() >= period.start) {
            self.is_incomplete.set(true);
        }
        let kept = service.heights_kept()?;
        let first = |time: u64| service.first_height_from(Timestamp::new(time), &kept);
        Ok(first(period.start)?..first(period.end)?)
    }

    /// The lines of a period, oldest first.
    pub(super) fn of_period(&self, period: &Range<u64>) -> Result<Vec<ShopLine>, Failure> {
        let mut lines = self.at(&self.places(period)?)?;
        let Some(start) = self.start_of_forgotten_sales(&lines)? else { return Ok(lines) };
        let earlier = self.at(&self.places(&(start..period.start))?)?;
        let count = earlier.len();
        lines.splice(0..0, earlier);
        self.limit_forgotten_discounts(&mut lines)?;
        Ok(lines.split_off(count))
    }

    fn places(&self, period: &Range<u64>) -> Result<Vec<Place>, Failure> {
        let heights = self.heights(period)?;
        let store = self.service.indexed_store()?;
        let (mut places, mut from) = (Vec::new(), heights.start);
        while from < heights.end {
            let page = store.history_from(&self.shop, from, 1_000)?;
            from = page.last().map_or(heights.end, |(height, _)| height.saturating_add(1));
            places.extend(page.into_iter().filter(|(height, _)| heights.contains(height)));
            if places.len() > REPORT_READS_MAX {
                return Err(too_many("transactions"));
            }
        }
        Ok(places)
    }

    pub(super) fn at(&self, places: &[Place]) -> Result<Vec<ShopLine>, Failure> {
        let mut reader = BookingReader::new(self.service);
        let mut lines = Vec::new();
        for place in places {
            match reader.any_at(*place, Content::of)?.flatten() {
                Some(content) => lines.extend(self.lines_of(&content, RETURNS_MAX)?),
                None => self.is_incomplete.set(true),
            }
        }
        Ok(lines)
    }

    fn lines_of(&self, content: &Content, depth: u8) -> Result<Vec<ShopLine>, Failure> {
        let mut lines = self.card_lines(content)?;
        for payment in &content.payments {
            let purpose = content.instruction(payment.id.instruction).and_then(Instruction::purpose);
            lines.extend(match purpose.map(|purpose| purpose.kind) {
                Some(PaymentKind::Voucher) => self.redemption(content, payment)?,
                Some(PaymentKind::VoucherReversal) => self.reversal(content, payment, depth)?,
                _ => self.payment(content, payment, depth)?,
            });
        }
        Ok(lines)
    }

    /// The shop's line for the payment that another gives back. The outer option is none if this node lacks its transaction.
    fn original(&self, payment: &Payment, depth: u8) -> Result<Option<Option<ShopLine>>, Failure> {
        let Some((id, depth)) = payment.references.original.zip(depth.checked_sub(1)) else { return Ok(None) };
        let Some(mut content) = Content::read(self.service, id.transaction)? else { return Ok(None) };
        let part = payment.references.original_part;
        let other = [payment.originator, payment.beneficiary].into_iter().flatten().find(|each| *each != self.shop);
        let is_named = |each: &Payment| {
            let is_between = [each.originator, each.beneficiary].contains(&other) || payment.kind == PaymentKind::Mint;
            each.id.instruction == id && part.is_none_or(|part| part == each.id.part) && is_between
        };
        let is_redemption = content.instruction(id).and_then(redeemed_by).is_some();
        content.payments.retain(|each| if is_redemption { each.id.instruction == id } else { is_named(each) });
        let prefix = format!("{id}.");
        Ok(Some(self.lines_of(&content, depth)?.into_iter().find(|line| line.id.starts_with(&prefix))))
    }

    /// Where a request was made. `sale` stands in for its reference if this node has neither its state nor its transaction.
    fn origin_of_request(&self, id: PaymentId, sale: Option<String>) -> Result<Origin, Failure> {
        let read = |request: &PaymentRequest| {
            sale_number(Some(request.reference.as_str()), Some(request.note.as_str())).map(str::to_owned)
        };
        let sale = match self.service.shared.store.state(&StateKey::Request(id))? {
            Some(StateValue::Request(state)) => read(&state.request),
            _ => match Content::read(self.service, id.transaction)?.as_ref().and_then(|own| own.instruction(id)) {
                Some(Instruction::RequestCreate(request)) => read(request),
                _ => sale,
            },
        };
        let till = sale.as_deref().and_then(tag_in);
        Ok(Origin { channel: if till.is_some() { SaleChannel::Till } else { SaleChannel::Online }, sale, till })
    }

    fn origin_of_sale(&self, content: &Content, payment: &Payment, sale: Option<String>) -> Result<Origin, Failure> {
        if let Some(Instruction::RequestPay { request, .. }) = content.instruction(payment.id.instruction) {
            return self.origin_of_request(*request, sale);
        }
        let till = sale.as_deref().and_then(tag_in);
        let channel = match payment.kind {
            PaymentKind::Offer | PaymentKind::Auction => SaleChannel::Market,
            PaymentKind::DirectDebit => SaleChannel::DirectDebit,
            PaymentKind::Hold => SaleChannel::Online,
            _ if till.is_some() => SaleChannel::Till,
            PaymentKind::Request => SaleChannel::Online,
            _ => SaleChannel::Transfer,
        };
        Ok(Origin { channel, sale, till })
    }

    fn payment(&self, content: &Content, payment: &Payment, depth: u8) -> Result<Option<ShopLine>, Failure> {
        let is_credit = payment.beneficiary == Some(self.shop);
        if !is_credit && payment.originator != Some(self.shop) {
            return Ok(None);
        }
        let other = if is_credit { payment.originator } else { payment.beneficiary };
        // A conversion takes another asset than it delivers.
        let leg = payment.legs.first().filter(|_| !is_credit);
        let (asset, amount) = leg.map_or((payment.asset, payment.amount), |leg| (leg.asset, leg.amount));
        let asset_kind = asset_of(self.service, asset)?.kind;
        if asset_kind == AssetKind::Voucher {
            return self.sold_on_market(content, payment);
        }
        let kind = if is_credit { ShopLineKind::Received } else { ShopLineKind::Paid };
        let time = Whole(content.time.get());
        let mut line = ShopLine::new(payment.id.to_string(), time, kind, AssetText(asset), Whole(amount.get()));
        let references = &payment.references;
        line.customer = other.map(AccountText);
        line.sale =
            sale_number(references.end_to_end_id.as_deref(), references.remittance.as_deref()).map(str::to_owned);
        line.end_to_end_id.clone_from(&references.end_to_end_id);
        line.text.clone_from(&references.remittance);
        let order = references.order.as_ref();
        let award = order.filter(|order| asset_kind == AssetKind::Points && order.run.as_str() == AWARD_RUN);
        if other.is_some_and(|other| self.fee_accounts.contains(&other)) {
            line.kind = if is_credit { ShopLineKind::FeesCredited } else { ShopLineKind::FeesPaid };
            line.customer = None;
            // The run of a bill's payment ends with the billing day.
            let day = order.and_then(|order| order.run.as_str().strip_prefix("fees-")?.split_once('-'));
            line.text = day.map(|(_, day)| day.to_owned()).or(line.text);
        } else if matches!(payment.kind, PaymentKind::Return | PaymentKind::DirectDebitRefund) {
            self.classify_return(&mut line, payment, depth)?;
        } else if let Some(order) = award.filter(|_| !is_credit) {
            line.kind = ShopLineKind::PointsAwarded;
            line.order = Some(order.id.as_str().to_owned());
            // The text of an award is the number of its sale.
            line.sale = line.text.take().or(line.sale);
        } else if is_credit && other.is_none_or(is_internal) {
            line.kind = ShopLineKind::Deposit;
            line.customer = None;
        } else if is_credit && other != Some(self.shop) && is_sale(payment) {
            line.kind = ShopLineKind::Sale;
            line.tender = Some(SaleTender::Wallet);
            self.origin_of_sale(content, payment, line.sale.take())?.write_to(&mut line);
            // A refund cannot take back what the market has delivered.
            if line.channel != Some(SaleChannel::Market) {
                line.refundable = self.refundable(content, payment)?;
            }
            let value =
                value_of(&self.values, payment, content.time).filter(|_| line.channel == Some(SaleChannel::Till));
            let worth = |value| Whole(syndic_rules::points::worth(value, amount.get()));
            line.worth = value.map(|value| PointsWorth::new(value.currency.clone(), worth(value)));
            let own = payment.id.instruction;
            let is_part = |id: &PaymentId| {
                *id == own
                    || (value.is_some() && content.other_asset_before(*id).is_some_and(|each| each.id == payment.id))
            };
            let combined = content.combined_payment().filter(is_part).or(value.map(|_| own));
            line.combined_payment = combined.map(|id| id.to_string());
        }
        line.text = line.text.take().filter(|text| Some(text) != line.sale.as_ref());
        let is_other = matches!(line.kind, ShopLineKind::Received | ShopLineKind::Paid | ShopLineKind::Deposit);
        Ok((asset_kind == AssetKind::Currency || !is_other).then_some(line))
    }

    /// A return is a refund only if it gives back a sale. One of a payment that this node lacks counts as a refund.
    fn classify_return(&self, line: &mut ShopLine, payment: &Payment, depth: u8) -> Result<(), Failure> {
        let is_credit = line.kind == ShopLineKind::Received;
        let Some(original) = self.original(payment, depth)? else {
            if !is_credit {
                line.kind = ShopLineKind::Refund;
                line.tender = Some(SaleTender::Wallet);
                line.channel = Some(SaleChannel::Transfer);
            }
            return Ok(());
        };
        let Some(original) = original else { return Ok(()) };
        line.kind = match (original.kind, is_credit) {
            (ShopLineKind::Sale | ShopLineKind::RefundReturned, false) => ShopLineKind::Refund,
            (ShopLineKind::Refund, true) => ShopLineKind::RefundReturned,
            (ShopLineKind::PaidToPartner, true) => ShopLineKind::ReturnedByPartner,
            _ => return Ok(()),
        };
        line.worth = original.worth.map(|whole| {
            let share = u128::from(whole.amount.0) * u128::from(line.amount.0) / u128::from(original.amount.0.max(1));
            PointsWorth::new(whole.currency, Whole(u64::try_from(share).unwrap_or(u64::MAX)))
        });
        line.tender = original.tender;
        line.channel = original.channel;
        line.sale = original.sale;
        line.returns = Some(original.id);
        if payment.kind == PaymentKind::Return && !is_credit {
            line.till = self.tills.signer_of(self.service, payment.id.instruction.transaction)?;
        }
        Ok(())
    }

    fn refundable(&self, content: &Content, payment: &Payment) -> Result<Option<Whole>, Failure> {
        let money = super::refund_parts::money_left(self.service, payment, content.time)?;
        Ok(money.filter(|money| money.is_refundable).map(|money| Whole(money.left.get())))
    }
}

/// Whether a transfer has the number of a till's sale.
pub(super) fn is_at_till(payment: &Payment) -> bool {
    let references = &payment.references;
    sale_number(references.end_to_end_id.as_deref(), references.remittance.as_deref()).and_then(tag_in).is_some()
}

/// Gifts, dividends, net settlement and the like are no sales.
fn is_sale(payment: &Payment) -> bool {
    use PaymentKind::{Agreement, Auction, Contract, Conversion, DirectDebit, Hold, Offer, Payout, Request, Split};
    use PaymentKind::{StandingOrder, Transfer};
    let kinds = [
        Agreement,
        Auction,
        Contract,
        Conversion,
        DirectDebit,
        Hold,
        Offer,
        Payout,
        Request,
        Split,
        StandingOrder,
        Transfer,
    ];
    kinds.contains(&payment.kind) && !payment.is_to_customer
}
