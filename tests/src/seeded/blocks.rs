//! The chain of a seeded run, as a client reads it.

use super::Failure;
use super::history::number;
use super::world::{ARCHIVE, World};
use crate::network::processes::text;
use futures::future::try_join_all;

#[derive(Debug, Clone)]
pub(super) struct Block {
    pub(super) height: u64,
    pub(super) epoch: u64,
    pub(super) view: u64,
    pub(super) time: u64,
    pub(super) digest: String,
    /// The id of each, and whether it was applied.
    pub(super) transactions: Vec<(String, bool)>,
}

/// Reads every block from height 1 that a client may have heard of, and forgets the answers that arrive meanwhile.
pub(super) async fn read(world: &World) -> Result<Vec<Block>, Failure> {
    let answers = world.history.borrow().calls.len();
    // The archive may be a few message delays behind another machine.
    world.sleep(2_000).await;
    let last = number(&world.ask(ARCHIVE, "/v1/status").await?, "height");
    let mut blocks = Vec::new();
    for heights in Vec::from_iter(1..=last).chunks(25) {
        blocks.extend(try_join_all(heights.iter().map(|height| read_one(world, *height))).await?);
    }
    world.history.borrow_mut().calls.truncate(answers);
    Ok(blocks)
}

async fn read_one(world: &World, height: u64) -> Result<Block, Failure> {
    let (mut transactions, mut from) = (Vec::new(), 0);
    loop {
        let page = world.ask(ARCHIVE, &format!("/v1/blocks/{height}?from={from}")).await?;
        let listed = page["transactions"].as_array().unwrap();
        transactions.extend(listed.iter().map(|each| (text(each, "id"), each["state"] == "applied")));
        let (block, next) = (&page["block"], page["next"].as_u64());
        let [epoch, view, time] = ["epoch", "view", "time"].map(|name| number(block, name));
        match next {
            Some(next) => from = next,
            None => return Ok(Block { height, epoch, view, time, digest: text(block, "digest"), transactions }),
        }
    }
}
