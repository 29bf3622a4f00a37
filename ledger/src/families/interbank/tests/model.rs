//! A reference model, written from `docs/reference/ledger/interbank.md`. Two banks send on two lanes each, with so little money
//! and credit that both often run out.

use super::{banks, queue};
use proptest::collection::vec;
use proptest::prelude::*;
use std::collections::BTreeMap;

const CODES: [&str; 2] = ["YZ", "BK"];
const ACCOUNTS: [&str; 2] = ["A", "E"];
const CREDIT_LINE: u64 = 60;

#[derive(Debug, Clone)]
enum Action {
    /// Without lines, the bundle is empty. `skips` is added to the sequence number, and `understates` taken from the total.
    Send {
        lines: Vec<u64>,
        is_net: bool,
        seconds: u64,
        skips: u64,
        understates: u64,
    },
    /// `back` counts down from the channel's next sequence number. The bits of `rejected` select lines.
    Accept {
        back: u64,
        rejected: u8,
        is_forged: bool,
    },
    Reject {
        back: u64,
    },
    Expire {
        back: u64,
    },
    /// Freezes the sender's account, or unfreezes it.
    Freeze {
        holds_all: bool,
    },
}

#[derive(Clone)]
struct Bundle {
    lines: Vec<u64>,
    total: u64,
    is_net: bool,
    expires: u64,
}

#[derive(Default, Clone)]
struct Bank {
    available: u64,
    /// What it owes the other, by lane.
    owed: [u64; 2],
    /// Whether a freeze holds everything.
    freeze: Option<bool>,
    sent: [u64; 2],
    /// By lane and sequence number.
    open: BTreeMap<(usize, u64), Bundle>,
}

#[derive(Clone)]
struct Model {
    banks: [Bank; 2],
    now: u64,
}

type Verdict = Result<(), &'static str>;

fn require(holds: bool, code: &'static str) -> Verdict {
    if holds { Ok(()) } else { Err(code) }
}

fn joined<T: ToString>(items: impl IntoIterator<Item = T>) -> String {
    items.into_iter().map(|item| item.to_string()).collect::<Vec<_>>().join(",")
}

impl Model {
    fn check_credit(&self, from: usize, amount: u64) -> Verdict {
        require(self.banks[from].freeze.is_none() && self.banks[1 - from].freeze != Some(true), "account_frozen")?;
        require(self.banks[from].owed.iter().sum::<u64>() + amount <= CREDIT_LINE, "credit_line_exceeded")
    }

    fn send(&mut self, from: usize, id @ (lane, sequence): (usize, u64), bundle: Bundle) -> Verdict {
        let own = &self.banks[from];
        require(sequence == own.sent[lane] + 1, "interbank_wrong_sequence")?;
        if !bundle.lines.is_empty() {
            require(own.open.keys().filter(|(other, _)| *other == lane).count() < 16, "interbank_channel_full")?;
            require(bundle.expires > self.now, "time_passed")?;
            require(own.freeze.is_none(), "account_frozen")?;
            if bundle.total > 0 && bundle.is_net {
                self.check_credit(from, bundle.total)?;
            } else if bundle.total > 0 {
                require(self.banks[1 - from].freeze != Some(true), "account_frozen")?;
                self.banks[from].available = own.available.checked_sub(bundle.total).ok_or("short")?;
            }
            self.banks[from].open.insert(id, bundle);
        }
        self.banks[from].sent[lane] = sequence;
        Ok(())
    }

    /// Takes a bundle out, and releases all that it reserves.
    fn close(&mut self, from: usize, id @ (lane, sequence): (usize, u64)) -> Result<Bundle, &'static str> {
        let own = &mut self.banks[from];
        require((1..=own.sent[lane]).contains(&sequence), "interbank_no_bundle")?;
        let bundle = own.open.remove(&id).ok_or("interbank_bundle_closed")?;
        own.available += if bundle.is_net { 0 } else { bundle.total };
        Ok(bundle)
    }

    fn accept(&mut self, from: usize, id: (usize, u64), rejected: &[usize], is_forged: bool) -> Verdict {
        let bundle = self.close(from, id)?;
        require(self.now < bundle.expires, "interbank_bundle_expired")?;
        require(!is_forged || rejected.is_empty(), "interbank_line_not_proved")?;
        let refused: u64 = rejected.iter().map(|index| bundle.lines[*index]).sum();
        let settled = bundle.total.checked_sub(refused).ok_or("interbank_rejected_above_total")?;
        if settled > 0 && bundle.is_net {
            self.check_credit(from, settled)?;
            self.banks[from].owed[id.0] += settled;
        } else if settled > 0 {
            require(self.banks.iter().all(|bank| bank.freeze != Some(true)), "account_frozen")?;
            self.banks[from].available -= settled;
            self.banks[1 - from].available += settled;
        }
        Ok(())
    }

    /// Applies an action as far as it goes, and gives its text in the test language.
    fn apply(&mut self, from: usize, lane: usize, action: Action) -> (String, Verdict) {
        let next = self.banks[from].sent[lane] + 1;
        let named = |sequence: u64, rest: &str| {
            format!("bundle {} {} {sequence} {rest} lane {lane}", CODES[from], CODES[1 - from])
        };
        match action {
            Action::Send { lines, is_net, seconds, skips, understates } => {
                let (total, expires) =
                    (lines.iter().sum::<u64>().saturating_sub(understates), self.now + 1000 * seconds);
                let verb = if lines.is_empty() { "empty".to_owned() } else { format!("send {}", joined(&lines)) };
                let mode = if is_net { "net" } else { "gross" };
                let text = named(next + skips, &format!("{verb} {mode} total {total} until {expires}"));
                (text, self.send(from, (lane, next + skips), Bundle { lines, total, is_net, expires }))
            }
            Action::Accept { back, rejected, is_forged } => {
                let id = (lane, next.saturating_sub(back));
                let lines = self.banks[from].open.get(&id).map(|bundle| bundle.lines.clone()).unwrap_or_default();
                let rejected: Vec<usize> = (0..lines.len()).filter(|index| (rejected >> index) & 1 == 1).collect();
                let forged = if is_forged { " forged" } else { "" };
                let rest = match rejected[..] {
                    [] => "accept".to_owned(),
                    _ => format!("accept {} except {}{forged}", joined(&lines), joined(&rejected)),
                };
                (named(id.1, &rest), self.accept(from, id, &rejected, is_forged))
            }
            Action::Reject { back } => {
                let id = (lane, next.saturating_sub(back));
                (named(id.1, "reject AC04"), self.close(from, id).map(drop))
            }
            Action::Expire { back } => {
                let (id, now) = ((lane, next.saturating_sub(back)), self.now);
                let is_due = |bundle: Bundle| require(now >= bundle.expires, "interbank_bundle_not_expired");
                (named(id.1, "expire"), self.close(from, id).and_then(is_due))
            }
            Action::Freeze { holds_all } => {
                if self.banks[from].freeze.take().is_some() {
                    return (format!("unfreeze {}", ACCOUNTS[from]), Ok(()));
                }
                self.banks[from].freeze = Some(holds_all);
                (format!("freeze {} {}", ACCOUNTS[from], if holds_all { "all" } else { "new" }), Ok(()))
            }
        }
    }

    /// The step and a look at both holdings, with the results that the model expects.
    fn step(&mut self, from: usize, lane: usize, action: Action) -> String {
        self.now += 1000;
        let mut changed = self.clone();
        let (text, verdict) = changed.apply(from, lane, action);
        if verdict.is_ok() {
            *self = changed;
        }
        let holding = |bank: &Bank| match bank.open.values().filter(|own| !own.is_net).map(|own| own.total).sum::<u64>()
        {
            0 => bank.available.to_string(),
            reserved => format!("{}+{reserved}", bank.available),
        };
        let (result, [first, second]) = (verdict.err().unwrap_or("applied"), self.banks.each_ref().map(holding));
        format!("at +{} {text} => {result} | show CZK of A E => {first} {second}", self.now)
    }
}

fn any_action() -> impl Strategy<Value = Action> {
    let rarely = || proptest::bool::weighted(0.1);
    let back = || prop_oneof![6 => Just(1u64), 3 => Just(2u64), 2 => 0..5u64];
    prop_oneof![
        10 => (vec(0..25u64, 0..4), any::<bool>(), 0..30u64, rarely(), rarely()).prop_map(
            |(lines, is_net, seconds, skips, understates)| {
                Action::Send { lines, is_net, seconds, skips: u64::from(skips), understates: 9 * u64::from(understates) }
            }
        ),
        9 => (back(), 0..8u8, rarely())
            .prop_map(|(back, rejected, is_forged)| Action::Accept { back, rejected, is_forged }),
        2 => back().prop_map(|back| Action::Reject { back }),
        3 => back().prop_map(|back| Action::Expire { back }),
        1 => any::<bool>().prop_map(|holds_all| Action::Freeze { holds_all }),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn the_ledger_and_the_model_agree(program in vec((0..2usize, 0..2usize, any_action()), 40..90)) {
        let mut world = banks();
        world.play(&format!("limit BK YZ none {CREDIT_LINE}; limit YZ BK none {CREDIT_LINE}"));
        let mut model = Model { banks: [100, 50].map(|available| Bank { available, ..Bank::default() }), now: 10_000 };
        for (from, lane, action) in program {
            world.play(&model.step(from, lane, action));
        }
        // Each lane that owes anything has exactly one obligation.
        for (code, bank) in CODES.iter().zip(&model.banks) {
            let mut queued: Vec<u64> = queue(&world, code).into_iter().map(|(_, amount)| amount).collect();
            let mut owed: Vec<u64> = bank.owed.into_iter().filter(|amount| *amount > 0).collect();
            queued.sort_unstable();
            owed.sort_unstable();
            prop_assert_eq!(queued, owed);
        }
        world.play("wait 1d | nodes");
        prop_assert!(world.reserved_holdings().is_empty());
    }
}
