//! The count and the sum that the titles of a payment file state, checked against its rows.
//!
//! A number is a control total only under a known label, and differs only if no reading of it agrees with the rows.

#[cfg(test)]
mod tests;

use super::{Doubt, Fault};
use crate::tables::denomination::{currency_named, has, scaled};
use crate::tables::numbers::NumberFormat;
use crate::tables::rows::Row;
use crate::tables::unused::Subject;
use crate::tables::{excerpt, has_digit};
use crate::versions::Rules;
use std::collections::BTreeMap;
use syndic_iso20022::Decimal;

/// The code of the fault.
pub const CONTROL_TOTALS_DIFFER: &str = "control_totals_differ";
/// The layout version from which a total in a title can stop a file.
const SINCE: u32 = 1;
/// A longer title is prose, in bytes.
const TITLE_BYTES_MAX: usize = 1_000;
/// These end a phrase.
const SEPARATORS: [char; 17] =
    ['|', ':', '：', ';', '；', ',', '，', '、', '(', ')', '（', '）', '=', '–', '—', '/', '\n'];
const CURRENCY_SIGNS: &str = "€£$¥￥";

// Labels in lower case, without their spaces.
const COUNTS: &str = "count totalcount controlcount batchcount nboftxs anzahl anzahlzahlungen anzahlderzahlungen \
     anzahlüberweisungen anzahlderüberweisungen anzahllastschriften anzahltransaktionen anzahldatensätze \
     anzahlposten nombredepaiements nombredevirements 笔数 总笔数 合计笔数 总计笔数 交易笔数 付款笔数 代发笔数 总条数";
const SUMS: &str = "sum totalsum totalamount totalvalue controlsum ctrlsum batchamount totaltopay totalpayable \
     totalpaymentamount totalnetpay totalling totaling summe gesamtsumme gesamtbetrag kontrollsumme montanttotal \
     总金额 合计金额 总计金额 金额合计 总额 付款总额 付款总金额 代发总金额";
const COUNTS_OR_SUMS: &str = "total totals grandtotal controltotal batchtotal filetotal runtotal gesamt insgesamt \
     合计 总计 共 共计";
/// What a count counts, with each plural before its singular.
const NOUNS: &str = "payments payment transactions transaction transfers transfer records record rows row items item \
     entries entry zahlungen überweisungen lastschriften paiements virements 笔 条";
/// Of those nouns, the ones that may also be the sales behind the rows.
const MAYBE_SALES: &str = "transaction item transaktionen 交易";
/// A title with one of these words suggests that each row pays for many sales.
const SALES: &str =
    "sales seller sellers merchant merchants takings settlement settlements umsatz umsätze händler 销售 商户 结算";
/// A title with one of these words is about other payments, or about only some of the file's.
const OTHERS: &str = "last previous prior earlier ytd mtd cumulative annual budget budgeted forecast estimate \
     estimated approx limit max maximum min minimum balance available outstanding pending excluded skipped rejected \
     failed cancelled canceled hold held already gross tax vat fee fees part which vormonat vorjahr letzter davon \
     brutto 上月 上期 上次 去年 累计 限额 余额 预算 其中 应发 手续费";

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Kind {
    Count,
    Sum,
    /// `Total: 12` may be either.
    CountOrSum,
}

/// A total that a title states.
struct Statement {
    line: usize,
    label: String,
    /// Whether it may count sales, and not rows.
    may_count_sales: bool,
    kind: Kind,
    /// The codes that its currency can mean, separated by spaces.
    currency: Option<String>,
    /// As they are written. A title may have a total for each of several columns.
    numbers: Vec<String>,
}

/// What the control totals of a file say, unless they stop it.
#[derive(Debug, Default)]
pub struct Totalled {
    /// The line of one that agrees with the rows.
    pub confirmed: Option<usize>,
    /// The first that does not, with its line.
    pub doubt: Option<(usize, Doubt)>,
}

/// The totals that the titles state, and those of the rows that were added.
pub(super) struct ControlTotals {
    statements: Vec<Statement>,
    settles_sales: bool,
    /// The unit of the amounts, as a power of ten.
    power: i8,
    rows: i128,
    /// The rows whose amount is above zero. A count may leave out the others.
    payable: i128,
    /// The count and the sum for each asset.
    assets: BTreeMap<String, (i128, Decimal)>,
    /// Whether an amount is not known, so that no sum is.
    is_incomplete: bool,
}

impl ControlTotals {
    pub(super) fn of(titles: &[Row], power: i8) -> Self {
        let mut statements = Vec::new();
        for (place, row) in titles.iter().enumerate() {
            let labels = place.checked_sub(1).and_then(|above| titles.get(above)).filter(|above| !has_numbers(above));
            if labels.into_iter().chain([row]).any(|own| has_word(own, OTHERS)) {
                continue;
            }
            let cells = Vec::from_iter(row.cells.iter().map(|cell| cell.trim()).filter(|cell| !cell.is_empty()));
            statements.extend(stated_in(row.line, &cells.join("|")));
            // Banks' templates have a row of labels above one row of values. More rows are a breakdown.
            let is_last = |column: usize| titles.get(place + 1).is_none_or(|next| !is_only_number(next.cell(column)));
            let has_several = |labels: &&Row| labels.cells.iter().filter(|cell| !cell.trim().is_empty()).count() > 1;
            let Some(labels) = labels.filter(has_several) else { continue };
            for column in (0..labels.cells.len()).filter(|column| is_last(*column)) {
                if labels.cell(column).contains(char::is_alphabetic) && is_only_number(row.cell(column)) {
                    statements.extend(stated_in(row.line, &format!("{}:{}", labels.cell(column), row.cell(column))));
                }
            }
        }
        // A label that recurs belongs to a breakdown.
        let keys = Vec::from_iter(statements.iter().map(|own| (own.label.clone(), own.currency.clone())));
        statements.retain(|own| keys.iter().filter(|key| key.0 == own.label && key.1 == own.currency).count() == 1);
        let settles_sales = titles.iter().any(|row| has_word(row, SALES));
        Self { statements, settles_sales, power, rows: 0, payable: 0, assets: BTreeMap::new(), is_incomplete: false }
    }

    /// Adds a row. Its amount is none if it cannot be read, or if the row is hidden.
    pub(super) fn add(&mut self, asset: &str, amount: Option<Decimal>) {
        if self.statements.is_empty() {
            return;
        }
        self.rows += 1;
        let Some(amount) = amount else {
            self.is_incomplete = true;
            return;
        };
        self.payable += i128::from(amount > Decimal::ZERO);
        let (count, sum) = self.assets.entry(asset.to_owned()).or_default();
        *count += 1;
        *sum += amount;
    }

    /// `other_sums` gives the sums of the other columns, such as gross pay or each seller's sales, which a title may state instead.
    pub(super) fn check(
        &self,
        rules: Rules,
        other_sums: impl Fn() -> Result<Vec<Decimal>, String>,
    ) -> Result<Totalled, Fault> {
        let mut totalled = Totalled::default();
        let has_right_sum = self.statements.iter().any(|own| self.is_sum(own));
        for statement in &self.statements {
            let is_count = statement.kind != Kind::Sum && statement.readings().iter().any(|own| self.is_count(own));
            if is_count || self.is_sum(statement) {
                totalled.confirmed = Some(statement.line);
                continue;
            }
            let sum = self.sum_for(statement);
            if sum.is_none() && statement.kind != Kind::Count {
                continue;
            }
            let is_of_column = other_sums()?.into_iter().any(|other| statement.states(other));
            if is_of_column && statement.kind != Kind::Count {
                continue;
            }
            let exceeds =
                |most: i128| statement.readings().iter().any(|own| own.parse::<i128>().is_ok_and(|count| most < count));
            // A word alone does not explain a count that a few lost rows would explain too.
            let counts_sales = statement.may_count_sales
                && (exceeds(self.rows) && (is_of_column || has_right_sum)
                    || exceeds(3 * self.rows) && self.settles_sales);
            let (stated, upgrade) = (statement.numbers.join(", "), rules.waiver(SINCE).filter(|_| !counts_sales));
            if counts_sales || upgrade.is_some() {
                let doubt = Doubt { subject: Subject::Total, column: String::new(), value: excerpt(&stated), upgrade };
                // One that a later layout version stops at says more.
                if totalled.doubt.as_ref().is_none_or(|(_, first)| first.upgrade.is_none() && upgrade.is_some()) {
                    totalled.doubt = Some((statement.line, doubt));
                }
                continue;
            }
            let finding = match sum.filter(|_| !has(NOUNS, &statement.label) || statement.kind == Kind::Sum) {
                Some(sum) => {
                    format!("the title states a total of {stated}, but the {} row(s) add up to {sum:.2}", self.rows)
                }
                None => format!("the title states a count of {stated}, but the file has {}", self.rows),
            };
            let reason =
                format!("{finding}: export the file again, or add --ignore-titles if the title does not apply");
            return Err(Fault::on_line(statement.line, "", reason).coded(CONTROL_TOTALS_DIFFER));
        }
        Ok(totalled)
    }

    fn is_sum(&self, statement: &Statement) -> bool {
        let is_scaled = |sum: Decimal| {
            statement.readings().iter().any(|own| scaled(own, self.power).parse::<Decimal>() == Ok(sum.abs()))
        };
        self.sum_for(statement).is_some_and(|sum| statement.states(sum) || is_scaled(sum))
    }

    fn is_count(&self, reading: &str) -> bool {
        reading.parse::<i128>().is_ok_and(|stated| {
            (self.payable..=self.rows).contains(&stated) || self.assets.values().any(|(count, _)| *count == stated)
        })
    }

    /// The sum that a statement is about, if that is certain. A lone total of several currencies may be converted.
    fn sum_for(&self, statement: &Statement) -> Option<Decimal> {
        let is_stated = |asset: &String| self.statements.iter().any(|own| own.names(asset));
        if statement.kind == Kind::Count
            || self.is_incomplete
            || (self.assets.len() > 1 && !self.assets.keys().all(is_stated))
        {
            return None;
        }
        let is_meant = |asset: &str| match statement.currency.as_deref() {
            None => self.assets.len() == 1,
            // The file leaves its currency to the command.
            Some(codes) if asset.is_empty() => codes.contains(' ') || currency_named(&codes.to_lowercase()).is_some(),
            Some(codes) => has(codes, asset),
        };
        let mut meant = self.assets.iter().filter(|(asset, _)| is_meant(asset.as_str())).map(|(_, (_, sum))| *sum);
        let first = meant.next()?;
        meant.next().is_none().then_some(first)
    }
}

impl Statement {
    fn names(&self, asset: &str) -> bool {
        self.currency.as_deref().is_some_and(|codes| has(codes, asset))
    }

    fn states(&self, number: Decimal) -> bool {
        self.readings().iter().any(|own| own.parse::<Decimal>() == Ok(number.abs()))
    }

    /// An unquoted comma splits `1,250.50` into two cells, so its numbers may also be one.
    fn readings(&self) -> Vec<String> {
        let joined = self.numbers.join(",");
        self.numbers.iter().chain([&joined]).flat_map(|number| readings_of(number)).collect()
    }
}

/// What a number can mean, with a decimal point and no separators.
fn readings_of(number: &str) -> Vec<String> {
    let formats = [('.', ','), (',', '.')]
        .map(|(decimal, thousands)| NumberFormat { decimal: Some(decimal), thousands: Some(thousands) });
    let mut readings = Vec::from_iter(formats.into_iter().filter_map(|format| format.plain(number, None).ok()));
    // A field of fixed width has implied decimals.
    if number.starts_with('0') && number.bytes().all(|byte| byte.is_ascii_digit()) {
        readings.push(scaled(number, -2));
    }
    readings
}

fn has_numbers(row: &Row) -> bool {
    row.cells.iter().any(|cell| has_digit(cell))
}

/// Whether a cell has a number, and no other word than a currency.
fn is_only_number(cell: &str) -> bool {
    has_digit(cell) && segments(cell).iter().all(|(text, _)| Phrase::of(text).name.is_empty())
}

fn has_word(row: &Row, list: &str) -> bool {
    let text = row.text().to_lowercase();
    text.split(|character: char| !character.is_alphabetic()).any(|word| has(list, word))
        || list.split_whitespace().any(|word| !word.is_ascii() && text.contains(word))
}

/// The words between two separators or numbers.
struct Phrase {
    /// In lower case, without spaces and without the currency.
    name: String,
    currency: Option<String>,
}

impl Phrase {
    fn of(text: &str) -> Self {
        let is_of_word = |letter: char| letter.is_alphanumeric() || letter == '%' || CURRENCY_SIGNS.contains(letter);
        let mut phrase = Self { name: String::new(), currency: None };
        for word in text.split(|letter: char| !is_of_word(letter)).filter(|word| !word.is_empty()) {
            let lower = word.to_lowercase();
            // Any three capitals may name an asset. `Total VAT` is then about none that the file has.
            let is_code = word.len() == 3 && word.bytes().all(|byte| byte.is_ascii_uppercase()) && word != "SUM";
            match currency_named(&lower).or(is_code.then_some(word)) {
                Some(codes) => phrase.currency = Some(codes.to_owned()),
                None => phrase.name.push_str(&lower),
            }
        }
        phrase
    }
}

fn kind_of(label: &str) -> Option<Kind> {
    let is_noun = |rest: Option<&str>| rest.is_some_and(|rest| has(NOUNS, rest));
    let begins_count = ["numberof", "noof", "totalnumberof", "totalnoof", "countof"]
        .into_iter()
        .any(|start| is_noun(label.strip_prefix(start)));
    if has(COUNTS, label) || begins_count || is_noun(label.strip_suffix("count")) {
        Some(Kind::Count)
    } else if has(SUMS, label) || is_noun(label.strip_prefix("sumof")) {
        Some(Kind::Sum)
    } else {
        let is_total = is_noun(label.strip_prefix("total")) || is_noun(label.strip_suffix("total"));
        (is_total || has(COUNTS_OR_SUMS, label)).then_some(Kind::CountOrSum)
    }
}

/// The rest of a name that begins with what is counted, as `paymentstotalling` does.
fn after_noun(name: &str) -> Option<&str> {
    NOUNS.split_whitespace().find_map(|noun| name.strip_prefix(noun))
}

/// Each run of digits and their separators, after the text before it. The last text has an empty run.
fn segments(text: &str) -> Vec<(&str, &str)> {
    let (mut all, mut rest) = (Vec::new(), text);
    while let Some(start) = rest.find(|character: char| character.is_ascii_digit()) {
        let (before, tail) = rest.split_at(start);
        let is_end = |&(place, character): &(usize, char)| {
            let following = tail.get(place + character.len_utf8()..).unwrap_or_default();
            let digits = following.bytes().take(4).take_while(u8::is_ascii_digit).count();
            match character {
                '0'..='9' => false,
                '.' | ',' | '\'' | '’' | '-' | '/' | ':' => digits == 0,
                ' ' | '\u{a0}' | '\u{202f}' => digits != 3,
                _ => true,
            }
        };
        let (number, after) = tail.split_at(tail.char_indices().find(is_end).map_or(tail.len(), |(place, _)| place));
        all.push((before, number));
        rest = after;
    }
    all.push((rest, ""));
    all
}

/// The totals in a title, whose cells are joined by `|`.
fn stated_in(line: usize, title: &str) -> Vec<Statement> {
    if title.len() > TITLE_BYTES_MAX {
        return Vec::new();
    }
    let title = title.replace(" - ", "|");
    let (mut found, mut follows_total, mut needs_sum) = (Vec::<Statement>::new(), false, false);
    for (index, pair) in segments(&title).windows(2).enumerate() {
        let &[(before, number), (after, _)] = pair else { continue };
        let is_after_total = std::mem::take(&mut follows_total);
        let phrases = Vec::from_iter(before.split(SEPARATORS).map(Phrase::of));
        let start = phrases.iter().rposition(|phrase| !phrase.name.is_empty());
        let mut label = start.and_then(|place| phrases.get(place)).map_or("", |phrase| phrase.name.as_str());
        let has_colon = before.contains([':', '：']);
        if index > 0 && start == Some(0) {
            // In `2026 total`, the number before it is part of the label.
            if !is_after_total {
                continue;
            }
            label = after_noun(label).filter(|rest| !rest.is_empty() || !has_colon).unwrap_or(label);
        }
        let (attached, rest) = after.split_at(after.find(SEPARATORS).unwrap_or(after.len()));
        let suffix = Phrase::of(attached);
        let own = phrases.iter().skip(start.unwrap_or_default()).rev().find_map(|phrase| phrase.currency.clone());
        let is_label = |name: &str| kind_of(name).is_some() || has(NOUNS, name) && rest.starts_with([':', '：']);
        let currency = suffix.currency.filter(|_| !is_label(&suffix.name)).or(own);
        let is_year = currency.is_none() && number.parse::<u16>().is_ok_and(|year| (2010..=2060).contains(&year));
        if is_year || readings_of(number).is_empty() {
            continue;
        }
        // `1,200` may be a count.
        let has_decimals = number.rsplit_once(['.', ',']).is_some_and(|(_, digits)| digits.len() != 3);
        let is_open = suffix.name.is_empty() || is_label(&suffix.name);
        let has_noun = after_noun(&suffix.name).is_some_and(|rest| rest.is_empty() || is_label(rest));
        let counts = has_noun && !is_open && !has_decimals;
        let is_plural = has(NOUNS, label) && (label.ends_with('s') || label.ends_with("en"));
        let is_after_count = is_after_total && found.last().is_some_and(|last| last.kind == Kind::Count);
        let counted = if counts { suffix.name.as_str() } else { label };
        let may_count_sales = !has_decimals && MAYBE_SALES.split(' ').any(|noun| counted.contains(noun));
        let (label, kind) = match kind_of(label) {
            Some(_) if counts => ("count", Kind::Count),
            // `Week 12 payments` has no count, and `Sales: 12 payments` has one only beside a sum.
            None if counts && phrases.last().is_some_and(|phrase| phrase.name.is_empty()) => {
                needs_sum |= start.is_some();
                ("count", Kind::Count)
            }
            _ if !is_open => continue,
            Some(kind) => (label, kind),
            None if is_plural && has_colon => (label, Kind::CountOrSum),
            None if label.is_empty() && is_after_count && currency.is_some() => ("sum", Kind::Sum),
            None => {
                if let Some(last) = found.last_mut().filter(|_| label.is_empty() && is_after_total) {
                    last.numbers.push(number.to_owned());
                    if last.kind == Kind::CountOrSum && number.contains(['.', ',']) {
                        last.kind = Kind::Sum;
                    }
                    follows_total = true;
                }
                continue;
            }
        };
        let kind = if kind == Kind::CountOrSum && has_decimals { Kind::Sum } else { kind };
        let numbers = vec![number.to_owned()];
        found.push(Statement { line, label: label.to_owned(), may_count_sales, kind, currency, numbers });
        follows_total = true;
    }
    if needs_sum && found.iter().all(|own| own.kind == Kind::Count) {
        found.clear();
    }
    found
}
