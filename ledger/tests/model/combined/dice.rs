//! The seeded source of random values. Small pools make instructions meet, and each pool has a few invalid values.

use super::*;
use std::cell::{Cell, RefCell};

pub(super) struct Dice {
    state: Cell<u64>,
    pub(super) now: Cell<u64>,
    /// The times at which some outcome may change. The clock jumps to them.
    pub(super) deadlines: RefCell<BTreeSet<u64>>,
}

impl Dice {
    pub(super) fn new(seed: u64) -> Self {
        Self { state: Cell::new(seed), now: Cell::new(START), deadlines: RefCell::default() }
    }

    /// SplitMix64.
    pub(super) fn below(&self, bound: u64) -> u64 {
        self.state.set(self.state.get().wrapping_add(0x9e37_79b9_7f4a_7c15));
        let mixed = self.state.get();
        let mixed = (mixed ^ (mixed >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        let mixed = (mixed ^ (mixed >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        (mixed ^ (mixed >> 31)) % bound
    }

    pub(super) fn chance(&self, percent: u64) -> bool {
        self.below(100) < percent
    }

    /// The usual value, or the other one in some per cent of the cases.
    pub(super) fn mostly<T>(&self, usual: T, percent: u64, other: T) -> T {
        if self.chance(percent) { other } else { usual }
    }

    pub(super) fn maybe<T>(&self, percent: u64, value: T) -> Option<T> {
        self.chance(percent).then_some(value)
    }

    pub(super) fn pick<T: Clone>(&self, items: &[T]) -> T {
        items[self.below(items.len() as u64) as usize].clone()
    }

    pub(super) fn among<T>(&self, items: impl IntoIterator<Item = T>) -> Option<T> {
        let mut items: Vec<T> = items.into_iter().collect();
        (!items.is_empty()).then(|| items.swap_remove(self.below(items.len() as u64) as usize))
    }

    /// From `least` to `most` values.
    pub(super) fn some<T, const MAX: usize>(&self, least: u64, most: u64, make: impl Fn() -> T) -> List<T, MAX> {
        list((0..least + self.below(most - least + 1)).map(|_| make()))
    }

    pub(super) fn account_number(&self) -> u64 {
        match self.below(200) {
            0 => ACCOUNTS - 1,
            1..=14 => self.pick(&[2, 5, 8]),
            _ => self.pick(&[0, 1, 3, 4, 6, 7]),
        }
    }

    pub(super) fn account(&self) -> AccountId {
        account(self.account_number())
    }

    /// An account that is seldom the given one.
    pub(super) fn other_than(&self, first: AccountId) -> AccountId {
        (0..2).map(|_| self.account()).find(|other| *other != first).unwrap_or_else(|| self.account())
    }

    pub(super) fn institution(&self) -> InstitutionCode {
        institution(self.mostly(self.below(3), 1, 3))
    }

    pub(super) fn asset_number(&self) -> u64 {
        self.mostly(self.pick(&[EUR, EUR, EUR, USD, CHF, PTS, PTS, MILES, BOND, BOND]), 3, self.pick(&[VOU, NEW]))
    }

    pub(super) fn asset(&self) -> AssetCode {
        asset(self.asset_number())
    }

    pub(super) fn currency(&self) -> AssetCode {
        self.mostly(asset(self.pick(&[EUR, EUR, EUR, USD, CHF])), 4, self.asset())
    }

    pub(super) fn amount(&self) -> Amount {
        Amount::new(match self.below(100) {
            0 => 0,
            1..=6 => self.below(200),
            _ => 1 + self.below(15),
        })
    }

    pub(super) fn grade(&self) -> FreezeGrade {
        self.pick(&[FreezeGrade::HoldNew, FreezeGrade::HoldAll])
    }

    pub(super) fn period(&self) -> Period {
        self.pick(&[Period::Day, Period::Day, Period::Day, Period::Week, Period::Month])
    }

    /// In minutes. The last is out of range.
    pub(super) fn utc_offset(&self) -> i16 {
        self.mostly(self.pick(&[0, 0, -1, 60, -330, 840]), 2, 841)
    }

    pub(super) fn reference<const MAX: usize>(&self) -> Text<MAX> {
        text(self.mostly(self.pick(&["a", "b"]), 2, ""))
    }

    pub(super) fn order(&self) -> Order {
        Order { run: text("run"), id: text(&self.below(80).to_string()) }
    }

    /// Lets the clock jump to a time.
    pub(super) fn deadline(&self, time: u64) -> Timestamp {
        self.deadlines.borrow_mut().insert(time);
        Timestamp::new(time)
    }

    /// A time of at most two days after another, and seldom at or before it.
    pub(super) fn after(&self, time: u64) -> Timestamp {
        self.deadline(match self.below(100) {
            0..=1 => time - self.below(2),
            2..=4 => time + self.below(2 * DAY),
            5..=14 => time + self.below(HOUR),
            _ => time + 1000 * (1 + self.below(90)),
        })
    }

    pub(super) fn later(&self) -> Timestamp {
        self.after(self.now.get())
    }

    /// A time that a program may never reach.
    pub(super) fn much_later(&self) -> Timestamp {
        self.deadline(self.now.get() + self.pick(&[2 * HOUR, 2 * HOUR, 2 * DAY]))
    }
}
