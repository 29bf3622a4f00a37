//! Checking a statement without a network: it is made again from its evidence, and must come out the same.
//!
//! Each receipt has the account's balance after every posting, so a missing entry breaks the chain from the last booking before
//! the period to the first one after it, or to the attested balance. Only entries that cancel out exactly could be left out.

use super::{Anchor, BalanceEvidence, FORMAT, Section, Statement};
use crate::bookings::Entry;
use std::collections::{BTreeMap, BTreeSet};
use syndic_client::api::booking::{Booking, BookingKind, TransactionEvidence};
use syndic_client::api::lookup::Lookup;
use syndic_client::api::transaction::Direction;
use syndic_client::trust;
use syndic_rules::period::Zone;
use syndic_types::account::AccountId;
use syndic_types::asset::DECIMALS_MAX;
use syndic_types::block::Block;
use syndic_types::codec::{self, Decode, ENCODED_BYTES_MAX, Encode};
use syndic_types::genesis::Genesis;
use syndic_types::instruction::{Instruction, PaymentId};
use syndic_types::payment_record::Leg;
use syndic_types::proof::{Proof, Statement as Proven};
use syndic_types::recovery::Recovery;
use syndic_types::transaction::Transaction;
use syndic_types::validator_set::ValidatorSet;

/// Why a file is not proven.
#[derive(Debug, PartialEq, Eq)]
pub enum Unproven {
    /// It is damaged or forged.
    False(String),
    /// It may be genuine, but the trust anchors or the evidence do not suffice.
    Undecided(String),
}

impl From<String> for Unproven {
    fn from(reason: String) -> Self {
        Self::False(reason)
    }
}

impl Unproven {
    /// The verdict on a proof whose validators no anchor leads to.
    pub fn unanchored(reason: impl std::fmt::Display) -> Self {
        Self::Undecided(format!(
            "no trust anchor leads to the validators that signed: {reason}. Add --genesis for a proof that is older than the \
             checkpoint, or --checkpoint with the checkpoint.json of each disaster recovery, or with the checkpoint for which \
             the proof was requested"
        ))
    }
}

/// The validator sets that the user trusts.
pub struct TrustAnchors {
    pub first: ValidatorSet,
    pub further: Vec<ValidatorSet>,
}

/// The disaster recoveries whose checkpoints a verifier of a statement needs, by their numbers. The evidence is read, not
/// verified.
pub fn recoveries(statement: &Statement) -> Result<BTreeSet<u32>, String> {
    let mut numbers = BTreeSet::new();
    if let Some(evidence) = &statement.evidence {
        let balances = evidence.balances.iter().map(|each| &each.block);
        for block in evidence.transactions.iter().map(|each| &each.block).chain(balances) {
            numbers.insert(Recovery::count_until(decoded::<Block>(block)?.epoch));
        }
    }
    numbers.remove(&0);
    Ok(numbers)
}

fn decoded<T: Decode<()> + Encode>(text: &str) -> Result<T, String> {
    let bytes = hex::decode(text).map_err(|error| format!("the evidence is damaged: {error}"))?;
    codec::decode(&bytes, ENCODED_BYTES_MAX).map_err(|error| format!("the evidence is damaged: {error}"))
}

/// A proof that holds, its block, and the validators who attest it.
fn attested(proof: &str, block: &str, trusted: &TrustAnchors) -> Result<(Proof, Block, ValidatorSet), Unproven> {
    let (proof, block): (Proof, Block) = (decoded(proof)?, decoded(block)?);
    let validators = trust::verify(&proof, &trusted.first, &trusted.further).map_err(|error| {
        if trust::is_undecided(&error) { Unproven::unanchored(error) } else { Unproven::False(error.to_string()) }
    })?;
    if block.digest() != proof.attested.attestation.block {
        return Err(format!(
            "the evidence has another block than the attested block {}",
            proof.attested.attestation.height
        )
        .into());
    }
    Ok((proof, block, validators))
}

/// The provider that credited a conversion whose booking names its originator, with the booking's payment and asset.
fn provider_of(booking: &Booking, leg: &Leg) -> Option<((String, String), String)> {
    let provider = leg.from.filter(|_| booking.direction == Direction::Credit)?;
    booking.counterparty.as_ref().filter(|originator| originator.0 != provider)?;
    Some(((booking.payment.0.to_string(), booking.asset.0.to_string()), provider.to_string()))
}

/// The credits of conversions in a statement with evidence, each with its provider. Release 0.2.0 verifies such an entry only
/// if it names the provider as its counterparty. The evidence is read, not verified.
pub fn provided_credits(statement: &mut Statement) -> Result<Vec<(&mut Entry, String)>, String> {
    let is_credit = |entry: &Entry| {
        entry.direction == Direction::Credit && matches!(entry.kind, BookingKind::Fx | BookingKind::Unknown)
    };
    let account = statement.account.0;
    let mut providers = BTreeMap::<(String, String), String>::new();
    let evidence = statement.evidence.as_ref().filter(|_| statement.entries().any(is_credit));
    for evidence in evidence.into_iter().flat_map(|evidence| &evidence.transactions) {
        let (proof, block): (Proof, Block) = (decoded(&evidence.proof)?, decoded(&evidence.block)?);
        let Proven::Receipt { receipt, .. } = proof.statement else { continue };
        let bookings = Booking::with_legs(&block, &receipt, None, |each| each == account, Lookup(&|_| None));
        providers.extend(bookings.iter().filter_map(|(booking, leg)| provider_of(booking, leg)));
    }
    let mut credits = Vec::new();
    for entry in statement.assets.iter_mut().flat_map(|section| &mut section.entries).filter(|entry| is_credit(entry)) {
        if let Some(provider) = providers.get(&(entry.payment.clone(), entry.asset.clone())) {
            credits.push((entry, provider.clone()));
        }
    }
    Ok(credits)
}

/// Removes the end-to-end ids that returns and refunds inherit from their payments, since the evidence does not prove them. The
/// evidence is read, not verified.
pub fn drop_inherited_ids(statement: &mut Statement) -> Result<(), String> {
    let mut inheriting = BTreeSet::new();
    let transactions = statement.evidence.iter().flat_map(|evidence| &evidence.transactions);
    for content in transactions.filter_map(|each| each.content.as_deref()) {
        let content: Transaction = decoded(content)?;
        for (instruction, each) in (0..u8::MAX).zip(content.instructions.iter()) {
            if each.purpose().is_some_and(|own| own.original.is_some() && own.end_to_end_id.is_none()) {
                inheriting.insert(PaymentId { transaction: content.id(), instruction }.to_string());
            }
        }
    }
    let entries = statement.assets.iter_mut().flat_map(|section| &mut section.entries);
    entries.filter(|entry| inheriting.contains(&entry.payment)).for_each(|entry| entry.end_to_end_id.clear());
    Ok(())
}

/// What the evidence says of an account.
struct Booked {
    /// Its bookings, in the order of the chain.
    bookings: Vec<Booking>,
    /// The payments whose references are not proven.
    unproven: BTreeSet<String>,
    /// The provider that credited each conversion, by payment and asset. Statements of release 0.2.0 name it as the counterparty.
    providers: BTreeMap<(String, String), String>,
}

fn proven_bookings(all: &[TransactionEvidence], account: AccountId, given: &TrustAnchors) -> Result<Booked, Unproven> {
    let mut trusted = TrustAnchors { first: given.first.clone(), further: given.further.clone() };
    let mut found = Vec::new();
    let mut unproven = BTreeSet::new();
    let mut providers = BTreeMap::new();
    for evidence in all {
        let (proof, block, validators) = attested(&evidence.proof, &evidence.block, &trusted)?;
        // The next proof may begin with these validators.
        trusted.further.truncate(given.further.len());
        trusted.further.push(validators);
        let Proven::Receipt { receipt, path, .. } = proof.statement else {
            return Err("a proof is not that of a receipt".to_owned().into());
        };
        let content: Option<Transaction> = evidence.content.as_deref().map(decoded).transpose()?;
        if content.as_ref().is_some_and(|content| content.id() != receipt.transaction) {
            return Err(format!("the evidence has another content than transaction {}", receipt.transaction).into());
        }
        let instructions = content.as_ref().map(|content| &*content.instructions);
        let bookings = Booking::with_legs(&block, &receipt, instructions, |each| each == account, Lookup(&|_| None));
        for (booking, leg) in &bookings {
            providers.extend(provider_of(booking, leg));
            // These take their references from other transactions.
            let instruction = instructions.and_then(|all| all.get(usize::from(booking.payment.0.instruction)));
            if matches!(booking.kind, BookingKind::Agreement | BookingKind::Contract | BookingKind::Other)
                || matches!(instruction, None | Some(Instruction::RequestPay { .. } | Instruction::Direct(_)))
            {
                unproven.insert(booking.payment.0.to_string());
            }
        }
        found.push(((block.height, path.position), bookings));
    }
    found.sort_by_key(|(place, _)| *place);
    found.dedup_by_key(|(place, _)| *place);
    let bookings = found.into_iter().flat_map(|(_, bookings)| bookings).map(|(booking, _)| booking).collect();
    Ok(Booked { bookings, unproven, providers })
}

struct Check<'a> {
    account: AccountId,
    zone: Zone,
    period: std::ops::Range<u64>,
    bookings: Vec<Booking>,
    unproven: BTreeSet<String>,
    providers: BTreeMap<(String, String), String>,
    trusted: &'a TrustAnchors,
    genesis: Option<&'a Genesis>,
}

/// Gives what is proven, in words; or why the statement is not proven.
pub fn verify(
    statement: &Statement,
    trusted: &TrustAnchors,
    genesis: Option<&Genesis>,
) -> Result<Vec<String>, Unproven> {
    let Statement { format, chain, account, from, to, timezone, assets, evidence } = statement;
    let evidence = evidence.as_ref().ok_or_else(|| {
        Unproven::Undecided("the statement has no evidence: make it with `syndic statement --format json`".to_owned())
    })?;
    let expected = trusted.first.chain();
    if format != FORMAT || *chain != expected.to_string() {
        return Err(format!("this is a {format:?} of chain {chain}, not a {FORMAT:?} of chain {expected}").into());
    }
    if assets.is_empty() || assets.len() != evidence.balances.len() {
        return Err("the statement must have at least one asset, and one balance proof for each".to_owned().into());
    }
    let zone = timezone.parse::<Zone>().map_err(str::to_owned)?;
    let [first, last] = [from, to].map(|day| day.parse().map_err(|_| format!("{day:?} is not a date")));
    let Booked { bookings, unproven, providers } = proven_bookings(&evidence.transactions, account.0, trusted)?;
    let check = Check {
        account: account.0,
        period: zone.start(first?).0..zone.end(last?).0,
        zone,
        bookings,
        unproven,
        providers,
        trusted,
        genesis,
    };
    let mut lines = vec![format!("statement of {} from {from} to {to} ({timezone}) on chain {chain}", account.0)];
    for (section, balance) in assets.iter().zip(&evidence.balances) {
        lines.extend(check.section(section, balance)?.into_iter().map(|line| format!("  {line}")));
    }
    Ok(lines)
}

impl Check<'_> {
    fn section(&self, claimed: &Section, evidence: &BalanceEvidence) -> Result<Vec<String>, Unproven> {
        let asset = claimed.asset.0;
        let decimals = claimed.decimals;
        let (proof, block, _) = attested(&evidence.proof, &evidence.block, self.trusted)?;
        let holding = proof.holding().ok().flatten().filter(|found| (found.0, found.1) == (self.account, asset));
        let (.., holding) =
            holding.ok_or_else(|| format!("the balance proof is not about the {asset} of {}", self.account))?;
        let founded = self.genesis.and_then(|genesis| genesis.assets.iter().find(|each| each.asset == asset));
        if decimals > DECIMALS_MAX || founded.is_some_and(|founded| founded.decimals != decimals) {
            return Err(format!("{asset} does not have {decimals} decimals").into());
        }
        let anchor = Anchor {
            asset,
            decimals,
            height: block.height.get(),
            balance: holding.available.get().saturating_add(holding.held.get()),
        };
        let own =
            || self.bookings.iter().filter(|booking| booking.asset.0 == asset && booking.height.0 <= anchor.height);
        let within = own().filter(|booking| self.period.contains(&booking.time.0)).cloned().collect();
        let later = own().find(|booking| booking.time.0 >= self.period.end);
        let (proven, opening) = Section::of(anchor, within, later, &self.zone)?;
        let earlier = own().rfind(|booking| booking.time.0 < self.period.start);
        if opening != i128::from(earlier.map_or_else(|| self.founding_balance(claimed), |booking| booking.balance.0)) {
            if earlier.is_none() && self.genesis.is_none() {
                return Err(Unproven::Undecided(format!(
                    "only the genesis can explain the opening balance of {asset}: add --genesis"
                )));
            }
            return Err(
                format!("nothing in the evidence or the genesis explains the opening balance of {asset}").into()
            );
        }
        self.compare(claimed, proven)?;
        let mut lines = vec![format!("{}; {} entries", claimed.equation(), claimed.entries.len())];
        let root = proof.attested.attestation.state_root;
        let time = self.zone.text(block.timestamp.get());
        let is_interim = block.timestamp.get() < self.period.end;
        lines.push(format!(
            "{} block {} at {time}, state root {root}",
            if is_interim { "the period was not over: it is covered up to" } else { "checked against" },
            block.height
        ));
        lines.extend(founded.is_none().then(|| {
            format!("amounts are proven in minor units; the number of decimals of {asset} ({decimals}) is not proven")
        }));
        let unproven = claimed.entries.iter().filter(|entry| self.unproven.contains(&entry.payment)).count();
        lines.extend((unproven > 0).then(|| format!("the references and texts of {unproven} entries are not proven")));
        let provided = claimed.entries.iter().filter(|entry| self.names_provider(entry)).count();
        lines.extend(
            (provided > 0).then(|| format!("{provided} credits of conversions name the provider, not the payer")),
        );
        Ok(lines)
    }

    fn names_provider(&self, entry: &Entry) -> bool {
        entry.direction == Direction::Credit
            && self.providers.get(&(entry.payment.clone(), entry.asset.clone())) == Some(&entry.counterparty)
    }

    fn founding_balance(&self, section: &Section) -> u64 {
        let founding =
            self.genesis.and_then(|genesis| genesis.accounts.iter().find(|each| each.account == self.account));
        let holding =
            founding.and_then(|founding| founding.holdings.iter().find(|(asset, _)| *asset == section.asset.0));
        holding.map_or(0, |(_, amount)| amount.get())
    }

    fn compare(&self, claimed: &Section, mut proven: Section) -> Result<(), String> {
        let asset = claimed.asset.0;
        for (number, (claimed, proven)) in (1..).zip(claimed.entries.iter().zip(&mut proven.entries)) {
            if self.names_provider(claimed) {
                proven.counterparty.clone_from(&claimed.counterparty);
            }
            if self.unproven.contains(&proven.payment) {
                let Entry { time, account, direction, amount, asset, balance, counterparty, payment, block, .. } =
                    proven.clone();
                *proven = Entry {
                    time,
                    account,
                    direction,
                    amount,
                    asset,
                    balance,
                    counterparty,
                    payment,
                    block,
                    ..claimed.clone()
                };
            }
            if claimed != proven {
                return Err(format!(
                    "entry {number} of {asset} was changed: the evidence has {}",
                    serde_json::to_string(proven).unwrap_or_default()
                ));
            }
        }
        if *claimed == proven {
            return Ok(());
        }
        Err(format!(
            "the statement was changed: the evidence has {} entries through block {}, with {}",
            proven.entries.len(),
            proven.through_block,
            proven.equation()
        ))
    }
}
