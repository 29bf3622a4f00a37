//! Elections: who validates in an epoch and with which weight, a pure function of stakes and approvals.
//!
//! 1. Seats. Method `top`: a candidate's standing is the stake of all institutions that approve it; the `validators_max`
//!    candidates with the highest standing are elected. Method `proportional`: seats are given one by one, each to the
//!    candidate whose supporters have had least for their stake so far (`phragmen.rs`). Ties go by code, and nobody is
//!    elected without any stake behind it;
//! 2. each institution's stake is shared equally among those of its approvals that were elected, in whole units,
//!    each unit once; the units left over go one each to the first of them in code order;
//! 3. whoever got no unit (more approvals than units) loses its seat, and sharing starts again;
//! 4. weights are cut down to the highest cap `c` with `3 c < W`, where `W` is the total after the cut, so that
//!    no weight reaches a third. With four validators or more there always is one: with every weight at least 1,
//!    `c = 1` gives `W >= 4`. What is cut off counts for nobody, and neither does what `W` has beyond 64 bits.
//!
//! Steps 2 and 3 are those of protocols 1 and 2. Later ones divide stake exactly (`exact.rs`).
//!
//! Electable is whose node said in the ending epoch that it is ready, and who is neither jailed (`jail.rs`) nor barred by
//! evidence: so whoever is elected is there. Where an election finds too few validators the sitting ones go on; and where the
//! chain stood still at the epoch's end, for then the seats would go to those whose word came first.
//!
//! From protocol 6 on, a validator can decline its leader slots (`leaders.rs`).

mod exact;
mod jail;
mod leaders;
mod phragmen;

use crate::turns::Turns;
use std::collections::{BTreeMap, BTreeSet};
use syndic_types::block::Block;
use syndic_types::codec::{List, Version};
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{Candidate, ChainId, ElectionMethod, Genesis, Parameters};
use syndic_types::institution::INSTITUTIONS_MAX;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Height, Weight};
use syndic_types::protocol::ProtocolConfig;
use syndic_types::recovery::Recovery;
use syndic_types::reveal::{REVEAL_LINKS_MAX, RevealAnchor};
use syndic_types::signature::PublicKey;
use syndic_types::state::{InstitutionState, InstitutionStatus};
use syndic_types::validator_set::{Validator, ValidatorSet, ValidatorSetContent, ValidatorSetError};

/// So many views after an epoch's last block may have seen links opened to make that one final.
const CLOSING_VIEWS: u64 = 64;
/// Blocks hardly ever follow each other faster than this, in milliseconds.
const BLOCK_MILLISECONDS: u64 = 10;
/// The fewest links of a reveal chain: an outage may make a short epoch last.
const REVEAL_LINKS_MIN: u64 = 1 << 14;
/// While a quorum is up, an epoch's last block comes at most so many of the longest leader timeouts after the epoch's end, also if
/// several leaders in a row are away.
const LATE_TIMEOUTS: u64 = 4;

/// Why there is no set.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum ElectionError {
    /// Not enough candidates with stake behind them.
    #[error(
        "only {electable} candidates have stake delegated to them, and at least {needed} are needed: \
         add candidates, or let institutions with stake approve more of them"
    )]
    TooFew {
        /// How many could be elected.
        electable: usize,
        /// The least number.
        needed: usize,
    },
    /// The elected make no set.
    #[error("the elected validators form no valid set: {0}")]
    Set(#[from] ValidatorSetError),
}

/// An institution as an election sees it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Elector {
    /// Its code.
    pub code: InstitutionCode,
    /// Its stake.
    pub stake: Weight,
    /// The candidates to which it delegates its stake.
    pub approvals: Vec<InstitutionCode>,
    /// The identity of its node.
    pub node_key: Option<PublicKey>,
    /// Set if it stands itself.
    pub candidate: Option<Candidate>,
    /// Whether its node said in this epoch that it is ready, and no evidence bars it.
    pub is_ready: bool,
    /// Whether evidence bars it.
    pub is_barred: bool,
    /// The newest version of the protocol that its node knows.
    pub protocol: u32,
    /// The epoch in which its operator last asked it back into elections.
    pub unjailed: Option<Epoch>,
}

impl Elector {
    /// An institution in the election at the end of an epoch, by its entry in the state; `None` if it does not take
    /// part.
    pub fn of(code: InstitutionCode, institution: &InstitutionState, epoch: Epoch) -> Option<Self> {
        match institution.status {
            InstitutionStatus::Active => Some(Self {
                code,
                stake: institution.stake,
                approvals: institution.approvals.iter().copied().collect(),
                node_key: institution.node_key,
                candidate: institution.candidate,
                is_ready: institution.offence.is_none() && institution.ready.is_some_and(|ready| ready.epoch == epoch),
                is_barred: institution.offence.is_some(),
                protocol: institution.ready.map_or(0, |ready| ready.protocol),
                unjailed: institution.unjailed,
            }),
            InstitutionStatus::Suspended | InstitutionStatus::Removed => None,
        }
    }

    /// Its candidate, if that can be elected.
    fn electable(&self) -> Option<Candidate> {
        self.candidate.filter(|_| self.is_ready)
    }
}

/// The validator set of epoch 0: the election over the genesis, in which every candidate counts as ready.
///
/// # Errors
/// Too few candidates have stake behind them.
pub fn genesis_set(genesis: &Genesis) -> Result<ValidatorSet, ElectionError> {
    founders_set(genesis.chain(), genesis)
}

fn founders_set(chain: ChainId, genesis: &Genesis) -> Result<ValidatorSet, ElectionError> {
    elect(chain, Epoch::ZERO, &genesis.parameters, &founders(genesis))
}

/// The terms of epoch 0.
///
/// # Errors
/// Too few candidates have stake behind them.
pub fn genesis_terms(genesis: &Genesis) -> Result<EpochTerms, ElectionError> {
    founders_terms(genesis.chain(), genesis)
}

/// The same of a genesis whose accounts are not here, with the id of its chain.
///
/// # Errors
/// As for [`genesis_terms`].
pub fn founders_terms(chain: ChainId, genesis: &Genesis) -> Result<EpochTerms, ElectionError> {
    let set = founders_set(chain, genesis)?;
    let parameters = genesis.parameters;
    let (validators, ends) = (set.content().clone(), parameters.epoch_end(genesis.created));
    let (authors, jailed) = (authors(&founders(genesis)), List::new());
    Ok(EpochTerms { version: Version, validators, authors, jailed, parameters, after: Height::ZERO, ends })
}

/// Who makes batches: every institution that takes part with a node.
fn authors(electors: &[Elector]) -> List<(InstitutionCode, PublicKey), INSTITUTIONS_MAX> {
    let authors = electors.iter().filter_map(|elector| Some((elector.code, elector.node_key?)));
    let mut authors: Vec<(InstitutionCode, PublicKey)> = authors.collect();
    authors.sort_unstable_by_key(|(code, _)| *code);
    // No more than there are institutions.
    List::try_from(authors).unwrap_or_default()
}

/// How many links the reveal chain of an epoch needs, so that no leader runs out of them: no weight reaches a third, and
/// what an outage adds to an epoch's time adds few views.
pub fn reveal_links(parameters: &Parameters) -> u32 {
    let turns = parameters.epoch_length.checked_div(BLOCK_MILLISECONDS).unwrap_or_default();
    let links = turns.clamp(REVEAL_LINKS_MIN, u64::from(REVEAL_LINKS_MAX));
    u32::try_from(links).unwrap_or(REVEAL_LINKS_MAX)
}

/// The institutions of a genesis, of which every candidate counts as ready.
pub fn founders(genesis: &Genesis) -> Vec<Elector> {
    let founders = genesis.institutions.iter();
    let elector = founders.map(|founder| Elector {
        code: founder.code,
        stake: founder.stake,
        approvals: founder.approvals.iter().copied().collect(),
        node_key: founder.node_key,
        candidate: founder.candidate,
        is_ready: true,
        is_barred: false,
        protocol: genesis.parameters.protocol,
        unjailed: None,
    });
    elector.collect()
}

/// The terms of the epoch that follows another one's last block, by the parameters and electors of the state after it, and by
/// what the turns up to that block came to. `electors` are the institutions that take part.
pub fn next_terms(
    before: &EpochTerms,
    last: &Block,
    parameters: &Parameters,
    electors: Vec<Elector>,
    turns: &Turns,
) -> EpochTerms {
    explained_terms(before, last, parameters, electors, turns).0
}

/// Why an election left the sitting validators in place.
#[derive(Debug, thiserror::Error)]
pub enum Fallback {
    /// Too few candidates could be elected.
    #[error("only {electable} candidates are ready and have stake delegated to them, and {needed} are needed")]
    TooFew {
        /// How many could.
        electable: usize,
        /// The least number.
        needed: usize,
    },
    /// The elected make no set.
    #[error("the elected validators form no valid set: {0}")]
    Set(ValidatorSetError),
    /// Its result was not used.
    #[error("the chain was halted near the end of the epoch, so candidates had no time to declare that they are ready")]
    Halted,
}

/// [`next_terms`], and the reason if the sitting validators stay in place.
pub fn explained_terms(
    before: &EpochTerms,
    last: &Block,
    parameters: &Parameters,
    mut electors: Vec<Elector>,
    turns: &Turns,
) -> (EpochTerms, Option<Fallback>) {
    // Epochs of a second would last 500 billion years.
    let epoch = before.epoch().saturating_add(1);
    bar_shared_keys(&mut electors);
    let jailed = jail::jailed(before, parameters, &electors, turns);
    let sitting = sitting(before, epoch, &electors);
    for elector in &mut electors {
        elector.is_ready &= !jailed.contains_key(&elector.code);
    }
    let (present, stood_still) = (before.parameters.protocol, has_stood_still(before, last, turns));
    let protocol = if stood_still { present } else { next_protocol(before, epoch, parameters, &electors) };
    electors.iter_mut().for_each(|elector| elector.is_ready &= elector.protocol >= protocol);
    let (validators, fallback) = match elect(before.validators.chain, epoch, &in_force(before, parameters), &electors) {
        _ if stood_still => (sitting, Some(Fallback::Halted)),
        Ok(set) => (set.content().clone(), None),
        Err(ElectionError::TooFew { electable, needed }) => (sitting, Some(Fallback::TooFew { electable, needed })),
        Err(ElectionError::Set(error)) => (sitting, Some(Fallback::Set(error))),
    };
    let terms = EpochTerms {
        version: Version,
        validators: with_opened(leaders::choose(validators, before, parameters), before, turns),
        authors: authors(&electors),
        jailed: List::try_from(jailed.into_iter().collect::<Vec<_>>()).unwrap_or_default(),
        parameters: Parameters { protocol, ..*parameters },
        after: last.height,
        ends: parameters.epoch_end(last.timestamp).min(last.timestamp.saturating_add(revealed_for(&before.parameters))),
    };
    (terms, fallback)
}

/// The terms of the epoch that begins with a recovery, of which everybody is ready who has a candidate.
///
/// # Errors
/// Too few have stake.
pub(crate) fn recovered_terms(
    recovery: &Recovery,
    before: &EpochTerms,
    parameters: &Parameters,
    electors: Vec<Elector>,
    turns: &Turns,
) -> Result<EpochTerms, ElectionError> {
    let parameters = in_force(before, parameters);
    let set = elect(before.validators.chain, recovery.epoch(), &parameters, &electors)?;
    Ok(EpochTerms {
        version: Version,
        validators: with_opened(leaders::everybody(set.content().clone()), before, turns),
        authors: authors(&electors),
        jailed: List::new(),
        parameters,
        after: recovery.height,
        ends: parameters.epoch_end(recovery.made).min(recovery.made.saturating_add(revealed_for(&parameters))),
    })
}

/// The governed parameters with the protocol of the ending epoch: its rules hold for the election, whichever is wanted next.
pub const fn in_force(before: &EpochTerms, governed: &Parameters) -> Parameters {
    Parameters { protocol: before.parameters.protocol, ..*governed }
}

/// Whether the chain stood still when an epoch was to end, or until just then, so that nodes had no time to say that they are
/// ready. Of what they have said since, the last blocks have only what their leaders chose to list.
fn has_stood_still(before: &EpochTerms, last: &Block, turns: &Turns) -> bool {
    let late_max = before.parameters.leader_timeout_max.saturating_mul(LATE_TIMEOUTS);
    // Much more than nodes need, since a leader may date the first block after an outage back.
    let least = late_max.min(before.parameters.epoch_length / 8);
    let had_time = turns.second_half().is_none_or(|first| last.timestamp.since(first) >= least);
    last.timestamp.since(before.ends) > late_max || !had_time
}

/// The version of the protocol in the next epoch: the one that governance wants, not before the epoch that it names, as soon
/// as those who would be elected anyway and know it have more than two thirds of the weight, and are enough to fill the
/// seats; until then that of the epoch before.
fn next_protocol(before: &EpochTerms, epoch: Epoch, parameters: &Parameters, electors: &[Elector]) -> u32 {
    let (present, wanted) = (before.parameters.protocol, parameters.protocol);
    let elected_of = |protocol: u32| {
        let mut electors = electors.to_vec();
        electors.iter_mut().for_each(|elector| elector.is_ready &= elector.protocol >= protocol);
        elect(before.validators.chain, epoch, &in_force(before, parameters), &electors)
    };
    if wanted <= present || epoch < parameters.protocol_from {
        return present;
    }
    let (Ok(anyway), Ok(_)) = (elected_of(present), elected_of(wanted)) else { return present };
    let knows = |code: InstitutionCode| electors.iter().any(|each| each.code == code && each.protocol >= wanted);
    let indices = anyway.indices().filter(|index| anyway.get(*index).is_some_and(|each| knows(each.institution)));
    if anyway.weight_of(indices).is_quorum_of(anyway.total()) { wanted } else { present }
}

/// How long an epoch can last, in milliseconds, for which the validators made their reveal chains in the one before: when
/// epochs become longer, the first is in between. Where one epoch lasts for ever nobody makes another chain.
fn revealed_for(before: &Parameters) -> u64 {
    if before.epoch_length == 0 {
        return u64::MAX;
    }
    u64::from(reveal_links(before)).saturating_mul(BLOCK_MILLISECONDS)
}

/// A key votes for one institution. Whoever registered it for several has it in none, or no set could be made.
fn bar_shared_keys(electors: &mut [Elector]) {
    let mut count: BTreeMap<PublicKey, usize> = BTreeMap::new();
    for candidate in electors.iter().filter_map(Elector::electable) {
        let uses = count.entry(candidate.vote_key).or_default();
        *uses = uses.saturating_add(1);
    }
    for elector in electors {
        elector.is_ready &= elector.candidate.is_some_and(|candidate| count.get(&candidate.vote_key) == Some(&1));
    }
}

/// The sitting validators for one more epoch, those whose nodes are ready with what they registered since. Who does not take
/// part any more loses the seat, as long as the others are enough; and then who is barred.
fn sitting(before: &EpochTerms, epoch: Epoch, electors: &[Elector]) -> ValidatorSetContent {
    let mut same = ValidatorSetContent { epoch, ..before.validators.clone() };
    let those = |stay: fn(&Elector) -> bool| -> Vec<Validator> {
        let stays =
            |seat: &&Validator| electors.iter().any(|elector| elector.code == seat.institution && stay(elector));
        same.validators.iter().filter(stays).cloned().collect()
    };
    let left = [those(|elector| !elector.is_barred), those(|_| true)].into_iter().find(|left| left.len() >= 4);
    let is_exact = ProtocolConfig::for_version(before.parameters.protocol).exact_elections;
    let cut = if is_exact { exact::cut_if_needed } else { cut_below_a_third };
    if let Some(left) = left
        && let Ok(weights) = cut(left.iter().map(|each| (each.institution, each.weight.get())).collect())
    {
        let weight = |code: InstitutionCode| Weight::new(weights.get(&code).copied().unwrap_or_default());
        let left = left.into_iter().map(|each| Validator { weight: weight(each.institution), ..each });
        same.validators = List::try_from(left.collect::<Vec<_>>()).unwrap_or_default();
    }
    let mut validators = same.validators.clone().into_vec();
    for validator in &mut validators {
        let elector = electors.iter().find(|elector| elector.code == validator.institution);
        if let Some(candidate) = elector.and_then(Elector::electable) {
            (validator.vote_key, validator.reveal) = (candidate.vote_key, candidate.reveal);
        }
    }
    let renewed = ValidatorSetContent { validators: List::try_from(validators).unwrap_or_default(), ..same.clone() };
    // A new key may be the one that another sitting validator has given up.
    if ValidatorSet::new(renewed.clone()).is_ok() { renewed } else { same }
}

/// Validators whose reveal chains go on where they are.
fn with_opened(mut validators: ValidatorSetContent, before: &EpochTerms, turns: &Turns) -> ValidatorSetContent {
    let opened = opened(before, turns);
    let mut elected = validators.validators.into_vec();
    for validator in &mut elected {
        validator.opened = opened.get(&validator.reveal.declining(false)).copied().unwrap_or_default();
    }
    validators.validators = List::try_from(elected).unwrap_or_default();
    validators
}

/// How many links of the sitting validators' reveal chains may have been opened up to the end of their epoch.
fn opened(before: &EpochTerms, turns: &Turns) -> BTreeMap<RevealAnchor, u32> {
    let through = turns.through(turns.last().saturating_add(CLOSING_VIEWS));
    let opened = before.validators.validators.iter().zip(through).map(|(validator, turns)| {
        let turns = u32::try_from(turns).unwrap_or(u32::MAX);
        (validator.reveal.declining(false), validator.opened.saturating_add(turns))
    });
    opened.collect()
}

/// The election of an epoch.
///
/// # Errors
/// Too few candidates have stake behind them.
pub fn elect(
    chain: ChainId,
    epoch: Epoch,
    parameters: &Parameters,
    electors: &[Elector],
) -> Result<ValidatorSet, ElectionError> {
    let seats = usize::from(parameters.validators_max);
    let is_exact = ProtocolConfig::for_version(parameters.protocol).exact_elections;
    let elected = match parameters.election {
        ElectionMethod::Top => most_approved(electors, seats),
        ElectionMethod::Proportional if is_exact => phragmen::elect(&exact::in_lowest_terms(electors), seats),
        ElectionMethod::Proportional => phragmen::elect(electors, seats),
    };
    let needed = usize::from(parameters.validators_min.max(4));
    let weights = if is_exact && elected.len() >= needed {
        exact::weights(electors, &elected)?
    } else {
        weights(electors, elected, needed)?
    };
    let validators = electors.iter().filter_map(|elector| {
        let candidate = elector.electable()?;
        let weight = *weights.get(&elector.code)?;
        Some(Validator {
            institution: elector.code,
            vote_key: candidate.vote_key,
            weight: Weight::new(weight),
            reveal: candidate.reveal,
            opened: 0,
        })
    });
    let mut validators: Vec<Validator> = validators.collect();
    validators.sort_unstable_by_key(|validator| validator.institution);
    // Cannot be too many: no more than there are institutions.
    let validators = List::try_from(validators).unwrap_or_default();
    Ok(ValidatorSet::new(ValidatorSetContent { version: Version, chain, epoch, validators })?)
}

fn weights(
    electors: &[Elector],
    mut elected: BTreeSet<InstitutionCode>,
    needed: usize,
) -> Result<BTreeMap<InstitutionCode, u64>, ElectionError> {
    loop {
        if elected.len() < needed {
            return Err(ElectionError::TooFew { electable: elected.len(), needed });
        }
        let shares = shares(electors, &elected);
        let seats = elected.len();
        elected.retain(|code| shares.get(code).is_some_and(|share| *share > 0));
        if elected.len() == seats {
            return cut_below_a_third(shares);
        }
    }
}

/// The candidates with the highest standing.
fn most_approved(electors: &[Elector], seats: usize) -> BTreeSet<InstitutionCode> {
    let mut standing: BTreeMap<InstitutionCode, u128> = BTreeMap::new();
    for elector in electors {
        for approved in elector.approvals.iter().collect::<BTreeSet<_>>() {
            let sum = standing.entry(*approved).or_default();
            *sum = sum.saturating_add(u128::from(elector.stake.get()));
        }
    }
    let candidates: BTreeSet<InstitutionCode> =
        electors.iter().filter(|elector| elector.electable().is_some()).map(|elector| elector.code).collect();
    let mut ranked: Vec<(InstitutionCode, u128)> =
        standing.into_iter().filter(|(code, stake)| *stake > 0 && candidates.contains(code)).collect();
    ranked.sort_by(|(code, stake), (other_code, other_stake)| other_stake.cmp(stake).then(code.cmp(other_code)));
    ranked.into_iter().take(seats).map(|(code, _)| code).collect()
}

/// What each elected candidate gets of the institutions' stakes.
fn shares(electors: &[Elector], elected: &BTreeSet<InstitutionCode>) -> BTreeMap<InstitutionCode, u64> {
    let behind = shares_by_giver(electors, elected);
    let sum = |givers: BTreeMap<InstitutionCode, u64>| givers.into_values().fold(0u64, u64::saturating_add);
    behind.into_iter().map(|(receiver, givers)| (receiver, sum(givers))).collect()
}

/// Whose stake makes up the weights of a set: for each validator what it gets from whom.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct StakeBehind {
    /// By validator, and by the institution that gives it.
    pub shares: BTreeMap<InstitutionCode, BTreeMap<InstitutionCode, u64>>,
    /// Whether the weights follow from these shares, cut down where they have to be. They do not if stakes or delegations have
    /// changed since the election, or if there was none: sitting validators went on, or a recovery named them.
    pub is_exact: bool,
}

/// Whose stake makes up the weights of a set, by what the institutions have and delegate now.
pub fn stake_behind(set: &ValidatorSet, electors: &[Elector]) -> StakeBehind {
    let elected = set.validators().iter().map(|validator| validator.institution).collect();
    let weights = cut_below_a_third(shares(electors, &elected)).unwrap_or_default();
    let follows = |validator: &Validator| weights.get(&validator.institution) == Some(&validator.weight.get());
    StakeBehind { shares: shares_by_giver(electors, &elected), is_exact: set.validators().iter().all(follows) }
}

/// The same by the rules of a protocol version, and how many units of the shares make one of stake.
pub fn stake_behind_in(protocol: u32, set: &ValidatorSet, electors: &[Elector]) -> (StakeBehind, u64) {
    if ProtocolConfig::for_version(protocol).exact_elections {
        exact::stake_behind(set, electors)
    } else {
        (stake_behind(set, electors), 1)
    }
}

/// What each elected candidate gets of the institutions' stakes, by the institution that gives it.
fn shares_by_giver(
    electors: &[Elector],
    elected: &BTreeSet<InstitutionCode>,
) -> BTreeMap<InstitutionCode, BTreeMap<InstitutionCode, u64>> {
    let mut behind: BTreeMap<InstitutionCode, BTreeMap<InstitutionCode, u64>> = BTreeMap::new();
    for elector in electors {
        let receivers: BTreeSet<InstitutionCode> =
            elector.approvals.iter().copied().filter(|code| elected.contains(code)).collect();
        let count = u64::try_from(receivers.len()).unwrap_or(u64::MAX);
        let stake = elector.stake.get();
        let (Some(each), Some(left_over)) = (stake.checked_div(count), stake.checked_rem(count)) else {
            continue;
        };
        for (place, receiver) in (0u64..).zip(receivers) {
            let share = each.saturating_add(u64::from(place < left_over));
            behind.entry(receiver).or_default().insert(elector.code, share);
        }
    }
    behind
}

/// Cuts weights down to the highest cap that leaves each strictly below a third of what then is the total, and that in 64 bits.
fn cut_below_a_third(
    mut weights: BTreeMap<InstitutionCode, u64>,
) -> Result<BTreeMap<InstitutionCode, u64>, ElectionError> {
    // The total under a cap `c` minus `3 c` is concave in `c` and positive at 1 (four weights of at least 1), so
    // the caps that fit are those from 1 up to some highest one: bisect for it.
    let highest = weights.values().copied().max().unwrap_or_default();
    let fits = |cap: u64| {
        let total: u128 = weights.values().map(|weight| u128::from((*weight).min(cap))).sum();
        u128::from(cap).saturating_mul(3) < total && total <= u128::from(u64::MAX)
    };
    let (mut low, mut high) = (1u64, highest);
    while low < high {
        // Rounded up, so that the range shrinks.
        let middle = low.saturating_add(high.saturating_sub(low).div_ceil(2));
        if fits(middle) {
            low = middle;
        } else {
            high = middle.saturating_sub(1);
        }
    }
    weights.values_mut().for_each(|weight| *weight = (*weight).min(low));
    Ok(weights)
}

#[cfg(test)]
mod tests;
