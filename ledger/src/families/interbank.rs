//! Interbank bundles: send, accept, reject and expire.
//!
//! - a channel takes each sequence number once, in order, and each bundle closes once;
//! - an acceptance settles exactly the total minus the rejected amounts, each of which is proved against the root;
//! - no freeze, pause, suspension or departure from the clearing stops an empty bundle or an expiry, so a sender can always
//!   learn that it may return its customers' payments.

mod charges;
mod checks;
mod history;

use super::{Class, Expiry, Family, HoldingKey, Profile, settlement};
use crate::checks::Rule;
use crate::execution::expiry::{Reservation, is_over};
use crate::execution::restricted::Need;
use crate::execution::signers::Signers;
use crate::execution::{Execution, Stop, listed};
use crate::state::{Overlay, Unreadable};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::{List, Text, Version};
use syndic_types::families::interbank::{
    Bookmark, Bundle, CODE_BYTES, Channel, ChannelState, Closing, Event, FIRST_SEQUENCE, Instruction, Key, LANES,
    LIFETIME_MAX, LINES_MAX, Mode, Refusal, RejectedLine, Sender, State, readers,
};
use syndic_types::families::restricted_key::Permission;
use syndic_types::families::sealed::{self, Note, SealingKey};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::receipt::{EventKind, Invariant, RefusalReason};
use syndic_types::state::{KeyPrefix, StateKey, StateValue};

pub(crate) struct Rules;

impl Family for Rules {
    type Instruction<'a> = &'a Instruction;
    type Expiry = Self;
    type Audit = checks::Auditor;
    type History = history::Replay;
    const INVARIANTS: &'static [(Invariant, Rule)] = &[(Invariant::FamilyRulesHold, checks::bundles_close_once)];
    const USES_WORK_BUDGET: bool = false;

    fn profile(instruction: &Instruction) -> Profile {
        let class = if matches!(instruction, Instruction::Send { .. }) { Class::Ordinary } else { Class::Releases };
        Profile { class, long_entry: None }
    }

    fn permission(_: &Instruction) -> Need {
        Need::Permission(Permission::Interbank)
    }

    fn authorise(instruction: &Instruction, signers: &mut Signers<'_, '_>) -> Result<(), Unreadable> {
        match *instruction {
            Instruction::Send { channel, .. } => authorise_bank(signers, channel.currency, channel.from),
            Instruction::Accept { channel, .. } | Instruction::Reject { channel, .. } => {
                authorise_bank(signers, channel.currency, channel.to)
            }
            Instruction::Expire { .. } => Ok(()),
        }
    }

    fn apply(instruction: &Instruction, execution: &mut Execution<'_, '_>) -> Result<(), Stop> {
        match *instruction {
            Instruction::Send { channel, sequence, total, root, mode, expires, ref bookmark, ref note, ref body } => {
                let may_be_own = note.is_none() && execution.config.direct_payments;
                check_form((channel.from != channel.to || may_be_own) && channel.lane < LANES)?;
                check_form(match note {
                    Some(_) => !body.is_empty(),
                    None => body.is_empty() && total.is_zero() && root == Digest::ZERO,
                })?;
                let (sent, currency) = (execution.payment_id(), channel.currency);
                let payer = execution.enter_sender(currency, channel.from)?;
                let bundle = Bundle { version: Version, sent, payer, currency, total, root, mode, expires };
                execution.send_bundle((channel, sequence), bundle, bookmark, note.as_ref())
            }
            Instruction::Accept { channel, sequence, ref rejected, ref note } => {
                execution.accept_bundle((channel, sequence), rejected, note.as_ref())
            }
            Instruction::Reject { channel, sequence, ref code } => {
                let is_allowed = |byte: u8| byte.is_ascii_uppercase() || byte.is_ascii_digit();
                check_form(code.as_str().len() == CODE_BYTES && code.as_str().bytes().all(is_allowed))?;
                let bundle = execution.open_bundle((channel, sequence))?;
                let end = End { code: Some(code.clone()), ..End::unpaid(Closing::Rejected) };
                execution.close_bundle((channel, sequence), bundle, end)
            }
            Instruction::Expire { channel, sequence } => {
                let bundle = execution.open_bundle((channel, sequence))?;
                if !is_over(bundle.expires, execution.now) {
                    return Err(refused(Refusal::NotExpired(bundle.expires)));
                }
                execution.close_bundle((channel, sequence), bundle, End::unpaid(Closing::Expired))
            }
        }
    }
}

/// A channel and a sequence number.
type BundleId = (Channel, u64);

/// How a bundle ends.
struct End {
    closing: Closing,
    /// The part of the total that was paid or queued.
    settled: Amount,
    rejected: List<u8, LINES_MAX>,
    code: Option<Text<CODE_BYTES>>,
    obligation: Option<u64>,
}

impl End {
    const fn unpaid(closing: Closing) -> Self {
        Self { closing, settled: Amount::ZERO, rejected: List::new(), code: None, obligation: None }
    }
}

const fn refused(refusal: Refusal) -> Stop {
    Stop::Refused(RefusalReason::Interbank(refusal))
}

const fn check_form(is_valid: bool) -> Result<(), Stop> {
    if is_valid { Ok(()) } else { Err(refused(Refusal::Malformed)) }
}

/// The last settlement account of a bank that has sent a bundle in the currency.
pub(super) fn sender_account(
    overlay: &mut Overlay<'_>,
    currency: AssetCode,
    bank: InstitutionCode,
) -> Result<Option<AccountId>, Unreadable> {
    let stored = overlay.interbank(Key::Sender(currency, bank))?;
    Ok(if let Some(State::Sender(sender)) = stored { Some(sender.account) } else { None })
}

/// Requires the keys of a bank's settlement account. Whatever would move money also checks that the bank is still a member.
fn authorise_bank(signers: &mut Signers<'_, '_>, currency: AssetCode, bank: InstitutionCode) -> Result<(), Unreadable> {
    match sender_account(signers.overlay, currency, bank)? {
        Some(account) => signers.account(account),
        None => settlement::authorise_member(signers, currency, bank),
    }
}

/// A bundle's total minus its rejected lines.
fn accepted_amount(bundle: &Bundle, rejected: &[RejectedLine]) -> Result<Amount, Stop> {
    let (mut left, mut previous) = (bundle.total, None);
    for line in rejected {
        if previous.replace(line.index) >= Some(line.index) {
            return Err(refused(Refusal::LineRepeated(line.index)));
        }
        if !line.is_proved_by(bundle.root) {
            return Err(refused(Refusal::LineNotProved(line.index)));
        }
        left = left.minus(line.amount).ok_or(refused(Refusal::RejectedAboveTotal))?;
    }
    Ok(left)
}

impl Execution<'_, '_> {
    fn put_interbank(&mut self, key: Key, state: Option<State>) -> Result<(), Stop> {
        Ok(self.overlay.set(StateKey::Interbank(key), state.map(|state| StateValue::Interbank(Box::new(state))))?)
    }

    fn put_sender(&mut self, currency: AssetCode, account: AccountId) -> Result<(), Stop> {
        let sender = State::Sender(Sender { version: Version, account });
        self.put_interbank(Key::Sender(currency, account.institution), Some(sender))
    }

    /// The account that sends for a bank. It is recorded with the bank's first bundle.
    fn enter_sender(&mut self, currency: AssetCode, bank: InstitutionCode) -> Result<AccountId, Stop> {
        if let Some(account) = sender_account(self.overlay, currency, bank)? {
            return Ok(account);
        }
        let account = self.member_account(currency, bank)?;
        self.put_sender(currency, account).map(|()| account)
    }

    /// Follows a bank that joins the clearing with an account. Before protocol 4 no bank has an entry.
    pub(super) fn move_sender(&mut self, currency: AssetCode, account: AccountId) -> Result<(), Stop> {
        match sender_account(self.overlay, currency, account.institution)? {
            Some(_) => self.put_sender(currency, account),
            None => Ok(()),
        }
    }

    fn channel_state(&mut self, channel: Channel) -> Result<ChannelState, Unreadable> {
        let stored = self.overlay.interbank(Key::Channel(channel))?;
        Ok(if let Some(State::Channel(state)) = stored { state.clone() } else { ChannelState::default() })
    }

    fn open_bundle(&mut self, (channel, sequence): BundleId) -> Result<Bundle, Stop> {
        if let Some(State::Bundle(bundle)) = self.overlay.interbank(Key::Bundle(channel, sequence))? {
            return Ok(*bundle);
        }
        let was_sent = (FIRST_SEQUENCE..self.channel_state(channel)?.next_sequence).contains(&sequence);
        Err(refused(if was_sent { Refusal::AlreadyClosed(sequence) } else { Refusal::NoBundle(sequence) }))
    }

    /// The receiver's present settlement account. The instruction will show in the histories of both banks' present or last
    /// accounts, which their gateways follow.
    fn concern_banks(&mut self, channel: Channel) -> Result<Option<AccountId>, Unreadable> {
        let clearing = settlement::clearing(self.overlay, channel.currency)?;
        let account_of = |bank| clearing.as_ref().and_then(|clearing| clearing.account_of(bank));
        for bank in [channel.from, channel.to] {
            let last = sender_account(self.overlay, channel.currency, bank)?;
            self.concerned.extend(account_of(bank).or(last));
        }
        Ok(account_of(channel.to))
    }

    pub(super) fn sealing_keys(&mut self, bank: InstitutionCode) -> Result<(SealingKey, Option<SealingKey>), Stop> {
        match self.overlay.get(StateKey::Sealed(sealed::Key(bank)))? {
            Some(StateValue::Sealed(state)) => Ok((state.key, state.auditor)),
            _ => Err(refused(Refusal::NoSealingKey(bank))),
        }
    }

    fn check_readers(&mut self, channel: Channel, note: &Note) -> Result<(), Stop> {
        let required = readers(self.sealing_keys(channel.from)?, self.sealing_keys(channel.to)?);
        let is_reader = |key: &SealingKey| note.envelopes.iter().any(|envelope| envelope.reader == *key);
        if note.envelopes.len() == required.len() && required.iter().all(is_reader) {
            Ok(())
        } else {
            Err(refused(Refusal::WrongReaders))
        }
    }

    /// Refuses an amount that the sender's settlement account could not pay the receiver's now, whatever its balance.
    fn check_payable(&mut self, channel: Channel, amount: Amount) -> Result<(), Stop> {
        let payer = self.member_account(channel.currency, channel.from)?;
        let payee = self.member_account(channel.currency, channel.to)?;
        self.parties((payer, payee), channel.currency, amount)?;
        self.check_payee(payee, channel.currency)
    }

    /// A bundle without a note is empty.
    fn send_bundle(
        &mut self,
        id @ (channel, sequence): BundleId,
        bundle: Bundle,
        bookmark: &Bookmark,
        note: Option<&Note>,
    ) -> Result<(), Stop> {
        let mut state = self.channel_state(channel)?;
        if sequence != state.next_sequence {
            return Err(refused(Refusal::WrongSequence(state.next_sequence)));
        }
        // A channel has fewer than 2^64 bundles.
        state.next_sequence = sequence.saturating_add(1);
        if let Some(note) = note {
            state.open.push(sequence).map_err(|_| refused(Refusal::ChannelFull))?;
            self.fund_bundle(channel, &bundle, note)?;
            self.put_interbank(Key::Bundle(channel, sequence), Some(State::Bundle(bundle)))?;
            self.note_bundle_charge(id, &bundle)?;
        }
        let previous_bookmark = std::mem::replace(&mut state.bookmark, bookmark.clone());
        let (Bundle { payer, total, root, mode, expires, .. }, accepted) = (bundle, state.accepted);
        self.put_interbank(Key::Channel(channel), Some(State::Channel(state)))?;
        let payee = self.concern_banks(channel)?;
        self.emit(EventKind::Interbank(Event::Sent {
            channel,
            sequence,
            payer,
            payee,
            total,
            root,
            mode,
            expires,
            previous_bookmark,
            bookmark: bookmark.clone(),
        }));
        if note.is_none() {
            self.emit_closed(id, bundle, End::unpaid(Closing::Empty), accepted)?;
        }
        Ok(())
    }

    /// Checks a bundle that has lines, and reserves the total of a gross one.
    fn fund_bundle(&mut self, channel: Channel, bundle: &Bundle, note: &Note) -> Result<(), Stop> {
        self.member_account(channel.currency, channel.from)?;
        self.member_account(channel.currency, channel.to)?;
        self.check_active(channel.from)?;
        self.check_active(channel.to)?;
        self.check_readers(channel, note)?;
        let (time, latest) = (bundle.expires, self.now.saturating_add(LIFETIME_MAX));
        if is_over(time, self.now) {
            return Err(RefusalReason::TimePassed { time, now: self.now }.into());
        }
        if time > latest {
            return Err(RefusalReason::TimeTooFar { time, latest }.into());
        }
        self.standing(bundle.payer)?.not_closed()?.may_act()?;
        if bundle.total.is_zero() {
            return Ok(());
        }
        self.check_payable(channel, bundle.total)?;
        match bundle.mode {
            Mode::Gross => self.reserve_for_payment(bundle.payer, channel.currency, bundle.total),
            Mode::Net => {
                self.promised.push((channel.currency, bundle.total));
                self.check_credit_line(channel.currency, (channel.from, channel.to), bundle.total)
            }
        }
    }

    fn accept_bundle(
        &mut self,
        id @ (channel, _): BundleId,
        rejected: &[RejectedLine],
        note: Option<&Note>,
    ) -> Result<(), Stop> {
        let bundle = self.open_bundle(id)?;
        if is_over(bundle.expires, self.now) {
            return Err(refused(Refusal::Expired(bundle.expires)));
        }
        let settled = accepted_amount(&bundle, rejected)?;
        if let Some(note) = note {
            self.check_readers(channel, note)?;
        }
        let obligation = if settled.is_zero() { None } else { self.settle_bundle(channel, &bundle, settled)? };
        let rejected = listed(rejected.iter().map(|line| line.index));
        self.close_bundle(id, bundle, End { closing: Closing::Accepted, settled, rejected, code: None, obligation })
    }

    /// Pays the accepted amount of a bundle, or queues it and gives the number of the obligation.
    fn settle_bundle(&mut self, channel: Channel, bundle: &Bundle, amount: Amount) -> Result<Option<u64>, Stop> {
        let Channel { currency, from, to, lane } = channel;
        self.check_active(from)?;
        self.check_active(to)?;
        match bundle.mode {
            Mode::Gross => {
                let payee = self.member_account(currency, to)?;
                self.pay_reserved((bundle.payer, payee), currency, amount).map(|()| None)
            }
            Mode::Net => {
                self.check_payable(channel, amount)?;
                let earlier = self.channel_state(channel)?.obligation;
                self.add_on_credit(currency, (from, to), amount, &format!("interbank/{lane}"), earlier).map(Some)
            }
        }
    }

    /// Releases what a bundle still reserves, and deletes it.
    fn close_bundle(&mut self, id @ (channel, sequence): BundleId, bundle: Bundle, end: End) -> Result<(), Stop> {
        if bundle.mode == Mode::Gross {
            self.release_to(bundle.payer, bundle.currency, bundle.total.saturating_sub(end.settled.get()))?;
        }
        let state = self.channel_state(channel)?;
        let accepted = state.accepted.saturating_add(u64::from(end.closing == Closing::Accepted));
        let open = listed(state.open.iter().copied().filter(|other| *other != sequence));
        let state = ChannelState { open, accepted, obligation: end.obligation.or(state.obligation), ..state };
        self.put_interbank(Key::Channel(channel), Some(State::Channel(state)))?;
        self.put_interbank(Key::Bundle(channel, sequence), None)?;
        self.end_bundle_charge(id, &bundle, end.settled)?;
        self.emit_closed(id, bundle, end, accepted)
    }

    fn emit_closed(
        &mut self,
        (channel, sequence): BundleId,
        bundle: Bundle,
        end: End,
        accepted: u64,
    ) -> Result<(), Stop> {
        let Bundle { sent, payer, total, root, mode, .. } = bundle;
        let End { closing, settled, rejected, code, obligation } = end;
        let payee = self.concern_banks(channel)?;
        // The sender may have joined with another account since.
        self.concerned.push(payer);
        self.emit(EventKind::Interbank(Event::Closed {
            channel,
            sequence,
            sent,
            payer,
            payee,
            total,
            root,
            mode,
            closing,
            settled,
            rejected,
            code,
            obligation,
            accepted,
        }));
        Ok(())
    }
}

impl Expiry for Rules {
    const RESERVATIONS: &'static [KeyPrefix] = &[KeyPrefix::Interbank];

    fn reservation(key: &StateKey, value: &StateValue) -> Option<Reservation> {
        let (&StateKey::Interbank(Key::Bundle(channel, sequence)), StateValue::Interbank(state)) = (key, value) else {
            return None;
        };
        let State::Bundle(bundle) = &**state else { return None };
        let (name, expire) = (format!("bundle {sequence} of {channel}"), Instruction::Expire { channel, sequence });
        Some(Reservation::at(bundle.expires, bundle.payer, name, expire.into()))
    }

    fn can_forget(_: &mut Overlay<'_>, _: StateKey, _: Timestamp) -> Result<bool, Unreadable> {
        Ok(false)
    }

    fn check_closing(_: &mut Overlay<'_>, _: AccountId) -> Result<(), Stop> {
        Ok(())
    }

    fn end_reservation(execution: &mut Execution<'_, '_>, key: StateKey, _: HoldingKey) -> Result<(), Stop> {
        let StateKey::Interbank(Key::Bundle(channel, sequence)) = key else { return Ok(()) };
        let bundle = execution.open_bundle((channel, sequence))?;
        execution.close_bundle((channel, sequence), bundle, End::unpaid(Closing::Cancelled))
    }
}

#[cfg(test)]
mod tests;
