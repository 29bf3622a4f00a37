//! Remembers what the others sign, and sends it to them again much later: their own votes, starts and attestations too.

use crate::simulation::random::Random;
use syndic_consensus::agreement::Input;

/// So much is remembered at a time.
const OVERHEARD_MAX: usize = 64;
/// How many of a thousand messages of its own are followed by somebody else's.
const PERMILLE: u64 = 400;

/// What a validator that lies so has heard.
#[derive(Debug, Default)]
pub struct Overheard(Vec<Input>);

impl Overheard {
    /// It hears something; what rests on a connection can't be passed on.
    pub fn hears(&mut self, input: &Input, random: &mut Random) {
        let is_signed = matches!(
            input,
            Input::Proposal(_)
                | Input::Vote(_)
                | Input::Certificate(_)
                | Input::Attestation(_)
                | Input::Attested(_)
                | Input::Start(_)
                | Input::StartRecord(_)
        );
        if !is_signed {
            return;
        }
        if self.0.len() < OVERHEARD_MAX {
            self.0.push(input.clone());
        } else if random.permille(100) {
            // Some of it grows old.
            self.0[random.below(OVERHEARD_MAX)] = input.clone();
        }
    }

    /// What it sends again now, if anything.
    pub fn again(&self, random: &mut Random) -> Option<Input> {
        let is_due = !self.0.is_empty() && random.permille(PERMILLE);
        is_due.then(|| self.0[random.below(self.0.len())].clone())
    }
}
