//! The headings that banks, wallets, payroll and accounting programs use. Each list has folded headings, separated by spaces,
//! the most specific first.

use super::headings::place_among;
use super::rows::Row;

pub const AMOUNT: &str = "amount instdamt bookedamount billingamount transactionamount paymentamount \
     transferamount netpay netamount netsalary amt sum value salary total betrag umsatz 金额 记账金额 入账金额 入账币种金额 付款金额 \
     转账金额 交易金额 收支金额 发生额 发生金额 实发金额 实发工资 代发金额 发放金额 支付金额 扣款金额 代扣金额 收款金额 工资 商家实收 人民币金额 实付金额 交易币种金额 montant importe \
     importo bedrag gross net 金額 交易金額";
pub const DEBIT: &str = "debit debitamount amountdebit moneyout paidout withdrawal withdrawals \
     withdrawalamount out 记账金额支出 借方 借方金额 借方发生额 发生额借方 支出 支出金额 交易金额支出 金额支出 转出金额 退款金额 débit debits soll belastung \
     cargo addebiti 支取 提取";
pub const CREDIT: &str = "credit creditamount amountcredit moneyin paidin deposit deposits depositamount in \
     记账金额收入 贷方 贷方金额 贷方发生额 发生额贷方 收入 收入金额 交易金额收入 金额收入 存入金额 转入金额 应结订单金额 crédit credits haben gutschrift abono \
     accrediti 存入";
pub const FEE: &str = "fee fees feeamount charges commission frais gebühr gebühren entgelt 手续费 服务费";
pub const BALANCE: &str = "balance runningbalance saldo 余额 账户余额 本次余额 联机余额 账户结余 solde 結餘";
pub const DIRECTION: &str = "direction debitcredit creditdebit dc drcr crdr cdtdbtind side 借贷 借贷标志 借贷方向 收支 \
     收支类型 sens sollhaben afbij 借贷状态";
pub const CURRENCY: &str = "currency billingcurrency ccy asset currencycode cur 记账币种 入账币种 入账货币 币种 币别 货币 货币种类 \
     交易币种 währung devise monnaie monn moneda divisa 交易货币 貨幣 幣種";
/// Never read as the currency of the amounts, but they must agree with it.
pub const OTHER_CURRENCY: &str = "curr paymentcurrency transfercurrency accountcurrency debitcurrency \
     creditcurrency payercurrency payeecurrency 付款币种 收款币种";
pub const UNIT: &str = "unit amountunit 单位 金额单位";
pub const METHOD: &str = "paymentmethod paymethod method pmtmtd paymentmode modeofpayment zahlungsart \
     zahlweg 付款方式 支付方式 发放方式 结算方式";
pub const STATUS: &str = "status 交易状态 当前状态 transactionstatus paymentstatus state statut 状态";
pub const BOOKING_DATE: &str = "date bookingdate postingdate posteddate postdate transactiondate paymentdate \
     valuedate booked time datum buchungstag 日期 记账日期 交易日期 入账日期 交易日 交易时间 记账时间 入账时间 发生时间 完成时间 交易创建时间 dateposted \
     datedecomptabilisation datecomptable datedopération dateopération datedevaleur buchungsdatum fecha 记账日 银行记账日 \
     completeddate created";
pub const EXECUTION: &str = "executiondate requestedexecutiondate reqdexctndt executiondatetime executeon \
     executeat collectiondate requestedcollectiondate reqdcolltndt scheduleddate paymentdate paydate payon \
     transferdate valuedate dateofpayment ausführungsdatum ausführungstermin 执行日期 预约日期 预约付款日期 付款日期 支付日期 转账日期 发放日期 \
     扣款日期";
pub const EXECUTION_TIME: &str = "executiontime scheduledtime paymenttime ausführungszeit 执行时间 预约时间 付款时间";
pub const ORDER: &str = "orderid order orderno ordernumber paymentid instructionid instrid transactionid id \
     订单号 订单编号 商户订单号 流水号 交易流水号 业务编号 单号 编号 交易单号 交易订单号 交易号 业务流水号 ndetransaction";
pub const END_TO_END: &str = "endtoendid endtoend e2eid e2e reference ref paymentreference referenceno \
     referencenumber 参考号 业务参考号 端到端标识 商户单号 商家订单号 业务凭证号 référence referenz referencia 商家单号 refno paymentref";
pub const INVOICE: &str = "invoice invoiceno invoicenumber invoicenr invoiceid invoiceref invoicereference \
     invno supplierinvoice vendorinvoice billno billnumber rechnung rechnungsnummer rechnungsnr facture \
     numérodefacture factura 发票号 发票号码 发票编号";
/// The headings from which a declaration is proposed.
pub const SUPPLIER: &str = "supplierno suppliernumber supplierid suppliercode vendorno vendornumber vendorid vendorcode \
     creditorno lieferantennummer lieferantennr kreditorennummer 供应商编号 供应商编码";
pub const EMPLOYEE: &str = "employeeid employeeno employeenumber staffno staffnumber staffid personnelno personnelnumber \
     payrollno contractno contractnumber contractid memberno membernumber memberid pupilno pupilnumber \
     pupilid studentno studentnumber studentid childno childid tenantno tenantid leaseno unitno policyno subscriptionid \
     personalnummer personalnr vertragsnummer mitgliedsnummer mitgliedsnr 学号 会员号 工号 员工编号 合同编号";
pub const PERIOD: &str =
    "period payperiod payrollperiod month paymonth abrechnungsmonat monat zeitraum 月份 工资月份 所属期";
pub const INVOICE_DATE: &str = "invoicedate dateofinvoice billdate documentdate rechnungsdatum belegdatum datedefacture \
     datefacture fechadefactura 发票日期 开票日期";
pub const PART: &str = "part partno instalment instalmentno installment installmentno teilzahlung 期数";
/// Staff and row numbers, which recur in every file and are no references.
pub const ROW_NUMBER: &str = "employeeid staffno no number serialno seq 工号 序号";
/// The first choices for the order id. This list never changes, because a file must keep its ids in every release.
pub const PREFERRED_ID: &str = "orderid order orderno ordernumber paymentid instructionid instrid \
     transactionid id 订单号 订单编号 商户订单号 流水号 交易流水号 业务编号 单号 编号 endtoendid endtoend e2eid e2e reference ref \
     paymentreference 参考号 业务参考号 端到端标识 invoice invoiceno invoicenumber employeeid staffno no number serialno seq \
     发票号 工号 序号";
/// In books, the first choices for the id and for the text, before [`ORDER`] and [`REMITTANCE`].
pub const BOOKED_ID: &str = "orderid order orderno ordernumber paymentid id invoice invoiceno";
pub const BOOKED_TEXT: &str = "remittance remittanceinformation description narrative details memo text purpose \
     verwendungszweck";
/// In books, the last choices for the direction, the currency, the amount, the reference and the text. No payment file is read by
/// them.
pub const OTHER_BOOKED_DIRECTION: &str = "creditdebet debetcredit";
pub const OTHER_BOOKED_CURRENCY: &str = "waehrung";
pub const OTHER_BOOKED_AMOUNT: &str = "brutto netto";
pub const OTHER_BOOKED_REFERENCE: &str = "endtoendreference endtoendref endtoendreferenz endezuendereferenz \
     kundenreferenz";
pub const OTHER_BOOKED_TEXT: &str = "transactiondescription transactiondetails transactionnarrative buchungstext \
     umsatztext betreff beschreibung";
/// PayPal's column that has `Memo` for a row that moves no money.
pub const BALANCE_IMPACT: &str = "balanceimpact auswirkungaufguthaben";
pub const ENTRY_ID: &str = "payment entryid bankreference";
pub const MANDATE: &str = "mandate mandateid mandatereference mandateref mndtid 协议号 协议编号 授权编号";
pub const CREDITOR_REFERENCE: &str = "creditorreference creditorref structuredreference cdtrrefinf \
     rfreference qrreference";
/// The heading of a message's column with the creditor's references, or else the numbers of the documents. `RmtInf` has them too,
/// so only a declaration reads it.
pub const STRUCTURED: &str = "Strd";
pub const REMITTANCE: &str = "remittance remittanceinformation ustrd description purpose memo narrative \
     details message text note notes comment ksymbol verwendungszweck 附言 交易附言 用途 客户摘要 商品说明 交易说明 商品名称 商品 摘要 交易摘要 \
     备注 libellé motif communication concepto 交易描述 订单标题";
pub const PAYER: &str = "payeraccount payeriban dbtracct debtoraccount debtoriban fromaccount accountfrom \
     debitaccount sourceaccount 付款账号 付款账户 付款人账号 付款方账号 转出账号 扣款账号 payer debtor from";
pub const PAYER_BANK: &str = "payerbank payerbic dbtragt debtorbank debtorbic frombank bankfrom 付款银行 付款行 \
     付款人开户行";
pub const PAYEE: &str = "payeeaccount payeeiban cdtracct creditoraccount creditoriban beneficiaryaccount \
     beneficiaryiban recipientaccount toaccount accountto 收款账号 收款账户 收款人账号 收款方账号 收款卡号 转入账号";
pub const PAYEE_BANK: &str = "payeebank payeebic cdtragt creditorbank creditorbic beneficiarybank tobank \
     bankto 收款银行 收款行 收款人开户行";
/// Often a name, so it counts only if no other column has the account.
pub const PAYEE_OR_NAME: &str = "payee to beneficiary creditor recipient 收款人";
/// In a payment file, the other side: the payee of a transfer, and the payer of a direct debit.
pub const ACCOUNT: &str = "iban accountnumber accountno account bankaccount accountid 银行账号 银行卡号 卡号 账号 账户";
pub const BANK: &str = "bic swift swiftcode bankcode bank institution 银行代码 开户行 开户银行 银行";
/// In books, the account that they are kept for.
pub const OWN_ACCOUNT: &str = "account accountid accountnumber accountno accountiban ownaccount 本方账号 账号 \
     compte numérodecompte konto";
pub const COUNTERPARTY: &str = "counterpartyaccount counterpartyiban counterparty 对方账号 对方账户 对方卡号账号";
pub const PAYEE_NAME: &str = "payeename beneficiaryname creditorname recipientname employeename 收款人姓名 收款人名称 \
     收款人户名 收款户名 收款方名称 payee beneficiary creditor recipient 收款人 accountholder accountname name 户名 姓名";
pub const DEBTOR_NAME: &str = "payername debtorname 付款人姓名 付款人名称 付款户名 payer debtor accountholder accountname \
     name 户名 姓名";

/// The place of a heading from the first of some lists that the row has one of.
pub fn place(headings: &Row, lists: &[&str]) -> Option<usize> {
    lists.iter().find_map(|names| place_among(headings, names))
}
