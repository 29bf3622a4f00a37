use super::*;
use proptest::prelude::*;
use syndic_types::account::KeySet;
use syndic_types::genesis::{Candidate, GenesisInstitution, PROTOCOL_NEWEST, Parameters};
use syndic_types::numbers::{Timestamp, View};
use syndic_types::reveal::RevealAnchor;
use syndic_types::signature::SecretKey;

/// A genesis from lines `CODE stake approvals…`; a code in small letters is no candidate.
fn genesis(lines: &str, validators_max: u16) -> Genesis {
    let institutions = lines.split(';').enumerate().map(|(place, line)| {
        let mut words = line.split_whitespace();
        let code = words.next().unwrap();
        let key = |more: u8| SecretKey::from_seed(&[u8::try_from(place).unwrap() * 3 + more; 32]).public();
        let is_candidate = code.chars().all(char::is_uppercase);
        let reveal = RevealAnchor { anchor: Default::default(), links: 1, epoch: Epoch::ZERO };
        GenesisInstitution {
            code: code.to_uppercase().parse().unwrap(),
            name: code.parse().unwrap(),
            operator: KeySet::single(key(1)),
            node_key: Some(key(2)),
            candidate: is_candidate.then(|| Candidate { vote_key: key(3), reveal }),
            stake: Weight::new(words.next().unwrap().parse().unwrap()),
            approvals: List::try_from(words.map(|word| word.parse().unwrap()).collect::<Vec<_>>()).unwrap(),
        }
    });
    Genesis {
        version: Version,
        name: "test".parse().unwrap(),
        created: Timestamp::ZERO,
        parameters: Parameters { protocol: 2, validators_max, ..Parameters::DEFAULT },
        institutions: List::try_from(institutions.collect::<Vec<_>>()).unwrap(),
        assets: List::new(),
        accounts: List::new(),
    }
}

fn check(lines: &str, validators_max: u16, expected: &str) {
    check_by(ElectionMethod::Top, lines, validators_max, expected);
}

fn check_by(election: ElectionMethod, lines: &str, validators_max: u16, expected: &str) {
    let mut genesis = genesis(lines, validators_max);
    genesis.parameters.election = election;
    let found = match genesis_set(&genesis) {
        Ok(set) => {
            let validators = set.validators().iter();
            validators.map(|found| format!("{} {}", found.institution, found.weight)).collect::<Vec<_>>().join(", ")
        }
        Err(error) => error.to_string(),
    };
    assert_eq!(found, expected, "{lines}");
}

#[test]
fn each_institution_that_approves_itself_weighs_its_stake() {
    check("AA 10 AA; BB 11 BB; CC 12 CC; DD 13 DD", 4, "AA 10, BB 11, CC 12, DD 13");
}

#[test]
fn stake_is_shared_among_the_elected_and_units_left_over_go_by_code() {
    check("AA 10 AA BB CC DD; BB 10 BB; CC 10 CC; DD 10 DD", 4, "AA 3, BB 13, CC 12, DD 12");
}

#[test]
fn the_candidates_with_most_stake_win_and_ties_go_by_code() {
    check("AA 5 AA; BB 5 BB; CC 5 CC; DD 5 DD; EE 5 EE; FF 6 FF", 4, "AA 5, BB 5, CC 5, FF 6");
    check("AA 5 AA EE; BB 5 BB; CC 5 CC; DD 5 DD; EE 0", 4, "AA 5, BB 5, CC 5, DD 5");
}

#[test]
fn no_weight_reaches_a_third() {
    check("AA 1000 AA; BB 10 BB; CC 10 CC; DD 10 DD", 4, "AA 14, BB 10, CC 10, DD 10");
    check("AA 1000 AA; BB 1000 BB; CC 10 CC; DD 10 DD", 4, "AA 19, BB 19, CC 10, DD 10");
    check("AA 1000 AA; BB 1000 BB; CC 1000 CC; DD 1 DD", 4, "AA 1000, BB 1000, CC 1000, DD 1");
}

#[test]
fn stakes_that_exceed_64_bits_together_elect_all_the_same() {
    let weight = u64::MAX / 4;
    let expected = format!("AA {weight}, BB {weight}, CC {weight}, DD {weight}");
    let half = 1u64 << 63;
    check(&format!("AA {half} AA; BB {half} BB; CC {half} CC; DD {half} DD"), 4, &expected);
}

#[test]
fn a_seat_without_a_unit_is_lost() {
    let too_few = "only 3 candidates have stake delegated to them, and at least 4 are needed: \
                   add candidates, or let institutions with stake approve more of them";
    check("AA 3 AA BB CC DD; BB 0; CC 0; DD 0", 4, too_few);
}

#[test]
fn candidates_without_stake_and_institutions_that_do_not_stand_are_not_elected() {
    let too_few = "only 3 candidates have stake delegated to them, and at least 4 are needed: \
                   add candidates, or let institutions with stake approve more of them";
    check("AA 1 AA; BB 1 BB; CC 1 CC; DD 0 DD; ee 9", 4, too_few);
}

#[test]
fn a_minority_that_sticks_together_keeps_its_seats_if_they_are_given_in_proportion() {
    let two_parties = "AA 60 AA BB CC DD; BB 0; CC 0; DD 0; WW 40 WW XX YY ZZ; XX 0; YY 0; ZZ 0";
    check_by(ElectionMethod::Top, two_parties, 4, "AA 15, BB 15, CC 15, DD 15");
    check_by(ElectionMethod::Proportional, two_parties, 5, "AA 20, BB 20, CC 20, WW 20, XX 20");
    check_by(ElectionMethod::Proportional, "AA 9 AA; BB 9 BB; CC 9 CC; DD 9 DD; EE 9 EE", 4, "AA 9, BB 9, CC 9, DD 9");
}

#[test]
fn whose_stake_makes_up_the_weights_is_known_until_stakes_or_delegations_change() {
    let (cut, shared) = ("AA 1000 AA; BB 10 BB; CC 10 CC; DD 10 DD", "AA 10 AA BB CC DD; BB 10 BB; CC 10 CC; DD 10 DD");
    let (cut, shared) = (genesis(cut, 4), genesis(shared, 4));
    assert!(stake_behind(&genesis_set(&cut).unwrap(), &founders(&cut)).is_exact);
    let (set, mut electors) = (genesis_set(&shared).unwrap(), founders(&shared));
    let behind = stake_behind(&set, &electors);
    let givers = |shares: &BTreeMap<InstitutionCode, u64>| {
        shares.iter().map(|(by, share)| format!("{by} {share}")).collect::<Vec<_>>().join(" + ")
    };
    let found: Vec<String> = behind.shares.values().map(givers).collect();
    assert_eq!((found.join(", ").as_str(), behind.is_exact), ("AA 3, AA 3 + BB 10, AA 2 + CC 10, AA 2 + DD 10", true));
    electors[2].stake = Weight::new(11);
    assert!(!stake_behind(&set, &electors).is_exact);
}

/// An epoch's last block in view 80, of which one leader of the set missed all its turns.
fn end_of_epoch(genesis: &Genesis, terms: &EpochTerms, absent: Option<usize>) -> (Block, Turns) {
    let mut last = Block::genesis(genesis.chain(), Timestamp::new(60 * 60 * 1000 + 5));
    (last.height, last.view) = (Height::new(70), View::new(80));
    let set = terms.set().unwrap();
    let schedule = crate::leader_schedule::LeaderSchedule::new(&set);
    let mut turns = Turns::new(&set);
    let has_led = |view: &View| *view == last.view || absent != Some(usize::from(schedule.leader(*view).0));
    (1..=80).map(View::new).filter(has_led).for_each(|view| turns.block(view));
    (last, turns)
}

fn codes(terms: &EpochTerms) -> String {
    terms.validators.validators.iter().map(|found| found.institution.to_string()).collect::<Vec<_>>().join(" ")
}

#[test]
fn where_an_election_finds_too_few_the_sitting_validators_go_on() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD", 4);
    let terms = genesis_terms(&genesis).unwrap();
    assert_eq!(terms.ends, Timestamp::new(60 * 60 * 1000));
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let next = |electors: &[Elector]| next_terms(&terms, &last, &terms.parameters, electors.to_vec(), &turns);
    let mut electors = founders(&genesis);
    let same = next(&electors);
    assert_eq!((same.epoch(), same.after, same.ends), (Epoch::new(1), last.height, Timestamp::new(2 * 60 * 60 * 1000)));
    let opened = |terms: &EpochTerms| terms.validators.validators.iter().map(|found| found.opened).collect::<Vec<_>>();
    // Nobody registered a new reveal chain.
    assert_eq!(opened(&same), [(80 + 64) / 4; 4]);
    electors[0].is_ready = false;
    assert_eq!(next(&electors), same);
    // Those who did begin it.
    electors[1].candidate.as_mut().unwrap().reveal.epoch = Epoch::new(1);
    assert_eq!(opened(&next(&electors)), [36, 0, 36, 36]);
    electors[0].is_ready = true;
    electors[0].stake = Weight::new(12);
    assert_eq!(next(&electors).validators.validators[0].weight, Weight::new(12));
}

#[test]
fn a_method_that_governance_chose_gives_the_seats_of_the_next_epoch() {
    let genesis = genesis("AA 60 AA BB CC DD; BB 0; CC 0; DD 0; WW 40 WW XX YY ZZ; XX 0; YY 0; ZZ 0", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let next = |election| {
        let parameters = Parameters { election, ..terms.parameters };
        codes(&next_terms(&terms, &last, &parameters, founders(&genesis), &turns))
    };
    assert_eq!(next(ElectionMethod::Top), "AA BB CC DD WW");
    assert_eq!(next(ElectionMethod::Proportional), "AA BB CC WW XX");
}

/// Two liars would have half of the seats, if one of them led in the first view after an outage.
#[test]
fn where_the_chain_stood_still_at_an_epochs_end_nobody_gets_the_seats_of_those_who_could_not_speak() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE; FF 10 FF; GG 10 GG", 7);
    let mut terms = genesis_terms(&genesis).unwrap();
    terms.parameters.protocol = 1;
    let (mut last, turns) = end_of_epoch(&genesis, &terms, None);
    let mut electors = founders(&genesis);
    electors.iter_mut().skip(4).for_each(|elector| elector.is_ready = false);
    let mut after = |late: u64| {
        last.timestamp = terms.ends.saturating_add(late);
        let next = next_terms(&terms, &last, &genesis.parameters, electors.clone(), &turns);
        (codes(&next), next.parameters.protocol)
    };
    let longest = terms.parameters.leader_timeout_max;
    assert_eq!(after(4 * longest), ("AA BB CC DD".to_owned(), genesis.parameters.protocol));
    assert_eq!(after(4 * longest + 1), ("AA BB CC DD EE FF GG".to_owned(), 1));
}

#[test]
fn who_was_removed_does_not_sit_on_where_an_election_finds_too_few() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let mut electors = founders(&genesis);
    electors[3].is_ready = false;
    electors.remove(4);
    let next = next_terms(&terms, &last, &terms.parameters, electors.clone(), &turns);
    assert_eq!(codes(&next), "AA BB CC DD");
    // Three could not agree: then everybody stays.
    electors.remove(3);
    assert_eq!(codes(&next_terms(&terms, &last, &terms.parameters, electors, &turns)), "AA BB CC DD EE");
}

#[test]
fn who_is_barred_does_not_sit_on_where_four_others_do() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let mut electors = founders(&genesis);
    electors.iter_mut().for_each(|elector| elector.is_ready = false);
    electors[1].is_barred = true;
    let next = |electors: &[Elector]| codes(&next_terms(&terms, &last, &terms.parameters, electors.to_vec(), &turns));
    assert_eq!(next(&electors), "AA CC DD EE");
    assert_eq!(next(&electors[..4]), "AA BB CC DD");
}

#[test]
fn an_epoch_is_no_longer_than_the_reveal_chains_that_were_made_for_it() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD", 4);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let longer = Parameters { epoch_length: 300 * 24 * 60 * 60 * 1000, ..terms.parameters };
    let next = next_terms(&terms, &last, &longer, founders(&genesis), &turns);
    assert_eq!(next.ends.since(last.timestamp), terms.parameters.epoch_length);
    let after = next_terms(&next, &last, &longer, founders(&genesis), &turns);
    assert_eq!(after.ends.since(last.timestamp), u64::from(REVEAL_LINKS_MAX) * 10);
}

#[test]
fn only_those_are_elected_whose_nodes_are_ready_and_whose_keys_are_their_own() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE; FF 10 FF", 6);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let next = |electors: &[Elector]| next_terms(&terms, &last, &terms.parameters, electors.to_vec(), &turns);
    let mut electors = founders(&genesis);
    electors[1].is_ready = false;
    assert_eq!(codes(&next(&electors)), "AA CC DD EE FF");
    electors[1].is_ready = true;
    electors[2].candidate = electors[3].candidate;
    assert_eq!(codes(&next(&electors)), "AA BB EE FF");
    // Batches come from all who run a node.
    assert_eq!(next(&electors).authors.len(), 6);
}

#[test]
fn who_misses_its_turns_is_jailed_until_its_operator_asks_if_enough_are_left() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, Some(1));
    let mut electors = founders(&genesis);
    let second = next_terms(&terms, &last, &terms.parameters, electors.clone(), &turns);
    assert_eq!(
        (codes(&second), second.jailed.to_vec()),
        ("AA CC DD EE".into(), vec![("BB".parse().unwrap(), Epoch::ZERO)])
    );
    // With a new vote key it could not lead.
    let mut renewed = electors.clone();
    renewed[1].candidate.as_mut().unwrap().vote_key = SecretKey::from_seed(&[77; 32]).public();
    assert_eq!(codes(&next_terms(&terms, &last, &terms.parameters, renewed, &turns)), "AA BB CC DD EE");
    // Another one would leave too few.
    let (last, turns) = end_of_epoch(&genesis, &second, Some(0));
    let after = |electors: &[Elector]| next_terms(&second, &last, &second.parameters, electors.to_vec(), &turns);
    assert_eq!((codes(&after(&electors)), after(&electors).jailed), ("AA CC DD EE".into(), second.jailed.clone()));
    // What was asked before it was jailed does not count.
    electors[1].unjailed = Some(Epoch::ZERO);
    assert_eq!(codes(&after(&electors)), "AA CC DD EE");
    electors[1].unjailed = Some(Epoch::new(1));
    // Now there is one to spare, and the other one's turn comes.
    assert_eq!(
        (codes(&after(&electors)), after(&electors).jailed.to_vec()),
        ("BB CC DD EE".into(), vec![("AA".parse().unwrap(), Epoch::new(1))])
    );
}

/// Under load sixteen turns take some seconds, no longer than a node that is started anew.
#[test]
fn who_is_away_just_as_an_epoch_ends_is_not_jailed() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, _) = end_of_epoch(&genesis, &terms, None);
    let after = |away_from: u64| {
        let mut turns = Turns::new(&terms.set().unwrap());
        // BB leads in every fifth view.
        (1..=400).filter(|view| view % 5 != 2 || *view < away_from).for_each(|view| turns.block(View::new(view)));
        codes(&next_terms(&terms, &last, &terms.parameters, founders(&genesis), &turns))
    };
    assert_eq!(after(300), "AA BB CC DD EE");
    assert_eq!(after(100), "AA CC DD EE");
}

/// As where timeouts are too short for the links: a quorum nullifies view after view.
/// The terms after an epoch in which these candidates declined to lead, and the first 80 views of the new epoch by leader.
fn after_declining(genesis: &Genesis, terms: &EpochTerms, declining: &[usize]) -> (EpochTerms, Vec<u64>) {
    let mut electors = founders(genesis);
    for (place, elector) in electors.iter_mut().enumerate() {
        let candidate = elector.candidate.as_mut().unwrap();
        candidate.reveal.anchor = syndic_types::hash::Digest::from_bytes([place as u8; 32]);
        candidate.reveal = candidate.reveal.declining(declining.contains(&place));
    }
    let (last, turns) = end_of_epoch(genesis, terms, None);
    let next = next_terms(terms, &last, &genesis.parameters, electors, &turns);
    let slots = Turns::new(&next.set().unwrap()).through(View::new(80));
    (EpochTerms { ends: terms.ends, ..next }, slots)
}

#[test]
fn validators_decline_to_lead_while_the_others_have_over_two_thirds_of_the_weight() {
    let mut genesis = genesis("AA 2 AA; BB 2 BB; CC 2 CC; DD 2 DD; EE 1 EE", 5);
    let first = genesis_terms(&genesis).unwrap();
    let (second, slots) = after_declining(&genesis, &first, &[1]);
    assert_eq!((slots, second.set().unwrap().total()), (vec![23, 0, 23, 23, 11], Weight::new(9)));
    // Leaders need more than two thirds of the weight. A validator that already has no slots takes precedence.
    assert_eq!(after_declining(&genesis, &first, &[0, 4]).1, [0, 23, 23, 23, 11]);
    assert_eq!(after_declining(&genesis, &second, &[0, 1, 2, 3, 4]).1, [23, 0, 23, 23, 11]);
    assert_eq!(after_declining(&genesis, &second, &[]).1, [18, 18, 18, 17, 9]);
    genesis.parameters.epoch_length = 0;
    assert_eq!(after_declining(&genesis, &second, &[1]).1, [18, 18, 18, 17, 9]);
}

#[test]
fn declining_to_lead_does_not_rewind_a_reveal_chain() {
    let genesis = genesis("AA 1 AA; BB 1 BB; CC 1 CC; DD 1 DD", 4);
    let mut terms = genesis_terms(&genesis).unwrap();
    let opened = [&[][..], &[1], &[], &[]].map(|declining| {
        terms = after_declining(&genesis, &terms, declining).0;
        terms.validators.validators[1].opened
    });
    assert_eq!(opened, [0, 36, 36, 72]);
}

#[test]
fn an_outage_of_most_validators_jails_nobody() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE; FF 10 FF", 6);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, _) = end_of_epoch(&genesis, &terms, None);
    let jailed = |has_block: &dyn Fn(u64) -> bool| {
        let mut turns = Turns::new(&terms.set().unwrap());
        (1..=420).filter(|view| has_block(*view)).for_each(|view| turns.block(View::new(view)));
        next_terms(&terms, &last, &terms.parameters, founders(&genesis), &turns).jailed.len()
    };
    assert_eq!(jailed(&|view| view % 7 == 0), 0, "everybody");
    assert_eq!(jailed(&|view| view % 6 < 2), 0, "four of six");
    assert_eq!(jailed(&|view| view % 6 < 3), 2, "half of them, of whom two can be spared");
}

#[test]
fn nobody_is_jailed_in_whose_place_only_a_candidate_without_stake_could_sit() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 0", 5);
    let terms = genesis_terms(&genesis).unwrap();
    let (last, turns) = end_of_epoch(&genesis, &terms, Some(1));
    let next = next_terms(&terms, &last, &terms.parameters, founders(&genesis), &turns);
    assert_eq!((codes(&next).as_str(), next.jailed.len()), ("AA BB CC DD", 0));
}

/// A new protocol begins when enough of those who would be elected know it, and stays.
#[test]
fn a_new_protocol_waits_for_more_than_two_thirds_and_for_enough_seats() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE; FF 10 FF", 6);
    let mut terms = genesis_terms(&genesis).unwrap();
    terms.parameters.protocol = 1;
    let (last, turns) = end_of_epoch(&genesis, &terms, None);
    let after = |terms: &EpochTerms, wanted: u32, old: &str| {
        let mut electors = founders(&genesis);
        for elector in &mut electors {
            elector.protocol = if old.contains(elector.code.as_str()) { 1 } else { 2 };
        }
        let next = next_terms(terms, &last, &Parameters { protocol: wanted, ..terms.parameters }, electors, &turns);
        (next.parameters.protocol, codes(&next))
    };
    let all = "AA BB CC DD EE FF".to_owned();
    assert_eq!(after(&terms, 1, ""), (1, all.clone()));
    assert_eq!(after(&terms, 2, "AA BB"), (1, all.clone()), "exactly two thirds know it");
    assert_eq!(after(&terms, 2, "AA"), (2, "BB CC DD EE FF".to_owned()));
    assert_eq!(after(&terms, 3, ""), (1, all.clone()), "nobody knows it");
    // In force, it needs no wish, and who does not know it is not elected.
    terms.parameters.protocol = 2;
    assert_eq!(after(&terms, 1, "AA"), (2, "BB CC DD EE FF".to_owned()));
}

#[test]
fn a_new_protocol_never_begins_before_the_epoch_that_governance_names() {
    let genesis = genesis("AA 10 AA; BB 10 BB; CC 10 CC; DD 10 DD; EE 10 EE", 5);
    let mut terms = genesis_terms(&genesis).unwrap();
    terms.parameters.protocol = 1;
    let after = |terms: &EpochTerms, from: u64, known: u32| {
        let (last, turns) = end_of_epoch(&genesis, terms, None);
        let mut electors = founders(&genesis);
        electors.iter_mut().for_each(|elector| elector.protocol = known);
        let wanted = Parameters { protocol: 2, protocol_from: Epoch::new(from), ..genesis.parameters };
        next_terms(terms, &last, &wanted, electors, &turns)
    };
    assert_eq!([0, 1, 2, 9].map(|from| after(&terms, from, 2).parameters.protocol), [2, 2, 1, 1]);
    // In that epoch it still needs those who know it.
    let first = after(&terms, 2, 2);
    assert_eq!((first.epoch(), first.parameters.protocol), (Epoch::new(1), 1));
    assert_eq!([1, 2].map(|known| after(&first, 2, known).parameters.protocol), [1, 2]);
}

proptest! {
    /// For parties without common candidates the method is that of D'Hondt: each seat goes to the highest quotient of a
    /// party's stake by one more than its seats.
    #[test]
    fn parties_get_their_share_of_the_seats(stakes in prop::collection::vec(1u64..=u64::MAX / 16, 2..5), seats in 1usize..12) {
        let code = |party: usize, place: usize| -> InstitutionCode {
            let letter = |place: usize| char::from(b'A' + u8::try_from(place).unwrap());
            format!("{}{}", letter(party), letter(place)).parse().unwrap()
        };
        let reveal = RevealAnchor { anchor: Default::default(), links: 1, epoch: Epoch::ZERO };
        let vote_key = SecretKey::from_seed(&[1; 32]).public();
        let mut electors = Vec::new();
        for (party, stake) in stakes.iter().enumerate() {
            let approvals: Vec<_> = (0..seats).map(|place| code(party, place)).collect();
            for (place, code) in approvals.iter().enumerate() {
                let (stake, approvals) = if place == 0 { (*stake, approvals.clone()) } else { (0, Vec::new()) };
                let candidate = Some(Candidate { vote_key, reveal });
                let stake = Weight::new(stake);
                let (node_key, is_ready, unjailed) = (None, true, None);
                electors.push(Elector { code: *code, stake, approvals, node_key, candidate, is_ready, is_barred: false, protocol: PROTOCOL_NEWEST, unjailed });
            }
        }
        let elected = phragmen::elect(&electors, seats);
        let mut expected = vec![0u128; stakes.len()];
        for _ in 0..seats {
            // The first of equal quotients.
            let is_higher = |party: usize, than: usize| {
                u128::from(stakes[party]) * (expected[than] + 1) > u128::from(stakes[than]) * (expected[party] + 1)
            };
            let best = (1..stakes.len()).fold(0, |best, party| if is_higher(party, best) { party } else { best });
            expected[best] += 1;
        }
        for (party, expected) in expected.into_iter().enumerate() {
            let found = elected.iter().filter(|found| found.as_str().starts_with(code(party, 0).as_str().chars().next().unwrap()));
            prop_assert_eq!(found.count() as u128, expected);
        }
    }

    #[test]
    fn the_cap_is_the_highest_that_keeps_each_below_a_third(weights in prop::collection::vec(1u64..=u64::MAX / 16, 4..10)) {
        let code = |place: usize| format!("A{}", char::from(b'A' + u8::try_from(place).unwrap())).parse().unwrap();
        let before: BTreeMap<InstitutionCode, u64> =
            weights.iter().enumerate().map(|(place, weight)| (code(place), *weight)).collect();
        let after = cut_below_a_third(before.clone()).unwrap();
        let total = |weights: &BTreeMap<InstitutionCode, u64>| weights.values().map(|weight| u128::from(*weight)).sum::<u128>();
        let highest = *after.values().max().unwrap();
        prop_assert!(u128::from(highest) * 3 < total(&after));
        let higher: BTreeMap<InstitutionCode, u64> =
            before.iter().map(|(code, weight)| (*code, (*weight).min(highest + 1))).collect();
        let is_cut = higher != after;
        prop_assert!(!is_cut || u128::from(highest + 1) * 3 >= total(&higher));
    }
}
