use super::{Entries, TWO_HOURS};
use crate::audit::HistoryAudit;
use crate::families::{Clock, Histories};
use crate::testing::{self, COMBINED, Script, account, history_of, key, transactions_of};
use std::collections::BTreeMap;
use syndic_types::account::KeySet;
use syndic_types::families::{
    agreement, alias, approval, authority, contract, entitlement, hold, idempotency, kyc, mandate, payout, policy,
    sealed, settlement,
};
use syndic_types::hash::Digest;
use syndic_types::instruction::{Actor, Instruction, PaymentId};
use syndic_types::numbers::{Amount, Height, Timestamp, Weight};
use syndic_types::receipt::{Outcome, Receipt};
use syndic_types::state::{AccountStatus, StateKey, StateValue};
use syndic_types::transaction::TransactionId;

const CLAWABLE: &str = "create GEM BK 0; declare GEM pause claw; mint 50 GEM A";
const SHARES: &str = "create SHR BK 0; declare SHR security; mint 4 SHR A";

fn verbs(words: &[&str]) -> Option<Instruction> {
    match *words {
        ["once", name] => Some(
            idempotency::Instruction::Claim { by: Actor::Account(account(name)), key: "k".parse().unwrap() }.into(),
        ),
        ["sealing", code] => Some(
            sealed::Instruction::Register { institution: code.parse().unwrap(), key: [1; 32], auditor: None }.into(),
        ),
        ["finish", payer, payee] => {
            let hold = hold::HoldId { payer: account(payer), payee: account(payee), reference: "r".parse().unwrap() };
            Some(hold::Instruction { hold, action: hold::Action::Expire }.into())
        }
        _ => (COMBINED.verbs)(words),
    }
}

fn assert_applied(receipts: &[Receipt], program: &str) {
    assert!(
        receipts.iter().all(|receipt| matches!(receipt.outcome, Outcome::Applied { .. })),
        "{program}: {receipts:?}"
    );
}

/// A program gives no finding, and gives one once its state is changed.
fn check(program: &str, tamper: impl Fn(&mut StateValue)) {
    let script = Script { verbs, ..COMBINED };
    assert_applied(&script.history(program).0, program);
    assert_eq!(script.audit_history(program, |_| {}), Vec::<String>::new(), "{program}");
    assert!(!script.audit_history(program, tamper).is_empty(), "nothing is found: {program}");
}

/// Checks a program with a change of each entry of one kind, or of one variant of a family's state.
macro_rules! check {
    ($program:expr, $Kind:ident($state:ident) => $change:expr) => {
        check($program, |value| {
            if let StateValue::$Kind($state) = value {
                $change;
            }
        })
    };
    ($program:expr, $Kind:ident, $pattern:pat => $change:expr) => {
        check($program, |value| {
            if let StateValue::$Kind(state) = value
                && let $pattern = &mut **state
            {
                $change;
            }
        })
    };
}

#[test]
fn accounts_assets_records_and_aliases_are_replayed() {
    check!("pay A B 1 CZK", Account(state) => state.keys = KeySet::single(key("thief")));
    check!("open D | label D shop | close D | keys A A3 | freeze B all", Account(state) => state.status = AccountStatus::Active);
    check!("create GEM BK 0", Asset(state) => state.issuer = "YZ".parse().unwrap());
    check!("freeze A CZK all | freeze B CZK all | unfreeze B CZK", Holding(state) => state.frozen = None);
    check!("freeze A CZK all | abandon CZK A; close A", Holding(state) => state.frozen = None);
    check!("record A one | record A two supersedes one | records A all 3", Record(state) => state.supersedes = None);
    check!("alias A SHOP", Alias, alias::State::Alias(owner) => *owner = Actor::Account(account("B")));
}

#[test]
fn keys_and_consents_are_replayed() {
    check!("at +9d-30000 permit A till transfer 5CZK", RestrictedKey(state) => state.terms.until = Timestamp::MAX);
    check!("recover A new | recover B new | keys B B3", KeyRecovery(state) => state.keys = KeySet::single(key("thief")));
    check!("recover A D | at +4d recovered A", Account(state) => state.keys = KeySet::single(key(state.label.as_str())));
    check!("suspend A | suspend A", Authority, authority::State::Count(count) => *count = 1);
    check!("sealing YZ", Sealed(state) => state.auditor = Some([2; 32]));
    check!("once A", Idempotency(state) => state.transaction = TransactionId(Digest::ZERO));
    check!("open E | identify A 2 passport 1d | consent A E | rely E A passport", Kyc, kyc::State::Check(own) => own.level = 3);
    check!("attest BK rate 7", Attestation(state) => state.value = 8);
}

#[test]
fn governance_and_candidacies_are_replayed() {
    check!("propose YZ stake:BK:2; vote BK 1 yes", Institution(state) => state.stake = Weight::new(2));
    check!("propose YZ admit:NEW:1; vote BK 1 yes", Proposal(state) => state.by = "BK".parse().unwrap());
    check!("stand BK", Institution(state) => state.candidate = None);
}

#[test]
fn refunds_and_returns_are_replayed() {
    let refunded = "pay A B 30 CZK refundable 50000 | refund 5 number 1 | refund 6 number 2";
    check!(refunded, Payment(state) => state.refunded = Amount::new(5));
    check!(refunded, PaymentReturn(state) => state.returned = Amount::new(5));
    check!("pay A B 30 CZK | return B A 30CZK", PaymentReturn(state) => state.returned = Amount::new(1));
}

#[test]
fn gifts_offers_and_auctions_are_replayed() {
    check!("sponsor YZ 2 | give A 30 CZK for 3 until 50000 | claim B | claim new D", Gift(state) => state.claimed = Default::default());
    check!("offer A 10CZK for 5PTS until 50000 | return offer", Offer(state) => state.offer.to = Some(account("C")));
    check!("mint 4 PTS A | auction A 4PTS for 10CZK until 50000 | bid B 12", Auction(state) => state.best = None);
}

#[test]
fn payouts_mandates_and_standing_orders_are_replayed() {
    let staged = "at +9d-30000 payout A B 5CZK all | chunk A B 5CZK stage; line A B 5CZK";
    for program in [staged.to_owned(), format!("{staged} | chunk A B 5CZK settle; line A B 5CZK")] {
        check!(&program, Payout, payout::State::Payout(own) => own.status = payout::Status::Open);
    }
    let collected =
        "mandate A B 5CZK grant | mandate A B 5CZK collect 1 | mandate A B 5CZK collect 2 | mandate A B 5CZK reclaim";
    check!(collected, Mandate, mandate::State::Mandate(own) => own.each = Amount::MAX);
    check!(collected, Mandate, mandate::State::Collection(own) => own.amount = Amount::MAX);
    check!("schedule A B 5CZK 20000 dates 3", StandingOrder(state) => state.next = 2);
}

#[test]
fn agreements_and_contracts_are_replayed() {
    let program = "sign A of A when after:20000 pays A>B:30CZK | at +20000 run";
    check!(program, Agreement, agreement::State::Agreement(own) => own.status = approval::Status::Active);
    let program = "contract upload nothing nothing nothing | contract sign A of A | contract cancel A";
    check!(program, Contract, contract::State::Contract(own) => own.status = approval::Status::Active);
}

#[test]
fn policies_and_distributions_are_replayed() {
    check!(&format!("{CLAWABLE} | pause GEM"), Policy, policy::State::Policy(own) => own.is_paused = false);
    check!("create GEM BK 0; declare GEM list; allow GEM A", Policy, policy::State::Holder(own) => own.is_allowed = false);
    let program = format!("{SHARES} | announce 5CZK 20000 dates 3; limit 30 30 | at +20000 distribute");
    check!(&program, Distribution(state) => state.number = 1);
    check!(&program, Entitlement, entitlement::State::Limits(own) => own.per_date = Amount::MAX);
}

#[test]
fn clearings_and_quotes_are_replayed() {
    let program = "open E | clearing 10000 | join A | join E | owe YZ BK:5 BK:7 | at +30000 cycle 1";
    check!(program, Settlement, settlement::State::Clearing(own) => own.cycle = 1);
    check!(program, Settlement, settlement::State::Member(own) => own.last_number = 0);
    let quoted = |kind: &str| format!("mint 20 PTS B | quote B 1CZK 1PTS limit 10{kind} | send A C 3CZK 3PTS B:PTS");
    check!(&quoted(""), Fx(state) => state.quote.limit = Amount::new(10));
    check!(&quoted(" firm"), FirmQuote(state) => state.reserved = Amount::new(10));
}

#[test]
fn deferred_captures_are_replayed() {
    let deferred = format!("{CLAWABLE} | at +30d-30000 hold A B 5GEM | pause GEM | defer A B 3");
    check!(&deferred, Hold, hold::State::Deferred(_, _, amount) => *amount = Amount::new(5));
    check!(&format!("{deferred} | resume GEM | finish A B"), Hold, hold::State::Hold(own) => own.captured = Amount::ZERO);
}

#[test]
fn reservations_that_a_claw_back_ends_are_replayed() {
    let ended = |reserve: &str| format!("{CLAWABLE} | {reserve} | end GEM A; claw A C 50GEM");
    check!(&ended("at +30d-30000 hold A B 5GEM"), Hold, hold::State::Hold(own) => own.status = hold::Status::Open);
    check!(&ended("give A 5 GEM for 1 until 50000"), Gift(state) => state.left = vec![state.amount].try_into().unwrap());
    check!(&ended("offer A 5GEM for 1CZK until 50000"), Offer(state) => state.left = vec![Amount::new(5)].try_into().unwrap());
}

/// What an audit that knows the time of each block finds after a change of the state, and how many entries it remembered.
fn audited(program: &str, change: impl FnOnce(&mut BTreeMap<StateKey, StateValue>)) -> (usize, usize) {
    fn count<F>(entries: &Entries<F>) -> usize {
        entries.entries.len()
    }
    let ((receipts, mut state), genesis) = (history_of(program), testing::genesis());
    assert_applied(&receipts, program);
    let (mut audit, mut families) = (HistoryAudit::new(&genesis), Histories::default());
    for (receipt, transaction) in receipts.iter().zip(transactions_of(program)) {
        // A step is valid for a minute.
        let now = transaction.valid_until.saturating_sub(60_000);
        audit.begin_block(now);
        assert_eq!(audit.take(Height::ZERO, 0, receipt), []);
        audit.take_instructions(receipt, Some(&transaction.instructions));
        let clock = Clock { now, retention: genesis.parameters.order_retention };
        families.begin_block(clock);
        let id = PaymentId { transaction: receipt.transaction, instruction: 0 };
        families.replay(id, &transaction.instructions[0], &receipt.events, clock);
    }
    change(&mut state);
    let differing = state.iter().filter_map(|(key, value)| audit.compare(key, value)).count();
    let remembered = count(&families.attestation) + count(&families.gift) + count(&families.payment);
    (differing + audit.finish().len(), remembered)
}

#[test]
fn an_entry_that_is_gone_or_unexplained_is_found() {
    let program = "campaign A pause CZK | attest BK rate 7 | give A 30 CZK for 3 until 50000";
    assert_eq!(audited(program, |_| {}).0, 0);
    let kinds: [fn(&StateKey) -> bool; 4] = [
        |key| matches!(key, StateKey::Campaign(_)),
        |key| matches!(key, StateKey::Attestation(_)),
        |key| matches!(key, StateKey::Gift(_)),
        |key| *key == StateKey::Account(account("C")),
    ];
    for is_lost in kinds {
        assert_eq!(audited(program, |state| state.retain(|key, _| !is_lost(key))).0, 1);
    }
    let copied = |state: &mut BTreeMap<StateKey, StateValue>| {
        let value = state[&StateKey::Account(account("A"))].clone();
        state.insert(StateKey::Account(account("D")), value);
    };
    assert_eq!(audited(program, copied).0, 1);
}

#[test]
fn entries_are_forgotten_whether_or_not_the_state_has_deleted_them() {
    let made =
        "attest BK rate 7 | give A 30 CZK for 3 until 50000 | return | pay A B 1 CZK refundable 50000 | pay A B 1 CZK";
    assert_eq!(audited(made, |_| {}), (0, 3));
    for later in [110_000, TWO_HOURS] {
        assert_eq!(audited(&format!("{made} | at +{later} pay A B 1 CZK"), |_| {}), (0, 0));
    }
    let again = format!("{made} | at +110000 attest BK rate 8 | give B 5 CZK for 1 until 150000");
    assert_eq!(audited(&again, |_| {}), (0, 2));
}

#[test]
fn nothing_is_said_of_the_families_where_instructions_are_missing() {
    let (program, genesis) = ("campaign A pause CZK | campaign A resume CZK", testing::genesis());
    let (receipts, state) = history_of(program);
    let mut audit = HistoryAudit::new(&genesis);
    audit.take_instructions(&receipts[0], Some(&transactions_of(program)[0].instructions));
    audit.take_instructions(&receipts[1], None);
    assert_eq!(state.iter().find_map(|(key, value)| audit.compare(key, value)), None);
    assert_eq!(audit.finish(), []);
}
