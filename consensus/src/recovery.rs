//! What a recovery makes of the state that it goes on from: whether enough stake agreed to it, and the terms of its epoch.

use crate::election::{self, ElectionError, Elector};
use crate::turns::Turns;
use syndic_types::block::Block;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{Candidate, Parameters};
use syndic_types::hash::Digest;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::Epoch;
use syndic_types::recovery::SignedRecovery;
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionState, InstitutionStatus};

/// Why a recovery is not followed.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum RecoveryError {
    /// It goes on from another block.
    #[error("the recovery continues from a different block at height {0}")]
    OtherBlock(u64),
    /// The chain is past its epoch.
    #[error("the recovery starts epoch {epoch}, but the chain is already in epoch {present}: it needs a higher number")]
    Old {
        /// With which it would begin.
        epoch: Epoch,
        /// That of the block from which it goes on.
        present: Epoch,
    },
    /// A signature does not hold.
    #[error("the signature of {0} on the recovery is invalid: the file was changed after it was signed")]
    Signature(PublicKey),
    /// Too little stake agreed.
    #[error(
        "the recovery is signed by institutions with a stake of {signed} of {total} ({by}), but more than two thirds \
         are needed"
    )]
    FewSigned {
        /// The stake of those who signed.
        signed: u128,
        /// All stake.
        total: u128,
        /// Who signed.
        by: String,
    },
    /// Somebody in it takes no part.
    #[error("the recovery names {0} as a validator, but it is not an active member or has no node")]
    NotAMember(InstitutionCode),
    /// Its validators make no set.
    #[error("invalid validator set in the recovery: {0}")]
    Validators(#[from] ElectionError),
}

/// A block that the operators call final. No certificate may be left that says so: an epoch's last block can become final by a
/// closing block, which is on no chain, and the quorum be lost before it has attested the result.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Vouched(Digest);

impl Vouched {
    /// The block from which a recovery goes on, by the institutions of a state at it or shortly before.
    ///
    /// # Errors
    /// Too few of them signed.
    pub fn by(
        recovery: &SignedRecovery,
        institutions: &[(InstitutionCode, InstitutionState)],
    ) -> Result<Self, RecoveryError> {
        check_signers(recovery, institutions).map(|()| Self(recovery.content.block))
    }

    /// Its digest.
    pub const fn block(self) -> Digest {
        self.0
    }
}

/// The terms of the epoch with which the chain goes on after a block, by the state after it. `before` are the terms of that
/// block's epoch. No earlier block counts: a node that began with a snapshot need not have any.
///
/// # Errors
/// The recovery is not of this block, too few signed it, or its validators make no set.
pub fn terms(
    recovery: &SignedRecovery,
    before: &EpochTerms,
    last: &Block,
    (parameters, institutions): (&Parameters, &[(InstitutionCode, InstitutionState)]),
) -> Result<EpochTerms, RecoveryError> {
    let content = &recovery.content;
    let named = (content.chain, content.height, content.block_epoch, content.block);
    if named != (before.validators.chain, last.height, last.epoch, last.digest()) {
        return Err(RecoveryError::OtherBlock(content.height.get()));
    }
    // An epoch has one set for ever.
    let (epoch, present) = (content.epoch(), before.epoch());
    if epoch <= present {
        return Err(RecoveryError::Old { epoch, present });
    }
    check_signers(recovery, institutions)?;
    let members = || institutions.iter().filter(|(_, state)| state.status == InstitutionStatus::Active);
    let has_node = |code: &InstitutionCode| members().any(|(member, state)| member == code && state.node_key.is_some());
    if let Some((code, _)) = content.validators.iter().find(|(code, _)| !has_node(code)) {
        return Err(RecoveryError::NotAMember(*code));
    }
    // Each weighs its own stake: to whom the lost ones' stake was delegated says nothing about who is there.
    let elector = |(code, state): &(InstitutionCode, InstitutionState)| {
        let listed = content.validators.iter().find(|(listed, _)| listed == code);
        let candidate = listed.map(|(_, candidate)| going_on(candidate, before));
        Elector {
            code: *code,
            stake: state.stake,
            approvals: vec![*code],
            node_key: state.node_key,
            candidate,
            is_ready: candidate.is_some(),
            is_barred: false,
            protocol: before.parameters.protocol,
            unjailed: None,
        }
    };
    let mut turns = Turns::new(&before.set().map_err(ElectionError::from)?);
    turns.block(last.view);
    Ok(election::recovered_terms(content, before, parameters, members().map(elector).collect(), &turns)?)
}

/// A listed validator with the reveal chain that it opens. Who sat with its vote key goes on with the chain of that seat: what
/// the operator sent is the key's first one, whose links everybody may know by now.
fn going_on(listed: &Candidate, before: &EpochTerms) -> Candidate {
    let seat = before.validators.validators.iter().find(|seat| seat.vote_key == listed.vote_key);
    Candidate { reveal: seat.map_or(listed.reveal, |seat| seat.reveal), ..*listed }
}

fn check_signers(
    recovery: &SignedRecovery,
    institutions: &[(InstitutionCode, InstitutionState)],
) -> Result<(), RecoveryError> {
    let signers = recovery.signers().map_err(RecoveryError::Signature)?;
    // Stakes together may exceed 64 bits.
    let (mut signed, mut total, mut by) = (0u128, 0u128, Vec::new());
    for (code, state) in institutions.iter().filter(|(_, state)| state.status == InstitutionStatus::Active) {
        let stake = u128::from(state.stake.get());
        total = total.saturating_add(stake);
        if state.operator.is_met_by(&signers) {
            signed = signed.saturating_add(stake);
            by.push(code.to_string());
        }
    }
    if syndic_types::recovery::is_enough_stake(signed, total) {
        return Ok(());
    }
    let by = if by.is_empty() { "nobody".to_owned() } else { by.join(", ") };
    Err(RecoveryError::FewSigned { signed, total, by })
}

#[cfg(test)]
mod tests {
    use super::*;
    use syndic_types::account::KeySet;
    use syndic_types::codec::{List, Text, Version};
    use syndic_types::genesis::ChainId;
    use syndic_types::numbers::{Height, Timestamp, Weight};
    use syndic_types::recovery::Recovery;
    use syndic_types::reveal::RevealAnchor;
    use syndic_types::signature::SecretKey;
    use syndic_types::state::Readiness;

    const CHAIN: ChainId = ChainId(Digest::ZERO);

    fn key(seed: u8) -> SecretKey {
        SecretKey::from_seed(&[seed; 32])
    }

    fn institutions(epoch: Epoch, stake: u64) -> Vec<(InstitutionCode, InstitutionState)> {
        let institution = |(place, code): (u8, &str)| {
            let code: InstitutionCode = code.parse().unwrap();
            let reveal = RevealAnchor { anchor: Digest::ZERO, links: 1, epoch: Epoch::ZERO };
            let state = InstitutionState {
                version: Version,
                name: Text::default(),
                operator: KeySet::single(key(10 + place).public()),
                node_key: Some(key(20 + place).public()),
                candidate: Some(Candidate { vote_key: key(40 + place).public(), reveal }),
                stake: Weight::new(stake),
                approvals: List::try_from(vec![code]).unwrap(),
                status: InstitutionStatus::Active,
                ready: Some(Readiness { epoch, protocol: 1 }),
                unjailed: None,
                offence: None,
                settled: List::new(),
            };
            (code, state)
        };
        (0..).zip(["AA", "BB", "CC", "DD"]).map(institution).collect()
    }

    /// What their operators send.
    fn sent(members: &[(InstitutionCode, InstitutionState)]) -> Vec<(InstitutionCode, Candidate)> {
        members.iter().filter_map(|(code, state)| Some((*code, state.candidate?))).collect()
    }

    /// The terms after a recovery of this number in an epoch of these members, with the validators that were sent, to which so
    /// many operators agreed.
    fn recovered(
        number: u32,
        (epoch, parameters): (Epoch, Parameters),
        members: &[(InstitutionCode, InstitutionState)],
        sent: Vec<(InstitutionCode, Candidate)>,
        signers: u8,
    ) -> Result<EpochTerms, RecoveryError> {
        recovered_at(Height::ZERO, number, (epoch, parameters), members, sent, signers)
    }

    /// The same for a recovery that names this height; the chain is at its genesis block.
    fn recovered_at(
        height: Height,
        number: u32,
        (epoch, parameters): (Epoch, Parameters),
        members: &[(InstitutionCode, InstitutionState)],
        sent: Vec<(InstitutionCode, Candidate)>,
        signers: u8,
    ) -> Result<EpochTerms, RecoveryError> {
        let electors: Vec<Elector> =
            members.iter().filter_map(|(code, state)| Elector::of(*code, state, epoch)).collect();
        let set = election::elect(CHAIN, epoch, &parameters, &electors).unwrap();
        let before = EpochTerms {
            version: Version,
            validators: set.content().clone(),
            authors: List::new(),
            jailed: List::new(),
            parameters,
            after: Height::ZERO,
            ends: Timestamp::MAX,
        };
        let last = Block::genesis(CHAIN, Timestamp::ZERO);
        let content = Recovery {
            version: Version,
            chain: CHAIN,
            number,
            made: Timestamp::new(1),
            height,
            block: last.digest(),
            block_epoch: last.epoch,
            validators: List::try_from(sent).unwrap(),
        };
        let digest = content.digest();
        let signatures = (0..signers).map(|place| key(10 + place)).map(|key| (key.public(), key.sign_digest(&digest)));
        let recovery = SignedRecovery { signatures: signatures.collect(), content };
        terms(&recovery, &before, &last, (&parameters, members))
    }

    /// A recovery of this number in an epoch, to which so many of four operators agreed who have this stake each.
    fn check(number: u32, epoch: u64, (stake, signers): (u64, u8), expected: &str) {
        let epoch = Epoch::new(epoch);
        let members = institutions(epoch, stake);
        let found = recovered(number, (epoch, Parameters::DEFAULT), &members, sent(&members), signers);
        let found = found.map_or_else(|error| error.to_string(), |terms| format!("epoch {}", terms.epoch()));
        assert_eq!(found, expected);
    }

    #[test]
    fn more_than_two_thirds_of_the_stake_agree_however_much_that_is() {
        let first = (1u64 << 40).to_string();
        check(1, 0, (1, 3), &format!("epoch {first}"));
        let few = |signed: &str, total: &str| {
            format!(
                "the recovery is signed by institutions with a stake of {signed} of {total} (AA, BB), but more than \
                 two thirds are needed"
            )
        };
        check(1, 0, (1, 2), &few("2", "4"));
        // In 64 bits half of it and all of it would be the same.
        check(1, 0, (1 << 63, 2), &few("18446744073709551616", "36893488147419103232"));
        check(1, 0, (1 << 63, 3), &format!("epoch {first}"));
    }

    #[test]
    fn no_epoch_begins_twice() {
        let first = 1u64 << 40;
        let old = |epoch: u64, present: u64| {
            format!(
                "the recovery starts epoch {epoch}, but the chain is already in epoch {present}: it needs a higher \
                 number"
            )
        };
        check(0, 0, (1, 4), &old(0, 0));
        check(1, first, (1, 4), &old(first, first));
        check(1, first + 7, (1, 4), &old(first, first + 7));
        check(2, first + 7, (1, 4), &format!("epoch {}", 2 * first));
    }

    #[test]
    fn who_keeps_its_vote_key_opens_no_link_again() {
        let epoch = Epoch::new(7);
        let mut members = institutions(epoch, 1);
        let mut sent = sent(&members);
        sent[3].1.vote_key = key(99).public();
        // They sit with chains that they registered an epoch ago.
        for (_, state) in &mut members {
            state.candidate.as_mut().unwrap().reveal.epoch = Epoch::new(6);
        }
        let terms = recovered(1, (epoch, Parameters::DEFAULT), &members, sent, 4).unwrap();
        let opens = terms.validators.validators.iter().map(|seat| (seat.reveal.epoch.get(), seat.opened));
        // Of 64 views after the last block links may have been seen.
        assert_eq!(opens.collect::<Vec<_>>(), [(6, 16), (6, 16), (6, 16), (0, 0)]);
    }

    #[test]
    fn only_members_with_a_node_are_validators_after_a_recovery() {
        let mut members = institutions(Epoch::ZERO, 1);
        let suspended = InstitutionState { status: InstitutionStatus::Suspended, ..members[0].1.clone() };
        members.push(("EE".parse().unwrap(), suspended));
        let found = recovered(1, (Epoch::ZERO, Parameters::DEFAULT), &members, sent(&members), 4);
        assert_eq!(found, Err(RecoveryError::NotAMember("EE".parse().unwrap())));
    }

    #[test]
    fn a_recovery_goes_on_from_the_block_that_it_names() {
        let members = institutions(Epoch::ZERO, 1);
        let parameters = (Epoch::ZERO, Parameters::DEFAULT);
        let found = recovered_at(Height::new(5), 1, parameters, &members, sent(&members), 4);
        assert_eq!(found, Err(RecoveryError::OtherBlock(5)));
    }

    #[test]
    fn where_one_epoch_lasts_for_ever_so_does_that_of_a_recovery() {
        let members = institutions(Epoch::ZERO, 1);
        let parameters = Parameters { epoch_length: 0, ..Parameters::DEFAULT };
        let terms = recovered(1, (Epoch::ZERO, parameters), &members, sent(&members), 4).unwrap();
        assert_eq!(terms.ends, Timestamp::MAX);
    }
}
