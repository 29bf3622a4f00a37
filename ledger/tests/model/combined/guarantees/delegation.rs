//! Generators for acting without the owner's own signature: restricted keys, payment codes, staff and approval requests.
//! Any transaction can take these routes, also one for which they must not work.

use super::scenes::{Cue, cast, interference, send};
use super::*;
use restricted_key::{Key, Limit};

/// Each permission has the same key for every owner.
pub(super) fn key_for(permission: Permission) -> PublicKey {
    key(190 + permission as u8)
}

pub(super) fn officers() -> [PublicKey; 2] {
    [key_for(Permission::Officer), key(189)]
}

pub(super) fn grant(signer: Key, permission: Permission, limits: &[Limit], prefix: &str, until: Timestamp) -> Any {
    let terms = restricted_key::Terms {
        permissions: list(
            (permission == Permission::Capped).then_some(Permission::Officer).into_iter().chain([permission]),
        ),
        daily_limits: list(limits.iter().copied()),
        asset_prefix: text(prefix),
        until,
        label: text(""),
    };
    restricted_key::Instruction::Grant(signer, terms).into()
}

pub(super) fn appoint_officers(owner: Actor, until: Timestamp) -> Cue {
    Cue::Send(officers().map(|key| grant(Key { owner, key }, Permission::Officer, &[], "", until)).to_vec())
}

/// Replaces one party's keys by a restricted key. Gives the grant, unless an earlier one is tried again, and the signers.
pub(super) fn by_key(dice: &Dice, ledger: &Ledger, all: &[Any]) -> Option<(Option<Any>, Vec<PublicKey>)> {
    let parties = ledger.actors(all, &[]);
    let (owner, known) = (*dice.among(&parties)?, permissions::all());
    let fitting = known.iter().copied().filter(|each| all.iter().any(|any| permissions::is_for(*each, any)));
    let permission = dice.mostly(dice.among(fitting), 15, Some(dice.pick(&known)))?;
    let mut after = ledger.clone();
    if !after.send(all.to_vec()).is_applied() {
        return None;
    }
    let mut assets = Vec::new();
    if let Actor::Account(account) = owner {
        assets.extend(ledger.falls(&after, account).into_iter().map(|each| each.0).take(3));
        if assets.is_empty() {
            assets.push(all.iter().flat_map(signatures::promised).next().map_or(asset(EUR), |each| each.0));
        }
    }
    let limit = |asset: AssetCode| Limit { asset, amount: Amount::new(dice.pick(&[6, 15, 30, 300])) };
    let limits: Vec<_> = assets.into_iter().map(limit).collect();
    let promoted = dice.mostly(all.iter().find_map(permissions::campaign_asset), 15, None).unwrap_or(asset(PTS));
    let prefix = if permission == Permission::Campaign { &promoted.as_str()[..2] } else { "" };
    let until = if permission == Permission::PayOnce || dice.chance(30) { dice.later() } else { dice.much_later() };
    let signer = Key { owner, key: key_for(permission) };
    let is_new = ledger.value(StateKey::RestrictedKey(signer)).is_none() || dice.chance(30);
    let others = parties.into_iter().filter(|party| *party != owner).flat_map(|party| ledger.members(party));
    let signers: BTreeSet<_> = others.chain(ledger.named_keys(all)).chain([signer.key]).collect();
    Some((is_new.then(|| grant(signer, permission, &limits, prefix, until)), signers.into_iter().collect()))
}

pub(super) fn request(owner: Actor, number: u64, all: &[Any], expires: Timestamp) -> Option<approvals::Terms> {
    let instructions = approvals::Terms::encode_instructions(all)?;
    Some(approvals::Terms { owner, reference: text(&number.to_string()), note: text(""), instructions, expires })
}

pub(super) fn submit(terms: &approvals::Terms, by: PublicKey) -> Cue {
    Cue::Signed(vec![approvals::Instruction::Submit { terms: terms.clone(), by }.into()], vec![by])
}

pub(super) fn approve(terms: &approvals::Terms, by: PublicKey) -> Cue {
    Cue::Signed(vec![approvals::Instruction::Approve { terms: terms.clone(), keys: list([by]) }.into()], vec![by])
}

pub(super) fn execution(terms: &approvals::Terms) -> Vec<Any> {
    [Any::from(terms.execute())].into_iter().chain(terms.decoded().unwrap()).collect()
}

/// Makes a transaction the request of one of its parties, which own keys or officers approve; sometimes too few.
pub(super) fn by_request(dice: &Dice, ledger: &Ledger, all: &[Any]) -> Option<(approvals::Terms, Vec<Cue>)> {
    let owner = dice.among(ledger.actors(all, &[])).filter(|_| ledger.refusal(all).is_none())?;
    let terms = request(owner, dice.below(100), all, dice.later())?;
    let (mut cues, mut approvers) = (Vec::new(), ledger.members(owner));
    if dice.chance(if permissions::is_for_officers(&terms) { 55 } else { 10 }) {
        cues.push(appoint_officers(owner, dice.mostly(dice.much_later(), 30, dice.later())));
        if ledger.protocol >= 5 && dice.chance(40) {
            let limit = Limit { asset: asset(EUR), amount: Amount::new(8) };
            cues.push(send(grant(
                Key { owner, key: officers()[0] },
                Permission::Capped,
                &[limit],
                "",
                dice.much_later(),
            )));
        }
        approvers = dice.mostly(officers(), 10, [officers()[0], *approvers.first()?]).to_vec();
    }
    cues.push(submit(&terms, *approvers.first()?));
    cues.extend(approvers.into_iter().take(2).filter(|_| dice.chance(90)).map(|by| approve(&terms, by)));
    Some((terms, cues))
}

pub(super) fn any_rejection(dice: &Dice, ledger: &Ledger) -> Vec<Any> {
    let Some(terms) = dice.among(select!(ledger, Approvals, (_, own) => &own.terms)) else { return vec![] };
    let (owner, reference) = (terms.owner, terms.reference.clone());
    vec![approvals::Instruction::Reject { owner, reference, by: dice.pick(&ledger.members(owner)) }.into()]
}

/// Something happens between the approval of a request and its execution, which is then tried altered, as it is, and again.
pub(super) fn waiting_request(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([from, to, other], asset, amount) = (cast(dice).map(account), dice.currency(), dice.amount());
    let is_mint = dice.chance(35);
    let act = |to: AccountId| if is_mint { mint(to, asset, amount.get()) } else { pay(from, to, asset, amount) };
    let Some((terms, mut cues)) = by_request(dice, ledger, &[act(to)]) else { return vec![] };
    let (owner, reference) = (terms.owner, terms.reference.clone());
    let by = dice.mostly(ledger.members(owner)[0], 30, officers()[1]);
    let ending = dice.mostly(
        Cue::Signed(vec![approvals::Instruction::Reject { owner, reference, by }.into()], vec![by]),
        35,
        send(restricted_key::Instruction::Revoke(Key { owner, key: officers()[1] })),
    );
    let (event, undo) = interference(dice, ledger, owner, terms.expires, ending);
    let altered = Cue::Send(vec![terms.execute().into(), act(other)]);
    cues.extend([event, altered, Cue::Send(execution(&terms)), undo, Cue::Send(execution(&terms))]);
    cues
}

/// A payment code, or a key that may transfer, tries to pay several times.
pub(super) fn till(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    let ([from, to, _], asset, until) = (cast(dice).map(account), dice.currency(), dice.later());
    let permission = dice.mostly(Permission::PayOnce, 40, dice.mostly(Permission::Transfer, 35, Permission::Read));
    let signer = Key { owner: Actor::Account(from), key: key_for(permission) };
    let payment = || pay(from, to, dice.mostly(asset, 10, dice.currency()), Amount::new(dice.pick(&[1, 5, 6, 10, 11])));
    let attempt = || Cue::Signed((0..dice.mostly(1, 15, 2)).map(|_| payment()).collect(), vec![signer.key]);
    let (event, undo) =
        interference(dice, ledger, signer.owner, until, send(restricted_key::Instruction::Revoke(signer)));
    let granted = grant(signer, permission, &[Limit { asset, amount: Amount::new(10) }], "", until);
    vec![send(granted), event, attempt(), attempt(), undo, attempt()]
}

/// A teller signs up a shop and freezes it, and tries what needs two officers.
pub(super) fn teller(dice: &Dice, _: &Ledger) -> Vec<Cue> {
    let (bank, until) = (institution(dice.below(3)), dice.much_later());
    let shop = AccountId { institution: bank, number: (4_711_000 + dice.below(2)).into() };
    let staff = Key { owner: Actor::Institution(bank), key: key_for(Permission::Teller) };
    let prefix = dice.mostly(permissions::shop_prefix(shop), 25, "P".to_owned());
    let signed = |all: Vec<Any>| Cue::Signed(all, vec![staff.key]);
    let freeze = || signed(vec![Any::AccountFreeze { account: shop, grade: dice.grade(), reason: text("") }]);
    vec![
        send(grant(staff, Permission::Teller, &[], "", until)),
        signed(vec![
            Any::AccountOpen { account: shop, keys: key_set(1, &[98]), label: text("") },
            grant(Key { key: key(98), ..staff }, Permission::Campaign, &[], &prefix, until),
        ]),
        signed(vec![mint(shop, dice.currency(), 5)]),
        freeze(),
        freeze(),
        signed(vec![Any::AccountUnfreeze { account: shop }]),
    ]
}

/// An institution starts to replace an account's keys, and the recovery ends in one of its three ways.
pub(super) fn recovery(dice: &Dice, ledger: &Ledger) -> Vec<Cue> {
    use key_recovery::Action::{Complete, Object, Start, Withdraw};
    let (number, delay) = (cast(dice)[0], 3 * DAY);
    let cue = |action: key_recovery::Action| send(key_recovery::Instruction { account: account(number), action });
    let start = cue(Start { keys: account_keys(number, 3), delay });
    if dice.chance(55) {
        let consent = rights::Instruction::Consent { account: account(number), is_given: dice.chance(80) };
        return vec![send(consent), start, cue(dice.pick(&[Object, Withdraw]))];
    }
    vec![start, Cue::Until(ledger.now + delay), cue(Complete)]
}

/// A shop's first key tries to create assets, while its account or its grant changes.
pub(super) fn shop(dice: &Dice, _: &Ledger) -> Vec<Cue> {
    let (account, until) =
        (AccountId { institution: institution(0), number: (4_712_000 + dice.below(50)).into() }, dice.later());
    let attempt = || {
        let code = format!("{}{}", dice.mostly("SHOP", 15, "SHIP"), dice.below(1_000)).parse().unwrap();
        Cue::Signed(
            vec![generators::create(code, dice.mostly(AssetKind::Points, 15, AssetKind::Currency))],
            vec![key(98)],
        )
    };
    let event = dice.pick(&[
        send(Any::AccountSetKeys { account, keys: key_set(2, &[97, 98]) }),
        send(Any::AccountFreeze { account, grade: dice.grade(), reason: text("") }),
        Cue::Until(until.get()),
    ]);
    vec![
        send(Any::AccountOpen { account, keys: key_set(1, &[98]), label: text("") }),
        send(rights::Instruction::Grant { account, asset_prefix: text("SHOP"), name: text(""), until }),
        attempt(),
        event,
        attempt(),
        send(rights::Instruction::Revoke { account }),
        attempt(),
    ]
}
