//! The blocks from which cases and actions were copied. Any machine that has a missing block can fill the gap.

use crate::session::{Error, Row, Session, values};
use std::ops::Range;

impl Session {
    /// The parts of a range of heights that were not copied, lowest first.
    pub fn gaps(&self, wanted: Range<u64>) -> Result<Vec<Range<u64>>, Error> {
        let ranges =
            self.all("SELECT * FROM scanned ORDER BY low", values![], |row| Ok((row.number()?, row.number()?)))?;
        let (mut gaps, mut next) = (Vec::new(), wanted.start);
        for (low, high) in ranges.into_iter().chain([(wanted.end, wanted.end)]) {
            gaps.extend(Some(next..low.min(wanted.end)).filter(|gap| !gap.is_empty()));
            next = next.max(high);
        }
        Ok(gaps)
    }

    /// Records that blocks were copied.
    pub fn cover(&self, heights: Range<u64>) -> Result<(), Error> {
        let sql = "DELETE FROM scanned WHERE high >= $1 AND low <= $2 RETURNING low, high";
        let touched = self.all(sql, values![heights.start, heights.end], |row| Ok(row.number()?..row.number()?))?;
        let all = touched.into_iter().fold(heights, |all, each| all.start.min(each.start)..all.end.max(each.end));
        self.add("scanned", values![all.start, all.end])
    }

    /// Forgets the blocks from a height on, and recent decisions, after a disaster recovery has replaced some blocks.
    pub fn rewind(&self, height: u64, now: u64) -> Result<(), Error> {
        for sql in [
            "DELETE FROM scanned WHERE low >= $1",
            "UPDATE scanned SET high = $1 WHERE high > $1",
            "DELETE FROM actions WHERE height >= $1",
            "DELETE FROM cases WHERE height >= $1",
        ] {
            self.run(sql, values![height])?;
        }
        self.run("UPDATE requests SET state = 0, outcome = '' WHERE kept_until > $1", values![now])?;
        let changed =
            self.all("DELETE FROM case_steps WHERE height >= $1 RETURNING case_id", values![height], Row::text)?;
        changed.iter().try_for_each(|id| self.review_case(id))
    }
}
