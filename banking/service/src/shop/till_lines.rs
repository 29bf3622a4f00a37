//! What the records of a shop's tills add to its books: cash and card terminal sales, sold gift cards, and closes.
//!
//! The bank does not check a record when it stores it, so an unreadable one is reported and hides no other.

use super::tills::tag_of;
use super::too_many;
use crate::Service;
use crate::cases::listing::check_bank;
use crate::failure::Failure;
use serde::Deserialize;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;
use std::sync::Arc;
use syndic_api_schema::bank_records::TillRecord;
use syndic_api_schema::number::Whole;
use syndic_api_schema::shop_report::{
    DrawerCount, REPORT_READS_MAX, ReportGap, SaleChannel, SaleTender, ShopLine, ShopLineKind, TillClose,
};
use syndic_api_schema::text::{AccountText, AssetText};
use syndic_rules::sale_numbers::tag_in;
use syndic_types::account::AccountId;
use syndic_types::calendar::DAY;

/// For how long a till can refund or void a sale, and so change its record.
const JOURNAL_PERIOD: u64 = 91 * DAY;

/// A device's time in milliseconds, which can have a fraction.
#[derive(Deserialize, Clone, Copy)]
struct Time(f64);

impl Time {
    const fn whole(self) -> Whole {
        Whole(self.0 as u64)
    }
}

#[derive(Deserialize)]
struct Unit {
    asset: AssetText,
    decimals: u8,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct SaleRecord {
    sale: Sale,
    at: Time,
    refunds: Vec<Tendered>,
    voided_at: Option<Time>,
    #[serde(default)]
    cancelled_cards: BTreeMap<String, Time>,
    till_name: Option<String>,
    inherited_at: Option<Time>,
}

#[derive(Deserialize)]
struct Sale {
    number: String,
    unit: Unit,
    step: Step,
    payments: Vec<Tendered>,
    cards: Vec<SoldCard>,
    /// The account that earns points for the cash and the card terminal.
    customer: Option<AccountText>,
}

#[derive(Deserialize)]
struct Step {
    name: String,
}

#[derive(Deserialize)]
struct Tendered {
    tender: String,
    amount: Whole,
    at: Option<Time>,
}

impl Tendered {
    /// None for a wallet payment, which the ledger has.
    fn counter_tender(&self) -> Option<SaleTender> {
        match self.tender.as_str() {
            "cash" => Some(SaleTender::Cash),
            "terminal" => Some(SaleTender::Terminal),
            _ => None,
        }
    }
}

#[derive(Deserialize)]
struct SoldCard {
    asset: AssetText,
    name: String,
    amount: Whole,
    gift: String,
}

#[derive(Deserialize)]
struct Close {
    from: Boundary,
    until: Boundary,
    totals: Vec<Total>,
    cash: Vec<CashCount>,
}

#[derive(Deserialize)]
struct Boundary {
    journal: Time,
}

#[derive(Deserialize)]
struct Total {
    kind: String,
    unit: Unit,
    amount: String,
}

#[derive(Deserialize)]
struct CashCount {
    unit: Unit,
    float: Whole,
    counted: Whole,
}

impl SaleRecord {
    fn lines(&self, id: &str, till: &str) -> Vec<ShopLine> {
        let sale = &self.sale;
        let line = |name: String, kind: ShopLineKind, time: Time, amount: Whole| {
            let mut line = ShopLine::new(format!("{id}:{name}"), time.whole(), kind, sale.unit.asset.clone(), amount);
            line.sale = Some(sale.number.clone());
            line.customer.clone_from(&sale.customer);
            line.channel = Some(SaleChannel::Till);
            // A sale stays with the till that numbered it, even if a later one has stored it again.
            let is_sold = matches!(kind, ShopLineKind::Sale | ShopLineKind::CardSold);
            line.till = tag_in(&sale.number).filter(|_| is_sold).or_else(|| Some(till.to_owned()));
            line
        };
        let mut lines =
            Vec::from_iter(self.voided_at.map(|at| line("void".to_owned(), ShopLineKind::Void, at, Whole(0))));
        // A sale that was voided while it was open sold nothing.
        if sale.step.name != "paid" {
            return lines;
        }
        for name in ["cash", "terminal"] {
            let parts = sale.payments.iter().filter(|payment| payment.tender == name);
            let Some(first) = parts.clone().next() else { continue };
            let sum = parts.map(|payment| payment.amount.0).fold(0, u64::saturating_add);
            let mut paid = line(name.to_owned(), ShopLineKind::Sale, self.at, Whole(sum));
            paid.tender = first.counter_tender();
            lines.push(paid);
        }
        for (index, refund) in self.refunds.iter().enumerate().filter(|(_, each)| each.counter_tender().is_some()) {
            let mut back =
                line(format!("refund{index}"), ShopLineKind::Refund, refund.at.unwrap_or(self.at), refund.amount);
            back.tender = refund.counter_tender();
            back.returns = Some(format!("{id}:{}", refund.tender));
            lines.push(back);
        }
        for (index, card) in sale.cards.iter().enumerate() {
            let cancelled = self.cancelled_cards.get(&card.gift).copied().or(self.voided_at);
            let cancelled = cancelled.map(|at| ("cancelled", ShopLineKind::CardCancelled, at));
            for (name, kind, at) in [("card", ShopLineKind::CardSold, self.at)].into_iter().chain(cancelled) {
                let mut own = line(format!("{name}{index}"), kind, at, card.amount);
                own.voucher = Some(card.asset.clone());
                own.name = Some(card.name.clone());
                own.is_gift_card = Some(true);
                own.code = Some(card.gift.clone());
                lines.push(own);
            }
        }
        lines
    }
}

impl Close {
    fn described(&self, till: String) -> Option<TillClose> {
        let mut close = TillClose::default();
        close.till = till;
        close.from = self.from.journal.whole();
        close.until = self.until.journal.whole();
        for count in &self.cash {
            let mut expected = i128::from(count.float.0);
            for total in self.totals.iter().filter(|total| total.unit.asset == count.unit.asset) {
                let sign = i128::from(total.kind == "cash") - i128::from(total.kind == "cashRefund");
                expected += sign * i128::from(total.amount.parse::<i64>().ok()?);
            }
            let mut drawer = DrawerCount::default();
            drawer.asset = count.unit.asset.0.to_string();
            drawer.decimals = count.unit.decimals;
            drawer.expected = expected.to_string();
            drawer.counted = count.counted.0.to_string();
            drawer.difference = (i128::from(count.counted.0) - expected).to_string();
            close.drawers.push(drawer);
        }
        Some(close)
    }
}

/// What some records say. It can include events outside the period that was asked for.
#[derive(Default)]
pub(super) struct TillBooks {
    /// By the id of the sale.
    sales: BTreeMap<String, Vec<ShopLine>>,
    /// By the id of a line: the till whose copy of the sale was the first to have it, behind that copy's rank.
    makers: BTreeMap<String, ((usize, u64), Option<String>)>,
    /// By their times, which tell a close that a later till has stored again.
    pub(super) closes: BTreeMap<(u64, u64), TillClose>,
    /// By tag.
    pub(super) names: BTreeMap<String, String>,
    pub(super) gaps: BTreeSet<ReportGap>,
}

impl TillBooks {
    pub(super) fn lacking() -> Self {
        Self { gaps: BTreeSet::from([ReportGap::TillRecords]), ..Self::default() }
    }

    pub(super) fn take_lines(&mut self) -> impl Iterator<Item = ShopLine> + use<> {
        let mut makers = std::mem::take(&mut self.makers);
        std::mem::take(&mut self.sales).into_values().flatten().map(move |mut line| {
            line.till = makers.remove(&line.id).and_then(|(_, till)| till);
            line
        })
    }

    fn add(&mut self, service: &Service, record: &TillRecord) -> Option<()> {
        let tag = tag_of(&record.till);
        if record.kind == "close" {
            let close = serde_json::from_str::<Close>(&record.body).ok()?.described(tag)?;
            self.closes.entry((close.until.0, close.from.0)).or_insert(close);
            return Some(());
        }
        let sale: SaleRecord = serde_json::from_str(&record.body).ok()?;
        service.decimals_of(sale.sale.unit.asset.0)?;
        let lines = sale.lines(&record.id, &tag);
        self.names.extend(sale.till_name.map(|name| (tag, name)));
        // A till that takes a sale over stores the earlier refunds with its own.
        let rank = (lines.len(), sale.inherited_at.map_or(0, |time| time.whole().0));
        for line in &lines {
            let own = (rank, line.till.clone());
            self.makers
                .entry(line.id.clone())
                .and_modify(|first| *first = own.clone().min(first.clone()))
                .or_insert(own);
        }
        // A record only grows, so the longest copy is the newest.
        let known = self.sales.entry(record.id.clone()).or_default();
        if lines.len() > known.len() {
            *known = lines;
        }
        Some(())
    }

    /// Reads the records with events in a period, or only the sales of one customer.
    pub(super) async fn read(
        service: &Arc<Service>,
        shop: AccountId,
        period: Range<u64>,
        customer: Option<AccountId>,
    ) -> Result<Self, Failure> {
        if check_bank(service, shop).is_err() {
            return Ok(Self::lacking());
        }
        // A card is issued before its sale is recorded.
        let times = [period.start.saturating_sub(JOURNAL_PERIOD), period.start, period.end.saturating_add(DAY)];
        let mut books = Self::default();
        let mut after = None;
        for _ in 0..REPORT_READS_MAX / syndic_bank_store::PAGE_LENGTH {
            // Each page takes a turn of its own, so that the tills can store their sales meanwhile.
            (books, after) = service
                .with_bank_store(move |service, store| {
                    let customer = customer.map(|account| account.to_string());
                    let (records, next) = store.read(|session| {
                        session.till_records_of_period(&shop.to_string(), times, customer.as_deref(), after.clone())
                    })?;
                    for record in &records {
                        if books.add(service, record).is_none() {
                            books.gaps.insert(ReportGap::UnreadableRecord);
                        }
                    }
                    Ok((books, next))
                })
                .await?;
            if after.is_none() {
                return Ok(books);
            }
        }
        Err(too_many("records of tills"))
    }
}
