//! Answers those who catch up with blocks that do not hang together or prove nothing, with absurd heights, and with
//! another block than the one that was asked for; or with the truth, but next to nothing of it, and late.

use crate::simulation::random::Random;
use syndic_consensus::agreement::{Input, Proven};
use syndic_types::block::Block;
use syndic_types::numbers::Height;

/// What comes instead of an answer.
pub struct Answer {
    /// What it says.
    pub says: Input,
    /// Whether that is true.
    pub is_true: bool,
    /// How much later it comes, in milliseconds.
    pub later: u64,
}

impl Answer {
    /// It tells of so many final blocks at once.
    pub const BLOCKS: usize = 2;

    /// What it makes of the truth.
    pub fn instead_of(truth: Input, random: &mut Random) -> Self {
        if random.permille(400) {
            return Self { says: truth, is_true: true, later: random.between(100, 900) };
        }
        let says = match truth {
            Input::FinalBlocks { blocks, finality } => lie(blocks, finality, random),
            Input::Block(mut block) => {
                block.height = absurd(random);
                Input::Block(block)
            }
            other => other,
        };
        Self { says, is_true: false, later: 0 }
    }
}

fn absurd(random: &mut Random) -> Height {
    [Height::ZERO, Height::new(5), Height::new(u64::MAX / 2), Height::MAX][random.below(4)]
}

fn lie(mut blocks: Vec<Block>, finality: Proven, random: &mut Random) -> Input {
    let place = random.below(blocks.len());
    match random.between(0, 4) {
        // One is missing, or they come in the wrong order.
        0 => {
            blocks.remove(place);
        }
        1 => blocks.reverse(),
        // The same blocks once more.
        2 => blocks.extend(blocks.clone()),
        3 => blocks[place].height = absurd(random),
        _ => blocks[place].timestamp = blocks[place].timestamp.saturating_add(1),
    }
    Input::FinalBlocks { blocks, finality }
}
