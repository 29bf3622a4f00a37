//! Asking a node which rows of a file resemble other payments, by the rules of the file's layout version.

use crate::duplicates::rows::Findings;
use crate::duplicates::{Checker, knows_doubts, knows_identities};
use crate::failure::{Exit, Failure};
use crate::feedback;
use crate::pay_file::input::Input;
use crate::pay_file::orders::Order;
use crate::pay_file::paid::Payments;
use crate::pay_file::questions::{self, Answer, Question, Topic};
use crate::pay_file::run::PayFile;
use crate::pay_file::run::read::Traits;
use crate::pay_file::run::rows::row_of;
use crate::pay_file::run::sealed;
use crate::pay_file::run::stored::Timing;
use std::time::Duration;
use syndic_client::api::duplicates::DOUBTS_SINCE;
use syndic_client::api::duplicates::{
    IntendedPayment, PaymentCheck, PaymentCheckReason as Reason, PaymentCheckStatus as Status, PaymentChecksRequest,
};
use syndic_client::api::number::Whole;
use syndic_client::api::payment_check::RECENT_PERIOD;
use syndic_client::api::text::IdText;

/// Whether a row's reference may be a staff or customer number, and the row is due well after the payment that has it too.
fn may_be_next_payday(row: &IntendedPayment, check: &PaymentCheck) -> bool {
    let is_number = row.end_to_end_id.as_ref().is_some_and(|id| id.bytes().all(|byte| byte.is_ascii_digit()));
    let times = row.due.zip(check.payment.as_ref().and_then(|other| other.due.or(other.time)));
    is_number && times.is_some_and(|(due, earlier)| due.0 > earlier.0.saturating_add(RECENT_PERIOD))
}

impl PayFile {
    /// Checks the rows by all rules. If one that is newer than the layout has a question, the rows are checked again without
    /// such rules, and the questions that then disappear become warnings.
    pub(super) async fn find_duplicates(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        context: (&Input<'_>, &Timing),
        traits: &Traits,
        revives: bool,
    ) -> Result<Findings, Failure> {
        let ask = |layout_version| self.ask_node(payments, orders, context, traits, revives, layout_version);
        let is_declared = orders.iter().any(|order| order.declared.is_some());
        let can_doubt = is_declared && knows_doubts(payments.client).await?;
        if is_declared && traits.rules.has_doubts() && !can_doubt {
            let error =
                format!("a layout of version {DOUBTS_SINCE} needs a node of release 0.6.0 or later; nothing was paid");
            return Err(Failure::usage(error).hint("choose such a node with --node"));
        }
        let mut newest = match ask(can_doubt.then_some(DOUBTS_SINCE)).await {
            // The newer rules may need more of the history.
            Err(failure) if can_doubt && !traits.rules.has_doubts() && failure.exit != Exit::Unreachable => {
                let own = ask(Some(traits.rules.version())).await?;
                feedback::note(format_args!(
                    "warning: the checks of layout version {DOUBTS_SINCE} were not made: {}",
                    failure.error
                ));
                return Ok(own);
            }
            newest => newest?,
        };
        let since = newest.checks.values().filter_map(|check| check.since_layout).max();
        let Some(upgrade) = since.and_then(|since| traits.rules.waiver(since)) else {
            newest.checks.values_mut().filter(|_| !traits.rules.has_doubts()).for_each(|check| check.additional = None);
            return Ok(newest);
        };
        let mut own = ask(Some(traits.rules.version())).await?;
        let is_question = |check: &PaymentCheck| check.status == Status::Resembles;
        let waived = newest
            .checks
            .iter()
            .filter(|(place, check)| is_question(check) && !own.checks.get(place).is_some_and(is_question));
        let question = |(&place, check)| {
            let order = Order::clone(orders.get::<usize>(place)?);
            Some(Question { place, order, check, text: String::new(), topic: Topic::Similar, answer: None })
        };
        let mut waived: Vec<Question<'_>> = waived.filter_map(question).collect();
        // Release 0.5.0 asked these questions under every layout, and a clerk's answer to one still counts.
        if let Some(path) = &self.decisions {
            questions::read(path, payments.run.as_str(), &mut waived)?;
        }
        for Question { place, check, answer, .. } in waived {
            if answer == Some(Answer::Same) {
                own.checks.insert(place, check.clone());
            } else {
                own.waived.insert(place, (check.clone(), upgrade));
            }
        }
        Ok(own)
    }

    /// With a `layout_version`, the node leaves out the rules of later ones.
    async fn ask_node(
        &self,
        payments: &Payments<'_>,
        orders: &[Order],
        (input, timing): (&Input<'_>, &Timing),
        &Traits { may_have_generated_ids, has_unread_invoices, ref source, ref secret, .. }: &Traits,
        revives: bool,
        layout_version: Option<u32>,
    ) -> Result<Findings, Failure> {
        let row = |place: usize| {
            let order = orders.get(place)?;
            let mut row = row_of(order, payments.run);
            row.due = self.stored.day_of(order, timing).filter(|_| !self.early).map(|day| Whole(day.get()));
            if layout_version >= Some(DOUBTS_SINCE) {
                row.date = self.stored.date_of(order, timing);
                // The node must not learn what is sealed.
                row.source =
                    source.clone().filter(|name| row.period.is_some() && !order.is_deposit() && name.len() <= 256);
                row.employee =
                    row.source.as_ref().and_then(|_| Some(order.declared.as_ref()?.paid.party.as_deref()?.to_owned()));
            }
            Some(row)
        };
        let is_numbered = |(number, order): (usize, &Order)| {
            order.end_to_end_id.as_ref().is_some_and(|id| id.as_str().parse() == Ok(number))
        };
        let mut options = PaymentChecksRequest::default();
        options.file = true;
        options.layout_version = layout_version;
        options.run_is_generated = self.run.is_none();
        options.unique_references = input.has_unique_references();
        options.ids_are_row_numbers = !options.unique_references && (1..).zip(orders).all(is_numbered);
        // Nodes of release 0.4.0 refuse these fields.
        if (may_have_generated_ids || self.only_new) && knows_identities(payments.client).await? {
            options.ids_may_be_generated = may_have_generated_ids && !options.unique_references;
            options.repeats_earlier = self.only_new;
        }
        options.ignore = timing.replaced.iter().map(ToString::to_string).collect();
        let checker = Checker {
            client: payments.client,
            patience: Duration::from_secs(self.timeout),
            accepts_gaps: self.allow_similar,
        };
        let mut findings = checker.check_reviving(options.clone(), &row, revives).await?;
        if orders.iter().any(Order::is_deposit) {
            sealed::add_unsealed_payments(checker, orders, &mut findings).await?;
            if let (Some(source), Some(secret), true) = (source, secret, layout_version >= Some(DOUBTS_SINCE)) {
                sealed::add_overlapping_payments(
                    checker,
                    (orders, &row),
                    (source, secret),
                    &options.ignore,
                    &mut findings,
                )
                .await?;
            }
            let untagged = |place: usize| {
                let mut row = row(place)?;
                if let Some(order) = orders.get(place).filter(|order| order.is_deposit()) {
                    row.remittance = None;
                    row.order = Some(IdText(order.id.clone()));
                    row.end_to_end_id = order.end_to_end_id.as_ref().map(ToString::to_string);
                }
                Some(row)
            };
            let is_open = |place: usize| {
                let is_undeclared = |order: &Order| order.is_deposit() && order.identity().is_none();
                orders.get(place).is_some_and(is_undeclared) && !findings.used.contains(&place)
            };
            if (0..orders.len()).any(is_open) && knows_identities(payments.client).await? {
                let without_ids = |place: usize| {
                    let mut row = row(place)?;
                    if is_open(place) {
                        crate::duplicates::blinded::remove_ids(&mut row);
                    }
                    Some(row)
                };
                let found = checker.check(&options, &without_ids).await?;
                sealed::add_blinded_payments(orders, &mut findings, found);
            }
            sealed::reconsider(orders, &mut findings, checker.check(&options, &untagged).await?);
        }
        for (place, check) in &mut findings.checks {
            let is_asked = check.status == Status::Resembles && check.reason == Some(Reason::Reference);
            if is_asked
                && check.since_layout != Some(DOUBTS_SINCE)
                && (has_unread_invoices || row(*place).is_some_and(|row| may_be_next_payday(&row, check)))
            {
                // Only a person can tell whether this is the same payment.
                check.reason = Some(Reason::Amount);
            }
        }
        Ok(findings)
    }
}
