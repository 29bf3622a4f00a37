//! The checkers notice a ledger that goes wrong with codes, staff, requests, files and dates.
//!
//! Each case runs twice. On the real ledger it has no finding. The second time, the state is changed unobserved just before
//! the last transaction, so that the ledger behaves as if it lacked a rule.

use super::delegation::{appoint_officers, approve, execution, grant, key_for, officers, request, submit};
use super::run::Run;
use super::scenes::{Cue, send};
use super::*;
use syndic_types::offer::{Leg, Offer};

const UNAUTHORISED: &str = "an instruction lacked authority";
const BEYOND_MAXIMUM: &str = "a debit beyond the signed maximum";
const UNTIL: Timestamp = Timestamp::new(START + 60_000);

/// Plays some cues, and then the last one, before which the second run plants the fault.
#[track_caller]
fn check(cues: &[Cue], last: &Cue, fault: impl Fn(&mut Ledger), expected: &str) {
    for is_faulty in [false, true] {
        let (dice, findings, mut coverage) = (Dice::new(0), Rc::new(Findings::default()), Coverage::default());
        let genesis = run::genesis(DAY, PROTOCOL_NEWEST);
        let mut run = Run::new(&genesis, &findings, &mut coverage);
        for cue in cues {
            if let Cue::Until(time) = cue {
                run.ledger.now = *time;
                continue;
            }
            let (before, sent) = (run.ledger.clone(), transact(&dice, &mut run.ledger, cue));
            assert_eq!(sent.refusal(), None, "{:?}", sent.all);
            run.observe(&before, &sent);
        }
        let before = run.ledger.clone();
        if is_faulty {
            fault(&mut run.ledger);
        }
        let sent = transact(&dice, &mut run.ledger, last);
        run.observe(&before, &sent);
        stranding::check_wind_down(&run.ledger);
        if is_faulty {
            let (kinds, refusal) = (findings.kinds(), sent.refusal());
            assert!(kinds.iter().any(|kind| kind.starts_with(expected)), "found {kinds:?}; the refusal is {refusal:?}");
        } else {
            findings.assert_none(|_| true);
        }
    }
}

fn transact(dice: &Dice, ledger: &mut Ledger, cue: &Cue) -> Sent {
    let all = match cue {
        Cue::Signed(all, signers) => return ledger.send_signed(all.clone(), signers.clone()),
        Cue::Send(all) => all.clone(),
        Cue::Generate(generator) => generator(dice, ledger),
        _ => unreachable!("the cue is not one transaction"),
    };
    ledger.send(all)
}

/// The fault of a ledger that behaves as if a further transaction had been sent.
fn as_if(cue: Cue) -> impl Fn(&mut Ledger) {
    move |ledger: &mut Ledger| assert_eq!(transact(&Dice::new(0), ledger, &cue).refusal(), None)
}

/// The fault of a ledger that loses some entries.
fn forgets(is_lost: fn(StateKey) -> bool) -> impl Fn(&mut Ledger) {
    move |ledger: &mut Ledger| ledger.tamper(|key, _| !is_lost(key))
}

/// The fault of a ledger that changes some values.
fn alters(change: fn(&mut StateValue)) -> impl Fn(&mut Ledger) {
    move |ledger: &mut Ledger| {
        ledger.tamper(|_, value| {
            change(value);
            true
        });
    }
}

/// It needs two of its three keys.
fn payer() -> AccountId {
    account(1)
}

fn payment(amount: u64) -> Any {
    pay(payer(), account(3), asset(EUR), Amount::new(amount))
}

fn freeze(account: AccountId) -> Cue {
    send(Any::AccountFreeze { account, grade: FreezeGrade::HoldAll, reason: text("") })
}

/// After some cues the payer changes its keys, and takes the first ones again.
fn with_new_keys(cues: Vec<Cue>) -> Vec<Cue> {
    let changes =
        [3, 0].map(|generation| send(Any::AccountSetKeys { account: payer(), keys: account_keys(1, generation) }));
    cues.into_iter().chain(changes).collect()
}

fn is_key_change(key: StateKey) -> bool {
    matches!(key, StateKey::Authority(authority::Key::KeyChanges(_)))
}

fn granted(permission: Permission, limit: u64, until: Timestamp) -> Cue {
    let limits = [restricted_key::Limit { asset: asset(EUR), amount: Amount::new(limit) }];
    send(grant(restricted_key::Key { owner: Actor::Account(payer()), key: key(110) }, permission, &limits, "", until))
}

fn by_key(amount: u64) -> Cue {
    Cue::Signed(vec![payment(amount)], vec![key(110)])
}

/// A request that some keys have approved, and its execution.
fn approved(owner: Actor, any: Any, by: &[PublicKey]) -> (Vec<Cue>, Cue, approvals::Terms) {
    let terms = request(owner, 1, &[any], UNTIL).unwrap();
    let mut cues = vec![appoint_officers(owner, UNTIL), submit(&terms, by[0])];
    cues.extend(by.iter().map(|key| approve(&terms, *key)));
    (cues, Cue::Send(execution(&terms)), terms)
}

/// A payout of 11 lines in favour of account 0.
fn header(mode: payout::Mode) -> payout::Header {
    use super::super::payout::{chunk_roots, lines_of};
    let (salt, count, from) = ([0; 16], 11, Timestamp::new(START));
    let root = syndic_types::receipt_tree::receipts_root(&chunk_roots(&salt, &lines_of(payer(), salt, count)));
    let totals = list([(asset(EUR), Amount::new(11))]);
    payout::Header { payer: payer(), run: text("run"), root, salt, count, totals, from, until: UNTIL, mode }
}

fn file(mode: payout::Mode) -> Vec<Cue> {
    vec![send(payout::Instruction::Prepare { header: header(mode), by: key(9) }), Cue::Generate(orders::store)]
}

fn released(mode: payout::Mode) -> Vec<Cue> {
    [file(mode), vec![Cue::Generate(orders::release)]].concat()
}

#[test]
fn a_code_that_pays_twice_too_much_or_too_late_is_found() {
    let code = || granted(Permission::PayOnce, 10, UNTIL);
    let unused = alters(|value| {
        if let StateValue::RestrictedKey(state) = value {
            state.spent = List::new();
        }
    });
    check(&[code(), by_key(1)], &by_key(1), unused, BEYOND_MAXIMUM);
    let twice = Cue::Signed(vec![payment(1), payment(1)], vec![key(110)]);
    check(&[code()], &twice, as_if(granted(Permission::Transfer, 10, UNTIL)), "a payment code signed twice");
    check(&[code()], &by_key(11), as_if(granted(Permission::PayOnce, 11, UNTIL)), "a restricted key exceeded");
    let longer = granted(Permission::PayOnce, 10, UNTIL.saturating_add(1));
    check(&[code(), Cue::Until(UNTIL.get())], &by_key(1), as_if(longer), BEYOND_MAXIMUM);
    check(&with_new_keys(vec![code()]), &by_key(1), forgets(is_key_change), BEYOND_MAXIMUM);
}

#[test]
fn a_key_beyond_its_daily_limit_or_its_permission_is_found() {
    let spender = || granted(Permission::Transfer, 10, UNTIL);
    check(&[spender(), by_key(6)], &by_key(5), as_if(spender()), "a restricted key exceeded");
    check(&[granted(Permission::Officer, 10, UNTIL)], &by_key(5), as_if(spender()), UNAUTHORISED);
}

#[test]
fn staff_who_exceed_their_role_are_found() {
    let (owner, issue) = (Actor::Institution(institution(0)), || mint(payer(), asset(EUR), 5));
    let (cues, last, terms) = approved(owner, issue(), &officers()[..1]);
    check(&cues, &last, as_if(approve(&terms, key(100))), UNAUTHORISED);
    let (mut cues, last, _) = approved(owner, issue(), &officers());
    cues.push(send(restricted_key::Instruction::Revoke(restricted_key::Key { owner, key: officers()[1] })));
    check(&cues, &last, as_if(appoint_officers(owner, UNTIL)), UNAUTHORISED);

    let teller = restricted_key::Key { owner, key: key_for(Permission::Teller) };
    let cues = [send(grant(teller, Permission::Teller, &[], "", UNTIL)), freeze(payer())];
    let lower = Any::AccountFreeze { account: payer(), grade: FreezeGrade::HoldNew, reason: text("") };
    let thaw = as_if(send(Any::AccountUnfreeze { account: payer() }));
    check(&cues, &Cue::Signed(vec![lower], vec![teller.key]), thaw, UNAUTHORISED);
}

#[test]
fn a_request_that_executes_unapproved_twice_or_under_new_keys_is_found() {
    let (cues, last, terms) = approved(Actor::Account(payer()), payment(5), &[key(9)]);
    check(&cues, &last, as_if(approve(&terms, key(10))), BEYOND_MAXIMUM);
    let (mut cues, last, _) = approved(Actor::Account(payer()), payment(5), &[key(9), key(10)]);
    check(&with_new_keys(cues.clone()), &last, forgets(is_key_change), BEYOND_MAXIMUM);
    cues.push(last.clone());
    let waiting = alters(|value| {
        if let StateValue::Approvals(state) = value {
            state.status = approvals::Status::Approved(state.submitted);
        }
    });
    check(&cues, &last, waiting, BEYOND_MAXIMUM);
}

#[test]
fn a_file_that_pays_unreleased_or_under_new_keys_is_found() {
    let (mode, chunk, release) =
        (payout::Mode::LineByLine, Cue::Generate(orders::run_chunk), Cue::Generate(orders::release));
    check(&file(mode), &chunk, as_if(release.clone()), BEYOND_MAXIMUM);
    check(&with_new_keys(file(mode)), &release, forgets(is_key_change), "a file was released that had ended");
    check(&with_new_keys(released(mode)), &chunk, forgets(is_key_change), "a chunk ran without its payer's consent");
}

#[test]
fn a_dated_order_that_pays_early_or_while_suspended_is_found() {
    let order = standing_order::StandingOrderId { payer: payer(), reference: text("rent") };
    let dates = [Timestamp::new(START), UNTIL];
    let terms = orders::dated_terms(account(3), asset(EUR), &dates);
    let [first, second] = [1, 2].map(|number| {
        send(standing_order::Instruction {
            order: order.clone(),
            action: standing_order::Action::Run(number, terms.clone()),
        })
    });
    let create = send(payment_order::Instruction::CreateDated { order, terms, dates: list(dates) });
    let early = alters(|value| {
        if let StateValue::PaymentOrder(state) = value
            && let payment_order::State::Dated(dated) = &mut **state
        {
            dated.dates = list([START, START + 1].map(Timestamp::new));
        }
    });
    check(&[create.clone(), first.clone(), Cue::Until(START + 1)], &second, early, "a standing order ran when no");
    let cues = [create, send(authority::Instruction::Suspend { account: payer() })];
    check(&cues, &first, forgets(|key| matches!(key, StateKey::Authority(_))), BEYOND_MAXIMUM);
}

#[test]
fn a_code_a_request_or_a_file_that_passes_a_freeze_is_found() {
    let (request, execute, _) = approved(Actor::Account(payer()), payment(5), &officers());
    for (mut cues, last) in [
        (vec![granted(Permission::PayOnce, 10, UNTIL)], by_key(5)),
        (request, execute),
        (released(payout::Mode::LineByLine), Cue::Generate(orders::run_chunk)),
    ] {
        cues.push(freeze(payer()));
        check(&cues, &last, as_if(send(Any::AccountUnfreeze { account: payer() })), "frozen units left an account");
    }
}

#[test]
fn a_file_that_strands_its_funds_or_stages_an_unpayable_line_is_found() {
    let mut cues = released(payout::Mode::AllOrNothing);
    let lost = forgets(|key| matches!(key, StateKey::Payout(payout::Key::Payout(_))));
    check(&cues, &Cue::Generate(orders::cancel), lost, "units stay reserved");
    cues.push(freeze(account(0)));
    let thaw = as_if(send(Any::AccountUnfreeze { account: account(0) }));
    check(&cues, &Cue::Generate(orders::run_chunk), thaw, "a line was staged whose payee cannot be paid");
}

#[test]
fn half_an_exchange_of_an_approved_offer_is_found() {
    let leg = |number: u64| Leg { asset: asset(number), amount: Amount::new(2) };
    let (give, want) = (list([leg(USD)]), list([leg(EUR)]));
    let offer = Offer { from: payer(), give, want, to: None, is_divisible: false, until: UNTIL, note: text("") };
    let (mut cues, execute, _) =
        approved(Actor::Account(payer()), Any::OfferCreate(Box::new(offer)), &[key(9), key(10)]);
    cues.extend([execute, send(mint(account(3), asset(VOU), 2))]);
    let take = Cue::Generate(|_, ledger| {
        vec![Any::OfferTake { offer: generators::open_offers(ledger)[0].0, by: account(3), pay: None }]
    });
    let other_price = alters(|value| {
        if let StateValue::Offer(state) = value {
            state.offer.want = list([Leg { asset: asset(VOU), amount: Amount::new(2) }]);
        }
    });
    check(&cues, &take, other_price, "one side paid and the other did not");
}

#[test]
fn a_payment_by_code_that_cannot_be_returned_is_found() {
    let no_retention = alters(|value| {
        if let StateValue::Parameters(state) = value {
            state.parameters.order_retention = 0;
        }
    });
    check(&[granted(Permission::PayOnce, 10, UNTIL)], &by_key(5), no_retention, "a return is refused");
}

#[test]
fn a_request_that_takes_the_code_of_another_bank_is_found() {
    let [first, second] = [1, 0].map(|number| Actor::Institution(institution(number)));
    let add =
        |owner: Actor| Any::from(alias::Instruction { owner, alias: text("37040044"), action: alias::Action::Add });
    let (mut cues, last, _) = approved(second, add(second), &[key(100)]);
    cues.push(send(add(first)));
    check(&cues, &last, forgets(|key| matches!(key, StateKey::Alias(_))), "a bank code was registered by a second");
}

/// Plays a program that delegates while it replaces keys. The delegation outlives the keys in protocol 4, and no longer.
#[track_caller]
fn check_ended(cues: &[Cue]) {
    let found = |protocol: u32| {
        let (dice, findings, mut coverage) = (Dice::new(0), Rc::new(Findings::default()), Coverage::default());
        let genesis = run::genesis(DAY, protocol);
        let mut run = Run::new(&genesis, &findings, &mut coverage);
        for cue in cues {
            let (before, sent) = (run.ledger.clone(), transact(&dice, &mut run.ledger, cue));
            run.observe(&before, &sent);
        }
        findings.kinds()
    };
    assert!(found(4).iter().any(|kind| kind == UNAUTHORISED));
    assert_eq!(found(PROTOCOL_NEWEST), Vec::<String>::new());
}

#[test]
fn replaced_keys_of_an_account_grant_nothing_that_lasts() {
    let Cue::Send(mut all) = granted(Permission::Transfer, 10, UNTIL) else { unreachable!() };
    all.insert(0, Any::AccountSetKeys { account: payer(), keys: account_keys(1, 3) });
    check_ended(&[Cue::Send(all), by_key(5)]);
}

#[test]
fn replaced_operator_keys_appoint_no_officers() {
    let by = institution(0);
    let changes = list([Change::SetOperatorKeys { institution: by, operator: key_set(1, &[96]) }]);
    let (mut cues, execute, _) = approved(Actor::Institution(by), mint(payer(), asset(EUR), 5), &officers());
    let Cue::Send(grants) = &mut cues[0] else { unreachable!() };
    grants.insert(0, Any::Vote { by, proposal: syndic_types::governance::ProposalNumber(1), approves: true });
    cues.insert(0, send(Any::Propose { by: institution(1), changes, reason: text("") }));
    cues.push(execute);
    check_ended(&cues);
}

#[test]
fn replaced_keys_begin_no_payout_file_or_request() {
    let (header, by) = (header(payout::Mode::LineByLine), key(9));
    let terms = request(Actor::Account(payer()), 1, &[payment(5)], UNTIL).unwrap();
    for any in [
        Any::from(payout::Instruction::Open(header.clone())),
        Any::from(payout::Instruction::Prepare { header, by }),
        Any::from(approvals::Instruction::Submit { terms, by }),
    ] {
        let all = [Any::AccountSetKeys { account: payer(), keys: account_keys(1, 3) }, any];
        let refusal = |protocol: u32| Ledger::new(&run::genesis(DAY, protocol), protocol, &Rc::default()).refusal(&all);
        assert_eq!([4, PROTOCOL_NEWEST].map(refusal), [None, Some("unauthorised")], "{all:?}");
    }
}
