//! Columns and titles that are not read, judged by their content.
//!
//! A cell makes a claim if it is an account, a currency, a direction, a date or a status, under any heading. The heading only
//! settles what content cannot: whose account it is, whether a number is the amount to pay, and whether a date is a due date.

mod severity;
mod since;
mod titles;
mod words;

pub use self::severity::Severity;
pub(crate) use self::titles::Titles;
use self::words::*;
use super::dates::DateOrder;
use super::denomination::{self, Denomination, Unit, currency_named, has, unit_text};
use super::headings::{Headed, SKIPPED_HEADINGS, folded, is_among};
use super::numbers::NumberFormat;
use super::rows::Row;
use super::{dictionary, excerpt, execution, has_digit};
use jiff::civil::Date;
use std::cell::OnceCell;
use syndic_iso20022::Decimal;

/// Whose account a heading names.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Side {
    Payer,
    Payee,
    Either,
}

/// Whether a cell names another account than that side of the row has. None for an IBAN that is no registered alias.
pub type IsOtherAccount<'a> = &'a dyn Fn(Side, &str) -> Option<bool>;

/// How a row was read. What is left unset is not judged.
#[derive(Default)]
#[non_exhaustive]
pub struct Understood<'a> {
    pub asset: &'a str,
    /// The unit of the amounts, as a power of ten.
    pub power: i8,
    /// The heading of the amounts, and the row's number in that unit.
    pub amount: Option<(&'a str, &'a str)>,
    pub numbers: NumberFormat,
    pub is_outgoing: Option<bool>,
    pub date: Option<Date>,
    pub date_order: Option<DateOrder>,
    pub is_other_account: Option<IsOtherAccount<'a>>,
    /// For an order, whether it is a direct debit. None for a record of a past payment.
    pub is_direct_debit: Option<bool>,
}

/// What a cell contradicts.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[non_exhaustive]
pub enum Subject {
    Account,
    Currency,
    Unit,
    Direction,
    Date,
    Amount,
    Status,
    Method,
    /// A count or a sum in a title.
    Total,
}

impl Subject {
    pub const fn code(self) -> &'static str {
        match self {
            Self::Account => "other_account",
            Self::Currency => "other_currency",
            Self::Unit => "other_unit",
            Self::Direction => "other_direction",
            Self::Date => "other_date",
            Self::Amount => "other_amount",
            Self::Status => "other_status",
            Self::Method => "other_method",
            Self::Total => "other_total",
        }
    }
}

/// A cell that contradicts how its row was read.
#[derive(Debug)]
pub struct Contradiction {
    /// The place of the column, or the line of the title.
    pub place: usize,
    pub subject: Subject,
    pub severity: Severity,
    /// The layout version from which it can stop a file.
    pub since: u32,
    /// The cell, or the part of the title.
    pub value: String,
    /// It begins with the cell.
    pub reason: String,
    /// Whether the cell says that a part of the amount was paid.
    pub is_partly_paid: bool,
}

/// The columns of a table that are not read.
pub struct Unused {
    columns: Vec<(usize, String, Hint)>,
    /// That of the column of amounts that is read.
    rank: OnceCell<Rank>,
    /// A column of tax that is added to a net price. A payroll has none: its tax is withheld.
    tax: Option<usize>,
    /// Whether the rows pay invoices, and are no refunds of them.
    lists_invoices: bool,
}

impl Unused {
    pub fn of(headed: &Headed<'_>, is_used: impl Fn(usize) -> bool) -> Self {
        let row = &headed.headings;
        let open =
            (0..row.cells.len()).filter(|place| !is_used(*place) && !SKIPPED_HEADINGS.contains(&row.cell(*place)));
        let open: Vec<(usize, &str)> = open.map(|place| (place, row.cell(place))).collect();
        let is_before_tax = has_sales_tax(row)
            || dictionary::place(row, &[dictionary::INVOICE]).is_some()
                && row.cells.iter().any(|cell| mentions(cell, "tax"));
        // `Original currency` describes `Original amount`, and not the payment.
        let stem = |heading: &str, list: &str| {
            let name = folded(heading);
            list.split(' ').find_map(|word| name.strip_suffix(word)).map(str::to_owned)
        };
        let parts = open.iter().filter(|(_, heading)| Rank::of(heading, false) == Rank::Part);
        let parts: Vec<String> = parts.filter_map(|(_, heading)| stem(heading, AMOUNTS)).collect();
        let columns = open.iter().map(|&(place, heading)| {
            let is_of_part = stem(heading, CURRENCIES).is_some_and(|own| !own.is_empty() && parts.contains(&own));
            let hint = if is_of_part { Hint::Name } else { Hint::of(heading, is_before_tax) };
            (place, excerpt(heading).replace('\n', " "), hint)
        });
        let is_payroll = row.cells.iter().any(|cell| mentions(cell, PAYROLL) && !mentions(cell, "date"));
        let tax = row.cells.iter().position(|cell| is_about(cell, TAXES, "amount total sales")).filter(|_| !is_payroll);
        let lists_invoices = dictionary::place(row, &[dictionary::INVOICE]).is_some()
            && !row.cells.iter().any(|cell| mentions(cell, REFUNDS) || mentions(cell, "customer"));
        Self { columns: columns.collect(), rank: OnceCell::new(), tax, lists_invoices }
    }

    pub fn headings(&self) -> Vec<String> {
        self.columns.iter().map(|(_, heading, _)| heading.clone()).filter(|heading| !heading.is_empty()).collect()
    }

    pub fn is_empty(&self) -> bool {
        self.columns.is_empty()
    }

    /// Every cell is judged at once, so that `is_other_account` sees each account.
    pub fn contradictions(&self, row: &Row, read: &Understood<'_>) -> std::vec::IntoIter<Contradiction> {
        let own = read.amount.map(|(heading, _)| *self.rank.get_or_init(|| Rank::of(heading, false)));
        let number = |place: usize| {
            let (cell, format) =
                (row.cell(place), if row.is_number(place) { NumberFormat::PLAIN } else { read.numbers });
            format
                .plain(cell, None)
                .or_else(|_| NumberFormat::default().plain(cell, None))
                .ok()?
                .parse::<Decimal>()
                .ok()
        };
        let (amount, is_order) = (|| read.amount?.1.parse::<Decimal>().ok(), read.is_direct_debit.is_some());
        let is_net_price =
            |net: Decimal| self.tax.and_then(number).is_some_and(|tax| Some((net + tax).abs()) == amount());
        // The row pays the rest of an invoice.
        let is_deducted = |paid: Decimal| {
            read.amount.is_some_and(|(heading, _)| mentions(heading, OWED) || mentions(heading, "balance to"))
                || amount().is_some_and(|rest| {
                    self.columns.iter().any(|(place, ..)| number(*place) == Some(rest + paid.abs()))
                })
        };
        // The order's total has room for both an earlier refund and this one.
        let is_further_refund = |place: usize| {
            let (Some(earlier), Some(own)) = (number(place), amount()) else { return false };
            let has_room = |(other, heading, _): &(usize, String, Hint)| {
                *other != place && is_about(heading, "total amount", SALES) && number(*other) >= Some(earlier + own)
            };
            !has(YES, row.cell(place)) && earlier != own && self.columns.iter().any(has_room)
        };
        let found = self.columns.iter().filter_map(|(place, heading, hint)| {
            let cell = Some(row.cell(*place)).filter(|cell| !cell.is_empty())?;
            let value = if matches!(hint, Hint::Amount(_) | Hint::Owed | Hint::Paid) { number(*place) } else { None };
            let claim = match (hint, value) {
                (Hint::Amount(_), Some(net)) if is_net_price(net) && mentions(heading, NET) => None,
                (Hint::Amount(rank), Some(value)) if Some(*rank) >= own => Some(Claim::Amount(value)),
                // A part payment.
                (Hint::Owed, Some(value)) if Some(value) > amount() && Rank::of(heading, false) == Rank::Part => None,
                (Hint::Owed, Some(value)) => (is_order && own < Some(Rank::Payable)).then_some(Claim::Amount(value)),
                (Hint::Paid, Some(paid)) if mentions(heading, AMOUNTS) && !is_unset(cell) && !is_order => {
                    Some(Claim::Amount(paid))
                }
                (Hint::Paid, Some(paid)) if is_deducted(paid) => None,
                (Hint::Paid, Some(paid)) if mentions(heading, AMOUNTS) && !is_unset(cell) && Some(paid) < amount() => {
                    Some(Claim::PartlyPaid)
                }
                _ if is_order && reports_as_made(heading, cell) => Some(Claim::ReportedAsMade),
                _ if is_order && has_digit(cell) && is_about(heading, "cancelled canceled voided", "at date") => {
                    Some(Claim::CancelledOn)
                }
                _ => hint.claim(cell),
            };
            let claim = claim?;
            let found = claim.against(*place, cell, read)?;
            let severity = match claim {
                Claim::ReportedAsMade if is_further_refund(*place) => Severity::Warns,
                _ => found.severity_under(heading, *hint, self.lists_invoices),
            };
            // A later check must not hide an earlier one that stops the same cell.
            let earlier = || hint.claim(cell).filter(|own| own.against(*place, cell, read).is_some());
            let since = match claim {
                Claim::ReportedAsMade | Claim::CancelledOn => earlier().unwrap_or(claim).since(heading, cell),
                _ => claim.since(heading, cell),
            };
            Some(Contradiction { severity, since, ..found })
        });
        Vec::from_iter(found).into_iter()
    }
}

/// How strongly a heading says that its numbers are what is paid.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Rank {
    /// `Gross`, `Tax amount`, `Hours`.
    Part,
    /// `Amount`.
    Plain,
    /// `Net`, `Payment amount`.
    Payable,
}

impl Rank {
    /// A net salary is what is paid, but a net price is before tax.
    pub(crate) fn of(heading: &str, is_before_tax: bool) -> Self {
        let words = denomination::words(heading);
        let any = |list: &str| words.iter().any(|word| has(list, word));
        let is_known = |word: &String| {
            [AMOUNTS, NET, PAYABLE, FILLERS].iter().any(|list| has(list, word))
                || word.len() == 1
                || currency_named(word).is_some()
        };
        // These columns hold ids, accounts or what was paid earlier.
        let is_other = is_among(heading, "to payto paidto transferto payer approved new final due")
            || any("paid") && !any("to")
            || heading.contains(['#', '%']);
        if is_other || !words.iter().all(is_known) {
            Self::Part
        } else if any(PAYABLE) || any(NET) && !is_before_tax {
            Self::Payable
        } else if mentions(heading, AMOUNTS) && !any(NET) {
            Self::Plain
        } else {
            Self::Part
        }
    }
}

pub(crate) fn has_sales_tax(headings: &Row) -> bool {
    headings.cells.iter().any(|heading| mentions(heading, SALES_TAXES))
}

/// What a heading adds to the content of its cells.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Hint {
    Currency,
    Unit,
    Method,
    Direction,
    Status,
    /// A column of yes and no under a heading such as `Approved`.
    Approval,
    /// Whether, when or how much was paid.
    Paid,
    /// What is left to pay.
    Owed,
    /// A flag, a code or a reason under a heading such as `Cancelled` or `Payment block`.
    Stopped,
    Account(Side),
    Amount(Rank),
    PaymentDate,
    OtherDate,
    Name,
    Unknown,
}

impl Hint {
    fn of(heading: &str, is_before_tax: bool) -> Self {
        let (is, says) = (|list: &str| is_among(heading, list), |list: &str| mentions(heading, list));
        match Rank::of(heading, is_before_tax) {
            _ if is(dictionary::CURRENCY) || is(dictionary::OTHER_CURRENCY) => Self::Currency,
            _ if is(dictionary::UNIT) => Self::Unit,
            _ if is(dictionary::METHOD) => Self::Method,
            _ if is(dictionary::DIRECTION) || is("inout flow 方向") => Self::Direction,
            _ if is_about(heading, "until", "hold held on payment blocked") => Self::PaymentDate,
            _ if is_stopped(heading) => Self::Stopped,
            _ if is_about(heading, HOLDS, "payment pay for from on in is flag code key reason") && !is("block") => {
                Self::Stopped
            }
            _ if is_about(heading, PAID, "amount amt date on am already previously is fully in full flag") => {
                Self::Paid
            }
            _ if is_about(heading, OWED, "amount amt balance total betrag") && !is("due open") => Self::Owed,
            _ if says(HOLDS) && matches!(Self::after_owner(heading, is_before_tax), Some(Self::Stopped)) => {
                Self::Stopped
            }
            _ if is(APPROVALS) => Self::Approval,
            _ if says(STATUSES) => Self::Status,
            _ if says(CURRENCIES) => Self::Unknown,
            _ if says("gl ledger") => Self::Name,
            _ if is(dictionary::PAYER) && !is("from") || says(ACCOUNTS) && says(PAYERS) => Self::Account(Side::Payer),
            _ if is(dictionary::PAYEE) || says(ACCOUNTS) && says(PAYEES) => Self::Account(Side::Payee),
            _ if says(ACCOUNTS) || is("bank bankdetails") => Self::Account(Side::Either),
            rank if rank > Rank::Part => Self::Amount(rank),
            _ if is(dictionary::EXECUTION) || says(PAYING) && says("on") && !says("due next") => Self::PaymentDate,
            _ if is("datetopay datetobepaid") => Self::PaymentDate,
            _ if says("type flag note notes comment comments remark remarks") => Self::Unknown,
            _ if says(NAMES) => Self::after_owner(heading, is_before_tax).unwrap_or(Self::Name),
            _ if says(OTHER_DATES) => Self::OtherDate,
            _ if says(PAYING) => Self::PaymentDate,
            _ => Self::Unknown,
        }
    }

    /// That of a heading such as `Employee net pay`, if the rest of it is about the payment.
    fn after_owner(heading: &str, is_before_tax: bool) -> Option<Self> {
        let all = denomination::words(heading);
        let (owner, rest) = all.split_first().filter(|(owner, _)| has(OWNERS, owner))?;
        let hint = Self::of(&rest.join(" "), is_before_tax || has("invoice order", owner));
        let is_of_owner =
            matches!(hint, Self::Unknown | Self::Unit | Self::Direction | Self::Owed | Self::Amount(Rank::Plain));
        (!is_of_owner).then_some(hint)
    }

    fn claim(self, cell: &str) -> Option<Claim> {
        match self {
            Self::Currency | Self::Unit => Some(Claim::Denomination { is_currency: self == Self::Currency }),
            Self::Method => Some(Claim::Method),
            Self::Name => None,
            Self::Direction => is_outgoing(cell).map(Claim::Direction).or_else(|| Self::Unknown.claim(cell)),
            Self::Stopped | Self::Paid if is_unset(cell) => None,
            Self::Stopped => Some(Claim::Stopped { only_orders: !has(YES, &cell.to_lowercase()) && !is_stopped(cell) }),
            Self::Paid if days(cell, None).next().is_some() => Some(Claim::PaidOn),
            Self::Paid if has_digit(cell) || has(YES, &cell.to_lowercase()) => Some(Claim::Paid),
            Self::Approval if has(NO, &cell.to_lowercase()) => Some(Claim::Stopped { only_orders: true }),
            Self::Status if affirms(cell, STOPPED) => Some(Claim::Stopped { only_orders: false }),
            Self::Status if affirms(cell, UNDONE) => Some(Claim::Stopped { only_orders: true }),
            Self::Status | Self::Paid
                if affirms(cell, PAID) && !mentions(cell, "be part partly partially teilweise") =>
            {
                Some(Claim::Stopped { only_orders: true })
            }
            Self::Unknown
                if is_about(cell, "paid", "already fully in full by cheque check cash card") && cell.contains(' ') =>
            {
                Some(Claim::Paid)
            }
            Self::Account(side) if has_check_digits(cell) || side != Side::Either && is_like_account(cell) => {
                Some(Claim::Account(side))
            }
            _ if is_stopped(cell) => Some(Claim::Stopped { only_orders: false }),
            _ if has_check_digits(cell) => Some(Claim::Account(Side::Either)),
            Self::OtherDate | Self::Account(_) => None,
            _ if has_digit(cell) => {
                // Elsewhere, `20270301` and `10-12-30` are codes.
                let is_of_payment = matches!(self, Self::PaymentDate | Self::Amount(Rank::Payable));
                let has_year = cell.split(|letter: char| !letter.is_ascii_digit()).any(|part| part.len() == 4);
                let is_date = (is_of_payment || has_year) && days(cell, None).next().is_some();
                is_date.then_some(Claim::Date { is_of_payment })
            }
            _ if currency_named(&cell.to_lowercase()).is_some() => Some(Claim::Denomination { is_currency: true }),
            _ => match folded(cell) {
                word if has(NO_TRANSFERS, &word) => Some(Claim::NoTransfer),
                word if has(OUTGOING, &word) || cell == "DR" => Some(Claim::Direction(true)),
                word => (has(INCOMING, &word) || cell == "CR").then_some(Claim::Direction(false)),
            },
        }
    }
}

/// What a cell says about its payment.
#[derive(Debug, Clone, Copy)]
enum Claim {
    Account(Side),
    Denomination {
        is_currency: bool,
    },
    /// Whether the payment is outgoing.
    Direction(bool),
    Date {
        is_of_payment: bool,
    },
    Amount(Decimal),
    Stopped {
        only_orders: bool,
    },
    /// A date under a heading such as `Cancelled at`.
    CancelledOn,
    Paid,
    /// A flag such as `Refunded`, or `Completed` under `Refund status`.
    ReportedAsMade,
    PartlyPaid,
    PaidOn,
    Method,
    NoTransfer,
}

impl Claim {
    fn against(self, place: usize, cell: &str, read: &Understood<'_>) -> Option<Contradiction> {
        let (asset, is_order) = (read.asset, read.is_direct_debit.is_some());
        let mut severity = Severity::Stops;
        let (subject, reason) = match self {
            Self::Account(side) => {
                match (read.is_other_account?)(side, cell) {
                    Some(false) => return None,
                    Some(true) => {}
                    None => severity = Severity::Warns,
                }
                let whose = match side {
                    Side::Payer => "payer's",
                    Side::Payee => "payee's",
                    Side::Either => "payer's or the payee's",
                };
                (Subject::Account, format!("is not the {whose} account"))
            }
            Self::Denomination { is_currency } if !cell.eq_ignore_ascii_case(asset) => {
                let found = Denomination::of(cell);
                if found.unit.is_some_and(|unit| unit != Unit::Power(read.power)) {
                    (Subject::Unit, format!("is not the unit of the amounts, which is {}", unit_text(read.power)))
                } else {
                    let is_other = is_currency && found.currency.is_none() || found.contradicts(asset);
                    (is_other && !asset.is_empty()).then(|| (Subject::Currency, format!("is not {asset}")))?
                }
            }
            Self::Direction(is_outgoing) if read.is_outgoing == Some(!is_outgoing) => {
                let (stated, own) = if is_outgoing { ("outgoing", "incoming") } else { ("incoming", "outgoing") };
                (Subject::Direction, format!("marks an {stated} payment, but the row is read as {own}"))
            }
            Self::Date { is_of_payment } if is_of_payment || is_order => {
                let (own, days) = (read.date?, Vec::from_iter(days(cell, read.date_order)));
                // An ambiguous date counts if it may postpone the payment, or is later in either reading.
                let day = if is_of_payment { days.iter().max() } else { days.iter().min() };
                (*day? > own && !days.contains(&own))
                    .then(|| (Subject::Date, format!("is later than {own}, the date of the payment")))?
            }
            Self::PaidOn => {
                let is_past = read.date.is_none_or(|own| days(cell, read.date_order).all(|day| day < own));
                let claim = if is_order && is_past { Self::Paid } else { Self::Date { is_of_payment: true } };
                return claim.against(place, cell, read);
            }
            Self::Paid | Self::ReportedAsMade if is_order => {
                (Subject::Status, "marks a payment that was already made".to_owned())
            }
            Self::PartlyPaid if is_order => (Subject::Status, "shows that a part was already paid".to_owned()),
            Self::Amount(amount) => {
                let (heading, own) = read.amount?;
                let number = own.parse::<Decimal>().ok()?;
                // Books sign their amounts in either way, but a negative amount to pay is a credit note.
                (number.abs() != amount.abs() || is_order && amount < number).then(|| {
                    (Subject::Amount, format!("differs from the amount {own} in column {:?}", excerpt(heading)))
                })?
            }
            Self::CancelledOn => return Self::Stopped { only_orders: true }.against(place, cell, read),
            Self::Stopped { only_orders } if is_order || !only_orders => {
                (Subject::Status, "marks a payment that is not to be made".to_owned())
            }
            Self::Method => {
                let is_debit = read.is_direct_debit?;
                let (wanted, name) =
                    if is_debit { (DEBITS, "a direct debit") } else { (TRANSFERS, "a credit transfer") };
                (mentions(cell, OTHER_METHODS) || !is_debit && mentions(cell, DEBITS) || !mentions(cell, wanted))
                    .then(|| (Subject::Method, format!("is not recognised as {name}")))?
            }
            Self::NoTransfer if read.is_direct_debit == Some(false) => {
                (Subject::Method, "is not a credit transfer".to_owned())
            }
            _ => return None,
        };
        let value = excerpt(cell);
        let is_partly_paid = matches!(self, Self::PartlyPaid);
        let reason = format!("{value:?} {reason}");
        Some(Contradiction { place, subject, severity, since: self.since("", cell), reason, value, is_partly_paid })
    }
}

/// The days that a cell can mean.
fn days(cell: &str, order: Option<DateOrder>) -> impl Iterator<Item = Date> {
    let order = super::dates::order_of(cell).or(order);
    let orders =
        [DateOrder::Dmy, DateOrder::Mdy].into_iter().filter(move |own| order.is_none_or(|known| known == *own));
    orders.filter_map(move |order| execution::read(cell, Some(order)).ok().flatten().map(execution::Execution::day))
}

/// The direction that a cell in a column of directions states.
pub fn is_outgoing(cell: &str) -> Option<bool> {
    let word = folded(cell);
    let is_out = has(OUTGOING, &word) || has(SHORT_OUTGOING, &word);
    (is_out || has(INCOMING, &word) || has(SHORT_INCOMING, &word)).then_some(is_out)
}

/// Whether a clause of a cell is a status such as `Cancelled`, `Payment on hold` or `Void by J. Lee`.
pub fn is_stopped(cell: &str) -> bool {
    cell.to_lowercase().replace(" - ", ",").split([',', ';', ':', '.', '(', '–', '，', '：']).any(|clause| {
        let words =
            clause.split_whitespace().take_while(|word| !matches!(*word, "by" | "until" | "per") && !has_digit(word));
        let name = folded(&words.collect::<String>());
        let rest = ["payment", "is", "已", "交易"].into_iter().find_map(|start| name.strip_prefix(start));
        !name.is_empty() && has(STOPPED, rest.unwrap_or(&name))
    })
}

fn is_number(cell: &str) -> bool {
    has_digit(cell) && cell.chars().all(|letter| letter.is_ascii_digit() || " -'".contains(letter))
}

/// The institution or country, the check digits and the number of an account id or an IBAN. A plain number has only the last.
fn account_parts(cell: &str) -> [String; 3] {
    let text = cell.replace([' ', '\''], "").to_ascii_uppercase();
    let (code, rest) = text.split_at(text.bytes().take_while(u8::is_ascii_uppercase).count());
    let parts = rest.split_once('-').or_else(|| rest.split_at_checked(2)).filter(|_| !code.is_empty());
    let (check, number) = parts.unwrap_or(("", rest));
    [code, check, number].map(str::to_owned)
}

/// Whether a cell is a number, or has the form of an account id.
fn is_like_account(cell: &str) -> bool {
    let [code, check, number] = account_parts(cell);
    let is_id = cell.contains('-') && !cell.contains(' ') && (2..=8).contains(&code.len()) && check.len() <= 2;
    is_number(cell) || is_id && is_number(&number)
}

/// Whether a cell is an account id or an IBAN with the right check digits (ISO 7064, MOD 97-10).
fn has_check_digits(cell: &str) -> bool {
    let [code, check, number] = account_parts(cell);
    // A creditor reference has the same check digits.
    let is_iban = code.len() == 2 && code != "RF" && (11..=30).contains(&number.len());
    let next = |rest: u32, letter: char| {
        letter.to_digit(36).map(|value| (rest * if value < 10 { 10 } else { 100 } + value) % 97)
    };
    check.len() == 2
        && is_number(&check)
        && (is_iban || is_like_account(cell))
        && [number, code, check].concat().chars().try_fold(0, next) == Some(1)
}

/// Whether two texts name the same account. None if that depends on registered aliases, as for an IBAN and an account id.
pub fn is_same_account(one: &str, other: &str) -> Option<bool> {
    let [(code, number, is_iban), (other_code, other_number, is_other_iban)] = [one, other].map(|text| {
        let [code, _, number] = account_parts(text);
        let is_iban = !code.is_empty() && !text.contains('-');
        (code, number.trim_start_matches('0').to_owned(), is_iban)
    });
    (is_iban == is_other_iban)
        .then(|| number == other_number && (code == other_code || code.is_empty() || other_code.is_empty()))
}
