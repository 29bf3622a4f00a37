//! The columns that no record is read from. A status, an amount or a currency must agree with its row; an account, a direction
//! or a date becomes a claim, which is checked against the ledger.

use super::{Books, BooksArguments, Places, Reader, cell, line_number};
use crate::bookings::Entry;
use crate::reconcile::claims::{Claim, Fact, options};
use crate::reconcile::states;
use crate::tables::dates::{self, DateOrder};
use crate::tables::denomination::{Denomination, scaled};
use crate::tables::dictionary;
use crate::tables::excerpt;
use crate::tables::headings::{Headed, folded, is_among};
use crate::tables::rows::Row;
use crate::tables::unused::{Side, Subject, Understood, Unused, is_outgoing};
use jiff::ToSpan;
use jiff::civil::Date;
use std::sync::Arc;
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

/// Weekends and holidays put a bank's other dates up to so many days from the booking date.
const CLEARING_DAYS: i32 = 7;
/// Parts of the headings of dates that are far from the day of a payment.
const NOT_BOOKING_DATES: [&str; 12] =
    ["due", "fällig", "invoice", "rechnung", "expir", "birth", "period", "deliver", "ship", "order", "到期", "发票"];

/// Statuses that stop an order, but by which banks name kinds of bookings.
const BOOKING_KINDS: &str = "storno 撤销 withdrawn";

pub(super) struct Extras {
    unused: Unused,
    headings: Vec<Arc<str>>,
    /// The columns of further booking, value and settlement dates.
    bank_dates: Vec<usize>,
    /// A column of fees, whether or not it is read.
    pub(super) fee: Option<usize>,
    /// Further columns with the status of the payment, such as `State` beside `Status`.
    pub(super) statuses: Vec<usize>,
    impact: Option<usize>,
}

fn says(heading: &str, words: &[&str]) -> bool {
    let heading = folded(heading);
    words.iter().any(|word| heading.contains(word))
}

fn says_unmade(text: &str) -> bool {
    states::is_unmade(text) && !super::is_among(BOOKING_KINDS, text)
}

/// Whether `Debit` and `Credit` under a heading are kinds of cards.
fn is_about_cards(heading: &str) -> bool {
    says(heading, &["card", "funding", "tender"])
}

/// A reading that every account, date and credit contradicts, so that the judge of unused columns reports each of them.
fn probe<'a>() -> Understood<'a> {
    fn is_other(_: Side, _: &str) -> Option<bool> {
        Some(true)
    }
    let mut read = Understood::default();
    read.is_other_account = Some(&is_other);
    read.date = Some(Date::MIN);
    read.is_outgoing = Some(true);
    read
}

impl Extras {
    pub(super) fn of(headed: &Headed<'_>, places: &Places, arguments: &BooksArguments) -> Self {
        let row = &headed.headings;
        // The ledger's own exports have kinds and runs, whose names say nothing about a status.
        let is_export = Entry::HEADINGS.iter().enumerate().all(|(place, heading)| row.cell(place) == *heading);
        let is_settled = |place: usize| {
            places.uses(place) || arguments.ignores(row.cell(place)) || (is_export && place < Entry::HEADINGS.len())
        };
        let is_bank_date = |heading: &str| {
            (is_among(heading, dictionary::BOOKING_DATE) || says(heading, &["valuta", "settlementdate"]))
                && !says(heading, &["time", "时间", "created", "payment"])
        };
        Self {
            unused: Unused::of(headed, is_settled),
            headings: row.cells.iter().map(|heading| Arc::from(heading.trim())).collect(),
            bank_dates: (0..row.cells.len())
                .filter(|place| !is_settled(*place) && is_bank_date(row.cell(*place)))
                .collect(),
            fee: places.fee.or_else(|| dictionary::place(row, &[dictionary::FEE])),
            statuses: (0..row.cells.len())
                .filter(|place| !is_settled(*place) && is_among(row.cell(*place), dictionary::STATUS))
                .filter(|_| arguments.named("status").is_none())
                .collect(),
            impact: dictionary::place(row, &[dictionary::BALANCE_IMPACT]).filter(|place| !is_settled(*place)),
        }
    }

    /// Whether a row only notes something, such as an authorisation, that moved no money.
    pub(super) fn is_memo(&self, row: &Row) -> bool {
        cell(row, self.impact).eq_ignore_ascii_case("memo")
    }

    /// Takes the only column of dates for the bank's. Gives a warning if there are several.
    pub(super) fn check_dates_of(&mut self, columns: &[usize]) -> Option<String> {
        if let [only] = columns
            && !self.bank_dates.contains(only)
        {
            self.bank_dates.push(*only);
        }
        let (first, second) = (self.headings.get(*columns.first()?)?, self.headings.get(*columns.get(1)?)?);
        Some(format!("warning: is {first:?} or {second:?} the booking date? Name it with --column date=HEADING"))
    }

    /// The columns in which a row states this direction.
    fn stating(&self, row: &Row, is_debit: bool) -> Vec<usize> {
        let mut read = Understood::default();
        read.is_outgoing = Some(!is_debit);
        let all = self.unused.contradictions(row, &read);
        all.filter(|found| found.subject == Subject::Direction).map(|found| found.place).collect()
    }
}

impl BooksArguments {
    /// The unused column that gives every unsigned amount a direction, such as `Transaction type`.
    pub(super) fn find_direction(&self, headed: &Headed<'_>, places: &Places) -> Result<Option<usize>, String> {
        if places.amount.is_none() || self.invert || self.named("direction").is_some() {
            return Ok(None);
        }
        let extras = Extras::of(headed, places, self);
        let heading = |place: usize| headed.headings.cell(place);
        let is_open =
            |place: &usize| !places.uses(*place) && !self.ignores(heading(*place)) && !is_about_cards(heading(*place));
        // Each candidate has its first direction, and whether it is certain to hold directions.
        let mut candidates =
            Vec::from_iter((0..headed.width()).filter(is_open).map(|place| (place, None::<bool>, false)));
        headed.table.each_row(&mut |row| {
            let has_digit = |place: Option<usize>| cell(&row, place).contains(|digit: char| digit.is_ascii_digit());
            if row.line > headed.headings.line && has_digit(places.amount) && has_digit(places.date.or(places.amount)) {
                let is_signed = super::is_negative(cell(&row, places.amount));
                candidates.retain_mut(|(place, first, is_certain)| {
                    let Some(is_debit) = is_outgoing(row.cell(*place)).filter(|_| !is_signed) else { return false };
                    // `C` and `D` may be grades.
                    let is_clear = || {
                        !matches!(row.cell(*place), "C" | "D" | "c" | "d")
                            || says(heading(*place), &["typ", "indicator", "sign"])
                    };
                    *is_certain = *is_certain
                        || first.map_or_else(
                            || extras.stating(&row, is_debit).contains(&*place),
                            |first| first != is_debit && is_clear(),
                        );
                    *first = first.or(Some(is_debit));
                    true
                });
            }
            !candidates.is_empty()
        })?;
        Ok(candidates.into_iter().find(|(.., is_certain)| *is_certain).map(|(place, ..)| place))
    }

    /// The unused columns that hold only dates, whatever their headings.
    pub(super) fn find_dates(&self, headed: &Headed<'_>, places: &Places) -> Result<Vec<usize>, String> {
        let heading = |place: usize| headed.headings.cell(place);
        let is_open = |place: &usize| {
            !places.uses(*place) && !self.ignores(heading(*place)) && !says(heading(*place), &NOT_BOOKING_DATES)
        };
        let mut candidates = Vec::from_iter((0..headed.width()).filter(is_open).map(|place| (place, false)));
        let amounts = places.amounts();
        headed.table.each_row(&mut |row| {
            let has_amount =
                amounts.iter().any(|place| row.cell(*place).contains(|digit: char| digit.is_ascii_digit()));
            if row.line > headed.headings.line && has_amount {
                candidates.retain_mut(|(place, has_date)| {
                    let text = cell(&row, Some(*place));
                    *has_date |= !text.is_empty();
                    // A number such as `20270104` may be an id.
                    let is_date = || {
                        !text.bytes().all(|byte| byte.is_ascii_digit())
                            && dates::read(text, dates::order_of(text).or(Some(DateOrder::Dmy))).is_ok()
                    };
                    text.is_empty() || is_date()
                });
            }
            !candidates.is_empty()
        })?;
        Ok(candidates.into_iter().filter_map(|(place, has_date)| has_date.then_some(place)).collect())
    }
}

impl Reader<'_> {
    /// Refuses a row that an unused cell contradicts, and keeps the claims that only the ledger can judge.
    pub(super) fn judge(
        &self,
        row: &Row,
        amount: Decimal,
        asset: Option<AssetCode>,
        books: &mut Books,
    ) -> Result<(), String> {
        if self.extras.unused.is_empty() && self.extras.bank_dates.is_empty() {
            return Ok(());
        }
        let column = self.amounts.first().copied();
        let power = column.and_then(|place| self.notation.powers.get(&place).copied()).unwrap_or_default();
        let plain = scaled(&amount.abs().to_string(), -power);
        let mut read = probe();
        read.asset = asset.as_ref().unwrap_or(&self.asset).as_str();
        read.amount = Some((cell(self.headings, column), plain.as_str()));
        read.power = power;
        read.numbers = self.numbers;
        read.date_order = self.date_order;
        for found in self.extras.unused.contradictions(row, &read) {
            let place = found.place;
            let text = row.cell(found.place);
            let heading = self.headings.cell(found.place);
            let name = match found.subject {
                Subject::Account | Subject::Direction | Subject::Date => {
                    if found.subject != Subject::Date || !self.extras.bank_dates.contains(&place) {
                        self.claim(row, place, found.subject, books);
                    }
                    continue;
                }
                Subject::Amount if !self.differs_by_fee(row, place, amount) => "amount",
                Subject::Currency if !text.trim_matches(['-', '/']).is_empty() => "currency",
                Subject::Status if !super::is_among(BOOKING_KINDS, text) => "status",
                Subject::Unit => {
                    let reason = format!(
                        "{}: state the unit in the amounts' heading, or pass --ignore-column {heading:?}",
                        found.reason
                    );
                    return Err(self.fault(row, Some(place), reason));
                }
                _ => continue,
            };
            if self.arguments.named(name).is_some() {
                continue;
            }
            if found.subject != Subject::Currency || asset.is_some() {
                return Err(self.fault(row, Some(place), format!("{}: {}", found.reason, options(name, heading))));
            }
            let currency = Denomination::of(text).currency.unwrap_or_else(|| text.to_uppercase());
            let stated = Denomination { currency: Some(currency), unit: None };
            books.add_currency_sign(&format!("line {}, column {heading}: {text:?}", row.line), &stated);
        }
        if let Some(&place) = self.extras.statuses.iter().find(|place| says_unmade(row.cell(**place))) {
            let cure = options("status", self.headings.cell(place));
            let reason = format!("{:?} marks a payment that was not made: {cure}", excerpt(row.cell(place)));
            return Err(self.fault(row, Some(place), reason));
        }
        for place in self.extras.stating(row, true) {
            self.claim(row, place, Subject::Direction, books);
        }
        self.extras.bank_dates.iter().for_each(|place| self.claim(row, *place, Subject::Date, books));
        Ok(())
    }

    /// Whether a cell has the amount before or after the row's fee.
    fn differs_by_fee(&self, row: &Row, place: usize, amount: Decimal) -> bool {
        let [other, fee] = [Some(place), self.extras.fee].map(|place| self.number(row, place).ok().flatten());
        other.zip(fee).is_some_and(|(other, fee)| (other.abs() + -amount.abs()).abs() == fee.abs())
    }

    /// Keeps what a cell states, unless an option has settled its subject.
    fn claim(&self, row: &Row, place: usize, subject: Subject, books: &mut Books) {
        let Some(heading) = self.extras.headings.get(place) else { return };
        let text = row.cell(place);
        let named = |name: &str| self.arguments.named(name);
        let is_clearing = |date: Date| {
            let own = self.date(row).ok().flatten().filter(|_| self.extras.bank_dates.contains(&place));
            own.is_some_and(|own| own.min(date).saturating_add(CLEARING_DAYS.days()) >= own.max(date))
        };
        let fact = match subject {
            Subject::Account if named("account") != Some("") && named("counterparty") != Some("") => {
                books.parties.named(text).map(Fact::Account)
            }
            Subject::Direction if named("direction").is_none() && !books.is_inverted && !is_about_cards(heading) => {
                is_outgoing(text).map(Fact::IsDebit)
            }
            Subject::Date if named("date").is_none() => {
                let date = dates::read(text, dates::order_of(text).or(self.date_order)).ok();
                date.filter(|date| !is_clearing(*date)).map(Fact::Date)
            }
            _ => None,
        };
        books.claims.extend(fact.map(|fact| Claim { line: line_number(row.line), heading: Arc::clone(heading), fact }));
    }
}
