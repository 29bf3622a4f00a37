//! The ledger and the model have to say and to hold the same.

use super::*;
use crate::auctions::Sealed;
use crate::requests::Request;
use crate::vouchers::{Kind, Sale};

impl World {
    pub(super) fn compare_outcomes(&mut self, verdicts: &[(TransactionId, Verdict)], effects: &Effects) {
        let mut receipts = effects.receipts.iter();
        let mut skipped = effects.skipped.iter();
        for (id, verdict) in verdicts {
            let text = match verdict {
                Verdict::Skipped(reason) => {
                    let skipped = skipped.next().unwrap();
                    assert_eq!((skipped.id, format!("{:?}", skipped.reason)), (*id, (*reason).to_owned()));
                    format!("skipped {reason}")
                }
                Verdict::Refused(place, code) => {
                    let receipt = receipts.next().unwrap();
                    let Outcome::Refused(refusal) = &receipt.outcome else { panic!("{verdict:?}, but {receipt:?}") };
                    assert_eq!(
                        (receipt.transaction, refusal.instruction, refusal.reason.code()),
                        (*id, *place, *code),
                        "{refusal}"
                    );
                    format!("refused {place} {code}")
                }
                Verdict::Applied => {
                    let receipt = receipts.next().unwrap();
                    let Outcome::Applied { postings } = &receipt.outcome else {
                        panic!("{verdict:?}, but {receipt:?}")
                    };
                    assert_eq!(receipt.transaction, *id);
                    let made = (0..4).map(|instruction| PaymentId { transaction: *id, instruction });
                    self.made.extend(made.clone());
                    self.payments.extend(made.filter(|payment| self.model.payments.contains_key(payment)));
                    for posting in postings {
                        if let Place::Account(account) = posting.place {
                            let balance = self.replayed.entry((account, posting.asset)).or_default();
                            *balance += match posting.change {
                                Change::Credit(amount) => i128::from(amount.get()),
                                Change::Debit(amount) => -i128::from(amount.get()),
                            };
                            assert_eq!(*balance, i128::from(posting.after.get()));
                        }
                    }
                    format!("applied {} postings", postings.len())
                }
            };
            self.outcomes.push(text);
        }
        assert!(receipts.next().is_none() && skipped.next().is_none());
    }

    /// The ledger's state says what the model's does, the audit is clean, and the receipts alone give the balances.
    pub(super) fn compare_states(&self) {
        let report = audit(self.store.values.iter().map(|(key, value)| (*key, value.clone())));
        assert!(report.violations.is_empty(), "{:?}", report.violations);
        let (mut accounts, mut holdings, mut frozen, mut supplies) =
            (0, BTreeMap::new(), BTreeMap::new(), BTreeMap::new());
        let (mut records, mut totals) = (BTreeMap::new(), BTreeMap::new());
        for (key, value) in &self.store.values {
            match (key, value) {
                (StateKey::Account(id), StateValue::Account(state)) => {
                    let status = match &state.status {
                        AccountStatus::Active => Status::Active,
                        AccountStatus::Frozen { grade, .. } => Status::Frozen(*grade),
                        AccountStatus::Closed => Status::Closed,
                    };
                    let found = Account { keys: state.keys.clone(), label: state.label.to_string(), status };
                    assert_eq!(self.model.accounts.get(id), Some(&found));
                    accounts += 1;
                }
                (StateKey::Holding(account, asset), StateValue::Holding(state)) => {
                    if !state.available.is_zero() {
                        holdings.insert((*account, *asset), state.available.get());
                    }
                    let total = i128::from(state.available.get()) + i128::from(state.held.get());
                    if total > 0 {
                        totals.insert((*account, *asset), total);
                    }
                    if let Some(grade) = state.frozen {
                        frozen.insert((*account, *asset), grade);
                    }
                }
                (StateKey::Asset(asset), StateValue::Asset(state)) => {
                    supplies.insert(*asset, u128::from(state.supply.get()));
                    assert!(state.supply_max.is_none_or(|max| state.supply <= max));
                }
                (StateKey::Institution(code), StateValue::Institution(state)) => {
                    let found = Member::of(state);
                    assert_eq!(self.model.members.get(code), Some(&found));
                }
                (StateKey::Parameters, StateValue::Parameters(state)) => {
                    assert_eq!(state.parameters, self.model.parameters);
                }
                (StateKey::Proposal(number), StateValue::Proposal(state)) => {
                    let fate = match state.outcome {
                        ProposalOutcome::Open => Fate::Open,
                        ProposalOutcome::Enacted(_) => Fate::Enacted,
                        ProposalOutcome::Rejected(_) => Fate::Rejected,
                        ProposalOutcome::Void(_) => Fate::Void,
                    };
                    let motion = &self.model.motions[number.0 as usize - 1];
                    let voted =
                        |approves| state.votes.iter().filter(move |vote| vote.1 == approves).map(|vote| &vote.0);
                    assert!(
                        motion.fate == fate && motion.yes.iter().eq(voted(true)) && motion.no.iter().eq(voted(false))
                    );
                }
                (StateKey::Record(by, document), StateValue::Record(state)) => {
                    records.insert((*by, *document), (state.recorded.get(), state.count));
                }
                (StateKey::Gift(key), StateValue::Gift(state)) => {
                    let found = Gift {
                        from: state.from,
                        asset: state.asset,
                        until: state.until.get(),
                        left: state.left.iter().map(|share| share.get()).collect(),
                        claimed: state.claimed.iter().map(|share| (share.by, share.amount.get())).collect(),
                        returned: state.returned.get(),
                    };
                    assert_eq!(self.model.gifts.get(key), Some(&found));
                }
                (StateKey::Offer(id), StateValue::Offer(state)) => {
                    let model = &self.model.offers[id];
                    let left: Vec<u64> = state.left.iter().map(|left| left.get()).collect();
                    assert_eq!((&model.terms, &model.left), (&state.offer, &left));
                    assert_eq!(model.taken_by, state.taken.map(|(by, _)| by));
                }
                (StateKey::Auction(id), StateValue::Auction(state)) => {
                    let found = Auction {
                        terms: state.auction.clone(),
                        created: state.created.get(),
                        until: state.until.get(),
                        best: state.best.map(|best| (best.by, best.amount.get())),
                        sealed: state.sealed.iter().map(sealed).collect(),
                        is_settled: state.is_settled,
                    };
                    assert_eq!(self.model.auctions[id], found);
                }
                (StateKey::VoucherTerms(asset), StateValue::VoucherTerms(state)) => {
                    let (terms, paid) = (state.terms.clone(), state.paid.get());
                    assert_eq!(self.model.terms[asset], Kind { terms, redeemed: state.redeemed, paid });
                }
                (StateKey::Shown(code), StateValue::Shown(state)) => {
                    let became = match &state.shown {
                        voucher::Shown::Open => Became::Open,
                        voucher::Shown::Redeemed(redemption) => {
                            let (paid, units) = (redemption.paid.get(), redemption.units.get());
                            let (at, sale) = (redemption.at.get(), redemption.sale.to_string());
                            Became::Redeemed { by: redemption.by, at, paid, units, sale }
                        }
                        voucher::Shown::Reversed(_) => Became::Reversed,
                        voucher::Shown::Withdrawn => Became::Withdrawn,
                    };
                    let (asset, units, until) = (state.asset, state.amount.get(), state.until.get());
                    let found = Shown { asset, units, from: state.from, until, became };
                    assert_eq!(self.model.shown.get(code), Some(&found));
                }
                (StateKey::VoucherHolder(account, asset), StateValue::VoucherHolder(state))
                    if self.now < self.model.terms[asset].terms.until.get() =>
                {
                    let redeemed = self.model.redeemed.get(&(*account, *asset)).copied().unwrap_or(0);
                    assert_eq!((self.passed(*account, *asset), redeemed), (numbers(&state.passed), state.redeemed));
                    let is_limited = self.model.terms[asset].terms.passes.is_some();
                    let shown = if is_limited { self.model.shown_units(*account, *asset) } else { 0 };
                    assert_eq!(state.shown.get(), shown);
                }
                (StateKey::Sale(by, digest), StateValue::Sale(state)) if self.now < state.until.get() => {
                    let is_it = |number: &str| voucher::sale_digest(&number.parse().unwrap()) == *digest;
                    let model = self.model.sales.iter().find(|((account, number), _)| account == by && is_it(number));
                    let groups = state.groups.iter().map(ToString::to_string).collect();
                    let found = Sale {
                        since: state.until.get() - 86_400_000,
                        currency: state.currency,
                        paid: state.paid.get(),
                        groups,
                    };
                    assert_eq!(model.map(|(_, sale)| sale), Some(&found));
                }
                (StateKey::Request(id), StateValue::Request(state)) => {
                    let (terms, paid, is_cancelled) = (state.request.clone(), state.paid, state.is_cancelled);
                    assert_eq!(self.model.requests[id], Request { terms, paid, is_cancelled });
                }
                (StateKey::Sponsorship(code), StateValue::Sponsorship(state)) => {
                    assert_eq!(self.model.sponsored[code], state.accounts);
                }
                (StateKey::Payment(id), StateValue::Payment(state)) => {
                    let model = &self.model.payments[id];
                    assert_eq!((model.refunded, model.count), (state.refunded.get(), state.sequence));
                    assert!(state.refunded <= state.amount);
                }
                (StateKey::Order(..), StateValue::Order(state)) => {
                    let known = self.model.orders.values().any(|known| *known == (state.until.get(), state.payment));
                    assert!(known, "{state:?}");
                }
                _ => {}
            }
        }
        for ((account, asset), units) in &self.model.units {
            let terms = self.model.terms.get(asset).map(|kind| &kind.terms);
            let most = terms.filter(|terms| self.now < terms.until.get()).and_then(|terms| terms.passes);
            assert!(most.is_none_or(|most| units.iter().all(|passes| *passes <= most)), "{account} {asset} {units:?}");
            let is_counted = self.model.terms.get(asset).is_some_and(|kind| self.now < kind.terms.until.get());
            let key = StateKey::VoucherHolder(*account, *asset);
            let is_noted = self.store.values.contains_key(&key);
            assert!(!is_counted || is_noted || self.passed(*account, *asset).is_empty(), "{key:?}");
        }
        assert_eq!(accounts, self.model.accounts.len());
        assert_eq!(holdings, self.model.holdings);
        assert_eq!(frozen, self.model.frozen);
        assert_eq!(records, self.model.records);
        let model_supplies: BTreeMap<_, _> =
            self.model.assets.iter().map(|(asset, state)| (*asset, state.supply)).collect();
        assert_eq!(supplies, model_supplies);
        let live = self.model.payments.iter().filter(|(_, payment)| self.now < payment.until);
        live.for_each(|(id, _)| assert!(self.store.values.contains_key(&StateKey::Payment(*id))));
        let replayed: BTreeMap<_, _> = self.replayed.iter().filter(|(_, units)| **units != 0).collect();
        assert!(replayed.iter().map(|(place, units)| (**place, **units)).eq(totals));
    }

    /// How many vouchers of an account were passed on once, twice, and so on.
    fn passed(&self, account: AccountId, asset: AssetCode) -> Vec<u64> {
        let own = self.model.units.get(&(account, asset)).cloned().unwrap_or_default();
        let most = own.iter().copied().max().unwrap_or(0);
        (1..=most).map(|passes| own.iter().filter(|count| **count == passes).count() as u64).collect()
    }
}

fn numbers(amounts: &[Amount]) -> Vec<u64> {
    amounts.iter().map(|amount| amount.get()).collect()
}

fn sealed(bid: &syndic_types::auction::SealedBid) -> Sealed {
    Sealed { by: bid.by, seal: bid.seal, revealed: bid.revealed.map(Amount::get) }
}
