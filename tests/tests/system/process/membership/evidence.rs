//! Somebody signs two contradicting votes with a validator's key: the others' nodes accuse it by themselves, the next election
//! leaves it out, `syndic evidence show` says why, and a proposal lets it come back, after which the same two votes bar nobody.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::time::Duration;
use syndic_client::submission::{fresh_reference, valid_for};
use syndic_tests::byzantine::liar::{Liar, Link};
use syndic_tests::byzantine::measure::metric;
use syndic_tests::faults::crashes::sets;
use syndic_tests::network::members::{decide, epoch, vote_key_of, wait_for_validators};
use syndic_tests::network::processes::Network;
use syndic_types::codec::{Version, encode};
use syndic_types::evidence::{Accusation, Evidence};
use syndic_types::hash::Digest;
use syndic_types::instruction::Instruction;
use syndic_types::message::Message;
use syndic_types::numbers::{Epoch, View};
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::vote::{Subject, Vote};
use tokio::runtime::Runtime;

const CODES: [&str; 5] = ["AB", "CD", "EF", "GH", "JK"];
/// Whose key signs the two votes.
const OFFENDER: usize = 4;
/// An epoch that has just begun gets there in some seconds: all have heard both votes before.
const VIEW: u64 = 10;

/// Two votes for different blocks in one view.
fn contradiction(liar: &Liar, view: u64) -> [Vote; 2] {
    [1, 2].map(|mark| {
        let subject = Subject::Notarize(Digest::from_bytes([mark; 32]));
        Vote::sign(View::new(view), subject, liar.index, &liar.set(), &liar.vote_key).into_inner()
    })
}

/// Says both votes to each of the others, and stays connected.
async fn say_to_all(liar: &Liar, votes: [Vote; 2]) -> Vec<Link> {
    let mut links = Vec::new();
    for place in 0..OFFENDER {
        let link = liar.connect(place).await;
        let mut voice = link.agreement().await.unwrap();
        for vote in votes {
            assert!(voice.say(&Message::Vote(vote)).await);
        }
        links.push(link);
    }
    links
}

/// The accusation as anybody can hand it in.
fn accuse(liar: &Liar, [first, second]: [Vote; 2]) -> SignedTransaction {
    let evidence = Evidence::Votes { first: Box::new(first), second: Box::new(second) };
    let accusation = Instruction::Accuse(Box::new(Accusation::of(&evidence, &liar.set()).unwrap()));
    let valid_until = valid_for(Duration::from_secs(60));
    let keys = [liar.vote_key.clone()];
    let content = Transaction {
        version: Version,
        chain: liar.chain,
        valid_until,
        reference: fresh_reference(valid_until),
        signers: signers_of(&keys),
        instructions: vec![accusation].try_into().unwrap(),
    };
    content.sign(&keys)
}

#[test]
fn who_contradicts_itself_is_barred_explained_and_comes_back_for_good_when_the_others_say_so() {
    let mut network = Network::found_with(&CODES, "idle_interval = 1000\nepoch_length = 10000");
    let mut liar = Liar::of(&network, OFFENDER);
    network.start_all();
    let shown = |network: &Network| network.syndic(&["evidence", "show"]).done().out;
    assert!(shown(&network).contains("no validator is banned"));

    // As soon as an epoch has begun JK's node ends, and somebody else has its keys.
    let before = epoch(&network.nodes[OFFENDER]);
    let present = network.wait("an epoch begins in which JK validates", || {
        let (node, now) = (&network.nodes[OFFENDER], epoch(&network.nodes[OFFENDER]));
        (now > before && vote_key_of(node, "JK").is_some()).then_some(now)
    });
    network.nodes[OFFENDER].kill();
    let mut known = sets::of(&network.nodes[OFFENDER].directory, &liar.genesis);
    liar.enter(known.remove(&Epoch::new(present)).unwrap());
    let votes = contradiction(&liar, VIEW);
    let runtime = Runtime::new().unwrap();
    let links = runtime.block_on(say_to_all(&liar, votes));
    let others = &network.nodes[..OFFENDER];
    network.wait("all others have seen the contradiction", || {
        others.iter().all(|node| metric(node, "evidence_seen_total") == 1).then_some(())
    });
    drop(links);

    // Nobody has to do anything for it to be barred.
    let said = network.wait("JK is barred", || Some(shown(&network)).filter(|said| said.contains("JK's validator")));
    let [first, second] = [1, 2].map(|mark| Digest::from_bytes([mark; 32]).short());
    let meaning = format!("equivocated in view {VIEW}: it notarized block {first} and notarized block {second}");
    assert!(said.contains(&meaning) && said.contains("--reinstate JK"), "{said}");
    wait_for_validators(&network, others, &CODES[..OFFENDER]);

    // Its operator has found out who had the key, and the others believe it. They still know the two votes, and so does whoever
    // has read the ledger.
    network.nodes[OFFENDER].start();
    // Until then it has no seat though it is there: so far it lacked one for being away, too.
    let back = network.wait("JK follows again", || {
        (network.nodes[OFFENDER].status()?["is_synced"] == true).then(|| epoch(&network.nodes[0]))
    });
    network.wait("a whole epoch passes", || (epoch(&network.nodes[0]) >= back + 2).then_some(()));
    assert_eq!(vote_key_of(&network.nodes[0], "JK"), None, "who is barred was elected");
    decide(&network, &["--reinstate", "JK", "--reason", "the thief is caught"], &["CD", "EF", "GH"]);
    let again = encode(&accuse(&liar, votes));
    let (status, answer) =
        network.nodes[0].post("/v1/transactions?wait=20000", "application/octet-stream", &again).unwrap();
    assert!(answer.contains("no_offence"), "the same evidence is not refused as settled: {status} {answer}");
    wait_for_validators(&network, &network.nodes, &CODES);
    network.wait("JK votes", || network.nodes[OFFENDER].is_ready().then_some(()));
    let said = shown(&network);
    assert!(said.contains("no validator is banned"), "{said}");

    network.check_same_chain();
    network.check_logs();
}
