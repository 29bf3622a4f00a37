//! The payment record explains every posting exactly once, and no two payments share an id.

use super::*;
use syndic_types::receipt::{Change as Posted, Outcome, Place};

pub(super) fn observe(Step { after, sent, .. }: Step<'_>) {
    let Outcome::Applied { postings } = &sent.receipt.outcome else { return };
    let place = |account: Option<AccountId>| account.map_or(Place::Issue, Place::Account);
    let mut explained: BTreeMap<usize, (Place, AssetCode, u64)> = BTreeMap::new();
    let mut is_consistent = true;
    for leg in sent.payments.iter().flat_map(|payment| &payment.legs) {
        for (index, account) in [(leg.postings.0, leg.from), (leg.postings.1, leg.to)] {
            let entry = explained.entry(index).or_insert((place(account), leg.asset, 0));
            is_consistent &= (entry.0, entry.1) == (place(account), leg.asset);
            entry.2 += leg.amount.get();
        }
    }
    for (index, posting) in postings.iter().enumerate() {
        let (Posted::Debit(amount) | Posted::Credit(amount)) = posting.change;
        is_consistent &= explained.remove(&index) == Some((posting.place, posting.asset, amount.get()));
    }
    if !is_consistent || !explained.is_empty() {
        let detail = format!("{postings:?} against {:?}", sent.payments);
        after.report(Guarantee::SoundBooks, "the payment record does not explain the postings", &detail);
    }
    let ids: Vec<_> = sent.payments.iter().map(|payment| payment.id).collect();
    if has_repeats(&ids) {
        after.report(Guarantee::SoundBooks, "two payments have one id", &format!("{ids:?}"));
    }
}
