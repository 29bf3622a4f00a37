//! The reference model: the rules of `docs/reference/ledger/README.md` on plain maps, as slowly and obviously as possible. It calls
//! nothing of the ledger; a transaction works on a copy of everything.

use crate::auctions::Auction;
use crate::consortium::{Member, Motion};
use crate::gifts::Gift;
use crate::offers::Offer;
use crate::requests::Request;
use crate::vouchers::{Kind, Sale, Shown};
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::account::{AccountId, FreezeGrade, KeySet};
use syndic_types::asset::{AssetCode, AssetKind, Power};
use syndic_types::genesis::Parameters;
use syndic_types::institution::InstitutionCode;
use syndic_types::instruction::{
    Actor, DocumentHash, Instruction, PaymentId, Requirement, Share, Transfer, TransferAmount,
};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::{Transaction, TransactionId};

const HOUR: u64 = 3_600_000;

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Status {
    Active,
    Frozen(FreezeGrade),
    Closed,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Account {
    pub(crate) keys: KeySet,
    pub(crate) label: String,
    pub(crate) status: Status,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Asset {
    pub(crate) issuer: InstitutionCode,
    pub(crate) decimals: u8,
    pub(crate) supply: u128,
    pub(crate) max: Option<u64>,
    pub(crate) can_freeze: bool,
    pub(crate) is_voucher: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Payment {
    pub(crate) from: AccountId,
    pub(crate) to: AccountId,
    pub(crate) asset: AssetCode,
    pub(crate) amount: u64,
    pub(crate) refunded: u64,
    pub(crate) count: u32,
    pub(crate) until: u64,
}

#[derive(Clone, Debug)]
pub(crate) struct Model {
    pub(crate) members: BTreeMap<InstitutionCode, Member>,
    /// Proposals, the first with number 1.
    pub(crate) motions: Vec<Motion>,
    pub(crate) parameters: Parameters,
    /// That of the genesis: no epoch ends here.
    pub(crate) protocol: u32,
    pub(crate) accounts: BTreeMap<AccountId, Account>,
    pub(crate) assets: BTreeMap<AssetCode, Asset>,
    pub(crate) holdings: BTreeMap<(AccountId, AssetCode), u64>,
    pub(crate) frozen: BTreeMap<(AccountId, AssetCode), FreezeGrade>,
    /// Until when (exclusive), and by which payment.
    pub(crate) orders: BTreeMap<(AccountId, String, String), (u64, PaymentId)>,
    pub(crate) payments: BTreeMap<PaymentId, Payment>,
    pub(crate) records: BTreeMap<(Actor, DocumentHash), (u64, u64)>,
    pub(crate) seen: BTreeSet<TransactionId>,
    pub(crate) retention: u64,
    pub(crate) gifts: BTreeMap<PublicKey, Gift>,
    pub(crate) offers: BTreeMap<PaymentId, Offer>,
    pub(crate) auctions: BTreeMap<PaymentId, Auction>,
    pub(crate) requests: BTreeMap<PaymentId, Request>,
    pub(crate) terms: BTreeMap<AssetCode, Kind>,
    /// How often each unit of a voucher was passed on.
    pub(crate) units: BTreeMap<(AccountId, AssetCode), Vec<u8>>,
    /// How often an account redeemed vouchers of a kind.
    pub(crate) redeemed: BTreeMap<(AccountId, AssetCode), u32>,
    pub(crate) sales: BTreeMap<(AccountId, String), Sale>,
    pub(crate) shown: BTreeMap<PublicKey, Shown>,
    /// How many accounts gifts may open.
    pub(crate) sponsored: BTreeMap<InstitutionCode, u32>,
    /// Whether the present instruction is the last one of its transaction.
    pub(crate) is_last: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Verdict {
    Skipped(&'static str),
    Refused(u8, &'static str),
    Applied,
}

pub(crate) type Rule = Result<(), &'static str>;
pub(crate) type Needed = Result<(KeySet, &'static str), &'static str>;

impl Model {
    pub(crate) fn new(parameters: Parameters) -> Self {
        let (members, motions, accounts, assets, holdings) = Default::default();
        let (frozen, orders, payments, records, seen) = Default::default();
        let retention = parameters.order_retention;
        Self {
            protocol: parameters.protocol,
            members,
            motions,
            parameters,
            accounts,
            assets,
            holdings,
            frozen,
            orders,
            payments,
            records,
            seen,
            retention,
            gifts: BTreeMap::new(),
            offers: BTreeMap::new(),
            auctions: BTreeMap::new(),
            requests: BTreeMap::new(),
            terms: BTreeMap::new(),
            units: BTreeMap::new(),
            redeemed: BTreeMap::new(),
            sales: BTreeMap::new(),
            shown: BTreeMap::new(),
            sponsored: BTreeMap::new(),
            is_last: false,
        }
    }

    pub(crate) fn judge(&mut self, now: u64, id: TransactionId, transaction: &Transaction) -> Verdict {
        let until = transaction.valid_until.get();
        if now >= until {
            return Verdict::Skipped("Expired");
        }
        if until - now > HOUR {
            return Verdict::Skipped("TooFarAhead");
        }
        if !self.seen.insert(id) {
            return Verdict::Skipped("Duplicate");
        }
        if let Some((place, code)) = self.missing(now, transaction) {
            return Verdict::Refused(place, code);
        }
        let mut copy = self.clone();
        for (place, instruction) in transaction.instructions.iter().enumerate() {
            let payment = PaymentId { transaction: id, instruction: place as u8 };
            copy.is_last = place + 1 == transaction.instructions.len();
            if let Err(code) = copy.apply(now, payment, instruction) {
                return Verdict::Refused(place as u8, code);
            }
        }
        *self = copy;
        Verdict::Applied
    }

    pub(crate) fn status(&self, account: AccountId) -> Result<Status, &'static str> {
        self.accounts.get(&account).map(|account| account.status.clone()).ok_or("no_account")
    }

    pub(crate) fn open(&self, account: AccountId) -> Rule {
        if self.status(account)? == Status::Closed { Err("account_closed") } else { Ok(()) }
    }

    pub(crate) fn acts(&self, account: AccountId) -> Rule {
        if matches!(self.status(account)?, Status::Frozen(_)) { Err("account_frozen") } else { Ok(()) }
    }

    pub(crate) fn receives(&self, account: AccountId) -> Rule {
        if self.status(account)? == Status::Frozen(FreezeGrade::HoldAll) { Err("account_frozen") } else { Ok(()) }
    }

    pub(crate) fn pays_from(&self, account: AccountId, asset: AssetCode) -> Rule {
        if self.frozen.contains_key(&(account, asset)) { Err("holding_frozen") } else { Ok(()) }
    }

    /// Whether an account's open offers and gifts can be taken.
    pub(crate) fn yields(&self, account: AccountId) -> Rule {
        if self.protocol >= 3 { self.acts(account) } else { self.receives(account) }
    }

    pub(crate) fn yields_from(&self, account: AccountId, asset: AssetCode) -> Rule {
        if self.protocol >= 3 { self.pays_from(account, asset) } else { self.receives_in(account, asset) }
    }

    pub(crate) fn receives_in(&self, account: AccountId, asset: AssetCode) -> Rule {
        if self.frozen.get(&(account, asset)) == Some(&FreezeGrade::HoldAll) { Err("holding_frozen") } else { Ok(()) }
    }

    pub(crate) fn free(&self, account: AccountId, asset: AssetCode) -> u64 {
        self.holdings.get(&(account, asset)).copied().unwrap_or(0)
    }

    pub(crate) fn take(&mut self, account: AccountId, asset: AssetCode, amount: u64) -> Rule {
        let left = self.free(account, asset).checked_sub(amount).ok_or("short")?;
        self.holdings.insert((account, asset), left);
        self.holdings.retain(|_, units| *units > 0);
        Ok(())
    }

    pub(crate) fn give(&mut self, account: AccountId, asset: AssetCode, amount: u64) -> Rule {
        let sum = self.free(account, asset).checked_add(amount).ok_or("holding_overflow")?;
        self.holdings.insert((account, asset), sum);
        self.holdings.retain(|_, units| *units > 0);
        Ok(())
    }

    fn apply(&mut self, now: u64, this: PaymentId, instruction: &Instruction) -> Rule {
        match instruction {
            Instruction::AccountOpen { account, keys, label } => {
                if self.accounts.contains_key(account) {
                    self.open(*account)?;
                    return Err("account_exists");
                }
                keys.check().map_err(|_| "bad_keys")?;
                let label = label.as_str().to_owned();
                self.accounts.insert(*account, Account { keys: keys.clone(), label, status: Status::Active });
                Ok(())
            }
            Instruction::AccountSetKeys { account, keys } => {
                self.open(*account)?;
                keys.check().map_err(|_| "bad_keys")?;
                self.acts(*account)?;
                self.accounts.get_mut(account).unwrap().keys = keys.clone();
                Ok(())
            }
            Instruction::AccountFreeze { account, grade, .. } => {
                self.open(*account)?;
                self.accounts.get_mut(account).unwrap().status = Status::Frozen(*grade);
                Ok(())
            }
            Instruction::AccountUnfreeze { account } => {
                self.open(*account)?;
                if self.status(*account)? == Status::Active {
                    return Err("not_frozen");
                }
                self.accounts.get_mut(account).unwrap().status = Status::Active;
                Ok(())
            }
            Instruction::AccountClose { account } => {
                self.open(*account)?;
                if self.holdings.keys().any(|(holder, _)| holder == account) || self.has_reserved(*account) {
                    return Err("account_not_empty");
                }
                self.accounts.get_mut(account).unwrap().status = Status::Closed;
                Ok(())
            }
            Instruction::AccountLabel { account, label } => {
                self.open(*account)?;
                self.acts(*account)?;
                self.accounts.get_mut(account).unwrap().label = label.as_str().to_owned();
                Ok(())
            }
            Instruction::AssetCreate { asset, issuer, kind, decimals, supply_max, powers, .. } => {
                if self.assets.contains_key(asset) {
                    return Err("asset_exists");
                }
                if *decimals > 12 {
                    return Err("too_many_decimals");
                }
                let max = supply_max.map(|max| max.get());
                let can_freeze = powers.freeze == Power::Now;
                let (issuer, decimals) = (*issuer, *decimals);
                let is_voucher = *kind == AssetKind::Voucher;
                self.assets.insert(*asset, Asset { issuer, decimals, supply: 0, max, can_freeze, is_voucher });
                Ok(())
            }
            Instruction::AssetMint { asset, to, amount } => self.mint(*asset, *to, amount.get()),
            Instruction::AssetBurn { asset, from, amount } => self.burn(*asset, *from, amount.get()),
            Instruction::AssetFreezeHolder { asset, account, grade } => {
                let can_freeze = self.assets.get(asset).ok_or("no_asset")?.can_freeze;
                self.status(*account)?;
                if !can_freeze {
                    return Err("no_power");
                }
                self.open(*account)?;
                let had = match grade {
                    Some(grade) => {
                        self.frozen.insert((*account, *asset), *grade);
                        true
                    }
                    None => self.frozen.remove(&(*account, *asset)).is_some(),
                };
                if had { Ok(()) } else { Err("holding_not_frozen") }
            }
            Instruction::Transfer(transfer) => self.transfer(now, this, transfer),
            Instruction::Split { from, asset, amount, parts } => {
                let parts: Vec<_> = parts.iter().map(|part| (part.to, part.share)).collect();
                self.split(now, *from, *asset, amount.get(), &parts)
            }
            Instruction::Refund { payment, amount, sequence, .. } => {
                self.refund(now, *payment, amount.get(), *sequence)
            }
            Instruction::Require(requirement) => self.require(now, requirement),
            Instruction::RecordPut { by, document, supersedes, .. } => {
                self.new_record(*by, *document)?;
                if supersedes.is_some_and(|earlier| !self.records.contains_key(&(*by, earlier))) {
                    return Err("no_record");
                }
                if let Actor::Account(account) = by {
                    self.open(*account)?;
                    self.acts(*account)?;
                }
                self.records.insert((*by, *document), (now, 1));
                Ok(())
            }
            Instruction::Delegate { .. }
            | Instruction::Propose { .. }
            | Instruction::Vote { .. }
            | Instruction::Stand { .. }
            | Instruction::Ready { .. }
            | Instruction::Unjail { .. }
            | Instruction::Accuse(_) => self.govern(now, instruction),
            Instruction::GiftCreate(gift) => self.give_away(now, gift),
            Instruction::GiftClaim { gift, to } => self.claim(now, gift, to),
            Instruction::GiftReturn { gift } => self.give_back(now, gift),
            Instruction::OfferCreate(offer) => self.offer(now, this, offer),
            Instruction::OfferTake { offer, by, pay } => self.take_offer(now, *offer, *by, pay.map(|pay| pay.get())),
            Instruction::OfferReturn { offer } => self.return_offer(now, *offer),
            Instruction::AuctionCreate(auction) => self.auction(now, this, auction),
            Instruction::AuctionBid { auction, by, amount } => self.bid(now, *auction, *by, amount.get()),
            Instruction::AuctionSettle { auction } => self.settle(now, *auction),
            Instruction::VoucherTerms { asset, terms } => self.fix_terms(*asset, terms),
            Instruction::AuctionSeal { auction, by, seal } => self.seal(now, *auction, *by, *seal),
            Instruction::AuctionReveal { auction, by, amount, salt } => {
                self.reveal(now, *auction, *by, amount.get(), salt)
            }
            Instruction::RequestCreate(request) => self.ask(now, this, request),
            Instruction::RequestPay { request, by, amount } => self.answer(now, *request, *by, amount.get()),
            Instruction::RequestCancel { request } => self.cancel(now, *request),
            Instruction::VoucherShow { from, asset, amount, code, until } => {
                self.show(now, *from, (*asset, amount.get()), *code, until.get())
            }
            Instruction::VoucherAccept { code, by, spend, sale } => {
                self.accept(now, *code, *by, spend.get(), sale.as_str())
            }
            Instruction::VoucherReverse { code } => self.reverse(now, *code),
            Instruction::VoucherWithdraw { code } => self.withdraw(now, *code),
            Instruction::Sponsor { by, accounts } => {
                self.sponsored.insert(*by, *accounts);
                Ok(())
            }
            Instruction::RecordBatch { by, root, count, .. } => {
                self.new_record(*by, *root)?;
                if let Actor::Account(account) = by {
                    self.open(*account)?;
                }
                if *count == 0 {
                    return Err("record_count_zero");
                }
                if let Actor::Account(account) = by {
                    self.acts(*account)?;
                }
                self.records.insert((*by, *root), (now, *count));
                Ok(())
            }
            _ => unreachable!("an added family has a model of its own"),
        }
    }

    fn new_record(&self, by: Actor, document: DocumentHash) -> Rule {
        if self.records.contains_key(&(by, document)) { Err("record_exists") } else { Ok(()) }
    }

    fn mint(&mut self, asset: AssetCode, to: AccountId, amount: u64) -> Rule {
        let terms = self.assets.get(&asset).ok_or("no_asset")?.clone();
        self.open(to)?;
        if amount == 0 {
            return Err("amount_zero");
        }
        self.receives(to)?;
        self.receives_in(to, asset)?;
        let supply = terms.supply + u128::from(amount);
        if supply > u128::from(terms.max.unwrap_or(u64::MAX)) {
            return Err("supply_exceeded");
        }
        self.assets.get_mut(&asset).unwrap().supply = supply;
        self.give(to, asset, amount)?;
        self.count_units(to, asset, amount as i64);
        Ok(())
    }

    fn burn(&mut self, asset: AssetCode, from: AccountId, amount: u64) -> Rule {
        self.assets.get(&asset).ok_or("no_asset")?;
        self.open(from)?;
        if amount == 0 {
            return Err("amount_zero");
        }
        self.acts(from)?;
        self.pays_from(from, asset)?;
        self.take(from, asset, amount)?;
        self.count_units(from, asset, -(amount as i64));
        self.assets.get_mut(&asset).unwrap().supply -= u128::from(amount);
        Ok(())
    }

    fn transfer(&mut self, now: u64, this: PaymentId, transfer: &Transfer) -> Rule {
        let (from, to, asset) = (transfer.from, transfer.to, transfer.asset);
        self.assets.get(&asset).ok_or("no_asset")?;
        self.status(from)?;
        self.status(to)?;
        let order = transfer.order.as_ref().map(|order| (from, order.run.to_string(), order.id.to_string()));
        if order.as_ref().and_then(|order| self.orders.get(order)).is_some_and(|(until, _)| now < *until) {
            return Err("order_repeated");
        }
        self.open(from)?;
        self.open(to)?;
        if from == to {
            return Err("self_transfer");
        }
        match transfer.amount {
            TransferAmount::Exact(amount) if amount.get() == 0 => return Err("amount_zero"),
            TransferAmount::UpTo { min, .. } if min.get() == 0 => return Err("amount_zero"),
            TransferAmount::UpTo { min, max } if min > max => return Err("amount_bounds"),
            _ => {}
        }
        if let Some(until) = transfer.refundable_until {
            self.deadline(now, until.get())?;
        }
        self.acts(from)?;
        self.receives(to)?;
        self.pays_from(from, asset)?;
        self.receives_in(to, asset)?;
        let free = self.free(from, asset);
        let amount = match transfer.amount {
            TransferAmount::Exact(amount) => amount.get(),
            TransferAmount::UpTo { min, .. } if free < min.get() => return Err("short"),
            TransferAmount::UpTo { max, .. } => max.get().min(free),
            TransferAmount::AllBut(keep) if free <= keep.get() => return Err("short"),
            TransferAmount::AllBut(keep) => free - keep.get(),
        };
        self.hand_over(now, from, to, asset, amount)?;
        if let Some(order) = order {
            self.orders.insert(order, (now + self.retention, this));
        }
        if let Some(until) = transfer.refundable_until {
            let payment = Payment { from, to, asset, amount, refunded: 0, count: 0, until: until.get() };
            self.payments.insert(this, payment);
        }
        Ok(())
    }

    /// What ends at a time that is set now.
    pub(crate) fn deadline(&self, now: u64, until: u64) -> Rule {
        match until {
            _ if until <= now => Err("time_passed"),
            _ if until > now + self.retention => Err("time_too_far"),
            _ => Ok(()),
        }
    }

    fn split(&mut self, now: u64, from: AccountId, asset: AssetCode, whole: u64, parts: &[(AccountId, Share)]) -> Rule {
        self.assets.get(&asset).ok_or("no_asset")?;
        self.status(from)?;
        for (to, _) in parts {
            self.status(*to)?;
        }
        self.open(from)?;
        for (to, _) in parts {
            self.open(*to)?;
        }
        if parts.iter().any(|(to, _)| *to == from) {
            return Err("self_transfer");
        }
        if whole == 0 {
            return Err("amount_zero");
        }
        let amounts = shares(whole, parts)?;
        self.acts(from)?;
        for (to, _) in parts {
            self.receives(*to)?;
        }
        self.pays_from(from, asset)?;
        for (to, _) in parts {
            self.receives_in(*to, asset)?;
        }
        if self.free(from, asset) < whole {
            return Err("short");
        }
        for ((to, _), amount) in parts.iter().zip(amounts) {
            self.hand_over(now, from, *to, asset, amount)?;
        }
        Ok(())
    }

    fn refund(&mut self, now: u64, id: PaymentId, amount: u64, sequence: u32) -> Rule {
        let payment = self.payments.get(&id).ok_or("no_payment")?.clone();
        if sequence != payment.count + 1 {
            return Err("refund_sequence");
        }
        self.open(payment.to)?;
        self.open(payment.from)?;
        if amount == 0 {
            return Err("amount_zero");
        }
        self.acts(payment.to)?;
        self.pays_from(payment.to, payment.asset)?;
        if amount > payment.amount - payment.refunded {
            return Err("refund_exceeds");
        }
        self.take(payment.to, payment.asset, amount)?;
        self.pass_back(now, payment.to, payment.from, payment.asset, amount);
        self.give(payment.from, payment.asset, amount)?;
        let stored = self.payments.get_mut(&id).unwrap();
        stored.refunded += amount;
        stored.count += 1;
        Ok(())
    }

    fn require(&self, now: u64, requirement: &Requirement) -> Rule {
        match *requirement {
            Requirement::BalanceAtLeast { account, asset, amount } => {
                self.assets.get(&asset).ok_or("no_asset")?;
                self.status(account)?;
                if self.free(account, asset) >= amount.get() { Ok(()) } else { Err("required_balance") }
            }
            Requirement::BalanceAtMost { account, asset, amount } => {
                self.assets.get(&asset).ok_or("no_asset")?;
                self.status(account)?;
                if self.free(account, asset) <= amount.get() { Ok(()) } else { Err("required_balance") }
            }
            Requirement::AccountActive { account } => {
                self.open(account)?;
                self.acts(account)
            }
            Requirement::SupplyIs { asset, amount } => {
                let supply = self.assets.get(&asset).ok_or("no_asset")?.supply;
                if supply == u128::from(amount.get()) { Ok(()) } else { Err("required_supply") }
            }
            Requirement::Time { from, until } => {
                if (from.get()..until.get()).contains(&now) {
                    Ok(())
                } else if self.protocol < 3 {
                    Err("required_time")
                } else {
                    Err(if now < from.get() { "not_yet_valid" } else { "expired" })
                }
            }
        }
    }
}

/// Each share in units: first what each is by itself, then the units that rounding left over, one by one.
fn shares(whole: u64, parts: &[(AccountId, Share)]) -> Result<Vec<u64>, &'static str> {
    let rests = parts.iter().filter(|(_, share)| *share == Share::Rest).count();
    let ratio_of = |share: &Share| if let Share::BasisPoints(ratio) = share { u128::from(*ratio) } else { 0 };
    let ratios: u128 = parts.iter().map(|(_, share)| ratio_of(share)).sum();
    if parts.is_empty() || rests > 1 || ratios > 10_000 {
        return Err("parts_malformed");
    }
    let mut units: Vec<u128> = parts
        .iter()
        .map(|(_, share)| match share {
            Share::Exact(amount) => u128::from(amount.get()),
            Share::BasisPoints(ratio) => u128::from(whole) * u128::from(*ratio) / 10_000,
            Share::Rest => 0,
        })
        .collect();
    let for_ratios = u128::from(whole) * ratios / 10_000;
    let is_ratio = |place: usize| matches!(parts[place].1, Share::BasisPoints(_));
    let given =
        |units: &[u128]| (0..units.len()).filter(|place| is_ratio(*place)).map(|place| units[place]).sum::<u128>();
    let mut place = 0;
    while given(&units) < for_ratios {
        if is_ratio(place) {
            units[place] += 1;
        }
        place += 1;
    }
    let sum: u128 = units.iter().sum();
    if sum > u128::from(whole) || (rests == 0 && sum < u128::from(whole)) {
        return Err("parts_differ");
    }
    for (place, (_, share)) in parts.iter().enumerate() {
        if *share == Share::Rest {
            units[place] = u128::from(whole) - sum;
        }
    }
    if units.contains(&0) {
        return Err("part_zero");
    }
    Ok(units.into_iter().map(|units| units as u64).collect())
}
