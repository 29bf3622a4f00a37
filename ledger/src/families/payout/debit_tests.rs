//! Payouts of direct debits: only the signed lines run, and each only as its mandate allows.

use super::*;
use crate::execution::listed;
use crate::testing::{Script, account, after, amount, asset, check_recorded, key, payment_of_step};
use syndic_types::families::payout::{Debit, FileChunk, Line, MandateReference, chunk_leaf, debits_root, leaves};
use syndic_types::identity::Identity;
use syndic_types::instruction::Order;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};

/// B collects 10, 40 and 20 CZK from A, who starts with 100, under the mandate of the mandates' tests. The third transaction is
/// `debits prepare` or `debits open`; then follow `debits store`, `debits release`, `debits chunk` and `debit NUMBER`.
/// With `twins`, the first and the last line have one identity.
const SCRIPT: Script = Script { protocol: 6, verbs };
const GRANTED: &str = "mint 100 CZK A | grant 30";
const RELEASED: &str = "by B debits prepare | by E debits store | by B debits release";
const RUN: &str = "by E debits chunk; debit 0; debit 1; debit 2";
const SALT: [u8; 16] = [7; 16];

fn verbs(words: &[&str]) -> Option<AnyInstruction> {
    let has = |word| words.contains(&word);
    let line = |(number, units): (usize, &str)| Line {
        payer: account("A"),
        payee: account("B"),
        asset: asset("CZK"),
        amount: amount(units),
        order: Order { run: "r".parse().unwrap(), id: number.to_string().parse().unwrap() },
        end_to_end_id: None,
        remittance: None,
    };
    let lines: Vec<Line> = ["10", "40", "20"].into_iter().enumerate().map(line).collect();
    let mandates: Vec<MandateReference> = vec!["m".parse().unwrap(); 3];
    let identities = [1, 2, 1].map(|name| Identity::new([name; 12], [0; 8], 1));
    let identities = if has("twins") { identities.as_slice() } else { &[] };
    let leaf = chunk_leaf(debits_root(receipts_root(&leaves(&SALT, 0, lines.iter())), &mandates), identities);
    let header = Header {
        payer: account("B"),
        run: "r".parse().unwrap(),
        root: receipts_root(&[leaf]),
        salt: SALT,
        count: 3,
        totals: listed([(asset("CZK"), amount("70"))]),
        from: after("20000"),
        until: after("50000"),
        mode: if has("paying") { Mode::LineByLine } else { Mode::Collect },
    };
    let id = || PayoutId { payer: account("B"), opened: payment_of_step("3") };
    let path = ReceiptPath::all(&[leaf]).remove(0);
    let reference = |own: &MandateReference| if has("forged") { "other".parse().unwrap() } else { own.clone() };
    let instruction = match *words {
        ["debits", "open", ..] => Instruction::Open(header),
        ["debits", "prepare", ..] => Instruction::Prepare { header, by: key("B") },
        ["debits", "store", ..] => Instruction::StoreDebits {
            chunk: FileChunk { payout: id(), path, lines: listed(lines) },
            mandates: listed(mandates.iter().map(reference)),
            identities: listed(identities.iter().copied()),
        },
        ["debits", "release", ..] => Instruction::Release { payout: id(), header },
        ["debits", "chunk"] => Instruction::Chunk(Chunk { payout: id(), path, step: Step::Pay }),
        ["debit", number, ..] => {
            let line = lines[number.parse::<usize>().unwrap()].clone();
            let creditor = account(if has("stranger") { "C" } else { "B" });
            if has("plain") {
                Instruction::Line(line)
            } else {
                Instruction::Debit(Debit::new(creditor, reference(&mandates[0]), line))
            }
        }
        _ => return (crate::families::mandate::tests::SCRIPT.verbs)(words),
    };
    Some(instruction.into())
}

#[test]
fn a_released_file_collects_what_the_mandate_allows_once_it_is_due() {
    SCRIPT.play(&format!("{GRANTED} | {RELEASED} | {RUN} => payout_not_yet_valid | wait 20000")).play(&format!(
        "{RUN} => applied but 2 mandate_collection_limit | {RUN} => payout_chunk_repeated
         by B collect 0 10 => order_repeated | by B collect 1 30 | show CZK of A => 140"
    ));
    Script { protocol: 5, ..SCRIPT }.check("by B debits prepare", "refused 0 protocol_not_active");
}

#[test]
fn the_debtor_keeps_every_right_of_the_mandate() {
    SCRIPT.play(&format!(
        "{GRANTED} | {RELEASED} | revoke | wait 20000
         {RUN} => applied but 1 mandate_revoked but 2 mandate_revoked but 3 mandate_revoked | show CZK of A => 200"
    ));
}

#[test]
fn only_the_signed_debits_run_and_a_refused_one_leaves_nothing() {
    SCRIPT.play(&format!(
        "burn 85 CZK A | grant 50 month | by B debits prepare | debits store forged => payout_lines_not_signed
         debits store | by E debits release => unauthorised | by B debits release | wait 20000
         debits chunk; debit 0; debit 1; debit 2 forged => payout_lines_not_signed
         debits chunk; debit 0; debit 1; debit 2 stranger => payout_chunk_malformed
         debits chunk; debit 0 plain; debit 1 plain; debit 2 plain => payout_chunk_malformed
         debit 0 => payout_chunk_malformed | {RUN} => applied but 2 short but 3 short
         mint 40 CZK A | by B collect 1 40 | show CZK of A => 5"
    ));
    SCRIPT.play(&format!("{GRANTED} | by B debits prepare paying | debits store => payout_chunk_malformed"));
}

#[test]
fn a_debit_claims_its_identity() {
    SCRIPT.play(&format!(
        "{GRANTED} | by B debits prepare twins | debits store twins | by B debits release twins | wait 20000
         {RUN} => applied but 2 mandate_collection_limit but 3 identity_paid | show CZK of A => 190"
    ));
}

#[test]
fn the_effects_are_those_recorded_in_the_reference() {
    let stored = format!("{GRANTED} | {RELEASED} | at +20000 {RUN}");
    let opened = format!("{GRANTED} | by B debits open | at +20000 {RUN}");
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(
        SCRIPT,
        page,
        &[("a stored file of direct debits", &stored), ("a payout of direct debits", &opened)],
    );
}
