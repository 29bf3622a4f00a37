//! The payments that an instruction would make or set up. A family without a declaration here does not compile.
//!
//! An instruction that only executes what exists, such as the capture of a hold, intends none: its state entry declares them.

use crate::account::AccountId;
use crate::asset::AssetCode;
use crate::codec::Text;
use crate::families::payment_order::{self, Details, remittance_digest};
use crate::families::{
    self, agreement, approvals, contract, distribution, fx, hold, interbank, mandate, offer, payment_return, payout,
    standing_order,
};
use crate::instruction::{
    self, AuctionInstruction, FamilyInstruction, GiftInstruction, Instruction, OfferInstruction, Order,
    PaymentInstruction, RequestInstruction, TransferAmount,
};
use crate::numbers::{Amount, Timestamp};
use crate::payment_record::{PaymentKind, Reader};
use crate::split::divide;
use crate::state::{StateKey, StateValue};
use crate::with_families;

/// A payment that has not been made.
#[derive(Debug, Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Intended {
    /// The kind that its payment record will have.
    pub kind: PaymentKind,
    /// The account that pays.
    pub payer: AccountId,
    /// The account that is paid; none if there are many, or it is not known yet.
    pub payee: Option<AccountId>,
    /// The creditor of a collection.
    pub creditor: Option<AccountId>,
    /// The asset that the payee receives.
    pub asset: AssetCode,
    /// The amount, if it is fixed. For a conversion, the least that the payee receives.
    pub amount: Option<Amount>,
    /// The upper bound of an amount that is not fixed.
    pub limit: Option<Amount>,
    /// Its order key.
    pub order: Option<Order>,
    /// The end-to-end id that its booking will have; never empty.
    pub end_to_end_id: Option<String>,
    /// The remittance information; never empty.
    pub remittance: Option<String>,
    /// When it is due; none if it has no date.
    pub due: Option<Timestamp>,
}

fn text<const MAX: usize>(text: &Option<Text<MAX>>) -> &str {
    text.as_ref().map_or("", Text::as_str)
}

impl Intended {
    /// A payment without references or a date.
    pub const fn new(
        kind: PaymentKind,
        payer: AccountId,
        payee: Option<AccountId>,
        asset: AssetCode,
        amount: Option<Amount>,
    ) -> Self {
        Self {
            kind,
            payer,
            payee,
            creditor: None,
            asset,
            amount,
            limit: None,
            order: None,
            end_to_end_id: None,
            remittance: None,
            due: None,
        }
    }

    /// The same with an end-to-end id and remittance information, either of which may be empty.
    #[must_use]
    pub fn described(self, end_to_end_id: &str, remittance: &str) -> Self {
        let given = |text: &str| (!text.is_empty()).then(|| text.to_owned());
        Self { end_to_end_id: given(end_to_end_id), remittance: given(remittance), ..self }
    }

    /// The same with a due date.
    #[must_use]
    pub fn due_at(self, due: Timestamp) -> Self {
        Self { due: Some(due), ..self }
    }

    /// The account that initiates it and owns its order key: the creditor of a collection, and otherwise the payer.
    pub fn sender(&self) -> AccountId {
        self.creditor.unwrap_or(self.payer)
    }

    /// The details that an order key records; none without a payee.
    pub fn details(&self) -> Option<Details> {
        let payee = self.payee?;
        Some(Details {
            counterparty: if self.creditor.is_some() { self.payer } else { payee },
            collected_for: self.creditor.and(self.payee),
            asset: self.asset,
            amount: self.amount.or(self.limit).unwrap_or_default(),
            end_to_end_id: self.end_to_end_id.as_ref().and_then(|id| id.parse().ok()).unwrap_or_default(),
            remittance: remittance_digest(self.remittance.as_deref()),
        })
    }

    /// A line of a payout.
    pub fn of_line(line: &payout::Line) -> Self {
        let bare = Self::new(PaymentKind::Payout, line.payer, Some(line.payee), line.asset, Some(line.amount));
        Self { order: Some(line.order.clone()), ..bare.described(text(&line.end_to_end_id), text(&line.remittance)) }
    }

    /// A line of an account's stored file. It is a direct debit if another account pays it.
    pub fn of_file_line(owner: AccountId, line: &payout::Line) -> Self {
        let payment = Self::of_line(line);
        if line.payer == owner {
            return payment;
        }
        Self { kind: PaymentKind::DirectDebit, creditor: Some(owner), ..payment }
    }

    /// The totals of a payout whose lines are not known. The payers of direct debits are not known either, so they give none.
    pub fn of_totals(header: &payout::Header, totals: &payout::Totals) -> Vec<Self> {
        if header.mode == payout::Mode::Collect {
            return Vec::new();
        }
        let total = |asset, amount| Self::new(PaymentKind::Payout, header.payer, None, asset, Some(amount));
        totals.iter().map(|(asset, amount)| total(*asset, *amount).due_at(header.from)).collect()
    }

    /// An amount of a hold.
    pub fn of_hold(id: &hold::HoldId, terms: &hold::Terms, amount: Amount) -> Self {
        Self::new(PaymentKind::Hold, id.payer, Some(id.payee), terms.asset, Some(amount))
            .described(id.reference.as_str(), terms.remittance.as_str())
    }

    /// The first payment of a standing order.
    pub fn of_standing_order(id: &standing_order::StandingOrderId, terms: &standing_order::Terms) -> Self {
        Self::new(PaymentKind::StandingOrder, id.payer, Some(terms.payee), terms.asset, Some(terms.amount))
            .described(id.reference.as_str(), terms.remittance.as_str())
            .due_at(terms.first)
    }

    /// The payments of both outcomes of an agreement's clause.
    pub fn of_clause(terms: &agreement::Terms, clause: &agreement::Clause) -> Vec<Self> {
        let intended = |each: &agreement::Payment| {
            Self::new(PaymentKind::Agreement, each.from, Some(each.to), each.asset, Some(each.amount))
                .described(terms.reference.as_str(), terms.title.as_str())
        };
        clause.payments().map(intended).collect()
    }

    /// The payments that a contract may make under a cap: one for each payee that the cap names.
    pub fn of_cap(terms: &contract::Terms, cap: &contract::Cap, left: Amount) -> Vec<Self> {
        let to = |payee| Self {
            limit: Some(left),
            ..Self::new(PaymentKind::Contract, cap.party, payee, cap.asset, None)
                .described(terms.reference.as_str(), terms.title.as_str())
        };
        cap.payees.iter().copied().map(Some).chain(cap.payees.is_empty().then_some(None)).map(to).collect()
    }

    /// The first date of a distribution to the holders of a security.
    pub fn of_distribution(security: AssetCode, terms: &distribution::Terms) -> Self {
        Self::new(PaymentKind::Distribution, terms.payer, None, terms.currency, terms.is_total.then_some(terms.amount))
            .described(terms.reference.as_str(), &format!("distribution of {security}"))
            .due_at(terms.first)
    }

    /// An amount that the maker of an offer gives.
    pub fn of_offer(offer: &offer::Offer, asset: AssetCode, amount: Amount) -> Self {
        Self::new(PaymentKind::Offer, offer.from, offer.to, asset, Some(amount)).described("", offer.note.as_str())
    }
}

/// Implemented by the instructions of every family.
trait Intends {
    fn intends(self, state: Reader<'_>) -> Vec<Intended>;
}

macro_rules! dispatch {
    ([$($Released:ident $released:ident),*] [$($Added:ident $added:ident),*]) => {
        impl Instruction {
            /// The payments that it would make or set up, as far as the instruction itself states them.
            pub fn intended(&self) -> Vec<Intended> {
                self.intended_in(&mut |_| None)
            }

            /// The same, including those whose parties or asset only the state has, such as the payment of a request.
            pub fn intended_in(&self, state: Reader<'_>) -> Vec<Intended> {
                match self.family() {
                    $(FamilyInstruction::$Released(own) => own.intends(state),)*
                    $(FamilyInstruction::$Added(own) => own.intends(state),)*
                }
            }
        }
    };
}

with_families!(dispatch);

macro_rules! intend_nothing {
    ($($Instruction:ty,)*) => {$(
        impl Intends for $Instruction {
            fn intends(self, _: Reader<'_>) -> Vec<Intended> {
                Vec::new()
            }
        }
    )*};
}

intend_nothing! {
    // These move no funds between accounts.
    instruction::AccountInstruction<'_>, instruction::AssetInstruction<'_>, instruction::RecordInstruction<'_>,
    instruction::GovernanceInstruction<'_>, instruction::ValidatorInstruction<'_>,
    &families::idempotency::Instruction, &families::restricted_key::Instruction, &families::key_recovery::Instruction,
    &families::notice::Instruction,
    &families::checkout::Instruction, &families::directory::Instruction,
    &families::alias::Instruction, &families::attestation::Instruction, &families::kyc::Instruction,
    &families::sealed::Instruction, &families::campaign::Instruction, &families::authority::Instruction,
    &families::standby::Instruction, &families::firm_quote::Instruction, &families::rights::Instruction,
    // These execute a right that exists: a voucher, a claim or a claw-back.
    instruction::VoucherInstruction<'_>, &families::entitlement::Instruction, &families::policy::Instruction,
    // These are between institutions, and name no accounts.
    &families::settlement::Instruction, &interbank::Instruction,
    // The transfer before a deposit states its payment, and a credit was ordered in a bank's own books.
    &families::direct::Instruction,
}

impl Intends for PaymentInstruction<'_> {
    fn intends(self, state: Reader<'_>) -> Vec<Intended> {
        match self {
            Self::Transfer(own) => {
                let (amount, limit) = match own.amount {
                    TransferAmount::Exact(amount) => (Some(amount), None),
                    TransferAmount::UpTo { max, .. } => (None, Some(max)),
                    TransferAmount::AllBut(_) => (None, None),
                };
                let bare = Intended::new(PaymentKind::Transfer, own.from, Some(own.to), own.asset, amount);
                vec![Intended {
                    limit,
                    order: own.order.clone(),
                    ..bare.described(text(&own.end_to_end_id), text(&own.remittance))
                }]
            }
            Self::Split { from, asset, amount, parts } => {
                // The ledger refuses shares that do not add up, so such a split pays nothing.
                let shares = parts.iter().zip(divide(*amount, parts).unwrap_or_default());
                shares
                    .map(|(part, share)| Intended::new(PaymentKind::Split, *from, Some(part.to), *asset, Some(share)))
                    .collect()
            }
            Self::Refund { payment, amount, reason, .. } => {
                let Some(StateValue::Payment(paid)) = state(StateKey::Payment(*payment)) else { return Vec::new() };
                let bare = Intended::new(PaymentKind::Return, paid.to, Some(paid.from), paid.asset, Some(*amount));
                vec![bare.described("", reason.as_str())]
            }
            Self::Require(_) => Vec::new(),
        }
    }
}

impl Intends for GiftInstruction<'_> {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let Self::GiftCreate(gift) = self else { return Vec::new() };
        vec![
            Intended::new(PaymentKind::Gift, gift.from, None, gift.asset, Some(gift.amount))
                .described("", gift.note.as_str()),
        ]
    }
}

impl Intends for &families::card::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let families::card::Instruction::Issue { from, asset, amount, sale, .. } = self else { return Vec::new() };
        vec![Intended::new(PaymentKind::Gift, *from, None, *asset, Some(*amount)).described("", sale.as_str())]
    }
}

impl Intends for OfferInstruction<'_> {
    fn intends(self, state: Reader<'_>) -> Vec<Intended> {
        match self {
            Self::OfferCreate(own) => {
                own.give.iter().map(|leg| Intended::of_offer(own, leg.asset, leg.amount)).collect()
            }
            Self::OfferTake { offer, by, pay } => {
                let Some(StateValue::Offer(found)) = state(StateKey::Offer(*offer)) else { return Vec::new() };
                let price = |leg: &offer::Leg| Intended {
                    payer: *by,
                    payee: Some(found.offer.from),
                    ..Intended::of_offer(&found.offer, leg.asset, pay.unwrap_or(leg.amount))
                };
                found.offer.want.iter().map(price).collect()
            }
            Self::OfferReturn { .. } => Vec::new(),
        }
    }
}

impl Intends for AuctionInstruction<'_> {
    fn intends(self, state: Reader<'_>) -> Vec<Intended> {
        let kind = PaymentKind::Auction;
        match self {
            Self::AuctionCreate(own) => vec![Intended::new(kind, own.from, None, own.lot.asset, Some(own.lot.amount))],
            Self::AuctionBid { auction, by, amount } | Self::AuctionReveal { auction, by, amount, .. } => {
                let Some(StateValue::Auction(found)) = state(StateKey::Auction(*auction)) else { return Vec::new() };
                let bare = Intended::new(kind, *by, Some(found.auction.from), found.auction.least.asset, None);
                vec![Intended { limit: Some(*amount), ..bare }]
            }
            Self::AuctionSettle { .. } | Self::AuctionSeal { .. } => Vec::new(),
        }
    }
}

impl Intends for RequestInstruction<'_> {
    fn intends(self, state: Reader<'_>) -> Vec<Intended> {
        let Self::RequestPay { request, by, amount } = self else { return Vec::new() };
        let Some(StateValue::Request(found)) = state(StateKey::Request(*request)) else { return Vec::new() };
        let bare = Intended::new(PaymentKind::Request, *by, Some(found.request.to), found.request.asset, Some(*amount));
        vec![bare.described(found.request.reference.as_str(), found.request.note.as_str())]
    }
}

impl Intends for &hold::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let hold::Action::Reserve { amount, terms } = &self.action else { return Vec::new() };
        vec![Intended::of_hold(&self.hold, terms, *amount)]
    }
}

impl Intends for &payout::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        use payout::Instruction::{
            Cancel, Chunk, Debit, IdentifiedChunk, IdentifiedStore, Line, Open, Prepare, Release, Store, StoreDebits,
        };
        match self {
            Open(header) => Intended::of_totals(header, &header.totals),
            Line(line) => vec![Intended::of_line(line)],
            Store(chunk) | IdentifiedStore { chunk, .. } => chunk.lines.iter().map(Intended::of_line).collect(),
            Debit(debit) => vec![Intended::of_file_line(debit.creditor, &debit.line)],
            StoreDebits { chunk, .. } => {
                chunk.lines.iter().map(|line| Intended::of_file_line(chunk.payout.payer, line)).collect()
            }
            Chunk(_) | IdentifiedChunk { .. } | Cancel(_) | Prepare { .. } | Release { .. } => Vec::new(),
        }
    }
}

impl Intends for &payment_return::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        use payment_return::Action::{Return, ReturnPart};
        let (Return { amount, .. } | ReturnPart { amount, .. }) = &self.action else { return Vec::new() };
        let paid = &self.original;
        let bare = Intended::new(PaymentKind::Return, paid.payee, Some(paid.payer), paid.asset, Some(*amount));
        vec![bare.described(text(&paid.end_to_end_id), self.reason.as_str())]
    }
}

impl Intends for &mandate::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let mandate::Instruction::Mandate(id, mandate::Action::Collect(own)) = self else { return Vec::new() };
        let bare = Intended::new(PaymentKind::DirectDebit, id.payer, Some(own.payee), own.asset, Some(own.amount));
        vec![Intended {
            creditor: Some(id.creditor),
            order: Some(own.order.clone()),
            ..bare.described(text(&own.end_to_end_id), text(&own.remittance))
        }]
    }
}

impl Intends for &standing_order::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let standing_order::Action::Create(terms) = &self.action else { return Vec::new() };
        vec![Intended::of_standing_order(&self.order, terms)]
    }
}

impl Intends for &payment_order::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        match self {
            payment_order::Instruction::CreateDated { order, terms, .. } => {
                vec![Intended::of_standing_order(order, terms)]
            }
        }
    }
}

impl Intends for &agreement::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let agreement::Instruction::Sign { terms, party, .. } = self else { return Vec::new() };
        let all = terms.clauses.iter().flat_map(|clause| Intended::of_clause(terms, clause));
        all.filter(|payment| payment.payer == *party).collect()
    }
}

impl Intends for &contract::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        if let contract::Instruction::Call { call: contract::Call { by, deposit: Some(deposit), .. }, .. } = self {
            return vec![Intended::new(PaymentKind::Contract, *by, None, deposit.asset, Some(deposit.amount))];
        }
        let contract::Instruction::Sign { terms, party, .. } = self else { return Vec::new() };
        terms
            .caps
            .iter()
            .filter(|cap| cap.party == *party)
            .flat_map(|cap| Intended::of_cap(terms, cap, cap.total))
            .collect()
    }
}

impl Intends for &fx::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let fx::Instruction::Pay { from, to, route, receive, end_to_end_id, remittance, .. } = self else {
            return Vec::new();
        };
        let Some(last) = route.last() else { return Vec::new() };
        let bare = Intended::new(PaymentKind::Conversion, *from, Some(*to), last.asset, Some(*receive));
        vec![bare.described(text(end_to_end_id), text(remittance))]
    }
}

impl Intends for &distribution::Instruction {
    fn intends(self, _: Reader<'_>) -> Vec<Intended> {
        let distribution::Instruction::Announce { asset, terms } = self else { return Vec::new() };
        vec![Intended::of_distribution(*asset, terms)]
    }
}

impl Intends for &approvals::Instruction {
    fn intends(self, state: Reader<'_>) -> Vec<Intended> {
        let approvals::Instruction::Submit { terms, .. } = self else { return Vec::new() };
        terms.decoded().unwrap_or_default().iter().flat_map(|each| each.intended_in(&mut *state)).collect()
    }
}
