//! Dates as books have them. Whether `01/02/2026` is in January or February is never guessed.

use jiff::civil::Date;

const MONTHS: [&str; 12] = ["jan", "feb", "mar", "apr", "may", "jun", "jul", "aug", "sep", "oct", "nov", "dec"];

/// The order of day and month in dates that end with the year.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
#[cfg_attr(feature = "clap", derive(clap::ValueEnum))]
pub enum DateOrder {
    /// 31/12/2026
    Dmy,
    /// 12/31/2026
    Mdy,
}

/// The first three parts of a date, and what stands before the second.
fn parts(cell: &str) -> Option<[&str; 3]> {
    if cell.len() == 8 && cell.bytes().all(|byte| byte.is_ascii_digit()) {
        return Some([cell.get(..4)?, cell.get(4..6)?, cell.get(6..)?]);
    }
    let cell = cell.split_at_checked(10).filter(|(_, time)| time.starts_with('T')).map_or(cell, |(date, _)| date);
    let mut parts = cell.split(|character: char| !character.is_ascii_alphanumeric()).filter(|part| !part.is_empty());
    Some([parts.next()?, parts.next()?, parts.next()?])
}

fn month_named(part: &str) -> Option<i8> {
    (1..).zip(MONTHS).find(|(_, name)| part.to_ascii_lowercase().starts_with(name)).map(|(number, _)| number)
}

/// The order that a cell proves by itself. Points between the parts mean day first.
pub fn order_of(cell: &str) -> Option<DateOrder> {
    let [first, second, _] = parts(cell).filter(|[first, ..]| first.len() <= 2)?;
    match (first.parse::<i8>().ok()?, second.parse::<i8>().ok()?) {
        (_, 13..) => Some(DateOrder::Mdy),
        (13.., _) => Some(DateOrder::Dmy),
        _ => cell.strip_prefix(first)?.starts_with('.').then_some(DateOrder::Dmy),
    }
}

/// Reads a date, and ignores a time after it.
pub fn read(cell: &str, order: Option<DateOrder>) -> Result<Date, String> {
    let invalid = || format!("invalid date {cell:?}: expected one such as 2026-11-30");
    let [first, second, third] = parts(cell).ok_or_else(invalid)?;
    let [year, month, day] = match order {
        _ if first.len() == 4 && month_named(first).is_none() => [first, second, third],
        _ if month_named(first).is_some() => [third, first, second],
        _ if month_named(second).is_some() || first == second => [third, second, first],
        Some(DateOrder::Dmy) => [third, second, first],
        Some(DateOrder::Mdy) => [third, first, second],
        None => return Err(format!("the date {cell:?} is ambiguous: add --date-order dmy or --date-order mdy")),
    };
    let year = year.parse::<i16>().ok().map(|number| if year.len() == 2 { 2000 + number } else { number });
    let parts = year.zip(month_named(month).or_else(|| month.parse().ok())).zip(day.parse().ok());
    parts.and_then(|((year, month), day)| Date::new(year, month, day).ok()).ok_or_else(invalid)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_date_is_read_in_any_usual_spelling_unless_it_is_ambiguous() {
        let alone = |cell: &str| read(cell, order_of(cell)).map(|date| date.to_string());
        for cell in [
            "2026-02-01",
            "2026/2/1 09:30",
            "2026-02-01T23:00:00+08:00",
            "20260201",
            "2026年2月1日",
            "01.02.2026",
            "1-Feb-26",
            "Feb 1, 2026",
        ] {
            assert_eq!(alone(cell).unwrap(), "2026-02-01", "{cell}");
        }
        assert_eq!([alone("13/02/2026").unwrap(), alone("02/13/2026").unwrap()], ["2026-02-13"; 2]);
        assert!(
            alone("01/02/2026").unwrap_err().contains("ambiguous")
                && alone("2026-02-30").unwrap_err().contains("invalid date")
        );
        assert_eq!(read("01/02/2026", Some(DateOrder::Mdy)).unwrap().to_string(), "2026-01-02");
    }
}
