//! The words by which unused columns are understood. Each list is in lower case and separated by spaces.

use crate::tables::denomination::{has, words};

// Words of headings.
pub(super) const ACCOUNTS: &str = "account acct acc iban konto compte cuenta 账号 账户 卡号";
pub(super) const PAYERS: &str =
    "payer debtor debit from source funding ordering sender paying auftraggeber 付款 转出 扣款";
pub(super) const PAYEES: &str = "payee creditor beneficiary recipient destination to empfänger bénéficiaire 收款 转入";
pub(super) const CURRENCIES: &str = "currency ccy asset währung devise 币种 货币";
pub(super) const STATUSES: &str = "status state statut estado approval action decision 状态 审批";
pub(super) const APPROVALS: &str = "approved authorised authorized released pay include selected oktopay approvedforpayment \
     paymentapproved isapproved freigabe freigegeben 是否支付 是否发放";
pub(super) const PAYING: &str = "pay paid payday payment payments payout execute executed execution transfer send release \
     schedule scheduled process processing settle settlement value valuta disbursement before hold ausführung \
     ausführungsdatum zahlungsdatum zahltag paiement exécution 付款 支付 执行 发放 转账 预约";
/// Dates that may lie ahead although the payment is to be made now.
pub(super) const OTHER_DATES: &str = "due by deadline latest maturity discount terms invoice document period month week \
     start end ends ending from to through expiry expires expiration valid next review renewal delivery ship service \
     contract probation birth birthday anniversary hire leave leaving termination retirement event travel posting \
     created printed exported generated fällig fälligkeit fälligkeitsdatum rechnungsdatum lieferdatum échéance \
     term tax vat rebate warranty effective skonto skontodatum skontofrist zahlungsziel zahlungsfrist zahlbar bis \
     steuerdatum leistungsdatum escompte 账期 折扣 税 vencimiento 到期 截止 期间 发票 开票 合同 有效 交货 入职 离职 制表";
/// Columns of names and codes, in which `CAD` or `Credit` says nothing about the payment.
pub(super) const NAMES: &str = "name surname initials approver employee staff supplier vendor customer department dept \
     division team centre center project job title position grade category gl ledger city country address phone mobile \
     email invoice order po reference ref id no number abteilung kostenstelle 姓名 名称 部门 项目 工号 电话 编号";
pub(super) const AMOUNTS: &str = "amount amt sum value pay due betrag montant importe 金额";
pub(super) const NET: &str = "net netto nettobetrag";
pub(super) const PAYABLE: &str = "payment payable payout paid to transfer remit instructed settlement approved corrected \
     revised adjusted final actual new take home netpay nettolohn auszahlung auszahlungsbetrag zahlbetrag \
     überweisungsbetrag payer 实发 实付 付款 支付 转账 发放 税后";
pub(super) const FILLERS: &str = "salary wage wages total in be of à";
pub(super) const SALES_TAXES: &str = "vat gst hst mwst ust tva iva 增值税";
pub(super) const TAXES: &str = "tax taxes steuer 税额";
pub(super) const PAYROLL: &str = "salary wage wages pay payroll employee staff gross paye lohn gehalt 工资";
pub(super) const OWED: &str = "due outstanding open unpaid remaining owed offen offener restbetrag 未付";
pub(super) const HOLDS: &str = "hold held block blocked stop suspended exclude excluded dispute void voided cancelled \
     canceled reversed sperre zahlsperre zahlungssperre 止付 冻结";
/// These say whose a column is, and the rest of its heading says what it holds.
pub(super) const OWNERS: &str = "employee staff supplier vendor customer invoice order";
/// A title with a word from each of these two lists describes a file that is not to be paid.
pub(super) const DRAFTS: &str =
    "draft preliminary provisional unapproved cancelled canceled void voided superseded entwurf 草稿";
pub(super) const RUNS: &str =
    "payroll wages salaries pay payment payments run batch file copy version zahllauf 工资 付款";
/// A heading or a status with one of these is about the row's own payment.
pub(super) const PAYMENTS: &str = "payment payout pay transfer refund remittance zahlung zahlungsstatus zahlstatus \
     paiement 付款 支付 发放 转账 退款";
/// Beside `status` or `currency`, these still mean the row's own. The invoice is what the row pays.
pub(super) const OWN_QUALIFIERS: &str = "transaction settlement amount row line entry record current workflow stage \
     review processing invoice bill claim expense salary payroll code flag of the";
/// What a payment can be made for, although it is itself cancelled or paid.
pub(super) const OTHER_OBJECTS: &str = "order customer booking reservation subscription membership member policy contract \
     ticket shipment shipping delivery fulfilment fulfillment return trip ride flight event course appointment sale \
     product account employee employment bestellstatus auftragsstatus kundenstatus vertragsstatus commande 订单 客户 会员 员工 合同";
/// Beside `total` or `amount`, these name what a customer paid.
pub(super) const SALES: &str = "order sale sales purchase invoice original charge charged of the";
pub(super) const REFUNDS: &str = "refund refunds erstattung erstattungsstatus remboursement 退款";
pub(super) const REASONS: &str = "reason cause grund motif motivo 原因 事由";
/// Statuses that tell the payer to wait, in whichever column they are. Others, such as `Cancelled`, can be why it pays.
pub(super) const WITHHELD: &str = "hold onhold held block blocked stop stopped draft skip excluded not don dont donotpay \
     dontpay notapproved unapproved approval gesperrt bloqué 暂停 暂缓 停发 止付 待审批 等待付款";

// Whole cells, folded.
/// A credit may be the payee's view of a payment.
pub(super) const CREDITS: &str = "credit crdt crédit haben c cr h 贷 贷方 贷cr";
pub(super) const STOPPED: &str = "cancelled canceled cancel void voided hold onhold held blocked stop stopped suspended \
     frozen rejected declined denied failed deleted withdrawn revoked disputed duplicate draft skip excluded donotpay \
     dontpay notapproved unapproved pendingapproval awaitingapproval storniert storno gesperrt abgelehnt annulé annulée \
     rejeté bloqué anulado cancelado annullato 取消 作废 撤销 暂停 暂缓 停发 止付 冻结 拒绝 驳回 失败 待审批 \
     refused reverted payerror 支付失败 等待付款";
pub(super) const PAID: &str =
    "paid alreadypaid settled remitted bezahlt ausgeglichen pagado payé 已付 已付款 已支付 已发放";
/// Statuses of a payment whose money has gone back.
pub(super) const UNDONE: &str = "refunded reversed erstattet remboursé 已退款";
pub(super) const YES: &str = "yes y true x 1 ja oui 是";
pub(super) const NO: &str = "no n 0 false nein non 否";
pub(super) const OUTGOING: &str =
    "debit dbit débit soll withdrawal outgoing outbound outflow moneyout 借 借方 借dr 支 支出 转出";
pub(super) const INCOMING: &str = "credit crdt crédit haben incoming inbound inflow moneyin 贷 贷方 贷cr 收 收入 转入";
/// These are directions only in a column of directions.
pub(super) const SHORT_OUTGOING: &str = "d dr db s out af expense sent 出 出账 付款";
pub(super) const SHORT_INCOMING: &str = "c cr h in bij income deposit receipt receive received 入 入账 收款";
/// What a file of transfers cannot pay.
pub(super) const NO_TRANSFERS: &str = "directdebit sepadirectdebit collect collection receivable creditnote creditmemo \
     cheque lastschrift 代扣 支票";

// Words of payment methods.
pub(super) const TRANSFERS: &str = "transfer trf tra ct sct sepa wire ach bacs chaps eft fps bank giro instant deposit neft \
     faster fast fedwire swift imps becs rtp rtgs tt electronic überweisung virement 转账 汇款 电汇 代发 网银 银行";
pub(super) const DEBITS: &str = "debit dd sdd lastschrift 代扣 扣款";
pub(super) const OTHER_METHODS: &str = "cheque check chk chq cash draft card scheck bar 支票 现金 汇票 承兑";

/// Whether a text has one of some words. Those that are not ASCII also count as part of a word, as Chinese needs.
pub(super) fn mentions(text: &str, list: &str) -> bool {
    let (own, text) = (words(text), text.to_lowercase());
    list.split(' ').any(|word| if word.is_ascii() { own.iter().any(|own| own == word) } else { text.contains(word) })
}

/// Whether a heading has one of some words, and otherwise only words that qualify it.
pub(super) fn is_about(heading: &str, list: &str, qualifiers: &str) -> bool {
    mentions(heading, list) && words(heading).iter().all(|word| mentions(word, list) || has(qualifiers, word))
}

/// Whether a cell leaves a flag unset.
pub(super) fn is_unset(cell: &str) -> bool {
    let own = words(cell);
    let is_no = |word: &String| has(NO, word) || has("not none null nil na f off free frei released ok 无", word);
    !cell.contains(|letter: char| letter == '*' || letter.is_alphanumeric() && letter != '0')
        || own.iter().any(is_no)
            && own
                .iter()
                .all(|word| is_no(word) || has(HOLDS, word) || has("a on for payment yet paid zur zahlung", word))
}

/// Whether a text states one of some words. A negation covers only the next word, and an exclusion all that follow.
pub(super) fn affirms(text: &str, list: &str) -> bool {
    let mut own = words(text);
    own.retain(|word| !has("yet been on longer fully payment a", word));
    let is =
        |place: Option<usize>, list: &str| place.and_then(|place| own.get(place)).is_some_and(|word| has(list, word));
    let mut stated = own.iter().take_while(|word| !has("except excluding excl without ohne", word)).enumerate();
    stated.any(|(place, word)| {
        mentions(word, list)
            && !mentions(word, "未 impayé")
            && !is(place.checked_sub(1), "not no non un never nicht")
            && !is(Some(place + 1), "released lifted removed excluded")
    })
}

/// Whether a status says that money has gone back, and nothing else that stops a payment.
pub(super) fn is_only_undone(cell: &str) -> bool {
    affirms(cell, UNDONE) && !affirms(cell, STOPPED) && !affirms(cell, PAID)
}

/// Whether a column about the refund or the transfer says that it was made, as `Completed` under `Refund status` does.
/// Under `Status` or `Payment status`, such a word may describe the sale.
pub(super) fn reports_as_made(heading: &str, cell: &str) -> bool {
    let is_status = mentions(heading, STATUSES) && !mentions(heading, REASONS);
    let is_of_transfer = mentions(heading, REFUNDS) || mentions(heading, "payout transfer reimbursement");
    let is_made = is_of_transfer && affirms(cell, "completed complete succeeded successful sent processed done");
    let is_flag = is_about(heading, "refunded reimbursed", "at on date is already");
    (is_status && (is_made || affirms(cell, "reimbursed"))) || (is_flag && !is_unset(cell))
}
