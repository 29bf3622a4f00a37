//! The standing of the node's own institution, with its cause and its remedy. Internal to Syndic's crates.

use crate::context::NodeContext;
use syndic_api_schema::node::Membership;
use syndic_types::institution::InstitutionCode;
use syndic_types::numbers::{Epoch, Timestamp};
use syndic_types::state::{InstitutionState, InstitutionStatus};
use syndic_types::time_text::utc;

/// The advice for a chain that cannot execute the transactions which any other remedy needs.
pub const WITHOUT_QUORUM: &str = "no transaction is executed until a quorum votes again; if validators with a third or \
                                  more of the weight lost their vote keys or data, see docs/operate/disaster-recovery.md";

/// An institution's place in the current epoch.
struct Place {
    code: InstitutionCode,
    epoch: Epoch,
    /// `None` on a network without epochs.
    ends: Option<Timestamp>,
    has_seat: bool,
    jailed_since: Option<Epoch>,
}

/// The standing by the newest executed block, and its explanation.
pub fn of(shared: &NodeContext) -> (Membership, String) {
    let (epoch, code) = (shared.epoch(), shared.institution);
    let place = Place {
        code,
        epoch: epoch.terms.epoch(),
        ends: (epoch.terms.parameters.epoch_length > 0).then_some(epoch.terms.ends),
        has_seat: epoch.set.index_of(code).is_some(),
        jailed_since: epoch.terms.jailed.iter().find(|(jailed, _)| *jailed == code).map(|(_, since)| *since),
    };
    judge(&place, shared.members.present().get(&code))
}

fn judge(place: &Place, member: Option<&InstitutionState>) -> (Membership, String) {
    let Place { code, epoch, .. } = place;
    let Some(member) = member else {
        let text =
            format!("{code} is not a member at this node's height: the node is behind, or {code} is not admitted yet");
        return (Membership::NotAdmitted, text);
    };
    let election = place.ends.map_or_else(
        || "but this network holds no elections".to_owned(),
        |ends| format!("and the next election is at {}", utc(ends)),
    );
    let (membership, text) = match (member.status, place.jailed_since) {
        (InstitutionStatus::Removed, _) => {
            (Membership::Removed, format!("{code} was removed permanently: move its clients to another member's node"))
        }
        (InstitutionStatus::Suspended, _) => (
            Membership::Suspended,
            format!(
                "{code} is suspended until the other members reinstate it: ask one of them to run `syndic proposal create \
                 --by CODE --key FILE --reinstate {code}`, and use another member's node meanwhile"
            ),
        ),
        _ if member.offence.is_some() => (
            Membership::Banned,
            format!(
                "{code} is banned from elections because its vote key signed conflicting messages: replace the vote key, \
                 then ask the members to approve a proposal with `--reinstate {code}`"
            ),
        ),
        _ if member.candidate.is_none() => (
            Membership::NotCandidate,
            format!("{code} is not a candidate: it has withdrawn, or never registered a vote key"),
        ),
        (_, Some(since)) if member.unjailed.is_some_and(|asked| asked > since) => (
            Membership::Jailed,
            format!("{code} is jailed until epoch {epoch} ends: its unjail request is recorded, {election}"),
        ),
        (_, Some(since)) => (
            Membership::Jailed,
            format!(
                "{code} is jailed because it missed too many leader slots in epoch {since}, and stays so until its \
                 operator acts: fix the cause, then run `syndic institution unjail {code} --key FILE`"
            ),
        ),
        _ if place.has_seat => return (Membership::Elected, format!("{code} is a validator in epoch {epoch}")),
        _ => (
            Membership::Candidate,
            format!(
                "{code} is a candidate without a seat in epoch {epoch}, {election}; `syndic candidates` shows whether it \
                 would be elected"
            ),
        ),
    };
    match (place.has_seat, place.ends) {
        (false, _) => (membership, text),
        (true, None) => (membership, format!("{text}; its validator still votes, so keep it running")),
        (true, Some(ends)) => {
            (membership, format!("{text}; its validator votes at least until {}, so keep it running", utc(ends)))
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::chain::members;
    use crate::keys::identity::read_genesis;
    use crate::testing::{config, found};
    use syndic_storage::ChainStore;

    #[test]
    fn every_standing_names_its_cause_and_its_remedy() {
        let directory = tempfile::tempdir().unwrap();
        found(directory.path());
        let genesis = read_genesis(&config(directory.path())).unwrap();
        let store = ChainStore::open(directory.path(), &genesis).unwrap().0;
        let (code, founder) = members::list(&store).unwrap().pop_first().unwrap();
        let check = |has_seat, jailed: Option<u64>, change: fn(&mut InstitutionState), expected, part: &str| {
            let mut member = founder.clone();
            change(&mut member);
            let (ends, jailed_since) = (Some(Timestamp::new(60_000)), jailed.map(Epoch::new));
            let place = Place { code, epoch: Epoch::new(5), ends, has_seat, jailed_since };
            let (membership, text) = judge(&place, Some(&member));
            assert!(membership == expected && text.contains(part), "{membership:?}: {text}");
            assert_eq!(judge(&place, None).0, Membership::NotAdmitted);
        };
        check(true, None, |_| {}, Membership::Elected, "is a validator in epoch 5");
        check(false, None, |_| {}, Membership::Candidate, "the next election is at 1970-01-01");
        check(false, Some(3), |_| {}, Membership::Jailed, "syndic institution unjail");
        check(false, Some(3), |own| own.unjailed = Some(Epoch::new(2)), Membership::Jailed, "slots in epoch 3");
        check(false, Some(3), |own| own.unjailed = Some(Epoch::new(5)), Membership::Jailed, "until epoch 5 ends");
        check(true, None, |own| own.candidate = None, Membership::NotCandidate, "votes at least until 1970-01-01");
        check(false, Some(3), |own| own.status = InstitutionStatus::Suspended, Membership::Suspended, "--reinstate");
        check(true, None, |own| own.status = InstitutionStatus::Removed, Membership::Removed, "keep it running");
    }
}
