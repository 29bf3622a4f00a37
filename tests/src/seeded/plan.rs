//! What a seed decides before the nodes start: the consortium, its distances and its changes.

use syndic_sim::simulation::random::Random;

/// The founders, of which a plan takes the first few.
pub(super) const CODES: [&str; 6] = ["AB", "CD", "EF", "GH", "JK", "LM"];
pub(super) const NEWCOMER: &str = "NP";
/// So many founders have accounts and second machines. They never leave.
pub(super) const BANKS: usize = 3;

/// The delay of messages between institutions, in milliseconds.
#[derive(Debug, Clone, Copy)]
pub(super) struct Distance {
    pub(super) usual: u64,
    /// A founder, and the longer delay to and from it.
    pub(super) far: Option<(usize, u64)>,
}

impl Distance {
    pub(super) fn draw(random: &mut Random, founders: usize) -> Self {
        let usual = [0, 0, 0, 20, 60, 150][random.below(6)];
        Self { usual, far: random.permille(250).then(|| (random.below(founders), random.between(150, 200))) }
    }

    pub(super) fn between(self, from: usize, to: usize) -> u64 {
        match self.far {
            _ if from == to => 0,
            Some((far, delay)) if far == from || far == to => delay,
            _ => self.usual,
        }
    }

    pub(super) fn longest(self) -> u64 {
        self.far.map_or(self.usual, |(_, delay)| delay)
    }
}

/// What the operators do during the storm.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Change {
    Join,
    Leave,
    NewVoteKey,
    NewNodeKey,
    Upgrade,
}

/// Times are in milliseconds.
#[derive(Debug, Clone)]
pub(super) struct Plan {
    pub(super) founders: usize,
    pub(super) epoch_length: u64,
    pub(super) idle_interval: u64,
    pub(super) days_old: u64,
    /// A founder that misses so many of the first blocks that nodes use state sync from then on.
    pub(super) absent: Option<usize>,
    /// The founders that have a standby, and a replica.
    pub(super) standby_of: Option<usize>,
    pub(super) replica_of: Option<usize>,
    /// Of the two calm periods.
    pub(super) distances: [Distance; 2],
    /// The longest pause between two payments of a calm period, and of the storm.
    pub(super) calm_pause_max: u64,
    pub(super) storm_pause_max: u64,
    pub(super) storm_length: u64,
    /// The random numbers of each sequence of faults.
    pub(super) sequences: Vec<Random>,
    pub(super) changes: Vec<Change>,
}

impl Plan {
    pub(super) fn draw(random: &mut Random) -> Self {
        let founders = [4, 4, 4, 5, 5, 6][random.below(6)];
        let mut changes = vec![Change::Join, Change::NewVoteKey, Change::NewNodeKey, Change::Upgrade, Change::Leave];
        changes.retain(|change| random.permille(if *change == Change::Leave { 500 } else { 250 }));
        // An election needs four candidates.
        changes.retain(|change| *change != Change::Leave || founders > 4);
        Self {
            founders,
            epoch_length: [10_000, 12_000, 15_000, 20_000][random.below(4)],
            idle_interval: [1_000, 2_000, 5_000, 5_000][random.below(4)],
            days_old: if random.permille(300) { random.between(2, 5) } else { 0 },
            absent: random.permille(300).then(|| 1 + random.below(founders - 1)),
            standby_of: random.permille(500).then(|| random.below(BANKS)),
            replica_of: random.permille(400).then(|| random.below(BANKS)),
            distances: [(); 2].map(|()| Distance::draw(random, founders)),
            calm_pause_max: [300, 1_000, 2_500][random.below(3)],
            storm_pause_max: [200, 500, 2_000][random.below(3)],
            storm_length: random.between(25_000, 50_000),
            sequences: (0..random.between(1, 3)).map(|_| Random::new(random.next())).collect(),
            changes,
        }
    }
}
