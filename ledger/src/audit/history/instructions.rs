//! What the instructions that were applied say of requests and vouchers: how they were made, and how often each was
//! paid or redeemed. Requests and shown codes are forgotten here when the ledger no longer knows them; until then the state has them.

use super::HistoryViolation;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::asset::AssetCode;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::numbers::Timestamp;
use syndic_types::request::{PaymentRequest, RequestState};
use syndic_types::voucher::{ShownCode, VoucherTerms, VoucherTermsState};

/// What was replayed so far.
#[derive(Debug)]
pub(super) struct Instructions {
    /// Set once some were missing: what the others say is too little then.
    pub(super) are_incomplete: bool,
    /// What was asked for, how often it was paid, and whether it was cancelled.
    requests: BTreeMap<PaymentId, (PaymentRequest, u32, bool)>,
    /// The terms of vouchers, and how many were redeemed, less what was reversed.
    kinds: BTreeMap<AssetCode, (VoucherTerms, u64)>,
    /// What each code showed last.
    codes: BTreeMap<ShownCode, AssetCode>,
    /// When each request and code is forgotten.
    ends: BTreeSet<(Timestamp, Remembered)>,
    /// For how long after their time is over they are remembered, in milliseconds.
    retention: u64,
    now: Timestamp,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Remembered {
    Request(PaymentId),
    Code(ShownCode),
}

impl Instructions {
    pub(super) fn new(retention: u64) -> Self {
        let (requests, kinds, codes, ends, now) = Default::default();
        Self { are_incomplete: false, requests, kinds, codes, ends, retention, now }
    }

    /// Forgets what no transaction can name from now on.
    pub(super) fn forget(&mut self, now: Timestamp) {
        self.now = now;
        while let Some((end, what)) = self.ends.first().copied()
            && end <= now
        {
            self.ends.pop_first();
            match what {
                Remembered::Request(id) => drop(self.requests.remove(&id)),
                Remembered::Code(code) => drop(self.codes.remove(&code)),
            }
        }
    }

    /// Replays the next one that was applied.
    pub(super) fn take(&mut self, id: PaymentId, instruction: &Instruction) {
        if let Instruction::RequestCreate(request) = instruction {
            self.requests.insert(id, (PaymentRequest::clone(request), 0, false));
            self.ends.insert((request.until.saturating_add(self.retention), Remembered::Request(id)));
        } else if let Instruction::RequestPay { request, .. } = instruction {
            if let Some((_, paid, _)) = self.requests.get_mut(request) {
                *paid = paid.saturating_add(1);
            }
        } else if let Instruction::RequestCancel { request } = instruction {
            if let Some((_, _, is_cancelled)) = self.requests.get_mut(request) {
                *is_cancelled = true;
            }
        } else if let Instruction::VoucherTerms { asset, terms } = instruction {
            self.kinds.insert(*asset, (VoucherTerms::clone(terms), 0));
        } else if let Instruction::VoucherShow { asset, code, until, .. } = instruction {
            self.codes.insert(*code, *asset);
            self.ends.insert((until.saturating_add(self.retention), Remembered::Code(*code)));
        } else if let Instruction::VoucherAccept { code, .. } = instruction {
            self.change_redeemed(code, |redeemed| redeemed.saturating_add(1));
        } else if let Instruction::VoucherReverse { code } = instruction {
            self.change_redeemed(code, |redeemed| redeemed.saturating_sub(1));
        }
    }

    fn change_redeemed(&mut self, code: &ShownCode, change: impl FnOnce(u64) -> u64) {
        let Some(asset) = self.codes.get(code) else { return };
        if let Some((_, redeemed)) = self.kinds.get_mut(asset) {
            *redeemed = change(*redeemed);
        }
    }

    pub(super) fn compare_request(&mut self, id: PaymentId, state: &RequestState) -> Option<HistoryViolation> {
        let is_it = |(request, paid, is_cancelled): &(PaymentRequest, u32, bool)| {
            (request, *paid, *is_cancelled) == (&state.request, state.paid, state.is_cancelled)
        };
        // The state clears it away a while after it is forgotten.
        let is_forgotten = state.request.until.saturating_add(self.retention) <= self.now;
        let is_right = self.requests.remove(&id).map_or(is_forgotten, |request| is_it(&request)) || self.are_incomplete;
        (!is_right).then_some(HistoryViolation::RequestDiffers(id))
    }

    pub(super) fn compare_terms(&mut self, asset: AssetCode, state: &VoucherTermsState) -> Option<HistoryViolation> {
        let is_it = |(terms, redeemed): &(VoucherTerms, u64)| (terms, *redeemed) == (&state.terms, state.redeemed);
        let is_right = self.kinds.remove(&asset).as_ref().is_some_and(is_it) || self.are_incomplete;
        (!is_right).then_some(HistoryViolation::VouchersDiffer(asset))
    }

    /// What the state must have, and was not compared with anything of it.
    pub(super) fn missing(self) -> impl Iterator<Item = HistoryViolation> {
        let requests = self.requests.into_keys().map(HistoryViolation::RequestDiffers);
        requests.chain(self.kinds.into_keys().map(HistoryViolation::VouchersDiffer))
    }

    /// How many requests and codes are remembered.
    #[cfg(test)]
    pub(super) fn remembered(&self) -> usize {
        self.requests.len() + self.codes.len()
    }
}
