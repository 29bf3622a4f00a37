//! Matching each line of the shared ledger with its bookings on the private ledger, by UETR, currency and amount.
//!
//! A UETR can recur: a return is queued again after a timeout, and another bank chooses its own. So entries are counted.

use crate::assets::AssetBook;
use crate::failure::Failure;
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use syndic_client::api::addressing::stands_for;
use syndic_client::api::held::{HeldPayment, HeldStatus};
use syndic_client::interbank::{LineKind, Uetr};
use syndic_client::time_text;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentRecordId;

/// A payer and a payee.
pub(crate) type Parties = (AccountId, AccountId);

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct Key {
    pub uetr: Uetr,
    pub asset: AssetCode,
    pub amount: Amount,
}

/// Something that happened to a payment to another bank.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Step {
    /// A proxy account was paid.
    Ordered,
    /// It is in an open bundle.
    Open,
    /// It was accepted.
    Paid,
    /// It was in a bundle that closed without paying it.
    Unpaid,
    /// It moved from the proxy account to the position account.
    Settled,
    /// It moved from the proxy account back to the payer, or to suspense.
    Returned,
}

/// The payments that an audit judges, and those that may still be in transit.
pub struct Period {
    pub since: Timestamp,
    /// It has an end, so that a private ledger whose clock is ahead cannot keep payments in transit.
    pub recent: RangeInclusive<Timestamp>,
}

#[derive(Default)]
pub struct Matching {
    outgoing: BTreeMap<Key, (Span, Outgoing)>,
    incoming: BTreeMap<Key, (Span, Incoming)>,
    aliases: Aliases,
}

/// The aliases of some accounts on the private ledger.
#[derive(Default)]
struct Aliases(BTreeMap<AccountId, Vec<String>>);

impl Aliases {
    /// Whether an id is an account's own, that of one of its IBANs, or the one that it had on the shared ledger.
    fn names(&self, id: AccountId, account: AccountId) -> bool {
        let is_alias = |text: &String| stands_for(text, id);
        id == account
            || (id.institution == account.institution
                && self.0.get(&account).is_some_and(|all| all.iter().any(is_alias)))
    }
}

/// The times of a payment's first and last entries.
#[derive(Clone, Copy)]
struct Span(Timestamp, Timestamp);

#[derive(Default)]
struct Outgoing {
    /// Its first order on the private ledger.
    order: Option<PaymentRecordId>,
    payer: Option<AccountId>,
    payee: Option<AccountId>,
    has_other_payee: bool,
    /// The payers that its steps show besides the first.
    other_payers: Vec<AccountId>,
    /// The id under which the bank says that its screening holds it.
    hold: Option<String>,
    ordered: u32,
    open: u32,
    paid: u32,
    unpaid: u32,
    settled: u32,
    returned: u32,
}

#[derive(Default)]
struct Incoming {
    /// Each with whether it is a return.
    accepted: Vec<(Parties, bool)>,
    /// None stands for suspense.
    credited: Vec<Option<Parties>>,
}

/// A difference, and whether later entries can resolve it.
enum Difference {
    Final(&'static str),
    Pending(&'static str),
    /// An open bundle waits for its answer.
    Open,
}

impl Matching {
    /// Adds a step of an outgoing payment. A step that does not show the payer has none.
    pub fn outgoing(&mut self, key: Key, time: Timestamp, step: Step, payer: Option<AccountId>, payee: AccountId) {
        let own = entry(&mut self.outgoing, key, time);
        own.has_other_payee |= *own.payee.get_or_insert(payee) != payee;
        let other = payer.filter(|payer| *own.payer.get_or_insert(*payer) != *payer);
        own.other_payers.extend(other);
        let count = match step {
            Step::Ordered => &mut own.ordered,
            Step::Open => &mut own.open,
            Step::Paid => &mut own.paid,
            Step::Unpaid => &mut own.unpaid,
            Step::Settled => &mut own.settled,
            Step::Returned => &mut own.returned,
        };
        *count = count.saturating_add(1);
    }

    /// Notes the id of an outgoing payment's order, for the findings.
    pub(crate) fn name_order(&mut self, key: Key, time: Timestamp, id: PaymentRecordId) {
        let own = entry(&mut self.outgoing, key, time);
        own.order = own.order.or(Some(id));
    }

    /// Notes a hold for the findings. It excuses none, because only the audited bank's gateway vouches for it.
    pub fn name_hold(&mut self, held: &HeldPayment) {
        let Ok(uetr) = held.uetr.parse::<Uetr>() else { return };
        let key = Key { uetr, asset: held.asset.0, amount: Amount::new(held.amount.0) };
        if held.is_outgoing
            && matches!(held.status, HeldStatus::Held)
            && let Some((_, own)) = self.outgoing.get_mut(&key)
        {
            own.hold = Some(held.id.clone());
        }
    }

    /// Adds an incoming line that the bank accepted.
    pub fn accepted(&mut self, key: Key, time: Timestamp, parties: Parties, kind: LineKind) {
        entry(&mut self.incoming, key, time).accepted.push((parties, matches!(kind, LineKind::Return { .. })));
    }

    /// The accounts whose aliases may explain why a line names another id than its booking.
    pub(crate) fn accounts_in_doubt(&self) -> BTreeSet<AccountId> {
        let mut accounts = BTreeSet::new();
        for (_, own) in self.outgoing.values().filter(|(_, own)| !own.other_payers.is_empty()) {
            accounts.extend(own.payer.iter().chain(&own.other_payers).copied());
        }
        for (_, own) in self.incoming.values().filter(|(_, own)| !own.accepted.is_empty()) {
            let payees = own.credited.iter().flatten().map(|(_, payee)| *payee);
            accounts.extend(payees.filter(|payee| own.accepted.iter().all(|((_, named), _)| named != payee)));
        }
        accounts
    }

    /// Notes the aliases of an account on the private ledger.
    pub(crate) fn name_aliases(&mut self, account: AccountId, aliases: Vec<String>) {
        self.aliases.0.insert(account, aliases);
    }

    /// Adds a payment from the position account to a customer, or without parties to suspense.
    pub fn credited(&mut self, key: Key, time: Timestamp, parties: Option<Parties>) {
        entry(&mut self.incoming, key, time).credited.push(parties);
    }

    /// The findings, and the number of payments in transit.
    pub fn differences(&self, period: &Period, book: &AssetBook) -> (Vec<String>, u64) {
        let aliases = &self.aliases;
        let outgoing = self.outgoing.iter().map(|(key, (span, own))| ("outgoing", key, *span, own.difference(aliases)));
        let incoming = self.incoming.iter().map(|(key, (span, own))| ("incoming", key, *span, own.difference(aliases)));
        let mut findings = Vec::new();
        let mut in_transit = 0;
        for (direction, key, Span(first, last), difference) in outgoing.chain(incoming) {
            match difference.filter(|_| first >= period.since) {
                None => {}
                Some(Difference::Open) => in_transit += 1,
                Some(Difference::Pending(_)) if period.recent.contains(&last) => in_transit += 1,
                Some(Difference::Final(fault) | Difference::Pending(fault)) => {
                    let amount = book.text(key.amount.get(), key.asset.as_str());
                    let details = if direction == "outgoing" {
                        self.outgoing.get(key).map(|(_, own)| own.details())
                    } else {
                        self.incoming.get(key).map(|(_, own)| own.details())
                    };
                    let details = details.unwrap_or_default();
                    findings.push(format!("{direction} payment {} of {amount} {fault}{details}", key.uetr));
                }
            }
        }
        (findings, in_transit)
    }
}

fn entry<T: Default>(all: &mut BTreeMap<Key, (Span, T)>, key: Key, time: Timestamp) -> &mut T {
    let (span, own) = all.entry(key).or_insert_with(|| (Span(time, time), T::default()));
    *span = Span(span.0.min(time), span.1.max(time));
    own
}

impl Outgoing {
    fn details(&self) -> String {
        let parts = [
            self.payer.map(|payer| format!("; payer {payer}")),
            self.payee.map(|payee| format!("; payee {payee}")),
            self.order.map(|order| format!("; payment id {order}")),
            self.hold.as_ref().map(|id| format!("; held for review as {id:?}, see `syndic interbank held`")),
            (self.unpaid > 0 && self.paid == 0 && self.returned == 0)
                .then(|| "; the payee's bank has not accepted it, and may hold it for review".to_owned()),
        ];
        parts.into_iter().flatten().collect()
    }

    fn difference(&self, aliases: &Aliases) -> Option<Difference> {
        let [ordered, open, paid, unpaid, settled, returned] =
            [self.ordered, self.open, self.paid, self.unpaid, self.settled, self.returned].map(u64::from);
        let is_payer = |other: &AccountId| {
            self.payer.is_some_and(|payer| aliases.names(payer, *other) || aliases.names(*other, payer))
        };
        Some(if self.has_other_payee || !self.other_payers.iter().all(is_payer) {
            Difference::Final("has different payers or payees in its order, its line and its booking")
        } else if ordered == 0 && open + paid + unpaid > 0 {
            Difference::Pending("is in a bundle, but no customer ordered it")
        } else if ordered > 0 && paid + returned > ordered {
            Difference::Final("was both paid and returned, or one of these twice")
        } else if settled > paid {
            Difference::Pending("is booked as settled, but no bundle paid it")
        } else if settled < paid {
            Difference::Pending("was paid on the shared ledger, but is not booked as settled")
        } else if paid + returned + open > ordered {
            Difference::Pending("was returned without an order, or while its bundle is open")
        } else if paid + returned + open < ordered {
            Difference::Pending("was debited, but is neither paid nor returned")
        } else if open > 0 {
            Difference::Open
        } else {
            return None;
        })
    }
}

impl Incoming {
    fn details(&self) -> String {
        let parties = self.accepted.iter().map(|(parties, _)| parties).chain(self.credited.iter().flatten()).next();
        parties.map(|(payer, payee)| format!("; payer {payer}; payee {payee}")).unwrap_or_default()
    }

    fn difference(&self, aliases: &Aliases) -> Option<Difference> {
        let mut waiting = self.accepted.clone();
        let mut is_misdirected = false;
        for &(proxy, account) in self.credited.iter().flatten() {
            // A return is booked through the proxy of the id that was paid. Only the other bank knows whose account
            // that is.
            let is_booked = |&((payer, payee), is_return): &(Parties, bool)| {
                (payer == proxy || (is_return && payer.institution == proxy.institution))
                    && aliases.names(payee, account)
            };
            let exact = waiting.iter().position(|(parties, _)| *parties == (proxy, account));
            match exact.or_else(|| waiting.iter().position(is_booked)) {
                Some(place) => _ = waiting.swap_remove(place),
                None => is_misdirected = true,
            }
        }
        Some(if self.credited.len() > self.accepted.len() {
            Difference::Pending("was credited more often than it was accepted")
        } else if is_misdirected {
            Difference::Final("was credited to another payee, or from another payer, than its line names")
        } else if self.credited.len() < self.accepted.len() {
            Difference::Pending("was accepted, but is not credited")
        } else {
            return None;
        })
    }
}

/// A period without any payment would be sound whatever the books say.
pub fn check_since(since: Timestamp, now: Timestamp) -> Result<(), Failure> {
    if since <= now {
        return Ok(());
    }
    Err(Failure::usage(format!("--since {} is in the future, so nothing would be checked", time_text::utc(since))))
}
