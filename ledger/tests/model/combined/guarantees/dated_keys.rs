//! A part of guarantee 1: a dated key pays once, however the window changes, and only while its date is in the window.

use super::scenes::{Cue, send};
use super::*;
use syndic_types::dated_keys::KeyDate;
use syndic_types::families::idempotency;

const GUARANTEE: Guarantee = Guarantee::BoundedAuthority;

#[derive(Default)]
pub(super) struct Checker {
    /// Never forgotten.
    used: BTreeSet<(Actor, KeyDate, String)>,
    /// The widest window that was proposed, in days.
    days: Option<u64>,
}

impl Checker {
    pub(super) fn observe(&mut self, Step { after, sent, .. }: Step<'_>) {
        for any in &sent.all {
            if let Any::Propose { changes, .. } = any
                && let [Change::SetKeyWindow { days }] = changes[..]
            {
                self.days = Some(self.days.unwrap_or(7).max(days.into()));
            }
            let Any::Idempotency(claim) = any else { continue };
            let Some(date) = claim.date() else { continue };
            if !self.used.insert((claim.owner(), date, claim.text().to_string())) {
                after.report(GUARANTEE, "a dated key is used twice", &format!("{claim:?}"));
            }
            let today = after.now / DAY;
            if !(today - self.days.unwrap_or(7)..=today + 1).contains(&date.get().into()) {
                after.report(GUARANTEE, "a dated key is used outside every window so far", &format!("{claim:?}"));
            }
        }
    }
}

/// A payment is sent again after the window has narrowed and widened, and after its end if that is near. Keys are few, so later
/// scenes repeat it too.
pub(super) fn repeated_payment(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let (payer, today) = (dice.account(), ledger.now / DAY);
    let date = KeyDate::new((today + 2 - dice.pick(&[0, 1, 2, 2, 5, 9, 9, 10])) as u16);
    let claim = idempotency::Instruction::new(Actor::Account(payer), Some(date), text(&dice.below(2).to_string()));
    let all = vec![claim.into(), pay(payer, dice.other_than(payer), dice.currency(), Amount::new(1))];
    let (payment, window) = (|| Cue::Send(all.clone()), |days| send(decide(vec![Change::SetKeyWindow { days }])));
    let mut cues = vec![payment(), payment()];
    if dice.chance(20) {
        cues.extend([Cue::Until((today + 1) * DAY), payment()]);
    }
    cues.extend([window(dice.pick(&[1, 2])), payment(), window(dice.pick(&[7, 30])), payment()]);
    cues
}
