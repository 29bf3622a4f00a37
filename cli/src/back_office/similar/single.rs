//! The check of one payment, for every command that pays without a file.
//!
//! A payment with neither an order key nor an end-to-end id has nothing to be recognised by, and is never stopped.

use super::earlier::{Earlier, Question, is_unavailable, wait_until_current};
use super::spelling::{date_parts, fold, is_mangled, may_be_converted, reference};
use super::{RESTORE, incomplete, refusal, returned_text};
use crate::clock::now;
use crate::context::AssetBook;
use crate::submission::acting::SigningArguments;
use crate::submission::approving;
use crate::submission::retrying::{first_use, instructions_of, used};
use crate::terminal::failure::Failure;
use crate::terminal::output;
use std::collections::BTreeSet;
use std::time::Duration;
use syndic_client::api::payment_check::{KeyToCheck, RECENT_PERIOD};
use syndic_client::api::text::{AccountText, IdText};
use syndic_client::client::Client;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::payment_order::remittance_digest;
use syndic_types::families::standing_order;
use syndic_types::instruction::{Actor, Instruction, Order};
use syndic_types::numbers::Amount;
use syndic_types::transaction::TransactionId;

/// A payment that a command is about to make.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Single<'a> {
    /// The account that signs. For a direct debit that is the creditor.
    pub(crate) payer: AccountId,
    /// The other side; none if the ledger chooses the payees. For a direct debit that is the debtor.
    pub(crate) payee: Option<AccountId>,
    /// For a direct debit: the account that is credited.
    pub(crate) credited: Option<AccountId>,
    /// The asset that the payee receives.
    pub(crate) asset: AssetCode,
    /// None if the ledger chooses the amount.
    pub(crate) amount: Option<Amount>,
    /// Its order key.
    pub(crate) order: Option<&'a Order>,
    /// Its end-to-end id, or the reference that becomes one.
    pub(crate) end_to_end_id: Option<&'a str>,
    pub(crate) remittance: Option<&'a str>,
}

impl Single<'_> {
    /// Stops the payment if it looks like an earlier one. A retry is not stopped by its own first attempt, because
    /// the ledger answers it with the first outcome.
    pub(crate) async fn check(
        &self,
        client: &Client,
        assets: &AssetBook,
        signing: &SigningArguments,
    ) -> Result<(), Failure> {
        let has_reference = self.end_to_end_id.and_then(reference).is_some();
        if (self.order.is_none() && !has_reference)
            || first_use(client, signing.idempotency_key.as_ref()).await?.is_some()
            || is_submitted(client, self.payer, signing).await?
        {
            return Ok(());
        }
        if let Some(order) = self.order.filter(|order| is_mangled(order.id.as_str())) {
            return Err(refusal(
                &format!("the order id {:?} looks mangled by a spreadsheet", order.id.as_str()),
                RESTORE,
            ));
        }
        // A key protects the payment from its own earlier attempts, which a node that is behind cannot see.
        if self.order.is_none() && signing.idempotency_key.is_none() && !signing.is_idempotent && !signing.is_repeat() {
            wait_until_current(client, Duration::from_secs(signing.timeout)).await?;
        }
        let run = self.order.map(|order| &order.run);
        let credited = self.credited.map(|account| (account, self.payer)).into_iter().collect();
        let question = Question { accounts: BTreeSet::from([self.payer]), credited, run };
        let is_relevant = |earlier: &Earlier| self.has_key_of(earlier) || self.repeats(earlier) || self.equals(earlier);
        let mut history = question.read(client, &is_relevant).await?;
        if history
            .payments
            .iter()
            .any(|earlier| self.has_key_of(earlier) && earlier.time.is_some() && !earlier.is_key_expired)
        {
            return Ok(());
        }
        for earlier in history.payments.iter().filter(|earlier| self.repeats(earlier)) {
            if may_be_first_attempt(client, signing, earlier.transaction).await? {
                return Ok(());
            }
        }
        // Another spelling of a returned payment's own id is not a new id.
        let own_id = self.order.map(|order| fold(order.id.as_str()));
        let is_replaced = |earlier: &&Earlier| {
            self.repeats(earlier) && !(earlier.is_of_run && earlier.id.as_deref().map(fold) == own_id)
        };
        let replaced = history.payments.iter().filter(is_replaced).filter_map(Earlier::payment).collect();
        for returned in history.take_returned(client, replaced).await {
            output::note(format_args!("warning: {}", returned_text(&returned, assets)));
        }
        // A payment that has this key is pending here, or its key has expired.
        if let Some(earlier) = history.payments.iter().find(|earlier| self.repeats(earlier) || self.has_key_of(earlier))
        {
            // A node of an older release cannot look an idempotency key up.
            if let Some(key) = signing.idempotency_key.clone()
                && instructions_of(client, earlier.transaction).await?.contains(&Instruction::from(key))
            {
                return Ok(());
            }
            let name =
                self.order.map_or_else(|| "this payment".to_owned(), |order| format!("order {:?}", order.id.as_str()));
            let same = match &earlier.approval {
                Some(request) => format!(
                    "have that request approved, or reject it first (`{}` shows it)",
                    approving::command_for("show", Actor::Account(earlier.account), request)
                ),
                None if earlier.is_stored() => {
                    "let the stored file pay it, or cancel that file first with `syndic scheduled cancel`".to_owned()
                }
                None => "nothing is left to do".to_owned(),
            };
            let hint =
                format!("if it is the same payment, {same}; add --allow-similar only if it is an additional one");
            return Err(refusal(&format!("{name} looks like {}", earlier.text(assets)), &hint));
        }
        // A retry must get its outcome from any node.
        if let Some(gap) = history.gap.as_ref().filter(|_| !signing.is_repeat()) {
            return Err(incomplete(gap));
        }
        if let Some(earlier) = history.payments.iter().find(|earlier| self.equals(earlier)) {
            output::note(format_args!("warning: the same payee, amount and texts as {}", earlier.text(assets)));
        }
        Ok(())
    }

    fn has_money_of(&self, earlier: &Earlier) -> bool {
        self.payee.is_none_or(|payee| payee == earlier.counterparty)
            && self.asset == earlier.asset
            && self.amount.is_none_or(|amount| amount.get() == earlier.amount)
    }

    /// Whether an earlier payment has this very order key. The ledger then decides.
    fn has_key_of(&self, earlier: &Earlier) -> bool {
        self.order.is_some_and(|order| earlier.id_in(order.run.as_str()) == Some(order.id.as_str()))
    }

    /// Whether an earlier payment under another key is probably this one.
    pub(super) fn repeats(&self, earlier: &Earlier) -> bool {
        if self.has_key_of(earlier) {
            return false;
        }
        let (own_id, is_money_same) = (self.order.map(|order| order.id.as_str()), self.has_money_of(earlier));
        if let (Some(own), Some(other), true) = (own_id, earlier.id.as_deref(), earlier.is_of_run) {
            // Two different dates are two orders; a date beside another kind of id may be a conversion.
            let is_converted = may_be_converted(own) != (is_mangled(other) || may_be_converted(other))
                || date_parts(own).is_some_and(|date| Some(date) == date_parts(other));
            if fold(own) == fold(other) || (is_money_same && is_converted) {
                return true;
            }
        }
        if !is_money_same {
            return false;
        }
        let (own, other) =
            (self.end_to_end_id.and_then(reference), earlier.end_to_end_id.as_deref().and_then(reference));
        (own.is_some() && (own == other || own == earlier.id.as_deref().map(fold)))
            || (other.is_some() && other == own_id.map(fold))
    }

    /// Whether another order of the run, or this id in another run, has all the same details.
    pub(super) fn equals(&self, earlier: &Earlier) -> bool {
        self.order.is_some_and(|order| earlier.is_of_run || earlier.id.as_deref() == Some(order.id.as_str()))
            && !self.has_key_of(earlier)
            && self.has_money_of(earlier)
            && self.end_to_end_id == earlier.end_to_end_id.as_deref()
            && remittance_digest(self.remittance) == earlier.remittance
    }
}

/// Whether a transaction has the reference and the signers of a retry, or the node no longer knows them.
async fn may_be_first_attempt(
    client: &Client,
    signing: &SigningArguments,
    transaction: TransactionId,
) -> Result<bool, Failure> {
    let Some(given) = signing.reference.as_deref().filter(|_| signing.is_repeat()) else { return Ok(false) };
    let signers: BTreeSet<String> = signing.signers()?.iter().map(ToString::to_string).collect();
    let content = client.transaction(transaction, None, Duration::ZERO).await?.content;
    Ok(content.is_none_or(|content| {
        content.reference.eq_ignore_ascii_case(given) && signers == content.signers.into_iter().collect::<BTreeSet<_>>()
    }))
}

/// Whether the owner already has a request under the command's `--for-approval` reference. A reference serves once, so
/// the command then submits nothing.
pub(crate) async fn is_submitted(
    client: &Client,
    owner: AccountId,
    signing: &SigningArguments,
) -> Result<bool, Failure> {
    let Some(Ok(name)) = signing.for_approval.as_deref().map(approving::reference) else { return Ok(false) };
    match client.approval(Actor::Account(owner), &name).await {
        Ok(_) => Ok(true),
        Err(error) if is_unavailable(&error) => Ok(false),
        Err(error) => Err(error.into()),
    }
}

/// Stops a new standing order whose first payment, due within five days, looks like a payment of the last five days.
pub(crate) async fn check_standing_order(
    client: &Client,
    assets: &AssetBook,
    signing: &SigningArguments,
    (order, terms): (&standing_order::StandingOrderId, &standing_order::Terms),
    allow_similar: bool,
) -> Result<(), Failure> {
    if allow_similar || terms.first >= now().saturating_add(RECENT_PERIOD) {
        return Ok(());
    }
    let (payer, reference) = (AccountText(order.payer), IdText(order.reference.clone()));
    let key = KeyToCheck::StandingOrder { payer, reference, terms: terms.into(), dates: None };
    // The ledger refuses a reference that is in use. With a later first date, an order that has ended would pay again.
    if used(client, key).await?.is_some() {
        return Ok(());
    }
    let payment = Single {
        payer: order.payer,
        payee: Some(terms.payee),
        credited: None,
        asset: terms.asset,
        amount: Some(terms.amount),
        order: None,
        end_to_end_id: Some(order.reference.as_str()),
        remittance: Some(terms.remittance.as_str()),
    };
    payment.check(client, assets, signing).await
}
