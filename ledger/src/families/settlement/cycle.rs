//! Closing a cycle, and previewing one.
//!
//! - a member that is suspended, or whose account can't both pay and receive, is left out before netting, so a close never fails;
//! - all net positions move in one instruction. Net payers and net receivers are paired in the order of their codes.

use super::{change_bilateral, check_form, refused};
use crate::context::BlockContext;
use crate::execution::authority::administrator;
use crate::execution::expiry::is_over;
use crate::execution::{Execution, Stop, listed};
use crate::netting::{self, Participant};
use crate::state::{Overlay, StateRead, Unreadable};
use std::collections::BTreeMap;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Version;
use syndic_types::families::settlement::{
    Clearing, Event, Key, Member, Place, Position, Queued, REPORTS_KEPT, Refusal, Report, State,
};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Amount, Epoch, Timestamp};
use syndic_types::protocol::PROTOCOL_NEWEST;
use syndic_types::receipt::{EventKind, RefusalReason};
use syndic_types::transaction::TransactionId;

/// A member at a cut-off.
struct Seat {
    member: Member,
    queued: Vec<Queued>,
    position: Position,
}

/// What a cycle would do for a member if it closed now.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Forecast {
    /// Its queue and limits.
    pub member: Member,
    /// What it would pay and receive.
    pub position: Position,
    /// The available balance of its settlement account.
    pub liquidity: Amount,
    /// What it must add for all obligations to settle, if every other member does too.
    pub lacks: Amount,
    /// What it must add for its own queue to settle, if no other member adds anything.
    pub lacks_alone: Amount,
}

/// No member owes or is owed more than 64 bits.
fn amount(units: u128) -> Amount {
    Amount::new(u64::try_from(units).unwrap_or(u64::MAX))
}

const fn place_of(queued: &Queued) -> Place {
    Place { priority: queued.obligation.priority, number: queued.number }
}

/// What the open cycle of a currency would do now, for each member; none if it has no clearing.
///
/// # Errors
/// The state could not be read.
pub fn settlement_preview(
    state: &impl StateRead,
    now: Timestamp,
    currency: AssetCode,
) -> Result<Option<(Clearing, Vec<Forecast>)>, Unreadable> {
    let (mut overlay, moment) = (
        Overlay::new(state),
        BlockContext { now, epoch: Epoch::ZERO, protocol: PROTOCOL_NEWEST, randomness: Digest::ZERO },
    );
    let Some(clearing) = super::clearing(&mut overlay, currency)? else { return Ok(None) };
    let mut execution = Execution::new(&mut overlay, moment, TransactionId(Digest::ZERO), &[])?;
    let (seats, mut participants) = execution.net(currency, &clearing).map_err(|_| Unreadable)?;
    let all: Vec<usize> = participants.iter().map(|own| own.queue.len()).collect();
    let mut forecasts = Vec::new();
    for (place, (seat, (owes, is_owed))) in seats.into_iter().zip(netting::totals(&participants, &all)).enumerate() {
        let liquidity = participants.get(place).map_or(0, |own| own.liquidity);
        let lacks_alone = if seat.position.queued == 0 { 0 } else { netting::lacking(&mut participants, place) };
        let [liquidity, lacks, lacks_alone] =
            [liquidity, owes.saturating_sub(is_owed).saturating_sub(liquidity), lacks_alone].map(amount);
        forecasts.push(Forecast { member: seat.member, position: seat.position, liquidity, lacks, lacks_alone });
    }
    Ok(Some((clearing, forecasts)))
}

impl Execution<'_, '_> {
    /// Refuses a member that is suspended, or removed without a successor.
    pub(crate) fn check_active(&mut self, code: InstitutionCode) -> Result<(), Stop> {
        match administrator(self.overlay, code)?.is_some() {
            true => Ok(()),
            false => Err(RefusalReason::InstitutionInactive(code).into()),
        }
    }

    /// The available balance of an account that can take part.
    fn liquidity(&mut self, account: AccountId, currency: AssetCode) -> Result<Amount, Stop> {
        self.check_active(account.institution)?;
        self.standing(account)?.not_closed()?.may_act()?;
        let holding = self.holding(account, currency)?.may_pay()?;
        self.check_receiver(holding)?;
        Ok(holding.state.available)
    }

    /// Finds what settles, and writes nothing.
    fn net(&mut self, currency: AssetCode, clearing: &Clearing) -> Result<(Vec<Seat>, Vec<Participant>), Stop> {
        let mut included: BTreeMap<InstitutionCode, (usize, Amount)> = BTreeMap::new();
        for (place, account) in clearing.members.iter().enumerate() {
            match self.liquidity(*account, currency) {
                Ok(funds) => included.extend([(account.institution, (place, funds))]),
                Err(Stop::Refused(_)) => {}
                Err(Stop::Unreadable) => return Err(Stop::Unreadable),
            }
        }
        let (mut members, mut participants) = (Vec::new(), Vec::new());
        for account in &clearing.members {
            let (own, member) =
                (included.get(&account.institution), self.clearing_member(currency, account.institution)?);
            let queued = self.queued_from((currency, account.institution), &member, 0)?;
            let place = |code| included.get(&code).filter(|_| own.is_some()).map(|(place, _)| *place);
            let eligible = queued.iter().filter_map(|each| {
                Some((place_of(each), (place(each.obligation.creditor)?, each.obligation.amount.get())))
            });
            let mut order: Vec<_> = eligible.collect();
            order.sort_by_key(|(place, _)| *place);
            let (places, queue): (Vec<Place>, _) = order.into_iter().unzip();
            let limits = member
                .bilaterals
                .iter()
                .filter_map(|each| Some((place(each.counterparty)?, each.net_debit?.get())))
                .collect();
            participants.push(Participant { liquidity: own.map_or(0, |(_, funds)| funds.get().into()), queue, limits });
            members.push((*account, own.is_none(), member, queued, places));
        }
        let settled = netting::settle(&participants);
        let results = settled.iter().copied().zip(netting::totals(&participants, &settled));
        let seats = members.into_iter().zip(results).map(
            |((account, is_excluded, member, queued, places), (count, (paid, received)))| {
                let position = Position {
                    account,
                    is_excluded,
                    paid: amount(paid),
                    received: amount(received),
                    settled: count as u32,
                    queued: member.queued.saturating_sub(count as u32),
                    last_number: member.last_number,
                    settled_through: count.checked_sub(1).and_then(|last| places.get(last).copied()),
                };
                Seat { member, queued, position }
            },
        );
        Ok((seats.collect(), participants))
    }

    pub(super) fn close_cycle(&mut self, currency: AssetCode, cycle: u64) -> Result<(), Stop> {
        let clearing = self.clearing(currency)?;
        check_form(self.is_last())?;
        if cycle != clearing.cycle || clearing.cutoff.is_none_or(|cutoff| !is_over(cutoff, self.now)) {
            return Err(refused(Refusal::NotDue(clearing.cycle, clearing.cutoff)));
        }
        let (seats, _) = self.net(currency, &clearing)?;
        let positions: Vec<Position> = seats.iter().map(|seat| seat.position).collect();
        let excluded: Vec<_> =
            positions.iter().filter(|own| own.is_excluded).map(|own| own.account.institution).collect();
        for seat in seats.into_iter().filter(|seat| seat.position.settled > 0) {
            self.discharge(currency, seat, &excluded)?;
        }
        self.pay_positions(currency, &positions)?;
        let cutoff = positions.iter().any(|own| own.queued > 0).then(|| clearing.cutoff_after(self.now));
        let report =
            Report { version: Version, closed: self.now, transaction: self.transaction, positions: listed(positions) };
        self.emit(EventKind::Settlement(Event::Closed { currency, cycle, positions: report.positions.clone() }));
        self.put_settlement(Key::Report(currency, cycle), Some(State::Report(report)))?;
        if let Some(old) = cycle.checked_sub(REPORTS_KEPT).filter(|old| *old > 0) {
            self.put_settlement(Key::Report(currency, old), None)?;
        }
        self.concerned.extend(&clearing.members);
        self.put_settlement(
            Key::Clearing(currency),
            Some(State::Clearing(Clearing { cycle: cycle.saturating_add(1), cutoff, ..clearing })),
        )
    }

    /// Takes what was settled out of a member's queue.
    fn discharge(
        &mut self,
        currency: AssetCode,
        Seat { mut member, mut queued, position }: Seat,
        excluded: &[InstitutionCode],
    ) -> Result<(), Stop> {
        let (debtor, mut paid) = (position.account.institution, BTreeMap::<InstitutionCode, Amount>::new());
        queued.retain(|each| {
            let stays = Some(place_of(each)) > position.settled_through || excluded.contains(&each.obligation.creditor);
            if !stays {
                let sum = paid.entry(each.obligation.creditor).or_default();
                *sum = sum.saturating_add(each.obligation.amount.get());
            }
            stays
        });
        for (creditor, sum) in paid {
            change_bilateral(&mut member, creditor, |own| own.owed = own.owed.saturating_sub(sum.get()));
        }
        member.queued = position.queued;
        self.put_pages((currency, debtor), &mut member, 0, &queued)?;
        self.put_settlement(Key::Member(currency, debtor), Some(State::Member(member)))
    }

    fn pay_positions(&mut self, currency: AssetCode, positions: &[Position]) -> Result<(), Stop> {
        let mut due: Vec<_> =
            positions.iter().map(|own| (own.account, own.received.saturating_sub(own.paid.get()))).collect();
        for payer in positions {
            let mut left = payer.paid.saturating_sub(payer.received.get());
            for (receiver, due) in &mut due {
                let part = left.min(*due);
                if !part.is_zero() {
                    self.pay((payer.account, *receiver), currency, part)?;
                    (left, *due) = (left.saturating_sub(part.get()), due.saturating_sub(part.get()));
                }
            }
        }
        Ok(())
    }
}
