//! A pain.001 or pain.008 message as a table with a fixed layout, so that its transactions are checked like any rows.
//!
//! A message may stand on one line, so the "line" of such a row is the transaction's number, from 1.

use super::layout::{AmountLayout, ColumnLayout, Layout, Party};
use crate::tables::dictionary::STRUCTURED;
use crate::tables::rows::Row;
use crate::tables::source::Xml;
use crate::tables::{Table, excerpt};
use std::cell::RefCell;
use syndic_iso20022::initiation::{self, Details, Initiation, Transaction};

const HEADINGS: [&str; 13] = [
    "OrderId",
    "DbtrAcct",
    "DbtrAgt",
    "CdtrAcct",
    "CdtrAgt",
    "InstdAmt",
    "Ccy",
    "RmtInf",
    "EndToEndId",
    "MndtId",
    "ReqdExctnDt",
    "Nm",
    STRUCTURED,
];
const REMITTANCE_CHARACTERS_MAX: usize = 140;
/// A longer id is hashed. This never changes, because a file must keep its ids in every release.
const ORDER_ID_BYTES_MAX: usize = 36;
const AMOUNT: usize = 5;

/// A message.
pub struct Message {
    pub xml: Xml,
    /// Its name and version.
    pub name: String,
    /// What the last whole reading found.
    pub found: RefCell<Found>,
}

/// What a message says besides its rows.
#[derive(Debug, Default)]
pub struct Found {
    pub initiation: Initiation,
    /// The line on which each transaction begins.
    pub lines: Vec<usize>,
    /// The first request that cannot be honoured.
    objection: Option<Objection>,
    /// The lines of the first text that is cut, of the first request for batch booking, and of the first instruction in words.
    cut: Option<usize>,
    batch_booking: Option<usize>,
    bank_instructions: Option<usize>,
}

/// Why a message is refused as a whole.
#[derive(Debug, Clone)]
pub struct Objection {
    pub code: &'static str,
    /// The place and the cause.
    pub reason: String,
    pub hint: &'static str,
}

impl Objection {
    fn to(transaction: &Transaction, details: &Details, is_debit: bool) -> Option<Self> {
        let Transaction { line, currency, .. } = transaction;
        let methods: &[&str] = if is_debit { &["", "DD"] } else { &["", "TRF", "TRA"] };
        if !methods.contains(&details.method.as_str()) {
            let wanted = if is_debit { "a direct debit (DD)" } else { "a credit transfer (TRF)" };
            let reason = format!(
                "line {line}: the transaction's payment method (PmtMtd) is {:?}, not {wanted}",
                excerpt(&details.method)
            );
            return Some(Self {
                code: "payment_method",
                reason,
                hint: "export the file again without these transactions",
            });
        }
        let others = [
            ("the currency of transfer (CcyOfTrf)", &transaction.transfer_currency),
            ("the currency of the debtor's account (DbtrAcct/Ccy)", &details.debtor_currency),
            ("the currency of the creditor's account (CdtrAcct/Ccy)", &details.creditor_currency),
        ];
        // ISO 4217's code of three X's marks an account in several currencies.
        let (name, other) = others
            .into_iter()
            .find(|(_, other)| other.as_str() != currency.as_str() && other.bytes().any(|letter| letter != b'X'))?;
        let reason = format!(
            "line {line}: the transaction asks for a currency conversion: its amount is in {currency}, but {name} is {}",
            excerpt(other)
        );
        let hint = "export the file again without these transactions, and make conversions with `syndic fx pay`";
        Some(Self { code: "currency_conversion", reason, hint })
    }
}

impl Found {
    /// Why the message is refused as a whole, if it is.
    pub const fn objection(&self) -> Option<&Objection> {
        self.objection.as_ref()
    }

    /// What the message asks for that makes no difference to its payments, and is not done.
    pub fn warnings(&self, may_book_separately: bool) -> Vec<String> {
        let all = [
            (
                self.batch_booking.filter(|_| !may_book_separately),
                "the payment block asks for one booking (BtchBookg), but the ledger books each payment separately; --book-separately turns this warning off",
            ),
            (
                self.cut,
                "the remittance text of this transaction, and perhaps of later ones, is cut to 140 characters on this ledger; structured references are kept whole",
            ),
            (
                self.bank_instructions,
                "the transaction has instructions for a bank (InstrForDbtrAgt or InstrForCdtrAgt), which are not sent",
            ),
        ];
        all.into_iter().filter_map(|(line, text)| Some(format!("line {}: {text}", line?))).collect()
    }

    /// The creditor's references, the document numbers and the free text. Only the free text is ever cut, so references that
    /// are too long make the row invalid.
    fn remittance(&mut self, line: usize, details: &Details) -> String {
        let parts = [&details.references, &details.documents, &details.text].map(String::as_str);
        let whole = parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ");
        let length = whole.chars().count();
        let kept = REMITTANCE_CHARACTERS_MAX.max(length - details.text.chars().count());
        self.cut = self.cut.or((length > kept).then_some(line));
        whole.chars().take(kept).collect()
    }
}

/// The order id of a transaction: its end-to-end id, or else what names it within its block.
fn order_id(transaction: &Transaction) -> String {
    if !transaction.end_to_end_id.is_empty() {
        return transaction.end_to_end_id.clone();
    }
    let own = if transaction.instruction_id.is_empty() {
        transaction.number.to_string()
    } else {
        transaction.instruction_id.clone()
    };
    let id = format!("{}/{own}", transaction.batch);
    if id.len() <= ORDER_ID_BYTES_MAX { id } else { format!("h{:.31}", blake3::hash(id.as_bytes()).to_hex().as_str()) }
}

impl Message {
    pub fn open(xml: Xml) -> Result<Self, String> {
        let name = syndic_iso20022::message_of(xml.reader()?).map_err(|error| error.to_string())?;
        Ok(Self { xml, name, found: RefCell::default() })
    }

    fn is_debit(&self) -> bool {
        self.name.starts_with("pain.008")
    }

    pub fn headings() -> Row {
        Row { line: 0, cells: HEADINGS.map(str::to_owned).to_vec(), numbers: 0 }
    }

    pub fn layout(&self) -> Layout {
        let [
            order,
            payer,
            payer_bank,
            payee,
            payee_bank,
            amount,
            asset,
            remittance,
            end_to_end_id,
            mandate,
            execution,
            name,
            structured,
        ] = HEADINGS.map(str::to_owned);
        let party =
            |account, bank| Party { account_column: Some(account), institution_column: Some(bank), ..Party::default() };
        let column = |column| Some(ColumnLayout { column });
        Layout {
            payer: party(payer, payer_bank),
            payee: party(payee, payee_bank),
            amount: AmountLayout { column: amount, asset: None, asset_column: Some(asset), unit: None },
            order: column(order),
            remittance: column(remittance),
            end_to_end_id: column(end_to_end_id),
            mandate: column(mandate).filter(|_| self.is_debit()),
            execution: column(execution),
            payee_name: column(name),
            ignore: vec![structured],
            ..Layout::default()
        }
    }

    /// The line of the document on which a transaction begins. Transactions are numbered from 1.
    pub(crate) fn line_of(&self, transaction: usize) -> Option<usize> {
        self.found.borrow().lines.get(transaction.checked_sub(1)?).copied()
    }
}

impl Table for &Message {
    fn each_row(&self, each: &mut dyn FnMut(Row) -> bool) -> Result<(), String> {
        let (mut found, is_debit) = (Found::default(), self.is_debit());
        let row = |transaction: Transaction, details: Details| {
            let id = order_id(&transaction);
            found.objection = found.objection.take().or_else(|| Objection::to(&transaction, &details, is_debit));
            let Transaction { line, number, debtor, creditor, amount, currency, end_to_end_id, mandate, .. } =
                transaction;
            found.lines.push(line);
            // One payment is one entry anyway.
            found.batch_booking = found.batch_booking.or(details.batch_booking.filter(|_| number > 1));
            found.bank_instructions = found.bank_instructions.or(details.has_bank_instructions.then_some(line));
            let (amount, remittance) = (amount.to_string(), found.remittance(line, &details));
            let cells = vec![
                id,
                debtor.account,
                debtor.bank,
                creditor.account,
                creditor.bank,
                amount,
                currency,
                remittance,
                end_to_end_id,
                mandate,
                details.execution,
                if is_debit { details.debtor_name } else { details.creditor_name },
                if details.references.is_empty() { details.documents } else { details.references },
            ];
            each(Row { line: found.lines.len(), cells, numbers: 1 << AMOUNT })
        };
        let initiation = initiation::read_with_details(self.xml.reader()?, row).map_err(|error| error.to_string())?;
        self.found.replace(Found { initiation, ..found });
        Ok(())
    }

    fn position(&self, row: usize) -> String {
        format!("in transaction {row}")
    }
}
