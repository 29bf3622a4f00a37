//! Honest payments one after the other, and how long each takes until it is final: what an attack must not change.
//!
//! - each is a transaction of its own, with a reference of its own, and must be applied;
//! - quiet and hostile phases take turns, and the medians of all that was measured in them are compared: whatever else the
//!   machine does meets both. That is done in a soak run; the suite has one phase of each kind, and compares no times;
//! - a payment that comes behind a turn of a validator that never leads to a block waits for that turn to end, by design: such
//!   payments are compared with each other only.
#![allow(clippy::unwrap_used, reason = "a payment that can't be made ends the test")]

use crate::byzantine::measure::{Watch, Work};
use crate::network::processes::{Network, Node, number};
use crate::network::time::valid_for;
use serde_json::Value;
use std::time::{Duration, Instant};
use syndic_client::submission::fresh_reference;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_testkit::{is_quiet_machine, suite_or_soak};
use syndic_types::account::AccountId;
use syndic_types::codec::{Version, encode};
use syndic_types::genesis::{ChainId, Parameters};
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::{Amount, Timestamp, View};
use syndic_types::signature::SecretKey;
use syndic_types::transaction::{Transaction, signers_of};
use syndic_types::validator_set::ValidatorIndex;

/// What the payer begins with, in minor units.
const MINTED: u64 = 100_000_000;
/// The least number of payments of a phase, besides its first one, which is not counted: with it the phase before is over.
const PHASE: usize = 6;
/// A hostile phase lasts at least so long: what a new connection may bring at once is not all of it.
const HOSTILE_MIN: Duration = Duration::from_secs(1);
/// So many quiet and hostile phases are compared at least, and so many at most until what was measured fits.
const ROUNDS_MIN: usize = 2;
const ROUNDS_MAX: usize = 6;
/// Fewer payments of a kind say nothing.
const COMPARED_MIN: usize = 3;
/// What may be added to twice the quiet 90th percentile: where quiet payments take 10 ms, a few more say nothing.
const FLOOR: Duration = Duration::from_millis(30);

/// A payer, a payee, and a currency.
#[derive(Debug)]
pub struct Payments {
    /// The chain.
    pub chain: ChainId,
    /// The payer's key.
    pub key: SecretKey,
    /// The payer's account.
    pub payer: AccountId,
    /// The payee's account.
    pub payee: AccountId,
    /// Who leads when, and a validator whose turns come to nothing, if there is one.
    pub absent: Option<(LeaderSchedule, ValidatorIndex)>,
    made: u64,
    calm: Phases,
}

/// How long payments took in some phases, and what the processors did.
#[derive(Debug, Clone, Default)]
struct Phases {
    /// Payments that waited for nobody's turn to end.
    free: Vec<Duration>,
    /// Payments behind a turn of the absent validator's.
    behind: Vec<Duration>,
    work: Work,
}

/// What so many tenths of the payments take at most.
fn decile(taken: &[Duration], tenths: usize) -> Duration {
    let mut taken = taken.to_vec();
    taken.sort_unstable();
    taken.get(taken.len().saturating_sub(1) * tenths / 10).copied().unwrap_or_default()
}

fn median(taken: &[Duration]) -> Duration {
    decile(taken, 5)
}

impl Phases {
    /// Whether payments take at most twice as long as in quiet phases.
    fn is_as_quick_as(&self, quiet: &Self) -> bool {
        let fits = |(now, quiet): (&[Duration], &[Duration]), tail_floor: Duration| {
            let has_short_tail = decile(now, 9) <= 2 * decile(quiet, 9) + tail_floor;
            now.len().min(quiet.len()) < COMPARED_MIN || median(now) <= 2 * median(quiet) && has_short_tail
        };
        // A leader that speaks gets its whole time in every fourth turn: it may only be far away.
        let Parameters { leader_timeout, leader_timeout_short, .. } = Parameters::DEFAULT;
        self.free.len().min(quiet.free.len()) >= COMPARED_MIN
            && fits((&self.free, &quiet.free), FLOOR)
            && fits((&self.behind, &quiet.behind), Duration::from_millis(leader_timeout - leader_timeout_short))
    }
}

impl std::fmt::Display for Phases {
    fn fmt(&self, formatter: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (free, behind, busiest) = (median(&self.free), median(&self.behind), self.work.busiest());
        write!(formatter, "{free:.1?} (p90 {:.1?}) of {}", decile(&self.free, 9), self.free.len())?;
        if !self.behind.is_empty() {
            write!(
                formatter,
                ", {behind:.0?} (p90 {:.0?}) of {} behind a turn that came to nothing",
                decile(&self.behind, 9),
                self.behind.len()
            )?;
        }
        write!(formatter, ", {busiest:.2} of a processor")
    }
}

/// The chain of a network.
///
/// # Panics
/// Its genesis can't be read.
pub fn chain_of(network: &Network) -> ChainId {
    let text = std::fs::read_to_string(network.path("genesis.json")).unwrap();
    syndic_client::genesis_file::parse(&text).unwrap().chain()
}

impl Payments {
    /// Creates the currency and opens the accounts.
    ///
    /// # Panics
    /// The network does not do it.
    pub fn prepare(network: &Network) -> Self {
        let key = SecretKey::from_seed(&[77; 32]);
        let holder = key.public().to_string();
        let operator = network.argument("AB.key");
        network.syndic(&["asset", "create", "CZK", "--issuer", "AB", "--name", "Koruna", "--key", &operator]).done();
        let payer = network.open("AB", 1, &holder);
        let payee = network.open("CD", 2, &holder);
        network.syndic(&["asset", "mint", "CZK", "1000000", "--to", &payer, "--key", &operator]).done();
        let (payer, payee) = (payer.parse().unwrap(), payee.parse().unwrap());
        Self { chain: chain_of(network), key, payer, payee, absent: None, made: 0, calm: Phases::default() }
    }

    /// A transfer of one minor unit that nobody signed yet.
    ///
    /// # Panics
    /// Never.
    pub fn unsigned(&self) -> Transaction {
        let valid_until = valid_for(Duration::from_secs(300));
        Transaction {
            version: Version,
            chain: self.chain,
            valid_until,
            reference: fresh_reference(valid_until),
            signers: signers_of(std::slice::from_ref(&self.key)),
            instructions: vec![self.transfer(1)].try_into().unwrap(),
        }
    }

    /// The instruction of a transfer.
    ///
    /// # Panics
    /// Never.
    pub fn transfer(&self, amount: u64) -> Instruction {
        Instruction::Transfer(Transfer {
            from: self.payer,
            to: self.payee,
            asset: "CZK".parse().unwrap(),
            amount: TransferAmount::Exact(Amount::new(amount)),
            order: None,
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        })
    }

    /// Pays one minor unit through a node, and tells how long it took until that was final.
    ///
    /// # Panics
    /// It was not applied.
    pub fn pay(&mut self, node: &Node) -> Duration {
        self.pay_in_block(node).0
    }

    /// The same, with the height of its block.
    fn pay_in_block(&mut self, node: &Node) -> (Duration, u64) {
        let bytes = encode(&self.unsigned().sign(std::slice::from_ref(&self.key)));
        let start = Instant::now();
        let (status, body) =
            node.post("/v1/transactions?wait=20000", "application/octet-stream", &bytes).unwrap_or_else(|error| {
                panic!("{} takes no payment after {:?}: {error}\n{}", node.code, start.elapsed(), node.log())
            });
        let taken = start.elapsed();
        assert!(status == 200 && body.contains("\"applied\""), "{} {status}: {body}", node.code);
        self.made += 1;
        let answer: Value = serde_json::from_str(&body).unwrap();
        (taken, number(&answer, "height").unwrap())
    }

    /// Whether a block comes behind a turn of the absent validator's.
    fn is_behind(&self, node: &Node, height: u64) -> bool {
        let Some((schedule, absent)) = &self.absent else { return false };
        let view = |height: u64| {
            let (status, body) = node.get(&format!("/v1/blocks/{height}?limit=1")).unwrap();
            assert_eq!(status, 200, "{body}");
            let detail: Value = serde_json::from_str(&body).unwrap();
            detail.get("block").and_then(|block| number(block, "view")).unwrap()
        };
        (view(height - 1) + 1..view(height)).any(|passed| schedule.leader(View::new(passed)) == *absent)
    }

    /// A payment was made in another way.
    pub const fn note_paid(&mut self) {
        self.made += 1;
    }

    /// Pays for a while, in turn through each of some nodes.
    fn phase(&mut self, nodes: &[Node], watch: &mut Watch, least: Duration, phases: &mut Phases) {
        self.pay(nodes.first().unwrap());
        let (begun, before) = (Instant::now(), watch.work());
        for place in 0.. {
            if place >= PHASE && begun.elapsed() >= least {
                break;
            }
            watch.look();
            let node = nodes.get(place % nodes.len()).unwrap();
            let (taken, height) = self.pay_in_block(node);
            let kind = if self.is_behind(node, height) { &mut phases.behind } else { &mut phases.free };
            kind.push(taken);
        }
        phases.work.add(&before, &watch.work());
    }

    /// Pays for some time, and says how long payments took then, and before anything happened.
    ///
    /// # Panics
    /// One was not applied.
    pub fn pay_for(&mut self, time: Duration, nodes: &[Node], watch: &mut Watch) -> String {
        let mut now = Phases::default();
        self.phase(nodes, watch, time, &mut now);
        format!("{now}; before {}", self.calm)
    }

    /// Notes how long payments take before anything happens.
    ///
    /// # Panics
    /// One was not applied.
    pub fn note_calm(&mut self, nodes: &[Node], watch: &mut Watch) {
        let mut calm = std::mem::take(&mut self.calm);
        for _ in 0..suite_or_soak(0, ROUNDS_MIN) {
            self.phase(nodes, watch, Duration::ZERO, &mut calm);
        }
        self.calm = calm;
    }

    /// Payments take no longer now than they may by what was noted before anything happened.
    ///
    /// # Panics
    /// They do.
    #[track_caller]
    pub fn check_calm(&mut self, what: &str, nodes: &[Node], watch: &mut Watch) {
        let (calm, mut now) = (self.calm.clone(), Phases::default());
        for _ in 0..ROUNDS_MAX {
            self.phase(nodes, watch, Duration::ZERO, &mut now);
            if !is_quiet_machine() || now.is_as_quick_as(&calm) {
                println!("{what}: payments take {now}; before {calm}");
                return;
            }
        }
        panic!("{what}: payments take {now}; before {calm}");
    }

    /// Payments take no longer than they may while something attacks: what `begin` gives attacks until it is dropped. Gives how
    /// much of one processor the attack takes at the busiest of the watched nodes, beside what payments do.
    ///
    /// # Panics
    /// They do.
    #[track_caller]
    pub fn check_attack<A>(
        &mut self,
        what: &str,
        nodes: &[Node],
        watch: &mut Watch,
        mut begin: impl FnMut() -> A,
    ) -> f64 {
        let (mut quiet, mut hostile) = (Phases::default(), Phases::default());
        for round in 1..=ROUNDS_MAX {
            self.phase(nodes, watch, Duration::ZERO, &mut quiet);
            let attack = begin();
            self.phase(nodes, watch, HOSTILE_MIN, &mut hostile);
            drop(attack);
            if !is_quiet_machine() || round >= ROUNDS_MIN && hostile.is_as_quick_as(&quiet) {
                println!("{what}: payments take {hostile}; when it is quiet {quiet}");
                return hostile.work.busiest() - quiet.work.busiest();
            }
        }
        panic!("{what}: payments take {hostile}; when it is quiet {quiet}");
    }

    /// Every payment made is where it belongs, exactly once, on each of some nodes.
    ///
    /// # Panics
    /// It is not.
    pub fn check(&self, network: &Network, nodes: &[Node]) {
        let (payer, payee) = (self.payer.to_string(), self.payee.to_string());
        for node in nodes {
            // At least: more would be paid twice.
            network.wait(&format!("{} has every payment", node.code), || {
                (network.available(node, &payee, "CZK") >= self.made).then_some(())
            });
            assert_eq!(network.available(node, &payee, "CZK"), self.made, "at {}", node.code);
            assert_eq!(network.available(node, &payer, "CZK"), MINTED - self.made, "at {}", node.code);
        }
    }

    /// A time that has passed.
    pub fn long_ago(&self) -> Timestamp {
        syndic_client::submission::now().saturating_sub(3_600_000)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_an_attack_delays_is_seen_whatever_a_missed_turn_costs() {
        let of = |free: [u64; 4], behind: [u64; 3]| Phases {
            free: free.map(Duration::from_millis).to_vec(),
            behind: behind.map(Duration::from_millis).to_vec(),
            work: Work::default(),
        };
        let quiet = of([20, 20, 30, 900], [270, 270, 1_020]);
        assert!(of([40, 10, 40, 5_000], [1_020, 540, 270]).is_as_quick_as(&quiet));
        assert!(!of([41, 10, 41, 42], [270, 270, 270]).is_as_quick_as(&quiet));
        assert!(!of([20, 20, 91, 91], [270, 270, 270]).is_as_quick_as(&quiet));
        assert!(!of([20, 20, 20, 20], [1_020, 700, 270]).is_as_quick_as(&quiet));
        let alone = Phases { behind: Vec::new(), ..quiet.clone() };
        assert!(alone.is_as_quick_as(&quiet) && !Phases { free: Vec::new(), ..quiet.clone() }.is_as_quick_as(&quiet));
    }
}
