//! The lines of redemptions, their reversals, and gift cards.

use super::{Content, LedgerLines, Origin};
use crate::failure::Failure;
use crate::history::references::redeemed_by;
use crate::objects::cards::paper_of;
use crate::objects::vouchers::{asset_of, kind_of};
use crate::shop::tills::{sale_in_note, tag_of};
use crate::shop::{given, papers_of};
use std::collections::{BTreeMap, BTreeSet};
use syndic_api_schema::number::Whole;
use syndic_api_schema::shop_report::{SaleChannel, SaleTender, ShopLine, ShopLineKind};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_rules::sale_numbers::tag_in;
use syndic_types::asset::AssetCode;
use syndic_types::families::{card, idempotency};
use syndic_types::instruction::{Actor, FamilyInstruction, Instruction};
use syndic_types::numbers::Amount;
use syndic_types::payment_record::{Payment, PaymentKind};
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{Redemption, SALE_MILLISECONDS, Shown, ShownCode, VoucherTerms, Worth};

/// The beginning of the idempotency key with which the desk cancels a card for cash. The end of the card's key follows.
const CASH_KEY_PREFIX: &str = "card-cash:";
const CASH_KEY_END: usize = 24;

impl LedgerLines<'_> {
    /// A line about a voucher, in its currency.
    fn voucher_line(
        &self,
        (id, content): (String, &Content),
        kind: ShopLineKind,
        (asset, terms): (AssetCode, &VoucherTerms),
        amount: Amount,
    ) -> Result<ShopLine, Failure> {
        let mut line =
            ShopLine::new(id, Whole(content.time.get()), kind, AssetText(terms.currency), Whole(amount.get()));
        line.voucher = Some(AssetText(asset));
        line.name = Some(asset_of(self.service, asset)?.name.to_string());
        line.is_gift_card = Some(terms.worth == Worth::Balance);
        Ok(line)
    }

    /// The last redemption with a code, while the state has it.
    fn stored_redemption(&self, code: ShownCode) -> Result<Option<Redemption>, Failure> {
        let Some(StateValue::Shown(state)) = self.service.shared.store.state(&StateKey::Shown(code))? else {
            return Ok(None);
        };
        Ok(if let Shown::Redeemed(own) | Shown::Reversed(own) = state.shown { Some(own) } else { None })
    }

    /// The line of a redemption. Of its payments, the burn stands for all.
    pub(super) fn redemption(&self, content: &Content, burn: &Payment) -> Result<Option<ShopLine>, Failure> {
        let Some(instruction) = content.instruction(burn.id.instruction).filter(|_| burn.kind == PaymentKind::Burn)
        else {
            return Ok(None);
        };
        let ((Instruction::VoucherAccept { by, spend, .. }, _)
        | (_, FamilyInstruction::Card(card::Instruction::Pay { by, spend, .. }))) = (instruction, instruction.family())
        else {
            return Ok(None);
        };
        let terms = kind_of(self.service, burn.asset)?.terms;
        let Some((code, sale)) = redeemed_by(instruction).filter(|_| [*by, terms.fund].contains(&self.shop)) else {
            return Ok(None);
        };
        let paid = match (reimbursement(content, burn), terms.worth) {
            (Some(money), _) => money,
            (None, Worth::Balance) => burn.amount,
            // `limit_forgotten_discounts` corrects one that was not the first of its sale.
            (None, _) => match self.stored_redemption(code)?.filter(|own| own.at == content.time) {
                Some(own) => own.paid,
                None => terms.worth_of(burn.amount, *spend),
            },
        };
        let kind = match (*by == self.shop, terms.fund == self.shop) {
            (true, false) => ShopLineKind::Sale,
            (false, _) => ShopLineKind::PaidToPartner,
            (true, true) if terms.worth == Worth::Balance => ShopLineKind::CardSpent,
            (true, true) => ShopLineKind::Discount,
        };
        let mut line = self.voucher_line((burn.id.to_string(), content), kind, (burn.asset, &terms), paid)?;
        line.tender = (kind == ShopLineKind::Sale).then_some(SaleTender::Partner);
        line.partner = [*by, terms.fund].into_iter().find(|each| *each != self.shop).map(AccountText);
        // A printed card's holder is the shop that sold it.
        line.customer = burn.originator.filter(|holder| *holder != terms.fund).map(AccountText);
        line.code = Some(code.to_string());
        line.bill = Some(Whole(spend.get()));
        line.sale = given(sale);
        if *by == self.shop {
            let combined = content.combined_payment();
            line.combined_payment = combined.map(|id| id.to_string());
            match combined.and_then(|id| content.instruction(id)) {
                Some(Instruction::RequestPay { request, .. }) => self.origin_of_request(*request, given(sale))?,
                _ => Origin { channel: SaleChannel::Till, sale: given(sale), till: tag_in(sale) },
            }
            .write_to(&mut line);
        }
        Ok(Some(line))
    }

    /// Whether the state has forgotten the redemption of a line.
    fn is_forgotten(&self, line: &ShopLine) -> Result<bool, Failure> {
        let Some(code) = line.code.as_ref().and_then(|code| code.parse().ok()) else { return Ok(false) };
        let is_later = |own: Redemption| own.at.get() > line.time.0;
        Ok(self.stored_redemption(code)?.is_none_or(is_later))
    }

    /// The earliest time at which the sale of a forgotten discount, or of its return, can have begun.
    pub(super) fn start_of_forgotten_sales(&self, lines: &[ShopLine]) -> Result<Option<u64>, Failure> {
        let mut times = Vec::new();
        for line in lines {
            if matches!(line.kind, ShopLineKind::Discount | ShopLineKind::DiscountReturned)
                && self.is_forgotten(line)?
            {
                let original = line.returns.as_ref().and_then(|id| id.split_once(':')?.0.parse().ok());
                let original = original.map(|id| Content::read(self.service, id)).transpose()?.flatten();
                times.push(original.map_or(line.time.0, |content| content.time.get()));
            }
        }
        Ok(times.into_iter().min().map(|time| time.saturating_sub(SALE_MILLISECONDS)))
    }

    /// The state forgets what a discount paid. That then follows from what its sale's earlier vouchers left of the bill.
    pub(super) fn limit_forgotten_discounts(&self, lines: &mut [ShopLine]) -> Result<(), Failure> {
        // When each sale began, and what its vouchers have paid.
        let mut sales: BTreeMap<String, (u64, u64)> = BTreeMap::new();
        let mut redeemed: BTreeMap<String, (String, Whole)> = BTreeMap::new();
        for line in lines {
            if let Some((sale, amount)) = line.returns.as_ref().and_then(|id| redeemed.get(id)) {
                if line.kind == ShopLineKind::DiscountReturned {
                    line.amount = *amount;
                }
                if let Some((_, covered)) = sales.get_mut(sale) {
                    *covered = covered.saturating_sub(line.amount.0);
                }
            }
            let sale = match line.channel {
                Some(SaleChannel::Online) => line.combined_payment.clone(),
                Some(_) => line.sale.clone(),
                None => None,
            };
            let (Some(sale), Some(bill), Some(voucher)) = (sale, line.bill, &line.voucher) else { continue };
            let (began, covered) = sales.entry(sale.clone()).or_default();
            if line.time.0 >= began.saturating_add(SALE_MILLISECONDS) {
                (*began, *covered) = (line.time.0, 0);
            }
            if *covered > 0 && line.kind == ShopLineKind::Discount && self.is_forgotten(line)? {
                let left = Amount::new(bill.0.saturating_sub(*covered));
                line.amount = Whole(kind_of(self.service, voucher.0)?.terms.worth_of(Amount::new(1), left).get());
            }
            *covered = covered.saturating_add(line.amount.0);
            redeemed.insert(line.id.clone(), (sale, line.amount));
        }
        Ok(())
    }

    /// The line of a reversal, or of a refund to a gift card. Of its payments, the mint stands for all.
    pub(super) fn reversal(&self, content: &Content, mint: &Payment, depth: u8) -> Result<Option<ShopLine>, Failure> {
        let Some(instruction) = content.instruction(mint.id.instruction).filter(|_| mint.kind == PaymentKind::Mint)
        else {
            return Ok(None);
        };
        let ((Instruction::VoucherReverse { code }, _)
        | (_, FamilyInstruction::Card(card::Instruction::Refund { code, .. }))) = (instruction, instruction.family())
        else {
            return Ok(None);
        };
        let terms = kind_of(self.service, mint.asset)?.terms;
        let mut own = content.payments.iter().filter(|each| each.id.instruction == mint.id.instruction);
        let merchant = own.find(|each| each.kind == PaymentKind::VoucherReversal).and_then(|each| each.originator);
        let merchant = merchant.unwrap_or(terms.fund);
        let kind = match (merchant == self.shop, terms.fund == self.shop) {
            (false, false) => return Ok(None),
            (true, false) => ShopLineKind::Refund,
            (false, true) => ShopLineKind::ReturnedByPartner,
            (true, true) if terms.worth == Worth::Balance => ShopLineKind::CardRefund,
            (true, true) => ShopLineKind::DiscountReturned,
        };
        let original = self.original(mint, depth)?.flatten();
        let amount = match (reimbursement(content, mint), terms.worth, &original) {
            (Some(money), ..) => money,
            (None, Worth::Balance, _) => mint.amount,
            (None, _, Some(original)) => Amount::new(original.amount.0),
            (None, _, None) => self.stored_redemption(*code)?.map_or(Amount::ZERO, |own| own.paid),
        };
        let mut line = self.voucher_line((mint.id.to_string(), content), kind, (mint.asset, &terms), amount)?;
        line.tender = (kind == ShopLineKind::Refund).then_some(SaleTender::Partner);
        line.partner = [merchant, terms.fund].into_iter().find(|each| *each != self.shop).map(AccountText);
        line.customer = mint.beneficiary.filter(|holder| *holder != terms.fund).map(AccountText);
        line.code = Some(code.to_string());
        line.sale.clone_from(&mint.references.end_to_end_id);
        if merchant == self.shop {
            line.channel = Some(SaleChannel::Till);
            line.till = self.tills.signer_of(self.service, content.id)?;
        }
        if let Some(original) = original {
            line.channel = original.channel;
            line.sale = original.sale;
            line.returns = Some(original.id);
        }
        Ok(Some(line))
    }

    /// The shop's own gift cards that an offer or an auction delivered.
    pub(super) fn sold_on_market(&self, content: &Content, payment: &Payment) -> Result<Option<ShopLine>, Failure> {
        let is_delivery =
            matches!(payment.kind, PaymentKind::Offer | PaymentKind::Auction) && payment.originator == Some(self.shop);
        let Some(StateValue::VoucherTerms(kind)) =
            self.service.shared.store.state(&StateKey::VoucherTerms(payment.asset))?
        else {
            return Ok(None);
        };
        if !is_delivery || kind.terms.fund != self.shop || kind.terms.worth != Worth::Balance {
            return Ok(None);
        }
        let name = (payment.id.to_string(), content);
        let mut line = self.voucher_line(name, ShopLineKind::CardSold, (payment.asset, &kind.terms), payment.amount)?;
        line.channel = Some(SaleChannel::Market);
        line.customer = payment.beneficiary.map(AccountText);
        Ok(Some(line))
    }

    /// A link that gives one gift card, as a card.
    fn link_as_card(&self, key: PublicKey) -> Result<Option<card::Paper>, Failure> {
        let Some(StateValue::Gift(gift)) = self.service.shared.store.state(&StateKey::Gift(key))? else {
            return Ok(None);
        };
        let Some(StateValue::VoucherTerms(kind)) =
            self.service.shared.store.state(&StateKey::VoucherTerms(gift.asset))?
        else {
            return Ok(None);
        };
        // A till sells a link also where such limits rule out a printed card.
        Ok(card::Paper::of_gift(key, &gift, &VoucherTerms { per_holder: None, passes: None, ..kind.terms }))
    }

    /// The cards that tills issued, and the cancelled ones. Only a till's record says that a card was paid for.
    pub(super) fn card_lines(&self, content: &Content) -> Result<Vec<ShopLine>, Failure> {
        let mut lines = Vec::new();
        for (index, instruction) in content.instructions.iter().enumerate() {
            let (key, kind, stated) = match (instruction, instruction.family()) {
                (_, FamilyInstruction::Card(card::Instruction::Issue { card, amount, till: Some(_), .. })) => {
                    (*card, ShopLineKind::CardUnrecorded, Some(*amount))
                }
                (_, FamilyInstruction::Card(card::Instruction::Cancel { card, left })) => {
                    (*card, ShopLineKind::CardCancelled, Some(*left))
                }
                // The desk pays a card out in this way if it was sold as a link.
                (Instruction::GiftReturn { gift }, _) if is_for_cash(content, *gift) => {
                    (*gift, ShopLineKind::CardCancelled, None)
                }
                _ => continue,
            };
            let paper = if stated.is_some() { paper_of(self.service, key)? } else { self.link_as_card(key)? };
            // The state deletes a card some time after it has expired.
            if paper.is_none() {
                self.is_incomplete.set(true);
            }
            let Some(paper) = paper.filter(|paper| paper.from == self.shop) else { continue };
            let amount = stated.unwrap_or(paper.left);
            let terms = kind_of(self.service, paper.asset)?.terms;
            let id = format!("{}:{index}", content.id);
            let mut line = self.voucher_line((id.clone(), content), kind, (paper.asset, &terms), amount)?;
            let sale = sale_in_note(paper.note.as_str());
            line.sale = given(sale);
            line.channel = Some(SaleChannel::Till);
            line.code = Some(key.to_string());
            if kind == ShopLineKind::CardUnrecorded {
                line.till = tag_in(sale).or(paper.till.map(|till| tag_of(&till.to_string())));
            } else if is_for_cash(content, key) {
                let mut cash = line.clone();
                cash.id = format!("{id}:cash");
                cash.kind = ShopLineKind::Refund;
                cash.tender = Some(SaleTender::Cash);
                lines.push(cash);
            }
            // A card that no till sold was never counted.
            if paper.till.is_some() || tag_in(sale).is_some() {
                lines.push(line);
            }
        }
        Ok(lines)
    }

    /// The cash that the desk handed back for gift cards, as refunds of those sales among some lines that bought them.
    pub(in crate::shop) fn cards_paid_out(&self, lines: &[ShopLine]) -> Result<Vec<ShopLine>, Failure> {
        let sales = lines.iter().filter(|line| line.kind == ShopLineKind::Sale && line.voucher.is_none());
        let mut sales = Vec::from_iter(sales);
        // The largest payment of a sale comes last, and so stays in the map. A number without a tag may be another sale's too.
        sales.sort_by_key(|line| line.amount);
        let sales: BTreeMap<&str, &ShopLine> = sales
            .into_iter()
            .filter_map(|line| Some((line.sale.as_deref().filter(|sale| tag_in(sale).is_some())?, line)))
            .collect();
        // Only a till's record names a card that was sold as a link.
        let sold = lines.iter().filter(|line| line.kind == ShopLineKind::CardSold);
        let mut cards: BTreeSet<String> = sold.filter_map(|line| line.code.clone()).collect();
        for (key, paper) in papers_of(&self.service.shared.store.snapshot()?, self.shop)? {
            let is_cancelled = matches!(paper.ended, Some((_, card::Ending::Cancelled)));
            if is_cancelled && sales.contains_key(sale_in_note(paper.note.as_str())) {
                cards.insert(key.to_string());
            }
        }
        let mut refunds = Vec::new();
        for card in cards {
            let end = card.get(card.len().saturating_sub(CASH_KEY_END)..).unwrap_or_default();
            let Ok(key) = format!("{CASH_KEY_PREFIX}{end}").parse() else { continue };
            let claim = idempotency::Instruction::Claim { by: Actor::Account(self.shop), key };
            let Some(id) = self.service.first_use(&claim)? else { continue };
            let Some(content) = Content::read(self.service, id)? else { continue };
            for mut line in self.card_lines(&content)? {
                let Some(sale) = line.sale.as_deref().and_then(|sale| sales.get(sale)) else { continue };
                if line.kind == ShopLineKind::Refund && line.code.as_ref() == Some(&card) {
                    line.returns = Some(sale.id.clone());
                    refunds.push(line);
                }
            }
        }
        Ok(refunds)
    }
}

/// Whether the desk hands back cash for a card that this transaction cancels.
fn is_for_cash(content: &Content, card: PublicKey) -> bool {
    let card = card.to_string();
    content.instructions.iter().any(|instruction| {
        let Instruction::Idempotency(claim) = instruction else { return false };
        let Some(key) = claim.undated_text() else { return false };
        key.as_str().strip_prefix(CASH_KEY_PREFIX).is_some_and(|end| end.len() == CASH_KEY_END && card.ends_with(end))
    })
}

/// The money that the instruction of a burn or a mint moved between a fund and a merchant.
fn reimbursement(content: &Content, units: &Payment) -> Option<Amount> {
    let mut own = content.payments.iter().filter(|each| each.id.instruction == units.id.instruction);
    own.find(|each| matches!(each.kind, PaymentKind::Voucher | PaymentKind::VoucherReversal)).map(|each| each.amount)
}
