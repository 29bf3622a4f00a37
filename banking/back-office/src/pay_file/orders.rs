//! From rows to orders. Every row is either one order, or a fault with line, column and reason.
//!
//! No two orders of a file have the same payer and id: the ledger would pay the first only.

use super::columns::{Accepted, Columns, Doubts, Fault, shared_id};
use super::declared::{Declared, supplier_of};
use super::input::Reading;
use super::layout::{ColumnLayout, Party};
use crate::naming::{Directory, Part};
use crate::tables::rows::Row;
use std::cell::RefCell;
use std::collections::{BTreeMap, HashMap};
use syndic_client::api::payment_details::PaymentDetails;
use syndic_client::routing::{PayerSecret, Route, RouteError, transfer_of};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{self, Text};
use syndic_types::families::mandate::{self, Collect, MANDATE_REFERENCE_BYTES_MAX, MandateId};
use syndic_types::families::payout::Line;
use syndic_types::hash::{self, Context, Digest};
use syndic_types::identity::Identity;
use syndic_types::instruction::{
    Instruction, ORDER_ID_BYTES_MAX, Order as OrderKey, REMITTANCE_BYTES_MAX, RUN_LABEL_BYTES_MAX,
};
use syndic_types::numbers::{Amount, DecimalError};

pub use syndic_payment_files::tables::execution::Execution;

/// One order: a credit transfer, or a direct debit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Order {
    /// The line on which its row begins.
    pub line: usize,
    pub id: Text<ORDER_ID_BYTES_MAX>,
    /// The account that signs, and owns the order key. For a direct debit that is the creditor.
    pub payer: AccountId,
    /// The other side. For a direct debit that is the debtor.
    pub payee: AccountId,
    pub asset: AssetCode,
    pub amount: Amount,
    pub remittance: Option<Text<REMITTANCE_BYTES_MAX>>,
    pub end_to_end_id: Option<Text<ORDER_ID_BYTES_MAX>>,
    pub debit: Option<Box<Debit>>,
    /// When the file wants it executed. `None` is as soon as possible.
    pub execution: Option<Execution>,
    /// The name that the file gives for `payee`. It is sent only with an order that leaves the ledger.
    pub payee_name: Option<Box<str>>,
    pub routed: Option<Box<Routed>>,
    /// What it pays, if its source declares that.
    pub declared: Option<Box<Declared>>,
}

/// What only an order has that leaves the ledger.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Routed {
    pub route: Route,
    pub details: PaymentDetails,
    /// For a deposit, unless this is a dry run without keys.
    pub secret: Option<PayerSecret>,
    /// For a deposit of a declared source.
    pub blinding: Option<Box<Blinding>>,
}

/// How the ledger sees the ids of a declared source's deposit.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Blinding {
    /// The account's secret, which seals the deposit in place of a key's.
    pub secret: PayerSecret,
    /// The id in its order key.
    pub id: Text<ORDER_ID_BYTES_MAX>,
    /// Whether the row keeps its own ids, because its order key was used with them.
    pub is_waived: bool,
}

/// What only a direct debit has.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Debit {
    pub mandate: Text<MANDATE_REFERENCE_BYTES_MAX>,
    /// Who receives the money: the creditor, or its sub-merchant.
    pub to: AccountId,
    /// The route to a debtor on another bank's private ledger.
    pub pull: Option<Route>,
}

/// What a file says.
#[derive(Debug, Default)]
pub struct OrderFile {
    pub orders: Vec<Order>,
    pub faults: Vec<Fault>,
    pub doubts: Doubts,
    /// Columns that the layout does not use.
    pub unused_columns: Vec<String>,
    /// The lines of the orders whose id was derived, because several payees share their reference. In ascending order.
    pub shared: Vec<usize>,
    /// The IBAN by which the file names each IBAN id.
    pub ibans: BTreeMap<AccountId, String>,
}

impl Order {
    /// The account that is debited, and the one that is credited.
    pub fn parties(&self) -> (AccountId, AccountId) {
        self.debit.as_ref().map_or((self.payer, self.payee), |debit| (self.payee, debit.to))
    }

    /// The mandate of a direct debit.
    pub fn mandate(&self) -> Option<MandateId> {
        Some(MandateId { payer: self.payee, creditor: self.payer, reference: self.debit.as_ref()?.mandate.clone() })
    }

    /// The order as a line of a payout.
    pub(crate) fn payout_line(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Line {
        let (payer, payee) = self.parties();
        let (end_to_end_id, remittance) = (self.end_to_end_id.clone(), self.remittance.clone());
        let order = OrderKey { run: run.clone(), id: self.id.clone() };
        Line { payer, payee, asset: self.asset, amount: self.amount, order, end_to_end_id, remittance }
    }

    /// The payment by itself, which the ledger makes once per run and id.
    pub fn instruction(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Instruction {
        let Some(id) = self.mandate() else { return Instruction::Transfer(transfer_of(self.payout_line(run))) };
        let Line { payee, asset, amount, order, end_to_end_id, remittance, .. } = self.payout_line(run);
        let collect = Collect { payee, asset, amount, order, end_to_end_id, remittance };
        mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)).into()
    }

    /// The transaction that pays it by its route.
    pub fn instructions(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Result<Vec<Instruction>, RouteError> {
        let mut all = match &self.routed {
            Some(own) => {
                let (mut transfer, mut details) = (transfer_of(self.payout_line(run)), own.details.clone());
                if let Some(blinding) = self.blinding() {
                    blinding.secret.blind_ids(&mut transfer, &mut details);
                    transfer.order = Some(OrderKey { run: run.clone(), id: blinding.id.clone() });
                }
                own.route.instructions(transfer, &details, self.secret().as_ref())?
            }
            None => vec![self.instruction(run)],
        };
        all.extend(self.identity().map(|identity| identity.claim(self.payer)));
        Ok(all)
    }

    /// The identity that its payment claims.
    pub fn identity(&self) -> Option<Identity> {
        self.declared.as_ref().filter(|own| own.is_enforced)?.identity
    }

    /// How messages name it.
    pub fn name(&self) -> String {
        self.declared.as_ref().map_or_else(|| format!("order {:?}", self.id.as_str()), |own| own.name())
    }

    /// The order as the ledger sees it, which cannot read the payee and the text of a deposit.
    pub fn public_line(&self, run: &Text<RUN_LABEL_BYTES_MAX>) -> Line {
        let Some(own) = &self.routed else { return self.payout_line(run) };
        let mut line = self.payout_line(run);
        if let Some(Blinding { secret, id, .. }) = self.blinding() {
            line.order.id.clone_from(id);
            line.end_to_end_id = line.end_to_end_id.map(|id| secret.blind(self.payer, run.as_str(), id.as_str()));
        }
        own.route.public_line(line, self.secret().as_ref())
    }

    /// How its ids are blinded, if they are.
    pub(crate) fn blinding(&self) -> Option<&Blinding> {
        self.routed.as_ref()?.blinding.as_deref().filter(|own| !own.is_waived)
    }

    /// The secret that seals it.
    pub(crate) fn secret(&self) -> Option<PayerSecret> {
        self.blinding().map(|own| own.secret).or(self.routed.as_ref()?.secret)
    }

    /// The id in its order key.
    pub(crate) fn key_id(&self) -> &str {
        self.blinding().map_or(&self.id, |own| &own.id).as_str()
    }

    /// Makes it the order that an undeclared source would send.
    pub(crate) fn waive_blinding(&mut self) {
        if let Some(own) = self.routed.as_mut().and_then(|own| own.blinding.as_mut()) {
            own.is_waived = true;
        }
    }

    /// Gives it another order key. `is_new` says that it is to be paid under that key.
    pub(crate) fn rename(&mut self, id: Text<ORDER_ID_BYTES_MAX>, is_new: bool) {
        match self.routed.as_mut().and_then(|own| own.blinding.as_mut()) {
            Some(own) if !own.is_waived => own.id = id,
            // The offered id has the start of the row's own, and the blinded one is free too.
            Some(own) if is_new => own.is_waived = false,
            _ => self.id = id,
        }
    }

    /// One of its parties as the file names it: the IBAN in place of an IBAN id.
    pub(crate) fn written(&self, account: AccountId) -> String {
        let routed = self.routed.as_ref().filter(|own| account == self.payee && !own.details.payee_iban.is_empty());
        routed.map_or_else(|| account.to_string(), |own| own.details.payee_iban.clone())
    }

    /// The account that the ledger shows in place of one of its parties.
    pub fn shown(&self, payee: AccountId) -> AccountId {
        self.routed.as_ref().map_or(payee, |own| own.route.credited(payee))
    }

    /// Whether it goes from the shared ledger into a bank's own books. No payout can have such a line.
    pub fn is_deposit(&self) -> bool {
        self.routed.as_ref().is_some_and(|own| own.route.is_deposit())
    }

    /// Whether it is a direct debit from another ledger, which the debtor's bank makes on request.
    pub fn is_pull(&self) -> bool {
        self.debit.as_ref().is_some_and(|debit| debit.pull.is_some())
    }

    /// Whether the end-to-end id only repeats the order id. Releases up to 0.3.0 may have sent the same row without one.
    pub(crate) fn repeats_id(&self) -> bool {
        self.end_to_end_id.as_ref() == Some(&self.id)
    }

    /// The digests that a journal of any release may have for this row.
    pub(crate) fn digests(&self) -> impl Iterator<Item = String> {
        let released = self.repeats_id().then(|| Self { end_to_end_id: None, ..self.clone() }.digest());
        std::iter::once(self.digest()).chain(released).map(|digest| digest.to_string())
    }

    /// A digest of all that the order says: if it differs, the row was edited.
    pub fn digest(&self) -> Digest {
        let content =
            (&self.id, self.payer, self.payee, self.asset, self.amount, &self.remittance, &self.end_to_end_id);
        let mut bytes = codec::encode(&content);
        bytes.extend(self.debit.iter().flat_map(|debit| codec::encode(&(&debit.mandate, debit.to))));
        hash::hash(Context::Document, &bytes)
    }
}

/// What the ledger has that a row may name.
pub struct Known<'a> {
    /// The decimals of an asset, if there is one.
    pub decimals_of: &'a dyn Fn(&str) -> Option<u8>,
    pub directory: &'a Directory,
    /// The platform that collects direct debits for the payees.
    pub creditor: Option<AccountId>,
    /// The period that the command names.
    pub period: Option<&'a str>,
}

/// Reads all rows; `progress` is told of each.
pub fn read(reading: &Reading<'_>, known: &Known<'_>, progress: impl Fn()) -> Result<OrderFile, Fault> {
    let columns = Columns::find(reading)?;
    let mut file = OrderFile { unused_columns: columns.unused(), ..OrderFile::default() };
    let resolved = RefCell::default();
    let is_same = |cell: &str, bank: &str, text: &str| known.directory.is_same(cell, bank, text);
    let (mut suppliers, mut credit_notes) = (Vec::new(), HashMap::new());
    let read = columns.each_order(&is_same, |row, accepted| {
        progress();
        if let Some(declaration) = reading.layout.identities() {
            let supplier = supplier_of(&columns, row, declaration);
            match columns.amount(row).is_ok_and(|amount| amount.starts_with('-')) {
                true => drop(credit_notes.insert(supplier, row.line)),
                false => suppliers.push((row.line, supplier)),
            }
        }
        let cells = Cells { columns: &columns, row, known, resolved: &resolved };
        match accepted.and_then(|Accepted { amount, doubts }| Ok((cells.order(&amount)?, doubts))) {
            Ok((order, doubts)) => {
                file.orders.push(order);
                file.doubts.add(row.line, doubts);
            }
            Err(fault) => file.faults.push(fault),
        }
    });
    if let Some((_, doubt)) = read?.doubt {
        file.doubts.add_for_all(doubt, file.orders.iter().map(|order| order.line));
    }
    stop_credited(&mut file, &suppliers, &credit_notes);
    file.orders.shrink_to_fit();
    file.ibans = known.directory.ibans();
    if reading.may_share_ids() {
        file.shared = separate_shared_ids(&mut file.orders)?;
    }
    // `declared::identify` gives these rows other ids.
    let mut sorted: Vec<&Order> = file.orders.iter().filter(|order| order.declared.is_none()).collect();
    sorted.sort_unstable_by(|one, other| (&one.id, one.payer, one.line).cmp(&(&other.id, other.payer, other.line)));
    let column = reading.layout.order.as_ref().map(|order| order.column.clone()).unwrap_or_default();
    let faults = file.faults.len();
    for same in sorted.chunk_by(|one, next| (&one.id, one.payer) == (&next.id, next.payer)) {
        let Some((first, repeats)) = same.split_first() else { continue };
        file.faults.extend(repeats.iter().map(|order| {
            let position = reading.headed.table.position(first.line);
            let reason = format!("duplicate order id: {} already has an order {} {position}", order.payer, order.id);
            Fault::on_line(order.line, &column, reason)
        }));
    }
    if file.faults.len() > faults {
        file.faults.sort_by_key(|fault| fault.line);
        file.orders.retain(|order| file.faults.binary_search_by_key(&order.line, |fault| fault.line).is_err());
    }
    Ok(file)
}

/// A credit note is not set off, so its supplier's other rows must not be paid in full either.
fn stop_credited(file: &mut OrderFile, suppliers: &[(usize, String)], credit_notes: &HashMap<String, usize>) {
    let stopped: HashMap<usize, usize> =
        suppliers.iter().filter_map(|(line, supplier)| Some((*line, *credit_notes.get(supplier)?))).collect();
    let faults = &mut file.faults;
    file.orders.retain(|order| {
        let reason =
            |note| format!("row {note} is a credit note of the same supplier: deduct it from an invoice, or delete it");
        stopped.get(&order.line).map(|note| faults.push(Fault::on_line(order.line, "", reason(note)))).is_none()
    });
}

/// Gives each payee its own id where one payer has a reference for several. Returns the lines of those orders.
fn separate_shared_ids(orders: &mut [Order]) -> Result<Vec<usize>, String> {
    let mut sorted: Vec<&mut Order> = orders.iter_mut().filter(|order| order.repeats_id()).collect();
    sorted.sort_unstable_by(|one, other| (&one.id, one.payer, one.payee).cmp(&(&other.id, other.payer, other.payee)));
    let groups = sorted.chunk_by_mut(|one, next| (&one.id, one.payer) == (&next.id, next.payer));
    let mut lines = Vec::new();
    for group in groups {
        if group.first().map(|order| order.payee) != group.last().map(|order| order.payee) {
            for order in group {
                let id = shared_id(order.id.as_str(), &order.payee.to_string());
                order.id = Text::try_from(id).map_err(|reason| format!("line {}: {reason}", order.line))?;
                lines.push(order.line);
            }
        }
    }
    lines.sort_unstable();
    Ok(lines)
}

/// A row's fault with the code that the ledger would refuse it with. A status report gives the ISO 20022 code for that.
pub fn refused_as(code: &'static str, fault: Fault) -> Fault {
    Fault { code, ..fault }
}

/// One row while it is read.
struct Cells<'a> {
    columns: &'a Columns<'a>,
    row: &'a Row,
    known: &'a Known<'a>,
    resolved: &'a RefCell<Resolved>,
}

/// The accounts that earlier rows named, by their text and their bank's.
type Resolved = HashMap<String, Vec<(String, AccountId)>>;
const RESOLVED_MAX: usize = 20_000;

impl Cells<'_> {
    fn order(&self, amount: &str) -> Result<Order, Fault> {
        let (layout, row) = (self.columns.layout, self.row);
        let (code, column) =
            (self.columns.asset(row).unwrap_or_default(), layout.amount.asset_column.as_deref().unwrap_or_default());
        let asset: AssetCode = code.parse().map_err(|reason| {
            refused_as("no_asset", Fault::at(row, column, format!("the asset {code:?}: {reason}")))
        })?;
        let decimals = (self.known.decimals_of)(code)
            .ok_or_else(|| refused_as("no_asset", Fault::at(row, "", format!("there is no asset {asset}"))))?;
        let (column, written) = (&layout.amount.column, self.columns.cell(row, &layout.amount.column));
        let amount = match Amount::from_decimal(amount, decimals, '.') {
            Ok(amount) if amount.is_zero() => {
                return Err(refused_as("amount_zero", Fault::at(row, column, "the amount is zero")));
            }
            Ok(amount) => amount,
            Err(DecimalError::NotANumber) => {
                return Err(Fault::at(row, column, format!("invalid amount {written:?}: it is negative")));
            }
            Err(reason) => return Err(Fault::at(row, column, format!("{written:?}: {reason}"))),
        };
        let declared =
            layout.identities().map(|own| Declared::of(self.columns, row, own, self.known.period)).transpose()?;
        let id = match declared {
            Some(_) => {
                self.text(layout.order.as_ref(), self.columns.text(row, layout.order.as_ref()))?.unwrap_or_default()
            }
            None => self.required(layout.order.as_ref(), "the order has no id")?,
        };
        // Both are looked up before either fails, so that the first reading collects every alias.
        let (from, to) = (self.account(&layout.payer), self.account(&layout.payee));
        let (from, to) = (from?, to?);
        if from == to {
            return Err(refused_as(
                "self_transfer",
                Fault::at(row, "", format!("payer and payee are the same account, {from}")),
            ));
        }
        let order = Order {
            line: row.line,
            id,
            payer: from,
            payee: to,
            asset,
            amount,
            remittance: self.text(layout.remittance.as_ref(), self.columns.remittance(row))?,
            end_to_end_id: self
                .text(layout.end_to_end_id.as_ref(), self.columns.text(row, layout.end_to_end_id.as_ref()))?,
            debit: None,
            routed: None,
            declared: declared.map(Box::new),
            execution: self.columns.execution(row)?,
            payee_name: Some(self.columns.text(row, layout.payee_name.as_ref()))
                .filter(|name| !name.is_empty())
                .map(String::into_boxed_str),
        };
        let Some(column) = &layout.mandate else { return Ok(order) };
        let debit =
            Debit { mandate: self.required(Some(column), "the direct debit names no mandate")?, to, pull: None };
        Ok(Order { payer: self.known.creditor.unwrap_or(to), payee: from, debit: Some(Box::new(debit)), ..order })
    }

    /// An account that exists or could be opened.
    fn account(&self, party: &Party) -> Result<AccountId, Fault> {
        let [bank, account] = self.columns.party(self.row, party);
        self.resolved(bank, account).map_err(|(part, reason)| {
            let fault = match if part == Part::Bank { &party.institution_column } else { &party.account_column } {
                Some(column) => Fault::at(self.row, column, reason),
                None => Fault::at(self.row, "", format!("in the layout: {reason}")),
            };
            refused_as("no_account", fault)
        })
    }

    fn resolved(&self, bank: &str, text: &str) -> Result<AccountId, (Part, String)> {
        let mut resolved = self.resolved.borrow_mut();
        if let Some((_, account)) = resolved.get(text).and_then(|banks| banks.iter().find(|(known, _)| known == bank)) {
            return Ok(*account);
        }
        let account = self.known.directory.account(bank, text)?;
        if resolved.len() < RESOLVED_MAX {
            resolved.entry(text.to_owned()).or_default().push((bank.to_owned(), account));
        }
        Ok(account)
    }

    fn required<const MAX: usize>(&self, column: Option<&ColumnLayout>, missing: &str) -> Result<Text<MAX>, Fault> {
        let column = column.map_or("", |column| &column.column);
        match self.columns.cell(self.row, column) {
            "" => Err(Fault::at(self.row, column, missing)),
            text => text.parse().map_err(|reason| Fault::at(self.row, column, format!("{text:?}: {reason}"))),
        }
    }

    fn text<const MAX: usize>(&self, column: Option<&ColumnLayout>, text: String) -> Result<Option<Text<MAX>>, Fault> {
        let parsed = Some(text).filter(|text| !text.is_empty()).map(Text::try_from).transpose();
        parsed.map_err(|reason| Fault::at(self.row, column.map_or("", |column| column.column.as_str()), reason))
    }
}

#[cfg(test)]
pub(crate) mod tests;
