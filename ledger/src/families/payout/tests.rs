use super::*;
use crate::testing::{START, Script, account, amount, asset, check_recorded, payment_of_step};
use syndic_types::families::payout::{CHUNK_LINES, Line, leaves};
use syndic_types::instruction::Order;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};

/// A pays 66 lines of run `r`, with the ids 0 to 65, in two chunks: 1 CZK to B each, except for line 64, which is 5 CZK to C.
/// `payout each` or `payout all` opens it until +50000, and takes `late` (from +10000), `long` and `total N`. `chunk STEP N pay`,
/// `line N` and `cancel STEP` name it by the step that opened it.
const SCRIPT: Script = Script { protocol: 3, verbs };
const LINES: usize = 66;
const SALT: [u8; 16] = [7; 16];

fn line(number: usize) -> Line {
    let (payee, units) = if number == 64 { ("C", "5") } else { ("B", "1") };
    Line {
        payer: account("A"),
        payee: account(payee),
        asset: asset("CZK"),
        amount: amount(units),
        order: Order { run: "r".parse().unwrap(), id: number.to_string().parse().unwrap() },
        end_to_end_id: None,
        remittance: None,
    }
}

fn verbs(words: &[&str]) -> Option<AnyInstruction> {
    let lines: Vec<Line> = (0..LINES).map(line).collect();
    let chunks = (0..).zip(lines.chunks(CHUNK_LINES));
    let roots: Vec<_> = chunks.map(|(index, lines)| receipts_root(&leaves(&SALT, index, lines.iter()))).collect();
    let id = |step| PayoutId { payer: account("A"), opened: payment_of_step(step) };
    let instruction = match *words {
        ["payout", mode, ..] => Instruction::Open(Header {
            payer: account("A"),
            run: "r".parse().unwrap(),
            root: receipts_root(&roots),
            salt: SALT,
            count: LINES as u32,
            totals: List::try_from(vec![(
                asset("CZK"),
                amount(if let [.., "total", units] = *words { units } else { "70" }),
            )])
            .unwrap(),
            from: Timestamp::new(START + if words.contains(&"late") { 10_000 } else { 0 }),
            until: Timestamp::new(START + if words.contains(&"long") { 3 * expiry::HOUR_MILLISECONDS } else { 50_000 }),
            mode: if mode == "all" { Mode::AllOrNothing } else { Mode::LineByLine },
        }),
        ["chunk", opened, index, step] => Instruction::Chunk(Chunk {
            payout: id(opened),
            path: ReceiptPath::all(&roots).remove(index.parse().unwrap()),
            step: [("pay", Step::Pay), ("stage", Step::Stage), ("settle", Step::Settle)]
                .into_iter()
                .find(|(word, _)| *word == step)?
                .1,
        }),
        ["line", number] => Instruction::Line(line(number.parse().unwrap())),
        ["line", number, units] => Instruction::Line(Line { amount: amount(units), ..line(number.parse().unwrap()) }),
        ["cancel", opened] => Instruction::Cancel(id(opened)),
        _ => return (crate::families::restricted_key::tests::SCRIPT.verbs)(words),
    };
    Some(instruction.into())
}

/// Writes out `pay0`, `stage1`, `settle1` and so on: a whole chunk of the payout of step 1, or of step N after `@N`.
fn expanded(program: &str) -> String {
    let word = |word: &str| {
        let (name, opened) = word.split_once('@').unwrap_or((word, "1"));
        let step = name.trim_end_matches(['0', '1']);
        let index = name[step.len()..].parse::<usize>().ok().filter(|_| ["pay", "stage", "settle"].contains(&step));
        let Some(index) = index else { return word.to_owned() };
        let lines =
            (index * CHUNK_LINES..LINES.min((index + 1) * CHUNK_LINES)).map(|number| format!("; line {number}"));
        format!("chunk {opened} {index} {step}{}", lines.collect::<String>())
    };
    program.split_whitespace().map(word).collect::<Vec<_>>().join(" ")
}

/// The test genesis lets an institution add 50 entries an hour, which one chunk exceeds.
fn check(program: &str, expected: &str) {
    SCRIPT.check(&format!("unlimited | {}", expanded(program)), &format!(" | {expected}"));
}

fn entries(program: &str) -> Vec<StateKey> {
    let is_counted =
        |key: &StateKey| matches!(key, StateKey::Payout(_) | StateKey::Order(..) | StateKey::EndingItem(..));
    SCRIPT.history(&format!("unlimited | {}", expanded(program))).1.into_keys().filter(is_counted).collect()
}

#[test]
fn signed_lines_are_paid_once_by_any_key_and_in_any_order() {
    check(
        "by B payout each | by A payout each | by E pay1@2 | pay1@2 | by E pay0@2 | show A CZK | show C CZK | cancel 2",
        "refused 0 unauthorised | applied | applied | refused 0 payout_chunk_repeated | applied | 30 | 105 | refused 0 payout_final",
    );
    Script { protocol: 2, ..SCRIPT }.check("payout each", "refused 0 protocol_not_active");
}

#[test]
fn nothing_but_a_whole_signed_chunk_is_paid() {
    let malformed = "payout_chunk_malformed";
    check(
        "payout each | line 63 | pay A B 1 CZK; line 63 | chunk 1 1 pay; line 63; line 64 | pay1 ; pay A B 1 CZK | pay A B 1 CZK; pay1 \
         | stage1 | chunk 1 1 pay; line 63; line 64 6; line 65 | chunk 1 1 pay; line 64; line 63; line 65 | show A CZK",
        &format!(
            "applied | refused 0 {malformed} | refused 1 {malformed} | refused 0 {malformed} | refused 0 {malformed} \
             | refused 1 {malformed} | refused 0 {malformed} | refused 0 payout_lines_not_signed \
             | refused 0 payout_lines_not_signed | 100"
        ),
    );
    check("payout each total 69 | pay0 | pay1", "applied | applied | refused 0 payout_totals_differ");
    check("payout all total 71 | stage0 | stage1", "applied | applied | refused 0 payout_totals_differ");
}

#[test]
fn line_by_line_each_line_has_its_own_outcome_and_shares_its_order_key_with_transfers() {
    check(
        "payout each | pay A B 1 CZK order r 65 | freeze C all | pay1 | pay A B 1 CZK order r 63 | unfreeze C \
         | payout each | pay1@7 | show A CZK",
        "applied | applied | applied | applied but 2 account_frozen but 3 order_repeated | refused 0 order_repeated | applied \
         | applied | applied but 1 order_repeated but 3 order_repeated | 93",
    );
    check("payout each | burn 97 CZK A | pay1 | show A CZK", "applied | applied | applied but 2 short | 1");
}

#[test]
fn a_payout_runs_only_within_its_window_and_under_the_keys_that_signed_it() {
    check(
        "payout each late | at +9999 pay1 | at +10000 pay1 | at +50000 pay0",
        "applied | refused 0 payout_not_yet_valid | applied | refused 0 payout_expired",
    );
    check("payout each | keys A A2 | pay1", "applied | applied | refused 0 payout_keys_changed");
    check(
        "payout each | by B cancel 1 | cancel 1 | pay1",
        "applied | refused 0 unauthorised | applied | refused 0 payout_cancelled",
    );
}

#[test]
fn a_line_leaves_only_its_order_key_and_that_is_deleted_with_its_chunk() {
    // The header and each of the two chunks have an entry and a place in the deletion queue.
    assert_eq!(entries("payout each | pay0 | pay1").len(), LINES + 6);
    assert_eq!(entries("payout all | stage0 | stage1 | settle1 | settle0").len(), LINES + 6);
    assert_eq!(entries("payout each | pay0 | pay1 | at +20000000 pay A B 1 CZK"), []);
    assert_eq!(entries("payout all | stage1 | cancel 1 | at +20000000 settle1"), []);
}

#[test]
fn all_or_nothing_pays_no_line_before_every_line_is_certain() {
    check(
        "payout all | show A CZK | stage0 | settle0 | freeze C all | stage1 | show B CZK | pay A B 1 CZK order r 0 | cancel 1 \
         | pay A B 1 CZK order r 0 | settle0 | stage0 | show A CZK",
        "applied | 30 | applied | refused 0 payout_not_committed | applied | refused 2 account_frozen | 100 \
         | refused 0 order_pending | applied | applied | applied | refused 0 payout_cancelled | 99",
    );
    check("burn 31 CZK A | payout all", "applied | refused 0 short");
    check(
        "payout all | stage1 | at +50000 stage0 | settle1 | by E cancel 1 | show A CZK",
        "applied | applied | refused 0 payout_expired | applied | applied | 100",
    );
}

#[test]
fn nothing_keeps_a_committed_payout_from_being_paid_in_full() {
    check(
        "payout all | stage0 | stage1 | cancel 1 | burn 100 CZK C; close C | freeze C all; keys A A2 \
         | at +90000000 by A2 pay A B 1 CZK order r 64 | freeze A all | settle0 | unfreeze A | settle0 | settle1 | settle1 \
         | show B CZK | show C CZK",
        "applied | applied | applied | refused 0 payout_final | refused 1 account_has_incoming_payouts | applied \
         | refused 0 order_pending | applied | refused 0 account_frozen | applied | applied | applied \
         | refused 0 payout_chunk_repeated | 165 | 105",
    );
}

#[test]
fn a_later_payout_keeps_the_claims_that_it_took_over() {
    check(
        "payout all | stage1 | cancel 1 | payout all | stage1@4 | settle1 | pay A B 1 CZK order r 63",
        "applied | applied | applied | applied | applied | applied | refused 0 order_pending",
    );
}

#[test]
fn the_release_of_a_staged_chunk_is_its_whole_transaction() {
    let state = SCRIPT.history(&expanded("payout all | stage1")).1;
    let found =
        state.iter().filter_map(|(key, value)| Rules::reservation(key, value)).find(|found| found.is_alone).unwrap();
    assert_eq!(Some(found.release), verbs(&["chunk", "1", "1", "settle"]));
    assert_eq!(found.followed_by, ["63", "64", "65"].map(|number| verbs(&["line", number]).unwrap()));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../docs/reference/ledger/effect-digests.md");
    let (each, all) =
        (expanded("payout each | freeze C all | pay1"), expanded("payout all | stage1 | cancel 1 | settle1"));
    check_recorded(SCRIPT, page, &[("payout line by line", &each), ("payout all or nothing", &all)]);
}

#[test]
fn a_restricted_key_is_charged_with_the_whole_payout_when_it_opens_it() {
    let check = |steps: &str, expected: &str| {
        let keys = "grant A app payout 75CZK until 60000; grant A old transfer 75CZK until 60000";
        let steps = format!("unlimited | {keys} | {}", expanded(steps));
        Script { protocol: 5, ..SCRIPT }.check(&steps, &format!(" | applied | {expected}"));
    };
    check(
        "by app payout each | by app payout each total 6 | by app pay0@2 | by E pay1@2 | show A CZK",
        "applied | refused 0 key_daily_limit | applied | applied | 30",
    );
    check("by app payout each total 5 | pay0@2", "applied | refused 0 payout_totals_differ");
    for step in ["by old payout each", "by app payout all", "by app payout each long", "by app pay A B 1 CZK"] {
        check(step, "refused 0 key_not_permitted");
    }
    Script { protocol: 4, ..SCRIPT }.check("grant A app payout 75CZK until 60000", "refused 0 protocol_not_active");
}

#[test]
fn admission_accepts_a_chunk_without_its_lines_only_if_it_is_then_applied() {
    let check = |program: &str, quota: u64, expected: (bool, &str)| {
        for protocol in 3..=syndic_types::protocol::PROTOCOL_NEWEST {
            let program = format!("unlimited | {}", expanded(program));
            let (is_acceptable, printed) = Script { protocol, ..SCRIPT }.admit_last(&program, quota);
            let outcome = printed.split(" but ").next().unwrap();
            assert_eq!((is_acceptable, outcome), expected, "protocol {protocol}: {program}");
        }
    };
    let ample = 1_000_000;
    check("payout each | pay0", ample, (true, "applied"));
    check("payout each | pay A B 100 CZK | pay0", ample, (true, "applied"));
    check("payout each | pay0 | pay0", ample, (false, "refused 0 payout_chunk_repeated"));
    check(
        "payout each | chunk 1 1 pay; line 63; line 64 6; line 65",
        ample,
        (false, "refused 0 payout_lines_not_signed"),
    );
    check("payout each total 69 | pay0 | pay1", ample, (false, "refused 0 payout_totals_differ"));
    check("payout all | stage0", ample, (false, "applied"));
    check("payout each | pay0", 50, (false, "refused 63 state_full"));
}
