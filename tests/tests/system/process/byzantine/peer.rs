//! A listed institution's node that lies in every protocol it speaks, and strangers at the door: the honest three of four
//! go on, payments stay in their time, memory and logs stay within their bounds, and what was done is counted.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use serde_json::{Value, json};
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_tests::byzantine::gossip;
use syndic_tests::byzantine::gossip::Control;
use syndic_tests::byzantine::liar::{Answers, Echoes, Liar, Link};
use syndic_tests::byzantine::lies::{digest, false_result, false_results, keep_gossiping, keep_saying, lies};
use syndic_tests::byzantine::measure::metric;
use syndic_tests::byzantine::scene::{Attack, LIAR, Scene, peer_of};
use syndic_tests::network::conditions::wait_for_verdicts;
use syndic_tests::network::processes::{Node, text, until};
use syndic_types::account::{AccountId, AccountNumber};
use syndic_types::block::Proposal;
use syndic_types::certificate::AttestationCertificate;
use syndic_types::codec::{self, List, Version, encode};
use syndic_types::hash::Digest;
use syndic_types::message::{ASKED_BATCHES_MAX, Message, Request};
use syndic_types::numbers::{Height, Timestamp, View};
use syndic_types::signature::{SecretKey, Signature};
use syndic_types::state::StateKey;
use syndic_types::transaction::{SignedTransaction, Transaction, signers_of};
use syndic_types::validator_set::ValidatorIndex;
use syndic_types::vote::{AttestationVote, Start, StartRecord, Subject};
use tokio::runtime::Runtime;

const SOON: Duration = Duration::from_secs(20);

/// Forged from what a link heard: the genuine block of another leader in a later view, and a certificate of another view than
/// the one that was voted on. And a block that the liar signed itself, with one thing changed after that: the signature, the
/// leader, the batches. All are of views to come, since nobody looks at what is of a view that is over.
fn forgeries(liar: &Liar, link: &Link) -> [Message; 5] {
    let mut early = link.proposal().unwrap();
    early.block.view = View::new(link.view().saturating_add(1_000));
    let own = Proposal::sign(early.block.clone(), None, liar.index, &liar.set(), &liar.vote_key).into_inner();
    let mut unsigned = own.clone();
    unsigned.signature = Signature::Ed25519([7; 64]);
    let mut usurped = own.clone();
    usurped.leader = ValidatorIndex(0);
    let mut others = own;
    others.block.batches = List::try_from(vec![digest(1)]).unwrap();
    let mut certificate = link.certificate().unwrap();
    certificate.view = View::new(certificate.view.get().saturating_add(1_000_000));
    let [early, unsigned, usurped, others] = [early, unsigned, usurped, others].map(Message::Proposal);
    [early, unsigned, usurped, others, Message::Certificate(certificate)]
}

#[test]
fn a_member_that_lies_about_views_votes_and_blocks_changes_nothing_and_is_shown() {
    let mut scene = Scene::set();
    let links = Arc::new(scene.links());
    let (liar, schedule) = (scene.liar.clone(), LeaderSchedule::new(&scene.liar.set()));
    let lie = move |link: &Link, round: u64| lies(&liar, &schedule, link, round);
    let pause = Duration::from_millis(50);
    scene.check_attack("lies about views", |runtime| keep_saying(runtime, &links, pause, lie.clone()));
    for node in scene.honest() {
        assert!(metric(node, "evidence_seen_total") > 0, "{} saw no contradiction", node.code);
        assert!(node.log().contains("a validator equivocated"), "{}", node.log());
        // What the liar claims of itself is shown as its claim, and moves nobody.
        let status = node.status().unwrap();
        assert_eq!(status["is_synced"], true, "{status}");
        let (ready, _) = node.get("/health/ready").unwrap();
        assert_eq!(ready, 200, "{} believes the liar's height", node.code);
        let offset = status["clock_offset_milliseconds"].as_i64().unwrap();
        assert!(offset.abs() < 1_000, "{} believes the liar's clock: {offset}", node.code);
    }
    assert!(links.iter().all(Link::is_up), "a vote that contradicts another is evidence, and no reason to hang up");
    // Each of its votes a thousand times: one counts, the rest is charged.
    let (liar, view) = (scene.liar.clone(), links[0].view());
    let repeat = move |_: &Link, round: u64| vec![liar.vote(view + 1 + round, Subject::Nullify); 1000];
    let pause = Duration::from_millis(600);
    scene
        .check_attack("votes repeated a thousand times", |runtime| keep_saying(runtime, &links, pause, repeat.clone()));
    scene.wait_for_fresh_words(&links[1]);
    let [early, unsigned, _, _, certificate] = forgeries(&scene.liar, &links[1]);
    check_forgeries(&scene, links.iter().zip([early, unsigned, certificate]));
    let [mut link, second, third] = [0, 1, 2].map(|place| let_in_again(&scene, place));
    scene.wait_for_fresh_words(&second);
    let [_, _, usurped, others, _] = forgeries(&scene.liar, &second);
    check_forgeries(&scene, [(&second, usurped), (&third, others)]);
    // As fast as it goes is a flood: it is cut off, kept out for a while, and shown as not connected.
    let (vote, refused) = (scene.liar.vote(view, Subject::Nullify), scene.metric("network_refused_banned_total"));
    let is_kept_out = scene.runtime.block_on(async {
        // On a busy machine a link may break before the flood is one, or begins.
        for _ in 0..5 {
            if let Some(mut voice) = link.agreement().await {
                while voice.repeat(&vote, 1000).await {}
            }
            assert!(link.is_down_within(SOON).await);
            let again = scene.liar.dial(0, Answers::Never).await;
            // The node refuses a banned peer only after the handshake, so the link may look connected for a moment.
            if !again.is_up_within(Duration::from_secs(2)).await || again.is_down_within(Duration::from_secs(3)).await {
                return true;
            }
            link = again;
        }
        false
    });
    assert!(is_kept_out, "who floods is let in again at once");
    assert!(scene.metric("network_refused_banned_total") > refused);
    assert_eq!(peer_of(&scene.honest()[0], "GH")["is_connected"], false);
    scene.check_payments("after the flood");
    scene.check_end();
}

/// Connects anew with a node that keeps the liar out, as soon as it does so no longer.
fn let_in_again(scene: &Scene, place: usize) -> Link {
    scene.network.wait("the liar is let in again", || {
        let link = scene.runtime.block_on(scene.liar.dial(place, Answers::Never));
        // Who is refused may look connected for a moment; who is let in hears the node's status every second.
        until(Duration::from_secs(3), || (link.view() > 0).then_some(()))?;
        Some(link)
    })
}

/// Each forgery costs its sender the connection, is counted, and nobody else is blamed.
fn check_forgeries<'a>(scene: &Scene, forged: impl IntoIterator<Item = (&'a Link, Message)>) {
    let counted = || ["messages_invalid_total", "network_violations_total"].map(|name| scene.metric(name));
    for (link, forged) in forged {
        let before = counted();
        scene.runtime.block_on(async {
            let mut voice = link.agreement().await.unwrap();
            voice.say(&forged).await;
            assert!(link.is_down_within(SOON).await, "who forges a signature stays: {forged:?}");
        });
        assert_eq!(counted(), before.map(|count| count + 1), "{forged:?}");
    }
    for node in scene.honest() {
        let honest = ["AB", "CD", "EF"].into_iter().filter(|code| *code != node.code);
        honest.for_each(|code| assert_eq!(peer_of(node, code)["is_connected"], true, "{code} at {}", node.code));
    }
}

/// Signed with a key that is nobody's: a quorum's word on a result, another's record of a start; and a block of the liar's own
/// that is to rest on such a quorum.
fn forged_results(liar: &Liar, link: &Link) -> [Message; 3] {
    let nobody = SecretKey::from_seed(&[99; 32]);
    let found = false_result(liar, 1_000_000, None);
    let sign = |index| AttestationVote::sign(found, index, &liar.set(), &nobody);
    let votes: Vec<_> = liar.set().indices().map(sign).collect();
    let attested = AttestationCertificate::collect(&liar.set(), &votes).unwrap().into_inner();
    let start = Start::sign(1, [7; 16], liar.index, &liar.set(), &liar.vote_key);
    let record = StartRecord::sign(&start, ValidatorIndex(0), &liar.set(), &nobody).into_inner();
    let mut block = link.proposal().unwrap().block;
    block.view = View::new(link.view().saturating_add(1_000));
    let resting = Proposal::sign(block, Some(attested.clone()), liar.index, &liar.set(), &liar.vote_key).into_inner();
    [Message::Attested(attested), Message::StartRecord(record), Message::Proposal(resting)]
}

#[test]
fn a_member_that_lies_about_results_and_starts_changes_nothing_and_its_forgeries_are_counted() {
    let mut scene = Scene::set();
    // What the others sign about a start is kept, to be said again when it is old.
    let links = scene.links();
    scene.restart(LIAR - 1);
    let old: Vec<Message> = scene.network.wait("the liar hears of a start", || {
        let heard: Vec<Message> = links.iter().flat_map(Link::starts).collect();
        heard.iter().any(|message| matches!(message, Message::StartRecord(_))).then_some(heard)
    });
    drop(links);
    scene.restart(LIAR - 1);
    let links = Arc::new(scene.links());
    let liar = scene.liar.clone();
    let lie = move |link: &Link, round: u64| [false_results(&liar, link, round), old.clone()].concat();
    let pause = Duration::from_millis(200);
    scene.check_attack("lies about results and starts", |runtime| keep_saying(runtime, &links, pause, lie.clone()));
    for node in scene.honest() {
        let status = node.status().unwrap();
        assert_eq!(status["voting"]["state"], "voting", "{status}");
        let (_, body) = node.get(&format!("/v1/blocks/{}?limit=1", text(&status, "attested_height"))).unwrap();
        let detail: serde_json::Value = serde_json::from_str(&body).unwrap();
        assert_eq!(detail["block"]["attested_by"], serde_json::json!(["AB", "CD", "EF"]), "at {}", node.code);
    }
    assert!(
        links.iter().all(Link::is_up),
        "what a validator signs itself is its own opinion, and no reason to hang up"
    );
    scene.wait_for_fresh_words(&links[0]);
    check_forgeries(&scene, links.iter().zip(forged_results(&scene.liar, &links[0])));
    scene.check_payments("after forged results");
    scene.check_end();
}

/// Transactions that are well signed and that the ledger refuses.
fn useless(chain: syndic_types::genesis::ChainId, round: u64, count: u64) -> Vec<SignedTransaction> {
    let key = SecretKey::from_seed(&[66; 32]);
    let author = Arc::new(key);
    (0..count)
        .map(|place| {
            let mut reference = [1; 16];
            reference[..8].copy_from_slice(&(round * 10_000 + place).to_be_bytes());
            let nobody = syndic_types::instruction::Instruction::AssetBurn {
                asset: "CZK".parse().unwrap(),
                from: AccountId { institution: "GH".parse().unwrap(), number: AccountNumber::parse("9").unwrap() },
                amount: syndic_types::numbers::Amount::new(1),
            };
            Transaction {
                version: Version,
                chain,
                valid_until: syndic_client::submission::valid_for(Duration::from_secs(600)),
                reference,
                signers: signers_of(std::slice::from_ref(&author)),
                instructions: vec![nobody].try_into().unwrap(),
            }
            .sign(std::slice::from_ref(&author))
        })
        .collect()
}

#[test]
fn a_member_that_floods_gossip_slows_nobody_down() {
    let mut scene = Scene::set();
    let from = scene.liar.clone();
    let topic = gossip::topic(scene.liar.chain);
    // Topics that nobody has heard of, a hundred thousand and more.
    let resident = scene.watch.look().resident;
    let invent =
        |round: u64| gossip::subscriptions((0..200).map(|place| format!("topic {round} {place} {}", "x".repeat(100))));
    scene.check_attack("subscriptions to invented topics", |runtime| {
        keep_gossiping(runtime, &from, Duration::from_millis(2), invent)
    });
    let grown = scene.watch.look().resident.saturating_sub(resident);
    assert!(grown < 64 << 20, "invented topics took {} MiB", grown >> 20);
    // One valid batch again and again.
    let batch = encode(&scene.liar.batch(1, useless(scene.liar.chain, 0, 500)));
    let frame = gossip::publish(&topic, &batch);
    let repeat = move |_: u64| frame.clone();
    scene.check_attack("one batch again and again", |runtime| {
        keep_gossiping(runtime, &from, Duration::ZERO, repeat.clone())
    });
    // Batches that are valid and useless: 250 transactions a second.
    let (liar, on) = (scene.liar.clone(), topic.clone());
    let make = move |round: u64| {
        let batch = liar.batch(100 + round, useless(liar.chain, round + 1, 25));
        gossip::publish(&on, &encode(&batch))
    };
    scene.check_attack("valid batches that are useless", |runtime| {
        keep_gossiping(runtime, &from, Duration::from_millis(100), make.clone())
    });
    assert!(scene.metric("transactions_refused_total") > 100, "the useless batches were never executed");
    // Ids that nobody has, wants for one batch again and again, grafts after each prune.
    let id = syndic_types::hash::hash(syndic_types::hash::Context::Batch, &batch).as_bytes().to_vec();
    let make = move |round: u64| {
        let invented: Vec<Vec<u8>> = (0..300).map(|place| digest(round * 300 + place).as_bytes().to_vec()).collect();
        let ihave = gossip::control(Control::IHave, &topic, &invented);
        let iwant = gossip::control(Control::IWant, &topic, &vec![id.clone(); 100]);
        [ihave, iwant, gossip::control(Control::Prune, &topic, &[]), gossip::control(Control::Graft, &topic, &[])]
            .concat()
    };
    let begin = |runtime: &Runtime| keep_gossiping(runtime, &from, Duration::from_millis(1), make.clone());
    scene.check_attack("control messages of gossip", begin);
    let going_on = begin(&scene.runtime);
    scene.network.wait("who breaks the rules of gossip is dropped", || {
        (scene.metric("network_violations_total") > 0).then_some(())
    });
    drop(going_on);
    scene.check_end();
}

/// Nothing tells so many valid transactions from a member's large file, and each node checks every signature: once the processors are
/// full, payments take as long as under any full load (decision 0011).
#[test]
fn a_member_that_sends_all_the_valid_batches_that_it_may_keeps_no_payment_out() {
    let mut scene = Scene::set();
    let (liar, topic) = (scene.liar.clone(), gossip::topic(scene.liar.chain));
    let mut rounds = 1u64..;
    // New batches of 500 for five seconds, signed before the first is sent.
    let mut flood = |runtime: &Runtime, a_second: u32| {
        let frame = |round| gossip::publish(&topic, &encode(&liar.batch(round, useless(liar.chain, round, 500))));
        let frames: Arc<Vec<Vec<u8>>> = Arc::new(rounds.by_ref().take(a_second as usize / 100).map(frame).collect());
        let next = move |round: u64| frames.get(round as usize).cloned().unwrap_or_default();
        keep_gossiping(runtime, &liar, Duration::from_secs(500) / a_second, next)
    };
    scene.check_attack("5,000 useless transactions a second", |runtime| flood(runtime, 5_000));
    let executed = |least: u64| Some(scene.metric("transactions_refused_total")).filter(|refused| *refused > least);
    let refused = scene.network.wait("the useless batches are executed", || executed(3_000));
    // Below the 8 MiB that a connection may bring.
    let flood = flood(&scene.runtime, 25_000);
    let taken = scene.payments.pay_for(Duration::from_secs(5), &scene.network.nodes[..LIAR], &mut scene.watch);
    drop(flood);
    let is_executed = || (scene.metric("transactions_refused_total") > refused + 5_000).then_some(());
    scene.network.wait("much of it is executed", is_executed);
    println!("all the valid batches that it may: payments take {taken}");
    scene.check_end();
}

#[test]
fn a_batch_that_breaks_a_rule_is_refused_whole_and_costs_only_its_sender() {
    let mut scene = Scene::set();
    let links = scene.links();
    let topic = gossip::topic(scene.liar.chain);
    let publish = |link: &Link, bytes: &[u8]| {
        let frame = gossip::publish(&topic, bytes);
        scene.runtime.block_on(async {
            use futures::AsyncWriteExt;
            let mut stream = link.open_gossip().await.unwrap();
            stream.write_all(&frame).await.unwrap();
            stream.flush().await.unwrap();
            stream
        })
    };
    let liar = &scene.liar;
    // Valid by its bytes: an id that is executed already, and transactions that are out of their time. They are ordered
    // with the batch, and skipped.
    let paid = scene.payments.unsigned().sign(std::slice::from_ref(&scene.payments.key));
    let (status, answer) =
        scene.honest()[0].post("/v1/transactions?wait=20000", "application/octet-stream", &encode(&paid)).unwrap();
    assert!(status == 200 && answer.contains("\"applied\""), "{answer}");
    let at = |time: Timestamp| {
        let content = Transaction { valid_until: time, ..scene.payments.unsigned() };
        content.sign(std::slice::from_ref(&scene.payments.key))
    };
    let skipped = scene.metric("transactions_skipped_total");
    let odd = liar.batch(1, vec![paid.clone(), at(scene.payments.long_ago()), at(Timestamp::MAX), paid]);
    let _streams: Vec<_> = links.iter().map(|link| publish(link, &encode(&odd))).collect();
    scene.network.wait("the batch is ordered, and what can't be executed is skipped", || {
        (scene.metric("transactions_skipped_total") >= skipped + 4 * 3).then_some(())
    });
    assert!(links.iter().all(Link::is_up));
    // Invalid by its bytes: each costs its sender the connection.
    let mut forged = scene.payments.unsigned().sign(std::slice::from_ref(&scene.payments.key));
    forged.signatures = List::try_from(vec![Signature::Ed25519([9; 64])]).unwrap();
    let mut foreign = scene.payments.unsigned();
    foreign.chain.0 = digest(1);
    let foreign = foreign.sign(std::slice::from_ref(&scene.payments.key));
    let good = || useless(liar.chain, 1, 3);
    let mut others = liar.batch(4, good());
    others.content.author = "AB".parse().unwrap();
    let invalid = [
        encode(&liar.batch(2, [good(), vec![forged]].concat())),
        encode(&liar.batch(3, [vec![foreign], good()].concat())),
        encode(&others),
    ];
    for (link, bytes) in links.iter().zip(&invalid) {
        publish(link, bytes);
        assert!(scene.runtime.block_on(link.is_down_within(SOON)), "the sender of an invalid batch stays");
    }
    assert_eq!(scene.metric("batches_invalid_total"), 3);
    // Who saw what its author has signed can show it to those who did not. A forged batch is nobody's fault but its sender's.
    let blamed = |node: &Node| node.status().unwrap()["invalid_batches_of"].clone();
    assert_eq!(scene.honest().iter().map(blamed).collect::<Vec<_>>(), [json!(["GH"]), json!(["GH"]), Value::Null]);
    wait_for_verdicts(&scene.network, &scene.honest()[0], &[("evidence", "warning")]);
    let check = |file: &Path| {
        let (file, node) = (file.display().to_string(), scene.honest()[2].url());
        scene.network.syndic(&["evidence", "check", &file, "--node", &node])
    };
    let said = check(&scene.honest()[0].directory.join("data/invalid-batches/GH.batch")).done().out;
    assert!(
        said.contains("the node of GH signed the invalid batch") && said.contains("transaction 3 of the batch"),
        "{said}"
    );
    let forged = scene.network.path("forged.batch");
    std::fs::write(&forged, &invalid[2]).unwrap();
    let said = check(&forged);
    assert!(said.status == 1 && said.err.contains("the file is not evidence against AB"), "{}", said.err);
    let applied = metric(&scene.honest()[0], "transactions_applied_total");
    scene.payments.note_paid();
    scene.check_payments("invalid batches");
    let now = metric(&scene.honest()[0], "transactions_applied_total");
    assert!(now > applied);
    scene.check_end();
}

/// Asks for as much as it may, again and again, on each link; reads the answers or not.
fn keep_asking(runtime: &Runtime, links: &Arc<Vec<Link>>, reads: bool) -> Attack {
    let batches = List::try_from(vec![Digest::ZERO; ASKED_BATCHES_MAX]).unwrap();
    let questions = [
        Request::FinalBlocks { after: Height::ZERO },
        Request::Batches(batches),
        Request::FinalBlocks { after: Height::new(u64::MAX) },
        Request::Block(Digest::ZERO),
        Request::Attested { from: Height::ZERO },
        Request::Snapshot,
        Request::SnapshotParts { height: Height::ZERO, first: 0, count: u32::MAX },
        Request::SnapshotParts { height: Height::MAX, first: u32::MAX, count: u32::MAX },
        // A block without receipts, and a place that no receipt has.
        Request::Receipt { height: Height::ZERO, position: 0 },
        Request::Receipt { height: Height::new(1), position: u32::MAX },
        Request::State { height: Height::new(1), key: StateKey::Roster },
    ];
    let questions: Arc<Vec<Vec<u8>>> = Arc::new(questions.iter().map(codec::encode).collect());
    let each = |place: usize| {
        let (links, questions) = (Arc::clone(links), Arc::clone(&questions));
        runtime.spawn(async move {
            use futures::AsyncWriteExt;
            let mut unread = Vec::new();
            for round in 0..usize::MAX {
                let link = &links[place % links.len()];
                let question = &questions[round % questions.len()];
                if reads {
                    link.ask(question).await;
                } else if let Some(mut stream) = link.open("sync").await {
                    let _ = stream.write_all(question).await;
                    let _ = stream.close().await;
                    unread.push(stream);
                }
                // Within what a member may ask.
                tokio::time::sleep(Duration::from_millis(50)).await;
            }
        })
    };
    Attack::of((0..12).map(each))
}

/// Asks one node for more of a snapshot than there can be, as fast as it goes, until it hangs up.
async fn flood_with_questions(liar: &Liar) {
    let question = encode(&Request::SnapshotParts { height: Height::MAX, first: 0, count: u32::MAX });
    let link = liar.dial(0, Answers::Never).await;
    if link.is_up_within(SOON).await {
        let asking = (0..16).map(async |_| {
            while link.is_up() {
                link.ask(&question).await;
            }
        });
        // On a busy machine it may not be fast enough to be a flood.
        let _ = tokio::time::timeout(SOON, futures::future::join_all(asking)).await;
    }
}

#[test]
fn a_member_that_asks_for_everything_reads_nothing_or_comes_and_goes_is_borne() {
    let mut scene = Scene::set();
    let links = Arc::new(scene.links());
    for (what, reads) in [("questions without end", true), ("answers that nobody reads", false)] {
        scene.check_attack(what, |runtime| keep_asking(runtime, &links, reads));
    }
    drop(links);
    // Streams of every protocol, as many as it gets, and silence on all of them. Who probes these connections gets back what it
    // did not send, or nothing.
    let links: Vec<Link> = scene.runtime.block_on(async {
        let mut links = Vec::new();
        for (place, echoes) in [Echoes::Wrong, Echoes::Wrong, Echoes::Never].into_iter().enumerate() {
            let mut liar = scene.liar.clone();
            liar.echoes = echoes;
            let link = liar.dial(place, Answers::Never).await;
            link.is_up_within(SOON).await;
            links.push(link);
        }
        links
    });
    let links = Arc::new(links);
    scene.check_attack("hundreds of streams", |runtime| {
        let opened = Arc::clone(&links);
        Attack::of([runtime.spawn(async move {
            let mut streams = Vec::new();
            for round in 0..600 {
                let link = &opened[round % opened.len()];
                let stream = match round / opened.len() % 4 {
                    0 => link.open_probe().await,
                    1 => link.open_gossip().await,
                    _ => link.open("sync").await,
                };
                streams.extend(stream);
            }
            futures::future::pending::<()>().await;
            drop(streams);
        })])
    });
    for link in &links[..2] {
        assert!(
            scene.runtime.block_on(link.is_down_within(SOON)),
            "a connection stands whose probes come back changed"
        );
    }
    for node in scene.honest() {
        let (_, metrics) = node.get("/metrics").unwrap();
        let believed = metrics.lines().find(|line| line.starts_with("syndic_peer_round_trip_seconds{peer=\"GH\"}"));
        assert_eq!(believed, None, "{} believes a false echo", node.code);
    }
    drop(links);
    // It comes and goes as fast as it can.
    let liar = scene.liar.clone();
    scene.check_attack("connections that come and go", |runtime| {
        let other = liar.clone();
        Attack::of([runtime.spawn(async move {
            for round in 0..usize::MAX {
                let link = other.dial(round % LIAR, Answers::Never).await;
                link.is_up_within(Duration::from_millis(200)).await;
            }
        })])
    });
    assert!(scene.metric("network_connections_total") > 20);
    // Questions as fast as they go are a flood like any other.
    let violations = scene.metric("network_violations_total");
    scene.network.wait("who floods with questions is kept out", || {
        scene.runtime.block_on(flood_with_questions(&scene.liar));
        (scene.metric("network_violations_total") > violations).then_some(())
    });
    assert!(scene.metric("network_over_quota_total") + scene.metric("network_requests_refused_total") > 0);
    scene.check_end();
}
