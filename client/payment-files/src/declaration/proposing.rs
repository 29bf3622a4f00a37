//! Proposing a declaration from a file's headings and texts. A person confirms it before it is saved.

use super::{Declaration, Field, Length, Pays, period_of};
use crate::tables::dictionary::{EMPLOYEE, INVOICE, INVOICE_DATE, PART, PERIOD, SUPPLIER};
use crate::tables::headings::{Headed, place_among, place_of};
use crate::tables::rows::Row;
use std::collections::{BTreeMap, BTreeSet};

/// How many rows are looked at.
const SAMPLE_ROWS: usize = 2_000;
/// Words that precede an invoice number in a text.
const INVOICE_WORDS: &str =
    "invoice inv inv. bill rechnung rechnungsnr. rg rg. re-nr. rg-nr. rg.-nr. facture factura 发票";
/// Letters with which an end-to-end id is taken for an invoice number.
const INVOICE_PREFIXES: &str = "inv invoice bill re rg";

/// Words that precede a staff number in a text, the longer ones first.
const STAFF_WORDS: &str = "staff number|staff no.|staff no|staff|employee number|employee no.|employee no|employee|personnel no.|\
    personalnummer|personalnr.|pers.-nr.|工号";
/// Letters with which an end-to-end id is taken for a staff number.
const STAFF_PREFIXES: [&str; 5] = ["emp", "employee", "staff", "pers", "pnr"];

/// The headings of the columns that a layout has already.
#[derive(Clone, Copy)]
pub struct Known<'a> {
    pub text: Option<&'a str>,
    pub end_to_end_id: Option<&'a str>,
    pub mandate: Option<&'a str>,
    /// The account of the supplier, employee or debtor.
    pub account: Option<&'a str>,
    /// The creditor's structured reference.
    pub reference: Option<&'a str>,
    pub is_message: bool,
}

struct Sample<'a> {
    headings: &'a Row,
    rows: Vec<Row>,
}

impl Sample<'_> {
    fn headed(&self, names: &str) -> Option<Field> {
        place_among(self.headings, names).map(|place| Field::whole(self.headings.cell(place)))
    }

    fn cells(&self, column: &str) -> impl Iterator<Item = &str> {
        let place = place_of(column, &self.headings.cells).ok();
        self.rows.iter().filter_map(move |row| Some(row.cell(place?)))
    }

    /// The field, if it reads something acceptable in every row that has a text.
    fn fitting(&self, field: Field, accepts: impl Fn(&str) -> bool) -> Option<Field> {
        let mut cells = self.cells(&field.column).filter(|cell| !cell.is_empty()).peekable();
        let fits = cells.peek().is_some() && cells.all(|cell| field.read(cell).is_ok_and(&accepts));
        fits.then(|| field.clone())
    }

    /// Each beginning of the first text that ends with a space, as a pattern for the rest.
    fn patterns(&self, column: &str) -> Vec<(String, Field)> {
        let text = self.cells(column).find(|cell| !cell.is_empty()).unwrap_or_default();
        let starts =
            text.match_indices(' ').filter_map(|(at, _)| text.get(..at)).filter(|start| !start.contains(['*', '{']));
        let field = |start: &str| Field::within(column, format!("{start} {{}}"));
        starts.map(|start| (start.to_lowercase(), field(start))).collect()
    }

    /// `is_certain` says that the source pays invoices, so that a text of one word is an invoice number.
    fn invoice(&self, known: Known<'_>, is_certain: bool) -> Option<Field> {
        let is_listed = |list: &str, word: &str| list.split(' ').any(|own| own.eq_ignore_ascii_case(word));
        let is_number = |text: &str| text.contains(char::is_numeric) && !text.contains(' ');
        // Other words may follow the number, such as its date.
        let with_any_end = |field: Field| {
            let open = Field { pattern: field.pattern.as_ref().map(|own| format!("{own} *")), ..field.clone() };
            self.fitting(field, is_number).or_else(|| self.fitting(open, is_number))
        };
        let in_text = || {
            let patterns = self.patterns(known.text?).into_iter();
            let mut named = patterns
                .filter(|(start, _)| start.split(' ').next_back().is_some_and(|word| is_listed(INVOICE_WORDS, word)));
            named.find_map(|(_, field)| with_any_end(field))
        };
        let after_any_word = || {
            let is_named = |cell: &str| cell.split_once(' ').is_some_and(|(word, _)| is_listed(INVOICE_WORDS, word));
            let column = known.text.filter(|column| self.cells(column).all(is_named))?;
            with_any_end(Field::within(column, "* {}".to_owned()))
        };
        let is_prefixed = |text: &str| {
            let letters = text.split(|character: char| !character.is_alphabetic()).next().unwrap_or_default();
            is_number(text) && is_listed(INVOICE_PREFIXES, letters)
        };
        let whole = |column: Option<&str>| self.fitting(Field::whole(column?), is_prefixed);
        let bare = || self.fitting(Field::whole(known.text.filter(|_| is_certain)?), is_number);
        let is_usual =
            |column: &&str| self.cells(column).filter(|cell| !cell.is_empty()).count() * 2 >= self.rows.len().max(1);
        let by_reference = || known.reference.filter(|_| is_certain).filter(is_usual).map(Field::whole);
        let found = self.headed(INVOICE).or_else(in_text).or_else(after_any_word);
        found.or_else(|| whole(known.text)).or_else(|| whole(known.end_to_end_id)).or_else(bare).or_else(by_reference)
    }

    /// A message has no column for the staff number, so it may be in the text or at the end of the end-to-end id.
    fn employee(&self, known: Known<'_>) -> Option<Field> {
        let is_number = |text: &str| text.contains(char::is_numeric) && text.chars().all(char::is_alphanumeric);
        let after = |words: &str| self.fitting(Field::within(known.text?, format!("*{words} {{}} *")), is_number);
        let in_id = || {
            let (column, mut numbers) = (known.end_to_end_id?, Vec::new());
            let separator = self.cells(column).next()?.chars().rfind(|each| "-/_.".contains(*each))?;
            for id in self.cells(column) {
                let (start, number) = id.rsplit_once(separator)?;
                let rest = start.trim_start_matches(|each: char| !each.is_ascii_digit());
                let ends_with_period = period_of(rest).is_ok_and(|period| Length::of(&period) == Length::Month);
                let is_named = STAFF_PREFIXES.iter().any(|prefix| start.eq_ignore_ascii_case(prefix));
                numbers.push(number.parse::<usize>().ok().filter(|_| ends_with_period || is_named)?);
            }
            // Such numbers only count the rows.
            let is_counter = (0..2).any(|first| numbers.iter().copied().eq(first..first + numbers.len()));
            (!is_counter).then(|| Field { last: true, ..Field::within(column, format!("*{separator}{{}}")) })
        };
        let in_message = || STAFF_WORDS.split('|').find_map(after).or_else(in_id);
        self.headed(EMPLOYEE).or_else(|| known.is_message.then(in_message)?)
    }

    /// The length that all periods have.
    fn length(&self, period: &Field) -> Option<Length> {
        let mut all =
            self.cells(&period.column).filter_map(|cell| Some(Length::of(&period_of(period.read(cell).ok()?).ok()?)));
        all.next().filter(|first| all.all(|other| other == *first))
    }

    fn period(&self, known: Known<'_>) -> Option<Field> {
        // A year alone may be a part of any number.
        let is_period = |text: &str| period_of(text).is_ok_and(|period| period.len() > 4);
        let in_text = || self.patterns(known.text?).into_iter().find_map(|(_, field)| self.fitting(field, is_period));
        self.headed(PERIOD).or_else(in_text)
    }

    fn is_unique(&self, column: &str) -> bool {
        let mut seen = BTreeSet::new();
        self.cells(column).all(|cell| !cell.is_empty() && seen.insert(cell))
    }

    fn has_split_salaries(&self, employee: &Field, account: &str) -> bool {
        let mut accounts = BTreeMap::new();
        let mut pairs = self.cells(&employee.column).zip(self.cells(account)).filter(|(number, _)| !number.is_empty());
        pairs.any(|(number, own)| accounts.insert(number, own).is_some_and(|other| other != own))
    }
}

/// The declaration that a table seems to need, of a given kind or else of the likeliest. `source` names it if it pays periods.
///
/// # Errors
/// The table cannot be read, or it is to pay invoices and shows no invoice numbers.
pub fn propose(
    headed: &Headed<'_>,
    known: Known<'_>,
    kind: Option<Pays>,
    source: &str,
) -> Result<Option<Declaration>, String> {
    let mut sample = Sample { headings: &headed.headings, rows: Vec::new() };
    headed.each_row(|row| {
        sample.rows.extend((sample.rows.len() < SAMPLE_ROWS).then_some(row));
        Ok(())
    })?;
    let (invoice, period, employee) =
        (sample.invoice(known, kind == Some(Pays::Invoices)), sample.period(known), sample.employee(known));
    let likeliest =
        invoice.as_ref().map(|_| Pays::Invoices).or(period.as_ref().or(employee.as_ref()).map(|_| Pays::Periods));
    let Some(kind) = kind.or(likeliest) else { return Ok(None) };
    let part = sample.headed(PART).filter(|_| kind != Pays::Ids);
    let declaration = Declaration { part, ..Declaration::new(kind) };
    Ok(Some(match kind {
        Pays::Ids => declaration,
        Pays::Invoices => {
            let missing = "no invoice numbers were recognised: save the layout without --pays, and add a [pays] section that names \
                           their column under [pays.invoice]";
            Declaration {
                invoice: Some(invoice.ok_or(missing)?),
                supplier: sample.headed(SUPPLIER),
                date: sample.headed(INVOICE_DATE),
                ..declaration
            }
        }
        Pays::Periods => {
            let is_split =
                |(employee, account)| declaration.part.is_none() && sample.has_split_salaries(employee, account);
            let split_by_account = employee.as_ref().zip(known.account).is_some_and(is_split);
            // One mandate may serve several contracts, which then differ in their texts.
            let by_text =
                || known.text.filter(|text| declaration.part.is_none() && period.is_none() && sample.is_unique(text));
            let contract = known.mandate.map(|own| if sample.is_unique(own) { own } else { by_text().unwrap_or(own) });
            let employee = employee.or(contract.map(Field::whole));
            let length = period.as_ref().and_then(|field| sample.length(field));
            Declaration { source: Some(source.to_owned()), split_by_account, length, period, employee, ..declaration }
        }
    }))
}
