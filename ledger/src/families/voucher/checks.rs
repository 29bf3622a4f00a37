//! The replay of voucher terms and redemptions for the audit of the history, and that codes stay in the state.
#![allow(clippy::arithmetic_side_effects, reason = "128 bits hold the sum of far more amounts than a receipt has")]

use crate::checks::{HistoryViolation, TransactionChange};
use crate::families::{Clock, History};
use crate::partition::Partition;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::asset::AssetCode;
use syndic_types::families::card;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::receipt::Event;
use syndic_types::signature::PublicKey;
use syndic_types::state::{StateKey, StateValue};
use syndic_types::voucher::{ShownCode, VoucherTerms};

/// No transaction deletes a redemption code.
pub(super) fn codes_stay(change: &TransactionChange<'_>) -> bool {
    let mut entries = change.touched.iter().filter(|touched| matches!(touched.key, StateKey::Shown(_)));
    entries.all(|touched| matches!(touched.after, Some(StateValue::Shown(_))))
}

/// The vouchers as the instructions made them.
#[derive(Debug, Default)]
pub(crate) struct Replay {
    partition: Partition,
    /// The terms, and how many were redeemed, less what was reversed.
    kinds: BTreeMap<AssetCode, (VoucherTerms, u64)>,
    /// The voucher of each gift card. A purchase is in the partition of its card's first key.
    cards: BTreeMap<PublicKey, AssetCode>,
    /// When each card expires.
    card_ends: BTreeSet<(Timestamp, PublicKey)>,
    /// What each code presented last.
    codes: BTreeMap<ShownCode, AssetCode>,
    /// When each code is forgotten.
    ends: BTreeSet<(Timestamp, ShownCode)>,
    /// The stored number of redemptions of each kind, and how many of them the codes of this partition explain.
    pub(crate) partial: Vec<(AssetCode, u64, u64)>,
}

impl Replay {
    fn replay_card(&mut self, instruction: &card::Instruction, clock: Clock) {
        match *instruction {
            card::Instruction::Issue { card, asset, .. } | card::Instruction::Convert { card, asset, .. }
                if self.partition.contains(&card) =>
            {
                self.add_card(card, asset);
            }
            card::Instruction::Reissue { card, replacement, .. } => {
                let Some(&asset) = self.cards.get(&card) else { return };
                self.add_card(replacement, asset);
            }
            card::Instruction::Pay { card, code, .. } => {
                let Some(&asset) = self.cards.get(&card) else { return };
                self.codes.insert(code, asset);
                self.ends.insert((clock.now.saturating_add(1).saturating_add(clock.retention), code));
                self.change_redeemed(&code, 1);
            }
            card::Instruction::Refund { code, amount, paid } if amount == paid => self.change_redeemed(&code, -1),
            _ => {}
        }
    }

    fn add_card(&mut self, card: PublicKey, asset: AssetCode) {
        self.cards.insert(card, asset);
        self.card_ends.extend(self.kinds.get(&asset).map(|(terms, _)| (terms.until, card)));
    }

    fn change_redeemed(&mut self, code: &ShownCode, by: i64) {
        if let Some((_, redeemed)) = self.codes.get(code).and_then(|asset| self.kinds.get_mut(asset)) {
            *redeemed = redeemed.saturating_add_signed(by);
        }
    }
}

impl History for Replay {
    fn of_partition(partition: Partition) -> Self {
        Self { partition, ..Self::default() }
    }

    fn items(&self) -> usize {
        self.codes.len() + self.cards.len()
    }

    fn begin_block(&mut self, clock: Clock) {
        while let Some((end, code)) = self.ends.first().copied()
            && end <= clock.now
        {
            self.ends.pop_first();
            self.codes.remove(&code);
        }
        while let Some((end, card)) = self.card_ends.first().copied()
            && end <= clock.now
        {
            self.card_ends.pop_first();
            self.cards.remove(&card);
        }
    }

    fn replay(&mut self, _: PaymentId, instruction: &Instruction, _: &[Event], clock: Clock) {
        match instruction {
            Instruction::VoucherTerms { asset, terms } => {
                self.kinds.insert(*asset, (VoucherTerms::clone(terms), 0));
            }
            Instruction::VoucherShow { asset, code, until, .. } if self.partition.contains(code) => {
                self.codes.insert(*code, *asset);
                self.ends.insert((until.saturating_add(clock.retention), *code));
            }
            Instruction::VoucherAccept { code, .. } => self.change_redeemed(code, 1),
            Instruction::VoucherReverse { code } => self.change_redeemed(code, -1),
            Instruction::Card(own) => self.replay_card(own, clock),
            _ => {}
        }
    }

    fn compare(&mut self, key: &StateKey, value: &StateValue, _: Clock) -> Option<HistoryViolation> {
        let (StateKey::VoucherTerms(asset), StateValue::VoucherTerms(state)) = (key, value) else { return None };
        let is_same = self.kinds.remove(asset).is_some_and(|(terms, redeemed)| {
            if !self.partition.is_whole() {
                self.partial.push((*asset, state.redeemed, redeemed));
            }
            terms == state.terms && (redeemed == state.redeemed || !self.partition.is_whole())
        });
        (!is_same).then_some(HistoryViolation::VouchersDiffer(*asset))
    }

    fn missing(self) -> Vec<HistoryViolation> {
        self.kinds.into_keys().map(HistoryViolation::VouchersDiffer).collect()
    }
}
