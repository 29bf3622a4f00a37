//! The role and the scope that the claims of a JWT grant.
//!
//! A claim is a list, or a text with spaces between its items, as `scope` (RFC 9068) and Entra ID's `scp` are. Another
//! text may be a job title such as "Payroll operator", so one of its words grants `operator` only with `oidc_split_operator`.

use super::Options;
use serde_json::Value;
use syndic_node_core::config::OidcConfig;
use syndic_service::access::caller::{Role, Scope};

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
pub(super) fn grant(config: &OidcConfig, options: &Options, claims: &Value) -> Result<(String, Role, Scope), String> {
    let OidcConfig { role_claim, scope_claim, .. } = config;
    let named = claim(claims, role_claim);
    let names = named.map(items).unwrap_or_default();
    let is_split = names.len() > 1 && named.is_some_and(Value::is_string);
    let is_scope_claim = ["scope", "scp", scope_claim.as_str()].contains(&role_claim.as_str());
    let may_operate = !is_split || is_scope_claim || options.splits_operator;
    let roles = names.into_iter().filter_map(|name| name.parse::<Role>().ok());
    let role = roles.filter(|role| may_operate || *role != Role::Operator).max();
    let role = role.ok_or_else(|| format!("the JWT's claim `{role_claim}` names no role"))?;
    let scope = match claim(claims, scope_claim) {
        // Only an absent claim has the default: a mistyped narrow scope must not become a wider one.
        None => options.default_scope.clone(),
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
    use std::path::Path;
    use syndic_node_core::config::Config;

    fn granted(settings: &str, claims: &Value) -> Result<String, String> {
        let provider = "oidc_issuer = 'https://id.invalid'\noidc_audience = 'syndic'\noidc_default_scope = 'CD'";
        let text = format!("institution = 'YZ'\n{provider}\n{settings}");
        let config = Config::parse(Path::new("/n/node.toml"), &text).unwrap();
        let (_, role, scope) = grant(config.access.oidc.as_ref().unwrap(), &Options::of(&config)?, claims)?;
        Ok(format!("{role} {scope}"))
    }

    #[test]
    fn the_claims_of_keycloak_and_entra_id_grant_what_they_name_and_no_more() {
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
            let settings = format!("oidc_role_claim = '{role_claim}'\noidc_scope_claim = '{scope_claim}'");
            assert_eq!(granted(&settings, &claims).ok().as_deref(), expected, "{claims}");
        }
    }

    #[test]
    fn operator_needs_the_whole_string_a_scope_claim_or_the_setting() {
        for (settings, claims, expected) in [
            ("", json!({"syndic_role": "Payroll operator"}), None),
            ("", json!({"syndic_role": "reader operator"}), Some("reader CD")),
            ("", json!({"syndic_role": "reader submitter"}), Some("submitter CD")),
            ("", json!({"syndic_role": "operator"}), Some("operator CD")),
            ("", json!({"syndic_role": ["reader", "operator"]}), Some("operator CD")),
            ("oidc_role_claim = 'scope'", json!({"scope": "openid operator"}), Some("operator CD")),
            ("oidc_role_claim = 'scp'", json!({"scp": "openid operator"}), Some("operator CD")),
            ("oidc_scope_claim = 'syndic_role'", json!({"syndic_role": "operator all"}), Some("operator all")),
            ("oidc_scope_claim = 'syndic_role'", json!({"syndic_role": "Payroll operator"}), None),
            ("oidc_split_operator = true", json!({"syndic_role": "reader operator"}), Some("operator CD")),
            ("oidc_split_operator = true", json!({"syndic_role": ["Payroll operator"]}), None),
        ] {
            assert_eq!(granted(settings, &claims).ok().as_deref(), expected, "{settings} {claims}");
        }
        assert!(granted("oidc_split_operator = 'yes'", &json!({})).unwrap_err().contains("true or false"));
    }
}
