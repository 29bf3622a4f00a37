//! Guarantee 1, for who may act: an owner's own keys, a restricted key within its terms, or a request that was approved.
//! The checker keeps its own record of grants, spending and approvals, which a change of the owner's keys erases.

use super::*;
use restricted_key::Key;
use syndic_types::families::idempotency::Instruction::Claim;
use syndic_types::receipt::EventKind;

const GUARANTEE: Guarantee = Guarantee::BoundedAuthority;
pub(super) const BY_OFFICERS: &str = "a request that officers approved";
pub(super) const BY_SHOP: &str = "an asset that a shop's account issued";

struct Grant {
    terms: restricted_key::Terms,
    /// By day and asset.
    spent: BTreeMap<(u64, AssetCode), u64>,
    /// The day of each open bundle that it sent under protocol 5 or later.
    bundles: BTreeMap<(interbank::Channel, u64), u64>,
}

#[derive(Default)]
pub(super) struct Checker {
    grants: BTreeMap<Key, Grant>,
    /// The asset prefix and expiry of each shop.
    shops: BTreeMap<AccountId, (String, u64)>,
    /// The requests that can still execute, with the keys that approved them.
    requests: BTreeMap<approvals::Key, (approvals::Terms, BTreeSet<PublicKey>)>,
}

/// Why an instruction may act for an owner.
pub(super) enum Basis {
    OwnKeys,
    Officers,
    Shop,
    Restricted(Key, Permission),
}

fn weight(keys: &KeySet, has_signed: impl Fn(&PublicKey) -> bool) -> u32 {
    keys.keys.iter().filter(|each| has_signed(&each.key)).map(|each| each.weight).sum()
}

/// Whether an instruction needs only one of its owner's keys: it gathers signatures, or prepares or ends what waits for them.
fn needs_one_key(before: &Ledger, any: &Any) -> bool {
    match any.family() {
        Family::Agreement(agreement::Instruction::Sign { .. } | agreement::Instruction::Withdraw { .. })
        | Family::Contract(contract::Instruction::Sign { .. } | contract::Instruction::Withdraw { .. })
        | Family::Approvals(_)
        | Family::Payout(payout::Instruction::Prepare { .. }) => true,
        Family::Payout(payout::Instruction::Cancel(id)) => before.prepared_file(*id).is_some(),
        Family::Idempotency(Claim { by: Actor::Account(_), key }) => key.as_str().starts_with("decision:"),
        _ => false,
    }
}

/// Whether a merchant has agreed to a redemption beforehand: the voucher's holder pays its checkout that accepts vouchers.
fn is_offered(Step { before, after, sent }: Step<'_>, any: &Any) -> bool {
    use families::checkout::{Key, Kind};
    let Any::VoucherAccept { code, by: merchant, spend, .. } = any else { return false };
    let Some(StateValue::Shown(shown)) = after.value(StateKey::Shown(*code)) else { return false };
    sent.all.iter().any(|each| {
        let Any::RequestPay { request, by, .. } = each else { return false };
        match (before.value(StateKey::Request(*request)), before.value(StateKey::Checkout(Key(*request)))) {
            (Some(StateValue::Request(asked)), Some(StateValue::Checkout(offered))) => {
                offered.kind == Kind::WithVouchers
                    && (asked.request.to, asked.request.amount, *by) == (*merchant, Some(*spend), shown.from)
            }
            _ => false,
        }
    })
}

/// What counts against a key's limit although it does not leave the owner's available balance at once.
pub(super) fn promised(any: &Any) -> Vec<(AssetCode, u64)> {
    use families::mandate::{Action::Collect, Instruction::Mandate};
    match any.family() {
        Family::Interbank(interbank::Instruction::Send { channel, total, mode: interbank::Mode::Net, .. }) => {
            vec![(channel.currency, total.get())]
        }
        Family::Notice(families::notice::Instruction::PullMandate { asset, amount, .. }) => {
            vec![(*asset, amount.get())]
        }
        Family::Mandate(Mandate(_, Collect(own))) => vec![(own.asset, own.amount.get())],
        Family::Payout(payout::Instruction::Open(header)) => {
            header.totals.iter().map(|each| (each.0, each.1.get())).collect()
        }
        _ => vec![],
    }
}

impl Checker {
    /// Judges an instruction of a transaction that this checker has not observed yet.
    pub(super) fn basis(&self, step: Step<'_>, owner: Actor, any: &Any) -> Option<Basis> {
        let Step { before, after, sent } = step;
        if let Some(request) = sent.executed() {
            return self.approval(step, request).filter(|_| request.owner == owner);
        }
        let own = before.own_keys(owner).or(after.own_keys(owner))?;
        let needed = if needs_one_key(before, any) { 1 } else { own.threshold };
        if weight(own, |key| sent.signers.contains(key)) >= needed {
            return Some(Basis::OwnKeys);
        }
        let may_issue = |(shop, (prefix, until)): (&AccountId, &(String, u64))| {
            owner == Actor::Institution(shop.institution)
                && before.now < *until
                && before.account_freeze(*shop).is_none()
                && permissions::campaign_asset(any).is_some()
                && before.key_set(*shop).is_some_and(|keys| {
                    weight(keys, |key| sent.signers.contains(key)) >= keys.threshold
                        && permissions::allows(
                            step,
                            Key { owner, key: keys.keys[0].key },
                            Permission::Campaign,
                            prefix,
                            any,
                        )
                })
        };
        if self.shops.iter().any(may_issue) {
            return Some(Basis::Shop);
        }
        sent.signers.iter().find_map(|&key| {
            let signer = Key { owner, key };
            let terms = self.valid(signer, before.now)?;
            let allows = |each: &Permission| permissions::allows(step, signer, *each, terms.asset_prefix.as_str(), any);
            terms.permissions.iter().copied().find(allows).map(|permission| Basis::Restricted(signer, permission))
        })
    }

    fn valid(&self, signer: Key, now: u64) -> Option<&restricted_key::Terms> {
        self.grants.get(&signer).map(|grant| &grant.terms).filter(|terms| now < terms.until.get())
    }

    fn approval(&self, Step { before, sent, .. }: Step<'_>, request: approvals::Key) -> Option<Basis> {
        let (terms, approvers) = self.requests.get(&request)?;
        if terms.expires.get() <= before.now || terms.decoded()? != sent.acts() {
            return None;
        }
        let own = before.own_keys(terms.owner)?;
        if weight(own, |key| approvers.contains(key)) >= own.threshold {
            return Some(Basis::OwnKeys);
        }
        let granted = approvers.iter().filter_map(|&key| self.valid(Key { owner: terms.owner, key }, before.now));
        let officers = granted.filter(|each| each.permissions.contains(&Permission::Officer)).count();
        (officers >= 2 && permissions::is_for_officers(terms)).then_some(Basis::Officers)
    }

    pub(super) fn observe(&mut self, step: Step<'_>, coverage: &mut Coverage) {
        let Step { before, after, sent } = step;
        let signers = sent.executed().map_or_else(|| sent.signers.clone(), |request| before.members(request.owner));
        let mut signed: BTreeMap<Key, Vec<u8>> = BTreeMap::new();
        for (place, any) in (0u8..).zip(&sent.all) {
            for owner in before.actors(std::slice::from_ref(any), &signers) {
                match self.basis(step, owner, any) {
                    None if is_offered(step, any) => {}
                    None => after.report(GUARANTEE, "an instruction lacked authority", &format!("{owner:?}: {any:?}")),
                    Some(Basis::OwnKeys) => {}
                    Some(Basis::Shop) => coverage.add(BY_SHOP),
                    Some(Basis::Officers) => coverage.add(BY_OFFICERS),
                    Some(Basis::Restricted(signer, permission)) => {
                        if permissions::is_for(permission, any) {
                            coverage.count_signature(permission);
                        }
                        // The voucher's terms bound these two, which `bounded_authority` checks.
                        if !matches!(permission, Permission::Redeem | Permission::Reverse) {
                            signed.entry(signer).or_default().push(place);
                        }
                    }
                }
            }
        }
        self.restore_limits(sent);
        for (signer, places) in signed {
            self.charge(step, signer, &places);
        }
        // A bundle can close in the transaction that sends it.
        self.restore_limits(sent);
        if let Some(request) =
            sent.executed().filter(|request| matches!(self.approval(step, *request), Some(Basis::Officers)))
        {
            self.charge_officers(step, request);
        }
        for any in &sent.all {
            self.note(any, &sent.signers);
        }
        self.grants.retain(|signer, _| !step.changes_keys_of(signer.owner));
        self.shops.retain(|shop, _| !step.changes_keys_of(Actor::Institution(shop.institution)));
        self.requests.retain(|request, _| !step.changes_keys_of(request.owner));
    }

    /// Subtracts what closed bundles did not settle from the spending of the day on which they were sent.
    fn restore_limits(&mut self, sent: &Sent) {
        for event in &sent.receipt.events {
            let EventKind::Interbank(interbank::Event::Closed { channel, sequence, total, settled, .. }) = &event.kind
            else {
                continue;
            };
            for grant in self.grants.values_mut() {
                let Some(day) = grant.bundles.remove(&(*channel, *sequence)) else { continue };
                let spent = grant.spent.entry((day, channel.currency)).or_default();
                *spent = spent.saturating_sub(total.get() - settled.get());
            }
        }
    }

    /// Adds what the instructions at some places paid, reserved or promised to the day's spending of their key.
    fn charge(&mut self, Step { before, after, sent }: Step<'_>, signer: Key, places: &[u8]) {
        let Actor::Account(owner) = signer.owner else { return };
        let mut taken: Vec<(AssetCode, u64)> = Vec::new();
        for (asset, fall) in before.falls(after, owner) {
            let others = sent.payments.iter().filter(|each| !places.contains(&each.id.instruction.instruction));
            let legs = others.flat_map(|each| &each.legs).filter(|leg| (leg.from, leg.asset) == (Some(owner), asset));
            taken.push((asset, fall.saturating_sub(legs.map(|leg| leg.amount.get()).sum())));
        }
        for place in places {
            taken.extend(promised(&sent.all[usize::from(*place)]));
        }
        let Grant { terms, spent, bundles } = self.grants.get_mut(&signer).unwrap();
        for place in places.iter().filter(|_| before.protocol >= 5) {
            if let Family::Interbank(own @ interbank::Instruction::Send { .. }) = sent.all[usize::from(*place)].family()
            {
                bundles.insert(own.bundle(), before.now / DAY);
            }
        }
        for (asset, amount) in taken {
            let today = spent.entry((before.now / DAY, asset)).or_default();
            *today += amount;
            if *today > terms.daily_limits.iter().find(|each| each.asset == asset).map_or(0, |each| each.amount.get()) {
                after.report(GUARANTEE, "a restricted key exceeded its limit", &format!("{today} {asset}: {terms:?}"));
            }
        }
        if terms.permissions.contains(&Permission::PayOnce) {
            self.grants.remove(&signer);
            if places.iter().filter(|place| !matches!(sent.all[usize::from(**place)], Any::Sealed(_))).count() > 1 {
                after.report(GUARANTEE, "a payment code signed twice", &owner.to_string());
            }
        }
    }

    /// Adds what a request minted or took to the day's spending of its approvers, of which the generators use two.
    fn charge_officers(&mut self, Step { before, after, sent }: Step<'_>, request: approvals::Key) {
        let mut taken: Vec<(AssetCode, u64)> = Vec::new();
        if let Actor::Account(owner) = request.owner {
            taken.extend(before.falls(after, owner));
        }
        for any in &sent.all {
            if let Any::AssetMint { asset, amount, .. } = any {
                taken.push((*asset, amount.get()));
            }
        }
        for &key in &self.requests[&request].1 {
            let Some(Grant { terms, spent, .. }) = self.grants.get_mut(&Key { owner: request.owner, key }) else {
                continue;
            };
            for &(asset, amount) in taken.iter().filter(|_| terms.permissions.contains(&Permission::Capped)) {
                let today = spent.entry((before.now / DAY, asset)).or_default();
                *today += amount;
                if *today
                    > terms.daily_limits.iter().find(|each| each.asset == asset).map_or(0, |each| each.amount.get())
                {
                    after.report(GUARANTEE, "an officer exceeded the limit", &format!("{today} {asset}: {terms:?}"));
                }
            }
        }
    }

    fn note(&mut self, any: &Any, signers: &[PublicKey]) {
        match any.family() {
            Family::RestrictedKey(restricted_key::Instruction::Grant(signer, terms)) => {
                self.grants
                    .insert(*signer, Grant { terms: terms.clone(), spent: BTreeMap::new(), bundles: BTreeMap::new() });
            }
            Family::RestrictedKey(restricted_key::Instruction::Revoke(signer)) => _ = self.grants.remove(signer),
            Family::Approvals(approvals::Instruction::Submit { terms, .. }) => {
                self.requests.insert(terms.key(), (terms.clone(), BTreeSet::new()));
            }
            Family::Approvals(approvals::Instruction::Approve { terms, keys }) => {
                if let Some((_, approvers)) = self.requests.get_mut(&terms.key()).filter(|own| own.0 == *terms) {
                    approvers.extend(keys.iter().copied().filter(|key| signers.contains(key)));
                }
            }
            Family::Rights(rights::Instruction::Grant { account, asset_prefix, until, .. }) => {
                self.shops.insert(*account, (asset_prefix.to_string(), until.get()));
            }
            Family::Rights(rights::Instruction::Revoke { account }) => _ = self.shops.remove(account),
            Family::Approvals(ending) => _ = self.requests.remove(&ending.key()),
            _ => {}
        }
    }
}
