//! One random program on the ledger, with all checkers watching. The reference model only suggests instructions.

use super::scenes::Cue;
use super::*;
use std::collections::VecDeque;
use syndic_ledger::HistoryAudit;
use syndic_types::genesis::{Genesis, GenesisAsset, GenesisInstitution};
use syndic_types::numbers::Weight;

const STEPS: u64 = 260;
/// How many further transactions each step draws in search of a new kind.
const DRAWS: u64 = 6;

pub(super) struct Run<'a> {
    pub(super) ledger: Ledger,
    model: Model,
    history: HistoryAudit<'a>,
    findings: &'a Findings,
    coverage: &'a mut Coverage,
    authority: bounded_authority::Checker,
    signatures: signatures::Checker,
    schedules: schedules::Checker,
    payouts: payouts::Checker,
    stranding: stranding::Checker,
    names: names::Checker,
    dated_keys: dated_keys::Checker,
    /// The kinds that this program has applied.
    seen: BTreeSet<String>,
    /// The newest payment that has a twin, and its time.
    twin: Option<(Payment, u64)>,
}

/// That of the combined model, with currencies that have no bound and a first institution that decides alone.
pub(super) fn genesis(retention: u64, protocol: u32) -> Genesis {
    let mut genesis = chain::genesis(retention);
    genesis.parameters.protocol = protocol;
    let weighted = |own: &GenesisInstitution| {
        let stake = Weight::new(if own.code == institution(0) { 10 } else { 1 });
        GenesisInstitution { stake, ..own.clone() }
    };
    genesis.institutions = list(genesis.institutions.iter().map(weighted));
    genesis.assets = list(genesis.assets.iter().map(|own| GenesisAsset { supply_max: None, ..own.clone() }));
    genesis
}

/// Whether the model can follow an instruction, wherever it came from.
fn is_modelled(any: &Any) -> bool {
    let is_foreign = matches!(
        any,
        Any::AccountOpen { .. } | Any::AccountLabel { .. } | Any::Split { .. } | Any::Refund { .. } | Any::Require(_)
    ) || matches!(
        any.family(),
        Family::Auction(_)
            | Family::Campaign(_)
            | Family::Gift(_)
            | Family::Governance(_)
            | Family::Hold(_)
            | Family::Offer(_)
            | Family::Record(_)
            | Family::Request(_)
            | Family::Validator(_)
            | Family::Voucher(_)
    );
    any.since() <= 3 && !is_foreign
}

impl<'a> Run<'a> {
    pub(super) fn new(genesis: &'a Genesis, findings: &'a Rc<Findings>, coverage: &'a mut Coverage) -> Self {
        Self {
            ledger: Ledger::new(genesis, genesis.parameters.protocol, findings),
            model: chain::model_of(genesis),
            history: HistoryAudit::new(genesis),
            findings,
            coverage,
            authority: bounded_authority::Checker::default(),
            signatures: signatures::Checker::default(),
            schedules: schedules::Checker::default(),
            payouts: payouts::Checker::default(),
            stranding: stranding::Checker::default(),
            names: names::Checker::default(),
            dated_keys: dated_keys::Checker::default(),
            seen: BTreeSet::new(),
            twin: None,
        }
    }

    fn send(&mut self, all: Vec<Any>) {
        let is_known = all.iter().all(is_modelled);
        self.send_as(all, is_known);
    }

    /// Sometimes tries a restricted key or an approval request first. Otherwise the parties sign with their own keys.
    fn route(&mut self, dice: &Dice, all: Vec<Any>, is_known: bool) {
        let is_applied = match dice.below(100) {
            0..=19 => self.send_by_key(dice, &all, is_known),
            20..=24 if self.ledger.protocol >= 4 => self.send_by_request(dice, &all),
            _ => false,
        };
        if !is_applied {
            self.send_as(all, is_known);
        }
    }

    fn send_by_key(&mut self, dice: &Dice, all: &[Any], is_known: bool) -> bool {
        let Some((grant, signers)) = delegation::by_key(dice, &self.ledger, all) else { return false };
        self.send(grant.into_iter().collect());
        self.send_signed(all.to_vec(), signers, is_known)
    }

    fn send_by_request(&mut self, dice: &Dice, all: &[Any]) -> bool {
        let Some((terms, cues)) = delegation::by_request(dice, &self.ledger, all) else { return false };
        for cue in cues {
            self.play(dice, cue);
        }
        self.send_as(delegation::execution(&terms), false)
    }

    fn send_as(&mut self, all: Vec<Any>, is_known: bool) -> bool {
        let signers = self.ledger.signers(&all);
        !all.is_empty() && self.send_signed(all, signers, is_known)
    }

    /// Sends a transaction, and says whether it was applied. The model follows it then, if it can.
    fn send_signed(&mut self, all: Vec<Any>, signers: Vec<PublicKey>, is_known: bool) -> bool {
        let before = self.ledger.clone();
        let sent = self.ledger.send_signed(all, signers);
        if is_known && sent.is_applied() {
            let signers = self.model.signers(&sent.all, None);
            // The model may disagree: it has the rules of protocol 3, and does not see every transaction.
            _ = self.model.transact(sent.receipt.transaction, &sent.all, &signers);
        }
        self.observe(&before, &sent);
        sent.is_applied()
    }

    /// Shows the newest transaction to the audits and the checkers.
    pub(super) fn observe(&mut self, before: &Ledger, sent: &Sent) {
        let after = &self.ledger;
        self.history.begin_block(Timestamp::new(after.now));
        for violation in self.history.take(sent.height, 0, &sent.receipt) {
            after.report(Guarantee::SoundBooks, "the history audit refuses a receipt", &format!("{violation:?}"));
        }
        if !sent.is_applied() {
            return;
        }
        self.history.take_instructions(&sent.receipt, Some(&sent.all));
        self.findings.note(after.now, &sent.all);
        for kind in coverage::kinds_of(&sent.all) {
            self.coverage.add(&kind);
            self.seen.insert(kind);
        }
        if let Some(twin) = sent.payments.iter().find(|payment| payment.is_repeat) {
            self.twin = Some((twin.clone(), after.now));
        }
        after.audit_state();
        let step = Step { before, after, sent };
        record::observe(step);
        self.authority.observe(step, &self.signatures);
        self.signatures.observe(step, self.coverage);
        self.schedules.observe(step, self.coverage);
        self.payouts.observe(step, self.coverage);
        restrictions::observe(step);
        self.stranding.observe(step);
        exchanges::observe(step);
        completion::observe(step);
        returns::observe(step);
        self.names.observe(step);
        self.dated_keys.observe(step);
        bundles::observe(step);
        deposits::observe(step);
    }

    /// Draws a transaction, and sends it only if it is valid and of a new kind. Rare kinds then need few programs.
    fn explore(&mut self, dice: &Dice) {
        let (all, is_suggested) = match dice.below(100) {
            0..=79 => (dice.pick(&program::GENERATORS)(dice, &self.model), true),
            80..=97 => (dice.pick(&generators::ALL)(dice, &self.ledger), false),
            _ => (delegation::any_rejection(dice, &self.ledger), false),
        };
        if coverage::kinds_of(&all).iter().any(|kind| !self.seen.contains(kind)) && self.ledger.refusal(&all).is_none()
        {
            let is_known = is_suggested || all.iter().all(is_modelled);
            self.route(dice, all, is_known);
        }
    }

    fn set_time(&mut self, dice: &Dice, time: u64) {
        self.ledger.now = self.ledger.now.max(time);
        self.model.set_time(self.ledger.now);
        dice.now.set(self.ledger.now);
    }

    fn play(&mut self, dice: &Dice, cue: Cue) {
        match cue {
            Cue::Send(all) => {
                let is_known = all.iter().all(is_modelled);
                self.route(dice, all, is_known);
            }
            Cue::Signed(all, signers) => {
                let is_known = all.iter().all(is_modelled);
                self.send_signed(all, signers, is_known);
            }
            Cue::Delegate(all) => {
                if !self.send_by_key(dice, &all, false) {
                    self.send(all);
                }
            }
            Cue::Generate(generator) => self.play(dice, Cue::Send(generator(dice, &self.ledger))),
            Cue::Until(time) => self.set_time(dice, time),
            Cue::Nodes => {
                for all in self.ledger.due() {
                    self.send(all);
                }
            }
            Cue::Take(asset, by) => {
                for (offer, _) in generators::open_offers(&self.ledger).into_iter().filter(|each| each.1 == asset) {
                    self.send(vec![Any::OfferTake { offer, by, pay: None }]);
                }
            }
            Cue::ReturnTwin => {
                let protocol = self.ledger.protocol;
                let back = self.twin.take().and_then(|(twin, time)| remedies::give_back(protocol, &twin, time));
                self.send(back.into_iter().collect());
            }
        }
    }

    fn audit_history(mut self) {
        let mut found: Vec<_> =
            self.ledger.stored().filter_map(|(key, value)| self.history.compare(&key, value)).collect();
        found.extend(self.history.finish());
        if !found.is_empty() {
            self.ledger.report(
                Guarantee::SoundBooks,
                "the history audit differs from the state",
                &format!("{found:?}"),
            );
        }
    }
}

/// Mostly a moment later. Otherwise at a deadline, or a millisecond before or after it.
fn next_time(dice: &Dice, now: u64, may_jump: bool) -> u64 {
    if !may_jump || !dice.chance(10) {
        return now + dice.pick(&[0, 1, dice.below(500)]);
    }
    let deadlines = dice.deadlines.borrow();
    let mut ahead = deadlines.range(now + 1..now + 4 * DAY).copied();
    let target = if dice.chance(15) { dice.among(ahead) } else { ahead.next().filter(|time| *time < now + HOUR) };
    target.map_or(now, |time| time - 1 + dice.below(3))
}

/// Runs a program whose two halves are under the given protocols.
pub(super) fn program(seed: u64, protocols: [u32; 2], findings: &Rc<Findings>, coverage: &mut Coverage) {
    let dice = &Dice::new(seed);
    let genesis = genesis(dice.mostly(400 * DAY, 20, 3 * HOUR), protocols[0]);
    findings.begin_program(seed);
    // What protocol 3 lets happen before an upgrade is not held against a later protocol.
    let is_upgraded = protocols[0] != protocols[1];
    let mut run = Run::new(&genesis, findings, coverage);
    program::set_up(dice, |all| run.send_as(all, true));
    let favourites = [(); 3].map(|()| dice.pick(&program::GENERATORS));
    let mut cues = VecDeque::new();
    for step in 0..STEPS {
        if step == STEPS / 2 {
            run.ledger.protocol = protocols[1];
            stranding::check_wind_down(&run.ledger);
        }
        run.stranding.is_waived = is_upgraded && run.ledger.protocol < 4;
        run.set_time(dice, next_time(dice, run.ledger.now, cues.is_empty()));
        if cues.is_empty() && dice.chance(7) {
            for cue in dice.pick(&scenes::UNBROKEN)(dice, &run.ledger) {
                run.play(dice, cue);
            }
        }
        if run.ledger.protocol >= 5 && cues.is_empty() && dice.chance(1) {
            for cue in deposits::scene(dice, &run.ledger) {
                run.play(dice, cue);
            }
        }
        if run.ledger.protocol >= 7 && cues.is_empty() && dice.chance(2) {
            for cue in dated_keys::repeated_payment(dice, &run.ledger) {
                run.play(dice, cue);
            }
        }
        if run.ledger.protocol >= 4 {
            (0..DRAWS).for_each(|_| run.explore(dice));
        }
        if dice.chance(6) {
            run.play(dice, Cue::Generate(retail::any));
        }
        if cues.is_empty() && dice.chance(7) {
            cues.extend(scenes::any(dice, &run.ledger));
        }
        if dice.chance(70)
            && let Some(cue) = cues.pop_front()
        {
            run.play(dice, cue);
            continue;
        }
        if run.ledger.protocol >= 4 && dice.chance(6) {
            run.play(dice, Cue::Generate(bundles::any));
            continue;
        }
        match dice.below(100) {
            0..=34 => run.route(dice, dice.pick(&favourites)(dice, &run.model), true),
            35..=54 => run.route(dice, dice.pick(&program::GENERATORS)(dice, &run.model), true),
            55..=86 => run.play(dice, Cue::Generate(dice.pick(&generators::ALL))),
            87..=88 => run.play(dice, Cue::ReturnTwin),
            _ => run.send(dice.among(run.ledger.due()).unwrap_or_default()),
        }
    }
    stranding::check_wind_down(&run.ledger);
    run.audit_history();
}
