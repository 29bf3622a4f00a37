//! A file of transfers read in one call, with JSON in and out. The treasury page calls this through WebAssembly.
//!
//! The caller checks what needs the ledger: accounts, assets, the range of amounts, and that ids are present and unique.

mod details;

use crate::columns::{Checks, Columns, Doubt, Fault, Paid, shared_id};
use crate::declaration::{Declaration, Pays, period_of};
use crate::inferring::add_reference;
use crate::input::{Input, Options, Reading};
use crate::layout::{ColumnLayout, DECLARED_VERSION, Layout};
use crate::tables::excerpt;
use crate::tables::execution::Execution;
use crate::tables::rows::Row;
use crate::tables::source::Source;
use crate::tables::unused::is_same_account;
use serde::Deserialize;
use serde_json::{Map, Value, json};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Default, Deserialize)]
#[serde(default, rename_all = "camelCase")]
struct Request {
    /// The payer, if no column has one.
    payer: String,
    today: String,
    /// The currency, if the file states none.
    asset: Option<String>,
    /// The heading for each role that is not to be inferred.
    columns: BTreeMap<String, Option<String>>,
    ignore: Vec<String>,
    ignore_titles: bool,
    date_order: Option<String>,
    unique_references: bool,
    /// The account ids of aliases, as far as they are known.
    accounts: BTreeMap<String, String>,
    rows_max: Option<usize>,
    /// What the source pays, as it was saved or confirmed.
    pays: Option<Declaration>,
    /// The layout version with which that was saved; 2 by default.
    version: Option<u32>,
    /// The period, if the declaration names no column for it.
    period: Option<String>,
    /// The name that a proposal for periods gets.
    source: String,
}

/// A row that is an order: its line, and its texts by their roles.
type Entry = (usize, BTreeMap<&'static str, String>);

#[derive(Default, serde::Serialize)]
#[serde(rename_all = "camelCase")]
struct Answer {
    format: String,
    message_id: Option<String>,
    headings: Vec<String>,
    columns: BTreeMap<&'static str, String>,
    unused_columns: Vec<String>,
    titles: Vec<String>,
    /// The currency of all rows, unless a column has it.
    asset: Option<String>,
    unique_references: bool,
    ids_may_be_generated: bool,
    /// Whether the declared invoice numbers are whole cells under an invoice heading.
    whole_cells: bool,
    /// The declaration of each kind that the content allows, the likeliest first. Empty once the request has one.
    proposals: Vec<Declaration>,
    /// Whether the content suggests the first of them.
    has_likely_proposal: bool,
    warnings: Vec<String>,
    entries: Vec<Map<String, Value>>,
    faults: Vec<Value>,
    /// The cells that may contradict an entry, but do not stop it.
    doubts: Vec<Value>,
    /// Why the whole file is refused. There are then no entries.
    refusal: Option<Value>,
    #[serde(skip)]
    title_rows: Vec<Row>,
}

/// Answers a request to read a file.
pub fn read(request: &[u8], file: Vec<u8>) -> String {
    let mut answer = Answer::default();
    let request = serde_json::from_slice::<Request>(request).map_err(|error| Fault::of_file("request", error));
    if let Err(fault) = request.and_then(|request| answer.fill(&request, file)) {
        let title = answer.title_rows.iter().find(|row| row.line == fault.line).map(Row::text);
        answer.refusal = Some(described(&fault, &title.unwrap_or_default()));
    }
    serde_json::to_string(&answer).unwrap_or_default()
}

fn described_doubt(line: usize, Doubt { subject, column, value, .. }: Doubt) -> Value {
    json!({"code": subject.code(), "line": line, "column": column, "value": value})
}

fn described(Fault { code, line, column, reason }: &Fault, value: &str) -> Value {
    json!({"code": code, "line": line, "column": column, "value": excerpt(value), "reason": reason})
}

impl Answer {
    fn fill(&mut self, request: &Request, file: Vec<u8>) -> Result<(), Fault> {
        let code = if matches!(file.as_slice(), [b'P', b'K', 3, 4, ..] | [0xd0, 0xcf, 0x11, 0xe0, ..]) {
            "workbook"
        } else {
            "unreadable"
        };
        let options = Options {
            amount: request.columns.get("amount").cloned().flatten(),
            ignore: request.ignore.clone(),
            ignore_titles: request.ignore_titles,
            ..Options::default()
        };
        let input = Input::open(Source::of(file).map_err(|reason| Fault::of_file(code, reason))?, None, options)?;
        let mut reading = input.reading().inspect_err(|_| self.headings = input.likely_headings())?;
        reading.today = Some(request.today.parse().map_err(|_| Fault::of_file("request", "`today` is not a date"))?);
        (self.format, self.unique_references) = (input.format(&reading).to_owned(), request.unique_references);
        if input.message().is_none() {
            self.columns = request.apply(&mut reading.layout);
            self.asset.clone_from(&reading.layout.amount.asset);
            self.headings = reading.headed.headings.cells.iter().map(|cell| cell.trim().to_owned()).collect();
            self.title_rows = reading.headed.title_rows()?;
            self.titles = self.title_rows.iter().map(Row::text).collect();
        }
        if reading.layout.mandate.is_some() {
            return Err(Fault::of_file("debits", "this is a file of direct debits"));
        }
        // Only a saved layout confirms a unit.
        if let Some(unit) = &reading.layout.amount.unit {
            return Err(Fault::of_file("unit", format!("the file states amounts in units of {unit}")));
        }
        let period = self.declare(request, &mut reading)?;
        self.ids_may_be_generated = reading.may_have_generated_ids();
        let mut entries = self.entries_of(request, &reading, period.as_deref())?;
        if let Some(message) = input.message() {
            let found = message.found.borrow();
            (self.message_id, self.warnings) = (Some(found.initiation.id.clone()), found.warnings(false));
            if let Some(fault) = found.initiation.control_faults().first() {
                return Err(Fault::of_file("control", fault));
            }
            if let Some(objection) = found.objection() {
                return Err(Fault::of_file(objection.code, &objection.reason));
            }
        }
        if reading.may_share_ids() {
            request.separate_shared_ids(&mut entries);
        }
        for (line, texts) in entries {
            let fields = texts.into_iter().map(|(role, text)| (role.to_owned(), Value::from(text)));
            self.entries.push(fields.chain([("line".to_owned(), Value::from(line))]).collect());
        }
        let Some(message) = input.message() else { return Ok(()) };
        details::add(message, &mut self.entries).map_err(|reason| {
            self.entries.clear();
            Fault::of_file("unreadable", reason)
        })
    }

    /// Applies the request's declaration, or proposes some. Gives the period that the request names, in its one form.
    fn declare(&mut self, request: &Request, reading: &mut Reading<'_>) -> Result<Option<String>, Fault> {
        let Some(declaration) = &request.pays else {
            let propose = |kind| reading.proposed_declaration(kind, &request.source).ok().flatten();
            let likeliest = propose(None).map(|own| own.kind);
            let others = [Pays::Invoices, Pays::Periods, Pays::Ids].into_iter().filter(|kind| Some(*kind) != likeliest);
            self.proposals = likeliest.into_iter().chain(others).filter_map(|kind| propose(Some(kind))).collect();
            self.has_likely_proposal = likeliest.is_some();
            return Ok(None);
        };
        declaration.check().map_err(|reason| Fault::of_file("declaration", reason))?;
        (reading.layout.pays, reading.layout.version) =
            (Some(declaration.clone()), Some(request.version.unwrap_or(DECLARED_VERSION)));
        self.whole_cells = declaration.has_whole_cells();
        let named = request.period.as_deref().filter(|text| declaration.kind == Pays::Periods && !text.is_empty());
        if declaration.kind == Pays::Periods && declaration.period.is_none() && named.is_none() {
            return Err(Fault::of_file("period_missing", "the source pays periods, but no period is named"));
        }
        named.map(period_of).transpose().map_err(|reason| Fault::of_file("period_invalid", reason))
    }

    fn entries_of(
        &mut self,
        request: &Request,
        reading: &Reading<'_>,
        period: Option<&str>,
    ) -> Result<Vec<Entry>, Fault> {
        let (columns, most) = (Columns::find(reading)?, request.rows_max.unwrap_or(usize::MAX));
        self.unused_columns = columns.unused();
        let (mut entries, mut count) = (Vec::new(), 0_usize);
        let is_same = |cell: &str, _: &str, own: &str| {
            is_same_account(request.id_of(cell), request.id_of(own)).or_else(|| is_same_account(cell, own))
        };
        let totalled = columns.each_order(&is_same, |row, accepted| {
            count += 1;
            match accepted.and_then(|accepted| Ok((entry_of(&columns, row, accepted.amount, period)?, accepted.doubts)))
            {
                _ if count > most => {}
                Ok((entry, doubts)) => {
                    entries.push(entry);
                    self.doubts.extend(doubts.into_iter().map(|doubt| described_doubt(row.line, doubt)));
                }
                Err(fault) => {
                    let place =
                        (0..row.cells.len()).find(|place| excerpt(&reading.headed.name(*place)) == fault.column);
                    self.faults.push(described(&fault, place.map_or("", |place| row.cell(place))));
                }
            }
        })?;
        self.doubts.extend(totalled.doubt.map(|(line, doubt)| described_doubt(line, doubt)));
        match count {
            0 => Err(Fault::of_file("empty", "the file has no payments")),
            _ if count > most => Err(Fault::of_file("too_large", format!("the file has more than {most} payments"))),
            _ => Ok(entries),
        }
    }
}

fn entry_of(columns: &Columns<'_>, row: &Row, amount: String, period: Option<&str>) -> Result<Entry, Fault> {
    let layout = columns.layout;
    let ([payer_bank, payer], [payee_bank, payee]) =
        (columns.party(row, &layout.payer), columns.party(row, &layout.payee));
    let date = columns.execution(row)?.map(|execution| match execution {
        Execution::Date(date) => date.to_string(),
        Execution::Local(time) => time.to_string(),
        Execution::Instant(time) => time.to_string(),
    });
    let texts = [
        ("id", layout.order.as_ref().map_or("", |order| columns.cell(row, &order.column)).to_owned()),
        ("payer", payer.to_owned()),
        ("payerBank", payer_bank.to_owned()),
        ("payee", payee.to_owned()),
        ("payeeBank", payee_bank.to_owned()),
        ("payeeName", columns.text(row, layout.payee_name.as_ref())),
        ("amount", amount),
        ("asset", columns.asset(row).unwrap_or_default().to_owned()),
        ("remittance", columns.remittance(row)),
        ("endToEndId", columns.text(row, layout.end_to_end_id.as_ref())),
        ("date", date.unwrap_or_default()),
    ];
    let mut texts = BTreeMap::from(texts);
    if let Some(declaration) = layout.identities() {
        // The node checks the numbers when it derives the identities.
        let Paid { subject, party, part, date, unread } = declaration.read(columns, row, period, Checks::NONE)?;
        texts.extend([("subject", subject.into()), ("part", part.to_string())]);
        texts.extend(party.map(|number| ("party", number.into())));
        texts.extend(date.map(|date| ("invoiceDate", date.to_string())));
        texts.extend(unread.map(|reason| ("unread", reason.into())));
    }
    Ok((row.line, texts))
}

impl Request {
    fn id_of<'a>(&'a self, account: &'a str) -> &'a str {
        self.accounts.get(account).map_or(account, String::as_str)
    }

    /// Changes an inferred layout as the user chose, and gives the heading of each role.
    fn apply(&self, layout: &mut Layout) -> BTreeMap<&'static str, String> {
        let mut roles = BTreeMap::from([("amount", layout.amount.column.clone())]);
        let mut choose = |role: &'static str, inferred: Option<String>| {
            let heading = self.columns.get(role).cloned().unwrap_or(inferred);
            roles.extend(heading.clone().map(|heading| (role, heading)));
            heading
        };
        layout.order = choose("id", layout.order.take().map(|own| own.column)).map(|column| ColumnLayout { column });
        add_reference(layout);
        for (role, field) in [
            ("payer", &mut layout.payer.account_column),
            ("payerBank", &mut layout.payer.institution_column),
            ("payee", &mut layout.payee.account_column),
            ("payeeBank", &mut layout.payee.institution_column),
            ("asset", &mut layout.amount.asset_column),
        ] {
            *field = choose(role, field.take());
        }
        for (role, field) in [
            ("payeeName", &mut layout.payee_name),
            ("remittance", &mut layout.remittance),
            ("endToEndId", &mut layout.end_to_end_id),
            ("creditorReference", &mut layout.creditor_reference),
            ("date", &mut layout.execution),
            ("time", &mut layout.execution_time),
        ] {
            *field = choose(role, field.take().map(|own| own.column)).map(|column| ColumnLayout { column });
        }
        layout.payer.account = layout.payer.account_column.is_none().then(|| self.payer.clone());
        let asset = layout.amount.asset.take().or_else(|| self.asset.clone());
        layout.amount.asset = asset.filter(|_| layout.amount.asset_column.is_none());
        layout.date_order.clone_from(&self.date_order);
        roles
    }

    fn separate_shared_ids(&self, entries: &mut [Entry]) {
        let reference_of = |(_, texts): &Entry| {
            let id = texts.get("id").filter(|id| !id.is_empty() && texts.get("endToEndId") == Some(*id))?;
            Some((id.clone(), self.id_of(texts.get("payee")?).to_owned()))
        };
        let mut payees: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for (id, payee) in entries.iter().filter_map(reference_of) {
            payees.entry(id).or_default().insert(payee);
        }
        for entry in entries {
            if let Some((id, payee)) =
                reference_of(entry).filter(|(id, _)| payees.get(id).is_some_and(|all| all.len() > 1))
            {
                entry.1.insert("id", shared_id(&id, &payee));
            }
        }
    }
}

#[cfg(test)]
mod tests;
