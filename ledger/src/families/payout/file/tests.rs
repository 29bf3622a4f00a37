use super::super::checks::files_keep_their_lines;
use super::*;
use crate::testing::{
    Script, World, account, actor, after, amount, asset, check_recorded, invariant_holds, key, payment_of_step,
};
use syndic_types::families::approvals;
use syndic_types::families::payout::{CHUNK_LINES, leaves};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Instruction as AnyInstruction, Order};
use syndic_types::parties::NamesParties;
use syndic_types::receipt_tree::{ReceiptPath, receipts_root};

/// In each file of [`header`], A pays 1 PTS a line to B, but line 64 to C. The second transaction of a program prepares it:
/// `prepare NAME KEY`. Then follow `store NAME INDEX`, `release NAME` and `cancel`; `ask NAME` and `agree NAME` submit and
/// approve the release.
const SCRIPT: Script = Script { protocol: 4, verbs };
const FUNDS: &str = "mint 5000 PTS A";
const SALT: [u8; 16] = [7; 16];

fn line(number: usize) -> Line {
    Line {
        payer: account("A"),
        payee: account(if number == 64 { "C" } else { "B" }),
        asset: asset("PTS"),
        amount: amount("1"),
        order: Order { run: "r".parse().unwrap(), id: number.to_string().parse().unwrap() },
        end_to_end_id: None,
        remittance: None,
    }
}

fn lines(name: &str) -> Vec<Line> {
    (0..if name == "large" { 2500 } else { 130 }).map(line).collect()
}

fn roots(lines: &[Line]) -> Vec<Digest> {
    (0..).zip(lines.chunks(CHUNK_LINES)).map(|(index, own)| receipts_root(&leaves(&SALT, index, own.iter()))).collect()
}

/// `each` and `all` have three chunks, due from +20000 until +50000. `large` has forty, and `long` is all or nothing, from
/// +100000 for nine days. `understated` has too small a total.
fn header(name: &str) -> Header {
    let lines = lines(name);
    let (from, until) = if matches!(name, "large" | "long") { ("100000", "9d") } else { ("20000", "50000") };
    let total = lines.len() - usize::from(name == "understated");
    Header {
        payer: account("A"),
        run: "r".parse().unwrap(),
        root: receipts_root(&roots(&lines)),
        salt: SALT,
        count: u32::try_from(lines.len()).unwrap(),
        totals: listed([(asset("PTS"), amount(&total.to_string()))]),
        from: after(from),
        until: after(until),
        mode: if matches!(name, "all" | "long") { Mode::AllOrNothing } else { Mode::LineByLine },
    }
}

fn verbs(words: &[&str]) -> Option<AnyInstruction> {
    let id = || PayoutId { payer: account("A"), opened: payment_of_step("2") };
    let chunk = |name: &str, index: &str| {
        let (all, index) = (lines(name), index.parse::<usize>().unwrap());
        let own = all.chunks(CHUNK_LINES).nth(index).unwrap().to_vec();
        FileChunk { payout: id(), path: ReceiptPath::all(&roots(&all)).remove(index), lines: listed(own) }
    };
    let release = |name: &str| Instruction::Release { payout: id(), header: header(name) };
    let terms = |name: &str| approvals::Terms {
        owner: actor("A"),
        reference: name.parse().unwrap(),
        note: "".parse().unwrap(),
        instructions: approvals::Terms::encode_instructions(&[release(name).into()]).unwrap(),
        expires: after("50000"),
    };
    let instruction = match *words {
        ["prepare", name, by] => Instruction::Prepare { header: header(name), by: key(by) },
        ["store", name, index] => Instruction::Store(chunk(name, index)),
        ["forge", name, index] => {
            let signed = chunk(name, index);
            let lines = listed(signed.lines.iter().map(|line| Line { payee: account("C"), ..line.clone() }));
            Instruction::Store(FileChunk { lines, ..signed })
        }
        ["release", name] => release(name),
        ["cancel"] => Instruction::Cancel(id()),
        ["last", "chunk"] => Instruction::Chunk(Chunk { payout: id(), path: chunk("each", "2").path, step: Step::Pay }),
        ["line", number] => Instruction::Line(line(number.parse().unwrap())),
        ["ask", name] => return Some(approvals::Instruction::Submit { terms: terms(name), by: key("A") }.into()),
        ["agree", name] => {
            return Some(approvals::Instruction::Approve { terms: terms(name), keys: listed([key("A")]) }.into());
        }
        _ => return None,
    };
    Some(instruction.into())
}

/// Pays the last chunk of `each`.
const LAST: &str = "by E last chunk; line 126; line 127; line 128; line 129";

fn stored_file(name: &str) -> String {
    let chunks = (0..header(name).chunks()).rev().map(|index| format!(" | by E store {name} {index}"));
    format!("{FUNDS} | prepare {name} A{}", chunks.collect::<String>())
}

fn released(name: &str) -> String {
    format!("{} | release {name}", stored_file(name))
}

fn file_in(world: &World) -> File {
    let id = PayoutId { payer: account("A"), opened: payment_of_step("2") };
    file_of(&mut Overlay::new(world), id).unwrap().unwrap()
}

#[test]
fn a_prepared_file_pays_nothing_and_gives_nodes_nothing_to_do() {
    SCRIPT.play(&stored_file("each")).play(&format!(
        "show due => none | wait 20000 | {LAST} => no_payout | by B release each => unauthorised
         release all => payout_header_differs | at +50000 release each => payout_expired | show history B => []"
    ));
    let named = verbs(&["store", "each", "0"]).unwrap().named_parties();
    assert_eq!(Vec::from_iter(named), [actor("A")], "no payee sees a stored line");
    Script { protocol: 3, ..SCRIPT }.check("prepare each A", "refused 0 protocol_not_active");
}

#[test]
fn only_the_whole_file_of_the_header_can_be_released() {
    SCRIPT.play(&format!(
        "{FUNDS} | prepare each A | forge each 0 => payout_lines_not_signed | store each 0
         store each 0 => payout_chunk_stored | store each 2 | release each => payout_not_stored | store each 1
         release each | release each => payout_released"
    ));
    SCRIPT.play(&format!(
        "{FUNDS} | prepare understated A | store understated 0 | store understated 1
         store understated 2 => payout_totals_differ | release understated => payout_not_stored"
    ));
    SCRIPT.play("room 1039 | prepare each A => payout_too_many_lines | room 1040 | prepare each A");
}

#[test]
fn nodes_run_a_released_file_once_from_its_time_on_and_record_each_outcome() {
    let mut world = SCRIPT.play(&released("each"));
    world.play(&format!(
        "show due => 20000 | nodes | show PTS of B => 0 | pay A B 1 PTS order r 3 | freeze C all
         wait 20000 | {LAST} => payout_chunk_not_due | nodes | show PTS of A B C => 4871 129 0 | show due => none
         {LAST} => payout_chunk_repeated | release each => payout_released | cancel => payout_final"
    ));
    let file = file_in(&world);
    assert_eq!((file.status, file.paid, file.refused), (FileStatus::Completed, 128, 2));
    let key = Key::Stored(payment_of_step("2"), 1);
    let Some(State::Stored(stored)) = Overlay::new(&world).payout(key).unwrap().cloned() else { panic!() };
    let Progress::Ran { refused, .. } = stored.progress else { panic!() };
    assert_eq!(refused.to_vec(), [(1, Failure::Frozen(account("C")))]);
}

#[test]
fn a_large_file_waits_with_one_chunk_and_runs_in_a_few_rounds() {
    let mut world = SCRIPT.play(&released("large"));
    assert_eq!(world.reservations().len(), 2, "the first chunk, and the end of the window");
    world.play("wait 100000 | nodes | show PTS of A => 2500 | show due => none");
}

#[test]
fn an_approval_releases_a_file() {
    SCRIPT
        .play(&stored_file("each"))
        .play("ask each | wait 20000 | nodes | show PTS of A => 5000")
        .play("agree each | nodes | show PTS of A => 4870 | show due => none");
}

#[test]
fn all_or_nothing_reserves_at_the_release_and_runs_for_at_most_a_day() {
    SCRIPT.play(&released("all")).play(
        "show PTS of A => 4870+130 | wait 20000 | nodes | show PTS of B => 0 | cancel => payout_final
         wait 60000 | nodes | show PTS of A B => 4870 129 | show due => none",
    );
    let mut world = SCRIPT.play(&stored_file("long"));
    world.play(
        "freeze C all | at +3d release long | nodes | wait 4d-5000 | nodes | show PTS of A => 4870+130
         wait 4d | nodes | show PTS of A B => 5000 0 | show due => none",
    );
    assert_eq!(file_in(&world).status, FileStatus::Expired);
}

#[test]
fn a_clerk_prepares_and_cancels_until_the_release() {
    let prepared = format!(
        "{FUNDS}; permit A clerk transfer 1PTS; permit A other transfer 1PTS; permit A desk hold 1PTS
         by clerk prepare each clerk | by desk prepare each desk => key_not_permitted
         by B prepare each B => unauthorised | by B prepare each A => unauthorised
         store each 0; store each 1; store each 2 | by clerk release each => key_not_permitted"
    );
    SCRIPT.play(&prepared).play(
        "by other cancel => unauthorised | by B cancel => unauthorised | by clerk cancel
         release each => payout_cancelled | cancel => payout_cancelled",
    );
    SCRIPT.play(&prepared).play(&format!(
        "release each | by clerk cancel => key_not_permitted | by A cancel | show due => none
         wait 20000 | {LAST} => payout_cancelled | release each => payout_cancelled"
    ));
}

#[test]
fn nodes_end_a_file_that_is_void_or_has_expired() {
    SCRIPT.play(&stored_file("each")).play("keys A A2 | by A2 release each => payout_keys_changed");
    let mut void = SCRIPT.play(&released("all"));
    void.play("nodes | keys A A2 | nodes | show due => none | show PTS of A => 5000");
    assert_eq!(file_in(&void).status, FileStatus::Void);
    let mut expired = SCRIPT.play(&released("each"));
    expired.play("wait 50000 | nodes | show due => none | show PTS of A => 5000");
    assert_eq!(file_in(&expired).status, FileStatus::Expired);
}

#[test]
fn a_file_and_its_lines_are_deleted_after_their_retention() {
    let entries = |time: &str| {
        let (_, state) = SCRIPT.history(&format!("{} | at +{time} pay A B 1 CZK", stored_file("each")));
        state.keys().filter(|key| matches!(key, StateKey::Payout(_))).count()
    };
    assert_eq!((entries("35d"), entries("36d")), (4, 0));
}

#[test]
fn the_invariant_and_both_audits_notice_tampering() {
    let forged = |value: &mut StateValue| {
        if let StateValue::Payout(state) = value
            && let State::Stored(stored) = &mut **state
        {
            stored.chunk.lines = listed([line(64)]);
            stored.progress = Progress::Waiting;
        }
    };
    assert!(SCRIPT.play(&released("each")).audit_after(forged).contains("stored chunks"));
    for name in ["each", "all"] {
        assert_eq!(SCRIPT.audit_history(&released(name), |_| {}), Vec::<String>::new());
        assert_eq!(SCRIPT.audit_history(&released(name), forged).len(), 3);
    }

    let (_, state) = SCRIPT.history(&stored_file("each"));
    let (entry, before) = state.iter().find(|(key, _)| matches!(key, StateKey::Payout(Key::Stored(..)))).unwrap();
    let holds = |changed: Option<&StateValue>| {
        invariant_holds(files_keep_their_lines, after("0"), *entry, (Some(before), changed))
    };
    let mut changed = before.clone();
    forged(&mut changed);
    assert!(holds(Some(before)) && !holds(Some(&changed)) && !holds(None));
}

#[test]
fn the_effects_are_the_recorded_ones() {
    let page = include_str!("../../../../../docs/reference/ledger/effect-digests.md");
    check_recorded(SCRIPT, page, &[("stored file", &format!("{} | cancel", released("all")))]);
}
