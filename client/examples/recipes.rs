//! One recipe for each task. They run twice on a test network, and the second run changes nothing.
//!
//! Run it with `syndic-node` on the `PATH`: `cargo run -p syndic-client --example recipes`.

use std::error::Error;
use std::time::Duration;
use syndic_client::signer::Signer;
use syndic_client::tasks::{
    Call, Capture, Collect, GrantMandate, Hold, IssueVoucher, MandateName, OpenAccount, Pay, PayOut, PayoutLine,
    PresentVoucher, RedeemVoucher, Release, Request, ReturnPayment, Split, SplitPart, new_voucher_code,
};
use syndic_client::test_network::TestNetwork;
use syndic_types::account::AccountId;
use syndic_types::asset::AssetCode;

#[tokio::main]
async fn main() -> Result<(), Box<dyn Error>> {
    let network = TestNetwork::start()?;
    // An application stores the code before it presents the voucher.
    let code = new_voucher_code()?;
    let (first, second) = (recipes(&network, &code).await?, recipes(&network, &code).await?);
    assert_eq!(first, second, "the second run changed the balance");
    println!("Alice has {second} DEM after both runs");
    Ok(())
}

/// Returns Alice's balance afterwards.
async fn recipes(network: &TestNetwork, code: &str) -> Result<String, Box<dyn Error>> {
    let client = network.client();
    let (alice, bob, shop) = (network.account("alice")?, network.account("bob")?, network.account("shop")?);
    let operator = network.operator("AB")?;
    let [by_alice, by_bob, by_shop, by_bank]: [[&dyn Signer; 1]; 4] =
        [[&alice.key], [&bob.key], [&shop.key], [&operator]];
    let dem: AssetCode = "DEM".parse()?;

    // Open an account.
    let savings = AccountId { institution: "AB".parse()?, number: 7001u64.into() };
    let open = OpenAccount::new(savings, alice.key.public()).label("Savings");
    client.open_account(open, Call::new("open-7001", &by_bank)).await?.require_done()?;

    // Pay.
    let payment = Pay::new(alice.account, bob.account, dem, "12.50").remittance("Invoice 117");
    let paid = client.pay(payment, Call::new("invoice-117", &by_alice)).await?;
    println!("the payment is {}", paid.require_done()?.outcome);

    // Return a part of that payment.
    let transaction = paid.transaction.ok_or("the payment has no transaction")?.to_string();
    let refund = ReturnPayment::new(bob.account, &transaction).amount("2.50").reason("Overpaid");
    client.return_payment(refund, Call::new("refund-117", &by_bob)).await?.require_done()?;

    // Pay out a list.
    let lines = [PayoutLine::new("bob", bob.account, "30.00"), PayoutLine::new("savings", savings, "45.00")];
    let payout = client.pay_out(PayOut::new(alice.account, dem, &lines), Call::new("2027-01", &by_alice)).await?;
    for line in &payout.require_done()?.lines {
        println!("line {} is {}", line.id, line.result.outcome);
    }

    // Hold and capture.
    let hold = Hold::new(alice.account, shop.account, "order-7", dem, "80.00").valid_for(Duration::from_secs(3600));
    client.hold(hold, Call::new("hold-7", &by_alice)).await?.require_done()?;
    let capture = Capture::new(alice.account, shop.account, "order-7", "64.00");
    client.capture(capture, Call::new("capture-7", &by_shop)).await?.require_done()?;

    // Hold and release.
    let hold = Hold::new(alice.account, shop.account, "order-8", dem, "20.00");
    client.hold(hold, Call::new("hold-8", &by_alice)).await?.require_done()?;
    let release = Release::new(alice.account, shop.account, "order-8");
    client.release(release, Call::new("release-8", &by_shop)).await?.require_done()?;

    // Grant a mandate, and collect a direct debit.
    let mandate = GrantMandate::new(alice.account, bob.account, "gym-17", dem, "40.00").max_per_month("100.00");
    client.grant_mandate(mandate, Call::new("grant-gym-17", &by_alice)).await?.require_done()?;
    let debit = Collect::new(alice.account, bob.account, "gym-17", dem, "35.00");
    client.collect(debit, Call::new("gym-17-2027-01", &by_bob)).await?.require_done()?;

    // Issue vouchers that Bob funds, and redeem one.
    let (voucher, merchants): (AssetCode, _) = ("FIVEOFF".parse()?, [shop.account]);
    let issue = IssueVoucher::new("AB".parse()?, voucher, "Five off", dem, "5.00", bob.account, &merchants, 10);
    let issuers: [&dyn Signer; 2] = [&operator, &bob.key];
    client.issue_voucher(issue.holder(alice.account), Call::new("five-off", &issuers)).await?.require_done()?;
    let present = PresentVoucher::new(alice.account, voucher, code);
    client.present_voucher(present, Call::new("present-1", &by_alice)).await?.require_done()?;
    let redeem = RedeemVoucher::new(shop.account, code, "20.00");
    client.redeem_voucher(redeem, Call::new("sale-1", &by_shop)).await?.require_done()?;

    shop_recipes(network).await?;

    // Follow events. An application stores each cursor, and passes the last one when it restarts.
    let mut events = client.follow_account(savings, None);
    loop {
        let event = events.next().await?;
        if let Some(entry) = event.entries.first() {
            println!("the savings got {} {} at {}", entry.amount, entry.asset, event.cursor);
            break;
        }
    }

    // Get a statement.
    Ok(client.statement(alice.account, dem, None, None).await?.closing)
}

async fn shop_recipes(network: &TestNetwork) -> Result<(), Box<dyn Error>> {
    let client = network.client();
    let (alice, bob, shop) = (network.account("alice")?, network.account("bob")?, network.account("shop")?);
    let [by_alice, by_shop]: [[&dyn Signer; 1]; 2] = [[&alice.key], [&shop.key]];
    let dem: AssetCode = "DEM".parse()?;

    // Ask for a payment, cancel it, and read the outcome. A shop fulfils an order only if the status is done.
    let order = Request::new(shop.account, "order-9", dem, "19.90").return_url("https://shop.example/orders/9");
    let asked = client.request_payment(order, Call::new("order-9", &by_shop)).await?;
    let (request, link) = asked.request.zip(asked.link).ok_or(asked.result.message)?;
    println!("the customer pays at {link}");
    client.cancel_request(shop.account, request, Call::new("cancel-9", &by_shop)).await?.require_done()?;
    println!("the request is {:?}", client.request_outcome(request).await?.status);

    // Ask for a hold, and for a monthly mandate.
    let deposit = Request::new(shop.account, "room-4", dem, "200.00");
    client.request_hold(deposit, None, Call::new("room-4", &by_shop)).await?.result.require_done()?;
    let plan = Request::new(shop.account, "plan-5", dem, "9.90");
    client.request_mandate(plan, None, Call::new("plan-5", &by_shop)).await?.result.require_done()?;

    // Split an order among its sellers.
    let parts = [SplitPart::new(alice.account, "12.00"), SplitPart::new(bob.account, "6.00")];
    let split = Split::new(shop.account, dem, &parts).end_to_end_id("order-7");
    client.split(split, Call::new("split-7", &by_shop)).await?.require_done()?;

    // Revoke a mandate, and read it. A creditor calls `surrender_mandate` instead.
    let gym = MandateName::new(alice.account, bob.account, "gym-17");
    client.revoke_mandate(gym, Call::new("revoke-gym-17", &by_alice)).await?.require_done()?;
    println!("the mandate is {:?}", client.get_mandate(gym).await?.map(|mandate| mandate.status));
    Ok(())
}
