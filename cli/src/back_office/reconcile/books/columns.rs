//! Recognising the columns of a table by the headings that banks, wallets and accounting programs use.

use super::BooksArguments;
use crate::back_office::reconcile::dates;
use crate::back_office::tables::headings::{Headed, best, folded, place_among};
use crate::back_office::tables::numbers::NumberFormat;
use crate::back_office::tables::rows::Row;
use crate::back_office::tables::{Table, excerpt};

/// For each column, its name in `--column` and the folded headings that mean it, the most specific first.
const COLUMNS: [(&str, &str); 14] = [
    (
        "amount",
        "amount bookedamount billingamount transactionamount paymentamount netamount value sum betrag umsatz 金额 记账金额 \
         交易金额 收支金额 发生额 发生金额 付款金额 实发金额 商家实收",
    ),
    (
        "debit",
        "debit debitamount amountdebit moneyout paidout withdrawal withdrawals withdrawalamount out 记账金额支出 借方 \
         借方金额 借方发生额 发生额借方 支出 支出金额 交易金额支出 金额支出 转出金额 退款金额",
    ),
    (
        "credit",
        "credit creditamount amountcredit moneyin paidin deposit deposits depositamount in 记账金额收入 贷方 贷方金额 \
         贷方发生额 发生额贷方 收入 收入金额 交易金额收入 金额收入 存入金额 转入金额 应结订单金额",
    ),
    ("direction", "direction debitcredit creditdebit dc drcr crdr cdtdbtind side 借贷 借贷标志 借贷方向 收支 收支类型"),
    ("currency", "currency billingcurrency ccy asset 记账币种 币种 币别 货币 货币种类 交易币种"),
    (
        "date",
        "date bookingdate postingdate posteddate postdate transactiondate paymentdate valuedate booked time datum buchungstag \
         日期 记账日期 交易日期 入账日期 交易日 交易时间 记账时间 入账时间 发生时间 完成时间 交易创建时间",
    ),
    (
        "reference",
        "endtoendid endtoend e2eid e2e reference ref paymentreference referenceno referencenumber 参考号 业务参考号 端到端标识 \
         商户单号 商家订单号 业务凭证号",
    ),
    (
        "order",
        "orderid order orderno ordernumber paymentid id invoice invoiceno 订单号 订单编号 商户订单号 流水号 交易流水号 单号 编号 \
         交易单号 交易订单号 交易号 业务流水号",
    ),
    (
        "counterparty",
        "counterpartyaccount counterpartyiban counterparty payeeaccount payeeiban payee 对方账号 对方账户 对方卡号账号",
    ),
    (
        "account",
        "account accountid accountnumber accountno accountiban ownaccount 本方账号 账号 payeraccount payeriban payer",
    ),
    (
        "text",
        "remittance remittanceinformation description narrative details memo text purpose verwendungszweck 附言 交易附言 用途 \
         客户摘要 商品说明 交易说明 商品名称 商品 摘要 交易摘要 备注",
    ),
    ("balance", "balance runningbalance saldo 余额 账户余额 本次余额 联机余额 账户结余"),
    ("status", "status 交易状态 当前状态"),
    ("payment", "payment entryid bankreference"),
];

/// The first so many columns tell a table of records from a summary, and each outweighs all the others.
const MAIN_COLUMNS: usize = 9;
const MAIN_WEIGHT: usize = 8;

/// A bracket with one of these words belongs to the heading, as in `记账金额(收入)`.
const SIDES: [&str; 6] = ["debit", "credit", "收入", "支出", "借方", "贷方"];

/// The place of each column that a table has.
#[derive(Debug, Clone, Copy)]
pub(super) struct Places {
    pub(super) amount: Option<usize>,
    pub(super) debit: Option<usize>,
    pub(super) credit: Option<usize>,
    pub(super) direction: Option<usize>,
    pub(super) currency: Option<usize>,
    pub(super) date: Option<usize>,
    pub(super) reference: Option<usize>,
    pub(super) order: Option<usize>,
    pub(super) counterparty: Option<usize>,
    pub(super) account: Option<usize>,
    pub(super) text: Option<usize>,
    pub(super) balance: Option<usize>,
    pub(super) status: Option<usize>,
    pub(super) payment: Option<usize>,
    /// All of them, in the order of [`COLUMNS`].
    all: [Option<usize>; 14],
}

impl Places {
    /// The weight of the known columns; none without one for amounts.
    fn score(&self) -> usize {
        let found = self.all.iter().enumerate().filter(|(_, place)| place.is_some());
        let weights = found.map(|(index, _)| if index < MAIN_COLUMNS { MAIN_WEIGHT } else { 1 });
        if self.amounts().is_empty() { 0 } else { weights.sum() }
    }

    /// The amount column, or else the debit and credit columns.
    pub(super) fn amounts(&self) -> Vec<usize> {
        let places = if self.amount.is_some() { [self.amount, None] } else { [self.debit, self.credit] };
        places.into_iter().flatten().collect()
    }

    /// The columns with their headings, for people.
    pub(super) fn describe(&self, headings: &Row) -> String {
        let used = COLUMNS.iter().zip(self.all);
        let named = used.filter_map(|((name, _), place)| Some(format!("{name}={}", excerpt(headings.cell(place?)))));
        named.collect::<Vec<_>>().join(", ")
    }
}

pub(super) fn named_column(text: &str) -> Result<(String, String), &'static str> {
    let parts = text.split_once('=').filter(|(name, _)| COLUMNS.iter().any(|(known, _)| known == name));
    parts
        .map(|(name, heading)| (name.to_owned(), heading.to_owned()))
        .ok_or("expected a column's name, `=` and its heading, such as reference=Doc")
}

/// The headings that a row of data implies. Many North American banks export a date, a text and then an amount, or a debit,
/// a credit and a balance, without a header row.
fn implied_headings(row: &Row) -> Option<&'static [&'static str]> {
    let is_number = |place: usize| NumberFormat::default().plain(row.cell(place), None).is_ok();
    let is_date = [dates::DateOrder::Dmy, dates::DateOrder::Mdy]
        .into_iter()
        .any(|order| dates::read(row.cell(0), Some(order)).is_ok());
    let has_one_side = (is_number(2) && row.cell(3).is_empty()) || (row.cell(2).is_empty() && is_number(3));
    match row.cells.len() {
        _ if !is_date || is_number(1) => None,
        3 if is_number(2) => Some(&["date", "text", "amount"]),
        4 if has_one_side => Some(&["date", "text", "debit", "credit"]),
        5 if has_one_side && is_number(4) => Some(&["date", "text", "debit", "credit", "balance"]),
        _ => None,
    }
}

impl BooksArguments {
    fn places(&self, row: &Row) -> Places {
        let mut plain = row.clone();
        for cell in &mut plain.cells {
            let side = cell.split_once(['(', '（']).map(|(name, rest)| (folded(name), folded(rest)));
            if let Some((name, side)) = side.filter(|(name, side)| SIDES.contains(&side.as_str()) && name != side) {
                *cell = name + &side;
            }
        }
        let all = COLUMNS.map(|(name, headings)| match self.column.iter().find(|(given, _)| given == name) {
            Some((_, heading)) => row.cells.iter().position(|cell| !heading.is_empty() && cell.trim() == heading),
            // A column that the user has assigned has no second meaning.
            None => place_among(&plain, headings)
                .filter(|place| self.column.iter().all(|(_, heading)| row.cell(*place) != heading)),
        });
        let [
            amount,
            debit,
            credit,
            direction,
            currency,
            date,
            reference,
            order,
            counterparty,
            account,
            text,
            balance,
            status,
            payment,
        ] = all;
        Places {
            amount,
            debit,
            credit,
            direction,
            currency,
            date,
            reference,
            order,
            counterparty,
            account,
            text,
            balance,
            status,
            payment,
            all,
        }
    }

    /// Finds the table and its columns. The header row of a table that has none is on line 0.
    pub(super) fn find_header<'a>(
        &self,
        tables: impl Fn() -> Result<Vec<Box<dyn Table + 'a>>, String>,
    ) -> Result<(Headed<'a>, Places), String> {
        let headed = best(tables()?, 2 * MAIN_WEIGHT, |row| self.places(row).score())?;
        let found =
            || Vec::from_iter(headed.headings.cells.iter().take(40).map(|cell| excerpt(cell.trim()))).join(", ");
        let is_missing = |heading: &String| headed.headings.cells.iter().all(|cell| cell.trim() != heading);
        if let Some((_, heading)) = self.column.iter().find(|(_, heading)| !heading.is_empty() && is_missing(heading)) {
            return Err(format!("there is no column {heading:?}; the file has {}", found()));
        }
        let places = self.places(&headed.headings);
        if places.score() > 0 {
            return Ok((headed, places));
        }
        let mut bare = best(tables()?, 1, |row| usize::from(implied_headings(row).is_some()))?;
        let Some(headings) = implied_headings(&bare.headings).filter(|_| bare.titles == 0) else {
            return Err(format!(
                "no amount column was recognised among {}: name it with --column amount=HEADING",
                found()
            ));
        };
        bare.headings.line = 0;
        bare.headings.cells = headings.iter().map(ToString::to_string).collect();
        let places = self.places(&bare.headings);
        Ok((bare, places))
    }
}
