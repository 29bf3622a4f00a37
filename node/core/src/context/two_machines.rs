//! What a node needs to know about institutions with two machines, its own included.

use crate::chain::members::standbys::Machine;
use crate::context::NodeContext;
use crate::context::health::presence;
use crate::process::clock;
use crate::process::machines::Holding;
use std::collections::BTreeMap;
use syndic_network::PeerState;
use syndic_types::institution::InstitutionCode;
use syndic_types::signature::PublicKey;

/// How the warning begins that an institution's two machines cannot replace each other. Internal to Syndic's crates.
#[doc(hidden)]
pub const NO_FAILOVER: &str = "no failover";

/// How the warning begins that a machine lacks its institution's node key. Internal to Syndic's crates.
#[doc(hidden)]
pub const NO_NODE_KEY: &str = "node key missing";

/// `partner` is `None` if the other machine is not connected.
fn judge_failover(code: InstitutionCode, own: Holding, partner: Option<Holding>) -> Option<String> {
    let unregistered = |machine: &str| {
        format!(
            "{machine} has no registered vote key: while the candidate's machine votes, run `syndic institution standby \
             set {code} --file FILE --key FILE` with the standby.json or institution.json that was written last on \
             {machine}"
        )
    };
    let cause = match (own, partner) {
        (Holding::Neither, _) => unregistered("this machine"),
        (_, None) => {
            format!("the other machine of {code} is not connected: start it, and run `syndic-node doctor` there")
        }
        (_, Some(Holding::Neither)) => unregistered("the other machine"),
        _ => return None,
    };
    Some(format!("{NO_FAILOVER}: {cause}"))
}

impl NodeContext {
    /// The registered vote key that a machine has, if it is this one, or is connected and says so.
    fn holding_of(&self, machine: Machine) -> Option<Holding> {
        let is_second = self.members.this_machine().link_key.is_some();
        if machine == (Machine { institution: self.institution, is_second }) {
            return Some(self.board.machines().holding);
        }
        let peer =
            self.machines().into_iter().find(|peer| peer.connected && Machine::named(&peer.name) == Some(machine))?;
        presence::holding_in(&self.network.presence_of(&peer.key)?)
    }

    /// Says that the node key was rotated on the other machine only, if so. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn node_key_fault(&self) -> Option<String> {
        let (code, machines) = (self.institution, self.board.machines());
        self.members.standbys().of(&code)?;
        let key = machines.lacked_node_key.filter(|_| machines.upstreams.is_empty())?;
        Some(format!(
            "{NO_NODE_KEY}: the key file lacks {key}, the registered node key of {code}; from the epoch that names it, this \
             machine cannot accept payments, keep the seat or take over: copy node.key from the other machine, which \
             needs no restart"
        ))
    }

    /// Why this institution's registered standby could not replace its validator.
    pub(crate) fn failover_fault(&self) -> Option<String> {
        let institution = self.institution;
        self.members.standbys().of(&institution)?;
        self.members.present().get(&institution).and_then(|member| member.candidate)?;
        let partner = Machine { institution, is_second: self.members.this_machine().link_key.is_none() };
        judge_failover(institution, self.board.machines().holding, self.holding_of(partner))
    }

    /// Whether an institution's second machine is its candidate, if one of the two machines has told. The chain only counts
    /// take-overs, and does not know on which machine a registered key was created. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn is_second_candidate(&self, institution: InstitutionCode) -> Option<bool> {
        [true, false].into_iter().find_map(|is_second| match self.holding_of(Machine { institution, is_second })? {
            Holding::Candidate => Some(is_second),
            Holding::Standby => Some(!is_second),
            Holding::Neither => None,
        })
    }

    /// The machine that connects with a key. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn machine_of(&self, key: &PublicKey) -> Option<Machine> {
        let author = self.epoch().terms.author_of(key).map(|institution| Machine { institution, is_second: false });
        author.or_else(|| Machine::named(&self.network.name_of(key)?))
    }

    /// The peers, one for each machine. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn machines(&self) -> Vec<PeerState> {
        let mut peers = self.network.peers();
        // Connected entries sort last, so that they win if a machine appears under both its old and its new key.
        peers.sort_by_key(|peer| peer.connected);
        let by_name: BTreeMap<String, PeerState> = peers.into_iter().map(|peer| (peer.name.clone(), peer)).collect();
        by_name.into_values().collect()
    }

    /// Whether a peer stands for its institution in [`Self::peers`], so that its status counts. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn stands_for_institution(&self, key: &PublicKey) -> bool {
        let Some(machine) = self.machine_of(key) else { return true };
        let other = Machine { is_second: !machine.is_second, ..machine };
        let is_other = |peer: &PeerState| peer.connected && Machine::named(&peer.name) == Some(other);
        self.members.standbys().is_signer(machine) || !self.network.peers().iter().any(is_other)
    }

    /// Whether this is a standby whose partner is up, and submits the work that falls due. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn leaves_due_work(&self) -> bool {
        self.board.machines().is_standby
            && presence::neighbours(self, clock::now())
                .get(&self.institution)
                .is_some_and(|partner| partner.is_voting() == Some(true))
    }

    /// Why this machine does not vote, if the reason is that its institution has two. Internal to Syndic's crates.
    #[doc(hidden)]
    pub fn standby_note(&self) -> Option<String> {
        let code = self.institution;
        let candidate = self.members.present().get(&code).and_then(|member| member.candidate)?;
        let standby = self.members.standbys().of(&code);
        if let Some(standby) = standby.filter(|_| self.board.machines().is_standby) {
            return Some(format!(
                "this machine is the standby of {code}: it takes over if the validator fails, with the vote key {}",
                standby.candidate.vote_key
            ));
        }
        if standby.is_some_and(|standby| standby.took_over.is_some()) && self.vote_key == Some(candidate.vote_key) {
            return Some(format!("this machine has taken over the candidacy of {code}, and votes once it is elected"));
        }
        let has_two = standby.is_some() || self.members.this_machine().link_key.is_some();
        self.vote_key.filter(|own| has_two && *own != candidate.vote_key).map(|_| {
            format!(
                "this machine's vote key is not registered: to make it the standby, run `syndic institution standby \
                 set {code} --file standby.json --key FILE`"
            )
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::testing::{TestNode, key};
    use syndic_network::Peer;
    use syndic_types::codec::Version;
    use syndic_types::families::standby::State;

    #[tokio::test]
    async fn an_institution_with_two_machines_is_one_peer() {
        let node = TestNode::new().await;
        let (shared, code) = (&node.shared, Machine::named("BB").unwrap().institution);
        let (node_key, link_key) = (shared.members.node_key_of(&code).unwrap(), key(21).public());
        let candidate = shared.members.present()[&code].candidate.unwrap();
        let standby = State { version: Version, link_key, candidate, is_swapped: false, took_over: None };
        shared.members.standbys().replace(BTreeMap::from([(code, standby)]));
        let peer = |key: PublicKey, name: &str| Peer { key, name: name.to_owned(), addresses: Vec::new() };
        shared.network.set_allowed(vec![peer(node_key, "BB"), peer(link_key, "BB/2")]).await;
        while shared.machines().len() < 2 {
            tokio::time::sleep(std::time::Duration::from_millis(10)).await;
        }
        assert_eq!((shared.institution_of(&link_key), shared.present_key_of(link_key)), (Some(code), node_key));
        let shown = || shared.peers().into_iter().map(|(key, peer)| (key, peer.key)).collect::<Vec<_>>();
        assert_eq!(shown(), [(node_key, node_key)]);
        shared.members.standbys().note_signer(Machine { institution: code, is_second: true });
        assert_eq!(shown(), [(node_key, link_key)]);
    }

    #[test]
    fn failover_needs_two_connected_machines_with_a_registered_key_each() {
        let code = Machine::named("BB").unwrap().institution;
        assert_eq!(judge_failover(code, Holding::Candidate, Some(Holding::Standby)), None);
        assert_eq!(judge_failover(code, Holding::Standby, Some(Holding::Candidate)), None);
        for (own, partner, cause) in [
            (Holding::Candidate, Some(Holding::Neither), "the other machine has no registered vote key"),
            (Holding::Neither, Some(Holding::Candidate), "this machine has no registered vote key"),
            (Holding::Candidate, None, "is not connected"),
        ] {
            let said = judge_failover(code, own, partner).unwrap();
            assert!(said.starts_with(NO_FAILOVER) && said.contains(cause), "{said}");
        }
    }
}
