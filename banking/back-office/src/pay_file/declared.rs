//! The identities of the rows of a source that declares what it pays.

use super::columns::{Columns, Fault, shared_id};
use super::orders::Order;
use crate::tables::rows::Row;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::identities::{Namespace, Party, canonical, check_invoice, check_number};
use syndic_payment_files::declaration::{Declaration, Field, Pays, period_of};
use syndic_types::families::payment_order::OrderKind;
use syndic_types::identity::Identity;

/// What a row says that it pays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Declared {
    /// The invoice number, or the period in its one form.
    pub subject: Box<str>,
    /// The number of the supplier or employee, if the source has one.
    party: Option<Box<str>>,
    part: u16,
    is_invoice: bool,
    /// Set by [`identify`].
    pub identity: Option<Identity>,
    /// Whether the ledger's protocol enforces it.
    pub is_enforced: bool,
}

impl Declared {
    /// Reads a row. `period` is the one that the command names.
    pub fn of(
        columns: &Columns<'_>,
        row: &Row,
        declaration: &Declaration,
        period: Option<&str>,
    ) -> Result<Self, Fault> {
        let read = |name: &str, field: &Option<Field>, parse: &dyn Fn(&str) -> Result<String, &'static str>| {
            let Some(field) = field else { return Ok(None) };
            let fault = |reason| Fault::at(row, &field.column, reason);
            let text = field.read(columns.cell(row, &field.column)).map_err(fault)?;
            parse(text).map(Some).map_err(|reason| fault(format!("cannot read the {name} in {text:?}: {reason}")))
        };
        let number = |text: &str| check_number(text).map(|()| text.to_owned());
        let is_invoice = declaration.kind == Pays::Invoices;
        let (subject, party) = if is_invoice {
            let invoice = |text: &str| check_invoice(text).map(|()| text.to_owned());
            (read("invoice number", &declaration.invoice, &invoice)?, read("supplier", &declaration.supplier, &number)?)
        } else {
            (read("period", &declaration.period, &period_of)?, read("employee", &declaration.employee, &number)?)
        };
        let subject = match (subject, period) {
            (Some(own), Some(named)) if own != named => {
                return Err(Fault::at(row, "", format!("the row is for {own}, but --period is {named}")));
            }
            (own, named) => {
                own.or(named.map(str::to_owned)).ok_or_else(|| Fault::at(row, "", "the period is missing"))?
            }
        };
        let part = read("part", &declaration.part, &|text| part_of(text).map(|part| part.to_string()))?;
        let part = part.and_then(|part| part.parse().ok()).unwrap_or(1);
        Ok(Self {
            subject: subject.into(),
            party: party.map(Into::into),
            part,
            is_invoice,
            identity: None,
            is_enforced: false,
        })
    }

    /// Its invoice number, if it pays one.
    pub fn invoice(&self) -> Option<&str> {
        self.is_invoice.then_some(&self.subject)
    }

    /// What it pays, in words.
    pub fn name(&self) -> String {
        let (what, whose) = if self.is_invoice { ("invoice", "of supplier") } else { ("period", "for") };
        let party = self.party.as_ref().map(|number| format!(" {whose} {number}")).unwrap_or_default();
        let part = if self.part == 1 { String::new() } else { format!(", part {}", self.part) };
        format!("{what} {}{party}{part}", self.subject)
    }
}

/// `2` or `2/3`; the first if there is none.
fn part_of(text: &str) -> Result<u16, &'static str> {
    let number = text.split_once('/').map_or(text, |(number, _)| number).trim();
    if number.is_empty() {
        Ok(1)
    } else {
        number.parse().ok().filter(|part| *part > 0).ok_or("expected a number from 1")
    }
}

/// Who is paid by a row, also by one that is no valid order.
pub fn supplier_of(columns: &Columns<'_>, row: &Row, declaration: &Declaration) -> String {
    let layout = columns.layout;
    let number = declaration.supplier.as_ref().or(declaration.employee.as_ref());
    let account = || columns.party(row, if layout.mandate.is_some() { &layout.payer } else { &layout.payee }).concat();
    canonical(
        &number.and_then(|field| field.read(columns.cell(row, &field.column)).ok()).map_or_else(account, str::to_owned),
    )
}

/// Numbers an employee's accounts in ascending order, so that the order of the rows does not matter.
fn number_parts(orders: &mut [Order]) {
    let mut rows: Vec<_> = (orders.iter_mut())
        .filter_map(|order| {
            let own = order.declared.as_deref_mut()?;
            Some(((order.payer, own.subject.clone(), own.party.as_deref().map(canonical)), order.payee, own))
        })
        .collect();
    rows.sort_unstable_by(|one, other| (&one.0, one.1).cmp(&(&other.0, other.1)));
    for salary in rows.chunk_by_mut(|one, next| one.0 == next.0) {
        for (part, same_account) in (1..u16::MAX).zip(salary.chunk_by_mut(|one, next| one.1 == next.1)) {
            same_account.iter_mut().for_each(|(.., own)| own.part = part);
        }
    }
}

fn identity_of(order: &Order, own: &Declared, declaration: &Declaration) -> Result<Identity, &'static str> {
    if order.is_pull() {
        return Err(
            "the debtor is on another ledger, where a declared source cannot collect: put such rows into a file that \
                    pays `ids`",
        );
    }
    let needs_secret = "the payee is sealed, so its identity needs `secret` under [pays] in the layout: use the same random \
                        text in every layout of this payer, and keep it";
    let secret = if order.is_deposit() { declaration.secret.as_deref().ok_or(needs_secret)? } else { "" };
    let names =
        Namespace { kind: if order.debit.is_some() { OrderKind::Collection } else { OrderKind::Payment }, secret };
    let party = own.party.as_deref().map_or(Party::Account(order.payee), Party::Number);
    Ok(match own.invoice() {
        Some(invoice) => names.invoice(party, invoice, own.part),
        None => names.period(declaration.source.as_deref().unwrap_or_default(), &own.subject, party, own.part),
    })
}

/// Gives each order its identity, and an id of its own if the source's is missing or repeated. The routes must be known.
pub fn identify(orders: &mut Vec<Order>, faults: &mut Vec<Fault>, declaration: &Declaration, is_enforced: bool) {
    if declaration.split_by_account {
        number_parts(orders);
    }
    let mut uses = BTreeMap::<_, usize>::new();
    orders.iter().for_each(|order| *uses.entry((order.payer, order.id.clone())).or_default() += 1);
    let mut lines = BTreeMap::new();
    let mut identify = |order: &mut Order| -> Result<(), String> {
        let Some(own) = order.declared.as_deref() else { return Ok(()) };
        let identity = identity_of(order, own, declaration)?;
        let first = *lines.entry((order.payer, identity)).or_insert(order.line);
        if first != order.line {
            return Err(format!(
                "row {first} pays {} too: delete one, or number the parts under [pays.part]",
                own.name()
            ));
        }
        if order.id.as_str().is_empty() || uses.get(&(order.payer, order.id.clone())).is_some_and(|count| *count > 1) {
            let start = Some(order.id.as_str()).filter(|id| !id.is_empty()).unwrap_or("id");
            order.id = shared_id(start, &identity.to_string()).parse().map_err(|reason| format!("{reason}"))?;
        }
        order.declared.iter_mut().for_each(|own| (own.identity, own.is_enforced) = (Some(identity), is_enforced));
        Ok(())
    };
    orders.retain_mut(|order| {
        identify(order).map_err(|reason| faults.push(Fault::on_line(order.line, "", reason))).is_ok()
    });
}
