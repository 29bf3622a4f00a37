//! Guarantee 3. From every state some active party can end each reservation, freeze, pause and queue. An unpaid coupon
//! or principal can be claimed later.

use super::*;

const GUARANTEE: Guarantee = Guarantee::NothingIsStranded;

#[derive(Default)]
pub(super) struct Checker {
    /// The least that each holder has owned since the announcement, and so at any record date.
    least: BTreeMap<(AssetCode, AccountId), u64>,
    /// Whether a date that is paid now falls under older rules than those that are being checked.
    pub(super) is_waived: bool,
}

impl Checker {
    pub(super) fn observe(&mut self, step: Step<'_>) {
        for any in &step.sent.all {
            match any.family() {
                Family::Distribution(distribution::Instruction::Announce { asset, .. }) => {
                    let holders = step.after.holdings().into_iter().filter(|each| each.1 == *asset);
                    self.least.extend(holders.map(|each| ((*asset, each.0), u64::MAX)));
                }
                Family::Distribution(distribution::Instruction::Pay { asset, .. }) => self.check_date(step, *asset),
                _ => {}
            }
        }
        for (&(asset, account), least) in &mut self.least {
            *least = step.after.owned(account, asset).min(*least);
        }
    }

    /// A holder that got nothing on a date gets its share once the restrictions are lifted.
    fn check_date(&self, Step { before, after, sent }: Step<'_>, asset: AssetCode) {
        let Some(distribution::State { terms, number, .. }) = before.distribution(asset) else { return };
        let is_over = after.distribution(asset).is_none_or(|next| next.number != *number);
        if self.is_waived || !is_over || before.policy(asset).is_some_and(|policy| policy.is_redeemed) {
            return;
        }
        let rate = terms.amount.get() + terms.principal.filter(|_| *number == terms.count).map_or(0, Amount::get);
        let per = if terms.is_total { book::SUPPLY_MAX } else { before.unit(asset) };
        let mut unpaid = Vec::new();
        for (&(_, holder), least) in self.least.iter().filter(|(at, _)| at.0 == asset && at.1 != terms.payer) {
            // The principal of pledged units goes to whoever has them in the end.
            let is_owed = least * rate >= per && before.holding(holder, asset).held.is_zero();
            if is_owed && sent.moved(Some(terms.payer), Some(holder), terms.currency) == 0 {
                unpaid.push(holder);
            }
        }
        if unpaid.is_empty() {
            return;
        }
        let mut copy = after.clone();
        remedies::lift_restrictions(&mut copy);
        let payments = remedies::collect_claims(&mut copy);
        unpaid.retain(|holder| !payments.iter().any(|payment| payment.beneficiary == Some(*holder)));
        unpaid.retain(|holder| !is_rounded_away(after, asset, *holder, rate) || copy.owned(*holder, asset) > 0);
        if !unpaid.is_empty() {
            after.report(GUARANTEE, "an unpaid coupon or principal cannot be claimed", &format!("{unpaid:?}, {asset}"));
        }
    }
}

/// Whether a holder's share of a waiting principal is below one minor unit. The principal itself may lack less than one minor
/// unit for each holder.
fn is_rounded_away(ledger: &Ledger, asset: AssetCode, holder: AccountId, rate: u64) -> bool {
    let waiting = select!(ledger, Entitlement, (entitlement::Key::Principal(of), entitlement::State::Principal(own))
        if of == asset => (own.reserved.get(), own.units.get()));
    let holders = ledger.holdings().into_iter().filter(|each| each.1 == asset && ledger.owned(each.0, asset) > 0);
    let (slack, owned) = (holders.count() as u64, ledger.owned(holder, asset));
    waiting.into_iter().any(|(reserved, units)| {
        owned > 0 && reserved * owned < units && (reserved + slack) * ledger.unit(asset) > units * rate
    })
}

/// On a copy, lets all parties do what they can and all deadlines pass, and reports what is left.
pub(super) fn check_wind_down(ledger: &Ledger) {
    let mut copy = ledger.clone();
    for days in [0, 12, 40] {
        copy.now += days * DAY;
        remedies::lift_restrictions(&mut copy);
        remedies::cancel_schedules(&mut copy);
        remedies::run_nodes(&mut copy);
        remedies::collect_claims(&mut copy);
        remedies::empty_queues(&mut copy);
    }
    copy.audit_state();
    for thaw in remedies::thaws(&copy) {
        let code = copy.refusal(std::slice::from_ref(&thaw));
        ledger.report(GUARANTEE, &format!("a freeze or pause cannot be lifted: {code:?}"), &format!("{thaw:?}"));
    }
    for (currency, debtor, queued) in copy.queued() {
        ledger.report(GUARANTEE, "an obligation stays queued", &format!("{currency} of {debtor}: {queued:?}"));
    }
    for (key, value) in copy.stored() {
        let is_reserving = syndic_ledger::reserved_by(value).iter().any(|each| !each.2.is_zero());
        let is_active = match key {
            StateKey::Agreement(agreement::Key::Agreement(id)) => copy.active_agreement(id).is_some(),
            StateKey::Contract(contract::Key::Contract(id)) => copy.active_contract(id).is_some(),
            StateKey::Interbank(
                interbank::Key::Bundle(..) | interbank::Key::Charge(..) | interbank::Key::Spender(..),
            )
            | StateKey::Direct(direct::Key::Open(..))
            | StateKey::StandingOrder(_) => true,
            // Nodes would go on sending it.
            StateKey::Payout(_) => syndic_ledger::reservation(&key, value).is_some(),
            _ => false,
        };
        if is_reserving || is_active {
            let family: String = format!("{key:?}").chars().take_while(char::is_ascii_alphabetic).collect();
            ledger.report(GUARANTEE, &format!("an entry cannot be ended: {family}"), &format!("{key:?}: {value:?}"));
        }
    }
    for (account, asset, holding) in copy.holdings().into_iter().filter(|each| !each.2.held.is_zero()) {
        ledger.report(GUARANTEE, "units stay reserved", &format!("{} {asset} in {account}", holding.held));
    }
}
