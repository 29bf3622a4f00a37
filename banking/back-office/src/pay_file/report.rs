//! What became of a file: the result file, one line an order, and what it sums to, exactly.

use super::columns::Doubts;
use super::orders::Order;
use super::outcome::{CANCELLED, Id, Outcome};
use crate::failure::{Exit, Failure};
use crate::ordering::Payment;
use crate::pay_file::stored_files::FileSummary;
use crate::tables::formulas::guard;
use crate::tables::selection::Selection;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use syndic_client::api::file_review::FileReview;
use syndic_types::asset::AssetCode;

/// A sum of any number of amounts of one asset.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
struct Sum {
    units: u128,
    decimals: u8,
}

impl Sum {
    fn text(self) -> String {
        let digits = format!("{:0>width$}", self.units, width = usize::from(self.decimals).saturating_add(1));
        let (whole, fraction) = digits.split_at(digits.len().saturating_sub(usize::from(self.decimals)));
        if fraction.is_empty() { whole.to_owned() } else { format!("{whole}.{fraction}") }
    }
}

/// What a file sums to.
#[derive(Debug, Default, Serialize)]
pub struct Summary {
    pub run: String,
    /// Whether nothing was to be paid.
    pub is_dry_run: bool,
    pub orders: usize,
    pub paid: usize,
    pub paid_before: usize,
    /// Paid before, but not as the file says now.
    pub paid_otherwise: usize,
    pub refused: usize,
    pub unknown: usize,
    /// Unchanged in a stored file that a person cancelled or rejected.
    #[serde(skip_serializing_if = "is_zero")]
    pub cancelled: usize,
    /// In a stored file that awaits approval or its date, or on the way to another bank.
    #[serde(skip_serializing_if = "is_zero")]
    pub pending: usize,
    /// Those of the pending ones that are on the way to another bank.
    #[serde(skip_serializing_if = "is_zero")]
    pub in_transit: usize,
    /// Debited for another bank, and returned instead of being settled.
    #[serde(skip_serializing_if = "is_zero")]
    pub undelivered: usize,
    /// Paid before, and returned since, in full or in part.
    #[serde(skip_serializing_if = "is_zero")]
    pub returned: usize,
    /// Paid before, and recalled since without an answer.
    #[serde(skip_serializing_if = "is_zero")]
    pub recalled: usize,
    /// By asset: the part of `paid before` that was returned in full, and so has not reached its payees.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub returned_totals: BTreeMap<String, String>,
    /// The rows that are new, changed, removed, paid or in question.
    pub review: FileReview,
    /// Bad rows that were left out.
    pub skipped: usize,
    /// Rows that say something else than when they were sent or paid.
    pub edited: usize,
    /// Orders that look like paid ones, or whose id looks mangled.
    pub similar: usize,
    /// For a dry run: the rows without an outcome whose question has no answer.
    #[serde(skip)]
    pub in_question: usize,
    /// By asset: their part of `to pay`.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    pub in_question_totals: BTreeMap<String, String>,
    /// Warnings that did not stop the run.
    pub warnings: Vec<String>,
    /// The files that were stored for approval or for their date.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub stored_files: Vec<FileSummary>,
    /// At a dry run: the payers that lack funds.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub shortfalls: Vec<String>,
    /// The accounts that were opened (at a dry run: that would be).
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub opened: Vec<String>,
    /// By payee's institution: what stands paid, now or before (at a dry run: what would).
    pub totals: BTreeMap<String, String>,
    /// By outcome.
    pub amounts: BTreeMap<String, String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub result: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub status_report: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub milliseconds: Option<u64>,
}

const fn is_zero(count: &usize) -> bool {
    *count == 0
}

impl Outcome {
    fn name(&self) -> &'static str {
        match self {
            Self::Paid { .. } => "paid",
            Self::PaidBefore { .. } => "paid before",
            Self::PaidOtherwise { .. } => "paid otherwise",
            Self::Pending { .. } | Self::InTransit { .. } => "pending",
            Self::Returned { .. } => "returned",
            Self::Refused { code, .. } if code.as_deref() == Some(CANCELLED) => "cancelled",
            Self::Refused { .. } => "refused",
            Self::Unknown { .. } => "unknown",
        }
    }
}

/// What an order came to: as the file says, unless it was paid otherwise.
fn payment_of(order: &Order, outcome: Option<&Outcome>) -> Payment {
    match outcome {
        Some(Outcome::PaidOtherwise { payment, .. }) => (**payment).clone(),
        _ => Payment { payee: order.payee, asset: order.asset, amount: order.amount },
    }
}

/// The total of some orders in each asset.
pub fn totals<'a>(
    orders: impl Iterator<Item = &'a Order>,
    decimals_of: &dyn Fn(AssetCode) -> u8,
) -> BTreeMap<String, String> {
    let mut sums = BTreeMap::new();
    for order in orders {
        let sum = sums.entry(order.asset).or_insert(Sum { units: 0, decimals: decimals_of(order.asset) });
        sum.units = sum.units.saturating_add(u128::from(order.amount.get()));
    }
    sums.into_iter().map(|(asset, sum)| (asset.to_string(), sum.text())).collect()
}

/// Sums orders up. An order without an outcome counts as one that would be paid.
pub fn sum_up(orders: &[Order], outcomes: &BTreeMap<usize, Outcome>, decimals_of: &dyn Fn(AssetCode) -> u8) -> Summary {
    let with_outcome = || orders.iter().enumerate().map(|(place, order)| (order, outcomes.get(&place)));
    let assets: BTreeSet<AssetCode> = with_outcome().map(|(order, outcome)| payment_of(order, outcome).asset).collect();
    let key = |name: &str, asset: AssetCode| if assets.len() > 1 { format!("{name} {asset}") } else { name.to_owned() };
    let mut summary = Summary { orders: orders.len(), ..Summary::default() };
    let (mut totals, mut amounts) = (BTreeMap::new(), BTreeMap::new());
    for (order, outcome) in with_outcome() {
        let Payment { payee, asset, amount } = payment_of(order, outcome);
        let add = |sums: &mut BTreeMap<String, Sum>, name: &str| {
            let sum = sums.entry(key(name, asset)).or_insert(Sum { units: 0, decimals: decimals_of(asset) });
            sum.units = sum.units.saturating_add(u128::from(amount.get()));
        };
        let (count, stands) = match outcome {
            None => (None, true),
            Some(Outcome::Paid { .. }) => (Some(&mut summary.paid), true),
            Some(Outcome::PaidBefore { .. }) => (Some(&mut summary.paid_before), true),
            Some(Outcome::PaidOtherwise { .. }) => (Some(&mut summary.paid_otherwise), true),
            Some(Outcome::Pending { .. } | Outcome::InTransit { .. }) => (Some(&mut summary.pending), false),
            Some(Outcome::Returned { .. }) => (Some(&mut summary.undelivered), false),
            Some(Outcome::Refused { code, .. }) if code.as_deref() == Some(CANCELLED) => {
                (Some(&mut summary.cancelled), false)
            }
            Some(Outcome::Refused { .. }) => (Some(&mut summary.refused), false),
            Some(Outcome::Unknown { .. }) => (Some(&mut summary.unknown), false),
        };
        count.into_iter().for_each(|count| *count = count.saturating_add(1));
        add(&mut amounts, outcome.map_or("to pay", Outcome::name));
        if stands {
            add(&mut totals, order.debit.as_ref().map_or(payee, |debit| debit.to).institution.as_str());
        }
    }
    let written = |sums: BTreeMap<String, Sum>| sums.into_iter().map(|(name, sum)| (name, sum.text())).collect();
    summary.in_transit = outcomes.values().filter(|outcome| matches!(outcome, Outcome::InTransit { .. })).count();
    summary.totals = written(totals);
    summary.amounts = written(amounts);
    summary
}

impl Summary {
    /// The summary for people.
    pub fn text(&self) -> String {
        let otherwise = match self.paid_otherwise {
            0 => String::new(),
            count => format!("{count} paid with different details, "),
        };
        let others = [
            (self.pending, "pending"),
            (self.undelivered, "returned"),
            (self.cancelled, "cancelled"),
            (self.in_question, "in question"),
        ];
        let others =
            others.map(|(count, name)| if count > 0 { format!(", {count} {name}") } else { String::new() }).concat();
        let head = if self.is_dry_run {
            let decided = [
                self.paid_before,
                self.paid_otherwise,
                self.pending,
                self.undelivered,
                self.refused,
                self.unknown,
                self.cancelled,
                self.in_question,
            ]
            .into_iter()
            .sum();
            let refused = if self.refused > 0 { format!(", {} would be refused", self.refused) } else { String::new() };
            format!(
                "run {}: {} orders; {} paid before, {otherwise}{} would be paid{refused}{others}; nothing was sent",
                self.run,
                self.orders,
                self.paid_before,
                self.orders.saturating_sub(decided)
            )
        } else {
            format!(
                "run {}: {} orders; {} paid, {} paid before, {otherwise}{} refused, {} unknown{others}",
                self.run, self.orders, self.paid, self.paid_before, self.refused, self.unknown
            )
        };
        let mut lines = vec![head];
        if self.skipped > 0 {
            lines.push(format!("{} invalid rows skipped", self.skipped));
        }
        if self.returned > 0 || self.recalled > 0 {
            lines.push(format!(
                "of the orders paid before, {} were returned and {} are recalled",
                self.returned, self.recalled
            ));
        }
        lines.extend(self.amounts.iter().map(|(name, amount)| format!("  {name:<14} {amount:>20}")));
        let came_back =
            |(asset, sum)| format!("  {sum} {asset} of that was returned in full, and is not with its payees");
        lines.extend(self.returned_totals.iter().map(came_back));
        let is_asked =
            |(asset, sum)| format!("  {sum} {asset} of `to pay` is in question, and is paid only if you answer `pay`");
        lines.extend(self.in_question_totals.iter().map(is_asked));
        lines.extend((!self.totals.is_empty()).then(|| "by payee's institution:".to_owned()));
        lines.extend(self.totals.iter().map(|(name, amount)| format!("  {name:<14} {amount:>20}")));
        lines.extend(self.shortfalls.iter().cloned());
        lines.extend(self.stored_files.iter().map(FileSummary::text));
        lines.extend(self.result.iter().map(|path| format!("result file {path}")));
        lines.extend(self.status_report.iter().map(|path| format!("status report {path}")));
        lines.join("\n")
    }
}

/// The file that becomes the result file once it is whole.
pub fn partial(result: &Path) -> PathBuf {
    beside(result, ".partial")
}

/// A path with something appended to its name.
pub fn beside(path: &Path, suffix: &str) -> PathBuf {
    let mut name = path.as_os_str().to_owned();
    name.push(suffix.replace('/', "_"));
    PathBuf::from(name)
}

/// The columns of the result file. A new one goes at the end.
pub const HEADINGS: [&str; 10] =
    ["order", "line", "payer", "payee", "amount", "asset", "outcome", "transaction", "block", "detail"];

/// What the result file says besides the outcomes. Orders are named by their places.
pub struct ResultFile {
    pub columns: Selection,
    /// The details of orders that were paid before.
    pub remarks: BTreeMap<usize, String>,
    /// The warnings of the duplicate check.
    pub resemblances: BTreeMap<usize, String>,
    pub doubts: Doubts,
}

impl Default for ResultFile {
    fn default() -> Self {
        let (remarks, resemblances, doubts) = Default::default();
        Self { columns: Selection::all(&HEADINGS), remarks, resemblances, doubts }
    }
}

impl ResultFile {
    /// An order's detail, followed by its warnings.
    fn with_warnings(&self, detail: String, place: usize, order: &Order) -> String {
        let warnings = self.resemblances.get(&place).cloned().into_iter().chain(self.doubts.on_line(order.line));
        warnings.fold(detail, |text, warning| {
            format!("{text}{}warning: {warning}", if text.is_empty() { "" } else { "; " })
        })
    }
}

/// Writes the result file, whole or not at all.
pub fn write_result(
    path: &Path,
    orders: &[Order],
    outcomes: &BTreeMap<usize, Outcome>,
    file: &ResultFile,
    decimals_of: &dyn Fn(AssetCode) -> u8,
) -> Result<(), Failure> {
    // The orders are paid all the same, which the status for wrong usage denies.
    let fault = |error: &dyn std::fmt::Display| {
        Failure::new(Exit::Unknown, format!("result file {}: {error}", path.display()))
            .hint("fix the problem and run the same command again, which writes the file and pays no order twice")
    };
    // A device or a pipe takes the lines itself: a file renamed over /dev/null would take its place for everyone.
    let target =
        if std::fs::metadata(path).is_ok_and(|found| !found.is_file()) { path.to_owned() } else { partial(path) };
    let mut writer = csv::Writer::from_path(&target).map_err(|error| fault(&error))?;
    writer.write_record(file.columns.headings()).map_err(|error| fault(&error))?;
    for (place, order) in orders.iter().enumerate() {
        let Some(outcome) = outcomes.get(&place) else { continue };
        let payment = payment_of(order, Some(outcome));
        let (from, to) = order.debit.as_ref().map_or((order.payer, payment.payee), |debit| (payment.payee, debit.to));
        let (transaction, height, detail) = match outcome {
            Outcome::PaidOtherwise { transaction, height, detail, .. }
            | Outcome::InTransit { transaction, height, detail }
            | Outcome::Returned { transaction, height, detail, .. } => (transaction.clone(), *height, detail.clone()),
            Outcome::Paid { transaction, height } | Outcome::PaidBefore { transaction, height } => {
                (transaction.clone(), *height, file.remarks.get(&place).cloned().unwrap_or_default())
            }
            Outcome::Pending { detail } => (Id::default(), None, detail.clone()),
            Outcome::Refused { transaction, detail, .. } | Outcome::Unknown { transaction, detail } => {
                (transaction.clone().unwrap_or_default(), None, detail.clone())
            }
        };
        let cells = [
            order.id.to_string(),
            order.line.to_string(),
            from.to_string(),
            order.written(to),
            payment.amount.to_decimal(decimals_of(payment.asset)),
            payment.asset.to_string(),
            outcome.name().to_owned(),
            transaction.to_string(),
            height.map(|height| height.to_string()).unwrap_or_default(),
            file.with_warnings(detail, place, order),
        ];
        writer
            .write_record(file.columns.pick(&cells).into_iter().map(|cell| guard(cell)))
            .map_err(|error| fault(&error))?;
    }
    writer
        .flush()
        .and_then(|()| if target == path { Ok(()) } else { std::fs::rename(&target, path) })
        .map_err(|error| fault(&error))
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::AccountId;
    use syndic_types::numbers::Amount;

    fn order(payee: &str, units: u64, asset: &str) -> Order {
        let account = |code: &str, number: u64| AccountId { institution: code.parse().unwrap(), number: number.into() };
        Order {
            line: 2,
            id: "1".parse().unwrap(),
            payer: account("KA", 1),
            payee: account(payee, 2),
            asset: asset.parse().unwrap(),
            amount: Amount::new(units),
            remittance: None,
            end_to_end_id: None,
            debit: None,
            execution: None,
            payee_name: None,
            routed: None,
            declared: None,
        }
    }

    #[test]
    fn totals_are_exact_beyond_64_bits() {
        let orders =
            [order("YZ", u64::MAX, "CZK"), order("YZ", u64::MAX, "CZK"), order("ST", 5, "CZK"), order("ST", 7, "CZK")];
        let refused = Outcome::not_sent("x".to_owned());
        let paid = Outcome::Paid { transaction: "t".into(), height: Some(3) };
        let outcomes = BTreeMap::from([(0, paid.clone()), (1, paid.clone()), (2, paid), (3, refused)]);
        let summary = sum_up(&orders, &outcomes, &|_| 2);
        assert_eq!((summary.orders, summary.paid, summary.refused), (4, 3, 1));
        assert_eq!(summary.totals["YZ"], "368934881474191032.30");
        assert_eq!(summary.totals["ST"], "0.05");
        assert_eq!(summary.amounts["refused"], "0.07");
    }

    #[test]
    fn several_assets_are_never_added_together() {
        let orders = [order("YZ", 5, "CZK"), order("YZ", 7, "EUR")];
        let summary = sum_up(&orders, &BTreeMap::new(), &|_| 0);
        assert_eq!(
            summary.totals,
            BTreeMap::from([("YZ CZK".to_owned(), "5".to_owned()), ("YZ EUR".to_owned(), "7".to_owned())])
        );
    }

    #[test]
    fn the_result_file_has_a_line_for_each_order() {
        let path = std::env::temp_dir().join(format!("syndic-result-{}.csv", std::process::id()));
        let orders = [order("YZ", 1250, "CZK")];
        let outcomes = BTreeMap::from([(0, Outcome::not_sent("a \"b\", c".to_owned()))]);
        write_result(&path, &orders, &outcomes, &ResultFile::default(), &|_| 2).unwrap();
        let text = std::fs::read_to_string(&path).unwrap();
        let expected = format!("1,2,{},{},12.50,CZK,refused,,,\"a \"\"b\"\", c\"", orders[0].payer, orders[0].payee);
        assert_eq!(text.lines().nth(1), Some(expected.as_str()));
        std::fs::remove_file(&path).unwrap();
    }

    #[test]
    fn a_device_is_written_to_and_never_replaced() {
        let path = std::env::temp_dir().join(format!("syndic-device-{}", std::process::id()));
        std::os::unix::fs::symlink("/dev/null", &path).unwrap();
        let written =
            write_result(&path, &[order("YZ", 1250, "CZK")], &BTreeMap::new(), &ResultFile::default(), &|_| 2);
        let target = std::fs::read_link(&path);
        std::fs::remove_file(&path).unwrap();
        written.unwrap();
        assert_eq!(target.unwrap(), Path::new("/dev/null"));
    }

    #[test]
    fn an_order_that_was_paid_otherwise_counts_with_what_was_paid() {
        let path = std::env::temp_dir().join(format!("syndic-otherwise-{}.csv", std::process::id()));
        let orders = [order("YZ", 300, "CZK")];
        let payment = Box::new(Payment { amount: Amount::new(100), payee: orders[0].payee, asset: orders[0].asset });
        let (transaction, detail) = ("t1".into(), "the file says 3.00".to_owned());
        let outcome = Outcome::PaidOtherwise { transaction, height: Some(7), payment, detail };
        let outcomes = BTreeMap::from([(0, outcome)]);
        let summary = sum_up(&orders, &outcomes, &|_| 2);
        assert_eq!((summary.paid_otherwise, summary.refused, summary.paid_before), (1, 0, 0));
        assert_eq!((summary.totals["YZ"].as_str(), summary.amounts["paid otherwise"].as_str()), ("1.00", "1.00"));
        write_result(&path, &orders, &outcomes, &ResultFile::default(), &|_| 2).unwrap();
        let text = std::fs::read_to_string(&path).unwrap();
        assert!(text.ends_with(",1.00,CZK,paid otherwise,t1,7,the file says 3.00\n"), "{text}");
        std::fs::remove_file(&path).unwrap();
    }
}
