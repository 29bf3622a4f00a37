//! What members do: claims of gifts and redemptions of vouchers a second, beside transfers in the same run.
#![allow(clippy::unwrap_used, reason = "what this can't do ends the measurement that asked for it")]

use super::accounts::ASSET;
use super::cases::{ACCOUNTS, Extent, FULL, Running};
use super::load::{Payees, Prepared, prepared};
use super::report::{Report, rounded};
use serde_json::json;
use syndic_client::submission::now;
use syndic_types::asset::{AssetCode, AssetKind, Power, Powers};
use syndic_types::codec::{List, Text};
use syndic_types::gift::{Gift, GiftDivision, Receiver};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::{Amount, Timestamp};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::INSTRUCTIONS_MAX;
use syndic_types::voucher::{VoucherTerms, Worth};

/// Vouchers are shown for ten minutes, gifts for an hour.
const SHOWN: u64 = 10 * 60 * 1000;
const OPEN: u64 = 60 * 60 * 1000;

fn secret(purpose: u8, place: u32) -> SecretKey {
    let mut seed = [purpose; 32];
    seed.iter_mut().zip(place.to_le_bytes()).for_each(|(byte, number)| *byte = number);
    SecretKey::from_seed(&seed)
}

/// Claims and redemptions a second, each in a transaction of its own.
pub fn members(extent: &Extent, report: &mut Report) {
    let mut running = Running::start(4, ACCOUNTS, Payees::Everybody);
    let transfers = running.rate(extent.transfers, Payees::Everybody);
    let claims = claims(&mut running, extent.transfers);
    let claimed = running.rate_of(&claims, FULL);
    let redemptions = redemptions(&mut running, extent.transfers);
    let redeemed = running.rate_of(&redemptions, FULL);
    let share = |per_second: f64| rounded(per_second / transfers.per_second, 2);
    let ratios = (share(claimed.per_second), share(redeemed.per_second));
    eprintln!("  claims: {} of the rate of transfers, redemptions: {}", ratios.0, ratios.1);
    report.set(
        "members",
        json!({
            "transfers": transfers.json(), "gift_claims": claimed.json(), "voucher_redemptions": redeemed.json(),
            "gift_claims_ratio": ratios.0, "voucher_redemptions_ratio": ratios.1,
        }),
    );
}

/// Makes instructions, many in a transaction, and waits until they are final.
pub(super) fn act(running: &mut Running, keys: &[SecretKey], instructions: Vec<Instruction>) {
    let all = instructions.chunks(INSTRUCTIONS_MAX).map(|some| prepared(&running.founded, some.to_vec(), keys));
    let all: Vec<Prepared> = all.collect();
    running.make(&all, FULL);
}

/// Gifts of one account, one for each claim; who claims is another account each time.
fn claims(running: &mut Running, count: u32) -> Vec<Prepared> {
    let accounts = running.founded.accounts.clone();
    let (from, asset) = (accounts.id(0), ASSET.parse().unwrap());
    let gift = |place: u32| {
        Instruction::GiftCreate(Box::new(Gift {
            from,
            asset,
            amount: Amount::new(1),
            shares: 1,
            division: GiftDivision::Equal,
            key: secret(1, place).public(),
            until: now().saturating_add(OPEN),
            note: Text::default(),
        }))
    };
    act(running, &[accounts.key(0)], (0..count).map(gift).collect());
    let claim = |place: u32| {
        let (key, to) = (secret(1, place), Receiver::Account(accounts.id(1 + place % (accounts.count - 1))));
        prepared(&running.founded, vec![Instruction::GiftClaim { gift: key.public(), to }], &[key])
    };
    (0..count).map(claim).collect()
}

/// Vouchers that many holders show, and one merchant accepts: the fund, the merchant and the budget change with each.
fn redemptions(running: &mut Running, count: u32) -> Vec<Prepared> {
    let accounts = running.founded.accounts.clone();
    let (fund, shop, currency) = (accounts.id(0), accounts.id(1), ASSET.parse().unwrap());
    let asset: AssetCode = "TEA".parse().unwrap();
    let issuer = fund.institution;
    let operator = running.founded.network.operator_key(&issuer.to_string());
    let (name, powers) = ("A cup of tea".parse().unwrap(), Powers { freeze: Power::Never });
    let created = Instruction::AssetCreate {
        asset,
        issuer,
        kind: AssetKind::Voucher,
        decimals: 0,
        name,
        supply_max: None,
        powers,
    };
    let terms = VoucherTerms {
        currency,
        worth: Worth::Face(Amount::new(5)),
        spend_min: Amount::ZERO,
        from: Timestamp::ZERO,
        until: now().saturating_add(OPEN),
        redeemers: List::try_from(vec![shop]).unwrap(),
        fund,
        reversible: 0,
        passes: None,
        per_holder: None,
        group: Text::default(),
        budget: None,
    };
    let fixed = Instruction::VoucherTerms { asset, terms: Box::new(terms) };
    act(running, &[operator.clone(), accounts.key(0)], vec![created, fixed]);
    let holder = |place: u32| 2 + place % (accounts.count - 2);
    let each = Amount::new(u64::from(count.div_ceil(accounts.count - 2)));
    let minted =
        (2..accounts.count).map(|place| Instruction::AssetMint { asset, to: accounts.id(place), amount: each });
    act(running, &[operator], minted.collect());
    let show = |place: u32| {
        let (from, code, until) = (accounts.id(holder(place)), secret(2, place).public(), now().saturating_add(SHOWN));
        let instruction = Instruction::VoucherShow { from, asset, amount: Amount::new(1), code, until };
        prepared(&running.founded, vec![instruction], &[accounts.key(holder(place))])
    };
    let shown: Vec<Prepared> = (0..count).map(show).collect();
    running.make(&shown, FULL);
    let accept = |place: u32| {
        let (code, sale) = (secret(2, place), place.to_string().parse().unwrap());
        let instruction = Instruction::VoucherAccept { code: code.public(), by: shop, spend: Amount::new(9), sale };
        prepared(&running.founded, vec![instruction], &[accounts.key(1), code])
    };
    (0..count).map(accept).collect()
}
