//! Accounts, assets and holdings, and the ways in which units move between them.

use super::*;

/// The bound on the supply of every asset.
pub(super) const SUPPLY_MAX: u64 = 3_000;

#[derive(Clone)]
pub(super) struct Account {
    pub(super) keys: Rc<KeySet>,
    pub(super) frozen: Option<FreezeGrade>,
    pub(super) is_closed: bool,
}

#[derive(Clone)]
pub(super) struct Asset {
    pub(super) issuer: InstitutionCode,
    pub(super) kind: AssetKind,
    pub(super) decimals: u8,
    pub(super) policy: policy::Policy,
}

#[derive(Clone, Default)]
pub(super) struct Holding {
    pub(super) owned: u64,
    pub(super) reserved: u64,
    pub(super) frozen: Option<FreezeGrade>,
    /// For points that expire, the expiry of each single unit, in ascending order.
    expiries: Rc<Vec<u64>>,
}

/// Units on their way.
pub(super) struct Units {
    count: u64,
    expiries: Vec<u64>,
}

impl Model {
    pub(super) fn existing(&self, account: AccountId) -> Verdict<&Account> {
        self.accounts.get(&account).ok_or("no_account")
    }

    pub(super) fn not_closed(&self, account: AccountId) -> Verdict {
        refuse_if(self.existing(account)?.is_closed, "account_closed")
    }

    pub(super) fn not_frozen(&self, account: AccountId) -> Verdict {
        refuse_if(self.existing(account)?.frozen.is_some(), "account_frozen")
    }

    pub(super) fn not_stopped(&self, account: AccountId) -> Verdict {
        refuse_if(self.existing(account)?.frozen == Some(FreezeGrade::HoldAll), "account_frozen")
    }

    pub(super) fn active(&self, account: AccountId) -> Verdict {
        self.not_closed(account).and(self.not_frozen(account))
    }

    pub(super) fn asset(&self, asset: AssetCode) -> Verdict<&Asset> {
        self.assets.get(&asset).ok_or("no_asset")
    }

    pub(super) fn holding(&self, account: AccountId, asset: AssetCode) -> Holding {
        self.holdings.get(&(account, asset)).cloned().unwrap_or_default()
    }

    fn holding_mut(&mut self, account: AccountId, asset: AssetCode) -> &mut Holding {
        self.holdings.entry((account, asset)).or_default()
    }

    pub(super) fn holding_not_frozen(&self, account: AccountId, asset: AssetCode) -> Verdict {
        refuse_if(self.holding(account, asset).frozen.is_some(), "holding_frozen")
    }

    pub(super) fn holding_not_stopped(&self, account: AccountId, asset: AssetCode) -> Verdict {
        refuse_if(self.holding(account, asset).frozen == Some(FreezeGrade::HoldAll), "holding_frozen")
    }

    pub(super) fn available(&self, account: AccountId, asset: AssetCode) -> u64 {
        let holding = self.holding(account, asset);
        holding.owned - holding.reserved
    }

    pub(super) fn expired(&self, account: AccountId, asset: AssetCode) -> u64 {
        self.holding(account, asset).expiries.iter().filter(|expiry| **expiry <= self.now).count() as u64
    }

    /// Removes units, from the oldest after the first `kept` on.
    fn remove(&mut self, account: AccountId, asset: AssetCode, kept: u64, count: u64) -> Units {
        let holding = self.holding_mut(account, asset);
        holding.owned -= count;
        let range = if holding.expiries.is_empty() { 0..0 } else { kept as usize..(kept + count) as usize };
        Units { count, expiries: Rc::make_mut(&mut holding.expiries).drain(range).collect() }
    }

    /// The oldest units count as the reserved ones, and expired ones cannot be spent.
    pub(super) fn take(&mut self, account: AccountId, asset: AssetCode, count: u64) -> Verdict<Units> {
        let (holding, expired) = (self.holding(account, asset), self.expired(account, asset));
        refuse_if(count + holding.reserved.max(expired) > holding.owned, "short")?;
        Ok(self.remove(account, asset, expired, count))
    }

    pub(super) fn take_oldest(&mut self, account: AccountId, asset: AssetCode, count: u64) -> Units {
        self.remove(account, asset, 0, count)
    }

    pub(super) fn take_reserved(&mut self, account: AccountId, asset: AssetCode, count: u64) -> Units {
        self.release(account, asset, count);
        self.take_oldest(account, asset, count)
    }

    pub(super) fn give(&mut self, account: AccountId, asset: AssetCode, units: Units) {
        let holding = self.holding_mut(account, asset);
        holding.owned += units.count;
        let expiries = Rc::make_mut(&mut holding.expiries);
        expiries.extend(units.expiries);
        expiries.sort_unstable();
        self.assets.get_mut(&asset).unwrap().policy.register(account);
    }

    pub(super) fn release(&mut self, account: AccountId, asset: AssetCode, count: u64) {
        self.holding_mut(account, asset).reserved -= count;
    }

    pub(super) fn reserve(&mut self, account: AccountId, asset: AssetCode, count: u64) -> Verdict {
        self.not_frozen(account)?;
        self.holding_not_frozen(account, asset)?;
        refuse_if(count > self.available(account, asset), "short")?;
        self.check_moving(asset)?;
        refuse_if(self.expired(account, asset) > 0, "points_expired")?;
        self.holding_mut(account, asset).reserved += count;
        Ok(())
    }

    /// All checks of a payment but those of its funds and of the asset's policy.
    pub(super) fn check_parties(&self, from: AccountId, to: AccountId, asset: AssetCode, count: u64) -> Verdict {
        self.asset(asset)?;
        self.existing(from).and(self.existing(to))?;
        self.not_closed(from).and(self.not_closed(to))?;
        refuse_if(from == to, "self_transfer")?;
        refuse_if(count == 0, "amount_zero")?;
        self.not_frozen(from).and(self.not_stopped(to))?;
        self.holding_not_frozen(from, asset).and(self.holding_not_stopped(to, asset))
    }

    /// A payment that is refused changes nothing.
    pub(super) fn pay(&mut self, from: AccountId, to: AccountId, asset: AssetCode, count: u64) -> Verdict {
        self.check_parties(from, to, asset, count)?;
        refuse_if(count > self.available(from, asset), "short")?;
        self.check_receiver(to, asset)?;
        let units = self.take(from, asset, count)?;
        self.give(to, asset, units);
        Ok(())
    }

    pub(super) fn check_payee(&self, to: AccountId, asset: AssetCode) -> Verdict {
        self.not_closed(to).and(self.not_stopped(to))?;
        self.holding_not_stopped(to, asset).and(self.check_receiver(to, asset))
    }

    pub(super) fn pay_reserved(&mut self, from: AccountId, to: AccountId, asset: AssetCode, count: u64) -> Verdict {
        refuse_if(from == to, "self_transfer")?;
        refuse_if(count == 0, "amount_zero")?;
        self.not_stopped(from).and(self.not_closed(to)).and(self.not_stopped(to))?;
        self.holding_not_stopped(from, asset).and(self.check_payee(to, asset))?;
        let units = self.take_reserved(from, asset, count);
        self.give(to, asset, units);
        Ok(())
    }

    pub(super) fn mint(&mut self, to: AccountId, asset: AssetCode, count: u64) -> Verdict {
        let expiry = self.asset(asset)?.policy.expiry_of_new_units(self.now);
        self.not_closed(to)?;
        refuse_if(count == 0, "amount_zero")?;
        self.not_stopped(to).and(self.holding_not_stopped(to, asset))?;
        let supply: u64 = self.accounts.keys().map(|account| self.holding(*account, asset).owned).sum();
        refuse_if(supply + count > SUPPLY_MAX, "supply_exceeded")?;
        self.check_receiver(to, asset)?;
        let expiries = expiry.map_or(Vec::new(), |expiry| vec![expiry; count as usize]);
        self.give(to, asset, Units { count, expiries });
        Ok(())
    }

    pub(super) fn burn(&mut self, from: AccountId, asset: AssetCode, count: u64) -> Verdict {
        self.asset(asset)?;
        self.not_closed(from)?;
        refuse_if(count == 0, "amount_zero")?;
        self.not_frozen(from).and(self.holding_not_frozen(from, asset))?;
        self.take(from, asset, count).map(drop)
    }

    fn change_account(&mut self, account: AccountId) -> Verdict<&mut Account> {
        self.not_closed(account)?;
        Ok(self.accounts.get_mut(&account).unwrap())
    }

    pub(super) fn manage(&mut self, any: &Any) -> Verdict {
        match *any {
            Any::AccountSetKeys { account, ref keys } => {
                self.active(account)?;
                self.keys.recoveries.remove(&account);
                self.change_account(account)?.keys = Rc::new(keys.clone());
            }
            Any::AccountFreeze { account, grade, .. } => self.change_account(account)?.frozen = Some(grade),
            Any::AccountUnfreeze { account } => _ = self.change_account(account)?.frozen.take().ok_or("not_frozen")?,
            Any::AccountClose { account } => {
                self.not_closed(account)?;
                refuse_if(
                    self.assets.keys().any(|asset| self.holding(account, *asset).owned > 0),
                    "account_not_empty",
                )?;
                refuse_if(self.is_staged_payee(account), "account_has_incoming_payouts")?;
                let state = self.change_account(account)?;
                (state.is_closed, state.frozen) = (true, None);
            }
            Any::AssetCreate { asset, issuer, kind, decimals, .. } => {
                let state = Asset { issuer, kind, decimals, policy: policy::Policy::default() };
                refuse_if(self.assets.insert(asset, state).is_some(), "asset_exists")?;
            }
            Any::AssetMint { asset, to, amount } => self.mint(to, asset, amount.get())?,
            Any::AssetBurn { asset, from, amount } => self.burn(from, asset, amount.get())?,
            Any::AssetFreezeHolder { asset, account, grade } => {
                self.not_closed(account)?;
                let before = std::mem::replace(&mut self.holding_mut(account, asset).frozen, grade);
                refuse_if(before.is_none() && grade.is_none(), "holding_not_frozen")?;
            }
            _ => panic!("another model has {any:?}"),
        }
        Ok(())
    }

    /// The instructions that lift each pause, and each freeze that can be lifted.
    pub(super) fn thaws(&self) -> Vec<Any> {
        let accounts = self.accounts.iter().filter(|(_, state)| state.frozen.is_some());
        let holdings = self.holdings.iter().filter(|(at, own)| own.frozen.is_some() && self.not_closed(at.0).is_ok());
        let holdings = holdings.map(|(&(account, asset), _)| Any::AssetFreezeHolder { asset, account, grade: None });
        let paused = self.assets.iter().filter(|(_, state)| state.policy.is_paused);
        let paused = paused.map(|(&asset, _)| families::policy::Instruction::Pause { asset, is_paused: false }.into());
        accounts.map(|(&account, _)| Any::AccountUnfreeze { account }).chain(holdings).chain(paused).collect()
    }
}

pub(super) fn any(dice: &Dice, model: &Model) -> Vec<Any> {
    let number = dice.account_number();
    let (account, asset, amount) = (account(number), dice.asset(), dice.amount());
    vec![match dice.below(100) {
        0..=29 => Any::AssetMint { asset, to: account, amount: Amount::new(amount.get() * dice.pick(&[1, 1, 5, 20])) },
        30..=41 => Any::AssetBurn { asset, from: account, amount },
        42..=51 => Any::AccountSetKeys { account, keys: account_keys(number, dice.below(3)) },
        52..=61 => Any::AccountFreeze { account, grade: dice.grade(), reason: text("") },
        62..=68 => Any::AssetFreezeHolder { asset, account, grade: dice.maybe(90, dice.grade()) },
        69..=70 => Any::AccountClose { account },
        71..=72 => {
            let assets = model.assets.keys().map(|asset| (*asset, Amount::new(model.available(account, *asset))));
            let burn = |(asset, amount)| Any::AssetBurn { asset, from: account, amount };
            let burns = assets.filter(|(_, amount)| amount.get() > 0).map(burn);
            return burns.chain([Any::AccountClose { account }]).collect();
        }
        _ => dice.among(model.thaws()).unwrap_or(Any::AccountUnfreeze { account }),
    }]
}
