//! What the instructions of all families share while one transaction runs: its accounts, holdings, signers and expiries.
//!
//! - the signers were checked before any instruction runs;
//! - each instruction checks in this order: existence, identity (order keys, refund numbers), status, form, freezes, funds,
//!   overflow; the first fault is the refusal;
//! - what an instruction wrote before it refuses is undone with the whole transaction.

pub(crate) mod approvals;
pub(crate) mod authority;
mod delivery;
pub(crate) mod expiry;
pub(crate) mod holding;
pub(crate) mod movements;
pub(crate) mod officers;
pub(crate) mod orders;
pub(crate) mod payment_code;
pub(crate) mod policy;
mod record;
pub(crate) mod restricted;
pub(crate) mod returns;
pub(crate) mod rights;
pub(crate) mod signers;
pub(crate) mod staff;
mod supply;

use crate::context::BlockContext;
use crate::state::{Overlay, Unreadable};
use expiry::is_over;
use syndic_types::account::{AccountId, FreezeGrade};
use syndic_types::asset::AssetCode;
use syndic_types::codec::List;
use syndic_types::families::payment::Failure;
use syndic_types::families::{idempotency, payout};
use syndic_types::genesis::Parameters;
use syndic_types::instruction::Actor;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Amount;
use syndic_types::numbers::Timestamp;
use syndic_types::protocol::ProtocolConfig;
use syndic_types::receipt::{Event, EventKind};
use syndic_types::receipt::{Posting, RefusalReason};
use syndic_types::signature::PublicKey;
use syndic_types::state::{AccountState, AccountStatus, AssetState, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

/// Why an instruction stops.
#[derive(Debug)]
pub(crate) enum Stop {
    /// The ledger refuses it.
    Refused(RefusalReason),
    /// The host could not read.
    Unreadable,
}

impl From<RefusalReason> for Stop {
    fn from(reason: RefusalReason) -> Self {
        Self::Refused(reason)
    }
}

impl From<Unreadable> for Stop {
    fn from(_: Unreadable) -> Self {
        Self::Unreadable
    }
}

/// One transaction while its instructions run.
pub(crate) struct Execution<'o, 'a> {
    pub(crate) overlay: &'o mut Overlay<'a>,
    pub(crate) now: Timestamp,
    /// The epoch of the block, and the rules that are in force there.
    pub(crate) moment: BlockContext,
    pub(crate) config: &'static ProtocolConfig,
    /// The parameters at the start of the transaction.
    pub(crate) parameters: Parameters,
    pub(crate) transaction: TransactionId,
    /// The place of the instruction that runs.
    pub(crate) instruction: u8,
    /// All of the transaction.
    pub(crate) instructions: &'o [Instruction],
    pub(crate) postings: Vec<Posting>,
    pub(crate) events: Vec<Event>,
    /// Accounts in whose history the transaction shows though they neither act nor have postings.
    pub(crate) concerned: Vec<AccountId>,
    /// Expiring points that were debited and are not credited yet, with their expiry.
    in_transit: Vec<(AssetCode, Timestamp, Amount)>,
    /// The actors whose keys the transaction has replaced.
    rekeyed: Vec<Actor>,
    /// What agreements, contracts, cycles and distributions have computed, in steps of about one transfer.
    pub(crate) work: u64,
    /// What the signer of the present instruction gave up of a reservation in its favour.
    pub(crate) forgone: Option<(AssetCode, Amount)>,
    /// What the signer of the present instruction promised to pay without reserving it, or collected from a payer.
    pub(crate) promised: Vec<(AssetCode, Amount)>,
    /// The restricted key that is charged for the present instruction.
    pub(crate) spender: Option<PublicKey>,
    /// Set if the transaction executes a request that an officer with daily limits approved.
    approvers: Option<officers::Approvers>,
}

/// An account that exists, and whether it can act.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Standing {
    pub(crate) account: AccountId,
    is_closed: bool,
    frozen: Option<FreezeGrade>,
}

impl Standing {
    /// Refuses a closed account.
    pub(crate) const fn not_closed(self) -> Result<Self, RefusalReason> {
        if self.is_closed { Err(RefusalReason::AccountClosed(self.account)) } else { Ok(self) }
    }

    /// Refuses an account that is frozen in either grade: nothing leaves it, and its holder begins nothing.
    pub(crate) const fn may_act(self) -> Result<Self, RefusalReason> {
        match self.frozen {
            Some(grade) => Err(RefusalReason::AccountFrozen { account: self.account, grade }),
            None => Ok(self),
        }
    }

    /// Refuses an account whose open offers and gifts can't be taken.
    pub(crate) const fn may_be_taken_from(self, config: &ProtocolConfig) -> Result<Self, RefusalReason> {
        if config.freeze_stops_offers_and_gifts { self.may_act() } else { self.may_receive() }
    }

    /// Refuses an account in which nothing moves.
    pub(crate) const fn may_receive(self) -> Result<Self, RefusalReason> {
        match self.frozen {
            Some(grade @ FreezeGrade::HoldAll) => Err(RefusalReason::AccountFrozen { account: self.account, grade }),
            Some(FreezeGrade::HoldNew) | None => Ok(self),
        }
    }
}

impl<'o, 'a> Execution<'o, 'a> {
    /// Before the first instruction of a transaction.
    pub(crate) fn new(
        overlay: &'o mut Overlay<'a>,
        moment: BlockContext,
        transaction: TransactionId,
        instructions: &'o [Instruction],
    ) -> Result<Self, Unreadable> {
        Ok(Self {
            parameters: overlay.parameters()?.ok_or(Unreadable)?.parameters,
            overlay,
            now: moment.now,
            moment,
            config: ProtocolConfig::for_version(moment.protocol),
            transaction,
            instructions,
            instruction: 0,
            // Most instructions make one payment.
            postings: Vec::with_capacity(instructions.len().saturating_mul(2)),
            events: Vec::new(),
            concerned: Vec::new(),
            in_transit: Vec::new(),
            rekeyed: Vec::new(),
            work: 0,
            forgone: None,
            promised: Vec::new(),
            spender: None,
            approvers: None,
        })
    }

    /// Runs a part of an instruction that takes effect as a whole, or fails without stopping the transaction. Parts do not nest.
    pub(crate) fn attempt<T, E>(&mut self, part: impl FnOnce(&mut Self) -> Result<T, E>) -> Result<T, E> {
        let lengths = (self.postings.len(), self.events.len(), self.concerned.len());
        self.overlay.save();
        let result = part(self);
        self.overlay.end_savepoint(result.is_ok());
        if result.is_err() {
            self.postings.truncate(lengths.0);
            self.events.truncate(lengths.1);
            self.concerned.truncate(lengths.2);
            self.in_transit.clear();
        }
        result
    }

    /// Counts work against the block's budget, whatever becomes of the transaction.
    pub(crate) const fn add_work(&mut self, steps: usize) {
        self.work = self.work.saturating_add(steps as u64);
    }

    /// Whether no instruction follows the present one.
    pub(crate) fn is_last(&self) -> bool {
        usize::from(self.instruction).saturating_add(1) >= self.instructions.len()
    }

    /// The instruction before the present one.
    pub(crate) fn previous(&self) -> Option<&'o Instruction> {
        self.instructions.get(usize::from(self.instruction).checked_sub(1)?)
    }

    /// Adds an event of the present instruction to the receipt.
    pub(crate) fn emit(&mut self, kind: EventKind) {
        self.events.push(Event { instruction: self.instruction, kind });
    }

    /// What ends does so for as long as order keys are remembered, at most.
    pub(crate) fn check_deadline(&self, time: Timestamp) -> Result<(), RefusalReason> {
        if is_over(time, self.now) {
            return Err(RefusalReason::TimePassed { time, now: self.now });
        }
        let latest = self.now.saturating_add(self.parameters.order_retention);
        if time > latest { Err(RefusalReason::TimeTooFar { time, latest }) } else { Ok(()) }
    }

    /// The id of what the present instruction pays.
    pub(crate) const fn payment_id(&self) -> PaymentId {
        PaymentId { transaction: self.transaction, instruction: self.instruction }
    }

    pub(crate) fn standing(&mut self, account: AccountId) -> Result<Standing, Stop> {
        let state = self.overlay.account(account)?.ok_or(RefusalReason::NoAccount(account))?;
        let (is_closed, frozen) = match &state.status {
            AccountStatus::Active => (false, None),
            AccountStatus::Frozen { grade, reason: _ } => (false, Some(*grade)),
            AccountStatus::Closed => (true, None),
        };
        Ok(Standing { account, is_closed, frozen })
    }

    pub(crate) fn existing_asset(&mut self, asset: AssetCode) -> Result<&AssetState, Stop> {
        Ok(self.overlay.asset(asset)?.ok_or(RefusalReason::NoAsset(asset))?)
    }

    /// Changes an account that exists.
    pub(crate) fn change_account(
        &mut self,
        account: AccountId,
        change: impl FnOnce(&mut AccountState),
    ) -> Result<(), Stop> {
        let mut state = self.overlay.account(account)?.ok_or(RefusalReason::NoAccount(account))?.clone();
        change(&mut state);
        Ok(self.overlay.set(StateKey::Account(account), Some(StateValue::Account(state)))?)
    }
}

/// The outcome of a payment whose refusal does not stop its transaction.
pub(crate) fn attempted(outcome: Result<(), Stop>) -> Result<Result<(), Failure>, Unreadable> {
    let reason = match outcome {
        Ok(()) => return Ok(Ok(())),
        Err(Stop::Unreadable) => return Err(Unreadable),
        Err(Stop::Refused(reason)) => reason,
    };
    #[expect(clippy::wildcard_enum_match_arm, reason = "a payment has only a few of all refusals")]
    Ok(Err(match reason {
        RefusalReason::NoAccount(account) => Failure::NoAccount(account),
        RefusalReason::AccountClosed(account) => Failure::Closed(account),
        RefusalReason::AccountFrozen { account, .. } | RefusalReason::HoldingFrozen { account, .. } => {
            Failure::Frozen(account)
        }
        RefusalReason::Short { .. } => Failure::InsufficientFunds,
        RefusalReason::OrderRepeated(payment) => Failure::OrderRepeated(payment.transaction),
        RefusalReason::Payout(payout::Refusal::OrderPending(by)) => Failure::OrderPending(by),
        RefusalReason::Idempotency(idempotency::Refusal::IdentityPaid(first)) => Failure::IdentityPaid(first),
        _ => Failure::NotAllowed,
    }))
}

/// Whether a check passed. An unreadable state is no answer.
pub(crate) fn passes(check: Result<(), Stop>) -> Result<bool, Unreadable> {
    attempted(check).map(|outcome| outcome.is_ok())
}

/// Refuses to move nothing.
pub(crate) const fn not_zero(amount: Amount) -> Result<(), RefusalReason> {
    if amount.is_zero() { Err(RefusalReason::AmountZero) } else { Ok(()) }
}

/// A list of items that are known to fit.
pub(crate) fn listed<T, const MAX: usize>(items: impl IntoIterator<Item = T>) -> List<T, MAX> {
    List::try_from(items.into_iter().take(MAX).collect::<Vec<_>>()).unwrap_or_default()
}
