//! The replay of gifts: their terms, who claimed a share, and whether the rest was returned; and of sponsorships.

use crate::families::replay::Fact::{Known, Unknown};
use crate::families::replay::{Applied, Entries, Fact, Rebuild, digest};
use syndic_types::account::AccountId;
use syndic_types::families::{card, direct};
use syndic_types::gift::Receiver;
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Timestamp;
use syndic_types::state::{StateKey, StateValue};

pub(crate) type Replay = Entries<Facts>;

#[derive(Debug, PartialEq)]
pub(crate) enum Facts {
    Gift(Gift),
    /// How many more accounts an institution sponsors.
    Sponsorship(Fact<u32>),
}

#[derive(Debug, PartialEq)]
pub(crate) struct Gift {
    terms: Digest,
    until: Timestamp,
    claimants: Vec<AccountId>,
    /// The number of shares that are still reserved.
    left: usize,
}

fn change(entries: &mut Replay, key: StateKey, change: impl FnOnce(&mut Gift)) {
    entries.change(key, |facts| {
        if let Facts::Gift(gift) = facts {
            change(gift);
        }
    });
}

impl Rebuild for Facts {
    fn replay(entries: &mut Replay, applied: Applied<'_>) {
        match applied.instruction {
            Instruction::GiftCreate(gift) => {
                let terms = digest(&(gift.from, gift.asset, gift.amount, gift.shares, gift.division, &gift.note));
                let created = Gift { terms, until: gift.until, claimants: Vec::new(), left: usize::from(gift.shares) };
                entries.put(StateKey::Gift(gift.key), Self::Gift(created));
            }
            Instruction::GiftClaim { gift, to } => {
                change(entries, StateKey::Gift(*gift), |gift| {
                    // With no share left, the claim was for the card that the gift has become.
                    gift.claimants.extend((gift.left > 0).then(|| to.account()));
                    gift.left = gift.left.saturating_sub(1);
                });
                // The claim uses the sponsorship only if the account is new.
                if let Receiver::New { institution, .. } = to {
                    entries.change(StateKey::Sponsorship(*institution), |facts| *facts = Self::Sponsorship(Unknown));
                }
            }
            Instruction::GiftReturn { gift } => change(entries, StateKey::Gift(*gift), |gift| gift.left = 0),
            Instruction::Card(own) => {
                if let card::Instruction::Convert { card, .. } = **own {
                    change(entries, StateKey::Gift(card), |gift| gift.left = 0);
                }
            }
            Instruction::Direct(own) => {
                if let direct::Instruction::Claim { gift, claimant, payee, .. } = **own {
                    change(entries, StateKey::Gift(gift), |gift| {
                        gift.claimants.push(direct::pseudonym(payee.institution, claimant));
                        gift.left = gift.left.saturating_sub(1);
                    });
                }
            }
            Instruction::Sponsor { by, accounts } => {
                entries.set(StateKey::Sponsorship(*by), (*accounts > 0).then_some(Self::Sponsorship(Known(*accounts))));
            }
            _ => {
                if let Some(key) = applied.ended_reservation() {
                    change(entries, key, |gift| gift.left = 0);
                }
            }
        }
    }

    fn stored(_: &StateKey, value: &StateValue) -> Option<Self> {
        match value {
            StateValue::Gift(state) => Some(Self::Gift(Gift {
                terms: digest(&(state.from, state.asset, state.amount, state.shares, state.division, &state.note)),
                until: state.until,
                claimants: state.claimed.iter().map(|claimed| claimed.by).collect(),
                left: state.left.len(),
            })),
            StateValue::Sponsorship(state) => Some(Self::Sponsorship(Known(state.accounts))),
            _ => None,
        }
    }

    fn until(&self, retention: u64) -> Timestamp {
        match self {
            Self::Gift(gift) if gift.left == 0 => gift.until.saturating_add(retention),
            _ => Timestamp::MAX,
        }
    }

    fn is_required(&self) -> bool {
        !matches!(self, Self::Sponsorship(Unknown))
    }
}
