//! Nodes with different signature backends accept the same transactions, and reach the same roots.
#![allow(clippy::unwrap_used, reason = "a fixture that fails should panic")]

use syndic_client::client::Client;
use syndic_client::submission::{VALIDITY_DEFAULT, build, valid_for};
use syndic_tests::network::accounts::{ASSET, Founded, found};
use syndic_types::codec;
use syndic_types::instruction::{Instruction, Transfer, TransferAmount};
use syndic_types::numbers::Amount;
use syndic_types::signature::backend::Backend;
use syndic_types::signature::{PublicKey, Signature};
use syndic_types::transaction::SignedTransaction;

const PAYERS: u32 = 100;

/// A payment to account 0. Every third has a further signer of small order, which only ZIP 215's rule accepts.
fn payment(Founded { chain, accounts, .. }: &Founded, number: u32, is_forged: bool) -> Vec<u8> {
    let payer = 1 + number % PAYERS;
    let transfer = Instruction::Transfer(Transfer {
        from: accounts.id(payer),
        to: accounts.id(0),
        asset: ASSET.parse().unwrap(),
        amount: TransferAmount::Exact(Amount::new(1)),
        order: None,
        end_to_end_id: None,
        remittance: None,
        refundable_until: None,
    });
    let (key, weak) = (accounts.key(payer), PublicKey::Ed25519([0; 32]));
    let signers = Vec::from_iter(number.is_multiple_of(3).then_some(weak).into_iter().chain([key.public()]));
    let content =
        build(*chain, vec![transfer], &signers, u128::from(number).to_le_bytes(), valid_for(VALIDITY_DEFAULT)).unwrap();
    let own = if is_forged { key.sign(b"something else") } else { key.sign_digest(&content.id().0) };
    let signatures =
        content.signers.iter().map(|signer| if *signer == weak { Signature::Ed25519([0; 64]) } else { own });
    codec::encode(&SignedTransaction { signatures: Vec::from_iter(signatures).try_into().unwrap(), content })
}

#[test]
fn a_network_of_all_supported_backends_agrees_on_valid_odd_and_forged_signatures() {
    let requests = std::env::var("SYNDIC_REQUESTS").map_or(12, |count| count.parse().unwrap());
    let mut founded = found(4, PAYERS + 1);
    let backends = Backend::ALL.iter().filter(|backend| backend.is_supported()).cycle();
    for (node, backend) in founded.network.nodes.iter().zip(backends.clone()) {
        node.configure(&format!("signature_backend = \"{backend}\""));
    }
    founded.network.start_all();
    let (network, runtime) = (&founded.network, tokio::runtime::Runtime::new().unwrap());
    network.wait_ready();
    let balance = |node| network.available(node, &founded.accounts.id(0).to_string(), ASSET);
    let mut expected = balance(&network.nodes[0]);
    for (request, node) in (0..requests).zip(network.nodes.iter().cycle()) {
        let (numbers, is_forged) = (request * PAYERS..(request + 1) * PAYERS, |number| number % 131 == 7);
        let bodies: Vec<_> = numbers.clone().map(|number| payment(&founded, number, is_forged(number))).collect();
        let client = Client::of_nodes(&[node.url()]).unwrap();
        let answer = runtime.block_on(client.send_batch_to(&node.url(), &bodies)).unwrap();
        assert!(
            answer.items.iter().map(|item| item.problem.is_some()).eq(numbers.clone().map(is_forged)),
            "{answer:?}"
        );
        expected += numbers.filter(|number| !is_forged(*number)).count() as u64;
        network.wait("the valid payments", || network.nodes.iter().all(|node| balance(node) == expected).then_some(()));
    }
    for (node, backend) in network.nodes.iter().zip(backends) {
        let line = format!("syndic_signature_backend_info{{backend=\"{backend}\"}} 1");
        assert!(node.get("/metrics").unwrap().1.contains(&line), "{}", node.log());
    }
    network.check_same_chain();
    network.check_logs();
}
