//! Full bundles on every channel of four banks, sealed, answered and signed before the clock starts.
//!
//! - a wave sends one bundle on each channel and accepts those of the wave before, as gateways do once per finality;
//! - one line of each bundle is rejected with its proof, and does not count as a payment;
//! - the measurement fails unless every transaction is applied, and the settlement accounts change as the lines say.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a step that fails ends the measurement")]

use crate::accounts::{ASSET, Founded};
use crate::cases::{FULL, Running};
use crate::load::{Offer, Prepared, prepared, send};
use crate::members::act;
use crate::meters::Used;
use crate::watch::Watch;
use rayon::prelude::*;
use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_client::interbank::{self, Address, BundleId, Line, LineKind, Party, Reason, Uetr, Verdict, clean_text};
use syndic_client::sealing::Opener;
use syndic_client::submission::now;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;
use syndic_types::families::interbank::{
    self as family, BOOKMARK_BYTES_MAX, Bookmark, Channel, LANES, LINES_MAX, Mode,
};
use syndic_types::families::{sealed, settlement};
use syndic_types::instruction::Instruction;
use syndic_types::numbers::Amount;
use syndic_types::signature::SecretKey;
use tokio::sync::Semaphore;

const BANKS: usize = 4;
const CHANNELS: usize = BANKS * (BANKS - 1) * LANES as usize;
const ACCEPTED_LINES: usize = LINES_MAX - 1;
const DAY: u64 = 24 * 60 * 60 * 1000;
/// Longer than a measurement, in milliseconds, so that no bundle expires.
const LIFETIME: u64 = 50 * 60 * 1000;
/// A request is about as large as one of a node's batches, and a whole wave can be pending.
const WAVE: Offer = Offer { in_request: 14, unfinished: 2 * CHANNELS, ..FULL };

/// What one round took.
pub(super) struct Carried {
    /// The accepted lines.
    pub(super) payments: usize,
    pub(super) bundles: usize,
    /// The size of all signed transactions.
    pub(super) bytes: usize,
    /// The processor time of an average node.
    pub(super) node_cpu_seconds: f64,
    took: Duration,
}

impl Carried {
    pub(super) fn per_second(&self) -> f64 {
        self.payments as f64 / self.took.as_secs_f64()
    }
}

struct Bank {
    account: AccountId,
    key: SecretKey,
    opener: Opener,
    auditor: sealed::SealingKey,
    /// The amount of each of its payments. It differs between banks, so that the flows do not cancel out.
    amount: u64,
}

/// The members of the clearing.
pub(super) struct Banks {
    all: Vec<Bank>,
    next_sequence: u64,
}

impl Banks {
    /// Opens a clearing, in which each bank has a settlement account, a sealing key and an auditor of its own.
    pub(super) fn join(running: &mut Running) -> Self {
        let accounts = running.founded.accounts.clone();
        let bank = |place: u32| Bank {
            account: accounts.id(place),
            key: accounts.key(place),
            opener: Opener::of(&accounts.key(place)),
            auditor: Opener::derive(&place.to_le_bytes()).public(),
            amount: u64::from(place) + 1,
        };
        let all: Vec<Bank> = (0..).take(BANKS).map(bank).collect();
        let network = &running.founded.network;
        let operators: Vec<SecretKey> =
            all.iter().map(|bank| network.operator_key(&bank.account.institution.to_string())).collect();
        let currency: AssetCode = ASSET.parse().unwrap();
        let open = settlement::Instruction::Open { currency, anchor: now().saturating_add(DAY / 2), interval: DAY };
        act(running, &operators[..1], vec![Instruction::from(open)]);
        for (bank, operator) in all.iter().zip(operators) {
            let join = settlement::Instruction::Join { currency, account: bank.account };
            let (institution, key) = (bank.account.institution, bank.opener.public());
            let register = sealed::Instruction::Register { institution, key, auditor: Some(bank.auditor) };
            act(running, &[operator, bank.key.clone()], vec![Instruction::from(join), Instruction::from(register)]);
        }
        Self { all, next_sequence: family::FIRST_SEQUENCE }
    }

    /// Exchanges at least so many lines, in whole waves.
    pub(super) fn exchange(&mut self, running: &Running, lines: u32) -> Carried {
        let count = usize::try_from(lines).unwrap().div_ceil(CHANNELS * LINES_MAX);
        eprintln!("  preparing {} bundles of {LINES_MAX} lines", count * CHANNELS);
        let waves = self.prepare(&running.founded, count);
        let nodes = &running.founded.network.nodes;
        let (before, used) = (self.balances(running), Used::by_all(nodes).cpu_seconds);
        let (watch, took) = running.runtime.block_on(submit(running, &waves));
        let node_cpu_seconds = (Used::by_all(nodes).cpu_seconds - used) / nodes.len() as f64;

        let all: Vec<Prepared> = waves.into_iter().flatten().collect();
        // This panics unless the blocks hold each transaction once, as applied.
        running.runtime.block_on(watch.latencies(&all, &vec![Instant::now(); all.len()]));
        let each_way = u64::try_from(count * usize::from(LANES) * ACCEPTED_LINES).unwrap();
        let amounts: u64 = self.all.iter().map(|bank| bank.amount).sum();
        for ((bank, before), after) in self.all.iter().zip(before).zip(self.balances(running)) {
            let (received, paid) = (amounts - bank.amount, bank.amount * (BANKS as u64 - 1));
            assert_eq!(after, before + each_way * received - each_way * paid, "the balance of {}", bank.account);
        }
        let (bundles, bytes) = (count * CHANNELS, all.iter().map(|transaction| transaction.bytes.len()).sum());
        Carried { payments: bundles * ACCEPTED_LINES, bundles, bytes, node_cpu_seconds, took }
    }

    fn balances(&self, running: &Running) -> Vec<u64> {
        let network = &running.founded.network;
        self.all.iter().map(|bank| network.available(&network.nodes[0], &bank.account.to_string(), ASSET)).collect()
    }

    /// The waves that send `count` bundles on each channel, and one more with the last acceptances.
    fn prepare(&mut self, founded: &Founded, count: usize) -> Vec<Vec<Prepared>> {
        let pairs = self.all.iter().flat_map(|from| self.all.iter().map(move |to| (from, to)));
        let pairs: Vec<(&Bank, &Bank)> = pairs.filter(|(from, to)| from.account != to.account).collect();
        let channels: Vec<_> = (0..LANES).flat_map(|lane| pairs.iter().map(move |pair| (*pair, lane))).collect();
        let (mut waves, mut due) = (Vec::new(), Vec::new());
        for sequence in (self.next_sequence..).take(count) {
            let bundles = channels.par_iter().map(|(pair, lane)| bundle(founded, *pair, *lane, sequence));
            let (sends, acceptances): (Vec<Prepared>, Vec<Prepared>) = bundles.unzip();
            // Alternating keeps the requests equally large.
            let mut earlier = std::mem::replace(&mut due, acceptances).into_iter();
            waves.push(sends.into_iter().flat_map(|sent| [Some(sent), earlier.next()]).flatten().collect());
        }
        waves.push(due);
        self.next_sequence += u64::try_from(count).unwrap();
        waves
    }
}

/// Submits each wave once all nodes have executed the one before. Returns the blocks that were seen, and the time.
async fn submit(running: &Running, waves: &[Vec<Prepared>]) -> (Watch, Duration) {
    let client = running.client();
    let mut watch = Watch::begin(&client).await;
    let room = Arc::new(Semaphore::new(WAVE.unfinished));
    let begun = Instant::now();
    let (mut submitted, mut last) = (0, begun);
    for wave in waves {
        submitted += u64::try_from(wave.len()).unwrap();
        last = tokio::join!(send(&client, wave, WAVE, &room), watch.until(submitted, &room)).1;
    }
    (watch, last - begun)
}

/// The transactions that send and accept one bundle.
fn bundle(founded: &Founded, (from, to): (&Bank, &Bank), lane: u8, sequence: u64) -> (Prepared, Prepared) {
    let currency = ASSET.parse().unwrap();
    let channel = Channel { currency, from: from.account.institution, to: to.account.institution, lane };
    let id = BundleId { chain: founded.chain, channel, sequence };
    let lines: Vec<Line> = (0..).take(LINES_MAX).map(|index| line(id, index, Amount::new(from.amount))).collect();
    let readers = [from.opener.public(), from.auditor, to.opener.public(), to.auditor];
    let sealed = interbank::seal(id, &lines, &readers, &from.opener).unwrap();
    let mut verdicts = vec![Verdict::Accepted; ACCEPTED_LINES];
    verdicts.push(Verdict::Rejected(Reason::AC04));
    let opened = sealed.open(id, std::slice::from_ref(&to.opener)).unwrap();
    let answer = opened.answer(&verdicts, &readers, &to.opener).unwrap();
    let sent = family::Instruction::Send {
        channel,
        sequence,
        total: sealed.total,
        root: sealed.root,
        mode: Mode::Gross,
        expires: now().saturating_add(LIFETIME),
        bookmark: Bookmark::try_from(vec![lane; BOOKMARK_BYTES_MAX]).unwrap(),
        note: Some(sealed.note),
        body: sealed.body,
    };
    let accepted =
        family::Instruction::Accept { channel, sequence, rejected: answer.rejected, note: Some(answer.note) };
    let signed = |instruction: family::Instruction, bank: &Bank| {
        prepared(founded, vec![Instruction::from(instruction)], std::slice::from_ref(&bank.key))
    };
    (signed(sent, from), signed(accepted, to))
}

/// A payment with both names, the payer's address, an end-to-end id and a remittance text.
fn line(id: BundleId, index: u64, amount: Amount) -> Line {
    let reference = format!("{}/{}/{index}", id.channel, id.sequence);
    let account = |institution| AccountId { institution, number: (10_000_000 + index).into() };
    let address = Address {
        street: clean_text("Vinohradska"),
        building: clean_text("112"),
        post_code: clean_text("130 00"),
        town: clean_text("Praha"),
        country: clean_text("CZ"),
        ..Address::default()
    };
    let payer = Party { address, ..Party::new(account(id.channel.from), "Katerina Svobodova") };
    let payee = Party::new(account(id.channel.to), "Prazska energetika a.s.");
    Line {
        end_to_end_id: clean_text(&reference),
        remittance: clean_text("Invoice 2026-004711, electricity"),
        ..Line::new(Uetr::derive(id.chain, reference.as_bytes()), LineKind::Payment, amount, payer, payee)
    }
}
