//! The payments and collections that an account's approval requests may still make. A request acts only for its owner.

use super::stored_files::{SnapshotView, ledger_time};
use crate::server::error::{Failure, unreadable};
use syndic_api_schema::number::Whole;
use syndic_api_schema::payment_check::{KnownPayment, RECENT_PERIOD};
use syndic_api_schema::payment_record::PaymentRecordKind;
use syndic_api_schema::text::{AccountText, AssetText, DigestText, PaymentText};
use syndic_ledger::split_amounts;
use syndic_storage::{StatePrefix, StateSnapshot};
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::codec::Text;
use syndic_types::families::approvals::{State, Status};
use syndic_types::families::payment_order::{self, Details, OrderKind, remittance_digest};
use syndic_types::families::standing_order::{self, StandingOrderId};
use syndic_types::families::{fx, hold, mandate};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction, Order, PaymentId, SplitPart, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::payment_record::PaymentKind;
use syndic_types::state::{KeyPrefix, StateValue};

/// A payment or collection in a request that is pending or approved.
pub(super) struct Requested {
    pub(super) known: KnownPayment,
    /// Its order key with the details, if it has one.
    pub(super) order: Option<(Order, Details)>,
}

/// The payments, or the collections, of an account's requests that have not ended, expired or become void.
pub(super) fn requested_payments(
    snapshot: &StateSnapshot<'_>,
    account: AccountId,
    kind: OrderKind,
) -> Result<Vec<Requested>, Failure> {
    let (owner, mut found) = (Actor::Account(account), Vec::new());
    for entry in snapshot.scan(StatePrefix::Of(KeyPrefix::Approvals.then(&owner)), None)? {
        let (_, StateValue::Approvals(request)) = entry? else { continue };
        let is_live = matches!(request.status, Status::Pending | Status::Approved(_))
            && ledger_time(snapshot)? < request.terms.expires
            && syndic_ledger::keys_digest(&SnapshotView(snapshot), owner).map_err(unreadable)? == Some(request.keys);
        if is_live {
            let instructions = request.terms.decoded().unwrap_or_default();
            let reader = Reader { owner: account, request: &request, now: ledger_time(snapshot)? };
            if kind == OrderKind::Collection {
                found.extend(instructions.iter().filter_map(|instruction| reader.collection(instruction)));
            } else {
                found.extend(instructions.iter().flat_map(|instruction| reader.payments(instruction)));
            }
        }
    }
    Ok(found)
}

/// One request, whose instructions are read.
struct Reader<'a> {
    owner: AccountId,
    request: &'a State,
    now: Timestamp,
}

impl Reader<'_> {
    fn known(
        &self,
        kind: PaymentKind,
        (counterparty, asset, amount): (AccountId, AssetCode, Amount),
        end_to_end_id: Option<&str>,
        remittance: Option<Digest>,
    ) -> KnownPayment {
        KnownPayment {
            account: AccountText(self.owner),
            counterparty: AccountText(counterparty),
            asset: AssetText(asset),
            amount: Whole(amount.get()),
            run: None,
            id: None,
            end_to_end_id: end_to_end_id.filter(|id| !id.is_empty()).map(str::to_owned),
            remittance_digest: remittance.map(DigestText),
            kind: PaymentRecordKind::of(kind),
            payment: PaymentText(PaymentId { transaction: self.request.transaction, instruction: 0 }),
            time: None,
            approval: Some(self.request.terms.reference.as_str().to_owned()),
        }
    }

    /// A payment that may have an order key.
    fn ordered(&self, kind: PaymentKind, order: Option<&Order>, details: Details) -> Requested {
        let money = (details.counterparty, details.asset, details.amount);
        let known = KnownPayment {
            run: order.map(|order| order.run.as_str().to_owned()),
            id: order.map(|order| order.id.as_str().to_owned()),
            ..self.known(kind, money, Some(details.end_to_end_id.as_str()), details.remittance)
        };
        Requested { known, order: order.map(|order| (order.clone(), details)) }
    }

    /// The direct debit of an instruction whose creditor is the owner.
    fn collection(&self, instruction: &Instruction) -> Option<Requested> {
        let Instruction::Mandate(own) = instruction else { return None };
        let own: &mandate::Instruction = own;
        let mandate::Instruction::Mandate(id, mandate::Action::Collect(collect)) = own else { return None };
        let details = Details {
            counterparty: id.payer,
            collected_for: Some(collect.payee),
            asset: collect.asset,
            amount: collect.amount,
            end_to_end_id: collect.end_to_end_id.clone().unwrap_or_default(),
            remittance: remittance_digest(collect.remittance.as_ref().map(Text::as_str)),
        };
        (id.creditor == self.owner).then(|| self.ordered(PaymentKind::DirectDebit, Some(&collect.order), details))
    }

    /// The payments that an instruction makes from the owner's account.
    fn payments(&self, instruction: &Instruction) -> Vec<Requested> {
        let Instruction::Split { from, asset, amount, parts } = instruction else {
            return Vec::from_iter(self.payment(instruction));
        };
        // The ledger refuses shares that do not add up, so such a split pays nothing.
        let amounts = split_amounts(*amount, parts).ok().filter(|_| *from == self.owner).unwrap_or_default();
        let part = |(part, amount): (&SplitPart, Amount)| Requested {
            known: self.known(PaymentKind::Split, (part.to, *asset, amount), None, None),
            order: None,
        };
        parts.iter().zip(amounts).map(part).collect()
    }

    fn payment(&self, instruction: &Instruction) -> Option<Requested> {
        let known = match instruction {
            Instruction::Transfer(transfer) if transfer.from == self.owner => {
                let amount = match transfer.amount {
                    TransferAmount::Exact(amount) | TransferAmount::UpTo { max: amount, .. } => amount,
                    TransferAmount::AllBut(_) => Amount::ZERO,
                };
                let details = Details {
                    counterparty: transfer.to,
                    collected_for: None,
                    asset: transfer.asset,
                    amount,
                    end_to_end_id: transfer.end_to_end_id.clone().unwrap_or_default(),
                    remittance: remittance_digest(transfer.remittance.as_ref().map(Text::as_str)),
                };
                return Some(self.ordered(PaymentKind::Transfer, transfer.order.as_ref(), details));
            }
            Instruction::Fx(own) => {
                let own: &fx::Instruction = own;
                let fx::Instruction::Pay { from, to, route, receive, end_to_end_id, remittance, .. } = own else {
                    return None;
                };
                let (money, id) = ((*to, route.last()?.asset, *receive), end_to_end_id.as_ref().map(Text::as_str));
                let remittance = remittance_digest(remittance.as_ref().map(Text::as_str));
                (*from == self.owner).then(|| self.known(PaymentKind::Conversion, money, id, remittance))?
            }
            Instruction::Hold(own) if own.hold.payer == self.owner => {
                let hold::Action::Reserve { amount, terms } = &own.action else { return None };
                let (money, id) = ((own.hold.payee, terms.asset, *amount), Some(own.hold.reference.as_str()));
                self.known(PaymentKind::Hold, money, id, remittance_digest(Some(terms.remittance.as_str())))
            }
            Instruction::StandingOrder(own) => {
                let standing_order::Action::Create(terms) = &own.action else { return None };
                self.first_payment(&own.order, terms)?
            }
            Instruction::PaymentOrder(own) => {
                let own: &payment_order::Instruction = own;
                let payment_order::Instruction::CreateDated { order, terms, .. } = own;
                self.first_payment(order, terms)?
            }
            _ => return None,
        };
        Some(Requested { known, order: None })
    }

    /// The first payment of a new standing order, if it falls due within five days, as for one that exists.
    fn first_payment(&self, order: &StandingOrderId, terms: &standing_order::Terms) -> Option<KnownPayment> {
        let (money, remittance) =
            ((terms.payee, terms.asset, terms.amount), remittance_digest(Some(terms.remittance.as_str())));
        (order.payer == self.owner && terms.first < self.now.saturating_add(RECENT_PERIOD))
            .then(|| self.known(PaymentKind::StandingOrder, money, Some(order.reference.as_str()), remittance))
    }
}
