//! What `syndic billing` prints, and its itemised CSV file.

use serde::Serialize;
use std::io::{self, Write};
use syndic_back_office::assets::AssetBook;
use syndic_back_office::failure::{Exit, Failure};
use syndic_back_office::tables::formulas::guard;
use syndic_back_office::tables::selection::Selection;
use syndic_back_office::tables::text::{table, text};
use syndic_client::api::fees::{FeeBill, FeeBillStatus, FeeFault, FeePage, FeeSettlement};
use syndic_client::api::text::{AccountText, AssetText, DigestText};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::time_text::utc;

#[derive(Serialize)]
pub(super) struct Report {
    pub(super) date: String,
    pub(super) bills: Vec<Bill>,
    pub(super) errors: Vec<ShopError>,
    pub(super) without_mandate: Vec<Unbilled>,
}

/// An open shop from which the bank cannot collect.
#[derive(Serialize)]
pub(super) struct Unbilled {
    pub(super) shop: AccountText,
    pub(super) name: String,
    pub(super) asset: AssetText,
}

/// A shop whose fees the node cannot calculate.
#[derive(Serialize)]
pub(super) struct ShopError {
    pub(super) shop: AccountText,
    pub(super) asset: AssetText,
    pub(super) error: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(super) hint: Option<String>,
}

/// A bill, and what this run did about it.
#[derive(Serialize)]
pub(super) struct Bill {
    pub(super) shop: AccountText,
    name: String,
    pub(super) asset: AssetText,
    #[serde(flatten)]
    pub(super) day: FeeBill,
    /// Whether this run paid it.
    is_new: bool,
    /// Why this run did not.
    #[serde(skip_serializing_if = "Option::is_none")]
    reason: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    code: Option<String>,
    /// Whether no node took its payment, which says nothing about the shop.
    #[serde(skip)]
    is_unsent: bool,
}

const UNKNOWN: &str = "outcome_unknown";

impl Bill {
    pub(super) fn new(shop: AccountId, name: &str, asset: AssetCode, day: FeeBill) -> Self {
        let (shop, asset) = (AccountText(shop), AssetText(asset));
        Self { shop, name: name.to_owned(), asset, day, is_new: false, reason: None, code: None, is_unsent: false }
    }

    pub(super) fn fail(&mut self, failure: Failure) {
        self.is_unsent = failure.exit == Exit::Unreachable;
        self.code = if failure.exit == Exit::Unknown { Some(UNKNOWN.to_owned()) } else { failure.code };
        let hint = match self.code.as_deref() {
            Some("unauthorised" | "key_expired") => {
                "; use the fee account's present keys, or grant the restricted key again"
            }
            Some("mandate_collection_limit") => {
                "; no run can collect it until the shop accepts an offer with a higher --limit"
            }
            Some("mandate_period_limit") => "; it waits for the next month, or for a higher limit",
            Some("short") if self.day.owed() < 0 => "; fund the fee account",
            _ => "",
        };
        self.reason = Some(format!("{}{hint}", failure.error));
    }

    /// Notes that this run paid it.
    pub(super) fn settle(&mut self, transaction: DigestText, set_off: Option<String>) {
        (self.day.status, self.day.transaction, self.day.set_off) =
            (FeeBillStatus::Settled, Some(transaction), set_off);
        (self.is_new, self.reason, self.code) = (true, None, None);
    }

    fn is_unknown(&self) -> bool {
        self.code.as_deref() == Some(UNKNOWN)
    }

    fn money(&self, book: &AssetBook, units: i128) -> String {
        let size = u64::try_from(units.unsigned_abs()).unwrap_or(u64::MAX);
        format!("{}{}", if units < 0 { "-" } else { "" }, book.text(size, self.asset.0.as_str()))
    }

    fn status(&self, date: &str) -> &'static str {
        if let (FeeBillStatus::Settled, Some(manual)) = (self.day.status, self.day.manual) {
            return manual.topic();
        }
        let returned = self.day.returned.map(|units| i128::from(units.0));
        match self.day.status {
            FeeBillStatus::Open => "day not ended",
            FeeBillStatus::Due if self.is_unknown() => "unknown",
            FeeBillStatus::Due if self.is_unsent => "not sent",
            FeeBillStatus::Due if self.reason.is_some() || self.day.date != date => "in arrears",
            FeeBillStatus::Due => "due",
            FeeBillStatus::Differs => "differs",
            FeeBillStatus::Settled if self.day.transaction.is_none() => "nothing due",
            FeeBillStatus::Settled if self.day.set_off.is_some() => "set off",
            FeeBillStatus::Settled if returned >= Some(self.day.paid()) => "waived",
            FeeBillStatus::Settled if returned.is_some() => "partly waived",
            FeeBillStatus::Settled if !self.is_new => "already paid",
            FeeBillStatus::Settled if self.day.owed() < 0 => "credited",
            FeeBillStatus::Settled => "collected",
        }
    }

    fn notes(&self, book: &AssetBook) -> Vec<String> {
        let differs = (self.day.status == FeeBillStatus::Differs).then(|| {
            if let Some(manual) = self.day.manual {
                return format!("it was paid, and also {}; return that payment", manual.topic());
            }
            if let Some(date) = &self.day.set_off {
                return format!("it was paid, and also set off with the bill of {date}; return that payment");
            }
            let [paid, owed] = [self.day.paid(), self.day.owed()].map(|units| self.money(book, units));
            format!("{paid} was paid, but the bill is now {owed}; transfer the difference, then run `syndic billing settle --paid`")
        });
        let fault = self.day.fault.map(|fault| {
            let cause = match fault {
                FeeFault::Overlapping => "two tariffs overlap",
                FeeFault::Unreadable => "a mandate states no tariff that the bank has offered",
            };
            format!("no fees, because {cause}; the shop must accept the tariff again")
        });
        let balance = self.day.paid();
        let set_off = (self.day.set_off.as_ref() == Some(&self.day.date) && differs.is_none()).then(|| {
            let verb = if balance < 0 { "credited" } else { "collected" };
            format!("{verb} {} after setting off the unpaid bills", self.money(book, balance.abs()))
        });
        let returned =
            self.day.returned.map(|units| format!("the bank returned {}", self.money(book, i128::from(units.0))));
        let notes = [differs, fault, set_off, returned, self.reason.clone()].into_iter().flatten();
        notes.map(|note| format!("{} {}: {note}", self.shop.0, self.day.date)).collect()
    }
}

impl Report {
    /// The exit status, if something needs a person.
    pub(super) fn exit(&self, has_collected: bool) -> Option<Exit> {
        if self.bills.iter().any(Bill::is_unknown) {
            return Some(Exit::Unknown);
        }
        if self.bills.iter().any(|bill| bill.is_unsent) {
            return Some(Exit::Unreachable);
        }
        let is_wrong = |bill: &Bill| bill.day.fault.is_some() || bill.day.status == FeeBillStatus::Differs;
        (!self.errors.is_empty() || self.bills.iter().any(is_wrong) || (has_collected && self.is_any_due()))
            .then_some(Exit::Refused)
    }

    fn is_any_due(&self) -> bool {
        self.bills.iter().any(|bill| bill.day.status == FeeBillStatus::Due)
    }

    pub(super) fn text(&self, book: &AssetBook, has_collected: bool) -> String {
        let mut rows = table(["date", "shop", "gross", "refunds", "fee", "net", "status"]);
        for bill in &self.bills {
            let (gross, refunds, fee) = (i128::from(bill.day.gross.0), i128::from(bill.day.refunds.0), bill.day.owed());
            let [gross, refunds, fee, net] =
                [gross, refunds, fee, gross - refunds - fee].map(|each| bill.money(book, each));
            let shop = format!("{} {}", bill.shop.0, bill.name);
            rows.add_row([bill.day.date.clone(), shop, gross, refunds, fee, net, bill.status(&self.date).to_owned()]);
        }
        let mut lines = Vec::from_iter((!self.bills.is_empty()).then(|| text(&rows)));
        lines.extend(self.bills.iter().flat_map(|bill| bill.notes(book)));
        lines.extend(self.errors.iter().map(|each| {
            let hint = each.hint.as_ref().map(|hint| format!("; {hint}")).unwrap_or_default();
            format!("{} is not billed in {}: {}{hint}", each.shop.0, each.asset.0, each.error)
        }));
        if lines.is_empty() {
            lines.push(format!("no bills for {}, and no arrears", self.date));
        } else if self.is_any_due() {
            let next = if has_collected {
                "each run retries unpaid bills; `syndic billing settle` records one as paid or written off"
            } else {
                "preview: add --collect to collect"
            };
            lines.push(next.to_owned());
        }
        lines.extend(self.without_mandate.iter().map(|Unbilled { shop, name, asset }| {
            format!("{} {name} has no fee mandate in {}; sales without a tariff are free", shop.0, asset.0)
        }));
        lines.join("\n")
    }
}

/// The columns of the CSV file. A new one goes at the end.
pub(super) const HEADINGS: [&str; 12] =
    ["date", "time", "shop", "name", "asset", "gross", "fee", "net", "tariff", "end_to_end_id", "payment", "returns"];

pub(super) fn write_headings(output: &mut dyn Write, columns: &Selection) -> io::Result<()> {
    writeln!(output, "{}", columns.headings().join(","))
}

/// The amounts of a refund are negative. Waivers and write-offs follow, under the dates of their bills.
pub(super) fn write_lines(
    output: &mut dyn Write,
    columns: &Selection,
    (shop, name): (AccountId, &str),
    (asset, decimals): (AssetCode, u8),
    page: &FeePage,
) -> io::Result<()> {
    let mut writer = csv::Writer::from_writer(output);
    for line in &page.lines {
        let amount = |units: u64| {
            let sign = if line.returns.is_some() && units > 0 { "-" } else { "" };
            format!("{sign}{}", Amount::new(units).to_decimal(decimals))
        };
        writer.write_record(columns.pick([
            line.date.clone(),
            utc(Timestamp::new(line.time.0)),
            shop.to_string(),
            guard(name),
            asset.to_string(),
            amount(line.amount.0),
            amount(line.fee.0),
            amount(line.amount.0.saturating_sub(line.fee.0)),
            line.tariff.clone().unwrap_or_default(),
            guard(line.end_to_end_id.as_deref().unwrap_or_default()),
            line.payment.clone(),
            line.returns.clone().unwrap_or_default(),
        ]))?;
    }
    for bill in &page.bills {
        let (label, units) = match (bill.manual, bill.returned) {
            (Some(FeeSettlement::WrittenOff), _) => ("written off", bill.fees.0.saturating_sub(bill.credits.0)),
            (None, Some(units)) if bill.set_off.as_ref().is_none_or(|date| *date == bill.date) => ("waived", units.0),
            _ => continue,
        };
        let [gross, net] = [0, units].map(|units| Amount::new(units).to_decimal(decimals));
        let (shop, name, fee) = (shop.to_string(), guard(name), format!("-{net}"));
        let row: [&str; 12] = [&bill.date, "", &shop, &name, asset.as_str(), &gross, &fee, &net, label, "", "", ""];
        writer.write_record(columns.pick(row))?;
    }
    writer.flush()
}
