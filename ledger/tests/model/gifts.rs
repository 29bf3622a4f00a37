//! Gifts, as `docs/reference/ledger/gifts.md` says.

use crate::consortium::Standing;
use crate::reference::{Account, Model, Rule, Status};
use crate::vouchers::Became;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::gift::{self, GiftDivision, Receiver};
use syndic_types::signature::PublicKey;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Gift {
    pub(crate) from: AccountId,
    pub(crate) asset: AssetCode,
    pub(crate) until: u64,
    pub(crate) left: Vec<u64>,
    pub(crate) claimed: Vec<(AccountId, u64)>,
    pub(crate) returned: u64,
}

impl Model {
    /// A gift that is not forgotten: one that holds something never is.
    pub(crate) fn known_gift(&self, now: u64, key: &PublicKey) -> Result<&Gift, &'static str> {
        let is_known = |gift: &&Gift| !gift.left.is_empty() || now < gift.until + self.retention;
        self.gifts.get(key).filter(is_known).ok_or("no_gift")
    }

    pub(crate) fn give_away(&mut self, now: u64, wanted: &gift::Gift) -> Rule {
        let (from, asset, amount) = (wanted.from, wanted.asset, wanted.amount.get());
        self.assets.get(&asset).ok_or("no_asset")?;
        self.status(from)?;
        if self.known_gift(now, &wanted.key).is_ok() {
            return Err("gift_exists");
        }
        self.open(from)?;
        if amount == 0 {
            return Err("amount_zero");
        }
        let shares = u64::from(wanted.shares);
        if shares == 0 || shares > 100 || shares > amount {
            return Err("shares_malformed");
        }
        self.deadline(now, wanted.until.get())?;
        self.acts(from)?;
        self.pays_from(from, asset)?;
        self.promise(now, from, asset, amount)?;
        assert_eq!(wanted.division, GiftDivision::Equal, "what is drawn has tests of its own");
        let left = (0..shares).map(|place| amount / shares + u64::from(place < amount % shares)).collect();
        let (claimed, returned, until) = (Vec::new(), 0, wanted.until.get());
        self.gifts.insert(wanted.key, Gift { from, asset, until, left, claimed, returned });
        Ok(())
    }

    pub(crate) fn claim(&mut self, now: u64, key: &PublicKey, to: &Receiver) -> Rule {
        let mut gift = self.known_gift(now, key)?.clone();
        let account = to.account();
        if gift.claimed.iter().any(|(by, _)| *by == account) {
            return Err("gift_claimed");
        }
        if now >= gift.until || gift.returned > 0 {
            return Err("gift_over");
        }
        if gift.left.is_empty() {
            return Err("gift_empty");
        }
        if let Receiver::New { institution, keys } = to {
            if self.accounts.get(&account).is_some_and(|known| known.keys != *keys) {
                return Err("account_exists");
            }
            if !self.accounts.contains_key(&account) {
                keys.check().map_err(|_| "bad_keys")?;
                let left = self.sponsored.get(institution).copied().unwrap_or(0);
                self.sponsored.insert(*institution, left.checked_sub(1).ok_or("not_sponsored")?);
                if self.members[institution].standing != Standing::In {
                    return Err("institution_inactive");
                }
                let (label, status) = (String::new(), Status::Active);
                self.accounts.insert(account, Account { keys: keys.clone(), label, status });
            }
        }
        self.status(account)?;
        self.open(account)?;
        if gift.from == account {
            return Err("self_transfer");
        }
        self.yields(gift.from)?;
        self.receives(account)?;
        self.yields_from(gift.from, gift.asset)?;
        self.receives_in(account, gift.asset)?;
        let share = gift.left.remove(0);
        self.keep_promise(now, gift.from, account, gift.asset, share)?;
        gift.claimed.push((account, share));
        self.gifts.insert(*key, gift);
        Ok(())
    }

    pub(crate) fn give_back(&mut self, now: u64, key: &PublicKey) -> Rule {
        let mut gift = self.known_gift(now, key)?.clone();
        if gift.left.is_empty() {
            return Err("gift_over");
        }
        gift.returned = std::mem::take(&mut gift.left).iter().sum();
        self.give(gift.from, gift.asset, gift.returned)?;
        self.gifts.insert(*key, gift);
        Ok(())
    }

    /// Whether something of an account's is set aside.
    pub(crate) fn has_reserved(&self, account: AccountId) -> bool {
        self.gifts.values().any(|gift| gift.from == account && !gift.left.is_empty())
            || self.offers.values().any(|offer| offer.terms.from == account && !offer.left.is_empty())
            || self.auctions.values().any(|auction| {
                let is_bidder = auction.best.into_iter().chain(auction.deposits()).any(|(by, _)| by == account);
                !auction.is_settled && (auction.terms.from == account || is_bidder)
            })
            || self.shown.values().any(|shown| shown.from == account && shown.became == Became::Open)
    }
}
