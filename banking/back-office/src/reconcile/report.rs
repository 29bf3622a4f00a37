//! The result of a reconciliation: as JSON, as a table and as a workbook.

use super::balances::Balance;
use super::books::{Skipped, WrongTotal};
use super::matching::{By, Kind, Matching};
use super::parties::{Parties, Party};
use super::{Origin, Record};
use crate::tables::text::{table, text};
use crate::tables::workbook::{Cell, SheetWriter, WorkbookWriter};
use rust_xlsxwriter::XlsxError;
use serde::Serialize;
use std::collections::{BTreeMap, BTreeSet};
use syndic_iso20022::Decimal;

/// The most breaks, guesses and skipped records on the screen.
const BREAKS_SHOWN: usize = 50;
const GUESSES_SHOWN: usize = 10;
const SKIPPED_SHOWN: usize = 10;
/// The most guesses that are listed, and the most other matches of a workbook.
const MATCHED_LISTED: usize = 100_000;
/// The most breaks of a workbook: a sheet has 1,048,576 rows.
const BREAKS_LISTED: usize = 1_000_000;

/// A record as it is reported.
#[derive(Debug, Clone, Default, Serialize)]
struct Item {
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment: Option<String>,
    reference: Box<str>,
    amount: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    date: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    account: Option<String>,
    #[serde(skip_serializing_if = "Option::is_none")]
    counterparty: Option<String>,
}

/// Records that belong together.
#[derive(Debug, Clone, Serialize)]
struct Group {
    kind: Kind,
    by: By,
    reference: Box<str>,
    asset: String,
    books: Vec<Item>,
    ledger: Vec<Item>,
    /// The books less the ledger.
    difference: String,
    #[serde(skip)]
    sums: [Option<String>; 2],
}

/// The result.
#[derive(Debug, Default, Serialize)]
pub struct Report {
    pub from: Option<String>,
    pub to: Option<String>,
    /// The time zone in which the ledger's bookings were given their days.
    pub timezone: String,
    /// The headings of the columns that no record was read from.
    pub unused_columns: Vec<String>,
    book_records: usize,
    ledger_bookings: usize,
    /// The number of groups of each kind.
    matched: usize,
    /// How many of the matches rest on amounts and dates alone.
    guessed: usize,
    /// How many of the matches have amounts that differ within the tolerance.
    within_tolerance: usize,
    only_in_books: usize,
    only_on_ledger: usize,
    different_amount: usize,
    different_account: usize,
    different_counterparty: usize,
    different_date: usize,
    different_reference: usize,
    different_balance: usize,
    ambiguous: usize,
    duplicate: usize,
    /// The number of the books' balances that were compared.
    pub balances_compared: usize,
    /// The number of records that `--asset`, `--from` and `--to` left out.
    pub left_out: usize,
    pub skipped: Skipped,
    /// The lines of the matched records whose status says that the money came back, although the ledger has no return.
    pub not_returned: Vec<u32>,
    /// The likely cause of most breaks, for people.
    #[serde(skip)]
    pub hint: Option<String>,
    breaks: Vec<Group>,
    guesses: Vec<Group>,
    /// The matches whose amounts differ.
    tolerated: Vec<Group>,
    #[serde(skip)]
    listed_matches: Vec<Group>,
}

impl Kind {
    const fn name(self) -> &'static str {
        match self {
            Self::Matched => "matched",
            Self::OnlyInBooks => "only in the books",
            Self::OnlyOnLedger => "only on the ledger",
            Self::DifferentAmount => "different amount",
            Self::DifferentAccount => "different account",
            Self::DifferentCounterparty => "different counterparty",
            Self::DifferentDate => "different date",
            Self::DifferentReference => "different reference",
            Self::DifferentBalance => "different balance",
            Self::Ambiguous => "ambiguous",
            Self::Duplicate => "duplicate",
        }
    }
}

impl By {
    const fn name(self) -> &'static str {
        match self {
            Self::Reference => "reference",
            Self::Text => "reference in text",
            Self::AmountAndDate => "amount and date",
            Self::Sum => "sum",
            Self::Nothing => "",
        }
    }
}

/// How the records of one asset are reported.
pub struct Style<'a> {
    pub parties: &'a Parties,
    pub decimals: u8,
    /// Whether matches by reference are listed too, for a workbook.
    pub lists_matches: bool,
}

impl Style<'_> {
    fn decimal(&self, amount: Decimal) -> String {
        format!("{amount:.*}", usize::from(self.decimals))
    }

    fn party(&self, party: Option<Party>) -> Option<String> {
        party.map(|party| self.parties.text(party).to_owned())
    }
}

impl Group {
    fn of((kind, by): (Kind, By), [books, ledger]: [Vec<&Record>; 2], style: &Style<'_>) -> Self {
        let decimal = |amount: Decimal| style.decimal(amount);
        let item = |record: &&Record| {
            let (line, payment) = match record.origin {
                Origin::Line(line) => (Some(line), None),
                Origin::Payment(payment) => (None, Some(payment.to_string())),
            };
            Item {
                line,
                payment,
                reference: record.references.shown.clone(),
                amount: decimal(record.amount),
                date: record.date.map(|date| date.to_string()),
                account: style.party(record.account),
                counterparty: style.party(record.counterparty),
            }
        };
        let [own, theirs] =
            [&books, &ledger].map(|side| side.iter().map(|record| record.amount).reduce(|sum, amount| sum + amount));
        let first = books.first().or(ledger.first());
        Self {
            kind,
            by,
            reference: first.map(|record| record.references.shown.clone()).unwrap_or_default(),
            asset: first.map(|record| record.asset.to_string()).unwrap_or_default(),
            books: books.iter().map(item).collect(),
            ledger: ledger.iter().map(item).collect(),
            difference: decimal(own.unwrap_or_default() + -theirs.unwrap_or_default()),
            sums: [own, theirs].map(|sum| sum.map(decimal)),
        }
    }

    /// A balance or a total of the books, and the amount that it should be.
    fn of_figure(stated: Item, asset: String, amounts: [Decimal; 2], style: &Style<'_>) -> Self {
        let [own, expected] = amounts;
        Self {
            kind: Kind::DifferentBalance,
            by: By::Nothing,
            reference: stated.reference.clone(),
            asset,
            books: vec![Item { amount: style.decimal(own), ..stated }],
            ledger: Vec::new(),
            difference: style.decimal(own + -expected),
            sums: amounts.map(|amount| Some(style.decimal(amount))),
        }
    }

    /// The values in which the two sides differ, where the amounts do not show it.
    fn detail(&self) -> String {
        let own = self.books.len();
        let theirs = self.ledger.len();
        let value: fn(&Item) -> Option<&str> = match self.kind {
            Kind::DifferentAccount => |item| item.account.as_deref(),
            Kind::DifferentCounterparty => |item| item.counterparty.as_deref(),
            Kind::DifferentDate => |item| item.date.as_deref(),
            Kind::DifferentReference => |item| Some(&*item.reference),
            Kind::Ambiguous => return format!("{own} in the books and {theirs} on the ledger fit each other"),
            _ => return String::new(),
        };
        let [own, theirs] = [&self.books, &self.ledger].map(|items| {
            let values: BTreeSet<&str> = items.iter().filter_map(value).collect();
            Vec::from_iter(values.into_iter().take(3)).join(" ")
        });
        if own == theirs { "their other references differ".to_owned() } else { format!("books {own}, ledger {theirs}") }
    }

    /// Its lines in the books, its payments, and its date.
    fn places(&self) -> [String; 3] {
        let listed = |items: &[Item], name: fn(&Item) -> Option<String>| {
            let more = items.len().checked_sub(3).filter(|more| *more > 0).map(|more| format!("and {more} more"));
            items.iter().take(3).filter_map(name).chain(more).collect::<Vec<_>>().join(" ")
        };
        let date = self.books.iter().chain(&self.ledger).find_map(|item| item.date.clone());
        [
            listed(&self.books, |item| Some(item.line?.to_string())),
            listed(&self.ledger, |item| item.payment.clone()),
            date.unwrap_or_default(),
        ]
    }
}

/// The numbers of the matches whose amounts differ, in ascending order.
fn inexact_matches(sides: [&[Record]; 2], matching: &Matching) -> Vec<u32> {
    let mut differences = vec![Decimal::ZERO; matching.groups.len()];
    for (side, (records, groups)) in sides.into_iter().zip(&matching.of_records).enumerate() {
        for (record, group) in records.iter().zip(groups) {
            if let Some(difference) = differences.get_mut(group.map_or(usize::MAX, |group| group as usize)) {
                *difference += if side == 0 { record.amount } else { -record.amount };
            }
        }
    }
    let groups = (0u32..).zip(matching.groups.iter().zip(differences));
    groups
        .filter_map(|(number, (found, difference))| {
            (found.0 == Kind::Matched && difference != Decimal::ZERO).then_some(number)
        })
        .collect()
}

impl Report {
    /// Adds the result for one asset. A booking outside the period is there only to be matched, and is no break.
    pub fn add(
        &mut self,
        sides: [&[Record]; 2],
        matching: &Matching,
        style: &Style<'_>,
        is_within: impl Fn(&Record) -> bool,
    ) {
        let mut guess_room = MATCHED_LISTED.saturating_sub(self.guesses.len());
        let mut room = if style.lists_matches { MATCHED_LISTED.saturating_sub(self.listed_matches.len()) } else { 0 };
        let mut is_listed = Vec::with_capacity(matching.groups.len());
        for (kind, by) in &matching.groups {
            let is_match = *kind == Kind::Matched;
            let room = if by.is_guess() { &mut guess_room } else { &mut room };
            is_listed.push(!is_match || *room > 0);
            *room = room.saturating_sub(usize::from(is_match));
            self.matched += usize::from(is_match);
            self.guessed += usize::from(is_match && by.is_guess());
        }
        let mut tolerated = inexact_matches(sides, matching);
        self.within_tolerance += tolerated.len();
        tolerated.truncate(MATCHED_LISTED.saturating_sub(self.tolerated.len()));
        let mut members: BTreeMap<u32, [Vec<&Record>; 2]> = BTreeMap::new();
        for (side, (records, groups)) in sides.into_iter().zip(&matching.of_records).enumerate() {
            for (record, group) in records.iter().zip(groups).filter_map(|(record, group)| Some((record, (*group)?))) {
                let kind = matching.groups.get(group as usize).map_or(Kind::Matched, |(kind, _)| *kind);
                if side == 1 && matches!(kind, Kind::OnlyOnLedger | Kind::Duplicate) && !is_within(record) {
                    continue;
                }
                *if side == 0 { &mut self.book_records } else { &mut self.ledger_bookings } += 1;
                if is_listed.get(group as usize) == Some(&true) || tolerated.binary_search(&group).is_ok() {
                    members.entry(group).or_default().get_mut(side).into_iter().for_each(|all| all.push(record));
                }
            }
        }
        for (number, members) in members {
            if let Some(found) = matching.groups.get(number as usize) {
                let group = Group::of(*found, members, style);
                if tolerated.binary_search(&number).is_ok() {
                    self.tolerated.push(group.clone());
                }
                if is_listed.get(number as usize) == Some(&true) {
                    self.push(group);
                }
            }
        }
    }

    fn push(&mut self, group: Group) {
        *match group.kind {
            Kind::OnlyInBooks => &mut self.only_in_books,
            Kind::OnlyOnLedger => &mut self.only_on_ledger,
            Kind::DifferentAmount => &mut self.different_amount,
            Kind::DifferentAccount => &mut self.different_account,
            Kind::DifferentCounterparty => &mut self.different_counterparty,
            Kind::DifferentDate => &mut self.different_date,
            Kind::DifferentReference => &mut self.different_reference,
            Kind::DifferentBalance => &mut self.different_balance,
            Kind::Ambiguous => &mut self.ambiguous,
            Kind::Duplicate => &mut self.duplicate,
            Kind::Matched if group.by.is_guess() => return self.guesses.push(group),
            Kind::Matched => return self.listed_matches.push(group),
        } += 1;
        self.breaks.push(group);
    }

    /// Adds a balance of the books that differs from the ledger's.
    pub fn add_balance(&mut self, balance: &Balance, on_ledger: Decimal, style: &Style<'_>) {
        let stated = Item {
            line: Some(balance.line),
            reference: balance.name().into(),
            date: balance.date.map(|date| date.to_string()),
            account: style.party(balance.account),
            ..Item::default()
        };
        let mut group = Group::of_figure(stated, balance.asset.to_string(), [balance.amount, on_ledger], style);
        group.ledger.push(Item {
            reference: balance.name().into(),
            amount: style.decimal(on_ledger),
            ..Item::default()
        });
        self.push(group);
    }

    /// Adds a total that the books' own records do not add up to.
    pub fn add_total(&mut self, total: WrongTotal, style: &Style<'_>) {
        let reference = format!("total of records that add up to {}", style.decimal(total.sum)).into();
        let stated = Item { line: Some(total.line), reference, ..Item::default() };
        let mut group = Group::of_figure(stated, String::new(), [total.stated, total.sum], style);
        group.sums = [Some(style.decimal(total.stated)), None];
        self.push(group);
    }

    /// Sorts the groups once all of them are added.
    pub fn sort(&mut self) {
        for groups in [&mut self.breaks, &mut self.guesses, &mut self.tolerated, &mut self.listed_matches] {
            groups.sort_by_cached_key(|group| (group.kind, group.books.first().map(|item| item.line)));
        }
    }

    pub fn breaks(&self) -> usize {
        self.breaks.len()
    }

    pub const fn guessed(&self) -> usize {
        self.guessed
    }

    /// The counts for people. The rarer ones are left out if they are zero.
    fn counts(&self) -> Vec<(&'static str, usize)> {
        let named = |(kind, count): (Kind, usize)| (kind.name(), count);
        let usual = [
            (Kind::OnlyInBooks, self.only_in_books),
            (Kind::OnlyOnLedger, self.only_on_ledger),
            (Kind::DifferentAmount, self.different_amount),
            (Kind::Duplicate, self.duplicate),
        ];
        let rarer = [
            (Kind::DifferentAccount, self.different_account),
            (Kind::DifferentCounterparty, self.different_counterparty),
            (Kind::DifferentDate, self.different_date),
            (Kind::DifferentReference, self.different_reference),
            (Kind::DifferentBalance, self.different_balance),
            (Kind::Ambiguous, self.ambiguous),
        ];
        let others = [
            ("balances compared", self.balances_compared),
            ("records left out", self.left_out),
            ("not returned", self.not_returned.len()),
            ("skipped records", self.skipped.count),
        ];
        let mut counts = vec![named((Kind::Matched, self.matched))];
        counts.extend((self.guessed > 0).then_some(("  of which guessed", self.guessed)));
        counts.extend((self.within_tolerance > 0).then_some(("  of which inexact", self.within_tolerance)));
        counts.extend(usual.map(named));
        counts.extend(rarer.map(named).into_iter().chain(others).filter(|(_, count)| *count > 0));
        counts
    }

    pub fn text(&self) -> String {
        let period = [("from", &self.from), ("to", &self.to)]
            .map(|(word, day)| day.as_ref().map(|day| format!(" {word} {day}")).unwrap_or_default());
        let mut lines = vec![format!(
            "{} records in the books, {} bookings on the ledger{} (days in {})",
            self.book_records,
            self.ledger_bookings,
            period.concat(),
            self.timezone
        )];
        lines.extend(self.counts().into_iter().map(|(name, count)| format!("  {name:<24}{count:>9}")));
        if !self.unused_columns.is_empty() {
            lines.push(format!("columns not used: {}", self.unused_columns.join(", ")));
        }
        let more = |count: usize, shown: usize| {
            (count > shown).then(|| format!("and {} more; see --json or --workbook", count - shown))
        };
        let mut rows = table(["break", "reference", "date", "books", "ledger", "asset", "line", "payment", "detail"]);
        for group in self.breaks.iter().take(BREAKS_SHOWN) {
            let [line, payment, date] = group.places();
            let [books, ledger] = group.sums.clone().map(Option::unwrap_or_default);
            let kind = group.kind.name();
            let detail = group.detail();
            rows.add_row([kind, &group.reference, &date, &books, &ledger, &group.asset, &line, &payment, &detail]);
        }
        lines.extend((!self.breaks.is_empty()).then(|| text(&rows)));
        lines.extend(more(self.breaks.len(), BREAKS_SHOWN));
        let mut rows = table(["guessed by", "books", "ledger", "date", "amount", "asset", "line", "payment"]);
        for group in self.guesses.iter().take(GUESSES_SHOWN) {
            let [line, payment, date] = group.places();
            let [amount, _] = group.sums.clone().map(Option::unwrap_or_default);
            let theirs = group.ledger.first().map_or("", |item| &*item.reference);
            rows.add_row([group.by.name(), &group.reference, theirs, &date, &amount, &group.asset, &line, &payment]);
        }
        if self.guessed > 0 {
            lines.extend(["these matches are guesses, because they have no common reference:".to_owned(), text(&rows)]);
        }
        lines.extend(more(self.guessed, GUESSES_SHOWN));
        let mut rows = table(["reference", "date", "books", "ledger", "difference", "asset", "line", "payment"]);
        for group in self.tolerated.iter().take(GUESSES_SHOWN) {
            let [line, payment, date] = group.places();
            let [books, ledger] = group.sums.clone().map(Option::unwrap_or_default);
            let reference: &str = &group.reference;
            rows.add_row([reference, &date, &books, &ledger, &group.difference, &group.asset, &line, &payment]);
        }
        if self.within_tolerance > 0 {
            lines.extend(["the amounts of these matches differ within --amount-tolerance:".to_owned(), text(&rows)]);
        }
        lines.extend(more(self.within_tolerance, GUESSES_SHOWN));
        lines.extend(self.not_returned.iter().take(GUESSES_SHOWN).map(|line| {
            format!(
                "line {line}: the status says that the money came back, but the ledger has no return of its payment"
            )
        }));
        lines.extend(more(self.not_returned.len(), GUESSES_SHOWN));
        lines.extend(self.skipped.reasons.iter().take(SKIPPED_SHOWN).map(|reason| format!("skipped {reason}")));
        lines.extend(more(self.skipped.count, SKIPPED_SHOWN));
        lines.join("\n")
    }

    pub fn workbook(&self) -> Result<Vec<u8>, XlsxError> {
        let mut workbook = WorkbookWriter::default();
        let mut summary = workbook.sheet("Summary", &["result", "count"])?;
        for (name, count) in self.counts() {
            summary.add([Cell::Text(name.trim_start()), Cell::Amount(&count.to_string())])?;
        }
        let listed = self.listed_matches.len() + self.guesses.len();
        if listed < self.matched {
            summary.add([Cell::Text("matches listed"), Cell::Amount(&listed.to_string())])?;
        }
        if self.breaks.len() > BREAKS_LISTED {
            summary.add([Cell::Text("breaks listed"), Cell::Amount(&BREAKS_LISTED.to_string())])?;
        }
        summary.add(["time zone", self.timezone.as_str()].map(Cell::Text))?;
        for heading in &self.unused_columns {
            summary.add(["column not used", heading.as_str()].map(Cell::Text))?;
        }
        let mut sheets = vec![
            summary,
            sheet(&mut workbook, "Breaks", self.breaks.iter().take(BREAKS_LISTED))?,
            sheet(&mut workbook, "Matched", self.guesses.iter().chain(&self.listed_matches))?,
        ];
        if self.within_tolerance > 0 {
            sheets.push(sheet(&mut workbook, "Within tolerance", self.tolerated.iter())?);
        }
        if !self.not_returned.is_empty() {
            let mut open = workbook.sheet("Not returned", &["line"])?;
            for line in self.not_returned.iter().take(BREAKS_LISTED) {
                open.add([Cell::Text(&line.to_string())])?;
            }
            sheets.push(open);
        }
        if self.skipped.count > 0 {
            let mut skipped = workbook.sheet("Skipped", &["reason"])?;
            self.skipped.reasons.iter().try_for_each(|reason| skipped.add([Cell::Text(reason)]))?;
            sheets.push(skipped);
        }
        workbook.finish(sheets)
    }
}

fn sheet<'a>(
    workbook: &mut WorkbookWriter,
    name: &str,
    groups: impl Iterator<Item = &'a Group>,
) -> Result<SheetWriter, XlsxError> {
    let headings =
        ["result", "by", "reference", "date", "asset", "books", "ledger", "difference", "line", "payment", "detail"];
    let mut sheet = workbook.sheet(name, &headings)?;
    for group in groups {
        let result = if group.kind == Kind::Matched && group.by.is_guess() { "guessed" } else { group.kind.name() };
        let [line, payment, date] = group.places();
        let detail = group.detail();
        let [books, ledger] = group.sums.each_ref().map(|sum| sum.as_deref().unwrap_or_default());
        let texts = [result, group.by.name(), &group.reference, &date, &group.asset].map(Cell::Text);
        let amounts = [books, ledger, &group.difference].map(Cell::Amount);
        sheet.add(texts.into_iter().chain(amounts).chain([line.as_str(), &payment, &detail].map(Cell::Text)))?;
    }
    Ok(sheet)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::reconcile::matching::{Rules, reconcile};
    use crate::reconcile::references::{References, Texts};

    #[test]
    fn a_difference_within_the_tolerance_is_shown_and_is_no_break() {
        let record = |reference: &str, amount: &str| Record {
            origin: Origin::Line(2),
            asset: "EUR".parse().unwrap(),
            amount: amount.parse().unwrap(),
            date: "2026-12-01".parse().ok(),
            references: References::of(Texts { reference, ..Texts::default() }),
            account: None,
            counterparty: None,
        };
        let books = [record("A", "10.04"), record("B", "5")];
        let ledger = [record("A", "10"), record("B", "5")];
        let rules = Rules { amount: "0.05".parse().unwrap(), days: 0, has_end_to_end_ids: false, period: (None, None) };
        let parties = Parties::default();
        let mut report = Report::default();
        let style = Style { parties: &parties, decimals: 2, lists_matches: false };
        report.add([books.as_slice(), ledger.as_slice()], &reconcile(&books, &ledger, rules), &style, |_| true);
        assert_eq!((report.matched, report.within_tolerance, report.breaks()), (2, 1, 0));
        assert!(report.text().contains(" 0.04"), "{}", report.text());
    }
}
