//! What consensus costs as the validator set grows: messages, bytes and signature checks in a network without faults.
//!
//! Batches travel by gossip and are not counted, and neither is the framing of the transport.

use super::checkers::Broken;
use super::plan::Plan;
use super::random::Random;
use super::world::World;
use syndic_consensus::agreement::{Input, Output};
use syndic_types::codec;
use syndic_types::message::Message;

/// Blocks before the measurement, in which the validators confirm each other's starts.
const WARM_UP_BLOCKS: u64 = 5;
/// Blocks that are measured.
const MEASURED_BLOCKS: u64 = 30;
/// Simulated milliseconds within which all of them must be final.
const TIME_LIMIT: u64 = 60_000;

/// Sums over all nodes.
#[derive(Debug, Clone, Copy, Default)]
pub struct Traffic {
    /// Messages, counted once for each receiver.
    pub messages: u64,
    /// Those among them that are certificates.
    pub certificates: u64,
    /// Their encoded size.
    pub bytes: u64,
    /// Signatures that receivers verify.
    pub signature_checks: u64,
}

impl Traffic {
    /// Counts a message.
    pub fn sent(&mut self, message: &Message, receivers: usize) {
        let receivers = receivers as u64;
        self.messages += receivers;
        self.certificates += receivers * u64::from(matches!(message, Message::Certificate(_)));
        self.bytes += receivers * codec::encode(message).len() as u64;
    }

    /// Counts the signatures that a node verifies for an input. It skips a certificate that it already has.
    pub fn received(&mut self, input: &Input, outputs: &[Output]) {
        let new_certificate = |output: &Output| match (input, output) {
            (Input::Certificate(_), Output::KeepCertificate(new)) => Some(new.signatures.signers().count()),
            (Input::Proposal(_) | Input::Attested(_), Output::NewAttested(new)) => {
                Some(new.signatures.signers().count())
            }
            _ => None,
        };
        let is_signed = matches!(input, Input::Proposal(_) | Input::Vote(_) | Input::Attestation(_));
        self.signature_checks += u64::from(is_signed) + outputs.iter().find_map(new_certificate).unwrap_or(0) as u64;
    }
}

/// The traffic of one validator for one block, on average.
///
/// # Errors
/// A check of the simulation failed, or the blocks did not become final.
pub fn per_validator_and_block(validators: usize) -> Result<Traffic, Broken> {
    let mut world = World::new(Plan::calm(validators), Random::new(1));
    world.run_until(TIME_LIMIT, |world| world.lowest() >= WARM_UP_BLOCKS)?;
    let first = world.lowest();
    world.traffic = Some(Traffic::default());
    world.run_until(TIME_LIMIT, |world| world.lowest() >= first + MEASURED_BLOCKS)?;
    let blocks = world.lowest() - first;
    let all = world.traffic.filter(|_| blocks >= MEASURED_BLOCKS).ok_or("too few blocks became final")?;
    let each = |sum: u64| sum.div_ceil(blocks * validators as u64);
    Ok(Traffic {
        messages: each(all.messages),
        certificates: each(all.certificates),
        bytes: each(all.bytes),
        signature_checks: each(all.signature_checks),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_validator_sends_a_few_certificates_per_block_however_large_the_set_is() {
        for validators in [4, 30] {
            let traffic = per_validator_and_block(validators).unwrap();
            assert!((1..=4).contains(&traffic.certificates), "{validators} validators: {traffic:?}");
        }
    }
}
