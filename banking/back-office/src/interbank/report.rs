//! What an audit found, and the totals by which a person ties the ledgers together.

use crate::assets::AssetBook;
use crate::tables::text::{table, text};
use serde::Serialize;
use std::collections::BTreeMap;
use syndic_client::api::number::Whole;
use syndic_types::asset::AssetCode;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Amount;

/// The most findings, and the most notes, that are shown.
const SHOWN_MAX: usize = 1_000;

#[derive(Debug, Serialize)]
pub struct Report {
    pub is_sound: bool,
    bank: String,
    /// Of the shared ledger, when the audit began.
    height: Whole,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) private_height: Option<Whole>,
    /// The bundles that were decrypted.
    pub bundles: Whole,
    /// The accepted payments and returns.
    pub(crate) lines_sent: Whole,
    pub(crate) lines_received: Whole,
    /// The anchors that the private ledger matches.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub anchors: Option<Whole>,
    /// The payments that one ledger has and the other is about to.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub in_transit: Option<Whole>,
    pub currencies: BTreeMap<String, Totals>,
    pub findings: Vec<String>,
    /// What a person should know, and is no difference between the ledgers.
    pub notes: Vec<String>,
}

/// The sums of one currency in the period, and its balances now.
#[derive(Debug, Default, Serialize)]
pub struct Totals {
    pub(crate) sent_gross: Whole,
    pub(crate) received_gross: Whole,
    pub(crate) sent_net: Whole,
    pub(crate) received_net: Whole,
    /// What acceptances posted to the settlement account.
    pub(crate) settlement_debits: Whole,
    pub(crate) settlement_credits: Whole,
    pub(crate) settlement_balance: Whole,
    /// The bank's queued obligations.
    pub owed: Whole,
    #[serde(skip_serializing_if = "Option::is_none")]
    pub private: Option<PrivateTotals>,
}

#[derive(Debug, Default, Serialize)]
pub struct PrivateTotals {
    /// What the gateway booked on the position account.
    pub(crate) booked_sent: Whole,
    pub(crate) booked_received: Whole,
    /// Everything outside the position account, also in proxy accounts and suspense.
    pub(crate) customer_balances: Whole,
    pub(crate) suspense_balance: Whole,
}

/// Adds an amount to a total.
pub const fn add(total: &mut Whole, amount: Amount) {
    total.0 = total.0.saturating_add(amount.get());
}

impl Report {
    pub fn new(bank: InstitutionCode, height: Whole) -> Self {
        Self {
            is_sound: false,
            bank: bank.to_string(),
            height,
            private_height: None,
            bundles: Whole(0),
            lines_sent: Whole(0),
            lines_received: Whole(0),
            anchors: None,
            in_transit: None,
            currencies: BTreeMap::new(),
            findings: Vec::new(),
            notes: Vec::new(),
        }
    }

    pub fn totals(&mut self, currency: AssetCode) -> &mut Totals {
        self.currencies.entry(currency.to_string()).or_default()
    }

    pub fn check_backing(&mut self, book: &AssetBook) {
        for (currency, totals) in &self.currencies {
            let backing = totals.settlement_balance.0.saturating_sub(totals.owed.0);
            let customers = totals.private.as_ref().map_or(0, |private| private.customer_balances.0);
            if customers > backing {
                let customers = book.text(customers, currency);
                let backing = book.text(backing, currency);
                self.findings
                    .push(format!("customers hold {customers}, but the settlement account backs only {backing}"));
            }
        }
    }

    /// Compares the lines with the settlement account, and gives the verdict.
    pub fn conclude(&mut self, book: &AssetBook) {
        for (currency, totals) in &self.currencies {
            let sides = [
                ("sent", totals.sent_gross, "debited", totals.settlement_debits),
                ("received", totals.received_gross, "credited", totals.settlement_credits),
            ];
            for (direction, lines, verb, posted) in sides.into_iter().filter(|side| side.1 != side.3) {
                let lines = book.text(lines.0, currency);
                let posted = book.text(posted.0, currency);
                self.findings.push(format!(
                    "the bank {direction} {lines} gross, but its settlement account was {verb} {posted}"
                ));
            }
        }
        self.is_sound = self.findings.is_empty();
        for list in [&mut self.findings, &mut self.notes] {
            if list.len() > SHOWN_MAX {
                let more = list.len() - SHOWN_MAX;
                list.truncate(SHOWN_MAX);
                list.push(format!("and {more} more; narrow the period with --since"));
            }
        }
    }

    pub fn describe(&self, book: &AssetBook) -> String {
        let verdict = if self.is_sound { "sound" } else { "NOT SOUND" };
        let mut lines = vec![format!(
            "{verdict}: {} sent {} payments and received {} in {} bundles, at block {} of the shared ledger",
            self.bank, self.lines_sent, self.lines_received, self.bundles, self.height
        )];
        lines.push(match self.private_height {
            Some(height) => format!(
                "private ledger at block {height}: {} anchors match, {} payments in transit",
                self.anchors.unwrap_or_default(),
                self.in_transit.unwrap_or_default()
            ),
            None => "the bank's own books were not checked".to_owned(),
        });
        lines.extend(self.currencies.iter().map(|(currency, totals)| totals.describe(currency, book)));
        lines.extend(self.notes.iter().map(|note| format!("note: {note}")));
        lines.extend(self.findings.iter().map(|finding| format!("FINDING: {finding}")));
        lines.join("\n")
    }
}

impl Totals {
    fn describe(&self, currency: &str, book: &AssetBook) -> String {
        let money = |amount: Whole| book.text(amount.0, currency);
        let mut sums = vec![
            ("lines, gross", self.sent_gross, self.received_gross),
            ("lines, net", self.sent_net, self.received_net),
            ("settlement account", self.settlement_debits, self.settlement_credits),
        ];
        let mut balances = format!("settlement balance {}, owed {}", money(self.settlement_balance), money(self.owed));
        if let Some(private) = &self.private {
            sums.push(("position account", private.booked_sent, private.booked_received));
            let customers = money(private.customer_balances);
            let suspense = money(private.suspense_balance);
            balances += &format!("; customers hold {customers}, of which {suspense} is in suspense");
        }
        let mut rows = table([currency, "sent", "received"]);
        for (name, sent, received) in sums {
            rows.add_row([name.to_owned(), money(sent), money(received)]);
        }
        format!("\n{}\n{balances}", text(&rows))
    }
}
