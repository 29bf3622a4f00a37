//! Amounts as people write them. A separator counts as a thousands separator only where that is certain or was stated.

use super::denomination::{currency_named, has};

/// The longest cell that can be an amount, in bytes.
const AMOUNT_BYTES_MAX: usize = 128;
/// Separators that never stand before decimals.
const ONLY_THOUSANDS: [char; 6] = [' ', '\u{a0}', '\u{202f}', '\u{2009}', '\'', '\u{2019}'];

/// The code for a currency as a cell or heading has it. Other capital letters than `RMB` stay, because any may name an asset.
pub fn currency_code(text: &str) -> &str {
    if text != "RMB" && text.bytes().all(|byte| byte.is_ascii_uppercase()) {
        return text;
    }
    currency_named(&text.to_lowercase()).filter(|codes| !codes.contains(' ')).unwrap_or(text)
}

/// How a file writes its numbers. What is not known is none.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct NumberFormat {
    pub decimal: Option<char>,
    pub thousands: Option<char>,
}

const fn other(separator: char) -> char {
    if separator == '.' { ',' } else { '.' }
}

fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// Whether digits are grouped by thousands, or in lakhs as in India.
fn is_grouped(groups: &[&str]) -> bool {
    let [first, middle @ .., last] = groups else { return false };
    groups.iter().all(|group| is_digits(group))
        && first.len() <= 3
        && !first.starts_with('0')
        && last.len() == 3
        && [2, 3].iter().any(|length| middle.iter().all(|group| group.len() == *length))
}

/// The number in a cell, and the currency that stands before or after it.
fn without_currency(cell: &str) -> (&str, &str) {
    let is_unit = |character: char| !character.is_ascii_digit() && !"+-.,()−".contains(character);
    let number = cell.trim_matches(is_unit);
    (
        number,
        cell.split_once(number).map_or("", |(before, after)| if before.is_empty() { after } else { before }).trim(),
    )
}

/// Reads scientific notation, such as `1.25050E+03`. A spreadsheet rounds such numbers, so the digits must reach the hundredths.
fn without_exponent(cell: &str) -> Option<Result<String, String>> {
    let (mantissa, exponent) = cell.split_once(['E', 'e'])?;
    let (first, rest) = mantissa
        .split_once(['.', ','])
        .filter(|(first, rest)| first.len() == 1 && is_digits(first) && is_digits(rest))?;
    let (digits, exponent) = ([first, rest].concat(), exponent.parse::<i8>().ok()?);
    let digits = "0".repeat(usize::from(exponent.min(0).unsigned_abs())) + &digits;
    let parts = digits.split_at_checked(usize::from(exponent.max(0).unsigned_abs()) + 1);
    Some(match parts.filter(|(_, fraction)| fraction.len() >= 2) {
        Some((whole, fraction)) => {
            Ok(format!("{whole}.{fraction}").trim_end_matches('0').trim_end_matches('.').to_owned())
        }
        None => {
            Err(format!("the amount {cell:?} may have been rounded by a spreadsheet: write it without an exponent"))
        }
    })
}

impl NumberFormat {
    /// That of the numbers of workbooks and messages.
    pub const PLAIN: Self = Self { decimal: Some('.'), thousands: None };

    /// What a cell proves of the format by itself.
    fn proven_by(cell: &str) -> Self {
        let cell = cell.trim_matches(|character: char| !character.is_ascii_digit());
        let Some(last) = cell.chars().rfind(|character| ['.', ','].contains(character)) else { return Self::default() };
        let groups: Vec<&str> = cell.split(last).collect();
        match (groups.len(), cell.contains(other(last))) {
            (2, true) => Self { decimal: Some(last), thousands: Some(other(last)) },
            (2, false) if is_grouped(&groups) => Self::default(),
            (2, false) => Self { decimal: Some(last), thousands: None },
            _ if is_grouped(&groups) => Self { decimal: Some(other(last)), thousands: Some(last) },
            _ => Self::default(),
        }
    }

    /// Learns from a cell. The first evidence counts; cells that contradict it are refused when they are read.
    pub fn learn(&mut self, cell: &str) {
        let proven = Self::proven_by(cell);
        self.decimal = self.decimal.or(proven.decimal);
        self.thousands = self.thousands.or(proven.thousands.filter(|_| self.decimal == proven.decimal));
    }

    /// A cell as a sign, digits and a decimal point; or why it is no amount. `currency` is the one that it may name, if known.
    pub fn plain(self, cell: &str, currency: Option<&str>) -> Result<String, String> {
        if cell.len() > AMOUNT_BYTES_MAX {
            return Err(format!("invalid amount {:?}: it has {} bytes", super::excerpt(cell), cell.len()));
        }
        if let Some(amount) = without_exponent(cell) {
            return amount;
        }
        let (number, unit) = without_currency(cell);
        let (is_negative, number) = match (number.strip_prefix(['-', '−']), number.strip_prefix('(')) {
            (Some(rest), _) => (true, without_currency(rest).0),
            (_, Some(rest)) if rest.ends_with(')') => (true, without_currency(rest.trim_end_matches(')')).0),
            _ => number
                .strip_suffix('-')
                .map_or((false, number.strip_prefix('+').unwrap_or(number)), |rest| (true, rest)),
        };
        let codes = if unit.is_empty() { None } else { currency_named(&unit.to_lowercase()) };
        let names = |code: &str| unit == code || codes.is_some_and(|codes| has(codes, code));
        let is_currency = unit.len() == 3 && unit.bytes().all(|byte| byte.is_ascii_uppercase()) || codes.is_some();
        let proven = Self::proven_by(number);
        let decimal = self.decimal.or(proven.decimal).unwrap_or('.');
        let invalid = || {
            format!(
                "invalid amount {cell:?}: expected digits with at most one decimal separator, such as 12{decimal}50"
            )
        };
        match currency {
            Some(code) if !unit.is_empty() && !names(code) && is_currency => {
                return Err(format!("the amount {cell:?} is not in {code}"));
            }
            _ if !unit.is_empty() && !is_currency && !currency.is_some_and(names) => return Err(invalid()),
            _ => {}
        }
        let is_open = proven.decimal.is_none() && is_grouped(&number.split(['.', ',']).collect::<Vec<_>>());
        if is_open && !self.decimal.into_iter().chain(self.thousands).any(|known| number.contains(known)) {
            return Err(format!(
                "the amount {cell:?} is ambiguous, because its separator may mark thousands or decimals: write it with two \
                 decimals, or set `decimal` and `thousands` in the layout"
            ));
        }
        let (whole, fraction) =
            number.split_once(decimal).map_or((number, None), |(whole, fraction)| (whole, Some(fraction)));
        let is_separator = |character: char| character == other(decimal) || ONLY_THOUSANDS.contains(&character);
        let groups: Vec<&str> = whole.split(is_separator).collect();
        if !(is_digits(whole) || is_grouped(&groups)) || !fraction.is_none_or(is_digits) {
            return Err(invalid());
        }
        // Three zeros may be thousands after all, so they stay and count as decimals.
        let fraction = fraction
            .map(|digits| if digits.len() == 3 { digits } else { digits.trim_end_matches('0') })
            .unwrap_or_default();
        let whole = groups.concat();
        let whole = Some(whole.trim_start_matches('0')).filter(|digits| !digits.is_empty()).unwrap_or("0");
        Ok([if is_negative { "-" } else { "" }, whole, if fraction.is_empty() { "" } else { "." }, fraction].concat())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Reads the last cell of a column in the format that all of them show.
    fn read(column: &[&str]) -> Result<String, String> {
        let mut format = NumberFormat::default();
        column.iter().for_each(|cell| format.learn(cell));
        format.plain(column.last().unwrap(), Some("EUR"))
    }

    #[test]
    fn what_can_mean_only_one_thing_is_read() {
        let cells = [
            "1250.5",
            "1250,50",
            "1,250.50",
            "1.250,50",
            "1 250,50",
            "1'250.5000",
            "€1,250.50",
            "1250.50 EUR",
            "1250.50 eur",
            "1250.50 欧元",
            "+01250.50",
            "1.25050E+03",
        ];
        for cell in cells {
            assert_eq!(read(&[cell]).unwrap(), "1250.5", "{cell}");
        }
        for (cell, expected) in [
            ("1,234,567", "1234567"),
            ("12,34,567.00", "1234567"),
            ("(12.00)", "-12"),
            ("12,00-", "-12"),
            ("-€5", "-5"),
            ("3.00000E+03", "3000"),
            ("5,0E-02", "0.05"),
        ] {
            assert_eq!(read(&[cell]).unwrap(), expected, "{cell}");
        }
        assert_eq!(read(&["1,250.50", "1,234"]).unwrap(), "1234");
        assert_eq!(read(&["12.50", "1.000"]).unwrap(), "1.000");
    }

    #[test]
    fn what_is_ambiguous_or_malformed_is_refused_with_its_value() {
        for column in [&["1,234"][..], &["1.234"], &["12.50", "1,234"], &["500", "1.234"]] {
            let error = read(column).unwrap_err();
            assert!(error.contains("ambiguous") && error.contains(column.last().unwrap()), "{error}");
        }
        for column in [
            &["12.50", "12,50"][..],
            &["12.50", "1.250,50"],
            &["1,25.00"],
            &["1e3"],
            &["12 50"],
            &["5k"],
            &[""],
            &["5."],
            &["1.5万"],
        ] {
            assert!(read(column).unwrap_err().contains("invalid amount"), "{column:?}");
        }
        assert!(read(&[&"1".repeat(100_000)]).unwrap_err().ends_with("1…\": it has 100000 bytes"));
        assert!(read(&["1.25E+03"]).unwrap_err().contains("rounded"));
        assert!(read(&["$5.00"]).unwrap_err().contains("is not in EUR"));
    }
}
