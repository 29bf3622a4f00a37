//! The outcome of a checkout at the public listener.

use super::*;
use syndic_types::families::checkout::{self, Kind};
use syndic_types::numbers::Timestamp;
use syndic_types::request::PaymentRequest;

fn request_until(until: Timestamp) -> Instruction {
    Instruction::RequestCreate(Box::new(PaymentRequest {
        to: account(3),
        asset: "CZK".parse().unwrap(),
        amount: Some(Amount::new(5)),
        from: None,
        times: Some(1),
        until,
        reference: Default::default(),
        note: Default::default(),
    }))
}

/// Account 3 asks for a payment with a key that can only request and read. Gives the request's id.
async fn create(doors: &mut Doors, lasts: u64) -> (String, Timestamp) {
    let (payee, owner) = (account(3), Actor::Account(account(3)));
    let permissions = List::try_from(vec![Permission::Read, Permission::Request]).unwrap();
    apply(&mut doors.world, &[9], vec![grant(owner, SHOP, Terms { permissions, ..terms(Permission::Read, "") })]).await;
    let until = clock::now().saturating_add(lasts);
    let request = request_until(until);
    let offer = checkout::Instruction::Offer {
        payee,
        kind: Kind::Payment,
        return_url: "https://shop.example".parse().unwrap(),
    };
    apply(&mut doors.world, &[SHOP], vec![claim(owner, "17"), request, offer.into()]).await;
    let (_, list) =
        read(doors, Some((payee.to_string().as_str(), SHOP)), &format!("/v1/checkouts?account={payee}")).await;
    (list["checkouts"][0]["request"].as_str().unwrap().to_owned(), until)
}

#[tokio::test]
async fn only_the_parties_learn_the_payer_of_a_checkout() {
    let mut doors = Doors::new("").await;
    let (id, _) = create(&mut doors, 60_000).await;
    let pay = Instruction::RequestPay { request: id.parse().unwrap(), by: account(1), amount: Amount::new(5) };
    apply(&mut doors.world, &[9], vec![pay]).await;
    let [payer, stranger, shop] = [1, 2, 3].map(|number| account(number).to_string());
    let readers =
        [(None, false), (Some((&*stranger, 8)), false), (Some((&*payer, 9)), true), (Some((&*shop, SHOP)), true)];
    for (reader, is_party) in readers {
        let (_, found) = read(&doors, reader, &format!("/v1/checkouts/{}", id.trim_end_matches(":1"))).await;
        assert_eq!(found["status"], "done", "{found}");
        assert_eq!(found["link"], format!("{PUBLIC_URL}/checkout#pay={id}"));
        let (_, request) = read(&doors, reader, &format!("/v1/requests/{id}")).await;
        assert_eq!([found["payer"] == payer, found["payment"].is_string(), request["paid_by"] == payer], [is_party; 3]);
    }
}

#[tokio::test]
async fn the_pages_of_a_list_have_each_checkout_once() {
    let mut doors = Doors::new("").await;
    create(&mut doors, 60_000).await;
    for lasts in [61_000, 62_000] {
        apply(&mut doors.world, &[SHOP], vec![request_until(clock::now().saturating_add(lasts))]).await;
    }
    let shop = account(3).to_string();
    let (reader, path) = (Some((shop.as_str(), SHOP)), format!("/v1/checkouts?account={shop}"));
    let (_, all) = read(&doors, reader, &path).await;
    let (_, first) = read(&doors, reader, &format!("{path}&limit=2")).await;
    let (_, last) = read(&doors, reader, &format!("{path}&limit=1&after={}", first["next"].as_str().unwrap())).await;
    let paged: Vec<_> =
        [&first, &last].into_iter().flat_map(|page| page["checkouts"].as_array().unwrap().clone()).collect();
    assert_eq!((paged.len(), &paged), (3, all["checkouts"].as_array().unwrap()));
    assert!(all["next"].is_null() && last["next"].is_null());
    assert_eq!(read(&doors, reader, &format!("{path}&after=7")).await.1["field"], "after");
}

#[tokio::test]
async fn a_request_expires_by_a_block_and_not_by_the_clock() {
    let mut doors = Doors::new("").await;
    let (id, until) = create(&mut doors, 3_000).await;
    tokio::time::sleep(Duration::from_millis(until.since(clock::now()) + 20)).await;
    for statuses in [["open", "open"], ["expired", "over"]] {
        for (route, status) in ["checkouts", "requests"].into_iter().zip(statuses) {
            assert_eq!(read(&doors, None, &format!("/v1/{route}/{id}")).await.1["status"], status);
        }
        doors.world.step();
    }
}
