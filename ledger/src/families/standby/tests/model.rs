//! A reference model, written from `docs/reference/ledger/standbys.md` and `elections.md`. Two institutions draw all their keys
//! from a few names, so that keys collide often.

use super::SCRIPT;
use proptest::collection::vec;
use proptest::prelude::*;

const CODES: [&str; 2] = ["BK", "YZ"];
const KEYS: u8 = 7;

#[derive(Debug, Clone, Copy)]
enum Action {
    Set {
        link: u8,
        vote: u8,
        is_proved: bool,
    },
    Remove,
    /// Without a `signer`, the standby signs.
    TakeOver {
        signer: Option<u8>,
        is_current: bool,
        is_ready: bool,
    },
    Stand(Option<u8>),
    /// Without a signer, the candidate signs.
    Ready(Option<u8>),
    NextEpoch,
}

#[derive(Default, Clone, Copy)]
struct Member {
    vote: Option<u8>,
    has_proved: bool,
    /// The link key and the vote key.
    standby: Option<(u8, u8)>,
    took_over: Option<u64>,
}

#[derive(Default)]
struct Model {
    members: [Member; 2],
    epoch: u64,
}

fn require(holds: bool, code: &'static str) -> Result<(), &'static str> {
    if holds { Ok(()) } else { Err(code) }
}

impl Model {
    fn check_unused(&self, key: u8, except: Option<usize>) -> Result<(), &'static str> {
        let uses = |(place, member): (usize, &Member)| {
            member.standby.is_some_and(|(link, _)| link == key)
                || (except != Some(place) && member.has_proved && member.vote == Some(key))
        };
        require(!self.members.iter().enumerate().any(uses), "key_in_use")
    }

    fn after(&self, by: usize, action: Action) -> Result<Member, &'static str> {
        let own = self.members[by];
        Ok(match action {
            Action::Set { link, vote, is_proved } => {
                if own.standby.is_none_or(|(registered, _)| registered != link) {
                    self.check_unused(link, None)?;
                    require(is_proved, "link_key_not_proved")?;
                }
                self.check_unused(vote, None)?;
                require(link != vote && own.vote != Some(link) && own.vote != Some(vote), "key_in_use")?;
                Member { standby: Some((link, vote)), ..own }
            }
            Action::Remove => {
                require(own.standby.is_some(), "no_standby")?;
                Member { standby: None, took_over: None, ..own }
            }
            Action::TakeOver { signer, is_current, is_ready } => {
                let (link, vote) = own.standby.ok_or("no_standby")?;
                require(signer.is_none_or(|signer| signer == vote), "unauthorised")?;
                require(is_current, "take_over_wrong_epoch")?;
                require(own.took_over != Some(self.epoch), "take_over_repeated")?;
                let former = own.vote.ok_or("no_candidate")?;
                self.check_unused(vote, Some(by))?;
                Member {
                    vote: Some(vote),
                    has_proved: is_ready,
                    standby: Some((link, former)),
                    took_over: Some(self.epoch),
                }
            }
            Action::Stand(vote) => {
                if let Some(vote) = vote {
                    require(own.standby.is_none_or(|(_, other)| other != vote), "key_in_use")?;
                    self.check_unused(vote, Some(by))?;
                }
                Member { vote, has_proved: false, ..own }
            }
            Action::Ready(signer) => {
                let vote = own.vote.ok_or("no_candidate")?;
                require(signer.is_none_or(|signer| signer == vote), "unauthorised")?;
                if !own.has_proved {
                    self.check_unused(vote, Some(by))?;
                }
                Member { has_proved: true, ..own }
            }
            Action::NextEpoch => own,
        })
    }

    /// The step in the test language, with the result that the model expects.
    fn step(&mut self, by: usize, action: Action) -> String {
        let (code, own, epoch) = (CODES[by], self.members[by], self.epoch);
        let text = match action {
            Action::Set { link, vote, is_proved } => {
                format!("standby {code} k{link} k{vote}{}", if is_proved { "" } else { " unproved" })
            }
            Action::Remove => format!("unstandby {code}"),
            Action::TakeOver { signer, is_current, is_ready } => {
                let signer = signer.or(own.standby.map(|(_, vote)| vote)).unwrap_or_default();
                let ready = if is_ready { format!("; ready {code} in {epoch}") } else { String::new() };
                format!("by k{signer} takeover {code} {}{ready}", epoch + u64::from(!is_current))
            }
            Action::Stand(Some(vote)) => format!("candidate {code} k{vote}"),
            Action::Stand(None) => format!("stand {code} no longer"),
            Action::Ready(signer) => format!("by k{} ready {code} in {epoch}", signer.or(own.vote).unwrap_or_default()),
            Action::NextEpoch => {
                self.epoch += 1;
                return format!("epoch {} => begun", self.epoch);
            }
        };
        match self.after(by, action) {
            Ok(member) => {
                self.members[by] = member;
                text
            }
            Err(refusal) => format!("{text} => {refusal}"),
        }
    }
}

fn any_action() -> impl Strategy<Value = Action> {
    let (signer, mostly) = (|| proptest::option::weighted(0.2, 0..KEYS), || proptest::bool::weighted(0.85));
    prop_oneof![
        4 => (0..KEYS, 0..KEYS, mostly()).prop_map(|(link, vote, is_proved)| Action::Set { link, vote, is_proved }),
        1 => Just(Action::Remove),
        6 => (signer(), mostly(), any::<bool>())
            .prop_map(|(signer, is_current, is_ready)| Action::TakeOver { signer, is_current, is_ready }),
        3 => proptest::option::weighted(0.85, 0..KEYS).prop_map(Action::Stand),
        3 => signer().prop_map(Action::Ready),
        2 => Just(Action::NextEpoch),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(48))]

    #[test]
    fn the_ledger_and_the_model_agree(program in vec((0..CODES.len(), any_action()), 30..60)) {
        let (mut world, mut model) = (SCRIPT.play("stand YZ no longer"), Model::default());
        for (by, action) in program {
            world.play(&model.step(by, action));
        }
    }
}
