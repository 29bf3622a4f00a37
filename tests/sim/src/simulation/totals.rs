//! How often each kind of fault happened.

use std::collections::BTreeMap;
use std::fmt;

/// The kinds of fault.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Fault {
    /// A message took long.
    Delay,
    /// A message was lost.
    Loss,
    /// A message arrived twice.
    Duplicate,
    /// A message overtook an earlier one of the same sender to the same receiver.
    Reorder,
    /// The network was split.
    Partition,
    /// A process was killed and started again.
    Crash,
    /// A machine lost power in the middle of its writes.
    PowerFailure,
    /// All nodes were alone for a while and then lost their power together.
    Blackout,
    /// Nobody reached anybody for minutes or hours.
    Outage,
    /// A process was stopped for a while and went on.
    Pause,
    /// A validator was restored from an image of its machine.
    RolledBack,
    /// A copy of a validator ran beside it.
    CopyBeside,
    /// A disk lost certificates.
    LostCertificates,
    /// Execution was slow.
    SlowLedger,
    /// A batch was large, of another epoch, or of an author whose clock is wrong.
    OddBatch,
    /// An epoch began with other validators, or other weights.
    OtherStakes,
    /// A clock was wrong.
    Skew,
    /// A leader proposed two blocks.
    EquivocatingLeader,
    /// A validator voted twice in a view.
    DoubleVoter,
    /// A batch was announced, or listed, and withheld.
    WithheldBatch,
    /// Old, late, far-away and broken messages.
    Garbage,
    /// A validator said nothing.
    Silent,
    /// A leader proposed a block that breaks a rule.
    BadProposal,
    /// Who asked for blocks got wrong ones, or few and late.
    FalseAnswer,
    /// A validator attested a result by a set or terms that are not those of its epoch.
    StaleAttestation,
    /// A leader started anew and proposed another block.
    ForgetfulLeader,
    /// A leader's clock was as fast as the others bear.
    FastClock,
    /// What somebody had signed came again by another one.
    Replay,
    /// An election found too few who were ready.
    TooFewReady,
    /// Evidence barred a validator from elections.
    Barred,
    /// A validator was jailed.
    Jailed,
    /// A validator's institution was suspended or removed.
    VotedOut,
    /// A validator went on with another vote key.
    OtherVoteKey,
    /// A standby took over.
    TakeOver,
    /// An epoch began with a new version of the protocol.
    Upgrade,
    /// An institution that was admitted on the way had a seat.
    Admitted,
    /// A node that was behind began anew with a snapshot.
    Snapshot,
    /// A quorum was lost for good, and the chain went on by a recovery.
    Recovery,
    /// A customer's transfer was applied.
    Transfer,
    /// A step of a hold was applied.
    Hold,
}

impl Fault {
    /// Every kind.
    pub const ALL: [Self; 40] = [
        Self::Delay,
        Self::Loss,
        Self::Duplicate,
        Self::Reorder,
        Self::Partition,
        Self::Crash,
        Self::PowerFailure,
        Self::Blackout,
        Self::Outage,
        Self::Pause,
        Self::RolledBack,
        Self::CopyBeside,
        Self::LostCertificates,
        Self::SlowLedger,
        Self::OddBatch,
        Self::OtherStakes,
        Self::Skew,
        Self::EquivocatingLeader,
        Self::DoubleVoter,
        Self::WithheldBatch,
        Self::Garbage,
        Self::Silent,
        Self::BadProposal,
        Self::FalseAnswer,
        Self::StaleAttestation,
        Self::ForgetfulLeader,
        Self::FastClock,
        Self::Replay,
        Self::TooFewReady,
        Self::Barred,
        Self::Jailed,
        Self::VotedOut,
        Self::OtherVoteKey,
        Self::TakeOver,
        Self::Upgrade,
        Self::Admitted,
        Self::Snapshot,
        Self::Recovery,
        Self::Transfer,
        Self::Hold,
    ];

    /// In one of so many schedules it happens at least.
    const fn once_in(self) -> u64 {
        match self {
            // Each validator lies in one way, of many.
            Self::EquivocatingLeader
            | Self::DoubleVoter
            | Self::WithheldBatch
            | Self::Garbage
            | Self::Silent
            | Self::StaleAttestation
            | Self::ForgetfulLeader
            | Self::FastClock
            | Self::Replay => 100,
            // Somebody must have asked just that one; there must be a validator more than needed that misses its turns.
            Self::FalseAnswer | Self::Jailed => 200,
            // One decision of many, in the schedules that have any.
            Self::VotedOut | Self::OtherVoteKey | Self::Upgrade | Self::Hold => 100,
            // One schedule in fifteen has a standby.
            Self::TakeOver => 200,
            // Few schedules have a node to admit, or one that is an epoch behind.
            Self::Admitted | Self::Snapshot => 400,
            _ => 25,
        }
    }
}

/// Counts of one schedule, or of many.
#[derive(Debug, Clone, Default)]
pub struct Totals {
    /// How often each fault happened.
    pub faults: BTreeMap<Fault, u64>,
    /// In how many schedules it happened.
    pub schedules: BTreeMap<Fault, u64>,
    /// Milliseconds that were simulated.
    pub time: u64,
    /// Those of them in which nobody reached anybody after the other faults.
    pub outages: u64,
    /// Blocks that became final, by height.
    pub blocks: u64,
    /// The most epochs that a schedule went through.
    pub epochs: u64,
    /// Evidence that honest nodes reported.
    pub evidence: u64,
    /// How often a validator with an older disk was seen to contradict itself, where it need not hear in time what it lacks.
    pub contradictions: u64,
}

impl Totals {
    /// Counts a fault.
    pub fn count(&mut self, fault: Fault) {
        *self.faults.entry(fault).or_default() += 1;
    }

    /// Adds the counts of a finished schedule.
    pub fn add(&mut self, schedule: &Self) {
        for (fault, count) in &schedule.faults {
            *self.faults.entry(*fault).or_default() += count;
            *self.schedules.entry(*fault).or_default() += 1;
        }
        self.time += schedule.time;
        self.outages += schedule.outages;
        self.blocks += schedule.blocks;
        self.epochs = self.epochs.max(schedule.epochs);
        self.evidence += schedule.evidence;
        self.contradictions += schedule.contradictions;
    }

    /// The kinds that happened in fewer schedules than they must, for runs of 200 or more.
    pub fn too_rare(&self, schedules: u64) -> Vec<Fault> {
        let least = |fault: &Fault| if schedules < 200 { 0 } else { schedules / fault.once_in() };
        let times = |fault: &Fault| self.schedules.get(fault).copied().unwrap_or_default();
        Fault::ALL.into_iter().filter(|fault| times(fault) < least(fault)).collect()
    }
}

impl fmt::Display for Totals {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(formatter, "{:<20} {:>12} {:>12}", "fault", "times", "schedules")?;
        for fault in Fault::ALL {
            let of = |counts: &BTreeMap<Fault, u64>| counts.get(&fault).copied().unwrap_or_default();
            writeln!(formatter, "{:<20} {:>12} {:>12}", format!("{fault:?}"), of(&self.faults), of(&self.schedules))?;
        }
        writeln!(
            formatter,
            "{} blocks final in up to {} epochs, {} pieces of evidence",
            self.blocks,
            self.epochs + 1,
            self.evidence
        )?;
        write!(
            formatter,
            "{} contradictions of validators with an older disk, where what others heard can be lost or two processes run at a time",
            self.contradictions
        )
    }
}
