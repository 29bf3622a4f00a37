//! Guarantee 1. Apart from declared issuer powers and refund rights, no account is debited beyond a maximum that was
//! shown when its holder signed. Unused consent expires or can be withdrawn. New keys end restricted keys for good, and
//! on request suspend mandates, standing orders and quotes, but never reservations.

use super::*;
use syndic_types::auction::{AuctionKind, sealed};
use syndic_types::voucher::{self, Worth};

const GUARANTEE: Guarantee = Guarantee::BoundedAuthority;

/// What a holder consented to.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Subject {
    /// One instruction, or the offer, auction or payout that it created.
    Instruction(PaymentId),
    Entry(StateKey),
    Link(PublicKey),
    Terms(Digest),
    Quote(AssetCode, AssetCode),
    Distribution(AssetCode),
    /// What the past dates of an asset's distributions left unpaid.
    Arrears(AssetCode),
}

/// The maximum that an instruction shows.
#[derive(Clone, Copy)]
enum Shown {
    Total(u64),
    /// In addition to what is left.
    More(u64),
    /// For each use.
    Each(u64),
}

#[derive(Clone, Copy, Default)]
struct Consent {
    left: u64,
    is_recurring: bool,
    can_be_suspended: bool,
    is_suspended: bool,
}

type Promise = (Subject, AccountId, AssetCode, Shown);

#[derive(Default)]
pub(super) struct Checker {
    consents: BTreeMap<(Subject, AccountId, AssetCode), Consent>,
    /// The sealed bids that their bidders signed.
    seals: BTreeSet<Digest>,
    /// Every restricted key that an account ever granted.
    restricted: BTreeSet<(AccountId, PublicKey)>,
}

/// The maximums that an instruction shows to the accounts that it may debit.
fn shown(Step { before, after, .. }: Step<'_>, id: PaymentId, any: &Any) -> Vec<Promise> {
    let total = |subject: Subject, account: AccountId, asset: AssetCode, amount: Amount| {
        (subject, account, asset, Shown::Total(amount.get()))
    };
    let own = Subject::Instruction(id);
    let one = match any {
        Any::Transfer(transfer) => match transfer.amount {
            TransferAmount::Exact(max) | TransferAmount::UpTo { max, .. } => {
                total(own, transfer.from, transfer.asset, max)
            }
            TransferAmount::AllBut(kept) => {
                let available = before.holding(transfer.from, transfer.asset).available;
                total(own, transfer.from, transfer.asset, available.saturating_sub(kept.get()))
            }
        },
        Any::Split { from, asset, amount, .. } | Any::AssetBurn { from, asset, amount } => {
            total(own, *from, *asset, *amount)
        }
        Any::GiftCreate(gift) => total(Subject::Link(gift.key), gift.from, gift.asset, gift.amount),
        Any::VoucherShow { from, asset, amount, code, .. } => total(Subject::Link(*code), *from, *asset, *amount),
        Any::OfferCreate(offer) => {
            return offer.give.iter().map(|leg| total(own, offer.from, leg.asset, leg.amount)).collect();
        }
        Any::OfferTake { offer, by, pay } => {
            let Some(StateValue::Offer(state)) = before.value(StateKey::Offer(*offer)) else { return vec![] };
            return state.offer.want.iter().map(|leg| total(own, *by, leg.asset, pay.unwrap_or(leg.amount))).collect();
        }
        Any::AuctionCreate(auction) => total(own, auction.from, auction.lot.asset, auction.lot.amount),
        Any::AuctionSeal { auction, by, .. } => {
            let Some(StateValue::Auction(state)) = before.value(StateKey::Auction(*auction)) else { return vec![] };
            let AuctionKind::Sealed { deposit, .. } = state.auction.kind else { return vec![] };
            total(Subject::Instruction(*auction), *by, state.auction.least.asset, deposit)
        }
        Any::AuctionBid { auction, by, amount } | Any::AuctionReveal { auction, by, amount, .. } => {
            let Some(StateValue::Auction(state)) = before.value(StateKey::Auction(*auction)) else { return vec![] };
            total(Subject::Instruction(*auction), *by, state.auction.least.asset, *amount)
        }
        Any::RequestPay { request, by, amount } => {
            let Some(StateValue::Request(state)) = before.value(StateKey::Request(*request)) else { return vec![] };
            total(own, *by, state.request.asset, *amount)
        }
        Any::Refund { payment, amount, .. } => {
            let Some(StateValue::Payment(state)) = before.value(StateKey::Payment(*payment)) else { return vec![] };
            total(own, state.to, state.asset, *amount)
        }
        Any::VoucherReverse { code } => {
            let Some(StateValue::Shown(state)) = before.value(StateKey::Shown(*code)) else { return vec![] };
            let voucher::Shown::Redeemed(sale) = &state.shown else { return vec![] };
            total(own, sale.by, before.voucher(state.asset).unwrap().currency, sale.paid)
        }
        _ => return shown_by_added_family(before, after, own, any),
    };
    vec![one]
}

fn shown_by_added_family(before: &Ledger, after: &Ledger, own: Subject, any: &Any) -> Vec<Promise> {
    let total = |amount: &Amount| Shown::Total(amount.get());
    let one = match any.family() {
        Family::Hold(hold::Instruction { hold: id, action }) => {
            let subject = Subject::Entry(StateKey::Hold(id.key()));
            match (action, before.open_holds().into_iter().find(|open| open.id == *id)) {
                (hold::Action::Reserve { amount, terms }, _) => (subject, id.payer, terms.asset, total(amount)),
                (hold::Action::Increase { total: raised }, Some(open)) => {
                    (subject, id.payer, open.terms.asset, Shown::More(raised.get().saturating_sub(open.total.get())))
                }
                _ => return vec![],
            }
        }
        Family::PaymentReturn(payment_return::Instruction {
            original,
            action: payment_return::Action::Return { amount, .. } | payment_return::Action::ReturnPart { amount, .. },
            ..
        }) => (own, original.payee, original.asset, total(amount)),
        Family::Payout(payout::Instruction::Open(header)) => {
            return header.totals.iter().map(|(asset, amount)| (own, header.payer, *asset, total(amount))).collect();
        }
        Family::Payout(payout::Instruction::Release { payout: id, header }) => {
            let file = Subject::Instruction(id.opened);
            return header.totals.iter().map(|(asset, amount)| (file, header.payer, *asset, total(amount))).collect();
        }
        Family::Mandate(mandate::Instruction::Mandate(id, action)) => {
            let (mandate::Action::Grant(_, limits) | mandate::Action::Amend(limits)) = action else { return vec![] };
            let subject = Subject::Entry(StateKey::Mandate(id.key()));
            return select!(after, Mandate, (_, mandate::State::Mandate(state)) if state.id == *id =>
                (subject, id.payer, state.terms.asset, Shown::Each(limits.each.get())));
        }
        Family::StandingOrder(standing_order::Instruction { order, action: standing_order::Action::Create(terms) })
        | Family::PaymentOrder(payment_order::Instruction::CreateDated { order, terms, .. }) => {
            let subject = Subject::Entry(StateKey::StandingOrder(order.key()));
            (subject, order.payer, terms.asset, Shown::Each(terms.amount.get()))
        }
        Family::Agreement(agreement::Instruction::Sign { terms, party, .. }) => {
            let payments = terms.clauses.iter().flat_map(|clause| clause.then.iter().chain(&clause.otherwise));
            let assets: BTreeSet<_> = payments.filter(|each| each.from == *party).map(|each| each.asset).collect();
            let promise = |asset: AssetCode| {
                let sum = |all: &[agreement::Payment]| -> u64 {
                    let paid = all.iter().filter(|each| (each.from, each.asset) == (*party, asset));
                    paid.map(|each| each.amount.get()).sum()
                };
                let most = terms.clauses.iter().map(|clause| sum(&clause.then).max(sum(&clause.otherwise))).sum();
                (Subject::Terms(terms.id()), *party, asset, Shown::Total(most))
            };
            return assets.into_iter().map(promise).collect();
        }
        Family::Contract(contract::Instruction::Sign { terms, party, .. }) => {
            let mut sums: BTreeMap<AssetCode, u64> = BTreeMap::new();
            for cap in terms.caps.iter().filter(|cap| cap.party == *party) {
                *sums.entry(cap.asset).or_default() += cap.total.get();
            }
            let subject = Subject::Terms(terms.id());
            return sums.into_iter().map(|(asset, sum)| (subject, *party, asset, Shown::Total(sum))).collect();
        }
        Family::Contract(contract::Instruction::Call { contract, call }) => {
            let Some(deposit) = call.deposit else { return vec![] };
            (Subject::Terms(*contract), call.by, deposit.asset, Shown::More(deposit.amount.get()))
        }
        Family::Fx(fx::Instruction::Quote { provider, from_asset, to_asset, quote })
        | Family::FirmQuote(firm_quote::Instruction::Publish { provider, from_asset, to_asset, quote }) => {
            (Subject::Quote(*from_asset, *to_asset), *provider, *to_asset, total(&quote.limit))
        }
        // Refunds refill a card, so its value bounds each use.
        Family::Card(
            card::Instruction::Issue { card: new, .. } | card::Instruction::Reissue { replacement: new, .. },
        ) => {
            return select!(after, Card, (card::Key::Card(at), card::State::Card(paper)) if at == *new =>
                (Subject::Link(at), paper.from, paper.asset, Shown::Each(paper.amount.get())));
        }
        Family::Card(card::Instruction::Refund { code, amount, .. }) => {
            let Some(StateValue::Shown(state)) = before.value(StateKey::Shown(*code)) else { return vec![] };
            let voucher::Shown::Redeemed(sale) = &state.shown else { return vec![] };
            (own, sale.by, before.voucher(state.asset).unwrap().currency, total(amount))
        }
        Family::Direct(direct::Instruction::Credit { payer, currency, amount, .. }) => {
            (own, *payer, *currency, total(amount))
        }
        Family::Fx(fx::Instruction::Pay { from, asset, pay, .. }) => (own, *from, *asset, total(pay)),
        Family::Settlement(settlement::Instruction::Convert { account, from_asset, amount, .. }) => {
            (own, *account, *from_asset, total(amount))
        }
        Family::Interbank(interbank::Instruction::Send { channel, sequence, total: amount, .. }) => {
            let [Some(payer), _] = bundles::accounts(before, *channel) else { return vec![] };
            let key = StateKey::Interbank(interbank::Key::Bundle(*channel, *sequence));
            (Subject::Entry(key), payer, channel.currency, total(amount))
        }
        Family::Policy(policy::Instruction::Abandon { asset, account }) => {
            (own, *account, *asset, total(&before.holding(*account, *asset).available))
        }
        Family::Distribution(distribution::Instruction::Announce { asset, terms }) => {
            let supply = after.asset(*asset).map_or(0, |state| state.supply.get());
            let rate = terms.amount.get() + terms.principal.map_or(0, Amount::get);
            let most = if terms.is_total { rate } else { (supply * rate).div_ceil(after.unit(*asset)) };
            (Subject::Distribution(*asset), terms.payer, terms.currency, Shown::Each(most))
        }
        Family::Distribution(distribution::Instruction::Limit { asset, per_date, last_date }) => {
            let Some(distribution::State { terms, .. }) = after.distribution(*asset) else { return vec![] };
            let most = per_date.get().max(last_date.get());
            (Subject::Distribution(*asset), terms.payer, terms.currency, Shown::Each(most))
        }
        _ => return vec![],
    };
    vec![one]
}

/// The consents that the last of some instructions invokes.
fn invoked(id: PaymentId, up_to: &[Any]) -> Vec<Subject> {
    let any = up_to.last().unwrap();
    let earlier = match (any, any.family()) {
        (Any::GiftClaim { gift: link, .. } | Any::VoucherAccept { code: link, .. }, _) => vec![Subject::Link(*link)],
        (Any::OfferTake { offer: created, .. }, _)
        | (Any::AuctionBid { auction: created, .. } | Any::AuctionSettle { auction: created }, _) => {
            vec![Subject::Instruction(*created)]
        }
        (_, Family::Card(card::Instruction::Pay { card, .. })) => vec![Subject::Link(*card)],
        (_, Family::Direct(direct::Instruction::Claim { gift, .. })) => vec![Subject::Link(*gift)],
        (_, Family::Hold(own)) => vec![Subject::Entry(StateKey::Hold(own.hold.key()))],
        (_, Family::Mandate(mandate::Instruction::Mandate(own, _))) => {
            vec![Subject::Entry(StateKey::Mandate(own.key()))]
        }
        (_, Family::StandingOrder(own)) => vec![Subject::Entry(StateKey::StandingOrder(own.order.key()))],
        (_, Family::Agreement(own)) => vec![Subject::Terms(own.agreement())],
        (_, Family::Contract(contract::Instruction::Sign { terms, .. })) => vec![Subject::Terms(terms.id())],
        (
            _,
            Family::Contract(contract::Instruction::Call { contract, .. } | contract::Instruction::Run { contract }),
        ) => {
            vec![Subject::Terms(*contract)]
        }
        (_, Family::Payout(payout::Instruction::Chunk(chunk) | payout::Instruction::IdentifiedChunk { chunk, .. })) => {
            vec![Subject::Instruction(chunk.payout.opened)]
        }
        (_, Family::Payout(payout::Instruction::Line(_))) => return invoked(id, &up_to[..up_to.len() - 1]),
        (_, Family::Payout(payout::Instruction::Debit(debit))) => {
            vec![Subject::Entry(StateKey::Mandate(debit.collection().0.key()))]
        }
        (_, Family::Fx(fx::Instruction::Pay { asset, route, .. })) => {
            let taken = [*asset].into_iter().chain(route.iter().map(|hop| hop.asset));
            taken.zip(route).map(|(from, hop)| Subject::Quote(from, hop.asset)).collect()
        }
        (_, Family::Interbank(interbank::Instruction::Accept { channel, sequence, .. })) => {
            vec![Subject::Entry(StateKey::Interbank(interbank::Key::Bundle(*channel, *sequence)))]
        }
        (_, Family::Distribution(distribution::Instruction::Pay { asset, .. })) => vec![Subject::Distribution(*asset)],
        (_, Family::Entitlement(entitlement::Instruction::Claim { claim, .. })) => vec![Subject::Arrears(claim.asset)],
        _ => vec![],
    };
    [Subject::Instruction(id)].into_iter().chain(earlier).collect()
}

/// Whether a declared issuer power, a refund right, or a published obligation covers a debit.
fn is_declared(Step { before, after, .. }: Step<'_>, any: &Any, from: AccountId, asset: AssetCode, sum: u64) -> bool {
    let terms = before.policy(asset).map(|policy| policy.terms);
    if let (Any::VoucherAccept { code, spend, .. }, _) | (_, Family::Card(card::Instruction::Pay { code, spend, .. })) =
        (any, any.family())
    {
        // The fund and the settlement accounts signed for the value of each voucher.
        let Some(StateValue::Shown(shown)) = after.value(StateKey::Shown(*code)) else { return false };
        return after.voucher(shown.asset).is_some_and(|voucher| {
            let most = match voucher.worth {
                Worth::Face(face) => face.get() * shown.amount.get(),
                Worth::Share { basis_points, most } => most.get().min(spend.get() * u64::from(basis_points) / 10_000),
                Worth::Balance => shown.amount.get(),
            };
            voucher.currency == asset && sum <= most
        });
    }
    match any.family() {
        Family::Policy(policy::Instruction::ClawBack { .. }) => terms.is_some_and(|terms| terms.can_claw_back),
        Family::Policy(policy::Instruction::Expire { .. }) => sum <= before.expired(from, asset),
        Family::Direct(direct::Instruction::Reject { deposit, .. } | direct::Instruction::Expire { deposit }) => {
            deposits::open(before, *deposit)
                .is_some_and(|own| (own.payee, own.currency, own.amount.get()) == (from, asset, sum))
        }
        Family::Distribution(_) | Family::Entitlement(_) => terms.is_some_and(|terms| terms.redemption.is_some()),
        Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Refund(_))) => true,
        Family::Settlement(settlement::Instruction::Close { .. } | settlement::Instruction::CloseOut { .. }) => {
            let owed = before.queued().into_iter().filter(|each| (each.0, each.1) == (asset, from.institution));
            sum <= owed.map(|each| each.2.obligation.amount.get()).sum::<u64>()
        }
        _ => false,
    }
}

impl Checker {
    pub(super) fn observe(&mut self, step: Step<'_>, signatures: &signatures::Checker) {
        for (place, any) in (0u8..).zip(&step.sent.all) {
            let id = PaymentId { transaction: step.sent.receipt.transaction, instruction: place };
            self.note_consents(step, signatures, id, any);
            self.charge(step, id, any);
            check_withdrawal(step.after, any);
        }
        self.check_restricted_keys(step);
    }

    fn note_consents(&mut self, step: Step<'_>, signatures: &signatures::Checker, id: PaymentId, any: &Any) {
        let is_standing = matches!(any, Any::Mandate(_) | Any::StandingOrder(_) | Any::PaymentOrder(_))
            || matches!(any.family(), Family::Fx(fx::Instruction::Quote { .. }));
        for (subject, account, asset, maximum) in shown(step, id, any) {
            let is_signed = match any {
                Any::AuctionReveal { auction, by, amount, salt } => {
                    self.seals.contains(&sealed(auction, by, *amount, salt))
                }
                _ => signatures.basis(step, Actor::Account(account), any).is_some(),
            };
            if !is_signed {
                continue;
            }
            if let Any::AuctionSeal { seal, .. } = any {
                self.seals.insert(*seal);
            }
            let consent = self.consents.entry((subject, account, asset)).or_default();
            let left = match maximum {
                Shown::Total(amount) | Shown::Each(amount) => amount,
                Shown::More(amount) => consent.left + amount,
            };
            let is_recurring = matches!(maximum, Shown::Each(_));
            *consent = Consent { left, is_recurring, can_be_suspended: is_standing, is_suspended: false };
        }
        match any.family() {
            Family::Authority(authority::Instruction::Suspend { account }) => {
                for (_, consent) in self.consents.iter_mut().filter(|(at, _)| at.1 == *account) {
                    consent.is_suspended = consent.can_be_suspended;
                }
                if step.before.holdings() != step.after.holdings() {
                    step.after.report(GUARANTEE, "a suspension changed a reservation", &account.to_string());
                }
            }
            Family::Mandate(mandate::Instruction::Mandate(_, mandate::Action::Resume))
            | Family::StandingOrder(standing_order::Instruction { action: standing_order::Action::Resume, .. }) => {
                let subjects = invoked(id, std::slice::from_ref(any));
                for (_, consent) in self.consents.iter_mut().filter(|(at, _)| subjects.contains(&at.0)) {
                    consent.is_suspended = false;
                }
            }
            _ => {}
        }
    }

    fn charge(&mut self, step: Step<'_>, id: PaymentId, any: &Any) {
        let mut debits: BTreeMap<(AccountId, AssetCode), u64> = BTreeMap::new();
        for leg in step.sent.payments.iter().filter(|each| each.id.instruction == id).flat_map(|each| &each.legs) {
            if let Some(from) = leg.from {
                *debits.entry((from, leg.asset)).or_default() += leg.amount.get();
            }
        }
        let subjects = invoked(id, &step.sent.all[..=usize::from(id.instruction)]);
        for (&(from, asset), &sum) in debits.iter().filter(|(at, sum)| !is_declared(step, any, at.0, at.1, **sum)) {
            let mut uncovered = sum;
            for subject in &subjects {
                let Some(consent) = self.consents.get_mut(&(*subject, from, asset)) else { continue };
                let covered = if consent.is_suspended { 0 } else { uncovered.min(consent.left) };
                uncovered -= covered;
                consent.left -= if consent.is_recurring { 0 } else { covered };
            }
            if uncovered > 0 {
                let kind = any.purpose().map(|purpose| purpose.kind);
                let detail = format!("{from} paid {sum} {asset}, {uncovered} more than it signed for in {subjects:?}");
                step.after.report(GUARANTEE, &format!("a debit beyond the signed maximum: {kind:?}"), &detail);
            }
        }
        if let Family::Distribution(distribution::Instruction::Pay { asset, .. }) = any.family()
            && let Some(distribution::State { terms, .. }) = step.before.distribution(*asset)
        {
            let (payer, currency) = (terms.payer, terms.currency);
            let most = self.consents.get(&(Subject::Distribution(*asset), payer, currency)).map_or(0, |own| own.left);
            let unused = most.saturating_sub(debits.get(&(payer, currency)).copied().unwrap_or(0));
            self.consents.entry((Subject::Arrears(*asset), payer, currency)).or_default().left += unused;
        }
    }

    fn check_restricted_keys(&mut self, Step { before, after, sent }: Step<'_>) {
        for any in &sent.all {
            if let Family::RestrictedKey(restricted_key::Instruction::Grant(granted, _)) = any.family()
                && let Actor::Account(owner) = granted.owner
            {
                self.restricted.insert((owner, granted.key));
            }
        }
        for &(owner, signer) in &self.restricted {
            if before.key_set(owner) == after.key_set(owner) {
                continue;
            }
            let Some(to) = after.open_accounts().into_iter().find(|other| *other != owner) else { continue };
            if after.refusal_signed(&[pay(owner, to, asset(EUR), Amount::new(1))], &[signer]).is_none() {
                after.report(GUARANTEE, "a restricted key works after a change of keys", &owner.to_string());
            }
        }
    }
}

/// Tries to take back a consent that has not been used.
fn check_withdrawal(after: &Ledger, any: &Any) {
    let (what, withdrawal): (&str, Any) = match any.family() {
        // The consent lapses at once if the same instruction finds a clause blocked.
        Family::Agreement(&agreement::Instruction::Cancel { agreement: id, by })
            if after.active_agreement(id).is_some_and(|own| own.cancelled_by.contains(&by)) && after.is_open(by) =>
        {
            ("consent to cancel an agreement", agreement::Instruction::Withdraw { agreement: id, party: by }.into())
        }
        Family::Contract(&contract::Instruction::Cancel { contract: id, party })
            if after.active_contract(id).is_some() && after.is_open(party) =>
        {
            ("consent to cancel a contract", contract::Instruction::Withdraw { contract: id, party }.into())
        }
        Family::Mandate(mandate::Instruction::Mandate(id, mandate::Action::Grant(..))) => {
            ("a mandate", mandate::Instruction::Mandate(id.clone(), mandate::Action::Revoke).into())
        }
        Family::StandingOrder(standing_order::Instruction { order, action: standing_order::Action::Create(_) })
        | Family::PaymentOrder(payment_order::Instruction::CreateDated { order, .. }) => {
            let action = standing_order::Action::Cancel;
            ("a standing order", standing_order::Instruction { order: order.clone(), action }.into())
        }
        Family::RestrictedKey(restricted_key::Instruction::Grant(granted, _)) => {
            ("a restricted key", restricted_key::Instruction::Revoke(*granted).into())
        }
        Family::Approvals(approvals::Instruction::Approve { terms, .. }) => {
            let (owner, reference) = (terms.owner, terms.reference.clone());
            ("an approval", approvals::Instruction::Reject { owner, reference, by: after.members(owner)[0] }.into())
        }
        Family::Payout(payout::Instruction::Release { payout: id, .. }) => {
            ("a released file", payout::Instruction::Cancel(*id).into())
        }
        _ => return,
    };
    let mut copy = after.clone();
    let refusal = copy.send(vec![withdrawal]).refusal();
    let still_consents = match any.family() {
        Family::Agreement(&agreement::Instruction::Cancel { agreement: id, by }) => {
            copy.active_agreement(id).is_none_or(|own| own.cancelled_by.contains(&by))
        }
        Family::Contract(&contract::Instruction::Cancel { contract: id, party }) => {
            copy.active_contract(id).is_none_or(|own| own.cancelled_by.contains(&party))
        }
        _ => false,
    };
    if refusal.is_some() || still_consents {
        after.report(GUARANTEE, &format!("{what} cannot be withdrawn"), &format!("the refusal is {refusal:?}"));
    }
}
