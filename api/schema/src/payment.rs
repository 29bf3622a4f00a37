//! Payments as fields: who paid whom how much, and with which references. History entries and events carry them.

use crate::instruction::details;
use crate::lookup::Lookup;
use crate::number::Whole;
use crate::refusal::Direction;
use syndic_api_schema_derive::json;
use syndic_types::account::AccountId;
use syndic_types::instruction::Instruction;
use syndic_types::receipt::{Change, Place, Posting};

/// One amount that moved from one account to another.
#[json]
pub struct Movement {
    /// The index of the instruction, from 0.
    pub instruction: u8,
    /// The debited account; missing for a mint.
    pub from: Option<String>,
    /// The credited account; missing for a burn.
    pub to: Option<String>,
    /// The asset.
    pub asset: String,
    /// The amount, in minor units.
    pub amount: Whole,
    /// The decimals of the asset.
    pub decimals: Option<u8>,
    /// In the history or the events of one account: whether that account was credited or debited.
    pub direction: Option<Direction>,
    /// With `direction`: the other account.
    pub counterparty: Option<String>,
    /// The run of the order key.
    pub run: Option<String>,
    /// The order id.
    pub order: Option<String>,
    /// The end-to-end id of a transfer, the reference of a hold or a payment request, or the sale number of a voucher.
    pub end_to_end_id: Option<String>,
    /// The remittance information, the reason for a refund, or the note of a gift, offer or request.
    pub remittance: Option<String>,
}

impl Movement {
    /// The movements of a receipt; only those of one account if one is named. References are missing where the instructions are.
    pub fn all_of(
        postings: &[Posting],
        instructions: &[Instruction],
        account: Option<AccountId>,
        state: Lookup<'_>,
    ) -> Vec<Self> {
        let account_of = |place| if let Place::Account(account) = place { Some(account) } else { None };
        let mut movements = Vec::new();
        for own in postings.chunk_by(|one, next| one.instruction == next.instruction) {
            let mut known = None;
            for (place, credit) in own.iter().enumerate() {
                let Change::Credit(amount) = credit.change else { continue };
                // The ledger posts a debit before the credits that it pays for.
                let is_source =
                    |debit: &&Posting| debit.asset == credit.asset && matches!(debit.change, Change::Debit(_));
                let from = own.iter().take(place).rfind(is_source).and_then(|debit| account_of(debit.place));
                let to = account_of(credit.place);
                let (direction, counterparty) = match account {
                    None => (None, None),
                    Some(_) if account == to => (Some(Direction::Credit), from),
                    Some(_) if account == from => (Some(Direction::Debit), to),
                    Some(_) => continue,
                };
                let instruction = instructions.get(usize::from(credit.instruction));
                let known =
                    known.get_or_insert_with(|| instruction.map(|each| details(each, state)).unwrap_or_default());
                let (run, order) = known.order.clone().unzip();
                let [from, to, counterparty] = [from, to, counterparty].map(|account| account.map(|id| id.to_string()));
                movements.push(Self {
                    instruction: credit.instruction,
                    from,
                    to,
                    asset: credit.asset.to_string(),
                    amount: Whole(amount.get()),
                    decimals: state.decimals(credit.asset),
                    direction,
                    counterparty,
                    run,
                    order,
                    end_to_end_id: known.end_to_end_id.clone(),
                    remittance: known.remittance.clone(),
                });
            }
        }
        movements
    }
}
