//! Guarantee 1, for the dates of standing orders: each is run at most once and never early, and pays the signed payee.

use super::*;
use standing_order::{Action, Instruction, Key, Terms};

pub(super) const DATE_PAID: &str = "a payment of a dated standing order";

struct Schedule {
    terms: Terms,
    /// None if it is periodic.
    dates: Option<Vec<Timestamp>>,
    runs: u32,
}

impl Schedule {
    /// The earliest time of the next run, if one is left.
    fn earliest(&self) -> Option<u64> {
        if let Some(dates) = &self.dates {
            return dates.get(self.runs as usize).map(|date| date.get());
        }
        let days_min = match self.terms.period {
            Period::Day => 1,
            Period::Week => 7,
            Period::Fortnight => 14,
            Period::Month => 28,
            Period::Quarter => 89,
            Period::HalfYear => 181,
            Period::Year => 365,
        };
        let time = self.terms.first.get() + u64::from(self.runs) * days_min * DAY;
        self.terms.count.is_none_or(|count| self.runs < count).then_some(time)
    }
}

#[derive(Default)]
pub(super) struct Checker(BTreeMap<Key, Schedule>);

impl Checker {
    pub(super) fn observe(&mut self, Step { after, sent, .. }: Step<'_>, coverage: &mut Coverage) {
        for (place, any) in (0u8..).zip(&sent.all) {
            let report = |kind: &str| after.report(Guarantee::BoundedAuthority, kind, &format!("{any:?}"));
            match any.family() {
                Family::StandingOrder(Instruction { order, action: Action::Create(terms) }) => {
                    self.0.insert(order.key(), Schedule { terms: terms.clone(), dates: None, runs: 0 });
                }
                Family::PaymentOrder(payment_order::Instruction::CreateDated { order, terms, dates }) => {
                    self.0.insert(order.key(), Schedule { terms: terms.clone(), dates: Some(dates.to_vec()), runs: 0 });
                }
                Family::StandingOrder(Instruction { order, action: Action::Cancel }) => _ = self.0.remove(&order.key()),
                Family::StandingOrder(Instruction { order, action: Action::Run(..) }) => {
                    let found = self.0.get_mut(&order.key());
                    let Some(own) = found.filter(|own| own.earliest().is_some_and(|time| time <= after.now)) else {
                        report("a standing order ran when no signed date was due");
                        continue;
                    };
                    own.runs += 1;
                    for payment in sent.payments.iter().filter(|each| each.id.instruction.instruction == place) {
                        if payment.beneficiary != Some(own.terms.payee) {
                            report("a standing order paid another payee");
                        }
                        if own.dates.is_some() {
                            coverage.add(DATE_PAID);
                        }
                    }
                }
                _ => {}
            }
        }
    }
}
