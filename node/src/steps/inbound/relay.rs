//! Relays a validator's verified messages to the validators that have no link to it.
//!
//! - A message is relayed if its sender has signed it, so none travels further than two hops.
//! - So is one that the receiver has signed. Before a validator records a start, it shows the starter what that key has signed,
//!   which stops a rolled-back disk from voting.
//! - Relayed messages count towards this node's rate limit at the receiver, so each sender has a share of a budget that is well
//!   below that limit.

use std::collections::BTreeMap;
use syndic_consensus::agreement::Input;
use syndic_node_core::context::NodeContext;
use syndic_node_core::process::clock;
use syndic_node_core::process::topology::RelayTarget;
use syndic_types::codec::encoded_length;
use syndic_types::institution::InstitutionCode;
use syndic_types::message::Message;
use syndic_types::numbers::Timestamp;
use syndic_types::signature::PublicKey;
use syndic_types::validator_set::{ValidatorIndex, ValidatorSet};

/// The period of the budget, in milliseconds.
const PERIOD: u64 = 250;
/// The budget for one receiver, in started KiB: at most 800 messages and 800 KiB a second.
const BUDGET: usize = 200;

/// What each sender has spent for each receiver in the present period.
#[derive(Default)]
pub(super) struct Relay {
    period_start: Timestamp,
    spent: BTreeMap<(InstitutionCode, InstitutionCode), usize>,
}

impl Relay {
    /// Relays an input if a peer needs it.
    pub(super) fn offer(&mut self, shared: &NodeContext, set: &ValidatorSet, from: &PublicKey, input: &Input) {
        let topology = shared.board.topology();
        if !topology.is_relaying() {
            return;
        }
        let Some((sender, (signer, message))) = shared.institution_of(from).zip(signed_message(input)) else { return };
        let Some(signer) = set.get(signer).map(|validator| validator.institution) else { return };
        for target in topology.relay_targets(sender) {
            if [sender, target.institution].contains(&signer)
                && self.spend(sender, target, encoded_length(&message), clock::now())
            {
                shared.network.send(&target.key, &message);
            }
        }
    }

    /// Charges a message to its sender's share. Returns `false` if it does not fit.
    fn spend(&mut self, sender: InstitutionCode, target: &RelayTarget, bytes: usize, now: Timestamp) -> bool {
        if clock::is_over(self.period_start, PERIOD, now) {
            self.period_start = now;
            self.spent.clear();
        }
        let spent = self.spent.entry((sender, target.institution)).or_default();
        let total = *spent + bytes.div_ceil(1024);
        let fits = total * target.sources <= BUDGET;
        if fits {
            *spent = total;
        }
        fits
    }
}

/// The message of an input that one validator has signed.
fn signed_message(input: &Input) -> Option<(ValidatorIndex, Message)> {
    Some(match input {
        Input::Proposal(proposal) => (proposal.leader, Message::Proposal((**proposal).clone())),
        Input::Vote(vote) => (vote.validator, Message::Vote(**vote)),
        Input::Attestation(vote) => (vote.validator, Message::Attestation(**vote)),
        Input::Start(start) => (start.validator, Message::Start(**start)),
        Input::StartRecord(record) => (record.validator, Message::StartRecord(**record)),
        _ => return None,
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flooding_sender_uses_up_only_its_own_share() {
        let (mut relay, now) = (Relay::default(), Timestamp::new(1_000));
        let [flooder, honest, institution] = ["AB", "CD", "EF"].map(|code| code.parse().unwrap());
        let target = RelayTarget { institution, key: syndic_node_core::testing::key(1).public(), sources: 2 };
        assert_eq!((0..10_000).filter(|_| relay.spend(flooder, &target, 150, now)).count(), BUDGET / 2);
        assert!(relay.spend(honest, &target, 10_000, now));
        assert!(relay.spend(flooder, &target, 150, now.saturating_add(PERIOD)));
    }
}
