//! The parts that MT940 and BAI2 have in common: six-digit dates, and references that are coded into a text.

use crate::reconcile::references::{References, Texts, key};
use crate::tables::excerpt;
use jiff::civil::Date;

/// The codes of a text such as `/EREF/INV-7/BENM/CD37-101/NAME/Ann/REMI/Rent`.
const CODES: &str = "EREF IREF PREF MREF MARF CSID RTRN ORDP BENM CNTP ACCW IBAN BIC NAME ADDR REMI PURP ISDT TRTP ULTC ULTD \
                     OCMT EXCH CHGS";
/// The keywords of a German bank's text, such as `EREF+INV-7 SVWZ+Rent`.
const KEYWORDS: [&str; 9] = ["EREF+", "KREF+", "MREF+", "CRED+", "DEBT+", "SVWZ+", "ABWA+", "ABWE+", "IBAN+"];

/// Reads `YYMMDD`. Interest is dated 30 February by some banks, which is the last day of that month.
pub(super) fn short_date(text: &str) -> Result<Date, String> {
    let read = || {
        let digits = Some(text).filter(|text| text.len() == 6 && text.bytes().all(|byte| byte.is_ascii_digit()))?;
        let (year, month, day): (i16, i8, i8) =
            (digits.get(..2)?.parse().ok()?, digits.get(2..4)?.parse().ok()?, digits.get(4..)?.parse().ok()?);
        let first = Date::new(year + if year < 80 { 2000 } else { 1900 }, month, 1).ok()?;
        let day = if month == 2 && day <= 30 { day.min(first.days_in_month()) } else { day };
        Date::new(first.year(), month, day).ok()
    };
    read().ok_or_else(|| format!("invalid date {:?}: expected YYMMDD", excerpt(text)))
}

/// The parts of an entry's text. Those that it does not have are empty.
#[derive(Debug, Default)]
pub(super) struct Details {
    end_to_end_id: String,
    order: String,
    pub(super) counterparty: String,
    remittance: String,
}

impl Details {
    pub(super) fn of(text: &str, is_credit: bool) -> Self {
        if text.contains("?20") {
            return Self::of_subfields(text);
        }
        let mut fields: Vec<(&str, Vec<&str>)> = Vec::new();
        for part in text.split('/').skip(1) {
            if CODES.split_whitespace().any(|code| code == part) {
                fields.push((part, Vec::new()));
            } else if let Some((_, parts)) = fields.last_mut() {
                parts.push(part);
            }
        }
        let value = |code: &str| {
            let parts = fields.iter().find(|(found, _)| *found == code).map_or(&[][..], |(_, parts)| parts.as_slice());
            // The counterparty's account is followed by its bank and its name.
            let parts = if code == "CNTP" { parts.get(..1).unwrap_or_default() } else { parts };
            parts.join("/").trim_matches(['/', ' ']).to_owned()
        };
        let parties = if is_credit { ["ORDP", "BENM"] } else { ["BENM", "ORDP"] };
        let mut accounts = ["CNTP", "ACCW", "IBAN"].into_iter().chain(parties).map(value);
        let counterparty = accounts.find(|account| !account.is_empty()).unwrap_or_default();
        Self {
            end_to_end_id: value("EREF"),
            order: value("IREF"),
            counterparty,
            remittance: if fields.is_empty() { text.to_owned() } else { value("REMI").replace("USTD//", "") },
        }
    }

    /// Reads the subfields of German banks: `?20` to `?29` and `?60` to `?63` are the text, and `?31` is the account.
    fn of_subfields(text: &str) -> Self {
        let mut details = Self::default();
        for (number, value) in text.split('?').skip(1).filter_map(|field| field.split_at_checked(2)) {
            if number.starts_with(['2', '6']) {
                details.remittance.push_str(value);
            } else if number == "31" {
                value.clone_into(&mut details.counterparty);
            }
        }
        if let Some((_, rest)) = details.remittance.split_once("EREF+") {
            let end = KEYWORDS.iter().filter_map(|keyword| rest.find(keyword)).min().unwrap_or(rest.len());
            details.end_to_end_id = rest.get(..end).unwrap_or_default().trim().to_owned();
        }
        details.remittance = KEYWORDS.iter().fold(details.remittance, |text, keyword| text.replace(keyword, " "));
        details
    }

    /// The references of an entry that also has the account owner's reference and the bank's. The former may be cut short, or
    /// be a code that points to the text, so the references in the text come first.
    pub(super) fn references(&self, customer: &str, bank: &str) -> References {
        let is_code = CODES.split_whitespace().any(|code| code == customer) || KEYWORDS.contains(&customer);
        let is_stated = key(&self.end_to_end_id).or(key(&self.order)).is_some();
        let references = References::of(Texts {
            reference: if is_stated || is_code { self.end_to_end_id.as_str() } else { customer },
            order: &self.order,
            run: "",
            entry: bank,
            remittance: &self.remittance,
        });
        References { is_declared: key(&self.end_to_end_id).is_some(), ..references }
    }
}
