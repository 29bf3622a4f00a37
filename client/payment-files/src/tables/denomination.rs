//! The currency and the unit of amounts, as a heading, a title or a cell states them: `Amount (USD)`, `in cents`, `单位：万元`.

use super::headings::{HEADING_BYTES_MAX, currency_in};
use super::rows::Row;

/// Codes that are recognised in any case and at any place of a heading. Others count as its last word, in capital letters.
const CODES: &str = "AED AUD BGN BHD BRL CAD CHF CLP CNH CNY CZK DKK EUR GBP HKD HUF IDR ILS INR ISK JOD JPY KRW KWD MXN MYR NOK NZD \
     OMR PLN QAR RUB SEK SGD THB TND TWD USD VND ZAR";
/// Words that look like a code in a heading, and are none.
const NO_CODES: &str = "NET VAT DUE TAX PAY SUM AMT GST FEE YTD MTD OUT LCY FCY CCY CUR TTC INC EXC NEW";
/// Words and signs for currencies, and the codes that each can mean.
const CURRENCIES: [(&str, &str); 9] = [
    ("€ euro euros 欧元", "EUR"),
    ("£ sterling 英镑", "GBP"),
    ("$ dollar dollars", "USD CAD AUD NZD HKD SGD MXN TWD"),
    ("¥ ￥", "CNY JPY"),
    ("元 人民币 人民币元 rmb yuan", "CNY"),
    ("美元", "USD"),
    ("港币 港元", "HKD"),
    ("日元 yen", "JPY"),
    ("kč", "CZK"),
];
/// Words for units, and their powers of ten.
const UNITS: [(&str, i8); 7] = [
    ("cent cents ct centimes centavos eurocent eurocents pence pennies rappen fen paise 分 美分", -2),
    ("角", -1),
    ("thousand thousands 000 000s k tsd tausend 千", 3),
    ("万 萬", 4),
    ("lakh lakhs", 5),
    ("million millions mio mn 百万", 6),
    ("亿", 8),
];
/// What a title has before a currency or a unit.
const LABELS: [&str; 8] = ["currency:", "unit:", "amounts in ", "amount in ", "figures in ", "单位:", "币种:", "货币:"];

/// What the numbers of a column count.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Unit {
    /// This power of ten of the currency: -2 for cents.
    Power(i8),
    /// The currency's smallest unit, whose size the text does not give.
    Smallest,
}

/// What a text states about amounts.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Denomination {
    /// The codes that its currency can mean, separated by spaces.
    pub currency: Option<String>,
    pub unit: Option<Unit>,
}

pub(crate) fn has(list: &str, word: &str) -> bool {
    list.split_whitespace().any(|own| own == word)
}

/// The codes that a word in lower case can mean, separated by spaces.
pub fn currency_named(word: &str) -> Option<&'static str> {
    let code = CODES.split(' ').find(|code| code.eq_ignore_ascii_case(word));
    code.or_else(|| CURRENCIES.iter().find(|(words, _)| has(words, word)).map(|(_, codes)| *codes))
}

fn unit_named(word: &str) -> Option<Unit> {
    if has("minor smallest", word) {
        return Some(Unit::Smallest);
    }
    UNITS.iter().find(|(words, _)| has(words, word)).map(|(_, power)| Unit::Power(*power))
}

/// The words and currency signs of a text, in lower case. `amountCents` has two.
pub(super) fn words(text: &str) -> Vec<String> {
    let (mut spaced, mut previous) = (String::new(), ' ');
    for character in text.replace("金额", " ").replace("工资", " ").chars().take(HEADING_BYTES_MAX) {
        let is_sign = "€£$¥￥".contains(character);
        if is_sign || previous.is_lowercase() && character.is_uppercase() {
            spaced.push(' ');
        }
        spaced.push(if is_sign || character.is_alphanumeric() { character } else { ' ' });
        spaced.extend(is_sign.then_some(' '));
        previous = character;
    }
    spaced.split_whitespace().map(str::to_lowercase).collect()
}

impl Denomination {
    /// What one word states. It may be a unit and a currency together, such as `万元`, `人民币万元` or `TEUR`.
    fn of_word(word: &str) -> Self {
        let whole = Self { currency: currency_named(word).map(str::to_owned), unit: unit_named(word) };
        if whole != Self::default() {
            return whole;
        }
        let word = word.strip_prefix("人民币").unwrap_or(word);
        let together = word.char_indices().skip(1).take(3).find_map(|(place, _)| {
            let (unit, currency) = word.split_at(place);
            let unit = if unit == "t" { Unit::Power(3) } else { unit_named(unit)? };
            Some(Self { currency: Some(currency_named(currency)?.to_owned()), unit: Some(unit) })
        });
        together.unwrap_or_else(|| Self { currency: None, unit: unit_named(word) })
    }

    fn of_words(words: impl Iterator<Item = String>) -> Self {
        words.map(|word| Self::of_word(&word)).fold(Self::default(), |first, next| {
            // A code says more than a sign before it, as in `$ (CAD)`.
            let is_exact = |codes: &Option<String>| codes.as_ref().is_some_and(|codes| !codes.contains(' '));
            let currency = if is_exact(&first.currency) { first.currency } else { next.currency.or(first.currency) };
            Self { currency, unit: first.unit.or(next.unit) }
        })
    }

    /// What the heading of a column of amounts states, or a cell that describes an amount.
    pub fn of(text: &str) -> Self {
        let found = Self::of_words(words(text).into_iter());
        let last = currency_in(text).map(|(code, _)| code).filter(|code| {
            let word = code.to_lowercase();
            !has(NO_CODES, code) && unit_named(&word).is_none() && !has("yen", &word)
        });
        Self { currency: last.map(str::to_owned).or(found.currency), unit: found.unit }
    }

    /// What a title states after a label such as `Currency:` or `Amounts in`, in the same cell or the next.
    pub fn of_title(row: &Row) -> Self {
        let cells =
            row.cells.iter().map(|cell| cell.trim().trim_end_matches([':', '：'])).filter(|cell| !cell.is_empty());
        let text = cells.collect::<Vec<_>>().join(":").replace('：', ":").to_lowercase();
        let values = LABELS.iter().filter_map(|label| text.split_once(*label)?.1.split(':').next());
        let found = Self::of_words(values.flat_map(|value| words(value).into_iter().take(3)));
        let named = ["currency:", "币种:"].into_iter().find_map(|label| text.split_once(label)?.1.split(':').next());
        let code =
            named.map(str::trim).filter(|code| code.len() == 3 && code.bytes().all(|byte| byte.is_ascii_alphabetic()));
        Self { currency: found.currency.or(code.map(str::to_ascii_uppercase)), unit: found.unit }
    }

    /// Its currency, if that is certain.
    pub fn code(&self) -> Option<&str> {
        self.currency.as_deref().filter(|codes| !codes.contains(' '))
    }

    /// Whether it states another currency than this one.
    pub fn contradicts(&self, asset: &str) -> bool {
        self.currency.as_deref().is_some_and(|codes| !has(codes, asset))
    }
}

/// A power of ten as a layout has it, such as `0.01`.
pub fn unit_text(power: i8) -> String {
    scaled("1", power)
}

/// A number with a sign, digits and a decimal point, times a power of ten.
pub fn scaled(plain: &str, power: i8) -> String {
    let (sign, number) = plain.strip_prefix('-').map_or(("", plain), |number| ("-", number));
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    let shift = usize::from(power.unsigned_abs());
    let zeros = "0".repeat(shift);
    let digits = [zeros.as_str(), whole, fraction, zeros.as_str()].concat();
    let (whole, fraction) = digits.split_at(whole.len() + if power < 0 { 0 } else { 2 * shift });
    let (whole, fraction) = (whole.trim_start_matches('0'), fraction.trim_end_matches('0'));
    [sign, if whole.is_empty() { "0" } else { whole }, if fraction.is_empty() { "" } else { "." }, fraction].concat()
}

#[cfg(test)]
mod tests {
    use super::*;

    fn stated(currency: &str, power: i8) -> Denomination {
        Denomination {
            currency: (!currency.is_empty()).then(|| currency.to_owned()),
            unit: (power != 0).then_some(Unit::Power(power)),
        }
    }

    #[test]
    fn a_heading_states_a_currency_and_a_unit_in_many_spellings() {
        for (heading, currency, power) in [
            ("Amount (USD)", "USD", 0),
            ("Amount (DEM)", "DEM", 0),
            ("amount_usd", "USD", 0),
            ("EUR amount", "EUR", 0),
            ("Betrag in €", "EUR", 0),
            ("Amount $ (CAD)", "CAD", 0),
            ("Amount (cents)", "", -2),
            ("amountCents", "", -2),
            ("Amount (USD '000)", "USD", 3),
            ("Betrag TEUR", "EUR", 3),
            ("金额(分)", "", -2),
            ("金额（万元）", "CNY", 4),
            ("付款金额（人民币万元）", "CNY", 4),
            ("金额万美元", "USD", 4),
            ("实发工资（元）", "CNY", 0),
            ("Amount", "", 0),
            ("NET PAY", "", 0),
            ("Amount (NET)", "", 0),
            ("Percent", "", 0),
            ("分红金额", "", 0),
        ] {
            assert_eq!(Denomination::of(heading), stated(currency, power), "{heading}");
        }
        assert_eq!(Denomination::of("Amount (minor units)").unit, Some(Unit::Smallest));
        assert!(
            Denomination::of("Amount ($)").contradicts("EUR") && !Denomination::of("Amount ($)").contradicts("CAD")
        );
    }

    #[test]
    fn a_title_counts_only_after_a_label() {
        let of = |text: &str| {
            Denomination::of_title(&Row { line: 1, cells: text.split(';').map(str::to_owned).collect(), numbers: 0 })
        };
        assert_eq!(of("工资表;;单位：万元"), stated("CNY", 4));
        assert_eq!(of("Currency;;USD"), stated("USD", 0));
        assert_eq!(of("Currency: RON"), stated("RON", 0));
        assert_eq!(of("All amounts in thousands of EUR"), stated("EUR", 3));
        assert_eq!([of("单位：北京分公司"), of("Dollar Stores payroll")], [stated("", 0), stated("", 0)]);
    }

    #[test]
    fn a_unit_moves_the_decimal_point_and_loses_nothing() {
        let found = [("350", -2), ("5", -2), ("-0.5", -2), ("1.23456", 4), ("12", 4), ("7.5", 0)]
            .map(|(plain, power)| scaled(plain, power));
        assert_eq!(found, ["3.5", "0.05", "-0.005", "12345.6", "120000", "7.5"]);
        assert_eq!([-2, 0, 4].map(unit_text), ["0.01", "1", "10000"]);
    }
}
