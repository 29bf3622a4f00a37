//! Whether the bank store works, and whether all machines of the bank share it.

use super::{Doctor, Verdict};
use crate::commands::move_records::has_other_machines;
use syndic_api::access::bank_store::{Retention, store_of};
use syndic_api::bank::{NOT_SHARED, retention_disagreement, stray_machine};
use syndic_bank_store::{Error, Session, Store};

const UNCONFIRMED: &str = "`bank_retention` is under a day, so it deletes nothing: give days, such as 3650d (`m` means minutes), or \
    set `bank_retention_confirmed = true`";

impl Doctor<'_> {
    pub(super) fn bank_store(&mut self) {
        // Other checks report a configuration that cannot be used.
        let (Ok(store), Ok(retention)) = (store_of(self.config), Retention::of(self.config)) else { return };
        let embedded = Store::found_in(&self.config.data);
        let checked = embedded
            .iter()
            .try_for_each(|own| own.verify().and_then(|()| own.read(|session| store.check_owner(session))));
        let reached = if store.is_shared() {
            let remark = |session: &Session| match stray_machine(session)? {
                None => retention_disagreement(session, retention),
                stray => Ok(stray),
            };
            store.probe().and_then(|()| store.read(remark))
        } else {
            store.doubt().and_then(|doubt| doubt.map_or(Ok(None), |doubt| Err(Error(doubt))))
        };
        let (verdict, detail) = match (checked, reached, store.is_shared()) {
            (Err(error), ..) => (
                Verdict::Failed,
                format!(
                    "{error}: stop the node, move data/bank-store aside, and run `syndic-node move-records --from BACKUP`"
                ),
            ),
            (_, Err(error), _) => (Verdict::Failed, format!("{error}; see docs/operate/bank-store.md")),
            (.., true) if embedded.is_some() => (
                Verdict::Warning,
                "some records are still in the embedded store: restart the node, which moves them".to_owned(),
            ),
            (_, Ok(Some(stray)), _) => (Verdict::Warning, stray),
            _ if retention.deletes_after().is_none() => (Verdict::Warning, UNCONFIRMED.to_owned()),
            (.., true) => (Verdict::Ok, "PostgreSQL; it is not in the node's backups".to_owned()),
            _ if has_other_machines(self.config) => (Verdict::Warning, NOT_SHARED.to_owned()),
            _ => (Verdict::Ok, "embedded".to_owned()),
        };
        self.add("bank store", verdict, detail);
        if store.missing_list().is_some() {
            let detail = "an accepted store lacked changes of this machine: `syndic-node accept-store` lists them";
            self.add("lost changes", Verdict::Warning, detail.to_owned());
        }
    }
}
