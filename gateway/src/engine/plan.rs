//! Which of a queue's waiting payments go into the next bundle.
//!
//! - a plan covers a prefix of the queue, and each covered payment is either a line or withheld, and then returned;
//! - a bookmark has room for one reason, so the prefix ends before a valid payment that is withheld for a second reason;
//! - all lines take one route, so it also ends before a payment that takes the other;
//! - it ends before an unfunded payment too, unless a later one can [pass](super::passing) it.

use super::passing::{Stalled, Turn};
use crate::books::{Outgoing, PENDING, Route};
use syndic_client::interbank::{Line, Reason, direct, fitting};
use syndic_types::families::interbank::Channel;
use syndic_types::numbers::{Amount, Timestamp};

/// What the ledger's refusals have shown so far.
#[derive(Debug, Clone, Copy)]
pub(super) struct Refused {
    /// A bundle with this total was refused. The next attempt has half of it, or one smaller payment.
    pub(super) total: Amount,
    pub(super) reason: Reason,
}

/// The payments that wait, and what limits them.
pub(super) struct Waiting<'a> {
    pub(super) channel: Channel,
    pub(super) payments: &'a [Outgoing],
    /// For each payment, why it must not be sent: screening rejected it, it is a repeat, or its payer is frozen.
    pub(super) screened: &'a [Option<Reason>],
    /// Each payment's route.
    pub(super) routes: &'a [Route],
    /// Each payment's turn.
    pub(super) turns: &'a [Turn],
    /// A payment that has waited for liquidity since this time, or longer, waits no more.
    pub(super) overdue: Timestamp,
    /// Whether a payment beyond these can pass those that are unfunded.
    pub(super) is_passed_later: bool,
}

#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Plan {
    /// The number of payments that the bundle decides.
    pub(super) covered: usize,
    /// The enquiries, followed by the payments that are sent.
    pub(super) lines: Vec<Line>,
    pub(super) withheld: Option<Reason>,
    pub(super) route: Route,
    /// The indexes of the payments that wait for liquidity.
    pub(super) unfunded: Vec<usize>,
    /// The last payments, if they would all step aside for one beyond them.
    pub(super) stalled: Option<Stalled>,
}

impl Plan {
    pub(super) fn total(&self) -> Amount {
        self.lines.iter().fold(Amount::ZERO, |total, line| total.saturating_add(line.amount.get()))
    }
}

impl Waiting<'_> {
    /// The route of the first line. Enquiries travel in bundles.
    pub(super) fn first_route(&self, enquiries: &[Line]) -> Route {
        let first = self.routes.iter().zip(self.screened).find(|(_, screened)| screened.is_none());
        first.filter(|_| enquiries.is_empty()).map_or(Route::Bundle, |(route, _)| *route)
    }

    pub(super) fn plan(&self, route: Route, enquiries: &[Line], refused: Option<Refused>) -> Plan {
        let mut plan = Plan { lines: enquiries.to_vec(), route, ..Plan::default() };
        // For each line, the number of payments before it.
        let mut places = vec![0; enquiries.len()];
        let (mut total, mut stalled) = (Amount::ZERO, Stalled::default());
        // The prefix and the reason before the payments that step aside, until something has gained from that.
        let mut unpassed: Option<(usize, Option<Reason>)> = None;
        for (((payment, screened), own_route), turn) in
            self.payments.iter().zip(self.screened).zip(self.routes).zip(self.turns)
        {
            let (line, amount) = (&payment.line, payment.line.amount);
            if line.check(self.channel).is_err() {
                // Its reason is found again when it is returned.
                (plan.covered, unpassed) = (plan.covered + 1, None);
                continue;
            }
            let too_large = refused.filter(|refused| amount >= refused.total).map(|refused| refused.reason);
            let is_unfunded = too_large.is_some() && turn.since > self.overdue;
            if screened.is_none() && (is_unfunded || (too_large.is_none() && !stalled.lets_pass(line))) {
                let lacks_liquidity = too_large == Some(Reason::AM04);
                plan.unfunded.extend(lacks_liquidity.then_some(plan.covered));
                let can_wait = (lacks_liquidity || !is_unfunded) && plan.withheld.is_none_or(|own| own == PENDING);
                let Some(allowance) = turn.allowance.filter(|_| can_wait) else { break };
                unpassed.get_or_insert((plan.covered, plan.withheld));
                stalled.add(line.payer.account, if is_unfunded { allowance } else { Amount::MAX });
                (plan.covered, plan.withheld) = (plan.covered + 1, Some(PENDING));
                continue;
            }
            // Whatever ends the plan here is decided by the next one, once the unfunded payments are out of its way.
            unpassed = None;
            if screened.is_none() && *own_route != route {
                break;
            }
            if let Some(reason) = screened.or(too_large) {
                if *plan.withheld.get_or_insert(reason) != reason {
                    break;
                }
            } else {
                let sum = total.saturating_add(amount.get());
                if !total.is_zero() && refused.is_some_and(|refused| sum.get() > refused.total.get() / 2) {
                    break;
                }
                total = sum;
                stalled.count(line);
                places.push(plan.covered);
                plan.lines.push(line.clone());
            }
            plan.covered += 1;
        }
        let has_covered_all = plan.covered == self.payments.len();
        if let Some(before) = unpassed.filter(|_| !(has_covered_all && self.is_passed_later)) {
            (plan.covered, plan.withheld) = before;
            plan.stalled = has_covered_all.then_some(stalled);
        }
        let count = if route == Route::Direct { direct::fitting(&plan.lines) } else { fitting(&plan.lines) };
        if let Some(place) = places.get(count) {
            plan.covered = *place;
            plan.lines.truncate(count);
        }
        plan
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::books::{Mark, Position};
    use syndic_client::interbank::{LineKind, Party, Uetr, clean_text};
    use syndic_types::genesis::ChainId;
    use syndic_types::hash::Digest;

    fn payment(index: u8, amount: u64, time: u64) -> Outgoing {
        let party = |account: &str| Party::new(account.parse().unwrap(), "A name");
        let uetr = Uetr::derive(ChainId(Digest::ZERO), &[index]);
        let line = Line::new(uetr, LineKind::Payment, Amount::new(amount), party("AB11-1001"), party("CD23-2002"));
        let mark = Mark { position: Position(u128::from(index) + 1), check: [0; 8] };
        Outgoing { mark, time: Timestamp::new(time), line, id: None }
    }

    fn plan(payments: &[Outgoing], screened: &[Option<Reason>], refused: Option<u64>) -> Plan {
        let (from, to) = ("AB".parse().unwrap(), "CD".parse().unwrap());
        let channel = Channel { currency: "EUR".parse().unwrap(), from, to, lane: 0 };
        let refused = refused.map(|total| Refused { total: Amount::new(total), reason: Reason::AM04 });
        // Only payers other than the first can step aside or pass.
        let turn = |own: &Outgoing| Turn {
            since: own.time,
            allowance: (own.line.payer.account.number != 1001.into()).then_some(own.line.amount),
        };
        let (turns, overdue): (Vec<Turn>, _) = (payments.iter().map(turn).collect(), Timestamp::new(5));
        let routes = &[Route::Bundle; 128];
        let waiting = Waiting { channel, payments, screened, routes, turns: &turns, overdue, is_passed_later: false };
        waiting.plan(Route::Bundle, &[], refused)
    }

    /// A payment is its amount, followed by `!` if it is overdue, or by `/` and the code of its screening. It may begin with
    /// its payer's number and `:`.
    fn check(queue: &str, refused: Option<u64>, expected: &str) {
        let (mut payments, mut screened) = (Vec::new(), Vec::new());
        for (index, word) in (0..=u8::MAX).zip(queue.split(' ')) {
            let (payer, word) = word.split_once(':').unwrap_or(("1001", word));
            let (amount, code) = word.split_once('/').unwrap_or((word, ""));
            let time = if amount.ends_with('!') { 5 } else { 6 };
            let mut own = payment(index, amount.trim_end_matches('!').parse().unwrap(), time);
            own.line.payer.account.number = payer.parse::<u64>().unwrap().into();
            payments.push(own);
            screened.push(code.parse::<Reason>().ok());
        }
        let plan = plan(&payments, &screened, refused);
        let amounts: Vec<u64> = plan.lines.iter().map(|line| line.amount.get()).collect();
        assert_eq!(format!("{} {amounts:?} {:?}", plan.covered, plan.withheld), expected, "{queue}");
    }

    #[test]
    fn invalid_and_screened_payments_are_covered_but_not_sent() {
        check("1 0 2/RR04 3 4/RR04", None, "5 [1, 3] Some(RR04)");
        check("1 2/RR04 3 4/AB06 5", None, "3 [1, 3] Some(RR04)");
    }

    #[test]
    fn after_a_refusal_only_an_overdue_payment_that_is_itself_too_large_is_withheld() {
        check("30 20 40 10", Some(100), "2 [30, 20] None");
        check("70! 50!", Some(120), "1 [70] None");
        check("70 5", Some(70), "0 [] None");
        check("70! 5 90! 80 1", Some(70), "3 [5] Some(AM04)");
    }

    #[test]
    fn an_unfunded_payment_steps_aside_only_for_another_payer_and_only_up_to_its_amount() {
        check("1:70 1:5", Some(70), "0 [] None");
        check("1:70 1:5 2:6 1:7", Some(70), "3 [6] Some(PDNG)");
        check("1:70 2:80", Some(70), "0 [] None");
        check("1:70 2:5/CUST", Some(70), "1 [] Some(PDNG)");
        check("1:70 2:30 3:41", Some(200), "2 [70, 30] None");
        check("1:70 2:30 3:41", Some(70), "2 [30] Some(PDNG)");
        check("70 2:5", Some(70), "0 [] None");
    }

    #[test]
    fn a_total_that_would_overflow_is_split() {
        check("18446744073709551615 0 1", None, "2 [18446744073709551615] None");
    }

    #[test]
    fn the_range_ends_before_the_first_line_that_does_not_fit() {
        let mut payments: Vec<Outgoing> = (0..128).map(|index| payment(index, 1, 6)).collect();
        for payment in &mut payments {
            payment.line.remittance = clean_text(&"𠮷".repeat(140));
        }
        let plan = plan(&payments, &[None; 128], None);
        assert!((1..128).contains(&plan.covered));
        assert_eq!(plan.lines.len(), plan.covered);
    }
}
