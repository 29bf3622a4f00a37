//! The columns: what can happen while a payment of GEM from N to B is open. NEW is N's institution and GEM's issuer.

/// How an event bears on the scenario, beyond its steps.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Kind {
    Plain,
    /// The payer lifts it by confirming the object.
    Suspension,
    /// The issuer first ends the reservation, if there is one.
    ClawBack,
    /// GEM is points or a voucher that expires after two days.
    Expiry,
    /// GEM is a security that is redeemed after two days.
    Redemption,
}

#[derive(Clone, Copy)]
pub(super) struct Event {
    pub(super) name: &'static str,
    pub(super) kind: Kind,
    /// What GEM's policy must declare for it.
    pub(super) policy: &'static str,
    pub(super) steps: &'static str,
    /// The steps that end it, as far as it can end.
    pub(super) lift: &'static str,
}

const fn event(name: &'static str, steps: &'static str, lift: &'static str) -> Event {
    Event { name, kind: Kind::Plain, policy: "", steps, lift }
}

const FREEZES: &[Event] = &[
    event("Payer, `hold-new`", "freeze N new", "unfreeze N"),
    event("Payer, `hold-all`", "freeze N all", "unfreeze N"),
    event("Payee, `hold-new`", "freeze B new", "unfreeze B"),
    event("Payee, `hold-all`", "freeze B all", "unfreeze B"),
    event("Payer's holding, `hold-new`", "freeze N GEM new", "unfreeze N GEM"),
    event("Payer's holding, `hold-all`", "freeze N GEM all", "unfreeze N GEM"),
    event("Payee's holding, `hold-all`", "freeze B GEM all", "unfreeze B GEM"),
];

const ACCOUNTS: &[Event] = &[
    event("Payer closes", "quit N", ""),
    event("Payee closes", "quit B", ""),
    event("New keys", "keys N N2", "keys N N"),
    Event { kind: Kind::Suspension, ..event("Consents suspended", "suspend N", "") },
    event("Institution suspended", "propose YZ suspend:NEW; vote BK 2 yes", "propose YZ reinstate:NEW; vote BK 3 yes"),
    event("Institution removed", "propose YZ remove:NEW; vote BK 2 yes", "propose YZ succeed:NEW:YZ; vote BK 3 yes"),
    event("Quota full", "room 1", "room 30000000"),
];

const ASSETS: &[Event] = &[
    Event { policy: "pause", ..event("Pause", "pause GEM", "resume GEM") },
    Event { policy: "list", ..event("Payee ineligible", "disallow GEM B", "allow GEM B") },
    Event { kind: Kind::ClawBack, policy: "claw", ..event("Claw-back", "claw N C 20GEM", "") },
    Event { kind: Kind::Expiry, policy: "expiring", ..event("Expiry", "wait 2d | nodes", "") },
    Event {
        kind: Kind::Redemption,
        policy: "security redeemable",
        ..event("Redemption", "announce 0CZK 2d principal 10 of GEM | wait 2d | nodes", "")
    },
];

/// The tables of the page, with their titles.
pub(super) const GROUPS: [(&str, &[Event]); 3] =
    [("Freezes", FREEZES), ("Accounts and institutions", ACCOUNTS), ("Assets", ASSETS)];
