//! The identities of the rows of a source that declares what it pays.

use super::columns::{Columns, Fault};
use super::orders::Order;
use crate::tables::rows::Row;
use std::collections::BTreeMap;
use syndic_client::api::duplicates::declared_rows::{self, IdentifiedRow, Source};
use syndic_client::api::duplicates::identities::{canonical, check_invoice, check_number};
use syndic_payment_files::columns::{Checks, Paid};
use syndic_payment_files::declaration::{Declaration, Pays};
use syndic_payment_files::versions::Rules;
use syndic_types::account::AccountId;
use syndic_types::families::payment_order::OrderKind;
use syndic_types::identity::Identity;

/// The invoice or period that a row pays.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Declared {
    pub paid: Paid,
    is_invoice: bool,
    /// Set by [`identify`].
    pub identity: Option<Identity>,
    /// For a deposit, the identity that it had while its payee was on the shared ledger.
    pub unsealed_identity: Option<Identity>,
    /// Whether the ledger's protocol enforces it.
    pub is_enforced: bool,
    /// Whether an earlier row has its identity.
    pub is_repeat: bool,
}

impl Declared {
    /// Reads a row. `period` is the one that the command names.
    pub fn of(
        columns: &Columns<'_>,
        row: &Row,
        declaration: &Declaration,
        period: Option<&str>,
    ) -> Result<Self, Fault> {
        let paid = declaration.read(columns, row, period, Checks { invoice: check_invoice, party: check_number })?;
        Ok(Self {
            paid,
            is_invoice: declaration.kind == Pays::Invoices,
            identity: None,
            unsealed_identity: None,
            is_enforced: false,
            is_repeat: false,
        })
    }

    /// Its invoice number, if it pays one.
    pub fn invoice(&self) -> Option<&str> {
        (self.is_invoice && self.paid.unread.is_none()).then_some(&self.paid.subject)
    }

    /// Its period, if it pays one.
    pub fn period(&self) -> Option<&str> {
        (!self.is_invoice && self.paid.unread.is_none()).then_some(&self.paid.subject)
    }

    /// Its invoice or period in words.
    pub fn name(&self) -> String {
        let Paid { subject, party, part, unread, .. } = &self.paid;
        if let Some(reason) = unread {
            return format!("the row without an identity ({reason})");
        }
        let (what, whose) = if self.is_invoice { ("invoice", "of supplier") } else { ("period", "for") };
        let party = party.as_ref().map(|number| format!(" {whose} {number}")).unwrap_or_default();
        let part = if *part == 1 { String::new() } else { format!(", part {part}") };
        format!("{what} {subject}{party}{part}")
    }
}

/// The supplier or employee of a row, also of one that is not a valid order.
pub fn supplier_of(columns: &Columns<'_>, row: &Row, declaration: &Declaration) -> String {
    let layout = columns.layout;
    let number = declaration.supplier.as_ref().or(declaration.employee.as_ref());
    let account = || columns.party(row, if layout.mandate.is_some() { &layout.payer } else { &layout.payee }).concat();
    canonical(
        &number.and_then(|field| field.read(columns.cell(row, &field.column)).ok()).map_or_else(account, str::to_owned),
    )
}

/// Why a declared source cannot pay an order.
fn obstacle(order: &Order, declaration: &Declaration) -> Option<&'static str> {
    if order.is_pull() {
        return Some(
            "the debtor is on another ledger, where a declared source cannot collect: put such rows into a file that pays `ids`",
        );
    }
    (order.is_deposit() && declaration.secret.is_none()).then_some(
        "the payee is sealed, so its identity needs a random text of 16 characters or more: set it as `secret` under [pays] \
         in the layout or as SYNDIC_IDENTITY_SECRET, use the same for every payment of this payer, and keep it",
    )
}

/// The result for each order, with the line of the row that it repeats. Each payer has identities of its own.
fn results(
    orders: &[Order],
    (declaration, rules): (&Declaration, Rules),
    secret: &str,
) -> Vec<(IdentifiedRow, Option<usize>)> {
    let mut by_payer = BTreeMap::<AccountId, Vec<(usize, &Order, &Paid)>>::new();
    for (place, order) in orders.iter().enumerate() {
        by_payer.entry(order.payer).or_default().extend(order.declared.as_ref().map(|own| (place, order, &own.paid)));
    }
    let kind =
        if orders.iter().any(|order| order.debit.is_some()) { OrderKind::Collection } else { OrderKind::Payment };
    let source = Source {
        name: declaration.source.as_deref(),
        split_by_account: declaration.split_by_account,
        kind,
        has_doubts: rules.has_doubts(),
        has_whole_cells: declaration.has_whole_cells(),
    };
    let mut all = vec![Default::default(); orders.len()];
    for own in by_payer.values() {
        let rows = own.iter().map(|(_, order, paid)| declared_rows::Row {
            account: order.payee,
            subject: &paid.subject,
            party: paid.party.as_deref(),
            part: paid.part,
            order: order.id.as_str(),
            secret: if order.is_deposit() { secret } else { "" },
        });
        for ((place, ..), result) in own.iter().zip(declared_rows::identify(source, &rows.collect::<Vec<_>>())) {
            let first = result.repeats.and_then(|index| Some(own.get(index as usize)?.1.line));
            if let Some(slot) = all.get_mut(*place) {
                *slot = (result, first);
            }
        }
    }
    all
}

/// Gives each order its identity, and an id of its own if the source's is missing or repeated. The routes must be known.
pub fn identify(
    orders: &mut Vec<Order>,
    faults: &mut Vec<Fault>,
    (declaration, rules): (&Declaration, Rules),
    is_enforced: bool,
) {
    if orders.iter().any(Order::is_deposit) {
        let unsealed = results(orders, (declaration, rules), "");
        for (order, (result, _)) in orders.iter_mut().zip(unsealed).filter(|(order, _)| order.is_deposit()) {
            order.declared.iter_mut().for_each(|own| {
                own.unsealed_identity = result.identity.as_ref().filter(|_| result.invalid.is_none()).map(|own| own.0)
            });
        }
    }
    let mut results =
        results(orders, (declaration, rules), declaration.secret.as_deref().unwrap_or_default()).into_iter();
    let mut apply = |order: &mut Order| -> Result<(), String> {
        let (result, first) = results.next().unwrap_or_default();
        obstacle(order, declaration).map_or(Ok(()), Err)?;
        let Some(own) = order.declared.as_deref_mut() else { return Ok(()) };
        let identity = result.identity.ok_or_else(|| result.reason.clone().unwrap_or_default())?.0;
        (own.identity, own.is_enforced, own.is_repeat) = (Some(identity), is_enforced, first.is_some());
        own.paid.unread = own.paid.unread.take().or(result.reason.map(Into::into));
        if let Some(first) = first.filter(|_| !rules.has_doubts()) {
            return Err(format!(
                "row {first} pays {} too: delete one only if it is a copy; otherwise {}number the parts under [pays.part]",
                own.name(),
                if own.is_invoice { "" } else { "name the column that tells them apart under [pays.employee], or " }
            ));
        }
        order.id = result.order.map_or_else(|| order.id.clone(), |id| id.0);
        Ok(())
    };
    orders
        .retain_mut(|order| apply(order).map_err(|reason| faults.push(Fault::on_line(order.line, "", reason))).is_ok());
}
