//! The scenario of one cell, and the word for what it came to. It knows none of the families' rules.

use super::events::{Event, Kind};
use super::rows::{Row, Unit};
use crate::testing::{COMBINED, World, account, asset};
use syndic_types::state::StateKey;

/// The object is set up a minute before the end of the second day, when the units expire or are redeemed.
const SET_UP: &str = "172740000";
/// The payment is due a minute after that end.
const DUE: &str = "172860000";
/// It is tried again two minutes later.
const RETRY: &str = "172980000";
/// The deadline of an object that has one.
const END: &str = "173100000";
/// What N has at the start, what it pays, and the principal of one unit.
const HOLDING: u64 = 20;
const PAYMENT: u64 = 10;
const PRICE: u64 = 10;

/// The steps that create GEM; none if it cannot be both what the object needs and what the event needs.
fn creation(row: Row, event: Event) -> Option<String> {
    let policy = format!("declare GEM {} {}", event.policy, row.policy);
    let allowed = if event.policy == "list" { "; allow GEM N; allow GEM B" } else { "" };
    let voucher = |until: &str| format!("create GEM NEW 0 voucher; terms GEM 10 from C at B until {until}");
    match (row.unit, event.kind) {
        (Unit::Voucher, Kind::Expiry) => Some(voucher("172800000")),
        (Unit::Voucher, _) => event.policy.is_empty().then(|| voucher(END)),
        (Unit::Currency, Kind::Expiry | Kind::Redemption) => None,
        (Unit::Any, Kind::Expiry | Kind::Redemption) => Some(format!("create GEM NEW 0; {policy}")),
        _ => Some(format!("currency GEM NEW; {policy}{allowed}")),
    }
}

fn attempt(world: &mut World, steps: &str) -> Option<String> {
    world.attempt(&steps.replace("DUE", DUE).replace("END", END))
}

/// The word for the outcome, or the guarantee that is broken.
pub(super) fn outcome(row: Row, event: Event) -> Result<&'static str, String> {
    let Some(creation) = creation(row, event) else { return Ok("n/a") };
    let mut world = COMBINED.play(&format!(
        "propose YZ bare:NEW; vote BK 1 yes | also NEW,N,N2 | open N; mint 1 PTS A; mint 1 PTS B; mint 300 CZK C
         {creation} | mint {HOLDING} GEM N | wait {SET_UP}"
    ));
    if let Some(refusal) = attempt(&mut world, row.setup) {
        let is_for_the_asset = refusal.ends_with(" asset_restricted") || refusal.ends_with(" delivery_expired");
        return if is_for_the_asset { Ok("not accepted") } else { Err(refusal) };
    }
    let is_reserved = world.reserved_holdings().contains(&StateKey::Holding(account("N"), asset("GEM")));
    let pays_in = if row.unit == Unit::Voucher { "CZK" } else { "GEM" };
    let credits = |world: &World| {
        [("B", pays_in), ("A", "GEM"), ("C", "GEM"), ("N", "PTS"), ("B", "CZK"), ("N", "CZK")]
            .map(|(name, code)| world.credited(name, code))
    };
    let before = credits(&world);
    let is_paid = |world: &World| world.credited("B", pays_in) > before[0];

    let ending = if event.kind == Kind::ClawBack && is_reserved { "end GEM N; " } else { "" };
    let refusal = attempt(&mut world, &format!("{ending}{}", event.steps));
    if is_paid(&world) {
        return Err("it was paid before it was due".into());
    }
    attempt(&mut world, &format!("wait {DUE} | {} | nodes", row.complete));
    let is_paid_at_once = is_paid(&world);
    if !is_paid_at_once {
        let lift = if event.kind == Kind::Suspension { row.confirm } else { event.lift };
        if let Some(refusal) = attempt(&mut world, lift) {
            return Err(refusal);
        }
        attempt(&mut world, &format!("wait {RETRY} | nodes"));
    }
    if !is_paid(&world) {
        attempt(&mut world, row.complete);
    }
    attempt(&mut world, &format!("nodes | wait 40d | nodes | {}", row.last_resort));

    let after = credits(&world);
    let [paid, elsewhere, clawed, in_exchange, payee_principal, payer_principal]: [u64; 6] =
        std::array::from_fn(|place| after[place] - before[place]);
    let stranded = world.reserved_holdings();
    if !stranded.is_empty() {
        return Err(format!("something stays reserved in {stranded:?}"));
    }
    if ![0, PAYMENT].contains(&(paid + elsewhere)) {
        return Err(format!("{paid} reached the payee and {elsewhere} another account"));
    }
    if in_exchange != u64::from(row.is_exchange && paid > 0) {
        return Err(format!("{paid} were exchanged for {in_exchange}"));
    }
    if event.kind == Kind::Redemption && (payee_principal, payer_principal) != (PRICE * paid, PRICE * (HOLDING - paid))
    {
        return Err(format!("the payee got {paid} units and {payee_principal} CZK, the payer {payer_principal} CZK"));
    }
    match refusal {
        Some(_) if is_paid_at_once => Ok("event refused"),
        Some(refusal) => Err(format!("{refusal}, and still the payment was not made")),
        None if is_paid_at_once => Ok("paid"),
        None if paid > 0 => Ok("delayed"),
        None if elsewhere > 0 => Ok("redirected"),
        None if !is_reserved => Ok("not paid"),
        None if clawed > 0 => Ok("clawed back"),
        None => Ok("returned"),
    }
}
