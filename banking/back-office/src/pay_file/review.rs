//! The review of a file as text, for its clerk and for each approver.

use crate::assets::AssetBook;
use crate::calendar::local_text;
use crate::duplicates::finding;
use crate::tables::text::{table, text};
use jiff::tz::TimeZone;
use syndic_client::api::file_review::{FileReview, ReviewedRow, RowState, RowValues};
use syndic_types::numbers::Timestamp;

const fn word(state: RowState) -> &'static str {
    match state {
        RowState::New => "new",
        RowState::Changed => "changed",
        RowState::Removed => "removed",
        RowState::Paid => "paid before",
        RowState::Waiting => "already waiting",
        RowState::Unchanged => "unchanged",
        _ => "in question",
    }
}

/// Whether a review says more than that every row is new.
pub fn has_news(review: &FileReview) -> bool {
    !review.replaces.is_empty()
        || review.counts.all().iter().any(|(state, count)| *state != RowState::New && *count > 0)
}

/// How a review is written.
pub struct Style<'a> {
    pub assets: &'a AssetBook,
    pub zone: &'a TimeZone,
    /// The most rows of each state that are listed.
    pub rows_max: usize,
    /// Whether questions and warnings are given in full. The clerk's command has printed them.
    pub explains: bool,
}

impl Style<'_> {
    fn money(&self, values: &RowValues) -> String {
        self.assets.text(values.amount.0, values.asset.0.as_str())
    }

    fn time(&self, time: u64) -> String {
        local_text(Timestamp::new(time), self.zone)
    }

    /// Each old value with its new one.
    fn changes(&self, old: &RowValues, new: &RowValues) -> Vec<String> {
        let texts = old.remittance.as_ref().zip(new.remittance.as_ref());
        let direction = |own: &RowValues| if own.payee.is_some() { "collected" } else { "paid" }.to_owned();
        let pairs = [
            Some(("amount", self.money(old), self.money(new))),
            Some(("account", old.account.0.to_string(), new.account.0.to_string())),
            old.payee
                .as_ref()
                .zip(new.payee.as_ref())
                .map(|(old, new)| ("payee", old.0.to_string(), new.0.to_string())),
            old.mandate.clone().zip(new.mandate.clone()).map(|(old, new)| ("mandate", old, new)),
            Some(("direction", direction(old), direction(new))),
            texts.map(|(old, new)| ("text", format!("{old:?}"), format!("{new:?}"))),
        ];
        let changed = pairs.into_iter().flatten().filter(|(_, old, new)| old != new);
        changed.map(|(name, old, new)| format!("{name} {old} -> {new}")).collect()
    }

    fn detail(&self, row: &ReviewedRow) -> String {
        let mut parts = row.before.as_ref().map(|old| self.changes(old, &row.values)).unwrap_or_default();
        let Some(check) = &row.check else {
            parts.extend(
                row.values
                    .remittance
                    .iter()
                    .filter(|text| row.state == RowState::New && !text.is_empty())
                    .map(|text| format!("{text:?}")),
            );
            return parts.join("; ");
        };
        let other = check.payment.as_deref();
        let paid = other.filter(|own| own.was_paid()).and_then(|own| own.time).map(|time| self.time(time.0));
        parts.extend(match row.state {
            RowState::Changed if paid.is_some() => paid.map(|time| format!("paid at {time}")),
            RowState::Changed => other.and_then(|own| own.source.as_ref()).map(|source| format!("waits in {source}")),
            _ => {
                let twin = check.row.map(|index| format!("in row {}", index + 1)).unwrap_or_default();
                self.explains.then(|| finding("it", check, &twin, self.assets))
            }
        });
        parts.join("; ")
    }

    /// The counts, and a table of the rows that will be paid or have changed.
    pub fn text(&self, review: &FileReview) -> String {
        let counts = review.counts.all().into_iter().filter(|(_, count)| *count > 0);
        let counts: Vec<String> = counts.map(|(state, count)| format!("{count} {}", word(state))).collect();
        let mut lines = vec![format!("review: {}", counts.join(", "))];
        for old in &review.replaces {
            let due = if old.due.0 == 0 { "on approval".to_owned() } else { self.time(old.due.0) };
            lines.push(format!("  compared with stored file {}, due {due}", old.payout.0));
        }
        let all = || review.rows.iter().chain(&review.new_rows);
        let (mut rows, mut listed, mut left_out) = (table(["state", "for", "account", "amount", "detail"]), 0, 0);
        let is_listed = |row: &&ReviewedRow| !matches!(row.state, RowState::Paid | RowState::Waiting);
        for (state, _) in review.counts.all() {
            let mut own = all().filter(|row| row.state == state).filter(is_listed);
            for row in own.by_ref().take(self.rows_max) {
                let RowValues { order, account, number, name, .. } = &row.values;
                let number = number.as_ref().unwrap_or(order);
                rows.add_row([
                    word(state).to_owned(),
                    name.as_ref().map_or_else(|| number.clone(), |name| format!("{number} {name}")),
                    account.0.to_string(),
                    self.money(&row.values),
                    self.detail(row),
                ]);
                listed += 1;
            }
            left_out += own.count();
        }
        lines.extend((listed > 0).then(|| text(&rows)));
        lines.extend((left_out > 0).then(|| format!("and {left_out} more rows, which --json lists")));
        lines.join("\n")
    }
}
