//! Tests of payment identities, in single payments and in payouts.

use crate::execution::listed;
use crate::testing::{Script, account, actor, after, amount, asset, check_recorded, key, payment_of_step};
use syndic_types::families::idempotency;
use syndic_types::families::payout::{self, Chunk, FileChunk, Header, Line, Mode, PayoutId, Step, chunk_leaf, leaves};
use syndic_types::identity::Identity;
use syndic_types::instruction::{Instruction, Order, Transfer, TransferAmount};
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};
use syndic_types::state::{StateKey, StateValue};

/// `invoice A 1` claims an identity, and `order ID UNITS` is a transfer from A to B with an order key. The file of the first
/// transaction pays invoices 1 and 2 with 10 CZK each: `start`, `prepare` and `release` take `each` or `all`. `chunk STEP` and `store`
/// take the invoices that they state.
const SCRIPT: Script = Script { protocol: 6, verbs };
const LINES: &str = "line 1; line 2";

fn identity(number: &str) -> Identity {
    Identity::new([number.parse().unwrap(); 12], [0; 8], 1)
}

fn line(id: &str) -> Line {
    let order = Order { run: "file".parse().unwrap(), id: id.parse().unwrap() };
    let (payer, payee) = (account("A"), account("B"));
    Line { payer, payee, asset: asset("CZK"), amount: amount("10"), order, end_to_end_id: None, remittance: None }
}

fn verbs(words: &[&str]) -> Option<Instruction> {
    let lines = [line("1"), line("2")];
    let leaf = chunk_leaf(receipts_root(&leaves(&[7; 16], 0, lines.iter())), &[identity("1"), identity("2")]);
    let header = |mode: &str| Header {
        payer: account("A"),
        run: "file".parse().unwrap(),
        root: receipts_root(&[leaf]),
        salt: [7; 16],
        count: 2,
        totals: listed([(asset("CZK"), amount("20"))]),
        from: after("0"),
        until: after("50000"),
        mode: if mode == "all" { Mode::AllOrNothing } else { Mode::LineByLine },
    };
    let id = || PayoutId { payer: account("A"), opened: payment_of_step("1") };
    let path = ReceiptPath::all(&[leaf]).remove(0);
    let identities = |numbers: &[&str]| listed(numbers.iter().map(|number| identity(number)));
    Some(match *words {
        ["invoice", owner, number] => identity(number).claim(account(owner)),
        ["once", by, key] => idempotency::Instruction::Claim { by: actor(by), key: key.parse().unwrap() }.into(),
        ["order", id, units] => Instruction::Transfer(Transfer {
            from: account("A"),
            to: account("B"),
            asset: asset("CZK"),
            amount: TransferAmount::Exact(amount(units)),
            order: Some(Order { run: "hand".parse().unwrap(), id: id.parse().unwrap() }),
            end_to_end_id: None,
            remittance: None,
            refundable_until: None,
        }),
        ["start", mode @ ("each" | "all")] => payout::Instruction::Open(header(mode)).into(),
        ["prepare", mode] => payout::Instruction::Prepare { header: header(mode), by: key("A") }.into(),
        ["release", mode] => payout::Instruction::Release { payout: id(), header: header(mode) }.into(),
        ["abort"] => payout::Instruction::Cancel(id()).into(),
        ["line", id] => payout::Instruction::Line(line(id)).into(),
        ["store", ref numbers @ ..] => {
            payout::Instruction::storing(FileChunk { payout: id(), path, lines: listed(lines) }, identities(numbers))
                .into()
        }
        ["chunk", step, ref numbers @ ..] => {
            let steps = [("pay", Step::Pay), ("stage", Step::Stage), ("settle", Step::Settle)];
            let (_, step) = steps.into_iter().find(|(name, _)| *name == step)?;
            payout::Instruction::running(Chunk { payout: id(), path, step }, identities(numbers)).into()
        }
        _ => return None,
    })
}

#[test]
fn an_account_pays_an_identity_once_under_any_key() {
    SCRIPT.play(
        "order a 101; invoice A 1 => short | order a 10; invoice A 1 | order b 10; invoice A 1 => identity_paid
         pay A C 5 CZK; once A k; invoice A 1 => identity_paid | pay C B 10 CZK; invoice C 1
         order b 10; invoice A 2 | show CZK of A => 80 | wait 402d | order c 10; invoice A 1",
    );
}

#[test]
fn a_retry_under_its_own_key_is_a_repeat_with_or_without_the_identity() {
    SCRIPT.play(
        "order a 10; invoice A 1 | order a 10; invoice A 1 => order_repeated | order a 10 => order_repeated
         pay A B 1 CZK; once A k; invoice A 2 | pay A B 1 CZK; once A k => idempotency_key_repeated
         pay A B 1 CZK; once A k; invoice A 2 => idempotency_key_repeated
         pay A B 1 CZK; once A old | pay A B 1 CZK; once A old; invoice A 3 => idempotency_key_repeated",
    );
}

#[test]
fn an_identity_needs_one_payment_and_the_signature_of_its_owner() {
    SCRIPT.play(
        "invoice A 1 => identity_malformed | invoice A 1; order a 1 => identity_malformed
         order a 1; order b 1; invoice A 1 => identity_malformed | order a 1; invoice B 1 => identity_malformed
         order a 1; invoice A 1; invoice A 2 => identity_malformed | by A order a 1; invoice B 1 => unauthorised",
    );
    // It is an ordinary idempotency key there.
    Script { protocol: 5, ..SCRIPT }.play("invoice A 1 | invoice A 1 => idempotency_key_repeated");
}

#[test]
fn a_chunk_runs_only_with_the_identities_that_were_signed() {
    SCRIPT.play(&format!(
        "start each | chunk pay; {LINES} => payout_lines_not_signed | chunk pay 2 1; {LINES} => payout_lines_not_signed
         chunk pay 1; {LINES} => payout_chunk_malformed | order a 10; invoice A 1
         by E chunk pay 1 2; {LINES} => applied but 1 identity_paid | show CZK of A => 80 | order b 10; invoice A 2 => identity_paid"
    ));
    Script { protocol: 5, ..SCRIPT }.play(&format!("start each | chunk pay 1 2; {LINES} => protocol_not_active"));
}

#[test]
fn a_staged_line_holds_its_identity_until_it_is_paid() {
    SCRIPT.play(&format!("start all | order a 10; invoice A 2 | chunk stage 1 2; {LINES} => identity_paid"));
    let program = format!("start all | chunk stage 1 2; {LINES}");
    SCRIPT.play(&format!(
        "{program} | order a 10; invoice A 1 => order_pending | wait 30000 | nodes | show CZK of A => 80
         order a 10; invoice A 1 => identity_paid"
    ));
    let (_, state) = SCRIPT.history(&format!("{program} | chunk settle; {LINES}"));
    let is_left =
        |key: &StateKey| matches!(key, StateKey::Payout(payout::Key::Claim(..) | payout::Key::Identities(..)));
    assert!(!state.keys().any(is_left));
}

#[test]
fn nodes_claim_the_identities_of_a_stored_file() {
    for mode in ["each", "all"] {
        SCRIPT.play(&format!(
            "prepare {mode} | store => payout_lines_not_signed | store 1 2 | release {mode} | nodes | wait 30000
             {} show CZK of A => 80 | order a 10; invoice A 2 => identity_paid",
            if mode == "all" { "nodes |" } else { "" }
        ));
    }
    SCRIPT.play("prepare each | store 1 2 | release each | order a 10; invoice A 1 | nodes | show CZK of A => 80");
}

#[test]
fn the_identities_of_a_stored_file_are_audited_and_deleted() {
    let program = "prepare each | store 1 2 | order a 1; invoice A 3";
    assert_eq!(SCRIPT.audit_history(program, |_| {}), Vec::<String>::new());
    let forge = |value: &mut StateValue| {
        if let StateValue::Payout(state) = value
            && let payout::State::Identities(own) = &mut **state
        {
            own.identities = listed([identity("1"), identity("3")]);
        }
    };
    assert_eq!(SCRIPT.audit_history(program, forge).len(), 1);
    let (_, state) = SCRIPT.history(&format!("{program} | abort | at +37d pay A B 1 CZK"));
    assert!(!state.keys().any(|key| matches!(key, StateKey::Payout(_))));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../../docs/reference/ledger/effect-digests.md");
    let file = format!("prepare all | store 1 2 | release all | chunk stage; {LINES} | chunk settle; {LINES}");
    check_recorded(
        SCRIPT,
        page,
        &[("identity of a transfer", "order a 10; invoice A 1"), ("identities of a file", &file)],
    );
}
