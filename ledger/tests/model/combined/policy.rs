//! Asset policies: allow-lists, pauses, claw-backs, required customer checks, and points that expire.

use super::calendar::Periods;
use super::model::Place;
use super::*;
use families::policy::{Instruction, Power, Redemption, Terms, Validity};
use syndic_types::asset::{self, Powers};

/// The default restricts nothing.
#[derive(Clone, Default)]
pub(super) struct Policy {
    pub(super) is_security: bool,
    pub(super) is_paused: bool,
    pub(super) is_redeemed: bool,
    /// The accounts that have ever held a security, in the order in which they first did.
    pub(super) holders: Vec<AccountId>,
    /// Those that were paid at its redemption.
    pub(super) paid_off: Vec<AccountId>,
    pub(super) redemption: Option<Redemption>,
    powers: Vec<Power>,
    allowed: BTreeSet<AccountId>,
    pub(super) kyc_level: u8,
    validity: Option<Validity>,
}

impl Policy {
    pub(super) fn register(&mut self, account: AccountId) {
        if self.is_security && !self.holders.contains(&account) {
            self.holders.push(account);
        }
    }

    pub(super) fn expiry_of_new_units(&self, now: u64) -> Option<u64> {
        let Validity { period, periods, utc_offset } = self.validity?;
        let calendar = Periods::of_calendar(period, utc_offset);
        Some(calendar.start(calendar.number_at(now) + 1 + u64::from(periods)))
    }

    pub(super) fn can_stop_a_payment(&self) -> bool {
        self.is_security || self.kyc_level > 0 || self.powers.iter().any(|power| *power != Power::ClawBack)
    }
}

impl Model {
    pub(super) fn check_moving(&self, asset: AssetCode) -> Verdict {
        let policy = &self.asset(asset)?.policy;
        let is_due = self.distributions.get(&asset).is_some_and(|own| own.redeems() && own.record_date <= self.now);
        refuse_if(policy.is_redeemed || is_due, "asset_redeemed")?;
        refuse_if(policy.is_paused, "asset_paused")
    }

    fn check_eligible(&self, account: AccountId, asset: AssetCode) -> Verdict {
        let policy = &self.asset(asset)?.policy;
        let is_excluded = policy.powers.contains(&Power::AllowList) && !policy.allowed.contains(&account);
        refuse_if(is_excluded, "holder_not_allowed")?;
        self.check_kyc(account, policy.kyc_level)
    }

    pub(super) fn check_receiver(&self, account: AccountId, asset: AssetCode) -> Verdict {
        self.check_moving(asset).and(self.check_eligible(account, asset))
    }

    fn with_power(&mut self, asset: AssetCode, power: Power) -> Verdict<&mut Policy> {
        let policy = self.assets.get_mut(&asset).map(|state| &mut state.policy);
        policy.filter(|policy| policy.powers.contains(&power)).ok_or("policy_no_power")
    }

    fn declare(&mut self, asset: AssetCode, terms: Terms, place: Place<'_>) -> Verdict {
        let is_new = matches!(place.previous(), Some(Any::AssetCreate { asset: created, .. }) if *created == asset);
        refuse_if(!is_new, "policy_malformed")?;
        let state = self.assets.get_mut(&asset).unwrap();
        let Terms { is_security, kyc_level, validity, redemption, .. } = terms;
        let is_malformed = state.kind == AssetKind::Voucher
            || redemption.is_some() && !is_security
            || state.kind == AssetKind::Currency && (is_security || validity.is_some())
            || validity.is_some_and(|own| is_security || own.periods > 36 || own.utc_offset.abs() > 14 * 60);
        refuse_if(is_malformed, "policy_malformed")?;
        let flags = [terms.has_allow_list, terms.can_pause, terms.can_claw_back];
        let powers = POWERS.into_iter().zip(flags).filter_map(|(power, is_set)| is_set.then_some(power)).collect();
        state.policy = Policy { is_security, kyc_level, validity, redemption, powers, ..Policy::default() };
        Ok(())
    }

    pub(super) fn policy(&mut self, instruction: &Instruction, place: Place<'_>) -> Verdict {
        match *instruction {
            Instruction::Declare { asset, terms } => self.declare(asset, terms, place)?,
            Instruction::Allow { asset, account, is_allowed } => {
                let allowed = &mut self.with_power(asset, Power::AllowList)?.allowed;
                allowed.remove(&account);
                allowed.extend(is_allowed.then_some(account));
                self.existing(account)?;
            }
            Instruction::Pause { asset, is_paused } => self.with_power(asset, Power::Pause)?.is_paused = is_paused,
            Instruction::ClawBack { asset, from, to, amount, .. } => {
                let is_redeemed = self.with_power(asset, Power::ClawBack)?.is_redeemed;
                self.existing(from).and(self.not_closed(to))?;
                refuse_if(from == to, "self_transfer")?;
                refuse_if(amount.get() == 0, "amount_zero")?;
                refuse_if(is_redeemed, "asset_redeemed")?;
                self.check_eligible(to, asset)?;
                let units = self.take(from, asset, amount.get())?;
                self.give(to, asset, units);
            }
            Instruction::Renounce { asset, power } => {
                let policy = self.with_power(asset, power)?;
                policy.powers.retain(|other| *other != power);
                policy.is_paused &= power != Power::Pause;
            }
            Instruction::Expire { asset, account } => {
                let count = self.expired(account, asset).saturating_sub(self.holding(account, asset).reserved);
                refuse_if(count == 0, "no_expired_points")?;
                self.take_oldest(account, asset, count);
            }
            Instruction::EndReservation { .. } | Instruction::Abandon { .. } | Instruction::Trust { .. } => {
                unreachable!("the model is of protocol 3")
            }
        }
        Ok(())
    }
}

const POWERS: [Power; 3] = [Power::AllowList, Power::Pause, Power::ClawBack];

/// Creates an asset with a random policy. Only that of the last asset may be malformed.
pub(super) fn create(dice: &Dice, number: u64) -> Vec<Any> {
    let (kind, issuer) = match number {
        PTS => (AssetKind::Points, 0),
        MILES => (AssetKind::Points, 1),
        BOND => (AssetKind::Points, 2),
        CHF => (AssetKind::Currency, 2),
        _ => (dice.pick(&[AssetKind::Currency, AssetKind::Points, AssetKind::Voucher]), dice.below(3)),
    };
    let (periods, utc_offset) = match number {
        NEW => (dice.pick(&[0, 1, 37]), dice.utc_offset()),
        _ => (dice.pick(&[0, 0, 1, 2]), dice.pick(&[0, -1, -2, -3, 120])),
    };
    let expires = number == PTS || matches!(number, MILES | NEW) && dice.chance(50);
    let is_security = number == BOND || number == NEW && dice.chance(30);
    let (price, from) = (Amount::new(dice.pick(&[1, 1, 2])), dice.mostly(Timestamp::ZERO, 30, dice.later()));
    let redemption = Redemption { currency: asset(dice.mostly(EUR, 20, USD)), price, from };
    let terms = Terms {
        is_security,
        has_allow_list: dice.chance(30),
        can_pause: dice.chance(40),
        can_claw_back: dice.chance(60),
        kyc_level: dice.mostly(0, 20, dice.pick(&[1, 1, 2])),
        validity: expires.then_some(Validity { period: dice.period(), periods, utc_offset }),
        redemption: if is_security { dice.chance(85) } else { number == NEW && dice.chance(10) }.then_some(redemption),
    };
    let create = Any::AssetCreate {
        asset: asset(number),
        issuer: institution(issuer),
        kind,
        decimals: dice.pick(&[0, 1, 1, 2]),
        name: text(""),
        supply_max: Some(Amount::new(book::SUPPLY_MAX)),
        powers: Powers { freeze: asset::Power::Now },
    };
    vec![create, Instruction::Declare { asset: asset(number), terms }.into()]
}

pub(super) fn any(dice: &Dice, _: &Model) -> Vec<Any> {
    let (asset, account) = (asset(dice.pick(&[CHF, PTS, MILES, BOND, CHF, PTS, MILES, BOND, NEW])), dice.account());
    let instruction = match dice.below(20) {
        0 => return create(dice, NEW).split_off(dice.mostly(0, 20, 1)),
        1..=6 => Instruction::Allow { asset, account, is_allowed: dice.chance(65) },
        7..=11 => Instruction::Pause { asset, is_paused: dice.chance(30) },
        12..=15 => {
            let (to, amount) = (dice.other_than(account), dice.amount());
            Instruction::ClawBack { asset, from: account, to, amount, reason: text("") }
        }
        16 => Instruction::Renounce { asset, power: dice.pick(&POWERS) },
        _ => Instruction::Expire { asset, account },
    };
    vec![instruction.into()]
}
