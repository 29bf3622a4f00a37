//! A statement as a BAI2 file. An entry takes its date from its group, so each currency has one group for each day with entries,
//! and one for the last day.

use super::narrative::short_date;
use super::presenting::{Line, Part, Presented};
use crate::failure::Failure;
use jiff::civil::Date;
use std::collections::BTreeMap;
use syndic_client::api::booking::BookingKind;
use syndic_iso20022::Decimal;

/// The decimals of a currency by ISO 4217, which BAI2 implies instead of writing a decimal point.
pub(crate) fn implied_decimals(currency: &str) -> u8 {
    match currency {
        "BIF" | "CLP" | "DJF" | "GNF" | "ISK" | "JPY" | "KMF" | "KRW" | "PYG" | "RWF" | "UGX" | "UYI" | "VND"
        | "VUV" | "XAF" | "XOF" | "XPF" => 0,
        "BHD" | "IQD" | "JOD" | "KWD" | "LYD" | "OMR" | "TND" => 3,
        "CLF" | "UYW" => 4,
        _ => 2,
    }
}

fn units(amount: &str, currency: &str) -> Result<i128, Failure> {
    let decimals = implied_decimals(currency);
    amount.parse::<Decimal>().ok().and_then(|amount| amount.to_units(decimals)).ok_or_else(|| {
        Failure::usage(format!("BAI2 cannot express {amount} {currency}: it gives {currency} {decimals} decimals"))
            .hint("use --format camt.053 or --format csv")
    })
}

impl Line<'_> {
    fn record_16(&self, units: i128) -> String {
        let [credit, debit] = match self.kind() {
            BookingKind::Transfer | BookingKind::Payout | BookingKind::StandingOrder => [195, 495],
            BookingKind::DirectDebit => [165, 455],
            BookingKind::Return | BookingKind::DirectDebitRefund => [266, 566],
            BookingKind::Fx => [214, 514],
            _ => [399, 699],
        };
        let code = if self.is_credit() { credit } else { debit };
        // Commas and slashes delimit fields. The text has the reference in any case, and may not begin with a slash.
        let fits =
            |text: &&str| text.chars().all(|character| character.is_ascii_graphic() && !",/".contains(character));
        let reference = Some(self.reference()).filter(fits).unwrap_or_default();
        let text = format!("{} {}", self.kind_name(), self.narrative());
        format!("16,{code},{units},0,{},{reference},{}", self.id.short, text.trim_end())
    }
}

impl Presented<'_> {
    /// Adds the group of one day, and moves the balance to the day's end. Gives the group's control total.
    fn group(
        &self,
        part: &Part<'_>,
        (day, lines): (Date, &[&Line<'_>]),
        balance: &mut i128,
        records: &mut Vec<String>,
    ) -> Result<i128, Failure> {
        let currency = part.section.asset.0.as_str();
        let account = self.account();
        let opening = *balance;
        let mut details = Vec::new();
        let mut credits = (0i128, 0usize);
        let mut debits = (0i128, 0usize);
        for line in lines {
            let amount = units(&line.entry.amount, currency)?;
            let side = if line.is_credit() { &mut credits } else { &mut debits };
            *side = (side.0 + amount, side.1 + 1);
            details.push(line.record_16(amount));
        }
        *balance += credits.0 - debits.0;
        let is_over = self.background.is_final || day < self.last_day;
        let mut balances = vec![("010", opening), (if is_over { "015" } else { "030" }, *balance)];
        if !is_over {
            balances.push(("060", units(&part.available, currency)?));
        }
        let (time, modifier) =
            if is_over { ("2400".to_owned(), 2) } else { (self.time_of_day(self.background.now), 3) };
        let bank = self.statement.account.0.institution;
        let date = short_date(day);
        records.push(format!("02,{account},{bank},1,{date},{time},{currency},{modifier}/"));
        let listed: Vec<String> = balances.iter().map(|(code, amount)| format!("{code},{amount},,")).collect();
        records.push(format!("03,{account},{currency},{}/", listed.join(",")));
        records.push(format!("88,100,{},{},,400,{},{},/", credits.0, credits.1, debits.0, debits.1));
        records.append(&mut details);
        // The entries count twice: in their records, and in the sums of the account's.
        let total = balances.iter().map(|(_, amount)| amount).sum::<i128>() + 2 * (credits.0 + debits.0);
        records.push(format!("49,{total},{}/", lines.len() + 3));
        records.push(format!("98,{total},1,{}/", lines.len() + 5));
        Ok(total)
    }

    fn time_of_day(&self, time: u64) -> String {
        self.zone.text(time).get(11..16).unwrap_or_default().replace(':', "")
    }

    pub fn bai2(&self) -> Result<String, Failure> {
        let now = self.background.now;
        let hashed = self.parts.iter().filter_map(|part| u32::from_str_radix(part.digest.get(..7)?, 16).ok());
        let number = self.background.sequence.unwrap_or_else(|| hashed.fold(0, |all, one| all ^ one));
        let bank = self.statement.account.0.institution;
        let today = self.zone.date(now);
        let date = short_date(today);
        let time = self.time_of_day(now);
        let mut records = vec![format!("01,{bank},{},{date},{time},{number},,,2/", self.account())];
        let mut total = 0;
        let mut groups = 0;
        for part in &self.parts {
            let mut days: BTreeMap<Date, Vec<&Line<'_>>> = BTreeMap::from([(self.last_day, Vec::new())]);
            for line in &part.lines {
                let day = line.entry.time.get(..10).and_then(|day| day.parse().ok());
                days.entry(day.unwrap_or(self.last_day)).or_default().push(line);
            }
            let mut balance = units(&part.section.opening_balance, part.section.asset.0.as_str())?;
            for (day, lines) in &days {
                total += self.group(part, (*day, lines.as_slice()), &mut balance, &mut records)?;
            }
            groups += days.len();
        }
        records.push(format!("99,{total},{groups},{}/", records.len() + 1));
        Ok(records.join("\r\n") + "\r\n")
    }
}
