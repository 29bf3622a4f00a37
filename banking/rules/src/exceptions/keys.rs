//! Restricted keys that will expire soon. A program that signs with one stops on that day.

use super::{Exception, Findings, Inquiry};
use crate::source::{Result, all_pages, visible};
use syndic_api_schema::families::idempotency::ActorText;
use syndic_api_schema::families::restricted_key::{KeyPermission, KeyTerms, RestrictedKeysQuery};
use syndic_types::calendar::DAY;

/// How long before its expiry a key is reported, in milliseconds.
const NOTICE: u64 = 14 * DAY;

/// Whether a key with these terms needs a successor. A payment code is meant to expire.
fn needs_successor(terms: &KeyTerms, others: &[&KeyTerms], now: u64) -> bool {
    let is_ending = |terms: &KeyTerms| terms.until.0 <= now.saturating_add(NOTICE);
    let succeeds = |other: &&KeyTerms| {
        !is_ending(other)
            && other.label == terms.label
            && terms.permissions.iter().all(|permission| other.permissions.contains(permission))
    };
    is_ending(terms) && !terms.permissions.contains(&KeyPermission::PayOnce) && !others.iter().any(succeeds)
}

impl Inquiry<'_> {
    pub(super) async fn add_expiring_keys(&self, findings: &mut Findings) -> Result<()> {
        let source = self.source;
        let owner = ActorText::from(self.owner);
        let query = RestrictedKeysQuery { owner: owner.clone(), after: None };
        let keys = visible(all_pages!(source.restricted_keys(query).keys))?.unwrap_or_default();
        let all: Vec<&KeyTerms> = keys.iter().map(|key| &key.terms).collect();
        for key in keys.iter().filter(|key| needs_successor(&key.terms, &all, self.head.time)) {
            let time = self.period.zone.text(key.terms.until.0);
            let label = key.terms.label.as_ref().map(|label| format!(" {:?}", label.0.as_str())).unwrap_or_default();
            findings.exceptions.push(Exception {
                kind: "key-expiring",
                account: owner.0.clone(),
                reference: key.key.0.to_string(),
                detail: format!("the restricted key{label} expires at {time}, and signs nothing from then on"),
                action: format!(
                    "if it is still needed, grant it again with the same terms and a later end; `syndic restricted-key list {}` \
                     shows them",
                    owner.0
                ),
                time,
                ..Exception::default()
            });
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_key_is_reported_in_its_last_two_weeks_unless_it_has_a_successor() {
        let key = |permission: &str, days: u64| -> KeyTerms {
            serde_json::from_value(json!({"permissions": [permission], "until": (days * DAY).to_string()})).unwrap()
        };
        assert!(needs_successor(&key("request", 14), &[], 0));
        assert!(!needs_successor(&key("request", 15), &[], 0));
        assert!(!needs_successor(&key("payonce", 1), &[], 0));
        assert!(!needs_successor(&key("request", 3), &[&key("request", 90)], 0));
        assert!(needs_successor(&key("request", 3), &[&key("read", 90), &key("request", 5)], 0));
    }
}
