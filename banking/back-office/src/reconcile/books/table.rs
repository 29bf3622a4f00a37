//! Reading the rows of a table: records, balance rows, totals, and the footers and neutral rows of wallet bills.

mod extras;

use self::extras::Extras;
use super::cards::{self, Bill, Evidence};
use super::columns::Places;
use super::notation::{Notation, Signs, currency_of, is_negative, without_mark};
use super::{Books, BooksArguments, WrongTotal, line_number};
use crate::feedback::Progress;
use crate::reconcile::balances::{Balance, Moment};
use crate::reconcile::ledger::Side;
use crate::reconcile::references::{References, Texts};
use crate::reconcile::{Origin, Record, states};
use crate::tables::dates::{self, DateOrder};
use crate::tables::denomination::scaled;
use crate::tables::excerpt;
use crate::tables::headings::{Headed, Totals, folded};
use crate::tables::numbers::{NumberFormat, currency_code};
use crate::tables::rows::Row;
use crate::tables::unused::{Unused, is_outgoing};
use jiff::civil::Date;
use std::collections::{BTreeMap, HashMap};
use syndic_iso20022::Decimal;
use syndic_types::asset::AssetCode;

// Folded words, separated by spaces.
/// Wallets give these to refunds, to closed orders and to movements between the holder's own accounts.
const NEUTRAL_WORDS: &str = "不计收支 中性交易 其他";
const NOTE_WORDS: &str = "note notes disclaimer 注 说明 备注 提示 温馨提示 重要提示";
const OPENING_WORDS: &str = "openingbalance beginningbalance startingbalance previousbalance balancebroughtforward \
                             broughtforward balanceforward balancebf anfangssaldo 期初余额 上期余额 上期结转 上年结转 承前页";
const CLOSING_WORDS: &str = "closingbalance endingbalance finalbalance balancecarriedforward carriedforward balancecf endsaldo 期末余额 结转下年 过次页";
/// The longest cell that is read as an amount, a date or a label, in bytes.
const VALUE_BYTES_MAX: usize = 100;

fn is_among(words: &str, cell: &str) -> bool {
    let word = folded(cell);
    words.split_whitespace().any(|known| known == word)
}

/// A cell without the backtick or apostrophe that keeps a spreadsheet from changing it.
fn cell(row: &Row, place: Option<usize>) -> &str {
    place.map_or("", |place| row.cell(place).trim_start_matches(['`', '\'']).trim())
}

/// An amount without a remark after it, as in `131.77(已退款89.84)`.
fn without_remark(cell: &str) -> &str {
    let remarked = cell.split_once(['(', '（']).filter(|(amount, remark)| {
        amount.ends_with(|last: char| last.is_ascii_digit()) && remark.starts_with(|first: char| !first.is_ascii())
    });
    remarked.map_or(cell, |(amount, _)| amount)
}

/// Which balance a row's label announces. A date may follow the label.
fn balance_label(row: &Row) -> Option<Moment> {
    row.cells.iter().map(|cell| cell.trim()).filter(|cell| (9..=VALUE_BYTES_MAX).contains(&cell.len())).find_map(
        |cell| {
            let label = folded(
                cell.split(|character: char| character.is_ascii_digit()).next().filter(|label| label.len() > 8)?,
            );
            let label =
                ["asof", "asat", "at", "on"].iter().find_map(|word| label.strip_suffix(*word)).unwrap_or(&label);
            let labels = [(OPENING_WORDS, Moment::Opening), (CLOSING_WORDS, Moment::Closing)];
            labels.into_iter().find(|(words, _)| label.len() > 8 && is_among(words, label)).map(|(_, moment)| moment)
        },
    )
}

/// The rows of a table while they are read.
struct Reader<'a> {
    arguments: &'a BooksArguments,
    headings: &'a Row,
    extras: Extras,
    /// The kind of a credit card bill, and its year and month.
    bill: Option<Bill>,
    billed: Option<(i16, i8)>,
    /// The fee of each record that has one, by the record's place.
    fees: Vec<(usize, Decimal)>,
    places: Places,
    amounts: Vec<usize>,
    numbers: NumberFormat,
    date_order: Option<DateOrder>,
    notation: Notation,
    /// Whether debits, and credits beside a direction column, are usually written with a minus sign.
    has_negative_debits: bool,
    has_negative_credits: bool,
    /// Whether an amount has `CR` or `DR` after it.
    has_marks: bool,
    /// The asset of a row that names none.
    asset: AssetCode,
    /// Whether a record has no currency of its own.
    lacks_currency: bool,
    /// The sums of all amounts, and of those since the last total row; none once a row was skipped.
    sums: Option<[Decimal; 2]>,
    /// The balance after each record that has one, by the record's place.
    running: Vec<(usize, Decimal)>,
    /// Whether the summary table at the end of a bill has begun.
    is_in_summary: bool,
    left_out: usize,
    unreadable_balances: usize,
}

impl BooksArguments {
    pub(super) fn read_table(
        &self,
        headed: &Headed<'_>,
        mut places: Places,
        asset: AssetCode,
        books: &mut Books,
    ) -> Result<(), String> {
        if places.direction.is_none() {
            places.direction = self.find_direction(headed, &places)?;
        }
        let may_be_bill = places.amount.and(places.text).is_some()
            && places.direction.or(places.balance).is_none()
            && !self.invert
            && self.named("amount").is_none()
            && self.named("direction").is_none();
        let titles = headed.title_rows()?;
        let mut evidence = Evidence::default();
        let amounts = places.amounts();
        let headings = &headed.headings;
        let decimal = self.decimal.as_ref().and_then(|sign| sign.chars().next());
        let mut numbers = NumberFormat { decimal, thousands: decimal.map(|sign| if sign == '.' { ',' } else { '.' }) };
        let mut date_order = self.date_order;
        let mut debits = Signs::default();
        let mut credits = Signs::default();
        let mut has_marks = false;
        headed.each_row(|row| {
            for place in amounts.iter().filter(|place| !row.is_number(**place)) {
                numbers.learn(without_remark(cell(&row, Some(*place))));
            }
            has_marks |= amounts.iter().any(|place| without_mark(cell(&row, Some(*place))).1.is_some());
            let amount = without_remark(cell(&row, places.amount));
            let direction = cell(&row, places.direction);
            if places.amount.is_none() {
                debits.learn(without_remark(cell(&row, places.debit)));
            } else if !direction.is_empty() && is_outgoing(direction) == Some(true) {
                debits.learn(amount);
            } else if !direction.is_empty() && is_outgoing(direction) == Some(false) {
                credits.learn(amount);
            }
            if may_be_bill && !amount.is_empty() {
                evidence.learn(cell(&row, places.text), is_negative(amount));
            }
            date_order = date_order.or_else(|| dates::order_of(cell(&row, places.date)));
            Ok(())
        })?;
        if headings.line == 0 {
            let order = if date_order.is_none() {
                ", and an ambiguous date is read month first (see --date-order)"
            } else {
                ""
            };
            books.remarks.push(format!("warning: the file has no header row, so its columns are guessed{order}"));
            date_order = date_order.or(Some(DateOrder::Mdy));
        }
        let notation = Notation::of(headed, &places)?;
        let mut extras = Extras::of(headed, &places, self);
        if places.date.is_none() && self.named("date").is_none() {
            books.remarks.extend(extras.check_dates_of(&self.find_dates(headed, &places)?));
        }
        let mut reader = Reader {
            arguments: self,
            headings,
            extras,
            bill: evidence.bill(&titles, cell(headings, places.amount)).filter(|_| may_be_bill && !has_marks),
            billed: cards::month_of(&titles),
            fees: Vec::new(),
            places,
            amounts,
            numbers,
            date_order,
            notation,
            has_negative_debits: debits.are_negative(),
            // One negative credit shows no convention.
            has_negative_credits: credits.are_negative() && credits.negative > 1,
            has_marks,
            asset,
            lacks_currency: false,
            sums: Some([Decimal::ZERO; 2]),
            running: Vec::new(),
            is_in_summary: false,
            left_out: 0,
            unreadable_balances: 0,
        };
        let progress = Progress::start(0, "records read");
        headed.each_row(|row| {
            progress.advance(1);
            reader.row(&row, books).or_else(|reason| {
                reader.sums = None;
                books.skip(reason)
            })
        })?;
        progress.finish();
        let is_stated_above = reader.notation.currencies.iter().any(|(_, found)| found.code().is_some());
        books.has_assets =
            places.currency.is_some() || is_stated_above || (!reader.lacks_currency && !books.records.is_empty());
        books.unused_columns = Unused::of(headed, |place| places.uses(place)).headings();
        reader.finish(books)
    }
}

impl Reader<'_> {
    fn fault(&self, row: &Row, place: Option<usize>, reason: impl std::fmt::Display) -> String {
        format!("line {}, column {}: {reason}", row.line, excerpt(cell(self.headings, place)))
    }

    /// A cell that is short enough to be a value.
    fn value<'r>(&self, row: &'r Row, place: Option<usize>) -> Result<&'r str, String> {
        let text = cell(row, place);
        if text.len() > VALUE_BYTES_MAX {
            let reason = format!("{:?} is longer than the limit of {VALUE_BYTES_MAX} bytes", excerpt(text));
            return Err(self.fault(row, place, reason));
        }
        Ok(text)
    }

    /// The number in a cell; none if the cell is empty or a dash.
    fn number(&self, row: &Row, place: Option<usize>) -> Result<Option<Decimal>, String> {
        let text = without_remark(self.value(row, place)?);
        if text.chars().all(|character| character == '-') {
            return Ok(None);
        }
        let format = if place.is_some_and(|place| row.is_number(place)) { NumberFormat::PLAIN } else { self.numbers };
        let (digits, is_debit) = without_mark(text);
        let power = place.and_then(|place| self.notation.powers.get(&place).copied());
        let number = format
            .plain(digits, None)
            .map(|plain| match power {
                Some(power) => scaled(&plain, power),
                None => plain,
            })
            .and_then(|plain| plain.parse::<Decimal>().map_err(|reason| format!("the amount {text:?}: {reason}")));
        let number = number.map_err(|reason| self.fault(row, place, reason))?;
        Ok(Some(if is_debit == Some(true) { -number } else { number }))
    }

    /// The number in a cell that is known to be a debit or a credit, as a change of the balance. A reversal has the other sign.
    fn on_side(&self, row: &Row, place: Option<usize>, number: Decimal, is_debit: bool) -> Decimal {
        let is_turned = if is_debit { !self.has_negative_debits } else { self.has_negative_credits };
        if is_turned && without_mark(cell(row, place)).1.is_none() { -number } else { number }
    }

    /// The amount, or the credit less the debit.
    fn amount(&self, row: &Row) -> Result<Option<Decimal>, String> {
        if self.places.amount.is_some() {
            return self.number(row, self.places.amount);
        }
        let debit = self.number(row, self.places.debit)?;
        let credit = self.number(row, self.places.credit)?;
        let debit = debit.map(|debit| self.on_side(row, self.places.debit, debit, true));
        Ok(debit.or(credit).map(|_| credit.unwrap_or_default() + debit.unwrap_or_default()))
    }

    /// An amount with the sign of its row's direction; none if a wallet does not count the row as a payment.
    fn directed(&self, row: &Row, amount: Decimal) -> Result<Option<Decimal>, String> {
        let Places { direction, status, amount: place, .. } = self.places;
        if direction.is_none() || place.is_none() {
            let is_turned = self.bill.is_some_and(|bill| {
                bill == Bill::Signed || cards::is_charge(cell(row, self.places.text)) == Some(true)
            });
            return Ok(Some(if is_turned { -amount } else { amount }));
        }
        let word = self.value(row, direction)?;
        let is_wallet = !cell(self.headings, direction).is_ascii();
        let is_neutral = is_among(NEUTRAL_WORDS, word) || (is_wallet && ["", "/"].contains(&word));
        if let Some(is_debit) = is_outgoing(word) {
            Ok(Some(self.on_side(row, place, amount, is_debit)))
        } else if !is_neutral {
            Err(self.fault(row, direction, format!("{word:?} is neither debit nor credit")))
        } else if cell(row, status).contains("退款成功") {
            Ok(Some(amount.abs()))
        } else {
            // The refund has its own row, so the refunded payment counts too.
            Ok(cell(row, place).contains("已全额退款").then_some(-amount.abs()))
        }
    }

    fn date(&self, row: &Row) -> Result<Option<Date>, String> {
        let text = Some(self.value(row, self.places.date)?).filter(|text| !text.is_empty());
        let completed = text.zip(self.billed).and_then(|(text, billed)| cards::with_year(text, billed));
        let date = completed.as_deref().or(text).map(|text| dates::read(text, self.date_order)).transpose();
        date.map_err(|reason| self.fault(row, self.places.date, reason))
    }

    /// The currency that a row's column, its amounts, a heading or a title names. All of them must agree.
    fn asset(&self, row: &Row, books: &mut Books) -> Result<Option<AssetCode>, String> {
        let in_cells = self.amounts.iter().copied().chain(self.places.balance).filter_map(|place| {
            let text = without_remark(self.value(row, Some(place)).ok()?);
            let found = currency_of(text).filter(|_| text.contains(|digit: char| digit.is_ascii_digit()))?;
            Some((format!("the amount {text:?} on line {}", row.line), found))
        });
        let in_cells: Vec<_> = in_cells.collect();
        let stated = || in_cells.iter().chain(&self.notation.currencies);
        let code = match currency_code(self.value(row, self.places.currency)?) {
            "" => stated().find_map(|(_, found)| found.code()),
            code => Some(code),
        };
        let Some(code) = code else {
            stated().for_each(|(place, found)| books.add_currency_sign(place, found));
            return Ok(None);
        };
        let asset: AssetCode = code
            .to_ascii_uppercase()
            .parse()
            .map_err(|reason| self.fault(row, self.places.currency, format!("{code:?}: {reason}")))?;
        if let Some((place, _)) = stated().find(|(_, found)| found.contradicts(asset.as_str())) {
            return Err(format!(
                "line {}: the row is in {asset}, but {place} states another currency: correct the file, or pass \
                 --column currency= if that column is not the amount's currency",
                row.line
            ));
        }
        Ok(Some(asset))
    }

    fn has_amount(&self, row: &Row) -> bool {
        self.amounts.iter().any(|place| row.cell(*place).contains(|character: char| character.is_ascii_digit()))
    }

    /// Whether a row is a comment or part of the summary that follows the records of a bill.
    fn is_footer(&mut self, row: &Row) -> bool {
        let first = row.cell(0);
        if self.is_in_summary {
            self.is_in_summary = false;
            return true;
        }
        if self.has_amount(row) {
            return false;
        }
        self.is_in_summary = first.contains('总') && first.ends_with('数');
        let is_remark =
            first.contains([':', '：']) && first.starts_with(char::is_alphabetic) || is_among(NOTE_WORDS, first);
        self.is_in_summary || is_remark || first.starts_with(['#', '共']) || first.starts_with("---")
    }

    fn is_total(&self, row: &Row) -> bool {
        let Places { reference, order, date, counterparty, currency, balance, .. } = self.places;
        // Most rows begin with their date, which no total does.
        if date == Some(0) && row.cell(0).parse::<Date>().is_ok() {
            return false;
        }
        let ids: Vec<usize> = [reference, order, date, counterparty].into_iter().flatten().collect();
        let figures: Vec<usize> = self.amounts.iter().copied().chain(currency).chain(balance).collect();
        let is_labelled = ["合计", "总计", "累计"].iter().any(|word| row.cell(0).ends_with(word));
        (is_labelled && cell(row, date).parse::<Date>().is_err())
            || (!ids.is_empty() && Totals::is_total(row, &figures, &ids))
    }

    fn row(&mut self, row: &Row, books: &mut Books) -> Result<(), String> {
        let line = line_number(row.line);
        let places = self.places;
        // A payment's text may mention a balance, so a balance row has no id and no counterparty.
        let is_bare =
            [places.order, places.counterparty, places.payment].into_iter().all(|place| cell(row, place).is_empty());
        if is_bare && let Some(moment) = balance_label(row) {
            return self.balance_row(row, moment, books);
        }
        if self.is_footer(row) {
            return Ok(());
        }
        if self.is_total(row) {
            let stated = self
                .amount(row)
                .ok()
                .flatten()
                .filter(|_| places.direction.is_none() && self.bill != Some(Bill::Worded));
            if let Some((stated, [all, recent])) = stated.zip(self.sums) {
                self.sums = Some([all, Decimal::ZERO]);
                if stated != all && stated != recent && !row.cell(0).ends_with("累计") {
                    books.add_wrong_total(WrongTotal { line, stated, sum: all })?;
                }
            }
            return Ok(());
        }
        let missing = || self.fault(row, self.amounts.first().copied(), "the row has no amount");
        let stated = self.amount(row)?.ok_or_else(missing)?;
        let amount = self.directed(row, stated)?;
        self.sums = self.sums.map(|sums| sums.map(|sum| sum + stated));
        let status = cell(row, places.status);
        let fee = self.number(row, places.fee)?.filter(|fee| *fee != Decimal::ZERO);
        let is_unpaid = states::is_unmade(status) || self.extras.is_memo(row);
        let Some(amount) = amount.filter(|amount| (*amount != Decimal::ZERO || fee.is_some()) && !is_unpaid) else {
            self.left_out += 1;
            return Ok(());
        };
        let asset = self.asset(row, books)?;
        self.judge(row, stated, asset, books)?;
        self.lacks_currency |= asset.is_none();
        let record = Record {
            origin: Origin::Line(line),
            asset: asset.unwrap_or(self.asset),
            amount,
            date: self.date(row)?,
            references: References::of(Texts {
                reference: cell(row, places.reference),
                order: cell(row, places.order),
                run: "",
                entry: cell(row, places.payment),
                remittance: cell(row, places.text),
            }),
            account: books.parties.named(cell(row, places.account)),
            counterparty: books.parties.named(cell(row, places.counterparty)),
        };
        match self.number(row, places.balance) {
            Ok(balance) => self.running.extend(balance.map(|balance| (books.records.len(), balance))),
            Err(_) => self.unreadable_balances += 1,
        }
        if states::is_undone(status) || self.extras.statuses.iter().any(|place| states::is_undone(row.cell(*place))) {
            books.undone.push(line);
        }
        self.fees.extend(fee.map(|fee| (books.records.len(), fee)));
        books.add_record(record)
    }

    fn balance_row(&self, row: &Row, moment: Moment, books: &mut Books) -> Result<(), String> {
        let amount = match self.number(row, self.places.balance)? {
            Some(amount) => Some(amount),
            None => self.amount(row)?.map(|amount| if books.is_inverted { -amount } else { amount }),
        };
        let Some(amount) = amount else { return Ok(()) };
        // The label itself may stand in the date column.
        let is_dated = cell(row, self.places.date).starts_with(|first: char| first.is_ascii_digit());
        let date = if is_dated { self.date(row)? } else { None };
        let asset = self.asset(row, books)?.unwrap_or(self.asset);
        let previous = books.records.last().filter(|_| moment == Moment::Closing);
        let previous_account = previous.and_then(|record| record.account);
        let balance = Balance {
            line: line_number(row.line),
            moment,
            date: date.or(previous.and_then(|record| record.date)),
            account: books.parties.named(cell(row, self.places.account)).or(previous_account),
            asset,
            amount,
        };
        books.add_balance(balance)
    }

    /// Adds each fee to a debit, or takes it from a credit. A fee whose sign differs from most others is a refund.
    fn charge_fees(&self, books: &mut Books) -> Result<(), String> {
        if !self.fees.is_empty() && !books.has_signs && self.arguments.only.is_none() {
            return Err(
                "the amounts have no signs, so a fee may raise or lower them: add --only debits or --only credits"
                    .to_owned(),
            );
        }
        let are_negative = 2 * self.fees.iter().filter(|(_, fee)| *fee < Decimal::ZERO).count() > self.fees.len();
        let raises = !books.has_signs && self.arguments.only == Some(Side::Debits);
        for &(place, fee) in &self.fees {
            if let Some(record) = books.records.get_mut(place) {
                record.amount += if are_negative == raises { -fee } else { fee };
            }
        }
        Ok(())
    }

    /// Completes the balances, and says how the table was read.
    fn finish(mut self, books: &mut Books) -> Result<(), String> {
        let places = self.places;
        books.has_signs = self.has_marks
            || places.amount.is_none()
            || places.direction.is_some()
            || self.bill.is_some()
            || books.records.iter().any(|record| record.amount < Decimal::ZERO);
        self.charge_fees(books)?;
        let reference = folded(&cell(self.headings, places.reference).replace('(', " "));
        books.has_end_to_end_ids =
            ["endtoend", "e2e", "endezuende", "kundenreferenzendtoend"].iter().any(|name| reference.starts_with(name));
        books.has_roles = places.has_roles(self.headings);
        // Some books show the money in an account as a negative balance. On the ledger it is never negative.
        let mut stated =
            books.balances.iter().map(|balance| balance.amount).chain(self.running.iter().map(|(_, balance)| *balance));
        if stated.all(|amount| amount <= Decimal::ZERO) {
            books.balances.iter_mut().for_each(|balance| balance.amount = -balance.amount);
            self.running.iter_mut().for_each(|(_, balance)| *balance = -*balance);
        }
        self.complete_balance_rows(books);
        if books.has_signs {
            let running = day_end_balances(&books.records, &self.running);
            books.balances.extend(running);
        }
        let signs =
            if books.has_signs { "" } else { "; the amounts have no signs, so debits and credits are not told apart" };
        books.remarks.push(format!("note:  columns used: {}{signs}", places.describe(self.headings)));
        if self.bill.is_some() {
            let note =
                "note:  read as a credit card bill, whose purchases are debits; --column direction= turns that off";
            books.remarks.push(note.to_owned());
        }
        if self.extras.fee != places.fee {
            let heading = cell(self.headings, self.extras.fee);
            books.remarks.push(format!("note:  if the bookings include the fees, add --column fee={heading:?}"));
        }
        if self.left_out > 0 {
            books.remarks.push(format!(
                "note:  {} rows are left out, because they have a zero amount, a failed status, or are neither income nor expense",
                self.left_out
            ));
        }
        if self.unreadable_balances > 0 {
            books
                .remarks
                .push(format!("warning: {} balances are not numbers, and are not compared", self.unreadable_balances));
        }
        Ok(())
    }

    /// Gives balance rows the date and the currency that they leave out.
    fn complete_balance_rows(&self, books: &mut Books) {
        let dates = || books.records.iter().filter_map(|record| record.date);
        let first = dates().min();
        let last = dates().max();
        let asset = books.records.first().map(|record| record.asset);
        let only_asset = asset.filter(|asset| books.records.iter().all(|record| record.asset == *asset));
        let account = books.records.first().and_then(|record| record.account);
        let only_account = account.filter(|_| books.records.iter().all(|record| record.account == account));
        for balance in &mut books.balances {
            balance.date = balance.date.or(if balance.moment == Moment::Opening { first } else { last });
            balance.account = balance.account.or(only_account);
            if balance.asset == self.asset {
                balance.asset = only_asset.unwrap_or(self.asset);
            }
        }
    }
}

/// The balance at the end of each day, whatever the order of the rows: the one with which no other row of the day begins.
/// A day whose balances do not follow from each other has one for each row at which they jump.
fn day_end_balances(records: &[Record], running: &[(usize, Decimal)]) -> Vec<Balance> {
    let mut days: BTreeMap<_, Vec<(&Record, Decimal)>> = BTreeMap::new();
    for (record, after) in running.iter().filter_map(|(place, after)| Some((records.get(*place)?, *after))) {
        if record.date.is_some() {
            days.entry((record.date, record.account, record.asset)).or_default().push((record, after));
        }
    }
    let is_newest_first = records.first().map(|record| record.date) > records.last().map(|record| record.date);
    let mut balances = Vec::new();
    for ((date, account, asset), rows) in days {
        let mut beginnings: HashMap<Decimal, usize> = HashMap::new();
        for (record, after) in &rows {
            *beginnings.entry(*after + -record.amount).or_default() += 1;
        }
        let mut ends = Vec::new();
        for &(record, amount) in &rows {
            match beginnings.get_mut(&amount) {
                Some(count) if *count > 0 => *count -= 1,
                _ => ends.push((record, amount)),
            }
        }
        let (moment, ends) =
            if ends.len() > 1 { (Moment::Carried, carried(rows, is_newest_first)) } else { (Moment::Running, ends) };
        balances.extend(ends.into_iter().map(|(record, amount)| Balance {
            line: record.line().unwrap_or_default(),
            moment,
            account,
            asset,
            date,
            amount,
        }));
    }
    balances
}

/// Each running balance of a day plus the day's later amounts, where that differs from the row before. Only a row with a wrong
/// balance then differs from the ledger's balance at the end of the day.
fn carried(mut rows: Vec<(&Record, Decimal)>, is_newest_first: bool) -> Vec<(&Record, Decimal)> {
    let pairs = || rows.iter().zip(rows.iter().skip(1));
    let forward = pairs().filter(|(one, next)| one.1 + next.0.amount == next.1).count();
    let backward = pairs().filter(|(one, next)| next.1 + one.0.amount == one.1).count();
    if backward > forward || (backward == forward && is_newest_first) {
        rows.reverse();
    }
    let mut later = Decimal::ZERO;
    for (record, balance) in rows.iter_mut().rev() {
        *balance += later;
        later += record.amount;
    }
    rows.dedup_by_key(|(_, balance)| *balance);
    rows
}
