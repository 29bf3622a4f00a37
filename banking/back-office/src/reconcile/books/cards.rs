//! Credit card bills, which show a purchase as a positive amount, and often leave the year out of their dates.

use crate::tables::headings::folded;
use crate::tables::rows::Row;

/// How a bill tells purchases from repayments and refunds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Bill {
    /// Repayments and refunds are negative.
    Signed,
    /// Only the text tells.
    Worded,
}

/// Whether a text describes a charge to the card, or else a repayment or a refund.
pub(super) fn is_charge(text: &str) -> Option<bool> {
    let kind = text.split(|character: char| !character.is_alphanumeric()).find(|word| !word.is_empty())?;
    let has = |words: &[&str]| words.iter().any(|word| kind.contains(word));
    if has(&["还款", "退款", "退货", "返现", "返还"]) || is_thanks(text) {
        return Some(false);
    }
    has(&["消费", "分期", "取现", "年费", "手续费"]).then_some(true)
}

fn is_thanks(text: &str) -> bool {
    text.starts_with(['P', 'p']) && matches!(folded(text).as_str(), "paymentthankyou" | "paymentreceivedthankyou")
}

/// The evidence that a table with one column of amounts is a card bill.
#[derive(Default)]
pub(super) struct Evidence {
    has_thanks: bool,
    has_positive_charge: bool,
    has_negative_credit: bool,
    has_negative_amount: bool,
    /// Whether a charge is negative or a credit positive, as on a bank statement.
    has_usual_sign: bool,
    has_other_text: bool,
}

impl Evidence {
    pub(super) fn learn(&mut self, text: &str, is_negative: bool) {
        self.has_thanks |= is_thanks(text);
        self.has_negative_amount |= is_negative;
        match (is_charge(text), is_negative) {
            (Some(true), false) => self.has_positive_charge = true,
            (Some(false), true) => self.has_negative_credit = true,
            (Some(_), _) => self.has_usual_sign = true,
            (None, _) => self.has_other_text = true,
        }
    }

    /// The kind of bill, given the titles and the heading of the amounts.
    pub(super) fn bill(&self, titles: &[Row], heading: &str) -> Option<Bill> {
        let mut titles = titles.iter().flat_map(|row| &row.cells).map(|cell| folded(cell));
        let is_bill = self.has_thanks
            || titles.any(|title| title.contains("信用卡") || title.contains("creditcard"))
            || (self.has_positive_charge && heading.starts_with("入账"));
        if self.has_negative_amount {
            (is_bill && self.has_negative_credit && !self.has_usual_sign).then_some(Bill::Signed)
        } else {
            (is_bill && !self.has_other_text).then_some(Bill::Worded)
        }
    }
}

/// The year and the month of a bill whose title has them, as in `2026年01月`. The end of a period counts.
pub(super) fn month_of(titles: &[Row]) -> Option<(i16, i8)> {
    titles.iter().flat_map(|row| &row.cells).find_map(|cell| {
        let (before, after) = cell.rsplit_once('年')?;
        Some((before.get(before.len().checked_sub(4)?..)?.parse().ok()?, after.split_once('月')?.0.parse().ok()?))
    })
}

/// A date such as `12/29` with the year that puts it at most a month after the bill's month.
pub(super) fn with_year(cell: &str, (year, billed): (i16, i8)) -> Option<String> {
    let (month, day) = cell.split_once(['/', '-'])?;
    let (month, day): (u8, u8) = (month.parse().ok()?, day.parse().ok()?);
    let year = year + (i16::from(billed) + 1 - i16::from(month)).div_euclid(12);
    Some(format!("{year}-{month}-{day}"))
}
