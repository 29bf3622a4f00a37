//! The checks of the direct debits that other banks' private ledgers make.

use crate::failure::Failure;
use crate::pay_file::input::Input;
use crate::pay_file::orders::Order;
use crate::pay_file::outcome::Outcome;
use crate::pay_file::pulls::{Pulls, paid_before};
use crate::pay_file::run::notes::note_warnings;
use crate::pay_file::run::rows::EarlierRows;
use crate::pay_file::run::{PayFile, Purpose};
use std::collections::BTreeMap;

impl PayFile {
    /// Fails if the rows may not be pulled now. Gives the outcomes and the payments of those that were collected before.
    pub(super) async fn check_pulls(
        &self,
        pulls: &Pulls<'_>,
        (input, orders): (&Input<'_>, &[Order]),
        (purpose, protocol): (Purpose, u32),
        warnings: &mut Vec<String>,
    ) -> Result<(BTreeMap<usize, Outcome>, EarlierRows), Failure> {
        if orders.is_empty() {
            return Ok(Default::default());
        }
        let earlier = pulls.earlier().await?;
        let paid = earlier.iter().filter(|(_, (_, is_paid))| *is_paid);
        let outcomes = paid.map(|(place, (request, _))| (*place, paid_before(*request))).collect();
        let timing = self.timing(input, orders, purpose, protocol, warnings)?;
        timing.check_dates(&outcomes)?;
        if timing.stores_any() {
            return Err(self.input.fault(
                "a direct debit from another ledger cannot wait for a date or an approval; nothing was collected",
            ));
        }
        if !self.allow_similar {
            pulls.check_similar(&earlier).await?;
        }
        if self.dry_run {
            let warning = format!(
                "{} debtors are on other ledgers, so only their banks can check their mandates and funds",
                orders.len()
            );
            note_warnings(std::slice::from_ref(&warning));
            warnings.push(warning);
        }
        Ok((outcomes, EarlierRows { payments: pulls.payments(&earlier).await, ..EarlierRows::default() }))
    }
}
