//! Cases and their steps. Blocks are copied in any order, so a status follows from the set of steps, not from their sequence.

use crate::session::{Error, LAST, Page, Row, Session, Value, place, values};
use syndic_api_schema::bank_records::{BankCase, CaseStep};
use syndic_api_schema::number::Whole;
use syndic_api_schema::text::{AccountText, AssetText};

const COLUMNS: &str = "id, kind, account, transaction_id, opened, asset, amount, reference, payment, place";

/// The case with the status that follows from its steps.
fn with_status(case: BankCase) -> BankCase {
    let step = |kind: &str| case.steps.iter().find(|step| step.kind == kind);
    let status = match (step("closed"), step("return")) {
        _ if step("returned").is_some() => "returned",
        _ if step("unverified").is_some() => "returning",
        (Some(_), _) if case.amount.is_none() => "closed",
        // Only the one transaction that claims `closed` decides between paying and returning.
        (Some(closed), Some(back)) if closed.transaction == back.transaction => "returning",
        (Some(_), _) => "paid",
        (None, _) if step("claimed").is_some() => "claimed",
        (None, _) => "open",
    };
    BankCase { status: status.to_owned(), is_open: matches!(status, "open" | "claimed" | "returning"), ..case }
}

impl Session {
    /// Opens a case, unless it exists. `payment` is the id of its debit, by which a return of that payment names it.
    pub fn open_case(&self, case: &BankCase, height: u64, payment: &str) -> Result<(), Error> {
        let BankCase { id, kind, account, transaction, opened, reference, .. } = case;
        let (asset, amount) =
            (case.asset.as_ref().map(|asset| asset.0.to_string()), case.amount.map(|amount| amount.0.to_string()));
        let (place, account) = (place(opened.0, id), account.0.to_string());
        self.add(
            "cases",
            values![id, &place, height, kind, &account, transaction, opened.0, &asset, &amount, reference, 1, payment],
        )?;
        let later = self.all("SELECT place FROM action_subjects WHERE subject = $1", values![id], Row::text)?;
        later.iter().try_for_each(|place| self.add("action_subjects", values![&account, place]))?;
        self.review_case(id)
    }

    /// Adds a step, also to a case that is not known yet. `credits` has a line `ACCOUNT ASSET AMOUNT` for each credit of a return.
    pub fn add_step(&self, id: &str, step: &CaseStep, height: u64, credits: &str) -> Result<(), Error> {
        if height > 0 {
            // The block replaces what was read from the state.
            self.run(
                "DELETE FROM case_steps WHERE case_id = $1 AND transaction_id = $2 AND height = 0",
                values![id, &step.transaction],
            )?;
        }
        self.add(
            "case_steps",
            values![id, &step.kind, step.time.0, &step.by, &step.transaction, height, &step.text, credits],
        )?;
        self.review_case(id)
    }

    /// Moves a case into or out of the work list, as its steps say.
    pub fn review_case(&self, id: &str) -> Result<(), Error> {
        let Some(case) = self.case(id)? else { return Ok(()) };
        self.run(
            "UPDATE cases SET is_open = $2 WHERE id = $1 AND is_open <> $2",
            values![&case.id, u64::from(case.is_open)],
        )
    }

    /// A case, without its request and its `return_key`.
    pub fn case(&self, id: &str) -> Result<Option<BankCase>, Error> {
        Ok(self
            .all(&format!("SELECT {COLUMNS} FROM cases WHERE id = $1 OR payment = $1"), values![id], |row| {
                self.read_case(row)
            })?
            .pop())
    }

    /// The open cases, oldest first, or all, newest first.
    pub fn cases(&self, account: Option<&str>, only_open: bool, after: Option<&str>) -> Result<Page<BankCase>, Error> {
        let (order, start) = if only_open {
            ("is_open = 1 AND place > $1 ORDER BY place", "")
        } else {
            ("place < $1 ORDER BY place DESC", LAST)
        };
        let values = [after.unwrap_or(start)].into_iter().chain(account).map(Value::from).collect();
        let sql = format!("SELECT {COLUMNS} FROM cases WHERE {} {order}", account.map_or("", |_| "account = $2 AND"));
        self.page(&sql, values, |row| self.read_case(row))
    }

    /// Judges a return by its credits, and lowers the amount that is owed after a partial one. The money must reach the case's
    /// account or, once that is closed, any that the bank has chosen.
    fn judge_return(&self, case: &mut BankCase, credits: &str, time: Whole) -> Result<&'static str, Error> {
        let Some((asset, owed)) = case.asset.as_ref().zip(case.amount.as_mut()) else { return Ok("void") };
        let (account, asset) = (case.account.0.to_string(), format!(" {} ", asset.0));
        let is_closed = self.customer(&account)?.closed.is_some_and(|closed| closed <= time);
        let own = credits
            .lines()
            .filter_map(|line| line.split_once(&asset))
            .filter(|(payee, _)| is_closed || *payee == account);
        Ok(match own.filter_map(|(_, amount)| amount.parse().ok()).reduce(u64::saturating_add) {
            None if !credits.is_empty() => "misdirected",
            None | Some(0) => "void",
            Some(paid) if paid >= owed.0 => "returned",
            Some(paid) => {
                owed.0 -= paid;
                "partial"
            }
        })
    }

    fn read_case(&self, row: &mut Row) -> Result<BankCase, Error> {
        let mut case = BankCase {
            id: row.text()?,
            kind: row.text()?,
            account: AccountText(row.parsed()?),
            transaction: row.text()?,
            opened: Whole(row.number()?),
            asset: row.optional()?.map(AssetText),
            amount: row.optional()?.map(Whole),
            reference: row.optional()?,
            status: String::new(),
            is_open: true,
            request: None,
            return_key: None,
            steps: Vec::new(),
        };
        let sql = "SELECT kind, credits, time, actor, transaction_id, note FROM case_steps WHERE case_id IN ($1, $2)
            ORDER BY time, kind, transaction_id";
        let mut steps = self.all(sql, values![&case.id, &row.text()?], |row| {
            let (kind, credits, time, by) = (row.text()?, row.text()?, row.number()?, row.text()?);
            let (desk, transaction, text) = (self.desk(&by, time)?, row.optional()?, row.optional()?);
            Ok((CaseStep { kind, time: Whole(time), desk, by, transaction, text }, credits))
        })?;
        // A return of the payment may claim the case's key too.
        steps.dedup_by(|one, other| one.0 == other.0);
        let debited = case.amount;
        for (mut step, credits) in steps {
            if step.kind == "returned" {
                step.kind = self.judge_return(&mut case, &credits, step.time)?.to_owned();
            }
            case.steps.push(step);
        }
        let case = with_status(case);
        Ok(if case.is_open { case } else { BankCase { amount: debited, ..case } })
    }
}
