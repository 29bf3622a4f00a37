//! Whose keys have to sign, as `docs/reference/ledger/README.md` says.

use crate::consortium::Standing;
use crate::reference::{Model, Needed};
use crate::vouchers::Became;
use syndic_types::account::{AccountId, KeySet};
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Actor, Instruction};
use syndic_types::signature::PublicKey;
use syndic_types::transaction::Transaction;

impl Model {
    /// Whose keys an instruction needs, or the code of the refusal if that can't be told.
    fn needed(
        &self,
        now: u64,
        earlier: &[Instruction],
        instruction: &Instruction,
    ) -> Result<Option<Actor>, &'static str> {
        let account = |account: &AccountId| Ok(Some(Actor::Account(*account)));
        let home = |account: &AccountId| Ok(Some(Actor::Institution(account.institution)));
        let issuer = |wanted: &AssetCode| {
            let existing = self.assets.get(wanted).map(|asset| asset.issuer);
            let created = || {
                earlier.iter().find_map(|instruction| match instruction {
                    Instruction::AssetCreate { asset, issuer, .. } if asset == wanted => Some(*issuer),
                    _ => None,
                })
            };
            existing.or_else(created).map(|code| Some(Actor::Institution(code))).ok_or("no_asset")
        };
        match instruction {
            Instruction::AccountOpen { account, .. }
            | Instruction::AccountFreeze { account, .. }
            | Instruction::AccountUnfreeze { account }
            | Instruction::AccountClose { account } => home(account),
            Instruction::AccountSetKeys { account: holder, .. } | Instruction::AccountLabel { account: holder, .. } => {
                account(holder)
            }
            Instruction::AssetCreate { issuer, .. } => Ok(Some(Actor::Institution(*issuer))),
            Instruction::Delegate { by, .. }
            | Instruction::Propose { by, .. }
            | Instruction::Vote { by, .. }
            | Instruction::Stand { by, .. }
            | Instruction::Unjail { by }
            | Instruction::Ready { by, .. } => Ok(Some(Actor::Institution(*by))),
            Instruction::AssetMint { asset, .. } | Instruction::AssetFreezeHolder { asset, .. } => issuer(asset),
            Instruction::AssetBurn { from, .. } | Instruction::Split { from, .. } => account(from),
            Instruction::Transfer(transfer) => account(&transfer.from),
            Instruction::Refund { payment, .. } => match self.payments.get(payment) {
                Some(payment) if now < payment.until => account(&payment.to),
                _ => Err("no_payment"),
            },
            Instruction::Require(_) | Instruction::Accuse(_) => Ok(None),
            Instruction::RecordPut { by, .. } | Instruction::RecordBatch { by, .. } => Ok(Some(*by)),
            Instruction::GiftCreate(gift) => account(&gift.from),
            Instruction::GiftReturn { gift } => match self.known_gift(now, gift)? {
                gift if now < gift.until => account(&gift.from),
                _ => Ok(None),
            },
            Instruction::OfferCreate(offer) => account(&offer.from),
            Instruction::OfferTake { by, .. } => account(by),
            Instruction::OfferReturn { offer } => match self.known_offer(now, offer)? {
                offer if now < offer.terms.until.get() => account(&offer.terms.from),
                _ => Ok(None),
            },
            // Its link's key signs.
            Instruction::GiftClaim { .. } => Ok(None),
            Instruction::Sponsor { by, .. } => Ok(Some(Actor::Institution(*by))),
            Instruction::AuctionCreate(auction) => account(&auction.from),
            Instruction::AuctionBid { by, .. } => account(by),
            Instruction::AuctionSettle { auction } => match self.known_auction(now, auction)? {
                auction if now < auction.end() => account(&auction.terms.from),
                _ => Ok(None),
            },
            Instruction::AuctionSeal { by, .. } | Instruction::RequestPay { by, .. } => account(by),
            // Whoever has the salt.
            Instruction::AuctionReveal { .. } => Ok(None),
            Instruction::RequestCreate(request) => account(&request.to),
            Instruction::RequestCancel { request } => account(&self.known_request(now, request)?.terms.to),
            Instruction::VoucherTerms { asset, .. } => issuer(asset),
            Instruction::VoucherShow { from, .. } => account(from),
            Instruction::VoucherAccept { by, .. } => account(by),
            Instruction::VoucherReverse { code } => match self.known_shown(now, code)?.became {
                Became::Redeemed { by, .. } => account(&by),
                _ => Err("not_redeemed"),
            },
            Instruction::VoucherWithdraw { code } => match self.known_shown(now, code)? {
                shown if now < shown.until => account(&shown.from),
                _ => Ok(None),
            },
            _ => unreachable!("an added family has a model of its own"),
        }
    }

    /// The sets of keys that have to sign an instruction, each with the code of the refusal without it; or the code of
    /// the refusal if they can't be told.
    pub(crate) fn needed_keys(&self, now: u64, earlier: &[Instruction], instruction: &Instruction) -> Vec<Needed> {
        let link = |key: &PublicKey| Ok((KeySet::single(*key), "no_link"));
        let of = |actor| self.keys(earlier, actor).map(|keys| (keys, "unauthorised"));
        let first = match (self.needed(now, earlier, instruction), instruction) {
            (Err(code), _) => Some(Err(code)),
            (Ok(_), Instruction::GiftClaim { gift, .. }) => Some(link(gift)),
            (Ok(None), _) => None,
            (Ok(Some(actor)), Instruction::Ready { by, .. }) => Some(self.keys(earlier, actor).and_then(|_| {
                let vote_key = self.members[by].vote_key.ok_or("no_candidate")?;
                Ok((KeySet::single(vote_key), "unauthorised"))
            })),
            (Ok(Some(actor)), _) => Some(of(actor)),
        };
        let second = match instruction {
            Instruction::VoucherTerms { terms, .. } => Some(of(Actor::Account(terms.fund))),
            Instruction::VoucherAccept { code, .. } => Some(link(code)),
            _ => None,
        };
        first.into_iter().chain(second).collect()
    }

    /// The keys of an actor, as they were at the start or as the transaction opens them.
    fn keys(&self, earlier: &[Instruction], actor: Actor) -> Result<KeySet, &'static str> {
        match actor {
            Actor::Institution(code) => {
                let member = self.members.get(&code).ok_or("no_institution")?;
                if member.standing == Standing::In { Ok(member.keys.clone()) } else { Err("institution_inactive") }
            }
            Actor::Account(wanted) => match self.accounts.get(&wanted) {
                Some(account) => Ok(account.keys.clone()),
                None => earlier
                    .iter()
                    .find_map(|instruction| match instruction {
                        Instruction::AccountOpen { account, keys, .. } if *account == wanted => Some(keys.clone()),
                        _ => None,
                    })
                    .ok_or("no_account"),
            },
        }
    }

    pub(crate) fn missing(&self, now: u64, transaction: &Transaction) -> Option<(u8, &'static str)> {
        transaction.instructions.iter().enumerate().find_map(|(place, instruction)| {
            let needed = self.needed_keys(now, &transaction.instructions[..place], instruction);
            let fault = needed.into_iter().find_map(|needed| match needed {
                Ok((keys, _)) if is_met(&keys, &transaction.signers) => None,
                Ok((_, code)) | Err(code) => Some(code),
            });
            fault.map(|code| (place as u8, code))
        })
    }
}

fn is_met(keys: &KeySet, signers: &[PublicKey]) -> bool {
    let weight: u64 = keys.keys.iter().filter(|key| signers.contains(&key.key)).map(|key| u64::from(key.weight)).sum();
    weight >= u64::from(keys.threshold)
}
