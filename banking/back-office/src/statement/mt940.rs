//! A statement as SWIFT MT940 messages, one for each currency, without the SWIFT envelope.

use super::narrative::{short_date, swift_number};
use super::presenting::{Line, Presented};
use crate::failure::Failure;
use jiff::civil::Date;
use syndic_client::api::booking::BookingKind;

const AMOUNT_CHARACTERS_MAX: usize = 15;
const REFERENCE_CHARACTERS_MAX: usize = 16;
/// Field 86 has six lines of 65 characters.
const NARRATIVE_LINES_MAX: usize = 6;
const LINE_CHARACTERS_MAX: usize = 65;

fn amount(number: &str, currency: &str) -> Result<String, Failure> {
    Some(swift_number(number)).filter(|text| text.len() <= AMOUNT_CHARACTERS_MAX).ok_or_else(|| {
        Failure::usage(format!("MT940 cannot express {number} {currency}: an amount has at most 14 digits"))
            .hint("use --format camt.053 or --format csv")
    })
}

/// The lines of field 86. None begins with a colon or a hyphen, which would start a field or end the message, and no break is
/// next to a space, which readers drop.
fn wrapped(text: &str) -> Vec<String> {
    let is_unsafe = |character: &char| matches!(character, ':' | '-') || character.is_whitespace();
    let mut rest = text.trim_end().chars().collect::<Vec<char>>();
    let mut lines = Vec::new();
    while !rest.is_empty() && lines.len() < NARRATIVE_LINES_MAX {
        let is_break = |at: &usize| {
            rest.get(*at)
                .is_none_or(|next| !is_unsafe(next) && rest.get(at - 1).is_some_and(|last| !last.is_whitespace()))
        };
        let longest = rest.len().min(LINE_CHARACTERS_MAX);
        let end = (longest.div_ceil(2)..=longest).rev().find(is_break).unwrap_or(longest);
        lines.push(rest.drain(..end).collect());
        if let Some(first) = rest.first_mut().filter(|first| is_unsafe(first)) {
            *first = '.';
        }
    }
    lines
}

impl Line<'_> {
    fn field_61(&self) -> Result<String, Failure> {
        let entry = self.entry;
        let code = match self.kind() {
            BookingKind::Transfer | BookingKind::Payout => "TRF",
            BookingKind::StandingOrder => "STO",
            BookingKind::DirectDebit => "DDT",
            BookingKind::Return | BookingKind::DirectDebitRefund => "RTI",
            BookingKind::Fx => "FEX",
            _ => "MSC",
        };
        // A reference that was cut or changed would match another payment. Field 86 has it in any case.
        let fits = |text: &&str| {
            (1..=REFERENCE_CHARACTERS_MAX).contains(&text.len())
                && text.chars().all(|character| character.is_ascii_alphanumeric() || "-?().,'+".contains(character))
        };
        let reference = Some(self.reference()).filter(fits).unwrap_or("NONREF");
        let date = entry.time.get(2..10).unwrap_or_default().replace('-', "");
        let day = date.get(2..).unwrap_or_default();
        let mark = if self.is_credit() { 'C' } else { 'D' };
        Ok(format!(
            ":61:{date}{day}{mark}{}N{code}{reference}//{}",
            amount(&entry.amount, &entry.asset)?,
            self.id.short
        ))
    }
}

impl Presented<'_> {
    pub fn mt940(&self) -> Result<String, Failure> {
        let mut lines = Vec::new();
        // A period that is over gets the available balance as a forward one, because it is today's.
        let [closing, available] = if self.background.is_final { ["62F", "65"] } else { ["62M", "64"] };
        for part in &self.parts {
            let section = part.section;
            let currency = part.section.asset.0.as_str();
            let balance = |tag: &str, day: Date, number: &str| {
                amount(number, currency).map(|number| format!(":{tag}:C{}{currency}{number}", short_date(day)))
            };
            lines.push(format!(":20:{:.16}", part.digest));
            lines.push(format!(":25:{}", self.account()));
            lines.push(format!(":28C:{}/1", self.sequence()));
            lines.push(balance("60F", self.first_day, &section.opening_balance)?);
            for line in &part.lines {
                lines.push(line.field_61()?);
                let narrative = wrapped(&line.narrative());
                lines.extend((!narrative.is_empty()).then(|| format!(":86:{}", narrative.join("\r\n"))));
            }
            lines.push(balance(closing, self.last_day, &section.closing_balance)?);
            lines.push(balance(available, self.zone.date(self.background.now), &part.available)?);
            lines.push("-".to_owned());
        }
        Ok(lines.join("\r\n") + "\r\n")
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn no_text_can_start_a_field_or_end_the_message() {
        for shift in 0..LINE_CHARACTERS_MAX {
            let text = format!("/REMI/{} :61:261201C9,NTRFX - -end", "x".repeat(shift));
            assert_eq!(wrapped(&text).concat(), text);
            for text in [text, format!("/REMI/{}{}", "x".repeat(shift), ":-".repeat(300))] {
                let lines = wrapped(&text);
                assert!(lines.len() <= NARRATIVE_LINES_MAX);
                assert!(
                    lines.iter().all(|line| line.len() <= LINE_CHARACTERS_MAX && !line.starts_with([':', '-', ' ']))
                );
            }
        }
    }
}
