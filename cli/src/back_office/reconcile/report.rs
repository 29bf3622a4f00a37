//! What a reconciliation found: as JSON, as a table and as a workbook.

use super::matching::{By, Kind, Matching};
use super::{Origin, Record};
use crate::back_office::tables::workbook::{self, Cell, SheetWriter};
use crate::terminal::showing::{table, text};
use rust_xlsxwriter::XlsxError;
use serde::Serialize;
use std::collections::BTreeMap;
use syndic_iso20022::Decimal;

/// The most breaks of a table, and the most matched groups of a workbook.
const BREAKS_SHOWN: usize = 50;
const MATCHED_LISTED: usize = 100_000;

/// A record as it is reported.
#[derive(Debug, Serialize)]
struct Item {
    #[serde(skip_serializing_if = "Option::is_none")]
    line: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    payment: Option<String>,
    reference: Box<str>,
    amount: String,
    #[serde(skip_serializing_if = "Option::is_none")]
    date: Option<String>,
}

/// Records that belong together.
#[derive(Debug, Serialize)]
struct Group {
    kind: Kind,
    #[serde(skip)]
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
pub(crate) struct Report {
    pub(crate) from: Option<String>,
    pub(crate) to: Option<String>,
    book_records: usize,
    ledger_bookings: usize,
    /// The number of groups of each kind.
    matched: usize,
    only_in_books: usize,
    only_on_ledger: usize,
    different_amount: usize,
    duplicate: usize,
    breaks: Vec<Group>,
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
            Self::Duplicate => "duplicate",
        }
    }
}

impl Group {
    fn of((kind, by): (Kind, By), [books, ledger]: [Vec<&Record>; 2], decimals: u8) -> Self {
        let decimal = |amount: Decimal| format!("{amount:.*}", usize::from(decimals));
        let item = |record: &&Record| {
            let (line, payment) = match record.origin {
                Origin::Line(line) => (Some(line), None),
                Origin::Payment(payment) => (None, Some(payment.to_string())),
            };
            Item {
                line,
                payment,
                reference: record.reference.clone(),
                amount: decimal(record.amount),
                date: record.date.map(|date| date.to_string()),
            }
        };
        let [own, theirs] =
            [&books, &ledger].map(|side| side.iter().map(|record| record.amount).reduce(|sum, amount| sum + amount));
        let first = books.first().or(ledger.first());
        Self {
            kind,
            by,
            reference: first.map(|record| record.reference.clone()).unwrap_or_default(),
            asset: first.map(|record| record.asset.to_string()).unwrap_or_default(),
            books: books.iter().map(item).collect(),
            ledger: ledger.iter().map(item).collect(),
            difference: decimal(own.unwrap_or_default() + -theirs.unwrap_or_default()),
            sums: [own, theirs].map(|sum| sum.map(decimal)),
        }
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

impl Report {
    /// Adds the result for one asset. A booking outside the period is there only to be matched, and is no break.
    pub(crate) fn add(
        &mut self,
        sides: [&[Record]; 2],
        matching: &Matching,
        decimals: u8,
        is_within: impl Fn(&Record) -> bool,
        lists_matches: bool,
    ) {
        let room = if lists_matches { MATCHED_LISTED.saturating_sub(self.listed_matches.len()) } else { 0 };
        let mut members: BTreeMap<u32, [Vec<&Record>; 2]> = BTreeMap::new();
        for (side, (records, groups)) in sides.into_iter().zip(&matching.of_records).enumerate() {
            for (record, group) in records.iter().zip(groups).filter_map(|(record, group)| Some((record, (*group)?))) {
                let kind = matching.groups.get(group as usize).map_or(Kind::Matched, |(kind, _)| *kind);
                if side == 1 && matches!(kind, Kind::OnlyOnLedger | Kind::Duplicate) && !is_within(record) {
                    continue;
                }
                *if side == 0 { &mut self.book_records } else { &mut self.ledger_bookings } += 1;
                if kind != Kind::Matched || (group as usize) < room {
                    members.entry(group).or_default().get_mut(side).into_iter().for_each(|all| all.push(record));
                }
            }
        }
        self.matched += matching.groups.iter().filter(|(kind, _)| *kind == Kind::Matched).count();
        for (found, members) in
            members.into_iter().filter_map(|(number, members)| Some((*matching.groups.get(number as usize)?, members)))
        {
            let group = Group::of(found, members, decimals);
            *match group.kind {
                Kind::OnlyInBooks => &mut self.only_in_books,
                Kind::OnlyOnLedger => &mut self.only_on_ledger,
                Kind::DifferentAmount => &mut self.different_amount,
                Kind::Duplicate => &mut self.duplicate,
                Kind::Matched => {
                    self.listed_matches.push(group);
                    continue;
                }
            } += 1;
            self.breaks.push(group);
        }
        self.breaks.sort_by_key(|group| (group.kind, group.books.first().map(|item| item.line)));
        self.listed_matches.sort_by_key(|group| group.books.first().map(|item| item.line));
    }

    pub(crate) fn breaks(&self) -> usize {
        self.breaks.len()
    }

    const fn counts(&self) -> [(Kind, usize); 5] {
        [
            (Kind::Matched, self.matched),
            (Kind::OnlyInBooks, self.only_in_books),
            (Kind::OnlyOnLedger, self.only_on_ledger),
            (Kind::DifferentAmount, self.different_amount),
            (Kind::Duplicate, self.duplicate),
        ]
    }

    pub(crate) fn text(&self) -> String {
        let period = [("from", &self.from), ("to", &self.to)]
            .map(|(word, day)| day.as_ref().map(|day| format!(" {word} {day}")).unwrap_or_default());
        let mut lines = vec![format!(
            "{} records in the books, {} bookings on the ledger{}",
            self.book_records,
            self.ledger_bookings,
            period.concat()
        )];
        lines.extend(self.counts().map(|(kind, count)| format!("  {:<20}{count:>9}", kind.name())));
        let mut rows = table(["break", "reference", "date", "books", "ledger", "asset", "line", "payment"]);
        for group in self.breaks.iter().take(BREAKS_SHOWN) {
            let ([line, payment, date], [books, ledger]) =
                (group.places(), group.sums.clone().map(Option::unwrap_or_default));
            rows.add_row([group.kind.name(), &group.reference, &date, &books, &ledger, &group.asset, &line, &payment]);
        }
        lines.extend((!self.breaks.is_empty()).then(|| text(&rows)));
        lines.extend(
            (self.breaks.len() > BREAKS_SHOWN)
                .then(|| format!("and {} more; --json and --workbook list all", self.breaks.len() - BREAKS_SHOWN)),
        );
        lines.join("\n")
    }

    pub(crate) fn workbook(&self) -> Result<Vec<u8>, XlsxError> {
        let mut summary = SheetWriter::new("Summary", &["result", "count"])?;
        for (kind, count) in self.counts() {
            summary.add([Cell::Text(kind.name()), Cell::Amount(&count.to_string())])?;
        }
        if self.listed_matches.len() < self.matched {
            summary.add([Cell::Text("matches listed"), Cell::Amount(&self.listed_matches.len().to_string())])?;
        }
        let sheet = |name: &str, groups: &[Group]| {
            let mut sheet = SheetWriter::new(
                name,
                &["result", "by", "reference", "date", "asset", "books", "ledger", "difference", "line", "payment"],
            )?;
            for group in groups {
                let by = match group.by {
                    By::Reference => "reference",
                    By::AmountAndDate => "amount and date",
                    By::Sum => "sum",
                    By::Nothing => "",
                };
                let ([line, payment, date], [books, ledger]) =
                    (group.places(), group.sums.each_ref().map(|sum| sum.as_deref().unwrap_or_default()));
                let texts = [group.kind.name(), by, &group.reference, &date, &group.asset].map(Cell::Text);
                sheet.add(
                    texts
                        .into_iter()
                        .chain([books, ledger, &group.difference].map(Cell::Amount))
                        .chain([Cell::Text(&line), Cell::Text(&payment)]),
                )?;
            }
            Ok::<_, XlsxError>(sheet)
        };
        workbook::bytes_of([summary, sheet("Breaks", &self.breaks)?, sheet("Matched", &self.listed_matches)?])
    }
}
