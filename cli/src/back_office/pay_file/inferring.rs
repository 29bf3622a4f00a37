//! Proposing a layout from the headings of a file, in English or Chinese. A proposal is shown and saved, and never paid by.

use super::layout::{AmountLayout, ColumnLayout, Layout, Party};
use super::stated::stated_for;
use crate::back_office::tables::denomination::{Unit, unit_text};
use crate::back_office::tables::headings::{Headed, place_among};
use crate::back_office::tables::numbers::NumberFormat;
use crate::back_office::tables::rows::Row;

// Folded headings, the most specific first.
const AMOUNT: &str = "amount instdamt paymentamount transferamount netpay netamount netsalary amt sum value salary total \
     betrag 金额 付款金额 转账金额 交易金额 实发金额 实发工资 代发金额 发放金额 支付金额 扣款金额 代扣金额 收款金额 工资";
const ASSET: &str = "currency ccy asset currencycode cur 币种 货币 币别";
const ORDER: &str = "orderid order orderno ordernumber paymentid instructionid instrid transactionid id 订单号 订单编号 商户订单号 \
     流水号 交易流水号 业务编号 单号 编号";
/// What can serve as the order id if nothing else does.
const ROW_NUMBER: &str = "invoice invoiceno invoicenumber employeeid staffno no number serialno seq 发票号 工号 序号";
const END_TO_END: &str = "endtoendid endtoend e2eid e2e reference ref paymentreference 参考号 业务参考号 端到端标识";
const REMITTANCE: &str = "remittance remittanceinformation ustrd description purpose memo narrative details message text note notes \
     comment ksymbol 附言 用途 摘要 备注";
const MANDATE: &str = "mandate mandateid mandatereference mandateref mndtid 协议号 协议编号 授权编号";
const PAYER: &str = "payeraccount payeriban dbtracct debtoraccount debtoriban fromaccount accountfrom debitaccount sourceaccount \
     付款账号 付款账户 付款人账号 付款方账号 转出账号 扣款账号 payer debtor from";
const PAYER_BANK: &str =
    "payerbank payerbic dbtragt debtorbank debtorbic frombank bankfrom 付款银行 付款行 付款人开户行";
const PAYEE: &str = "payeeaccount payeeiban cdtracct creditoraccount creditoriban beneficiaryaccount beneficiaryiban \
     recipientaccount toaccount accountto 收款账号 收款账户 收款人账号 收款方账号 收款卡号 转入账号";
/// Often a name, so it counts only if no other column has the account.
const PAYEE_OR_NAME: &str = "payee to beneficiary creditor recipient 收款人";
const PAYEE_BANK: &str =
    "payeebank payeebic cdtragt creditorbank creditorbic beneficiarybank tobank bankto 收款银行 收款行 收款人开户行";
/// The account and bank of the other side: the payee of a transfer, and the payer of a direct debit.
const ACCOUNT: &str = "iban accountnumber accountno account bankaccount accountid 银行账号 银行卡号 卡号 账号 账户";
const BANK: &str = "bic swift swiftcode bankcode bank institution 银行代码 开户行 开户银行 银行";
const EXECUTION: &str = "executiondate requestedexecutiondate reqdexctndt executiondatetime executeon executeat collectiondate \
     requestedcollectiondate reqdcolltndt scheduleddate paymentdate paydate payon transferdate valuedate dateofpayment \
     ausführungsdatum ausführungstermin 执行日期 预约日期 预约付款日期 付款日期 支付日期 转账日期 发放日期 扣款日期";
const EXECUTION_TIME: &str = "executiontime scheduledtime paymenttime ausführungszeit 执行时间 预约时间 付款时间";
const CREDITOR_REFERENCE: &str = "creditorreference creditorref structuredreference cdtrrefinf rfreference qrreference";
const PAYEE_NAME: &str = "payeename beneficiaryname creditorname recipientname employeename 收款人姓名 收款人名称 收款人户名 收款户名 \
     收款方名称 payee beneficiary creditor recipient 收款人 accountholder accountname name 户名 姓名";
const DEBTOR_NAME: &str =
    "payername debtorname 付款人姓名 付款人名称 付款户名 payer debtor accountholder accountname name 户名 姓名";

/// Adds the columns that any layout reads if a file has them, so that a layout made for an earlier file overlooks none.
pub(crate) fn add_optional_columns(layout: &mut Layout, headings: &Row) {
    let cells =
        headings.cells.iter().map(|heading| if layout.leaves_open(heading) { heading.clone() } else { String::new() });
    let open = Row { line: headings.line, cells: cells.collect(), numbers: 0 };
    let column =
        |names: &str| place_among(&open, names).map(|place| ColumnLayout { column: open.cell(place).to_owned() });
    let is_unique =
        |found: &ColumnLayout| open.cells.iter().filter(|heading| heading.trim() == found.column).count() == 1;
    let names = if layout.mandate.is_some() { DEBTOR_NAME } else { PAYEE_NAME };
    layout.payee_name = layout.payee_name.take().or_else(|| column(names).filter(is_unique));
    layout.creditor_reference = layout.creditor_reference.take().or_else(|| column(CREDITOR_REFERENCE));
    layout.execution = layout.execution.take().or_else(|| column(EXECUTION));
    layout.execution_time = layout.execution_time.take().or_else(|| column(EXECUTION_TIME));
}

/// How many headings of a row are known; none unless one is that of an amount.
pub(crate) fn score(row: &Row) -> usize {
    let all = [
        ASSET,
        ORDER,
        ROW_NUMBER,
        END_TO_END,
        REMITTANCE,
        MANDATE,
        PAYER,
        PAYER_BANK,
        PAYEE,
        PAYEE_OR_NAME,
        PAYEE_BANK,
        ACCOUNT,
        BANK,
    ];
    place_among(row, AMOUNT).map_or(0, |_| 1 + all.iter().filter(|names| place_among(row, names).is_some()).count())
}

/// Whether a row has the headings of an amount, an id and a payee's account.
pub(crate) fn is_header(row: &Row) -> bool {
    let has = |lists: &[&str]| lists.iter().any(|names| place_among(row, names).is_some());
    has(&[AMOUNT]) && has(&[ORDER, END_TO_END, ROW_NUMBER]) && has(&[PAYEE, PAYEE_OR_NAME, ACCOUNT])
}

/// Whether a text has Chinese headings of a payment file.
pub(crate) fn is_chinese(text: &str) -> bool {
    text.lines().take(50).any(|line| AMOUNT.split_whitespace().any(|name| !name.is_ascii() && line.contains(name)))
}

/// The layout that a table seems to have, and the format that its amounts prove. It may lack what no column gives.
pub(crate) fn layout_of(headed: &Headed<'_>) -> Result<(Layout, NumberFormat), String> {
    let row = &headed.headings;
    let Some(amounts) = place_among(row, AMOUNT).filter(|_| score(row) >= 2) else {
        return Err(format!(
            "no header row with an amount column was recognised (line {} has {}): describe the columns with --layout",
            row.line,
            row.cells.join(", ").chars().take(200).collect::<String>()
        ));
    };
    let heading = |names: &str| place_among(row, names).map(|place| row.cell(place).to_owned());
    let column = |heading: Option<String>| heading.map(|column| ColumnLayout { column });
    let party = |account_column, institution_column| Party { account_column, institution_column, ..Party::default() };
    let (mut payer, mut payee) =
        (party(heading(PAYER), heading(PAYER_BANK)), party(heading(PAYEE), heading(PAYEE_BANK)));
    let is_payer = payer.account_column.is_none() && (heading(MANDATE).is_some() || payee.account_column.is_some());
    let other = if is_payer { &mut payer } else { &mut payee };
    other.account_column = other.account_column.take().or_else(|| heading(ACCOUNT));
    payee.account_column = payee.account_column.or_else(|| heading(PAYEE_OR_NAME));
    let other = if heading(MANDATE).is_some() { &mut payer } else { &mut payee };
    other.institution_column = other.institution_column.take().or_else(|| heading(BANK));
    let mut numbers = NumberFormat::default();
    headed.each_row(|data| {
        if !data.is_number(amounts) {
            numbers.learn(data.cell(amounts));
        }
        Ok(())
    })?;
    let stated = stated_for(headed, row.cell(amounts))?;
    let in_heading = stated.iter().find_map(|(_, found)| found.code()).map(str::to_owned);
    let unit = stated
        .iter()
        .find_map(|(_, found)| if let Some(Unit::Power(power)) = found.unit { Some(unit_text(power)) } else { None });
    let mut layout = Layout {
        delimiter: headed.table.delimiter().map(String::from),
        sheet: headed.table.sheet().map(str::to_owned),
        decimal: numbers.decimal.map(String::from),
        thousands: numbers.thousands.map(String::from),
        payer,
        payee,
        amount: AmountLayout {
            column: row.cell(amounts).to_owned(),
            asset: in_heading.filter(|_| heading(ASSET).is_none()),
            asset_column: heading(ASSET),
            unit,
        },
        order: column(heading(ORDER).or_else(|| heading(END_TO_END)).or_else(|| heading(ROW_NUMBER))),
        remittance: column(heading(REMITTANCE)),
        end_to_end_id: column(heading(END_TO_END)),
        mandate: column(heading(MANDATE)),
        ..Layout::default()
    };
    add_optional_columns(&mut layout, row);
    Ok((layout, numbers))
}
