//! A leader that proposes valid blocks, and not the same to all; or one whose batch it gives to nobody. To each node it votes for
//! the block that this node has got, so that only the quorum rule stands between the honest and a fork.
#![allow(clippy::unwrap_used, clippy::indexing_slicing, reason = "a lie that can't be told ends the test")]

use crate::byzantine::liar::{Liar, Link};
use crate::byzantine::lies::digest;
use crate::byzantine::scene::{Attack, LIAR};
use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::Duration;
use syndic_consensus::leader_schedule::LeaderSchedule;
use syndic_types::block::{Block, Proposal};
use syndic_types::hash::Digest;
use syndic_types::message::Message;
use syndic_types::numbers::View;
use syndic_types::reveal::RevealChain;
use syndic_types::vote::Subject;
use tokio::runtime::Runtime;

/// Between two looks at whether it is the liar's turn.
const LOOK_AGAIN: Duration = Duration::from_millis(2);
/// Turn by turn, which block each honest node gets: each of them is the odd one out, then all differ.
const FACES: [[u64; LIAR]; 5] = [[1, 1, 2], [1, 2, 1], [2, 1, 1], [1, 2, 3], [WITHHOLDS; LIAR]];
/// The block that lists a batch which nobody gets.
const WITHHOLDS: u64 = 4;

/// Leads in each of the liar's turns of the present epoch.
pub fn keep_leading(runtime: &Runtime, liar: &Liar, links: &Arc<Vec<Link>>) -> Attack {
    lead(runtime, liar, links, &FACES, |view| digest(view.get()))
}

/// The same with one block for all, which lists a batch.
pub fn keep_listing(runtime: &Runtime, liar: &Liar, links: &Arc<Vec<Link>>, batch: Digest) -> Attack {
    lead(runtime, liar, links, &[[WITHHOLDS; LIAR]], move |_| batch)
}

fn lead(
    runtime: &Runtime,
    liar: &Liar,
    links: &Arc<Vec<Link>>,
    faces: &'static [[u64; LIAR]],
    listed: impl Fn(View) -> Digest + Send + Sync + 'static,
) -> Attack {
    let (liar, links, set) = (liar.clone(), Arc::clone(links), liar.set());
    let anchor = set.get(liar.index).unwrap().reveal;
    let reveals = RevealChain::of_vote_key(&liar.vote_key, anchor.epoch, anchor.length());
    Attack::of([runtime.spawn(async move {
        let mut voices = futures::future::join_all(links.iter().map(Link::agreement)).await;
        let (schedule, mut branch) = (LeaderSchedule::new(&set), Branch::default());
        for faces in faces.iter().cycle() {
            let (view, parent) = branch.next_turn(&links, |view| schedule.leader(view) == liar.index).await;
            let now = syndic_client::submission::now().max(parent.timestamp);
            for (voice, face) in voices.iter_mut().flatten().zip(*faces) {
                let withheld: Vec<Digest> = (face == WITHHOLDS).then(|| listed(view)).into_iter().collect();
                let block = Block {
                    view,
                    height: parent.height.next().unwrap(),
                    parent: parent.digest(),
                    timestamp: now.saturating_add(face),
                    batches: withheld.try_into().unwrap(),
                    reveal: reveals.open(schedule.turn(view)).unwrap(),
                    ..parent.clone()
                };
                let digest = block.digest();
                branch.blocks.insert(digest, block.clone());
                let proposal = Proposal::sign(block, None, liar.index, &set, &liar.vote_key).into_inner();
                voice.say(&Message::Proposal(proposal)).await;
                for subject in [Subject::Notarize(digest), Subject::Finalize(digest)] {
                    voice.say(&liar.vote(view.get(), subject)).await;
                }
            }
        }
    })])
}

/// What the liar knows of the chain.
#[derive(Default)]
struct Branch {
    blocks: BTreeMap<Digest, Block>,
    /// The last view in which it led.
    led: View,
}

impl Branch {
    /// Waits until a view of the liar's begins; gives it, and the newest notarized block.
    async fn next_turn(&mut self, links: &[Link], is_own: impl Fn(View) -> bool) -> (View, Block) {
        loop {
            tokio::time::sleep(LOOK_AGAIN).await;
            let proposed = links.iter().filter_map(Link::proposal);
            self.blocks.extend(proposed.map(|proposal| (proposal.block.digest(), proposal.block)));
            let ended: BTreeMap<View, Subject> = links.iter().flat_map(Link::ended_views).collect();
            let present = ended.keys().next_back().and_then(|view| view.next());
            let Some(view) = present.filter(|view| *view > self.led && is_own(*view)) else { continue };
            let notarized = ended.values().rev().find_map(|subject| match subject {
                Subject::Notarize(digest) | Subject::Finalize(digest) => Some(digest),
                Subject::Nullify => None,
            });
            if let Some(parent) = notarized.and_then(|digest| self.blocks.get(digest)) {
                self.led = view;
                return (view, parent.clone());
            }
        }
    }
}
