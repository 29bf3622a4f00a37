use super::*;
use syndic_types::account::AccountId;
use syndic_types::hash::Digest;
use syndic_types::instruction::PaymentId;
use syndic_types::transaction::TransactionId;

fn auction(number: u8) -> Held {
    StateKey::Auction(PaymentId { transaction: TransactionId(Digest::ZERO), instruction: number })
}

#[test]
fn what_was_refused_together_is_tried_in_fewer_and_then_alone() {
    let own: InstitutionCode = "AB".parse().unwrap();
    let overdue = ExpiryIndex::default();
    (0..100).for_each(|number| overdue.lock().set(auction(number), Some((Timestamp::new(1_000), own))));
    let sizes = |now: u64| overdue.due(own, Timestamp::new(now)).iter().map(Vec::len).collect::<Vec<_>>();
    let nothing: [usize; 0] = [];
    assert_eq!(sizes(999), nothing);
    assert_eq!(sizes(1_000), [64, 36]);
    assert_eq!(sizes(1_001), nothing);
    // Many at once fill the node's queues: that is no reason to send them one by one.
    overdue.were_not_sent(&(0..100).map(auction).collect::<Vec<_>>());
    assert_eq!(sizes(1_001), [64, 36]);
    // However many wait, what is new goes first.
    overdue.lock().set(auction(100), Some((Timestamp::new(1_000), own)));
    let mut few = vec![1];
    few.extend([SECOND_TIME; 12]);
    few.push(100 % SECOND_TIME);
    assert_eq!(sizes(1_001 + SEND_AGAIN), few);
    assert_eq!(sizes(1_001 + 2 * SEND_AGAIN), [1; AGAIN_AT_ONCE]);
    // One whose end has moved is new again.
    overdue.lock().set(auction(0), Some((Timestamp::new(90_000), own)));
    overdue.lock().set(auction(1), None);
    (2..101).for_each(|number| overdue.lock().set(auction(number), None));
    assert_eq!(sizes(89_999), nothing);
    assert_eq!(sizes(90_000), [1]);
}

#[test]
fn nothing_goes_together_with_sealed_bids() {
    let own: InstitutionCode = "AB".parse().unwrap();
    let overdue = ExpiryIndex::default();
    let sealed = auction;
    for number in 1..=4 {
        let (until, owner) = (Timestamp::new(1_000), AccountId { institution: own, number: 1.into() });
        let (release, is_alone) = (Instruction::AccountClose { account: owner }, number % 2 == 0);
        let reservation = Reservation { is_alone, ..Reservation::at(until, owner, String::new(), release) };
        overdue.lock().put(auction(number), Some(reservation));
    }
    let due = |now: u64| overdue.due(own, Timestamp::new(now));
    assert_eq!(due(1_000), [vec![auction(1), auction(3)], vec![sealed(2)], vec![sealed(4)]]);
    assert_eq!(due(1_000 + SEND_AGAIN), [vec![sealed(2)], vec![sealed(4)], vec![auction(1), auction(3)]]);
}

#[test]
fn others_wait_for_the_node_of_who_set_it_aside() {
    let (own, other): (InstitutionCode, InstitutionCode) = ("AB".parse().unwrap(), "CD".parse().unwrap());
    let overdue = ExpiryIndex::default();
    overdue.lock().set(auction(1), Some((Timestamp::new(1_000), own)));
    overdue.lock().set(auction(2), Some((Timestamp::new(2_000), other)));
    let due = |now: u64| overdue.due(own, Timestamp::new(now)).concat();
    assert_eq!(due(2_000), [auction(1)]);
    overdue.lock().set(auction(1), None);
    assert_eq!(due(1_999 + OTHERS_AFTER), []);
    assert_eq!(due(2_000 + OTHERS_AFTER), [auction(2)]);
}

#[test]
fn a_change_of_what_is_watched_is_tried_at_once_and_later_and_keeps_the_deadline() {
    let (own, other): (InstitutionCode, InstitutionCode) = ("AB".parse().unwrap(), "CD".parse().unwrap());
    let (overdue, owner) = (ExpiryIndex::default(), AccountId { institution: own, number: 1.into() });
    let open =
        Reservation::at(Timestamp::new(900_000), owner, String::new(), Instruction::AccountClose { account: owner });
    overdue.lock().put(auction(1), Some(Reservation { watches: vec![StateKey::Roster], ..open }));
    let due = |by, now: u64| overdue.due(by, Timestamp::new(now)).concat();
    assert_eq!((due(own, 1), due(own, 2)), (vec![auction(1)], vec![]));
    overdue.executed(&BTreeMap::from([(StateKey::Chain, None)]));
    assert_eq!(due(own, 3), []);
    overdue.executed(&BTreeMap::from([(StateKey::Roster, None)]));
    assert_eq!((due(other, 4), due(other, 4 + OTHERS_AFTER)), (vec![], vec![auction(1)]));
    assert_eq!((due(own, 899_999), due(own, 900_000)), (vec![], vec![auction(1)]));
    overdue.lock().put(auction(1), None);
    assert!(overdue.lock().watchers.is_empty());
}

#[test]
fn an_institution_with_too_many_reservations_displaces_only_its_own_latest() {
    let overdue = ExpiryIndex::of(6);
    let put = |number: u8, institution: &str, until| {
        let owner = AccountId { institution: institution.parse().unwrap(), number: 1.into() };
        let release = Instruction::AccountClose { account: owner };
        overdue
            .lock()
            .put(auction(number), Some(Reservation::at(Timestamp::new(until), owner, String::new(), release)));
    };
    (0..2).for_each(|number| put(number, "AB", 9_000));
    (10..100).for_each(|number| put(number, "CD", 1_000 - u64::from(number)));
    let open = overdue.lock();
    assert_eq!(open.places.keys().copied().collect::<Vec<_>>(), [0, 1, 96, 97, 98, 99].map(auction));
    assert_eq!((open.releases.len(), open.parties.len(), open.new.len()), (6, 6, 6));
}

#[tokio::test]
async fn reservations_that_do_not_fit_are_listed_from_the_state_and_taken_in_as_others_end() {
    use crate::testing::{TestNode, account, key};
    use syndic_types::codec::Text;
    use syndic_types::families::gift::{Gift, GiftDivision};
    use syndic_types::numbers::Amount;
    let node = TestNode::new().await;
    let (store, now) = (&node.shared.store, crate::process::clock::now());
    let run = |instruction, at: Timestamp| {
        let signed = node.sign(instruction, at.saturating_add(60_000));
        node.execute(vec![signed.verify(node.shared.chain).unwrap()], at);
    };
    for number in 1..=5 {
        let gift = Gift {
            from: account(1),
            asset: "CZK".parse().unwrap(),
            amount: Amount::new(1),
            shares: 1,
            division: GiftDivision::Equal,
            key: key(number).public(),
            until: now.saturating_add(10_000 + 1_000 * u64::from(number)),
            note: Text::default(),
        };
        run(Instruction::GiftCreate(Box::new(gift)), now.saturating_add(number.into()));
    }
    let (small, whole) = (ExpiryIndex::of(2), ExpiryIndex::read(store).unwrap());
    small.refill(store, || false).unwrap();
    assert!(whole.is_complete() && !small.is_complete());
    let pages = |overdue: &ExpiryIndex| {
        let first = overdue.of_account(store, account(1), None, 3).unwrap();
        (overdue.of_account(store, account(1), first.1, 3).unwrap(), first)
    };
    let ((second, end), (first, _)) = pages(&whole);
    assert_eq!((first.len(), second.len(), end), (3, 2, None));
    assert_eq!(pages(&small), pages(&whole));

    let mut released = Vec::new();
    for round in 1..=3 {
        let at = now.saturating_add(100_000 * round);
        for held in small.due(account(1).institution, at).concat() {
            released.push(small.lock().places[&held].0.0.since(now) / 1_000);
            run(small.releases(&[held]).remove(0), at.saturating_add(released.len() as u64));
            small.executed(&BTreeMap::from([(held, store.state(&held).unwrap())]));
        }
        small.refill(store, || false).unwrap();
    }
    assert_eq!(released, [11, 12, 13, 14, 15]);
    assert!(small.is_complete());
}
