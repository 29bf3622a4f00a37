//! Recognising the banking formats that are not tables, so that a refusal can name the format.

/// A format is recognised by so many lines at the start of a file.
const LINES_EXAMINED: usize = 40;

/// A banking format that is not a table.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum BankFormat {
    /// MT940, or the interim report MT942.
    Mt940,
    Bai2,
    /// One that no command reads, with its name.
    Unsupported(&'static str),
}

impl BankFormat {
    /// The format of a text, or of the start of one.
    pub fn of(text: &str) -> Option<Self> {
        let all = text.trim_start_matches('\u{feff}').lines().map(|line| line.trim_start().trim_start_matches('"'));
        let lines: Vec<&str> = all.filter(|line| !line.is_empty()).take(LINES_EXAMINED).collect();
        let first = *lines.first()?;
        let has = |start: &str| lines.iter().any(|line| line.starts_with(start));
        // A line may have several records, each of which ends with a slash.
        let records = || lines.iter().flat_map(|line| line.split('/')).map(str::trim_start);
        let has_record =
            |code: &str| records().any(|record| record.strip_prefix(code).is_some_and(|rest| rest.starts_with(',')));
        let is_fixed = |width: usize| first.len().is_multiple_of(width) && !first.contains([',', ';', '\t']);
        let are_digits = |from: usize, to: usize| {
            first.get(from..to).is_some_and(|part| part.bytes().all(|byte| byte.is_ascii_digit()))
        };
        // A table that numbers its rows from 01 has no version number in its ninth column.
        let version = first.split(',').nth(8).and_then(|field| field.split(['/', ' ', '"']).next());
        let name = match first {
            _ if has(":25:") && (has(":60F:") || has(":60M:") || has(":34F:")) => return Some(Self::Mt940),
            _ if (first.starts_with("01,") || first.starts_with("1,"))
                && (has_record("02") || has_record("2"))
                && matches!(version, Some("2" | "3"))
                && first.contains('/') =>
            {
                return Some(Self::Bai2);
            }
            _ if has(":20:") && (has(":32A:") || has(":32B:")) => "a SWIFT MT payment message",
            _ if first.starts_with("OFXHEADER") || has("<OFX>") || has("<?OFX") || first.contains("<?OFX") => {
                "an OFX or QFX file"
            }
            _ if first.starts_with("!Type:") || first.starts_with("!Account") => "a QIF file",
            _ if first.starts_with("101") && first.get(34..40) == Some("094101") => "a NACHA (ACH) file",
            _ if first.starts_with("UNA:") || first.starts_with("UNB+") => "an EDIFACT message",
            _ if first.starts_with("ISA*") => "an ANSI X12 message",
            _ if first.starts_with("VOL1") && has("HDR1") => "a Bacs Standard 18 file",
            _ if first.starts_with("0128A") && are_digits(7, 15) => "a DTAUS file",
            _ if first.starts_with("00000") && is_fixed(128) => "a CODA statement",
            _ if first.starts_with("074") && is_fixed(128) => "an ABO (GPC) statement",
            _ if first.starts_with("01") && are_digits(2, 7) && is_fixed(120) => "a CFONB 120 statement",
            _ => return None,
        };
        Some(Self::Unsupported(name))
    }

    /// Its name with an article, such as `a NACHA (ACH) file`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Mt940 => "an MT940 statement",
            Self::Bai2 => "a BAI2 statement",
            Self::Unsupported(name) => name,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_format_is_named_by_its_first_lines_and_a_table_is_not() {
        let nacha = format!("{:<94}\n", "101 091000019 1234567892612011200A094101BANK");
        for (text, expected) in [
            ("{1:F01X}{4:\n:20:A\n:25:1\n:28C:1\n:60F:C261201EUR0,\n", "MT940"),
            ("01,A,B,261201,1200,1,,,2/\n02,B,A,1,261201,,EUR,2/\n", "BAI2"),
            ("1,A,B,261201,1200,1,,,2/,,\n2,B,A,1,261201,,EUR,2/,,,\n", "BAI2"),
            (nacha.as_str(), "NACHA"),
            ("OFXHEADER:100\nDATA:OFXSGML\n", "OFX"),
            ("<?xml version=\"1.0\"?>\n<?OFX OFXHEADER=\"200\"?>\n", "OFX"),
            ("!Type:Bank\nD12/01/2026\n", "QIF"),
            (":20:A\n:23B:CRED\n:32A:261201EUR1,\n", "SWIFT MT"),
        ] {
            assert!(BankFormat::of(text).unwrap().name().contains(expected), "{text}");
        }
        for text in ["", "Date,Amount\n2026-12-01,5\n", "01,Ann,5.00\n02,Ben,6.00\n", "101,Ann,5.00\n"] {
            assert_eq!(BankFormat::of(text), None, "{text}");
        }
    }
}
