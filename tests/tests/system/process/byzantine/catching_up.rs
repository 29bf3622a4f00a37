//! A node that catches up while a member lies to it: it finishes from the honest ones in about the time that it takes
//! without the liar, and ends with their chain.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a test that can't reach its network has failed")]

use std::sync::Arc;
use std::time::{Duration, Instant};
use syndic_testkit::assert_timing;
use syndic_tests::byzantine::liar::{Answers, Liar, Link};
use syndic_tests::byzantine::measure::{metric, process_of, resident_bytes};
use syndic_tests::byzantine::payments::Payments;
use syndic_tests::byzantine::scene::{CODES, LIAR, wait_voting};
use syndic_tests::network::processes::{Network, Node, number};
use syndic_types::batch::Batch;
use syndic_types::certificate::Finality;
use syndic_types::codec::{List, encode};
use syndic_types::hash::Digest;
use syndic_types::message::{ASKED_BATCHES_MAX, Message, NodeStatus, Request, Response};
use syndic_types::numbers::{Epoch, Height, View};
use syndic_types::signature::{PublicKey, Signature};
use tokio::runtime::Runtime;

/// The node that catches up.
const LATE: usize = 2;
/// Payments that it has to catch up with, a block each.
const PAYMENTS: usize = 150;
/// What lies may cost beside the time that it takes without them: one or two waits for an answer that does not come.
const ALLOWED: Duration = Duration::from_secs(10);
const LATER_BLOCKS: &str = "blocks of another range";

/// A network in which the late node asks the liar first, with a chain of some length that the liar's node helped to make
/// before it began to lie. The late node did not: else its vote journal would give it every block.
fn scene(epochs: u64, found: impl Fn() -> Network) -> (Network, Payments) {
    let mut network = loop {
        let network = found();
        if asks_first(&network, LATE) == LIAR {
            break network;
        }
    };
    network.start_all();
    let mut payments = Payments::prepare(&network);
    assert!(network.nodes[LATE].stop().success());
    for place in 0..PAYMENTS {
        payments.pay(&network.nodes[place % 2]);
    }
    network.nodes[LATE].start();
    network.wait_ready();
    network.wait("it has had its epochs", || (number(&network.nodes[0].status()?, "epoch")? >= epochs).then_some(()));
    network.wait_height(network.height());
    assert!(network.nodes[LIAR].stop().success());
    (network, payments)
}

/// Whom a node asks first: its peers by key, rotated by a number that its institution's code gives.
fn asks_first(network: &Network, place: usize) -> usize {
    let key = |place: &usize| -> PublicKey {
        syndic_node::node_key::read(&network.nodes[*place].directory.join("node.key")).unwrap().public()
    };
    let mut others: Vec<usize> = (0..CODES.len()).filter(|other| *other != place).collect();
    others.sort_by_key(key);
    let turn = usize::from(CODES[place].bytes().fold(0u8, u8::wrapping_add)) % others.len();
    others[turn]
}

/// The late node forgets the chain and the batches, keeps its vote journal, and starts; gives how long it takes to have
/// the chain again. It hears the honest nodes only once the liar has begun: else it would be done before it asks the liar.
fn catch_up(network: &mut Network, liar: impl FnOnce(&Network) -> Option<Link>) -> (Duration, Option<Link>) {
    network.nodes[LATE].stop();
    let goal = network.nodes[0].height();
    for part in ["chain", "batches"] {
        std::fs::remove_dir_all(network.nodes[LATE].directory.join("data").join(part)).unwrap();
    }
    network.nodes[..LATE].iter().for_each(|honest| honest.freeze(true));
    network.nodes[LATE].start();
    let known = network.wait("it has read its journal", || {
        let status = network.nodes[LATE].status()?;
        number(&status, "final_height").filter(|_| status["voting"]["reason"] != "the node is starting")
    });
    assert!(known < goal / 2, "it has {known} of {goal} blocks by itself");
    let link = liar(network);
    network.nodes[..LATE].iter().for_each(|honest| honest.freeze(false));
    let start = Instant::now();
    let late = &network.nodes[LATE];
    network.wait("it has caught up", || (late.height() >= goal).then_some(()));
    (start.elapsed(), link)
}

/// What an honest node answers who asks for the final blocks after a height, and the batches that they list.
fn true_answers(liar: &Liar, after: Height) -> (Response, Vec<Batch>) {
    let runtime = Runtime::new().unwrap();
    let link = runtime.block_on(liar.connect(0));
    let answer_to = |request: Request| {
        let bytes = runtime.block_on(link.ask(&encode(&request))).unwrap();
        syndic_types::codec::decode::<Response>(&bytes, syndic_types::message::ANSWER_BYTES_MAX).unwrap()
    };
    let final_blocks = answer_to(Request::FinalBlocks { after });
    let Response::FinalBlocks { blocks, .. } = &final_blocks else { panic!("it answers another question") };
    let listed: Vec<Digest> = blocks.iter().flat_map(|block| block.batches.iter().copied()).collect();
    let batches = listed.chunks(ASKED_BATCHES_MAX).flat_map(|some| {
        match answer_to(Request::Batches(List::try_from(some.to_vec()).unwrap())) {
            Response::Batches(batches) => batches.into_vec(),
            other => panic!("it answers another question: {other:?}"),
        }
    });
    (final_blocks, batches.collect())
}

/// What the liar says to a question, in each of the ways in which an answer can be wrong.
fn wrong_answers(network: &Network, final_blocks: Response) -> Vec<(&'static str, Answers)> {
    let Response::FinalBlocks { blocks, finality } = final_blocks else { panic!("it is another answer") };
    let blocks = blocks.into_vec();
    let (first, rest) = blocks.split_at(blocks.len() / 2);
    let of =
        |blocks: &[_], finality| Response::FinalBlocks { blocks: List::try_from(blocks.to_vec()).unwrap(), finality };
    let mut altered = blocks.clone();
    altered[0].timestamp = altered[0].timestamp.saturating_add(1);
    let backwards: Vec<_> = blocks.iter().rev().cloned().collect();
    let Some(Finality::Finalization(mut promoted)) = finality.clone() else { panic!("no finalization: {finality:?}") };
    promoted.view = View::new(promoted.view.get() + 1_000);
    let empty = of(&[], None);
    let answer = |response: Response| {
        let bytes = encode(&response);
        Answers::With(Arc::new(move |_| bytes.clone()))
    };
    assert!(network.nodes[0].height() > 100);
    vec![
        ("never", Answers::Never),
        ("nothing", answer(empty)),
        ("to another question", answer(Response::Block(None))),
        ("blocks with another's finalization", answer(of(first, finality.clone()))),
        (LATER_BLOCKS, answer(of(rest, finality.clone()))),
        ("blocks in the wrong order", answer(of(&backwards, finality.clone()))),
        ("an altered block", answer(of(&altered, finality))),
        ("a finalization of another view", answer(of(&blocks, Some(Finality::Finalization(promoted))))),
        ("garbage", Answers::With(Arc::new(|_| vec![0xee; 1000]))),
        ("more than an answer may have", Answers::With(Arc::new(|_| vec![1; 9 << 20]))),
    ]
}

/// No final blocks, and for the block that is asked for the same with another time.
fn wrong_block(final_blocks: &Response) -> Answers {
    let Response::FinalBlocks { blocks, .. } = final_blocks.clone() else { panic!("it is another answer") };
    Answers::With(Arc::new(move |question| {
        let Request::Block(digest) = question else {
            return encode(&Response::FinalBlocks { blocks: List::new(), finality: None });
        };
        let mut altered = blocks.iter().find(|block| block.digest() == digest).unwrap_or(&blocks[0]).clone();
        altered.timestamp = altered.timestamp.saturating_add(1);
        encode(&Response::Block(Some(altered)))
    }))
}

/// The true blocks, and false batches where they are asked for.
fn wrong_batches(final_blocks: &Response, batches: Vec<Batch>) -> Answers {
    let (blocks, nothing) = (encode(final_blocks), encode(&Response::Block(None)));
    let batches = encode(&Response::Batches(List::try_from(batches).unwrap()));
    Answers::With(Arc::new(move |question| match question {
        Request::FinalBlocks { .. } => blocks.clone(),
        Request::Batches(_) => batches.clone(),
        _ => nothing.clone(),
    }))
}

/// The late node asks the liar a question that is lied to, and catches up in twice the time without it and what is allowed. Gives
/// how often the liar was asked, and whether it came to that question.
fn check_lie(
    network: &mut Network,
    liar: &Liar,
    (what, answers): (&str, Answers),
    is_lied_to: impl Fn(&Request) -> bool,
    (alone, allowed): (Duration, Duration),
) -> (u64, bool) {
    let runtime = Runtime::new().unwrap();
    let (taken, link) = catch_up(network, |network| {
        let link = runtime.block_on(liar.connect_with(LATE, answers));
        // None if it was asked already, and is out for its answer.
        let mut voice = runtime.block_on(link.agreement());
        let (epoch, view, height) = (Epoch::ZERO, View::MAX, Height::MAX);
        network.wait(&format!("the liar is asked that answers {what}"), || {
            if let Some(voice) = &mut voice {
                let status = NodeStatus { epoch, view, height, clock: syndic_client::submission::now() };
                runtime.block_on(voice.say(&Message::Status(status)));
            }
            // For garbage it is out, whatever the question was.
            let is_out = link.questions() > 0 && !link.is_up();
            (is_out || link.was_asked(&is_lied_to)).then_some(())
        });
        Some(link)
    });
    let link = link.unwrap();
    println!("answers {what}: {taken:?}, without it {alone:?}, asked {} times", link.questions());
    assert_timing!(taken < 2 * alone + allowed, "{what}: {taken:?}, without it {alone:?}");
    (link.questions(), link.was_asked(is_lied_to))
}

/// The first epoch is told as it was, so that the lie is the first thing that the node hears of the second.
#[test]
fn a_node_catches_up_whatever_a_liar_says_of_the_next_epoch() {
    let (mut network, mut payments) =
        scene(3, || Network::found_with(&CODES, "idle_interval = 1000\nepoch_length = 3000"));
    let (alone, _) = catch_up(&mut network, |_| None);
    let liar = Liar::of(&network, LIAR);
    let (mut epochs, mut batches, mut after) = (Vec::new(), Vec::new(), Height::ZERO);
    while epochs.len() < 3 {
        let (Response::FinalBlocks { blocks, finality }, listed) = true_answers(&liar, after) else {
            panic!("another answer")
        };
        assert!(blocks.iter().all(|block| block.epoch.get() == epochs.len() as u64), "an answer has one whole epoch");
        after = blocks.last().unwrap().height;
        batches.extend(listed);
        epochs.push((blocks.into_vec(), finality));
    }
    let [first, second, third]: [_; 3] = epochs.try_into().unwrap();
    let end = first.0.last().unwrap().height;
    let mut prolonged = second.clone();
    prolonged.0.iter_mut().for_each(|block| block.epoch = Epoch::ZERO);
    let mut far = second.clone();
    far.0.iter_mut().for_each(|block| block.epoch = Epoch::new(1_000_000));
    let lies = [
        ("an epoch that never comes", far),
        ("the second epoch with the proof of the first", (second.0.clone(), first.1.clone())),
        ("the first epoch again", first.clone()),
        ("that the first epoch went on", prolonged),
        ("the third epoch for the second", third),
    ];
    for (what, lie) in lies {
        let [truth, lie] = [first.clone(), lie]
            .map(|(blocks, finality)| encode(&Response::FinalBlocks { blocks: blocks.try_into().unwrap(), finality }));
        let batches = batches.clone();
        let answers = Answers::With(Arc::new(move |question| match question {
            Request::FinalBlocks { after } if after < end => truth.clone(),
            Request::Batches(asked) => {
                let find = |digest: &Digest| batches.iter().find(|batch| batch.content.digest() == *digest).cloned();
                encode(&Response::Batches(asked.iter().filter_map(find).collect::<Vec<_>>().try_into().unwrap()))
            }
            _ => lie.clone(),
        }));
        let is_lied_to = |question: &Request| matches!(question, Request::FinalBlocks { after } if *after >= end);
        let (asked, has_lied) = check_lie(&mut network, &liar, (what, answers), is_lied_to, (alone, ALLOWED));
        assert!(has_lied, "{what}: it was out before it could say so");
        // This liar also gives true batches, and may be asked for each.
        assert!(asked < 200 + 2 * PAYMENTS as u64, "{what}: asked {asked} times");
    }
    wait_voting(&network, &[0, 1, LATE]);
    payments.pay(&network.nodes[LATE]);
    payments.check(&network, &network.nodes[..LIAR]);
    network.check_logs();
}

#[test]
fn a_node_catches_up_in_its_time_whatever_a_liar_answers() {
    let (mut network, mut payments) = scene(0, || Network::found(&CODES));
    let (alone, _) = catch_up(&mut network, |_| None);
    let liar = Liar::of(&network, LIAR);
    let (final_blocks, mut batches) = true_answers(&liar, Height::ZERO);
    batches.truncate(ASKED_BATCHES_MAX);
    assert!(!batches.is_empty());
    let about_blocks = wrong_answers(&network, final_blocks.clone());
    let mut check = |what: &str, answers: Answers, is_lied_to: fn(&Request) -> bool, allowed: Duration| {
        let (asked, _) = check_lie(&mut network, &liar, (what, answers), is_lied_to, (alone, allowed));
        assert!(asked < 200, "{what}: asked {asked} times");
    };
    for (what, answers) in about_blocks {
        // These are final, only not the next ones: a node that waits for them to become so loses five seconds.
        let allowed = if what == LATER_BLOCKS { Duration::from_secs(4) } else { ALLOWED };
        check(what, answers, |question| matches!(question, Request::FinalBlocks { .. }), allowed);
    }
    check("another block", wrong_block(&final_blocks), |question| matches!(question, Request::Block(_)), ALLOWED);
    let mut unsigned = batches.clone();
    unsigned.iter_mut().for_each(|batch| batch.signature = Signature::Ed25519([1; 64]));
    let mut others = batches;
    others.iter_mut().for_each(|batch| batch.content.sequence += 1);
    for (what, altered) in [("batches that their authors did not sign", unsigned), ("other batches", others)] {
        let answers = wrong_batches(&final_blocks, altered);
        // There was nobody else to ask for all of them together: those of each block are fetched by themselves.
        check(what, answers, |question| matches!(question, Request::Batches(_)), 3 * ALLOWED);
    }
    wait_voting(&network, &[0, 1, LATE]);
    payments.pay(&network.nodes[LATE]);
    payments.check(&network, &network.nodes[..LIAR]);
    network.check_logs();
}

#[test]
fn a_node_catches_up_while_a_liar_announces_what_it_does_not_have() {
    let (mut network, mut payments) = scene(0, || Network::found(&CODES));
    let (alone, _) = catch_up(&mut network, |_| None);
    let liar = Liar::of(&network, LIAR);
    let runtime = Runtime::new().unwrap();
    let mut announcing = None;
    let (taken, link) = catch_up(&mut network, |_| {
        let link = runtime.block_on(liar.connect_with(LATE, Answers::Never));
        let mut voice = runtime.block_on(link.agreement()).unwrap();
        // First it has more than there can be, and then nothing at all.
        for height in [Height::MAX, Height::ZERO] {
            let clock = syndic_client::submission::now();
            let status = NodeStatus { epoch: Epoch::ZERO, view: View::MAX, height, clock };
            assert!(runtime.block_on(voice.say(&Message::Status(status))));
        }
        announcing = Some(runtime.spawn(async move {
            for round in 0u64.. {
                let batches: Vec<Digest> = (0..1000).map(|place| digest(round * 1000 + place)).collect();
                let batches = List::try_from(batches).unwrap();
                if !voice.say(&Message::Announce { epoch: Epoch::ZERO, batches }).await {
                    return round;
                }
                tokio::time::sleep(Duration::from_millis(20)).await;
            }
            0
        }));
        Some(link)
    });
    println!("announcements: {taken:?}, without them {alone:?}");
    assert_timing!(taken < 2 * alone + ALLOWED, "{taken:?}, without it {alone:?}");
    wait_voting(&network, &[0, 1, LATE]);
    // It is asked for what it announced, a bounded number of times, and nobody else is.
    let late: &Node = &network.nodes[LATE];
    let link = link.unwrap();
    let asked = network.wait("the liar is asked", || Some(link.questions()).filter(|asked| *asked > 0));
    assert!((1..2_000).contains(&asked), "asked {asked} times");
    let start = Instant::now();
    for _ in 0..10 {
        payments.pay(late);
    }
    assert_timing!(start.elapsed() < Duration::from_secs(10), "ten payments took {:?}", start.elapsed());
    let failed = metric(late, "network_requests_failed_total");
    assert!(failed < 2_000, "{failed} requests failed");
    announcing.unwrap().abort();
    assert!(resident_bytes(process_of(late)) < 300 << 20);
    payments.check(&network, &network.nodes[..LIAR]);
    network.check_logs();
}

fn digest(mark: u64) -> Digest {
    let mut bytes = [0xa5; 32];
    bytes[..8].copy_from_slice(&mark.to_be_bytes());
    Digest::from_bytes(bytes)
}
