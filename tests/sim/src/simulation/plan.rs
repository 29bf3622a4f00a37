//! What a schedule does: drawn from its seed before it begins.

use super::byzantine::Kind;
use super::members::{PARAMETERS, VALIDATORS_MAX};
use super::random::Random;
use syndic_consensus::distance::Distance;
use syndic_types::epoch::EpochTerms;
use syndic_types::genesis::{ElectionMethod, PROTOCOL_NEWEST, Parameters};
use syndic_types::numbers::Epoch;
use syndic_types::protocol::ProtocolConfig;

/// The longest that executing a block takes as a rule, in milliseconds.
pub const EXECUTION_MAX: u64 = 12;

/// How long outages last, in milliseconds: from a minute to ten hours.
const OUTAGES: [u64; 4] = [60_000, 600_000, 3_600_000, 36_000_000];

/// What schedules have besides faults of networks, processes and disks. What is taken out here no longer happens, and
/// the rest of a seed's plan stays as it is: so it shows what makes a schedule fail.
const DRAWN: Drawn = Drawn { governance: true, jail: true, honest: &[] };

/// See [`DRAWN`].
struct Drawn {
    /// Whether institutions delegate, withdraw, come back, and change stakes.
    governance: bool,
    /// Whether who misses its turns is jailed.
    jail: bool,
    /// Validators that are to lie in one of these ways are honest.
    honest: &'static [Kind],
}

/// An image of a validator's machine that is started later on.
#[derive(Debug, Clone, Copy)]
pub struct Imaged {
    /// Whose.
    pub node: usize,
    /// When it is taken, in milliseconds.
    pub at: u64,
    /// When it is started, in milliseconds after that.
    pub restored_after: u64,
    /// Whether the validator goes on beside it.
    pub is_beside: bool,
}

/// The faults of a schedule and their strength.
#[derive(Debug, Clone)]
pub struct Plan {
    /// The weight of each validator.
    pub weights: Vec<u64>,
    /// Set if institutions decide things while the schedule runs: what their decisions are drawn from.
    pub governance: Option<u64>,
    /// How many nodes follow without being validators; they come after the validators.
    pub observers: usize,
    /// The validators that have a second machine. Those nodes come after the observers.
    pub standbys: Vec<usize>,
    /// Whether the first observer is admitted on the way, and stands for election.
    pub admits: bool,
    /// Whether who is an epoch behind begins anew with a snapshot of another node.
    pub has_snapshots: bool,
    /// The validators that do not start by themselves.
    pub absent: Vec<usize>,
    /// The validators that lie, and how; together below a third of the weight.
    pub liars: Vec<(usize, Kind)>,
    /// How far each clock is off, in milliseconds, above or below.
    pub skews: Vec<i64>,
    /// The longest a message takes, in milliseconds, and how many of a thousand take ten times that.
    pub delay_max: u64,
    /// See above.
    pub slow_permille: u64,
    /// How remote each node is, in milliseconds; 0 if it is not listed. A message takes longer by the greater figure of its ends.
    pub remoteness: Vec<u64>,
    /// The distance that each node believes to have from a quorum, whatever the true one is. Nodes that are not listed measure it.
    pub believed_distances: Vec<Distance>,
    /// The validators that decline to lead from protocol 6 on, one bit each. The lowest byte is for the first epoch, and so on in a
    /// circle.
    pub declining: u64,
    /// How many of a thousand messages are lost.
    pub loss_permille: u64,
    /// How many of a thousand arrive twice.
    pub duplicate_permille: u64,
    /// Milliseconds between changes of the partition, if there are any.
    pub partition_every: Option<u64>,
    /// Milliseconds between crashes, if there are any.
    pub crash_every: Option<u64>,
    /// Whether a crash takes the power with it.
    pub loses_writes: bool,
    /// The node whose disk loses certificates.
    pub forgets: Option<usize>,
    /// Milliseconds between moments at which a process is stopped for a while, if there are any.
    pub pause_every: Option<u64>,
    /// The validator that is rolled back, or runs twice.
    pub imaged: Option<Imaged>,
    /// When all nodes are cut off and then lose their power together.
    pub blackout_at: Option<u64>,
    /// How long nobody reaches anybody after all other faults, in milliseconds, if that happens.
    pub outage: Option<u64>,
    /// Whether a quorum is lost for good when the faults were to end.
    pub loses_quorum: bool,
    /// The longest that executing a block takes while the faults last, in milliseconds.
    pub execution_max: u64,
    /// How many of a thousand batches are odd.
    pub odd_permille: u64,
    /// The consortium's parameters.
    pub parameters: Parameters,
    /// Milliseconds between batches.
    pub batch_every: u64,
    /// How long the faults last, in milliseconds.
    pub faults_until: u64,
    /// The height that a schedule reaches at least.
    pub blocks: u64,
}

impl Plan {
    /// A network of equal validators in which nothing goes wrong.
    pub fn calm(validators: usize) -> Self {
        Self {
            weights: vec![1; validators],
            governance: None,
            observers: 0,
            standbys: Vec::new(),
            admits: false,
            has_snapshots: false,
            absent: Vec::new(),
            liars: Vec::new(),
            skews: vec![0; validators],
            delay_max: 5,
            slow_permille: 0,
            remoteness: Vec::new(),
            believed_distances: Vec::new(),
            declining: 0,
            loss_permille: 0,
            duplicate_permille: 0,
            partition_every: None,
            crash_every: None,
            loses_writes: false,
            forgets: None,
            pause_every: None,
            imaged: None,
            blackout_at: None,
            outage: None,
            loses_quorum: false,
            execution_max: EXECUTION_MAX,
            odd_permille: 0,
            parameters: PARAMETERS,
            batch_every: 40,
            faults_until: 0,
            blocks: 50,
        }
    }

    /// The plan of a seed: at least two kinds of fault.
    pub fn draw(random: &mut Random) -> Self {
        let validators = match random.between(0, 9) {
            0..=4 => 4,
            5 | 6 => 5,
            7 => 6,
            8 => 7,
            _ => random.between(8, 10),
        } as usize;
        let mut plan = Self::calm(validators);
        if random.permille(400) {
            plan.weights = draw_weights(validators, random);
        }
        plan.observers = usize::from(random.permille(200));
        plan.faults_until = random.between(1_500, 6_000);
        plan.batch_every = if random.permille(80) { random.between(500, 1_500) } else { random.between(20, 90) };
        plan.parameters.execution_lag_max = [2, 3, 6, 16][random.below(4)];
        plan.parameters.block_batches_max = [2, 8, 8][random.below(3)];
        plan.parameters.block_bytes_max = [2_500, 100_000][random.below(2)];
        plan.parameters.clock_lag_max = [1_000, 10_000][random.below(2)];
        plan.parameters.epoch_length = if random.permille(500) { random.between(1_000, 5_000) } else { 0 };
        // An upgrade that was decided before the schedule begins.
        if random.permille(400) {
            plan.parameters.protocol = PROTOCOL_NEWEST;
            plan.parameters.protocol_from = Epoch::new(random.between(0, 3));
        }
        plan.draw_elections(random);
        plan.odd_permille = if random.permille(300) { 80 } else { 0 };
        let mut kinds = 0;
        while kinds < 2 {
            kinds = plan.draw_faults(random);
        }
        plan.outage = random.permille(100).then(|| OUTAGES[random.below(OUTAGES.len())]);
        // By a copy of the luck, so that kept seeds stay the schedules that they were.
        plan.loses_quorum = plan.imaged.is_none() && random.clone().permille(150);
        plan.draw_distances(random.clone());
        plan.draw_standbys(random.clone())
    }

    /// In half of the schedules, nodes have all kinds of beliefs about their links, and in some any of them decline to lead. Nothing
    /// that is checked may depend on that.
    fn draw_distances(&mut self, mut random: Random) {
        let mut random = Random::new(!random.next());
        if random.permille(500) {
            let kinds = [Distance::default(), Distance::direct(20), Distance::direct(120), Distance::RELAYED];
            self.believed_distances = self.weights.iter().map(|_| kinds[random.below(kinds.len())]).collect();
        }
        if random.permille(600) {
            self.declining = random.next();
        }
    }

    /// Whether a validator declines to lead when it declares its readiness in an epoch.
    pub fn declines(&self, validator: usize, terms: &EpochTerms) -> bool {
        let bit = terms.epoch().get() % 8 * 8 + validator as u64 % 8;
        ProtocolConfig::for_version(terms.parameters.protocol).validators_can_decline_to_lead
            && self.declining >> bit & 1 == 1
    }

    /// How much longer than usual a message takes between two nodes, in milliseconds.
    pub fn distance_between(&self, one: usize, other: usize) -> u64 {
        let of = |node: usize| self.remoteness.get(node).copied().unwrap_or(0);
        if one == other { 0 } else { of(one).max(of(other)) }
    }

    /// Gives one or two honest validators a standby, in some schedules that have epochs and no upgrade, image or recovery.
    fn draw_standbys(self, mut random: Random) -> Self {
        // The first number has decided about the recovery.
        random.next();
        let fits = self.parameters.epoch_length > 0
            && self.parameters.protocol == PARAMETERS.protocol
            && self.imaged.is_none()
            && !self.loses_quorum;
        if !fits || !random.permille(400) {
            return self;
        }
        let mut standbys = vec![random.below(self.weights.len()), random.below(self.weights.len())];
        standbys.dedup();
        standbys.retain(|validator| !self.is_lying(*validator) && self.forgets != Some(*validator));
        if standbys.is_empty() { self } else { self.with_standbys(standbys) }
    }

    /// Gives these validators a standby each. The chain then has the newest protocol from its genesis on.
    #[must_use]
    pub fn with_standbys(self, standbys: Vec<usize>) -> Self {
        Self { standbys, parameters: Parameters { protocol: PROTOCOL_NEWEST, ..self.parameters }, ..self }
    }

    /// Lets no node seal a batch by itself, except for one at the start.
    #[must_use]
    pub fn without_load(self) -> Self {
        Self { batch_every: OUTAGES[OUTAGES.len() - 1], ..self }
    }

    /// The protocol of the first epoch.
    pub fn first_protocol(&self) -> u32 {
        if self.standbys.is_empty() { PARAMETERS.protocol } else { PROTOCOL_NEWEST }
    }

    /// How many institutions there can be: the founders, and who is admitted.
    pub fn institutions(&self) -> usize {
        self.weights.len() + usize::from(self.admits)
    }

    /// Whether a validator lies, or may run from an older disk, which counts as lying.
    pub fn is_lying(&self, validator: usize) -> bool {
        self.liars.iter().any(|(liar, _)| *liar == validator)
            || self.imaged.is_some_and(|imaged| imaged.node == validator)
    }

    /// Whether a validator with an older disk hears in time what it must know: nothing is lost, nobody is cut off or forgets by a
    /// crash what it heard, and no second process signs at the same time. Its links then keep the order, as streams do.
    pub fn is_imaged_told(&self) -> bool {
        self.loss_permille == 0
            && (self.partition_every, self.pause_every, self.blackout_at) == (None, None, None)
            // Seed 21575651242869885: all who might have heard of its last proposal had lost their power since.
            && self.crash_every.is_none()
            // Seed 12572301250080889972: the older process signed while the record of the newer start was on its way.
            && self.imaged.is_none_or(|imaged| !imaged.is_beside)
    }

    /// Whether messages between two nodes arrive in the order in which they were sent. Elsewhere they need not: what several
    /// streams and peers carry comes in any order.
    pub fn keeps_order(&self, one: usize, other: usize) -> bool {
        // Seed 5837009356457680666: the record of its start overtook the vote that it lacked.
        self.imaged.is_some_and(|imaged| imaged.node == one || imaged.node == other) && self.is_imaged_told()
    }

    fn draw_elections(&mut self, random: &mut Random) {
        let (decisions, decides) = (random.next(), random.permille(700));
        let has_elections = self.parameters.epoch_length > 0;
        self.governance = (has_elections && decides && DRAWN.governance).then_some(decisions);
        self.admits = self.governance.is_some() && decisions & 6 == 0 && self.weights.len() < VALIDATORS_MAX;
        self.observers = self.observers.max(usize::from(self.admits));
        self.has_snapshots = has_elections && decisions & 1 == 1;
        let share = [2_500, 5_000, 5_000, 10_000][random.below(4)];
        self.parameters.jail_share = if DRAWN.jail { share } else { 10_000 };
        if random.permille(300) {
            self.parameters.election = ElectionMethod::Proportional;
        }
        if random.permille(300) {
            self.parameters.validators_max = random.between(4, self.weights.len() as u64) as u16;
        }
    }

    fn draw_faults(&mut self, random: &mut Random) -> u32 {
        // Those of a draw that was not enough would add to the weight of a validator with an older disk.
        self.liars.clear();
        let mut kinds = 0;
        let mut draw = |permille: u64| {
            let is_drawn = random.permille(permille);
            kinds += u32::from(is_drawn);
            is_drawn.then(|| random.next())
        };
        let within = |number: u64, low: u64, high: u64| low + number % (high - low + 1);
        if let Some(number) = draw(500) {
            (self.delay_max, self.slow_permille) = (within(number, 5, 60), within(number >> 8, 5, 60));
        }
        if let Some(number) = draw(450) {
            self.loss_permille = within(number, 10, 250);
        }
        if let Some(number) = draw(300) {
            self.duplicate_permille = within(number, 20, 300);
        }
        self.partition_every = draw(300).map(|number| within(number, 200, 1_500));
        if let Some(number) = draw(400) {
            self.crash_every = Some(within(number, 150, 1_500));
            self.loses_writes = number >> 20 & 1 == 1;
            self.forgets = (number >> 21 & 1 == 1).then(|| (number >> 22) as usize % self.weights.len());
        }
        self.blackout_at = draw(150).map(|number| within(number, 300, 4_000));
        self.pause_every = draw(150).map(|number| within(number, 200, 2_000));
        self.imaged = draw(200).map(|number| Imaged {
            node: (number >> 1) as usize % self.weights.len(),
            at: within(number >> 8, 100, 3_000),
            restored_after: within(number >> 24, 5, 1_000),
            is_beside: number & 1 == 1,
        });
        if self.imaged.is_some() {
            // Seed 13476884575915864425: the certificate that one had lost rested on the word of the other, which had stopped for
            // good. Both together can be more than a third.
            self.forgets = None;
        }
        if let Some(number) = draw(250) {
            self.execution_max = within(number, 50, 500);
            // So that agreement gets as far ahead of the ledger as it may.
            if number >> 20 & 3 != 0 {
                self.parameters.execution_lag_max = 2;
            }
        }
        if let Some(number) = draw(300) {
            for (place, skew) in self.skews.iter_mut().enumerate() {
                *skew = within(number >> (place * 5), 0, 360) as i64 - 180;
            }
        }
        let is_kind = draw(650).is_none_or(|number| self.draw_liars(number));
        kinds - u32::from(!is_kind)
    }

    /// Draws who lies, and how; whether anybody can. Beside a validator with an older disk there may be no weight left for it.
    fn draw_liars(&mut self, number: u64) -> bool {
        self.liars.clear();
        let mut is_any = false;
        let mut random = Random::new(number);
        let total: u64 = self.weights.iter().sum();
        // Who runs from an old disk counts as lying, to be safe.
        let imaged = self.imaged.map(|imaged| imaged.node);
        let mut lying = imaged.map_or(0, |node| self.weights[node]);
        let first = random.between(0, self.weights.len() as u64 - 1) as usize;
        for step in 0..self.weights.len() {
            let place = (first + step) % self.weights.len();
            if Some(place) != imaged && 3 * (lying + self.weights[place]) < total {
                (lying, is_any) = (lying + self.weights[place], true);
                let kind = Kind::ALL[random.between(0, Kind::ALL.len() as u64 - 1) as usize];
                if !DRAWN.honest.contains(&kind) {
                    self.liars.push((place, kind));
                }
            }
        }
        is_any
    }
}

/// Weights of which none reaches a third.
fn draw_weights(validators: usize, random: &mut Random) -> Vec<u64> {
    loop {
        let weights: Vec<u64> = (0..validators).map(|_| random.between(1, 12)).collect();
        let total: u64 = weights.iter().sum();
        if weights.iter().all(|weight| 3 * weight < total) {
            return weights;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_schedule_has_two_kinds_of_fault() {
        for seed in 0..20_000 {
            let plan = Plan::draw(&mut Random::new(seed));
            let calm = Plan::calm(plan.weights.len());
            let kinds = [
                (plan.delay_max, plan.slow_permille) != (calm.delay_max, calm.slow_permille),
                plan.loss_permille > 0,
                plan.duplicate_permille > 0,
                plan.partition_every.is_some(),
                plan.crash_every.is_some(),
                plan.blackout_at.is_some(),
                plan.pause_every.is_some(),
                plan.imaged.is_some(),
                plan.execution_max > calm.execution_max,
                plan.skews != calm.skews,
                !plan.liars.is_empty(),
            ];
            assert!(kinds.iter().filter(|is_drawn| **is_drawn).count() >= 2, "seed {seed}: {plan:?}");
        }
    }
}
