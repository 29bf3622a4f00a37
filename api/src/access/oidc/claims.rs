//! The role and the scope that the claims of a JWT grant.
//!
//! A claim is a list, or a text with spaces between its items, as `scope` (RFC 9068) and Entra ID's `scp` are.

use crate::access::caller::{Role, Scope};
use serde_json::Value;
use syndic_node_core::config::OidcConfig;

fn claim<'a>(claims: &'a Value, name: &str) -> Option<&'a Value> {
    // A claim's own name may have dots, as in `https://bank.example/role`.
    claims.get(name).or_else(|| name.split('.').try_fold(claims, |value, part| value.get(part)))
}

/// The items of a list stay whole: a group named "Payroll operator" is not the role `operator`.
fn items(claim: &Value) -> Vec<&str> {
    match claim {
        Value::Array(items) => items.iter().filter_map(Value::as_str).collect(),
        other => other.as_str().unwrap_or_default().split_whitespace().collect(),
    }
}

/// The subject, role and scope; or why the claims grant nothing.
pub(super) fn grant(
    config: &OidcConfig,
    default_scope: Option<&Scope>,
    claims: &Value,
) -> Result<(String, Role, Scope), String> {
    let OidcConfig { role_claim, scope_claim, .. } = config;
    let roles = claim(claims, role_claim).map(items).unwrap_or_default();
    let role = roles.into_iter().filter_map(|name| name.parse::<Role>().ok()).max();
    let role = role.ok_or_else(|| format!("the JWT's claim `{role_claim}` names no role"))?;
    let scope = match claim(claims, scope_claim) {
        // Only an absent claim has the default: a mistyped narrow scope must not become a wider one.
        None => default_scope.cloned(),
        Some(value) => value.as_str().and_then(|whole| whole.parse::<Scope>().ok()).or_else(|| {
            let mut parts = items(value);
            if scope_claim == role_claim {
                parts.retain(|part| part.parse::<Scope>().is_ok());
            }
            parts.join(",").parse().ok()
        }),
    };
    let scope = scope.ok_or_else(|| format!("the JWT's claim `{scope_claim}` is missing or not a scope"))?;
    Ok((claims.get("sub").and_then(Value::as_str).unwrap_or_default().to_owned(), role, scope))
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn the_claims_of_keycloak_and_entra_id_grant_what_they_name_and_no_more() {
        let default: Scope = "CD".parse().unwrap();
        for (role_claim, scope_claim, claims, expected) in [
            (
                "realm.roles",
                "s",
                json!({"realm": {"roles": ["offline_access", "reader"]}, "s": "AB"}),
                Some("reader AB"),
            ),
            ("scp", "s", json!({"scp": "openid reader submitter", "s": "all"}), Some("submitter all")),
            ("roles", "roles", json!({"roles": ["reader", "AB", "Task.Read"]}), Some("reader AB")),
            ("scp", "scp", json!({"scp": "openid auditor AB11-1001 CD23-2002"}), Some("auditor AB11-1001,CD23-2002")),
            ("roles", "s", json!({"roles": ["reader"]}), Some("reader CD")),
            ("roles", "s", json!({"roles": ["reader"], "s": "AB12-1001"}), None),
            ("roles", "s", json!({"roles": ["reader"], "s": "not all"}), None),
            ("roles", "s", json!({"roles": ["Payroll operator"], "s": "AB"}), None),
            ("roles", "roles", json!({"roles": ["reader"]}), None),
            ("roles", "roles", json!({"roles": ["reader", "AB", "all"]}), None),
        ] {
            let (role_claim, scope_claim) = (role_claim.to_owned(), scope_claim.to_owned());
            let config =
                OidcConfig { issuer: String::new(), audience: String::new(), ca: None, role_claim, scope_claim };
            let granted = grant(&config, Some(&default), &claims).map(|(_, role, scope)| format!("{role} {scope}"));
            assert_eq!(granted.ok().as_deref(), expected, "{claims}");
        }
    }
}
