//! Returns at the public listener.

use super::*;
use crate::tests::world::authority::execute;
use syndic_types::families::payment_return::{self, Action, Original};
use syndic_types::families::restricted_key::{self, Key, Limit, Permission, Terms};
use syndic_types::instruction::{Actor, PaymentId};

const PAYEE: u8 = 8;
const REFUNDER: u8 = 40;
const SPENDER: u8 = 41;
const STRANGER: u8 = 42;

#[tokio::test]
async fn a_visitor_returns_a_payment_with_a_restricted_key_only_if_it_has_refund() {
    let mut doors = Doors::new("").await;
    let (asset, amount) = ("CZK".parse().unwrap(), Amount::new(10));
    let grant = |seed: u8, permission: Permission| -> Instruction {
        let terms = Terms {
            permissions: List::try_from(vec![permission]).unwrap(),
            daily_limits: List::try_from(vec![Limit { asset, amount }]).unwrap(),
            asset_prefix: "".parse().unwrap(),
            until: clock::now().saturating_add(600_000),
            label: "till".parse().unwrap(),
        };
        restricted_key::Instruction::Grant(Key { owner: Actor::Account(account(2)), key: key(seed).public() }, terms)
            .into()
    };
    let grants = vec![grant(REFUNDER, Permission::Refund), grant(SPENDER, Permission::Transfer)];
    execute(&mut doors.world, &[PAYEE], grants).await;
    let payment = doors.world.pay(10, None).content.instructions.into_vec();
    let paid = execute(&mut doors.world, &[9], payment).await;
    let status: TransactionStatus = doors.world.get(&routes::path(routes::TRANSACTION, &paid)).await;
    let original = Original {
        id: PaymentId { transaction: paid.parse().unwrap(), instruction: 0 },
        payer: account(1),
        payee: account(2),
        asset,
        amount,
        time: Timestamp::new(status.time.unwrap().0),
        end_to_end_id: None,
    };
    let returning: Instruction = payment_return::Instruction {
        original,
        action: Action::Return { amount, sequence: 1 },
        code: "AM05".parse().unwrap(),
        reason: "paid twice".parse().unwrap(),
    }
    .into();

    let mut id = String::new();
    for (seed, expected) in [(STRANGER, 403), (SPENDER, 403), (REFUNDER, 202)] {
        let (keys, instructions) = ([key(seed)], List::try_from(vec![returning.clone()]).unwrap());
        let content = Transaction { instructions, signers: signers_of(&keys), ..doors.world.pay(1, None).content };
        id = content.id().to_string();
        let body = json!({"transaction": hex::encode(encode(&content.sign(&keys)))});
        let (status, text) = ask(&doors.public, "", routes::TRANSACTIONS, Some(&body)).await;
        assert_eq!(status, expected, "key {seed}: {text}");
        assert_eq!(text.contains("a restricted key with `refund`"), expected == 403, "key {seed}: {text}");
    }
    doors.world.step();
    assert_eq!(doors.world.state_of(&id).await, TransactionState::Applied);
}
