//! What spreadsheets and keyboards do to run labels, order ids and references. Internal to Syndic's crates.

use icu_normalizer::{ComposingNormalizerBorrowed, DecomposingNormalizerBorrowed};
use jiff::civil::Date;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::hash::Digest;

/// A spreadsheet keeps this many digits of a number and replaces the rest by zeros.
const DIGITS_KEPT: usize = 15;
/// The names of each month as spreadsheets abbreviate them in widely used locales.
const MONTHS: [&str; 12] = [
    "jan janv ene gen jän",
    "feb févr fev",
    "mar mrz mär mars mrt",
    "apr avr abr",
    "may mai mag mei",
    "jun juin giu",
    "jul juil lug",
    "aug août ago",
    "sep sept set",
    "oct okt ott out",
    "nov",
    "dec dez déc dic",
];
/// The letters with which invoice numbers commonly begin.
const INVOICE_PREFIXES: [&str; 9] = ["inv", "invoice", "bill", "re", "rg", "rechnung", "fact", "facture", "发票"];

pub(super) fn is_digits(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

/// The same text for all spellings that differ in Unicode form, case, spaces, padding or number format.
pub fn fold(text: &str) -> String {
    if is_digits(text) && !text.starts_with('0') {
        return text.to_owned();
    }
    // The usual id, which the index folds for every payment.
    if text.starts_with(|first: char| first.is_ascii_alphabetic()) && text.bytes().all(|byte| byte.is_ascii_graphic()) {
        return without_padding(&text.to_ascii_lowercase());
    }
    let mut text = ComposingNormalizerBorrowed::new_nfkc().normalize(text).to_lowercase();
    text.retain(|character| {
        !matches!(character, '\u{ad}' | '\u{200b}'..='\u{200f}' | '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}' | '\u{feff}')
    });
    let text = text.replace(|character| matches!(character, '\u{2010}'..='\u{2015}' | '\u{2212}'), "-");
    let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
    let text = text.trim_start_matches('\'');
    plain_number(text).unwrap_or_else(|| without_padding(text))
}

/// [`fold`] without the accents of Latin, Greek and Cyrillic letters, for a search by words.
pub fn fold_accents(text: &str) -> String {
    let mut letters = DecomposingNormalizerBorrowed::new_nfd().normalize(&fold(text)).into_owned();
    letters.retain(|character| !matches!(character, '\u{300}'..='\u{36f}'));
    ComposingNormalizerBorrowed::new_nfc().normalize(&letters).into_owned()
}

/// The digests of a remittance text as it is, and in the Unicode forms NFC and NFD, which look the same.
pub fn text_digests(text: &str) -> Vec<Digest> {
    let mut forms = vec![text.into()];
    if !text.is_ascii() {
        forms.push(ComposingNormalizerBorrowed::new_nfc().normalize(text));
        forms.push(DecomposingNormalizerBorrowed::new_nfd().normalize(text));
    }
    forms.iter().filter_map(|form| remittance_digest(Some(form))).collect()
}

/// The invoice reference of a payment in a form to compare: its end-to-end id, or else an order id such as `INV-17`.
pub fn invoice_reference(end_to_end_id: Option<&str>, order: &str) -> Option<String> {
    let stated = end_to_end_id
        .map(fold)
        .filter(|folded| !matches!(folded.as_str(), "" | "notprovided" | "nonref" | "n/a" | "-"));
    stated.or_else(|| {
        let (letters, _) = order.split_once(|character: char| !character.is_alphabetic())?;
        INVOICE_PREFIXES.iter().any(|prefix| prefix.eq_ignore_ascii_case(letters)).then(|| fold(order))
    })
}

/// A number without its plus sign, padding, thousands separators and zeros at the end of its fraction.
fn plain_number(text: &str) -> Option<String> {
    let text = text.strip_prefix('+').unwrap_or(text);
    let mut groups: Vec<&str> = text.split([',', '.', ' ', '\'']).collect();
    if !groups.iter().all(|group| is_digits(group)) {
        return None;
    }
    let is_grouped = |groups: &[&str]| match groups {
        [first, rest @ ..] => rest.is_empty() || (first.len() <= 3 && rest.iter().all(|group| group.len() == 3)),
        [] => false,
    };
    let fraction = if is_grouped(&groups) { "" } else { groups.pop()?.trim_end_matches('0') };
    let whole = is_grouped(&groups).then(|| without_padding(&groups.concat()))?;
    Some(if fraction.is_empty() { whole } else { format!("{whole}.{fraction}") })
}

/// Drops the leading zeros of each run of digits.
fn without_padding(text: &str) -> String {
    let mut folded = String::with_capacity(text.len());
    let mut characters = text.chars().peekable();
    while let Some(character) = characters.next() {
        let is_leading = !folded.ends_with(|last: char| last.is_ascii_digit());
        if !(character == '0' && is_leading && characters.peek().is_some_and(char::is_ascii_digit)) {
            folded.push(character);
        }
    }
    folded
}

fn is_scientific(id: &str) -> bool {
    id.split_once(['E', 'e']).is_some_and(|(mantissa, exponent)| {
        is_digits(exponent.strip_prefix('+').unwrap_or(exponent)) && mantissa.splitn(2, ['.', ',']).all(is_digits)
    })
}

/// Whether an id is what a spreadsheet shows for a long number, a narrow column or an error.
pub fn is_mangled(id: &str) -> bool {
    let id = id.trim().to_ascii_uppercase();
    // `12E3` may be an id as it was typed.
    let is_scientific = is_scientific(&id) && id.contains(['+', '.', ',']);
    let is_error = id.starts_with('#') && (id.ends_with(['!', '?', '#']) || id == "#N/A");
    is_scientific || is_error
}

/// Day, month and two digits of the year in ascending order, if an id is a date as spreadsheets write them.
fn date_parts(id: &str) -> Option<Vec<usize>> {
    let id = id.to_lowercase();
    let parts: Vec<&str> = id.split(['/', '.', '-', ' ', '年', '月', '日']).filter(|part| !part.is_empty()).collect();
    let number = |part: &&str| {
        month_number(part).or_else(|| Some(part.parse::<usize>().ok().filter(|_| part.len() <= 4)? % 100))
    };
    let mut numbers: Vec<usize> = parts.iter().map(number).collect::<Option<_>>()?;
    numbers.sort_unstable();
    let is_named = id.contains('月') || parts.iter().any(|part| month_number(part).is_some());
    let is_date = if is_named { (2..=3).contains(&parts.len()) } else { parts.len() == 3 && id.contains(['/', '.']) };
    is_date.then_some(numbers)
}

/// Whether an id may be a real one, but also what a spreadsheet changes or makes of another: a date, an exponent, or a
/// rounded number.
pub fn may_be_converted(id: &str) -> bool {
    date_parts(id).is_some() || is_scientific(id.trim()) || is_rounded(id.trim())
}

/// Whether one id may be a spreadsheet's conversion of another. Two different dates are two ids.
pub fn is_converted(own: &str, other: &str) -> bool {
    may_be_converted(own) != (is_mangled(other) || may_be_converted(other))
        || date_parts(own).is_some_and(|date| Some(date) == date_parts(other))
}

/// The day, counted from 1970, that a run label names as `2027-01-29`, `20270129`, `29.01.2027` or `29-Jan-2027`.
pub fn named_day(run: &str) -> Option<u64> {
    let run = run.to_lowercase();
    let words = run.as_bytes().chunk_by(|one, next| {
        (one.is_ascii_digit(), one.is_ascii_alphabetic()) == (next.is_ascii_digit(), next.is_ascii_alphabetic())
    });
    let words = words.filter(|word| word.iter().all(u8::is_ascii_alphanumeric));
    let words: Vec<&str> = words.filter_map(|word| std::str::from_utf8(word).ok()).collect();
    let day = |year: &str, month: &str, day: &str| {
        let month = month_number(month).or_else(|| month.parse().ok())?.try_into().ok()?;
        let year = year.parse().ok().filter(|year| (2000..2200).contains(year))?;
        let date = Date::new(year, month, day.parse().ok()?).ok()?;
        u64::try_from(date.duration_since(Date::constant(1970, 1, 1)).as_hours() / 24).ok()
    };
    let compact = |word: &&str| day(word.get(..4)?, word.get(4..6)?, word.get(6..).filter(|rest| rest.len() == 2)?);
    let separated = |three: &[&str]| {
        let [one, two, three] = *three else { return None };
        // Without dots, `01/02/2027` may be in January or in February.
        let orders = (day(three, two, one), day(three, one, two).filter(|_| one != two && !run.contains('.')));
        day(one, two, three).or(orders.0.xor(orders.1))
    };
    words.iter().find_map(compact).or_else(|| words.windows(3).find_map(separated))
}

/// Whether a text names a month, as `Salary January`, `Lohn 01/2027` and `1月工资` do.
pub fn names_month(text: &str) -> bool {
    let is_period = |word: &str| {
        word.get(..3).and_then(month_number).is_some()
            || word.parse().is_ok_and(|year: u16| (2000..2200).contains(&year))
    };
    text.contains('月') || text.to_lowercase().split(|character: char| !character.is_alphanumeric()).any(is_period)
}

fn month_number(name: &str) -> Option<usize> {
    Some(MONTHS.iter().position(|names| names.split(' ').any(|known| known == name))? + 1)
}

/// Whether a number has more digits than a spreadsheet keeps, and only zeros after those.
fn is_rounded(number: &str) -> bool {
    is_digits(number) && number.len() > DIGITS_KEPT && number.bytes().skip(DIGITS_KEPT).all(|digit| digit == b'0')
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spellings_of_one_id_fold_together_and_other_ids_stay_apart() {
        let groups: [&[&str]; 12] = [
            &["1", "0001", "1.0", "1,00", " 1\u{a0}", "'1", "+1", "\u{ff11}", "1\u{200b}"],
            &["10", "010", "10.00"],
            &["1234567", "1,234,567", "1.234.567,00", "1 234 567"],
            &["1.1", "1.10"],
            &["1.01"],
            &["2026.010", "2026.01"],
            &["01.03.2026", "1.3.2026"],
            &["Dec-2026", "dec-2026", "DEC\u{2013}2026"],
            &["2026-01", "2026-1"],
            &["2026-10"],
            &["M\u{e4}rz  7", "Ma\u{308}rz 007"],
            &["0", "000"],
        ];
        for group in groups {
            assert!(group.iter().all(|id| fold(id) == fold(group[0])), "{group:?}");
        }
        let apart: std::collections::BTreeSet<String> = groups.iter().map(|group| fold(group[0])).collect();
        assert_eq!(apart.len(), groups.len());
    }

    #[test]
    fn a_run_names_a_day_only_by_a_whole_unambiguous_date() {
        for run in
            ["wages-2027-01-29", "w20270129", "29.01.2027", "29-Jan-2027", "Jan 29 2027", "1/29/2027", "2027年1月29日"]
        {
            assert_eq!(named_day(run), Some(20_847), "{run}");
        }
        for run in ["2027-01", "week-5", "01/02/2027", "2027-02-30", "20270129103000"] {
            assert_eq!(named_day(run), None, "{run}");
        }
    }

    #[test]
    fn what_a_spreadsheet_writes_is_recognized() {
        for id in ["2.02612E+11", "2,02612e+11", "2E+11", "2.02612E11", "########", "#REF!", "#N/A", "#NAME?"] {
            assert!(is_mangled(id), "{id}");
        }
        for id in
            ["1-Mar", "Mar-01", "3/1/2026", "01.03.2026", "03. Jan", "Mrz 26", "3月1日", "12E3", "6222021234567890000"]
        {
            assert!(may_be_converted(id) && !is_mangled(id), "{id}");
        }
        for id in ["202612260001", "E+1", "#4711", "2026-03-01", "6222021234567890123", "mar", "100000000000000"] {
            assert!(!may_be_converted(id) && !is_mangled(id), "{id}");
        }
    }
}
