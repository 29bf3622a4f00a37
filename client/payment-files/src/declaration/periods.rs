//! Pay periods in their one form. A text that could mean two periods is not read.

use jiff::civil::{Date, ISOWeekDate, Weekday};
use serde::{Deserialize, Serialize};

/// The English and German names of each month.
const MONTHS: [&str; 12] = [
    "jan january januar",
    "feb february februar",
    "mar march mär mrz märz",
    "apr april",
    "may mai",
    "jun june juni",
    "jul july juli",
    "aug august",
    "sep sept september",
    "oct october okt oktober",
    "nov november",
    "dec december dez dezember",
];

#[derive(Clone, Copy)]
enum Token {
    Year(i16),
    Number(i8),
    Month(i8),
    Week,
    Quarter,
}

fn tokens(text: &str) -> Option<Vec<Token>> {
    let text = text.to_lowercase().replace(['年', '月', '日'], " ");
    let characters: Vec<char> = text.chars().collect();
    let class = |character: &char| (character.is_ascii_digit(), character.is_alphabetic());
    let mut all = Vec::new();
    for word in characters.chunk_by(|one, next| class(one) == class(next)).map(String::from_iter) {
        let number = |range: std::ops::Range<usize>| word.get(range)?.parse().ok().map(Token::Number);
        let year = || word.get(..4)?.parse().ok().filter(|year| (1970..2200).contains(year)).map(Token::Year);
        match word.as_str() {
            _ if word.chars().all(|character| " -/._".contains(character)) => {}
            "w" | "week" | "kw" | "cw" => all.push(Token::Week),
            "q" => all.push(Token::Quarter),
            _ if word.starts_with(|first: char| first.is_ascii_digit()) => match word.len() {
                1 | 2 => all.push(number(0..word.len())?),
                4 => all.push(year()?),
                6 => all.extend([year()?, number(4..6)?]),
                8 => all.extend([year()?, number(4..6)?, number(6..8)?]),
                _ => return None,
            },
            name => all.push(
                (1..)
                    .zip(MONTHS)
                    .find(|(_, names)| names.split(' ').any(|own| own == name))
                    .map(|(month, _)| Token::Month(month))?,
            ),
        }
    }
    Some(all)
}

/// A period as `2027`, `2027-Q1`, `2027-01`, `2027-W05` or `2027-01-29`.
///
/// # Errors
/// It is no such period, or its day and month could be swapped.
pub fn period_of(text: &str) -> Result<String, &'static str> {
    use Token::{Month, Number, Quarter, Week, Year};
    let read = || match tokens(text)?[..] {
        [Year(year)] => Some(year.to_string()),
        [Year(year), Number(month) | Month(month)] | [Number(month) | Month(month), Year(year)] => {
            (1..=12).contains(&month).then(|| format!("{year}-{month:02}"))
        }
        [Year(year), Quarter, Number(quarter)] | [Quarter, Number(quarter), Year(year)] => {
            (1..=4).contains(&quarter).then(|| format!("{year}-Q{quarter}"))
        }
        [Year(year), Week, Number(week)] | [Week, Number(week), Year(year)] => {
            ISOWeekDate::new(year, week, Weekday::Monday).ok().map(|_| format!("{year}-W{week:02}"))
        }
        [Year(year), Number(month), Number(day)] | [Number(day), Month(month), Year(year)] => {
            Date::new(year, month, day).ok().map(|date| date.to_string())
        }
        [Number(day), Number(month), Year(year)] if text.contains('.') => {
            Date::new(year, month, day).ok().map(|date| date.to_string())
        }
        _ => None,
    };
    read().ok_or("expected a period with its year, such as 2027-01, January 2027, 2027-W05, 2027-Q1 or 2027-01-29")
}

/// The length of a source's periods.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Length {
    Year,
    Quarter,
    Month,
    Week,
    Day,
}

impl Length {
    /// That of a period in its one form.
    pub fn of(period: &str) -> Self {
        match period.len() {
            4 => Self::Year,
            7 if period.contains('Q') => Self::Quarter,
            7 => Self::Month,
            8 => Self::Week,
            _ => Self::Day,
        }
    }

    /// [`period_of`] for a source of this length. A spreadsheet saves a month as its first day, with the day or the month first.
    pub fn read(self, text: &str) -> Result<String, &'static str> {
        use Token::{Month, Number, Year};
        let month = || match tokens(text).filter(|_| self == Self::Month)?[..] {
            [Year(year), Number(month), Number(1)] | [Number(1), Number(month) | Month(month), Year(year)] => {
                Some((year, month))
            }
            // With dots, the day comes first.
            [Number(month), Number(1), Year(year)] if !text.contains('.') => Some((year, month)),
            _ => None,
        };
        month().map_or_else(|| period_of(text), |(year, month)| period_of(&format!("{year}-{month}")))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_month_that_a_spreadsheet_saved_as_a_date_is_that_month() {
        for text in ["Feb 2027", "2027/02/01", "2027-02-01", "01.02.2027", "01/02/2027", "2/1/2027", "1-Feb-2027"] {
            assert_eq!(Length::Month.read(text).as_deref(), Ok("2027-02"), "{text}");
        }
        assert_eq!(Length::Month.read("02.01.2027").as_deref(), Ok("2027-01-02"));
        assert_eq!(Length::Day.read("2027-02-01").as_deref(), Ok("2027-02-01"));
        assert!(Length::Month.read("1/13/2027").is_err());
    }

    #[test]
    fn the_spellings_of_a_period_have_one_form() {
        for (form, spellings) in [
            ("2027-01", "2027-1|01/2027|1.2027|January 2027|JAN-2027|202701|2027年1月"),
            ("2027-W05", "2027-W5|KW 5/2027|week 05 2027"),
            ("2027-Q1", "Q1 2027|2027q1"),
            ("2027-01-29", "20270129|29.01.2027|29 Jan 2027|2027/1/29"),
        ] {
            for text in spellings.split('|').chain([form]) {
                assert_eq!(period_of(text).as_deref(), Ok(form), "{text}");
            }
        }
        for text in ["", "January", "Jan-27", "2027-13", "01/02/2027", "2027-W54", "2027-02-30", "2027-01 bonus"] {
            assert!(period_of(text).is_err(), "{text}");
        }
    }
}
