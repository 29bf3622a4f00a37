//! The cost of each stage of a payment on one node, without a network: see `scripts/bench-stages`.
//!
//! It uses only the public items of release 0.3.0, so that the same source measures that release too.
#![allow(clippy::unwrap_used, reason = "a measurement that fails should panic")]

mod meter;
mod workload;

use clap::Parser;
use meter::{Sample, measure};
use rustix::thread::{CpuSet, sched_getaffinity, sched_setaffinity};
use serde_json::json;
use std::process::ExitCode;
use syndic_ledger::BlockContext;
use syndic_storage::{ChainStore, Commit};
use syndic_types::batch::{Batch, CheckedBatch};
use syndic_types::block::Block;
use syndic_types::genesis::PROTOCOL_NEWEST;
use syndic_types::hash::Digest;
use syndic_types::receipt::Outcome;
use syndic_types::signature::{Claim, verify_bulk};
use syndic_types::transaction::{IdentifiedTransaction, Transaction, TransactionId};
use workload::{BLOCK_PAYMENTS, Payment, Workload, list, node_key};

/// Under Callgrind, the last of so many blocks counts.
const CALLGRIND_BLOCKS: usize = 3;

/// Measures decoding, verifying, admitting, executing and committing, per payment. "signatures" is a part of "verify". Only the
/// node that takes a payment from a client admits it.
#[derive(Parser)]
struct Arguments {
    /// The numbers of accounts, separated by commas
    #[arg(long, value_delimiter = ',', default_value = "1000,1000000", value_parser = clap::value_parser!(u64).range(2..=4_000_000))]
    accounts: Vec<u64>,
    /// The kinds of payment, separated by commas
    #[arg(long, value_delimiter = ',', default_value = "transfer,keyed,line")]
    only: Vec<Payment>,
    /// Blocks of 1,000 payments for each kind
    #[arg(long, default_value_t = 64, value_parser = clap::value_parser!(u16).range(1..=500))]
    blocks: u16,
    /// The protocol version. Under the same one, all releases must reach the same state root
    #[arg(long, default_value_t = PROTOCOL_NEWEST, value_parser = clap::value_parser!(u32).range(3..=PROTOCOL_NEWEST.into()))]
    protocol: u32,
    /// Also count instructions, with Valgrind's Callgrind
    #[arg(long)]
    instructions: bool,
    /// Print one JSON object per row
    #[arg(long)]
    json: bool,
    #[arg(long, hide = true)]
    under_callgrind: bool,
}

fn claims(batch: &CheckedBatch) -> Vec<Claim<'_>> {
    let claims = batch.batch.content.transactions.iter().zip(&batch.ids).map(|(signed, id)| Claim {
        key: *signed.content.signers.first().unwrap(),
        message: id.0.as_bytes(),
        signature: *signed.signatures.first().unwrap(),
    });
    claims.collect()
}

fn next_block(store: &ChainStore, workload: &Workload, batches: &[CheckedBatch]) -> Block {
    let head = store.head();
    Block {
        height: head.height.next().unwrap(),
        parent: head.block,
        batches: list(batches.iter().map(|batch| batch.digest)),
        ..Block::genesis(workload.chain, head.timestamp.saturating_add(20))
    }
}

/// Stands in for the ledger's function in the releases that lack it.
#[allow(dead_code, reason = "the ledger's own shadows it from release 0.5.0 on")]
const fn is_acceptable_chunk<S>(_: &S, _: BlockContext, _: TransactionId, _: &Transaction) -> Result<bool, ()> {
    Ok(false)
}

/// The checks of the mempool that read the state.
fn admit(store: &ChainStore, block: &Block, protocol: u32, transaction: &IdentifiedTransaction) {
    use syndic_ledger::*;
    let moment = BlockContext { now: block.timestamp, epoch: block.epoch, protocol, randomness: Digest::ZERO };
    store.with_state(|state| {
        assert_eq!(skip_reason(state, block.chain, moment.now, transaction), Ok(None));
        assert!(
            is_acceptable_chunk(state, moment, transaction.id, &transaction.signed.content).unwrap()
                || matches!(dry_run(state, moment, transaction), Ok(Outcome::Applied { .. }))
        );
    });
}

/// Takes one block through all stages.
fn run_block(store: &ChainStore, workload: &mut Workload, payment: Payment) -> Vec<Sample> {
    let ((opening, encoded), chain, author) = (workload.next_blocks(payment), workload.chain, node_key().public());
    let mut samples = Vec::with_capacity(8);
    let decode = |bytes: &Vec<u8>| Batch::decode(bytes).unwrap();
    let verify = |batch: Batch| batch.verify(chain, |_| Some(author)).unwrap().into_inner();
    for batch in opening.iter().map(decode).map(verify) {
        let block = next_block(store, workload, std::slice::from_ref(&batch));
        let effects = store.with_state(|state| syndic_ledger::execute(state, &block, workload.protocol, &[&batch]));
        store.commit(&Commit { block: &block, finalization: None, effects: &effects.unwrap() }).unwrap();
    }
    let decoded: Vec<_> = measure(&mut samples, "decode", || encoded.iter().map(decode).collect());
    let batches: Vec<_> = measure(&mut samples, "verify", || decoded.into_iter().map(verify).collect());
    let claims: Vec<_> = batches.iter().map(claims).collect();
    measure(&mut samples, "signatures", || claims.iter().for_each(|claims| verify_bulk(claims).unwrap()));

    let block = next_block(store, workload, &batches);
    let transactions = batches.iter().flat_map(|batch| batch.batch.content.transactions.iter().zip(&batch.ids));
    let identified = transactions.map(|(signed, id)| IdentifiedTransaction { id: *id, signed: signed.clone() });
    let identified: Vec<_> = identified.collect();
    measure(&mut samples, "admit", || identified.iter().for_each(|each| admit(store, &block, workload.protocol, each)));

    let batches: Vec<_> = batches.iter().collect();
    let execute = || store.with_state(|state| syndic_ledger::execute(state, &block, workload.protocol, &batches));
    let effects = measure(&mut samples, "execute", execute).unwrap();
    let postings = effects.receipts.iter().map(|receipt| match &receipt.outcome {
        Outcome::Applied { postings } => postings.len() as u64,
        Outcome::Refused(refusal) => panic!("a payment was refused: {refusal:?}"),
    });
    assert_eq!(postings.sum::<u64>(), 2 * BLOCK_PAYMENTS, "not every payment was made");
    let commit = move || store.commit(&Commit { block: &block, finalization: None, effects: &effects });
    measure(&mut samples, "commit", commit).unwrap();
    samples
}

fn run(arguments: &Arguments, accounts: u64) -> Result<(), String> {
    let mut counts = Vec::new();
    if arguments.instructions {
        eprintln!("counting instructions with {accounts} accounts");
        let sizes = [
            format!("--accounts={accounts}"),
            format!("--blocks={CALLGRIND_BLOCKS}"),
            format!("--protocol={}", arguments.protocol),
        ];
        let kinds = arguments.only.iter().map(|payment| format!("--only={}", payment.name()));
        counts = meter::instructions(&Vec::from_iter(kinds.chain(sizes).chain(["--under-callgrind".to_owned()])))?;
    }
    let (directory, (mut workload, genesis)) =
        (tempfile::tempdir().unwrap(), Workload::new(accounts, arguments.protocol));
    let (store, _) = ChainStore::open(directory.path(), &genesis).map_err(|error| error.to_string())?;
    if arguments.under_callgrind {
        meter::start_callgrind();
    }
    let payments = f64::from(arguments.blocks) * BLOCK_PAYMENTS as f64;
    for (turn, payment) in (1..).zip(&arguments.only) {
        let print = |stage: &str, microseconds: f64, [allocations, reads, instructions]: [Option<f64>; 3]| {
            let payment = payment.name();
            if arguments.json {
                let row = json!({
                    "accounts": accounts, "payment": payment, "stage": stage, "cpu_us": microseconds,
                    "allocations": allocations, "reads": reads, "instructions": instructions,
                    "state_root": store.head().state_root.to_string(),
                });
                return println!("{row}");
            }
            let allocations = allocations.map_or("-".to_owned(), |count| format!("{count:.1}"));
            let reads = reads.map_or("-".to_owned(), |count| format!("{count:.3}"));
            let instructions = instructions.map_or("-".to_owned(), |count| format!("{count:.0}"));
            println!(
                "{accounts:>8}  {payment:<8}  {stage:<10} {microseconds:>7.2} {allocations:>12} {reads:>6} {instructions:>13}"
            );
        };
        let background = meter::background_microseconds();
        let blocks: Vec<_> = (0..arguments.blocks).map(|_| run_block(&store, &mut workload, *payment)).collect();
        let stages = blocks.first().unwrap();
        for (index, Sample { stage, .. }) in stages.iter().enumerate() {
            let samples = || blocks.iter().filter_map(|block| block.get(index));
            let mean = |of: fn(&Sample) -> f64| samples().map(of).sum::<f64>() / payments;
            let counted = counts.get((turn * CALLGRIND_BLOCKS - 1) * stages.len() + index);
            let instructions = counted.map(|count| count / BLOCK_PAYMENTS as f64);
            print(
                stage,
                mean(|sample| sample.microseconds),
                [Some(mean(|sample| sample.allocations)), Some(mean(|sample| sample.reads)), instructions],
            );
        }
        print("background", (meter::background_microseconds() - background).max(0.0) / payments, [None; 3]);
    }
    Ok(())
}

fn main() -> ExitCode {
    let arguments = Arguments::parse();
    // On one core the store does all of a block's work on the calling thread, whose time is measured. With `SYNDIC_CORES=16` it
    // does there only what a large machine would, and the readers' share counts as "background".
    let mut core = CpuSet::new();
    let allowed = sched_getaffinity(None).unwrap();
    core.set((0..CpuSet::MAX_CPU).rfind(|core| allowed.is_set(*core)).unwrap());
    sched_setaffinity(None, &core).unwrap();
    if !arguments.json {
        println!("accounts  payment   stage       CPU µs  allocations  reads  instructions");
    }
    let result = arguments.accounts.iter().try_for_each(|accounts| run(&arguments, *accounts));
    result.inspect_err(|error| eprintln!("error: {error}")).map_or(ExitCode::FAILURE, |()| ExitCode::SUCCESS)
}
