//! What accounts of the shared ledger send to the bank's customers.
//!
//! - a deposit is accepted or rejected on the shared ledger, once. Answering books nothing;
//! - only the ledger's numbered deliveries are booked, and progress never passes one that is not;
//! - a gateway of release 0.3.0 would skip them, so no deposit is answered before a bookmark has stopped such gateways.

use super::book::difference;
use super::review::Source;
use super::{Engine, VALIDITY_MILLISECONDS};
use crate::books::{DEPOSIT_LANE, Outcome, PENDING};
use crate::fault::Fault;
use crate::screening::{Direction, Screened};
use crate::shared::{ClosedBundle, Existing, Submitted, reason_of_refusal};
use std::collections::BTreeMap;
use syndic_client::api::name::NameMatch;
use syndic_client::interbank::direct::{Delivery, OpenDeposit, understates_collection};
use syndic_client::interbank::{Line, LineKind, OpenError, Party, Reason, Verdict, clean_text};
use syndic_types::account::AccountId;
use syndic_types::families::direct::{Instruction, Subject};
use syndic_types::families::directory::Location;
use syndic_types::families::interbank::Channel;
use syndic_types::instruction::PaymentId;
use syndic_types::numbers::Timestamp;

/// The most open deposits in memory. The others are listed again when there is room.
const DEPOSITS_MAX: usize = 4096;
/// How often a deposit that is held for review is looked at, in milliseconds.
const REVIEW_MILLISECONDS: u64 = 3000;

/// The deposits that wait for the bank's answer.
#[derive(Debug, Default)]
pub(super) struct Deposits {
    /// Each with the time of its next attempt.
    pub(super) open: BTreeMap<PaymentId, (OpenDeposit, Timestamp)>,
    is_listed: bool,
    /// How many found no room since the last listing began.
    dropped: u64,
    /// The number of the last delivery that was read.
    delivered: Option<u64>,
}

impl Deposits {
    pub(super) fn add(&mut self, deposit: OpenDeposit) {
        if self.open.len() < DEPOSITS_MAX {
            self.open.entry(deposit.id).or_insert((deposit, Timestamp::ZERO));
        } else {
            self.dropped += 1;
        }
    }

    pub(super) fn needs_listing(&self) -> bool {
        !self.is_listed || (self.dropped > 0 && self.open.len() <= DEPOSITS_MAX / 2)
    }

    /// Checks that no delivery is missing before this one.
    pub(super) fn check_order(&mut self, number: u64) -> Result<(), Fault> {
        if self.delivered.replace(number).is_some_and(|earlier| earlier.saturating_add(1) != number) {
            return Err(Fault::stopped(format!(
                "the node left out a delivery before number {number}; check the node's history and the scope of the \
                 gateway's credential"
            )));
        }
        Ok(())
    }
}

impl Engine {
    pub(super) async fn list_deposits(&self) -> Result<(), Fault> {
        let dropped = self.with(|state| state.deposits.dropped);
        let listed = self.parts.shared.open_deposits().await?;
        self.with(|state| {
            state.deposits.is_listed = true;
            state.deposits.dropped -= dropped;
            listed.into_iter().for_each(|deposit| state.deposits.add(deposit));
        });
        Ok(())
    }

    pub(super) async fn answer_deposit(&self, id: PaymentId) -> Result<(), Fault> {
        let Some((deposit, _)) = self.with(|state| state.deposits.open.get(&id).copied()) else { return Ok(()) };
        let (verdict, line) = match self.read_deposit(deposit).await? {
            Ok(line) => (self.judge_deposit(deposit, line.clone()).await?, Some(line)),
            Err(reason) => (Verdict::Rejected(reason), None),
        };
        let now = self.now();
        if verdict == Verdict::Rejected(PENDING) {
            self.with(|state| match state.deposits.open.get_mut(&id) {
                Some((_, due_at)) if now < deposit.expires => *due_at = now.saturating_add(REVIEW_MILLISECONDS),
                _ => _ = state.deposits.open.remove(&id),
            });
            return Ok(());
        }
        self.verify_witness().await?;
        let mut refusal = self.close_deposit(deposit, line.as_ref(), verdict).await?;
        if let Some((reason, message)) = refusal.as_ref().filter(|_| verdict == Verdict::Accepted) {
            tracing::warn!("rejecting deposit {id} with {reason}: {message}");
            refusal = self.close_deposit(deposit, line.as_ref(), Verdict::Rejected(*reason)).await?;
        }
        if let Some((_, message)) = refusal {
            return Err(Fault::unavailable(format!("the shared ledger refused the rejection: {message}")));
        }
        self.with(|state| state.deposits.open.remove(&id));
        Ok(())
    }

    /// A deposit's line, or the reason to reject it unread.
    async fn read_deposit(&self, deposit: OpenDeposit) -> Result<Result<Line, Reason>, Fault> {
        let (channel, membership) = (deposit.channel(), &self.settings.membership);
        if channel.from != self.bank() && !membership.other_banks.contains(&channel.from) {
            return Ok(Err(Reason::RC01));
        }
        if !membership.currencies.contains_key(&channel.currency) {
            return Ok(Err(Reason::AM03));
        }
        let sealed = self.direct_instruction(deposit.sealed).await?;
        let line = deposit.open(self.chain()?, &sealed, &self.parts.keys);
        if matches!(line, Err(OpenError::NoKey)) {
            // A gateway that lacks the published key leaves the deposit to another.
            self.own_key().await?;
        }
        // Clients of release 0.4.0 declare too little, which would let a restricted key exceed its daily limit.
        if line.as_ref().is_ok_and(|line| understates_collection(&sealed, line))
            && !self.parts.shared.has_own_signers(deposit.sealed.transaction, deposit.payer).await?
        {
            return Ok(Err(Reason::FF01));
        }
        Ok(match line {
            Ok(line) => Ok(self.with_payers_label(&line).await?.unwrap_or(line)),
            Err(error) => Err(error.reason()),
        })
    }

    async fn shared_account(&self, account: AccountId) -> Result<Option<Existing>, Fault> {
        Ok(self.parts.shared.existing(&[account].into()).await?.remove(&account))
    }

    /// A payment that gives no payer's name, with the label of the payer's account if that has one.
    async fn with_payers_label(&self, line: &Line) -> Result<Option<Line>, Fault> {
        if line.kind != LineKind::Payment || !line.payer.name.as_str().is_empty() || !line.details.attachment.is_empty()
        {
            return Ok(None);
        }
        let payer = self.shared_account(line.payer.account).await?;
        let label = payer.filter(|found| !found.label.is_empty() && !found.facts.has_moved).map(|found| found.label);
        Ok(label.map(|label| Line { payer: Party { name: clean_text(&label), ..line.payer.clone() }, ..line.clone() }))
    }

    async fn judge_deposit(&self, deposit: OpenDeposit, line: Line) -> Result<Verdict, Fault> {
        let channel = Channel { lane: DEPOSIT_LANE, ..deposit.channel() };
        if line.kind == LineKind::Enquiry {
            return self.judge_enquiry(line).await;
        }
        // A mandate names its creditor only by id, so it may have been granted to the id's other holder.
        if line.kind == LineKind::Pull {
            let creditor = self.shared_account(deposit.payer).await?.map(|found| found.facts);
            if self.parts.shared.directory().await?.locate(deposit.payer, creditor) != Location::Shared {
                return Ok(Verdict::Rejected(Reason::AG01));
            }
        }
        self.judge_payments(Source::Deposit(deposit.expires), channel, &[line]).await?.pop().ok_or_else(unchecked)
    }

    /// Its payer has a limit of its own, so one account cannot use up that of its bank.
    async fn judge_enquiry(&self, line: Line) -> Result<Verdict, Fault> {
        let payer = line.payer.account;
        let (result, reason) = self.parts.books.confirm(&[line]).await?.pop().ok_or_else(unchecked)?;
        let (now, settings) = (self.now(), &self.settings);
        let is_allowed = self.with(|state| {
            state.enquiries.admit_account(payer, result, settings.enquiries_per_customer, now)
                && state.enquiries.admit(payer.institution, result, settings.enquiries_per_bank, now)
        });
        Ok(if is_allowed { Verdict::Answered(result, reason) } else { Verdict::Rejected(Reason::AG01) })
    }

    /// Returns the refusal, unless the deposit is now closed or has expired.
    async fn close_deposit(
        &self,
        deposit: OpenDeposit,
        line: Option<&Line>,
        verdict: Verdict,
    ) -> Result<Option<(Reason, String)>, Fault> {
        let code = match &verdict {
            Verdict::Accepted => None,
            Verdict::Rejected(reason) | Verdict::Answered(NameMatch::NotAvailable, Some(reason)) => {
                Some(reason.as_str())
            }
            Verdict::Answered(NameMatch::Match, _) => Some("MTCH"),
            Verdict::Answered(NameMatch::CloseMatch, _) => Some("CMTC"),
            Verdict::Answered(NameMatch::NoMatch, _) => Some("NMTC"),
            Verdict::Answered(NameMatch::NotAvailable, None) => Some("NOAP"),
        };
        let answer = match code.map(str::parse) {
            None => Instruction::Accept { deposit: deposit.id },
            Some(Ok(code)) => Instruction::Reject { deposit: deposit.id, code },
            Some(Err(_)) => return Err(Fault::stopped("a reason code is not a valid text")),
        };
        let valid_until = self.now().saturating_add(VALIDITY_MILLISECONDS);
        let Submitted::Refused { code, message } = self.parts.shared.submit(answer.into(), valid_until).await? else {
            if verdict != Verdict::Accepted && !deposit.amount.is_zero() {
                self.count_payments("incoming", "returned", 1);
            }
            if let (Some(line), Verdict::Rejected(_)) = (line, verdict) {
                // No deposit is repeated, whatever its reason.
                self.end_holds(deposit.currency, vec![(line, Outcome::Returned(Reason::MS03))]).await?;
            }
            return Ok(None);
        };
        match code.as_str() {
            "direct_deposit_closed" | "direct_deposit_expired" => Ok(None),
            // The node lags.
            "direct_no_deposit" => Err(Fault::Unavailable(message)),
            _ => Ok(Some((reason_of_refusal(&code), message))),
        }
    }

    pub(super) async fn delivered_line(&self, bundle: &ClosedBundle, delivery: Delivery) -> Result<Line, Fault> {
        let sealed = self.direct_instruction(delivery.sealed).await?;
        let line = delivery.line(self.chain()?, &sealed, &self.parts.keys);
        let mut line = line.map_err(|error| difference(bundle, &format!("{error}; check `sealing_key_files`")))?;
        if delivery.subject != Subject::Payment {
            line.remittance = self.parts.shared.words(delivery.at, &self.parts.keys).await?.unwrap_or_default();
        }
        let Some(named) = self.with_payers_label(&line).await? else { return Ok(line) };
        // The holder can have changed the label since the deposit was screened.
        let results =
            self.parts.screening.screen(Direction::Incoming, delivery.currency, std::slice::from_ref(&named)).await;
        let results =
            results.map_err(|error| Fault::unavailable(format!("cannot screen deposit {}: {error}", line.uetr)))?;
        Ok(if results == [Screened::Accept] { named } else { line })
    }

    /// Whether screening objects to a shared account's return, which waits while the hook is down.
    pub(super) async fn is_flagged(&self, delivery: Delivery, line: &Line) -> Result<bool, Fault> {
        let direction = Direction::Incoming;
        let results = self.parts.screening.screen(direction, delivery.currency, std::slice::from_ref(line)).await;
        let results =
            results.map_err(|error| Fault::unavailable(format!("cannot screen return {}: {error}", line.uetr)))?;
        let is_flagged = results != [Screened::Accept];
        if is_flagged {
            self.parts.metrics.screening_rejections.with_label_values(&[direction.label()]).inc();
            tracing::warn!("screening did not accept return {}, which is final: review it", line.uetr);
        }
        Ok(is_flagged)
    }

    async fn direct_instruction(&self, id: PaymentId) -> Result<Instruction, Fault> {
        let all = self.parts.shared.direct_instructions(id.transaction).await?;
        let found = all.into_iter().find_map(|(index, own)| (index == id.instruction).then_some(own));
        found.ok_or_else(|| Fault::unavailable(format!("the node does not show instruction {id}")))
    }
}

fn unchecked() -> Fault {
    Fault::unavailable("the books did not check the deposit")
}
